package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.AF;
import static dev.trimtab.core.plan.PlanBench.B;
import static dev.trimtab.core.plan.PlanBench.EU;
import static dev.trimtab.core.plan.PlanBench.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict.State;
import dev.trimtab.core.name.RegionId;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Brownouts: part of the share moves if that helps, in few steps. */
class PartialMovesTest {
    private final PlanBench bench = new PlanBench();

    @Test
    void a_brownout_moves_at_most_half_of_the_configured_share_in_growing_steps() {
        bench.round();
        bench.says(A, State.DEGRADED, 0.12);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(A)).isEqualTo(6_000);
        bench.after(Duration.ofMinutes(4));
        assertThat(bench.share(A)).isEqualTo(6_000);
        bench.after(Duration.ofMinutes(1));
        assertThat(bench.share(A)).isEqualTo(4_000);
        bench.after(Duration.ofHours(1));
        assertThat(bench.share(A)).isEqualTo(3_500);
        assertThat(bench.moves).containsExactly(Move.FIRST, Move.ESCAPE, Move.ESCAPE, Move.ESCAPE);
    }

    @Test
    void a_region_with_a_likely_gain_moves_together_with_one_with_a_proven_gain() {
        // 11 % of the newest probes: not enough for 99.9 % certainty, and less over half an hour.
        ProbeCounts newest = new ProbeCounts(150, 17);
        ProbeCounts halfHour = new ProbeCounts(900, 34);
        PlanBench two = new PlanBench(Map.of(EU, 7_000, AF, 3_000));
        two.round();
        two.says(AF, A, State.DEGRADED, newest, halfHour, 1);
        two.after(Duration.ofMinutes(10));
        assertThat(two.share(AF, A)).isEqualTo(7_000);
        two.says(EU, A, State.DEGRADED, 0.12);
        two.after(Duration.ofSeconds(10));
        assertThat(two.share(EU, A)).isEqualTo(6_000);
        assertThat(two.share(AF, A)).isEqualTo(6_000);
        assertThat(two.moves).containsExactly(Move.FIRST, Move.ESCAPE);
    }

    @Test
    void when_a_third_of_the_probes_fail_almost_all_users_leave() {
        bench.round();
        bench.says(A, State.DEGRADED, 0.33);
        bench.after(Duration.ofHours(1));
        assertThat(bench.share(A)).isEqualTo(100);
    }

    @Test
    void the_good_probes_before_a_large_fault_keep_no_users_there() {
        bench.round();
        bench.says(RegionId.DEFAULT, A, State.DEGRADED, new ProbeCounts(150, 45), new ProbeCounts(900, 90), 1);
        bench.after(Duration.ofMinutes(11));
        assertThat(bench.share(A)).isEqualTo(100);
    }

    @Test
    void users_stay_on_a_healthy_target_even_if_recent_probes_of_one_network_fail() {
        // Without failures no gain is calculated.
        bench.says(ORIGIN, State.UNKNOWN, 0);
        bench.round();
        bench.says(A, State.HEALTHY, 0.5);
        bench.after(Duration.ofHours(1));
        assertThat(bench.share(A)).isEqualTo(7_000);
        assertThat(bench.moves).containsExactly(Move.FIRST);
    }

    @Test
    void a_region_without_a_likely_gain_does_not_move() {
        PlanBench two = new PlanBench(Map.of(EU, 7_000, AF, 3_000));
        two.round();
        two.says(EU, A, State.DEGRADED, 0.12);
        two.says(AF, A, State.DEGRADED, new ProbeCounts(150, 7), new ProbeCounts(900, 27), 1);
        two.after(Duration.ofHours(1));
        assertThat(two.share(EU, A)).isEqualTo(3_500);
        assertThat(two.share(AF, A)).isEqualTo(7_000);
    }

    @Test
    void a_region_does_not_wait_to_return_while_another_still_fails() {
        PlanBench two = new PlanBench(Map.of(EU, 7_000, AF, 3_000));
        two.round();
        two.says(A, State.DEGRADED, 0.12);
        two.after(Duration.ofMinutes(30));
        two.says(EU, A, State.HEALTHY, 0.001);
        two.after(Duration.ofMinutes(21));
        assertThat(two.share(EU, A)).isEqualTo(4_500);
        assertThat(two.share(AF, A)).isEqualTo(3_500);
    }

    @Test
    void a_brownout_whose_gain_is_below_four_points_moves_nothing() {
        bench.round();
        bench.says(A, State.DEGRADED, 0.035);
        bench.after(Duration.ofHours(1));
        assertThat(bench.share(A)).isEqualTo(7_000);
    }

    @Test
    void a_target_that_is_twice_as_slow_as_the_alternative_loses_users() {
        bench.round();
        bench.says(RegionId.DEFAULT, A, State.DEGRADED, 0, 2.5);
        bench.after(Duration.ofMinutes(30));
        assertThat(bench.share(A)).isEqualTo(3_500);
    }

    @Test
    void users_of_a_slow_cdn_wait_for_the_pause_after_a_step_of_a_return() {
        beginReturnToA(bench);
        bench.slow(RegionId.DEFAULT, B, 5);
        bench.after(Duration.ofMinutes(3));
        assertThat(bench.share(A)).isEqualTo(100);
        assertThat(bench.reasons)
                .contains(
                        "b gives up no users: it is only slow, and the pause after a step of a return lasts until 2026-11-25T10:26:10Z");
        bench.after(Duration.ofMinutes(2));
        assertThat(bench.share(A)).isEqualTo(1_100);
        assertThat(bench.moves).endsWith(Move.RETURN, Move.ESCAPE);
    }

    @Test
    void users_who_get_errors_do_not_wait_for_that_pause() {
        beginReturnToA(bench);
        bench.says(B, State.DEGRADED, 0.33);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(A)).isEqualTo(1_100);
    }

    @Test
    void partial_moves_in_one_region_do_not_stop_the_return_in_another() {
        PlanBench two = new PlanBench(Map.of(RegionId.DEFAULT, 5_000, PlanBench.EU, 5_000));
        beginReturnToA(two);
        two.slow(PlanBench.EU, B, 5);
        two.after(Duration.ofMinutes(11));
        assertThat(two.share(PlanBench.EU, A)).isEqualTo(3_300);
        assertThat(two.share(RegionId.DEFAULT, A)).isEqualTo(2_100);
    }

    @Test
    void a_return_leaves_shared_capacity_to_the_partial_moves_of_another_region() {
        PlanBench two = new PlanBench(Map.of(RegionId.DEFAULT, 5_000, PlanBench.EU, 5_000));
        two.cdn(Specs.edge(A).maxShareBp(5_000));
        beginReturnToA(two);
        two.keepsFailing(PlanBench.EU, B, 0.15);
        two.after(Duration.ofMinutes(9));
        assertThat(two.share(PlanBench.EU, A)).isEqualTo(3_300);
        assertThat(two.share(RegionId.DEFAULT, A)).isEqualTo(100);
    }

    @Test
    void a_failover_in_another_region_does_not_end_the_pause_for_a_slow_cdn() {
        PlanBench two = new PlanBench(Map.of(RegionId.DEFAULT, 5_000, PlanBench.EU, 5_000));
        beginReturnToA(two);
        two.slow(RegionId.DEFAULT, B, 5);
        two.says(PlanBench.EU, B, State.UNHEALTHY, 1);
        two.after(Duration.ofMinutes(3));
        assertThat(two.share(PlanBench.EU, A)).isEqualTo(10_000);
        assertThat(two.share(RegionId.DEFAULT, A)).isEqualTo(100);
    }

    private static void beginReturnToA(PlanBench bench) {
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(21));
        assertThat(bench.share(A)).isEqualTo(100);
    }

    @Test
    void users_return_in_steps_after_a_brownout_and_its_hold_down() {
        bench.round();
        bench.says(A, State.DEGRADED, 0.12);
        bench.after(Duration.ofMinutes(30));
        bench.says(A, State.HEALTHY, 0.001);
        bench.after(Duration.ofMinutes(19));
        assertThat(bench.share(A)).isEqualTo(3_500);
        bench.after(Duration.ofMinutes(2));
        assertThat(bench.share(A)).isEqualTo(4_500);
        bench.after(Duration.ofMinutes(20));
        assertThat(bench.share(A)).isEqualTo(7_000);
    }
}
