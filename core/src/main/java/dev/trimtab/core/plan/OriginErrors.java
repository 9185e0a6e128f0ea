package dev.trimtab.core.plan;

import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tells whether the errors of an edge come from the origin behind it. Users are then no better off on that origin, and their load
 * may be what makes it fail. The verdict ORIGIN_FAULT cannot tell: with a few errors, it changes every few probes.
 */
final class OriginErrors {
    private OriginErrors() {}

    /** Whether the probes show no fault of the edge itself. Enough for a hold-down to go on, but not for a move. */
    static boolean mayExplain(Target edge) {
        return possibleCauses(edge).findAny().isPresent();
    }

    /** Whether the edge also fails hardly more often than the origin, both lately and over half an hour. */
    static boolean explain(Target edge) {
        Evidence own = edge.verdict().evidence();
        return possibleCauses(edge)
                .map(Verdict::evidence)
                .anyMatch(origin ->
                        hardlyMore(own.window(), origin.window()) && hardlyMore(own.halfHour(), origin.halfHour()));
    }

    private static boolean hardlyMore(ProbeCounts edge, ProbeCounts origin) {
        return edge.ratio() - origin.ratio() < TargetComparison.GAIN_MIN;
    }

    /** The origins with errors, if the edge answers most requests and no target is certainly better. */
    private static Stream<Verdict> possibleCauses(Target edge) {
        Verdict verdict = edge.verdict();
        boolean answers = edge.edge()
                && (edge.usable() || edge.is(Verdict.State.ORIGIN_FAULT))
                && verdict.evidence().window().ratio() < TargetComparison.MANY;
        return usable(edge)
                .filter(origin -> answers && !origin.edge() && hasLastingErrors(origin.verdict()))
                .filter(any -> usable(edge).noneMatch(other -> certainlyFailsMore(verdict, other.verdict())))
                .map(Target::verdict);
    }

    private static Stream<Target> usable(Target near) {
        return near.situation().probed(near.region()).filter(Target::usable);
    }

    /** Needs errors in a quorum of networks, and more than one window of probes: after a restart, there are too few to compare. */
    private static boolean hasLastingErrors(Verdict origin) {
        Evidence evidence = origin.evidence();
        return evidence.halfHour().probes() > evidence.window().probes()
                && Stream.of(evidence.trimmed(), evidence.freshTrimmed())
                        .anyMatch(probes -> probes.exceeds(evidence.cleanLimit(), TargetComparison.FAILS_TOO_ALPHA))
                && !TargetComparison.faultOver(origin);
    }

    private static boolean certainlyFailsMore(Verdict edge, Verdict other) {
        return Stream.<Function<Evidence, ProbeCounts>>of(Evidence::last, Evidence::freshTrimmed, Evidence::trimmed)
                .anyMatch(period -> period.apply(edge.evidence()).standardErrorsAbove(period.apply(other.evidence()))
                        >= TargetComparison.GAIN_999);
    }
}
