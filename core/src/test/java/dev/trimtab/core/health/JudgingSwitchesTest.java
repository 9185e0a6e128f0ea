package dev.trimtab.core.health;

import static dev.trimtab.core.health.Scene.A;
import static dev.trimtab.core.health.Scene.B;
import static dev.trimtab.core.health.Scene.WWW;
import static dev.trimtab.core.health.Scene.vantage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.trimtab.builder.SpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Scene.Fault;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.QuorumSpec;
import dev.trimtab.core.spec.Spec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each test depends on a single decision of the health package. {@code make mutants} disables these decisions one by
 * one.
 */
class JudgingSwitchesTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Instant T0 = Instant.parse("2026-11-24T10:00:00Z");
    private static final DetectSpec FALL_2_RISE_6 =
            new DetectSpec(Duration.ofSeconds(10), Duration.ofSeconds(4), 2, 6, Duration.ofMinutes(5));
    private static final CheckId CHECK =
            new CheckId(new TargetId(WWW, A), new HostName("www.example.com"), new ProbeId("home"), AddressFamily.V4);
    private static final ProbeKind[] THREE = {ProbeKind.APPLICATION, ProbeKind.CACHED_OBJECT, ProbeKind.FORCED_MISS};

    private static Scene scene(ProbeKind... kinds) {
        return new Scene(new SplittableRandom(1), MINUTE, Scene.networks(6), kinds);
    }

    /** P passes, D is degraded, F fails. */
    private static HealthState after(String outcomes) {
        CheckHealth health = CheckHealth.unknown(T0, "start");
        CheckTally tally = CheckTally.EMPTY;
        for (int i = 0; i < outcomes.length(); i++) {
            Outcome outcome = switch (outcomes.charAt(i)) {
                case 'P' -> new Outcome.Pass();
                case 'D' -> new Outcome.Degraded(FailureClass.CONTENT);
                default -> new Outcome.Fail(FailureClass.STATUS);
            };
            tally = tally.next(new ProbeResult(CHECK, ProbeResult.Turn.INTERVAL, outcome, PhaseDurations.NONE, ""));
            health = health.next(tally, Integer.MAX_VALUE, 0, LatencyStats.NONE, FALL_2_RISE_6, T0);
        }
        return health.state();
    }

    @Test
    void a_target_that_was_probed_once_is_unknown() {
        assertThat(after("P")).isEqualTo(HealthState.UNKNOWN);
        assertThat(after("PPPPPP")).isEqualTo(HealthState.HEALTHY);
    }

    @Test
    void failures_that_never_follow_each_other_make_it_degraded() {
        assertThat(after("PPPPPPFPPFPPF")).isEqualTo(HealthState.DEGRADED);
        assertThat(after("PPPPPPPPPPPPF")).isEqualTo(HealthState.HEALTHY);
    }

    @Test
    void degraded_probes_in_a_row_make_it_degraded_and_one_does_not() {
        assertThat(after("PPPPPPD")).isEqualTo(HealthState.HEALTHY);
        assertThat(after("PPPPPPDD")).isEqualTo(HealthState.DEGRADED);
    }

    @Test
    void fewer_networks_than_required_give_unknown() {
        List<Vote> votes = IntStream.of(1, 2)
                .mapToObj(network -> new Vote(
                        new VantageId("v" + network),
                        new Network(network),
                        CHECK,
                        new CheckHealth(HealthState.UNHEALTHY, T0, Optional.empty(), "", false)))
                .toList();
        assertThat(Quorum.of(votes, new QuorumSpec(2, 3)).state()).isEqualTo(Verdict.State.UNKNOWN);
        assertThat(Quorum.of(votes, new QuorumSpec(2, 2)).state()).isEqualTo(Verdict.State.UNHEALTHY);
    }

    @Test
    void a_slow_target_does_not_become_the_baseline() {
        Scene scene = scene(THREE);
        scene.run(Duration.ofMinutes(60));
        scene.faults = (vantage, cdn, kind) -> cdn.equals(A) ? Fault.slow(2.5) : Fault.NONE;
        scene.run(Duration.ofHours(3));
        assertThat(scene.state(A)).isEqualTo(Verdict.State.DEGRADED);
        assertThat(scene.of(A).cause()).contains(FailureClass.LATENCY);
    }

    /** Regression test for seed 62945: after a pause, four of the five stored latencies were minutes old. */
    @Test
    void latencies_from_before_a_pause_of_the_controller_make_nothing_slow() {
        Scene scene = scene(THREE);
        scene.run(Duration.ofMinutes(60));
        scene.faults = (vantage, cdn, kind) -> cdn.equals(A) ? Fault.slow(4) : Fault.NONE;
        scene.run(Duration.ofMinutes(10));
        assertThat(scene.state(A)).isEqualTo(Verdict.State.DEGRADED);

        scene.probeWithoutEvaluation(Duration.ofMinutes(1));
        scene.faults = (vantage, cdn, kind) -> Fault.NONE;
        scene.probeWithoutEvaluation(Duration.ofMinutes(8));
        scene.tick();

        assertThat(scene.state(A)).isNotEqualTo(Verdict.State.DEGRADED);
    }

    @Test
    void a_brownout_is_found_in_the_window_before_the_half_hour_shows_it() {
        int found = 0;
        for (long seed = 1; seed <= 20; seed++) {
            Scene scene = new Scene(new SplittableRandom(seed), MINUTE, Scene.networks(6), THREE);
            scene.run(Duration.ofMinutes(60));
            scene.faults = (vantage, cdn, kind) -> Fault.of(cdn.equals(A) ? 0.09 : 0, FailureClass.TIMEOUT);
            scene.run(Duration.ofMinutes(5));
            found += scene.state(A) == Verdict.State.DEGRADED ? 1 : 0;
        }
        assertThat(found).isGreaterThanOrEqualTo(10);
    }

    @Test
    void a_target_that_always_failed_a_little_is_judged_by_its_own_baseline() {
        assertThat(clean(0.006)).isCloseTo(0.03, within(1e-9));
        assertThat(clean(0.001)).isCloseTo(0.01, within(1e-9));
    }

    private static double clean(double baseline) {
        return new Evidence(
                        ProbeCounts.NONE,
                        ProbeCounts.NONE,
                        ProbeCounts.NONE,
                        ProbeCounts.NONE,
                        ProbeCounts.NONE,
                        ProbeCounts.NONE,
                        baseline,
                        1,
                        100)
                .cleanLimit();
    }

    @Test
    void a_brownout_of_a_day_does_not_become_the_baseline() {
        Scene scene = scene(THREE);
        scene.run(Duration.ofMinutes(60));
        scene.faults = (vantage, cdn, kind) -> Fault.of(cdn.equals(A) ? 0.05 : 0, FailureClass.TIMEOUT);
        scene.run(Duration.ofDays(1));
        assertThat(scene.of(A).evidence().baseline()).isLessThanOrEqualTo(Evidence.BASELINE_START);
        assertThat(healthyMinutes(scene, 60)).isZero();
    }

    private static int healthyMinutes(Scene scene, int minutes) {
        int healthy = 0;
        for (int i = 0; i < minutes; i++) {
            scene.tick();
            healthy += scene.state(A) == Verdict.State.HEALTHY ? 1 : 0;
        }
        return healthy;
    }

    @Test
    void a_vantage_whose_probes_cannot_run_becomes_unknown() {
        Scene scene = scene(ProbeKind.APPLICATION);
        scene.run(Duration.ofMinutes(10));
        assertThat(vote(scene, 0)).isEqualTo(HealthState.HEALTHY);
        scene.silent.add(0);
        for (int minute = 0; minute < 6; minute++) {
            Report before = scene.report(0);
            scene.deliver(0, changed(before, before.epoch(), before.sequence() + 1, JudgingSwitchesTest::blind));
            scene.tick();
        }
        assertThat(vote(scene, 0)).isEqualTo(HealthState.UNKNOWN);
    }

    @Test
    void the_first_report_of_a_new_process_starts_from_unknown() {
        Scene scene = scene(ProbeKind.APPLICATION);
        scene.run(Duration.ofMinutes(10));
        Report before = scene.report(0);
        scene.silent.add(0);
        scene.deliver(0, changed(before, before.epoch() + 1, 1, tally -> passed(CheckTally.EMPTY)));
        scene.evaluate();
        assertThat(vote(scene, 0)).isEqualTo(HealthState.UNKNOWN);
    }

    private static Report changed(Report report, long epoch, long sequence, UnaryOperator<CheckTally> change) {
        List<Observation> lines = report.observations().stream()
                .map(line -> new Observation(line.check(), change.apply(line.tally()), Duration.ZERO))
                .toList();
        return new Report(report.vantage(), epoch, sequence, report.assignment(), lines, Report.Control.UNKNOWN);
    }

    private static CheckTally passed(CheckTally tally) {
        return tally.next(
                new ProbeResult(CHECK, ProbeResult.Turn.INTERVAL, new Outcome.Pass(), PhaseDurations.NONE, ""));
    }

    private static CheckTally blind(CheckTally tally) {
        return tally.next(
                new ProbeResult(CHECK, ProbeResult.Turn.INTERVAL, new Outcome.Blind(), PhaseDurations.NONE, ""));
    }

    private static HealthState vote(Scene scene, int number) {
        return scene.of(A).votes().stream()
                .filter(vote -> vote.vantage().equals(vantage(number)))
                .findFirst()
                .orElseThrow()
                .state();
    }

    @Test
    void a_region_with_vantages_of_its_own_is_judged_by_them_alone() {
        NameHealth health = inTwoRegions();
        assertThat(state(health, "af")).isEqualTo(Verdict.State.UNHEALTHY);
        assertThat(state(health, "eu")).isEqualTo(Verdict.State.HEALTHY);
    }

    @Test
    void a_region_without_vantages_of_its_own_is_judged_by_all() {
        NameHealth health = inTwoRegions();
        assertThat(health.verdicts().get(RegionId.DEFAULT).get(A).reporting()).isEqualTo(6);
        assertThat(state(health, "default").usable()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        // agents in default, agents that see an outage, whether eu is steered separately
        "2, 0 1, false, UNHEALTHY",
        "2, 2 3 4 5, false, UNHEALTHY",
        "2, 2 3 4 5, true, HEALTHY",
        "2, 2 3, false, HEALTHY",
        "1, 0, false, HEALTHY",
        "1, 0, true, UNKNOWN"
    })
    void vantages_of_a_region_that_is_not_steered_vote_for_default_but_do_not_outvote_its_own(
            int own, String failing, boolean separately, Verdict.State expected) {
        List<RegionId> steered = separately ? List.of(Scene.EU, RegionId.DEFAULT) : List.of(RegionId.DEFAULT);

        NameHealth health =
                inRegions(RegionId.DEFAULT, own, steered, vantage -> failing.contains(String.valueOf(vantage)));

        assertThat(state(health, "default")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"2000, HEALTHY", "3000, UNHEALTHY"})
    void an_outage_in_a_region_that_is_not_steered_counts_by_its_users(int euBp, Verdict.State expected) {
        Map<RegionId, Integer> users = Map.of(Scene.EU, euBp, RegionId.DEFAULT, 10_000 - euBp);

        Verdict verdict = inRegions(RegionId.DEFAULT, 4, List.of(RegionId.DEFAULT), users, vantage -> vantage >= 4)
                .verdicts()
                .get(RegionId.DEFAULT)
                .get(A);

        assertThat(verdict.state()).isEqualTo(expected);
        assertThat(verdict.evidence().users().map(AffectedUsers::failingNow)).contains(euBp / 10_000.0);
    }

    private static Verdict.State state(NameHealth health, String region) {
        return health.verdicts().get(new RegionId(region)).get(A).state();
    }

    /** Edge A is down for two of six agents, which are the only ones in Africa. */
    private static NameHealth inTwoRegions() {
        RegionId af = new RegionId("af");
        return inRegions(af, 2, List.of(af, Scene.EU, RegionId.DEFAULT), vantage -> vantage < 2);
    }

    /** The first of six agents are in one region, the others in {@code eu}. Edge A is down for some of them. */
    private static NameHealth inRegions(RegionId first, int inFirst, List<RegionId> steered, IntPredicate down) {
        return inRegions(first, inFirst, steered, Map.of(), down);
    }

    private static NameHealth inRegions(
            RegionId first, int inFirst, List<RegionId> steered, Map<RegionId, Integer> usersBp, IntPredicate down) {
        Scene scene = scene(ProbeKind.APPLICATION);
        scene.run(Duration.ofMinutes(10));
        scene.faults = (vantage, cdn, kind) ->
                down.test(vantage) && cdn.equals(A) ? Fault.of(1, FailureClass.STATUS) : Fault.NONE;
        scene.run(Duration.ofMinutes(8));
        SpecBuilder two = Specs.from(scene.spec);
        for (int number = 0; number < scene.spec.vantages().size(); number++) {
            two.vantage(vantage(number), number < inFirst ? first : Scene.EU, 64_500 + number);
        }
        usersBp.forEach(two::region);
        Spec spec = two.build();
        return NameHealth.NONE.next(
                spec,
                scene.name,
                steered,
                scene.snapshot.next(spec, scene.reports, scene.now),
                (region, cdn) -> true,
                scene.now);
    }

    @Test
    void pages_that_do_not_resolve_are_the_targets_dns_without_a_dns_probe_too() {
        Scene scene = scene(ProbeKind.APPLICATION);
        scene.run(Duration.ofMinutes(40));
        scene.faults = (v, cdn, kind) -> cdn.equals(A) ? Fault.of(1, FailureClass.DNS_TIMEOUT) : Fault.NONE;
        scene.run(Duration.ofMinutes(2));
        assertThat(scene.state(A)).isEqualTo(Verdict.State.UNHEALTHY);
        assertThat(scene.of(A).attribution()).isEqualTo(Attribution.TARGET_DNS);
    }

    @Test
    void a_failing_origin_explains_failing_edges_without_probes_of_cached_objects() {
        Scene scene = scene(ProbeKind.APPLICATION, ProbeKind.ORIGIN_BEHIND);
        scene.run(Duration.ofMinutes(40));
        scene.faults = (v, cdn, kind) -> Fault.of(0.75, FailureClass.STATUS);
        scene.run(Duration.ofMinutes(4));
        assertThat(scene.state(A)).isEqualTo(Verdict.State.ORIGIN_FAULT);
        assertThat(scene.state(B)).isEqualTo(Verdict.State.ORIGIN_FAULT);
    }

    @Test
    void an_origin_that_fails_only_for_direct_users_explains_no_failing_edge() {
        Scene scene = scene(ProbeKind.APPLICATION, ProbeKind.ORIGIN_BEHIND);
        scene.run(Duration.ofMinutes(40));
        scene.faults =
                (v, cdn, kind) -> kind == ProbeKind.ORIGIN_BEHIND ? Fault.NONE : Fault.of(1, FailureClass.STATUS);
        scene.run(Duration.ofMinutes(4));
        assertThat(scene.state(A)).isEqualTo(Verdict.State.UNHEALTHY);
    }

    @Test
    void an_edge_that_is_down_stays_its_own_fault_beside_an_origin_that_fails_a_little() {
        Scene scene = scene(ProbeKind.APPLICATION, ProbeKind.ORIGIN_BEHIND);
        scene.run(Duration.ofMinutes(40));
        scene.faults = (v, cdn, kind) -> Fault.of(cdn.equals(A) ? 1 : 0.15, FailureClass.STATUS);
        for (int minute = 0; minute < 15; minute++) {
            scene.tick();
            assertThat(scene.state(A)).as("minute %s", minute).isEqualTo(Verdict.State.UNHEALTHY);
        }
        assertThat(scene.of(A).attribution()).isEqualTo(Attribution.EDGE);
    }

    @Test
    void a_few_errors_of_the_origin_do_not_explain_an_edge_that_fails_most_requests() {
        Scene scene = scene(ProbeKind.APPLICATION, ProbeKind.ORIGIN_BEHIND);
        scene.run(Duration.ofMinutes(40));
        scene.faults = (v, cdn, kind) -> Fault.of(cdn.equals(A) ? 0.85 : 0.08, FailureClass.STATUS);
        for (int minute = 0; minute < 30; minute++) {
            scene.tick();
            assertThat(scene.state(A)).as("minute %s", minute).isEqualTo(Verdict.State.UNHEALTHY);
        }
    }

    @Test
    void a_few_errors_of_the_origin_do_not_explain_two_edges_that_fail_most_requests() {
        Scene scene = scene(ProbeKind.APPLICATION, ProbeKind.ORIGIN_BEHIND);
        scene.run(Duration.ofMinutes(40));
        scene.faults = (v, cdn, kind) -> Fault.of(cdn.equals(Scene.ORIGIN) ? 0.08 : 0.85, FailureClass.STATUS);
        scene.run(Duration.ofMinutes(5));
        for (int probe = 0; probe < 30; probe++) {
            scene.tick();
            assertThat(scene.state(A)).as("probe %s", probe).isEqualTo(Verdict.State.UNHEALTHY);
        }
    }
}
