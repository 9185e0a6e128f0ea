package dev.trimtab.core.safety;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.CapacityLimits;
import dev.trimtab.core.plan.FailoverHarm;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.RemovedCdns;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Safety rules about the targets that get users. They apply to every change. */
public final class TargetRules {
    /**
     * Every region keeps its answers. {@link Shares} cannot be empty or all zero, but a plan can lack a region that is
     * steered separately.
     */
    static final SafetyRule NEVER_EMPTY = new SafetyRule(
            "never-empty",
            "a plan without answers for a region that is steered separately",
            "for a first plan, a working target that is not drained or excluded; otherwise this is a bug in Trimtab",
            SafetyRule.Overriding.NEVER,
            TargetRules::neverEmpty);

    /** Answers contain only configured targets of the name. */
    static final SafetyRule KNOWN_TARGETS = new SafetyRule(
            "known-targets",
            "a plan that gives share to a CDN that is not a target of the name",
            "configuring the CDN as a target of the name",
            SafetyRule.Overriding.NEVER,
            TargetRules::knownTargets);

    /**
     * Blocks changes while all targets fail at the same time. The cause is then probably the origin or our own probes,
     * and moving users does not help.
     */
    static final SafetyRule ALL_TARGETS_RED = new SafetyRule(
            "all-targets-red",
            "changes while all targets fail in every region, except to a sorry page or an edge serving half the pages:"
                    + " the origin or the probes are suspect",
            "one healthy target",
            TargetRules::allTargetsRed);

    /**
     * Automation changes the share of a target only when a quorum of networks knows its health. Operators need no
     * quorum. Sorry pages have no verdict: they get what the planner leaves to them.
     */
    static final SafetyRule QUORUM = new SafetyRule(
            "quorum",
            "an automatic change of the share of a target whose health is not known by a quorum of networks",
            "reports from `quorum.reporting` networks, `quorum.networks` of which agree",
            TargetRules::quorum);

    /** Keeps the share of the last usable edge in a region. */
    public static final SafetyRule LIVE_EDGE = new SafetyRule(
            Intervention.Drain.LIVE_EDGE,
            "a plan removing a region's last usable edge (single answers may leave if all others are down), or sending a removed CDN's users to unusable or full targets (pins: only unusable; failovers: if harming twice as many as they help)."
                    + " Also an unpublished pin favouring a target that failed since, until it recovers or is pinned again",
            "another healthy edge",
            TargetRules::liveEdge);

    /**
     * No plan may raise the load of an origin above its capacity minus headroom. The load is the origin's own share plus
     * the cache misses of all CDNs, if the name has no other origin. An origin that is above the limit already may stay
     * there. Misses are ignored where no smaller change is possible: in the first plan, in a failover of one percent
     * or at a provider that holds one answer at a time, and in a return that {@link CapacityLimits#warmsBetterCaches}.
     * See also {@link CapacityLimits#duringOutage}.
     */
    static final SafetyRule ORIGIN_LOAD = new SafetyRule(
            "origin-load",
            "a plan raising an origin's load above its capacity minus headroom. The load is its own share plus all"
                    + " CDNs' cache misses. Misses are ignored in a first plan, in a failover of 1 % or of a single"
                    + " answer, and in a return's first 1 % to a better cache. Users leaving a dead CDN or sorry page"
                    + " may exceed the limit",
            "a smaller step, warmer caches, or a higher `capacity.maxShare`",
            TargetRules::originLoad);

    private static final int EDGES_MIN = 1;

    /** Shares are whole basis points, so a plan that fills the limit of an origin may exceed it by this much. */
    private static final int ROUNDING_BP = 10;

    private TargetRules() {}

    private static RuleResult neverEmpty(SafetyReview.Input input) {
        for (RegionId region : input.verdicts().keySet()) {
            if (!input.wanted().shares().containsKey(region)) {
                return NEVER_EMPTY.holds("region " + region + " would have no answer");
            }
        }
        int fewest = input.wanted().shares().values().stream()
                .mapToInt(shares -> shares.bp().size())
                .min()
                .orElse(0);
        return NEVER_EMPTY.allows(input.wanted().shares().size() + " regions, at least " + fewest + " answers in each");
    }

