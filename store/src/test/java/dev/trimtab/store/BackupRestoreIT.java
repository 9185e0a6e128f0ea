package dev.trimtab.store;

import static dev.trimtab.operations.contract.InterventionStoreContract.end;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.contract.PlanStoreContract;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.port.PlanStore.Memory;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.contract.DrillStoreContract;
import dev.trimtab.operations.contract.InterventionStoreContract;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A backup contains everything, can be restored into either kind of store, and never replaces a newer plan with an
 * older one.
 */
@Tag("slow")
class BackupRestoreIT {
    private static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    private static final SteeredName API = SteeredName.of("api.steer.example.com");
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");
    private static final Configurations.Revision CONFIGURATION =
            new Configurations.Revision(1, NOW, "ops", "the first", "kind: Config\n# ünïcode\n");
    private static PostgresServer server;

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

    @Test
    void everything_can_be_moved_from_sqlite_to_postgresql_and_back() throws Exception {
        StoreAddress first = embedded("first");
        StoreAddress second = PostgresStoreIT.freshDatabase(server);
        StoreAddress third = embedded("third");
        fill(first);
        Backup.Counts counts = new Backup.Counts(2, 2, 1, 1, 1, 2);
        assertThat(Backup.write(first, file("one"), NOW)).isEqualTo(counts);
        assertThat(Restore.from(file("one"), second, false, NOW).restored()).isEqualTo(counts);
        assertThat(Backup.write(second, file("two"), NOW)).isEqualTo(counts);
        assertThat(Restore.from(file("two"), third, false, NOW).restored()).isEqualTo(counts);
        for (StoreAddress address : new StoreAddress[] {second, third}) {
            try (Store store = open(address)) {
                assertThat(store.plans().all())
                        .isEqualTo(Map.of(
                                WWW,
                                PlanStoreContract.memory(WWW, 3, 2, "b"),
                                API,
                                PlanStoreContract.memory(API, 3, 1, "a")));
                assertThat(store.plans().highestFence()).isEqualTo(3);
                assertThat(store.interventions().all())
                        .containsExactly(drain("drain-1"), drain("drain-2").endedAt(NOW));
                assertThat(store.configurations().newest()).contains(CONFIGURATION);
                assertThat(store.drills().all()).containsExactly(DrillStoreContract.live("drill-1", NOW));
                assertThat(store.decisions().of(WWW, 10)).singleElement().satisfies(entry -> {
                    assertThat(entry.sentence()).isEqualTo("because");
                    assertThat(entry.facts()).isEqualTo("{\"k\":\"v\"}");
                });
                assertThat(AuditLink.flaws(StoredAudit.read(address))).isEmpty();
                // New entries continue the restored chain.
                store.audit().append(new AuditEntry("e-3", NOW, "ops", "x", "y", "z"));
                assertThat(StoredAudit.read(address).get("a")).hasSize(3);
                assertThat(AuditLink.flaws(StoredAudit.read(address))).isEmpty();
            }
        }
    }

    @Test
    void the_targets_of_earlier_versions_remain_known() throws Exception {
        TargetId target = new TargetId(WWW, new CdnId("cdn1"));
        fill(embedded("first"));
        Backup.write(embedded("first"), file("one"), NOW);
        List<JsonNode> lines = new ArrayList<>();
        JsonNode head = BackupFile.read(file("one"), lines::add);
        BackupFile.write(file("earlier"), ((ObjectNode) head).without(List.of(Backup.EARLIER_TARGETS)), earlier -> {
            for (JsonNode line : lines) {
                earlier.line(line);
            }
        });
        Restore.from(file("earlier"), embedded("second"), false, NOW);
        Backup.write(embedded("second"), file("two"), NOW);
        Restore.from(file("two"), embedded("third"), false, NOW);

        try (Store store = open(embedded("first"))) {
            assertThat(store.isNew(target)).as("this version was the first").isTrue();
        }
        for (String upgraded : new String[] {"second", "third"}) {
            try (Store store = open(embedded(upgraded))) {
                assertThat(store.isNew(target)).isFalse();
                assertThat(store.isNew(new TargetId(WWW, new CdnId("later")))).isTrue();
            }
        }
    }

    @Test
    void a_store_with_data_is_restored_into_only_with_replace() throws Exception {
        StoreAddress address = embedded("first");
        fill(address);
        Backup.write(address, file("one"), NOW);
        assertThatThrownBy(() -> Restore.from(file("one"), address, false, NOW))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("already contains 9 rows")
                .hasMessageContaining("--replace");
        // With --replace, the same data changes nothing.
        assertThat(Restore.from(file("one"), address, true, NOW).restored().interventions())
                .isZero();
    }

    @Test
    void a_damaged_row_is_replaced_by_the_one_in_the_backup() throws Exception {
        StoreAddress address = PostgresStoreIT.freshDatabase(server);
        fill(address);
        Backup.write(address, file("one"), NOW);
        try (Database database = Database.of(address)) {
            database.prepare();
            for (String table : new String[] {"intervention", "drill_run"}) {
                database.run(handle ->
                        handle.execute("UPDATE " + table + " SET body = '{}' WHERE id IN ('drain-1', 'drill-1')"));
            }
        }

        assertThat(Restore.from(file("one"), address, true, NOW).notes())
                .anyMatch(note -> note.startsWith("drain-1 was damaged"))
                .anyMatch(note -> note.startsWith("drill-1 was damaged"));

        try (Store store = open(address)) {
            assertThat(store.interventions().all()).contains(drain("drain-1"));
            assertThat(store.drills().all()).containsExactly(DrillStoreContract.live("drill-1", NOW));
        }
    }

