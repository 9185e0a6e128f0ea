package dev.trimtab.core.plan;

import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailbackSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The users who should leave a target in one region, and the targets that may take them: all users of a failed or drained
 * target, and part of the users of a target that fails partly.
 */
final class Departures {
    /** A target that users left longer ago may take them at once. */
    static final Duration JUST_LEFT = Duration.ofMinutes(5);

    /** Below this failure ratio the real page serves users better than a sorry page. */
    private static final double NEARLY_ALL = 0.9;

    /** Users leave a sorry page only for a target that answers most requests. */
    private static final double HALF = 0.5;

    /** Probability of leaving it although most requests still fail. */
    private static final double MOSTLY_ALPHA = 0.01;

    /**
     * Each further step away from a partly failing target is this many times the share moved so far. Half of all users then
     * move in three writes instead of five.
     */
    private static final int STEP_TIMES = 2;

    private final Situation situation;
    private final RegionId region;
    private final Predicate<CdnId> refused;
    private final ReturnConditions returns;
    private final Instant now;

    /** @param refused targets that a safety rule refuses in this region */
    Departures(Situation situation, RegionId region, Predicate<CdnId> refused) {
        this.situation = situation;
        this.region = region;
        this.refused = refused;
        this.returns = new ReturnConditions(situation);
        this.now = situation.now();
    }

    /**
     * What should happen to the users of one target.
     *
     * @param users who should leave, and where they may go; they stay when that is empty
     * @param stays why they stay, or why some of them may have to
     */
    record Departure(Allocation.Users users, String stays) {}

    /** Users of failed targets, and users on a sorry page that is no longer needed. */
    List<Departure> failovers() {
        List<Departure> all = new ArrayList<>();
        situation.cdns().filter(cdn -> heldBp(cdn) > 0).forEach(cdn -> {
            Verdict verdict = verdict(cdn);
            if (situation.sorryPage(cdn)) {
                leave(all, cdn, heldBp(cdn), ranked(this::mostlyWorks), "");
            } else if (verdict.state() == Verdict.State.UNHEALTHY) {
                all.add(failover(cdn, verdict));
            } else if (verdict.state() == Verdict.State.ORIGIN_FAULT) {
                leave(all, cdn, heldBp(cdn), ranked(page -> sorryPageDue(page, verdict)), "");
            }
        });
        return all;
    }

    /** Whether a target serves users better than a sorry page. */
    private boolean mostlyWorks(CdnId cdn) {
        ProbeCounts newest = verdict(cdn).evidence().fresh();
        return !situation.sorryPage(cdn)
                && usable(cdn)
                && (newest.probes() == 0 || newest.tailBelow(HALF) < MOSTLY_ALPHA);
    }

    private Departure failover(CdnId cdn, Verdict verdict) {
        Optional<Instant> until = waitsForOthers(verdict);
        if (until.isPresent()) {
            return stays(
                    cdn,
                    cdn + " keeps " + Shares.percent(heldBp(cdn)) + " until "
                            + until.get().truncatedTo(ChronoUnit.SECONDS)
                            + " at the latest: every other edge failed less than 5 min ago");
        }
        // Users who may go to a sorry page would leave it at once for any target that mostly works.
        boolean pageDue = situation.cdns().anyMatch(page -> sorryPageDue(page, verdict)) && !awaitsProof();
        Predicate<CdnId> unproven = other -> awaitsProbe(verdict, other);
        List<List<CdnId>> order = ranked(unproven.or(other -> situation.sorryPage(other)
                ? pageDue && sorryPageDue(other, verdict)
                : (pageDue && mostlyWorks(other))
                        || (!now.isBefore(mayReturnFrom(other))
                                && TargetComparison.clearlyBetter(verdict, verdict(other)))));
        Optional<CdnId> awaited = awaitedEdge(order, unproven);
        List<List<CdnId>> to =
                Allocation.without(order, unproven.or(other -> awaited.isPresent() && !situation.edge(other)));
        return to.isEmpty()
                ? stays(
                        cdn,
                        TargetComparison.noneProven(
                                        situation.spec(),
                                        situation.name(),
                                        verdict,
                                        situation.verdicts(region),
                                        heldBp(cdn))
                                .or(() -> awaited.map(edge -> cdn + " keeps " + Shares.percent(heldBp(cdn))
                                        + " until the next probe of " + edge + ", which comes before an origin ("
                                        + verdict(edge).proof().sentence(edge, cdn) + ")"))
                                .orElse(cdn + " keeps " + Shares.percent(heldBp(cdn)) + ": "
                                        + excluded(verdict)
                                                .map(other -> other + " works, but is drained or excluded")
                                                .orElse("no other target is clearly better")))
                : new Departure(new Allocation.Users(region, Optional.of(cdn), heldBp(cdn), to), "");
    }