    private static RuleResult knownTargets(SafetyReview.Input input) {
        TreeSet<CdnId> answered = new TreeSet<>();
        for (Shares shares : input.wanted().shares().values()) {
            answered.addAll(shares.bp().keySet());
        }
        for (CdnId cdn : answered) {
            if (input.name().target(cdn).isEmpty()) {
                return KNOWN_TARGETS.holds(
                        cdn + " is not one of the " + input.name().targets().size() + " targets of "
                                + input.name().name().withoutDot(),
                        "configuring " + cdn + " as a target");
            }
        }
        return KNOWN_TARGETS.allows("all " + answered.size() + " CDNs in the plan are targets of the name");
    }

    /** For shares that are not going to be written: the published ones, or a part of a proposal. A removed CDN may still have users there. */
    static List<RuleResult> allowingRemovedCdns(List<RuleResult> results) {
        return results.stream()
                .filter(result -> !(result.holds() && result.rule().equals(KNOWN_TARGETS.name())))
                .toList();
    }

    private static RuleResult allTargetsRed(SafetyReview.Input input) {
        long targets =
                input.name().targets().size() - input.targets(CdnKind.STATIC).count();
        if (allTargetsFail(input.spec(), input.name(), input.verdicts()) && !onlyToTargetsWithPages(input)) {
            String gates = input.situation().gates().entrySet().stream()
                    .filter(gate -> !gate.getValue().passable()
                            && input.name().target(gate.getKey()).isPresent())
                    .map(gate -> "; the gate of " + gate.getKey() + " is not open, which may be why it fails")
                    .collect(Collectors.joining());
            return ALL_TARGETS_RED.holds("all " + targets
                    + " targets fail at the same time, so the origin or our own probes are suspect" + gates);
        }
        long usable = input.verdicts().values().stream()
                .flatMap(byCdn -> byCdn.values().stream())
                .filter(verdict -> verdict.state().usable())
                .map(verdict -> verdict.target().cdn())
                .distinct()
                .count();
        return ALL_TARGETS_RED.allows(usable + " of " + targets + " targets are usable in at least one region");
    }

    /**
     * Whether every probed target of a name is known to fail in every region. Sorry pages have no verdict and do not
     * count.
     */
    public static boolean allTargetsFail(
            Spec spec, NameSpec name, SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts) {
        int probed = 0;
        for (TargetSpec target : name.targets()) {
            boolean fails = failsEverywhere(target.cdn(), verdicts);
            boolean sorry = spec.cdn(target.cdn()).kind() == CdnKind.STATIC;
            if (!fails && !sorry) {
                return false;
            }
            probed += sorry ? 0 : 1;
        }
        return probed > 1 && !verdicts.isEmpty();
    }

