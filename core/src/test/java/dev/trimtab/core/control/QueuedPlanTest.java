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
import dev.trimtab.core.port.WriteLanes.Urgency;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.fake.FakeDnsProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A plan waits behind other names at its provider. Nothing has failed, and no sync has ended. */
class QueuedPlanTest {
    private static final CdnId C = new CdnId("edge-c");

    private final World world = new World().run(Duration.ofSeconds(10));

    @Test
    void a_drain_that_has_ended_is_withdrawn() {
        drainA();
        waits(10);
        world.interventions().end("d1", world.now);
        waits(1);

        assertThat(writtenShares(A)).containsOnly(5_000);
        assertThat(world.events)
                .filteredOn(event -> event.type() == Event.Type.PLAN_WITHDRAWN)
                .singleElement()
                .extracting(Event::facts)
                .isEqualTo(Map.of(
                        "generation", "1.2", "shares.default", world.published().toString()));
    }

    @Test
    void a_drain_that_lasts_is_written() {
        drainA();
        waits(70);
        assertThat(world.view().whyUnwrittenAt(world.view().syncStatuses().get(World.DNS)))
                .isEqualTo("the write waits for its turn");

        assertThat(writtenShares(A)).containsExactly(0);
        assertThat(world.eventTypes()).doesNotContain(Event.Type.PLAN_WITHDRAWN);
    }

    @Test
    void a_freeze_of_returns_stops_a_step() {
        aReturnWaits();
        world.interventions()
                .put(new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.RETURNS, world.claim()));
        waits(1);

