package dev.trimtab.core.plan;

import dev.trimtab.core.health.Attribution;
import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.FailureEstimate;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether moving users from one target to another helps. A failover needs a target that is clearly better over
 * the last probes. A partial move needs a gain that is certain enough over 30 minutes. {@link Evidence} describes the periods.
 *
 * <p>The errors of the destination count in full, also those of a single network: that network's users would get them.
 */
public final class TargetComparison {
    /** Minimum reduction of failed requests for a partial move. */
    static final double GAIN_MIN = FailureEstimate.GAIN_MIN;

    /**
     * From this reduction of failed requests on, all but a small share is moved. In a replay, a CDN failed 30 % of the
     * requests for hours. Leaving half of the users there did four times the damage of a complete failover.
     */
    static final double LARGE = 0.20;

    /** Below this failure ratio, a CDN takes users who have no room elsewhere. */
    static final double FEW = 0.10;

    /** From this failure ratio on, the last probes of all networks sometimes fail together. */
    private static final double RUNS_BY_CHANCE = 0.15;

    /** From this failure ratio on, chance decides between UNHEALTHY and DEGRADED. One of three networks alone stays below it. */
    static final double MANY = 0.35;

    /** Latency above this multiple of the baseline is DEGRADED, and stops a return. */
    static final double LATENCY_LIMIT = 1.5;

    /** A partial move for latency needs an alternative that is at least this many times faster. */
    static final double LATENCY_TIMES = 2;

    /** It must also save at least this much: a smaller gain is not worth cold caches. */
    static final int LATENCY_SAVED_MILLIS = 100;

    /** The other target must fail at most half as often. */
    private static final double HALF = 0.5;

    /** One-sided 99 %: random differences between two CDNs with the same faulty origin must not move users. */
    private static final double CLEARLY = 2.33;

    /** Probability of taking random errors of the other target for a fault. */
    static final double FAILS_TOO_ALPHA = 0.05;

    /** One-sided 80 %, for 30 minutes of probes. */
    private static final double GAIN_80 = 0.8416;

    /** One-sided 99.9 %, for the shorter window: a large fault need not wait for 30 minutes. */
    static final double GAIN_999 = 3.09;

    /** One-sided 95 %, for the shorter window, when other probes prove a gain already. */
    private static final double GAIN_95 = 1.645;

    /**
     * The fault counts as over when fewer of the newest probes fail than {@link #GAIN_MIN}, or when they have at most this
     * probability under the failure ratio of the last 30 minutes.
     */
    private static final double OVER = 0.01;

    /** Larger than {@link #OVER}: an error only delays a move until the next failed probe. */
    private static final double JUST_ENDED = 0.05;

    /** Stricter than {@link #OVER}, because a drain or pin that is written by mistake keeps users on the failing target. */
    private static final double CERTAINLY_OVER = 0.0001;

    /** Probability, per window, of taking many errors for few. */
    private static final double FEWER_ALPHA = 0.001;

    private static final Duration HALF_HOUR = Duration.ofMinutes(30);

    /** With the default interval, this brings enough probes to compare two edges with errors. */
    private static final Duration ORIGIN_WAITS_MAX = Duration.ofMinutes(1);

    /** A fault is in one network if more than this part of the failures are. */
    private static final double ONE_NETWORK_PART = 0.8;

    /** Minimum number of probes for a failure ratio. */
    static final int LOOKS_MIN = 20;

    private TargetComparison() {}

    /** Whether {@code to} is clearly better than {@code from}, and proven to work since {@code from} failed. */
    public static boolean clearlyBetter(Verdict from, Verdict to) {
        return to.proof().covers(from.target().cdn())
                && ((looksBetter(from, to) && !mayBeUnluckyRun(from, to)) || servesWhatFails(from, to));
    }

    /** The numbers with which {@link #clearlyBetter} was false for a proven target. If its latest probes pass, the earlier ones decided. */
    static String whyNotClearlyBetter(Verdict from, Verdict to) {
        Evidence left = from.evidence();
        Evidence taken = to.evidence();
        String latest = taken.last() + " latest probes failed there, " + left.last() + " at "
                + from.target().cdn();
        return halfAsOften(left.last(), taken.last())
                        && taken.window().failed() > taken.last().failed()
                ? latest + ", but " + taken.window() + " recent ones there, and " + left.window() + " at "
                        + from.target().cdn()
                : latest;
    }

