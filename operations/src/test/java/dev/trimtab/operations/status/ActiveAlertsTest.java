package dev.trimtab.operations.status;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.control.World;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.fake.FakeDnsProvider.Condition;
import dev.trimtab.operations.alert.Alert;
import dev.trimtab.operations.alert.AlertState;
import dev.trimtab.operations.alert.AlertState.ObservedAlerts;
import dev.trimtab.operations.alert.Notification;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillLimits;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.fake.ManyNames;
import dev.trimtab.operations.fake.MemoryDrills;
import dev.trimtab.operations.round.OperatedWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Alerts that notification receivers get from a running control loop. */
@Tag("slow")
class ActiveAlertsTest {
    private final MemoryDrills drills = new MemoryDrills();
    private final World world = OperatedWorld.of(new World(), drills);
    private final List<Notification> notifications = new ArrayList<>();
    private AlertState state = AlertState.EMPTY;
    private Instant leadsSince = World.START;

    private ObservedAlerts seen() {
        return ActiveAlerts.of(round(), drills.all(), world.events, leadsSince);
    }

    private RoundView round() {
        return world.loop().view().orElseThrow();
    }

    private void run(Duration time) {
        for (Instant end = world.now.plus(time); world.now.isBefore(end); ) {
            world.run(Duration.ofSeconds(1));
            AlertState.Step step = state.next(seen(), world.now);
            state = step.state();
            notifications.addAll(step.notifications());
        }
    }

    private List<String> received() {
        return notifications.stream()
                .map(notice -> notice.alert().key() + " " + notice.phase().word())
                .toList();
    }

    @Test
    void a_start_and_an_hour_without_failures_give_no_notification() {
        run(Duration.ofHours(1));

        assertThat(notifications).isEmpty();
    }

    @Test
    void a_failover_alert_gives_the_reason_and_ends_when_all_users_are_back() {
        run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(2));

        assertThat(received()).containsExactly("failover/edge-a begun");
        assertThat(notifications.getFirst().alert().sentence())
                .startsWith(
                        "No user of www.steer.example.com gets errors: edge-a has failed since 10:01:00 UTC (status, seen"
                                + " by 3 of 3 networks)");

