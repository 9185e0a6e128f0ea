package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanReasons.until;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Planner.Proposal;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The users of regions that are no longer planned separately. No new plan can contain such a region, so they get the shares of
 * {@code default} with the name's next write. This class decides when they get a write of their own.
 *
 * @param notes told why they stay
 */
record RemovedRegions(Situation situation, BiConsumer<RegionId, String> notes) {

    /** A proposal that changes no share of the other regions; empty if this reason does not ask for it, or these users wait. */
    Optional<Proposal> propose(Why why) {
        if (situation.removedRegions().isEmpty() || !askedFor(why)) {
            return Optional.empty();
        }
        Optional<String> wait = untilTargetsWork(why)
                .or(() -> gaining().flatMap(to -> waitFor(to).stream()).findFirst());
        if (wait.isPresent()) {
            notes.accept(
                    RegionId.DEFAULT,
                    "users of " + situation.removedRegions() + " keep their own shares, waiting" + wait.get());
            return Optional.empty();
        }
        Plan plan = situation.published();
        boolean begins =
                canWait() && gaining().anyMatch(to -> awayAfterFault(to).isPresent());
        return Optional.of(new Proposal(why, Optional.of(plan), plan, begins, Set.of()));
    }

    private boolean askedFor(Why why) {
        return switch (why) {
            case FAILOVER -> onDeadTarget() || losing().anyMatch(from -> configured(from) && from.sorryPage());
            case OPERATOR -> losing().anyMatch(this::commandedOff);
            case REBALANCE -> true;
            case FIRST, RELIEF, RETURN -> false;
        };
    }

    private boolean onDeadTarget() {
        return losing().filter(this::configured)
                .flatMap(from -> successors(from.cdn()))
                .anyMatch(Target::unhealthy);
    }

    private boolean commandedOff(Target from) {
        return from.drained()
                || situation
                        .pin(from.region())
                        .filter(pin -> pin.shares().equals(next()))
                        .isPresent();
    }

    /** Whether nothing is wrong with the targets that they would leave. */
    private boolean canWait() {
        return losing().allMatch(from -> configured(from)
                && !from.sorryPage()
                && !commandedOff(from)
                && from.barred().isEmpty()
                && successors(from.cdn()).noneMatch(now -> now.unhealthy() || now.failsPartly()));
    }

    /**
     * The safety rules see no move in this proposal, because all loads are calculated as if it had been written. Nor do status and dry
     * runs see these users. So those on a dead or drained target wait only for the limits of an origin.
     */
    private Optional<String> waitFor(Target to) {
        if (onDeadTarget() || losing().anyMatch(this::commandedOff)) {
            return to.edge() ? Optional.empty() : untilRoom(to);
        }
        return untilCommandEnds(to)
                .or(() -> untilRoom(to))
                .or(() -> untilErrorsEnd(to))
                .or(() -> untilReturn(to).filter(any -> canWait()));
    }

    /** Users who must leave do not wait for the first verdicts of a new region. */
    private Optional<String> untilTargetsWork(Why why) {
        Predicate<Target> needsVerdict =
                to -> why == Why.REBALANCE || to.region().equals(RegionId.DEFAULT);
        Predicate<Target> doubtful = to -> to.verdict().state().fails() || (!to.usable() && needsVerdict.test(to));
        return next().bp().keySet().stream()
                .filter(cdn -> situation.name().target(cdn).isEmpty()
                        || successors(cdn).anyMatch(doubtful))
                .findFirst()
                .map(cdn -> " until " + cdn + " is known to work");
    }

    private Optional<String> untilCommandEnds(Target to) {
        return to.drain()
                .map(drain -> " for the end of drain " + drain.id())
                .or(() -> situation.writablePin(to.region()).map(pin -> " for the end of pin " + pin.id()));
    }

    private Optional<String> untilRoom(Target to) {
        boolean fits = successors(to.cdn())
                .flatMap(now -> situation.limits().of(now).stream())
                .allMatch(limit -> limit.allows(situation.published()));
        return to.barred()
                .map(why -> " for " + to + ": " + why)
                .or(() -> Guard.when(!fits, () -> " until " + to + " has room for them"));
    }

    private Optional<String> untilErrorsEnd(Target to) {
        return successors(to.cdn())
                .filter(now -> now.failsPartly() || now.regionalOutage().isPresent())
                .findFirst()
                .map(now -> " until " + now + " works for all users (" + now.healthInNumbers() + ")");
    }

    /** The region has no verdicts any more. If the hold-down had not begun, it counts from those that include its users now. */
    private Optional<String> untilReturn(Target to) {
        return awayAfterFault(to).flatMap(left -> {
            Instant works = successors(to.cdn())
                    .map(now -> now.verdict().sameUseSince())
                    .reduce(left.leftAt(), (one, other) -> Collections.max(List.of(one, other)));
            return situation
                    .pending(left.returnsAt().orElse(works.plus(left.holdDown())))
                    .map(end -> until(end) + " (hold-down of " + to + ")")
                    .or(() -> to.returns().closed().map(what -> " " + what));
        });
    }

    private Optional<TargetState.Away> awayAfterFault(Target to) {
        return to.state() instanceof TargetState.Away left && to.remembered().afterFault()
                ? Optional.of(left)
                : Optional.empty();
    }

    /** A CDN in the regions that may have these users now: {@code default}, and new ones. A renamed region is a new one. */
    private Stream<Target> successors(CdnId cdn) {
        Set<RegionId> published = situation.current().orElseThrow().shares().keySet();
        return situation.regions().stream()
                .filter(region -> region.equals(RegionId.DEFAULT) || !published.contains(region))
                .map(region -> situation.target(region, cdn));
    }

    /** Targets in removed regions have a state, but no verdict. */
    private Stream<Target> gaining() {
        return situation.removedRegions().stream()
                .flatMap(situation::targets)
                .filter(to -> next().of(to.cdn()) > to.heldBp());
    }

    /** These may also be removed CDNs. */
    private Stream<Target> losing() {
        return situation.removedRegions().stream()
                .flatMap(region -> held(region).bp().keySet().stream().map(cdn -> situation.target(region, cdn)))
                .filter(from -> next().of(from.cdn()) < from.heldBp());
    }

    private boolean configured(Target target) {
        return situation.name().target(target.cdn()).isPresent();
    }

    private Shares next() {
        return held(RegionId.DEFAULT);
    }

    private Shares held(RegionId region) {
        return situation.current().orElseThrow().in(region);
    }
}
