package dev.trimtab.core.plan;

import static dev.trimtab.core.health.Verdict.State.DEGRADED;
import static dev.trimtab.core.health.Verdict.State.HEALTHY;
import static dev.trimtab.core.health.Verdict.State.ORIGIN_FAULT;
import static dev.trimtab.core.health.Verdict.State.UNHEALTHY;
import static dev.trimtab.core.health.Verdict.State.UNKNOWN;
import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.B;
import static dev.trimtab.core.plan.PlanBench.ORIGIN;
import static dev.trimtab.core.plan.PlanBench.SORRY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Shares;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A fault, a drain or a new weight comes while an earlier one still has effects. */
class OverlappingEventsTest {
    private static final CdnId C = new CdnId("c");

    private final PlanBench bench = new PlanBench();

    @Test
    void new_weights_apply_while_a_third_cdn_is_drained() {
        bench.edge(C, 50);
        bench.says(C, HEALTHY, 0);
        bench.round();
        drain(C);

        bench.weights.put(A, 10);
        minutes(1);

        assertThat(bench.share(A)).isEqualTo(2_500);
    }

    @Test
    void new_weights_apply_while_a_third_cdn_is_reduced() {
        bench.edge(B, 15);
        bench.edge(C, 15);
        bench.says(C, HEALTHY, 0);
        reduceA();

        bench.weights.put(B, 10);
        minutes(1);

        assertThat(List.of(A, B, C)).map(bench::share).containsExactly(3_500, 2_600, 3_900);
    }

    @Test
    void each_quick_relapse_doubles_the_hold_down() {
        bench.round();
        for (int holdDown : List.of(20, 40, 80)) {
            bench.says(A, UNHEALTHY, 1);
            minutes(1);
            bench.says(A, HEALTHY, 0);

            minutes(holdDown - 1);
            assertThat(bench.share(A)).isZero();
            minutes(2);
            assertThat(bench.share(A)).isEqualTo(100);
        }
    }

    @Test
    void new_weights_apply_while_a_standby_is_out() {
        bench.edge(C, 0);
        bench.says(C, UNHEALTHY, 1);
        minutes(1);
        bench.says(C, DEGRADED, 0.06);

        bench.weights.put(A, 10);
        minutes(1);

        assertThat(bench.share(A)).isEqualTo(2_500);
    }

    @Test
    void no_users_stay_on_the_origin_for_a_cdn_that_is_still_reduced() {
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(Shares.WHOLE));
        reduceA();
        bench.says(B, UNHEALTHY, 1);
        minutes(1);
        assertThat(bench.share(ORIGIN)).isEqualTo(6_500);

        bench.says(B, HEALTHY, 0);
        minutes(90);

