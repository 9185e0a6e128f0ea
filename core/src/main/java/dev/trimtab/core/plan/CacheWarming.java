package dev.trimtab.core.plan;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.Planner.Proposal;
import dev.trimtab.core.spec.CdnKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The first percent for a cold cache, when the origin's limit stops a move. Without users it would never warm up for the others.
 * This percent may use the origin's headroom.
 *
 * @param base the shares before the move
 * @param waiting the users who cannot move
 * @param insteadOf where the users of a full origin may go to make room
 */
record CacheWarming(
        Situation situation,
        CapacityLimits limits,
        Plan base,
        List<Users> waiting,
        Function<Target, Ranking> insteadOf) {
    /** Moves one percent of each region to a cold cache that its waiting users need; empty if there is none. */
    Optional<Proposal> propose(Why why, BiConsumer<RegionId, String> notes) {
        Predicate<Target> needed = why == Why.FAILOVER || why == Why.OPERATOR ? neededLater() : usefulWhenWarm();
        Plan plan = base;
        for (Users users : waiting) {
            RegionId region = users.region();
            for (Target to : users.to().all().toList()) {
                if (to.cacheUnused() && needed.test(to) && plan.in(region).equals(base.in(region))) {
                    Optional<Plan> begun = withFirstPercent(plan, users.onlyTo(to::equals), why);
                    if (begun.isPresent()) {
                        plan = begun.get();
                        notes.accept(
                                region,
                                "the origin is at its limit: the other users follow when the cache of " + to
                                        + " is warm");
                    }
                }
            }
        }
        return Proposal.of(situation, why, base, plan, false);
    }

    /**
     * For users of a dead edge, the origin's limit does not count: the expected load contains misses that the edge no longer sends. If
     * those of a sorry page do not fit, the origin's own users go. That lowers its load.
     */
    private Optional<Plan> withFirstPercent(Plan plan, Users users, Why why) {
        boolean dead = why == Why.FAILOVER && users.source().unhealthyEdge();
        List<Users> candidates = new ArrayList<>(List.of(users));
        if (users.source().sorryPage()) {
            users.source()
                    .others()
                    .filter(other -> other.spec().kind() == CdnKind.ORIGIN)
                    .map(origin -> new Users(origin, origin.shareIn(plan), insteadOf.apply(origin)))
                    .forEach(direct -> candidates.add(direct.onlyTo(users.to().best()::contains)));
        }
        for (Users some : candidates) {
            Allocation more = new Allocation(situation, limits, plan)
                    .with(dead ? CapacityLimits.Use.DIRECT : CapacityLimits.Use.HEADROOM);
            Users few = some.part(CapacityLimits.TRICKLE_BP);
            if (few.bp() == CapacityLimits.TRICKLE_BP && more.move(List.of(few)).isEmpty()) {
                return Optional.of(more.plan());
            }
        }
        return Optional.empty();
    }

    /** The edges that users who must leave will need: for their capacity, or because the others load the origin too much even when warm. */
    private Predicate<Target> neededLater() {
        Allocation direct = new Allocation(situation, limits, base).with(CapacityLimits.Use.DIRECT);
        direct.move(waiting);
        return to -> direct.shares(to.region()).of(to.cdn()) > to.shareIn(base)
                || (to.healthy()
                        && cachesBetterThanOneInUse(to)
                        && movedWhenWarm().fillsOrigin());
    }

    /** For users who may also stay: the edges to which more than the first percent can move once all caches are warm. */
    private Predicate<Target> usefulWhenWarm() {
        Allocation warm = movedWhenWarm();
        return to -> warm.shares(to.region()).of(to.cdn()) > to.shareIn(base) + CapacityLimits.TRICKLE_BP;
    }

    private boolean cachesBetterThanOneInUse(Target edge) {
        return edge.others().anyMatch(other -> other.heldBp() > 0 && !other.leaving() && edge.cachesBetterThan(other));
    }

    private Allocation movedWhenWarm() {
        Allocation warm = new Allocation(situation, CapacityLimits.whenWarm(situation), base);
        warm.move(waiting);
        return warm;
    }
}
