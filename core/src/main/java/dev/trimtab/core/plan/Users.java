package dev.trimtab.core.plan;

import dev.trimtab.core.name.RegionId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Users of one region who are to be moved.
 *
 * @param from the target that they leave; empty for users without one
 * @param to where they may go
 */
record Users(RegionId region, Optional<Target> from, int bp, Ranking to) {

    Users(Target from, int bp, Ranking to) {
        this(from.region(), Optional.of(from), bp, to);
    }

    static int sum(List<Users> all) {
        return all.stream().mapToInt(Users::bp).sum();
    }

    Target source() {
        return from.orElseThrow();
    }

    /** Whether they have a destination, with or without room. */
    boolean mayMove() {
        return !to.isEmpty();
    }

    Users part(int partBp) {
        return new Users(region, from, Math.clamp(partBp, 0, bp), to);
    }

    /** Without those whom a plan has taken off their target. */
    Users remainingIn(Plan plan) {
        return part(bp - (source().heldBp() - source().shareIn(plan)));
    }

    /** A few stay on an edge if the others can only go to an origin. Otherwise the rule {@code live-edge} could hold all moves. */
    Users keepingAnEdge() {
        return source().edge() && !source().situation().oneAnswer() && to.all().noneMatch(Target::edge)
                ? part(bp - CapacityLimits.TRICKLE_BP)
                : this;
    }

    Users onlyTo(Predicate<Target> allowed) {
        return toward(to.only(allowed));
    }

    Users preferring(Predicate<Target> first) {
        return toward(to.preferring(first));
    }

    Users toward(Ranking others) {
        return new Users(region, from, bp, others);
    }
}
