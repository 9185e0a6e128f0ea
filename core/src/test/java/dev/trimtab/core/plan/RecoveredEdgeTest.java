package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict.State;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.FailbackSpec;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An edge that has recovered also gets users for other reasons than its return. These moves respect its steps and approvals. */
class RecoveredEdgeTest {
    private static final CdnId C = new CdnId("c");
    private static final Duration MOMENT = Duration.ofSeconds(10);
    private static final Duration STEP = Duration.ofMinutes(5);

    private final PlanBench bench = new PlanBench();

    @Test
    void soon_after_its_return_an_edge_gets_more_than_its_configured_share_in_steps() {
        withThirdEdge();
        failsAndRecovers(Duration.ofMinutes(45));
        assertThat(bench.share(A)).isEqualTo(3_500);

        getsRoomAfterAFailover();
        assertThat(bench.share(A)).isEqualTo(5_000);
        bench.after(STEP.minus(MOMENT));
        assertThat(bench.share(A)).isEqualTo(5_000);
        bench.after(MOMENT);
        assertThat(bench.share(A)).isEqualTo(6_000);
        bench.after(STEP);
        assertThat(bench.share(A)).isEqualTo(7_000);
    }

    @Test
    void a_step_that_was_just_taken_does_not_enlarge_a_partial_move() {
        failsAndRecovers(Duration.ofMinutes(21));
        bench.says(B, State.DEGRADED, 0.15);
        bench.after(MOMENT);
        assertThat(bench.share(A)).isEqualTo(1_100);
        bench.says(B, State.HEALTHY, 0);
        bench.after(STEP);
        assertThat(bench.share(A)).isEqualTo(2_100);

        bench.says(B, State.DEGRADED, 0.15);
        bench.after(MOMENT);

        assertThat(bench.share(A)).isEqualTo(2_100 + 2 * 1_100);
    }

    @Test
    void errors_after_an_outage_that_is_long_over_do_not_delay_a_failover() {
        hasErrorsAfterItsOutage(0.05);
        bench.says(B, State.UNHEALTHY, 1);

        bench.after(MOMENT);

        assertThat(bench.share(B)).isZero();
    }

    @Test
    void users_wait_one_ttl_before_they_go_back_to_many_errors() {
        hasErrorsAfterItsOutage(0.15);
        bench.says(B, State.UNHEALTHY, 1);

        bench.after(MOMENT);
        assertThat(bench.share(A)).isZero();
        assertThat(bench.because).contains("or have errors");

        bench.after(Duration.ofSeconds(30));
        assertThat(bench.share(B)).isZero();
    }

    @Test
    void five_minutes_after_its_outage_an_edge_with_few_errors_relieves_one_with_many() {
        hasErrorsAfterItsOutage(0.05);
        bench.says(B, State.DEGRADED, 0.25);

        bench.after(MOMENT);

        assertThat(bench.share(A)).isEqualTo(1_000);
    }

    @ParameterizedTest
    @CsvSource({"30, 100", "90, 0"})
    void only_a_long_time_without_a_verdict_restarts_a_hold_down(int gapSeconds, int shareBp) {
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(MOMENT);
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(18));
        bench.says(A, State.UNKNOWN, 0);
        bench.after(Duration.ofSeconds(gapSeconds));
        bench.says(A, State.HEALTHY, 0);

        bench.after(Duration.ofMinutes(4));
        assertThat(bench.share(A)).as("the gap may hide a fault").isZero();