    @Test
    void plans_older_than_the_stored_generation_are_skipped_and_newer_data_is_kept() throws Exception {
        StoreAddress address = PostgresStoreIT.freshDatabase(server);
        fill(address);
        Backup.write(address, file("one"), NOW);
        try (Store store = open(address)) {
            store.plans().putAll(9, new TreeMap<>(Map.of(WWW, PlanStoreContract.memory(WWW, 9, 1, "newer"))));
            store.plans().remove(9, API);
            end(store.interventions(), "drain-1", NOW);
            store.interventions().put(drain("drain-3"));
            Restore.Result result = Restore.from(file("one"), address, true, NOW);
            assertThat(result.notes()).hasSize(2).allMatch(note -> note.contains("is skipped"));
            assertThat(result.restored().plans()).isZero();
            // A running controller reads the restored data.
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(store.plans().all())
                            .isEqualTo(Map.of(WWW, PlanStoreContract.memory(WWW, 9, 1, "newer"))));
            assertThat(store.interventions().all())
                    .extracting(Intervention::id)
                    .containsExactly("drain-1", "drain-2", "drain-3");
            assertThat(store.interventions().all().get(0).activeAt(NOW)).isFalse();
        }
    }

    @Test
    void a_damaged_or_truncated_backup_is_refused_completely() throws Exception {
        StoreAddress address = embedded("first");
        fill(address);
        Backup.write(address, file("one"), NOW);
        byte[] whole = Files.readAllBytes(file("one"));
        StoreAddress fresh = embedded("fresh");
        for (int cut : new int[] {0, 1, 20, whole.length / 2, whole.length - 1}) {
            Files.write(file("cut"), Arrays.copyOf(whole, cut));
            assertThatThrownBy(() -> Restore.from(file("cut"), fresh, false, NOW))
                    .as("cut at %s of %s", cut, whole.length)
                    .isInstanceOf(IOException.class);
        }
        for (int at = 30; at < whole.length; at += 37) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 0x10;
            Files.write(file("damaged"), damaged);
            assertThatThrownBy(() -> Restore.from(file("damaged"), fresh, false, NOW))
                    .as("damaged at %s", at)
                    .isInstanceOf(IOException.class);
        }
        Files.writeString(file("other"), "no gzip at all");
        assertThatThrownBy(() -> Restore.from(file("other"), fresh, false, NOW)).isInstanceOf(IOException.class);
        assertThat(Files.exists(((StoreAddress.Embedded) fresh).file())).isFalse();
    }

    @Test
    void a_damaged_store_file_is_renamed_and_a_new_one_is_filled() throws Exception {
        StoreAddress.Embedded address = embedded("first");
        fill(address);
        Backup.write(address, file("one"), NOW);
        Files.write(address.file(), new byte[0]);
        assertThatThrownBy(() -> Restore.from(file("one"), address, false, NOW))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("is empty");
        Restore.Result result = Restore.from(file("one"), address, true, NOW);
        assertThat(result.notes()).singleElement().asString().contains("the old file is kept as", ".damaged-");
        assertThat(result.restored().plans()).isEqualTo(2);
    }

    @Test
    void restore_refuses_a_file_in_use_and_backup_a_missing_file() throws Exception {
        StoreAddress.Embedded address = embedded("first");
        assertThatThrownBy(() -> Backup.write(address, file("one"), NOW))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("there is no store to back up");
        assertThat(Files.exists(address.file())).isFalse();
        fill(address);
        Backup.write(address, file("one"), NOW);
        Path fence = address.file().resolveSibling("fence");
        try (FileChannel channel = FileChannel.open(fence, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.lock()) {
            assertThat(lock.isValid()).isTrue();
            assertThatThrownBy(() -> Restore.from(file("one"), address, true, NOW))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("a controller is using");
        }
    }

    private static void fill(StoreAddress address) throws IOException {
        Path state = Files.createTempDirectory("trimtab-fill-");
        try (Store store = Store.open(address, state, "a", () -> NOW, event -> {})) {
            store.plans()
                    .putAll(
                            3,
                            new TreeMap<SteeredName, Memory>(Map.of(
                                    WWW,
                                    PlanStoreContract.memory(WWW, 3, 2, "b"),
                                    API,
                                    PlanStoreContract.memory(API, 3, 1, "a"))));
            store.interventions().put(drain("drain-1"));
            store.interventions().put(drain("drain-2"));
            end(store.interventions(), "drain-2", NOW);
            store.drills().put(DrillStoreContract.live("drill-1", NOW));
            store.configurations().put(CONFIGURATION);
            store.audit().append(new AuditEntry("e-1", NOW, "ops", "x", "y", "z"));
            store.audit().append(new AuditEntry("e-2", NOW, "ops", "x", "y", "z"));
            store.decisions()
                    .accept(Event.of(Event.Type.DECISION_MADE, NOW, WWW, "because")
                            .with("k", "v"));
        } finally {
            for (String left : new String[] {"store-journal", "last-plans.json"}) {
                Files.deleteIfExists(state.resolve(left));
            }
            Files.delete(state);
        }
    }

    private Store open(StoreAddress address) {
        return Store.open(address, folder, "a", () -> NOW, event -> {});
    }

    private static Intervention.Drain drain(String id) {
        Intervention.Drain plain = InterventionStoreContract.drain(id, NOW.minusSeconds(60));
        return new Intervention.Drain(id, plain.cdn(), plain.names(), plain.regions(), true, plain.claim());
    }

    private StoreAddress.Embedded embedded(String name) throws IOException {
        return new StoreAddress.Embedded(
                Files.createDirectories(folder.resolve(name)).resolve("trimtab.db"));
    }

    private Path file(String name) {
        return folder.resolve(name + ".backup.gz");
    }
}
