package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.contract.InterventionStoreContract;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Acknowledged data is kept when the embedded store's files are deleted, replaced or truncated while a process uses
 * them.
 */
class LostFileIT {
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    @TempDir
    Path folder;

    private final List<Event> events = new CopyOnWriteArrayList<>();

    /** Damages the store's files. */
    private interface Damage {
        void to(Path file) throws IOException;
    }

    private Store open() {
        return Store.open(new StoreAddress.Embedded(file()), folder, "a", () -> NOW, events::add);
    }

    private Path file() {
        return folder.resolve("trimtab.db");
    }

    private static Path log(Path file) {
        return file.resolveSibling(file.getFileName() + "-wal");
    }

    private static Intervention drain(String id) {
        return InterventionStoreContract.drain(id, NOW);
    }

    /** Stores one drain before the damage and one after it. Another process that opens the files must find both. */
    private void survives(Damage damage) throws IOException {
        try (Store store = open()) {
            store.interventions().put(drain("before"));
            store.audit().append(new AuditEntry("entry", NOW, "ops", "drain", "a", "because"));
            damage.to(file());
            Awaitility.await().until(() -> stored(store, drain("after")));
            // Copy the files as they are now, as after a crash.
            Path copy = Files.createDirectories(folder.resolve("copy"));
            for (String end : List.of("", "-wal")) {
                Path part = file().resolveSibling(file().getFileName() + end);
                Files.copy(part, copy.resolve(part.getFileName()));
            }
            try (Store next = Store.open(
                    new StoreAddress.Embedded(copy.resolve("trimtab.db")), copy, "a", () -> NOW, event -> {})) {
                assertThat(next.interventions().all())
                        .extracting(Intervention::id)
                        .containsExactlyInAnyOrder("before", "after");
            }
        }
        assertThat(events).extracting(Event::type).contains(Event.Type.STORE_LOST, Event.Type.STORE_RESTORED);
    }

    /** Returns false when the store refuses the write, so that the caller can retry. */
    private static boolean stored(Store store, Intervention intervention) {
        try {
            store.interventions().put(intervention);
            return true;
        } catch (StoreException refused) {
            assertThat(refused.getMessage()).contains("while this controller used it");
            return false;
        }
    }

    @Test
    void a_deleted_file_is_created_again_with_all_its_data() throws IOException {
        survives(Files::delete);

        try (Store next = open()) {
            assertThat(StoredAudit.read(new StoreAddress.Embedded(file())).get("a"))
                    .isNotEmpty();
        }
        assertThat(events)
                .extracting(Event::sentence)
                .anyMatch(sentence -> sentence.contains("was deleted or replaced"));
    }

    @Test
    void a_deleted_log_loses_no_data() throws IOException {
        survives(file -> Files.delete(log(file)));
    }

    @Test
    void a_foreign_file_in_place_of_the_store_is_renamed() throws IOException {
        survives(file -> {
            Files.delete(file);
            Files.writeString(file, "another one");
        });

        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.filter(path -> path.toString().contains("trimtab.db.damaged-")))
                    .singleElement()
                    .satisfies(path -> assertThat(path).hasContent("another one"));
        }
    }

    @Test
    void a_truncated_file_is_created_again_from_memory() throws IOException {
        survives(file -> truncate(file, Files.size(file) / 2));
        assertThat(events)
                .extracting(Event::sentence)
                .anyMatch(sentence -> sentence.contains("was truncated"))
                .anyMatch(sentence -> sentence.contains("1 interventions") && sentence.contains("were restored by"));
    }

    @Test
    void an_emptied_file_is_created_again_from_memory() throws IOException {
        survives(file -> truncate(file, 0));
    }

    @Test
    void an_emptied_log_loses_no_data() throws IOException {
        survives(file -> truncate(log(file), 0));
    }

    @Test
    void a_copy_that_a_crash_left_under_its_temporary_name_is_used_at_the_next_start() throws IOException {
        try (Store store = open()) {
            store.interventions().put(drain("before"));
        }
        Files.move(file(), folder.resolve("trimtab.db.copied"));

        try (Store next = open()) {
            assertThat(next.interventions().all()).containsExactly(drain("before"));
        }
        assertThat(folder.resolve("trimtab.db.copied")).doesNotExist();
    }

    @Test
    void a_backup_leaves_the_copy_from_which_a_controller_restores_a_deleted_file() throws IOException {
        try (Store store = open()) {
            store.interventions().put(drain("before"));
            Path copy = Files.copy(file(), folder.resolve("trimtab.db.copied"));

            SqliteDatabase reader = SqliteDatabase.forReading(new StoreAddress.Embedded(file()));
            reader.prepare();
            reader.close();

            assertThat(copy).exists();
        }
    }

    private static void truncate(Path file, long size) throws IOException {
        try (FileChannel open = FileChannel.open(file, StandardOpenOption.WRITE)) {
            open.truncate(size);
        }
    }

    @Test
    void a_store_that_was_never_away_raises_no_event() {
        try (Store store = open()) {
            assertThat(store.state().up()).isTrue();
        }
        assertThat(events).isEmpty();
    }

    @Test
    void a_regular_checkpoint_is_not_taken_for_a_truncated_file() throws Exception {
        try (Store store = open()) {
            store.interventions().put(drain("before"));
            try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + file());
                    Statement sql = other.createStatement()) {
                sql.execute("PRAGMA wal_checkpoint(TRUNCATE)");
            }
            assertThat(Files.size(log(file()))).isZero();
            assertThat(stored(store, drain("after"))).isTrue();
        }
        assertThat(events).extracting(Event::type).doesNotContain(Event.Type.STORE_LOST);
    }

    @Test
    void a_backup_neither_waits_for_writers_nor_blocks_them() throws Exception {
        try (Store store = open()) {
            store.interventions().put(drain("before"));
            try (Connection writing = DriverManager.getConnection("jdbc:sqlite:" + file());
                    Statement sql = writing.createStatement()) {
                sql.execute("BEGIN IMMEDIATE");
                Backup.Counts counts = Backup.write(new StoreAddress.Embedded(file()), folder.resolve("backup"), NOW);
                assertThat(counts.interventions()).isEqualTo(1);
                sql.execute("ROLLBACK");
            }
        }
    }
}
