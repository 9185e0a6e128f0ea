package dev.trimtab.core.health;

import dev.trimtab.core.name.CdnId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Decides where a fault lies by comparing all targets of a name in one region. */
final class FaultAttributor {
    /** This many targets that fail at the same time point to a shared cause. */
    private static final int SHARED_FAULT_TARGETS_MIN = 2;

    /**
     * An edge has a fault of its own when its failure ratio exceeds the origin's ratio times this factor plus the
     * margin below.
     */
    private static final double TIMES_ORIGIN = 3;

    private static final double OVER_ORIGIN = 0.2;

    /** Probability that an edge fails so much more often than another one by chance. */
    private static final double OWN_FAULT_ALPHA = 0.01;

    /** An origin has recovered after this many times as many passed probes as its two newest ones. */
    private static final int RECOVERED_FACTOR = 4;

    /** When at least this part of an edge's newest probes fail, the edge is failing now and not merely recovering. */
    private static final double STILL_FAILING_RATIO = 0.5;

    /** Without an origin that fails at its gate: it does so on good days, too. */
    private final List<TargetEvaluation> all;

    private final List<TargetEvaluation> edges;
    private final List<TargetEvaluation> origins;

    private final Map<CdnId, AffectedUsers> affected;

    /** @param affected see {@link Evidence#users} */
    FaultAttributor(List<TargetEvaluation> evaluations, Map<CdnId, AffectedUsers> affected) {
        this.affected = affected;
        this.all = evaluations.stream()
                .filter(one -> one.probed() && !one.failsAtGate())
                .toList();
        List<TargetEvaluation> knownEdges = new ArrayList<>(evaluations.size());
        List<TargetEvaluation> knownOrigins = new ArrayList<>(evaluations.size());
        for (TargetEvaluation evaluation : evaluations) {
            if (evaluation.known() && evaluation.edge()) {
                knownEdges.add(evaluation);
            } else if (evaluation.known() && evaluation.origin()) {
                knownOrigins.add(evaluation);
            }
        }
        this.edges = knownEdges;
        this.origins = knownOrigins;
    }

    /**
     * The result for one target.
     *
     * @param reason for the attribution; empty when nothing fails
     */
    record Finding(Verdict.State state, Attribution attribution, String reason) {}

    Finding find(TargetEvaluation target) {
        Verdict.State state = target.state();
        boolean fails = state == Verdict.State.UNHEALTHY || state == Verdict.State.DEGRADED;
        if (!fails) {
            return target.challengedByMinority()
                    ? new Finding(
                            state,
                            Attribution.PROBE_REPUTATION,
                            "too few networks get a challenge page for an outage: the CDN distrusts the prober's address")
                    : new Finding(state, Attribution.NONE, "");
        }
        if (target.dnsAtFault()) {
            return new Finding(state, Attribution.TARGET_DNS, "DNS does not resolve the target's host name correctly");
        }
        if (target.challengedByQuorum()) {
            return new Finding(
                    state, Attribution.CHALLENGE, "a quorum of networks gets a challenge page instead of the site");
        }
        if (target.origin()) {
            return !target.failsAtGate() && allFailBelowHttp()
                    ? new Finding(state, Attribution.OURSELVES, allTargetsFailReason())
                    : new Finding(
                            state,
                            Attribution.ORIGIN,
                            target.reachableByUsers()
                                    ? "the origin itself fails"
                                    : "it cannot be reached from outside the CDNs, so users cannot be sent there directly; the CDNs are not affected");
        }
        if (target.edge() && target.downOrPartlyFailing()) {
            return edge(target);
        }
        return new Finding(state, allTargetsFail() ? Attribution.OURSELVES : Attribution.EDGE, "");
    }

