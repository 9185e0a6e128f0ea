package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.contract.PlanStoreContract;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.PlanStore.Memory;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.contract.InterventionStoreContract;
import dev.trimtab.operations.port.NotificationStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of the store that no port contract covers. */
class StorePartsTest {
    private static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    private static final SteeredName API = SteeredName.of("api.steer.example.com");
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    @TempDir
    Path folder;

    // ---- address ----

    @Test
    void the_store_is_a_file_by_default() {
        assertThat(StoreAddress.read("file", folder, "", "", ""))
                .isEqualTo(new StoreAddress.Reading.Good(new StoreAddress.Embedded(folder.resolve("trimtab.db"))));
    }

    @Test
    void postgresql_needs_a_role_and_a_password_file_and_all_problems_are_reported_together() throws Exception {
        Path password = Files.writeString(folder.resolve("password"), "a-secret");
        assertThat(StoreAddress.read("postgresql://db.example:6432/trimtab", folder, "ctl", password.toString(), ""))
                .isEqualTo(new StoreAddress.Reading.Good(new StoreAddress.Postgres(
                        List.of(new StoreAddress.Server("db.example", 6432)),
                        "trimtab",
                        "ctl",
                        password,
                        Optional.empty())));
        assertThat(StoreAddress.read("postgresql://db-1,[::1]:6432/trimtab", folder, "ctl", password.toString(), ""))
                .isEqualTo(new StoreAddress.Reading.Good(new StoreAddress.Postgres(
                        List.of(new StoreAddress.Server("db-1", 5432), new StoreAddress.Server("[::1]", 6432)),
                        "trimtab",
                        "ctl",
                        password,
                        Optional.empty())));
        for (String wrong : List.of("db-1,", "db-1:0", "db-1:99999", "db 1", "::1")) {
            assertThat(problems("postgresql://" + wrong + "/trimtab", "ctl", password.toString()))
                    .as(wrong)
                    .hasSize(1);
        }
        assertThat(problems("postgresql://db.example", "", "")).hasSize(3);
        assertThat(problems(
                        "mysql://db.example/trimtab",
                        "ctl",
                        folder.resolve("absent").toString()))
                .hasSize(2);
    }

    @Test
    void a_password_in_the_address_is_refused_and_not_repeated() throws Exception {
        String password = Files.writeString(folder.resolve("password"), "x").toString();
        for (String store : List.of(
                "postgresql://ctl:hunter2@db/trimtab",
                "postgresql://db/trimtab?password=hunter2",
                "postgresql://db/hunter2:x^y")) {
            assertThat(problems(store, "ctl", password))
                    .singleElement()
                    .asString()
                    .doesNotContain("hunter2");
        }
    }

    private List<String> problems(String store, String user, String passwordFile) {
        return ((StoreAddress.Reading.Bad) StoreAddress.read(store, folder, user, passwordFile, "")).problems();
    }

    // ---- last plans ----

    @Test
    void the_local_copy_is_not_replaced_by_an_empty_read_or_an_older_plan() {
        LocalPlanCopy copy = new LocalPlanCopy(folder.resolve("last-plans.json"));
        assertThat(copy.read()).isEmpty();
        assertThat(copy.keep(plans(3, 2, "b"), List.of())).isTrue();
        assertThat(copy.keep(plans(3, 2, "b"), List.of())).isFalse();
        assertThat(copy.keep(new TreeMap<>(), List.of())).isFalse();
        assertThat(copy.keep(plans(3, 1, "a"), List.of())).isFalse();
        assertThat(new LocalPlanCopy(folder.resolve("last-plans.json")).read().map(LocalPlanCopy.Copy::plans))
                .contains(plans(3, 2, "b"));
        assertThat(copy.keep(plans(4, 1, "c"), List.of(InterventionStoreContract.drain("drain-1", NOW))))
                .isTrue();
        assertThat(new LocalPlanCopy(folder.resolve("last-plans.json")).read())
                .contains(new LocalPlanCopy.Copy(
                        plans(4, 1, "c"), List.of(InterventionStoreContract.drain("drain-1", NOW))));
    }

    @Test
    void a_damaged_local_copy_is_ignored() throws Exception {
        Path file = folder.resolve("last-plans.json");
        new LocalPlanCopy(file).keep(plans(3, 2, "b"), List.of());
        Files.writeString(file, Files.readString(file).replace("3.2", "9.9"));
        assertThat(new LocalPlanCopy(file).read()).isEmpty();
        Files.writeString(file, "{");
        assertThat(new LocalPlanCopy(file).read()).isEmpty();
    }

    // ---- fences ----

    @Test
    void the_highest_fence_includes_that_of_stored_notifications() {
        try (Store store = open("a")) {
            store.plans().putAll(3, plans(3, 1, "a"));
            assertThat(store.notifications().keep(9, NotificationStore.State.EMPTY))
                    .isTrue();
        }
        try (Store store = open("a")) {
            assertThat(store.plans().highestFence()).isEqualTo(9);
        }
    }