    private static boolean failsEverywhere(CdnId cdn, SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts) {
        for (SortedMap<CdnId, Verdict> byCdn : verdicts.values()) {
            Verdict verdict = byCdn.get(cdn);
            if (verdict == null
                    || !verdict.state().fails()
                    || verdict.regionalOutage().isPresent()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether only sorry pages gain users, or edges that serve half of the pages, in a failover. These show that neither the origin nor
     * the probes are broken.
     */
    private static boolean onlyToTargetsWithPages(SafetyReview.Input input) {
        List<CdnId> gaining = input.name().targets().stream()
                .map(TargetSpec::cdn)
                .filter(input::gains)
                .toList();
        Predicate<CdnId> servesHalf = cdn -> input.move() == Move.ESCAPE
                && input.regionsGaining(cdn)
                        .allMatch(region -> input.situation().servesHalfOfPages(region, cdn));
        return !gaining.isEmpty()
                && gaining.stream()
                        .allMatch(cdn -> input.spec().cdn(cdn).kind() == CdnKind.STATIC || servesHalf.test(cdn));
    }

    private static RuleResult quorum(SafetyReview.Input input) {
        if (input.move() == Move.OPERATOR) {
            return QUORUM.allows("an operator's move needs no quorum");
        }
        boolean allUnknown = input.verdicts().values().stream()
                .flatMap(byCdn -> byCdn.values().stream())
                .allMatch(verdict -> verdict.state() == Verdict.State.UNKNOWN);
        int known = 0;
        for (Map.Entry<RegionId, Shares> entry : input.wanted().shares().entrySet()) {
            SortedMap<CdnId, Verdict> verdicts = input.verdicts(entry.getKey());
            if (keepsShares(input, entry.getKey())) {
                // A region without reports does not block a failover in other regions.
                continue;
            }
            boolean any = verdicts.values().stream().anyMatch(v -> v.state() != Verdict.State.UNKNOWN);
            if (!any && input.removesTargets() && !allUnknown) {
                // Users must leave a CDN that is no longer a target, even where nobody reports.
                continue;
            }
            for (TargetSpec target : input.name().targets()) {
                int after = entry.getValue().of(target.cdn());
                int before = input.before(entry.getKey(), target.cdn());
                Verdict verdict = verdicts.get(target.cdn());
                boolean sorry = input.spec().cdn(target.cdn()).kind() == CdnKind.STATIC;
                boolean unknown = !sorry && (verdict == null || verdict.state() == Verdict.State.UNKNOWN);
                if (!any || (unknown && after != before)) {
                    return QUORUM.holds(
                            target.cdn() + " in " + entry.getKey() + " would change from " + Shares.percent(before)
                                    + " to " + Shares.percent(after) + " without a quorum: "
                                    + (verdict == null ? "no verdict" : verdict.reason()),
                            "reports from " + input.name().quorum().reporting() + " networks, "
                                    + input.name().quorum().networks() + " of which agree");
                }
                known += unknown ? 0 : 1;
            }
        }
        return QUORUM.allows("the health of all targets that change is known (" + known + " verdicts, "
                + input.name().quorum().reporting() + " networks required)");
    }

    private static boolean keepsShares(SafetyReview.Input input, RegionId region) {
        return input.current()
                .filter(old -> old.in(region).equals(input.wanted().in(region)))
                .isPresent();
    }

    private static RuleResult liveEdge(SafetyReview.Input input) {
        long fewest = Long.MAX_VALUE;
        for (RegionId region : input.wanted().shares().keySet()) {
            long before =
                    input.current().map(plan -> liveEdges(input, region, plan)).orElse(0L);
            long after = liveEdges(input, region, input.wanted());
            // With one answer, no part of the users can stay on an edge that is too small or has errors.
            boolean mayLeave = input.move() != Move.OPERATOR
                    && input.situation().oneAnswer()
                    && input.situation().usersOnOnlyEdgeLeft(region);
            if (before >= EDGES_MIN && after < EDGES_MIN && !mayLeave) {
                return LIVE_EDGE.holds("region " + region + " would have " + after + " usable edges, has " + before
                        + ", needs " + EDGES_MIN);
            }
            fewest = Math.min(fewest, after);
        }
        Optional<String> harm = switch (input.move()) {
            case OPERATOR -> RemovedCdns.harmOfCommand(input.situation(), input.wanted(), input.changesPinnedRegion());
            case ESCAPE -> new FailoverHarm(input.situation()).of(input.wanted());
            case FIRST, REBALANCE, RETURN -> Optional.empty();
        };
        if (harm.isPresent()) {
            return LIVE_EDGE.holds(harm.get(), "working targets with enough capacity, or configuring that CDN again");
        }
        return LIVE_EDGE.allows("every region keeps at least " + fewest + " usable edges, needs " + EDGES_MIN);
    }

    /** How many usable edges have share in a region. */
    static long liveEdges(SafetyReview.Input input, RegionId region, Plan plan) {
        return usableEdges(input, region)
                .filter(cdn -> plan.in(region).of(cdn) > 0)
                .count();
    }

    static Stream<CdnId> usableEdges(SafetyReview.Input input, RegionId region) {
        return input.targets(CdnKind.EDGE)
                .filter(cdn -> input.verdict(region, cdn)
                        .filter(verdict -> verdict.state().usable())
                        .isPresent());
    }

    private static RuleResult originLoad(SafetyReview.Input input) {
        String allowed = "no target is an origin with a capacity limit";
        CapacityLimits limits = input.situation().limits();
        for (CapacityLimits.Limit limit : limits.ofOrigins()) {
            double own = limit.direct(input.wanted());
            double after = limit.load(input.wanted());
            Optional<Double> before = input.current().map(limit::load);
            boolean raised = before.map(old -> after > old + ROUNDING_BP).orElse(true);
            String load = limit.cdn() + " would carry " + percent(after) + " of demand (" + percent(own) + " direct, "
                    + percent(after - own) + " cache misses)"
                    + before.map(old -> ", now " + percent(old)).orElse("") + "; limit " + percent(limit.limitBp())
                    + " (capacity minus headroom)" + uncounted(limits);
            double counted = missesIgnored(input, limits) ? own : after;
            double most = trickle(input) ? limits.withHeadroom(limit) : limit.limitBp();
            if (counted > most + ROUNDING_BP && raised && !fitsDuringOutage(input, limits)) {
                return ORIGIN_LOAD.holds(load);
            }
            allowed = load;
        }
        return ORIGIN_LOAD.allows(allowed);
    }

    private static boolean fitsDuringOutage(SafetyReview.Input input, CapacityLimits limits) {
        return input.move() == Move.ESCAPE
                && input.current()
                        .filter(now -> limits.duringOutage().allowAtOrigins(now, input.wanted()))
                        .isPresent();
    }

    private static String uncounted(CapacityLimits limits) {
        SortedSet<CdnId> caches = limits.unknownCaches();
        SortedSet<CdnId> unmeasured = limits.unmeasuredOrigins();
        return (caches.isEmpty() ? "" : "; cache misses of " + caches + " are not counted, their hit ratio is unknown")
                + (unmeasured.isEmpty()
                        ? ""
                        : "; the limit of " + unmeasured
                                + " in requests per second is not checked, the demand is unknown");
    }

    /** Whether a step of a return, or any move to edges except a pin, is so small that it may use the headroom. */
    private static boolean trickle(SafetyReview.Input input) {
        boolean pin = input.changesPinnedRegion();
        boolean toEdges = input.targets(CdnKind.ORIGIN).noneMatch(input::gains);
        return (input.move() == Move.RETURN || (toEdges && !pin))
                && input.current().isPresent()
                && input.wanted().shares().keySet().stream()
                        .allMatch(region -> input.moved(region) <= CapacityLimits.TRICKLE_BP);
    }

    /** Whether no smaller change is possible: before the first publication, or when a failover or a first step cannot be divided. */
    private static boolean missesIgnored(SafetyReview.Input input, CapacityLimits limits) {
        boolean first = input.move() == Move.FIRST
                || (input.move() == Move.OPERATOR && input.current().isEmpty());
        return first
                || (input.move() == Move.RETURN
                        && input.current()
                                .filter(now -> limits.warmsBetterCaches(now, input.wanted()))
                                .isPresent())
                || (input.move() == Move.ESCAPE
                        && (input.situation().oneAnswer() || (trickle(input) && leavesDeadEdge(input))));
    }

    private static boolean leavesDeadEdge(SafetyReview.Input input) {
        return input.targets(CdnKind.EDGE)
                .flatMap(cdn -> input.regionsLeaving(cdn).flatMap(region -> input.verdict(region, cdn).stream()))
                .anyMatch(verdict -> verdict.state() == Verdict.State.UNHEALTHY);
    }

    private static String percent(double bp) {
        return Shares.percent((int) Math.round(bp));
    }
}
