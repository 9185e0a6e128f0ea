package dev.trimtab.core.health;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.QuorumSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Evaluates one target in one region, from the {@link CheckHealth} of each of its checks. {@link NameHealth} decides in three
 * steps whether a target is down ({@code UNHEALTHY}):
 *
 * <ol>
 *   <li>It creates a {@code TargetEvaluation} for each target. Each agent has one vote for each address family, that of
 *       its worst check on the users' path; agents that are at fault themselves have no vote ({@link FaultyAgents}).
 *       The target is down if a {@link Quorum} of networks votes {@code UNHEALTHY} and the same probe fails for a quorum,
 *       or if the target's host name does not resolve for a quorum.
 *   <li>If no target is usable, {@link BrokenRequests} may evaluate them again, without the requests that fail at all of them.
 *   <li>It passes the evaluations of all targets to {@link FaultAttributor}, which compares them. An edge that fails because
 *       of the origin behind it is not down, but {@code ORIGIN_FAULT}.
 * </ol>
 */
final class TargetEvaluation {
    /** A brownout fails at most this part of the requests. A higher ratio is an outage. */
    static final double BROWNOUT_RATIO_MAX = 0.25;

    /**
     * Probability, per test, of calling a brownout an outage. With six networks, a brownout of one request in five
     * makes four of them fail twice in a row every few hours, so one more probe is required. Three networks have too
     * few probes for that; two of three are enough there. If exactly half of the networks see failures, eight probes
     * are needed. With a probability of 0.5 %, a path on which 18 % of the cache misses failed counted as an outage
     * after two hours.
     */
    private static final double OUTAGE_ALPHA = 0.0005;

    private static final double OUTAGE_ALPHA_FEW_NETWORKS = 0.04;

    private static final int FEW_NETWORKS = 3;

    /** A target that fails more often than this is down, whatever its earlier failure ratio was. */
    private static final double OUTAGE_RATIO_MIN = 0.4;

    /** At most this many of a check's newest probes are considered. */
    private static final int NEWEST_MAX = 8;

    private final CdnSpec cdn;
    private final List<CheckView> checks;
    /** Without the checks whose votes do not count, because only a few networks get a challenge page. */
    private final List<CheckView> counted;

    private final QuorumSpec quorum;
    private final int presentProbes;
    /** Networks that get a challenge page. */
    private final int challengedNetworks;

    private final List<Vote> votes;
    private final Quorum quorumResult;
    private final FailureStats failureStats;
    private final Evidence evidence;
    private final ProbeCounts significantFailures;
    private final boolean nameUnresolvable;
    private final boolean sameProbeFails;
    private Verdict.State state;
    private Set<CheckId.Request> brokenRequests = Set.of();
    /** Built on demand, because most verdicts are unchanged. */
    private Supplier<String> reason;

    /** @param checks of the target at all agents that count for the region */
    TargetEvaluation(CdnSpec cdn, NameSpec name, List<CheckView> checks, Baseline baseline, Instant now) {
        this.cdn = cdn;
        this.checks = checks;
        this.quorum = name.quorum();
        this.presentProbes = CheckState.present(name.detect());
        List<Vote> all = votes(checks);
        List<Vote> challenged = new ArrayList<>(0);
        for (Vote vote : all) {
            if (vote.challenged()) {
                challenged.add(vote);
            }
        }
        this.challengedNetworks = challenged.isEmpty()
                ? 0
                : (int) challenged.stream().map(Vote::network).distinct().count();
        this.votes = challengedByMinority() ? withoutChallenged(all) : all;
        this.quorumResult = Quorum.of(votes, quorum);
        this.counted = challengedByMinority() ? without(challenged) : checks;
        this.failureStats = new FailureStats(counted, name.detect(), baseline.outageMinute(), now);
        int trim = quorum.networks() - 1;
        this.evidence = failureStats.evidence(baseline.baseline(), trim);
        this.significantFailures = failureStats.significantFailures(evidence.cleanLimit(), trim);
        this.nameUnresolvable = quorumGetsNoAddress();
        this.sameProbeFails = quorumResult.state() == Verdict.State.UNHEALTHY && sameProbeFails(name.detect(), now);
        this.state = quorumResult.state();
        this.reason = quorumResult::reason;
        adjustState();
    }

