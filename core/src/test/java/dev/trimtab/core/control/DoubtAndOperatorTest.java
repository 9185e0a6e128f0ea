package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.Fact;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.fake.FakeDnsProvider;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Operators can act during failures of the monitoring. Stored state, approvals and plans do not stay valid for too
 * long.
 */
class DoubtAndOperatorTest {

    private final World world = new World();

    @Test
    void a_drain_is_written_in_mode_observe_and_during_a_freeze() {
        healthy();
        world.configure(Automation.OBSERVE);
        world.interventions()
                .put(new Intervention.Freeze(
                        "f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim(Set.of())));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        assertThat(world.published().of(A)).isEqualTo(5_000);

        world.interventions().put(drain(A, Set.of()));
        world.run(Duration.ofSeconds(2));

        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void when_all_vantages_lose_their_control_group_no_users_move() {
        healthy();
        List.of("ams", "fra", "iad").forEach(vantage -> world.controls.put(vantage, Report.Control.LOST));
        world.fail(A, FailureClass.CONNECT);
        world.run(Duration.ofSeconds(10));

        assertThat(world.published().of(A)).isEqualTo(5_000);
        assertThat(world.eventTypes()).contains(Event.Type.VANTAGE_MUTED);
        assertThat(world.loop().view().orElseThrow().vantages().values())
                .allMatch(vantage -> vantage.muted().isPresent());

        world.repair(A);
        List.of("ams", "fra", "iad").forEach(vantage -> world.controls.put(vantage, Report.Control.SEEN));
        world.run(Duration.ofSeconds(10));
        assertThat(world.eventTypes()).contains(Event.Type.VANTAGE_UNMUTED);
        assertThat(world.loop().view().orElseThrow().vantages().values())
                .allMatch(vantage -> vantage.muted().isEmpty());
    }

    @Test
    void reports_that_do_not_count_are_no_evidence_for_a_waiting_write() {
        healthy();
        world.provider.condition(FakeDnsProvider.Condition.READ_ONLY);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.silent.add("fra");
        world.controls.put("iad", Report.Control.LOST);
        world.run(Duration.ofSeconds(10));

        world.provider.condition(FakeDnsProvider.Condition.WELL);
        world.run(Duration.ofSeconds(60));

        assertThat(world.published().of(A)).isEqualTo(5_000);
    }

    @Test
    void a_refused_failover_does_not_restart_the_time_of_a_rule_that_allows_a_smaller_one() {
        healthy();
        world.configure(List.of(new SafetyRuleSpec(
                "b-at-most-70",
                Fact.SHARE_OF,
                Optional.of(B),
                SafetyRuleSpec.Bound.AT_MOST,
                7_000,
                Duration.ofSeconds(30))));

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(20));
        assertThat(world.published().of(B)).isEqualTo(5_000);

        world.run(Duration.ofSeconds(20));
        assertThat(world.published().of(B)).isEqualTo(7_000);
    }

    @Test
    void the_time_of_a_rule_runs_for_a_second_choice_that_alone_satisfies_it() {
        world.with(Specs.edge(World.C)).withNames(name -> name.target(World.C, 0));
        world.repair(World.C);
        healthy();
        world.configure(List.of(new SafetyRuleSpec(
                "two-edges",
                Fact.EDGES_LIVE,
                Optional.empty(),
                SafetyRuleSpec.Bound.AT_LEAST,
                2,
                Duration.ofSeconds(30))));

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(45));

        assertThat(world.published().of(World.C)).isEqualTo(5_000);
    }

    @Test
    void the_time_of_a_rule_runs_while_a_failover_waits_for_a_cdn_that_has_just_recovered() {
        world.withNames(name -> name.ttl(Duration.ofSeconds(30))
                .failback(Duration.ofMinutes(20), Duration.ofHours(1), Duration.ofMinutes(5)));
        world.configure(List.of(new SafetyRuleSpec(
                "one-edge",
                Fact.EDGES_LIVE,
                Optional.empty(),
                SafetyRuleSpec.Bound.AT_LEAST,
                1,
                Duration.ofMinutes(1))));
        world.run(Duration.ofMinutes(3));
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10)).repair(B);
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(B)).isZero();

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(35));

        assertThat(world.published().of(B)).isEqualTo(10_000);
    }

    @Test
    void a_rule_on_an_unknown_load_keeps_users_off_the_origin_and_stops_no_other_move() {
        SafetyRuleSpec load = new SafetyRuleSpec(
                "load", Fact.ORIGIN_RPS, Optional.empty(), SafetyRuleSpec.Bound.AT_MOST, 1_000, Duration.ZERO);
        world.with(Specs.edge(B).maxShareBp(6_000)).configure(List.of(load));
        healthy();

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        assertThat(world.published().of(B)).isEqualTo(6_000);
        assertThat(world.published().of(World.ORIGIN)).isZero();
        assertThat(world.view().decision().heldBy())
                .hasValueSatisfying(hold -> assertThat(hold.rule()).isEqualTo("load"));

        world.repair(A);
        world.run(Duration.ofMinutes(1));
        assertThat(world.published().of(B)).as("a return waits for the load").isEqualTo(6_000);
    }

    @Test
    void a_drain_needs_no_quorum() {
        healthy();
        world.silent.addAll(List.of("ams", "fra", "iad"));
        world.run(Duration.ofSeconds(30));

        world.interventions().put(drain(A, Set.of("live-edge")));
        world.run(Duration.ofSeconds(2));

        assertThat(world.published().of(A)).isZero();
        assertThat(world.published().of(B)).isEqualTo(10_000);
    }

    @Test
    void a_pin_needs_no_quorum_for_the_first_plan() {
        world.silent.addAll(List.of("ams", "fra", "iad"));
        world.run(Duration.ofSeconds(30));
        assertThat(world.view().publication()).isEmpty();

        Shares all = Shares.inProportion(Map.of(A, 1L));
        world.interventions().put(new Intervention.Pin("p1", WWW, Optional.empty(), all, claim(Set.of("live-edge"))));
        world.run(Duration.ofSeconds(2));

        assertThat(world.view().decision().move()).isEqualTo(Move.OPERATOR);
        assertThat(world.published()).isEqualTo(all);
    }

    @Test
    void a_leader_that_cannot_read_pins_keeps_the_shares_but_still_fails_over() {
        healthy();
        Shares pinned = Shares.inProportion(Map.of(A, 1L, B, 4L));
        world.interventions().put(new Intervention.Pin("p1", WWW, Optional.empty(), pinned, claim(Set.of())));
        world.run(Duration.ofSeconds(5));
        assertThat(world.published()).isEqualTo(pinned);

        world.interventions().end("p1", world.now);
        world.interventions()
                .put(new Intervention.Freeze(
                        "unread", Optional.empty(), Intervention.Freeze.Scope.RETURNS, claim(Set.of())));
        world.restart();
        world.run(Duration.ofMinutes(2));
        assertThat(world.published()).isEqualTo(pinned);

        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        assertThat(world.published().of(B)).isZero();
    }

    @Test
    void an_override_applies_only_to_the_operators_own_change() {
        healthy();
        world.interventions().put(drain(new CdnId("another"), Set.of("changes-per-hour", "quorum", "all-targets-red")));
        List.of(A, B, World.ORIGIN).forEach(cdn -> world.fail(cdn, FailureClass.CONNECT));
        world.run(Duration.ofSeconds(10));

        assertThat(world.view().decision().heldBy())
                .hasValueSatisfying(hold -> assertThat(hold.rule()).isEqualTo("all-targets-red"));
    }

    @Test
    void an_approval_ends_during_a_long_outage_of_all_targets() {
        world.configure(Automation.RECOMMEND);
        world.run(Duration.ofSeconds(10));
        approveWhatWaits();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(3));
        String digest = world.view().decision().wanted().orElseThrow().digest();
        world.fail(World.B, FailureClass.STATUS);
        world.fail(World.ORIGIN, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.loop().approve(WWW, digest);
        world.run(Duration.ofMinutes(3));

        world.repair(World.B);
        world.run(Duration.ofMinutes(1));

        assertThat(world.published().of(A)).isEqualTo(5_000);
        assertThat(world.view().decision().wanted().orElseThrow().digest()).isEqualTo(digest);
    }

    @Test
    void an_approval_applies_to_one_outage() {
        world.configure(Automation.RECOMMEND);
        world.run(Duration.ofSeconds(10));
        approveWhatWaits();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(3));
        approveWhatWaits();
        assertThat(world.published().of(A)).isZero();

        world.repair(A);
        for (int step = 0; step < 12; step++) {
            world.run(Duration.ofSeconds(10));
            if (world.view().decision().disposition() == Decision.Disposition.AWAIT_APPROVAL) {
                approveWhatWaits();
            }
        }
        assertThat(world.published().of(A)).isEqualTo(5_000);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        assertThat(world.published().of(A)).isEqualTo(5_000);
        assertThat(world.view().decision().disposition()).isEqualTo(Decision.Disposition.AWAIT_APPROVAL);
    }

    @Test
    void an_unpublished_plan_does_not_end_a_hold_down() {
        healthy();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(3)).repair(A);
        world.run(Duration.ofSeconds(5));
        world.interventions()
                .put(new Intervention.Freeze(
                        "f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim(Set.of())));
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(2));
        assertThat(world.view().targetStates().of(RegionId.DEFAULT, A).state()).isInstanceOf(TargetState.Out.class);
    }

    @Test
    void a_full_disk_does_not_stop_a_failover_and_is_reported_once() {
        healthy();
        world.diskFull = true;
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        assertThat(world.published().of(A)).isZero();
        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.ROUND_FAILED);

        world.diskFull = false;
        world.run(Duration.ofSeconds(1));
        assertThat(world.stored.get(WWW).publication().orElseThrow().generation())
                .isEqualTo(world.generation());
    }

    @Test
    void the_providers_newer_plan_replaces_an_older_stored_one() {
        healthy();
        PlanStore.Memory old = world.stored.get(WWW);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        assertThat(world.published().of(A)).isZero();

        world.stored.put(WWW, old);
        world.restart();
        world.silent.addAll(List.of("ams", "fra", "iad"));
        world.run(Duration.ofSeconds(20));

        assertThat(world.published().of(A)).isZero();
        assertThat(world.view().targetStates().of(RegionId.DEFAULT, A).state()).isInstanceOf(TargetState.Out.class);
    }

    private void approveWhatWaits() {
        Decision waiting = world.view().decision();
        assertThat(waiting.disposition()).isEqualTo(Decision.Disposition.AWAIT_APPROVAL);
        world.loop().approve(WWW, waiting.wanted().orElseThrow().digest());
        world.run(Duration.ofSeconds(1));
    }

    private void healthy() {
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(A)).isEqualTo(5_000);
    }

    private Intervention drain(CdnId cdn, Set<String> rules) {
        return new Intervention.Drain("d1", cdn, new TreeSet<>(), new TreeSet<>(), claim(rules));
    }

    private Intervention.Claim claim(Set<String> rules) {
        return new Intervention.Claim(
                "operator", "exercise", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>(rules));
    }
}
