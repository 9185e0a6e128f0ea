package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.StateWithRelapses;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.sync.TestWriteHistory;
import dev.trimtab.fake.FakeDnsProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** After a clock was ahead and was corrected, no wait lasts longer than its normal time. */
class ClockJumpTest {
    private static final Duration AHEAD = Duration.ofHours(2);
    private static final Instant NOW = World.START;

    @Test
    void a_refused_write_is_retried_after_its_normal_pause() {
        World world = new World().run(Duration.ofSeconds(30));
        world.now = world.now.plus(AHEAD);
        world.provider.condition(FakeDnsProvider.Condition.READ_ONLY);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(8));
        assertThat(world.view()
                        .decision()
                        .wanted()
                        .orElseThrow()
                        .in(RegionId.DEFAULT)
                        .of(A))
                .isZero();

        world.now = world.now.minus(AHEAD);
        world.provider.condition(FakeDnsProvider.Condition.WELL);
        world.run(Duration.ofSeconds(35));
        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void a_hold_down_that_started_in_the_future_starts_now() {
        World world = new World().run(Duration.ofSeconds(30));
        world.now = world.now.plus(AHEAD);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(8));
        world.repair(A);
        world.run(Duration.ofSeconds(8));
        world.now = world.now.minus(AHEAD);
        world.run(Duration.ofMinutes(3));
        assertThat(world.published().of(A)).isEqualTo(5_000);
    }

    /** Otherwise the failure would count as new for hours, and its users would wait on the failing target. */
    @Test
    void a_failure_that_started_in_the_future_starts_now() {
        World world = new World().run(Duration.ofSeconds(30));
        world.now = world.now.plus(AHEAD);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(8));
        world.now = world.now.minus(AHEAD);
        world.run(Duration.ofSeconds(2));
        Verdict verdict = world.view().verdicts().get(RegionId.DEFAULT).get(A);
        assertThat(verdict.state()).isEqualTo(Verdict.State.UNHEALTHY);
        assertThat(verdict.since()).isBefore(world.now);
        assertThat(verdict.votes())
                .isNotEmpty()
                .allSatisfy(vote -> assertThat(vote.since()).isBefore(world.now));
    }

    @Test
    void stored_times_in_the_future_are_set_to_now() {
        Instant ahead = NOW.plus(AHEAD);
        TargetState.Relapses relapses = new TargetState.Relapses(3, ahead, ahead);
        assertThat(upTo(new TargetState.Out(ahead, Duration.ofMinutes(20), Optional.of(ahead)), relapses))
                .isEqualTo(new StateWithRelapses(
                        new TargetState.Out(NOW, Duration.ofMinutes(20), Optional.of(NOW)),
                        new TargetState.Relapses(3, NOW, NOW)));
        assertThat(upTo(new TargetState.Returning(100, ahead, ahead), TargetState.Relapses.NONE)
                        .state())
                .isEqualTo(new TargetState.Returning(100, NOW, NOW));
        assertThat(upTo(
                                new TargetState.Eased(100, ahead, Duration.ofMinutes(20), Optional.of(ahead)),
                                TargetState.Relapses.NONE)
                        .state())
                .isEqualTo(new TargetState.Eased(100, NOW, Duration.ofMinutes(20), Optional.of(NOW)));
    }

    @Test
    void stored_times_in_the_past_are_unchanged() {
        PlanStore.Memory memory = memory(
                new StateWithRelapses(
                        new TargetState.Out(NOW.minusSeconds(9), Duration.ofMinutes(20), Optional.empty()),
                        TargetState.Relapses.NONE),
                List.of(NOW.minusSeconds(5), NOW));
        assertThat(memory.upTo(NOW)).isSameAs(memory);
    }

    @Test
    void changes_in_the_future_count_as_changes_of_now() {
        PlanStore.Memory memory = memory(StateWithRelapses.IN, List.of(NOW.minusSeconds(5), NOW.plus(AHEAD)));
        assertThat(memory.upTo(NOW).changes()).containsExactly(NOW.minusSeconds(5), NOW);
    }

    @Test
    void a_wait_longer_than_the_maximum_pause_is_ignored() {
        Duration pause = Duration.ofSeconds(30);
        assertThat(ClockSkewGuard.over(NOW.plusSeconds(30), pause, NOW)).isFalse();
        assertThat(ClockSkewGuard.over(NOW.plusSeconds(31), pause, NOW)).isTrue();
        assertThat(ClockSkewGuard.over(NOW, pause, NOW)).isTrue();
        assertThat(ClockSkewGuard.over(NOW.plusMillis(1), pause, NOW)).isFalse();
    }

    @Test
    void test_writes_continue_at_their_normal_interval() {
        Duration every = Duration.ofMinutes(5);
        TestWriteHistory history =
                TestWriteHistory.UNTRIED.next(new TestWriteHistory.Attempt(NOW.plus(AHEAD), true, "accepted"));
        assertThat(history.due(every, NOW)).isTrue();
        assertThat(history.due(every, NOW.plus(AHEAD).plusSeconds(299))).isFalse();
        assertThat(history.due(every, NOW.plus(AHEAD).plusSeconds(300))).isTrue();
    }

    private static StateWithRelapses upTo(TargetState standing, TargetState.Relapses relapses) {
        return memory(new StateWithRelapses(standing, relapses), List.of())
                .upTo(NOW)
                .targetStates()
                .of(RegionId.DEFAULT, A);
    }

    private static PlanStore.Memory memory(StateWithRelapses place, List<Instant> changes) {
        TreeMap<TargetStates.Key, StateWithRelapses> places = new TreeMap<>();
        places.put(new TargetStates.Key(RegionId.DEFAULT, A), place);
        return new PlanStore.Memory(Optional.empty(), new TargetStates(places), changes);
    }
}
