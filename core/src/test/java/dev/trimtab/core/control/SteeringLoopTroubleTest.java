package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.StateWithRelapses;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.port.WriteLanes;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.fake.FakeDnsProvider;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The control loop with a failing provider, store or lease. */
class SteeringLoopTroubleTest {
    private final World world = new World();

    @Test
    void a_failover_succeeds_within_seconds_after_several_provider_errors() {
        healthy();
        world.provider.fail(
                new FakeDnsProvider.Fault.Throttle(Duration.ofSeconds(2)),
                new FakeDnsProvider.Fault.InDoubtLost(),
                new FakeDnsProvider.Fault.Conflict(),
                new FakeDnsProvider.Fault.InDoubtApplied());
        world.fail(A, FailureClass.STATUS);

        world.run(Duration.ofSeconds(30));

        assertThat(world.published()).isEqualTo(shares(0, 10_000));
        assertThat(world.view().syncStatuses().get(World.DNS).state()).isEqualTo(SyncStatus.State.IN_SYNC);
        assertThat(world.eventTypes()).contains(Event.Type.WRITE_FAILED, Event.Type.WRITE_IN_DOUBT);
    }

    @Test
    void a_name_with_a_running_write_stays_due() {
        healthy();
        world.trouble.providerIsSlow = true;
        Intervention.Claim claim = new Intervention.Claim(
                "operator", "to see", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
        world.interventions()
                .put(new Intervention.Pin("pin", World.WWW, Optional.empty(), shares(3_000, 7_000), claim));
        world.run(Duration.ofSeconds(3));
        Generation pinned = world.view().publication().orElseThrow().generation();
        assertThat(world.trouble.waiting).hasSize(1);
        assertThat(world.view().decision().disposition()).isEqualTo(Decision.Disposition.KEEP);

        // The provider is still busy at its end, so the next attempt follows after some seconds.
        world.trouble.providerIsSlow = false;
        world.provider.fail(new FakeDnsProvider.Fault.Throttle(Duration.ofSeconds(1)));
        world.trouble.waiting.remove(0).run();
        world.run(Duration.ofSeconds(5));

        assertThat(world.published()).isEqualTo(shares(3_000, 7_000));
        assertThat(world.view().syncStatuses().get(World.DNS).generation()).isEqualTo(pinned);
    }

    @Test
    void an_unreachable_provider_is_reported_once_and_updated_after_its_recovery() {
        healthy();
        world.provider.condition(FakeDnsProvider.Condition.UNREACHABLE);
        int before = world.writes();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(30));
        assertThat(world.writes()).isEqualTo(before);
        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.PROVIDER_DEGRADED);

        world.provider.condition(FakeDnsProvider.Condition.WELL);
        world.run(Duration.ofSeconds(35));