    private Finding edge(TargetEvaluation edge) {
        if (originAtFault(edge) && !hasOwnFault(edge)) {
            if (edge.state().usable() && (edges.stream().anyMatch(this::hasOwnFault) || betterThanOrigin(edge))) {
                // It stays usable, because it serves users better than another target.
                return new Finding(edge.state(), Attribution.ORIGIN, originReason(edge));
            }
            return allFailBelowHttp()
                    ? new Finding(Verdict.State.ORIGIN_FAULT, Attribution.OURSELVES, allTargetsFailReason())
                    : new Finding(Verdict.State.ORIGIN_FAULT, Attribution.ORIGIN, originReason(edge));
        }
        if (allTargetsFail()) {
            return new Finding(edge.state(), Attribution.OURSELVES, allTargetsFailReason());
        }
        boolean otherEdgeReachesOrigin = edges.stream().anyMatch(other -> other != edge && other.originPathPasses());
        if (edge.originPathFails() && edge.cachePasses() && otherEdgeReachesOrigin) {
            return new Finding(
                    edge.state(),
                    Attribution.PATH,
                    "cache misses fail, cached objects do not, and another edge reaches the same origin: the path from"
                            + " this edge to the origin fails");
        }
        return new Finding(edge.state(), Attribution.EDGE, "the edge itself fails");
    }

    /** Whether two or more edges fail in the same way, and the origin behind them explains it. */
    private boolean originAtFault(TargetEvaluation edge) {
        List<TargetEvaluation> failing =
                edges.stream().filter(TargetEvaluation::failsInWindow).toList();
        // Where one edge works, users are served better there, whatever is wrong with the origin.
        boolean oneWorks = edges.stream()
                .anyMatch(other ->
                        !other.downOrPartlyFailing() && other.evidence().last().failed() == 0);
        if (oneWorks || failing.size() < Math.min(SHARED_FAULT_TARGETS_MIN, edges.size())) {
            return false;
        }
        boolean originFails =
                origins.stream().anyMatch(origin -> origin.failsBehindCdns() && !originRecovered(origin, edge));
        if (edge.cacheFails()) {
            // Cached objects fail, too, so the edge itself is at fault, unless this happens on all edges.
            return originFails && edges.stream().allMatch(TargetEvaluation::cacheFails) && explainedByOrigin(edge);
        }
        if (originFails && explainedByOrigin(edge)) {
            return true;
        }
        return onlyCacheMissesFail();
    }

    /**
     * Whether the origin cannot be the only cause of an edge's errors, because another edge has far fewer. If nearly all probes
     * of the edge's window failed, an origin with far fewer errors shows that, too.
     */
    private boolean hasOwnFault(TargetEvaluation edge) {
        List<TargetEvaluation> others = edge.evidence().window().nearlyAllFailed() ? all : edges;
        return hasOwnOutage(edge)
                || failsForMoreUsers(edge)
                || others.stream().anyMatch(other -> other.known() && failsFarMore(edge, other));
    }

    /** Whether another edge has only a regional outage, and serves clearly more users. Its evaluation shows only the regions that fail. */
    private boolean failsForMoreUsers(TargetEvaluation edge) {
        return affected(edge)
                .filter(own -> edges.stream()
                        .flatMap(other -> affected(other).stream())
                        .anyMatch(
                                other -> other.regionalOutage() && own.failing().clearlyAbove(other.failing())))
                .isPresent();
    }

    private Optional<AffectedUsers> affected(TargetEvaluation target) {
        return Optional.ofNullable(affected.get(target.cdn()));
    }

    /**
     * Whether an edge is down, and certainly fails more than twice as often as another target with the same origin: in all
     * requests together, or in the worst one. For one request only edges count: the origin may refuse it to CDNs alone.
     */
    private boolean hasOwnOutage(TargetEvaluation edge) {
        return edge.state() == Verdict.State.UNHEALTHY
                && ((edge.evidence().last().allFailed()
                                && twiceAsOften(edge, all, one -> one.evidence().present()))
                        || (edge.worstRequest(2).allFailed()
                                && twiceAsOften(edge, edges, TargetEvaluation::worstRequest)));
    }

    /** Whether an origin fails far more often than this edge, which may answer from its cache. */
    private boolean betterThanOrigin(TargetEvaluation edge) {
        return origins.stream().anyMatch(origin -> origin.failsBehindCdns() && failsFarMore(origin, edge));
    }

    /**
     * Twice as often in a quorum of networks, and beyond chance. The whole window counts, because edges recover from an outage of
     * their origin one after the other. A small difference is certain only after more probes.
     */
    private static boolean failsFarMore(TargetEvaluation one, TargetEvaluation other) {
        Evidence better = other.evidence();
        boolean lasts = one.evidence().present().ratio() > better.present().ratio()
                && !better.last().allFailed();
        ProbeCounts worse = one.trimmedWindow();
        return lasts
                && worse.ratio() >= 2 * better.window().ratio()
                && Math.max(
                                worse.standardErrorsAbove(better.window()),
                                one.evidence().trimmed().standardErrorsAbove(better.trimmed()))
                        >= ProbeCounts.BEYOND_CHANCE;
    }

