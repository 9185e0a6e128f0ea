package dev.trimtab.core.health;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.VantageSpec;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Requests that fail at every target, such as the probe of a page that was deleted. They make all targets fail, which raises an
 * alarm. But they must not keep users on a target where the other requests fail too, or on a sorry page. So until these users
 * have left, the other requests decide.
 */
final class BrokenRequests {
    private static final int NEWEST_PROBES = 5;

    /** A request is broken when this part of its newest probes fails at each target. */
    private static final double BROKEN_RATIO = 0.5;

    /** Well below the failure ratio that sends users to a sorry page, so that they do not go back and forth. */
    private static final double FAILED_RATIO_MAX = 0.75;

    private BrokenRequests() {}

    /**
     * The evaluations without the broken requests, if users could then move to a better target. Otherwise the given ones.
     *
     * @param evaluate evaluates a target again, from these checks
     */
    static List<TargetEvaluation> without(
            List<TargetEvaluation> evaluations,
            Predicate<CdnId> hasUsers,
            BiFunction<CdnId, List<CheckView>, TargetEvaluation> evaluate) {
        for (TargetEvaluation one : evaluations) {
            if (one.probed() && one.state().usable()) {
                return evaluations;
            }
        }
        Set<CheckId.Request> broken = broken(evaluations);
        if (broken.isEmpty() || !downForSameAgents(evaluations)) {
            return evaluations;
        }
        List<Candidate> all = evaluations.stream()
                .map(whole -> Candidate.of(whole, broken, evaluate))
                .toList();
        Predicate<Candidate> helped =
                from -> all.stream().anyMatch(to -> to.canTakeUsers() && helps(broken, from.whole, to.whole));
        if (all.stream().noneMatch(from -> from.needsMove() && hasUsers.test(from.whole.cdn()) && helped.test(from))) {
            return evaluations;
        }
        // A target whose users no move would help keeps its verdict from all requests, so they stay.
        return all.stream()
                .map(one -> one.canTakeUsers() || (one.down() && helped.test(one)) ? one.rest : one.whole)
                .toList();
    }

    /**
     * @param whole the evaluation of a target from all requests
     * @param rest the same without the broken ones
     */
    private record Candidate(TargetEvaluation whole, TargetEvaluation rest) {
        static Candidate of(
                TargetEvaluation whole,
                Set<CheckId.Request> broken,
                BiFunction<CdnId, List<CheckView>, TargetEvaluation> evaluate) {
            TargetEvaluation rest = evaluate.apply(
                    whole.cdn(),
                    whole.checks().stream()
                            .filter(check -> !broken.contains(check.check().request()))
                            .toList());
            rest.degradeFor(broken);
            return new Candidate(whole, rest);
        }

        boolean canTakeUsers() {
            return servesPages(rest) && whole.evidence().last().ratio() <= FAILED_RATIO_MAX;
        }

        boolean down() {
            return rest.state() == Verdict.State.UNHEALTHY;
        }

        boolean needsMove() {
            return (down() && stillFails(rest)) || !whole.probed();
        }
    }

    /**
     * Whether a move halves the errors, or loses no page. With random errors, a page looks broken although it often works.
     */
    private static boolean helps(Set<CheckId.Request> broken, TargetEvaluation from, TargetEvaluation to) {
        Map<CheckId.Request, ProbeCounts> before = from.byRequest(NEWEST_PROBES);
        Map<CheckId.Request, ProbeCounts> after = to.byRequest(NEWEST_PROBES);
        return from.evidence().last().allFailed()
                || from.dnsAtFault()
                || failedRatio(before) >= 2 * failedRatio(after)
                || before.entrySet().stream()
                        .filter(page -> broken.contains(page.getKey()))
                        .allMatch(page -> page.getValue().ratio()
                                >= after.getOrDefault(page.getKey(), ProbeCounts.NONE)
                                        .ratio());
    }

    /** Whether the targets that are down can be compared: not if the agents of different regions say so. */
    private static boolean downForSameAgents(List<TargetEvaluation> targets) {
        List<Set<VantageSpec>> agents = targets.stream()
                .filter(target -> target.state() == Verdict.State.UNHEALTHY)
                .map(target -> target.checks().stream().map(CheckView::vantage).collect(Collectors.toSet()))
                .toList();
        return agents.stream().noneMatch(one -> agents.stream().anyMatch(other -> Collections.disjoint(one, other)));
    }

    private static double failedRatio(Map<CheckId.Request, ProbeCounts> byRequest) {
        return byRequest.values().stream()
                .reduce(ProbeCounts.NONE, ProbeCounts::plus)
                .ratio();
    }

    /** Probes that only an origin has never count as broken: they say whether users may go there. */
    private static Set<CheckId.Request> broken(List<TargetEvaluation> evaluations) {
        Set<CheckId.Request> failing = new LinkedHashSet<>();
        Set<CheckId.Request> passing = new HashSet<>();
        for (TargetEvaluation target : evaluations) {
            target.byRequest(NEWEST_PROBES).forEach((request, probes) -> {
                if (probes.ratio() < BROKEN_RATIO) {
                    passing.add(request);
                } else if (target.edge()) {
                    failing.add(request);
                }
            });
        }
        failing.removeAll(passing);
        return failing;
    }

    /** A target whose newest probes pass may be about to serve every request again. The others certainly do not. */
    private static boolean stillFails(TargetEvaluation target) {
        return target.evidence().passedInARow() == 0 || target.dnsAtFault();
    }

    /** Cached objects alone are no reason to move users: they are served for a while when the origin is down. */
    private static boolean servesPages(TargetEvaluation target) {
        return target.state().usable()
                && target.checks().stream().anyMatch(check -> check.kind() == ProbeKind.APPLICATION);
    }
}