    /** One vote for each agent and address family: that of the worst check on the users' path, the first of equals. */
    private static List<Vote> votes(List<CheckView> checks) {
        List<Vote> votes = new ArrayList<>(checks.size());
        for (CheckView check : checks) {
            if (check.kind().userPath()) {
                Vote vote = new Vote(
                        check.vantage().id(),
                        check.vantage().network(),
                        check.check(),
                        check.checkState().health());
                // Checks with the same vote follow each other.
                int last = votes.size() - 1;
                if (last < 0 || !votes.get(last).sameVoter(vote)) {
                    votes.add(vote);
                } else if (vote.state().severity() > votes.get(last).state().severity()) {
                    votes.set(last, vote);
                }
            }
        }
        return votes;
    }

    private void adjustState() {
        if (nameUnresolvable) {
            state = Verdict.State.UNHEALTHY;
            reason = () -> "its host name does not resolve for a quorum of networks, " + quorum.networks() + " needed; "
                    + quorumResult.reason();
        } else if (state == Verdict.State.UNHEALTHY && !sameProbeFails) {
            state = Verdict.State.DEGRADED;
            reason = () -> quorumResult.reason()
                    + ", but no single probe fails for half of them: several partial failures, no outage";
        } else if (state == Verdict.State.HEALTHY && significantFailures.probes() > 0) {
            state = Verdict.State.DEGRADED;
            reason = () -> String.format(
                    Locale.ROOT,
                    "%s probes failed%s; up to %.1f %% is normal",
                    significantFailures,
                    switch (quorum.networks()) {
                        case 1 -> "";
                        case 2 -> " without those of the worst network";
                        default -> " without those of the " + (quorum.networks() - 1) + " worst networks";
                    },
                    evidence.cleanLimit() * 100);
        }
    }

    /** A target is not healthy while {@link BrokenRequests} are left out of its evaluation. */
    void degradeFor(Set<CheckId.Request> broken) {
        brokenRequests = broken;
        CheckId.Request first = broken.iterator().next();
        prefixReason(first.probe() + " of " + first.host() + " fails at every target; without "
                + (broken.size() == 1 ? "it" : "such probes") + ", ");
        if (state == Verdict.State.HEALTHY) {
            state = Verdict.State.DEGRADED;
        }
    }

    /** Those that are left out of this evaluation. */
    Set<CheckId.Request> brokenRequests() {
        return brokenRequests;
    }

    void prefixReason(String prefix) {
        Supplier<String> rest = reason;
        reason = () -> prefix + rest.get();
    }

    private List<CheckView> without(List<Vote> challenged) {
        return checks.stream()
                .filter(check -> challenged.stream()
                        .noneMatch(vote -> vote.vantage().equals(check.vantage().id())
                                && vote.family() == check.check().family()))
                .toList();
    }

    private static List<Vote> withoutChallenged(List<Vote> votes) {
        return votes.stream()
                .map(vote -> vote.challenged()
                        ? vote.unknown("not counted, only this network gets a challenge page: ")
                        : vote)
                .toList();
    }

    /**
     * Whether a quorum of networks gets NXDOMAIN, NODATA or SERVFAIL. New visitors then cannot reach the target, even
     * if its edges still answer.
     */
    private boolean quorumGetsNoAddress() {
        Set<Network> unresolved = new HashSet<>();
        Set<Network> known = new HashSet<>();
        for (CheckView one : checks) {
            CheckHealth health = one.checkState().health();
            if (one.kind().queriesDns() && health.state() != HealthState.UNKNOWN) {
                known.add(one.vantage().network());
                if (health.state() == HealthState.UNHEALTHY
                        && health.cause().filter(FailureClass::noAddress).isPresent()) {
                    unresolved.add(one.vantage().network());
                }
            }
        }
        return known.size() >= quorum.reporting()
                && unresolved.size() >= quorum.networks()
                && unresolved.size() * 2 >= known.size();
    }

    /**
     * Whether one probe fails clearly for a quorum of networks. Several different probes that fail at the same time by
     * chance are no outage. Neither are two failures in a row at half of the networks: a brownout of one request in six
     * causes these now and then.
     */
    private boolean sameProbeFails(DetectSpec detect, Instant now) {
        Map<ProbeId, BitSet> failing = new HashMap<>();
        for (CheckView one : counted) {
            if (one.kind().userPath() && one.checkState().state() == HealthState.UNHEALTHY) {
                failing.computeIfAbsent(one.check().probe(), probe -> new BitSet())
                        .set(one.network());
            }
        }
        for (Map.Entry<ProbeId, BitSet> entry : failing.entrySet()) {
            int networks = entry.getValue().cardinality();
            boolean shared = quorumAndHalf(networks);
            if (shared && networks == quorumResult.reporting()) {
                return true;
            }
            // Exactly half of the networks must keep failing: chance does not hit the same half for eight probes.
            int first = networks * 2 == quorumResult.reporting() ? NEWEST_MAX : 2;
            for (int newest = first; shared && newest <= NEWEST_MAX; newest += 2) {
                if (exceedsBrownout(entry.getKey(), newest, detect, now)) {
                    return true;
                }
            }
        }
        return false;
    }

