package dev.trimtab.core.safety;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Intervention.Freeze.Scope;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.RegionSummary;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.NextMove;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.PlanReasons;
import dev.trimtab.core.plan.Planner;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.TargetComparison;
import dev.trimtab.core.plan.Why;
import dev.trimtab.core.safety.Decision.Disposition;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.Fact;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what happens to one name. For one {@link Why} after the other, the planner proposes moves, and the safety rules,
 * the mode, freezes and approvals judge them. The first moves that may be written are written. Moves that are held stop no
 * others: those for another reason, in another region, or to another target.
 */
public final class Decider {
    /** The reason when nothing changes. */
    private static final String AS_PLANNED = "shares are as planned";

    private final Input input;
    private final Situation situation;
    private final Planner planner;
    private final TreeMap<RegionId, List<String>> notes = new TreeMap<>();
    private final List<Plan> tried = new ArrayList<>();

    /** The drains and pins that safety rules hold, the newest first. */
    private final SequencedMap<Intervention, Decision> heldInterventions = new LinkedHashMap<>();

    private Decider(Input input) {
        this.input = input;
        this.situation = input.situation();
        this.planner = new Planner(situation);
    }

    /**
     * @param changes times at which shares changed within the last hour
     * @param approved digest of the plan that an operator approved
     * @param fence of the lease; empty on a controller that is not the leader
     */
    public record Input(
            Situation situation,
            List<Instant> changes,
            SafetyContext context,
            Optional<String> approved,
            Optional<Long> fence) {
        public SafetyReview.Input review(Optional<Plan> before, Plan wanted, Move move) {
            Set<String> overridden = move == Move.OPERATOR ? overridden(before, wanted) : Set.of();
            return new SafetyReview.Input(situation, before, wanted, move, changes, overridden, context);
        }

        /** For another situation, as if this controller led, and neither providers, other names nor the last change made a move wait. */
        public Input withoutWaits(Situation other) {
            SafetyContext alone = SafetyContext.of(
                            context.signals(),
                            RecentFailovers.ALONE,
                            Collections.emptySortedSet(),
                            context.evidenceAt())
                    .satisfied(context.satisfiedSince());
            return new Input(other.longUnchanged(), changes, alone, approved, Optional.of(fence.orElse(0L)));
        }

        private List<RuleResult> examine(Planner.Proposal moves) {
            return SafetyReview.examine(
                    review(moves.base(), moves.plan(), moves.why().move()));
        }

        /** An override counts only for the users that its own drain or pin moves, so all who move need it. */
        private Set<String> overridden(Optional<Plan> before, Plan wanted) {
            List<Set<String>> each = wanted.shares().keySet().stream()
                    .flatMap(region -> situation
                            .interventions()
                            .overrides(wanted.name(), region, before.map(plan -> plan.in(region)), wanted.in(region)))
                    .toList();
            Set<String> common = new HashSet<>(each.isEmpty() ? Set.of() : each.getFirst());
            each.forEach(common::retainAll);
            return common;
        }
    }

    /**
     * @param moves that the decision is about; empty when nothing asks for any
     * @param situation with only those drains and pins that no rule holds
     * @param tried all plans that were proposed on the way
     */
    public record Outcome(Decision decision, Optional<Planner.Proposal> moves, Situation situation, List<Plan> tried) {
        public Outcome(Decision decision, Optional<Planner.Proposal> moves, Situation situation) {
            this(decision, moves, situation, List.of());
        }

        /** The same outcome with one more reason. */
        public Outcome alsoBecause(String reason) {
            return new Outcome(decision.alsoBecause(reason), moves, situation, tried);
        }
    }

    public static Outcome decide(Input input) {
        Situation situation = input.situation();
        if (situation.settled()) {
            return kept(input, PlanReasons.configured(situation.current().orElseThrow()), AS_PLANNED);
        }
        return withoutHeldInterventions(input).decide();
    }

