package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.NameSpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.sync.Synchronizer;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.fake.FakeDnsProvider.Condition;
import dev.trimtab.fake.FakeDnsProvider.Fault;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A plan that the provider has refused is tried again while its reason lasts. */
class UndeliveredPlanTest {
    private static final SteeredName API = SteeredName.of("api.steer.example.com");
    private static final CdnId SORRY = new CdnId("sorry");
    private static final CdnId C = new CdnId("edge-c");
    private static final List<CdnId> PROBED = List.of(A, B, ORIGIN);

    private final World world = new World().run(Duration.ofSeconds(10));

    @Test
    void a_partial_move_does_not_wait_for_its_next_step_because_one_write_failed() {
        configure(UnaryOperator.identity());
        world.provider.fail(new Fault.NotSent());

        world.with(Specs.edge(A).endsOn(world.now.atZone(ZoneOffset.UTC).toLocalDate()));
        world.run(Duration.ofSeconds(10));

        assertThat(world.published().of(A)).isEqualTo(4_000);
    }

    @Test
    void the_way_to_a_sorry_page_and_back_takes_two_plans_however_often_writes_fail() {
        world.with(Specs.cdn(SORRY, CdnKind.STATIC));
        configure(name -> name.target(SORRY, 0));
        PROBED.forEach(cdn -> world.fail(cdn, FailureClass.STATUS));
        world.run(Duration.ofSeconds(110));

        refusesWrites();
        assertThat(world.published().of(SORRY)).isEqualTo(Shares.WHOLE);
        PROBED.forEach(world::repair);
        refusesWrites();

        assertThat(world.published().of(SORRY)).isZero();
        assertThat(world.provider.generations())
                .extracting(Generation::sequence)
                .startsWith(1L, 2L, 3L);
    }

    @Test
    void a_pin_to_a_failing_cdn_takes_one_plan_however_often_writes_fail() {
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        long plans = plans();
        world.interventions()
                .put(new Intervention.Pin(
                        "p1", WWW, Optional.empty(), Shares.inProportion(Map.of(A, 1L, B, 1L)), claim()));

        refusesWrites();

        assertThat(world.published().of(A)).isEqualTo(5_000);
        assertThat(plans()).isEqualTo(plans + 1);
    }

    @Test
    void a_refused_failover_moves_fewer_users_when_the_demand_has_risen_meanwhile() {
        world.with(Specs.edge(B).maxShareBp(6_000));
        world.signals = new LoadSignals(0.5, new TreeMap<>());
        world.provider.condition(Condition.READ_ONLY);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        assertThat(accepted().of(B)).isEqualTo(Shares.WHOLE);

        world.signals = LoadSignals.NONE;
        refusesWrites();

        assertThat(world.provider.applied())
                .extracting(set -> set.shares().of(B))
                .containsOnly(5_000, 6_000);
    }

    @Test
    void a_withdrawal_restores_the_planned_shares_not_the_rounded_ones() {
        World rounding = new World(new Capabilities(
                        Capabilities.Weights.APPROXIMATE, 255, Capabilities.CompareAndSet.VALUE, false, true))
                .run(Duration.ofSeconds(10));
        assertThat(rounding.published().of(A)).isNotEqualTo(5_000);
        rounding.provider.condition(Condition.READ_ONLY);
        rounding.fail(A, FailureClass.STATUS);
        rounding.run(Duration.ofSeconds(5));

        rounding.repair(A);
        rounding.run(Duration.ofSeconds(20));

        assertThat(rounding.stored
                        .get(WWW)
                        .publication()
                        .orElseThrow()
                        .plan()
                        .in(RegionId.DEFAULT)
                        .of(A))
                .isEqualTo(5_000);
    }

    @Test
    void a_pin_above_a_capacity_takes_one_plan_however_often_writes_fail() {
        world.with(Specs.edge(B).maxShareBp(6_000));
        long plans = plans();
        world.interventions()
                .put(new Intervention.Pin("p1", WWW, Optional.empty(), Shares.inProportion(Map.of(B, 1L)), claim()));

        refusesWrites();

        assertThat(world.published().of(B)).isEqualTo(Shares.WHOLE);
        assertThat(plans()).isEqualTo(plans + 1);
    }

    @Test
    void a_failover_that_is_withdrawn_does_not_count_for_the_changes_of_the_hour() {
        List<Instant> changes = world.stored.get(WWW).changes();
        world.provider.condition(Condition.READ_ONLY);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        assertThat(world.stored.get(WWW).changes()).hasSize(changes.size() + 1);

        world.repair(A);
        world.run(Duration.ofSeconds(10));

        assertThat(world.stored.get(WWW).changes()).isEqualTo(changes);
    }

