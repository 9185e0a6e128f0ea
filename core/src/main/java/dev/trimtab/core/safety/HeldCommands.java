package dev.trimtab.core.safety;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.PlanReasons;
import dev.trimtab.core.plan.Planner;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.TargetComparison;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.safety.Decision.Disposition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/** Finds the drains and pins of a name that safety rules hold. Plans are made without them, so they keep no users on a failing CDN. */
final class HeldCommands {
    private final Decider.Input input;
    private final Situation situation;
    private final Planner planner;
    private final SequencedMap<Intervention, Decision> heldInterventions = new LinkedHashMap<>();

    /**
     * @param inForce the interventions without those that are held, in the regions where they are
     * @param held with the decision against each, the newest first
     */
    record Result(Interventions inForce, SequencedMap<Intervention, Decision> held) {}

    private HeldCommands(Decider.Input input) {
        this.input = input;
        this.situation = input.situation();
        this.planner = new Planner(situation);
    }

    static Result of(Decider.Input input) {
        Situation situation = input.situation();
        if (situation.current().isEmpty()
                || !situation.interventions().changeSharesOf(situation.name().name())) {
            return new Result(situation.interventions(), new LinkedHashMap<>());
        }
        HeldCommands commands = new HeldCommands(input);
        return new Result(commands.inForce(), commands.heldInterventions);
    }

    private Interventions inForce() {
        List<Intervention> inForce = new ArrayList<>();
        for (Intervention one : situation.interventions().active().reversed()) {
            if (!one.changesShares() || !one.concerns(situation.name().name())) {
                inForce.addFirst(one);
                continue;
            }
            Interventions older = new Interventions(inForce);
            List<Intervention> accepted = new ArrayList<>();
            List<RegionId> regions = situation.regionsOf(one);
            for (RegionId region : regions) {
                Optional<Decision> hold = held(one, region, older);
                if (hold.isEmpty()) {
                    accepted.add(one.in(situation.name().name(), region));
                } else if (!heldInterventions.containsKey(one) && !replaced(one, region)) {
                    heldInterventions.putFirst(one, hold.get());
                }
            }
            inForce.addAll(0, accepted.size() < regions.size() ? accepted : List.of(one));
        }
        return new Interventions(inForce);
    }

    /** Whether a newer pin replaces this one. It is checked all the same, because it applies while the newer one is held. */
    private boolean replaced(Intervention one, RegionId region) {
        return one instanceof Intervention.Pin
                && !situation
                        .interventions()
                        .pinOf(situation.name().name(), region)
                        .equals(Optional.of(one));
    }

    private Optional<Decision> held(Intervention one, RegionId region, Interventions older) {
        Plan current = situation.published();
        if (one instanceof Intervention.Drain drain && current.in(region).of(drain.cdn()) > 0) {
            if (situation.name().target(drain.cdn()).isEmpty()) {
                return heldDrainOfRemovedCdn();
            }
            return LastEdge.against(drain, situation.with(older), region)
                    .flatMap(hold -> refused(situation.withoutRemovedRegions(), List.of(hold)));
        }
        if (one instanceof Intervention.Pin pin && !pin.shares().equals(current.in(region))) {
            Shares present = current.in(region);
            return heldPin(pin, region, present, pin.shares()).or(() -> heldAsOneAnswer(pin, region, present));
        }
        return Optional.empty();
    }

    /** All its users leave in one write, so the drain is judged as a whole. */
    private Optional<Decision> heldDrainOfRemovedCdn() {
        Plan asked = planner.base();
        return refused(
                asked, SafetyReview.examine(input.review(Optional.of(situation.published()), asked, Move.OPERATOR)));
    }

    /** A provider with one answer gives all its users to the largest share of a pin. The rules must allow that, too. */
    private Optional<Decision> heldAsOneAnswer(Intervention.Pin pin, RegionId region, Shares present) {
        if (!situation.oneAnswer()) {
            return Optional.empty();
        }
        return present.singleAnswers().stream()
                .filter(from -> !pin.shares().singleAnswers().contains(from))
                .flatMap(from -> heldPin(pin, region, from, pin.shares().singleAnswer(from)).stream())
                .findFirst();
    }

    private Optional<Decision> heldPin(Intervention.Pin pin, RegionId region, Shares from, Shares to) {
        // Users of removed CDNs in other regions go with the same write.
        Plan before = planner.base().with(region, from);
        Plan asked = before.with(region, to);
        SafetyReview.Input review = input.review(Optional.of(before), asked, Move.OPERATOR);
        List<RuleResult> results = toNewFault(pin, region).map(List::of).orElseGet(() -> SafetyReview.examine(review));
        return refused(
                asked,
                situation.oneAnswer()
                        ? results.stream().map(HeldCommands::withOneAnswerNote).toList()
                        : results);
    }

    /** The rule may have judged other shares than those of the operator's command. */
    private static RuleResult withOneAnswerNote(RuleResult result) {
        return result.holds()
                ? new RuleResult(
                        result.rule(), result.outcome(), result.reason() + PlanReasons.ONE_ANSWER, result.lifts())
                : result;
    }

    /** The decision about an operator's plan, if a rule holds it. */
    private Optional<Decision> refused(Plan asked, List<RuleResult> results) {
        return RuleResult.firstHold(results)
                .map(hold -> Decision.of(
                        situation,
                        Optional.of(PlanReasons.explained(situation, asked, new TreeMap<>())),
                        Move.OPERATOR,
                        Disposition.HOLD,
                        hold.reason(),
                        results));
    }

    /** A pin that is not published yet gives no more users to a target that has failed since. No override changes this. */
    private Optional<RuleResult> toNewFault(Intervention.Pin pin, RegionId region) {
        Shares published = situation.current().orElseThrow().in(region);
        return situation.verdicts(region).values().stream()
                .filter(verdict -> pin.shares().of(verdict.target().cdn())
                        > published.of(verdict.target().cdn()))
                .flatMap(verdict -> newFault(verdict, pin).stream().map(fault -> {
                    CdnId cdn = verdict.target().cdn();
                    return TargetRules.LIVE_EDGE.holds(
                            cdn + " would get " + Shares.percent(pin.shares().of(cdn)) + " of region " + region
                                    + ", but " + fault,
                            "the recovery of " + cdn + ", or a new pin");
                }))
                .findFirst();
    }

    /** What the operator could not know when setting the pin. */
    private Optional<String> newFault(Verdict verdict, Intervention.Pin pin) {
        TargetStates states = situation.targetStates();
        if (states.mayStillFail(verdict) && verdict.since().isAfter(pin.claim().since())) {
            return Optional.of("has failed and has no verdict now");
        }
        if (states.failedBefore(verdict, pin)) {
            return Optional.empty();
        }
        if (verdict.state().fails()) {
            return Optional.of("has failed after the pin was set");
        }
        boolean manyErrors = TargetComparison.hasManyErrors(verdict)
                || states.errorsSince(verdict)
                        .filter(pin.claim().since()::isBefore)
                        .isPresent();
        return Optional.of("has many errors now").filter(any -> manyErrors);
    }
}
