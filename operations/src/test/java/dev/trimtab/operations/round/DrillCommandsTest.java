package dev.trimtab.operations.round;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.WWW;
import static dev.trimtab.operations.round.DrilledWorld.EVERYWHERE;
import static dev.trimtab.operations.round.DrilledWorld.HOLD;
import static dev.trimtab.operations.round.DrilledWorld.MAX;
import static dev.trimtab.operations.round.DrilledWorld.RAMP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.control.World;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillCommands;
import dev.trimtab.operations.drill.DrillCommands.Answer;
import dev.trimtab.operations.drill.DrillLimits;
import dev.trimtab.operations.drill.DrillRun.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Pauses and approvals of a live drill. */
class DrillCommandsTest {
    private static final Drill DRAIN = new Drill.LiveDrain(WWW, A, EVERYWHERE, RAMP, HOLD, MAX);

    private final DrilledWorld drilled = new DrilledWorld();
    private final World world = drilled.world;

    @Test
    void a_pause_keeps_users_where_they_are_and_the_ramp_goes_on_from_there() {
        drilled.start(DRAIN);
        world.run(Duration.ofSeconds(7));
        pause();
        world.run(Duration.ofMinutes(4));
        assertThat(world.published().of(A)).isEqualTo(3_000);

        drilled.store(DrillCommands.resume(drilled.run(), "ops", world.now));
        assertThat(world.run(Duration.ofSeconds(2)).published().of(A)).isEqualTo(3_000);
        assertThat(world.run(Duration.ofSeconds(3)).published().of(A)).isEqualTo(2_000);
        drilled.until(Stage.RESTORING);
        assertThat(drilled.ending()).startsWith("COMPLETED");
        assertThat(drilled.run().measured().applied().orElseThrow()).isLessThan(Duration.ofSeconds(1));
    }

    @Test
    void a_pause_that_nobody_ends_returns_the_users() {
        drilled.start(DRAIN);
        drilled.until(Stage.HOLDING);
        pause();
        drilled.until(Stage.ENDED);

        assertThat(drilled.ending()).isEqualTo("ABORTED: the pause reached its limit of 5 min");
        assertThat(world.published().of(A)).isEqualTo(5_000);
    }

    @Test
    void a_pause_ends_while_the_drill_could_still_finish_in_time() {
        drilled.start(new Drill.LiveDrain(WWW, A, EVERYWHERE, Duration.ZERO, HOLD, Duration.ofMinutes(2)));
        drilled.until(Stage.HOLDING);
        pause();
        drilled.until(Stage.RESTORING);

        assertThat(drilled.ending()).startsWith("ABORTED: the pause reached its limit of 1 min");
    }

    @Test
    void a_real_failure_wins_during_a_pause() {
        drilled.start(DRAIN);
        world.run(Duration.ofSeconds(7));
        pause();
        world.fail(B, FailureClass.STATUS);

        assertThat(world.run(Duration.ofSeconds(5)).published().of(B)).isZero();
        assertThat(drilled.ending()).startsWith("SUPERSEDED");
    }

    @Test
    void no_users_move_until_enough_other_people_have_approved() {
        request(2);
        assertThat(approve("ops"))
                .isEqualTo(new Answer.Refused("ops has requested this drill, so another person must approve it"));
        drilled.store(approve("first"));
        assertThat(approve("first")).as("counts once").isEqualTo(new Answer.Done(drilled.run()));
        assertThat(world.run(Duration.ofMinutes(40)).published().of(A)).isEqualTo(5_000);

        drilled.store(approve("second"));
        drilled.until(Stage.RESTORING);
        assertThat(drilled.ending())
                .as("its maximum time begins with the approval")
                .startsWith("COMPLETED");
    }

    @Test
    void another_way_of_signing_in_makes_no_other_person() {
        request(2);
        assertThat(approve("sso:Ops").toString()).contains("has requested this drill");
        assertThat(approve("emergency:safe").toString()).contains("cannot approve");
        drilled.store(approve("sso:first"));
        assertThat(approve("first")).as("counts once").isEqualTo(new Answer.Done(drilled.run()));
    }

    @Test
    void an_approval_does_not_cover_other_shares() {
        request(1);
        NameSpec changed = Specs.from(world.view().spec())
                .targets(List.of())
                .target(A, 80)
                .target(B, 20)
                .build();
        world.configure(new TreeMap<>(Map.of(WWW, changed)));
        world.run(Duration.ofMinutes(2));

        drilled.store(approve("first"));
        drilled.until(Stage.ENDED);
        assertThat(drilled.ending()).startsWith("REFUSED").contains("no longer those of the approved plan");
    }

    @Test
    void a_drill_without_its_approval_expires() {
        request(1);
        world.now = world.now.plus(Duration.ofHours(1));
        assertThat(approve("late")).isInstanceOf(Answer.Refused.class);
        drilled.until(Stage.ENDED);

        assertThat(drilled.ending()).isEqualTo("REFUSED: not started: 0 of 1 approvals after 1 h");
    }

    @Test
    void an_aborted_drill_cannot_be_approved() {
        request(1);
        drilled.drills.put(drilled.run().aborted("ops", world.now));

        assertThat(approve("first")).isEqualTo(new Answer.Refused("this drill no longer waits for an approval"));
    }

    private void pause() {
        drilled.store(DrillCommands.pause(drilled.run(), "ops", Duration.ofMinutes(5), world.now));
    }

    private void request(int approvals) {
        drilled.start(drilled.requested(DRAIN, DrillLimits.USUAL).awaiting(approvals, Duration.ofHours(1)));
    }

    private Answer approve(String actor) {
        return DrillCommands.approve(drilled.run(), actor, drilled.run().plan(), world.now);
    }
}
