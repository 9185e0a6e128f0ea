package dev.trimtab.operations.whatif;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.World;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.fake.FakeDnsProvider.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What automation would do with an observed name, while the control loop really runs and writes nothing. */
@Tag("slow")
class TrialTest {
    private final World world = new World();
    private final Trial trial = new Trial();
    private final List<Event> events = new ArrayList<>();

    @BeforeEach
    void observe_with_a_read_only_key() {
        world.configure(Automation.OBSERVE);
        world.provider.condition(Condition.READ_ONLY);
    }

    private void run(Duration time) {
        for (Instant end = world.now.plus(time); world.now.isBefore(end); ) {
            world.run(Duration.ofSeconds(1));
            events.addAll(trial.next(world.loop().view().orElseThrow(), world.reports()));
        }
    }

    private void everybodyIsAnswered(CdnId cdn) {
        List.of("ams", "fra", "iad").forEach(vantage -> world.resolved.put(vantage, cdn));
    }

    private List<Event> events(Event.Type type) {
        return events.stream().filter(event -> event.type() == type).toList();
    }

    private double sum(String fact) {
        return events(Event.Type.TRIAL_COUNTED).stream()
                .mapToDouble(event -> Double.parseDouble(event.facts().get(fact)))
                .sum();
    }

    @Test
    void ten_minutes_without_a_failure_are_counted_without_a_move() {
        run(Duration.ofMinutes(10));
        events.addAll(trial.end());

        assertThat(events(Event.Type.TRIAL_MOVED)).isEmpty();
        assertThat(events(Event.Type.TRIAL_ALERTED)).isEmpty();
        assertThat(sum("watchedSeconds")).isBetween(590.0, 600.0);
        assertThat(sum("answeredMinutes")).isZero();
        assertThat(events).as("one event for each doubling").hasSize(4);
    }

    @Test
    void a_read_only_key_causes_no_write_and_no_alarm() {
        run(Duration.ofMinutes(6));
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(1));

        assertThat(world.provider.canaries()).isZero();
        assertThat(world.writes()).isZero();
        assertThat(world.events)
                .filteredOn(event -> event.type().severity() == Event.Severity.ALARM)
                .isEmpty();
        assertThat(world.view().syncStatuses().values())
                .allSatisfy(status -> assertThat(status.trouble()).isEmpty());
    }

    @Test
    void a_trial_records_the_failover_and_the_return_while_dns_stays_unchanged() {
        everybodyIsAnswered(A);
        run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(10));

        assertThat(events(Event.Type.TRIAL_MOVED)).singleElement().satisfies(move -> {
            assertThat(move.facts())
                    .containsEntry("move", "escape")
                    .containsEntry("before", "edge-a 50 %, edge-b 50 %")
                    .containsEntry("after", "edge-b 100 %")
                    .containsEntry("answers", "edge-a 3")
                    .doesNotContainKey("during");
            assertThat(move.facts().get("probes")).startsWith("edge-a (status): 3 of 3 networks report unhealthy");
        });
        assertThat(events(Event.Type.TRIAL_ALERTED))
                .singleElement()
                .satisfies(alert -> assertThat(alert.facts())
                        .containsEntry("alert", "failover/edge-a")
                        .containsEntry("phase", "begun"));

        world.repair(A);
        run(Duration.ofMinutes(10));
        events.addAll(trial.end());
        assertThat(events(Event.Type.TRIAL_MOVED).getLast().facts())
                .containsEntry("move", "return")
                .containsEntry("after", "edge-a 50 %, edge-b 50 %");
        assertThat(sum("answeredMinutes")).isBetween(9.5, 10.5);
        assertThat(sum("plannedMinutes")).as("until the answers expired").isLessThan(0.5);
    }

    @Test
    void after_a_failure_the_plan_has_the_configured_shares_because_no_users_moved() {
        run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(1));
        world.repair(A);
        run(Duration.ofMinutes(1));

        assertThat(world.view().decision().wanted().orElseThrow().in(RegionId.DEFAULT))
                .hasToString("edge-a 50 %, edge-b 50 %");
    }

    @Test
    void a_trial_counts_minutes_on_a_destination_that_fails_later() {
        everybodyIsAnswered(A);
        run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(1));
        world.repair(A);
        world.fail(B, FailureClass.STATUS);
        run(Duration.ofSeconds(10));
        events.addAll(trial.end());

        assertThat(sum("plannedMinutes")).isPositive();
    }

    @Test
    void a_trial_records_a_failover_that_a_freeze_would_block() {
        run(Duration.ofMinutes(1));
        Intervention.Claim claim = new Intervention.Claim(
                "ops", "release", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
        world.interventions()
                .put(new Intervention.Freeze("f1", Optional.of(WWW), Intervention.Freeze.Scope.EVERYTHING, claim));
        world.fail(A, FailureClass.STATUS);
        run(Duration.ofMinutes(2));
        events.addAll(trial.end());

        assertThat(events(Event.Type.TRIAL_MOVED)).isEmpty();
        assertThat(events(Event.Type.TRIAL_ALERTED))
                .singleElement()
                .satisfies(alert -> assertThat(alert.facts()).containsEntry("alert", "failover-blocked/freeze f1"));
        assertThat(sum("plannedMinutes")).isEqualTo(sum("answeredMinutes"));
    }

    @Test
    void a_trial_names_the_drain_during_a_move() {
        run(Duration.ofMinutes(1));
        Intervention.Claim claim = new Intervention.Claim(
                "ops", "maintenance", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim));
        run(Duration.ofMinutes(1));

        assertThat(events(Event.Type.TRIAL_MOVED).getFirst().facts())
                .containsEntry("move", "operator")
                .containsEntry("during", "drain d1 of ops");
    }

    @Test
    void the_trial_of_a_name_ends_when_it_is_steered() {
        run(Duration.ofSeconds(30));
        world.configure(Automation.AUTO);
        run(Duration.ofSeconds(5));

        assertThat(events)
                .singleElement()
                .satisfies(last -> assertThat(last.type()).isEqualTo(Event.Type.TRIAL_COUNTED));
        assertThat(trial.end()).isEmpty();
    }
}
