package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.contract.FaultyRelay;
import dev.trimtab.contract.PlanStoreContract;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.PlanStore.Memory;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.contract.InterventionStoreContract;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A PostgreSQL session ends during a transaction: the transaction is repeated once if it certainly was not stored. */
@Tag("slow")
class PostgresLostSessionIT {
    private static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");
    private static PostgresServer server;

    private final StoreAddress.Postgres address = PostgresStoreIT.freshDatabase(server);
    private final Database database = Database.of(address);
    private int attempts;

    @BeforeAll
    static void start() {
        server = PostgresServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void prepare() {
        database.prepare();
    }

    @AfterEach
    void close() {
        database.close();
        server.thaw();
        if (!server.answers()) {
            server.boot();
        }
    }

    @Test
    void a_transaction_is_repeated_when_its_session_is_terminated_before_commit() {
        put(database, handle -> {
            terminate(handle);
            query(handle);
        });
        assertThat(attempts).isEqualTo(2);
        assertThat(stored()).isEqualTo(1);
    }

    @Test
    void a_transaction_is_repeated_when_its_session_was_idle_for_too_long() {
        put(database, handle -> {
            idleForTooLong(handle);
            query(handle);
        });
        assertThat(attempts).isEqualTo(2);
        assertThat(stored()).isEqualTo(1);
    }

    @Test
    void a_transaction_is_repeated_when_only_its_commit_reports_the_idle_timeout() {
        put(database, this::idleForTooLong);
        assertThat(attempts).isEqualTo(2);
        assertThat(stored()).isEqualTo(1);
    }

    @Test
    void a_call_succeeds_after_all_pooled_connections_were_closed() {
        put(database, handle -> {});
        sql("SELECT pg_terminate_backend(pid, 20000) FROM pg_stat_activity"
                + " WHERE datname = current_database() AND pid <> pg_backend_pid()");
        assertThat(database.run(PostgresLostSessionIT::count)).isEqualTo(1);
        server.stop();
        server.boot();
        // The pool waits longer between its attempts while the server is down.
        Awaitility.await()
                .ignoreExceptionsInstanceOf(StoreException.class)
                .untilAsserted(() ->
                        assertThat(database.run(PostgresLostSessionIT::count)).isEqualTo(1));
    }

    @Test
    void a_commit_without_an_answer_is_in_doubt_and_not_repeated() {
        try (FaultyRelay relay = new FaultyRelay(new InetSocketAddress("127.0.0.1", server.port()));
                Database distant = Database.of(at(relay))) {
            distant.prepare();
            awaitIdle(relay);
            assertThatThrownBy(() -> put(distant, handle -> relay.next(FaultyRelay.Mishap.ANSWER_LOST)))
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            doubt -> assertThat(doubt.inDoubt()).isTrue());
        }
        assertThat(attempts).isEqualTo(1);
        Awaitility.await().until(() -> stored() == 1);
    }