    /** A target that would serve the users better, but may not take any. */
    private Optional<CdnId> excluded(Verdict failing) {
        return situation
                .cdns()
                .filter(cdn -> situation.drain(region, cdn).isPresent()
                        || situation.barred(cdn).isPresent())
                .filter(cdn -> TargetComparison.clearlyBetter(failing, verdict(cdn)))
                .findFirst();
    }

    /** Whether a working edge lacks only its proof, and its next probe may still bring that. */
    private boolean awaitsProbe(Verdict failing, CdnId cdn) {
        DetectSpec detect = situation.name().detect();
        return now.isBefore(failing.since().plus(detect.interval()).plus(detect.timeout()))
                && situation.edge(cdn)
                && !now.isBefore(mayReturnFrom(cdn))
                && TargetComparison.unproven(failing, verdict(cdn));
    }

    /**
     * An unproven edge that comes before a proven origin. The origin waits for the edge's next probe: otherwise the
     * order in which reports arrive would decide whether users bypass all CDNs.
     */
    private Optional<CdnId> awaitedEdge(List<List<CdnId>> order, Predicate<CdnId> unproven) {
        List<List<CdnId>> edges = order.stream()
                .takeWhile(group -> group.stream().allMatch(situation::edge))
                .toList();
        return edges.size() == order.size()
                ? Optional.empty()
                : edges.stream().flatMap(List::stream).filter(unproven).findFirst();
    }

    private Departure stays(CdnId cdn, String why) {
        return new Departure(new Allocation.Users(region, Optional.of(cdn), heldBp(cdn), List.of()), why);
    }

    /** Users of drained targets. A drain needs no quorum, but no users are sent to a target that is known to fail. */
    List<Departure> drains() {
        List<Departure> all = new ArrayList<>();
        situation
                .cdns()
                .filter(cdn -> heldBp(cdn) > 0 && situation.drain(region, cdn).isPresent() && !lastResort(cdn))
                .forEach(cdn -> leave(
                        all,
                        cdn,
                        heldBp(cdn),
                        Allocation.without(withoutProbes(), to -> awaitsVerdict(cdn, to)),
                        cdn + " is drained, but keeps " + Shares.percent(heldBp(cdn))
                                + ": no other target may take users"));
        return all;
    }

    /**
     * Whether a drain waits for the verdict on a target, which has been UNKNOWN only since the drain began. The target may be new, or
     * its fault may be the reason why the users are still here.
     */
    private boolean awaitsVerdict(CdnId drained, CdnId to) {
        Intervention.Drain drain = situation.drain(region, drained).orElseThrow();
        return verdict(to).state() == Verdict.State.UNKNOWN
                && verdict(to).since().isAfter(drain.claim().since());
    }

    /** Targets that may take users whom an operator or a new configuration moves. */
    List<List<CdnId>> withoutProbes() {
        return ranked(to -> !situation.sorryPage(to) && verdict(to).state() != Verdict.State.UNHEALTHY);
    }

    /**
     * Targets for the users of a CDN that is no longer a target: those known to work, first the ones after their
     * hold-down, and a sorry page if no edge does. Empty when all of them fail or are drained.
     */
    List<List<CdnId>> forRemoved() {
        Predicate<CdnId> works = to -> !situation.sorryPage(to) && usable(to);
        List<List<CdnId>> known = Stream.concat(
                        ranked(works.and(to -> situation.rested(region, to))).stream(),
                        ranked(works.and(to -> !situation.rested(region, to))).stream())
                .toList();
        List<List<CdnId>> to = known.isEmpty() ? withoutProbes() : known;
        boolean edges = to.stream().flatMap(List::stream).anyMatch(situation::edge);
        // Otherwise all of them would go to an origin, whatever it can carry.
        return edges || to.isEmpty()
                ? to
                : Stream.concat(to.stream(), ranked(situation::sorryPage).stream())
                        .toList();
    }

