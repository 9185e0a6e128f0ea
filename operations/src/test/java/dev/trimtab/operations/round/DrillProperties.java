package dev.trimtab.operations.round;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static dev.trimtab.operations.round.DrilledWorld.EVERYWHERE;
import static dev.trimtab.operations.round.DrilledWorld.HOLD;
import static dev.trimtab.operations.round.DrilledWorld.MAX;
import static dev.trimtab.operations.round.DrilledWorld.RAMP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillCommands;
import dev.trimtab.operations.drill.DrillCommands.Answer;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.seeds.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random drills with kills, real faults and operators' commands leave nothing behind. */
class DrillProperties {
    private static final int SECONDS = 120;

    @Test
    void a_drill_ends_at_the_shares_that_the_engine_chooses_without_it() {
        Seeds.forAll(1, DrillProperties::compare);
    }

    @Test
    @Tag("slow")
    void ten_drills_end_at_the_shares_that_the_engine_chooses_without_them() {
        Seeds.forAll(10, DrillProperties::compare);
    }

    @Test
    @Tag("decisions")
    void two_hundred_drills_end_at_the_shares_that_the_engine_chooses_without_them() {
        Seeds.forAll(200, DrillProperties::compare);
    }

    private static void compare(SplittableRandom random) {
        DrilledWorld with = new DrilledWorld();
        DrilledWorld without = new DrilledWorld();
        List<DrilledWorld> both = List.of(with, without);
        int kind = random.nextInt(4);
        if (kind == 3) {
            both.forEach(one -> one.world.with(Specs.edge(ORIGIN)));
        }
        List<SteeredName> names = with.names(1 + random.nextInt(3));
        without.names(names.size());
        Duration ramp = random.nextBoolean() ? RAMP : Duration.ZERO;
        with.start(
                switch (kind) {
                    case 0 -> new Drill.LiveDrain(WWW, A, EVERYWHERE, ramp, HOLD, MAX);
                    case 1 -> new Drill.FullFailover(names, A, EVERYWHERE, ramp, HOLD, MAX);
                    case 2 -> new Drill.OriginOnly(WWW, ORIGIN, EVERYWHERE, 1_500, ramp, HOLD, MAX);
                    default -> new Drill.StandbyWarm(WWW, ORIGIN, EVERYWHERE, 300, ramp, HOLD, MAX);
                });
        // One fault at most, which may last for ever. Where users stay when everything fails depends on where they
        // were.
        CdnId faulty = List.of(A, B, ORIGIN).get(random.nextInt(3));
        int fails = random.nextInt(2 * SECONDS);
        int recovers = fails + 1 + random.nextInt(SECONDS);
        for (int second = 0; second < SECONDS; second++) {
            Outcome truth =
                    second >= fails && second < recovers ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass();
            Duration down = Duration.ofSeconds(random.nextInt(100));
            boolean killed = random.nextInt(60) == 0;
            for (DrilledWorld one : both) {
                one.world.truth.put(faulty, truth);
                if (killed) {
                    one.world.now = one.world.now.plus(down);
                    one.world.restart();
                }
                one.world.run(Duration.ofSeconds(1));
            }
            command(with, random.nextInt(150));
        }
        both.forEach(one -> one.world.run(Duration.ofMinutes(6)));

        assertThat(with.run().interventions(with.world.now)).as(with::ending).isEmpty();
        for (SteeredName name : names) {
            assertThat(with.shares(name))
                    .as(() -> name + " after " + with.run())
                    .isEqualTo(without.shares(name));
        }
    }

    private static void command(DrilledWorld drilled, int dice) {
        DrillRun run = drilled.run();
        Answer answer = switch (dice) {
            case 0 -> new Answer.Done(run.aborted("ops", drilled.world.now));
            case 1, 2 -> DrillCommands.pause(run, "ops", Duration.ofSeconds(40), drilled.world.now);
            case 3, 4, 5, 6 -> DrillCommands.resume(run, "ops", drilled.world.now);
            default -> new Answer.Done(run);
        };
        if (answer instanceof Answer.Done(DrillRun next) && next.revision() != run.revision()) {
            drilled.store(answer);
        }
    }
}
