package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.port.WriteLanes.Urgency;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.fake.FakeDnsProvider.Condition;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** An adapter does not send a call, to stay within a rate limit. That is a wait, and no failure of the provider. */
class DeferredCallTest {
    private final World world = new World().run(Duration.ofSeconds(10));

    @ParameterizedTest
    @EnumSource(names = {"DEFERS_CALLS", "DEFERS_WRITES"})
    void a_failover_raises_no_alarm_and_its_pauses_do_not_grow(Condition limit) {
        world.fail(A, FailureClass.STATUS);
        run(limit, 35);
        assertThat(world.view().whyUnwrittenAt(status())).isEqualTo("the write waits for its turn");

        run(Condition.WELL, 3);
        assertThat(world.published().of(A)).isZero();
        assertThat(world.eventTypes())
                .doesNotContain(Event.Type.WRITE_FAILED, Event.Type.PROVIDER_DEGRADED, Event.Type.PROVIDER_RECOVERED);
    }

    @ParameterizedTest
    @CsvSource({"DEFERS_CALLS, PROVIDER_DEGRADED", "DEFERS_WRITES, WRITE_FAILED"})
    void a_limit_that_never_allows_the_call_is_reported(Condition limit, Event.Type report) {
        world.fail(A, FailureClass.STATUS);
        run(limit, 310);

        assertThat(world.eventTypes()).contains(report);
        assertThat(status().inSync()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"DEFERS_CALLS", "DEFERS_WRITES", "UNREACHABLE"})
    void a_failover_still_passes_drains_after_its_provider_was_unavailable(Condition unavailable) {
        world.fail(A, FailureClass.STATUS);
        run(unavailable, 20);

        assertThat(world.trouble.urgencies).contains(Urgency.OUTAGE).doesNotContain(Urgency.FAILOVER);
    }

    @ParameterizedTest
    @EnumSource(names = {"DEFERS_CALLS", "DEFERS_WRITES"})
    void a_drain_that_ends_meanwhile_is_not_written(Condition limit) {
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), world.claim()));
        run(limit, 10);
        world.interventions().end("d1", world.now);
        run(Condition.WELL, 10);

        assertThat(world.provider.applied()).allMatch(set -> set.shares().of(A) == 5_000);
    }

    @Test
    void a_deferred_routine_read_is_repeated_soon() {
        world.provider.lose(WWW);
        run(Condition.DEFERS_CALLS, 60);
        assertThat(status().trouble()).isEmpty();

        run(Condition.WELL, 4);
        assertThat(world.provider.look(WWW).answersNothing()).isFalse();
    }

    @Test
    void lost_records_do_not_count_as_held_while_their_write_is_deferred() {
        world.provider.lose(WWW);
        run(Condition.DEFERS_WRITES, 60);

        assertThat(status().inSync()).isFalse();
        assertThat(status().trouble()).contains("throttled");
    }

    @Test
    void a_deferred_first_read_raises_no_alarm() {
        World fresh = new World();
        fresh.provider.condition(Condition.DEFERS_CALLS);
        fresh.run(Duration.ofSeconds(10));
        assertThat(fresh.writes()).isZero();
        fresh.provider.condition(Condition.WELL);
        fresh.run(Duration.ofSeconds(4));

        assertThat(fresh.writes()).isOne();
        assertThat(fresh.eventTypes()).doesNotContain(Event.Type.PROVIDER_DEGRADED);
    }

    @Test
    void a_deferred_first_read_does_not_hold_the_first_plan_at_another_provider() {
        FakeDnsProvider free = new FakeDnsProvider(World.DNS, FakeDnsProvider.EXACT);
        FakeDnsProvider limited = new FakeDnsProvider(new ProviderId("limited"), FakeDnsProvider.EXACT);
        limited.condition(Condition.DEFERS_CALLS);

        new World(new TreeMap<>(Map.of(free.id(), free, limited.id(), limited)), (server, name, type, timeout) -> {
                    throw new IllegalStateException("the fakes have no servers");
                })
                .run(Duration.ofSeconds(30));

        assertThat(free.applied()).hasSize(1);
    }

    @Test
    void a_write_is_reported_once_although_the_read_after_it_was_deferred() {
        world.events.clear();
        world.provider.duringNextRead(
                () -> world.provider.duringNextRead(() -> world.provider.condition(Condition.DEFERS_CALLS)));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        assertThat(status().state()).isEqualTo(SyncStatus.State.IN_DOUBT);
        run(Condition.WELL, 70);

        assertThat(world.eventTypes())
                .containsOnlyOnce(Event.Type.WRITE_ACCEPTED)
                .doesNotContain(Event.Type.PROVIDER_RECOVERED);
    }

    @Test
    void a_deferred_write_after_a_restart_hides_no_later_outage() {
        world.restart();
        world.fail(A, FailureClass.STATUS);
        run(Condition.DEFERS_WRITES, 15);
        assertThat(world.view().whyUnwrittenAt(status())).isEqualTo("the write waits for its turn");
        run(Condition.UNREACHABLE, 3);

        assertThat(world.events)
                .anyMatch(event -> event.type() == Event.Type.PROVIDER_DEGRADED
                        && event.sentence().endsWith(": dns does not answer"));
    }

    private void run(Condition condition, int seconds) {
        world.provider.condition(condition);
        world.run(Duration.ofSeconds(seconds));
    }

    private SyncStatus status() {
        return world.view().syncStatuses().get(World.DNS);
    }
}
