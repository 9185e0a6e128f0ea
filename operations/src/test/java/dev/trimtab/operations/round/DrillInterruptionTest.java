package dev.trimtab.operations.round;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static dev.trimtab.operations.round.DrilledWorld.EVERYWHERE;
import static dev.trimtab.operations.round.DrilledWorld.HOLD;
import static dev.trimtab.operations.round.DrilledWorld.MAX;
import static dev.trimtab.operations.round.DrilledWorld.RAMP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.control.World;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.status.NameView;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillCommands;
import dev.trimtab.operations.drill.DrillLimits;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillOutcome.By;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.drill.DrillRun.Stage;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An abort and the loss of the leader, for each kind that moves users and in each phase, in virtual time. */
class DrillInterruptionTest {
    /** The default; {@code LeadershipContract} tests that another controller leads after it. */
    private static final Duration LEASE = Duration.ofSeconds(15);

    private static final Duration GONE_WITHIN = Duration.ofSeconds(5);

    /** Longer than the return of all users takes. */
    private static final Duration RETURN = Duration.ofMinutes(2);

    enum Phase {
        AWAITING_APPROVAL,
        ACCEPTED,
        DRAINING,
        HOLDING,
        PAUSED,
        RESTORING,
        VERIFYING
    }

    private final DrilledWorld drilled = new DrilledWorld();
    private final World world = drilled.world;
    private final Shares before = world.published();

    static Stream<Arguments> kindsAndPhases() {
        return Stream.of(
                        Drill.Kind.LIVE_DRAIN,
                        Drill.Kind.FULL_FAILOVER,
                        Drill.Kind.STANDBY_WARM,
                        Drill.Kind.ORIGIN_ONLY)
                .flatMap(kind -> Arrays.stream(Phase.values()).map(phase -> Arguments.of(kind, phase)));
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("kindsAndPhases")
    void the_effect_is_gone_five_seconds_after_an_abort(Drill.Kind kind, Phase phase) {
        reach(kind, phase);
        DrillRun aborted = drilled.run().aborted("ops", world.now);
        assertThat(aborted.revision() == drilled.run().revision() || drilled.drills.put(aborted))
                .isTrue();
        assertThat(aborted.aborted("ops", world.now)).isSameAs(aborted);

        world.run(GONE_WITHIN);

        assertGone(phase.compareTo(Phase.RESTORING) < 0 ? By.ABORTED : By.COMPLETED);
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("kindsAndPhases")
    @Tag("slow")
    void the_effect_is_gone_a_lease_and_five_seconds_after_the_leader(Drill.Kind kind, Phase phase) {
        reach(kind, phase);
        int writes = world.writes();
        world.now = world.now.plus(LEASE);
        world.restart();

        world.run(GONE_WITHIN);

        switch (phase) {
            case AWAITING_APPROVAL -> {
                assertThat(drilled.run().stage()).isEqualTo(Stage.AWAITING_APPROVAL);
                assertThat(world.writes()).isEqualTo(writes);
            }
            case ACCEPTED -> {
                // The lost leader had not begun, so the run belongs to the next one.
                drilled.until(Stage.VERIFYING);
                assertGone(By.COMPLETED);
            }
            case DRAINING, HOLDING, PAUSED -> assertGone(By.ABANDONED);
            case RESTORING, VERIFYING -> assertGone(By.COMPLETED);
        }
    }

    private void reach(Drill.Kind kind, Phase phase) {
        if (kind == Drill.Kind.STANDBY_WARM) {
            world.with(Specs.edge(ORIGIN));
        }
        List<SteeredName> names = drilled.names(2);
        DrillRun run = drilled.requested(
                switch (kind) {
                    case FULL_FAILOVER -> new Drill.FullFailover(names, A, EVERYWHERE, RAMP, HOLD, MAX);
                    case STANDBY_WARM -> new Drill.StandbyWarm(WWW, ORIGIN, EVERYWHERE, 500, RAMP, HOLD, MAX);
                    case ORIGIN_ONLY -> new Drill.OriginOnly(WWW, ORIGIN, EVERYWHERE, 1_500, RAMP, HOLD, MAX);
                    default -> new Drill.LiveDrain(WWW, A, EVERYWHERE, RAMP, HOLD, MAX);
                },
                DrillLimits.USUAL);
        drilled.start(phase == Phase.AWAITING_APPROVAL ? run.awaiting(1, MAX) : run);
        switch (phase) {
            case PAUSED -> {
                drilled.until(Stage.DRAINING);
                drilled.store(DrillCommands.pause(drilled.run(), "ops", Duration.ofMinutes(10), world.now));
            }
            case RESTORING -> {
                // Users leave a standby or an origin in the next round, so the test stores this stage itself.
                drilled.until(Stage.HOLDING);
                assertThat(drilled.drills.put(drilled.run().end(By.COMPLETED, "held", world.now)))
                        .isTrue();
            }
            default -> drilled.until(Stage.valueOf(phase.name()));
        }
        if (drilled.run().stage().drains()) {
            world.run(Duration.ofSeconds(1));
            assertThat(names()).anyMatch(name -> !name.interventions().isEmpty());
            assertThat(shares()).anyMatch(shares -> !shares.equals(before));
        }
    }

    /** The engine decides without the drill, and so users return in the usual steps. */
    private void assertGone(By ending) {
        assertThat(drilled.run().outcome().map(DrillOutcome::by)).contains(ending);
        assertThat(names()).allSatisfy(name -> assertThat(name.interventions()).isEmpty());

        world.run(RETURN);

        assertThat(shares()).containsOnly(before);
        assertThat(world.published()).isEqualTo(before);
        assertThat(drilled.run().stage()).isIn(Stage.VERIFYING, Stage.ENDED);
    }

    private Stream<NameView> names() {
        return drilled.round().names().values().stream();
    }

    private Stream<Shares> shares() {
        return names().map(name -> name.publication().orElseThrow().plan().in(RegionId.DEFAULT));
    }
}
