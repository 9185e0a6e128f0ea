package dev.trimtab.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.Attribution;
import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.RecoveryProof;
import dev.trimtab.core.health.Scene;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.seeds.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When moving users to another target helps, and when the numbers only seem to say so. */
class TargetComparisonTest {
    private static final ProbeCounts NOTHING = ProbeCounts.NONE;

    @Test
    void a_better_target_fails_at_most_half_as_often() {
        assertThat(TargetComparison.clearlyBetter(last(1_000, 600), last(1_000, 400)))
                .isFalse();
        assertThat(TargetComparison.clearlyBetter(last(1_000, 600), last(1_000, 250)))
                .isTrue();
    }

    @Test
    void of_two_targets_without_failures_neither_is_better() {
        assertThat(TargetComparison.clearlyBetter(last(6, 0), last(6, 0))).isFalse();
    }

    @Test
    void a_random_difference_is_not_clearly_better() {
        assertThat(TargetComparison.clearlyBetter(last(12, 3), last(12, 0))).isFalse();
        assertThat(TargetComparison.clearlyBetter(last(12, 3), last(12, 1))).isFalse();
        assertThat(TargetComparison.clearlyBetter(last(120, 30), last(120, 10)))
                .as("both fail, and are compared again and again")
                .isFalse();
        assertThat(TargetComparison.clearlyBetter(last(240, 60), last(240, 20))).isTrue();
    }

    @Test
    void all_against_no_failures_is_clear_even_with_few_probes() {
        assertThat(TargetComparison.clearlyBetter(last(2, 2), last(2, 0))).isTrue();
        assertThat(TargetComparison.clearlyBetter(last(2, 1), last(2, 0))).isFalse();
        assertThat(TargetComparison.clearlyBetter(last(2, 2), last(2, 1))).isFalse();
    }

    @Test
    void a_gain_in_few_probes_is_not_certain() {
        assertThat(TargetComparison.gains(half(25, 2, 25, 2), half(25, 0, 25, 0)))
                .isFalse();
        assertThat(TargetComparison.gains(half(2_500, 200, 250, 20), half(2_500, 0, 250, 0)))
                .isTrue();
    }

    @Test
    void a_gain_below_four_points_is_too_small() {
        assertThat(TargetComparison.gains(half(100_000, 3_800, 100_000, 3_800), half(100_000, 0, 100_000, 0)))
                .isFalse();
        assertThat(TargetComparison.gains(half(100_000, 4_200, 100_000, 4_200), half(100_000, 0, 100_000, 0)))
                .isTrue();
    }

    @Test
    void a_few_probes_do_not_decide_between_two_targets_that_fail_partly() {
        Verdict partly = present(0, 6);

        assertThat(TargetComparison.clearlyBetter(present(4, 12), partly)).isFalse();
        assertThat(TargetComparison.clearlyBetter(present(4, 24), partly)).isTrue();
        assertThat(TargetComparison.clearlyBetter(present(6, 12), partly)).isFalse();
        assertThat(TargetComparison.clearlyBetter(present(6, 6), present(0, 3)))
                .as("a few errors keep no users on a dead target")
                .isTrue();
    }