    /**
     * Decides whether one intervention is written or held, even while a failover waits. If it changes no shares, this
     * returns the name's next decision.
     */
    public static Decision decideCommand(Intervention command, Input input) {
        Situation situation = input.situation();
        List<Intervention> own = situation.interventions().active().stream()
                .filter(one -> one.id().equals(command.id())
                        && one.changesShares()
                        && one.concerns(situation.name().name()))
                .toList();
        if (!own.isEmpty() && own.getFirst() instanceof Intervention.Drain drain) {
            Optional<RuleResult> hold = LastEdge.againstNew(drain, situation);
            if (hold.isPresent()) {
                Optional<Plan> same = situation.current().map(any -> situation.withoutRemovedRegions());
                return decided(
                        situation,
                        same,
                        Move.OPERATOR,
                        Disposition.HOLD,
                        hold.get().reason(),
                        List.of(hold.get()));
            }
        }
        return own.isEmpty() || situation.current().isEmpty()
                ? decide(input).decision()
                : withoutHeldInterventions(input).decideCommand(own);
    }

    /** @param own one drain or pin, or the pins of a release with the configured weights */
    private Decision decideCommand(List<Intervention> own) {
        // Other held drains and pins are no reason to refuse this one.
        heldInterventions.keySet().retainAll(own);
        if (!heldInterventions.isEmpty()) {
            return heldInterventions.firstEntry().getValue();
        }
        Optional<Outcome> moves =
                decide(Why.OPERATOR).filter(next -> !next.decision().holds());
        Optional<Planner.Proposal> allowed = moves.flatMap(Outcome::moves);
        Optional<Planner.Proposal> asked = planner.propose(Why.OPERATOR, Planner.Refused.NOTHING);
        if (asked.isPresent() && own.stream().anyMatch(one -> fallsShort(one, asked.get(), allowed))) {
            Decision whole = judged(asked.get(), input.examine(asked.get()), "").decision();
            if (whole.holds()) {
                return whole;
            }
        }
        if (moves.isPresent() && own.stream().anyMatch(this::asksForOtherShares)) {
            return moves.get().decision();
        }
        Decision next = firstWriteOrWait().decision();
        return next.refusal().isEmpty() ? next : unchanged().decision();
    }

    /** Whether a rule stops part of a drain or pin in any region. An operator whose drain is accepted may switch the CDN off. */
    private boolean fallsShort(Intervention one, Planner.Proposal asked, Optional<Planner.Proposal> allowed) {
        Plan next = allowed.map(Planner.Proposal::plan).or(asked::base).orElseThrow();
        return asked.regions().stream()
                .filter(region -> covers(one, region) && !asked.early().contains(region))
                .anyMatch(region -> one instanceof Intervention.Drain drain
                        ? next.in(region).of(drain.cdn())
                                        > asked.plan().in(region).of(drain.cdn())
                                && allowed.filter(other -> diverts(asked, other, region))
                                        .isEmpty()
                        : !next.in(region).equals(asked.plan().in(region)));
    }

    private boolean asksForOtherShares(Intervention one) {
        Plan published = situation.published();
        return situation.regions().stream()
                .filter(region -> covers(one, region))
                .anyMatch(region -> switch (one) {
                    case Intervention.Drain drain -> published.in(region).of(drain.cdn()) > 0;
                    case Intervention.Pin pin -> !pin.shares().equals(published.in(region));
                    case Intervention.Freeze freeze -> false;
                });
    }

    private static Decider withoutHeldInterventions(Input input) {
        Situation situation = input.situation();
        Decider all = new Decider(input);
        if (situation.current().isEmpty()
                || !situation.interventions().changeSharesOf(situation.name().name())) {
            return all;
        }
        Decider rest = new Decider(
                new Input(situation.with(all.inForce()), input.changes, input.context, input.approved, input.fence));
        rest.heldInterventions.putAll(all.heldInterventions);
        return rest;
    }

