package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.port.WriteLanes;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.LimitsSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** One name, second by second, in the real control loop. {@link SteeringLoopTroubleTest} has the failures. */
class ControlLoopTest {
    private final World world = new World();

    @Test
    void nothing_is_written_before_a_quorum_reports() {
        world.run(Duration.ofSeconds(2));

        assertThat(world.writes()).isZero();
        assertThat(world.view().decision().disposition()).isEqualTo(Decision.Disposition.HOLD);

        world.run(Duration.ofSeconds(3));

        assertThat(world.published()).isEqualTo(shares(5_000, 5_000));
    }

    @Test
    void users_leave_a_failing_edge_at_once() {
        healthy().fail(A, FailureClass.STATUS);
        assertThat(world.trouble.urgencies).doesNotContain(WriteLanes.Urgency.OUTAGE, WriteLanes.Urgency.FAILOVER);

        world.run(Duration.ofSeconds(1));

        assertThat(world.trouble.urgencies).contains(WriteLanes.Urgency.OUTAGE);
        assertThat(world.published()).isEqualTo(shares(0, 10_000));
        assertThat(verdict(world).cause()).contains(FailureClass.STATUS);
        assertThat(world.eventTypes())
                .contains(Event.Type.VERDICT_CHANGED, Event.Type.DECISION_MADE, Event.Type.WRITE_ACCEPTED);
    }

    @Test
    void failovers_have_write_priority_and_returns_do_not() {
        healthy().fail(A, FailureClass.STATUS);
        int before = world.provider.priorities().size();
        world.run(Duration.ofSeconds(5)).repair(A);
        int escaped = world.provider.priorities().size();
        world.run(Duration.ofSeconds(72));

        List<Priority> all = world.provider.priorities();
        assertThat(all.subList(before, escaped)).isNotEmpty().containsOnly(Priority.FAILOVER);
        assertThat(all.subList(escaped, all.size())).isNotEmpty().containsOnly(Priority.ORDINARY);
    }

    @Test
    void users_return_to_a_recovered_edge_in_steps_after_its_hold_down() {
        healthy().fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.repair(A);

        world.run(Duration.ofSeconds(12));
        assertThat(world.published()).isEqualTo(shares(0, 10_000));

        world.run(Duration.ofSeconds(60));

        assertThat(sharesOfA(world)).endsWith(0, 100, 1_100, 2_100, 3_100, 4_100, 5_000);
        assertThat(world.view().targetStates().of(RegionId.DEFAULT, A).state()).isEqualTo(new TargetState.In());
    }

