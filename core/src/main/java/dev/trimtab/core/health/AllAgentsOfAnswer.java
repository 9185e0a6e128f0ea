package dev.trimtab.core.health;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The targets of a name in {@code default}, where regions that are not steered get that answer, too, and have agents. */
final class AllAgentsOfAnswer {
    private final Map<RegionId, Integer> users;
    private final BiFunction<CdnId, List<CheckView>, TargetEvaluation> evaluate;
    private final List<OwnAndAllAgents> targets;

    /**
     * @param own each target, evaluated by the agents of {@code default}
     * @param all the same by the agents of all these regions
     * @param users see {@link RegionsOfAnswer#users}
     * @param evaluate evaluates a target again, from these checks
     */
    AllAgentsOfAnswer(
            List<TargetEvaluation> own,
            List<TargetEvaluation> all,
            Predicate<CdnId> inUseWithoutLimit,
            Map<RegionId, Integer> users,
            BiFunction<CdnId, List<CheckView>, TargetEvaluation> evaluate) {
        this.users = users;
        this.evaluate = evaluate;
        this.targets = IntStream.range(0, own.size())
                .mapToObj(i -> {
                    TargetEvaluation byAll = all.get(i);
                    return new OwnAndAllAgents(
                            own.get(i),
                            byAll,
                            byAll.edge() || inUseWithoutLimit.test(byAll.cdn()),
                            clean(byAll)
                                    ? RegionsOfAnswer.NONE
                                    : RegionsOfAnswer.of(users, byAll.checks(), again(byAll)));
                })
                .toList();
    }

    /** @param before the previous verdicts */
    List<TargetEvaluation> deciding(Map<CdnId, Verdict> before) {
        return targets.stream()
                .map(target -> target.deciding(targets, before.get(target.all().cdn()), again(target.all())))
                .toList();
    }

    /** By target; has no entries without configured {@code users}. */
    Map<CdnId, AffectedUsers> affected(List<TargetEvaluation> deciding) {
        Map<CdnId, AffectedUsers> all = new TreeMap<>();
        deciding.forEach(target -> affected(target).ifPresent(found -> all.put(target.cdn(), found)));
        return all;
    }

    private Optional<AffectedUsers> affected(TargetEvaluation deciding) {
        OwnAndAllAgents target = find(deciding.cdn());
        if (users.isEmpty()) {
            return Optional.empty();
        }
        if (clean(target.all())) {
            return Optional.of(AffectedUsers.NONE);
        }
        return deciding.brokenRequests().isEmpty()
                ? target.regions().affected()
                : RegionsOfAnswer.of(users, checks(deciding), again(deciding)).affected();
    }

    /** The checks of a target in all these regions, without the {@link BrokenRequests} that this evaluation leaves out. */
    List<CheckView> checks(TargetEvaluation deciding) {
        return find(deciding.cdn()).all().checks().stream()
                .filter(check ->
                        !deciding.brokenRequests().contains(check.check().request()))
                .toList();
    }

    private OwnAndAllAgents find(CdnId cdn) {
        return targets.stream()
                .filter(target -> target.all().cdn().equals(cdn))
                .findFirst()
                .orElseThrow();
    }

    private Function<List<CheckView>, TargetEvaluation> again(TargetEvaluation target) {
        return checks -> evaluate.apply(target.cdn(), checks);
    }

    /** The usual case, which needs no evaluation by region. */
    private static boolean clean(TargetEvaluation target) {
        return target.evidence().present().failed() == 0
                && target.evidence().window().failed() == 0
                && !target.nameUnresolvable()
                && target.checks().stream()
                        .noneMatch(check -> check.checkState().lastProbesFailed());
    }
}