    /**
     * Targets for users who must go somewhere although every target fails: the sorry pages if the newest probes of all
     * others failed, too. An origin with a veto or a closed gate gets them only if the name has nothing else.
     */
    List<CdnId> whenAllFail() {
        boolean dead = situation
                .cdns()
                .allMatch(cdn -> situation.sorryPage(cdn)
                        || (verdict(cdn).state().fails()
                                && verdict(cdn).evidence().last().ratio() >= NEARLY_ALL));
        List<CdnId> pages = situation
                .cdns()
                .filter(page -> dead && situation.sorryPage(page))
                .toList();
        List<CdnId> probed =
                situation.cdns().filter(cdn -> !situation.sorryPage(cdn)).toList();
        List<CdnId> open =
                probed.stream().filter(cdn -> situation.barred(cdn).isEmpty()).toList();
        return !pages.isEmpty() ? pages : open.isEmpty() ? probed : open;
    }

    /** Which of the healthy edges that users have left may take users of a full target. */
    enum Recovered {
        /** All of them: otherwise other users have to stay on a failing target or a sorry page. */
        ANY,
        /** Those that have worked for a while, while returns are open. None with manual failback. */
        ALLOWED,
        /** The same with manual failback. The approval of a return covers only its steps, so these users need their own. */
        IF_APPROVED
    }

    /** Targets for the users of a full one. */
    List<List<CdnId>> insteadOf(CdnId full, Recovered recovered) {
        return ranked(to -> !to.equals(full)
                && !situation.sorryPage(to)
                && verdict(to).state() == Verdict.State.HEALTHY
                && !now.isBefore(mayReturnFrom(to))
                && (recovered == Recovered.ANY
                        || situation.in(region, to)
                        || (returns.open()
                                && (recovered == Recovered.IF_APPROVED
                                        || failback().mode() != FailbackSpec.Mode.MANUAL)
                                && (situation.rested(region, to) || worksAgain(to)))));
    }

    /** Whether it has not failed for five minutes if users left it after a fault. */
    private boolean worksAgain(CdnId cdn) {
        return !situation.standing(region, cdn).afterFault()
                || !(situation.state(region, cdn) instanceof TargetState.Out out)
                || out.cleanSince()
                        .filter(clean -> !now.isBefore(clean.plus(JUST_LEFT)))
                        .isPresent();
    }

    /** Part of the users of each target that fails partly or whose contract ends, if others serve them better. */
    List<Departure> reliefs() {
        boolean due = returns.reliefDue();
        List<Departure> all = new ArrayList<>();
        situation
                .cdns()
                .filter(cdn -> heldBp(cdn) > 0 && due && !situation.sorryPage(cdn))
                .forEach(cdn -> {
                    boolean ending = situation.ending(cdn);
                    if (ending || gains(region, cdn) || joins(cdn)) {
                        int most = ending ? endingBp(cdn) : reducedBp(cdn);
                        List<List<CdnId>> to = ranked(
                                other -> returns.mayRelieve(region, cdn, other)
                                        && usable(other)
                                        && situation.edge(other)
                                        && !(verdict(cdn).slowOnly()
                                                && SignalGate.errors(situation, other)
                                                        .isPresent())
                                        && (ending
                                                || TargetComparison.gains(verdict(cdn), verdict(other))
                                                || TargetComparison.likelyGain(verdict(cdn), verdict(other))),
                                this::takesByWeight);
                        leave(all, cdn, heldBp(cdn) - most, to, "");
                    }
                });
        return all;
    }

    /**
     * Whether an edge is among the first to take users of one that fails partly. One whose users are returning is: otherwise the
     * next step of its return would move many of them again. One that they left because it is slow is not: they would leave it
     * again.
     */
    private boolean takesByWeight(CdnId cdn) {
        return situation.in(region, cdn) || (situation.rested(region, cdn) && returns.allowed(region, cdn));
    }

    private void leave(List<Departure> all, CdnId cdn, int bp, List<List<CdnId>> ranked, String stays) {
        List<List<CdnId>> to = Allocation.without(ranked, cdn::equals);
        if (bp > 0 && (!to.isEmpty() || !stays.isEmpty())) {
            all.add(new Departure(new Allocation.Users(region, Optional.of(cdn), bp, to), to.isEmpty() ? stays : ""));
        }
    }