    /**
     * Whether a probe keeps failing at {@code from} and passes at {@code to}. The sums of all probes may hide that: the other
     * probes of {@code from} pass, or one network cannot reach {@code to}.
     */
    private static boolean servesWhatFails(Verdict from, Verdict to) {
        boolean fewErrors = to.state() == Verdict.State.DEGRADED
                && halfAsOften(from.evidence().present(), to.evidence().present())
                && (totalFault(from, to) || !mayShareFault(from, to));
        return to.proof().coversLastingFault(from.target().cdn()) && (to.state() == Verdict.State.HEALTHY || fewErrors);
    }

    /**
     * Whether a fault is more than partial: the host name is gone, all probes fail, or one keeps failing in every network and
     * passes at {@code to}.
     */
    private static boolean totalFault(Verdict from, Verdict to) {
        return from.attribution() == Attribution.TARGET_DNS
                || from.evidence().last().allFailed()
                || to.proof().after(from.target().cdn()).lasting() == from.reporting();
    }

    /** Whether requests fail only now and then. If the last probes, or one probe, kept failing, that may be an unlucky run of an older fault. */
    static boolean failsAtRandom(Verdict from, Verdict to) {
        Evidence left = from.evidence();
        return from.attribution() != Attribution.TARGET_DNS
                && (!to.proof().coversLastingFault(from.target().cdn()) || failedEarlier(left, LARGE))
                && (!left.last().allFailed() || failedEarlier(left, GAIN_MIN));
    }

    /**
     * Whether {@code from} fails in all networks, and {@code to} is proven and has only old errors in too few networks for a quorum.
     * The sums of all probes would take these for part of the new fault.
     */
    static boolean betterInMostNetworks(Verdict from, Verdict to) {
        Evidence taken = to.evidence();
        return from.evidence().last().allFailed()
                && to.proof().covers(from.target().cdn())
                && to.state() == Verdict.State.HEALTHY
                && !taken.failingNetworks().isEmpty()
                && taken.freshTrimmed().failed() == 0
                && !errorsBegin(taken)
                && !mayBeUnluckyRun(from, to);
    }

    /**
     * Whether the last failures may belong to an older partial fault that is no worse than the other target's fault in one network.
     * If the fault has grown, the longer periods show it within a few probes.
     */
    private static boolean mayBeUnluckyRun(Verdict from, Verdict to) {
        Evidence left = from.evidence();
        Evidence taken = to.evidence();
        return to.state() == Verdict.State.HEALTHY
                && !taken.failingNetworks().isEmpty()
                && failedEarlier(left, RUNS_BY_CHANCE)
                && left.window().ratio() < taken.present().ratio() + GAIN_MIN
                && left.present().ratio() < taken.present().ratio() + LARGE;
    }

    /** Whether at least this part of the window's probes failed before the present ones. */
    private static boolean failedEarlier(Evidence evidence, double ratio) {
        int earlier = evidence.window().probes() - evidence.present().probes();
        return earlier >= LOOKS_MIN
                && evidence.window().failed() - evidence.present().failed() >= ratio * earlier;
    }

    /** Whether {@code to} looks clearly better but is not proven to work yet. The next probes decide. */
    static boolean unproven(Verdict from, Verdict to) {
        return !to.proof().covers(from.target().cdn()) && looksBetter(from, to);
    }

    /**
     * Until when an origin gets no users of a failing target; empty when it need not wait. It waits while it may be
     * the cause of a partial fault, and while a second edge has errors: that edge may soon prove better.
     *
     * @param edges the verdicts on the other edges that have users
     */
    static Optional<Instant> originWaitsUntil(Verdict failing, Verdict origin, Stream<Verdict> edges) {
        ProbeCounts errors = failing.evidence().present();
        Evidence direct = origin.evidence();
        // Behind a gate, an origin has no probes yet, or only those fail that ran before the gate opened.
        boolean comparable = direct.present().probes() > 0
                && !(direct.presentContainsOutage() && direct.fresh().failed() == 0);
        boolean mayBeCause = comparable
                && errors.failed() > 0
                && !totalFault(failing, origin)
                && !farAbove(errors, direct.present());
        boolean edgeInDoubt = edges.filter(edge -> edge.state().usable()
                        || (edge.state() == Verdict.State.ORIGIN_FAULT
                                && !edge.evidence().last().allFailed()))
                .anyMatch(edge -> edge.evidence().present().failed() > 0 && !clearlyBetter(failing, edge));
        return mayBeCause || edgeInDoubt ? Optional.of(failing.downSince().plus(ORIGIN_WAITS_MAX)) : Optional.empty();
    }