    boolean quorumAndHalf(int networks) {
        return Quorum.quorumAndHalf(networks, quorumResult.reporting(), quorum);
    }

    /**
     * Whether a check fails all its newest probes in half of the networks. The state is then at least DEGRADED. It need not stay
     * UNHEALTHY: for users of a dead CDN, this one is still better.
     */
    boolean downInHalfOfNetworks() {
        BitSet networks = new BitSet();
        for (CheckView one : counted) {
            if (one.kind().userPath()
                    && one.checkState().state() == HealthState.UNHEALTHY
                    && one.checkState().newest(NEWEST_MAX).failed() == NEWEST_MAX) {
                networks.set(one.network());
            }
        }
        return known() && quorumAndHalf(networks.cardinality());
    }

    /** Whether too few networks report, a quorum saw it down when they last did, and no remaining agent sees it work. */
    boolean lastSeenDown() {
        if (known() || votes.stream().anyMatch(vote -> vote.state() == HealthState.HEALTHY)) {
            return false;
        }
        long networks = counted.stream()
                .filter(one -> one.kind().userPath() && one.checkState().lastProbesFailed())
                .mapToInt(CheckView::network)
                .distinct()
                .count();
        return networks >= quorum.networks();
    }

    /** Whether more of the newest probes failed, over all networks, than a brownout explains. */
    private boolean exceedsBrownout(ProbeId probe, int newest, DetectSpec detect, Instant now) {
        ProbeCounts probes = ProbeCounts.NONE;
        for (CheckView one : counted) {
            CheckState checkState = one.checkState();
            if (one.check().probe().equals(probe) && !checkState.stale(detect, now)) {
                probes = probes.plus(checkState.newest(newest));
            }
        }
        double alpha = quorumResult.reporting() <= FEW_NETWORKS ? OUTAGE_ALPHA_FEW_NETWORKS : OUTAGE_ALPHA;
        // During a known brownout, an outage must exceed twice its failure ratio.
        double known = Math.min(OUTAGE_RATIO_MIN, 2 * evidence.trimmed().ratio());
        return probes.exceeds(Math.max(BROWNOUT_RATIO_MAX, known), alpha);
    }

    CdnId cdn() {
        return cdn.id();
    }

    boolean edge() {
        return cdn.kind() == CdnKind.EDGE;
    }

    boolean origin() {
        return cdn.kind() == CdnKind.ORIGIN;
    }

    /** Whether probes decide its health. Agents only connect to a sorry page, which decides nothing. */
    boolean probed() {
        return edge() || origin();
    }

    List<CheckView> checks() {
        return checks;
    }

    boolean nameUnresolvable() {
        return nameUnresolvable;
    }

    Verdict.State state() {
        return state;
    }

    String reason() {
        return reason.get();
    }

    List<Vote> votes() {
        return votes;
    }

    Quorum quorumResult() {
        return quorumResult;
    }

    Evidence evidence() {
        return evidence;
    }

    boolean known() {
        return state != Verdict.State.UNKNOWN;
    }

    /**
     * The most frequent failure class among the votes. Empty when no vote has one: some faults show only in the sum of
     * many probes.
     */
    Optional<FailureClass> cause() {
        return state == Verdict.State.HEALTHY || state == Verdict.State.UNKNOWN
                ? Optional.empty()
                : Quorum.cause(votes);
    }

    /** Whether probes fail. Slow answers alone are no failure. */
    boolean downOrPartlyFailing() {
        return state == Verdict.State.UNHEALTHY
                || (state == Verdict.State.DEGRADED
                        && (significantFailures.probes() > 0
                                || evidence.window().exceeds(evidence.cleanLimit(), CheckHealth.ALPHA)));
    }

    /** The probes of the window, with the worst networks counted as in {@link Evidence#trimmed}. */
    ProbeCounts trimmedWindow() {
        return failureStats.cappedWindow(quorum.networks() - 1);
    }

    /** Whether the probes of the window exceed the clean limit in a quorum of networks, whatever the votes are now. */
    boolean failsInWindow() {
        return known() && (downOrPartlyFailing() || trimmedWindow().exceeds(evidence.cleanLimit(), CheckHealth.ALPHA));
    }