    /**
     * Targets that may take users, the best first: those with users by their weights, standbys, recovered edges that
     * users have not returned to yet, an origin, and the sorry page last.
     */
    List<List<CdnId>> ranked(Predicate<CdnId> may) {
        return ranked(
                may,
                cdn -> situation.in(region, cdn)
                        || (situation.state(region, cdn) instanceof TargetState.Returning
                                && verdict(cdn).state() == Verdict.State.HEALTHY));
    }

    private List<List<CdnId>> ranked(Predicate<CdnId> may, Predicate<CdnId> inUse) {
        List<CdnId> byWeight = new ArrayList<>();
        TreeMap<Integer, CdnId> others = new TreeMap<>();
        situation.cdns().filter(may).forEach(cdn -> {
            boolean drained = situation.drain(region, cdn).isPresent();
            if (refused.test(cdn) || situation.barred(cdn).isPresent() || (drained && !lastResort(cdn))) {
                return;
            }
            int rank = drained ? LAST : rank(cdn, inUse.test(cdn) && !situation.ending(cdn));
            if (rank == 0) {
                byWeight.add(cdn);
            } else {
                others.put(
                        rank * situation.name().targets().size()
                                + situation.name().fallbackOrder().indexOf(cdn),
                        cdn);
            }
        });
        List<List<CdnId>> groups = new ArrayList<>();
        if (!byWeight.isEmpty()) {
            groups.add(byWeight);
        }
        others.values().forEach(cdn -> groups.add(List.of(cdn)));
        return groups;
    }

    private static final int LAST = 4;

    private int rank(CdnId cdn, boolean in) {
        if (in && situation.weight(region, cdn) > 0 && !situation.sorryPage(cdn)) {
            return 0;
        }
        return switch (situation.cdn(cdn).kind()) {
            case EDGE -> in ? 1 : verdict(cdn).state() == Verdict.State.HEALTHY && !situation.ending(cdn) ? 2 : LAST;
            case ORIGIN -> 3;
            case STATIC -> LAST + 1;
        };
    }

    /**
     * From when an edge that has failed may take users back: after it has worked for one TTL, and after five
     * minutes in any case. Two CDNs that fail alternately then do not push users back and forth. Users on a sorry page
     * do not wait.
     */
    private Instant mayReturnFrom(CdnId cdn) {
        boolean left = situation.edge(cdn)
                && situation.standing(region, cdn).afterFault()
                && situation.weight(region, cdn) > 0
                && situation.cdns().noneMatch(page -> situation.sorryPage(page) && heldBp(page) > 0);
        if (!left || !(situation.state(region, cdn) instanceof TargetState.Out out)) {
            return Instant.MIN;
        }
        Instant rested = out.since().plus(JUST_LEFT);
        Instant works = verdict(cdn).sameUseSince().plus(situation.name().ttl());
        return usable(cdn) && works.isBefore(rested) ? works : rested;
    }

    /**
     * Until when users wait on a failing edge, because every other edge failed recently too: users may not go back to
     * it yet, or the fault is younger than one TTL and the other edge has been healthy for less than five minutes. A
     * short fault would be over before users follow a DNS change. Empty when users need not wait, or no other edge
     * works.
     */
    private Optional<Instant> waitsForOthers(Verdict failing) {
        return situation
                .cdns()
                .filter(other -> !other.equals(failing.target().cdn()) && situation.edge(other) && usable(other))
                .filter(other -> situation.drain(region, other).isEmpty())
                .map(other -> {
                    Instant from = mayReturnFrom(other);
                    Instant lasts = !worksAgain(other)
                            ? failing.since().plus(situation.name().ttl())
                            : Instant.MIN;
                    return from.isAfter(lasts) ? from : lasts;
                })
                .min(Instant::compareTo)
                .filter(until -> until.isAfter(now));
    }

    /** Whether a target has failed for as long as this sorry page requires. */
    private boolean sorryPageDue(CdnId page, Verdict failing) {
        return situation.sorryPage(page)
                && failsNearlyAlways(failing)
                && !now.isBefore(failing.since().plus(situation.cdn(page).sorryAfter()));
    }

    /** A target may be UNHEALTHY while it still answers many requests. */
    private static boolean failsNearlyAlways(Verdict verdict) {
        ProbeCounts present = verdict.evidence().present();
        return verdict.state().fails() && (present.probes() == 0 || present.ratio() >= NEARLY_ALL);
    }

