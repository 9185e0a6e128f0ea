package dev.trimtab.operations.whatif;

import dev.trimtab.core.control.RecentMoves;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.ResolverAnswers;
import dev.trimtab.core.status.RoundView;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What automation would do with the names in mode {@code observe}: the steps of the control loop, with plans that are
 * never written. It runs beside the loop, on the rounds of the leader, and is used by one thread.
 *
 * <p>A trial starts as if the configured shares had been published an hour ago. Its events belong into the history of
 * decisions only, because nothing really happened.
 */
public final class Trial {
    private final ResolverAnswers resolvers = new ResolverAnswers();
    private final RecentMoves recentMoves = new RecentMoves();
    private final TreeMap<SteeredName, TrialName> names = new TreeMap<>();
    private final TreeMap<SteeredName, NameView> views = new TreeMap<>();

    /** Continues with a newer round. Returns what automation would have done, and what users would have noticed. */
    public List<Event> next(RoundView round, SortedMap<VantageId, ReceivedReport> reports) {
        List<Event> events = new ArrayList<>();
        TreeMap<SteeredName, NameView> observed = new TreeMap<>();
        if (round.lease().isPresent()) {
            round.names().values().stream()
                    .filter(Trial::observed)
                    .forEach(name -> observed.put(name.spec().name(), name));
        }
        names.forEach((id, name) -> {
            if (!observed.containsKey(id)) {
                name.end().ifPresent(events::add);
            }
        });
        names.keySet().retainAll(observed.keySet());
        views.keySet().retainAll(observed.keySet());
        List<ResolverAnswers.Seen> answers =
                observed.isEmpty() ? List.of() : resolvers.of(round.spec(), reports, round.at());
        RecentFailovers recent = recentMoves.begin(round.spec(), views, round.at());
        observed.forEach((id, real) -> names.computeIfAbsent(id, TrialName::new)
                .next(real, round, answers, recent, events)
                .ifPresent(view -> {
                    recentMoves.note(id, view.decision(), () -> view.situation(round));
                    views.put(id, view);
                }));
        return events;
    }

    private static boolean observed(NameView name) {
        return name.spec().automation() == Automation.OBSERVE
                && name.spec().steered()
                && !name.verdicts().isEmpty();
    }

    /** Ends the trial of all names, because this controller stops. */
    public List<Event> end() {
        List<Event> events = new ArrayList<>();
        names.values().forEach(name -> name.end().ifPresent(events::add));
        names.clear();
        return events;
    }
}