    /** Compares the last probes, then longer periods; only the verdicts when there are no counts. */
    private static boolean looksBetter(Verdict from, Verdict to) {
        if (!to.state().usable()) {
            return false;
        }
        ProbeCounts left = from.evidence().last();
        ProbeCounts taken = to.evidence().last();
        if (left.probes() == 0 || taken.probes() == 0) {
            return true;
        }
        double pooled = (double) (left.failed() + taken.failed()) / (left.probes() + taken.probes());
        double error = randomError(left, pooled, taken, pooled);
        boolean unresolved = from.attribution() == Attribution.TARGET_DNS;
        if (!halfAsOften(left, taken) || (!unresolved && mayShareFault(from, to))) {
            return false;
        }
        // All probes fail here and none there. That is clear, even with few probes from a single network.
        if (left.allFailed() && taken.failed() == 0) {
            return true;
        }
        // Without failures in the last probes, the longer period decides. An agent with a cached address does not
        // notice a deleted DNS name, so the verdict counts for that.
        boolean fails = left.failed() > 0 || unresolved;
        // At the start of a partial fault, a single error of the other target may be the first of the same fault.
        boolean ownFault = totalFault(from, to) || to.evidence().present().failed() == 0 || beyondChance(from, to);
        boolean now = fails && ownFault && left.ratio() - taken.ratio() >= CLEARLY * error;
        // With few networks, the last probes prove little. Of the longer periods, only the window outlasts an outage.
        return now || gains(from, to) || (fails && failsFarMore(from, to));
    }

    /**
     * Whether the other target fails too, and chance may explain the difference. Of two that fail equally, one looks much worse
     * from time to time.
     */
    static boolean mayShareFault(Verdict from, Verdict to) {
        Evidence taken = to.evidence();
        boolean failsToo = Stream.of(taken.last(), taken.present(), taken.window())
                .anyMatch(probes -> probes.ratio() >= GAIN_MIN && probes.exceeds(taken.cleanLimit(), FAILS_TOO_ALPHA));
        boolean over = taken.present().failed() == 0 && taken.fresh().failed() == 0;
        return failsToo && !over && !beyondChance(from, to);
    }

    /**
     * Whether {@code from} fails so much more often that chance cannot explain it. A sudden fault shows in the last
     * probes first, a small one only in the longer periods.
     */
    private static boolean beyondChance(Verdict from, Verdict to) {
        Evidence left = from.evidence();
        Evidence taken = to.evidence();
        // An outage that is over does not count against a target.
        boolean recovered = to.state() == Verdict.State.HEALTHY && taken.presentContainsOutage();
        ProbeCounts newest = recovered ? taken.fresh() : taken.present();
        return (left.last().allFailed() && newest.failed() == 0)
                || (farAbove(left.last(), newest) && !errorsBegin(taken))
                || farAbove(left.last(), taken.last())
                || farAbove(left.present(), taken.present())
                || farAbove(left.window(), taken.window())
                || (farAbove(left.halfHour(), taken.halfHour()) && farAbove(left.trimmed(), taken.halfHour()));
    }

    /** Whether most of the present errors are in the last probes. The passed probes before them then prove nothing. */
    static boolean errorsBegin(Evidence evidence) {
        return evidence.last().failed() > 1
                && 2 * evidence.last().failed() > evidence.present().failed();
    }

    private static boolean farAbove(ProbeCounts left, ProbeCounts taken) {
        return left.standardErrorsAbove(taken) >= ProbeCounts.BEYOND_CHANCE;
    }

    /** Whether, in one of the recent periods, a target fails more often than normal, and more often than another one. */
    static boolean hasMoreErrors(Verdict target, Verdict other) {
        return periodsWithErrors(target.evidence())
                .anyMatch(period -> period.apply(target.evidence()).ratio()
                        > period.apply(other.evidence()).ratio());
    }

    /** Whether a target failed more often than another over the whole window. Lucky probes do not change that, nor does the end of a fault. */
    static boolean failedMoreInWindow(Verdict target, Verdict other) {
        return lowerBound(target.evidence().window(), other.evidence().window(), GAIN_95) > 0;
    }