    // ---- import of older files ----

    @Test
    void drift_stays_known_when_a_controller_of_an_earlier_version_stores_a_plan() {
        Memory known = PlanStoreContract.memory(WWW, 7, 3, "a");
        Memory next = PlanStoreContract.memory(WWW, 8, 4, "b");
        ObjectNode earlier = PlanningStateJson.json(next);
        earlier.remove("drift");

        assertThat(known.drift()).isNotEmpty();
        assertThat(PlanningStateJson.read(WWW, earlier.toString(), known)).isEqualTo(next);
        assertThat(PlanningStateJson.read(WWW, earlier.toString(), Memory.NONE).drift())
                .isEmpty();
        assertThat(PlanningStateJson.read(
                        WWW, PlanningStateJson.json(Memory.NONE).toString(), known))
                .isEqualTo(Memory.NONE);
    }

    @Test
    void files_of_older_versions_are_imported_once() throws Exception {
        String www =
                PlanningStateJson.json(PlanStoreContract.memory(WWW, 7, 3, "a")).toString();
        Files.writeString(folder.resolve("plans.json"), "{\"" + WWW.value() + "\":" + www + "}");
        Files.writeString(
                folder.resolve("interventions.json"),
                "[" + StoredInterventionJson.json(InterventionStoreContract.drain("drain-1", NOW)) + "]");
        try (Store store = open("a")) {
            assertThat(store.plans().all()).isEqualTo(plans(7, 3, "a"));
            assertThat(store.plans().highestFence()).isEqualTo(7);
            assertThat(store.interventions().all()).containsExactly(InterventionStoreContract.drain("drain-1", NOW));
            store.plans().putAll(8, plans(8, 1, "b"));
        }
        assertThat(folder.resolve("plans.json")).doesNotExist();
        assertThat(folder.resolve("plans.json.imported")).exists();
        try (Store store = open("a")) {
            assertThat(store.plans().all()).isEqualTo(plans(8, 1, "b"));
        }
    }

    @Test
    void a_drain_stored_without_last_resort_has_none_and_is_written_unchanged() {
        String stored = "{\"id\":\"drain-1\",\"actor\":\"ops\",\"reason\":\"maintenance\","
                + "\"since\":\"2026-11-25T10:00:00Z\",\"until\":\"2026-11-25T11:00:00Z\",\"overridesRules\":[],"
                + "\"kind\":\"drain\",\"cdn\":\"a\",\"names\":[],\"regions\":[]}";
        Intervention read = StoredInterventionJson.read(StateFile.parse(stored));
        assertThat(read)
                .isInstanceOfSatisfying(
                        Intervention.Drain.class,
                        drain -> assertThat(drain.lastResort()).isFalse());
        assertThat(StoredInterventionJson.json(read).toString()).isEqualTo(stored);
    }

    @Test
    void earlier_versions_read_a_release_as_a_freeze_of_everything() throws Exception {
        Intervention release = new Intervention.Freeze(
                "freeze-1",
                Optional.of(WWW),
                Intervention.Freeze.Scope.WRITES,
                InterventionStoreContract.drain("drain-1", NOW).claim());
        String stored = StoredInterventionJson.json(release).toString();
        assertThat(StateFile.parse(stored).path("scope").asText()).isEqualTo("EVERYTHING");
        assertThat(StoredInterventionJson.read(StateFile.parse(stored))).isEqualTo(release);
    }

    @Test
    void unreadable_files_of_older_versions_prevent_the_start() throws Exception {
        Files.writeString(folder.resolve("plans.json"), "{\"" + WWW.value() + "\":");
        assertThatThrownBy(() -> open("a"))
                .isInstanceOf(UnreadableStateException.class)
                .hasMessageContaining("plans.json");
        assertThat(folder.resolve("plans.json")).exists();
    }

    // ---- decisions, audit ----

    @Test
    void deleted_rows_free_disk_space() throws Exception {
        Path file = folder.resolve("trimtab.db");
        try (SqliteDatabase database = new SqliteDatabase(new StoreAddress.Embedded(file))) {
            database.prepare();
            database.run(
                    handle -> handle.execute("INSERT INTO decision (controller, at_ms, position, name, type, sentence,"
                            + " facts) WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 20000)"
                            + " SELECT 'a', 1, i, 'www', 'x', hex(randomblob(50)), '{}' FROM n"));
        }
        long full = Files.size(file);
        try (SqliteDatabase database = new SqliteDatabase(new StoreAddress.Embedded(file))) {
            database.prepare();
            pruned(database, "");
            database.run(handle -> {
                database.shrink(handle);
                return 0;
            });
        }
        assertThat(Files.size(file)).isLessThan(full / 2);
    }