    @Test
    void a_drain_that_has_ended_is_not_written_late_because_another_one_lasts() {
        world.interventions().put(new Intervention.Drain("d1", ORIGIN, new TreeSet<>(), new TreeSet<>(), claim()));
        world.provider.condition(Condition.READ_ONLY);
        world.interventions().put(new Intervention.Drain("d2", A, new TreeSet<>(), new TreeSet<>(), claim()));
        world.run(Duration.ofSeconds(5));
        world.interventions().end("d2", world.now);

        refusesWrites();

        assertThat(world.provider.applied())
                .allSatisfy(set -> assertThat(set.shares().of(A)).isEqualTo(5_000));
    }

    @Test
    void a_pin_is_not_written_late_when_its_cdn_has_died_meanwhile() {
        world.provider.condition(Condition.READ_ONLY);
        world.interventions()
                .put(new Intervention.Pin("p1", WWW, Optional.empty(), Shares.inProportion(Map.of(A, 1L)), claim()));
        world.run(Duration.ofSeconds(5));
        world.fail(A, FailureClass.STATUS);

        refusesWrites();

        assertThat(world.provider.applied())
                .allSatisfy(set -> assertThat(set.shares().of(B)).isPositive());
        assertThat(world.published().of(B)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void a_split_pin_waits_while_a_cdn_that_it_gives_more_users_has_died_meanwhile() {
        world.provider.condition(Condition.READ_ONLY);
        world.interventions()
                .put(new Intervention.Pin(
                        "p1", WWW, Optional.empty(), Shares.inProportion(Map.of(A, 7L, B, 3L)), claim()));
        world.run(Duration.ofSeconds(5));
        world.fail(A, FailureClass.STATUS);

        refusesWrites();

        assertThat(world.provider.applied())
                .extracting(set -> set.shares().of(A))
                .containsExactly(5_000, 0);
        assertThat(world.view().decision().because()).contains("edge-a", "after the pin", "70 %");
        assertThat(world.view().decision().heldBy().orElseThrow().lifts())
                .isEqualTo("the recovery of edge-a, or a new pin");
        world.repair(A);
        world.run(Duration.ofSeconds(15));
        assertThat(world.published().of(A)).isEqualTo(7_000);
    }

    @Test
    void no_step_of_a_return_is_accepted_on_top_of_a_refused_failover() {
        withThirdEdge();
        configure(name ->
                name.target(C, 100).failback(Duration.ofSeconds(10), Duration.ofMinutes(2), Duration.ofSeconds(10)));
        world.fail(C, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.repair(C);
        world.provider.condition(Condition.READ_ONLY);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(90));
        assertThat(world.view().decision().move()).isEqualTo(Move.RETURN);
        assertThat(world.view().decision().heldBy().orElseThrow().rule()).isEqualTo("accepted-by");
        world.repair(A);

        refusesWrites();

        assertThat(world.provider.applied())
                .allSatisfy(set -> assertThat(set.shares().of(A)).isGreaterThanOrEqualTo(2_500));
    }

    @Test
    void a_failover_whose_cdn_has_recovered_is_not_written_with_the_removal_of_another() {
        withThirdEdge();
        world.provider.condition(Condition.READ_ONLY);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        configure(UnaryOperator.identity());
        world.run(Duration.ofSeconds(5));
        assertThat(accepted().of(B)).isEqualTo(Shares.WHOLE);
        world.repair(A);

        refusesWrites();

        assertThat(world.published().of(C)).isZero();
        assertThat(world.published().of(A)).isGreaterThanOrEqualTo(2_500);
    }

    @Test
    void users_stay_on_a_sorry_page_when_the_origin_has_died_again() {
        world.with(Specs.cdn(SORRY, CdnKind.STATIC));
        configure(name -> name.target(SORRY, 0));
        PROBED.forEach(cdn -> world.fail(cdn, FailureClass.STATUS));
        world.run(Duration.ofSeconds(150));
        int writes = world.writes();
        world.provider.condition(Condition.READ_ONLY);
        PROBED.forEach(world::repair);
        world.run(Duration.ofSeconds(30));
        assertThat(accepted().of(SORRY)).isZero();
        PROBED.forEach(cdn -> world.fail(cdn, FailureClass.STATUS));

        refusesWrites();

        assertThat(world.provider.applied().subList(writes - 1, world.writes()))
                .allSatisfy(set -> assertThat(set.shares().of(SORRY)).isEqualTo(Shares.WHOLE));
    }

    @Test
    void a_failover_whose_cdn_has_recovered_is_not_written_with_a_partial_move() {
        withThirdEdge();
        world.provider.condition(Condition.READ_ONLY);
        world.with(Specs.edge(A).endsOn(world.now.atZone(ZoneOffset.UTC).toLocalDate()));
        world.run(Duration.ofSeconds(5));
        world.fail(C, FailureClass.STATUS);
        world.run(Duration.ofSeconds(20));
        assertThat(accepted().of(C)).isZero();
        world.repair(C);

        refusesWrites();

        assertThat(world.published().of(C)).isGreaterThanOrEqualTo(5_000);
    }

    @Test
    void of_two_refused_drains_only_the_one_that_lasts_is_written() {
        withThirdEdge();
        world.provider.condition(Condition.READ_ONLY);
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim()));
        world.interventions().put(new Intervention.Drain("d2", C, new TreeSet<>(), new TreeSet<>(), claim()));
        world.run(Duration.ofSeconds(5));
        assertThat(accepted().of(B)).isEqualTo(Shares.WHOLE);
        int writes = world.writes();
        world.interventions().end("d2", world.now);

        refusesWrites();

        assertThat(world.published().of(A)).isZero();
        assertThat(world.provider.applied().subList(writes, world.writes()))
                .allSatisfy(set -> assertThat(set.shares().of(C)).isGreaterThanOrEqualTo(5_000));
    }

