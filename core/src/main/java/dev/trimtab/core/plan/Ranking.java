package dev.trimtab.core.plan;

import dev.trimtab.core.name.CdnId;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Targets of one region in groups, the best first. Users go to the first group that has room, divided by weight. */
record Ranking(List<List<Target>> groups) {
    static final Ranking NONE = new Ranking(List.of());

    Ranking {
        groups = groups.stream().filter(group -> !group.isEmpty()).toList();
    }

    static Ranking oneGroup(Stream<Target> targets) {
        return new Ranking(List.of(targets.toList()));
    }

    boolean isEmpty() {
        return groups.isEmpty();
    }

    /** The first group; empty without any. */
    List<Target> best() {
        return isEmpty() ? List.of() : groups.getFirst();
    }

    Stream<Target> all() {
        return groups.stream().flatMap(List::stream);
    }

    List<CdnId> cdns() {
        return all().map(Target::cdn).toList();
    }

    Ranking only(Predicate<Target> allowed) {
        return new Ranking(groups.stream()
                .map(group -> group.stream().filter(allowed).toList())
                .toList());
    }

    Ranking then(Ranking worse) {
        return new Ranking(Stream.concat(groups.stream(), worse.groups.stream()).toList());
    }

    /** With some targets before all others. */
    Ranking preferring(Predicate<Target> which) {
        return only(which).then(only(which.negate()));
    }

    /** With some targets after the others of their group. The test gets a target and its group. */
    Ranking lastInGroup(BiPredicate<Target, List<Target>> which) {
        return groups.stream()
                .map(group -> oneGroup(group.stream()).preferring(to -> !which.test(to, group)))
                .reduce(NONE, Ranking::then);
    }
}