    /** The same while the other one has no errors, and the fault may go on. A CDN with 10 % errors is often HEALTHY. */
    static boolean lessReliable(Verdict target, Verdict other) {
        return failedMoreInWindow(target, other) && !hasErrors(other) && !faultOver(target);
    }

    /** Whether a target is certainly the worse of two destinations. The whole window decides, so a few lucky probes do not. */
    static boolean failsFarMore(Verdict target, Verdict other) {
        ProbeCounts own = target.evidence().window();
        ProbeCounts others = other.evidence().window();
        return halfAsOften(own, others)
                && lowerBound(own, others, GAIN_999) >= GAIN_MIN
                && target.evidence().present().ratio()
                        > other.evidence().present().ratio();
    }

    /** Whether a target fails twice as often as another one in every period of the window. In the oldest, it must also fail 20 points more. */
    static boolean failsTwiceAsOftenThroughout(Verdict target, Verdict other) {
        Evidence own = target.evidence();
        Evidence others = other.evidence();
        double ratio = others.window().ratio();
        return failsFarMore(target, other)
                && failedEarlier(own, Math.max(ratio + LARGE, 2 * ratio))
                && halfAsOften(own.present(), others.present())
                && halfAsOften(own.last(), others.last());
    }

    /** Whether the failure ratio is below this one in every period. A large fault that has just begun shows only in the short ones. */
    static boolean failsLessThan(double ratio, Verdict target) {
        Evidence evidence = target.evidence();
        return target.state().usable()
                && !errorsBegin(evidence)
                && Stream.of(evidence.present(), evidence.fresh(), evidence.trimmed())
                        .allMatch(probes -> probes.probes() >= LOOKS_MIN && probes.ratio() < ratio);
    }

    /**
     * Whether a target is usable only by chance: many of its requests fail. {@link Evidence#fresh} would not show that, because it
     * begins anew after each run of errors.
     */
    public static boolean hasManyErrors(Verdict target) {
        Evidence evidence = target.evidence();
        double present = evidence.present().ratio();
        double ratio = Math.max(present, evidence.window().ratio());
        boolean over = present < LARGE || certainlyOver(evidence, ratio);
        return target.state().usable() && ratio >= MANY && !over;
    }

    /**
     * Whether a target fails, or a fifth of its recent probes did, in several networks, and that is not over. Lucky probes do not
     * change this.
     */
    public static boolean keepsFailing(Verdict target) {
        Evidence evidence = target.evidence();
        double ratio = evidence.window().ratio();
        boolean inWindow = ratio >= LARGE && !certainlyOver(evidence, ratio);
        return target.state().fails() || ((inWindow || errorsGoOn(target)) && !inOneNetwork(evidence));
    }

    /** Whether many of the present probes failed, and no more than the {@link Evidence#last} ones have passed since. */
    static boolean errorsGoOn(Verdict target) {
        Evidence evidence = target.evidence();
        return evidence.present().ratio() >= LARGE
                && evidence.passedInARow() <= evidence.last().probes();
    }

    /** Whether many requests fail, and did so before the present probes. Its verdict cannot tell: it begins anew with each run of errors. */
    public static boolean intermittentForMinutes(Verdict target) {
        Evidence evidence = target.evidence();
        return failedEarlier(evidence, LARGE)
                && errorsGoOn(target)
                && evidence.passedInARow() == 0
                && !evidence.last().allFailed()
                && !evidence.present().nearlyAllFailed();
    }

    /** Whether a target fails more often than normal, if only in one network. */
    static boolean hasErrors(Verdict target) {
        return periodsWithErrors(target.evidence()).findAny().isPresent();
    }

    private static Stream<Function<Evidence, ProbeCounts>> periodsWithErrors(Evidence evidence) {
        return Stream.<Function<Evidence, ProbeCounts>>of(Evidence::last, Evidence::present, Evidence::fresh)
                .filter(period -> period.apply(evidence).exceeds(evidence.cleanLimit(), FAILS_TOO_ALPHA));
    }