        bench.after(Duration.ofMinutes(2));
        assertThat(bench.share(A)).isEqualTo(shareBp);
    }

    @Test
    void a_new_edge_needs_no_hold_down_after_a_long_time_without_a_verdict() {
        bench.round();
        bench.edge(C, 50);
        bench.says(C, State.HEALTHY, 0);
        bench.unpublished = true;
        bench.after(MOMENT);
        bench.says(C, State.UNKNOWN, 0);
        bench.after(STEP);
        bench.says(C, State.HEALTHY, 0);
        bench.unpublished = false;

        bench.after(MOMENT);

        assertThat(bench.share(C)).isEqualTo(100);
    }

    @Test
    void an_edge_that_failed_partly_with_a_small_share_needs_a_hold_down_for_a_large_one() {
        bench.weights.put(A, 2);
        bench.round();
        int small = bench.share(A);
        bench.weights.put(A, 70);
        bench.says(A, State.DEGRADED, 0.15);
        bench.after(STEP);
        bench.says(A, State.HEALTHY, 0);

        bench.after(STEP);

        assertThat(bench.share(A)).isEqualTo(small);
    }

    private void hasErrorsAfterItsOutage(double errors) {
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(MOMENT);
        bench.keepsFailing(RegionId.DEFAULT, A, errors);
        bench.after(Duration.ofMinutes(6));
    }

    @Test
    void long_after_its_return_an_edge_gets_more_than_its_configured_share_at_once() {
        withThirdEdge();
        failsAndRecovers(Duration.ofHours(2));

        getsRoomAfterAFailover();

        assertThat(bench.share(A)).isEqualTo(7_000);
    }

    @Test
    void the_approved_step_from_a_full_edge_begins_the_return() {
        bench.name.failback(FailbackSpec.Mode.MANUAL);
        bench.approves = false;
        failsAndRecovers(Duration.ofMinutes(30));
        bench.cdn(Specs.edge(B).maxShareBp(6_000));
        bench.cdn(Specs.origin(PlanBench.ORIGIN).maxShareBp(1));
        bench.after(Duration.ofMinutes(3));
        assertThat(bench.share(A)).isZero();
        assertThat(offeredBp()).isEqualTo(1_000);
        assertThat(bench.offered().because()).contains("b has more users than it can serve", "approval");

        bench.approves = true;
        bench.after(MOMENT);
        bench.approves = false;
        bench.after(STEP.minus(MOMENT));
        assertThat(bench.share(A)).isEqualTo(1_000);
        bench.after(MOMENT);
        assertThat(bench.share(A)).as("the approved return continues").isEqualTo(2_000);
    }

    @Test
    void a_full_edge_asks_for_approval_during_the_hold_down_of_a_recovered_one() {
        bench.name.failback(FailbackSpec.Mode.MANUAL);
        bench.approves = false;
        failsAndRecovers(Duration.ofMinutes(6));
        bench.cdn(Specs.edge(B).maxShareBp(6_000));
        bench.cdn(Specs.origin(PlanBench.ORIGIN).maxShareBp(1));
        bench.after(MOMENT);
        assertThat(offeredBp()).isEqualTo(1_000);

        bench.approves = true;
        bench.after(MOMENT);
        bench.approves = false;
        bench.after(Duration.ofHours(1));
        assertThat(bench.share(A)).isEqualTo(1_000);
        assertThat(offeredBp()).as("the return needs its own approval").isEqualTo(2_000);
    }

    @Test
    void after_a_short_hold_down_the_write_that_relieves_a_full_edge_counts_as_a_step() {
        bench.name.failback(Duration.ofMinutes(2), Duration.ofMinutes(8), STEP);
        failsAndRecovers(Duration.ofMinutes(2));
        bench.cdn(Specs.edge(B).maxShareBp(6_000));
        bench.cdn(Specs.origin(PlanBench.ORIGIN).maxShareBp(1));
        bench.moves.clear();

        bench.after(STEP);

        assertThat(bench.moves).containsExactly(Move.REBALANCE);
        assertThat(bench.share(A)).isEqualTo(1_000);
    }

    @Test
    void the_approval_of_a_first_step_does_not_cover_the_users_of_a_full_edge() {
        bench.name.failback(FailbackSpec.Mode.MANUAL);
        bench.approves = false;
        failsAndRecovers(Duration.ofMinutes(30));
        fullSoonAfterAWrite(6_000);
        assertThat(offeredBp()).isEqualTo(100);

        bench.approves = true;
        bench.after(MOMENT);
        bench.approves = false;
        bench.after(Duration.ofMinutes(3));

        assertThat(bench.share(A)).isEqualTo(100);

        bench.after(Duration.ofMinutes(3));
        assertThat(bench.share(A)).as("only the next step follows").isEqualTo(1_100);
    }

    @Test
    void a_move_that_only_waits_for_the_next_write_does_not_ask_for_approval() {
        withThirdEdge();
        bench.name.failback(FailbackSpec.Mode.MANUAL);
        bench.approves = false;
        bench.round();
        fullSoonAfterAWrite(500);

        assertThat(bench.share(B)).isEqualTo(1_500);
        assertThat(bench.offered().because()).doesNotContain("approval");
        bench.after(Duration.ofMinutes(2));
        assertThat(bench.share(B)).isLessThanOrEqualTo(500);
    }

    @Test
    void one_doubtful_round_does_not_stop_a_partial_move_to_a_recovered_edge() {
        bench.name.failback(FailbackSpec.Mode.MANUAL);
        bench.approves = false;
        failsAndRecovers(Duration.ofMinutes(30));
        bench.says(B, State.DEGRADED, 0.1);
        bench.after(MOMENT);
        assertThat(bench.share(A)).isEqualTo(1_000);

        bench.says(A, State.UNKNOWN, 0);
        bench.after(MOMENT);
        bench.says(A, State.HEALTHY, 0);
        bench.after(STEP);

        assertThat(bench.share(A)).isGreaterThan(1_000);
    }

    private void fullSoonAfterAWrite(int limitBp) {
        bench.changed = Optional.of(new Situation.LastChange(bench.now.minusSeconds(30), Move.REBALANCE));
        bench.cdn(Specs.edge(B).maxShareBp(limitBp));
        bench.cdn(Specs.origin(PlanBench.ORIGIN).maxShareBp(1));
    }

    private void withThirdEdge() {
        bench.name.failback(Duration.ofMinutes(20), Duration.ofMinutes(40), STEP);
        bench.edge(C, 100);
        bench.says(C, State.HEALTHY, 0);
    }

    private void failsAndRecovers(Duration healthy) {
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(MOMENT);
        bench.says(A, State.HEALTHY, 0);
        bench.after(healthy);
    }

    /** C fails while A has room for 40 %. By weight, A would have 70 %. */
    private void getsRoomAfterAFailover() {
        bench.cdn(Specs.edge(A).maxShareBp(4_000));
        bench.says(C, State.UNHEALTHY, 1);
        bench.after(STEP);
        assertThat(bench.share(A)).isEqualTo(4_000);
        bench.cdn(Specs.edge(A));
        bench.after(MOMENT);
    }

    private int offeredBp() {
        Decision offered = bench.offered();
        assertThat(offered.disposition()).isEqualTo(Decision.Disposition.AWAIT_APPROVAL);
        return offered.wanted().orElseThrow().in(RegionId.DEFAULT).of(A);
    }
}
