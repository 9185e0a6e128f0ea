package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.FailureClass;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An outage that ended while the controller read no reports is over. It does not count as a partial failure afterwards. */
class UnseenOutageTest {
    /** Three clean probes, a hold-down of 10 s, and the first step. */
    private static final Duration RETURN_BEGINS = Duration.ofSeconds(15);

    private final World world = new World();

    /** The totals of a young agent all fit into the memory of its report. */
    @ParameterizedTest
    @ValueSource(ints = {5, 60})
    void users_return_after_the_hold_down_when_the_outage_ended_during_a_restart(int agentSeconds) {
        outageEndsUnseen(agentSeconds, 2);
        world.restart();
        world.run(RETURN_BEGINS);

        assertThat(world.published().of(A))
                .as(world.view().decision().because())
                .isPositive();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 120})
    void users_return_after_the_hold_down_when_the_outage_ended_during_a_gap_in_the_reports(int unseenSeconds) {
        outageEndsUnseen(50, unseenSeconds);
        world.run(RETURN_BEGINS);

        assertThat(world.published().of(A))
                .as(world.view().decision().because())
                .isPositive();
    }

    /** Each failed probe is repeated at once, so a partial failure has runs of two. */
    @Test
    void a_partial_failure_during_a_gap_in_the_reports_is_seen_at_once() {
        world.run(Duration.ofSeconds(50));
        world.running((loop, interventions, events) -> now -> {});
        for (int run = 0; run < 4; run++) {
            world.fail(A, FailureClass.STATUS);
            world.run(Duration.ofSeconds(1));
            world.repair(A);
            world.run(Duration.ofSeconds(4));
        }
        world.running((loop, interventions, events) -> at -> loop.runOnce(at, List.of()));
        world.run(Duration.ofSeconds(1));

        Verdict verdict =
                world.view().decision().verdicts().get(RegionId.DEFAULT).get(A);
        assertThat(verdict.evidence().halfHour().failed())
                .as("three runs at three vantages")
                .isEqualTo(18);
        assertThat(verdict.state()).isEqualTo(Verdict.State.DEGRADED);
    }

    private void outageEndsUnseen(int healthySeconds, int unseenSeconds) {
        world.run(Duration.ofSeconds(healthySeconds));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(3));
        assertThat(world.published().of(A)).isZero();

        world.running((loop, interventions, events) -> now -> {});
        world.run(Duration.ofSeconds(unseenSeconds));
        world.repair(A);
        world.run(Duration.ofSeconds(8));
        world.running((loop, interventions, events) -> at -> loop.runOnce(at, List.of()));
    }
}