    @Test
    void a_relapse_doubles_the_hold_down() {
        healthy().fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5)).repair(A);
        world.run(Duration.ofSeconds(20));
        assertThat(world.published().of(A)).isPositive();

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(3));

        assertThat(world.view().targetStates().of(RegionId.DEFAULT, A).state())
                .isInstanceOfSatisfying(
                        TargetState.Out.class, out -> assertThat(out.holdDown()).isEqualTo(Duration.ofSeconds(20)));
    }

    @Test
    void a_failure_during_the_hold_down_restarts_it_but_does_not_double_it() {
        healthy().fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5)).repair(A);
        world.run(Duration.ofSeconds(8)).fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(2)).repair(A);

        world.run(Duration.ofSeconds(12));
        assertThat(world.published()).isEqualTo(shares(0, 10_000));
        world.run(Duration.ofSeconds(3));

        assertThat(world.published().of(A)).isEqualTo(100);
    }

    @Test
    void failures_at_one_vantage_of_three_move_no_users() {
        healthy();
        int before = world.writes();
        world.seenOnlyBy.put("fra edge-a", new Outcome.Fail(FailureClass.CHALLENGE));

        world.run(Duration.ofMinutes(2));

        assertThat(world.writes()).isEqualTo(before);
    }

    @Test
    void when_all_targets_fail_nothing_is_written() {
        healthy();
        int before = world.writes();
        List.of(A, B, ORIGIN).forEach(cdn -> world.fail(cdn, FailureClass.CONNECT));

        world.run(Duration.ofMinutes(5));

        assertThat(world.writes()).isEqualTo(before);
        assertThat(world.view().decision().heldBy())
                .hasValueSatisfying(hold -> assertThat(hold.rule()).isEqualTo("all-targets-red"));
    }

    @Test
    void without_agents_the_answers_stay_unchanged() {
        healthy();
        int before = world.writes();
        world.silent.addAll(List.of("ams", "fra", "iad"));
        world.fail(A, FailureClass.STATUS);

        world.run(Duration.ofMinutes(5));

        assertThat(world.writes()).isEqualTo(before);
        assertThat(world.published()).isEqualTo(shares(5_000, 5_000));
        assertThat(verdict(world).state()).isEqualTo(Verdict.State.UNKNOWN);
    }

    @Test
    void when_both_edges_fail_the_origin_gets_users_up_to_its_capacity() {
        healthy().fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(3)).fail(B, FailureClass.STATUS);

        world.run(Duration.ofSeconds(5));

        // 20 % declared, with a tenth of it as headroom.
        assertThat(world.published().of(ORIGIN)).isEqualTo(1_800);
        assertThat(world.published().of(B)).isEqualTo(8_200);
    }

    @Test
    void a_recovered_edge_gets_users_during_its_hold_down_when_the_other_fails() {
        healthy().fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(3)).repair(A);
        world.run(Duration.ofSeconds(5)).fail(B, FailureClass.STATUS);

        // A failed recently. Users do not move back to it because of a fault that is over before they follow.
        world.run(Duration.ofSeconds(3));
        assertThat(world.published().of(B)).isEqualTo(10_000);
        world.run(Duration.ofSeconds(6));

        assertThat(world.published().of(B)).isZero();
        assertThat(world.published().of(A)).isEqualTo(10_000);
    }

    @Test
    void mode_observe_decides_but_writes_nothing() {
        world.configure(Automation.OBSERVE, new LimitsSpec(1_000, 18, 6));

        world.run(Duration.ofSeconds(10));

        assertThat(world.writes()).isZero();
        assertThat(world.view().decision().disposition()).isEqualTo(Decision.Disposition.RECORD_ONLY);
    }

    @Test
    void mode_recommend_writes_only_the_approved_plan() {
        world.configure(Automation.RECOMMEND, new LimitsSpec(1_000, 18, 6));
        world.run(Duration.ofSeconds(10));
        assertThat(world.writes()).isZero();
        Decision waiting = world.view().decision();
        assertThat(waiting.disposition()).isEqualTo(Decision.Disposition.AWAIT_APPROVAL);

        world.loop().approve(WWW, "another");
        world.run(Duration.ofSeconds(2));
        assertThat(world.writes()).isZero();

        world.loop().approve(WWW, waiting.wanted().orElseThrow().digest());
        world.run(Duration.ofSeconds(2));

        assertThat(world.published()).isEqualTo(shares(5_000, 5_000));
    }

    @Test
    void a_drain_moves_users_and_its_end_returns_them_in_steps_without_a_hold_down() {
        healthy();
        world.interventions().put(drain("d1", Set.of()));

        world.run(Duration.ofSeconds(2));
        assertThat(world.published()).isEqualTo(shares(0, 10_000));

        world.interventions().end("d1", world.now);
        world.run(Duration.ofSeconds(1));
        assertThat(world.published().of(A)).isEqualTo(100);
        world.run(Duration.ofSeconds(60));

        assertThat(world.published()).isEqualTo(shares(5_000, 5_000));
    }

    @Test
    void an_expired_drain_ends() {
        healthy();
        world.interventions().put(drain("d1", Set.of()));
        world.run(Duration.ofMinutes(62));

        assertThat(world.published()).isEqualTo(shares(5_000, 5_000));
    }

    @Test
    void a_failover_of_a_frozen_name_is_decided_but_not_written() {
        healthy();
        world.interventions()
                .put(new Intervention.Freeze(
                        "f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim(Set.of())));
        int before = world.writes();
        world.fail(A, FailureClass.STATUS);

        world.run(Duration.ofSeconds(10));
        assertThat(world.writes()).isEqualTo(before);
        assertThat(world.view().decision().disposition()).isEqualTo(Decision.Disposition.STAND_BY);
    }

    @Test
    void returns_leave_part_of_the_hourly_limit_to_failovers() {
        world.configure(Automation.AUTO, new LimitsSpec(1_000, 6, 3));
        healthy().fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5)).repair(A);
        world.run(Duration.ofMinutes(2));

        // First plan, failover, first step: three changes, which is the whole budget for returns.
        assertThat(world.published().of(A)).isEqualTo(100);
        assertThat(world.view().decision().heldBy())
                .hasValueSatisfying(hold -> assertThat(hold.rule()).isEqualTo("changes-per-hour"));
        assertThat(world.view().decision().heldBy().orElseThrow().lifts())
                .endsWith(", or a higher `limits.changesPerHour`");
        assertThat(world.view().decision().because()).contains("edge-a returns in steps, this step to 11 % of 50 %");

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(3));

        assertThat(world.published().of(A)).isZero();
    }

    private World healthy() {
        world.run(Duration.ofSeconds(10));
        assertThat(world.published()).isEqualTo(shares(5_000, 5_000));
        return world;
    }

    private Intervention drain(String id, Set<String> rules) {
        return new Intervention.Drain(id, A, new TreeSet<>(), new TreeSet<>(), claim(rules));
    }

    private Intervention.Claim claim(Set<String> rules) {
        return new Intervention.Claim(
                "operator", "exercise", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>(rules));
    }

    private static Verdict verdict(World world) {
        return world.view().verdicts().get(RegionId.DEFAULT).get(A);
    }

    private static List<Integer> sharesOfA(World world) {
        return world.provider.applied().stream()
                .map(RecordSet::shares)
                .map(shares -> shares.of(A))
                .toList();
    }

    private static Shares shares(int a, int b) {
        TreeMap<CdnId, Integer> bp = new TreeMap<>();
        bp.put(A, a);
        bp.put(B, b);
        return new Shares(bp);
    }
}
