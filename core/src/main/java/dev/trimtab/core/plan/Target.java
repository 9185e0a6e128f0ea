package dev.trimtab.core.plan;

import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.health.AffectedUsers;
import dev.trimtab.core.health.Attribution;
import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.ProbeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One CDN of a name in one region, with what a situation knows of it. */
record Target(Situation situation, RegionId region, CdnId cdn) {
    /** Where a provider holds one answer, the maximum gets it: the highest weight, then the first name. */
    static final Comparator<Target> PREFERRED =
            Comparator.comparingInt(Target::weight).thenComparing(Target::cdn, Comparator.reverseOrder());

    /** Probability of treating a healthy target as not healthy. */
    static final double CLEAN_ALPHA = 0.05;

    private static final double CERTAIN_ALPHA = 0.01;
    private static final Duration LONG_OUTAGE = Duration.ofMinutes(5);
    private static final Duration PAUSE_WITH_ERRORS_MAX = Duration.ofMinutes(5);
    private static final Duration STEADY_AFTER = Duration.ofMinutes(1);

    TargetStates.Key key() {
        return new TargetStates.Key(region, cdn);
    }

    /** The same CDN in each region. */
    Stream<Target> inAllRegions() {
        return situation.regions().stream().map(other -> situation.target(other, cdn));
    }

    /** The other targets in its region, without sorry pages. */
    Stream<Target> others() {
        return situation.probed(region).filter(other -> !other.cdn.equals(cdn));
    }

    /** Those of them that serve users now. */
    Stream<Target> othersWithUsers() {
        return others().filter(other -> other.heldBp() > 0);
    }

    CdnSpec spec() {
        return situation.spec().cdn(cdn);
    }

    boolean edge() {
        return spec().kind() == CdnKind.EDGE;
    }

    /** Whether it is an edge without weight in this region. */
    boolean standby() {
        return edge() && weight() == 0;
    }

    boolean sorryPage() {
        return spec().kind() == CdnKind.STATIC;
    }

    int weight() {
        return situation.name().target(cdn).map(target -> target.weight(region)).orElse(0);
    }

    /** The share by its weight, in basis points. The weights divide what warm standbys leave. */
    int configuredBp() {
        NameSpec name = situation.name();
        int warm = others().filter(other -> other.weight() == 0)
                .mapToInt(Target::warmBp)
                .sum();
        return name.configuredBp(region, name.target(cdn).orElseThrow())
                * Math.max(0, Shares.WHOLE - warm)
                / Shares.WHOLE;
    }

    /** The share that keeps a standby warm. Where a provider holds one answer, it would move all users. */
    int warmBp() {
        return situation.oneAnswer() ? 0 : spec().warmBp();
    }

    /** The published share, in basis points. */
    int heldBp() {
        return situation.current().isEmpty() ? 0 : shareIn(situation.current().get());
    }

    int shareIn(Plan plan) {
        return plan.in(region).of(cdn);
    }

    /** Whether it has no weight, and serves users of other targets. */
    boolean standsIn() {
        return weight() == 0 && heldBp() > warmBp();
    }

    /** Whether it is an edge with too few users to keep its cache warm. */
    boolean cacheUnused() {
        return edge() && spec().cache().isPresent() && heldBp() < StateWithRelapses.Cache.IN_USE_BP;
    }

    /** How much of its cache is filled, from 0 to 1. A CDN that users left because it failed may come back without it. */
    double cacheFilled() {
        if (situation.current().isEmpty()) {
            return 1;
        }
        boolean lost = cacheUnused()
                && state().out()
                        .filter(out -> remembered().with(out).afterFault() && !shortOutageBehindSorryPage(out))
                        .isPresent();
        return lost ? 0 : remembered().cache().at(heldBp(), situation.now());
    }

    /**
     * Whether its outage was short, and users are still on a sorry page. Without that page, they would have stayed here. They may have
     * left late, as after a freeze, so the failed probes must also be fewer than those of one window.
     */
    private boolean shortOutageBehindSorryPage(TargetState.Out left) {
        Evidence evidence = verdict().evidence();
        return usable()
                && verdict().sameUseSince().isBefore(left.since().plus(LONG_OUTAGE))
                && evidence.halfHour().failed() < evidence.window().probes()
                && situation.targets(region).anyMatch(page -> page.sorryPage() && page.heldBp() > 0);
    }

    /** Whether it has users, and its cache is not full yet. */
    boolean usersOnColdCache() {
        return spec().cache().isPresent() && remembered().cache().fills(heldBp(), situation.now());
    }

