package dev.trimtab.core.control;

import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.TargetMemory;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.safety.Decider;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.sync.ProviderRecords;
import dev.trimtab.core.sync.SyncStatus;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Replaces the published plan of a name when the providers hold another one, or can no longer take it. */
final class PlanTakeover {
    private PlanTakeover() {}

    /** Whether a provider holds this plan or a newer one, or may hold it during a write or after one without an answer. */
    static boolean delivered(ProviderRecords records, Generation plan) {
        return records.writing()
                || records.newer()
                        .filter(found -> found.generation().compareTo(plan) >= 0)
                        .isPresent()
                || records.statuses().values().stream()
                        .anyMatch(status -> status.state() == SyncStatus.State.IN_DOUBT
                                || status.generation().compareTo(plan) >= 0);
    }

    /** Whether the published plan changes shares, and no provider is known to have taken it. */
    static boolean waits(NameState state, StepInput input) {
        return state.memory()
                .publication()
                .filter(plan -> !isWithdrawal(plan, state.memory().changes())
                        && input.records().progress(plan.generation()).holding() == 0)
                .isPresent();
    }

    /** The state after a decision that writes nothing. */
    static NameState next(NameState state, StepInput input) {
        Generation own = state.memory().generation();
        Generation known = input.fence().isPresent() ? state.inherited() : own;
        Optional<Snapshot> newer =
                input.records().newer().filter(found -> found.generation().compareTo(known) > 0);
        if (newer.isPresent()) {
            return takeOver(state, newer.get(), input);
        }
        // A provider waits until the plan has a generation of the present term.
        return input.fence()
                .filter(fence -> input.records().ofEarlierTerm() && own.fence() < fence)
                .map(fence -> state.renumbered(own.next(fence)))
                .orElse(state);
    }

    /**
     * Takes over a newer plan that a provider holds. A leader publishes it under its own generation, or its own plan if the
     * answers belong to no configured target. Other controllers take it unchanged.
     */
    private static NameState takeOver(NameState state, Snapshot found, StepInput input) {
        Optional<NameState> taken = found.plan(input.name())
                .map(plan -> new Publication(plan, found.generation(), Move.FIRST, input.now()))
                .map(held -> state.continuing(input.name(), held, input.now()));
        // In mode observe, records with another generation could not be written.
        boolean observed = taken.isPresent() && input.name().automation() == Automation.OBSERVE;
        return input.fence()
                .filter(fence -> !observed || found.generation().fence() > fence)
                .map(fence -> taken.orElse(state)
                        .inheriting(found.generation())
                        .renumbered(state.memory().generation().next(fence)))
                .orElse(taken.orElse(state));
    }

    /**
     * Withdraws an accepted plan that no provider has taken, when it is outdated or no provider accepts writes any more. The
     * next plan starts from the shares that are served now.
     */
    static NameState withoutUndelivered(NameState state, StepInput input) {
        PlanStore.Memory memory = state.memory();
        if (memory.publication().isEmpty()
                || input.fence().isEmpty()
                || input.records().writing()) {
            return state;
        }
        Publication accepted = memory.publication().get();
        Collection<SyncStatus> statuses = input.records().statuses().values();
        for (SyncStatus status : statuses) {
            if (!lacks(status, accepted)) {
                return state;
            }
        }
        // A provider that is further behind may still send users to a CDN that they have left at the others.
        Optional<SyncStatus> newest = statuses.stream()
                .filter(status -> status.held().isPresent())
                .max(Comparator.comparing(SyncStatus::generation));
        if (newest.isEmpty()) {
            return state;
        }
        RecordSet held = newest.get().held().orElseThrow();
        TreeMap<RegionId, Shares> shares = new TreeMap<>(accepted.plan().shares());
        shares.replaceAll((region, any) -> held.shares(region));
        Plan served = new Plan(held.name(), shares, accepted.plan().reasons());
        Instant heldAt = newest.get().acceptedAt();
        Instant since = memory.changes().stream()
                .filter(heldAt::isBefore)
                .min(Comparator.naturalOrder())
                .orElse(accepted.at());
        boolean withdrawn =
                input.context().unwritableProviders().containsAll(input.name().providers())
                        || new Undelivered(served, state.waitingSince(), accepted, since, memory.targetStates(), input)
                                .outdated();
        if (served.sameSharesAs(accepted.plan())) {
            return state;
        }
        TargetStates states =
                TargetMemory.withCachesPaused(memory.targetStates(), accepted.plan(), served, since, input.now());
        if (!withdrawn) {
            return states.equals(memory.targetStates())
                    ? state
                    : state.with(new PlanStore.Memory(memory.publication(), states, memory.changes(), memory.drift()));
        }
        Generation generation = memory.generation().next(input.fence().get());
        return state.with(new PlanStore.Memory(
                Optional.of(new Publication(served, generation, Move.REBALANCE, input.now())),
                accepted.move() == Move.RETURN
                        ? TargetMemory.stillReturning(states, accepted.plan(), served, accepted.at())
                        : states,
                // The withdrawn plans have changed nothing, so they do not count for the changes of the hour.
                memory.changes().stream().filter(since::isAfter).toList(),
                memory.drift()));
    }

