package dev.trimtab.controller.http;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.control.World;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.whatif.DryRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class InterventionPlanTest {
    private final World world = new World().run(Duration.ofSeconds(10));

    @Test
    void a_held_pin_does_not_refuse_a_drain_that_moves_no_users_of_its_name() {
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.interventions()
                .put(new Intervention.Pin(
                        "p1", WWW, Optional.empty(), Shares.inProportion(Map.of(B, 1L, ORIGIN, 9L)), claim()));
        world.run(Duration.ofSeconds(5));
        assertThat(world.view().decision().holds()).isTrue();

        InterventionPlan plan = drain(A);

        assertThat(plan.answer().allowed()).isTrue();
        plan.requireAllowed();
    }

    @Test
    void a_drain_of_the_last_working_edge_is_refused() {
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));

        InterventionPlan plan = drain(B);

        assertThat(plan.answer().allowed()).isFalse();
        assertThatThrownBy(plan::requireAllowed).hasMessageContaining("live-edge");
    }

    @Test
    void a_failover_that_waits_for_approval_hides_no_refusal() {
        world.configure(Automation.RECOMMEND);
        assertOnlyMovesOffTheFailedEdgeAreAllowed();
    }

    @Test
    void a_frozen_failover_hides_no_refusal() {
        world.interventions()
                .put(new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim()));
        assertOnlyMovesOffTheFailedEdgeAreAllowed();
    }

    private void assertOnlyMovesOffTheFailedEdgeAreAllowed() {
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        assertThat(world.view().decision().failingWithUsers()).containsExactly(A);

        assertThatThrownBy(pin(A)::requireAllowed).hasMessageContaining("live-edge");
        assertThatThrownBy(drain(B)::requireAllowed).hasMessageContaining("live-edge");
        assertThat(pin(B).answer().allowed()).isTrue();
        assertThat(drain(A).answer().allowed()).isTrue();
    }

    @Test
    void the_edge_that_a_waiting_failover_needs_cannot_be_drained_although_it_has_no_users() {
        world.configure(Automation.RECOMMEND);
        world.interventions()
                .put(new Intervention.Drain(
                        "d0",
                        B,
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new Intervention.Claim(
                                "operator", "maintenance", world.now, world.now.plusSeconds(5), new TreeSet<>())));
        world.run(Duration.ofSeconds(10));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));

        assertThatThrownBy(drain(B)::requireAllowed).hasMessageContaining("is the last one");
    }

    private InterventionPlan pin(CdnId cdn) {
        return plan(new Intervention.Pin("p1", WWW, Optional.empty(), Shares.inProportion(Map.of(cdn, 1L)), claim()));
    }

    private InterventionPlan drain(CdnId cdn) {
        return plan(new Intervention.Drain("d1", cdn, new TreeSet<>(), new TreeSet<>(), claim()));
    }

    private InterventionPlan plan(Intervention added) {
        List<Intervention> all = new ArrayList<>(world.interventions().get());
        all.add(added);
        Optional<RoundView> round = world.loop().view();
        return new InterventionPlan(
                added,
                round.orElseThrow(),
                DryRun.decideCommand(added, round, all, world.now),
                new TreeMap<>(),
                new TreeMap<>());
    }

    private Intervention.Claim claim() {
        return new Intervention.Claim(
                "operator", "maintenance", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
    }
}