    /** Whether these users fill its cache. They do not while it is dead. */
    boolean warmsUp() {
        return usersOnColdCache() && remembered().cache().stalledAt().isEmpty();
    }

    /** Whether it is dead, and its cache has stalled for five minutes. Keeping room at the origin for its recovery then costs too many users. */
    boolean longStalled() {
        return remembered()
                .cache()
                .stalledAt()
                .filter(at -> servesNothing() && situation.reached(at.plus(LONG_OUTAGE)))
                .isPresent();
    }

    /** Whether it is an edge whose cache will get no warmer. */
    boolean warmEdge() {
        return edge() && !cacheUnused() && !usersOnColdCache();
    }

    /** Whether it loads the origin less than another edge, by the configured hit ratios of warm caches. */
    boolean cachesBetterThan(Target other) {
        return spec().cache()
                .flatMap(own -> other.spec().cache().filter(theirs -> own.warm() > theirs.warm()))
                .isPresent();
    }

    Verdict verdict() {
        return situation.verdict(region, cdn);
    }

    boolean is(Verdict.State health) {
        return verdict().state() == health;
    }

    boolean healthy() {
        return is(Verdict.State.HEALTHY);
    }

    boolean unhealthy() {
        return is(Verdict.State.UNHEALTHY);
    }

    /** Whether it is DEGRADED, and not only slow. */
    boolean failsPartly() {
        return is(Verdict.State.DEGRADED) && !verdict().slowOnly();
    }

    /** Whether more requests fail than normal (5 × baseline, at least 1 %), with this probability of an error. */
    boolean failsMoreThanNormal(double alpha) {
        Evidence evidence = verdict().evidence();
        return evidence.freshTrimmed().exceeds(evidence.cleanLimit(), alpha);
    }

    boolean slowWithoutErrors() {
        return verdict().slowOnly() && !failsMoreThanNormal(CLEAN_ALPHA);
    }

    /** Whether it is only slow, or DEGRADED only for past errors or for requests that fail at every target. */
    boolean withoutErrors() {
        return slowWithoutErrors()
                || (usable()
                        && ((verdict().cause().isEmpty() && !failsMoreThanNormal(CLEAN_ALPHA))
                                || TargetComparison.faultOver(verdict())));
    }

    /** Whether it is an edge that is only slow, and whose contract continues. */
    boolean slowEdge() {
        return edge() && !ending() && slowWithoutErrors();
    }

    boolean reducedForLatency() {
        return reduced() && slowEdge();
    }

    /** Whether it is a healthy edge that neither an operator nor the configuration keeps users from. */
    boolean availableEdge() {
        return edge() && healthy() && !drained() && barred().isEmpty() && !ending();
    }

    /**
     * Whether it is an edge, one with a weight is down, and all others are down or drained. A failover may have had no better place for
     * their users.
     */
    boolean onlyEdgeLeft() {
        return edge()
                && others().anyMatch(other -> other.unhealthyEdge() && other.weight() > 0)
                && others().filter(Target::edge).allMatch(Target::leaving);
    }

    boolean unhealthyEdge() {
        return edge() && unhealthy();
    }

    /** Whether it is a sorry page, or is down and nearly all of its last probes failed. */
    boolean servesNothing() {
        return sorryPage()
                || (unhealthy()
                        && verdict().evidence().last().nearlyAllFailed()
                        && regionalOutage().isEmpty());
    }

    /** Whether it is an edge that has served nothing for five minutes. Helping its users is then worth some risk for others. */
    boolean longDead() {
        if (!edge() || !servesNothing()) {
            return false;
        }
        // A verdict begins anew after a restart. So the remembered start counts, unless a recent probe has passed.
        boolean nonePassed = verdict().evidence().window().allFailed();
        Instant since = nonePassed
                ? situation.targetStates().since(verdict())
                : verdict().since();
        return situation.reached(since.plus(LONG_OUTAGE));
    }

    /** Whether it is UNHEALTHY, and its fault is five minutes old. Unlike in {@link #longDead}, it may serve most pages. */
    boolean longUnhealthy() {
        return unhealthy()
                && situation.reached(situation.targetStates().since(verdict()).plus(LONG_OUTAGE));
    }

