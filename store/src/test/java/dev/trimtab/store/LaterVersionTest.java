package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.contract.PlanStoreContract;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Intervention.Freeze.Scope;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.StateWithRelapses;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.PlanStore.Memory;
import dev.trimtab.core.records.DriftDecision;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.operations.alert.Alert;
import dev.trimtab.operations.alert.AlertState;
import dev.trimtab.operations.alert.Notification;
import dev.trimtab.operations.alert.NotificationQueue;
import dev.trimtab.operations.contract.DrillStoreContract;
import dev.trimtab.operations.contract.InterventionStoreContract;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.port.NotificationStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A controller works with data of a later version and changes nothing in it that it does not know. */
class LaterVersionTest {
    private static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    /**
     * What the version before can read. It does not start, or forgets what it had stored, when it finds another word.
     * Before you add a constant to a stored enumeration, read "Stored data" in CONTRIBUTING.md.
     */
    private static final Map<Class<? extends Enum<?>>, String> KNOWN = Map.of(
            Move.class, "FIRST ESCAPE RETURN OPERATOR REBALANCE",
            DriftDecision.Course.class, "CORRECT LEAVE LEAVE_REPEATED",
            // Only kinds that the version before leaves out are AWAITING_APPROVAL.
            DrillRun.Stage.class, "ACCEPTED DRAINING HOLDING RESTORING VERIFYING ENDED AWAITING_APPROVAL",
            DrillOutcome.By.class, "COMPLETED ABORTED STOPPED SUPERSEDED ABANDONED REFUSED",
            Notification.Phase.class, "BEGUN GROWN ENDED",
            // TEST is never stored, and the version before does not see the kinds after it.
            Alert.Kind.class,
                    "FAILOVER FAILOVER_BLOCKED BLIND LEVER_LOST EXTERNAL_CHANGE DRILL DRILL_FAILED TEST NO_ADDRESS"
                            + " ERRORS OVERLOADED EMERGENCY_SIGN_IN",
            FailureClass.class,
                    "DNS CONNECT TLS TIMEOUT STATUS HEADER CONTENT CHALLENGE LATENCY PROTOCOL NXDOMAIN NODATA SERVFAIL"
                            + " DNS_TIMEOUT");

    @TempDir
    Path folder;

    private final List<String> events = new CopyOnWriteArrayList<>();

    @Test
    void the_version_before_knows_every_constant_that_is_stored() {
        KNOWN.forEach((type, names) -> assertThat(Arrays.stream(type.getEnumConstants()))
                .as(type.getName())
                .extracting(Enum::name)
                .isSubsetOf(names.split(" ")));
    }

    @Test
    void earlier_versions_read_every_freeze_as_one_that_they_know() {
        for (Scope scope : Scope.values()) {
            JsonNode stored = StoredInterventionJson.json(freeze(scope));
            assertThat(stored.path("scope").asText()).isIn("EVERYTHING", "RETURNS");
            assertThat(stored.path("release").asText("DRILLS")).isIn("DRILLS", "WRITES", "WEIGHTS");
            assertThat(StoredInterventionJson.read(stored)).isEqualTo(freeze(scope));
        }
        assertThat(StoredInterventionJson.json(freeze(Scope.DRILLS))
                        .path("scope")
                        .asText())
                .isEqualTo("RETURNS");
    }

    @Test
    void an_unknown_instruction_for_one_name_freezes_that_name_until_somebody_ends_it() {
        assertThat(read(json -> json.put("kind", "shield").put("name", WWW.value())))
                .isEqualTo(Map.entry(Optional.of(WWW), Scope.EVERYTHING));
        assertThat(read(json -> json.put("kind", "shield").putArray("names").add(WWW.value())))
                .isEqualTo(Map.entry(Optional.of(WWW), Scope.EVERYTHING));
        assertThat(read(json -> json.put("scope", "MOVES"))).isEqualTo(Map.entry(Optional.of(WWW), Scope.EVERYTHING));
    }

