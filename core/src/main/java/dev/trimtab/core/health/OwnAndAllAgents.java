package dev.trimtab.core.health;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.Voters;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One target in {@code default}, evaluated by that region's own agents, and together with those of regions that are not steered.
 *
 * <p>The others can complete a quorum or show an outage. Otherwise the own agents decide, because most users may be near them. Many
 * errors of the others count only beside an alternative that fails far less: without one, the target may be the best there is.
 * An outage that fewer than half of the networks see counts if it hits many users and all other targets fail far less.
 *
 * @param alternative whether it is an edge, or an origin that has users and no limit on its share
 * @param failingForUsers the part of the users' requests that failed in the window, in the regions with a configured part.
 *     Without such parts, each probe counts equally
 * @param downElsewhere the part of the users who are in other regions with a lasting outage; 0 without configured parts
 */
record OwnAndAllAgents(
        TargetEvaluation own, TargetEvaluation all, boolean alternative, double failingForUsers, double downElsewhere) {
    /** An outage for more than this part of the users counts, although fewer than half of the networks see it. */
    private static final double MANY_USERS = 0.25;

    /** How the users who get the answer of {@code default} are divided among regions; empty unless it and others have configured parts. */
    static Map<RegionId, Double> partsOfUsers(Spec spec, Voters ofDefault) {
        List<RegionId> served = spec.regions().keySet().stream()
                .filter(region -> spec.usersBp(region) > 0)
                .filter(ofDefault::serves)
                .toList();
        return served.contains(RegionId.DEFAULT) && served.size() > 1
                ? new TreeMap<>(served.stream()
                        .collect(Collectors.toMap(region -> region, region -> spec.usersShare(served, region))))
                : Map.of();
    }

    /**
     * @param parts see {@link #partsOfUsers}
     * @param evaluateIn evaluates the target by the agents of one region
     */
    static OwnAndAllAgents of(
            TargetEvaluation own,
            TargetEvaluation all,
            boolean alternative,
            Map<RegionId, Double> parts,
            Function<RegionId, TargetEvaluation> evaluateIn) {
        ProbeCounts everywhere = all.evidence().window();
        if (everywhere.failed() == 0) {
            return new OwnAndAllAgents(own, all, alternative, 0, 0);
        }
        double probed = 0;
        double failing = 0;
        double down = 0;
        for (Map.Entry<RegionId, Double> part : parts.entrySet()) {
            boolean elsewhere = !part.getKey().equals(RegionId.DEFAULT);
            TargetEvaluation there = elsewhere ? evaluateIn.apply(part.getKey()) : own;
            ProbeCounts window = there.evidence().window();
            probed += window.probes() > 0 ? part.getValue() : 0;
            failing += window.ratio() * part.getValue();
            down += elsewhere && there.downInHalfOfNetworks() ? part.getValue() : 0;
        }
        return new OwnAndAllAgents(own, all, alternative, probed > 0 ? failing / probed : everywhere.ratio(), down);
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
            return usable.stream().anyMatch(other -> other.failingForUsers < failingForUsers);
        }
        if (all.downInHalfOfNetworks()) {
            return usable.stream().anyMatch(other -> other.replaces(this));
        }
        if (downElsewhere > MANY_USERS && allOthersReplace(targets)) {
            return true;
        }
        return partialFaultBegins()
                && usable.stream()
                        .anyMatch(other -> other.replaces(this)
                                && other.own.evidence().window().failed() == 0);
    }

    /**
     * One good alternative does not suffice: the planner may choose any usable target, also an origin without users, and the own
     * agents do not see its errors either.
     */
    private boolean allOthersReplace(List<OwnAndAllAgents> targets) {
        List<OwnAndAllAgents> others = targets.stream()
                .filter(other -> other.all.state().usable() && !other.all.cdn().equals(all.cdn()))
                .toList();
        return others.stream().anyMatch(OwnAndAllAgents::alternative)
                && others.stream().allMatch(other -> other.replaces(this));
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
                && failingForUsers > own.evidence().window().ratio();
    }

    /** Whether it has at most a brownout, and fails less than half as often as another target. */
    private boolean replaces(OwnAndAllAgents failing) {
        return all.evidence().window().ratio() < TargetEvaluation.BROWNOUT_RATIO_MAX
                && failingForUsers < failing.failingForUsers / 2;
    }
}