    /** Whether a target that users could go to is not proven to work yet. */
    private boolean awaitsProof() {
        return situation
                .cdns()
                .filter(cdn -> heldBp(cdn) > 0 && verdict(cdn).state() == Verdict.State.UNHEALTHY)
                .anyMatch(cdn -> situation.cdns().anyMatch(to -> TargetComparison.unproven(verdict(cdn), verdict(to))));
    }

    /**
     * Whether a drained CDN may keep or get users as a last resort: every drain of it allows that, the CDN is healthy,
     * and every edge that is not drained is unhealthy, one of them only since the drain began. The operator knew about
     * those that were unhealthy before.
     */
    boolean lastResort(CdnId drained) {
        Optional<Intervention.Drain> newest = situation
                .drain(region, drained)
                .filter(any -> situation.interventions().active().stream()
                        .filter(Intervention.Drain.class::isInstance)
                        .map(Intervention.Drain.class::cast)
                        .filter(drain -> drain.covers(situation.name().name(), region, drained))
                        .allMatch(Intervention.Drain::lastResort));
        List<Verdict> others = situation
                .cdns()
                .filter(cdn ->
                        situation.edge(cdn) && situation.drain(region, cdn).isEmpty())
                .map(this::verdict)
                .toList();
        return newest.isPresent()
                && verdict(drained).state() == Verdict.State.HEALTHY
                && others.stream().allMatch(verdict -> verdict.state() == Verdict.State.UNHEALTHY)
                && others.stream().anyMatch(verdict -> !situation.targetStates().failedBefore(verdict, newest.get()));
    }

    /** The largest share of a CDN whose contract ends. */
    private int endingBp(CdnId cdn) {
        boolean steps = situation.division() == ShareDivision.WEIGHTS && situation.weight(region, cdn) > 0;
        return steps ? Math.max(0, heldBp(cdn) - failback().stepMaxBp()) : 0;
    }

    /**
     * The largest share of a partly failing target: at least half of its configured share, or a small one when many
     * requests fail. Each step may move twice the share moved so far: the other CDN has carried that, and is still
     * better. Without a share to divide, all users leave when many requests fail, and none before.
     */
    private int reducedBp(CdnId cdn) {
        boolean large = alternatives(region, cdn).anyMatch(to -> TargetComparison.large(verdict(cdn), verdict(to)));
        if (situation.division() == ShareDivision.ONE_OF || situation.weight(region, cdn) == 0) {
            return large ? 0 : heldBp(cdn);
        }
        int configured = situation.configuredBp(region, cdn);
        int step = Math.max(failback().stepMaxBp(), STEP_TIMES * (configured - heldBp(cdn)));
        int least = large ? Math.min(failback().firstStepBp(), configured / 2) : configured / 2;
        return Math.max(Math.min(least, heldBp(cdn)), heldBp(cdn) - step);
    }

    /**
     * Whether a partial move helps. Requires a quorum for DEGRADED: the newest probes alone may come from one network.
     */
    private boolean gains(RegionId where, CdnId cdn) {
        Verdict verdict = situation.verdict(where, cdn);
        return verdict.state() == Verdict.State.DEGRADED
                && alternatives(where, cdn)
                        .anyMatch(to -> TargetComparison.gains(verdict, situation.verdict(where, to)));
    }

    /**
     * Whether this region joins a step that another one takes for the same CDN. It needs less proof then, so that one
     * fault in many regions is handled in the same write.
     */
    private boolean joins(CdnId cdn) {
        return verdict(cdn).state() == Verdict.State.DEGRADED
                && alternatives(region, cdn).anyMatch(to -> TargetComparison.likelyGain(verdict(cdn), verdict(to)))
                && situation.regions().stream().anyMatch(other -> !other.equals(region) && gains(other, cdn));
    }

    /** Edges that may take part of a share. */
    private Stream<CdnId> alternatives(RegionId where, CdnId cdn) {
        return situation
                .cdns()
                .filter(to -> !to.equals(cdn)
                        && situation.edge(to)
                        && returns.mayRelieve(where, cdn, to)
                        && situation.verdict(where, to).state().usable());
    }

    private FailbackSpec failback() {
        return situation.name().failback();
    }

    private boolean usable(CdnId cdn) {
        return verdict(cdn).state().usable();
    }

    private Verdict verdict(CdnId cdn) {
        return situation.verdict(region, cdn);
    }

    private int heldBp(CdnId cdn) {
        return situation.publishedBp(region, cdn);
    }
}
