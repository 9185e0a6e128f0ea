package dev.trimtab.core.health;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One target in {@code default}, evaluated by that region's own agents, and together with those of regions that are not steered.
 *
 * <p>The others can complete a quorum or show an outage. Otherwise the own agents decide, because most users may be near them. Many
 * errors of the others count only beside an edge, or an origin for all users, that fails far less: without one, the target may be the best there is.
 */
record OwnAndAllAgents(TargetEvaluation own, TargetEvaluation all) {
    /**
     * The evaluation that decides.
     *
     * @param last the target's previous verdict
     */
    TargetEvaluation deciding(List<OwnAndAllAgents> targets, @Nullable Verdict last) {
        boolean worse = all.state() == Verdict.State.UNHEALTHY || (all.edge() && othersCount(targets, last));
        return (worse && own.state() != Verdict.State.UNHEALTHY) || !own.known() ? all : own;
    }

    private boolean othersCount(List<OwnAndAllAgents> targets, @Nullable Verdict last) {
        if (partialFaultContinues(last)) {
            return targets.stream().anyMatch(other -> other.alternative() && other.windowRatio() < windowRatio());
        }
        if (all.downInHalfOfNetworks()) {
            return targets.stream().anyMatch(other -> other.replaces(this));
        }
        return partialFaultBegins()
                && targets.stream()
                        .anyMatch(other -> other.replaces(this)
                                && other.own.evidence().window().failed() == 0);
    }

    /** Whether half of the networks see errors, more than in a brownout, and the own agents see far fewer. */
    private boolean partialFaultBegins() {
        double ownRatio = own.evidence().present().ratio();
        return all.downOrPartlyFailing()
                && all.quorumAndHalf(all.evidence().failingNetworks().size())
                && all.evidence().present().ratio() > Math.max(TargetEvaluation.BROWNOUT_RATIO_MAX, 2 * ownRatio);
    }

    /** Once the others' votes have counted, they do while the fault lasts and another target fails less. Otherwise chance would change the verdict. */
    private boolean partialFaultContinues(@Nullable Verdict last) {
        return last != null
                && last.state() == Verdict.State.DEGRADED
                && last.votes().size() > own.votes().size()
                && all.downOrPartlyFailing()
                && windowRatio() > own.evidence().window().ratio();
    }

    /** Whether it has at most a brownout, and fails less than half as often as another target. */
    private boolean replaces(OwnAndAllAgents failing) {
        return alternative()
                && windowRatio() < Math.min(TargetEvaluation.BROWNOUT_RATIO_MAX, failing.windowRatio() / 2);
    }

    private boolean alternative() {
        return all.state().usable() && (all.edge() || all.originForEverybody());
    }

    private double windowRatio() {
        return all.evidence().window().ratio();
    }
}
