package dev.trimtab.operations.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.operations.alert.Alert.Kind;
import dev.trimtab.operations.alert.AlertState.ObservedAlerts;
import dev.trimtab.operations.alert.Notification.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** When notifications about an alert are sent. */
class AlertStateTest {
    private static final Instant START = Instant.parse("2026-11-24T10:00:00Z");

    private final List<Notification> notifications = new ArrayList<>();
    private AlertState state = AlertState.EMPTY;
    private Instant now = START;

    private static Alert failover(int names) {
        return new Alert(Kind.FAILOVER, "edge-a", START, names, names + " names leave");
    }

    private static Alert providerAlert() {
        return new Alert(Kind.LEVER_LOST, "dns", START, 1, "takes no writes");
    }

    private void see(ObservedAlerts seen, Duration lasts) {
        for (Instant end = now.plus(lasts); now.isBefore(end); now = now.plusSeconds(1)) {
            AlertState.Step step = state.next(seen, now);
            state = step.state();
            notifications.addAll(step.notifications());
        }
    }

    private static ObservedAlerts of(Alert... lasting) {
        TreeMap<String, Alert> all = new TreeMap<>();
        for (Alert one : lasting) {
            all.put(one.key(), one);
        }
        return new ObservedAlerts(all, Map.of(), Set.of());
    }

    @Test
    void a_failover_gives_one_notification_at_its_start_and_one_at_its_end() {
        see(of(failover(1)), Duration.ofMinutes(10));
        see(of(), Duration.ofMinutes(10));

        assertThat(notifications).extracting(Notification::phase).containsExactly(Phase.BEGUN, Phase.ENDED);
        assertThat(notifications)
                .extracting(Notification::id)
                .doesNotHaveDuplicates()
                .allMatch(id -> id.matches("[A-Za-z0-9_-]+"));
        assertThat(notifications.getLast().alert().sentence())
                .isEqualTo("edge-a has its full share again after 10 min");
    }

    @Test
    void the_end_of_one_cause_says_that_another_one_keeps_users_on_a_failing_target() {
        see(of(blocked("freeze f1")), Duration.ofMinutes(1));
        see(of(blocked("nothing-healthy")), Duration.ofMinutes(2));
        see(of(), Duration.ofMinutes(2));

        assertThat(notifications)
                .filteredOn(one -> one.phase() == Phase.ENDED)
                .extracting(one -> one.alert().sentence())
                .containsExactly(
                        "Users still get errors for another cause; the earlier one ended after 60 s",
                        "the outage of 10:00:00 UTC has ended after 3 min");
    }

    @Test
    void only_the_time_in_which_an_alert_is_observed_counts_for_its_delay() {
        Alert errors = new Alert(Kind.ERRORS, "some requests", START, 1, "requests fail");
        ObservedAlerts doubt = new ObservedAlerts(new TreeMap<>(), Map.of(), Set.of(errors.key()));
        see(of(errors), Duration.ofMinutes(1));
        see(doubt, Duration.ofHours(1));
        see(of(errors), Duration.ofMinutes(8));
        assertThat(notifications).isEmpty();

        see(of(errors), Duration.ofMinutes(2));
        assertThat(notifications).hasSize(1);
    }

    @Test
    void the_second_sentence_may_begin_with_the_name_of_a_cdn() {
        assertThat(new Alert(Kind.FAILOVER, "edge-a", START, 1, "The others are full. edge-b has no room").headline())
                .isEqualTo("The others are full");
    }

    private static Alert blocked(String cause) {
        return new Alert(Kind.FAILOVER_BLOCKED, cause, START, 1, "users get errors");
    }

    @Test
    void names_that_fail_over_within_seconds_share_one_notification() {
        see(of(failover(1)), Duration.ofSeconds(2));
        see(of(failover(400)), Duration.ofSeconds(2));
        see(of(failover(10_000)), Duration.ofMinutes(5));

        assertThat(notifications)
                .singleElement()
                .satisfies(one -> assertThat(one.alert().names()).isEqualTo(10_000));
    }

    @Test
    void more_users_of_the_same_name_are_reported_if_their_number_is_known() {
        Alert small = new Alert(Kind.FAILOVER, "edge-a", START, 1, "eu", Optional.of(2_000));
        Alert large = new Alert(Kind.FAILOVER, "edge-a", START, 1, "eu and us", Optional.of(10_000));
        see(of(small), Duration.ofMinutes(2));
        see(of(large), Duration.ofMinutes(2));

        assertThat(notifications).extracting(Notification::phase).containsExactly(Phase.BEGUN, Phase.GROWN);
    }

    @Test
    void a_growing_alert_is_repeated_when_it_has_doubled_and_at_most_once_a_minute() {
        see(of(failover(1)), Duration.ofSeconds(10));
        for (int names = 2; names <= 1_000; names += 10) {
            see(of(failover(names)), Duration.ofSeconds(1));
        }
        see(of(failover(2_000)), Duration.ofMinutes(2));
        see(of(failover(2_001)), Duration.ofMinutes(2));

        assertThat(notifications)
                .extracting(Notification::phase)
                .containsExactly(Phase.BEGUN, Phase.GROWN, Phase.GROWN);
        assertThat(notifications).extracting(Notification::sequence).containsExactly(1, 2, 3);
    }

