package dev.trimtab.sim.shadow;

import static dev.trimtab.sim.recording.Tape.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillAudit;
import dev.trimtab.operations.drill.DrillLimits;
import dev.trimtab.operations.drill.DrillMeasurements.Objective;
import dev.trimtab.operations.drill.DrillResults;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.sim.recording.Tape;
import dev.trimtab.sim.render.DrillPage;
import dev.trimtab.sim.replay.Library;
import dev.trimtab.sim.world.SimAgent;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimProvider;
import dev.trimtab.sim.world.SimWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A copy of a running installation gets a simulated fault. The installation itself must not be affected. */
class ShadowDrillTest {
    private static final CdnId EAST = new CdnId("east");
    private static final CdnId WEST = new CdnId("west");
    private static final Instant START = Instant.parse("2026-11-24T10:00:00Z");

    private final SimWorld world = new SimWorld(List.of(new ProviderId("here")), id -> SimProvider.GLOBAL, START);
    private final SimController controller = world.controller("live", spec(), event -> {});
    private Instant now = START;
    private RoundView live;
    private int rounds = Integer.MAX_VALUE;

    @BeforeEach
    void startInstallation() {
        // As after a restart: the plan has a higher fence than a first leader.
        world.election().renew("earlier", START);
        world.election().expire();
        List<SimAgent> agents = Tape.VANTAGES.stream()
                .map(id -> new SimAgent(new VantageId(id), 1))
                .toList();
        for (int second = 0; second < 120; second++) {
            agents.forEach(this::receive);
            live = controller.lead(now);
            now = now.plusSeconds(1);
        }
        assertThat(world.writersSince()).hasSize(1);
    }

    private static Spec spec() {
        Spec spec = Tape.spec("{ interval: 5s, timeout: 1s, fall: 2, rise: 3 }");
        NameSpec written = Objects.requireNonNull(spec.names().get(WWW)).asAutomatic();
        return spec.with("live", new TreeMap<>(Map.of(WWW, written)), List.of());
    }

    private void receive(SimAgent agent) {
        for (CheckId check : Tape.checks()) {
            agent.add(new ProbeResult(check, ProbeResult.Turn.INTERVAL, new Outcome.Pass(), PhaseDurations.NONE, ""));
        }
        controller.feed().receive(agent.report(now), now);
    }

    private ShadowDrill.Shown show(FailureClass fault, Duration lasts, Intervention... interventions) {
        return show(new Drill.Shadow(WWW, WEST, new TreeSet<>(), fault, lasts), interventions);
    }

    private ShadowDrill.Shown tabletop(String incident, Intervention... interventions) {
        return show(new Drill.Tabletop(WWW, WEST, new TreeSet<>(), incident), interventions);
    }

    private static DrillRun run(ShadowDrill.Shown shown) {
        Drill drill = new Drill.Tabletop(WWW, WEST, new TreeSet<>(), "any");
        return shown.of(DrillRun.accepted(
                "drill-1", drill, DrillLimits.USUAL, "ops", "test", new TreeMap<>(), new TreeMap<>(), START));
    }

    private static Optional<DrillRun.Verdict> verdict(ShadowDrill.Shown shown) {
        return run(shown).verdict();
    }

    private static String timeline(ShadowDrill.Shown shown) {
        return shown.events().stream().map(ShadowDrill.TimedEvent::sentence).collect(Collectors.joining("\n"));
    }

    private ShadowDrill.Shown show(Drill drill, Intervention... interventions) {
        List<Report> reports = controller.feed().newest().values().stream()
                .map(received -> received.report())
                .toList();
        return ShadowDrill.show(live, Map.of(), reports, List.of(interventions), drill, () -> rounds-- > 0)
                .orElseThrow();
    }

