package dev.trimtab.core.plan;

import dev.trimtab.core.name.Shares;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a controller assumes of the CDNs when it reads a plan from DNS that it has not made: after the loss of its store, or as a follower.
 * Records do not say why users left a CDN, or since when one has users. So it assumes a fault, and a cache that is not full.
 */
public final class InferredStates {
    private InferredStates() {}

    /** @param before with the plan and the states that were known. States other than {@code In} are kept */
    public static TargetStates of(Situation before, Plan held) {
        TreeMap<TargetStates.Key, StateWithRelapses> states = new TreeMap<>();
        for (Target target : before.after(held).allTargets()) {
            if (held.shares().containsKey(target.region())) {
                StateWithRelapses known = target.remembered();
                StateWithRelapses next = target.in() ? state(target) : known;
                boolean gained = target.heldBp()
                        > before.target(target.region(), target.cdn()).heldBp();
                next = gained ? withCache(target, next) : next;
                if (!next.equals(known)) {
                    states.put(target.key(), next);
                }
            }
        }
        return before.targetStates().with(states);
    }

    private static StateWithRelapses state(Target target) {
        Situation situation = target.situation();
        StateWithRelapses known = target.remembered();
        Instant now = situation.now();
        Duration holdDown = situation.failback().holdDown();
        int share = target.heldBp();
        if (!belowUsualShare(target)) {
            // Its return may have passed its own share. The users of an origin or a standby then follow in steps, too.
            boolean mayGrow = share > 0 && target.weight() > 0 && situation.anyStandsIn(target.region());
            return mayGrow ? known.with(known.relapses().back(now)) : known;
        }
        if (share == 0 && !target.ending()) {
            // A CDN that has been healthy since the moment when users left counts as drained, not as failed.
            Instant left = now.minusMillis(1);
            return known.with(new TargetState.Out(left, holdDown, Optional.empty()))
                    .with(known.faults().failingAtLatest(left));
        }
        if (share > 0 && !target.ending() && full(target)) {
            return known.with(new TargetState.Returning(share, now, now));
        }
        // No users have moved now, so no pause follows.
        return known.with(
                new TargetState.Eased(share, now.minus(situation.failback().stepEvery()), holdDown, Optional.empty()));
    }

    /** With one answer, only CDNs that are preferred to the published one are. */
    private static boolean belowUsualShare(Target target) {
        int usual = target.weight() > 0 ? target.configuredBp() : target.warmBp();
        if (target.heldBp() > 0) {
            return target.heldBp() < usual - Shares.PROVIDER_ROUNDING_BP;
        }
        return usual > 0 && !(target.situation().oneAnswer() && preferredOneServes(target));
    }

    private static boolean preferredOneServes(Target target) {
        return target.others().anyMatch(other -> other.heldBp() > 0 && Target.PREFERRED.compare(other, target) > 0);
    }

    /** A cache counts as filled by the part of its final share that the CDN has. For a standby, that may be all users. */
    private static StateWithRelapses withCache(Target target, StateWithRelapses states) {
        boolean standsIn = target.standby() && target.heldBp() > target.warmBp() + Shares.PROVIDER_ROUNDING_BP;
        boolean mayFill = standsIn || (target.weight() > 0 && belowUsualShare(target));
        if (target.spec().cache().isEmpty() || !mayFill || full(target)) {
            return states;
        }
        double filled = (double) target.heldBp() / (standsIn ? Shares.WHOLE : target.configuredBp());
        return states.with(
                new StateWithRelapses.Cache(filled, target.situation().now()));
    }

    /** Whether a capacity or a custom rule explains its share. */
    private static boolean full(Target target) {
        return target.situation().limits().andRulesOnShares().full(target);
    }
}
