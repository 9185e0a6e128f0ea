package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.operations.port.ReplacedRecordStore;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaced records survive restarts, backups and a database that was reset to an older state. */
class ReplacedRecordsIT {
    private static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    private static final ProviderId FIRST = new ProviderId("first");
    private static final ProviderId SECOND = new ProviderId("second");
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");
    private static PostgresServer server;

    private final OpenStores stores = new OpenStores();

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        server = PostgresServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void close() {
        stores.close();
    }

    private static ReplacedRecords at(ProviderId provider, int second, String raw) {
        return new ReplacedRecords(WWW, provider, NOW.plusSeconds(second), "ops", raw);
    }

    @Test
    void the_last_records_of_each_provider_are_known_to_every_controller_and_in_backups() throws Exception {
        StoreAddress postgres = PostgresStoreIT.freshDatabase(server);
        Store one = stores.open(postgres, folder.resolve("a"), "a", NOW);
        Store other = stores.open(postgres, folder.resolve("b"), "b", NOW);
        ReplacedRecords last = at(FIRST, 2, "www 300 A 192.0.2.1 | 192.0.2.2\n\"ünïcode\"");
        one.replacedRecords().put(List.of(at(FIRST, 1, "older"), at(SECOND, 1, "elsewhere")));
        one.replacedRecords().put(List.of(last));
        Map<ProviderId, ReplacedRecords> expected =
                new TreeMap<>(Map.of(FIRST, last, SECOND, at(SECOND, 1, "elsewhere")));

        assertThat(one.replacedRecords().of(WWW)).contains(new TreeMap<>(expected));
        assertThat(one.replacedRecords().of(SteeredName.of("api.steer.example.com")))
                .contains(new TreeMap<>());
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(other.replacedRecords().of(WWW)).contains(new TreeMap<>(expected)));

        Backup.write(postgres, folder.resolve("backup"), NOW);
        StoreAddress file = new StoreAddress.Embedded(folder.resolve("restored").resolve("trimtab.db"));
        java.nio.file.Files.createDirectories(folder.resolve("restored"));
        Restore.from(folder.resolve("backup"), file, false, NOW);
        assertThat(stores.open(file, folder.resolve("restored"), "c", NOW)
                        .replacedRecords()
                        .of(WWW))
                .contains(new TreeMap<>(expected));
    }

    @Test
    void damaged_records_are_named_and_no_older_ones_are_used_until_a_backup_is_restored() throws Exception {
        StoreAddress.Embedded file = new StoreAddress.Embedded(folder.resolve("trimtab.db"));
        try (Store store = Store.open(file, folder, "a", () -> NOW, event -> {})) {
            store.replacedRecords()
                    .put(List.of(at(FIRST, 1, "older"), at(FIRST, 2, "newer"), at(SECOND, 3, "elsewhere")));
        }
        Backup.write(file, folder.resolve("intact"), NOW);
        try (Database database = Database.of(file)) {
            database.prepare();
            database.run(handle -> handle.execute("UPDATE replaced_records SET body = 'other' WHERE body = 'newer'"));
            database.run(handle -> handle.execute("UPDATE replaced_records SET name = '..' WHERE body = 'elsewhere'"));
        }

        assertDamaged(stores.open(file, folder, "b", NOW));
        Backup.write(file, folder.resolve("damaged"), NOW);
        StoreAddress copy = new StoreAddress.Embedded(folder.resolve("copy.db"));
        Restore.from(folder.resolve("damaged"), copy, false, NOW);
        Store copied = stores.open(copy, folder, "c", NOW);
        assertDamaged(copied);

        Restore.from(folder.resolve("intact"), copy, true, NOW);
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () -> assertThat(copied.replacedRecords().damage(WWW)).isEmpty());
        assertThat(copied.replacedRecords().of(WWW).orElseThrow())
                .containsEntry(FIRST, at(FIRST, 2, "newer"))
                .containsEntry(SECOND, at(SECOND, 3, "elsewhere"));
    }

    private static void assertDamaged(Store store) {
        assertThat(store.replacedRecords().of(WWW).orElseThrow()).isEmpty();
        assertThat(store.replacedRecords().damage(WWW))
                .hasValueSatisfying(why -> assertThat(why).contains("2026-11-25T10:00:02Z", "damaged"));
        assertThat(store.replacedRecords().damage(SteeredName.of("api.steer.example.com")))
                .isEmpty();
    }

    @Test
    @Tag("slow")
    void a_request_for_one_name_does_not_check_the_records_of_all_others() throws Exception {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        ReplacedRecordStore records = stores.open(
                        new StoreAddress.Embedded(folder.resolve("trimtab.db")), folder, "a", NOW)
                .replacedRecords();
        records.put(IntStream.range(0, 2_000)
                .mapToObj(i -> new ReplacedRecords(SteeredName.of("n" + i + ".example.com"), FIRST, NOW, "ops", "old"))
                .toList());
        records.of(WWW);

        long before = threads.getCurrentThreadAllocatedBytes();
        records.of(WWW);
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(bytes).as("a checksum needs some 1,000 bytes").isLessThan(100_000);
    }

    @Test
    void a_damaged_target_of_an_earlier_version_does_not_stop_the_store() throws Exception {
        StoreAddress.Embedded file = new StoreAddress.Embedded(folder.resolve("trimtab.db"));
        try (Database database = Database.of(file)) {
            database.prepare();
            database.run(handle -> handle.execute(
                    "INSERT INTO earlier_target VALUES ('..', 'edge-a'), ('www.steer.example.com.', 'edge-b')"));
        }

        Store store = stores.open(file, folder, "a", NOW);

        assertThat(store.isNew(new TargetId(WWW, new CdnId("edge-b")))).isFalse();
        assertThat(store.isNew(new TargetId(WWW, new CdnId("edge-a")))).isTrue();
    }
}
