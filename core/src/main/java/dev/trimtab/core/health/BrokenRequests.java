package dev.trimtab.core.health;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.ProbeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Requests that keep failing at every target, such as the probe of a page that was deleted. They make all targets fail, which
 * raises an alarm. But they must not keep users on a target that goes down afterwards. So for as long as that one is down, the
 * other requests decide.
 */
final class BrokenRequests {
    /** Faults that begin together are noticed at most so far apart. */
    private static final Duration TOGETHER = Duration.ofMinutes(1);

    private BrokenRequests() {}

    /**
     * The evaluations without the broken requests, if these hide the outage of a target from which users could move. Otherwise the
     * given ones.
     *
     * @param evaluate evaluates a target again, from these checks
     */
    static List<TargetEvaluation> without(
            List<TargetEvaluation> evaluations, BiFunction<CdnId, List<CheckView>, TargetEvaluation> evaluate) {
        for (TargetEvaluation one : evaluations) {
            if (one.probed() && one.state().usable()) {
                return evaluations;
            }
        }
        Map<CheckId.Request, Instant> broken = broken(evaluations);
        if (broken.isEmpty()) {
            return evaluations;
        }
        List<TargetEvaluation> rest = new ArrayList<>();
        for (TargetEvaluation whole : evaluations) {
            TargetEvaluation part = evaluate.apply(
                    whole.cdn(),
                    whole.checks().stream()
                            .filter(check -> !broken.containsKey(check.check().request()))
                            .toList());
            part.degradeFor(broken.keySet());
            rest.add(part.known() ? part : whole);
        }
        Instant broke = Collections.max(broken.values());
        return rest.stream().anyMatch(one -> wentDownAfter(one, broke))
                        && rest.stream().anyMatch(BrokenRequests::servesPages)
                ? rest
                : evaluations;
    }

    /**
     * After an older outage, users have moved already, and the verdicts should show the new fault. An origin that went down
     * together with the requests is the reason why they fail.
     */
    private static boolean wentDownAfter(TargetEvaluation target, Instant broke) {
        Instant earliest = target.edge() ? broke.minus(TOGETHER) : broke.plus(TOGETHER);
        return target.state() == Verdict.State.UNHEALTHY
                && target.reachableByUsers()
                // No vote is UNHEALTHY while only the host name is gone.
                && Vote.downSince(target.votes()).map(earliest::isBefore).orElse(true);
    }

    /** The requests that keep failing wherever they have a result, and since when. */
    private static Map<CheckId.Request, Instant> broken(List<TargetEvaluation> evaluations) {
        Map<CheckId.Request, List<CheckView>> byRequest = evaluations.stream()
                .filter(TargetEvaluation::probed)
                .flatMap(one -> one.checks().stream())
                .filter(check -> check.kind().userPath() && check.kind().runsOn(CdnKind.EDGE))
                .filter(check -> check.checkState().state() != HealthState.UNKNOWN)
                .collect(Collectors.groupingBy(
                        check -> check.check().request(), LinkedHashMap::new, Collectors.toList()));
        Map<CheckId.Request, Instant> broken = new LinkedHashMap<>();
        byRequest.forEach((request, checks) -> {
            if (checks.stream().allMatch(check -> check.checkState().keepsFailing())) {
                broken.put(
                        request,
                        checks.stream()
                                .map(check -> check.checkState().health().since())
                                .max(Instant::compareTo)
                                .orElseThrow());
            }
        });
        return broken;
    }

    /** Cached objects alone are no reason to move users: they are served for a while when the origin is down. */
    private static boolean servesPages(TargetEvaluation target) {
        return target.probed()
                && target.state().usable()
                && target.checks().stream().anyMatch(check -> check.kind() == ProbeKind.APPLICATION);
    }
}
