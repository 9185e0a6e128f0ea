package dev.trimtab.core.safety;

import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.intervention.Intervention.Freeze.Scope;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.safety.Decision.Disposition;
import dev.trimtab.core.spec.SafetyRuleSpec;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Which gates of origins a name needs. An origin fails its probes until its gate opens, so the name is decided a second time, as if
 * all gates were open. That decision is never written.
 *
 * @param fallback the decision without the origins that are unavailable; their gates are still asked, too
 */
public record GateDecision(Situation situation, Decision ifOpen, Optional<GateDecision> fallback) {
    /** @param situation with a published plan */
    public static GateDecision of(Decider.Input asked, Situation situation) {
        return of(asked, situation, Set.of());
    }

    private static GateDecision of(Decider.Input asked, Situation situation, Set<CdnId> except) {
        Decision ifOpen = Decider.decide(asked.withoutWaits(situation.withOpenGates(except)))
                .decision();
        Set<CdnId> tried = new HashSet<>(except);
        ifOpen.wanted().map(situation::unavailableOrigins).ifPresent(tried::addAll);
        return new GateDecision(
                situation, ifOpen, tried.equals(except) ? Optional.empty() : Optional.of(of(asked, situation, tried)));
    }

    /** Origins behind gates that have users, or would get some with the next write. */
    public SortedSet<CdnId> needed() {
        boolean automated = Decider.automated(situation.name(), situation.interventions());

        boolean follows = ifOpen.writes()
                || ifOpen.disposition() == Disposition.AWAIT_APPROVAL
                || (automated && heldForSomeTime());
        TreeSet<CdnId> needed = new TreeSet<>(
                situation.originsToOpen((follows ? ifOpen.wanted() : situation.current()).orElseThrow(), automated));
        fallback.map(GateDecision::needed).ifPresent(needed::addAll);
        return needed;
    }

    /** Whether a custom rule holds the plan until its condition has lasted. That condition may need the open gate. */
    private boolean heldForSomeTime() {
        return customRule().filter(rule -> !rule.lasting().isZero()).isPresent();
    }

    /** The custom rule that holds the plan. */
    public Optional<SafetyRuleSpec> customRule() {
        return situation.spec().safetyRules().stream()
                .filter(rule -> ifOpen.heldBy().map(RuleResult::rule).equals(Optional.of(rule.id())))
                .findFirst();
    }

    /** Names the freeze or custom rule that holds the failover for which a gate would open. Its numbers are only assumed, so they are left out. */
    public Optional<String> whyClosed() {
        if (ifOpen.move() != Move.ESCAPE) {
            return Optional.empty();
        }
        return situation
                .interventions()
                .freezeOf(situation.name().name(), Scope.EVERYTHING)
                .map(freeze -> "freeze " + freeze.id())
                .or(() -> customRule()
                        .filter(rule -> rule.lasting().isZero())
                        .map(rule -> "rule " + rule.id() + " (" + rule + ")"))
                .flatMap(holder -> situation.originsToOpen(ifOpen.wanted().orElseThrow(), false).stream()
                        .filter(origin -> !needed().contains(origin)
                                && situation.gates().get(origin) instanceof OriginGate.Closed)
                        .findFirst()
                        .map(origin -> "the gate of " + origin + " is not opened, because " + holder
                                + " would hold the failover"));
    }
}
