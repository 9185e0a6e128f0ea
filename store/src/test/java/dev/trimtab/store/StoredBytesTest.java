package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.contract.PlanStoreContract;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.OngoingFaults;
import dev.trimtab.core.plan.Slowness;
import dev.trimtab.core.plan.StateWithRelapses;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.PlanStore.Memory;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.verify.Convergence;
import dev.trimtab.operations.alert.Alert;
import dev.trimtab.operations.alert.AlertState;
import dev.trimtab.operations.alert.Notification;
import dev.trimtab.operations.alert.NotificationQueue;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.contract.DrillStoreContract;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillApproval;
import dev.trimtab.operations.drill.DrillFinding;
import dev.trimtab.operations.drill.DrillLimits;
import dev.trimtab.operations.drill.DrillMeasurements;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.drill.Exposure;
import dev.trimtab.operations.port.NotificationStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every kind of row is stored exactly as in {@code stored-rows.jsonl}, which earlier versions wrote, and read back from
 * there. Add lines for new content, and never change one: other versions have stored it.
 */
class StoredBytesTest {
    private static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");
    private static final CdnId A = new CdnId("edge-a");
    private static final CdnId B = new CdnId("edge-b");
    private static final RegionId EU = new RegionId("eu");

    private final List<String> rows = new ArrayList<>();