    /**
     * Repeats a decision that kept the plan, without planning. Empty if the decision could be another one now.
     *
     * @param before the input of {@code decision}
     */
    public static Optional<Outcome> keptAgain(Input input, Input before, Decision decision) {
        Situation situation = input.situation();
        boolean same = decision.keeps()
                && input.context().unwritableProviders().equals(before.context().unwritableProviders())
                && NextMove.noneSince(before.situation(), situation);
        return same
                ? Optional.of(
                        new Outcome(decision.at(situation.now(), situation.verdicts()), Optional.empty(), situation))
                : Optional.empty();
    }

    /**
     * The same decision after other names have moved. Only safety rules depend on these.
     *
     * @param alone the decision as if no other name was moving
     */
    public static Outcome withOtherNames(Input input, Outcome alone) {
        List<RuleResult> results = input.examine(alone.moves().orElseThrow());
        return hold(results).isPresent() == alone.decision().holds()
                ? new Outcome(alone.decision().with(results), alone.moves(), alone.situation(), alone.tried())
                : decide(input);
    }

    private Outcome decide() {
        Outcome first = firstWriteOrWait();
        return new Outcome(first.decision(), first.moves(), situation, tried);
    }

    private Outcome firstWriteOrWait() {
        Optional<Outcome> waits = Optional.empty();
        for (Why why : Why.values()) {
            Optional<Outcome> next = decide(why);
            if (is(next, Disposition.WRITE)) {
                return next.orElseThrow();
            }
            // An operator can do something about a plan that waits for approval.
            if (waits.isEmpty() || (is(waits, Disposition.HOLD) && is(next, Disposition.AWAIT_APPROVAL))) {
                waits = next;
            }
        }
        return waits.orElseGet(this::unchanged);
    }

    private static boolean is(Optional<Outcome> outcome, Disposition disposition) {
        return outcome.isPresent() && outcome.get().decision().disposition() == disposition;
    }

    /** The moves for one reason, without those that a safety rule holds. */
    private Optional<Outcome> decide(Why why) {
        Planner.Refused refused =
                why == Why.REBALANCE || why == Why.RETURN ? pinnedToRemovedCdn() : Planner.Refused.NOTHING;
        Optional<Outcome> held = why == Why.OPERATOR
                ? heldInterventions.values().stream()
                        .reduce(Decision::and)
                        .map(all -> new Outcome(all, Optional.empty(), situation))
                : Optional.empty();
        while (true) {
            Optional<Planner.Proposal> proposed = planner.propose(why, refused);
            planner.notes()
                    .forEach((region, texts) -> notes.computeIfAbsent(region, added -> new ArrayList<>())
                            .addAll(texts));
            if (proposed.isEmpty()) {
                return held;
            }
            Planner.Proposal moves = proposed.get();
            tried.add(moves.plan());
            List<RuleResult> results = input.examine(moves);
            Optional<RuleResult> hold = hold(results);
            if (hold.isEmpty() && !moves.early().isEmpty()) {
                for (RegionId region : moves.early()) {
                    refused = refused.with(region);
                }
                continue;
            }
            String others = held.filter(first -> first.moves().isPresent())
                    .flatMap(first -> first.decision().heldBy())
                    .map(by -> " | other moves are held by " + by.rule() + ": " + by.reason())
                    .orElse("");
            Outcome outcome = judged(moves, results, others);
            if (hold.isEmpty()) {
                return Optional.of(outcome);
            }
            held = held.or(() -> Optional.of(outcome));
            // A first plan needs all regions.
            if (moves.base().isEmpty() || refused.regions().containsAll(moves.regions())) {
                return held;
            }
            Planner.Refused shorter = refused.beyond(shortening(results, refused));
            boolean needsDetour = why == Why.OPERATOR && refused.shortening().isEmpty();
            // A failover already tries every target and region. Other moves may get further without some of them.
            boolean helps = !shorter.equals(refused)
                    && (why.move() == Move.ESCAPE
                            || planner.propose(why, shorter)
                                    .filter(other -> !needsDetour
                                            || other.regions().stream()
                                                    .anyMatch(region -> diverts(moves, other, region)))
                                    .isPresent());
            Planner.Refused next = helps ? shorter : refusing(moves, refused);
            if (next.equals(refused)) {
                return held;
            }
            refused = next;
        }
    }

