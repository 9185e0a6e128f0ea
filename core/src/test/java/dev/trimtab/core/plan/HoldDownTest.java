package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.B;
import static dev.trimtab.core.plan.PlanBench.ORIGIN;
import static dev.trimtab.core.plan.PlanBench.SORRY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict.State;
import dev.trimtab.core.name.Shares;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Targets in their hold-down get users early only if no other target could serve them. */
class HoldDownTest {
    private final PlanBench bench = new PlanBench();

    @Test
    void a_decision_says_when_its_wait_ends() {
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        bench.says(A, State.HEALTHY, 0);
        bench.round();
        Instant holdDownEnds = bench.now.plus(Duration.ofMinutes(20));
        bench.after(Duration.ofMinutes(15));
        assertThat(bench.decidedUntil).isEqualTo(holdDownEnds);

        bench.now = bench.decidedUntil;
        bench.round();

        assertThat(bench.share(A)).isEqualTo(100);
    }

    @Test
    void an_edge_whose_users_could_not_leave_its_outage_gains_more_in_steps() {
        bench.edge(A, 50);
        bench.edge(B, 50);
        bench.round();
        bench.says(ORIGIN, State.UNHEALTHY, 1);
        bench.says(A, State.UNHEALTHY, 1);
        bench.says(B, State.UNKNOWN, 0);
        bench.after(Duration.ofMinutes(1));
        bench.says(A, State.HEALTHY, 0);
        bench.says(B, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(1));

        bench.edge(A, 450);
        bench.after(Duration.ofMinutes(4));
        assertThat(bench.share(A)).isEqualTo(6_000);

        bench.after(Duration.ofMinutes(2));
        assertThat(bench.share(A)).isEqualTo(7_000);

        bench.after(Duration.ofMinutes(15));
        assertThat(bench.share(A)).as("one hold-down after the outage").isEqualTo(9_000);
    }

    @Test
    void users_on_a_healthy_origin_stay_there_while_an_edge_flaps() {
        originCarries(Shares.WHOLE);
        bench.says(B, State.UNHEALTHY, 1);
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(ORIGIN)).isEqualTo(Shares.WHOLE);
        int moves = bench.moves.size();