    /** Some remain: when a fault begins, all probes of one CDN may pass by chance. */
    @ParameterizedTest
    @ValueSource(doubles = {0.2, 0.35, 0.5})
    @Tag("slow")
    void of_two_targets_that_fail_equally_hardly_ever_one_is_better(double ratio) {
        long moved = IntStream.range(0, 50)
                .filter(seed -> intervalsUntilMove(seed, ratio, ratio).isPresent())
                .count();

        assertThat(moved).as("of 50 half hours").isLessThanOrEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "0.03, 3", "0.3, 10"})
    void a_target_with_errors_soon_is_better_than_a_dead_one(double ratio, int intervals) {
        for (int seed = 0; seed < 20; seed++) {
            assertThat(intervalsUntilMove(seed, 1, ratio).orElseThrow()).isLessThanOrEqualTo(intervals);
        }
    }

    /** Network -1 is none. */
    @ParameterizedTest(name = "{0} networks, {1} see the fault, network {2} cannot reach the other edge")
    @CsvSource({"2, 2, -1", "3, 2, -1", "3, 3, 0", "3, 2, 2"})
    void one_dead_probe_of_two_makes_the_other_edge_better(int networks, int seeing, int cutOff) {
        Scene scene = new Scene(
                        new SplittableRandom(1),
                        Duration.ofSeconds(10),
                        Scene.networks(networks),
                        ProbeKind.APPLICATION,
                        ProbeKind.CACHED_OBJECT)
                .run(Duration.ofMinutes(5));
        scene.faults = (vantage, cdn, kind) -> {
            boolean atA = cdn.equals(Scene.A) && kind == ProbeKind.APPLICATION && vantage < seeing;
            boolean atB = cdn.equals(Scene.B) && vantage == cutOff;
            return Scene.Fault.of(atA || atB ? 1 : 0, FailureClass.STATUS);
        };

        scene.run(Duration.ofSeconds(30));

        assertThat(TargetComparison.clearlyBetter(of(scene, Scene.A), of(scene, Scene.B)))
                .isTrue();
    }

    @Test
    void the_origin_waits_for_an_edge_with_errors_one_minute_at_most() {
        Verdict failing = present(4, 14);

        assertThat(TargetComparison.originWaitsUntil(failing, present(0, 0), Stream.of(present(0, 6))))
                .contains(failing.since().plusSeconds(60));
        assertThat(TargetComparison.originWaitsUntil(failing, present(0, 0), Stream.of(present(0, 0))))
                .isEmpty();
    }

    @Test
    void one_network_does_not_date_the_outage_that_a_sorry_page_waits_for() {
        Scene scene = onThreeNetworks(new SplittableRandom(1));
        scene.faults = (vantage, cdn, kind) ->
                Scene.Fault.of(vantage == 0 && cdn.equals(Scene.A) ? 1 : 0.15, FailureClass.STATUS);
        scene.run(Duration.ofMinutes(15));
        scene.faults = (vantage, cdn, kind) -> Scene.Fault.of(1, FailureClass.STATUS);

        Verdict failing = of(scene.run(Duration.ofSeconds(30)), Scene.A);

        assertThat(failing.votes().getFirst().since()).isBefore(failing.since());
        assertThat(failing.downSince()).isAfter(failing.since().plusSeconds(60));
    }

    /** Empty when neither edge is better within half an hour. */
    private static OptionalInt intervalsUntilMove(int seed, double atA, double atB) {
        Scene scene = onThreeNetworks(new SplittableRandom(seed));
        Map<CdnId, Double> failing = Map.of(Scene.A, atA, Scene.B, atB);
        scene.faults = (vantage, cdn, kind) -> Scene.Fault.of(failing.getOrDefault(cdn, 0.0), FailureClass.STATUS);
        for (int interval = 1; interval <= 180; interval++) {
            scene.tick();
            if (moves(of(scene, Scene.A), of(scene, Scene.B)) || moves(of(scene, Scene.B), of(scene, Scene.A))) {
                return OptionalInt.of(interval);
            }
        }
        return OptionalInt.empty();
    }

    private static boolean moves(Verdict from, Verdict to) {
        return from.state() == Verdict.State.UNHEALTHY
                ? TargetComparison.clearlyBetter(from, to)
                : from.state() == Verdict.State.DEGRADED && to.state().usable() && TargetComparison.gains(from, to);
    }

    @Test
    void moving_users_after_a_brownout_has_no_gain() {
        assertThat(TargetComparison.gains(half(1_000, 100, 60, 6), half(1_000, 0, 60, 0)))
                .isTrue();
        for (int failed : new int[] {0, 3}) {
            assertThat(TargetComparison.gains(half(1_000, 300, 60, failed), half(1_000, 0, 60, 0)))
                    .isFalse();
        }
    }

    @Test
    void recent_probes_show_the_gain_of_leaving_a_large_fault() {
        assertThat(TargetComparison.gains(half(2_000, 60, 200, 60), half(2_000, 0, 200, 0)))
                .isTrue();
        assertThat(TargetComparison.gains(half(2_000, 60, 200, 6), half(2_000, 0, 200, 0)))
                .isFalse();
    }

    @Test
    void a_target_counts_as_slow_only_if_another_takes_half_as_long() {
        assertThat(TargetComparison.gains(slow(2, 400), slow(1, 250))).isFalse();
        assertThat(TargetComparison.gains(slow(9, 90), slow(1, 10)))
                .as("the difference is too small to notice")
                .isFalse();
        assertThat(TargetComparison.gains(slow(2, 200), slow(1, 100))).isTrue();
    }

    @Test
    void a_fast_target_with_errors_is_no_gain_over_a_slow_one() {
        ProbeCounts errors = new ProbeCounts(30, 5);

        assertThat(TargetComparison.gains(slow(2, 200), verdict(errors, errors, errors, 1, 100)))
                .isFalse();
    }

    /** With 5 % of loss in both directions, about one probe in four waits for a packet that is sent again. */
    @Test
    @Tag("slow")
    void lost_packets_make_no_target_much_faster_than_another() {
        int[] gains = {0};
        Seeds.forAll(20, random -> {
            Scene scene = onThreeNetworks(random);
            scene.faults = (vantage, cdn, kind) -> random.nextInt(4) == 0 ? Scene.Fault.slow(5) : Scene.Fault.NONE;
            for (int i = 0; i < 2_000; i++) {
                scene.tick();
                gains[0] += TargetComparison.gains(of(scene, Scene.A), of(scene, Scene.B)) ? 1 : 0;
            }
        });
        assertThat(gains[0]).as("of 40 000 comparisons").isLessThanOrEqualTo(2);
    }

    @Test
    void five_slow_probes_show_that_a_target_is_slow() {
        Scene scene = onThreeNetworks(new SplittableRandom(1));
        scene.faults = (vantage, cdn, kind) -> cdn.equals(Scene.A) ? Scene.Fault.slow(5) : Scene.Fault.NONE;
        for (int i = 0; i < 5; i++) {
            assertThat(TargetComparison.gains(of(scene, Scene.A), of(scene, Scene.B)))
                    .isFalse();
            scene.tick();
        }
        assertThat(TargetComparison.gains(of(scene, Scene.A), of(scene, Scene.B)))
                .isTrue();
    }

    private static Scene onThreeNetworks(SplittableRandom random) {
        return new Scene(random, Duration.ofSeconds(10), Scene.networks(3), ProbeKind.APPLICATION)
                .run(Duration.ofMinutes(30));
    }

    private static Verdict of(Scene scene, CdnId cdn) {
        return scene.health.verdicts().get(Scene.EU).get(cdn);
    }

    private static Verdict last(int probes, int failed) {
        return verdict(new ProbeCounts(probes, failed), NOTHING, NOTHING, 1, 100);
    }

    /** Failures among the last six probes and among the last thirty. */
    private static Verdict present(int last, int present) {
        return verdict(new ProbeCounts(6, last), new ProbeCounts(30, present), NOTHING, NOTHING, 1, 100);
    }

    private static Verdict half(int probes, int failed, int newest, int newestFailed) {
        return verdict(NOTHING, new ProbeCounts(newest, newestFailed), new ProbeCounts(probes, failed), 1, 100);
    }

    private static Verdict slow(double factor, int millis) {
        return verdict(NOTHING, NOTHING, NOTHING, factor, millis);
    }

    private static Verdict verdict(
            ProbeCounts last, ProbeCounts fresh, ProbeCounts halfHour, double factor, int millis) {
        return verdict(last, last, fresh, halfHour, factor, millis);
    }

    private static Verdict verdict(
            ProbeCounts last, ProbeCounts present, ProbeCounts fresh, ProbeCounts halfHour, double factor, int millis) {
        CdnId cdn = new CdnId("edge");
        return new Verdict(
                new TargetId(SteeredName.of("www.steer.example.com"), cdn),
                RegionId.DEFAULT,
                Verdict.State.DEGRADED,
                Instant.EPOCH,
                Optional.empty(),
                3,
                3,
                List.of(),
                "",
                Attribution.NONE,
                new Evidence(last, present, fresh, fresh, halfHour, halfHour, Evidence.BASELINE_START, factor, millis),
                RecoveryProof.ASSUMED);
    }
}