    /**
     * Whether it is an UNHEALTHY edge whose fault neither spreads nor ends, and that serves at least half of the pages. Each failure
     * counts as one of a page: of two application probes and two cached objects, only one probe may fail.
     */
    boolean servesHalfOfPages() {
        Evidence evidence = verdict().evidence();
        return unhealthyEdge()
                && !servesNothing()
                && verdict().attribution() != Attribution.TARGET_DNS
                && evidence.passedInARow() == 0
                && situation.reached(NewOutage.allProbedAt(situation, verdict()).plus(STEADY_AFTER))
                && Math.max(evidence.last().ratio(), evidence.present().ratio()) <= applicationProbesRatio() / 2;
    }

    /** The part of its requests that fail at present. */
    double failureRatio() {
        if (servesNothing()) {
            return 1;
        }

        Evidence evidence = verdict().evidence();
        boolean recovered =
                usable() && evidence.presentContainsOutage() && evidence.fresh().probes() > 0;
        return regionalOutage()
                .map(AffectedUsers::failingNow)
                .orElse((recovered ? evidence.fresh() : evidence.present()).ratio());
    }

    /** The same for users who would stay for long. A few lucky probes hide no errors here, and one failed probe proves none. */
    double lastingFailureRatio() {
        return Math.max(
                showsErrors() ? failureRatio() : 0,
                verdict().evidence().trimmed().ratio());
    }

    /** The part of its pages that may fail at present. Each failed probe counts as one of a page, because cached objects may pass. */
    double failingPages() {
        double pages = applicationProbesRatio();
        return pages == 0 ? 1 : Math.min(1, verdict().evidence().present().ratio() / pages);
    }

    /** Whether more than this part of its pages certainly fail. A move that is hard to undo must not follow from one unlucky round. */
    boolean failsMorePagesThan(double part) {
        if (regionalOutage().isPresent()) {
            return regionalOutage().get().failing().atLeast() > part * applicationProbesRatio();
        }
        Evidence evidence = verdict().evidence();
        return evidence.present().allFailed()
                || Stream.of(evidence.present(), evidence.window())
                        .anyMatch(probes -> probes.exceeds(part * applicationProbesRatio(), CERTAIN_ALPHA));
    }

    /** See {@link Verdict#regionalOutage}. */
    Optional<AffectedUsers> regionalOutage() {
        return verdict().regionalOutage();
    }

    /** The part of an edge's probes that fetch pages. */
    double applicationProbesRatio() {
        return situation.spec().probes().values().stream()
                .filter(probe -> situation.name().probes().contains(probe.id()))
                .map(ProbeSpec::kind)
                .filter(kind -> kind.userPath() && kind.runsOn(CdnKind.EDGE))
                .mapToInt(kind -> kind == ProbeKind.APPLICATION ? 1 : 0)
                .average()
                .orElse(0);
    }

    boolean usable() {
        return verdict().state().usable();
    }

    /** See {@link TargetStates#mayStillFail}. */
    boolean mayStillFail() {
        return situation.targetStates().mayStillFail(verdict());
    }

    boolean hasManyErrors() {
        return TargetComparison.hasManyErrors(verdict());
    }

    /** Whether it has no verdict here, and is UNHEALTHY in every region where it has one. */
    boolean failsWhereKnown() {
        return is(Verdict.State.UNKNOWN)
                && situation.regions().stream()
                        .map(other -> situation.verdict(other, cdn).state())
                        .collect(Collectors.toSet())
                        .equals(Set.of(Verdict.State.UNKNOWN, Verdict.State.UNHEALTHY));
    }

    /** Whether it has no verdict here, and is down in a network that still reports. */
    boolean downWithoutQuorum() {
        return is(Verdict.State.UNKNOWN) && downIn().isPresent();
    }

    /** Whether it has no verdict here, but the remaining agents have 20 recent probes without a failure, and no signal shows errors. */
    boolean seenToWork() {
        ProbeCounts window = verdict().evidence().window();
        return is(Verdict.State.UNKNOWN)
                && !failsWhereKnown()
                && window.probes() >= TargetComparison.LOOKS_MIN
                && window.failed() == 0
                && SignalGate.errors(this).isEmpty();
    }

    /** Whether it is {@link #seenToWork}, and another target is down for the same agents and wherever it has a verdict. */
    boolean seenToReplace(Target dead) {
        return seenToWork() && dead.failsWhereKnown() && dead.downIn().isPresent();
    }

    /** Whether its verdict or one network says that part of the requests fail. */
    boolean showsErrors() {
        return (is(Verdict.State.DEGRADED) && !withoutErrors()) || downIn().isPresent();
    }

    /** The same, or a signal says so. */
    boolean anySignOfErrors() {
        return showsErrors() || SignalGate.errors(this).isPresent();
    }