    @Test
    void failovers_continue_while_an_instruction_for_many_names_is_unknown() {
        assertThat(read(json -> json.put("kind", "shield").remove(List.of("name", "scope"))))
                .isEqualTo(Map.entry(Optional.empty(), Scope.RETURNS));
        assertThat(read(json -> json.put("kind", "shield")
                        .remove(List.of("name", "scope"))
                        .putArray("names")
                        .add("a.example.")
                        .add("b.example.")))
                .isEqualTo(Map.entry(Optional.empty(), Scope.RETURNS));
        assertThat(read(json -> json.put("scope", "MOVES").remove("name")))
                .isEqualTo(Map.entry(Optional.empty(), Scope.RETURNS));
    }

    @Test
    void a_later_version_says_in_the_scope_what_earlier_ones_do_instead() {
        assertThat(read(json -> json.put("scope", "RETURNS").put("release", "MOVES")))
                .isEqualTo(Map.entry(Optional.of(WWW), Scope.RETURNS));
    }

    private static Map.Entry<Optional<SteeredName>, Scope> read(Consumer<ObjectNode> later) {
        ObjectNode json = StoredInterventionJson.json(freeze(Scope.EVERYTHING));
        later.accept(json);
        Intervention.Freeze read = (Intervention.Freeze) StoredInterventionJson.read(json);
        assertThat(read.claim().reason()).startsWith("maintenance (stored by a later version");
        return Map.entry(read.name(), read.scope());
    }

    @Test
    void an_unknown_intervention_is_reported_once_and_keeps_its_content_when_it_is_extended() {
        try (Store store = open()) {
            store.interventions().put(freeze(Scope.EVERYTHING));
        }
        String later = edit("intervention", json -> json.put("kind", "shield").put("strength", 7));

        Instant until = NOW.plus(Duration.ofHours(9));
        try (Store store = open()) {
            assertThat(store.interventions().all()).singleElement().isInstanceOf(Intervention.Freeze.class);
            store.interventions().change("freeze-1", one -> Optional.of(one.extendedTo(until)));
        }
        assertThat(body("intervention")).isEqualTo(later.replace("2026-11-25T11:00:00Z", until.toString()));
        assertThat(events)
                .singleElement()
                .asString()
                .contains("intervention freeze-1 is handled as a freeze: unknown kind \"shield\"");
    }

    @Test
    void unknown_parts_of_a_plan_survive_the_next_plan() {
        try (Store store = open()) {
            store.plans().putAll(3, one(PlanStoreContract.memory(WWW, 3, 1, "cdn1")));
        }
        editPlan(json -> {
            json.put("mood", "calm");
            ((ObjectNode) json.path("publication")).put("move", "DETOUR");
            ((ObjectNode) json.path("places").path(1)).put("standing", "parked").put("slot", 4);
            ((ObjectNode) json.path("places").path(2)).put("standing", "parked");
            ((ObjectNode) json.path("places").path(3)).put("standing", "parked").remove("holdDown");
        });
        try (Store store = open()) {
            Memory read = store.plans().all().get(WWW);
            assertThat(read.publication().orElseThrow().move()).isEqualTo(Move.REBALANCE);
            // The CDN keeps its share: all users for one, none for the other, which may return after a hold-down.
            Instant published = read.publication().orElseThrow().at();
            assertThat(state(read, "cdn1")).isEqualTo(new TargetState.Returning(10_000, published, published));
            assertThat(state(read, "cdn2"))
                    .isEqualTo(new TargetState.Out(published, Duration.ofMinutes(40), Optional.empty()));
            assertThat(state(read, "cdn3"))
                    .as("without a stored hold-down")
                    .isEqualTo(new TargetState.Out(published, Duration.ofMinutes(20), Optional.empty()));

            // The next plan changes the state of cdn1, but not that of cdn2.
            Memory next = PlanStoreContract.memory(WWW, 4, 1, "cdn3");
            TreeMap<TargetStates.Key, StateWithRelapses> states =
                    new TreeMap<>(next.targetStates().byRegionAndCdn());
            states.put(key("cdn2"), read.targetStates().byRegionAndCdn().get(key("cdn2")));
            store.plans()
                    .putAll(
                            4,
                            one(new Memory(
                                    next.publication(), new TargetStates(states), next.changes(), next.drift())));
        }
        JsonNode stored = StateFile.parse(body("plan"));
        assertThat(stored.path("mood").asText()).isEqualTo("calm");
        assertThat(stored.path("publication").path("move").asText()).isEqualTo("ESCAPE");
        assertThat(stored.path("places").path(1).path("standing").asText()).isEqualTo("out");
        assertThat(stored.path("places").path(1).path("slot").asInt()).isEqualTo(4);
        assertThat(stored.path("places").path(2).path("standing").asText()).isEqualTo("parked");
        assertThat(events)
                .anyMatch(event -> event.contains("\"parked\""))
                .anyMatch(event -> event.contains("\"DETOUR\""));
    }

