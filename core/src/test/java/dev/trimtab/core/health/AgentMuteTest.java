package dev.trimtab.core.health;

import static dev.trimtab.core.health.Scene.A;
import static dev.trimtab.core.health.Scene.B;
import static dev.trimtab.core.health.Scene.ORIGIN;
import static dev.trimtab.core.health.Scene.vantage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.Scene.Fault;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** When agents are muted from quorums and readmitted, and which reports are ignored. */
class AgentMuteTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Fault DOWN = Fault.of(1, FailureClass.CONNECT);
    private static final Fault NO_RESOLVER = Fault.of(1, FailureClass.NXDOMAIN);

    private final Scene scene = new Scene(
            new SplittableRandom(1), MINUTE, Scene.networks(4), ProbeKind.APPLICATION, ProbeKind.CACHED_OBJECT);

    @Test
    void a_vantage_that_loses_its_control_group_is_muted_and_its_probes_do_not_count() {
        scene.run(Duration.ofMinutes(10));
        int all = scene.of(A).evidence().last().probes();
        scene.controls.put(1, Report.Control.LOST);
        scene.faults = (vantage, cdn, kind) -> vantage == 1 && cdn.equals(A) ? DOWN : Fault.NONE;
        scene.run(Duration.ofMinutes(3));

        assertThat(scene.snapshot.mute(vantage(1)).orElseThrow().why()).isEqualTo(AgentMute.Why.CONTROL_GROUP);
        assertThat(scene.of(A).votes()).extracting(Vote::vantage).doesNotContain(vantage(1));
        assertThat(scene.of(A).evidence().last()).isEqualTo(new ProbeCounts(all * 3 / 4, 0));
        assertThat(scene.of(A).evidence().window().failed()).isZero();
    }

    @Test
    void after_a_mute_a_vantage_starts_from_unknown() {
        scene.run(Duration.ofMinutes(10));
        scene.controls.put(1, Report.Control.LOST);
        scene.faults = (vantage, cdn, kind) -> vantage == 1 ? DOWN : Fault.NONE;
        scene.run(Duration.ofMinutes(4));
        scene.controls.put(1, Report.Control.SEEN);
        scene.faults = (vantage, cdn, kind) -> Fault.NONE;
        scene.tick();
        assertThat(vote(1)).isEqualTo(HealthState.UNKNOWN);
        scene.run(Duration.ofMinutes(5));
        assertThat(vote(1)).isEqualTo(HealthState.UNKNOWN);
        scene.run(Duration.ofMinutes(2));
        assertThat(vote(1)).isEqualTo(HealthState.HEALTHY);
        assertThat(scene.of(A).evidence().window().failed()).isZero();
    }

    @Test
    void a_mute_ends_when_the_control_group_is_removed_from_the_configuration() {
        scene.run(Duration.ofMinutes(10));
        scene.controls.put(1, Report.Control.LOST);
        scene.run(Duration.ofMinutes(4));
        assertThat(scene.snapshot.mute(vantage(1))).isPresent();
        // The control group was removed from the configuration, so the agent reports UNKNOWN from now on.
        scene.controls.put(1, Report.Control.UNKNOWN);
        scene.tick();
        assertThat(scene.snapshot.mute(vantage(1))).isEmpty();
        assertThat(vote(1)).isEqualTo(HealthState.UNKNOWN);
    }

    @Test
    void earlier_clean_intervals_do_not_shorten_the_return_after_a_mute() {
        scene.run(Duration.ofMinutes(60));
        scene.controls.put(1, Report.Control.LOST);
        scene.run(Duration.ofMinutes(4));
        scene.controls.put(1, Report.Control.SEEN);
        scene.run(Duration.ofMinutes(3));
        assertThat(vote(1)).isEqualTo(HealthState.UNKNOWN);
    }

    @Test
    void a_vantage_from_which_all_targets_fail_while_others_pass_is_muted() {
        scene.run(Duration.ofMinutes(10));
        scene.faults = (vantage, cdn, kind) -> vantage == 1 ? DOWN : Fault.NONE;
        scene.tick();
        assertThat(scene.snapshot.mute(vantage(1)).orElseThrow().why()).isEqualTo(AgentMute.Why.DISAGREES);
        assertThat(scene.snapshot.mute(vantage(1)).orElseThrow().reason())
                .contains("all 3 targets", "3 other networks");
        assertThat(scene.states()).containsOnly(Verdict.State.HEALTHY);

        scene.faults = (vantage, cdn, kind) -> Fault.NONE;
        scene.run(Duration.ofMinutes(20));
        assertThat(scene.snapshot.mute(vantage(1))).isEmpty();
        assertThat(vote(1)).isEqualTo(HealthState.HEALTHY);
    }

    @Test
    void a_vantage_without_a_resolver_does_not_remove_its_network_from_the_quorum() {
        Scene three = threeInTwoNetworks();
        three.faults = (vantage, cdn, kind) ->
                vantage == 2 ? NO_RESOLVER : cdn.equals(A) ? Fault.of(1, FailureClass.STATUS) : Fault.NONE;
        three.run(Duration.ofMinutes(10));

        assertThat(three.snapshot.mute(vantage(2)).orElseThrow().why()).isEqualTo(AgentMute.Why.DISAGREES);
        assertThat(three.snapshot.mute(vantage(2)).orElseThrow().reason())
                .contains(
                        "all 2 targets fail from it (nxdomain)", "1 other network and its neighbours", "its resolver");
        assertThat(three.state(A)).isEqualTo(Verdict.State.UNHEALTHY);
        assertThat(three.state(B)).isEqualTo(Verdict.State.HEALTHY);
    }

    @Test
    void a_faulty_vantage_stays_muted_when_a_cdn_fails_in_the_same_way() {
        Scene three = threeInTwoNetworks();
        three.run(Duration.ofMinutes(10));
        three.faults = (vantage, cdn, kind) -> vantage == 2 ? DOWN : Fault.NONE;
        three.run(Duration.ofMinutes(2));
        assertThat(three.snapshot.mute(vantage(2))).isPresent();

        three.faults = (vantage, cdn, kind) -> vantage == 2 || cdn.equals(A) ? DOWN : Fault.NONE;
        three.run(Duration.ofMinutes(5));
        assertThat(three.snapshot.mute(vantage(2))).isPresent();
        assertThat(three.state(A)).isEqualTo(Verdict.State.UNHEALTHY);
        assertThat(three.state(B)).isEqualTo(Verdict.State.HEALTHY);
    }

    @Test
    void a_vantage_is_not_muted_when_one_cdn_fails_everywhere_and_the_other_only_there() {
        Scene three = threeInTwoNetworks();
        three.run(Duration.ofMinutes(10));
        three.faults = (vantage, cdn, kind) -> vantage == 2 || cdn.equals(A) ? DOWN : Fault.NONE;
        three.run(Duration.ofMinutes(5));

        assertThat(three.snapshot.mute(vantage(2))).isEmpty();
        assertThat(three.state(B)).as("its network disagrees with itself").isEqualTo(Verdict.State.UNKNOWN);
    }

    @Test
    void the_first_vantage_to_see_an_outage_of_all_targets_is_not_muted() {
        scene.run(Duration.ofMinutes(10));
        scene.faults = (vantage, cdn, kind) -> DOWN;
        scene.silent.addAll(List.of(0, 2, 3));
        scene.tick();
        assertThat(vote(1)).isEqualTo(HealthState.UNHEALTHY);
        assertThat(scene.snapshot.mute(vantage(1))).isEmpty();
        scene.silent.clear();
        scene.tick();
        assertThat(scene.snapshot.mute(vantage(1))).isEmpty();
        assertThat(scene.of(A).agreeing()).isEqualTo(4);
    }

    @Test
    void a_neighbour_alone_is_sufficient_only_when_several_targets_pass_from_it() {
        Scene enough = new Scene(new SplittableRandom(1), MINUTE, List.of(0, 0), ProbeKind.APPLICATION);
        enough.run(Duration.ofMinutes(10));
        enough.faults = (vantage, cdn, kind) -> vantage == 1 ? DOWN : Fault.NONE;
        enough.run(Duration.ofMinutes(2));
        assertThat(enough.snapshot.mute(vantage(1))).isPresent();
        assertThat(enough.snapshot.mute(vantage(0))).isEmpty();

        Scene tooFew = new Scene(new SplittableRandom(1), MINUTE, List.of(0, 0), ProbeKind.CACHED_OBJECT);
        tooFew.run(Duration.ofMinutes(10));
        tooFew.faults = (vantage, cdn, kind) -> vantage == 1 ? DOWN : Fault.NONE;
        tooFew.run(Duration.ofMinutes(2));
        assertThat(tooFew.snapshot.mute(vantage(1))).isEmpty();
    }

    @Test
    void a_vantage_in_a_lossy_network_is_muted_too() {
        Scene lossy = new Scene(
                new SplittableRandom(2), MINUTE, Scene.networks(6), ProbeKind.APPLICATION, ProbeKind.CACHED_OBJECT);
        lossy.run(Duration.ofMinutes(10));
        lossy.faults = (vantage, cdn, kind) -> vantage == 1 ? Fault.of(0.5, FailureClass.TIMEOUT) : Fault.NONE;
        lossy.run(Duration.ofMinutes(20));
        assertThat(lossy.snapshot.mute(vantage(1))).isPresent();
        assertThat(lossy.states()).containsOnly(Verdict.State.HEALTHY);
    }

    @Test
    void a_vantage_from_which_only_one_cdn_fails_is_not_muted() {
        scene.run(Duration.ofMinutes(10));
        scene.faults = (vantage, cdn, kind) -> vantage == 1 && cdn.equals(A) ? DOWN : Fault.NONE;
        scene.run(Duration.ofMinutes(3));
        assertThat(scene.snapshot.mute(vantage(1))).isEmpty();
        assertThat(vote(1)).isEqualTo(HealthState.UNHEALTHY);
        assertThat(scene.state(A)).isEqualTo(Verdict.State.HEALTHY);
    }

    @Test
    void a_vantage_that_reaches_one_target_is_not_muted() {
        scene.run(Duration.ofMinutes(10));
        scene.faults = (vantage, cdn, kind) -> vantage == 1 && !cdn.equals(ORIGIN) ? DOWN : Fault.NONE;
        scene.run(Duration.ofMinutes(3));
        assertThat(scene.snapshot.mute(vantage(1))).isEmpty();
        assertThat(vote(1)).isEqualTo(HealthState.UNHEALTHY);
    }

    @Test
    void no_vantage_is_muted_when_all_targets_fail_everywhere() {
        scene.run(Duration.ofMinutes(10));
        scene.faults = (vantage, cdn, kind) -> DOWN;
        scene.run(Duration.ofMinutes(3));
        for (int i = 0; i < 4; i++) {
            assertThat(scene.snapshot.mute(vantage(i))).isEmpty();
        }
        assertThat(scene.of(A).attribution()).isEqualTo(Attribution.OURSELVES);
    }

    @Test
    void no_vantage_is_muted_in_a_brownout_that_all_see() {
        scene.run(Duration.ofMinutes(10));
        scene.faults = (vantage, cdn, kind) -> Fault.of(0.3, FailureClass.TIMEOUT);
        for (int i = 0; i < 60; i++) {
            scene.tick();
            for (int v = 0; v < 4; v++) {
                assertThat(scene.snapshot.mute(vantage(v))).as("minute %s", i).isEmpty();
            }
        }
    }

    @Test
    void without_any_control_group_all_targets_are_unknown() {
        scene.run(Duration.ofMinutes(10));
        for (int i = 0; i < 4; i++) {
            scene.controls.put(i, Report.Control.LOST);
        }
        scene.faults = (vantage, cdn, kind) -> DOWN;
        scene.run(Duration.ofMinutes(3));
        assertThat(scene.states()).containsOnly(Verdict.State.UNKNOWN);
    }

    @Test
    void a_replayed_report_changes_nothing() {
        scene.run(Duration.ofMinutes(10));
        scene.faults = (vantage, cdn, kind) -> cdn.equals(A) ? DOWN : Fault.NONE;
        scene.tick();
        List<Report> red = List.of(scene.report(0), scene.report(1), scene.report(2), scene.report(3));
        scene.faults = (vantage, cdn, kind) -> Fault.NONE;
        scene.run(Duration.ofMinutes(10));
        assertThat(scene.state(A)).isEqualTo(Verdict.State.HEALTHY);

        for (int i = 0; i < 4; i++) {
            scene.deliver(i, red.get(i));
        }
        scene.evaluate();
        assertThat(scene.state(A)).isEqualTo(Verdict.State.HEALTHY);
    }

    @Test
    void the_report_of_another_process_starts_from_unknown_whichever_started_first() {
        scene.run(Duration.ofMinutes(10));
        for (long later : List.of(-1L, 1L)) {
            Report of = scene.report(0);
            scene.deliver(
                    0,
                    new Report(
                            of.vantage(), of.epoch() + later, 1, of.assignment(), List.of(), Report.Control.UNKNOWN));
            scene.evaluate();
            assertThat(scene.of(A).votes()).extracting(Vote::vantage).doesNotContain(vantage(0));

            scene.run(Duration.ofMinutes(10));
            assertThat(vote(0)).isEqualTo(HealthState.HEALTHY);
        }
    }

    @Test
    void a_lost_report_loses_no_probe() {
        scene.run(Duration.ofMinutes(10));
        Report before = scene.report(0);
        scene.faults = (vantage, cdn, kind) -> vantage == 0 && cdn.equals(B) ? DOWN : Fault.NONE;
        // Agent 0 probes in two intervals, four failed probes per check, and only the second report arrives.
        HealthSnapshot old = scene.snapshot;
        NameHealth then = scene.health;
        scene.tick();
        scene.snapshot = old;
        scene.health = then;
        scene.tick();
        assertThat(scene.report(0).sequence()).isEqualTo(before.sequence() + 2);
        assertThat(scene.of(B).evidence().window().failed()).isEqualTo(8);
    }

    @Test
    void a_silent_vantage_becomes_unknown() {
        scene.run(Duration.ofMinutes(10));
        scene.silent.add(0);
        scene.run(Duration.ofMinutes(5));
        assertThat(vote(0)).isEqualTo(HealthState.UNKNOWN);
        assertThat(scene.of(ORIGIN).reporting()).isEqualTo(3);
    }

    /** Two edges. One network has one agent, the other has two. */
    private static Scene threeInTwoNetworks() {
        return new Scene(new SplittableRandom(1), MINUTE, List.of(0, 1, 1), ProbeKind.CACHED_OBJECT);
    }

    private HealthState vote(int number) {
        return scene.of(A).votes().stream()
                .filter(vote -> vote.vantage().equals(vantage(number)))
                .findFirst()
                .orElseThrow()
                .state();
    }
}