        world.repair(A);
        Instant latest = world.now.plus(Duration.ofMinutes(10));
        while (notifications.size() == 1 && world.now.isBefore(latest)) {
            run(Duration.ofSeconds(1));
        }
        assertThat(world.published().of(A))
                .as("after the notification about its end")
                .isEqualTo(5_000);
        assertThat(received()).containsExactly("failover/edge-a begun", "failover/edge-a ended");
    }

    @Test
    void no_failover_is_reported_when_the_provider_holds_foreign_records() {
        world.provider.putForeign(WWW, "CNAME elsewhere.example.net.");
        run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(2));

        assertThat(world.writes()).isZero();
        assertThat(received()).isNotEmpty().doesNotContain("failover/edge-a begun");
    }

    @Test
    void alerts_about_our_records_that_no_plan_can_replace_name_the_cause_and_no_adoption() {
        run(Duration.ofMinutes(1));
        world.provider.obstruct("the type has changed");
        world.restart();
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(3));

        assertThat(seen().lasting())
                .containsOnlyKeys("external-change/dns", "failover-blocked/provider dns")
                .allSatisfy((key, alert) -> assertThat(alert.sentence())
                        .contains("the type has changed", "change the configuration, or change the records")
                        .doesNotContain("adopt", "not Trimtab's"));

        world.provider.obstruct("");
        run(Duration.ofMinutes(1));
        assertThat(world.view().syncStatuses().get(World.DNS).inSync()).isTrue();
        assertThat(seen().lasting()).containsOnlyKeys("failover/edge-a");
    }

    @Test
    void the_alert_about_foreign_records_ends_when_the_plan_has_replaced_them() {
        world.provider.putForeign(WWW, "CNAME elsewhere.example.net.");
        run(Duration.ofMinutes(1));
        assertThat(seen().lasting().get("external-change/dns").sentence())
                .startsWith("Trimtab does not steer www.steer.example.com at provider dns: ");

        world.provider.lose(WWW);
        for (Instant latest = world.now.plus(Duration.ofMinutes(3));
                world.writes() == 0 && world.now.isBefore(latest); ) {
            run(Duration.ofSeconds(1));
        }
        run(Duration.ofSeconds(2));

        assertThat(world.writes()).isPositive();
        assertThat(seen().lasting()).doesNotContainKey("external-change/dns");
    }

    @Test
    void a_new_leader_keeps_the_alert_about_replaced_foreign_records_for_fifteen_minutes() {
        leadsSince = world.now;
        world.provider.putForeign(WWW, "CNAME elsewhere.example.net.");
        run(Duration.ofMinutes(1));
        world.provider.lose(WWW);
        run(Duration.ofMinutes(13));
        assertThat(seen().lasting()).doesNotContainKey("external-change/dns");
        assertThat(received()).contains("external-change/dns begun").doesNotContain("external-change/dns ended");

        run(Duration.ofMinutes(2));
        assertThat(received()).contains("external-change/dns ended");
    }

    @Test
    void a_new_leader_does_not_repeat_notifications() {
        run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(1));

        world.restart();
        run(Duration.ofMinutes(1));
        assertThat(received()).containsExactly("failover/edge-a begun");

        world.repair(A);
        run(Duration.ofMinutes(10));
        assertThat(received()).containsExactly("failover/edge-a begun", "failover/edge-a ended");
    }

    @Test
    void draining_a_failed_cdn_does_not_end_its_alert_before_it_is_healthy() {
        run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(1));
        Intervention.Claim claim = new Intervention.Claim(
                "ops", "it is down", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim));
        run(Duration.ofMinutes(5));
        assertThat(received()).containsExactly("failover/edge-a begun");

        world.repair(A);
        run(Duration.ofMinutes(5));
        assertThat(world.published().of(A)).as("still drained").isZero();
        assertThat(received()).containsExactly("failover/edge-a begun", "failover/edge-a ended");
        assertThat(notifications.getLast().alert().sentence()).startsWith("edge-a is healthy again; a drain");
    }

    @Test
    void changing_to_mode_observe_does_not_end_a_failover_alert() {
        run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(1));
        world.configure(Automation.OBSERVE);
        run(Duration.ofMinutes(5));
        assertThat(received()).containsExactly("failover/edge-a begun");

        world.repair(A);
        run(Duration.ofMinutes(5));
        assertThat(received()).containsExactly("failover/edge-a begun", "failover/edge-a ended");
    }

    @Test
    void an_observed_name_without_a_move_causes_no_failover_alert() {
        run(Duration.ofMinutes(1));
        world.configure(Automation.OBSERVE);
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(1));

        assertThat(seen().lasting()).containsOnlyKeys("failover-blocked/observe");
        assertThat(seen().unclear()).doesNotContain("failover/edge-a");
    }

    @Test
    void a_failover_alert_ends_when_no_name_uses_the_cdn_and_its_users_have_left() {
        world.ttl(Duration.ofMinutes(5));
        run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(1));
        NameSpec www = world.view().spec();
        List<TargetSpec> others =
                www.targets().stream().filter(target -> !target.cdn().equals(A)).toList();
        world.configure(
                new TreeMap<>(Map.of(WWW, Specs.from(www).targets(others).build())));
        run(Duration.ofMinutes(3));
        assertThat(received()).containsExactly("failover/edge-a begun");

        run(Duration.ofMinutes(2));
        assertThat(received()).containsExactly("failover/edge-a begun", "failover/edge-a ended");
        assertThat(notifications.getLast().alert().sentence()).startsWith("edge-a is no longer a target");
    }

    @Test
    void a_cdn_that_fails_for_ten_thousand_names_gives_one_alert() {
        run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        ObservedAlerts seen = ActiveAlerts.of(many(round(), 10_000), List.of(), List.of(), World.START);

        assertThat(seen.lasting()).hasSize(1).containsKey("failover/edge-a");
        Alert all = seen.lasting().get("failover/edge-a");
        assertThat(all.names()).isEqualTo(10_000);
        assertThat(all.sentence()).contains("and 9997 more").hasSizeLessThan(400);
    }

    /** A round with this many names like the present one. */
    static RoundView many(RoundView one, int count) {
        return ManyNames.like(one, count);
    }

    @Test
    void a_plan_that_waits_for_approval_is_reported_as_a_blocked_failover() {
        run(Duration.ofMinutes(1));
        world.configure(Automation.RECOMMEND);
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(1));

        assertThat(received()).containsExactly("failover-blocked/approval begun");
        assertThat(notifications.getFirst().at())
                .isBeforeOrEqualTo(notifications.getFirst().alert().since().plusSeconds(10));
        String digest = world.view().decision().wanted().orElseThrow().digest();
        assertThat(notifications.getFirst().alert().sentence())
                .contains("Would move to edge-b 100 %")
                .endsWith("trimtab approve www.steer.example.com " + digest);

        world.loop().approve(WWW, digest);
        run(Duration.ofMinutes(2));
        assertThat(received())
                .containsExactly(
                        "failover-blocked/approval begun", "failover/edge-a begun", "failover-blocked/approval ended");
    }

    private void freeze() {
        Intervention.Claim claim = new Intervention.Claim(
                "ops", "release", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
        world.interventions()
                .put(new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim));
    }

    @Test
    void a_blocked_failover_is_not_over_while_caches_send_users_to_the_failing_cdn() {
        world.ttl(Duration.ofMinutes(5));
        run(Duration.ofMinutes(1));
        freeze();
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofSeconds(20));
        world.interventions().end("f1", world.now);

        run(Duration.ofMinutes(4));
        assertThat(received()).containsExactly("failover-blocked/freeze f1 begun", "failover/edge-a begun");
        run(Duration.ofSeconds(70));
        assertThat(received()).endsWith("failover-blocked/freeze f1 ended");
    }

    @Test
    void the_next_cause_is_reported_before_the_last_one_ends() {
        run(Duration.ofMinutes(1));
        world.configure(Automation.RECOMMEND);
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofSeconds(20));
        world.provider.condition(Condition.UNREACHABLE);
        world.configure(Automation.AUTO);
        run(Duration.ofSeconds(70));

        assertThat(received())
                .containsSubsequence("failover-blocked/provider dns begun", "failover-blocked/approval ended");
        assertThat(notifications)
                .filteredOn(one -> one.phase() == Notification.Phase.ENDED)
                .singleElement()
                .satisfies(one -> assertThat(one.alert().headline()).startsWith("Users still get errors"));
    }

    @Test
    void a_cdn_that_fails_again_and_again_pages_once() {
        run(Duration.ofMinutes(1));
        freeze();
        for (int i = 0; i < 4; i++) {
            world.fail(A, FailureClass.STATUS);
            run(Duration.ofSeconds(20));
            world.repair(A);
            run(Duration.ofSeconds(3));
        }
        run(Duration.ofSeconds(70));

        assertThat(received()).containsExactly("failover-blocked/freeze f1 begun", "failover-blocked/freeze f1 ended");
    }

    @Test
    void the_page_about_a_second_outage_with_the_same_cause_describes_the_second() {
        SteeredName other = SteeredName.of("a0.steer.example.com");
        NameSpec www = World.spec(Automation.AUTO).names().get(WWW);
        world.configure(new TreeMap<>(
                Map.of(WWW, www, other, Specs.from(www).name(other).build())));
        run(Duration.ofMinutes(1));
        List<CdnId> all = List.of(A, World.B, World.ORIGIN);
        all.forEach(cdn -> world.truthAt.put(new TargetId(other, cdn), new Outcome.Fail(FailureClass.TLS)));
        run(Duration.ofMinutes(16));
        all.forEach(cdn -> world.fail(cdn, FailureClass.STATUS));
        run(Duration.ofSeconds(15));

        assertThat(received())
                .containsExactly("failover-blocked/nothing-healthy begun", "failover-blocked/nothing-healthy grown");
        assertThat(notifications.getLast().alert()).satisfies(alert -> {
            assertThat(alert.headline()).startsWith("All users of www.steer.example.com get errors");
            assertThat(alert.help()).isEqualTo("trimtab explain www.steer.example.com");
        });
    }

    @Test
    void a_freeze_that_blocks_a_thousand_names_gives_one_alert() {
        run(Duration.ofMinutes(1));
        Intervention.Claim claim = new Intervention.Claim(
                "ops", "release", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
        world.interventions()
                .put(new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        ObservedAlerts seen = ActiveAlerts.of(many(round(), 1_000), List.of(), List.of(), World.START);

        assertThat(seen.lasting()).containsOnlyKeys("failover-blocked/freeze f1");
        assertThat(seen.lasting().get("failover-blocked/freeze f1")).satisfies(all -> {
            assertThat(all.names()).isEqualTo(1_000);
            assertThat(all.sentence())
                    .contains("and 997 more")
                    .endsWith("trimtab unfreeze f1")
                    .hasSizeLessThan(400);
        });
    }

    @Test
    void an_observed_name_on_a_failing_cdn_gives_a_warning() {
        run(Duration.ofMinutes(1));
        world.configure(Automation.OBSERVE);
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(5));

        assertThat(received()).containsExactly("failover-blocked/observe begun");
        assertThat(notifications.getFirst().alert()).satisfies(alert -> {
            assertThat(alert.severity()).isEqualTo(Event.Severity.WARNING);
            assertThat(alert.headline())
                    .startsWith("50 % of the users of www.steer.example.com get errors: edge-a has failed")
                    .endsWith("and mode observe keeps them there");
            assertThat(alert.help()).startsWith("trimtab drain edge-a");
        });
    }

    @Test
    void without_valid_vantages_the_alert_counts_them_by_reason() {
        run(Duration.ofMinutes(1));
        world.controls.put("ams", Report.Control.LOST);
        world.controls.put("fra", Report.Control.LOST);
        world.silent.add("iad");
        run(Duration.ofMinutes(2));

        assertThat(received()).containsExactly("blind/vantages begun");
        assertThat(notifications.getFirst().alert().sentence())
                .contains("0 of 3 networks have valid reports", "1 silent (iad)", "2 without control group (ams, fra)");
    }

    @Test
    void a_missing_quorum_is_reported_even_before_the_first_plan() {
        world.silent.addAll(List.of("ams", "fra"));
        run(Duration.ofMinutes(2));

        assertThat(round().names().get(WWW).publication()).isEmpty();
        assertThat(received()).containsExactly("blind/vantages begun");
        assertThat(notifications.getFirst().alert().sentence())
                .contains("1 of 3 networks has valid reports", "2 are needed");
    }

    @Test
    void silent_vantages_are_reported_until_they_report_again() {
        run(Duration.ofMinutes(1));
        world.silent.addAll(List.of("ams", "fra", "iad"));
        run(Duration.ofMinutes(2));
        world.silent.clear();
        run(Duration.ofMinutes(2));

        assertThat(received()).containsExactly("blind/vantages begun", "blind/vantages ended");
        assertThat(notifications.getFirst().alert().sentence()).contains("3 silent (ams, fra, iad)");
    }

    @Test
    void an_alert_about_failing_test_writes_continues_through_a_leader_change() {
        run(Duration.ofMinutes(1));
        world.provider.condition(Condition.READ_ONLY);
        run(Duration.ofMinutes(6));
        assertThat(received()).containsExactly("lever-lost/dns begun");

        world.restart();
        run(Duration.ofMinutes(5));
        assertThat(received()).containsExactly("lever-lost/dns begun");

        world.provider.condition(Condition.WELL);
        run(Duration.ofMinutes(15));
        assertThat(received()).containsExactly("lever-lost/dns begun", "lever-lost/dns ended");
    }

    @Test
    void the_alert_about_test_writes_ends_when_no_name_of_the_provider_is_steered() {
        run(Duration.ofMinutes(1));
        world.provider.condition(Condition.READ_ONLY);
        run(Duration.ofMinutes(6));
        world.configure(Automation.OBSERVE);
        run(Duration.ofMinutes(1));

        assertThat(received()).containsExactly("lever-lost/dns begun", "lever-lost/dns ended");
        assertThat(notifications.getLast().alert().sentence()).isEqualTo("provider dns has no steered names left");
    }

    @Test
    void the_alert_about_another_writer_ends_some_time_after_its_last_change() {
        run(Duration.ofMinutes(1));
        world.events.add(Event.of(Event.Type.DRIFT, world.now, WWW, "dns: another writer changed our records")
                .with("provider", "dns"));
        run(Duration.ofMinutes(10));
        assertThat(received()).containsExactly("external-change/dns begun");

        run(Duration.ofMinutes(10));
        assertThat(received()).containsExactly("external-change/dns begun", "external-change/dns ended");
    }

    @Test
    void records_are_not_called_restored_before_they_were_written_again() {
        run(Duration.ofMinutes(1));
        world.events.add(Event.of(Event.Type.DRIFT, world.now, WWW, "dns: another writer changed our records")
                .with("provider", "dns"));

        assertThat(world.view().syncStatuses().get(World.DNS).inSync()).isTrue();
        assertThat(seen().lasting().get("external-change/dns").sentence()).doesNotContain("restored");
    }

    @Test
    void foreign_records_of_an_observed_name_give_no_notification() {
        run(Duration.ofMinutes(1));
        world.configure(Automation.OBSERVE);
        run(Duration.ofSeconds(5));
        world.provider.putForeign(WWW, "CNAME legacy.example.org");
        run(Duration.ofMinutes(5));

        assertThat(world.view().syncStatuses().get(World.DNS).state()).isEqualTo(SyncStatus.State.BLOCKED);
        assertThat(notifications).isEmpty();
    }

    @Test
    void a_new_leader_does_not_end_the_alert_about_another_writer_too_early() {
        run(Duration.ofMinutes(1));
        world.events.add(Event.of(Event.Type.DRIFT, world.now, WWW, "dns: another writer changed our records")
                .with("provider", "dns"));
        run(Duration.ofMinutes(1));

        world.restart();
        world.events.clear();
        leadsSince = world.now;
        run(Duration.ofMinutes(10));
        assertThat(received()).containsExactly("external-change/dns begun");

        run(Duration.ofMinutes(10));
        assertThat(received()).containsExactly("external-change/dns begun", "external-change/dns ended");
    }

    @Test
    void a_drill_gives_notifications_about_its_start_and_its_result() {
        run(Duration.ofMinutes(1));
        Drill.LiveDrain drill = new Drill.LiveDrain(
                WWW, A, new TreeSet<>(), Duration.ZERO, Duration.ofSeconds(30), Duration.ofMinutes(30));
        drills.put(DrillRun.accepted(
                "run-1", drill, DrillLimits.USUAL, "ops", "monthly", new TreeMap<>(), new TreeMap<>(), world.now));
        run(Duration.ofMinutes(30));

        assertThat(received()).containsExactly("drill/run-1 begun", "drill/run-1 ended");
        assertThat(notifications.getFirst().alert().sentence())
                .contains("edge-a of www.steer.example.com", "ops: monthly");
        assertThat(notifications.getLast().alert().sentence())
                .contains(
                        "drill run run-1",
                        drills.all().getFirst().outcome().orElseThrow().because());
    }

    @Test
    void a_failover_is_not_over_while_its_last_step_waits_at_the_provider() {
        run(Duration.ofSeconds(10));
        world.fail(World.A, FailureClass.STATUS);
        run(Duration.ofMinutes(2));
        world.trouble.after(
                Event.Type.DECISION_MADE,
                () -> world.trouble.providerIsSlow = world.published().of(World.A) >= 4_000);
        world.repair(World.A);
        run(Duration.ofMinutes(5));
        assertThat(world.view().targetStates().allIn()).isTrue();
        assertThat(received()).contains("failover/edge-a begun").doesNotContain("failover/edge-a ended");

        world.trouble.providerIsSlow = false;
        run(Duration.ofMinutes(2));
        assertThat(received()).contains("failover/edge-a ended");
    }
}