    @Test
    void after_a_restart_a_refused_failover_is_not_written_when_its_cdn_has_recovered() {
        refusedFailover();
        world.repair(A);

        world.restart();
        refusesWrites();

        assertThat(sharesOfA()).containsOnly(5_000);
    }

    @Test
    void after_a_restart_a_refused_failover_is_not_written_when_its_destination_has_died() {
        refusedFailover();
        world.repair(A);
        world.fail(B, FailureClass.STATUS);
        world.provider.condition(Condition.WELL);

        world.restart();
        world.run(Duration.ofSeconds(30));

        assertThat(sharesOfA()).doesNotContain(0);
        assertThat(world.published().of(B)).isZero();
    }

    @Test
    void after_a_restart_a_refused_failover_is_written_while_its_cdn_fails() {
        refusedFailover();
        world.provider.condition(Condition.WELL);

        world.restart();
        world.run(Duration.ofSeconds(5));

        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void a_failover_without_an_answer_that_has_arrived_keeps_its_hold_down() {
        failoverWithoutAnswer(new Fault.InDoubtApplied());

        assertThat(sharesOfA()).containsExactly(5_000, 0);
    }

    @Test
    void a_failover_without_an_answer_that_was_lost_is_not_written_when_its_cdn_has_recovered() {
        failoverWithoutAnswer(new Fault.InDoubtLost());

        assertThat(sharesOfA()).containsOnly(5_000);
    }

    @Test
    void a_new_leader_that_cannot_read_the_provider_does_not_undo_a_failover() {
        configure(UnaryOperator.identity());
        world.besideOnOneDisk().run(Duration.ofSeconds(10));
        // Only the leader runs, until it has written the failover.
        world.running((loop, interventions, events) ->
                loop.equals(world.loop()) ? at -> loop.runOnce(at, List.of()) : now -> {});
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.provider.condition(Condition.UNREACHABLE);
        world.running((loop, interventions, events) -> at -> loop.runOnce(at, List.of()))
                .run(Duration.ofSeconds(5));

        world.leadership.lose();
        world.otherLeadership.lead(2);
        recoversBeforeTheProvider();

        assertThat(sharesOfA()).containsExactly(5_000, 0);
    }

    @Test
    void a_new_leader_does_not_undo_a_failover_that_was_written_after_its_last_read() {
        configure(UnaryOperator.identity());
        followerReadsBeforeTheFailoverIsWritten().run();

        followerLeadsAfterTheRecovery();
        world.run(Duration.ofMinutes(1));

        assertThat(sharesOfA()).containsExactly(5_000, 0);
    }

    @Test
    void a_new_leader_does_not_write_a_waiting_failover_whose_cdn_has_recovered() {
        configure(UnaryOperator.identity());
        followerReadsBeforeTheFailoverIsWritten();

        followerLeadsAfterTheRecovery();
        world.run(Duration.ofMinutes(1));

        assertThat(sharesOfA()).containsOnly(5_000);
    }

    @Test
    void a_new_leader_writes_a_waiting_failover_while_its_cdn_fails() {
        configure(UnaryOperator.identity());
        followerReadsBeforeTheFailoverIsWritten();

        world.leadership.lose();
        world.otherLeadership.lead(2);
        world.run(Duration.ofSeconds(2));

        assertThat(sharesOfA()).containsExactly(5_000, 0);
    }

    @Test
    void a_new_leader_plans_its_own_failover_on_top_of_one_that_was_written_after_its_last_read() {
        withThirdEdge();
        followerReadsBeforeTheFailoverIsWritten().run();

        world.fail(C, FailureClass.STATUS);
        followerLeadsAfterTheRecovery();
        world.run(Duration.ofSeconds(2));

        assertThat(world.published().of(B)).isEqualTo(Shares.WHOLE);
    }

    /** Returns the leader's sync, which has not begun. */
    private Runnable followerReadsBeforeTheFailoverIsWritten() {
        world.besideOnOneDisk().run(Duration.ofSeconds(10));
        world.running((loop, interventions, events) -> at -> {
            world.trouble.providerIsSlow = loop.equals(world.loop());
            loop.runOnce(at, List.of());
        });
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(2));
        assertThat(world.otherView().syncStatuses().get(World.DNS).state()).isEqualTo(SyncStatus.State.OUT_OF_SYNC);
        return world.trouble.waiting.getFirst();
    }