    boolean faultless() {
        return healthy() && !anySignOfErrors();
    }

    boolean faultlessEdgeInUse() {
        return edge() && in() && faultless();
    }

    /** Whether it is faultless, and its recent probes show no errors either. */
    boolean faultlessByAllProbes() {
        return faultless() && !TargetComparison.hasErrors(verdict());
    }

    /** Whether it is faultless, and all its signals allow more users. */
    boolean readyForMore() {
        return faultless() && SignalGate.holds(this).isEmpty();
    }

    /** Whether it is an edge in use that no capacity, rule or signal keeps from taking all users of origins. Health does not count here. */
    boolean canEmptyOrigins() {
        return edge()
                && in()
                && !ending()
                && !drained()
                && barred().isEmpty()
                && SignalGate.holds(this).isEmpty()
                && situation.spec().safetyRules().stream()
                        .noneMatch(rule -> !rule.shortens() && rule.cdn().equals(Optional.of(cdn)))
                && hasRoomForOrigins();
    }

    /** Whether all users of origins fit here, in the regions where it works: within its capacity and the rules on its share, less 5 %. */
    boolean hasRoomForOrigins() {
        Predicate<Target> waits = from -> !from.edge()
                && from.standsIn()
                && !situation.target(from.region, cdn).leaving();
        return situation.limits().andRulesOnShares().roomFor(waits, this);
    }

    /** A network in which it is down for all agents. */
    Optional<Network> downIn() {
        TreeMap<Network, Boolean> down = new TreeMap<>();
        for (Vote vote : verdict().votes()) {
            if (vote.state() != HealthState.UNKNOWN) {
                down.merge(vote.network(), vote.state() == HealthState.UNHEALTHY, Boolean::logicalAnd);
            }
        }
        return down.keySet().stream()
                .filter(network -> down.getOrDefault(network, false))
                .findFirst();
    }

    /** What is remembered of it. */
    StateWithRelapses remembered() {
        return situation.targetStates().of(region, cdn);
    }

    OngoingFaults faults() {
        return remembered().faults();
    }

    TargetState state() {
        return remembered().state();
    }

    boolean in() {
        return state() instanceof TargetState.In;
    }

    /** See {@link GatedOrigin#hidden}. */
    boolean hiddenByGate() {
        return GatedOrigin.of(this).filter(GatedOrigin::hidden).isPresent();
    }

    boolean returning() {
        return state() instanceof TargetState.Returning;
    }

    /** Whether part of its users have left, and do not return yet. */
    boolean reduced() {
        return state() instanceof TargetState.Eased;
    }

    /** The end of the pause after its last partial move, or after the last step of its return; empty when that has passed. */
    Optional<Instant> pauseEnds() {
        return switch (state()) {
            case TargetState.Eased last -> situation.pending(last.steppedAt().plus(pauseBetweenPartialMoves()));
            case TargetState.Returning last -> situation.pauseEnds(last.steppedAt());
            default -> Optional.empty();
        };
    }

    /** As between the steps of a return. But a slow return is no reason to keep users on errors for long. */
    Duration pauseBetweenPartialMoves() {
        Duration pause = situation.failback().stepEvery();
        return (ending() && !failsPartly()) || slowEdge()
                ? pause
                : Collections.min(List.of(pause, PAUSE_WITH_ERRORS_MAX));
    }

    static Optional<Instant> lastPauseEnds(Stream<Target> targets) {
        return targets.flatMap(target -> target.pauseEnds().stream()).max(Instant::compareTo);
    }

    boolean outOrReturningAfterFault() {
        return remembered().afterFault() && !reduced();
    }

    boolean returnsAfterFault() {
        return returning() && remembered().afterFault();
    }

    /** Whether it is in use, or its hold-down is over and its users return or are about to. */
    boolean rested() {
        return in()
                || returning()
                || state().returnsAt().filter(situation::reached).isPresent();
    }

    ReturnConditions returns() {
        return new ReturnConditions(this);
    }

    Optional<Intervention.Drain> drain() {
        return situation.interventions().drainOf(situation.name().name(), region, cdn);
    }

    boolean drained() {
        return drain().isPresent();
    }

    /** Whether its users should leave: it fails, or an operator drains it. */
    boolean leaving() {
        return unhealthy() || drained();
    }