    /**
     * The regions whose pin cannot be published any more, because one of its CDNs was removed and has lost its users. Its operator did not
     * want the configured weights, so only faults and commands move users there until the pin ends.
     */
    private Planner.Refused pinnedToRemovedCdn() {
        Planner.Refused refused = Planner.Refused.NOTHING;
        for (Intervention held : heldInterventions.keySet()) {
            if (held instanceof Intervention.Pin pin
                    && !situation.removed(pin.shares()).isEmpty()) {
                for (RegionId region : situation.regions()) {
                    if (covers(pin, region)
                            && situation
                                    .removed(situation.published().in(region))
                                    .isEmpty()) {
                        refused = refused.with(region);
                    }
                }
            }
        }
        return refused;
    }

    /** The decision about the planner's last proposal. */
    private Outcome judged(Planner.Proposal moves, List<RuleResult> results, String remark) {
        Plan wanted = PlanReasons.explained(situation, moves.plan(), planner.notes());
        Decision decision = decided(
                situation,
                Optional.of(wanted),
                moves.why().move(),
                allowed(moves, wanted),
                because(wanted) + remark,
                results);
        return new Outcome(decision, Optional.of(moves), situation);
    }

    /**
     * The interventions without those that a safety rule holds, in the regions where it does: a refused drain or pin must not keep
     * users on a failing CDN.
     */
    private Interventions inForce() {
        List<Intervention> inForce = new ArrayList<>();
        for (Intervention one : situation.interventions().active().reversed()) {
            if (!one.changesShares() || !one.concerns(situation.name().name())) {
                inForce.addFirst(one);
                continue;
            }
            Interventions older = new Interventions(inForce);
            List<Intervention> accepted = new ArrayList<>();
            List<RegionId> regions = situation.regions().stream()
                    .filter(region -> covers(one, region))
                    .toList();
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

    private boolean covers(Intervention one, RegionId region) {
        return switch (one) {
            case Intervention.Drain drain -> drain.covers(situation.name().name(), region, drain.cdn());
            case Intervention.Pin pin -> pin.covers(situation.name().name(), region);
            case Intervention.Freeze freeze -> true;
        };
    }

    private Optional<Decision> held(Intervention one, RegionId region, Interventions older) {
        Plan current = situation.published();
        if (one instanceof Intervention.Drain drain && current.in(region).of(drain.cdn()) > 0) {
            return LastEdge.against(drain, situation.with(older), region)
                    .flatMap(hold -> refused(situation.withoutRemovedRegions(), List.of(hold)));
        }
        if (one instanceof Intervention.Pin pin && !pin.shares().equals(current.in(region))) {
            Shares present = current.in(region);
            return heldPin(pin, region, present, pin.shares()).or(() -> heldAsOneAnswer(pin, region, present));
        }
        return Optional.empty();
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
                        ? results.stream().map(Decider::withOneAnswerNote).toList()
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
        return hold(results)
                .map(hold -> decided(
                        situation,
                        Optional.of(PlanReasons.explained(situation, asked, notes)),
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
        if (situation.targetStates().mayStillFail(verdict)
                && verdict.since().isAfter(pin.claim().since())) {
            return Optional.of("has failed and has no verdict now");
        }
        if (situation.targetStates().failedBefore(verdict, pin)) {
            return Optional.empty();
        }
        return verdict.state().fails()
                ? Optional.of("has failed after the pin was set")
                : Optional.of("has many errors now").filter(any -> TargetComparison.hasManyErrors(verdict));
    }

    /** Whether a newer pin replaces this one. It is checked all the same, because it applies while the newer one is held. */
    private boolean replaced(Intervention one, RegionId region) {
        return one instanceof Intervention.Pin
                && !situation
                        .interventions()
                        .pinOf(situation.name().name(), region)
                        .equals(Optional.of(one));
    }

    /** A decision with this disposition, unless one of the results holds it. */
    private static Decision decided(
            Situation situation,
            Optional<Plan> wanted,
            Move move,
            Disposition disposition,
            String because,
            List<RuleResult> results) {
        Optional<RuleResult> hold = hold(results);
        return new Decision(
                situation.current(),
                wanted,
                move,
                hold,
                hold.isPresent() ? Disposition.HOLD : disposition,
                because,
                situation.now(),
                situation.verdicts(),
                results);
    }

    private boolean holds(Planner.Proposal part) {
        return hold(allowingRemovedCdns(input.examine(part))).isPresent();
    }

    /** For shares that are not going to be written: the published ones, or a part of a proposal. A removed CDN may still have users there. */
    private static List<RuleResult> allowingRemovedCdns(List<RuleResult> results) {
        return results.stream()
                .filter(result -> !(result.holds() && result.rule().equals(TargetRules.KNOWN_TARGETS.name())))
                .toList();
    }

    /** Whether another target takes users whom a rule keeps out. Otherwise the rule holds the whole drain. */
    private static boolean diverts(Planner.Proposal asked, Planner.Proposal limited, RegionId region) {
        return limited.gaining(region).stream()
                .anyMatch(cdn -> limited.plan().in(region).of(cdn)
                        > asked.plan().in(region).of(cdn));
    }

    /** The rules that hold a move, but may allow a smaller one. */
    private List<SafetyRuleSpec> shortening(List<RuleResult> results, Planner.Refused refused) {
        if (situation.oneAnswer()) {
            return List.of();
        }
        return situation.spec().safetyRules().stream()
                .filter(SafetyRuleSpec::shortens)
                .filter(rule -> refused.shortening().contains(rule)
                        || results.stream()
                                .anyMatch(result ->
                                        result.holds() && result.rule().equals(rule.id())))
                .toList();
    }

    /** What to leave out when a rule holds the moves. If it holds no region alone, one of them waits for the next write. */
    private Planner.Refused refusing(Planner.Proposal moves, Planner.Refused refused) {
        Planner.Refused next = refused;
        for (RegionId region : moves.regions()) {
            if (holds(moves.in(region))) {
                next = refusing(moves, region, next);
            }
        }
        return next.equals(refused) ? refused.with(moves.regions().getLast()) : next;
    }

    /** Within a region: some of the targets that users leave, or else those that they go to, or else everything. */
    private Planner.Refused refusing(Planner.Proposal moves, RegionId region, Planner.Refused refused) {
        List<CdnId> sources = moves.losing(region);
        List<CdnId> held = heldAmong(sources, moves, region);
        Planner.Refused next = held.equals(sources) ? refused : refused.with(region, held);
        if (next.equals(refused) && !heldForAnyDestination(moves.in(region))) {
            next = refused.with(region, heldAmong(moves.gaining(region), moves, region));
        }
        return next.equals(refused) ? refused.with(region) : next;
    }

    /**
     * Whether no other destination is worth planning. The two built-in rules ignore it, and may hold thousands of names at once.
     * A limit on the size of a move would only be evaded by smaller ones.
     */
    private boolean heldForAnyDestination(Planner.Proposal moves) {
        Set<String> rules =
                new HashSet<>(List.of(ChangeRules.NAMES_AT_ONCE.name(), ChangeRules.TEST_WRITES_FAIL.name()));
        situation.spec().safetyRules().stream()
                .filter(rule -> rule.fact() == Fact.SHARE_MOVED)
                .forEach(rule -> rules.add(rule.id()));
        return input.examine(moves).stream().anyMatch(result -> result.holds() && rules.contains(result.rule()));
    }

    /** The targets whose own moves are held; the last one if the moves are held only together. */
    private List<CdnId> heldAmong(List<CdnId> targets, Planner.Proposal moves, RegionId region) {
        List<CdnId> held = targets.stream()
                .filter(cdn -> targets.size() == 1 || holds(moves.in(region, cdn)))
                .toList();
        return held.isEmpty() ? List.of(targets.getLast()) : held;
    }

    private static Optional<RuleResult> hold(List<RuleResult> results) {
        return results.stream().filter(RuleResult::holds).findFirst();
    }

    /** For example "default: edge-a 50 %, edge-b 50 % → edge-b 100 % (edge-a is unhealthy …)". */
    private String because(Plan wanted) {
        TreeMap<RegionId, String> sentences = new TreeMap<>();
        wanted.shares().forEach((region, shares) -> {
            Optional<Shares> before = situation.current().map(plan -> plan.in(region));
            if (!before.equals(Optional.of(shares))) {
                sentences.put(
                        region,
                        before.map(old -> old + " → ").orElse("") + shares + " ("
                                + String.join("; ", wanted.reasons().getOrDefault(region, List.of())) + ")");
            }
        });
        Stream<String> removed = situation.removedRegions().stream()
                .map(region -> region + ": " + situation.current().orElseThrow().in(region) + " → " + wanted.in(region)
                        + " (no longer steered separately)");
        return Stream.concat(Stream.of(summary(sentences)).filter(text -> !text.isEmpty()), removed)
                .collect(Collectors.joining(" | "));
    }

    private String summary(SortedMap<RegionId, String> sentences) {
        return RegionSummary.of(sentences, situation.regions().size()).stream()
                .map(summary -> summary.where("") + ": " + summary.what())
                .collect(Collectors.joining(" | "));
    }

    /** Nothing asks for a move, or nothing can be published yet. */
    private Outcome unchanged() {
        if (situation.current().isEmpty()) {
            String because = summary(joined(notes));
            Decision waits = new Decision(
                    Optional.empty(),
                    Move.FIRST,
                    Optional.of(missing(because)),
                    Disposition.HOLD,
                    because,
                    situation.now());
            return new Outcome(waits, Optional.empty(), situation);
        }
        Plan current = PlanReasons.explained(situation, situation.withoutRemovedRegions(), notes);
        if (TargetRules.allTargetsFail(situation.spec(), situation.name(), situation.verdicts())) {
            List<RuleResult> results = allowingRemovedCdns(
                    SafetyReview.examine(input.review(situation.current(), current, Move.REBALANCE)));
            String because =
                    situation.interventions().changeSharesOf(situation.name().name())
                            ? whyKept(current)
                            : "shares stay as they are";
            Decision held =
                    decided(situation, Optional.of(current), Move.REBALANCE, Disposition.KEEP, because, results);
            if (held.holds()) {
                return new Outcome(held, Optional.empty(), situation);
            }
        }
        return kept(input, current, whyKept(current));
    }

    /** Why the published plan stays; and why users stay on a failing target, if there are any. */
    private String whyKept(Plan current) {
        SortedMap<RegionId, String> reasons = joined(current.reasons());
        Set<RegionId> failing = situation.regions().stream()
                .flatMap(region -> situation.verdicts(region).values().stream())
                .filter(verdict -> verdict.state().fails()
                        && current.in(verdict.region()).of(verdict.target().cdn()) > 0)
                .map(Verdict::region)
                .collect(Collectors.toSet());
        if (!failing.isEmpty()) {
            reasons.keySet().retainAll(failing);
            return "users stay on a failing target: " + summary(reasons);
        }
        reasons.values().removeIf(reason -> reason.startsWith(PlanReasons.CONFIGURED));
        joined(PlanReasons.toleratedErrors(situation)).forEach((region, text) -> reasons.putIfAbsent(region, text));
        return reasons.isEmpty() ? AS_PLANNED : summary(reasons);
    }

    private static SortedMap<RegionId, String> joined(SortedMap<RegionId, List<String>> texts) {
        TreeMap<RegionId, String> joined = new TreeMap<>();
        texts.forEach(
                (region, all) -> joined.put(region, all.stream().distinct().collect(Collectors.joining("; "))));
        return joined;
    }

    private static Outcome kept(Input input, Plan current, String because) {
        Situation situation = input.situation();
        boolean pinned = situation.interventions().active().stream()
                .anyMatch(one -> one instanceof Intervention.Pin
                        && one.concerns(situation.name().name()));
        Move move = pinned ? Move.OPERATOR : Move.REBALANCE;
        SafetyReview.Input review = input.review(situation.current(), current, move);
        String unwritable = review.noneWritable()
                ? "; no change could be written: test writes to " + review.unwritableProviders() + " fail"
                : "";
        Decision keeps =
                decided(situation, Optional.of(current), move, Disposition.KEEP, because + unwritable, List.of());
        return new Outcome(keeps, Optional.empty(), situation);
    }

    /** What a first plan needs: reports, or a target that works and may take users. */
    private RuleResult missing(String because) {
        NameSpec name = situation.name();
        int needed = name.quorum().reporting();
        boolean reported = situation.regions().stream()
                .flatMap(situation::probedVerdicts)
                .allMatch(verdict -> verdict.reporting() >= needed);
        if (reported && planner.onlyExcludedWork()) {
            return TargetRules.NEVER_EMPTY.holds(because, "the end of a drain or a veto, or another healthy target");
        }
        return reported
                ? TargetRules.ALL_TARGETS_RED.holds(
                        because,
                        "one healthy target; trimtab health " + name.name().withoutDot() + " shows why the probes fail")
                : TargetRules.QUORUM.holds(because, "reports from " + needed + " networks");
    }

    private Disposition allowed(Planner.Proposal moves, Plan wanted) {
        NameSpec name = situation.name();
        Move move = moves.why().move();
        if (input.fence().isEmpty() || frozen(name, situation.current(), move, situation.interventions())) {
            return Disposition.STAND_BY;
        }
        if (!name.steered()) {
            return Disposition.RECORD_ONLY;
        }
        if (move == Move.OPERATOR) {
            return Disposition.WRITE;
        }
        Disposition approved = input.approved()
                        .filter(digest -> digest.equals(wanted.digest()))
                        .isPresent()
                ? Disposition.WRITE
                : Disposition.AWAIT_APPROVAL;
        boolean asks = name.failback().mode() == FailbackSpec.Mode.MANUAL && moves.begins();
        return switch (name.automation()) {
            case OBSERVE -> Disposition.RECORD_ONLY;
            case RECOMMEND -> approved;
            case AUTO -> asks ? approved : Disposition.WRITE;
        };
    }

    /**
     * Whether a freeze blocks a move. Only a release blocks an operator's own drain or pin. A freeze of returns does not
     * block a failover. It also lets users leave a removed CDN, because agents no longer probe that CDN.
     */
    public static boolean frozen(NameSpec name, Optional<Plan> published, Move move, Interventions interventions) {
        Predicate<Scope> frozen =
                scope -> interventions.freezeOf(name.name(), scope).isPresent();
        return switch (move) {
            case OPERATOR -> interventions.releaseOf(name.name()).isPresent();
            case FIRST, ESCAPE -> frozen.test(Scope.EVERYTHING);
            case RETURN -> frozen.test(Scope.EVERYTHING) || frozen.test(Scope.RETURNS);
            case REBALANCE ->
                frozen.test(Scope.EVERYTHING)
                        || (frozen.test(Scope.RETURNS)
                                && published
                                        .filter(plan -> plan.hasRemovedTargets(name))
                                        .isEmpty());
        };
    }

    /** Whether mode and freezes let automation write the name. */
    public static boolean automated(NameSpec name, Interventions interventions) {
        return name.steered()
                && name.automation() != Automation.OBSERVE
                && !frozen(name, Optional.empty(), Move.ESCAPE, interventions);
    }
}
