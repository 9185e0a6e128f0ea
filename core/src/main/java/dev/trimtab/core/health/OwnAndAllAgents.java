package dev.trimtab.core.health;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.Spec;
import java.util.List;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * One target in {@code default}, evaluated by that region's own agents, and together with those of regions that are not steered.
 *
 * <p>The others can complete a quorum or show an outage. Otherwise the own agents decide, because most users may be near them. Many
 * errors of the others count only beside an alternative that fails far less: without one, the target may be the best there is.
 *
 * @param alternative whether it is an edge, or an origin that has users and no limit on its share
 * @param ownPart see {@link #partOfOwnUsers}
 */
record OwnAndAllAgents(TargetEvaluation own, TargetEvaluation all, boolean alternative, OptionalDouble ownPart) {
    /** Of all who get the answer of {@code default}, the part that is in that region itself; empty when that is not configured. */
    static OptionalDouble partOfOwnUsers(Spec spec, List<RegionId> steered) {
        double near = spec.usersBp(RegionId.DEFAULT);
        int others = spec.regions().keySet().stream()
                .filter(region -> !steered.contains(region))
                .mapToInt(spec::usersBp)
                .sum();
        return near > 0 && others > 0 ? OptionalDouble.of(near / (near + others)) : OptionalDouble.empty();
    }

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
        List<OwnAndAllAgents> usable = targets.stream()
                .filter(other -> other.alternative && other.all.state().usable())
                .toList();
        if (partialFaultContinues(last)) {
            return usable.stream().anyMatch(other -> other.failingForUsers() < failingForUsers());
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
                && failingForUsers() > own.evidence().window().ratio();
    }

    /** Whether it has at most a brownout, and fails less than half as often as another target. */
    private boolean replaces(OwnAndAllAgents failing) {
        return all.evidence().window().ratio() < TargetEvaluation.BROWNOUT_RATIO_MAX
                && failingForUsers() < failing.failingForUsers() / 2;
    }

    /** The part of the users' requests that failed in the window. Without their configured parts, each probe counts equally. */
    private double failingForUsers() {
        ProbeCounts near = own.evidence().window();
        ProbeCounts everywhere = all.evidence().window();
        double otherProbes = everywhere.probes() - near.probes();
        if (ownPart.isEmpty() || near.probes() == 0 || otherProbes <= 0) {
            return everywhere.ratio();
        }
        double elsewhere = Math.clamp((everywhere.failed() - near.failed()) / otherProbes, 0, 1);
        return ownPart.getAsDouble() * near.ratio() + (1 - ownPart.getAsDouble()) * elsewhere;
    }
}
