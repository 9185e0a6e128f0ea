package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Planner.Refused;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Weighs a failover against what its write does to the users of {@link RemovedCdns}, who cannot stay in any region. Only faults that
 * agents see at present count as harm.
 */
public record FailoverHarm(Situation situation) {
    /** A failover waits only if it harms this many times as many users as it helps: the removed CDN may be switched off already. */
    private static final int HARM_TIMES = 2;

    /** Why the failover to this plan must wait; empty if it need not. */
    public Optional<String> of(Plan wanted) {
        if (situation
                .current()
                .filter(plan -> plan.hasRemovedTargets(situation.name()))
                .isEmpty()) {
            return Optional.empty();
        }
        Plan base = Goals.of(situation).base(Refused.NOTHING);
        int harmedBp = unservedBp(base) - unservedBp(situation.published());
        // This may be the first part of the failover, so all errors count in regions where it finds a working target.
        int helpedBp = failingBp(
                base, region -> situation.probed(region).anyMatch(to -> to.shareIn(wanted) > to.shareIn(base)));
        return Guard.when(
                harmedBp >= Math.max(Goals.MORE_BP, HARM_TIMES * helpedBp),
                () ->
                        "the same write would move users of a removed CDN to failing or full targets, or to a sorry page: that harms "
                                + Shares.percent(harmedBp) + " of all users, and the failover helps at most "
                                + Shares.percent(helpedBp));
    }

    /** The part of all requests that fail, get a sorry page, or exceed the capacity of a target that works. */
    private int unservedBp(Plan plan) {
        SortedMap<RegionId, SortedMap<CdnId, Integer>> answered = CapacityLimits.basisPoints(plan);
        answered.replaceAll((region, shares) -> {
            TreeMap<CdnId, Integer> part = new TreeMap<>(shares);
            part.replaceAll((cdn, bp) -> (int) (bp * (1 - failureRatio(situation.target(region, cdn)))));
            return part;
        });
        return failingBp(plan, any -> true) + (int) situation.limits().overloadBp(answered);
    }

    /** The part of all requests that fail in some regions, or get a sorry page there. */
    private int failingBp(Plan plan, Predicate<RegionId> where) {
        double failing = 0;
        for (RegionId region : situation.regions().stream().filter(where).toList()) {
            for (CdnId cdn : plan.in(region).bp().keySet()) {
                Target on = situation.target(region, cdn);
                failing +=
                        on.shareIn(plan) * failureRatio(on) * situation.spec().usersShare(situation.regions(), region);
            }
        }
        return (int) Math.round(failing);
    }

    /** A removed CDN counts as down if it failed when it was last probed, or if other edges fail because of their origin. */
    private double failureRatio(Target on) {
        if (situation.name().target(on.cdn()).isEmpty()) {
            boolean originFails = on.others().anyMatch(other -> other.is(Verdict.State.ORIGIN_FAULT));
            return on.faults().failingSince().isPresent() || originFails ? 1 : 0;
        }
        if (on.verdict().state().fails() && on.regionalOutage().isEmpty()) {
            return 1;
        }
        return on.sorryPage() || !on.is(Verdict.State.UNKNOWN) ? on.failureRatio() : 0;
    }
}