    /** Whether a partial move helps: certainly fewer requests fail, or they are answered much faster. */
    static boolean gains(Verdict from, Verdict to) {
        Evidence left = from.evidence();
        Evidence taken = to.evidence();
        if (farSlower(from, to)) {
            return true;
        }
        boolean slow = left.latencyFactor() > LATENCY_LIMIT;
        if (!(slow || halfAsOften(left.fresh(), newestAtDestination(to)))
                || justEnded(left)
                || mayShareFault(from, to)) {
            return false;
        }
        boolean over = left.fresh().probes() > 0
                && (left.fresh().ratio() < GAIN_MIN
                        || left.fresh().tailBelow(left.trimmed().ratio()) < OVER);
        if (!over && lowerBound(left.trimmed(), taken.halfHour(), GAIN_80) >= GAIN_MIN) {
            return true;
        }
        return lowerBound(left.fresh(), newestAtDestination(to), GAIN_999) >= GAIN_MIN
                && left.trimmed().exceeds(left.cleanLimit(), 0.001);
    }

    /** Whether a target is slow, and another one is much faster and as reliable. */
    static boolean farSlower(Verdict target, Verdict other) {
        Evidence own = target.evidence();
        return own.latencyFactor() > LATENCY_LIMIT
                && muchFaster(own, other.evidence())
                && !failsMore(other.evidence(), own);
    }

    /** {@link Evidence#fresh} leaves out outages. One that goes on in some networks counts, because their users would get it. */
    private static ProbeCounts newestAtDestination(Verdict to) {
        Evidence evidence = to.evidence();
        boolean downSomewhere = to.votes().stream().anyMatch(vote -> vote.state() == HealthState.UNHEALTHY);
        return downSomewhere && evidence.present().ratio() > evidence.fresh().ratio()
                ? evidence.present()
                : evidence.fresh();
    }

    /** The numbers with which {@link #gains} was false for a target with errors. */
    static String whyNoGain(Verdict from, Verdict to) {
        Evidence left = from.evidence();
        return justEnded(left)
                ? "its last " + left.passedInARow() + " probes passed, so the fault may be over"
                : to.target().cdn() + " is not proven to fail half as often and 4 points less (outside past outages, "
                        + newestAtDestination(to) + " newest probes failed there, " + left.fresh() + " at "
                        + from.target().cdn() + ")";
    }

    /** Whether too many probes in a row have passed for the fault that the longer periods still show. */
    private static boolean justEnded(Evidence evidence) {
        return chanceOfPassedRun(evidence) < JUST_ENDED;
    }

    /** Whether so many probes in a row have passed since a fault that the target may get users. */
    static boolean faultOver(Verdict target) {
        return chanceOfPassedRun(target.evidence()) < OVER;
    }

    private static double chanceOfPassedRun(Evidence evidence) {
        double before = Math.max(evidence.fresh().ratio(), evidence.trimmed().ratio());
        return new ProbeCounts(evidence.passedInARow(), 0).tailBelow(before);
    }

    /** A slow answer is better than an error. A new fault shows in the present probes first, a small one in the longer period. */
    private static boolean failsMore(Evidence taken, Evidence left) {
        return taken.present().ratio() - left.present().ratio() >= GAIN_MIN
                || taken.fresh().ratio() - left.fresh().ratio() >= GAIN_MIN;
    }

    /** Takes the median of the destination: when both slow down together, its fastest probe may be from before. */
    static boolean muchFaster(Evidence left, Evidence taken) {
        return taken.medianMillis() > 0
                && left.fastestMillis() >= LATENCY_TIMES * taken.medianMillis()
                && left.fastestMillis() - taken.medianMillis() >= LATENCY_SAVED_MILLIS;
    }

    /** Whether a target is known to be about as fast as another one, or faster. Users would leave it only at a larger difference. */
    static boolean keepsUp(Verdict target, Verdict other) {
        int own = target.evidence().medianMillis();
        return own > 0 && own < LATENCY_LIMIT * other.evidence().medianMillis();
    }

    /**
     * Whether so many requests fail that more than half of the users should leave. A fault of {@code to} that is over does not count.
     * A new fault shows in the newest probes first: the half hour also contains those before it.
     */
    static boolean large(Verdict from, Verdict to) {
        Evidence taken = to.evidence();
        Predicate<ProbeCounts> farBetter = probes -> lowerBound(from.evidence().trimmed(), probes, GAIN_80) >= LARGE;
        return farBetter.test(taken.halfHour())
                || (farBetter.test(taken.trimmed()) && farBetter.test(taken.window()))
                || newlyLarge(from.evidence(), taken);
    }

    /** Whether a working target has so many errors that nearly all of its users would leave for the other one. */
    static boolean farWorse(Verdict target, Verdict other) {
        return target.state().usable() && other.state().usable() && large(target, other) && !faultOver(target);
    }

