package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.AF;
import static dev.trimtab.core.plan.PlanBench.B;
import static dev.trimtab.core.plan.PlanBench.EU;
import static dev.trimtab.core.plan.PlanBench.ORIGIN;
import static dev.trimtab.core.plan.PlanBench.SORRY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Verdict.State;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The rules of the planner, one by one, in virtual time. */
class PlanningTest {
    private static final CdnId C = new CdnId("c");

    private final PlanBench bench = new PlanBench();

    @Test
    void two_cdns_that_fail_alike_keep_what_they_have() {
        bench.round();
        bench.says(A, State.UNHEALTHY, 0.60);
        bench.says(B, State.DEGRADED, 0.55);
        bench.says(ORIGIN, State.DEGRADED, 0.55);
        bench.after(Duration.ofMinutes(30));
        assertThat(bench.share(A)).isEqualTo(7_000);
        assertThat(bench.because)
                .contains(
                        "a keeps 70 %: b is not clearly better (550 of 1000 latest probes failed there, 600 of 1000 at a)");
    }

    @Test
    void a_failover_uses_only_targets_that_are_clearly_better() {
        bench.edge(C, 0);
        bench.says(RegionId.DEFAULT, C, State.HEALTHY, 0);
        bench.round();
        bench.says(A, State.UNHEALTHY, 0.60);
        bench.says(B, State.DEGRADED, 0.50);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(A)).isZero();
        assertThat(bench.share(B)).isLessThanOrEqualTo(3_000);
        assertThat(bench.share(C)).isPositive();
    }

    @Test
    void regions_return_after_their_own_hold_down_and_share_the_steps() {
        PlanBench two = new PlanBench(Map.of(EU, 7_000, AF, 3_000));
        two.round();
        two.says(A, State.UNHEALTHY, 0.9);
        two.after(Duration.ofMinutes(5));
        two.says(EU, A, State.HEALTHY, 0);
        two.after(Duration.ofMinutes(12));
        two.says(AF, A, State.HEALTHY, 0);
        two.after(Duration.ofMinutes(9));
        assertThat(two.share(EU, A)).isEqualTo(100);
        assertThat(two.share(AF, A)).isZero();
        int before = two.moves.size();
        two.after(Duration.ofHours(1));
        assertThat(two.share(EU, A)).isEqualTo(7_000);
        assertThat(two.share(AF, A)).isEqualTo(7_000);
        // Seven more steps in one region, three of which come before the first one in the other.
        assertThat(two.moves).hasSize(before + 10);
    }

    @Test
    void a_return_waits_until_users_have_followed_a_failover() {
        PlanBench two = new PlanBench(Map.of(EU, 7_000, AF, 3_000));
        two.round();
        two.says(EU, A, State.UNHEALTHY, 0.9);
        two.after(Duration.ofMinutes(5));
        two.says(EU, A, State.HEALTHY, 0);
        two.after(two.situation().failback().holdDown());
        two.says(AF, B, State.UNHEALTHY, 0.9);

        two.after(Situation.USERS_FOLLOW);
        assertThat(two.share(AF, B)).isZero();
        assertThat(two.share(EU, A)).isZero();

        two.after(Duration.ofSeconds(10));
        assertThat(two.share(EU, A)).isEqualTo(100);
    }

    @Test
    void a_failure_in_one_region_moves_only_its_users() {
        PlanBench two = new PlanBench(Map.of(EU, 7_000, AF, 3_000));
        two.round();
        two.says(AF, A, State.UNHEALTHY, 0.9);
        two.after(Duration.ofSeconds(10));
        assertThat(two.share(AF, A)).isZero();
        assertThat(two.share(EU, A)).isEqualTo(7_000);
    }

    @Test
    void a_hold_down_requires_a_low_failure_ratio() {
        out();
        bench.says(A, State.HEALTHY, 0.02);
        bench.after(Duration.ofHours(1));
        assertThat(bench.share(A)).isZero();
        bench.says(A, State.HEALTHY, 0.008);
        bench.after(Duration.ofMinutes(21));
        assertThat(bench.share(A)).isEqualTo(100);
    }

    @Test
    void a_return_pauses_while_the_target_is_slow() {
        out();
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(26));
        assertThat(bench.share(A)).isEqualTo(1_100);
        bench.says(RegionId.DEFAULT, A, State.HEALTHY, 0, 1.6);
        bench.after(Duration.ofMinutes(30));
        assertThat(bench.share(A)).isEqualTo(1_100);
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(4));
        assertThat(bench.share(A)).isEqualTo(1_100);
        bench.after(Duration.ofMinutes(2));
        assertThat(bench.share(A)).isEqualTo(2_100);
    }

    @Test
    void return_steps_are_limited_by_the_origins_capacity_for_cache_misses() {
        out();
        bench.hits.put(A, 0.4);
        bench.hits.put(B, 0.93);
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofHours(1));
        // 13.5 % usable: the misses of B are 7 % of its share, those of A 60 %.
        assertThat(bench.share(A)).isBetween(1_000, 1_230);
        bench.hits.put(A, 0.95);
        bench.after(Duration.ofHours(1));
        assertThat(bench.share(A)).isEqualTo(7_000);
    }

    @Test
    void a_failover_to_a_cold_cache_grows_with_its_hit_ratio() {
        bench.weights.put(A, 100);
        bench.weights.put(B, 0);
        bench.hits.put(A, 0.9);
        bench.hits.put(B, 0.3);
        bench.round();
        bench.says(A, State.UNHEALTHY, 0.9);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(B)).isBetween(500, 600);
        assertThat(bench.share(A)).isGreaterThan(9_000);
        bench.hits.put(B, 0.6);
        bench.after(Duration.ofMinutes(3));
        assertThat(bench.share(B)).isBetween(1_000, 1_200);
        bench.hits.put(B, 0.9);
        bench.after(Duration.ofMinutes(3));
        assertThat(bench.share(A)).isZero();
        assertThat(bench.moves).hasSize(4);
    }

    @Test
    void a_full_origin_gives_up_users_when_a_cold_cdn_can_serve_more() {
        bench.weights.put(A, 100);
        bench.weights.put(B, 0);
        bench.hits.put(A, 0.95);
        bench.hits.put(B, 0.6);
        bench.says(B, State.UNHEALTHY, 1);
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(5));
        assertThat(bench.share(ORIGIN)).isBetween(800, 1_350);

        bench.says(B, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(5));

        // 13.5 % usable: each user who leaves the origin frees capacity for the misses of two and a half others.
        assertThat(bench.share(ORIGIN)).isZero();
        // With the misses that a would send if it recovered, this is the whole capacity of 15 %.
        assertThat(bench.share(B)).isEqualTo(2_857);
    }

    @Test
    void a_healthy_name_needs_no_planning_despite_a_sorry_page_and_rounded_shares() {
        bench.weights.put(A, 60);
        bench.sorryPage(State.UNKNOWN);
        bench.after(Duration.ofMinutes(1));
        assertThat(bench.situation().settled()).isTrue();

        bench.weights.put(A, 61);
        assertThat(bench.situation().settled()).isFalse();
    }

    @Test
    void tiny_changes_of_demand_cause_no_write() {
        PlanBench two = new PlanBench(Map.of(EU, 5_000, RegionId.DEFAULT, 5_000));
        two.cdn(Specs.edge(A).maxShareBp(6_000));
        two.after(Duration.ofSeconds(10));
        assertThat(two.share(EU, A) + two.share(RegionId.DEFAULT, A)).isBetween(11_900, 12_000);
        int moves = two.moves.size();

        for (int i = 0; i < 60; i++) {
            two.demand += 0.0002;
            two.after(Duration.ofSeconds(10));
        }
        assertThat(two.moves).hasSizeLessThanOrEqualTo(moves + 1);

        two.demand = 1.05;
        two.after(Duration.ofMinutes(5));
        assertThat(two.moves).hasSizeBetween(moves + 1, moves + 2);
        assertThat(two.share(EU, A) + two.share(RegionId.DEFAULT, A)).isBetween(10_800, 11_450);
    }

    @Test
    void a_cdns_capacity_in_a_region_limits_its_share_there() {
        PlanBench two = new PlanBench(Map.of(EU, 9_300, AF, 700));
        two.cdn(Specs.edge(B).regionCapBp(AF, 300));
        two.round();
        two.says(AF, A, State.UNHEALTHY, 0.9);
        two.says(AF, ORIGIN, State.UNHEALTHY, 0.9);
        two.after(Duration.ofSeconds(10));
        assertThat(two.share(AF, B)).isEqualTo(4_285);
        assertThat(two.share(AF, A)).isEqualTo(5_715);
        assertThat(two.share(EU, A)).isEqualTo(7_000);
    }

    @Test
    void a_cdns_capacity_applies_in_every_region_when_their_users_are_not_configured() {
        PlanBench two = new PlanBench(Map.of(AF, 0, EU, 0));
        two.cdn(Specs.edge(A).regionCapBp(AF, 4_000).regionCapBp(EU, 5_000));
        two.round();
        assertThat(two.share(AF, A)).isEqualTo(4_000);
        assertThat(two.share(EU, A)).isEqualTo(5_000);
        assertThat(two.share(RegionId.DEFAULT, A)).as("no limit there").isEqualTo(7_000);
    }

    @Test
    void regions_get_equal_parts_of_an_origins_capacity() {
        PlanBench two = new PlanBench(Map.of(EU, 5_000, AF, 5_000));
        two.round();
        two.says(A, State.UNHEALTHY, 0.9);
        two.says(B, State.UNHEALTHY, 0.9);
        two.after(Duration.ofSeconds(10));
        assertThat(two.share(EU, ORIGIN)).isEqualTo(two.share(AF, ORIGIN)).isEqualTo(1_350);
    }

    @Test
    void an_origin_sends_only_a_large_excess_to_the_sorry_page() {
        bench.sorryPage(State.UNKNOWN);
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.says(B, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(5));

        bench.demand = 1.4;
        bench.after(Duration.ofMinutes(5));
        assertThat(bench.share(ORIGIN)).isEqualTo(1_350);

        bench.demand = 2;
        bench.after(Duration.ofMinutes(5));
        assertThat(bench.share(ORIGIN)).isBetween(640, 675);
    }

    @Test
    void a_sorry_page_gets_only_users_beyond_the_origins_capacity() {
        bench.sorryPage(State.UNKNOWN);
        bench.round();
        assertThat(bench.share(SORRY)).isZero();
        bench.says(A, State.UNHEALTHY, 0.9);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(SORRY)).isZero();
        bench.says(B, State.UNHEALTHY, 0.9);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(ORIGIN)).isEqualTo(1_350);
        assertThat(bench.share(SORRY)).as("the fault may be short").isZero();
        bench.after(Duration.ofMinutes(3));
        assertThat(bench.share(ORIGIN)).isEqualTo(1_350);
        assertThat(bench.share(SORRY)).isEqualTo(8_650);
    }

    @Test
    void the_end_of_a_contract_does_not_slow_a_move_away_from_errors() {
        bench.round();
        bench.cdn(Specs.edge(A).endsOn(LocalDate.parse("2026-11-25")));
        bench.says(A, Verdict.State.DEGRADED, 0.3);

        bench.after(Duration.ofMinutes(12));

        assertThat(bench.share(A)).isEqualTo(100);
    }

    @Test
    void users_leave_a_cdn_in_steps_on_the_day_before_its_contract_ends() {
        bench.cdn(Specs.edge(A).endsOn(LocalDate.parse("2026-11-27")));
        bench.after(Duration.ofHours(13));
        assertThat(bench.share(A)).isEqualTo(7_000);
        bench.after(Duration.ofMinutes(61));
        assertThat(bench.share(A)).isLessThan(7_000).isPositive();
        assertThat(bench.because).contains("its users do not return: its contract ends on 2026-11-27 (endsOn)");
        bench.after(Duration.ofHours(1));
        assertThat(bench.share(A)).isZero();
        assertThat(bench.moves).hasSize(8);
    }

    @Test
    void a_standby_keeps_its_warm_share() {
        bench.cdn(Specs.edge(B).standby(200));
        bench.weights.put(B, 0);
        bench.round();
        assertThat(bench.share(B)).isEqualTo(200);
        bench.says(B, State.UNHEALTHY, 0.9);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(B)).isZero();
    }

    @Test
    void a_failure_soon_after_a_return_doubles_the_hold_down() {
        out();
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(21));
        bench.after(Duration.ofMinutes(35));
        assertThat(bench.share(A)).isEqualTo(7_000);
        bench.says(A, State.UNHEALTHY, 0.9);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.targetStates.of(RegionId.DEFAULT, A).state())
                .isInstanceOfSatisfying(
                        TargetState.Out.class, out -> assertThat(out.holdDown()).isEqualTo(Duration.ofMinutes(40)));
    }

    @Test
    void failures_without_users_restart_the_hold_down_but_do_not_double_it() {
        out();
        for (int flip = 0; flip < 6; flip++) {
            bench.says(A, State.HEALTHY, 0);
            bench.after(Duration.ofMinutes(5));
            bench.says(A, State.UNHEALTHY, 0.9);
            bench.after(Duration.ofMinutes(5));
        }
        assertThat(bench.share(A)).isZero();
        assertThat(bench.targetStates.of(RegionId.DEFAULT, A).state())
                .isInstanceOfSatisfying(
                        TargetState.Out.class, out -> assertThat(out.holdDown()).isEqualTo(Duration.ofMinutes(20)));
    }

    @Test
    void cdns_that_return_together_share_the_limit_of_one_return() {
        CdnId c = new CdnId("c");
        bench.edge(c, 30);
        bench.says(c, Verdict.State.HEALTHY, 0);
        bench.round();
        bench.says(PlanBench.B, Verdict.State.UNHEALTHY, 1);
        bench.says(c, Verdict.State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        bench.says(PlanBench.B, Verdict.State.HEALTHY, 0);
        bench.says(c, Verdict.State.HEALTHY, 0);
        Shares before = bench.current.orElseThrow().in(RegionId.DEFAULT);
        int largest = 0;
        for (int round = 0; round < 6 * 120; round++) {
            Shares after = bench.after(Duration.ofSeconds(10)).in(RegionId.DEFAULT);
            largest = Math.max(largest, before.movedTo(after));
            before = after;
        }
        assertThat(largest)
                .as("the limit returnPerChange, or every return is held for ever")
                .isBetween(900, 1_000);
        assertThat(bench.share(PlanBench.B)).isEqualTo(bench.share(c)).isGreaterThan(2_000);
    }

    private void out() {
        bench.round();
        bench.says(A, Verdict.State.UNHEALTHY, 0.9);
        bench.after(Duration.ofMinutes(1));
        assertThat(bench.share(A)).isZero();
    }
}