        for (int flap = 0; flap < 10; flap++) {
            bench.says(A, State.HEALTHY, 0);
            bench.after(Duration.ofMinutes(2));
            bench.says(A, State.UNHEALTHY, 1);
            bench.after(Duration.ofMinutes(2));
        }
        assertThat(bench.moves).hasSize(moves);

        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(21));
        assertThat(bench.share(A)).isEqualTo(100);
        bench.after(Duration.ofMinutes(50));
        assertThat(bench.share(A)).isEqualTo(Shares.WHOLE);
        assertThat(bench.share(ORIGIN)).isZero();
    }

    @Test
    void users_that_a_full_edge_left_to_the_origin_return_in_steps() {
        originCarries(4_000);
        bench.cdn(Specs.edge(B).maxShareBp(7_000));
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(ORIGIN)).isEqualTo(3_000);

        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(19));
        assertThat(bench.share(ORIGIN)).isEqualTo(3_000);
        bench.after(Duration.ofMinutes(2));
        assertThat(bench.share(A)).isEqualTo(100);
    }

    /** Found by seed 40238: a step that filled a limit to the basis point was refused. */
    @Test
    void a_return_continues_when_a_step_fills_the_origin_exactly() {
        // The cold cache of A misses 40 % and the warm one of B 5 %: each step ends at the limit.
        bench.edge(A, 25);
        bench.edge(B, 90);
        bench.cdn(Specs.edge(B).maxShareBp(9_000));
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(1_400));
        bench.sorryPage(State.UNKNOWN);
        bench.hits.put(A, 0.6);
        bench.hits.put(B, 0.95);
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(10));
        assertThat(bench.share(SORRY)).isPositive();

        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofHours(2));

        assertThat(bench.share(A)).isGreaterThanOrEqualTo(2_000);
        assertThat(bench.share(SORRY)).isZero();
        assertThat(bench.share(ORIGIN)).isZero();
    }

    /**
     * Found by seed 50498: the cache misses of all users who leave the sorry page at once exceed the limit, so none
     * left it.
     */
    @Test
    void a_full_origin_gives_up_users_so_that_others_can_leave_the_sorry_page() {
        bench.edge(A, 49);
        bench.edge(B, 51);
        bench.cdn(Specs.edge(B).maxShareBp(8_400));
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(1_000));
        failsWithWarmCachesAndASorryPage();
        assertThat(bench.share(SORRY)).isGreaterThan(1_000);
        assertThat(bench.share(B)).isEqualTo(8_400);

        bench.hits.put(A, 0.6);
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(2));
        assertThat(bench.share(SORRY)).isLessThan(500);
        assertThat(bench.share(ORIGIN)).isZero();
        assertThat(bench.share(B)).isEqualTo(8_400);

        bench.hits.put(A, 0.95);
        bench.after(Duration.ofHours(2));
        assertThat(bench.share(SORRY)).isZero();
        assertThat(bench.share(A)).isEqualTo(4_900);
    }

    /** The users from the sorry page took the freed places at the origin again, so nobody ever went to A. */
    @Test
    void users_leave_the_sorry_page_for_a_cold_cdn_before_an_origin_with_a_weight() {
        bench.edge(A, 50);
        bench.edge(B, 45);
        bench.weights.put(ORIGIN, 5);
        bench.cdn(Specs.edge(B).maxShareBp(6_000));
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(1_200));
        failsWithWarmCachesAndASorryPage();
        assertThat(bench.share(SORRY)).isGreaterThan(3_000);

        bench.hits.put(A, 0.5);
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(2));

        assertThat(bench.share(ORIGIN)).isZero();
        assertThat(bench.share(A)).isGreaterThan(1_500);
    }

    @Test
    void users_of_a_failing_edge_go_to_a_healthy_edge_before_more_go_to_the_origin() {
        originCarries(6_000);
        bench.cdn(Specs.edge(B).maxShareBp(7_000));
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(5));

        bench.says(B, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));

        assertThat(bench.share(ORIGIN)).isEqualTo(3_000);
        assertThat(bench.share(A)).isEqualTo(7_000);
    }

    @Test
    void a_returning_edge_gets_users_before_the_origin_and_the_sorry_page() {
        originCarries(5_000);
        bench.sorryPage(State.HEALTHY);
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(26));
        assertThat(bench.share(A)).isEqualTo(1_100);

        bench.says(B, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));

        assertThat(bench.share(A)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void users_leave_a_sorry_page_at_once_as_a_failover() {
        bench.sorryPage(State.UNKNOWN);
        bench.says(B, State.UNHEALTHY, 1);
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(3));
        assertThat(bench.share(SORRY)).isPositive();
        int moves = bench.moves.size();

        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofSeconds(10));

        assertThat(bench.share(SORRY)).isZero();
        assertThat(bench.moves).hasSize(moves + 1).endsWith(Move.ESCAPE);
    }

    @Test
    void users_leave_a_degraded_origin_in_growing_steps_with_pauses() {
        originCarries(Shares.WHOLE);
        bench.says(B, State.UNHEALTHY, 1);
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        bench.says(A, State.HEALTHY, 0);
        bench.says(ORIGIN, State.DEGRADED, 0.2);
        bench.after(Duration.ofMinutes(6));
        int moves = bench.moves.size();
        assertThat(bench.share(A)).isEqualTo(1_000);

        bench.after(Duration.ofMinutes(3));
        assertThat(bench.moves).hasSize(moves);

        bench.after(Duration.ofMinutes(1));
        assertThat(bench.moves).hasSize(moves + 1);
        assertThat(bench.share(A)).isEqualTo(3_000);
    }

    @Test
    void a_full_edge_gives_up_users_in_steps_to_one_in_its_hold_down() {
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        bench.says(A, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(10));
        assertThat(bench.share(B)).isEqualTo(Shares.WHOLE);

        bench.cdn(Specs.edge(B).maxShareBp(8_000));
        bench.after(Duration.ofMinutes(4));
        assertThat(bench.share(A)).isEqualTo(1_000);

        bench.after(Duration.ofMinutes(2));
        assertThat(bench.share(A)).isEqualTo(2_000);
        assertThat(bench.share(B)).isEqualTo(8_000);
    }

    @Test
    void the_first_fault_of_a_new_cdn_does_not_double_its_hold_down() {
        bench.weights.put(B, 0);
        bench.round();
        bench.weights.put(B, 30);
        bench.after(Duration.ofMinutes(7));
        assertThat(bench.share(B)).isEqualTo(1_100);

        bench.says(B, State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        bench.says(B, State.HEALTHY, 0);
        bench.after(Duration.ofMinutes(21));

        assertThat(bench.share(B)).isEqualTo(100);
    }

    private void failsWithWarmCachesAndASorryPage() {
        bench.sorryPage(State.UNKNOWN);
        bench.hits.put(A, 0.95);
        bench.hits.put(B, 0.95);
        bench.round();
        bench.says(A, State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(10));
    }

    private void originCarries(int share) {
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(share < Shares.WHOLE ? share * 10 / 9 : share));
    }
}
