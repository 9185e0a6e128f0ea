package dev.trimtab.core.safety;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.Planner;
import dev.trimtab.core.spec.Fact;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the moves of a proposal that a safety rule is against: by region, then by source, then by destination. */
record HeldMoves(Decider.Input input, Planner.Proposal moves) {

    /** What to leave out when a rule holds the moves. If it holds no region alone, one of them waits for the next write. */
    Planner.Refused refusing(Planner.Refused refused) {
        Planner.Refused next = refused;
        for (RegionId region : moves.regions()) {
            if (holds(moves.in(region))) {
                next = refusing(region, next);
            }
        }
        return next.equals(refused) ? refused.with(moves.regions().getLast()) : next;
    }

    /** Within a region: some of the targets that users leave, or else those that they go to, or else everything. */
    private Planner.Refused refusing(RegionId region, Planner.Refused refused) {
        List<CdnId> sources = moves.losing(region);
        List<CdnId> held = heldAmong(sources, region);
        Planner.Refused next = held.equals(sources) ? refused : refused.with(region, held);
        if (next.equals(refused) && !heldForAnyDestination(moves.in(region))) {
            next = refused.with(region, heldAmong(moves.gaining(region), region));
        }
        return next.equals(refused) ? refused.with(region) : next;
    }

    /**
     * Whether no other destination is worth planning. The two built-in rules ignore it, and may hold thousands of names at once.
     * A limit on the size of a move would only be evaded by smaller ones.
     */
    private boolean heldForAnyDestination(Planner.Proposal part) {
        Set<String> rules =
                new HashSet<>(List.of(ChangeRules.NAMES_AT_ONCE.name(), ChangeRules.TEST_WRITES_FAIL.name()));
        input.situation().spec().safetyRules().stream()
                .filter(rule -> rule.fact() == Fact.SHARE_MOVED)
                .forEach(rule -> rules.add(rule.id()));
        return input.examine(part).stream().anyMatch(result -> result.holds() && rules.contains(result.rule()));
    }

    /** The targets whose own moves are held; the last one if the moves are held only together. */
    private List<CdnId> heldAmong(List<CdnId> targets, RegionId region) {
        List<CdnId> held = targets.stream()
                .filter(cdn -> targets.size() == 1 || holds(moves.in(region, cdn)))
                .toList();
        return held.isEmpty() ? List.of(targets.getLast()) : held;
    }

    private boolean holds(Planner.Proposal part) {
        return TargetRules.allowingRemovedCdns(input.examine(part)).stream().anyMatch(RuleResult::holds);
    }
}
