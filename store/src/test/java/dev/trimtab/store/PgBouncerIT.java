package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.contract.InterventionStoreContract;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store behind a real PgBouncer, where each transaction can run in another session. */
class PgBouncerIT {
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    private static PostgresServer server;
    private static PgBouncer pooler;

    @BeforeAll
    static void start() {
        server = PostgresServer.start();
        pooler = PgBouncer.before(server, "transaction");
    }

    @AfterAll
    static void stop() {
        pooler.close();
        server.close();
    }

    private static StoreAddress.Postgres fresh() {
        return pooler.address(PostgresStoreIT.freshDatabase(server));
    }

    private static OpenStores.Where where() {
        StoreAddress address = fresh();
        return folder -> address;
    }

    @Test
    void each_transaction_has_its_own_settings_in_any_session() throws Exception {
        StoreAddress.Postgres address = fresh();
        direct(address, "ALTER DATABASE " + address.database() + " SET synchronous_commit = off");
        Set<String> sessions = new TreeSet<>();
        Set<String> settings = new TreeSet<>();
        try (Database database = Database.of(address);
                Connection first = pooler.connect(address.database());
                Connection second = pooler.connect(address.database())) {
            database.prepare();
            // Two open transactions make PgBouncer open several sessions.
            for (Connection other : List.of(first, second)) {
                other.setAutoCommit(false);
                one(other, "SELECT 1");
            }
            for (Connection other : List.of(first, second)) {
                other.commit();
            }
            for (int i = 0; i < 12; i++) {
                database.run(handle -> {
                    sessions.add(text(handle, "SELECT pg_backend_pid()::text"));
                    return settings.add(text(handle, SETTINGS));
                });
            }

            assertThat(settings).containsExactly("on 2s 5s 5s");
            assertThat(sessions).hasSizeGreaterThan(1);
            // The settings do not leak to other clients of the same sessions.
            for (int i = 0; i < 6; i++) {
                assertThat(one(first, SETTINGS)).isEqualTo("off 0 0 0");
                first.commit();
            }
        }
    }

    private static final String SETTINGS = "SELECT concat_ws(' ', current_setting('synchronous_commit'),"
            + " current_setting('lock_timeout'), current_setting('statement_timeout'),"
            + " current_setting('idle_in_transaction_session_timeout'))";

    @Test
    void controllers_that_start_together_create_the_tables_once() throws Exception {
        StoreAddress.Postgres address = fresh();
        try (Database one = Database.of(address);
                Database two = Database.of(address);
                Database three = Database.of(address);
                ExecutorService together = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<?> prepared : together.invokeAll(Stream.of(one, two, three)
                    .map(database -> Executors.callable(database::prepare))
                    .toList())) {
                prepared.get();
            }
            String applied = two.run(handle -> text(
                    handle,
                    "SELECT COUNT(*)::text FROM flyway_schema_history"
                            + " GROUP BY version ORDER BY COUNT(*) DESC LIMIT 1"));
            assertThat(applied).isEqualTo("1");
        }
    }

    @Test
    void a_transaction_is_repeated_once_when_its_session_ends_before_commit() {
        StoreAddress.Postgres address = fresh();
        int[] attempts = {0};
        try (Database database = Database.of(address)) {
            database.prepare();
            database.run(handle -> {
                attempts[0]++;
                boolean stored = SqlInterventions.insert(handle, InterventionStoreContract.drain("drain-1", NOW));
                if (attempts[0] == 1) {
                    direct(
                            address,
                            "SELECT pg_terminate_backend(" + text(handle, "SELECT pg_backend_pid()::text")
                                    + ", 20000)");
                    handle.execute("SELECT 1");
                }
                return stored;
            });
            assertThat(attempts[0]).isEqualTo(2);
            String stored = database.run(handle -> text(handle, "SELECT COUNT(*)::text FROM intervention"));
            assertThat(stored).isEqualTo("1");
        }
    }

    @Test
    void a_transaction_is_in_doubt_and_not_repeated_when_its_session_ends_at_commit() {
        StoreAddress.Postgres address = fresh();
        int[] attempts = {0};
        try (Database database = Database.of(address)) {
            database.prepare();
            assertThatThrownBy(() -> database.run(handle -> {
                        attempts[0]++;
                        direct(
                                address,
                                "SELECT pg_terminate_backend(" + text(handle, "SELECT pg_backend_pid()::text")
                                        + ", 20000)");
                        return true;
                    }))
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            doubt -> assertThat(doubt.inDoubt()).isTrue());
            assertThat(attempts[0]).isEqualTo(1);
        }
    }

    @Test
    void a_backup_through_the_pooler_contains_the_data(@TempDir Path folder) throws Exception {
        StoreAddress.Postgres address = fresh();
        try (Database database = Database.of(address)) {
            database.prepare();
            database.run(handle -> SqlInterventions.insert(handle, InterventionStoreContract.drain("drain-1", NOW)));
        }
        assertThat(Backup.write(address, folder.resolve("backup.gz"), NOW).interventions())
                .isEqualTo(1);
    }

    @Test
    void a_pooler_in_statement_mode_is_reported_with_the_setting_to_change() {
        try (PgBouncer statements = PgBouncer.before(server, "statement");
                Database database = Database.of(statements.address(PostgresStoreIT.freshDatabase(server)))) {
            assertThatThrownBy(database::prepare)
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("pool_mode = transaction");
        }
    }

    @Nested
    class Plans extends OpenStores.Plans {
        Plans() {
            super(where());
        }
    }

    @Nested
    @Tag("services")
    class Interventions extends OpenStores.Interventions {
        Interventions() {
            super(where());
        }
    }

    @Nested
    @Tag("services")
    class Drills extends OpenStores.Drills {
        Drills() {
            super(where());
        }
    }

    @Nested
    @Tag("services")
    class Notifications extends OpenStores.Notifications {
        Notifications() {
            super(where());
        }
    }

    @Nested
    @Tag("services")
    class Audits extends OpenStores.Audits {
        Audits() {
            super(where());
        }
    }

    private static String text(Handle handle, String query) {
        return handle.createQuery(query).mapTo(String.class).one();
    }

    /** Runs a statement without the pooler. */
    private static void direct(StoreAddress.Postgres address, String statement) {
        try (Connection connection = server.connect(server.url(address.database()));
                Statement sql = connection.createStatement()) {
            sql.execute(statement);
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private static String one(Connection connection, String query) throws SQLException {
        try (Statement sql = connection.createStatement();
                ResultSet answer = sql.executeQuery(query)) {
            return answer.next() ? answer.getString(1) : "";
        }
    }
}
