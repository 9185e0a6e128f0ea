package dev.trimtab.core.plan;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Planner.Proposal;
import dev.trimtab.core.plan.Planner.Refused;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailbackSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * The size of the next step of all returns that {@link ReturnConditions} allow.
 *
 * @param notes told what limits or delays the moves
 */
record ReturnSteps(Situation situation, CapacityLimits limits, Goals goals, BiConsumer<RegionId, String> notes) {

    Optional<Proposal> propose(Refused refused) {
        // With manual failback, an approved return waits for the approval of another one only if it needs the room.
        boolean approvedGoOn = situation.failback().mode() == FailbackSpec.Mode.MANUAL
                && new ReturnSteps(situation, limits, goals, (any, note) -> {})
                        .propose(refused, Target::returning)
                        .isPresent();
        return propose(refused, to -> to.returning() || !approvedGoOn);
    }

    private Optional<Proposal> propose(Refused refused, Predicate<Target> which) {
        List<Target> growing = growing(refused, which);
        if (growing.isEmpty()) {
            return Optional.empty();
        }
        boolean begins = !growing.stream().allMatch(Target::returning);
        Plan base = goals.base(refused);
        int allowed =
                situation.oneAnswer() ? Shares.WHOLE : situation.name().limits().returnPerChangeBp();
        ToIntFunction<Target> others =
                to -> refused.refuses(to) ? 0 : goals.cap(to).bp();
        Plan together = stepSparingFullEdges(base, allowed, growing, others);
        Plan next = heldByOrigin(base, together) ? stepAtFullOrigin(base, allowed, growing) : together;
        Optional<CapacityLimits.Limit> exceeded = exceededFurther(base, next, growing);
        if (exceeded.isPresent()) {
            List<Target> held =
                    growing.stream().filter(exceeded.get()::appliesTo).toList();
            return withoutFull(refused, which, exceeded.get(), held);
        }
        int most = base.moved(next);
        CapacityLimits.Fit fit = limits.and(refused.shortening()).fit(base, next, use(base, next, growing, others));
        // A capacity does not make a step small.
        int leastBp = Math.min(Goals.MORE_BP, allowed);
        boolean small = fit.part() < 1 && (situation.oneAnswer() || most * fit.part() < leastBp || growsSoon(fit));
        Optional<CapacityLimits.Limit> full = (begins
                        ? fullEvenWith(others, base, growing)
                        : Optional.<CapacityLimits.Limit>empty())
                .or(() -> fit.by().filter(by -> small));
        if (full.isPresent()) {
            return withoutFull(refused, which, full.get(), growing);
        }
        boolean manual = begins && situation.failback().mode() == FailbackSpec.Mode.MANUAL;
        Plan plan = base.toward(next, partToOffer(fit, (double) leastBp / most, manual));
        if (takesAwaitedRoom(base, plan)) {
            note(growing, to -> "a return waits until users have left a failing target or a sorry page");
            return Optional.empty();
        }
        String asks = manual ? Goals.ASKS_FIRST : "";
        note(
                growing.stream().filter(to -> to.shareIn(plan) > to.heldBp()).toList(),
                to -> to + " returns in steps, this step to " + Shares.percent(to.shareIn(plan)) + " of "
                        + Shares.percent(goals.fullBp(to)) + asks);
        noteOtherRegions(base, plan, growing);
        return Proposal.of(situation, Why.RETURN, base, plan, begins);
    }

    /** While a target is away, its state would otherwise be the only reason for a move between the others. */
    private void noteOtherRegions(Plan base, Plan step, List<Target> growing) {
        situation.regions().stream()
                .filter(region -> !step.in(region).equals(base.in(region))
                        && !situation.probed(region).allMatch(Target::in)
                        && growing.stream().noneMatch(to -> to.region().equals(region)))
                .forEach(region -> notes.accept(region, "shares are adjusted to a return in another region"));
    }

    /** An overloaded CDN gets no users back. One in its reserve does if others leave it, or if the goal needs the reserve. */
    private Optional<CapacityLimits.Limit> exceededFurther(Plan base, Plan step, List<Target> growing) {
        List<CapacityLimits.Limit> exceeded = limits.exceeded(base).stream()
                .filter(limit -> growing.stream().anyMatch(limit::appliesTo))
                .toList();
        Plan needed = !exceeded.isEmpty() && mayUseReserve(base, step)
                ? goals.shares().plan()
                : base;
        return exceeded.stream()
                .filter(limit -> !limit.allows(base)
                        || limit.load(step) > Math.max(limit.load(base), limit.load(needed)) + Goals.ROUNDING_BP)
                .findFirst();
    }

