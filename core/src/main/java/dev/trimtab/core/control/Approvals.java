package dev.trimtab.core.control;

import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.safety.Decision;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The plans that operators have approved and that are not in DNS yet. An approval waits with its plan, for a freeze, a rule or a
 * provider. It must not apply when the same shares are offered again later: the operator has not seen what happened in between.
 */
final class Approvals {
    /** An approval lasts this long while its plan is not wanted, so that a few lucky or unlucky probes do not end it. */
    private static final Duration INTERRUPTION_MAX = Duration.ofMinutes(2);

    private final Map<SteeredName, Approval> byName = new ConcurrentHashMap<>();

    /**
     * @param interruptedAt since when the decision is about other shares
     * @param waitingGeneration the plan's generation while it waits for providers; a drain or pin may wait on top of it
     * @param accepted whether the plan was accepted, even if it was withdrawn later
     */
    private record Approval(
            String digest, Optional<Instant> interruptedAt, Optional<Generation> waitingGeneration, boolean accepted) {
        /** The same approval when no plan of it waits for providers. {@code since} is its new {@code interruptedAt}. */
        Approval notWaiting(Optional<Instant> since) {
            return new Approval(digest, since, Optional.empty(), accepted);
        }
    }

    /** Safe for use by any thread. */
    void put(SteeredName name, String digest) {
        byName.put(name, new Approval(digest, Optional.empty(), Optional.empty(), false));
    }

    /** The digest of the approved plan. */
    Optional<String> of(SteeredName name) {
        return Optional.ofNullable(byName.get(name)).map(Approval::digest);
    }

    Set<SteeredName> names() {
        return byName.keySet();
    }

    void retain(Set<SteeredName> configured) {
        byName.keySet().retainAll(configured);
    }

    /** The waiting plans of a name were withdrawn. Its approval now lasts only if the same shares are decided again. */
    void withdrawn(SteeredName name) {
        byName.computeIfPresent(name, (same, approval) -> approval.notWaiting(approval.interruptedAt()));
    }

    /** Notes the result of a step, and returns whether it ends the approval that the step has used. */
    boolean endsAfter(StepInput step, Reconciler.Result result) {
        SteeredName name = step.name().name();
        Approval used = byName.get(name);
        if (used == null || !step.approved().equals(Optional.of(used.digest()))) {
            return false;
        }
        Optional<Approval> next = next(used, step, result);
        next.ifPresentOrElse(kept -> byName.replace(name, used, kept), () -> byName.remove(name, used));
        return next.isEmpty();
    }

    private static Optional<Approval> next(Approval approval, StepInput step, Reconciler.Result result) {
        String digest = approval.digest();
        Optional<Generation> waiting =
                WaitingPlan.waitsForProviders(digest, result.state().memory(), step)
                        ? Optional.of(result.state().memory().generation())
                        : approval.waitingGeneration().filter(plan -> unwritten(plan, step));
        if (waiting.isPresent()) {
            return Optional.of(new Approval(digest, Optional.empty(), waiting, true));
        }
        Decision decision = result.decision();
        boolean held = decision.holds() || decision.disposition() == Decision.Disposition.STAND_BY;
        boolean wanted = decision.wanted().map(Plan::digest).equals(Optional.of(digest));
        if (held && wanted) {
            return Optional.of(approval.notWaiting(Optional.empty()));
        }
        Instant since = approval.interruptedAt().orElse(step.now());
        boolean mayResume = held || (decision.keeps() && !approval.accepted());
        return mayResume && !tooLong(since, step.now())
                ? Optional.of(approval.notWaiting(Optional.of(since)))
                : Optional.empty();
    }

    /** Only the leader that has accepted a plan knows whether it was withdrawn. */
    private static boolean unwritten(Generation plan, StepInput step) {
        return step.fence().equals(Optional.of(plan.fence()))
                && step.records().statuses().values().stream()
                        .allMatch(status -> status.generation().compareTo(plan) < 0);
    }

    private static boolean tooLong(Instant interruptedAt, Instant now) {
        return ClockSkewGuard.passed(interruptedAt, INTERRUPTION_MAX, now);
    }
}