    @Test
    void the_copy_fails_over_and_returns_without_a_write() {
        ShadowDrill.Shown shown = show(FailureClass.STATUS, Duration.ofMinutes(10));

        assertThat(shown.before().get(RegionId.DEFAULT).of(WEST)).isEqualTo(5_000);
        assertThat(shown.during().get(RegionId.DEFAULT).of(EAST)).isEqualTo(10_000);
        assertThat(shown.moved())
                .hasValueSatisfying(time -> assertThat(time).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(10)));
        assertThat(shown.detected().orElseThrow().plus(shown.decided().orElseThrow()))
                .isLessThanOrEqualTo(shown.moved().orElseThrow());
        assertThat(shown.restored())
                .hasValueSatisfying(time -> assertThat(time).isBetween(Duration.ofMinutes(20), Duration.ofHours(2)));
        assertThat(shown.events())
                .extracting(ShadowDrill.TimedEvent::sentence)
                .anySatisfy(sentence -> assertThat(sentence).contains("UNHEALTHY"));
        assertThat(world.writersSince()).isEmpty();
    }

    @Test
    void the_timeline_says_nothing_about_the_leadership_of_the_copy() {
        assertThat(timeline(show(FailureClass.STATUS, Duration.ofMinutes(1))))
                .contains("UNHEALTHY")
                .doesNotContain("leader", "fence");
    }

    @Test
    void a_freeze_of_the_installation_applies_to_the_copy() {
        Intervention.Claim claim =
                new Intervention.Claim("ops", "hands off", now, now.plusSeconds(86_400), new TreeSet<>());

        ShadowDrill.Shown shown = show(
                FailureClass.STATUS,
                Duration.ofMinutes(5),
                new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim));

        assertThat(shown.moved()).isEmpty();
        assertThat(shown.during()).isEqualTo(shown.before());
        assertThat(shown.detected()).isPresent();
        assertThat(shown.decided()).isEmpty();
        assertThat(DrillPage.of(run(shown), List.of(), DrillAudit.NONE, START))
                .contains("users moved away")
                .doesNotContain("share given back");
    }

    @Test
    void the_drilled_cdn_fails_as_in_the_incident() {
        ShadowDrill.Shown shown = tabletop("cloudflare-2025-11-18");

        assertThat(shown.during().get(RegionId.DEFAULT).of(EAST)).isEqualTo(10_000);
        assertThat(shown.detected()).isPresent();
        assertThat(shown.decided()).isPresent();
        assertThat(timeline(shown))
                .contains("west plays A, east plays B, region default plays na", "left out: ", "vendor_api")
                .contains("most probes of west fail", "UNHEALTHY");
        assertThat(verdict(shown)).as("%s", shown).contains(DrillRun.Verdict.PASSED);
        assertThat(world.writersSince()).isEmpty();
    }

    @Test
    void a_return_before_the_end_of_the_fault_has_no_time() {
        ShadowDrill.Shown late = show(FailureClass.STATUS, Duration.ofMinutes(1));
        DrillRun early = run(new ShadowDrill.Shown(
                late.events(),
                late.before(),
                late.during(),
                late.moved(),
                Optional.of(Duration.ZERO),
                Optional.empty(),
                Optional.empty(),
                late.outcome()));

        assertThat(run(late).objectives()).extracting(Objective::what).contains("share given back");
        assertThat(early.objectives()).extracting(Objective::what).containsExactly("users moved away");
        assertThat(DrillResults.figures(early))
                .contains(new DrillResults.Figure("share given back", "before the fault was over"));
        assertThat(early.verdict()).contains(DrillRun.Verdict.PASSED);
    }

    @Test
    void a_freeze_makes_a_tabletop_drill_fail() {
        Intervention.Claim claim =
                new Intervention.Claim("ops", "hands off", now, now.plusSeconds(86_400), new TreeSet<>());

        assertThat(verdict(tabletop(
                        "cloudflare-2025-12-05",
                        new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim))))
                .contains(DrillRun.Verdict.FAILED);
    }

    @Test
    void the_provider_fails_too_and_staying_can_be_right() {
        ShadowDrill.Shown shown = tabletop("cloudflare-api-2023-11-02");

        assertThat(timeline(shown)).contains("here plays the DNS provider whose API fails", "internal error");
        assertThat(shown.outcome().because()).contains("moved no users, which is right");
        assertThat(DrillPage.of(run(shown), List.of(), DrillAudit.NONE, START))
                .contains("users stayed")
                .doesNotContain("users moved away", "share given back");
        assertThat(verdict(shown)).contains(DrillRun.Verdict.PASSED);
    }

    @Test
    void other_targets_and_operators_play_their_parts() {
        assertThat(timeline(tabletop("two-cdns-one-after-another"))).containsPattern("east.*UNHEALTHY");
        assertThat(timeline(tabletop("drained-then-the-other-cdn-dies"))).contains("an operator drains east");
    }

    @Test
    void a_simulation_that_takes_too_long_ends_without_a_result() {
        rounds = 100;

        ShadowDrill.Shown shown = tabletop("aws-2025-10-20");

        assertThat(shown.outcome().because()).contains("time was used up");
        assertThat(verdict(shown)).contains(DrillRun.Verdict.INCONCLUSIVE);
    }

    @Test
    @Tag("decisions")
    void every_incident_of_the_library_runs() {
        for (Library.Entry entry : Library.list()) {
            ShadowDrill.Shown shown = tabletop(entry.id());

            assertThat(timeline(shown)).as(entry.id()).contains("west plays A", "the fault is over");
            assertThat(shown.events()).as(entry.id()).hasSizeLessThan(200);
        }
    }
}
