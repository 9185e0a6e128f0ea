package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailbackSpec;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A failover that waits for approval. During intermittent errors, the verdict and the proof for it come and go within seconds.
 * Automation needs only one such moment, but an operator needs an offer that stays.
 *
 * @param verdicts with which it was planned
 */
public record OfferedFailover(Plan plan, SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts) {

    /** A target that has not been UNHEALTHY for so long has a partial fault, which needs another plan. */
    private static final Duration PAUSE_MAX = Duration.ofMinutes(2);

    /**
     * The situation with the offer's verdicts in regions that are between two runs of errors. The whole step then uses these. So nothing is
     * upheld in a mode in which no failover asks, or while a drain or pin has users to move. With manual failback, users may leave these
     * errors without an approval if room appears meanwhile.
     */
    public Situation upheldIn(Situation now) {
        boolean asks = now.name().automation() == Automation.RECOMMEND
                || now.failback().mode() == FailbackSpec.Mode.MANUAL;
        if (!asks
                || now.current().isEmpty()
                || now.interventions().active().stream().anyMatch(now::asksForOtherShares)) {
            return now;
        }
        TreeMap<RegionId, SortedMap<CdnId, Verdict>> all = new TreeMap<>(now.verdicts());
        verdicts.forEach((region, then) -> {
            if (now.regions().contains(region) && betweenErrors(now, region, then)) {
                all.put(region, then);
            }
        });
        return now.with(all);
    }

    private boolean betweenErrors(Situation now, RegionId region, SortedMap<CdnId, Verdict> then) {
        return now.targets(region)
                        .allMatch(target -> then.containsKey(target.cdn()) && stillTrue(then.get(target.cdn()), target))
                && now.targets(region).filter(this::loses).anyMatch(this::lacksDestination);
    }

    /** Whether the present verdicts alone would not send its users to all destinations of the offer. */
    private boolean lacksDestination(Target from) {
        List<CdnId> present =
                Planner.Failover.of(from.situation(), from.region(), from.cdn()).to();
        return from.situation().targets(from.region()).anyMatch(to -> gains(to) && !present.contains(to.cdn()));
    }

    /** Whether users still get errors where they would leave, and none where they would go. */
    private boolean stillTrue(Verdict then, Target target) {
        Verdict verdict = target.verdict();
        if (loses(target)) {
            boolean pauses = target.failsPartly()
                    && !target.situation().reached(verdict.sameUseSince().plus(PAUSE_MAX));
            return then.state() == Verdict.State.UNHEALTHY
                    && (target.unhealthy() || pauses)
                    && TargetComparison.errorsGoOn(verdict);
        }
        boolean works = target.healthy() && !target.sorryPage() && !TargetComparison.hasErrors(verdict);
        return target.is(then.state()) && (works || !gains(target));
    }

    private boolean gains(Target target) {
        return target.shareIn(plan) > target.heldBp();
    }

    private boolean loses(Target target) {
        return target.shareIn(plan) < target.heldBp();
    }
}