    /**
     * Whether it is drained, but may keep or get users as a last resort: every drain of it allows that, it works,
     * and every edge that is not drained is unhealthy, one of them only since the drain began. The operator knew about
     * those that were unhealthy before.
     */
    boolean lastResort() {
        List<Intervention.Drain> drains = situation.interventions().active().stream()
                .filter(Intervention.Drain.class::isInstance)
                .map(Intervention.Drain.class::cast)
                .filter(drain -> drain.covers(situation.name().name(), region, cdn))
                .toList();
        List<Target> others = situation
                .targets(region)
                .filter(other -> other.edge() && !other.drained())
                .toList();
        return !drains.isEmpty()
                && drains.stream().allMatch(Intervention.Drain::lastResort)
                && usable()
                && others.stream().allMatch(Target::unhealthy)
                && others.stream()
                        .anyMatch(other -> !situation.targetStates().failedBefore(other.verdict(), drains.getFirst()));
    }

    /** Whether it is down, or is a sorry page while all other targets work. Not if an operator knew that when pinning the region. */
    boolean avoided() {
        Optional<Intervention.Pin> pin = situation.pin(region);
        if (sorryPage()) {
            return pin.isEmpty() && situation.probed(region).allMatch(Target::usable);
        }
        return unhealthy()
                && pin.filter(set -> situation.targetStates().failedBefore(verdict(), set))
                        .isEmpty();
    }

    /**
     * Whether a later verdict would lead to the same decision. Numbers do not matter for a target that fails, or is drained, and has no users.
     * At a healthy one, a few failed probes may hold a move, so their number must be the same.
     */
    boolean decidesLike(Verdict later) {
        boolean numbersDecideNothing = (leaving() || sorryPage())
                ? heldBp() == 0
                : in()
                        && healthy()
                        && !TargetComparison.hasErrors(verdict())
                        && verdict().evidence().window().failed()
                                == later.evidence().window().failed();
        return numbersDecideNothing && verdict().sameConclusion(later);
    }

    /** Whether users returned so recently that another failure is a relapse. */
    boolean justBack() {
        return !situation.reached(
                remembered().relapses().backAt().plus(situation.failback().holdDownMax()));
    }

    /** Whether it is out because it failed again soon after users had returned. */
    boolean relapsed() {
        return state().out()
                .filter(out -> remembered().relapses().anyAt(out.since()))
                .isPresent();
    }

    /** Why it may not get more users; empty when it may. */
    Optional<String> barred() {
        return spec().veto()
                .map(reason -> "excluded by the configured veto: " + reason)
                .or(() -> Optional.ofNullable(situation.gates().get(cdn))
                        .filter(gate -> !gate.passable())
                        .map(OriginGate::sentence));
    }

    /** Whether the contract with the CDN ends within a day. It then loses its users step by step. */
    boolean ending() {
        return situation.reached(Situation.leavesAt(spec()));
    }

    boolean lastDayBegun() {
        return ending() && situation.reached(lastDayBegins());
    }

    /** Whether the last day of its contract has ended. */
    boolean contractOver() {
        return ending() && situation.reached(lastDayBegins().plus(Duration.ofDays(1)));
    }

    /** Only for a CDN with an end date. */
    private Instant lastDayBegins() {
        return Situation.leavesAt(spec()).plus(Situation.ENDING_EARLY);
    }

    /** Whether its contract ends later than that of another CDN, or never. */
    boolean outlasts(Target other) {
        return Situation.leavesAt(spec()).isAfter(Situation.leavesAt(other.spec()));
    }

    /** Gives no number where a provider holds one answer: the published share may be another one, see {@link PinSplit}. */
    String shareInWords(int bp) {
        return situation.oneAnswer() ? "its share" : Shares.percent(bp);
    }

    /** How the reason for users who stay begins. */
    String keeps(int bp) {
        return this + " keeps " + shareInWords(bp);
    }

    /** Its recent probes, and its latency if that is too high. For reasons. */
    String healthInNumbers() {
        Evidence evidence = verdict().evidence();
        String probes = regionalOutage().isPresent()
                ? SharedAnswer.inWords(verdict())
                : evidence.window() + " recent probes failed";
        return evidence.latencyFactor() > TargetComparison.LATENCY_LIMIT
                ? String.format(Locale.ROOT, "%s, %.1f times its usual latency", probes, evidence.latencyFactor())
                : probes;
    }

    /** Why a target that is {@link #ending} loses its users. */
    String endOfContract() {
        return "its contract ends on " + spec().endsOn().orElseThrow() + " (endsOn)";
    }

    /** The name of the CDN, for reasons. */
    @Override
    public String toString() {
        return cdn.toString();
    }
}