    @Test
    void rows_keep_their_bytes_and_their_meaning() throws IOException {
        for (Memory memory : memories()) {
            row(memory, PlanningStateJson::json, json -> PlanningStateJson.read(WWW, json));
        }
        for (Intervention intervention : interventions()) {
            row(intervention, StoredInterventionJson::json, StoredInterventionJson::read);
        }
        for (DrillRun run : drillRuns()) {
            row(run, DrillJson::json, DrillJson::read);
        }
        row(notifications(), NotificationJson::json, NotificationJson::read);
        row(NotificationStore.State.EMPTY, NotificationJson::json, NotificationJson::read);
        for (DrillRun run : runsOfEveryKind()) {
            row(run, DrillJson::json, DrillJson::read);
        }
        row(stalled(Optional.of(NOW)), PlanningStateJson::json, json -> PlanningStateJson.read(WWW, json));
        row(
                only(StateWithRelapses.IN.with(
                        new OngoingFaults(Optional.of(NOW), Optional.of(NOW.plusSeconds(180)), Optional.empty()))),
                PlanningStateJson::json,
                json -> PlanningStateJson.read(WWW, json));
        row(
                only(StateWithRelapses.IN
                        .with(new OngoingFaults(Optional.empty(), Optional.empty(), Optional.of(NOW)))
                        .withLastStep(NOW.plusSeconds(180))),
                PlanningStateJson::json,
                json -> PlanningStateJson.read(WWW, json));
        try (InputStream stored = Objects.requireNonNull(getClass().getResourceAsStream("/stored-rows.jsonl"))) {
            assertThat(rows)
                    .containsExactlyElementsOf(new String(stored.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .toList());
        }
    }

    @Test
    void the_stall_of_a_cache_ends_when_an_earlier_version_stores_a_newer_entry() {
        ObjectNode stored = PlanningStateJson.json(stalled(Optional.of(NOW)));
        ((ObjectNode) stored.at("/places/0/cacheStall")).put("cacheAt", NOW.toString());

        assertThat(PlanningStateJson.read(WWW, stored)).isEqualTo(stalled(Optional.empty()));
    }

    @Test
    void an_audit_entry_in_the_local_journal_keeps_its_bytes(@TempDir Path folder) throws IOException {
        AuditEntry entry = new AuditEntry("a-1", NOW, "anna", "drain.start", "drain-1", "drains edge-a");
        Path file = folder.resolve("store-journal");
        new LocalJournal(file).audit(entry);
        assertThat(Files.readString(file))
                .endsWith(" {\"do\":\"audit\",\"id\":\"a-1\",\"at\":\"2026-11-25T10:00:00Z\",\"actor\":\"anna\","
                        + "\"action\":\"drain.start\",\"subject\":\"drain-1\",\"sentence\":\"drains edge-a\"}\n");
        List<LocalJournal.Line> lines = new ArrayList<>();
        new LocalJournal(file).transferTo(lines::addAll);
        assertThat(lines).containsExactly(new LocalJournal.Line.Audited(entry));
    }

    @Test
    void the_lines_of_a_backup_keep_their_bytes_and_their_meaning(@TempDir Path folder) throws IOException {
        List<String> lines = """
            {"row":"configuration","revision":1,"at":1000,"actor":"anna","reason":"the first","text":"kind: Config\\n"}
            {"row":"damaged-configuration","revision":2,"at":2000,"actor":"bob","reason":"next","text":"ki","seal":"0"}
            {"row":"decision","controller":"a","at":3000,"position":4,"name":"www.steer.example.com.",\
            "type":"decision.made","sentence":"because","facts":{"k":"v"}}
            {"row":"audit","controller":"a","sequence":1,"previous":"00","id":"e-1","at":5000,"actor":"anna",\
            "action":"drain.start","subject":"drain-1","sentence":"drains edge-a","hash":"11","heads":{"b":"22"}}
            """.lines().toList();
        BackupFile.write(folder.resolve("earlier"), StateFile.json().createObjectNode(), earlier -> {
            for (String line : lines) {
                earlier.line(StateFile.parse(line));
            }
        });
        StoreAddress address = new StoreAddress.Embedded(folder.resolve("trimtab.db"));

        Restore.from(folder.resolve("earlier"), address, false, NOW);
        Backup.write(address, folder.resolve("again"), NOW);

        List<String> again = new ArrayList<>();
        BackupFile.read(folder.resolve("again"), line -> again.add(line.toString()));
        assertThat(again).isEqualTo(lines);
        try (Store store = Store.open(address, folder, "a", () -> NOW, event -> {})) {
            assertThat(store.configurations().revision(1))
                    .contains(new Configurations.Revision(
                            1, Instant.ofEpochSecond(1), "anna", "the first", "kind: Config\n"));
            assertThat(store.decisions().of(WWW, 10))
                    .containsExactly(new Decisions.Entry(
                            Instant.ofEpochSecond(3), "a", "decision.made", "because", "{\"k\":\"v\"}"));
            AuditEntry entry =
                    new AuditEntry("e-1", Instant.ofEpochSecond(5), "anna", "drain.start", "drain-1", "drains edge-a");
            assertThat(StoredAudit.read(address).get("a"))
                    .containsExactly(new AuditLink("a", 1, "00", entry, new TreeMap<>(Map.of("b", "22")), "11"));
        }
    }

    private <T> void row(T value, Function<T, ? extends JsonNode> write, Function<JsonNode, T> read) {
        String json = write.apply(value).toString();
        assertThat(read.apply(StateFile.parse(json))).isEqualTo(value);
        rows.add(json);
    }

    private static List<Memory> memories() {
        Memory memory = PlanStoreContract.memory(WWW, 3, 1, "cdn1");
        TargetStates warm = new TargetStates(new TreeMap<>(Map.of(
                new TargetStates.Key(EU, A),
                StateWithRelapses.IN,
                new TargetStates.Key(EU, B),
                new StateWithRelapses(
                        new TargetState.Eased(0, NOW, Duration.ofSeconds(90), Optional.of(NOW)),
                        TargetState.Relapses.NONE))));
        return List.of(
                memory,
                new Memory(Optional.empty(), warm, List.of()),
                Memory.NONE,
                out(Optional.of(NOW.plusSeconds(90))),
                out(Optional.empty()),
                only(new StateWithRelapses(
                        new TargetState.Returning(100, NOW, NOW),
                        TargetState.Relapses.NONE,
                        StateWithRelapses.Cache.WARM,
                        Optional.of(new Slowness(400, 4.5, NOW)),
                        OngoingFaults.NONE,
                        Optional.empty())));
    }

    private static Memory out(Optional<Instant> failingSince) {
        return only(StateWithRelapses.IN
                .with(new TargetState.Out(NOW, Duration.ofMinutes(20), Optional.empty()))
                .with(OngoingFaults.failing(failingSince)));
    }

    private static Memory stalled(Optional<Instant> since) {
        return only(StateWithRelapses.IN.with(new StateWithRelapses.Cache(0.25, NOW.plusSeconds(60), since)));
    }

    private static Memory only(StateWithRelapses state) {
        return new Memory(
                Optional.empty(),
                new TargetStates(new TreeMap<>(Map.of(new TargetStates.Key(EU, A), state))),
                List.of());
    }

    private static List<Intervention> interventions() {
        Intervention.Claim claim =
                new Intervention.Claim("anna", "maintenance", NOW, NOW.plusMillis(3_600_001), new TreeSet<>());
        Intervention.Claim overriding = new Intervention.Claim(
                "bob", "\"ünïcode\"", NOW, NOW.plusSeconds(60), new TreeSet<>(List.of("capacity", "origin-load")));
        List<Intervention> all = new ArrayList<>(List.of(
                new Intervention.Drain("drain-1", A, new TreeSet<>(), new TreeSet<>(), claim),
                new Intervention.Drain(
                                "drain-2",
                                A,
                                new TreeSet<>(List.of(WWW)),
                                new TreeSet<>(List.of(EU, RegionId.DEFAULT)),
                                true,
                                overriding)
                        .endedAt(NOW.plusSeconds(1)),
                new Intervention.Pin("pin-1", WWW, Optional.empty(), shares(7_000, 3_000), overriding),
                new Intervention.Pin("pin-2", WWW, Optional.of(EU), shares(0, 10_000), claim),
                new Intervention.Freeze("freeze-0", Optional.of(WWW), Intervention.Freeze.Scope.DRILLS, claim)));
        Arrays.stream(Intervention.Freeze.Scope.values())
                .forEach(scope -> all.add(new Intervention.Freeze("freeze-1", Optional.empty(), scope, claim)));
        return all;
    }

    private static List<DrillRun> drillRuns() {
        DrillRun live = DrillStoreContract.live("drill-1", NOW);
        SortedMap<RegionId, Shares> shares =
                new TreeMap<>(Map.of(EU, shares(5_000, 5_000), RegionId.DEFAULT, shares(1, 9_999)));
        DrillRun shadow = DrillRun.accepted(
                "drill-2",
                new Drill.Shadow(WWW, B, new TreeSet<>(), FailureClass.DNS_TIMEOUT, Duration.ofMinutes(20)),
                DrillLimits.USUAL,
                "ops",
                "weekly",
                new TreeMap<>(),
                new TreeMap<>(),
                NOW.plusSeconds(1));
        return List.of(
                live,
                live.aborted("somebody", NOW.plusSeconds(2)),
                shadow,
                shadow.shown(
                        shares,
                        shares,
                        new DrillMeasurements(
                                Optional.of(Duration.ofMillis(1_500)), Optional.empty(), Optional.of(Duration.ZERO)),
                        List.of(new DrillRun.Entry(NOW.plusSeconds(9), "users left")),
                        new DrillOutcome(DrillOutcome.By.COMPLETED, "as planned")));
    }

    /** Stored names follow the order of a record's components. These values differ, so that another order shows. */
    private static List<DrillRun> runsOfEveryKind() {
        TreeSet<RegionId> all = new TreeSet<>();
        List<DrillRun> runs = new ArrayList<>();
        for (Drill drill : List.of(
                new Drill.FullFailover(List.of(WWW), A, all, minutes(1), minutes(2), minutes(30)),
                new Drill.StandbyWarm(WWW, A, all, 200, minutes(1), minutes(2), minutes(30)),
                new Drill.OriginOnly(WWW, A, all, 800, minutes(1), minutes(2), minutes(30)),
                new Drill.Tabletop(WWW, A, all, "an-incident"),
                new Drill.CanaryRecord(WWW, A, all),
                new Drill.Access(WWW, A, all, Optional.of("on-call"), minutes(15)))) {
            runs.add(DrillRun.accepted(
                    "drill-3", drill, DrillLimits.USUAL, "ops", "weekly", new TreeMap<>(), new TreeMap<>(), NOW));
        }
        Exposure exposure = new Exposure(B, List.of("no WAF"), 5_000, 9_000, NOW, Optional.of(NOW.plusSeconds(1)));
        runs.add(new DrillRun(
                "failover-1",
                2,
                new Drill.RealFailover(
                        List.of(WWW), 3, A, all, List.of(exposure), List.of("anna"), List.of("drain-1"), "d1ge57"),
                new DrillLimits(
                        minutes(1),
                        minutes(2),
                        minutes(3),
                        Optional.of(minutes(4)),
                        Optional.of(minutes(5)),
                        Optional.of(new DrillLimits.Guardrails(
                                Optional.of(150), Optional.of(Duration.ofMillis(800)), Optional.of(2_000L)))),
                "trimtab",
                "edge-a fails",
                NOW,
                DrillRun.Stage.HOLDING,
                NOW.plusSeconds(2),
                NOW.plusSeconds(3),
                new TreeMap<>(Map.of(EU, shares(5_000, 5_000))),
                new TreeMap<>(Map.of(EU, shares(1_000, 9_000))),
                Optional.empty(),
                new DrillMeasurements(
                        Optional.of(minutes(6)),
                        Optional.of(minutes(7)),
                        Optional.of(minutes(8)),
                        Optional.of(minutes(9)),
                        Optional.of(minutes(10)),
                        new TreeMap<>(Map.of(new ProviderId("dns"), minutes(11))),
                        List.of(new Convergence.Point(minutes(12), 2, 3)),
                        Optional.of(100),
                        Optional.of(200),
                        Optional.of(300),
                        Optional.of(400L),
                        true,
                        List.of(new DrillMeasurements.Sample(NOW, 500, Optional.of(600), Optional.of(700L)))),
                List.of(),
                Optional.of(new DrillApproval(2, NOW.plusSeconds(4), List.of(new DrillApproval.Given("bob", NOW)))),
                Optional.of(new DrillRun.Pause(NOW.plusSeconds(5), NOW.plusSeconds(6))),
                List.of(new DrillFinding(
                        "1",
                        "copy the rules",
                        Optional.of(new DrillFinding.Task("security", LocalDate.of(2027, 1, 31), "ops", NOW)),
                        Optional.of(new DrillFinding.Closed("carl", NOW.plusSeconds(7), "copied"))))));
        return runs;
    }

    private static Duration minutes(int count) {
        return Duration.ofMinutes(count);
    }

    private static Shares shares(int a, int b) {
        return new Shares(new TreeMap<>(Map.of(A, a, B, b)));
    }

    private static NotificationStore.State notifications() {
        Alert failover = new Alert(Alert.Kind.FAILOVER, "edge-a", NOW, 3, "users leave");
        Alert blind = new Alert(Alert.Kind.BLIND, "all", NOW.plusNanos(1_000), 0, "no reports");
        Notification begun = new Notification(Notification.Phase.BEGUN, 1, NOW.plusSeconds(5), failover);
        NotificationQueue queue = new NotificationQueue(
                List.of(new NotificationQueue.Waiting(begun, 0, NOW), new NotificationQueue.Waiting(begun, 2, NOW)));
        return new NotificationStore.State(
                new AlertState(new TreeMap<>(Map.of(
                        failover.key(), new AlertState.Entry(failover, NOW, Optional.of(begun)),
                        blind.key(), new AlertState.Entry(blind, NOW, Optional.empty())))),
                new TreeMap<>(Map.of("webhook", queue, "pager", queue)));
    }
}