        assertThat(world.published()).isEqualTo(shares(0, 10_000));
        assertThat(world.eventTypes()).contains(Event.Type.PROVIDER_RECOVERED);
    }

    @Test
    void a_write_that_only_waited_is_no_recovery_of_its_provider() {
        changeTtlDuringFreeze();

        world.interventions().end("f1", world.now);
        world.run(Duration.ofSeconds(15));

        assertThat(world.view().syncStatuses().get(World.DNS).inSync()).isTrue();
        assertThat(world.eventTypes()).doesNotContain(Event.Type.PROVIDER_RECOVERED);
    }

    @Test
    void a_write_that_waits_hides_no_outage_of_its_provider() {
        changeTtlDuringFreeze();

        world.provider.condition(FakeDnsProvider.Condition.UNREACHABLE);
        world.run(Duration.ofSeconds(15));

        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.PROVIDER_DEGRADED);
    }

    private void changeTtlDuringFreeze() {
        healthy();
        world.interventions()
                .put(new Intervention.Freeze(
                        "f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, world.claim()));
        world.ttl(Duration.ofSeconds(45));
        world.run(Duration.ofSeconds(70));
        assertThat(world.view().syncStatuses().get(World.DNS).trouble()).contains("may not write");
    }

    @Test
    void a_restart_keeps_the_plan_and_the_hold_down_and_raises_the_fence() {
        healthy().fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        int before = world.writes();

        world.restart();
        world.repair(A);
        world.run(Duration.ofSeconds(10));
        assertThat(world.writes()).isEqualTo(before);

        world.run(Duration.ofSeconds(60));
        assertThat(world.published()).isEqualTo(shares(5_000, 5_000));
        assertThat(world.generation().fence()).isEqualTo(2);
    }

    @Test
    void without_stored_state_a_controller_adopts_the_providers_plan() {
        healthy().fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.leadership.lead(7);
        world.restart();
        world.run(Duration.ofSeconds(3)).repair(A);
        int before = world.writes();

        world.restartWithoutDisk();
        world.run(Duration.ofSeconds(8));
        assertThat(world.writes()).isEqualTo(before);
        world.run(Duration.ofSeconds(8));

        assertThat(world.published().of(A)).isEqualTo(100);
        world.run(Duration.ofSeconds(60));
        assertThat(world.published()).isEqualTo(shares(5_000, 5_000));
    }

    @Test
    void a_provider_without_weights_moves_all_users_at_once() {
        World one = World.withOneAnswer();
        one.run(Duration.ofSeconds(10));
        assertThat(one.published()).isEqualTo(shares(10_000, 0));

        one.fail(A, FailureClass.STATUS);
        one.run(Duration.ofSeconds(2));
        assertThat(one.published()).isEqualTo(shares(0, 10_000));

        one.repair(A);
        one.run(Duration.ofSeconds(11));
        assertThat(one.published()).isEqualTo(shares(0, 10_000));
        one.run(Duration.ofSeconds(10));

        assertThat(one.published()).isEqualTo(shares(10_000, 0));
        assertThat(one.writes()).isEqualTo(3);
    }

    @Test
    void a_new_leader_uses_the_state_that_the_previous_one_stored() {
        healthy();
        world.leadership.lose();
        world.run(Duration.ofSeconds(2));
        PlanStore.Memory own = world.stored.getOrDefault(World.WWW, PlanStore.Memory.NONE);
        Publication plan = own.publication().orElseThrow();
        Publication newer = new Publication(plan.plan(), new Generation(5, 1), plan.move(), world.now);
        world.stored.put(
                World.WWW,
                new PlanStore.Memory(Optional.of(newer), own.targetStates(), Collections.nCopies(120, world.now)));

        world.leadership.lead(9);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));

        assertThat(world.view().changes()).as("the former leader's changes").hasSizeGreaterThanOrEqualTo(120);
        assertThat(world.published().of(A))
                .as("a used-up change budget keeps no users on a failing edge")
                .isZero();
    }

    @Test
    void a_follower_uses_the_leaders_hold_downs_and_stores_nothing() {
        healthy();
        world.leadership.lose();
        PlanStore.Memory before = world.stored.getOrDefault(World.WWW, PlanStore.Memory.NONE);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        assertThat(world.stored.get(World.WWW)).as("a follower stores nothing").isEqualTo(before);

        Publication old = before.publication().orElseThrow();
        Plan escaped = new Plan(World.WWW, new TreeMap<>(Map.of(RegionId.DEFAULT, shares(0, 10_000))), new TreeMap<>());
        Publication newer = new Publication(escaped, new Generation(5, 1), Move.ESCAPE, world.now);
        TargetState.Relapses relapses = new TargetState.Relapses(3, world.now, world.now);
        Duration holdDown = relapses.holdDown(world.view().spec().failback(), world.now);
        StateWithRelapses out =
                new StateWithRelapses(new TargetState.Out(world.now, holdDown, Optional.empty()), relapses);
        TargetStates places = new TargetStates(new TreeMap<>(Map.of(new TargetStates.Key(RegionId.DEFAULT, A), out)));
        world.stored.put(World.WWW, new PlanStore.Memory(Optional.of(newer), places, before.changes()));
        world.run(Duration.ofSeconds(2));
        assertThat(world.view().targetStates()).as("followed before it leads").isNotEqualTo(before.targetStates());

        world.leadership.lead(9);
        world.run(Duration.ofSeconds(3));
        world.repair(A);
        world.run(Duration.ofSeconds(30));

        assertThat(old.plan()).isNotEqualTo(escaped);
        assertThat(world.published())
                .as("the leader's longer hold-down goes on")
                .isEqualTo(shares(0, 10_000));
    }

    @Test
    void without_the_lease_nothing_is_written() {
        world.leadership.lose();

        world.run(Duration.ofSeconds(20));

        assertThat(world.writes()).isZero();
        assertThat(world.view().decision().disposition()).isEqualTo(Decision.Disposition.STAND_BY);
    }

    private World healthy() {
        world.run(Duration.ofSeconds(10));
        assertThat(world.published()).isEqualTo(shares(5_000, 5_000));
        return world;
    }

    private static Shares shares(int a, int b) {
        TreeMap<CdnId, Integer> bp = new TreeMap<>();
        bp.put(A, a);
        bp.put(B, b);
        return new Shares(bp);
    }

    @Test
    void a_failover_is_more_urgent_than_a_command() {
        healthy();
        world.trouble.urgencies.clear();
        world.interventions()
                .put(new Intervention.Pin(
                        "pin",
                        World.WWW,
                        Optional.empty(),
                        shares(3_000, 7_000),
                        new Intervention.Claim(
                                "operator", "to see", world.now, world.now.plusSeconds(3), new TreeSet<>())));
        world.run(Duration.ofSeconds(5));
        WriteLanes.Urgency ofPin = Collections.min(world.trouble.urgencies);

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));

        assertThat(Collections.min(world.trouble.urgencies)).isLessThan(ofPin);
    }

    @Test
    void a_cache_does_not_warm_up_while_its_first_users_wait_in_the_queue() {
        world.with(Specs.edge(A).hitRatios(0.9, 0.8));
        healthy();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(3));

        world.trouble.providerIsSlow = true;
        world.repair(A);
        world.run(Duration.ofMinutes(3));

        int planned = world.view()
                .publication()
                .orElseThrow()
                .plan()
                .in(RegionId.DEFAULT)
                .of(A);
        assertThat(planned).isPositive();
        assertThat(world.view().targetStates().of(RegionId.DEFAULT, A).cache().at())
                .isAfter(world.now.minusSeconds(6));
    }
}
