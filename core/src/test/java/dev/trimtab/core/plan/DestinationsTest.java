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
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which targets get users, in which order, and how many of them. */
class DestinationsTest {
    private static final CdnId C = new CdnId("c");
    private static final CdnId D = new CdnId("d");
    private static final Duration MOMENT = Duration.ofSeconds(10);

    private final PlanBench bench = new PlanBench();

    @Test
    void the_end_of_a_split_does_not_travel_with_a_failover_in_another_region() {
        PlanBench split = new PlanBench(Map.of(PlanBench.EU, 5_000, RegionId.DEFAULT, 5_000));
        split.edge(A, 50);
        split.edge(B, 50);
        split.round();
        split.division = ShareDivision.ONE_OF;
        split.says(PlanBench.EU, A, Verdict.State.UNHEALTHY, 1);
        split.current = split.current.map(plan -> plan.with(PlanBench.EU, Shares.inProportion(Map.of(A, 1L))));

        Plan failover = split.offered().wanted().orElseThrow();

        assertThat(failover.in(PlanBench.EU).bp()).containsOnlyKeys(B);
        assertThat(failover.in(RegionId.DEFAULT).bp()).isEqualTo(Map.of(A, 5_000, B, 5_000));
    }

    @Test
    void standbys_get_users_in_the_fallback_order() {
        edge(C, 0);
        edge(D, 0);
        bench.round();
        List.of(A, B).forEach(cdn -> bench.says(cdn, State.UNHEALTHY, 1));
        bench.after(MOMENT);
        assertThat(bench.share(C)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void users_go_to_another_edge_when_one_is_full() {
        edge(C, 30);
        bench.cdn(Specs.edge(B).maxShareBp(3_000));
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(MOMENT);
        assertThat(bench.share(B)).isEqualTo(3_000);
        assertThat(bench.share(C)).isEqualTo(7_000);
    }

    @Test
    void the_steps_away_from_an_ending_cdn_give_a_limited_one_no_more_than_its_goal() {
        PlanBench two = new PlanBench(Map.of(EU, 5_000, AF, 5_000));
        two.edge(C, 30);
        two.says(C, State.HEALTHY, 0);
        two.cdn(Specs.edge(B).maxShareBp(3_000));
        two.round();
        two.says(AF, B, State.UNHEALTHY, 1);
        two.after(MOMENT);
        two.says(AF, B, State.HEALTHY, 0);
        two.cdn(Specs.edge(A).endsOn(LocalDate.parse("2026-11-26")));

        for (int minute = 0; minute < 20; minute++) {
            two.after(Duration.ofMinutes(1));
            assertThat(two.share(EU, B)).as("its room is needed for the return").isLessThanOrEqualTo(3_000);
        }
        assertThat(two.share(EU, A)).isLessThan(2_000);
    }

    @Test
    void a_target_that_is_full_in_one_region_gets_all_users_in_another() {
        PlanBench two = new PlanBench(Map.of(EU, 5_000, AF, 5_000));
        two.cdn(Specs.edge(B).regionCapBp(EU, 2_000));
        two.round();
        two.says(A, State.UNHEALTHY, 1);
        two.after(MOMENT);
        assertThat(two.share(EU, B)).isEqualTo(4_000);
        assertThat(two.share(AF, B)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void a_provider_with_one_answer_sends_all_users_to_one_target() {
        bench.division = ShareDivision.ONE_OF;
        bench.round();
        assertThat(bench.share(A)).isEqualTo(Shares.WHOLE);
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(MOMENT);
        assertThat(bench.share(B)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void users_stay_on_their_edge_while_only_half_of_the_requests_fail_at_the_origin() {
        bench.sorryPage(State.UNKNOWN);
        bench.round();
        List.of(A, B).forEach(cdn -> bench.says(cdn, State.ORIGIN_FAULT, 0.5));
        bench.says(ORIGIN, State.ORIGIN_FAULT, 0.5);
        bench.after(Duration.ofMinutes(10));
        assertThat(bench.share(SORRY)).isZero();
        assertThat(bench.share(A)).isEqualTo(7_000);
    }

    @Test
    void an_edge_that_recovers_while_the_other_one_fails_gets_users_after_one_ttl() {
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(MOMENT);
        bench.says(B, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofSeconds(20));
        assertThat(bench.share(A)).isZero();
        bench.after(MOMENT);
        assertThat(bench.share(A)).isPositive();
    }

    @Test
    void users_leave_a_target_whose_capacity_was_lowered() {
        bench.round();
        bench.cdn(Specs.edge(A).maxShareBp(5_000));
        bench.after(Duration.ofMinutes(3));
        assertThat(bench.share(A)).isEqualTo(5_000);
    }

    private void edge(CdnId cdn, int weight) {
        bench.edge(cdn, weight);
        bench.says(cdn, State.HEALTHY, 0);
    }
}