    private static TargetState state(Memory memory, String cdn) {
        return memory.targetStates().byRegionAndCdn().get(key(cdn)).state();
    }

    private static TargetStates.Key key(String cdn) {
        return new TargetStates.Key(RegionId.DEFAULT, new CdnId(cdn));
    }

    @Test
    void earlier_versions_do_not_start_a_drill_that_waits_for_an_approval() {
        DrillRun waiting = DrillStoreContract.live("drill-1", NOW).awaiting(1, Duration.ofHours(1));

        assertThat(DrillJson.json(waiting).at("/drill/kind").asText()).isNotIn("live-drain", "shadow");
        assertThat(DrillJson.read(DrillJson.json(waiting))).isEqualTo(waiting);
    }

    @Test
    void a_drill_of_this_version_has_nothing_unknown() {
        try (Store store = open()) {
            DrillStoreContract.putDraining(store.drills(), "drill-1", NOW);
        }

        assertThat(events).isEmpty();
    }

    @Test
    void a_drill_in_an_unknown_stage_lets_users_return() {
        try (Store store = open()) {
            store.drills().put(DrillStoreContract.live("drill-1", NOW));
        }
        edit("drill_run", json -> json.put("stage", "REHEARSING").put("audience", 12));
        try (Store store = open()) {
            DrillRun run = store.drills().all().getFirst();
            assertThat(run.stage()).isEqualTo(DrillRun.Stage.RESTORING);
            assertThat(store.drills().put(next(run))).isTrue();
        }
        assertThat(StateFile.parse(body("drill_run")).path("audience").asInt()).isEqualTo(12);
        assertThat(StateFile.parse(body("drill_run")).path("stage").asText()).isEqualTo("RESTORING");
    }

    @Test
    void rows_that_the_database_lost_are_restored_with_their_unknown_content() {
        try (Store store = open()) {
            store.interventions().put(freeze(Scope.EVERYTHING));
            store.drills().put(DrillStoreContract.live("drill-1", NOW));
        }
        String intervention =
                edit("intervention", json -> json.put("kind", "shield").put("strength", 7));
        String drill = edit("drill_run", json -> json.put("stage", "REHEARSING").put("audience", 12));
        try (Store store = open();
                Database database = Database.of(file())) {
            database.prepare();
            int restored = database.run(handle -> {
                handle.execute("DELETE FROM intervention");
                handle.execute("DELETE FROM drill_run");
                return ((SqlInterventions) store.interventions()).restoreMissing(handle)
                        + ((SqlDrills) store.drills()).restoreMissing(handle);
            });
            assertThat(restored).isEqualTo(2);
        }
        assertThat(body("intervention")).isEqualTo(intervention);
        assertThat(body("drill_run")).isEqualTo(drill);
    }

    private static DrillRun next(DrillRun run) {
        ObjectNode json = DrillJson.json(run);
        json.put("revision", run.revision() + 1);
        return DrillJson.read(json);
    }

    @Test
    void an_unknown_alert_stays_stored_for_the_version_that_knows_it() {
        Alert known = new Alert(Alert.Kind.FAILOVER, "edge-a", NOW, 3, "users leave");
        Alert other = new Alert(Alert.Kind.BLIND, "all", NOW, 3, "no reports");
        try (Store store = open()) {
            store.notifications().keep(1, state(known, other));
        }
        edit(
                "notice",
                json -> json.path("posted").forEach(row -> {
                    ObjectNode alert = (ObjectNode) row.path("situation");
                    if (alert.path("subject").asText().equals("all")) {
                        alert.put("kind", "TIDE");
                    }
                }));
        try (Store store = open()) {
            assertThat(store.notifications().read()).isEqualTo(state(known));
            assertThat(store.notifications().keep(2, state())).isTrue();
        }
        assertThat(StateFile.parse(body("notice")).path("posted"))
                .singleElement()
                .satisfies(row -> assertThat(row.at("/situation/kind").asText()).isEqualTo("TIDE"));
    }

