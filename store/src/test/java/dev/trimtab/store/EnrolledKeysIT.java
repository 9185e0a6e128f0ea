package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys of enrolled vantages survive restarts, backups and an outage of the store. */
class EnrolledKeysIT {
    private static final Instant NOW = Instant.parse("2026-12-24T10:00:00Z");

    private final OpenStores stores = new OpenStores();

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        stores.close();
    }

    @Test
    @Tag("slow")
    void every_controller_knows_the_last_key_of_a_vantage_also_while_the_store_is_away() throws Exception {
        try (PostgresServer server = PostgresServer.start()) {
            StoreAddress postgres = PostgresStoreIT.freshDatabase(server);
            Files.createDirectories(folder.resolve("a"));
            Files.createDirectories(folder.resolve("b"));
            EnrolledKeys one =
                    stores.open(postgres, folder.resolve("a"), "a", NOW).enrolledKeys();
            EnrolledKeys other =
                    stores.open(postgres, folder.resolve("b"), "b", NOW).enrolledKeys();
            AtomicInteger changes = new AtomicInteger();
            other.onChange(changes::incrementAndGet);

            one.put("fra", NOW, "ops", "first");
            one.put("fra", NOW.plusSeconds(1), "ops", "second");
            one.put("ams", NOW.plusSeconds(2), "ops", "third");

            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () -> assertThat(other.byVantage()).isEqualTo(Map.of("fra", "second", "ams", "third")));
            assertThat(changes.get()).isPositive();
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> Files.exists(folder.resolve("b/last-keys.json"))
                            && Files.readString(folder.resolve("b/last-keys.json"))
                                    .contains("third"));
            stores.close();
            server.close();
            assertThat(stores.open(postgres, folder.resolve("b"), "b", NOW)
                            .enrolledKeys()
                            .byVantage())
                    .isEqualTo(Map.of("fra", "second", "ams", "third"));
        }
    }

    @Test
    @Tag("services")
    void a_new_key_counts_although_the_store_lost_earlier_ones() throws Exception {
        try (PostgresServer server = PostgresServer.start()) {
            StoreAddress postgres = PostgresStoreIT.freshDatabase(server);
            EnrolledKeys before = stores.open(postgres, folder, "a", NOW).enrolledKeys();
            before.put("fra", NOW, "ops", "stolen");
            before.put("ams", NOW, "ops", "other");
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> Files.exists(folder.resolve("last-keys.json"))
                            && Files.readString(folder.resolve("last-keys.json"))
                                    .contains("other"));
            stores.close();
            try (Database database = Database.of(postgres)) {
                database.prepare();
                database.run(handle -> handle.execute("DELETE FROM enrolled_key"));
            }

            EnrolledKeys after = stores.open(postgres, folder, "a", NOW).enrolledKeys();
            after.put("fra", NOW.plusSeconds(1), "ops", "replacement");

            Map<String, String> expected = Map.of("fra", "replacement", "ams", "other");
            assertThat(after.byVantage()).isEqualTo(expected);
            Path elsewhere = Files.createDirectory(folder.resolve("b"));
            assertThat(stores.open(postgres, elsewhere, "b", NOW).enrolledKeys().byVantage())
                    .as("another controller learns all keys")
                    .isEqualTo(expected);
        }
    }

    @Test
    void the_last_key_counts_whatever_the_clock_said() {
        StoreAddress.Embedded file = new StoreAddress.Embedded(folder.resolve("trimtab.db"));
        EnrolledKeys keys = stores.open(file, folder, "a", NOW).enrolledKeys();

        keys.put("fra", NOW.plus(Duration.ofDays(1)), "ops", "stolen");
        keys.put("fra", NOW, "ops", "replacement");
        assertThat(keys.byVantage()).isEqualTo(Map.of("fra", "replacement"));

        keys.put("fra", NOW, "ops", "");
        assertThat(keys.byVantage()).isEmpty();
        keys.put("fra", NOW, "ops", "again");
        assertThat(keys.byVantage()).isEqualTo(Map.of("fra", "again"));
    }

    @Test
    void a_damaged_key_is_not_used_until_a_backup_is_restored() throws Exception {
        StoreAddress.Embedded file = new StoreAddress.Embedded(folder.resolve("trimtab.db"));
        try (Store store = Store.open(file, folder, "a", () -> NOW, event -> {})) {
            store.enrolledKeys().put("fra", NOW, "ops", "older");
            store.enrolledKeys().put("fra", NOW.plusSeconds(1), "ops", "newer");
        }
        Backup.write(file, folder.resolve("backup"), NOW);
        try (Database database = Database.of(file)) {
            database.prepare();
            database.run(handle ->
                    handle.execute("UPDATE enrolled_key SET public_key = 'forged' WHERE public_key = 'newer'"));
        }
        try (Store store = Store.open(file, folder, "a", () -> NOW, event -> {})) {
            assertThat(store.enrolledKeys().byVantage()).isEmpty();
        }

        Restore.from(folder.resolve("backup"), file, true, NOW);
        assertThat(stores.open(file, folder, "a", NOW).enrolledKeys().byVantage())
                .isEqualTo(Map.of("fra", "newer"));
        assertThat(Files.exists(folder.resolve("last-keys.json")))
                .as("a local store needs no copy")
                .isFalse();
    }
}
