package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.contract.PlanStoreContract;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.PlanStore.Memory;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.contract.InterventionStoreContract;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damage to the embedded store's file: the message names the file and says what to do, and damaged data is never used.
 */
@Tag("slow")
class DamagedFileIT {
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    @TempDir
    Path folder;

    private Path file;

    @BeforeEach
    void name_the_file() {
        file = folder.resolve("trimtab.db");
    }

    @Test
    void on_a_full_disk_new_data_is_refused_and_acknowledged_data_is_kept() throws Exception {
        // The limit on file size simulates a full disk: blocks of 512 bytes, for the database and its log.
        List<String> output = ChildJvm.killAfter(
                ChildJvm.start("ulimit -f 6000;", folder, 1, new StoreAddress.Embedded(file)), Integer.MAX_VALUE);
        assertThat(output).hasSizeGreaterThan(10);
        // The store also logs the problem, at some time.
        assertThat(output)
                .filteredOn(line -> line.startsWith("refused the"))
                .singleElement()
                .asString()
                .contains(file.toString(), "disk");
        long acknowledged =
                output.stream().filter(line -> line.startsWith("drain")).count();
        try (Store store = open()) {
            assertThat(store.interventions().all()).hasSizeBetween((int) acknowledged, (int) acknowledged + 1);
        }
    }

    @Test
    void a_full_disk_is_reported_and_the_store_recovers_when_there_is_space() {
        try (SqliteDatabase database = new SqliteDatabase(new StoreAddress.Embedded(file))) {
            database.prepare();
            Availability availability = new Availability(database, () -> NOW, event -> {});
            SqlPlans plans = new SqlPlans(availability, database.where(), new UnknownContent(event -> {}, () -> NOW));
            TreeMap<SteeredName, Memory> many = new TreeMap<>();
            for (int i = 0; i < 200; i++) {
                SteeredName name = SteeredName.of("n" + i + ".steer.example.com");
                many.put(name, PlanStoreContract.memory(name, 1, 1, "a"));
            }
            // SQLite's own size limit: it causes SQLITE_FULL, as ENOSPC does.
            database.run(handle -> handle.createQuery("PRAGMA max_page_count = 20")
                    .mapTo(Long.class)
                    .one());
            assertThatThrownBy(() -> plans.putAll(1, many))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("the disk of the store " + file + " is full: free some space");
            assertThat(plans.all()).isEmpty();
            assertThat(availability.state().up()).isFalse();
            database.run(handle -> handle.createQuery("PRAGMA max_page_count = 100000")
                    .mapTo(Long.class)
                    .one());
            assertThat(plans.putAll(1, many)).isEmpty();
            assertThat(plans.all()).hasSize(200);
            assertThat(availability.state().up()).isTrue();
        }
    }

    @Test
    void an_overwritten_page_is_detected_before_any_data_is_used() throws Exception {
        fill(300);
        try (RandomAccessFile raw = new RandomAccessFile(file.toFile(), "rw")) {
            long page = 4096;
            for (long at = raw.length() / page / 3; at < raw.length() / page * 2 / 3; at++) {
                raw.seek(at * page);
                raw.write("these bytes replace a part of the page's content".getBytes(StandardCharsets.US_ASCII));
            }
        }
        assertRefused("is damaged", "trimtab restore");
    }

    @Test
    void a_changed_byte_in_a_row_is_detected_although_the_structure_is_intact() throws Exception {
        fill(300);
        byte[] bytes = Files.readAllBytes(file);
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        // Share of the CDN "a" in the plan of some name: 10000 becomes 90000.
        int at = text.indexOf("\"a\":10000", text.length() / 2);
        assertThat(at).isPositive();
        bytes[at + 4] = '9';
        Files.write(file, bytes);
        assertRefused("is damaged", "does not match its checksum", "trimtab restore");
    }

    @Test
    void an_empty_or_foreign_file_is_refused_and_not_changed() throws Exception {
        fill(1);
        Files.write(file, new byte[0]);
        assertRefused("is empty", "trimtab restore");
        assertThat(Files.size(file)).isZero();
        Files.writeString(file, "x".repeat(20_000));
        assertRefused("is damaged", "trimtab restore");
        assertThat(Files.size(file)).isEqualTo(20_000);
    }

    @Test
    void an_incomplete_file_of_a_killed_first_start_is_ignored() throws Exception {
        Files.writeString(folder.resolve("trimtab.db.new"), "half");
        try (Store store = open()) {
            assertThat(store.state().up()).isTrue();
        }
    }

    @Test
    void a_read_only_folder_is_reported() throws Exception {
        fill(1);
        Path mounted = ReadOnlyFolder.of(folder);
        try {
            assertThatThrownBy(() -> Store.open(
                            new StoreAddress.Embedded(mounted.resolve("trimtab.db")), mounted, "a", () -> NOW, e -> {}))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining(mounted.resolve("trimtab.db").toString())
                    .hasMessageContaining("cannot be written")
                    .hasMessageContaining("writable for user");
        } finally {
            ReadOnlyFolder.undo(mounted);
        }
    }

    private void assertRefused(String... parts) {
        assertThatThrownBy(this::open)
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContainingAll(parts);
    }

    private Store open() {
        return Store.open(new StoreAddress.Embedded(file), folder, "a", () -> NOW, event -> {});
    }

    private void fill(int names) throws Exception {
        try (Store store = open()) {
            TreeMap<SteeredName, Memory> all = new TreeMap<>();
            for (int i = 0; i < names; i++) {
                SteeredName name = SteeredName.of("n" + i + ".steer.example.com");
                all.put(name, PlanStoreContract.memory(name, 1, 1, "a"));
            }
            store.plans().putAll(1, all);
            store.interventions().put(InterventionStoreContract.drain("drain-1", NOW));
        }
        // The log was taken into the file when the last connection closed.
        assertThat(Files.exists(folder.resolve("trimtab.db-wal"))).isFalse();
    }
}
