package dev.trimtab.operations.round;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.WWW;
import static dev.trimtab.operations.round.DrilledWorld.EVERYWHERE;
import static dev.trimtab.operations.round.DrilledWorld.HOLD;
import static dev.trimtab.operations.round.DrilledWorld.MAX;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillRun.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The view of a name that a busy controller has postponed is older than its round. */
class PostponedNamesTest {
    private final DrilledWorld drilled = new DrilledWorld();

    @Test
    void a_drill_stops_when_its_verdicts_are_a_minute_old() {
        Drill.Live drill = new Drill.LiveDrain(WWW, A, EVERYWHERE, Duration.ZERO, HOLD, MAX);
        drilled.start(drill);
        drilled.until(Stage.HOLDING);

        assertThat(DrillGuardrails.broken(DrillNames.of(postponedFor(drilled.round(), 59), drill), drilled.run()))
                .isEmpty();
        assertThat(DrillGuardrails.broken(DrillNames.of(postponedFor(drilled.round(), 61), drill), drilled.run()))
                .containsExactly("Trimtab is overloaded: verdicts are older than 60 s");
    }

    @Test
    void providers_count_as_apart_only_for_the_time_in_which_that_was_seen() {
        List<Event> events = new ArrayList<>();
        ProviderDivergence divergence = new ProviderDivergence(events::add);
        TreeMap<ProviderId, SyncStatus> statuses =
                new TreeMap<>(drilled.world.view().syncStatuses());
        ProviderId other = new ProviderId("other");
        statuses.put(other, statuses.firstEntry().getValue());
        drilled.world.fail(A, FailureClass.STATUS);
        drilled.world.run(Duration.ofSeconds(5));
        statuses.putAll(drilled.world.view().syncStatuses());
        RoundView round = drilled.round();
        divergence.seen(
                drilled.world.view().withSyncStatuses(statuses),
                round.at().minus(round.spec().publish().maxDivergence()));

        divergence.raise(postponedFor(round, 1));
        assertThat(events).isEmpty();
        divergence.raise(round);
        assertThat(events).extracting(Event::type).containsExactly(Event.Type.PROVIDERS_APART);
    }

    private static RoundView postponedFor(RoundView round, int seconds) {
        return new RoundView(
                round.at(),
                round.spec(),
                round.lease(),
                round.vantages(),
                round.names(),
                List.of(),
                Map.of(WWW, round.at().minusSeconds(seconds)),
                round.testWrites(),
                round.orphans(),
                round.signals(),
                round.leader(),
                round.convergences(),
                round.answers(),
                round.gates());
    }
}
