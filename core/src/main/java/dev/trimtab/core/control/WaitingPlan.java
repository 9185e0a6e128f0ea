package dev.trimtab.core.control;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.CapacityLimits;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.TargetMemory;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.safety.Decider;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.sync.SyncStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An accepted plan that providers have not taken yet. If none has, it is written later only if it would still be decided: each
 * step decides again from the shares that are served. Otherwise the plan is withdrawn, and the name goes on as if it had never
 * been accepted.
 */
final class WaitingPlan {
    /** Plans for a failover, an operator and a relief may wait together, each on top of the one before. */
    private static final int PLANS_MAX = 3;

    /** A verdict counts against a queued failover after this time. Intermittent errors and lost reports have shorter gaps. */
    private static final Duration VERDICT_COUNTS_AFTER = Duration.ofMinutes(1);

    private WaitingPlan() {}

    /** The state from which a step starts. While a plan waits, its caches stay cold, and the pause after its step does not begin. */
    static NameState reviewed(NameState state, StepInput input) {
        PlanStore.Memory memory = state.memory();
        Optional<SyncStatus> newest = newestIfAllBehind(state, input);
        if (newest.isEmpty()) {
            return state;
        }
        Publication accepted = memory.publication().orElseThrow();
        Plan served = served(newest.get().held().orElseThrow(), accepted.plan());
        if (accepted.plan().roundsTo(served)) {
            return state;
        }
        Instant since = memory.changes().stream()
                .filter(newest.get().acceptedAt()::isBefore)
                .min(Comparator.naturalOrder())
                .orElse(accepted.at());
        PlanStore.Memory waiting = memory.with(
                accepted,
                TargetMemory.withCachesPaused(memory.targetStates(), accepted.plan(), served, since, input.now()));
        PlanStore.Memory earlier = state.withoutWaiting()
                .filter(before -> before.generation().compareTo(newest.get().generation()) >= 0)
                .filter(before -> before.publication().orElseThrow().plan().roundsTo(served))
                .orElseGet(() -> estimatedWithout(waiting, served, since, input));
        if (!lacksApproval(accepted, newest.get().generation(), input)
                && (keepsItsPlace(accepted, served, input)
                        || decidedAgain(accepted.plan(), state.with(earlier), input))) {
            return state.with(
                    waiting.with(accepted, TargetMemory.withStepsAt(waiting.targetStates(), since, input.now())));
        }
        Generation next = memory.generation().next(input.fence().orElseThrow());
        Publication restored =
                new Publication(earlier.publication().orElseThrow().plan(), next, Move.REBALANCE, input.now());
        return state.with(
                new PlanStore.Memory(Optional.of(restored), earlier.targetStates(), earlier.changes(), memory.drift()));
    }

    /**
     * The memory without the waiting plans is unknown after a restart, or when only some of them were written.
     *
     * @param since when the first of them was accepted
     */
    private static PlanStore.Memory estimatedWithout(
            PlanStore.Memory waiting, Plan served, Instant since, StepInput input) {
        Publication accepted = waiting.publication().orElseThrow();
        TargetStates due = TargetMemory.withStepsAt(
                waiting.targetStates(),
                since,
                since.minus(input.name().failback().stepEvery()));
        return new PlanStore.Memory(
                Optional.of(new Publication(served, accepted.generation(), Move.REBALANCE, since)),
                accepted.move() == Move.RETURN
                        ? TargetMemory.stillReturning(due, accepted.plan(), served, accepted.at())
                        : due,
                waiting.changes().stream().filter(since::isAfter).toList());
    }

    /**
     * The provider with the newest records, if the leader is certain that none has the published plan. One that is further behind may
     * still send users to a CDN that they have left at the others.
     */
    private static Optional<SyncStatus> newestIfAllBehind(NameState state, StepInput input) {
        PlanStore.Memory memory = state.memory();
        if (memory.publication().isEmpty()
                || input.fence().isEmpty()
                || input.records().writing()) {
            return Optional.empty();
        }
        Collection<SyncStatus> statuses = input.records().statuses().values();
        for (SyncStatus status : statuses) {
            if (!lacks(status, memory.generation())
                    && !queued(status, state, input)
                    && !untouchedInThisTerm(status, state, input)) {
                return Optional.empty();
            }
        }
        return statuses.stream()
                .filter(status -> status.held().isPresent())
                .max(Comparator.comparing(SyncStatus::generation));
    }

