package dev.trimtab.operations.round;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.operations.status.ProviderAcceptance;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Raises an event when the providers of a name hold different plans for too long, and one when this has ended. Used
 * only by the thread of the control loop.
 */
final class ProviderDivergence {
    private final EventSink events;
    private final Map<SteeredName, Since> divergence = new TreeMap<>();
    private final Set<SteeredName> reported = new HashSet<>();

    /** @param since when a difference was first observed */
    private record Since(Instant since, ProviderAcceptance acceptance) {}

    ProviderDivergence(EventSink events) {
        this.events = events;
    }

    /** Called when the state of a name has changed. */
    void seen(NameView view, Instant now) {
        SteeredName name = view.spec().name();
        boolean asked = view.syncStatuses().values().stream()
                .noneMatch(syncStatus -> syncStatus.state() == SyncStatus.State.UNKNOWN);
        if (view.publication().isPresent() && !asked) {
            return;
        }
        if (view.publication().isEmpty() || view.syncStatuses().size() < 2) {
            divergence.remove(name);
            return;
        }
        ProviderAcceptance acceptance = ProviderAcceptance.of(view);
        if (acceptance.behind().isEmpty()) {
            divergence.remove(name);
        } else {
            // With several plans in a row, the time counts from the first plan that not all providers accepted.
            divergence.merge(
                    name, new Since(now, acceptance), (before, after) -> new Since(before.since(), after.acceptance()));
        }
    }

    void raise(RoundView round) {
        Duration most = round.spec().publish().maxDivergence();
        Instant now = round.at();
        divergence.forEach((name, seen) -> {
            if (!round.asOf(name).isBefore(seen.since().plus(most)) && reported.add(name)) {
                events.accept(Event.of(
                                Event.Type.PROVIDERS_APART,
                                now,
                                name,
                                "the providers of " + name + (seen.acceptance().certain() ? "" : " may")
                                        + " have held different plans for "
                                        + Duration.between(seen.since(), now).toSeconds() + " s: "
                                        + seen.acceptance().sentence())
                        .with("holding", seen.acceptance().holding())
                        .with("behind", seen.acceptance().behind().size()));
            }
        });
        reported.removeIf(name -> {
            boolean over = !divergence.containsKey(name);
            if (over) {
                events.accept(Event.of(
                        Event.Type.PROVIDER_RECOVERED, now, name, "all providers of " + name + " hold the same plan"));
            }
            return over;
        });
    }

    void retain(Set<SteeredName> steered) {
        divergence.keySet().retainAll(steered);
        reported.retainAll(steered);
    }
}