    /** A rebalancing would free the reserve again, unless the step takes users off an overloaded target. */
    private boolean mayUseReserve(Plan base, Plan step) {
        return !goals.shares().keepsReserve()
                || limits.overloadBp(CapacityLimits.basisPoints(step))
                        < limits.overloadBp(CapacityLimits.basisPoints(base)) - CapacityLimits.ROUNDING_BP;
    }

    /** The first percent may use the headroom of an origin, and more if that brings a better cache. */
    private CapacityLimits.Use forFirstPercent(Plan base, Plan step) {
        return limits.warmsBetterCaches(base, step) ? CapacityLimits.Use.DIRECT : CapacityLimits.Use.HEADROOM;
    }

    private CapacityLimits.Use use(Plan base, Plan step, List<Target> growing, ToIntFunction<Target> others) {
        if (base.moved(step) <= CapacityLimits.TRICKLE_BP) {
            return forFirstPercent(base, step);
        }
        return wouldBeUndone(base, step, growing, others) ? CapacityLimits.Use.WITH_RESERVE : CapacityLimits.Use.NORMAL;
    }

    /**
     * Whether a step takes a reserve that a rebalancing would free again, because the whole return does not fit. Users who leave
     * an origin or errors gain even so.
     */
    private boolean wouldBeUndone(Plan base, Plan step, List<Target> growing, ToIntFunction<Target> others) {
        return goals.part(base, step, CapacityLimits.Use.LASTING) < 1
                && situation.allTargets().stream()
                        .noneMatch(
                                from -> from.shareIn(step) < from.shareIn(base) && (!from.edge() || from.showsErrors()))
                && limits.overloads(base, end(base, growing, others));
    }

    /** The shares after the last step of these returns. */
    private Plan end(Plan base, List<Target> growing, ToIntFunction<Target> others) {
        return goals.shares()
                .from(
                        base,
                        Shares.WHOLE,
                        to -> growing.contains(to) ? goals.fullBp(to) : others.applyAsInt(to),
                        Target::usable);
    }

    /** An operator approves exact shares. So a step that a changing limit shortens is rounded down to whole units. */
    private double partToOffer(CapacityLimits.Fit fit, double unit, boolean manual) {
        boolean asks = manual || situation.name().automation() == Automation.RECOMMEND;
        return asks && fit.by().filter(limits::drifts).isPresent() ? Math.floor(fit.part() / unit) * unit : fit.part();
    }

    /** Whether an origin allows less than half a step, while caches still fill with the users of the last one. */
    private boolean growsSoon(CapacityLimits.Fit step) {
        return step.part() < 0.5
                && step.by().filter(CapacityLimits.Limit::origin).isPresent()
                && situation.allTargets().stream().anyMatch(Target::warmsUp)
                && situation.changedLately();
    }

    /**
     * Each region takes a whole step. If that would fill a CDN, all regions go the same part of their way instead: such an exchange
     * fits wherever its start and its end do.
     */
    private Plan nextStep(Plan base, int allowed, List<Target> growing, ToIntFunction<Target> others) {
        Plan each = goals.shares()
                .from(base, allowed, to -> growing.contains(to) ? step(to) : others.applyAsInt(to), Target::usable);
        if (situation.oneAnswer() || goals.part(base, each, CapacityLimits.Use.LASTING) == 1) {
            return each;
        }
        Plan end = end(base, growing, others);
        // Only the goal itself is known to fit.
        if (!end.sameSharesAs(goals.shares().plan())) {
            return each;
        }
        double part = Math.min(1, (double) allowed / base.moved(end));
        for (Target to : growing) {
            part = Math.min(part, (double) (step(to) - to.heldBp()) / (goals.fullBp(to) - to.heldBp()));
        }
        Plan even = base.toward(end, part);
        // Rounding must not make the step larger than the safety rules allow.
        return base.moved(even) <= allowed ? even : base.toward(end, part * allowed / (allowed + Goals.ROUNDING_BP));
    }

    /** Whether the limit of an origin makes a step too small. The misses of other targets that gain users with it may be the cause. */
    private boolean heldByOrigin(Plan base, Plan step) {
        CapacityLimits.Fit fit = limits.fit(base, step, CapacityLimits.Use.NORMAL);
        return fit.by().filter(CapacityLimits.Limit::origin).isPresent()
                && base.moved(step) * fit.part() < Goals.MORE_BP;
    }

    /** The step without other targets. If that is too much, one cold cache gets its first percent: it would never warm up otherwise. */
    private Plan stepAtFullOrigin(Plan base, int allowed, List<Target> growing) {
        Plan alone = nextStep(base, allowed, growing, none -> 0);
        if (situation.oneAnswer() || base.moved(alone) <= CapacityLimits.TRICKLE_BP || !heldByOrigin(base, alone)) {
            return alone;
        }
        return growing.stream()
                .filter(Target::cacheUnused)
                .sorted(Target.PREFERRED.reversed())
                .map(cold -> goals.shares()
                        .from(
                                base,
                                allowed,
                                to -> to.cdn().equals(cold.cdn()) && growing.contains(to)
                                        ? Math.min(step(to), CapacityLimits.TRICKLE_BP)
                                        : 0,
                                Target::usable))
                .filter(warming ->
                        base.moved(warming) > 0 && goals.part(base, warming, forFirstPercent(base, warming)) == 1)
                .findFirst()
                .orElse(alone);
    }