    private void followerLeadsAfterTheRecovery() {
        world.leadership.lose();
        world.repair(A);
        world.run(Duration.ofSeconds(5));
        world.otherLeadership.lead(2);
    }

    @Test
    void a_provider_with_foreign_records_does_not_keep_an_outdated_failover() {
        FakeDnsProvider ours = new FakeDnsProvider(World.DNS, FakeDnsProvider.EXACT);
        FakeDnsProvider other = new FakeDnsProvider(new ProviderId("other"), FakeDnsProvider.EXACT);
        other.putForeign(WWW, "CNAME elsewhere.example.net");

        failsWhileWritesAreRefused(at(ours, other), ours);

        assertThat(ours.applied()).extracting(set -> set.shares().of(A)).containsOnly(5_000);
    }

    @Test
    void a_provider_that_is_unreachable_since_a_restart_does_not_keep_an_outdated_failover() {
        FakeDnsProvider ours = new FakeDnsProvider(World.DNS, FakeDnsProvider.EXACT);
        FakeDnsProvider other = new FakeDnsProvider(new ProviderId("other"), FakeDnsProvider.EXACT);
        World two = at(ours, other);
        other.condition(Condition.UNREACHABLE);
        two.restart();
        two.run(Duration.ofSeconds(30));

        failsWhileWritesAreRefused(two, ours);

        assertThat(ours.applied()).extracting(set -> set.shares().of(A)).containsOnly(5_000);
    }

    @Test
    void a_withdrawal_does_not_undo_a_plan_that_only_an_unreachable_provider_holds() {
        FakeDnsProvider behind = new FakeDnsProvider(World.DNS, FakeDnsProvider.EXACT);
        FakeDnsProvider other = new FakeDnsProvider(new ProviderId("other"), FakeDnsProvider.EXACT);
        World two = at(behind, other)
                .withNames(name -> name.failback(Duration.ofHours(1), Duration.ofHours(1), Duration.ofMinutes(5)));
        behind.condition(Condition.READ_ONLY);
        two.fail(A, FailureClass.STATUS);
        two.run(Duration.ofSeconds(10));
        two.repair(A);
        other.condition(Condition.UNREACHABLE);
        two.restart();
        two.run(Duration.ofMinutes(2));

        other.condition(Condition.WELL);
        behind.condition(Condition.WELL);
        two.run(Duration.ofMinutes(1));

        assertThat(other.applied().getLast().shares().of(A)).isZero();
    }

    private static World at(FakeDnsProvider one, FakeDnsProvider other) {
        return new World(new TreeMap<>(Map.of(one.id(), one, other.id(), other)), (server, name, type, timeout) -> {
                    throw new IllegalStateException("the fakes have no servers");
                })
                .run(Duration.ofSeconds(10));
    }

    private static void failsWhileWritesAreRefused(World two, FakeDnsProvider refusing) {
        refusing.condition(Condition.READ_ONLY);
        two.fail(A, FailureClass.STATUS);
        two.run(Duration.ofSeconds(5));

        two.repair(A);
        two.run(Duration.ofSeconds(10));
        refusing.condition(Condition.WELL);
        two.run(Duration.ofSeconds(35));
    }