        assertThat(bench.share(B)).isEqualTo(6_500);
    }

    @Test
    void a_reduced_cdn_with_a_few_errors_relieves_a_worse_one() {
        reduceA();
        bench.says(A, DEGRADED, 0.04);
        bench.says(B, DEGRADED, 0.17);

        minutes(60);

        assertThat(bench.share(B)).isEqualTo(1_500);
    }

    @Test
    void a_short_drain_keeps_the_hold_down_of_a_reduced_cdn() {
        reduceA();
        bench.says(A, HEALTHY, 0);
        drain(A);
        bench.interventions = Interventions.NONE;

        minutes(18);
        assertThat(bench.share(A)).isZero();
        minutes(2);
        assertThat(bench.share(A)).isEqualTo(100);
    }

    @Test
    void a_fault_during_a_pin_has_a_hold_down() {
        bench.round();
        Shares few = Shares.inProportion(Map.of(A, 5L, B, 95L));
        intervene(new Intervention.Pin("p1", bench.steered(), Optional.empty(), few, bench.claim()));
        faultThatUsersCannotLeave();

        minutes(19);
        assertThat(bench.share(A)).isEqualTo(500);
        minutes(2);
        assertThat(bench.share(A)).isEqualTo(1_500);
    }

    @Test
    void a_fault_during_a_frozen_return_is_a_relapse() {
        bench.round();
        bench.says(A, UNHEALTHY, 1);
        minutes(1);
        bench.says(A, HEALTHY, 0);
        minutes(21);
        intervene(new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, bench.claim()));
        faultThatUsersCannotLeave();

        minutes(39);
        assertThat(bench.share(A)).isEqualTo(100);
        minutes(2);
        assertThat(bench.share(A)).isEqualTo(1_100);
    }

    @Test
    void after_a_fault_of_the_origin_users_leave_the_sorry_page_by_the_weights() {
        bench.sorryPage(UNKNOWN);
        bench.round();
        List.of(A, B).forEach(cdn -> bench.says(cdn, ORIGIN_FAULT, 1));
        bench.says(ORIGIN, UNHEALTHY, 1);
        minutes(3);
        assertThat(bench.share(SORRY)).isEqualTo(Shares.WHOLE);

        List.of(A, B, ORIGIN).forEach(cdn -> bench.says(cdn, HEALTHY, 0));
        bench.round();

        assertThat(bench.share(A)).isEqualTo(7_000);
        assertThat(bench.share(B)).isEqualTo(3_000);
    }

    @Test
    void a_failover_warms_a_cold_standby_from_the_headroom_of_a_busy_origin() {
        List.of(A, B).forEach(cdn -> bench.cdn(Specs.edge(cdn).hitRatios(0.9, 0.2)));
        bench.weights.put(B, 0);
        bench.round();
        bench.demand = 1.4;

        bench.says(A, UNHEALTHY, 1);
        minutes(1);
        assertThat(bench.share(B)).isEqualTo(100);
        minutes(30);
        assertThat(bench.share(B)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void users_leave_a_standby_that_is_out_itself() {
        bench.edge(C, 0);
        List.of(C, ORIGIN).forEach(cdn -> bench.says(cdn, UNHEALTHY, 1));
        minutes(1);
        bench.says(C, DEGRADED, 0.03);
        List.of(A, B).forEach(cdn -> bench.says(cdn, UNHEALTHY, 1));
        minutes(2);
        assertThat(bench.share(C)).isEqualTo(Shares.WHOLE);

        bench.says(A, HEALTHY, 0);
        minutes(90);

        assertThat(bench.share(A)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void to_relieve_another_cdn_ends_no_hold_down() {
        reduceA();
        bench.says(A, DEGRADED, 0.04);
        minutes(20);
        bench.says(B, DEGRADED, 0.17);
        minutes(1);
        assertThat(bench.share(A)).isEqualTo(4_500);

        List.of(A, B).forEach(cdn -> bench.says(cdn, HEALTHY, 0));
        minutes(19);

        assertThat(bench.share(A)).isEqualTo(4_500);
    }

    @Test
    void the_shares_of_a_pin_end_with_it_while_a_third_cdn_is_reduced() {
        bench.edge(C, 100);
        bench.says(C, HEALTHY, 0);
        bench.round();
        bench.says(C, DEGRADED, 0.12);
        minutes(15);
        Shares pinned = Shares.inProportion(Map.of(A, 5L, B, 90L, C, 5L));
        intervene(new Intervention.Pin("p1", bench.steered(), Optional.empty(), pinned, bench.claim()));

        bench.interventions = Interventions.NONE;
        minutes(1);

        assertThat(bench.share(A)).isGreaterThanOrEqualTo(3_500);
    }

    private void faultThatUsersCannotLeave() {
        bench.says(A, UNHEALTHY, 1);
        minutes(5);
        bench.says(A, HEALTHY, 0);
        bench.interventions = Interventions.NONE;
    }

    private void reduceA() {
        bench.round();
        bench.says(A, DEGRADED, 0.12);
        minutes(15);
        assertThat(bench.share(A)).isEqualTo(3_500);
    }

    private void drain(CdnId cdn) {
        intervene(new Intervention.Drain("d1", cdn, new TreeSet<>(), new TreeSet<>(), bench.claim()));
    }

    private void intervene(Intervention one) {
        bench.interventions = new Interventions(List.of(one));
        minutes(1);
    }

    private void minutes(int minutes) {
        bench.after(Duration.ofMinutes(minutes));
    }
}