    /** An edge that stays full gets no users along with a step, unless the step needs that exchange. They would have to leave it again. */
    private Plan stepSparingFullEdges(Plan base, int allowed, List<Target> growing, ToIntFunction<Target> others) {
        Plan step = nextStep(base, allowed, growing, others);
        List<CapacityLimits.Limit> full = limits.exceeded(step).stream()
                .filter(limit -> !limit.origin() && !limit.allows(base))
                .toList();
        if (full.isEmpty()) {
            return step;
        }
        Refused spared = Refused.NOTHING.withFull(full);
        Plan sparing = nextStep(base, allowed, growing, to -> spared.refuses(to) ? 0 : others.applyAsInt(to));
        return goals.part(base, sparing, CapacityLimits.Use.NORMAL) == 1 ? sparing : step;
    }

    /** The targets that may take users back now. */
    private List<Target> growing(Refused refused, Predicate<Target> which) {
        List<Target> ready = situation.regions().stream()
                .flatMap(situation::targets)
                .filter(to ->
                        which.test(to) && !refused.refuses(to) && to.returns().mayGrow())
                .toList();
        // No return begins for the few basis points that rounding leaves of a capacity.
        Predicate<Target> room =
                to -> goals.fullBp(to) > Math.max(to.heldBp(), goals.shares().limited() ? Goals.ROUNDING_BP : 0);
        ready.stream()
                .filter(to -> !room.test(to) && goals.shares().limited() && !goals.complete(to.region(), to.cdn()))
                .forEach(to -> notes.accept(to.region(), "a return waits until " + to + " has capacity left"));
        return ready.stream().filter(room).toList();
    }

    /** The next share of a target whose users return. */
    private int step(Target to) {
        if (situation.oneAnswer()) {
            return Shares.WHOLE;
        }
        int most = Math.min(goals.fullBp(to), to.returns().limitByHealthBp());
        return Math.min(most, situation.steps().forReturnBp(to));
    }

    /**
     * A return begins only if more than its first step has room, alone or in an exchange; otherwise the limit that allows too little.
     *
     * @param others the largest share of the other targets, which may free room by taking users
     */
    private Optional<CapacityLimits.Limit> fullEvenWith(ToIntFunction<Target> others, Plan base, List<Target> growing) {
        return full(base, growing, none -> 0)
                .filter(alone -> full(base, growing, others).isPresent());
    }

    private Optional<CapacityLimits.Limit> full(Plan base, List<Target> growing, ToIntFunction<Target> others) {
        Plan whole = goals.shares()
                .from(
                        base,
                        Shares.WHOLE,
                        to -> growing.contains(to) ? Shares.WHOLE : others.applyAsInt(to),
                        Target::usable);
        CapacityLimits.Fit fit = limits.fit(base, whole, CapacityLimits.Use.DIRECT);
        return fit.by().filter(by -> base.moved(whole) * fit.part() < Goals.MORE_BP);
    }

    /**
     * Whether a step takes room that users of failing targets wait for, without letting clearly more of them leave. The first percent for a
     * better cache does not count at an origin: once that cache is warm, it frees room there.
     */
    private boolean takesAwaitedRoom(Plan base, Plan step) {
        Goals.Stuck now = goals.stuck(base);
        return now.limits().stream()
                        .filter(limit -> limit.load(step) > limit.load(base) + CapacityLimits.ROUNDING_BP)
                        .anyMatch(limit -> !limit.origin() || !limits.warmsBetterCaches(base, step))
                && goals.stuck(step).bp() > now.bp() - Goals.MORE_BP;
    }

    /** The returns without more users for a full target: they may free the room that it needs. */
    private Optional<Proposal> withoutFull(
            Refused refused, Predicate<Target> which, CapacityLimits.Limit full, List<Target> waiting) {
        Refused rest = refused.withFull(List.of(full));
        Optional<Proposal> others = rest.equals(refused) ? Optional.empty() : propose(rest, which);
        Plan after = others.map(Proposal::plan).orElse(situation.published());
        note(
                waiting.stream().filter(to -> to.shareIn(after) <= to.heldBp()).toList(),
                to -> "a return waits for " + full);
        return others;
    }

    private void note(List<Target> targets, Function<Target, String> text) {
        targets.forEach(target -> notes.accept(target.region(), text.apply(target)));
    }
}