    private static boolean twiceAsOften(
            TargetEvaluation edge, List<TargetEvaluation> others, Function<TargetEvaluation, ProbeCounts> present) {
        ProbeCounts own = present.apply(edge);
        return own.ratio() >= STILL_FAILING_RATIO
                && others.stream()
                        .filter(other -> other.state().usable() && !originJustRecovered(other))
                        .mapToDouble(other -> 2
                                * Math.max(
                                        present.apply(other).ratio(),
                                        other.evidence().window().ratio()))
                        .anyMatch(twice -> twice < 1 && own.exceeds(twice, OWN_FAULT_ALPHA));
    }

    private boolean onlyCacheMissesFail() {
        return edges.size() >= SHARED_FAULT_TARGETS_MIN
                && edges.stream().allMatch(one -> one.originPathFails() && one.cachePasses());
    }

    /**
     * Whether an origin that failed has passed for long enough that it cannot be the reason why the edge fails now. An
     * edge may recover some probes later than its origin.
     */
    private static boolean originRecovered(TargetEvaluation origin, TargetEvaluation edge) {
        ProbeCounts since = origin.evidence().fresh();
        ProbeCounts newest = edge.evidence().last();
        return origin.evidence().last().failed() == 0
                && passedForLong(origin)
                && !since.exceeds(origin.evidence().cleanLimit(), CheckHealth.ALPHA)
                && (newest.failed() == 0 || newest.ratio() >= STILL_FAILING_RATIO);
    }

    private static boolean originJustRecovered(TargetEvaluation target) {
        return target.origin() && target.evidence().last().failed() == 0 && !passedForLong(target);
    }

    private static boolean passedForLong(TargetEvaluation origin) {
        return origin.evidence().fresh().probes()
                >= RECOVERED_FACTOR * origin.evidence().last().probes();
    }

    /**
     * Whether the origin fails about as often as the edge. A few errors of the origin do not explain an edge that is
     * down.
     */
    private boolean explainedByOrigin(TargetEvaluation edge) {
        double originRatio = origins.stream()
                .mapToDouble(origin -> origin.evidence().window().ratio())
                .max()
                .orElse(0);
        double ownRatio = edge.originPath().probes() > 0
                ? edge.originPath().ratio()
                : edge.evidence().window().ratio();
        return ownRatio <= TIMES_ORIGIN * originRatio + OVER_ORIGIN;
    }

    private boolean allTargetsFail() {
        return all.size() >= SHARED_FAULT_TARGETS_MIN
                && all.stream().allMatch(one -> one.state() == Verdict.State.UNHEALTHY && !one.cachePasses())
                && all.stream().flatMap(one -> affected(one).stream()).noneMatch(AffectedUsers::regionalOutage);
    }

    /**
     * Whether every target fails before HTTP starts, all with the same failure class. Several vendors and the origin do
     * not fail like that at once, so the agents are suspect.
     */
    private boolean allFailBelowHttp() {
        return allTargetsFail()
                && all.getFirst()
                        .cause()
                        .map(one -> switch (one) {
                            case TLS, CONNECT, DNS, NXDOMAIN, NODATA, SERVFAIL, DNS_TIMEOUT -> true;
                            default -> false;
                        })
                        .orElse(false)
                && sameCause();
    }

    private boolean sameCause() {
        return all.stream().allMatch(one -> one.cause().equals(all.get(0).cause()));
    }

    private String allTargetsFailReason() {
        return "all " + all.size() + " targets fail at once" + (sameCause() ? " in the same way" : "")
                + ": the agents or something that all targets share is at fault";
    }

    private String originReason(TargetEvaluation edge) {
        long failing = edges.stream().filter(TargetEvaluation::failsInWindow).count();
        String originFailure = origins.stream()
                .filter(TargetEvaluation::failsBehindCdns)
                .findFirst()
                .map(origin -> "the origin fails " + origin.evidence().window())
                .orElse("all edges fail on requests that they forward to the origin");
        String cached = edge.cachePasses() ? ", cached objects of this edge are served normally" : "";
        return String.format(
                Locale.ROOT, "%d of %d edges fail at once, %s%s", failing, edges.size(), originFailure, cached);
    }
}
