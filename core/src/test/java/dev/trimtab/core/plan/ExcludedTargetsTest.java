package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.AF;
import static dev.trimtab.core.plan.PlanBench.B;
import static dev.trimtab.core.plan.PlanBench.EU;
import static dev.trimtab.core.plan.PlanBench.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict.State;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.CdnSpec;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Users who have no target, in a first plan or after their CDN was removed, get none that is dead, drained or vetoed. */
class ExcludedTargetsTest {
    private static final CdnId C = new CdnId("c");
    private static final Duration MOMENT = Duration.ofSeconds(10);

    private final PlanBench bench = new PlanBench(Map.of(EU, 5_000, AF, 5_000));

    @Test
    void a_first_plan_waits_while_only_a_vetoed_origin_works() {
        vetoOrigin();
        List.of(A, B).forEach(cdn -> bench.says(cdn, State.UNHEALTHY, 1));

        assertThat(bench.offered().holds()).isTrue();
        assertThat(bench.offered().because()).contains("every target that works is drained, excluded or ends");

        bench.says(B, State.HEALTHY, 0);
        bench.round();
        assertThat(bench.share(B)).isEqualTo(10_000);
    }

    @Test
    void a_first_plan_waits_while_only_a_drained_edge_works() {
        List.of(A, ORIGIN).forEach(cdn -> bench.says(cdn, State.UNHEALTHY, 1));
        bench.drain(B);

        assertThat(bench.offered().holds()).isTrue();
        assertThat(bench.offered().because()).contains("every target that works is drained, excluded or ends");
        assertThat(bench.offered().heldBy()).hasValueSatisfying(hold -> {
            assertThat(hold.rule()).isEqualTo("never-empty");
            assertThat(hold.lifts()).contains("the end of a drain").doesNotContain("probes fail");
        });
    }

    @Test
    void users_of_a_removed_cdn_get_no_vetoed_origin_when_all_edges_fail() {
        vetoOrigin();
        publishAndRemoveC();
        List.of(A, B).forEach(cdn -> bench.says(EU, cdn, State.UNHEALTHY, 1));
        bench.says(AF, A, State.UNHEALTHY, 1);

        bench.after(MOMENT);

        assertThat(bench.share(EU, C)).isZero();
        assertThat(bench.share(EU, ORIGIN)).isZero();
    }

    @Test
    void a_failover_waits_if_it_harms_twice_as_many_users_of_a_removed_cdn() {
        publishAndRemoveC();
        List.of(A, B, ORIGIN).forEach(cdn -> bench.says(EU, cdn, State.UNHEALTHY, 1));
        bench.says(AF, B, State.UNHEALTHY, 1);

        bench.after(MOMENT);

        assertThat(bench.share(EU, C)).isEqualTo(5_000);
        assertThat(bench.offered().heldBy().orElseThrow().reason()).contains("that harms 25 % of all users");
    }

    @Test
    void users_of_a_removed_cdn_get_no_dead_edge_in_a_region_whose_failover_waits() {
        bench.cdn(Specs.edge(B).regionCapBp(EU, 1_000));
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(1));
        publishAndRemoveC();
        int before = bench.share(EU, A);
        bench.says(A, State.UNHEALTHY, 1);

        bench.after(MOMENT);

        assertThat(bench.share(AF, A)).isZero();
        assertThat(bench.share(EU, C)).isZero();
        assertThat(bench.share(EU, A)).isEqualTo(before);
    }

    @Test
    void users_of_a_removed_cdn_wait_while_one_edge_is_down_and_the_other_has_errors() {
        publishAndRemoveC();
        bench.says(ORIGIN, State.UNHEALTHY, 1);
        bench.says(A, State.UNHEALTHY, 0.4);
        bench.says(B, State.DEGRADED, 0.3);

        bench.after(MOMENT);

        assertThat(bench.share(EU, C)).isEqualTo(5_000);
        assertThat(bench.because).contains("c is no longer a target, but keeps its share until another target works");
    }

    @Test
    void a_drain_elsewhere_takes_users_of_a_removed_cdn_to_dead_targets_only_with_an_override() {
        publishAndRemoveC();
        List.of(A, B, ORIGIN).forEach(cdn -> bench.says(EU, cdn, State.UNHEALTHY, 1));

        drainInAfrica();
        assertThat(bench.share(EU, C)).isEqualTo(5_000);

        drainInAfrica("live-edge");
        assertThat(bench.share(EU, C)).isZero();
        assertThat(bench.share(AF, A)).isZero();
    }

    @Test
    void without_a_quorum_drained_users_go_to_a_cdn_whose_probes_pass_before_the_origin() {
        PlanBench one = new PlanBench();
        one.round();
        one.says(B, State.UNHEALTHY, 1);
        one.after(MOMENT);
        one.says(B, State.HEALTHY, 0);
        one.after(MOMENT);
        List.of(A, B, ORIGIN).forEach(cdn -> one.says(cdn, State.UNKNOWN, 0));
        one.after(Duration.ofMinutes(2));
        one.drain(A);

        one.after(MOMENT);

        assertThat(one.share(B)).isEqualTo(10_000);
    }

    @Test
    void an_ending_cdn_stays_out_for_five_minutes_after_an_outage() {
        PlanBench one = new PlanBench();
        one.round();
        one.cdn(Specs.edge(A).endsOn(LocalDate.parse("2026-11-26")));
        one.says(A, State.UNHEALTHY, 1);
        one.after(MOMENT);
        one.says(A, State.HEALTHY, 0);

        one.after(Duration.ofMinutes(4));
        assertThat(one.targetStates.of(RegionId.DEFAULT, A).state()).isInstanceOf(TargetState.Out.class);
        one.after(Duration.ofMinutes(2));
        assertThat(one.targetStates.allIn()).isTrue();
    }

    private void drainInAfrica(String... overrides) {
        bench.interventions = new Interventions(List.of(
                new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(List.of(AF)), bench.claim(overrides))));
        bench.after(MOMENT);
    }

    private void vetoOrigin() {
        bench.cdn(Specs.origin(ORIGIN)
                .bypass(new CdnSpec.Bypass(
                        Optional.empty(), Optional.empty(), MOMENT, Optional.of("it holds the accounts"))));
    }

    private void publishAndRemoveC() {
        bench.edge(C, 100);
        bench.says(C, State.HEALTHY, 0);
        bench.round();
        bench.cdns.remove(C);
        bench.weights.remove(C);
        bench.verdicts.values().forEach(region -> region.remove(C));
    }
}