        assertThat(writtenShares(A)).containsOnly(0);
    }

    @Test
    void a_step_that_nothing_stops_is_written_alone() {
        aReturnWaits();

        assertThat(writtenShares(A)).containsExactly(100);
        assertThat(world.eventTypes()).doesNotContain(Event.Type.PLAN_WITHDRAWN);
    }

    @Test
    void an_approved_step_needs_no_second_approval() {
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.configure(Automation.RECOMMEND);
        world.repair(A);
        world.run(Duration.ofSeconds(20));
        world.loop().approve(WWW, world.view().decision().wanted().orElseThrow().digest());
        waits(30);

        assertThat(writtenShares(A)).containsExactly(100);
    }

    @Test
    void of_two_failovers_only_the_one_whose_fault_lasts_is_written() {
        addThirdEdge(Automation.AUTO);
        world.fail(A, FailureClass.STATUS);
        waits(10);
        world.fail(B, FailureClass.STATUS);
        waits(10);
        world.repair(A);
        waits(130);

        assertThat(writtenShares(A)).isNotEmpty().allMatch(share -> share >= 2_500);
        assertThat(world.published().of(B)).isZero();
    }

    @Test
    void a_failover_is_withdrawn_when_its_destination_has_had_no_reports_for_a_minute() {
        world.fail(A, FailureClass.STATUS);
        waits(10);
        world.truth.remove(B);
        waits(100);

        assertThat(writtenShares(B)).containsOnly(5_000);
    }

    @Test
    void before_the_first_read_after_a_restart_a_failover_is_withdrawn_too() {
        failsAfterRestart();
        world.repair(A);
        waits(130);

        assertThat(writtenShares(A)).containsOnly(5_000);
    }

    @Test
    void before_the_first_read_after_a_restart_a_failover_passes_drains_and_needs_one_turn() {
        failsAfterRestart();
        world.trouble.providerIsSlow = false;
        world.run(Duration.ofMillis(250));

        assertThat(world.trouble.urgencies).contains(Urgency.OUTAGE);
        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void a_failover_passes_drains_in_its_first_three_attempts_only() {
        world.provider.refuse(WWW, "busy");
        List<Urgency> attempts = new ArrayList<>();
        world.fail(A, FailureClass.STATUS);
        world.trouble.urgencies.clear();
        for (int second = 0; second < 12; second++) {
            world.run(Duration.ofSeconds(1));
            attempts.addAll(world.trouble.urgencies);
            world.trouble.urgencies.clear();
        }

        assertThat(attempts).containsExactly(Urgency.OUTAGE, Urgency.OUTAGE, Urgency.OUTAGE, Urgency.FAILOVER);
    }

    @Test
    void a_new_leader_does_not_trust_a_read_from_before_the_last_plan_of_the_old_one() {
        world.besideOnOneDisk().run(Duration.ofSeconds(10));
        world.running((loop, interventions, events) -> at -> {
            world.trouble.providerIsSlow = !loop.equals(world.loop());
            loop.runOnce(at, List.of());
        });
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.leadership.lose();
        world.otherLeadership.lead(2);
        world.repair(A);
        world.interventions()
                .put(new Intervention.Pin(
                        "p1", WWW, Optional.empty(), Shares.inProportion(Map.of(A, 1L, B, 9L)), world.claim()));
        world.run(Duration.ofSeconds(20));
        assertThat(world.otherView().publication().orElseThrow().generation().fence())
                .isEqualTo(2);
        world.interventions().end("p1", world.now);
        world.run(Duration.ofSeconds(2));

        assertThat(world.otherView()
                        .publication()
                        .orElseThrow()
                        .plan()
                        .in(RegionId.DEFAULT)
                        .of(A))
                .as("not the 50 % of that read")
                .isLessThanOrEqualTo(1_000);
    }

    @Test
    void a_failed_first_read_does_not_put_a_failover_behind_drains() {
        failsAfterRestart();
        world.provider.condition(FakeDnsProvider.Condition.UNREACHABLE);
        world.trouble.providerIsSlow = false;
        world.run(Duration.ofMillis(250));
        world.trouble.urgencies.clear();
        waits(12);

        assertThat(world.trouble.urgencies).contains(Urgency.OUTAGE);
    }

    @Test
    void a_drain_that_comes_and_goes_does_not_cost_a_failover_its_approval() {
        drainWaitsOnApprovedFailover();
        world.interventions().end("d1", world.now);
        waits(1);

        assertThat(writtenShares(A)).containsExactly(0);
        assertThat(world.published().of(B)).isPositive();
    }

    @Test
    void an_approval_under_a_drain_does_not_apply_to_the_next_fault() {
        drainWaitsOnApprovedFailover();
        world.repair(A);
        waits(130);
        world.fail(A, FailureClass.STATUS);
        waits(10);
        world.interventions().end("d1", world.now);
        waits(1);

        assertThat(writtenShares(A)).allMatch(share -> share > 0);
        assertThat(world.view().decision().disposition()).isEqualTo(Decision.Disposition.AWAIT_APPROVAL);
    }

    private void addThirdEdge(Automation mode) {
        world.with(Specs.edge(C)).repair(C);
        world.configure(new TreeMap<>(
                Map.of(WWW, Specs.from(world.view().spec()).target(C, 100).build())));
        world.run(Duration.ofMinutes(2));
        world.configure(new TreeMap<>(
                Map.of(WWW, Specs.from(world.view().spec()).automation(mode).build())));
    }

    private void drainWaitsOnApprovedFailover() {
        addThirdEdge(Automation.RECOMMEND);
        world.fail(A, FailureClass.STATUS);
        waits(10);
        world.loop().approve(WWW, world.view().decision().wanted().orElseThrow().digest());
        waits(10);
        world.interventions().put(new Intervention.Drain("d1", B, new TreeSet<>(), new TreeSet<>(), world.claim()));
        waits(10);
    }

    private void drainA() {
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), world.claim()));
    }

    private void aReturnWaits() {
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.repair(A);
        waits(40);
    }

    private void failsAfterRestart() {
        world.restart();
        waits(5);
        world.fail(A, FailureClass.STATUS);
        waits(15);
    }

    private void waits(int seconds) {
        world.trouble.providerIsSlow = true;
        world.run(Duration.ofSeconds(seconds));
    }

    /** Ends the wait. */
    private List<Integer> writtenShares(CdnId cdn) {
        int before = world.writes();
        world.trouble.providerIsSlow = false;
        world.run(Duration.ofSeconds(2));
        return world.provider.applied().stream()
                .skip(before)
                .map(set -> set.shares().of(cdn))
                .toList();
    }
}
