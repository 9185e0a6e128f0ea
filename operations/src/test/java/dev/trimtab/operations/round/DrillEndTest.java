package dev.trimtab.operations.round;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.WWW;
import static dev.trimtab.operations.round.DrilledWorld.EVERYWHERE;
import static dev.trimtab.operations.round.DrilledWorld.HOLD;
import static dev.trimtab.operations.round.DrilledWorld.MAX;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.World;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Intervention.Freeze.Scope;
import dev.trimtab.operations.alert.AlertState;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillMeasurements;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.drill.DrillRun.Stage;
import dev.trimtab.operations.status.ActiveAlerts;
import dev.trimtab.operations.status.ActiveProblem;
import dev.trimtab.operations.status.RoundProblems;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What operators read about a live drill, and when it ends while its users are still away. */
class DrillEndTest {
    private final DrilledWorld drilled = new DrilledWorld();
    private final World world = drilled.world;

    @BeforeEach
    void hold() {
        drilled.start(new Drill.LiveDrain(WWW, A, EVERYWHERE, Duration.ZERO, HOLD, MAX));
        drilled.until(Stage.HOLDING);
    }

    @Test
    void the_drain_of_a_drill_has_the_runbook_of_drills() {
        assertThat(RoundProblems.of(drilled.round(), List.of(), world.now))
                .filteredOn(problem -> problem.type() == ActiveProblem.Type.INTERVENTION)
                .extracting(ActiveProblem::runbook)
                .containsExactly("drill");
    }

    @Test
    void a_new_leader_does_not_report_an_aborted_drill_as_running() {
        abort();
        freeze(Scope.RETURNS);
        world.restart();
        world.run(Duration.ofMinutes(1));

        assertThat(drilled.run().stage()).isEqualTo(Stage.RESTORING);
        assertThat(AlertState.EMPTY
                        .next(ActiveAlerts.of(drilled.round(), drilled.drills.all(), List.of(), World.START), world.now)
                        .notifications())
                .extracting(notice -> notice.alert().sentence())
                .anyMatch(sentence -> sentence.endsWith("is over (aborted by ops), and awaits its users' return"))
                .noneMatch(sentence -> sentence.contains("is running"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_release_ends_a_run_whose_users_are_not_back(boolean aborted) {
        if (aborted) {
            abort();
        }
        drilled.until(Stage.RESTORING);
        freeze(Scope.WRITES);
        world.run(Duration.ofSeconds(5));

        assertThat(drilled.run().verdict()).contains(DrillRun.Verdict.INCONCLUSIVE);
        assertThat(drilled.run().objectives()).noneMatch(one -> one.result() == DrillMeasurements.Result.MISSED);
        assertThat(drilled.run().timeline().getLast().sentence()).startsWith("www.steer.example.com is released");
    }

    private void abort() {
        assertThat(drilled.drills.put(drilled.run().aborted("ops", world.now))).isTrue();
    }

    private void freeze(Scope scope) {
        Intervention.Claim claim =
                new Intervention.Claim("ops", "a test", world.now, world.now.plus(MAX), new TreeSet<>());
        world.interventions().put(new Intervention.Freeze("f1", Optional.of(WWW), scope, claim));
    }
}
