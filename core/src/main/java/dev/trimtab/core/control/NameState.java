package dev.trimtab.core.control;

import dev.trimtab.core.health.NameHealth;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.plan.InferredStates;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.safety.Decider;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.SafetyContext.Condition;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Everything that is remembered of one name between steps.
 *
 * @param memory the stored part: published plan, states of the CDNs and recent changes
 * @param recordsRead whether the plan or the records at the providers are known. Nothing is planned before that, because
 *     a plan without this knowledge could undo a failover
 * @param inherited the newest generation of an earlier leader that the plan is based on
 * @param withoutWaiting the memory without the plans that no provider may have taken yet, see {@link WaitingPlan}. Empty when no
 *     plan waits, and for a stored plan
 * @param health the newest verdicts
 * @param satisfiedSince since when the condition of each custom safety rule with a required time is true, by region
 * @param decision the newest decision; empty before the first one
 * @param lastMove the newest decision that changed or would have changed shares
 * @param keptFor the input of the newest decision, if it kept the plan while a CDN is not in use. It may be repeated then
 */
public record NameState(
        PlanStore.Memory memory,
        boolean recordsRead,
        Generation inherited,
        Optional<PlanStore.Memory> withoutWaiting,
        NameHealth health,
        SortedMap<Condition, Instant> satisfiedSince,
        Optional<Decision> decision,
        Optional<Decision> lastMove,
        Optional<Decider.Input> keptFor) {
    /** Before the first plan, with known records at the providers. */
    public static final NameState NONE = of(PlanStore.Memory.NONE).satisfied(new TreeMap<>());

    public NameState {
        satisfiedSince = ImmutableMaps.sorted(satisfiedSince);
    }

    /** The state of a name with this stored part. */
    public static NameState of(PlanStore.Memory memory) {
        return new NameState(
                memory,
                memory.publication().isPresent(),
                memory.generation(),
                Optional.empty(),
                NameHealth.NONE,
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The published plan; empty before the first one. */
    public Optional<Plan> current() {
        return memory.publication().map(Publication::plan);
    }

    /** Continues from the state that a leader has stored. */
    NameState following(PlanStore.Memory stored) {
        boolean read = recordsRead || stored.publication().isPresent();
        return new NameState(
                stored,
                read,
                stored.generation(),
                Optional.empty(),
                health,
                satisfiedSince,
                decision,
                lastMove,
                keptFor);
    }

    /** The providers hold no plan of ours. */
    NameState readWithoutPlan() {
        return with(memory, true, inherited);
    }

    /** Continues from a plan that a provider holds. */
    NameState continuing(Publication held, StepInput input) {
        TargetStates states = InferredStates.of(input.situation(memory), held.plan());
        return with(memory.with(held, states), true, held.generation());
    }

    NameState renumbered(Generation generation) {
        return with(memory.renumbered(generation));
    }

    /** The records at the providers are unknown, or have changed. */
    NameState unread() {
        return with(memory, false, inherited);
    }

    private NameState with(PlanStore.Memory next, boolean read, Generation basis) {
        return new NameState(next, read, basis, withoutWaiting, health, satisfiedSince, decision, lastMove, keptFor);
    }

    /** For a decision that does not wait for any provider. */
    public NameState satisfied(SortedMap<Condition, Instant> since) {
        return new NameState(memory, true, inherited, withoutWaiting, health, since, decision, lastMove, keptFor);
    }

    NameState with(PlanStore.Memory next) {
        return with(next, recordsRead, inherited);
    }

    NameState inheriting(Generation generation) {
        return with(memory, recordsRead, generation);
    }

    /** The next step plans from the beginning. */
    NameState unplanned() {
        return new NameState(
                memory,
                recordsRead,
                inherited,
                withoutWaiting,
                health,
                satisfiedSince,
                decision,
                lastMove,
                Optional.empty());
    }

    NameState with(NameHealth newest) {
        return new NameState(
                memory, recordsRead, inherited, withoutWaiting, newest, satisfiedSince, decision, lastMove, keptFor);
    }

    /** Corrects times that are later than {@code now}, because the clock was ahead when they were noted. */
    @SuppressWarnings("ReferenceEquality") // the same object when nothing was corrected
    NameState upTo(Instant now) {
        PlanStore.Memory past = memory.upTo(now);
        if (past == memory && satisfiedSince.isEmpty()) {
            return this;
        }
        TreeMap<Condition, Instant> since = new TreeMap<>(satisfiedSince);
        since.replaceAll((rule, at) -> ClockSkewGuard.happened(at, now));
        Optional<PlanStore.Memory> earlier = withoutWaiting.map(before -> before.upTo(now));
        return new NameState(past, recordsRead, inherited, earlier, health, since, decision, lastMove, keptFor);
    }
}
