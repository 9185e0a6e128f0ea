package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.operations.contract.InterventionStoreContract;
import dev.trimtab.store.Configurations.Damaged;
import dev.trimtab.store.Configurations.Revision;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Configurations in the store are numbered, visible to other controllers, never overwritten, and ignored once they are
 * damaged.
 */
@Tag("services")
class ConfigurationsIT {
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    private static PostgresServer server;

    @TempDir
    Path folder;

    @BeforeAll
    static void startServer() {
        server = PostgresServer.start();
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    private static Revision revision(long number, String text) {
        return new Revision(number, NOW, "ops", "because", text);
    }

    @Test
    void a_revision_is_stored_only_if_it_follows_the_newest_one() throws Exception {
        try (OpenStores stores = new OpenStores()) {
            StoreAddress address = PostgresStoreIT.freshDatabase(server);
            Configurations one = stores.open(address, folder, "a", NOW).configurations();
            Configurations other =
                    stores.open(address, folder.resolve("other"), "b", NOW).configurations();
            assertThat(one.known()).isTrue();
            assertThat(one.newest()).isEmpty();

            assertThat(one.put(revision(1, "first"))).isTrue();
            assertThat(other.put(revision(1, "another first"))).isFalse();
            assertThat(other.put(revision(2, "second"))).isTrue();
            assertThat(one.put(revision(4, "a gap"))).isFalse();

            await(() -> one.newest().filter(revision(2, "second")::equals).isPresent());
            assertThat(one.history(Long.MAX_VALUE, 10)).containsExactly(revision(2, ""), revision(1, ""));
            assertThat(one.revision(1)).contains(revision(1, "first"));
            assertThat(one.revision(3)).isEmpty();
        }
    }

    @Test
    void a_damaged_revision_is_reported_once_and_ignored_until_a_new_one_is_applied() throws Exception {
        try (OpenStores stores = new OpenStores()) {
            String url = server.newDatabase();
            Store running = stores.open(server.address(url), folder, "a", NOW);
            Configurations before = running.configurations();
            List<Optional<Damaged>> reported = new CopyOnWriteArrayList<>();
            before.onDamage(reported::add);
            before.put(revision(1, "first"));
            insertDamagedSecond(url);

            await(() -> before.damaged().isPresent());
            Damaged damaged = before.damaged().orElseThrow();
            assertThat(damaged.revision()).isEqualTo(revision(2, ""));
            assertThat(damaged.sentence()).contains("revision 2 of the configuration", "trimtab config apply");
            assertThat(before.newest()).contains(revision(1, "first"));

            Store starting = stores.open(server.address(url), folder.resolve("anew"), "b", NOW);
            AtomicInteger started = new AtomicInteger();
            starting.configurations().whenKnown(started::incrementAndGet);
            // When the other store sees the drain, this store has read the damaged revision again at least once.
            for (String drain : List.of("drain-1", "drain-2", "drain-3")) {
                running.interventions().put(InterventionStoreContract.drain(drain, NOW));
                starting.interventions().put(InterventionStoreContract.drain(drain + "b", NOW));
                await(() -> hasDrain(starting, drain) && hasDrain(running, drain + "b"));
            }
            assertThat(reported).containsExactly(Optional.of(damaged));
            assertThat(starting.configurations().newest()).contains(revision(1, "first"));
            assertThat(started).hasValue(1);
            starting.configurations().useLocalCopy("something else");
            assertThat(starting.configurations().newest()).contains(revision(1, "first"));
            starting.configurations().useLocalCopy("second");
            assertThat(starting.configurations().newest())
                    .as("the local copy matches the checksum of the damaged revision")
                    .contains(revision(2, "second"));

            assertThat(starting.configurations().last()).isEqualTo(2);
            assertThat(starting.configurations().put(revision(3, "third"))).isTrue();

            await(() -> reported.size() == 2);
            assertThat(reported).last().isEqualTo(Optional.empty());
            assertThat(before.newest()).contains(revision(3, "third"));
        }
    }

    @Test
    void a_lost_table_does_not_bring_an_older_revision_into_force() throws Exception {
        try (OpenStores stores = new OpenStores()) {
            String url = server.newDatabase();
            Configurations running =
                    stores.open(server.address(url), folder, "a", NOW).configurations();
            running.put(revision(1, "first"));
            insertDamagedSecond(url);
            await(() -> running.damaged().isPresent());

            change(url, "DELETE FROM configuration");

            await(() -> running.damaged().isEmpty());
            assertThat(running.newest()).contains(revision(1, "first"));
        }
    }

    @Test
    void a_controller_does_not_start_steering_while_all_revisions_are_damaged() throws Exception {
        try (OpenStores stores = new OpenStores()) {
            String url = server.newDatabase();
            stores.open(server.address(url), folder, "a", NOW).configurations().put(revision(1, "first"));
            insertDamagedSecond(url);
            change(url, "UPDATE configuration SET body = 'changed'");

            Configurations starting = stores.open(server.address(url), folder.resolve("anew"), "b", NOW)
                    .configurations();
            AtomicInteger started = new AtomicInteger();
            starting.whenKnown(started::incrementAndGet);
            assertThat(starting.newest()).isEmpty();
            assertThat(started).hasValue(0);

            starting.put(revision(3, "third"));
            await(() -> started.get() == 1);
        }
    }

    @Test
    void a_damaged_revision_is_still_damaged_after_backup_and_restore() throws Exception {
        try (OpenStores stores = new OpenStores()) {
            String url = server.newDatabase();
            stores.open(server.address(url), folder, "a", NOW).configurations().put(revision(1, "first"));
            insertDamagedSecond(url);
            StoreAddress other = new StoreAddress.Embedded(folder.resolve("trimtab.db"));

            Backup.write(server.address(url), folder.resolve("backup"), NOW);
            Restore.from(folder.resolve("backup"), other, false, NOW);

            Configurations restored = stores.open(other, folder, "b", NOW).configurations();
            assertThat(restored.damaged()).isPresent();
            assertThat(restored.revision(1)).contains(revision(1, "first"));
            assertThatThrownBy(() -> restored.revision(2)).hasMessageContaining("of the configuration does not match");
        }
    }

    /** Inserts a second revision whose text does not match its checksum. */
    private static void insertDamagedSecond(String url) throws SQLException {
        try (Connection connection = server.connect(url);
                PreparedStatement insert = connection.prepareStatement(
                        "INSERT INTO configuration VALUES (2, ?, 'ops', 'because', ?, ?)")) {
            insert.setLong(1, NOW.toEpochMilli());
            insert.setString(2, "sec0nd");
            insert.setString(3, RowChecksum.of("2", "second"));
            insert.executeUpdate();
        }
    }

    private static void change(String url, String how) throws SQLException {
        try (Connection connection = server.connect(url);
                PreparedStatement change = connection.prepareStatement(how)) {
            change.executeUpdate();
        }
    }

    private static boolean hasDrain(Store store, String drain) {
        return store.interventions().all().stream().anyMatch(one -> one.id().equals(drain));
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(condition);
    }
}