    /** Whether a plan only restores the served shares. Unlike a real rebalancing, it is not among the changes of the hour. */
    static boolean isWithdrawal(Publication plan, List<Instant> changes) {
        return plan.move() == Move.REBALANCE && !changes.contains(plan.at());
    }

    /** Whether a provider certainly does not hold a plan, and holds an older one or foreign records. */
    private static boolean lacks(SyncStatus status, Publication plan) {
        return status.held().isEmpty()
                ? status.state() == SyncStatus.State.BLOCKED
                : status.state() == SyncStatus.State.OUT_OF_SYNC
                        && status.generation().compareTo(plan.generation()) < 0;
    }

    /**
     * All changes that wait for a write. Several plans may have been accepted, each on top of the one before.
     *
     * @param waitingSince see {@link NameState#waitingSince}
     * @param since the first change of the hour after the served shares were written or read, or else the newest plan
     */
    private record Undelivered(
            Plan served,
            Instant waitingSince,
            Publication accepted,
            Instant since,
            TargetStates states,
            StepInput input) {
        /** Whether a target would gain users although it got worse, or lose them for a reason that has passed or is frozen. */
        boolean outdated() {
            boolean urgent = accepted.move() == Move.ESCAPE || accepted.move() == Move.OPERATOR;
            List<Verdict> losers = verdicts().filter(one -> gainedBp(one) < 0).toList();
            boolean wanted = losers.stream().anyMatch(this::mustLeave)
                    && losers.stream()
                            .allMatch(one ->
                                    mustLeave(one) || gainedBp(one) > -TargetMemory.WHOLE_STEP_BP || makesRoom(one));
            boolean commandEnded =
                    accepted.move() == Move.OPERATOR && losers.stream().noneMatch(this::commanded);
            return (urgent && !wanted)
                    || commandEnded
                    || frozen()
                    || losers.stream().anyMatch(this::recovered)
                    || verdicts().anyMatch(page -> needlessSorryPage(page, losers))
                    || verdicts().anyMatch(one -> gainedBp(one) > 0 && worsened(one));
        }

        /** Whether a freeze holds these changes. They would otherwise travel with the next write that it allows. */
        private boolean frozen() {
            boolean plannedAgain = switch (accepted.move()) {
                case RETURN, REBALANCE -> true;
                // An approved failover would lose its approval, so it waits unless a drain or pin may be written.
                case ESCAPE ->
                    input.name().automation() == Automation.AUTO || verdicts().anyMatch(this::commandWaits);
                case FIRST, OPERATOR -> false;
            };
            return plannedAgain
                    && Decider.frozen(input.name(), Optional.of(served), accepted.move(), input.interventions());
        }

        /**
         * Whether it has begun to fail, or has lost its verdict. What was wrong with it before, the planner or the operator
         * has accepted.
         */
        private boolean worsened(Verdict verdict) {
            return !verdict.state().usable()
                    && verdict.since().isAfter(waitingSince)
                    && !sorryPage(verdict.target().cdn());
        }

        /** Whether it works again. The plans may contain a failover, whatever the reason of the newest one is. */
        private boolean recovered(Verdict verdict) {
            return verdict.state().usable() && !verdict.sameUseSince().isBefore(since) && !mustLeave(verdict);
        }

        /** Whether a sorry page would get users whose targets answer again. Their verdicts change only several probes later. */
        private boolean needlessSorryPage(Verdict page, List<Verdict> losers) {
            List<ProbeCounts> failing = losers.stream()
                    .filter(from ->
                            from.region().equals(page.region()) && from.state().fails())
                    .map(from -> from.evidence().present())
                    .toList();
            return sorryPage(page.target().cdn())
                    && gainedBp(page) >= TargetMemory.WHOLE_STEP_BP
                    && !pinned(page.region())
                    && !failing.isEmpty()
                    && failing.stream().noneMatch(ProbeCounts::nearlyAllFailed);
        }

        private boolean mustLeave(Verdict verdict) {
            CdnId cdn = verdict.target().cdn();
            boolean fault = switch (verdict.state()) {
                case UNHEALTHY -> true;
                case ORIGIN_FAULT ->
                    accepted.plan().in(verdict.region()).bp().keySet().stream().anyMatch(this::sorryPage);
                case HEALTHY, DEGRADED ->
                    states.of(verdict.region(), cdn).state() instanceof TargetState.Eased reduced
                            && reduced.cleanSince().isEmpty();
                case UNKNOWN -> false;
            };
            return fault || sorryPage(cdn) || commanded(verdict);
        }

        /** Whether a pin or a drain in force takes users from it. */
        private boolean commanded(Verdict verdict) {
            return pinned(verdict.region())
                    || operators()
                            .drainOf(
                                    served.name(),
                                    verdict.region(),
                                    verdict.target().cdn())
                            .isPresent();
        }

        /** Whether a pin or a drain asks for another share than the accepted one. */
        private boolean commandWaits(Verdict verdict) {
            RegionId region = verdict.region();
            return operators().pinOf(served.name(), region).isPresent()
                    ? !pinned(region)
                    : commanded(verdict)
                            && accepted.plan().in(region).of(verdict.target().cdn()) > 0;
        }

        private boolean sorryPage(CdnId cdn) {
            return input.name().target(cdn).isPresent() && input.spec().cdn(cdn).kind() == CdnKind.STATIC;
        }

        /**
         * Whether a target gives up users for the sake of others: it has a limit and takes those of another region, or it works and the only
         * waiting plan is a failover, or a drain for which its misses leave no room at the origin.
         */
        private boolean makesRoom(Verdict verdict) {
            CdnSpec cdn = input.spec().cdn(verdict.target().cdn());
            TargetState state = states.of(verdict.region(), cdn.id()).state();
            boolean mayGive = accepted.move() == Move.ESCAPE
                    ? !(state instanceof TargetState.Eased)
                    : state instanceof TargetState.In && cdn.cache().isPresent();
            boolean inOnlyPlan = mayGive
                    && accepted.at().equals(waitingSince)
                    && verdict.state().usable();
            boolean limited = cdn.usableShareBp() < Shares.WHOLE || cdn.rates().declared();
            return inOnlyPlan
                    || (limited
                            && verdicts()
                                    .anyMatch(other -> other.target().equals(verdict.target()) && gainedBp(other) > 0));
        }

        private boolean pinned(RegionId region) {
            return operators()
                    .pinOf(served.name(), region)
                    .filter(pin -> pin.shares().equals(accepted.plan().in(region)))
                    .isPresent();
        }

        private Interventions operators() {
            return input.interventions().forPlanOf(input.name(), input.regions());
        }

        private Stream<Verdict> verdicts() {
            return input.verdicts().values().stream()
                    .flatMap(byCdn -> byCdn.values().stream())
                    .filter(verdict ->
                            input.name().target(verdict.target().cdn()).isPresent());
        }

        private int gainedBp(Verdict verdict) {
            CdnId cdn = verdict.target().cdn();
            return accepted.plan().in(verdict.region()).of(cdn)
                    - served.in(verdict.region()).of(cdn);
        }
    }
}