    @Test
    void names_that_fail_again_after_a_quarter_of_an_hour_are_reported_again() {
        see(of(failover(1)), Duration.ofDays(1));
        see(of(failover(200)), Duration.ofHours(1));
        see(of(failover(1)), Duration.ofMinutes(10));
        see(of(failover(200)), Duration.ofMinutes(10));
        assertThat(notifications).extracting(Notification::phase).containsExactly(Phase.BEGUN, Phase.GROWN);

        see(of(failover(1)), Duration.ofMinutes(16));
        see(of(failover(200)), Duration.ofHours(1));
        assertThat(notifications)
                .extracting(Notification::phase)
                .containsExactly(Phase.BEGUN, Phase.GROWN, Phase.GROWN);
    }

    @Test
    void one_more_name_is_news_unless_many_fail_already() {
        see(of(failover(3)), Duration.ofMinutes(5));
        see(of(failover(4)), Duration.ofMinutes(5));
        assertThat(notifications).hasSize(1);
        see(of(failover(4)), Duration.ofHours(1));
        assertThat(notifications).extracting(Notification::phase).containsExactly(Phase.BEGUN, Phase.GROWN);

        see(of(failover(12)), Duration.ofHours(1));
        see(of(failover(13)), Duration.ofHours(1));
        assertThat(notifications).hasSize(4);

        see(of(failover(1_000)), Duration.ofHours(1));
        see(of(failover(1_001)), Duration.ofHours(1));
        assertThat(notifications).hasSize(5);
    }

    @Test
    void a_problem_of_a_few_seconds_gives_no_notification() {
        see(of(failover(1)), Duration.ofSeconds(4));
        see(of(), Duration.ofMinutes(1));

        assertThat(notifications).isEmpty();
        assertThat(state).isEqualTo(AlertState.EMPTY);
    }

    @Test
    void an_alert_whose_state_is_unknown_neither_begins_nor_ends() {
        ObservedAlerts doubt = new ObservedAlerts(new TreeMap<>(), Map.of(), Set.of("failover/edge-a"));
        see(doubt, Duration.ofMinutes(1));
        assertThat(state).isEqualTo(AlertState.EMPTY);

        see(of(failover(1)), Duration.ofSeconds(10));
        see(doubt, Duration.ofHours(1));
        assertThat(notifications).hasSize(1);
        assertThat(state.lasting()).containsExactly(failover(1));

        see(of(), Duration.ofSeconds(1));
        assertThat(notifications).extracting(Notification::phase).containsExactly(Phase.BEGUN, Phase.ENDED);
    }

    @Test
    void alerts_of_the_previous_leader_end_and_are_not_repeated() {
        see(of(failover(1), providerAlert()), Duration.ofSeconds(10));
        AlertState before = state;
        notifications.clear();

        state = AlertState.EMPTY;
        see(of(failover(1)), Duration.ofSeconds(2));
        state = state.after(before);
        see(of(failover(1)), Duration.ofSeconds(10));

        assertThat(notifications).singleElement().satisfies(one -> {
            assertThat(one.phase()).isEqualTo(Phase.ENDED);
            assertThat(one.alert().key()).isEqualTo("lever-lost/dns");
        });
    }

    @Test
    void a_clock_that_is_set_back_does_not_delay_notifications() {
        see(of(failover(1)), Duration.ofSeconds(2));
        now = now.minus(Duration.ofHours(1));
        see(of(failover(1)), Duration.ofSeconds(6));

        assertThat(notifications).hasSize(1);
    }

    @Test
    void a_failed_drill_ends_its_notification_and_stays_listed() {
        Alert drill = new Alert(Kind.DRILL, "run-1", START, 1, "under way");
        Alert failed = new Alert(Kind.DRILL_FAILED, "run-1", START, 1, "has failed");
        see(of(drill), Duration.ofSeconds(1));
        see(
                new ObservedAlerts(
                        new TreeMap<>(Map.of(failed.key(), failed)), Map.of(drill.key(), "has failed"), Set.of()),
                Duration.ofSeconds(5));

        assertThat(notifications).extracting(Notification::phase).containsExactly(Phase.BEGUN, Phase.ENDED);
        assertThat(notifications.getLast().alert().sentence()).isEqualTo("has failed");
        assertThat(state.lasting()).containsExactly(failed);
    }

    @Test
    void the_first_sentence_and_the_command_are_found_in_a_long_text() {
        Alert alert = new Alert(
                Kind.FAILOVER,
                "edge-a",
                START,
                1,
                "Users of www.example.com. left edge-a: 2.5 % of requests fail. They get edge-b. " + "x".repeat(600)
                        + ". What helps: trimtab explain www.example.com");

        assertThat(alert.headline()).isEqualTo("Users of www.example.com. left edge-a: 2.5 % of requests fail");
        assertThat(alert.help()).isEqualTo("trimtab explain www.example.com");
        assertThat(alert.sentence()).hasSize(Alert.SENTENCE_CHARS_MAX);
        assertThat(new Alert(Kind.FAILOVER, "edge-a", START, 1, "it fails").help())
                .isEmpty();
    }
}