    /** The newest probes of each request on the users' path, summed over the agents. */
    Map<CheckId.Request, ProbeCounts> byRequest(int newest) {
        Map<CheckId.Request, ProbeCounts> byRequest = new LinkedHashMap<>();
        for (CheckView one : counted) {
            if (one.kind().userPath() && one.checkState().state() != HealthState.UNKNOWN) {
                byRequest.merge(one.check().request(), one.checkState().newest(newest), ProbeCounts::plus);
            }
        }
        return byRequest;
    }

    /** The same for all requests together. */
    ProbeCounts newest(int probes) {
        return byRequest(probes).values().stream().reduce(ProbeCounts.NONE, ProbeCounts::plus);
    }

    /** The newest probes of the request that fails most often. Other requests would dilute them. */
    ProbeCounts worstRequest(int newest) {
        return byRequest(newest).values().stream()
                .max(Comparator.comparingDouble(ProbeCounts::ratio).thenComparingInt(ProbeCounts::probes))
                .orElse(ProbeCounts.NONE);
    }

    /** The same in the period of {@link Evidence#present}. */
    ProbeCounts worstRequest() {
        return worstRequest(presentProbes);
    }

    boolean dnsAtFault() {
        boolean dnsClass = cause().filter(FailureClass::ofDns).isPresent();
        return nameUnresolvable
                || (downOrPartlyFailing() && (dnsClass || (passes(ProbeKind.PINNED) && dnsProbesFail())));
    }

    private boolean dnsProbesFail() {
        ProbeCounts dns =
                failureStats.kind(ProbeKind.DNS_RECURSIVE).plus(failureStats.kind(ProbeKind.DNS_AUTHORITATIVE));
        return dns.exceeds(Math.max(evidence.cleanLimit(), evidence.window().ratio() / 2), CheckHealth.ALPHA);
    }

    boolean challengedByQuorum() {
        return challengedNetworks >= quorum.networks() && cause().equals(Optional.of(FailureClass.CHALLENGE));
    }

    boolean challengedByMinority() {
        return challengedNetworks > 0 && challengedNetworks < quorum.networks();
    }

    /** Probes that the CDN forwards to the origin. */
    ProbeCounts originPath() {
        return failureStats.kind(ProbeKind.APPLICATION).plus(failureStats.kind(ProbeKind.FORCED_MISS));
    }

    /**
     * Whether users can usually reach it directly. For an origin, no gate must protect it, and a probe from outside the
     * CDNs must have passed.
     */
    boolean reachableByUsers() {
        return !cdn.gated()
                && (!origin()
                        || checks.stream()
                                .anyMatch(check -> check.kind().userPath()
                                        && check.checkState().completed()
                                                > check.checkState().failed()));
    }

    /** Whether a closed gate explains why its probes fail. */
    boolean failsAtGate() {
        return cdn.gated() && state() == Verdict.State.UNHEALTHY && !failsBehindCdns();
    }

    boolean originPathFails() {
        return failsInWindow() && originPath().exceeds(evidence.cleanLimit(), CheckHealth.ALPHA);
    }

    boolean originPathPasses() {
        return originPath().probes() > 0 && known() && !originPath().exceeds(evidence.cleanLimit(), CheckHealth.ALPHA);
    }

    /** Whether cached objects are served normally, so that the edge itself works. */
    boolean cachePasses() {
        return passes(ProbeKind.CACHED_OBJECT);
    }

    boolean cacheFails() {
        return failureStats.kind(ProbeKind.CACHED_OBJECT).probes() > 0 && !cachePasses();
    }

    private boolean passes(ProbeKind kind) {
        ProbeCounts probes = failureStats.kind(kind);
        return probes.probes() > 0 && !probes.exceeds(evidence.cleanLimit(), CheckHealth.ALPHA);
    }

    /**
     * For an origin: whether it fails for the CDNs. One that only refuses direct users does not count as failing.
     * Without probes of kind {@link ProbeKind#ORIGIN_BEHIND}, direct probes decide, if users can usually reach the
     * origin directly.
     */
    boolean failsBehindCdns() {
        ProbeCounts behind = failureStats.kind(ProbeKind.ORIGIN_BEHIND);
        return failsInWindow()
                && (behind.probes() == 0
                        ? reachableByUsers()
                        : behind.exceeds(evidence.cleanLimit(), CheckHealth.ALPHA));
    }
}
