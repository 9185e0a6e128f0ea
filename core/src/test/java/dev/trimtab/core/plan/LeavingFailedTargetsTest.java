package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.B;
import static dev.trimtab.core.plan.PlanBench.ORIGIN;
import static dev.trimtab.core.plan.PlanBench.SORRY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict.State;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** When users leave a failing target, and where they go. */
class LeavingFailedTargetsTest {
    private static final Duration TTL = Duration.ofSeconds(30);

    private final PlanBench bench = new PlanBench();

    @Test
    void a_failover_back_waits_until_the_other_edge_has_had_no_failures_for_one_ttl() {
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(60));
        assertThat(bench.share(B)).isEqualTo(10_000);

        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofSeconds(10));
        bench.says(B, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(A)).as("healthy for less than a TTL").isZero();
        assertThat(bench.reasons).contains("the other edges failed less than 5 min ago");

        bench.after(TTL);
        assertThat(bench.share(A)).isEqualTo(10_000);
    }

    @Test
    void a_failover_back_does_not_wait_until_a_small_fault_of_the_other_edge_has_ended() {
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(60));
        assertThat(bench.share(B)).isEqualTo(10_000);

        bench.says(A, State.DEGRADED, 0.1);
        bench.after(TTL);
        bench.says(B, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(A)).as("the fault of B is younger than a TTL").isZero();
        assertThat(bench.reasons)
                .contains("until " + bench.now.plusSeconds(20).truncatedTo(ChronoUnit.SECONDS) + " at the latest");

        bench.after(Duration.ofSeconds(20));
        assertThat(bench.share(B)).isZero();
        assertThat(bench.share(A)).isEqualTo(10_000 - bench.share(ORIGIN));
    }

    @Test
    void a_failover_back_is_immediate_after_five_minutes_without_failures() {
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(6));
        bench.says(B, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(A)).isEqualTo(10_000);
    }

    @Test
    void users_return_before_the_hold_down_ends_when_their_new_target_is_worse() {
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        bench.says(B, State.DEGRADED, 0.4);
        bench.after(Duration.ofMinutes(1));
        assertThat(bench.share(B)).isEqualTo(10_000);

        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(6));
        assertThat(bench.share(A)).as("its hold-down lasts 20 minutes").isPositive();
    }

    @Test
    void with_one_answer_users_return_early_from_a_target_with_a_few_errors() {
        bench.division = ShareDivision.ONE_OF;
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        bench.says(B, State.DEGRADED, 0.1);
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(4));
        assertThat(bench.share(B)).isEqualTo(10_000);

        bench.after(Duration.ofMinutes(2));
        assertThat(bench.share(A)).as("its hold-down lasts 20 minutes").isEqualTo(10_000);
    }

    @Test
    void a_sorry_page_gets_users_only_after_its_delay_whichever_edge_fails_first() {
        withSorryPage();
        bench.round();
        bench.says(ORIGIN, State.UNHEALTHY, 1);
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(20));
        assertThat(bench.share(B)).isEqualTo(10_000);

        bench.says(B, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(110));
        assertThat(bench.share(B)).isEqualTo(10_000);
        bench.after(Duration.ofSeconds(20));
        assertThat(bench.share(SORRY)).isEqualTo(10_000);

        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(A)).as("the first target that works").isEqualTo(10_000);
    }

    @Test
    void users_keep_targets_that_answer_some_requests_instead_of_a_sorry_page() {
        withSorryPage();
        bench.round();
        List.of(A, B, ORIGIN).forEach(cdn -> bench.says(cdn, State.UNHEALTHY, 0.6));
        bench.after(Duration.ofMinutes(3));
        assertThat(bench.share(SORRY)).isZero();
    }

    @Test
    void users_leave_the_sorry_page_for_a_partly_failing_edge() {
        withSorryPage();
        bench.round();
        List.of(A, B, ORIGIN).forEach(cdn -> bench.says(cdn, State.UNHEALTHY, 1));
        bench.after(Duration.ofMinutes(3));
        assertThat(bench.share(SORRY)).isEqualTo(10_000);

        bench.says(A, State.DEGRADED, 0.03);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(A)).isEqualTo(10_000);
    }

    @Test
    void only_a_lasting_origin_fault_sends_users_to_the_sorry_page() {
        withSorryPage();
        bench.round();
        List.of(A, B).forEach(cdn -> bench.says(cdn, State.ORIGIN_FAULT, 1));
        bench.says(ORIGIN, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(110));
        assertThat(bench.share(A)).isEqualTo(7_000);
        bench.after(Duration.ofSeconds(20));
        assertThat(bench.share(SORRY)).isEqualTo(10_000);
    }

    /** The first plan for two edges with these capacities, weights of 60 and 40, and an origin without capacity. */
    private static PlanBench regions(Map<RegionId, Integer> users, int capacityOfA, int capacityOfB) {
        PlanBench regions = new PlanBench(users);
        regions.cdn(Specs.edge(A).maxShareBp(capacityOfA));
        regions.cdn(Specs.edge(B).maxShareBp(capacityOfB));
        regions.cdn(Specs.origin(ORIGIN).maxShareBp(1));
        regions.weights.put(A, 60);
        regions.weights.put(B, 40);
        regions.round();
        return regions;
    }

    @Test
    void users_of_another_region_make_room_when_a_second_region_fails_later() {
        PlanBench regions =
                regions(Map.of(RegionId.DEFAULT, 2_500, PlanBench.EU, 4_000, PlanBench.AF, 3_500), 8_000, 6_400);
        regions.says(PlanBench.EU, A, State.UNHEALTHY, 1);
        regions.after(Duration.ofSeconds(10));
        assertThat(regions.share(PlanBench.EU, B)).isEqualTo(10_000);

        regions.says(RegionId.DEFAULT, A, State.UNHEALTHY, 1);
        regions.after(Duration.ofMinutes(5));
        assertThat(regions.share(RegionId.DEFAULT, A)).isLessThan(500);
        assertThat(regions.share(PlanBench.AF, A)).isGreaterThan(6_000);
    }

    /** Of B, 66 % can be used: 65 % for the regions where A fails. The step of 1 % would fit. */
    @Test
    void users_who_made_room_stay_away_until_there_is_room_again() {
        PlanBench regions =
                regions(Map.of(RegionId.DEFAULT, 2_500, PlanBench.EU, 4_000, PlanBench.AF, 3_500), Shares.WHOLE, 6_600);
        regions.says(PlanBench.EU, A, State.UNHEALTHY, 1);
        regions.after(Duration.ofMinutes(5));
        regions.says(RegionId.DEFAULT, A, State.UNHEALTHY, 1);
        regions.after(Duration.ofMinutes(30));
        assertThat(regions.share(PlanBench.AF, B)).isZero();
        assertThat(regions.moves).endsWith(Move.ESCAPE);

        regions.says(A, State.HEALTHY, 0);
        regions.after(Duration.ofHours(2));
        assertThat(regions.share(PlanBench.AF, B)).isEqualTo(4_000);
    }

    /** Both edges are full, so neither region could begin alone. */
    @Test
    void two_regions_swap_places_at_full_edges() {
        PlanBench regions = regions(Map.of(RegionId.DEFAULT, 5_000, PlanBench.EU, 5_000), 6_000, 4_000);
        regions.says(PlanBench.EU, A, State.UNHEALTHY, 1);
        regions.round();
        assertThat(regions.share(RegionId.DEFAULT, A)).isEqualTo(10_000);
        assertThat(regions.share(PlanBench.EU, B)).isEqualTo(8_000);
    }

    @Test
    void a_drained_edge_gets_users_only_if_the_drain_allows_it_as_a_last_resort() {
        for (boolean lastResort : new boolean[] {false, true}) {
            PlanBench one = new PlanBench();
            one.round();
            one.interventions = Interventions.at(one.now, List.of(drainOfA(one, lastResort)));
            one.after(Duration.ofSeconds(10));
            assertThat(one.share(A)).isZero();

            one.says(B, State.UNHEALTHY, 1);
            one.after(Duration.ofSeconds(10));
            assertThat(one.share(A)).isEqualTo(lastResort ? 10_000 - one.share(ORIGIN) : 0);
            assertThat(one.share(B) > 0).isEqualTo(!lastResort);
        }
    }

    @Test
    void a_drained_edge_is_no_last_resort_if_another_drain_forbids_it() {
        bench.round();
        Intervention strict = drainOfA(bench, false);
        bench.now = bench.now.plusSeconds(10);
        bench.interventions = Interventions.at(bench.now, List.of(strict, drainOfA(bench, true)));
        bench.after(Duration.ofSeconds(10));

        bench.says(B, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(A)).isZero();
    }

    @Test
    void a_drained_edge_is_no_last_resort_when_the_other_edge_failed_before_the_drain() {
        bench.round();
        bench.says(B, State.UNHEALTHY, 1);
        bench.now = bench.now.plusSeconds(10);
        bench.interventions = Interventions.at(bench.now, List.of(drainOfA(bench, true, "live-edge")));
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(A)).as("no new users are sent there").isLessThanOrEqualTo(7_000);
    }

    private static Intervention drainOfA(PlanBench bench, boolean lastResort, String... overridden) {
        return new Intervention.Drain(
                "d1",
                A,
                new TreeSet<>(),
                new TreeSet<>(),
                lastResort,
                new Intervention.Claim(
                        "ann",
                        "a broken page",
                        bench.now,
                        bench.now.plus(Duration.ofHours(2)),
                        new TreeSet<>(List.of(overridden))));
    }

    private void withSorryPage() {
        bench.sorryPage(State.UNKNOWN);
    }
}
