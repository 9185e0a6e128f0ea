package dev.trimtab.core.control;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The names that a round must process: those with new input, and those whose time has come. The others cost nothing,
 * whatever their number. Used only by the thread of the control loop.
 */
final class WorkQueue {
    private final Map<SteeredName, Instant> dueAt = new HashMap<>();
    /** An entry counts only if {@link #dueAt} has the same time. */
    private final PriorityQueue<Due> byTime = new PriorityQueue<>(Comparator.comparing(Due::at));

    /** Replaced after each round: reading and clearing a set takes as long as it was large at most. */
    private Set<SteeredName> queued = new HashSet<>();

    private Map<SteeredName, Instant> postponed = Map.of();

    private boolean all = true;

    private record Due(Instant at, SteeredName name) {}

    /** Queues all names that differ between the inputs of two rounds. */
    void add(Optional<RoundInput> before, RoundInput input) {
        all |= before.isEmpty() || !before.get().sameForAllNames(input);
        queued.addAll(input.changedNames());
        for (Intervention changed :
                before.map(old -> old.changedInterventions(input)).orElse(List.of())) {
            List<SteeredName> names = input.spec().names().keySet().stream()
                    .filter(changed::concerns)
                    .toList();
            all |= names.size() == input.spec().names().size();
            if (!all) {
                queued.addAll(names);
            }
        }
    }

    void add(SteeredName name) {
        queued.add(name);
    }

    /** Ends a round. The names that it had no time for come first in the next one. */
    void postpone(Collection<NameSpec> left, Instant previousRound) {
        Map<SteeredName, Instant> since = new LinkedHashMap<>();
        left.forEach(name -> since.put(name.name(), postponed.getOrDefault(name.name(), previousRound)));
        postponed = Collections.unmodifiableMap(since);
    }

    /** For each of them, the last round after which it was up to date. */
    Map<SteeredName, Instant> postponed() {
        return postponed;
    }

    /** Processes the name at this time, or earlier if it gets new input. */
    void addAt(SteeredName name, Instant at) {
        if (!at.equals(dueAt.put(name, at))) {
            byTime.add(new Due(at, name));
        }
    }

    /** Removes and returns the names to process now: the postponed ones in their order, then the others alphabetically. */
    List<NameSpec> take(Spec spec, Instant now) {
        while (!byTime.isEmpty() && !byTime.peek().at().isAfter(now)) {
            Due due = byTime.remove();
            if (dueAt.remove(due.name(), due.at())) {
                queued.add(due.name());
            }
        }
        List<NameSpec> names = all || queued.size() > spec.names().size() / 8
                ? spec.names().values().stream()
                        .filter(name -> all || queued.contains(name.name()))
                        .toList()
                : queued.stream()
                        .sorted()
                        .flatMap(name -> Optional.ofNullable(spec.names().get(name)).stream())
                        .toList();
        queued = new HashSet<>();
        all = false;
        return postponed.isEmpty() ? names : afterPostponed(names, spec);
    }

    private List<NameSpec> afterPostponed(List<NameSpec> others, Spec spec) {
        Set<SteeredName> first = postponed.keySet();
        return Stream.concat(
                        first.stream()
                                .flatMap(name -> Stream.ofNullable(spec.names().get(name))),
                        others.stream().filter(name -> !first.contains(name.name())))
                .toList();
    }
}