    @Test
    void decisions_are_limited_by_age_and_number() {
        SqliteDatabase database = new SqliteDatabase(new StoreAddress.Embedded(folder.resolve("trimtab.db")));
        try (database) {
            database.prepare();
            Decisions decisions = new Decisions(new Availability(database, () -> NOW, event -> {}), "a");
            decisions.accept(made(WWW, NOW.minus(Decisions.KEPT).minusSeconds(1), "too old"));
            decisions.accept(made(WWW, NOW.minus(Decisions.KEPT).plusSeconds(1), "old"));
            decisions.accept(Event.of(Event.Type.VERDICT_CHANGED, NOW, WWW, "no decision"));
            for (int i = 0; i < Decisions.PER_NAME + 5; i++) {
                decisions.accept(made(API, NOW.plusMillis(i), "number " + i));
            }
            decisions.flush();
            assertThat(pruned(database, "")).isEmpty();
            assertThat(decisions.of(WWW, 10))
                    .extracting(Decisions.Entry::sentence)
                    .containsExactly("old");
            assertThat(decisions.of(API, 10_000))
                    .hasSize(Decisions.PER_NAME)
                    .first()
                    .extracting(Decisions.Entry::sentence)
                    .isEqualTo("number " + (Decisions.PER_NAME + 4));
        }
    }

    @Test
    void the_history_of_many_names_is_pruned_in_portions() {
        SqliteDatabase database = new SqliteDatabase(new StoreAddress.Embedded(folder.resolve("trimtab.db")));
        try (database) {
            database.prepare();
            Decisions decisions = new Decisions(new Availability(database, () -> NOW, event -> {}), "a");
            for (int i = 0; i <= Decisions.NAMES_AT_ONCE; i++) {
                decisions.accept(made(SteeredName.of("n" + (100 + i) + ".example.com"), Instant.EPOCH, "too old"));
            }
            decisions.flush();
            SteeredName last = SteeredName.of("n" + (100 + Decisions.NAMES_AT_ONCE) + ".example.com");

            Optional<String> next = pruned(database, "");
            assertThat(next).isPresent();
            assertThat(decisions.of(last, 10)).hasSize(1);
            assertThat(pruned(database, next.orElseThrow())).isEmpty();
            assertThat(decisions.of(last, 10)).isEmpty();
        }
    }

    @Test
    void a_leadership_event_is_recorded_in_the_audit() throws Exception {
        try (Store store = open("a")) {
            store.listener()
                    .accept(Event.of(Event.Type.LEADERSHIP_GAINED, NOW, "leads").with("fence", 12));
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> StoredAudit.read(address()).containsKey("a"));
            AuditLink anchor = StoredAudit.read(address()).get("a").get(0);
            assertThat(anchor.entry().action()).isEqualTo("leadership.gained");
            assertThat(anchor.entry().subject()).isEqualTo("fence 12");
        }
    }

    @Test
    void an_out_of_memory_error_ends_one_cycle_of_the_stores_thread_but_not_the_thread() {
        AtomicBoolean full = new AtomicBoolean();
        InstantSource clock = () -> {
            if (Thread.currentThread().getName().equals("store") && full.compareAndSet(false, true)) {
                throw new OutOfMemoryError("of this test");
            }
            return NOW;
        };
        StoreAddress file = new StoreAddress.Embedded(folder.resolve("trimtab.db"));
        try (Store store = Store.open(file, folder, "a", clock, event -> {})) {
            Awaitility.await().atMost(Duration.ofSeconds(30)).untilTrue(full);
            store.listener()
                    .accept(Event.of(Event.Type.LEADERSHIP_GAINED, NOW, "leads").with("fence", 12));
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> StoredAudit.read(address()).containsKey("a"));
        }
    }

    @Test
    void earlier_versions_apply_an_extension_in_the_local_journal_too() throws Exception {
        Path file = folder.resolve("store-journal");
        LocalJournal journal = new LocalJournal(file);
        Intervention drain = InterventionStoreContract.drain("drain-1", NOW);
        Intervention extended = drain.extendedTo(NOW.plus(Duration.ofHours(3)));
        journal.put(drain);
        journal.change(extended);
        assertThat(Files.readString(file)).contains("{\"do\":\"end\",").doesNotContain("\"ended\"");
        assertThat(new LocalJournal(file).interventions()).containsExactly(extended);
    }

    private static Optional<String> pruned(SqliteDatabase database, String after) {
        return database.run(handle -> Decisions.prune(handle, after, NOW));
    }

    private static Event made(SteeredName name, Instant at, String sentence) {
        return new Event(Event.Type.DECISION_MADE, at, Optional.of(name), sentence, new TreeMap<>());
    }

    private static SortedMap<SteeredName, Memory> plans(long fence, long sequence, String cdn) {
        return new TreeMap<>(Map.of(WWW, PlanStoreContract.memory(WWW, fence, sequence, cdn)));
    }

    private Store open(String controller) {
        return Store.open(address(), folder, controller, () -> NOW, event -> {});
    }

    private StoreAddress address() {
        return new StoreAddress.Embedded(folder.resolve("trimtab.db"));
    }
}