    /** Whether a provider certainly does not hold a plan, and holds an older one or foreign records. */
    private static boolean lacks(SyncStatus status, Generation plan) {
        return status.held().isEmpty()
                ? status.state() == SyncStatus.State.BLOCKED
                : status.state() == SyncStatus.State.OUT_OF_SYNC
                        && status.generation().compareTo(plan) < 0;
    }

    /**
     * Whether this leader has neither read nor written a provider's records. They cannot have a plan of this term then. It counts only
     * if another provider holds the last known plan of earlier terms: a withdrawal must not go back behind that.
     * An unknown newer one is taken over when it is read.
     */
    private static boolean untouchedInThisTerm(SyncStatus status, NameState state, StepInput input) {
        long term = state.memory().generation().fence();
        return status.neverRead()
                && status.state() == SyncStatus.State.OUT_OF_SYNC
                && input.fence().equals(Optional.of(term))
                && state.inherited().fence() < term
                && input.records().statuses().values().stream()
                        .anyMatch(other ->
                                other.held().isPresent() && other.generation().compareTo(state.inherited()) >= 0);
    }

    /**
     * Whether no sync has had a result since the plan was accepted, as behind other names at a provider with a rate limit. The status is then
     * still that of an older plan. It counts only if no earlier leader can have written since.
     */
    private static boolean queued(SyncStatus status, NameState state, StepInput input) {
        Publication plan = state.memory().publication().orElseThrow();
        return status.inSync()
                && status.generation().compareTo(plan.generation()) < 0
                && status.generation().compareTo(state.inherited()) >= 0
                && input.fence().equals(Optional.of(plan.generation().fence()))
                && plan.overdue(input.now());
    }

    /**
     * A {@link #queued} failover is decided again only when a lasting verdict speaks against one of its moves. One doubtful round would
     * otherwise cost it its place in the queue, and its approval.
     */
    private static boolean keepsItsPlace(Publication accepted, Plan served, StepInput input) {
        return accepted.move() == Move.ESCAPE
                && input.records().statuses().values().stream().anyMatch(SyncStatus::inSync)
                && input.verdicts().values().stream()
                        .flatMap(inRegion -> inRegion.values().stream())
                        .filter(verdict -> ClockSkewGuard.passed(verdict.since(), VERDICT_COUNTS_AFTER, input.now()))
                        .noneMatch(verdict -> speaksAgainst(verdict, served, accepted.plan()));
    }

    /** Whether users would leave a healthy target, or go to one that is not known to work. */
    private static boolean speaksAgainst(Verdict verdict, Plan served, Plan accepted) {
        CdnId cdn = verdict.target().cdn();
        int gainBp = accepted.in(verdict.region()).of(cdn)
                - served.in(verdict.region()).of(cdn);
        return Math.abs(gainBp) >= Shares.PROVIDER_ROUNDING_BP
                && (gainBp < 0
                        ? verdict.state() == Verdict.State.HEALTHY
                        : !verdict.state().usable());
    }

    /** Whether one of the unwritten plans was accepted without an approval, and the mode is now {@code recommend}. */
    private static boolean lacksApproval(Publication accepted, Generation written, StepInput input) {
        return input.name().automation() == Automation.RECOMMEND
                && accepted.lastAutomatic()
                        .filter(plan -> plan.compareTo(written) > 0)
                        .isPresent();
    }

