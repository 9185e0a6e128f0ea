package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.fake.FakeDnsProvider;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Decisions of the control loop about its state. Each has a scenario that depends on it alone, see
 * {@code make mutants}.
 */
class LoopSwitchesTest {
    private static final List<String> VANTAGES = List.of("ams", "fra", "iad");

    @Test
    void nothing_is_decided_before_the_provider_has_been_read() {
        World world = new World();
        world.provider.condition(FakeDnsProvider.Condition.UNREACHABLE);
        world.run(Duration.ofSeconds(10));
        assertThat(world.view().decision().heldBy())
                .hasValueSatisfying(hold -> assertThat(hold.rule()).isEqualTo("read-first"));
        assertThat(world.view().publication()).isEmpty();
    }

    @Test
    void without_reports_a_controller_adopts_a_newer_plan_from_dns() {
        World world = new World();
        world.run(Duration.ofSeconds(10));
        PlanStore.Memory old = world.stored.get(WWW);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        assertThat(world.published().of(A)).isZero();
        world.silent.addAll(VANTAGES);
        world.run(Duration.ofSeconds(20));

        world.stored.put(WWW, old);
        world.restart();
        world.run(Duration.ofSeconds(20));

        assertThat(world.published().of(A)).isZero();
        assertThat(world.view()
                        .publication()
                        .orElseThrow()
                        .plan()
                        .in(RegionId.DEFAULT)
                        .of(A))
                .isZero();
    }

    @Test
    void a_blocked_return_keeps_the_target_without_users() {
        World one = World.withOneAnswer();
        one.run(Duration.ofSeconds(10));
        one.fail(A, FailureClass.STATUS);
        one.run(Duration.ofSeconds(2));
        one.interventions()
                .put(new Intervention.Freeze(
                        "f1",
                        Optional.empty(),
                        Intervention.Freeze.Scope.RETURNS,
                        new Intervention.Claim(
                                "ann", "a release", one.now, one.now.plus(Duration.ofHours(1)), new TreeSet<>())));
        var failover = one.view().publication();
        one.repair(A);
        one.run(Duration.ofSeconds(40));

        assertThat(one.view().publication()).isEqualTo(failover);
        assertThat(one.published().of(A)).isZero();
        assertThat(one.view().targetStates().of(RegionId.DEFAULT, A).state()).isInstanceOf(TargetState.Out.class);
    }

    @Test
    void foreign_records_are_not_overwritten() {
        World world = new World();
        world.provider.putForeign(WWW, "CNAME elsewhere.example.net.");
        world.run(Duration.ofSeconds(20));
        assertThat(world.writes()).isZero();
        assertThat(world.eventTypes()).contains(Event.Type.FOREIGN_RECORDS);
    }

    @Test
    void an_adopted_name_is_in_sync_one_round_later() {
        World world = new World();
        world.provider.putForeign(WWW, "CNAME elsewhere.example.net.");
        world.run(Duration.ofSeconds(20));
        RecordSet wanted =
                world.view().publication().orElseThrow().recordSet(world.view().spec(), World.OWNER);
        Proposal.Write adoption = (Proposal.Write)
                world.provider.adoption(wanted, world.provider.look(WWW)).orElseThrow();
        world.provider.apply(adoption.change(), Priority.ORDINARY, Duration.ofSeconds(1));

        world.loop().recordsChanged(WWW);
        world.loop().runOnce(world.now, List.of());

        assertThat(world.view().syncStatuses().get(World.DNS).state()).isEqualTo(SyncStatus.State.IN_SYNC);
    }

    @Test
    void a_write_without_an_answer_counts_only_after_a_read_confirms_it() {
        World world = new World();
        world.provider.fail(new FakeDnsProvider.Fault.InDoubtLost());
        world.run(Duration.ofSeconds(10));
        assertThat(world.eventTypes()).contains(Event.Type.WRITE_IN_DOUBT, Event.Type.WRITE_FAILED);
        assertThat(world.published().of(A)).isEqualTo(5_000);
    }
}
