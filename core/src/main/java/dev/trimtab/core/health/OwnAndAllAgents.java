package dev.trimtab.core.health;

import dev.trimtab.core.health.RegionsOfAnswer.Region;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One target in {@code default}, evaluated by that region's own agents, and together with those of regions that are not steered.
 *
 * <p>The others can complete a quorum or show an outage. Otherwise the own agents decide, because most users may be near them. Many
 * errors of the others count only beside an alternative that fails far less: without one, the target may be the best there is.
 * Where {@code users} are configured, the agents of regions with many users also show a fault alone, like those of {@code default}.
 *
 * @param alternative whether it is an edge, or an origin that has users and no limit on its share
 * @param regions empty without configured {@code users}, or if no probe in the window failed
 */
record OwnAndAllAgents(TargetEvaluation own, TargetEvaluation all, boolean alternative, RegionsOfAnswer regions) {

    /**
     * The evaluation that decides.
     *
     * @param last the target's previous verdict
     * @param evaluate evaluates the target again, from these checks
     */
    TargetEvaluation deciding(
            List<OwnAndAllAgents> targets,
            @Nullable Verdict last,
            Function<List<CheckView>, TargetEvaluation> evaluate) {
        boolean worse = all.state() == Verdict.State.UNHEALTHY || (all.edge() && othersCount(targets, last));
        TargetEvaluation byNetworks = (worse && own.state() != Verdict.State.UNHEALTHY) || !own.known() ? all : own;
        if (byNetworks.state() == Verdict.State.UNHEALTHY) {
            return byNetworks;
        }
        return regions.ifManyUsers(Region::down, evaluate)
                .or(() -> byNetworks.downOrPartlyFailing()
                        ? Optional.empty()
                        : regions.ifManyUsers(Region::hasErrors, evaluate))
                .orElse(byNetworks);
    }

    /** The part of the users' requests that failed in the window. Without configured {@code users}, each probe counts equally. */
    private double failedInWindow() {
        return regions.failedInWindow().orElse(all.evidence().window().ratio());
    }

    private boolean othersCount(List<OwnAndAllAgents> targets, @Nullable Verdict last) {
        List<OwnAndAllAgents> usable = targets.stream()
                .filter(other -> other.alternative && other.all.state().usable())
                .toList();
        if (partialFaultContinues(last)) {
            return usable.stream().anyMatch(other -> other.failedInWindow() < failedInWindow());
        }
        if (all.downInHalfOfNetworks()) {
            return usable.stream().anyMatch(other -> other.replaces(this));
        }
        return partialFaultBegins()
                && usable.stream()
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

    /** Once the others' votes have counted, they do while the fault lasts and an alternative fails less. Otherwise chance would change the verdict. */
    private boolean partialFaultContinues(@Nullable Verdict last) {
        return last != null
                && last.state() == Verdict.State.DEGRADED
                && last.votes().size() > own.votes().size()
                && all.downOrPartlyFailing()
                && failedInWindow() > own.evidence().window().ratio();
    }

    /** Whether it has at most a brownout, and fails less than half as often as another target. */
    private boolean replaces(OwnAndAllAgents failing) {
        return all.evidence().window().ratio() < TargetEvaluation.BROWNOUT_RATIO_MAX
                && failedInWindow() < failing.failedInWindow() / 2;
    }
}