    @Test
    void a_commit_is_in_doubt_when_its_session_is_terminated() {
        assertThatThrownBy(() -> put(database, PostgresLostSessionIT::terminate))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        doubt -> assertThat(doubt.inDoubt()).isTrue());
        assertThat(attempts).isEqualTo(1);
    }

    @Test
    void a_transaction_is_not_repeated_when_the_server_is_down() {
        assertThatThrownBy(() -> put(database, handle -> {
                    server.kill();
                    query(handle);
                }))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        refused -> assertThat(refused.inDoubt()).isFalse());
        assertThat(attempts).isEqualTo(1);
    }

    @Test
    void a_transaction_is_not_repeated_after_a_timeout() {
        assertThatThrownBy(() -> put(database, handle -> {
                    server.freeze();
                    query(handle);
                }))
                .isInstanceOf(StoreException.class);
        server.thaw();
        assertThat(attempts).isEqualTo(1);
        assertThat(stored()).isZero();
    }

    @Test
    void a_repeated_transaction_of_a_former_leader_does_not_replace_its_successors_plan() {
        SqlPlans successor = plans(database);
        try (Interrupted old = new Interrupted(address)) {
            old.prepare();
            SqlPlans woken = plans(old);
            old.next.set(handle -> {
                terminate(handle);
                assertThat(successor.putAll(4, plan(4, 1, "y"))).isEmpty();
                query(handle);
            });
            assertThat(woken.putAll(3, plan(3, 9, "x"))).containsExactly(WWW);
            assertThat(woken.all()).isEqualTo(plan(4, 1, "y"));
        }
    }

    @Test
    void decisions_are_stored_once_when_a_commit_in_doubt_is_repeated() {
        try (FaultyRelay relay = new FaultyRelay(new InetSocketAddress("127.0.0.1", server.port()));
                Interrupted distant = new Interrupted(at(relay))) {
            distant.prepare();
            Decisions decisions = new Decisions(available(distant), "a");
            decisions.accept(Event.of(Event.Type.DECISION_MADE, NOW, WWW, "stays"));
            awaitIdle(relay);
            distant.next.set(handle -> relay.next(FaultyRelay.Mishap.ANSWER_LOST));
            assertThatThrownBy(decisions::flush)
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            doubt -> assertThat(doubt.inDoubt()).isTrue());
            decisions.flush();
            assertThat(decisions.of(WWW, 10)).hasSize(1);
        }
    }

    /** Runs an action once, at the end of the next transaction's work and before its COMMIT. */
    private static final class Interrupted extends PostgresDatabase {
        private final AtomicReference<Consumer<Handle>> next = new AtomicReference<>(Interrupted::nothing);

        Interrupted(StoreAddress.Postgres address) {
            super(address);
        }

        private static void nothing(Handle handle) {}

        @Override
        <T> T run(Work<T> work) {
            return super.run(handle -> {
                T done = work.in(handle);
                next.getAndSet(Interrupted::nothing).accept(handle);
                return done;
            });
        }
    }

    private static SqlPlans plans(Database on) {
        return new SqlPlans(available(on), "", new UnknownContent(event -> {}, () -> NOW));
    }

    private static Availability available(Database on) {
        Availability availability = new Availability(on, () -> NOW, event -> {});
        availability.checkWritable();
        return availability;
    }

    private static SortedMap<SteeredName, Memory> plan(long fence, long sequence, String cdn) {
        return new TreeMap<>(Map.of(WWW, PlanStoreContract.memory(WWW, fence, sequence, cdn)));
    }

    private StoreAddress.Postgres at(FaultyRelay relay) {
        return new StoreAddress.Postgres(
                List.of(new StoreAddress.Server("127.0.0.1", relay.address().getPort())),
                address.database(),
                address.user(),
                address.passwordFile(),
                Optional.empty());
    }

    /** Stores a drain in one transaction; the first attempt runs the given action before its COMMIT. */
    private void put(Database on, Consumer<Handle> first) {
        on.run(handle -> {
            attempts++;
            boolean stored = SqlInterventions.insert(handle, InterventionStoreContract.drain("drain-1", NOW));
            if (attempts == 1) {
                first.accept(handle);
            }
            return stored;
        });
    }

    private static void query(Handle handle) {
        handle.execute("SELECT 1");
    }

    private static long count(Handle handle) {
        return handle.createQuery("SELECT COUNT(*) FROM intervention")
                .mapTo(Long.class)
                .one();
    }

    private static int session(Handle handle) {
        return handle.createQuery("SELECT pg_backend_pid()")
                .mapTo(Integer.class)
                .one();
    }

    private static void terminate(Handle handle) {
        sql(server.url("postgres"), "SELECT pg_terminate_backend(" + session(handle) + ", 20000)");
    }

    private void idleForTooLong(Handle handle) {
        int session = session(handle);
        handle.execute("SET LOCAL idle_in_transaction_session_timeout = 1");
        Awaitility.await()
                .until(() -> sql("SELECT COUNT(*) FROM pg_stat_activity WHERE pid = " + session)
                        .equals("0"));
    }

    private long stored() {
        return Long.parseLong(sql("SELECT COUNT(*) FROM intervention"));
    }

    /** Waits until the pool has opened its connections, so that the next request through the relay is the test's. */
    private static void awaitIdle(FaultyRelay relay) {
        long[] before = {-1};
        Awaitility.await().pollInterval(Duration.ofMillis(300)).until(() -> {
            boolean quiet = relay.sent() == before[0];
            before[0] = relay.sent();
            return quiet;
        });
    }

    private String sql(String statement) {
        return sql(server.url(address.database()), statement);
    }

    private static String sql(String url, String statement) {
        try (Connection connection = server.connect(url);
                Statement sql = connection.createStatement();
                ResultSet answer = sql.executeQuery(statement)) {
            return answer.next() ? answer.getString(1) : "";
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