    @Test
    void a_plan_does_not_carry_a_refused_drain_that_ends_in_the_same_round() {
        withThirdEdge();
        world.provider.condition(Condition.READ_ONLY);
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim()));
        world.run(Duration.ofSeconds(5));
        int writes = world.writes();

        world.provider.condition(Condition.WELL);
        world.interventions().end("d1", world.now);
        world.interventions().put(new Intervention.Drain("d2", C, new TreeSet<>(), new TreeSet<>(), claim()));
        world.run(Duration.ofSeconds(5));

        assertThat(world.published().of(C)).isZero();
        assertThat(sharesOfA().subList(writes, world.writes())).allMatch(share -> share >= 2_500);
    }

    @Test
    void a_small_failover_does_not_wait_because_a_plan_was_withdrawn() {
        world.with(Specs.edge(B).maxShareBp(6_000)).with(Specs.origin(ORIGIN).maxShareBp(500));
        configure(UnaryOperator.identity());
        world.provider.condition(Condition.READ_ONLY);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        assertThat(accepted().of(A)).isLessThan(5_000);
        world.repair(A);
        world.run(Duration.ofSeconds(10));
        assertThat(accepted().of(A)).isEqualTo(5_000);
        world.provider.condition(Condition.WELL);

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        assertThat(world.published().of(B)).isEqualTo(6_000);
    }

    @Test
    void a_refused_return_is_not_written_when_the_reports_no_longer_cover_its_cdn() {
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.provider.condition(Condition.READ_ONLY);
        world.repair(A);
        world.run(Duration.ofSeconds(20));
        assertThat(accepted().of(A)).isPositive();

        world.truth.remove(A);
        refusesWrites();

        assertThat(world.view().verdicts().get(RegionId.DEFAULT).get(A).state()).isEqualTo(Verdict.State.UNKNOWN);
        assertThat(world.published().of(A)).isZero();
        world.repair(A);
        world.run(Duration.ofMinutes(2));
        assertThat(world.published().of(A)).isEqualTo(5_000);
    }

    @Test
    void a_failover_is_not_withdrawn_while_its_retry_is_under_way() {
        world.fail(A, FailureClass.STATUS);
        Runnable retry = nextRetry();
        // The provider has the records, and the sync has not ended.
        world.trouble.after(Event.Type.WRITE_ACCEPTED, () -> {
            world.trouble.after(Event.Type.WRITE_ACCEPTED, () -> {});
            world.repair(A);
            world.run(Duration.ofSeconds(10));
        });

        finish(retry);

        assertThat(sharesOfA()).containsExactly(5_000, 0);
    }

    @Test
    void a_retry_that_has_not_begun_does_not_write_a_withdrawn_drain() {
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim()));
        Runnable retry = nextRetry();
        world.interventions().end("d1", world.now);
        world.run(Duration.ofSeconds(1));

        finish(retry);

        assertThat(sharesOfA()).containsOnly(5_000);
    }

    @Test
    void a_retry_does_not_write_a_drain_that_has_ended_during_its_read() {
        drainA();
        Runnable retry = nextRetry();
        world.provider.duringNextRead(() -> {
            world.interventions().end("d1", world.now);
            world.run(Duration.ofSeconds(1));
        });

        finish(retry);

        assertThat(sharesOfA()).containsOnly(5_000);
    }

    @Test
    void rounds_during_its_read_do_not_stop_the_retry_of_a_failover() {
        world.fail(A, FailureClass.STATUS);
        Runnable retry = nextRetry();
        world.provider.duringNextRead(() -> world.run(Duration.ofSeconds(1)));

        retry.run();

        assertThat(sharesOfA()).containsExactly(5_000, 0);
    }

    @Test
    void a_provider_does_not_write_an_outdated_failover_while_the_read_of_another_hangs() {
        FakeDnsProvider hanging = new FakeDnsProvider(World.DNS, FakeDnsProvider.EXACT);
        FakeDnsProvider other = new FakeDnsProvider(new ProviderId("other"), FakeDnsProvider.EXACT);
        World two = new World(
                new TreeMap<>(Map.of(hanging.id(), hanging, other.id(), other)), (server, name, type, timeout) -> {
                    throw new IllegalStateException("the fakes have no servers");
                });
        two.run(Duration.ofSeconds(10));
        hanging.refuse(WWW, "busy");
        other.refuse(WWW, "busy");
        two.fail(A, FailureClass.STATUS);
        two.run(Duration.ofSeconds(5));
        two.trouble.quick.add(other.id());
        two.trouble.providerIsSlow = true;
        two.run(Duration.ofSeconds(5));
        hanging.duringNextRead(() -> {
            two.repair(A);
            two.run(Duration.ofSeconds(5));
            other.refuse(WWW, "");
            two.run(Duration.ofSeconds(20));
        });

        two.trouble.waiting.getFirst().run();

        assertThat(other.applied()).extracting(set -> set.shares().of(A)).containsExactly(5_000, 5_000);
    }

    @Test
    void a_step_of_a_return_is_not_written_when_its_cdn_was_drained_during_the_read() {
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.repair(A);
        world.trouble.providerIsSlow = true;
        for (int second = 0; second < 20 && world.trouble.waiting.isEmpty(); second++) {
            world.run(Duration.ofSeconds(1));
        }
        assertThat(accepted().of(A)).isPositive();
        world.provider.duringNextRead(() -> {
            drainA();
            world.run(Duration.ofSeconds(1));
        });

        finish(world.trouble.waiting.getFirst());

        assertThat(sharesOfA().stream().skip(1)).containsOnly(0);
    }

    @Test
    void a_retry_writes_nothing_when_the_mode_has_become_observe_during_its_read() {
        world.fail(A, FailureClass.STATUS);
        Runnable retry = nextRetry();
        world.provider.duringNextRead(() -> {
            configure(name -> name.automation(Automation.OBSERVE));
            world.run(Duration.ofSeconds(1));
        });

        finish(retry);

        assertThat(sharesOfA()).containsExactly(5_000);
    }

    @Test
    void a_retry_writes_nothing_when_its_name_was_removed_during_its_read() {
        world.fail(A, FailureClass.STATUS);
        Runnable retry = nextRetry();
        world.provider.duringNextRead(() -> {
            world.configure(new TreeMap<>());
            world.run(Duration.ofSeconds(1));
        });

        finish(retry);

        assertThat(sharesOfA()).containsExactly(5_000);
    }

    @Test
    void a_retry_that_begins_in_the_round_of_the_withdrawal_writes_nothing() {
        drainA();

        drainEndsAndTheFirstDecisionStarts(nextRetry());

        assertThat(sharesOfA()).containsOnly(5_000);
    }

    @Test
    void a_drain_that_is_written_while_the_loop_plans_is_not_withdrawn() {
        // The loop plans for both names. Then it decides for this one, and last for WWW.
        NameSpec first = Specs.from(world.view().spec()).name(API).build();
        world.configure(new TreeMap<>(Map.of(API, first, WWW, world.view().spec())));
        world.run(Duration.ofSeconds(10));
        drainA();

        drainEndsAndTheFirstDecisionStarts(parkedRetry());

        assertThat(sharesOfA()).as("users return in steps").startsWith(5_000, 0, 100);
    }

    private void drainEndsAndTheFirstDecisionStarts(Runnable retry) {
        Runnable once = () -> {
            if (world.trouble.providerIsSlow) {
                world.trouble.providerIsSlow = false;
                retry.run();
            }
        };
        world.trouble.after(Event.Type.DECISION_MADE, once);
        world.trouble.after(Event.Type.DECISION_RECORDED, once);
        world.interventions().end("d1", world.now);
        world.run(Duration.ofMinutes(1));
    }

    private void drainA() {
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim()));
    }

    @Test
    void after_a_restart_a_cdn_with_a_new_address_keeps_its_users() {
        withThirdEdge();
        world.provider.condition(Condition.READ_ONLY);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.repair(A);

        newAddress(B);
        world.restart();
        refusesWrites();

        assertThat(world.published().bp()).isEqualTo(Map.of(A, 2_500, B, 2_500, C, 5_000));
    }

    @Test
    void after_a_restart_users_leave_a_failing_cdn_with_a_new_address_although_returns_are_frozen() {
        refusedFailover();
        world.interventions()
                .put(new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.RETURNS, claim()));

        newAddress(A);
        world.restart();
        refusesWrites();

        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void after_a_restart_a_cdn_in_its_hold_down_does_not_inherit_the_users_of_a_removed_one() {
        withThirdEdge();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.repair(A);
        world.provider.condition(Condition.READ_ONLY);
        configure(UnaryOperator.identity());
        world.run(Duration.ofSeconds(5));
        assertThat(accepted().of(C)).isZero();

        world.restart();
        refusesWrites();

        assertThat(world.published().of(B)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void after_a_restart_a_new_cdn_does_not_inherit_the_users_of_a_removed_one() {
        CdnId added = new CdnId("edge-d");
        withThirdEdge();
        world.provider.condition(Condition.READ_ONLY);
        world.with(Specs.edge(added));
        configure(name -> name.target(added, 100));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        assertThat(accepted().of(C)).isZero();

        world.restart();
        refusesWrites();

        assertThat(world.published().of(A)).isZero();
        assertThat(world.published().of(added)).as("without a probe").isZero();
    }

    private void newAddress(CdnId cdn) {
        Answer other = new Answer.Cname(new HostName(cdn + ".example.org"));
        List<TargetSpec> targets = world.view().spec().targets().stream()
                .map(old -> old.cdn().equals(cdn) ? new TargetSpec(cdn, other, old.weights(), "") : old)
                .toList();
        configure(name -> name.targets(targets));
    }

    @Test
    void a_failover_that_the_provider_cannot_hold_is_not_processed_in_every_round() {
        world.provider.obstruct("the type has changed");
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(40));
        Set<Instant> processed = new TreeSet<>();
        world.running((loop, interventions, events) -> at -> {
            loop.runOnce(at, List.of());
            processed.add(world.view().decision().at());
        });

        world.run(Duration.ofSeconds(60));

        assertThat(processed.size()).as("of 240 rounds").isLessThan(80);
        assertThat(world.view().publication().orElseThrow().generation().sequence())
                .isEqualTo(2);
        world.provider.obstruct("");
        world.run(Duration.ofSeconds(31));
        assertThat(world.published().of(A)).isZero();
    }

    @Test
    void a_refused_rebalancing_is_not_written_when_the_reports_no_longer_cover_its_cdn() {
        world.provider.condition(Condition.READ_ONLY);
        configure(name -> name.targets(List.of()).target(A, 80).target(B, 20).target(ORIGIN, 0));
        world.run(Duration.ofSeconds(5));
        assertThat(accepted().of(A)).isEqualTo(8_000);

        world.truth.remove(A);
        refusesWrites();

        assertThat(sharesOfA()).containsOnly(5_000);
        world.repair(A);
        world.run(Duration.ofSeconds(40));
        assertThat(world.published().of(A)).isEqualTo(8_000);
    }

    @Test
    void a_refused_failover_is_not_written_when_the_reports_no_longer_cover_its_destination() {
        refusedFailover();

        world.truth.remove(B);
        refusesWrites();

        assertThat(world.provider.applied())
                .extracting(set -> set.shares().of(B))
                .containsOnly(5_000);
    }

    @Test
    void a_drain_to_a_cdn_that_failed_already_takes_one_plan_however_often_writes_fail() {
        PROBED.forEach(cdn -> world.fail(cdn, FailureClass.STATUS));
        world.run(Duration.ofSeconds(10));
        long plans = plans();
        Intervention.Claim anyway = new Intervention.Claim(
                "operator",
                "maintenance",
                world.now,
                world.now.plus(Duration.ofHours(1)),
                new TreeSet<>(List.of("all-targets-red")));

        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), anyway));
        refusesWrites();

        assertThat(world.published().of(B)).isEqualTo(Shares.WHOLE);
        assertThat(plans()).isEqualTo(plans + 1);
    }

    @Test
    void a_plan_on_top_of_a_lost_one_gives_no_more_users_to_a_cdn_that_has_died_between_them() {
        List<Instant> changes = world.stored.get(WWW).changes();
        world.provider.fail(new Fault.InDoubtLost());
        world.trouble.after(Event.Type.WRITE_IN_DOUBT, () -> world.provider.condition(Condition.UNREACHABLE));
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim()));
        world.run(Duration.ofSeconds(5));
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        assertThat(accepted().of(B)).isEqualTo(8_200);

        world.provider.condition(Condition.WELL);
        world.run(Duration.ofSeconds(35));

        assertThat(world.provider.applied())
                .extracting(set -> set.shares().of(B))
                .containsExactly(5_000, 3_200);
        assertThat(world.stored.get(WWW).changes()).hasSize(changes.size() + 1);
    }

    @Test
    void after_a_restart_a_plan_on_top_of_a_lost_one_gives_no_more_users_to_a_cdn_that_has_died_between_them() {
        world.provider.refuse(WWW, "busy");
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim()));
        world.run(Duration.ofSeconds(2));
        world.restart();
        world.run(Duration.ofSeconds(2));
        world.provider.refuse(WWW, "");
        world.provider.fail(new Fault.InDoubtLost());
        world.trouble.after(Event.Type.WRITE_IN_DOUBT, () -> world.provider.condition(Condition.UNREACHABLE));
        world.run(Duration.ofSeconds(10));
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        assertThat(accepted().of(B)).isEqualTo(8_200);

        world.provider.condition(Condition.WELL);
        world.run(Duration.ofSeconds(35));

        assertThat(world.provider.applied())
                .extracting(set -> set.shares().of(B))
                .containsExactly(5_000, 3_200);
    }

    @Test
    void a_failover_for_which_the_origin_makes_room_takes_one_plan_however_often_writes_fail() {
        configure(name -> name.targets(List.of()).target(A, 50).target(B, 40).target(ORIGIN, 10));
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(ORIGIN)).isEqualTo(1_000);
        world.signals = new LoadSignals(1, new TreeMap<>(Map.of(A, 1.0, B, 0.85)));
        long plans = plans();

        world.fail(A, FailureClass.STATUS);
        refusesWrites();

        assertThat(world.published().of(A)).isZero();
        assertThat(world.published().of(ORIGIN)).isLessThan(900);
        assertThat(plans()).isEqualTo(plans + 1);
    }

    @Test
    void after_a_restart_a_refused_failover_is_not_written_with_the_removal_of_another_cdn() {
        withThirdEdge();
        world.provider.condition(Condition.READ_ONLY);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        configure(UnaryOperator.identity());
        world.run(Duration.ofSeconds(5));

        world.repair(A);
        world.restart();
        refusesWrites();

        assertThat(world.published().of(C)).isZero();
        assertThat(world.published().of(A)).isGreaterThanOrEqualTo(2_500);
    }

    @Test
    @Tag("slow")
    void after_a_restart_users_stay_on_a_removed_cdn_when_all_others_have_died() {
        withThirdEdge();
        world.provider.condition(Condition.READ_ONLY);
        configure(UnaryOperator.identity());
        world.run(Duration.ofSeconds(5));
        assertThat(accepted().of(C)).isZero();

        PROBED.forEach(cdn -> world.fail(cdn, FailureClass.STATUS));
        world.truth.remove(ORIGIN);
        world.restart();
        refusesWrites();

        assertThat(world.published().of(C)).isEqualTo(5_000);
        assertThat(accepted().of(A) + accepted().of(B)).as("withdrawn").isEqualTo(5_000);
        PROBED.forEach(world::repair);
        world.run(Duration.ofMinutes(1));
        assertThat(world.published().of(C)).isZero();
    }

    @Test
    void lost_records_are_created_again_although_a_cdn_was_removed_and_all_others_have_died() {
        withThirdEdge();
        configure(UnaryOperator.identity());
        world.run(Duration.ofSeconds(5));
        assertThat(world.published().of(C)).isZero();
        PROBED.forEach(cdn -> world.fail(cdn, FailureClass.STATUS));
        world.truth.remove(ORIGIN);
        world.run(Duration.ofSeconds(30));

        world.provider.lose(WWW);
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        assertThat(world.provider.look(WWW).answers()).hasSize(2);
    }

    @Test
    void a_withdrawal_does_not_restore_the_shares_of_a_provider_that_is_further_behind() {
        FakeDnsProvider behind = new FakeDnsProvider(World.DNS, FakeDnsProvider.EXACT);
        FakeDnsProvider ahead = new FakeDnsProvider(new ProviderId("other"), FakeDnsProvider.EXACT);
        World two = new World(
                new TreeMap<>(Map.of(behind.id(), behind, ahead.id(), ahead)), (server, name, type, timeout) -> {
                    throw new IllegalStateException("the fakes have no servers");
                });
        two.run(Duration.ofSeconds(10));
        behind.condition(Condition.READ_ONLY);
        two.fail(A, FailureClass.STATUS);
        two.run(Duration.ofSeconds(5));
        ahead.condition(Condition.READ_ONLY);
        two.interventions()
                .put(new Intervention.Pin(
                        "p1", WWW, Optional.empty(), Shares.inProportion(Map.of(B, 9L, ORIGIN, 1L)), claim()));
        two.run(Duration.ofSeconds(5));
        two.truth.remove(A);
        two.run(Duration.ofSeconds(40));

        two.interventions().end("p1", two.now);
        two.run(Duration.ofSeconds(5));
        ahead.condition(Condition.WELL);
        two.run(Duration.ofSeconds(35));

        assertThat(ahead.applied().getLast().shares().of(B)).isEqualTo(Shares.WHOLE);
    }

    /** The provider refuses writes for a while. The next retry has its lane, but waits for the test. */
    private Runnable nextRetry() {
        configure(UnaryOperator.identity());
        return parkedRetry();
    }

    private Runnable parkedRetry() {
        world.provider.refuse(WWW, "busy");
        world.run(Duration.ofSeconds(5));
        world.provider.refuse(WWW, "");
        world.trouble.providerIsSlow = true;
        for (int second = 0; second < 10 && world.trouble.waiting.isEmpty(); second++) {
            world.run(Duration.ofSeconds(1));
        }
        return world.trouble.waiting.getFirst();
    }

    private void finish(Runnable retry) {
        retry.run();
        world.trouble.providerIsSlow = false;
        world.run(Duration.ofMinutes(1));
    }

    private void refusedFailover() {
        configure(UnaryOperator.identity());
        world.provider.condition(Condition.READ_ONLY);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        assertThat(accepted().of(A)).isZero();
    }

    /** The provider becomes unreachable during the write of a failover. */
    private void failoverWithoutAnswer(Fault fault) {
        configure(UnaryOperator.identity());
        world.provider.fail(fault);
        world.trouble.after(Event.Type.WRITE_IN_DOUBT, () -> world.provider.condition(Condition.UNREACHABLE));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        recoversBeforeTheProvider();
    }

    private void recoversBeforeTheProvider() {
        world.repair(A);
        world.run(Duration.ofSeconds(20));
        world.provider.condition(Condition.WELL);
        world.run(Duration.ofMinutes(2));
    }

    private List<Integer> sharesOfA() {
        return world.provider.applied().stream()
                .filter(set -> set.name().equals(WWW))
                .map(set -> set.shares().of(A))
                .toList();
    }

    private void withThirdEdge() {
        world.with(Specs.edge(C)).repair(C);
        world.configure(new TreeMap<>(Map.of(
                WWW,
                Specs.from(World.spec(Automation.AUTO).names().get(WWW))
                        .target(C, 100)
                        .build())));
        world.run(Duration.ofMinutes(2));
        configure(name -> name.target(C, 100));
        assertThat(world.published().of(C)).isEqualTo(5_000);
    }

    private Shares accepted() {
        return world.stored.get(WWW).publication().orElseThrow().plan().in(RegionId.DEFAULT);
    }

    private Intervention.Claim claim() {
        return new Intervention.Claim(
                "operator", "maintenance", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
    }

    private void refusesWrites() {
        world.provider.condition(Condition.READ_ONLY);
        world.run(Duration.ofSeconds(40));
        world.provider.condition(Condition.WELL);
        world.run(Duration.ofSeconds(35));
    }

    private long plans() {
        return world.generation().sequence();
    }

    /** With the usual long pauses, so that no next step follows during a test. */
    private void configure(UnaryOperator<NameSpecBuilder> change) {
        NameSpecBuilder name = Specs.from(World.spec(Automation.AUTO).names().get(WWW))
                .failback(Duration.ofMinutes(20), Duration.ofMinutes(40), Duration.ofMinutes(5));
        world.configure(new TreeMap<>(Map.of(WWW, change.apply(name).build())));
    }
}
