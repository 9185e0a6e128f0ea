package dev.trimtab.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.ManyNames;
import dev.trimtab.core.control.World;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.fake.MemoryDrills;
import dev.trimtab.operations.round.FailoverRecorder;
import dev.trimtab.operations.status.ActiveProblem.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class BusyControllerTest extends ManyNames {

    @Test
    void names_that_wait_long_for_their_turn_are_not_shown_as_working() {
        run(Duration.ofSeconds(10));
        timePerVerdict = Duration.ofMillis(750);
        failing = NAMES;
        round();
        round();
        RoundView round = newest();
        Instant later = round.asOf(names().getLast()).plusMillis(15_001);

        assertThat(ActiveProblems.errorsBp(round, round.at())).containsKey(names().getLast());
        assertThat(ActiveProblems.errorsBp(round, later)).doesNotContainKey(names().getLast());
        assertThat(RoundProblems.of(round, List.of(), later))
                .filteredOn(problem -> problem.type() == Type.CONTROLLER)
                .singleElement()
                .extracting(ActiveProblem::sentence)
                .asString()
                .contains("It is unknown", "n08.steer.example.com", "9 more: Trimtab is overloaded")
                .doesNotContain("restart");
    }

    @Test
    void a_hold_that_has_ended_raises_no_alarm_while_its_name_is_postponed() {
        run(Duration.ofSeconds(10));
        timePerVerdict = Duration.ofMillis(1_500);
        failing = 2 * BATCH;
        round();

        failing = NAMES;
        round();

        assertThat(heldBy("names-at-once")).isPositive();
        assertThat(BlockedFailover.of(newest(), newest().names().values())).isEmpty();
    }

    @Test
    void the_report_of_a_failover_counts_the_time_that_names_were_postponed() {
        MemoryDrills runs = new MemoryDrills();
        FailoverRecorder recorder = new FailoverRecorder(runs, Runnable::run);
        run(Duration.ofSeconds(10));
        timePerVerdict = Duration.ofMillis(750);
        failing = NAMES;

        for (int i = 0; i < 40; i++) {
            round();
            recorder.seen(newest());
        }

        assertThat(runs.all().getFirst().measured().accepted().get(World.DNS))
                .isGreaterThanOrEqualTo(Duration.ofSeconds(12));
    }
}
