package dev.trimtab.operations.round;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.World;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each problem gives one event when it begins, and one when it ends. */
@Tag("slow")
class AlarmEventsTest {
    private static final List<String> VANTAGES = List.of("ams", "fra", "iad");

    private final World world = OperatedWorld.of(new World());

    @Test
    void all_targets_fail() {
        world.run(Duration.ofSeconds(10));
        List.of(A, B, ORIGIN).forEach(cdn -> world.fail(cdn, FailureClass.CONNECT));
        world.run(Duration.ofMinutes(5));

        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.ALL_TARGETS_RED);
    }

    @Test
    void all_vantages_lose_their_control_group() {
        world.run(Duration.ofSeconds(10));
        VANTAGES.forEach(vantage -> world.controls.put(vantage, Report.Control.LOST));
        world.run(Duration.ofSeconds(10));

        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.ALL_TARGETS_RED);
    }

    @Test
    void no_agent_reports_any_more() {
        world.run(Duration.ofSeconds(10));
        world.silent.addAll(VANTAGES);
        world.run(Duration.ofMinutes(5));

        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.BLIND).contains(Event.Type.QUORUM_LOST);
    }

    @Test
    void no_agent_reports_after_a_start() {
        world.silent.addAll(VANTAGES);
        world.run(Duration.ofSeconds(5));
        // The initial state UNKNOWN is not reported.
        assertThat(world.eventTypes()).doesNotContain(Event.Type.BLIND, Event.Type.VERDICT_CHANGED);

        world.run(Duration.ofMinutes(2));
        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.BLIND);
        assertThat(world.events.stream().map(Event::sentence))
                .anyMatch(
                        sentence -> sentence.contains("0 of 3 networks have valid reports; agents left out: 3 silent"));

        world.silent.clear();
        world.run(Duration.ofMinutes(2));
        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.BLIND).contains(Event.Type.QUORUM_RESTORED);
    }

    @Test
    void a_target_that_fails_from_time_to_time_raises_one_alarm() {
        world.run(Duration.ofSeconds(10));
        freeze();
        for (int i = 0; i < 4; i++) {
            world.fail(A, FailureClass.STATUS);
            world.run(Duration.ofMinutes(1));
            world.repair(A);
            world.run(Duration.ofMinutes(2));
        }
        assertThat(world.eventTypes())
                .containsOnlyOnce(Event.Type.FAILOVER_BLOCKED)
                .doesNotContain(Event.Type.FAILOVER_UNBLOCKED);

        world.run(Duration.ofMinutes(6));
        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.FAILOVER_UNBLOCKED);
    }

    @Test
    void an_alarm_lasts_while_users_are_on_a_failing_cdn_that_was_removed_from_the_configuration() {
        world.run(Duration.ofSeconds(10));
        freeze();
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        NameSpec name = world.view().spec();
        world.configure(new TreeMap<>(Map.of(
                name.name(),
                name.with(name.targets().stream()
                        .filter(target -> !target.cdn().equals(A))
                        .toList()))));
        world.run(Duration.ofMinutes(10));
        assertThat(world.eventTypes())
                .containsOnlyOnce(Event.Type.FAILOVER_BLOCKED)
                .doesNotContain(Event.Type.FAILOVER_UNBLOCKED);

        world.interventions().end("f1", world.now);
        world.run(Duration.ofSeconds(10));
        assertThat(world.published().of(A)).isZero();
        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.FAILOVER_UNBLOCKED);
    }

    private void freeze() {
        world.interventions()
                .put(new Intervention.Freeze(
                        "f1",
                        Optional.empty(),
                        Intervention.Freeze.Scope.EVERYTHING,
                        new Intervention.Claim(
                                "anna", "release", world.now, world.now.plus(Duration.ofHours(8)), new TreeSet<>())));
    }

    @Test
    void a_drain_reaches_its_end_time() {
        world.run(Duration.ofSeconds(10));
        world.interventions()
                .put(new Intervention.Drain(
                        "d1",
                        A,
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new Intervention.Claim(
                                "anna", "maintenance", world.now, world.now.plusSeconds(60), new TreeSet<>())));
        world.run(Duration.ofSeconds(70));

        assertThat(world.eventTypes()).containsOnlyOnce(Event.Type.DRAIN_ENDED);
    }
}