    /**
     * Whether new plans would make all moves of the accepted one at once. These moves need no second approval. The steps here know
     * no providers, so they review no plan in turn.
     */
    private static boolean decidedAgain(Plan accepted, NameState earlier, StepInput input) {
        Plan served = earlier.current().orElseThrow();
        CapacityLimits limits = input.situation(earlier.memory()).limits();
        NameState state = earlier;
        for (int plans = 0; plans < PLANS_MAX; plans++) {
            Reconciler.Result next = Reconciler.step(state, input.aloneWithApproval(accepted));
            if (next.decision().disposition() == Decision.Disposition.AWAIT_APPROVAL) {
                next = Reconciler.step(
                        state, input.aloneWithApproval(next.decision().wanted().orElseThrow()));
            }
            if (!next.decision().writes()) {
                return plans == 0
                        && approvedButFrozen(next.decision(), input)
                        && accepted.between(served, next.decision().wanted().orElseThrow());
            }
            state = next.state();
            Plan decided = state.current().orElseThrow();
            // Its moves may now need the room that other moves of the new plans make.
            if (accepted.between(served, decided)
                    && !(limits.overloads(served, accepted) && limits.overloads(decided, accepted))) {
                return true;
            }
        }
        return false;
    }

    /** Such a failover waits for the end of the freeze, because a withdrawal would cost its approval. */
    private static boolean approvedButFrozen(Decision decision, StepInput input) {
        return decision.disposition() == Decision.Disposition.STAND_BY
                && decision.move() == Move.ESCAPE
                && input.name().automation() == Automation.RECOMMEND;
    }

    /** {@link NameState#withoutWaiting} after a step. Health is noted there, too, so that hold-downs stay true. */
    static Optional<PlanStore.Memory> memoryWithout(NameState before, StepInput input, Decider.Outcome outcome) {
        Optional<PlanStore.Memory> earlier = waits(before.memory(), input)
                ? before.withoutWaiting()
                : Optional.of(before.memory()).filter(any -> outcome.decision().writes());
        return earlier.flatMap(memory -> memory.publication().map(written -> {
            Situation unchanged =
                    input.situation(memory).with(outcome.situation().interventions());
            return memory.with(written, TargetMemory.after(unchanged, Optional.empty()));
        }));
    }

    /** Whether some providers lack the published plan, and drains and pins would make all of its moves at each of them. */
    static boolean commandsAskFor(NameState state, StepInput input) {
        PlanStore.Memory memory = state.memory();
        Publication accepted = memory.publication().orElseThrow();
        List<Plan> older = input.records().statuses().values().stream()
                .filter(status -> status.generation().compareTo(accepted.generation()) < 0)
                .flatMap(status -> status.held().stream())
                .map(held -> served(held, accepted.plan()))
                .toList();
        return !older.isEmpty()
                && older.stream().allMatch(served -> {
                    NameState there = state.with(estimatedWithout(memory, served, accepted.at(), input));
                    Decision next = Reconciler.step(there, input.aloneWithApproval(accepted.plan()))
                            .decision();
                    return next.writes()
                            && next.move() == Move.OPERATOR
                            && accepted.plan().between(served, next.wanted().orElseThrow());
                });
    }

    private static Plan served(RecordSet held, Plan accepted) {
        TreeMap<RegionId, Shares> shares = new TreeMap<>(accepted.shares());
        shares.replaceAll((region, any) -> held.shares(region));
        return new Plan(held.name(), shares, accepted.reasons());
    }

    /** Whether the plan with this digest waits. If it is withdrawn because providers fail, it will be offered again. */
    static boolean waitsForProviders(String digest, PlanStore.Memory memory, StepInput input) {
        return waits(memory, input)
                && memory.publication().orElseThrow().plan().digest().equals(digest);
    }

    /** Whether the published plan changes shares, and no provider is known to have taken it. */
    private static boolean waits(PlanStore.Memory memory, StepInput input) {
        return input.records().progress(memory.generation()).holding() == 0
                && lastChange(memory).isPresent();
    }

    /** Empty after a withdrawal. That only restores the served shares, so it is not among the changes of the hour. */
    static Optional<Situation.LastChange> lastChange(PlanStore.Memory memory) {
        return memory.publication()
                .filter(plan ->
                        plan.move() != Move.REBALANCE || memory.changes().contains(plan.at()))
                .map(plan -> new Situation.LastChange(plan.at(), plan.move()));
    }
}
