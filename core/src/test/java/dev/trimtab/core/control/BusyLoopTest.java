package dev.trimtab.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.status.NameView;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A controller that needs longer for the failover of all names than reports stay valid. A round has time for one batch. */
class BusyLoopTest extends ManyNames {

    /** After a healthy start, edge-a fails for all names. */
    private void outage() {
        run(Duration.ofSeconds(10));
        timePerVerdict = Duration.ofMillis(750);
        failing = NAMES;
    }

    @Test
    void names_take_turns_and_each_is_written_in_its_first() {
        outage();

        for (int moved = BATCH; moved <= NAMES; moved += BATCH) {
            round();

            assertThat(left()).isEqualTo(moved);
            assertThat(provider.applied()).hasSize(NAMES + moved);
            assertThat(heldBy("names-at-once")).isZero();
        }
    }

    @Test
    void names_that_change_in_every_round_do_not_keep_the_others_waiting() {
        outage();
        round();

        withoutTarget = BATCH;
        round();

        assertThat(left()).isEqualTo(2L * BATCH);
    }

    @Test
    void a_postponed_name_follows_the_report_that_it_missed() {
        outage();
        round();

        roundWithoutReports();

        assertThat(left()).isEqualTo(2L * BATCH);
    }

    @Test
    void a_postponed_name_shows_that_its_write_has_ended() {
        outage();
        lanes.providerIsSlow = true;
        round();
        NameView writing = view(names().getFirst());

        lanes.waiting.removeFirst().run();
        round();

        NameView written = view(names().getFirst());
        assertThat(written.decision()).isSameAs(writing.decision());
        assertThat(written.syncStatuses().get(World.DNS).generation())
                .isEqualTo(written.publication().orElseThrow().generation());
    }

    @Test
    void a_gate_keeps_opening_for_a_postponed_name() {
        gated = true;
        outage();
        withoutTarget = 1;

        round();
        round();

        assertThat(gate.asked()).endsWith(OriginGate.Request.OPEN);
    }

    @Test
    void a_new_freeze_reaches_all_names_in_one_round() {
        outage();
        interventions.add(new Intervention.Freeze(
                "f", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, new World().claim()));

        round();

        assertThat(names())
                .allSatisfy(name -> assertThat(view(name).interventions()).hasSize(1));
    }

    @Test
    void a_postponed_name_keeps_its_waiting_write() {
        outage();
        lanes.providerIsSlow = true;

        round();
        round();

        assertThat(lanes.repeated).containsAll(names().subList(0, BATCH));
    }

    @Test
    void a_freeze_of_one_name_comes_first_and_does_not_prolong_the_round() {
        outage();
        interventions.add(new Intervention.Freeze(
                "f", Optional.of(names().getLast()), Intervention.Freeze.Scope.EVERYTHING, new World().claim()));

        round();

        assertThat(view(names().getLast()).interventions()).hasSize(1);
        assertThat(left()).isEqualTo(BATCH - 1);
    }

    @Test
    void the_hold_of_a_zone_that_one_name_has_found_stops_those_that_cannot_read_it() {
        outage();
        provider.hold(SteeredName.of("steer.example.com"));
        round();
        provider.textsUnreadable(true);
        round();

        assertThat(left()).isEqualTo(2L * BATCH);
        assertThat(provider.applied()).hasSize(NAMES);
    }

    @Test
    void the_old_verdict_of_a_postponed_name_does_not_prove_that_a_gate_is_open() {
        gated = true;
        outage();
        withoutTarget = NAMES;
        originPasses = 1;
        timePerVerdict = Duration.ofMillis(275);
        for (int turn = 0; turn < NAMES / BATCH; turn++) {
            round();
        }
        assertThat(newest().gates().get(World.ORIGIN)).isInstanceOf(OriginGate.Opening.class);

        round();
        round();
        assertThat(newest().gates().get(World.ORIGIN)).isInstanceOf(OriginGate.Open.class);
    }
}
