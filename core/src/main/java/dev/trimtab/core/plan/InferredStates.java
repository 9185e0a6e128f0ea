package dev.trimtab.core.plan;

import dev.trimtab.core.name.Shares;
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
        int share = target.heldBp();
        if (!belowUsualShare(target)) {
            // Its return may have passed its own share. As one that is just back, it gets further users only in steps.
            boolean mayReturn =
                    share > 0 && target.weight() > 0 && target.others().anyMatch(InferredStates::standsIn);
            return mayReturn ? known.with(known.relapses().back(now)) : known;
        }
        if (share == 0 && !target.ending()) {
            // A CDN that has been healthy since the moment when users left counts as drained, not as failed.
            Instant left = now.minusMillis(1);
            return known.with(new TargetState.Out(left, situation.failback().holdDown(), Optional.empty()))
                    .with(known.faults().failingAtLatest(left));
        }
        if (!target.ending() && shareExplained(target)) {
            return known.with(new TargetState.Returning(share, now, now));
        }
        return known.with(TargetMemory.reducedWithoutMove(target));
    }

    /** Whether it has fewer users than its weight or its warm share would give it. A single answer names only the preferred CDN. */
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

    /** Like {@link Target#standsIn}, but a provider may have rounded a warm share up. */
    private static boolean standsIn(Target target) {
        return target.weight() == 0 && target.heldBp() > target.warmBp() + Shares.PROVIDER_ROUNDING_BP;
    }

    /** A cache that may still be filling counts as filled by the part of its final share that the CDN has. */
    private static StateWithRelapses withCache(Target target, StateWithRelapses states) {
        boolean mayFill = target.standby()
                ? standsIn(target) && moveUnfinished(target)
                : target.weight() > 0 && belowUsualShare(target);
        if (target.spec().cache().isEmpty() || !mayFill || shareExplained(target)) {
            return states;
        }
        double filled = (double) target.heldBp() / (target.standby() ? Shares.WHOLE : target.configuredBp());
        return states.with(
                new StateWithRelapses.Cache(filled, target.situation().now()));
    }

    /** Whether more users may be on their way to a standby: from a CDN that they have left in part, an origin or a sorry page. */
    private static boolean moveUnfinished(Target standby) {
        return standby.situation()
                .targets(standby.region())
                .anyMatch(from -> from.edge() ? from.heldBp() > 0 && belowUsualShare(from) : standsIn(from));
    }

    /** Whether a pin, a capacity or a custom rule explains its share. */
    private static boolean shareExplained(Target target) {
        Situation situation = target.situation();
        return situation.pinned(target.region())
                || situation.limits().andRulesOnShares().full(target);
    }
}
