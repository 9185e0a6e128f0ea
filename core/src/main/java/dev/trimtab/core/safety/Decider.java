package dev.trimtab.core.safety;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Intervention.Freeze.Scope;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.PlanReasons;
import dev.trimtab.core.plan.Planner;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.Why;
import dev.trimtab.core.safety.Decision.Disposition;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides what happens to one name. For one {@link Why} after the other, the planner proposes moves, and the safety rules,
 * the mode, freezes and approvals judge them. The first moves that may be written are written. Moves that are held stop no
 * others: those for another reason, in another region, or to another target.
 */
public final class Decider {

    private final Input input;
    private final Situation situation;
    private final Planner planner;
    private final TreeMap<RegionId, List<String>> notes = new TreeMap<>();
    private final List<Plan> tried = new ArrayList<>();

    /** The drains and pins that safety rules hold, the newest first. */
    private final SequencedMap<Intervention, Decision> heldInterventions;

    private Decider(Input given) {
        HeldCommands.Result commands = HeldCommands.of(given);
        this.heldInterventions = commands.held();
        this.situation = given.situation().with(commands.inForce());
        this.input = new Input(situation, given.changes, given.context, given.offer, given.approved, given.fence);
        this.planner = new Planner(situation);
    }

    /**
     * @param changes times at which shares changed within the last hour
     * @param offer the earlier decision that an operator may be about to approve
     * @param approved digest of the plan that an operator approved
     * @param fence of the lease; empty on a controller that is not the leader
     */
    public record Input(
            Situation situation,
            List<Instant> changes,
            SafetyContext context,
            Optional<Decision> offer,
            Optional<String> approved,
            Optional<Long> fence) {
        /** Without an earlier offer. */
        public Input(
                Situation situation,
                List<Instant> changes,
                SafetyContext context,
                Optional<String> approved,
                Optional<Long> fence) {
            this(situation, changes, context, Optional.empty(), approved, fence);
        }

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

        List<RuleResult> examine(Planner.Proposal moves) {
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
            return kept(input, PlanReasons.configured(situation.current().orElseThrow()), PlanReasons.AS_PLANNED);
        }
        return new Decider(input).decide();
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
                return Decision.of(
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
                : new Decider(input).decideCommand(own);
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
        if (moves.isPresent() && own.stream().anyMatch(situation::asksForOtherShares)) {
            return moves.get().decision();
        }
        Decision next = firstWriteOrWait().decision();
        return next.refusal().isEmpty() ? next : unchanged().decision();
    }

    /** Whether a rule stops part of a drain or pin in any region. An operator whose drain is accepted may switch the CDN off. */
    private boolean fallsShort(Intervention one, Planner.Proposal asked, Optional<Planner.Proposal> allowed) {
        Plan next = allowed.map(Planner.Proposal::plan).or(asked::base).orElseThrow();
        return situation.regionsOf(one).stream()
                .filter(region ->
                        asked.regions().contains(region) && !asked.paused().contains(region))
                .anyMatch(region -> one instanceof Intervention.Drain drain
                        ? next.in(region).of(drain.cdn())
                                        > asked.plan().in(region).of(drain.cdn())
                                && allowed.filter(other -> diverts(asked, other, region))
                                        .isEmpty()
                        : !next.in(region).equals(asked.plan().in(region)));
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
                && situation.decidesLike(before.situation());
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
        return RuleResult.firstHold(results).isPresent() == alone.decision().holds()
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
            keepNotes(proposed);
            if (proposed.isEmpty()) {
                return held;
            }
            Planner.Proposal moves = proposed.get();
            tried.add(moves.plan());
            List<RuleResult> results = input.examine(moves);
            Optional<RuleResult> hold = RuleResult.firstHold(results);
            if (hold.isEmpty() && !moves.paused().isEmpty()) {
                for (RegionId region : moves.paused()) {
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
                return earlierOffer(outcome, others).or(() -> Optional.of(outcome));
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
            Planner.Refused next = helps ? shorter : new HeldMoves(input, moves).refusing(refused);
            if (next.equals(refused)) {
                return held;
            }
            refused = next;
        }
    }

    /** If regions pause, the others are planned again without them, so their notes describe moves that may never be made. */
    private void keepNotes(Optional<Planner.Proposal> proposed) {
        Set<RegionId> paused = proposed.map(Planner.Proposal::paused).orElse(Set.of());
        planner.notes().forEach((region, texts) -> {
            if (paused.isEmpty() || paused.contains(region)) {
                notes.computeIfAbsent(region, added -> new ArrayList<>()).addAll(texts);
            }
        });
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
                for (RegionId region : situation.regionsOf(pin)) {
                    if (situation.removed(situation.published().in(region)).isEmpty()) {
                        refused = refused.with(region);
                    }
                }
            }
        }
        return refused;
    }

    /** An operator approves exact shares. So a new offer does not replace an earlier one that is still nearly right. */
    private Optional<Outcome> earlierOffer(Outcome next, String remark) {
        return input.offer()
                .filter(offer -> next.decision().disposition() == Disposition.AWAIT_APPROVAL
                        && offer.move() == next.decision().move())
                .flatMap(Decision::wanted)
                .flatMap(offered -> next.moves().orElseThrow().offerIfClose(offered, situation.limits()))
                .map(moves -> judged(moves, moves.plan(), input.examine(moves), remark))
                .filter(earlier -> !earlier.decision().holds());
    }

    /** The decision about the planner's last proposal. */
    private Outcome judged(Planner.Proposal moves, List<RuleResult> results, String remark) {
        return judged(moves, PlanReasons.explained(situation, moves.plan(), planner.notes()), results, remark);
    }

    private Outcome judged(Planner.Proposal moves, Plan wanted, List<RuleResult> results, String remark) {
        Decision decision = Decision.of(
                situation,
                Optional.of(wanted),
                moves.why().move(),
                allowed(moves, wanted),
                PlanReasons.whyChanged(situation, wanted) + remark,
                results);
        return new Outcome(decision, Optional.of(moves), situation);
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

    /** Nothing asks for a move, or nothing can be published yet. */
    private Outcome unchanged() {
        if (situation.current().isEmpty()) {
            String because = PlanReasons.whyUnpublished(situation, notes);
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
            List<RuleResult> results = TargetRules.allowingRemovedCdns(
                    SafetyReview.examine(input.review(situation.current(), current, Move.REBALANCE)));
            String because =
                    situation.interventions().changeSharesOf(situation.name().name())
                            ? PlanReasons.whyKept(situation, current)
                            : "shares stay as they are";
            Decision held =
                    Decision.of(situation, Optional.of(current), Move.REBALANCE, Disposition.KEEP, because, results);
            if (held.holds()) {
                return new Outcome(held, Optional.empty(), situation);
            }
        }
        return kept(input, current, PlanReasons.whyKept(situation, current));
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
                Decision.of(situation, Optional.of(current), move, Disposition.KEEP, because + unwritable, List.of());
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