    /** Whether a fifth of the requests have failed for minutes, in several networks. */
    static boolean lastingErrorsBegin(Verdict target) {
        return target.state() != Verdict.State.UNKNOWN
                && intermittentForMinutes(target)
                && !inOneNetwork(target.evidence());
    }

    /**
     * Whether such errors have certainly ended, have become fewer, or are left in one network only.
     *
     * @param age the time since they began; {@link Evidence#halfHour} counts only when it has no earlier probes
     */
    static boolean lastingErrorsEnded(Verdict target, Duration age) {
        Evidence evidence = target.evidence();
        ProbeCounts window = evidence.window();
        ProbeCounts halfHour = evidence.halfHour();
        boolean fewer = window.tailBelow(LARGE) < FEWER_ALPHA
                || (age.compareTo(HALF_HOUR) >= 0 && window.ratio() < LARGE && halfHour.tailBelow(LARGE) < FEWER_ALPHA);
        // After a restart, the first few failures may all be in one network by chance.
        boolean local = inOneNetwork(evidence) && halfHour.failed() >= LOOKS_MIN;
        // A run of passed probes is tested in every round, so half of the ratio must make it unlikely.
        boolean over = certainlyOver(evidence, Math.max(LARGE, window.ratio() * HALF));
        return target.state().usable() && (fewer || local || over);
    }

    /** Whether a target had few errors in the whole window, or at most half as many as one with many errors. */
    static boolean hasFarFewerErrors(Verdict target, Verdict failing) {
        return target.evidence().window().ratio() < FEW || failsAtMostHalfAsOften(target, failing);
    }

    /** Compares the whole window. Also true if neither has failed a probe. */
    static boolean failsAtMostHalfAsOften(Verdict target, Verdict other) {
        return halfAsOften(other.evidence().window(), target.evidence().window());
    }

    /**
     * Whether a DEGRADED target may be far worse than a healthy one. By chance, a window may show only half of its errors. After a restart,
     * too few probes are known to rule that out.
     */
    public static boolean mayBeFarWorse(Verdict target, Verdict other) {
        Evidence own = target.evidence();
        ProbeCounts window = own.window();
        boolean inWindow = window.ratio() - other.evidence().window().ratio() >= LARGE * HALF
                && !inOneNetwork(own)
                && !certainlyOver(own, Math.max(LARGE, window.ratio()));
        return target.state() == Verdict.State.DEGRADED
                && !target.slowOnly()
                && other.state() == Verdict.State.HEALTHY
                && (window.probes() < LOOKS_MIN || inWindow);
    }

    private static boolean inOneNetwork(Evidence evidence) {
        return evidence.failingNetworks().size() == 1
                && evidence.failingNetworks().values().stream()
                        .allMatch(network -> network.failed()
                                > ONE_NETWORK_PART * evidence.window().failed());
    }

    private static boolean certainlyOver(Evidence evidence, double ratio) {
        return new ProbeCounts(evidence.passedInARow(), 0).tailBelow(ratio) < CERTAINLY_OVER;
    }

    private static boolean newlyLarge(Evidence left, Evidence taken) {
        return lowerBound(left.freshTrimmed(), taken.window(), GAIN_95) >= LARGE;
    }

    /** Whether the newest probes make a gain likely. Enough to join a region where the gain is proven. */
    static boolean likelyGain(Verdict from, Verdict to) {
        ProbeCounts left = from.evidence().fresh();
        ProbeCounts taken = newestAtDestination(to);
        return halfAsOften(left, taken)
                && lowerBound(left, taken, GAIN_95) >= GAIN_MIN
                && !justEnded(from.evidence())
                && !mayShareFault(from, to);
    }

    /** Whether the other target fails at most half as often. */
    private static boolean halfAsOften(ProbeCounts left, ProbeCounts taken) {
        return taken.ratio() <= left.ratio() * HALF;
    }

    private static double lowerBound(ProbeCounts left, ProbeCounts taken, double z) {
        if (left.probes() < LOOKS_MIN || taken.probes() < LOOKS_MIN) {
            return 0;
        }
        double p = left.ratio();
        double q = taken.ratio();
        return p - q - z * randomError(left, p, taken, q);
    }

    /** The standard error of the difference between two failure ratios. */
    private static double randomError(ProbeCounts left, double p, ProbeCounts taken, double q) {
        return Math.sqrt(p * (1 - p) / left.probes() + q * (1 - q) / taken.probes());
    }
}
