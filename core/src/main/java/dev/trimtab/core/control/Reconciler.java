package dev.trimtab.core.control;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.OfferedFailover;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.TargetMemory;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.plan.Why;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.records.DriftDecision;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.safety.Decider;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.GateDecision;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.safety.SafetyContext;
import dev.trimtab.core.safety.SafetyContext.Condition;
import dev.trimtab.core.safety.SafetyReview;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.sync.DesiredRecords;
import dev.trimtab.core.sync.ProviderRecords;
import dev.trimtab.core.sync.Synchronizer;
import dev.trimtab.core.sync.TargetRisks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One step of one name: plan, safety rules, decision, and the state to go on from. A pure function, and the only
 * definition of the step: the loop, dry runs, what-if and drills all call it.
 *
 * <p>The control loop calls the two halves separately. {@link #propose} does not depend on other names in the same
 * round, so it may run for many names in parallel. {@link #admit} follows for one name after the other.
 *
 * <p>So nothing that {@link #propose} reads may be changed by the step of another name in the same round. The second
 * half is not parallel, because the number of names that leave a CDN must not depend on timing.
 *
 * <p>Plans are not handed to the loop while others are still being made. That would start the first write only a few
 * milliseconds earlier, and would need its own scheduler.
 */
public final class Reconciler {
    /** Regions that leave a CDN within this time do so because of the same fault. */
    private static final Duration SAME_FAULT = Duration.ofMinutes(10);

    /**
     * A name without problems is processed again after this time at the latest, in case a relevant input is not covered
     * by {@link #recheckAt}.
     */
    private static final Duration RECHECK_MAX = Duration.ofSeconds(60);

    /** The same limit when a target is not healthy, or when a custom rule measures time. */
    private static final Duration RECHECK_MAX_TROUBLED = Duration.ofSeconds(10);

    private Reconciler() {}

    /**
     * The decision as if no other name was moving.
     *
     * @param asked the input of the decision, with the other names
     * @param needed origins behind gates that the plan uses, or would use if they were open
     */
    public record Candidate(
            NameState state, StepInput input, Decider.Input asked, Decider.Outcome outcome, SortedSet<CdnId> needed) {}

    /**
     * The result of a step.
     *
     * @param state the new state of the name; with the new publication when the decision is to write
     * @param context the input of the safety rules
     * @param events for changed verdicts and for the decision
     * @param desired the records that the providers should hold now; empty before the first plan
     */
    public record Result(
            NameState state,
            Decision decision,
            SafetyContext context,
            List<Event> events,
            Optional<DesiredRecords> desired) {}

    /** The whole step. */
    public static Result step(NameState state, StepInput input) {
        return admit(propose(state, input));
    }

    /** First half: the decision without regard to other names. */
    public static Candidate propose(NameState known, StepInput input) {
        // A new plan must not build on an outdated one.
        NameState state = WaitingPlan.reviewed(known.upTo(input.now()), input);
        Decider.Input asked = asked(state, input, openOffer(state, input));
        Decider.Outcome outcome = decideAlone(state, asked);
        Situation situation = outcome.situation();
        if (situation.gates().isEmpty() || situation.current().isEmpty()) {
            return new Candidate(state, input, asked, outcome, Collections.emptySortedSet());
        }
        GateDecision gates = GateDecision.of(asked, situation);
        return new Candidate(
                state, input, asked, gates.whyClosed().map(outcome::alsoBecause).orElse(outcome), gates.needed());
    }

    /** For a dry run; see {@link Decider#decideCommand}. */
    public static Decision decideCommand(Intervention command, NameState state, StepInput input) {
        NameState present = state.upTo(input.now());
        return Decider.decideCommand(command, asked(present, input, Optional.empty()));
    }

    /** The decision that waits for approval, or is approved and not written yet. */
    private static Optional<Decision> openOffer(NameState state, StepInput input) {
        return state.decision()
                .filter(last -> last.disposition() == Decision.Disposition.AWAIT_APPROVAL)
                .or(() -> state.lastMove()
                        .filter(last -> input.approved().isPresent()
                                && input.approved().equals(last.wanted().map(Plan::digest))));
    }

    private static Decider.Input asked(NameState state, StepInput input, Optional<Decision> offer) {
        Situation present = input.situation(state.memory());
        Situation situation = offer.filter(open -> open.move() == Move.ESCAPE)
                .map(open -> new OfferedFailover(open.wanted().orElseThrow(), open.verdicts()).upheldIn(present))
                .orElse(present);
        return new Decider.Input(
                situation, state.memory().changes(), context(state, input), offer, input.approved(), input.fence());
    }

    private static Decider.Outcome decideAlone(NameState state, Decider.Input asked) {
        if (!state.recordsRead()) {
            return new Decider.Outcome(waitForRecords(asked.situation().now()), Optional.empty(), asked.situation());
        }
        return state.keptFor()
                .flatMap(before ->
                        Decider.keptAgain(asked, before, state.decision().orElseThrow()))
                .orElseGet(() -> Decider.decide(alone(asked)));
    }

    private static Decider.Input alone(Decider.Input asked) {
        SafetyContext context = asked.context().withFailovers(RecentFailovers.ALONE);
        return new Decider.Input(
                asked.situation(), asked.changes(), context, asked.offer(), asked.approved(), asked.fence());
    }

    /** Second half: the decision with regard to the names that were decided before, and what follows from it. */
    public static Result admit(Candidate candidate) {
        StepInput input = candidate.input();
        NameState before = candidate.state();
        Decider.Input asked = candidate.asked();
        Decider.Outcome alone = candidate.outcome();
        Decider.Outcome outcome = alone.moves().isEmpty() ? alone : Decider.withOtherNames(asked, alone);
        Decision decision = outcome.decision();
        SortedMap<Condition, Instant> satisfied = satisfied(asked, outcome);
        boolean continues = StepEvents.continues(before.decision(), decision);
        NameState after = new NameState(
                memory(candidate, outcome),
                before.recordsRead(),
                before.inherited(),
                WaitingPlan.memoryWithout(before, input, outcome),
                input.health(),
                satisfied,
                Optional.of(decision),
                decision.keeps() || continues ? before.lastMove() : Optional.of(decision),
                decision.keeps() && !asked.situation().targetStates().allIn() ? Optional.of(asked) : Optional.empty());
        NameState next = decision.writes() ? after : PlanTakeover.next(after, input, outcome.situation());
        return new Result(
                next,
                decision,
                asked.context().satisfied(satisfied),
                StepEvents.of(input.name().name(), before, input.verdicts(), decision),
                next.memory().publication().map(publication -> desired(candidate, next, publication)));
    }

    /** The second half, if it depends on no other name either: nothing moves, and no custom rule measures time. */
    static Optional<Result> admitAlone(Candidate candidate) {
        return candidate.outcome().moves().isEmpty()
                        && !rulesMeasureTime(candidate.input().spec())
                ? Optional.of(admit(candidate))
                : Optional.empty();
    }

    private static boolean rulesMeasureTime(Spec spec) {
        for (SafetyRuleSpec rule : spec.safetyRules()) {
            if (!rule.lasting().isZero()) {
                return true;
            }
        }
        return false;
    }

    /** The input of the safety rules, with what is known of the name itself. */
    private static SafetyContext context(NameState state, StepInput input) {
        SafetyContext known = input.context().satisfied(state.satisfiedSince());
        ProviderRecords records = input.records();
        return state.memory()
                .publication()
                .filter(published -> !records.statuses().isEmpty())
                .map(published -> known.deliveryProgress(records.progress(published.generation())))
                .orElse(known);
    }

    /** The decision while the records at the providers are not read yet. A plan without them could undo a failover. */
    private static Decision waitForRecords(Instant now) {
        String because = "waiting to read the records at the providers";
        RuleResult hold = RuleResult.hold("read-first", because, "a successful read of the providers");
        return new Decision(Optional.empty(), Move.FIRST, Optional.of(hold), Decision.Disposition.HOLD, because, now);
    }

    /**
     * Since when the conditions of custom rules are true for the published plan or a proposed one. A plan that a rule refuses must not
     * restart the time for one that it would allow.
     */
    private static SortedMap<Condition, Instant> satisfied(Decider.Input asked, Decider.Outcome outcome) {
        if (!rulesMeasureTime(asked.situation().spec())) {
            return Collections.emptySortedMap();
        }
        Optional<Plan> current = asked.situation().current();
        TreeMap<Condition, Instant> since = new TreeMap<>();
        Stream.concat(current.stream(), outcome.tried().stream())
                .forEach(plan -> since.putAll(SafetyReview.satisfied(
                        asked.review(current, plan, outcome.decision().move()))));
        return since;
    }

    private static PlanStore.Memory memory(Candidate candidate, Decider.Outcome outcome) {
        PlanStore.Memory memory = candidate.state().memory();
        Decision decision = outcome.decision();
        Instant now = candidate.input().now();
        List<Instant> changes = new ArrayList<>(memory.changes());
        changes.removeIf(at -> !at.isAfter(now.minus(SafetyReview.HOUR)));
        Optional<Publication> publication = memory.publication();
        // A name that was never published has not moved any users, so no CDN has to return in steps.
        TargetStates states = publication.isEmpty() && !decision.writes()
                ? TargetStates.NONE
                : TargetMemory.after(outcome.situation(), outcome.moves().filter(moves -> decision.writes()));
        if (decision.writes()) {
            SafetyReview.Input change = candidate
                    .asked()
                    .review(decision.current(), decision.wanted().orElseThrow(), decision.move());
            if (!continuesFailover(outcome, states, now) && !change.continuesDrain()) {
                changes.add(now);
            }
            publication = Optional.of(publication(decision, memory, candidate.input()));
        }
        return new PlanStore.Memory(publication, states, changes, drift(candidate.input(), memory));
    }

    private static Publication publication(Decision written, PlanStore.Memory before, StepInput input) {
        Plan plan = written.wanted().orElseThrow();
        Generation generation = before.generation().next(input.fence().orElseThrow());
        boolean requested = written.move() == Move.OPERATOR
                || input.approved()
                        .filter(digest -> digest.equals(plan.digest()))
                        .isPresent();
        Optional<Generation> lastAutomatic =
                requested ? before.publication().flatMap(Publication::lastAutomatic) : Optional.of(generation);
        return new Publication(plan, generation, written.move(), input.now(), lastAutomatic);
    }

    /** The leader notes how drift is handled. After a release, earlier changes do not matter. */
    private static SortedMap<ProviderId, DriftDecision> drift(StepInput input, PlanStore.Memory memory) {
        if (input.interventions().releaseOf(input.name().name()).isPresent()) {
            return new TreeMap<>();
        }
        return input.fence().isPresent() ? input.records().driftAfter(memory.drift(), input.now()) : memory.drift();
    }

    /**
     * Whether these moves are a later part of a failover, which counts as one change: users have left each of its failing CDNs
     * before. That is also true if users leave no failing CDN, only a sorry page or a target where they make room.
     *
     * @param after the states after the move, in which a new fault has begun now
     */
    private static boolean continuesFailover(Decider.Outcome outcome, TargetStates after, Instant now) {
        Decision decision = outcome.decision();
        return outcome.moves().orElseThrow().why() == Why.FAILOVER
                && decision.loses().stream()
                        .flatMap(decision::verdictsWhereLeft)
                        .filter(from -> from.state().fails())
                        .allMatch(from -> leftEarlier(from, after, now));
    }

    /** In its own region at any time of this outage, or lately in another one. */
    private static boolean leftEarlier(Verdict from, TargetStates states, Instant now) {
        return states.byRegionAndCdn().entrySet().stream()
                .filter(entry -> entry.getKey().cdn().equals(from.target().cdn()))
                .anyMatch(entry -> entry.getValue().state() instanceof TargetState.Out out
                        && out.since().isBefore(now)
                        && (entry.getKey().region().equals(from.region())
                                || out.since().isAfter(now.minus(SAME_FAULT))));
    }

    private static DesiredRecords desired(Candidate candidate, NameState state, Publication publication) {
        StepInput input = candidate.input();
        TargetRisks targets = TargetRisks.of(candidate.outcome().situation());
        boolean byOperator = byOperator(input, state, publication);
        boolean mayArriveLate = input.now().isBefore(publication.at().plus(Synchronizer.LATE_MAX));
        return new DesiredRecords(
                input.name(),
                publication,
                state.memory().targetStates(),
                state.inherited(),
                access(input, byOperator),
                byOperator,
                input.context().evidenceAt(),
                targets,
                input.spec().publish().drift(),
                // As saved in an earlier round, because a correction must be stored before it is written.
                candidate.state().memory().drift(),
                state.memory().targetStates().allIn() && targets.noneFails() && !mayArriveLate);
    }

    /**
     * Whether the plan follows an operator's drain or pin that is still in force. A command that finds its shares planned already
     * makes no plan of its own. So an automatic plan counts, too, if automation can no longer write it and commands ask for the same.
     */
    private static boolean byOperator(StepInput input, NameState state, Publication publication) {
        if (!input.interventions().changeSharesOf(input.name().name())) {
            return false;
        }
        Instant stale = input.now().minus(input.name().detect().staleAfter());
        boolean reports =
                input.context().evidenceAt().filter(at -> !at.isBefore(stale)).isPresent();
        boolean stopped = !reports || !Decider.automated(input.name(), input.interventions());
        return publication.move() == Move.OPERATOR || (stopped && WaitingPlan.commandsAskFor(state, input));
    }

    /** What lease, mode, releases and freezes allow for the name. */
    private static DesiredRecords.Access access(StepInput input, boolean byOperator) {
        NameSpec name = input.name();
        if (input.interventions().releaseOf(name.name()).isPresent()) {
            return DesiredRecords.Access.RELEASED;
        }
        return input.fence().isPresent()
                        && (byOperator ? name.steered() : Decider.automated(name, input.interventions()))
                ? DesiredRecords.Access.WRITE
                : DesiredRecords.Access.READ_ONLY;
    }

    /**
     * When the name must be processed again if its input does not change. May be too early, never too late.
     *
     * @param result of the step of {@code candidate}
     * @param readAt when its providers must be read next
     */
    static Instant recheckAt(Candidate candidate, Result result, Instant readAt) {
        StepInput input = candidate.input();
        PlanStore.Memory before = candidate.state().memory();
        PlanStore.Memory after = result.state().memory();
        Instant now = input.now();
        Decision decision = result.decision();
        // Nothing was published and no plan is possible: only new input can change that.
        boolean waits = decision.wanted().isEmpty();
        boolean settled = result.state().recordsRead()
                // The time of a custom rule's condition is counted for the plans of the last step.
                && (after.targetStates().allIn() || !rulesMeasureTime(input.spec()))
                && candidate.needed().isEmpty()
                && after.publication().equals(before.publication())
                // A target that has just come back may allow another move.
                && Objects.equals(after.targetStates(), before.targetStates())
                && (decision.keeps() || waits);
        if (!settled) {
            return now;
        }
        boolean calm = !rulesMeasureTime(input.spec());
        for (SortedMap<CdnId, Verdict> byCdn : input.verdicts().values()) {
            for (Verdict verdict : byCdn.values()) {
                calm &= verdict.state() == Verdict.State.HEALTHY;
            }
        }
        Instant at = earlier(candidate.asked().situation().decidedUntil(), waits ? Instant.MAX : readAt);
        at = earlier(at, now.plus(calm ? RECHECK_MAX : RECHECK_MAX_TROUBLED));
        return earlier(at, input.health().validUntil());
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
