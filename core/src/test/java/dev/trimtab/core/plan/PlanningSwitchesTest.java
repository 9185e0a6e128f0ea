package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.AF;
import static dev.trimtab.core.plan.PlanBench.B;
import static dev.trimtab.core.plan.PlanBench.EU;
import static dev.trimtab.core.plan.PlanBench.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict.State;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.LimitsSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Decisions of the planner. Each has a scenario that depends on it alone; {@code make mutants} removes them one by one.
 */
class PlanningSwitchesTest {
    private static final Duration MOMENT = Duration.ofSeconds(10);

    private final PlanBench bench = new PlanBench();

    @Test
    void the_first_plan_needs_known_health_for_all_targets_with_a_weight() {
        bench.says(A, State.UNKNOWN, 0);
        assertThatThrownBy(bench::round).as("no plan").isInstanceOf(NoSuchElementException.class);
        bench.says(A, State.UNHEALTHY, 1);
        assertThat(bench.round().in(RegionId.DEFAULT).of(A)).isZero();
    }

    @Test
    void an_edge_keeps_its_share_during_an_origin_fault() {
        bench.round();
        bench.says(A, State.ORIGIN_FAULT, 0.5);
        bench.weights.put(A, 30);
        bench.weights.put(B, 70);
        bench.after(Duration.ofMinutes(30));
        assertThat(bench.share(A)).isEqualTo(7_000);
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(30));
        assertThat(bench.share(A)).isEqualTo(3_000);
    }

    @Test
    void two_cdns_that_fail_alike_keep_their_state() {
        bench.round();
        bench.says(A, State.UNHEALTHY, 0.60);
        bench.says(B, State.DEGRADED, 0.55);
        bench.says(ORIGIN, State.DEGRADED, 0.55);
        bench.after(MOMENT);
        assertThat(standing(A)).isInstanceOf(TargetState.In.class);
        assertThat(bench.share(A)).isEqualTo(7_000);
    }

    @Test
    void a_failover_sends_no_users_to_a_target_that_is_hardly_better() {
        bench.round();
        bench.says(A, State.UNHEALTHY, 0.60);
        bench.says(B, State.DEGRADED, 0.40);
        assertThat(bench.round().reasons().toString()).contains("another edge may prove better");
        assertThat(bench.share(ORIGIN)).isZero();
        bench.after(Duration.ofMinutes(1));
        assertThat(bench.share(B)).isLessThanOrEqualTo(3_000);
        assertThat(bench.share(ORIGIN)).isEqualTo(1_350);
    }

    @Test
    void a_brownout_of_all_edges_moves_no_users_to_the_origin() {
        bench.round();
        bench.says(A, State.DEGRADED, 0.3);
        bench.says(B, State.DEGRADED, 0.3);
        bench.after(Duration.ofMinutes(30));
        assertThat(standing(A)).isInstanceOf(TargetState.In.class);
        assertThat(bench.share(ORIGIN)).isZero();
    }

    @Test
    void a_brownout_moves_no_users_to_the_origin_when_the_other_edge_is_full() {
        bench.cdn(Specs.edge(B).maxShareBp(3_000));
        bench.round();
        bench.says(A, State.DEGRADED, 0.12);
        bench.after(Duration.ofMinutes(30));
        assertThat(bench.share(A)).isEqualTo(7_000);
        assertThat(bench.share(ORIGIN)).isZero();
    }

    @Test
    void users_return_to_a_failed_edge_only_after_its_hold_down() {
        out();
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(19));
        assertThat(bench.share(A)).isZero();
        bench.after(Duration.ofMinutes(2));
        assertThat(bench.share(A)).isEqualTo(100);
    }

    @Test
    void another_failure_restarts_the_hold_down() {
        out();
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(15));
        bench.says(A, State.UNHEALTHY, 0.9);
        bench.after(Duration.ofMinutes(1));
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(19));
        assertThat(bench.share(A)).isZero();
        bench.after(Duration.ofMinutes(2));
        assertThat(bench.share(A)).isEqualTo(100);
    }

    @Test
    void a_return_starts_with_one_percent_and_adds_ten_points_every_five_minutes() {
        bench.name.limits(new LimitsSpec(2_000, 18, 6));
        out();
        bench.says(A, State.HEALTHY, 0);
        List<Integer> shares = new ArrayList<>();
        List<Instant> at = new ArrayList<>();
        Instant end = bench.now.plus(Duration.ofHours(2));
        while (bench.now.isBefore(end)) {
            int before = bench.share(A);
            bench.after(MOMENT);
            if (bench.share(A) != before) {
                shares.add(bench.share(A));
                at.add(bench.now);
            }
        }
        assertThat(shares).containsExactly(100, 1_100, 2_100, 3_100, 4_100, 5_100, 6_100, 7_000);
        for (int i = 1; i < at.size(); i++) {
            assertThat(Duration.between(at.get(i - 1), at.get(i))).isGreaterThanOrEqualTo(Duration.ofMinutes(5));
        }
    }

    @Test
    void a_return_pauses_while_the_target_is_degraded() {
        returning();
        bench.says(A, State.DEGRADED, 0);
        bench.after(Duration.ofMinutes(30));
        assertThat(bench.share(A)).isEqualTo(1_100);
        assertThat(bench.reasons).contains("waiting until it is healthy");
    }

    @Test
    void a_return_pauses_while_recent_probes_fail() {
        returning();
        bench.says(A, State.HEALTHY, 0.03);
        bench.after(Duration.ofMinutes(30));
        assertThat(bench.share(A)).isEqualTo(1_100);
    }

    @Test
    void the_cache_of_a_returning_edge_counts_as_cold() {
        for (CdnId cdn : List.of(A, B)) {
            bench.cdn(Specs.edge(cdn).hitRatios(0.95, 0));
        }
        out();
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(31));
        // 13.5 % usable: after ten minutes with few users, the misses of A are still more than half of its share.
        assertThat(bench.share(A)).isBetween(1_200, 1_900);
        bench.after(Duration.ofHours(2));
        assertThat(bench.share(A)).isEqualTo(7_000);
    }

    @Test
    void users_return_in_steps_without_a_hold_down_after_a_drain() {
        bench.round();
        bench.interventions = new Interventions(List.of(drain(A)));
        bench.after(MOMENT);
        assertThat(bench.share(A)).isZero();
        bench.interventions = Interventions.NONE;
        bench.after(MOMENT);
        assertThat(bench.share(A)).isEqualTo(100);
    }

    @Test
    void users_come_in_steps_after_a_pin_and_at_a_new_weight() {
        bench.round();
        bench.interventions = new Interventions(List.of(new Intervention.Pin(
                "p1", bench.steered(), Optional.empty(), Shares.inProportion(Map.of(B, 1L)), claim("release"))));
        bench.after(MOMENT);
        assertThat(bench.share(A)).isZero();
        bench.interventions = Interventions.NONE;
        bench.after(MOMENT);
        assertThat(bench.share(A)).isEqualTo(100);

        bench.weights.put(A, 0);
        bench.after(Duration.ofMinutes(30));
        assertThat(bench.share(A)).isZero();
        bench.weights.put(A, 70);
        bench.after(MOMENT);
        assertThat(bench.share(A)).isEqualTo(100);
        bench.after(Duration.ofHours(1));
        assertThat(bench.share(A)).isEqualTo(7_000);
    }

    @Test
    void the_hold_down_after_a_failure_continues_during_a_drain() {
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(10));
        bench.interventions = new Interventions(List.of(drain(A)));
        bench.after(MOMENT);
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(15));
        bench.interventions = Interventions.NONE;

        bench.after(Duration.ofMinutes(4));
        assertThat(bench.share(A)).isZero();
        bench.after(Duration.ofMinutes(2));
        assertThat(bench.share(A)).isEqualTo(100);
    }

    @Test
    void after_a_drain_a_failing_target_gets_no_users() {
        bench.round();
        bench.interventions = new Interventions(List.of(drain(A)));
        bench.after(MOMENT);
        bench.says(A, State.UNHEALTHY, 0.9);
        bench.interventions = Interventions.NONE;
        bench.after(MOMENT);
        assertThat(standing(A))
                .isInstanceOfSatisfying(
                        TargetState.Out.class, out -> assertThat(out.holdDown()).isEqualTo(Duration.ofMinutes(20)));
    }

    @Test
    void a_pin_sets_exactly_its_shares() {
        bench.round();
        Shares wanted = new Shares(new TreeMap<>(Map.of(A, 2_500, B, 7_500)));
        bench.interventions = new Interventions(List.of(new Intervention.Pin(
                "p1", bench.current.orElseThrow().name(), Optional.empty(), wanted, claim("a promise to the vendor"))));
        assertThat(bench.round().in(RegionId.DEFAULT)).isEqualTo(wanted);
        assertThat(bench.moves).endsWith(Move.OPERATOR);
        assertThat(bench.because).contains("pinned by ann: a promise to the vendor");
    }

    @Test
    void a_cdn_that_is_out_on_its_last_day_gets_no_users_again() {
        bench.cdn(Specs.edge(A).endsOn(LocalDate.parse("2026-11-27")));
        bench.now = Instant.parse("2026-11-25T23:55:00Z");
        out();
        bench.says(A, State.HEALTHY, 0);
        int before = bench.moves.size();
        bench.after(Duration.ofHours(2));
        assertThat(bench.share(A)).isZero();
        assertThat(bench.moves).hasSize(before);
        assertThat(bench.because).contains("its users do not return: its contract ends on 2026-11-27 (endsOn)");
    }

    @ParameterizedTest
    @CsvSource({"2026-11-25, 0", "2026-11-24, 1350"})
    void a_cdn_comes_before_the_origin_until_its_last_day_is_over(LocalDate endsOn, int originBp) {
        PlanBench one = new PlanBench();
        one.round();
        one.cdn(Specs.edge(A).endsOn(endsOn));
        one.after(Duration.ofHours(1));
        assertThat(one.share(A)).isZero();

        one.says(B, State.UNHEALTHY, 1);
        one.after(Duration.ofSeconds(10));

        assertThat(one.share(ORIGIN)).isEqualTo(originBp);
        assertThat(one.share(B)).isZero();
    }

    @Test
    void a_freeze_of_returns_holds_users_of_an_ending_cdn_also_on_its_last_day() {
        PlanBench one = new PlanBench();
        one.round();
        one.says(B, State.UNHEALTHY, 1);
        one.after(Duration.ofMinutes(1));
        one.says(B, State.HEALTHY, 0);
        one.cdn(Specs.edge(A).endsOn(LocalDate.parse("2026-11-25")));
        one.interventions = new Interventions(List.of(
                new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.RETURNS, one.claim())));

        one.after(Duration.ofHours(1));

        assertThat(one.share(B)).isZero();
    }

    @Test
    void a_step_that_was_not_published_is_tried_again() {
        returning();
        bench.unpublished = true;
        bench.after(Duration.ofMinutes(20));
        assertThat(bench.share(A)).isEqualTo(1_100);
        bench.unpublished = false;
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(A)).isEqualTo(2_100);
    }

    @Test
    void the_first_plan_divides_a_cdns_capacity_among_the_regions() {
        PlanBench two = new PlanBench(Map.of(EU, 5_000, AF, 5_000));
        two.cdn(Specs.edge(A).maxShareBp(5_000));
        two.round();
        assertThat(two.share(EU, A)).isEqualTo(two.share(AF, A)).isEqualTo(5_000);
    }

    @Test
    void a_failover_to_a_cold_cache_continues_in_few_steps() {
        bench.weights.put(A, 100);
        bench.weights.put(B, 0);
        bench.hits.put(A, 0.9);
        bench.hits.put(B, 0.3);
        bench.round();
        bench.says(A, State.UNHEALTHY, 0.9);
        int before = bench.moves.size();
        for (int i = 0; i < 60; i++) {
            bench.after(MOMENT);
            bench.hits.merge(B, 0.009, Double::sum);
        }
        assertThat(bench.share(B)).isGreaterThan(3_000);
        assertThat(bench.moves.size() - before).isBetween(3, 6);
    }

    @Test
    void each_step_back_to_a_recovered_edge_is_a_return() {
        returning();
        assertThat(bench.moves).endsWith(Move.ESCAPE, Move.RETURN, Move.RETURN);
    }

    private void out() {
        bench.round();
        bench.says(A, State.UNHEALTHY, 0.9);
        bench.after(Duration.ofMinutes(1));
        assertThat(bench.share(A)).isZero();
    }

    /** A return at its second step. */
    private void returning() {
        out();
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(26));
        assertThat(bench.share(A)).isEqualTo(1_100);
    }

    private TargetState standing(CdnId cdn) {
        return bench.targetStates.of(RegionId.DEFAULT, cdn).state();
    }

    private Intervention drain(CdnId cdn) {
        return new Intervention.Drain("d1", cdn, new TreeSet<>(), new TreeSet<>(), claim("an upgrade"));
    }

    private Intervention.Claim claim(String reason) {
        return new Intervention.Claim("ann", reason, bench.now, bench.now.plus(Duration.ofHours(1)), new TreeSet<>());
    }
}
