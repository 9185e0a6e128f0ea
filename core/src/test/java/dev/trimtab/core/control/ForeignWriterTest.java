package dev.trimtab.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.RecordSets;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.sync.Synchronizer;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.fake.FakeDnsProvider;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Another writer changes the answers but not our mark, like a deployment tool with an old copy of the zone. */
class ForeignWriterTest {
    /** Longer than the time in which a second change counts as a repetition. */
    private static final Duration LONG =
            Duration.ofHours(1).plus(Synchronizer.REREAD_EVERY).plusSeconds(5);

    private final World world = new World();

    @BeforeEach
    void steered() {
        world.run(Duration.ofSeconds(30));
    }

    @Test
    void a_manual_change_is_reported_and_corrected() {
        int before = world.writes();

        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.DRIFT).doesNotContain(Event.Type.RIVAL_WRITER);
        assertThat(world.writes()).isEqualTo(before + 2);
        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
    }

    @Test
    void with_drift_set_to_report_a_manual_change_stays_until_the_next_plan() {
        reportOnly();
        int before = world.writes();

        overwrite();
        int then = world.writes();
        world.run(Duration.ofMinutes(5));

        assertThat(then).as("the own write of the new leader").isEqualTo(before + 1);
        assertThat(world.writes()).isEqualTo(then);
        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.DRIFT).doesNotContain(Event.Type.RIVAL_WRITER);
        assertThat(world.view().syncStatuses().get(World.DNS).trouble()).contains("publish.drift");

        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(World.A)).isZero();
        assertThat(world.view().syncStatuses().get(World.DNS).state()).isEqualTo(SyncStatus.State.IN_SYNC);
    }

    @Test
    void a_drain_whose_shares_are_planned_already_replaces_a_manual_change_without_a_quorum() {
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        world.silent.addAll(List.of("ams", "fra", "iad"));
        world.run(Duration.ofSeconds(30));
        overwrite();
        int before = world.writes();

        drain(World.A);
        world.run(Duration.ofMinutes(3));

        assertThat(world.published().of(World.A)).isZero();
        assertThat(world.writes()).isEqualTo(before + 1);
    }

    @Test
    void a_pin_of_the_planned_shares_restores_deleted_records_without_a_quorum() {
        world.silent.addAll(List.of("ams", "fra", "iad"));
        world.run(Duration.ofSeconds(30));
        Shares planned = world.published();
        world.provider.lose(World.WWW);
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        world.interventions().put(new Intervention.Pin("p1", World.WWW, Optional.empty(), planned, world.claim()));
        world.run(Duration.ofSeconds(10));

        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
    }

    @Test
    void a_drain_of_a_cdn_without_users_leaves_a_manual_change() {
        reportOnly();
        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        drain(World.ORIGIN);
        world.run(Duration.ofMinutes(2));

        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);
    }

    @Test
    void a_manual_change_some_minutes_after_such_a_drain_stays() {
        reportOnly();
        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
        drain(World.ORIGIN);
        world.run(Duration.ofMinutes(3));

        overwrite(List.of(answer(World.ORIGIN, "origin.example.net", 10_000)));
        world.run(Synchronizer.REREAD_EVERY.multipliedBy(2));

        assertThat(world.published().of(World.ORIGIN)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void a_manual_change_is_corrected_while_all_targets_fail() {
        List.of(World.A, World.B, World.ORIGIN).forEach(cdn -> world.fail(cdn, FailureClass.STATUS));
        world.run(Duration.ofSeconds(10));

        overwrite("edge-of-yesterday.example.net");
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        assertThat(world.eventTypes()).contains(Event.Type.DRIFT);
        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
    }

    @Test
    void a_manual_failover_is_corrected_only_after_the_cdn_has_recovered() {
        world.configure(Automation.RECOMMEND);
        world.fail(World.B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);
        assertThat(world.view().syncStatuses().get(World.DNS).trouble()).contains("to a failing target");

        world.repair(World.B);
        world.run(Duration.ofSeconds(30));
        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
    }

    @Test
    void a_new_leader_restores_the_plan_with_its_own_fence() {
        world.restart();
        world.run(Duration.ofSeconds(5));
        assertThat(world.generation().fence()).isEqualTo(1);

        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
        assertThat(world.generation().fence()).isEqualTo(2);
    }

    @Test
    void a_repeated_change_stays_and_is_reported_once() {
        overwriteTwice();
        int then = world.writes();
        world.run(Duration.ofMinutes(5));

        assertThat(world.writes()).as("no write against the other writer").isEqualTo(then);
        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.RIVAL_WRITER);
        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);
        assertThat(world.view().syncStatuses().get(World.DNS)).satisfies(syncStatus -> {
            assertThat(syncStatus.state()).isEqualTo(SyncStatus.State.BLOCKED);
            assertThat(syncStatus.trouble())
                    .contains("again after a correction", "trimtab release www.steer.example.com", "undo the change");
        });
    }

    @Test
    void a_repeated_change_stays_during_later_plans_but_not_during_a_pin() {
        overwriteTwice();
        world.configure(weights(30, 70));
        world.run(Duration.ofMinutes(1));
        assertThat(world.view()
                        .decision()
                        .current()
                        .orElseThrow()
                        .in(RegionId.DEFAULT)
                        .of(World.A))
                .as("the new plan")
                .isEqualTo(3_000);
        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);

        world.interventions().put(pinnedToB());
        world.run(Duration.ofSeconds(5));
        assertThat(world.provider.look(World.WWW).answers())
                .allSatisfy(held -> assertThat(held.answer().toString()).contains("edge-b"));
    }

    @Test
    void a_repeated_change_stays_until_a_person_releases_and_resumes_the_name() {
        overwriteTwice();
        int then = world.writes();
        world.run(LONG);
        assertThat(world.writes()).isEqualTo(then);
        assertThat(world.view().syncStatuses().get(World.DNS).trouble()).contains("again after a correction");

        releaseAndResume();

        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
    }

    @Test
    void a_change_that_is_repeated_after_a_leader_change_stays() {
        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
        world.restart();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        overwrite();
        world.run(Duration.ofMinutes(5));

        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);
        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.RIVAL_WRITER);
    }

    @Test
    void only_the_leader_raises_the_alarm_and_the_next_one_leaves_the_records() {
        world.besideOnOneDisk();
        overwriteTwice();
        assertThat(world.otherEvents).noneMatch(event -> event.type() == Event.Type.RIVAL_WRITER);

        world.leadership.lose();
        world.otherLeadership.lead(2);
        world.run(Duration.ofMinutes(5));

        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);
        assertThat(world.otherEvents.stream().filter(event -> event.type() == Event.Type.RIVAL_WRITER))
                .hasSize(1);
    }

    @Test
    void a_leader_that_could_not_save_continues_from_the_state_of_a_later_one() {
        world.besideOnOneDisk();
        world.diskFull = true;
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        world.leadership.lose();
        world.diskFull = false;
        world.otherLeadership.lead(2);
        world.repair(World.A);
        world.run(Duration.ofMinutes(3));
        assertThat(world.generation().fence()).isEqualTo(2);

        overwriteTwice();
        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);
        world.otherLeadership.lose();
        world.leadership.lead(3);
        world.run(Duration.ofMinutes(5));

        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);
    }

    @Test
    void a_change_that_is_repeated_while_no_controller_runs_stays() {
        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        overwrite();
        world.restart();
        world.run(Duration.ofMinutes(5));

        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);
        assertThat(world.eventTypes()).contains(Event.Type.RIVAL_WRITER);
    }

    @Test
    void a_new_leader_leaves_the_records_that_the_last_one_left() {
        overwriteTwice();
        world.restart();
        world.run(LONG);
        world.restart();
        world.configure(weights(30, 70));
        world.run(Duration.ofMinutes(5));
        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);

        releaseAndResume();
        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
    }

    @Test
    void a_new_leader_leaves_the_records_when_it_is_unknown_whether_the_last_one_corrected_them() {
        overwrite();
        Instant end = world.now.plus(Synchronizer.REREAD_EVERY.plusSeconds(5));
        while (world.stored.get(World.WWW).drift().isEmpty() && world.now.isBefore(end)) {
            world.run(Duration.ofSeconds(1));
        }
        assertThat(world.provider.look(World.WWW).answers())
                .as("the decision is stored before the correction")
                .hasSize(1);

        world.restart();
        world.run(Duration.ofMinutes(5));

        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);
        assertThat(world.eventTypes()).contains(Event.Type.RIVAL_WRITER);
    }

    @Test
    void with_drift_set_to_report_a_new_leader_leaves_the_change_until_the_next_plan() {
        reportOnly();
        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        world.restart();
        world.run(Duration.ofMinutes(5));
        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);

        world.configure(weights(30, 70));
        world.run(Duration.ofMinutes(1));
        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
    }

    @Test
    void a_new_configuration_after_a_correction_is_no_change_by_another_writer() {
        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        world.ttl(Duration.ofSeconds(60));
        world.restart();
        world.run(Duration.ofMinutes(1));

        assertThat(world.provider.look(World.WWW).ttl()).contains(Duration.ofSeconds(60));
        assertThat(world.eventTypes()).doesNotContain(Event.Type.RIVAL_WRITER);
    }

    @Test
    void a_correction_is_stored_once_and_forgotten_after_an_hour() {
        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
        PlanStore.Memory corrected = world.stored.get(World.WWW);
        assertThat(corrected.drift()).containsOnlyKeys(World.DNS);

        world.run(Duration.ofMinutes(30));
        assertThat(world.stored.get(World.WWW)).isSameAs(corrected);
        world.run(Duration.ofMinutes(31));
        assertThat(world.stored.get(World.WWW).drift()).isEmpty();
    }

    @Test
    void a_change_long_after_a_correction_is_corrected_again() {
        overwrite();
        world.run(LONG);

        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
    }

    @Test
    void users_leave_a_failing_target_that_another_writer_sends_them_to() {
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(20));
        overwriteTwice();

        assertThat(world.provider.look(World.WWW).answers())
                .allSatisfy(held -> assertThat(held.answer().toString()).doesNotContain("edge-a"));
    }

    @Test
    void after_a_failover_a_harmless_change_stays_while_hold_records_cannot_be_read() {
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(20));
        assertThat(world.published().of(World.A)).isZero();
        world.provider.textsUnreadable(true);

        overwrite(List.of(answer(World.ORIGIN, "origin.example.net", 10_000)));
        world.run(Duration.ofMinutes(5));
        assertThat(world.provider.look(World.WWW).answers())
                .allSatisfy(held -> assertThat(held.answer().toString()).contains("origin"));

        world.provider.textsUnreadable(false);
        world.run(Duration.ofSeconds(30));
        assertThat(world.provider.look(World.WWW).answers())
                .allSatisfy(held -> assertThat(held.answer().toString()).contains("edge-b"));
    }

    @Test
    void a_change_that_harms_users_is_corrected_although_hold_records_cannot_be_read() {
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(20));
        world.provider.textsUnreadable(true);

        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
        assertThat(world.provider.look(World.WWW).answers())
                .allSatisfy(held -> assertThat(held.answer().toString()).contains("edge-b"));

        world.provider.lose(World.WWW);
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);
    }

    @Test
    void name_servers_show_the_harm_of_a_change_that_the_adapter_does_not_understand() {
        Answer failing = new Answer.Cname(new HostName("edge-a.example.net"));
        World served = new World(
                FakeDnsProvider.EXACT,
                (server, name, type, timeout) -> new ServerAnswer.Seen(server, failing, Duration.ofSeconds(5)));
        served.provider.servers(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 53)));
        served.publish(1, PublishSpec.Drift.REPORT);
        served.run(Duration.ofSeconds(30));
        served.fail(World.A, FailureClass.STATUS);
        served.run(Duration.ofSeconds(20));
        int before = served.writes();

        served.provider.textsUnreadable(true);
        served.provider.obscure(World.WWW);
        served.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
        assertThat(served.writes()).isEqualTo(before + 1);
    }

    @Test
    void users_leave_the_target_of_another_writer_as_soon_as_it_fails() {
        world.interventions().put(pinnedToB());
        world.run(Duration.ofSeconds(5));
        overwriteTwice();
        Instant probed = world.view().syncStatuses().get(World.DNS).retryAt();
        while (world.view().syncStatuses().get(World.DNS).retryAt().equals(probed)) {
            world.run(Duration.ofSeconds(1));
        }
        assertThat(world.view().syncStatuses().get(World.DNS).state()).isEqualTo(SyncStatus.State.BLOCKED);
        int then = world.writes();

        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(6));

        assertThat(world.writes()).isEqualTo(then + 1);
        assertThat(world.provider.look(World.WWW).answers())
                .allSatisfy(held -> assertThat(held.answer().toString()).contains("edge-b"));
    }

    @Test
    void a_failover_replaces_the_records_of_another_writer() {
        overwriteTwice();
        world.run(Duration.ofMinutes(5));

        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(20));
        assertThat(world.published().of(World.A)).isZero();

        overwrite();
        world.run(LONG);
        assertThat(world.provider.look(World.WWW).answers())
                .allSatisfy(held -> assertThat(held.answer().toString()).doesNotContain("edge-a"));
    }

    @Test
    void records_with_a_removed_target_do_not_block_a_leader_without_stored_state() {
        overwrite("edge-of-yesterday.example.net");
        world.restartWithoutDisk();
        world.run(Duration.ofSeconds(30));

        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(World.A)).isZero();
    }

    @Test
    void a_failover_replaces_the_records_of_another_writer_that_are_only_reported_now() {
        overwriteTwice();
        reportOnly();
        world.run(Duration.ofMinutes(2));
        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);

        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(20));

        assertThat(world.provider.look(World.WWW).answers())
                .allSatisfy(held -> assertThat(held.answer().toString()).doesNotContain("edge-a"));
    }

    @Test
    void with_drift_set_to_report_deleted_records_are_created_again() {
        reportOnly();

        world.provider.lose(World.WWW);
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        assertThat(world.eventTypes()).contains(Event.Type.DRIFT);
        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
    }

    @Test
    void with_drift_set_to_report_users_leave_the_target_of_another_writer_when_it_fails() {
        reportOnly();
        world.interventions().put(pinnedToB());
        world.run(Duration.ofSeconds(5));
        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
        assertThat(world.provider.look(World.WWW).answers()).as("edge-a works").hasSize(1);

        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(6));
        assertThat(world.provider.look(World.WWW).answers())
                .allSatisfy(held -> assertThat(held.answer().toString()).contains("edge-b"));

        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
        assertThat(world.provider.look(World.WWW).answers())
                .allSatisfy(held -> assertThat(held.answer().toString()).contains("edge-b"));
    }

    @Test
    void after_a_restart_users_leave_the_target_of_another_writer_that_fails_just_after_a_read() {
        reportOnly();
        world.with(Specs.edge(World.C)).withNames(name -> name.target(World.C, 0));
        world.run(Duration.ofSeconds(30));
        overwrite(List.of(answer(World.C, "edge-c.example.net", 10_000)));
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
        world.restart();
        world.run(Duration.ofSeconds(10));
        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);
        world.loop().recordsChanged(World.WWW);
        world.loop().runOnce(world.now, List.of());

        world.fail(World.C, FailureClass.STATUS);
        world.run(Duration.ofSeconds(1));
        // The next reports come later, as with a longer interval.
        world.silent.addAll(List.of("ams", "fra", "iad"));
        world.run(Duration.ofSeconds(2));

        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
    }

    @Test
    void with_drift_set_to_report_the_plan_replaces_what_was_edited_during_a_release() {
        reportOnly();
        release();
        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);

        resume();
        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);

        overwrite();
        world.run(Duration.ofMinutes(5));
        assertThat(world.provider.look(World.WWW).answers())
                .as("a change after the release")
                .hasSize(1);
    }

    @Test
    void with_drift_set_to_report_the_plan_replaces_what_was_edited_just_before_the_end_of_a_release() {
        reportOnly();
        release();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));

        overwrite();
        resume();

        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);
    }

    @Test
    void a_repeated_change_stays_although_a_new_plan_arrives_before_it_is_read() {
        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
        assertThat(world.provider.look(World.WWW).answers()).hasSize(2);

        overwrite();
        world.configure(weights(30, 70));
        world.run(Duration.ofMinutes(5));

        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);
        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.RIVAL_WRITER);
        assertThat(world.eventTypes().stream().filter(Event.Type.DRIFT::equals)).hasSize(2);
    }

    @Test
    void a_write_that_replaced_the_answers_but_not_the_mark_is_completed() {
        overwrite();
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
        Generation before = world.generation();

        world.provider.fail(new FakeDnsProvider.Fault.Dropped());
        world.configure(weights(30, 70));
        world.run(Duration.ofSeconds(1));
        overwrite(List.of(answer(World.A, "edge-a.example.net", 3_000), answer(World.B, "edge-b.example.net", 7_000)));
        assertThat(world.provider.look(World.WWW).generation()).isEqualTo(before);
        world.run(Duration.ofSeconds(10));

        assertThat(world.provider.look(World.WWW).generation()).isGreaterThan(before);
        assertThat(world.eventTypes()).doesNotContain(Event.Type.RIVAL_WRITER);
    }

    private static SortedMap<SteeredName, NameSpec> weights(int toA, int toB) {
        NameSpec name = World.spec(Automation.AUTO).names().get(World.WWW);
        return new TreeMap<>(Map.of(
                World.WWW,
                Specs.from(name)
                        .targets(List.of())
                        .target(World.A, toA)
                        .target(World.B, toB)
                        .build()));
    }

    private Intervention pinnedToB() {
        return new Intervention.Pin(
                "pin-1",
                World.WWW,
                Optional.empty(),
                Shares.inProportion(Map.of(World.B, 1L)),
                new Intervention.Claim(
                        "operator", "maintenance", world.now, world.now.plus(Duration.ofHours(2)), new TreeSet<>()));
    }

    private void drain(CdnId cdn) {
        world.interventions()
                .put(new Intervention.Drain(
                        "d1", cdn, new TreeSet<>(List.of(World.WWW)), new TreeSet<>(), world.claim()));
    }

    private void reportOnly() {
        world.publish(1, PublishSpec.Drift.REPORT);
    }

    private void releaseAndResume() {
        int before = world.writes();
        release();
        assertThat(world.writes()).isEqualTo(before);
        resume();
    }

    private void release() {
        world.interventions()
                .put(new Intervention.Freeze(
                        "release",
                        Optional.of(World.WWW),
                        Intervention.Freeze.Scope.WRITES,
                        new Intervention.Claim("alice", "by hand", world.now, world.now.plus(LONG), new TreeSet<>())));
        world.run(Duration.ofSeconds(2));
    }

    private void resume() {
        world.interventions().end("release", world.now);
        world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
    }

    private void overwriteTwice() {
        for (int i = 0; i < 2; i++) {
            overwrite();
            world.run(Synchronizer.REREAD_EVERY.plusSeconds(5));
        }
    }

    /** All users to the first CDN, under our own mark. */
    private void overwrite() {
        overwrite("edge-a.example.net");
    }

    private void overwrite(String host) {
        overwrite(List.of(answer(World.A, host, 10_000)));
        assertThat(world.provider.look(World.WWW).answers()).hasSize(1);
    }

    private static WeightedAnswer answer(CdnId cdn, String host, int shareBp) {
        return new WeightedAnswer(cdn, new Answer.Cname(new HostName(host)), shareBp);
    }

    private void overwrite(List<WeightedAnswer> answers) {
        Snapshot held = world.provider.look(World.WWW);
        RecordSet ours = world.view().syncStatuses().get(World.DNS).held().orElseThrow();
        RecordSet theirs = RecordSets.withAnswers(ours, answers);
        Proposal proposal = world.provider.plan(theirs, held);
        if (proposal instanceof Proposal.Write(Change change)) {
            world.provider.apply(change, Duration.ofSeconds(1));
        }
    }
}