    @Test
    void the_version_before_finds_no_alert_of_a_kind_that_it_does_not_know() {
        Alert known = new Alert(Alert.Kind.BLIND, "all", NOW, 1, "no reports");
        Alert newer = new Alert(Alert.Kind.ERRORS, "many requests", NOW, 1, "requests fail");
        NotificationQueue queue = NotificationQueue.EMPTY
                .with(List.of(
                        new Notification(Notification.Phase.BEGUN, 1, NOW, newer),
                        new Notification(Notification.Phase.BEGUN, 1, NOW.plusSeconds(1), known)))
                .queue();
        NotificationStore.State state = new NotificationStore.State(
                state(known, newer).alerts(), new TreeMap<>(Map.of("webhook", queue, "slack", queue)));
        try (Store store = open()) {
            assertThat(store.notifications().keep(1, state)).isTrue();
            assertThat(store.notifications().read()).isEqualTo(state);
        }
        ObjectNode stored = (ObjectNode) StateFile.parse(body("notice"));
        stored.remove("newer");
        assertThat(stored.toString()).contains("BLIND").doesNotContain("ERRORS");
    }

    private static NotificationStore.State state(Alert... alerts) {
        TreeMap<String, AlertState.Entry> entries = new TreeMap<>();
        for (Alert alert : alerts) {
            entries.put(alert.key(), new AlertState.Entry(alert, NOW, Optional.empty()));
        }
        return new NotificationStore.State(new AlertState(entries), new TreeMap<>());
    }

    private static Intervention.Freeze freeze(Scope scope) {
        Intervention.Claim claim =
                InterventionStoreContract.drain("drain-1", NOW).claim();
        return new Intervention.Freeze(
                "freeze-1",
                Optional.of(WWW),
                scope,
                new Intervention.Claim(
                        "anna", "maintenance", NOW, NOW.plus(Duration.ofHours(1)), claim.overridesRules()));
    }

    private static SortedMap<SteeredName, Memory> one(Memory memory) {
        return new TreeMap<>(Map.of(WWW, memory));
    }

    private Store open() {
        return Store.open(file(), folder, "a", () -> NOW, event -> {
            if (event.type() == Event.Type.STORE_UNKNOWN_VALUE) {
                events.add(event.sentence());
            }
        });
    }

    private StoreAddress.Embedded file() {
        return new StoreAddress.Embedded(folder.resolve("trimtab.db"));
    }

    /** Changes the only row of a table as a later version would have stored it, and returns its new content. */
    private String edit(String table, Consumer<ObjectNode> change) {
        ObjectNode json = (ObjectNode) StateFile.parse(body(table));
        change.accept(json);
        String body = json.toString();
        String id = table.equals("notice") ? "" : id(table);
        execute(
                "UPDATE " + table + " SET body = ?, seal = ?",
                body,
                id.isEmpty() ? RowChecksum.of(body) : RowChecksum.of(id, body));
        return body;
    }

    private void editPlan(Consumer<ObjectNode> change) {
        ObjectNode json = (ObjectNode) StateFile.parse(body("plan"));
        change.accept(json);
        execute(
                "UPDATE plan SET memory = ?, seal = ?",
                json.toString(),
                RowChecksum.of(WWW.value(), "3", "1", json.toString()));
    }

    private String id(String table) {
        return query("SELECT id FROM " + table);
    }

    private String body(String table) {
        return query("SELECT " + (table.equals("plan") ? "memory" : "body") + " FROM " + table);
    }

    private String query(String sql) {
        try (Database database = Database.of(file())) {
            database.prepare();
            return database.run(
                    handle -> handle.createQuery(sql).mapTo(String.class).one());
        }
    }

    private void execute(String sql, String... values) {
        try (Database database = Database.of(file())) {
            database.prepare();
            int rows = database.run(handle -> handle.execute(sql, (Object[]) values));
            assertThat(rows).isEqualTo(1);
        }
    }
}
