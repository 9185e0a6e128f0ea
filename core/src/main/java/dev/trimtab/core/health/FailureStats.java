package dev.trimtab.core.health;

import dev.trimtab.core.name.Network;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.ProbeKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Probe counts of one target in one region. Filled and read within one evaluation.
 *
 * <p>Most real outages are partial, and a count of failures in a row misses them. So the failure ratio of all networks
 * is compared with five times the baseline, at least 1 %, by the exact binomial tail. This can make a target DEGRADED,
 * never UNHEALTHY. A sequential test would need an expected ratio that is not known, and its state is hard to explain.
 */
final class FailureStats {
    private static final int SECONDS_A_MINUTE = 60;

    /** The fault counts as over when the newest window is this improbable under the half hour's failure ratio. */
    private static final double OVER_PROBABILITY = 0.01;

    /** The same for a change at any minute of the half hour: smaller, because every minute is tried. */
    private static final double ENDED_PROBABILITY = 0.00001;

    /** Probability of counting short runs of failures although there is no brownout. Large, because few probes follow an outage. */
    private static final double BROWNOUT_ALPHA = 0.05;

    /** Standard errors. */
    private static final double CERTAIN = 3;

    private static final Comparator<ProbeCounts> WORST_FIRST = (one, other) -> one.failed() == other.failed()
            ? Integer.compare(one.probes(), other.probes())
            : Integer.compare(other.failed(), one.failed());

    /** The probes of one network that ran after the last outage. All its agents are counted together. */
    private static final class NetworkCounts {
        private final Network network;
        private ProbeCounts window = ProbeCounts.NONE;
        private ProbeCounts halfHour = ProbeCounts.NONE;
        private ProbeCounts fresh = ProbeCounts.NONE;
        /** The same with the runs of failures that were no outage of the target. */
        private ProbeCounts freshWithRuns = ProbeCounts.NONE;
        /** The newest probes of checks that have been down for minutes, while the target was not. */
        private ProbeCounts stayingDown = ProbeCounts.NONE;

        private final List<ProbeHistory> histories = new ArrayList<>(1);
        private double factors;
        private int factorCount;
        private double millis;
        private double medianMillis;
        private int millisCount;

        private NetworkCounts(Network network) {
            this.network = network;
        }

        private void add(LatencyStats latency) {
            if (latency.known()) {
                factors += latency.factor();
                factorCount++;
            }
            if (latency.fastest() > 0) {
                millis += latency.fastest() / 1000.0;
                medianMillis += latency.recent() / 1000.0;
                millisCount++;
            }
        }
    }

    /** Adds up counts without an object for each step. */
    private static final class Sum {
        private int probes;
        private int failed;

        private void add(ProbeCounts more) {
            probes += more.probes();
            failed += more.failed();
        }

        private ProbeCounts counts() {
            return ProbeCounts.shared(probes, failed);
        }
    }

    private final DetectSpec detect;
    private final Instant now;
    private final int memory;
    private final int presentProbes;
    private final long minute;
    private final int windowMinutes;
    private final int minutesSinceOutage;
    private final List<NetworkCounts> networks;
    private final Map<ProbeKind, Sum> byKind = new EnumMap<>(ProbeKind.class);
    private final Sum last = new Sum();
    private final Sum present = new Sum();
    private final Sum window = new Sum();
    private final Sum halfHour = new Sum();
    private int reportingChecks;
    /** The fewest of any check. */
    private int passedInARow = Integer.MAX_VALUE;

    /**
     * @param outageMinute the newest minute in which the target was down. Probes up to then prove that outage, and no
     *     brownout after it
     */
    FailureStats(List<CheckView> checks, DetectSpec detect, long outageMinute, Instant now) {
        this.detect = detect;
        this.now = now;
        this.minute = CheckState.minute(now);
        this.memory = CheckState.memory(detect);
        this.presentProbes = CheckState.present(detect);
        this.windowMinutes = Math.clamp(
                (detect.window().toSeconds() + SECONDS_A_MINUTE - 1) / SECONDS_A_MINUTE, 1, ProbeHistory.MINUTES);
        this.minutesSinceOutage = Math.clamp(minute - outageMinute, 0, ProbeHistory.MINUTES);
        this.networks = new ArrayList<>(checks.size());
        int highest = 0;
        for (CheckView check : checks) {
            highest = Math.max(highest, check.network());
        }
        @Nullable NetworkCounts[] byNumber = new NetworkCounts[highest + 1];
        for (CheckView check : checks) {
            add(check, byNumber);
        }
    }

    private void add(CheckView check, @Nullable NetworkCounts[] byNumber) {
        CheckState checkState = check.checkState();
        ProbeHistory history = checkState.history();
        ProbeCounts inWindow = history.newest(windowMinutes, minute);
        if (inWindow.probes() > 0) {
            byKind.computeIfAbsent(check.kind(), any -> new Sum()).add(inWindow);
        }
        if (!check.kind().userPath()) {
            return;
        }
        window.add(inWindow);
        halfHour.add(history.newest(ProbeHistory.MINUTES, minute));
        NetworkCounts network = byNumber[check.network()];
        if (network == null) {
            network = new NetworkCounts(check.vantage().network());
            byNumber[check.network()] = network;
            networks.add(network);
        }
        network.window = network.window.plus(history.newest(Math.min(windowMinutes, minutesSinceOutage), minute));
        ProbeCounts afterOutage = history.newest(minutesSinceOutage, minute);
        network.halfHour = network.halfHour.plus(afterOutage);
        network.histories.add(history);
        if (!checkState.stale(detect, now)) {
            ProbeCounts newest = checkState.newest(2);
            last.add(newest);
            if (newest.probes() > 0) {
                reportingChecks++;
                passedInARow = Math.min(passedInARow, checkState.passedInARow());
            }
            present.add(checkState.newest(presentProbes));
            ProbeCounts sinceOutage = checkState.newestSinceOutage(memory, detect.fall());
            network.fresh = network.fresh.plus(sinceOutage);
            ProbeCounts withRuns = checkState.newest(Math.min(memory, afterOutage.probes()));
            if (sinceOutage.probes() > 0) {
                network.freshWithRuns = network.freshWithRuns.plus(withRuns);
            } else if (withRuns.failed() >= presentProbes) {
                network.stayingDown = network.stayingDown.plus(withRuns);
            }
            if (newest.probes() > 0 && checkState.latency().samples() > 0) {
                network.add(checkState.latency());
            }
        }
    }

    ProbeCounts kind(ProbeKind kind) {
        Sum sum = byKind.get(kind);
        return sum == null ? ProbeCounts.NONE : sum.counts();
    }

    /**
     * The probes, of the window or the half hour, that failed more often than the clean limit explains. {@code NONE} when
     * there are none, or when the newest window shows that the fault is over. The {@code trim} worst networks are left out,
     * one less than the quorum needs, so that a minority cannot decide.
     */
    ProbeCounts significantFailures(double limit, int trim) {
        if (halfHour.failed == 0) {
            return ProbeCounts.NONE;
        }
        ProbeCounts newest = trimmed(trim, worstFirst(network -> network.window));
        if (windowExceeds(limit, newest)) {
            return newest;
        }
        ProbeCounts all = trimmed(trim, worstFirst(network -> network.halfHour));
        if (!halfHourExceeds(limit, all) || over(newest.ratio() > limit ? newest : extended(newest, trim), all)) {
            return ProbeCounts.NONE;
        }
        ProbeCounts later = trimmed(trim, worstFirst(newest(minutesSinceFault())));
        return halfHourExceeds(limit, later) ? later : ProbeCounts.NONE;
    }

    /**
     * The window and the minutes without failures before it. The window alone would prove less and less that a fault is over,
     * because the ratio of the half hour falls.
     */
    private ProbeCounts extended(ProbeCounts inWindow, int trim) {
        ProbeCounts longest = inWindow;
        for (int minutes = windowMinutes + 1; minutes < minutesSinceOutage; minutes++) {
            ProbeCounts longer = trimmed(trim, worstFirst(newest(minutes)));
            if (longer.failed() > inWindow.failed()) {
                break;
            }
            longest = longer;
        }
        return longest;
    }

    private Function<NetworkCounts, ProbeCounts> newest(int minutes) {
        return network -> {
            Sum sum = new Sum();
            for (ProbeHistory history : network.histories) {
                sum.add(history.newest(minutes, minute));
            }
            return sum.counts();
        };
    }

    /**
     * The minutes since a fault ended: the newest probes are improbable under the failure ratio before them. So a fault that is
     * over stays over, however few of its probes the half hour still contains. Without such a change, all minutes.
     */
    private int minutesSinceFault() {
        ProbeCounts all = sum(minutesSinceOutage);
        int since = minutesSinceOutage;
        double least = ENDED_PROBABILITY;
        for (int minutes = Math.min(windowMinutes, minutesSinceOutage); minutes < minutesSinceOutage; minutes++) {
            ProbeCounts after = sum(minutes);
            ProbeCounts before = new ProbeCounts(all.probes() - after.probes(), all.failed() - after.failed());
            double probability = after.probes() == 0 ? 1 : after.tailBelow(certain(before));
            if (probability < least) {
                least = probability;
                since = minutes;
            }
        }
        return since;
    }

    /** A failure ratio that is certainly not above the true one; few probes can show a high one by chance. */
    private static double certain(ProbeCounts probes) {
        double ratio = probes.probes() == 0 ? 0 : probes.ratio();
        return Math.max(0, ratio - CERTAIN * Math.sqrt(ratio * (1 - ratio) / Math.max(1, probes.probes())));
    }

    private ProbeCounts sum(int minutes) {
        Function<NetworkCounts, ProbeCounts> counts = newest(minutes);
        Sum sum = new Sum();
        for (NetworkCounts network : networks) {
            sum.add(counts.apply(network));
        }
        return sum.counts();
    }

    private static boolean windowExceeds(double limit, ProbeCounts newest) {
        return newest.exceeds(limit, CheckHealth.ALPHA);
    }

    private static boolean halfHourExceeds(double limit, ProbeCounts all) {
        return all.exceeds(limit, CheckHealth.ALPHA);
    }

    private static boolean over(ProbeCounts newest, ProbeCounts all) {
        return newest.tailBelow(all.ratio()) < OVER_PROBABILITY;
    }

    Evidence evidence(double baseline, int trim) {
        ProbeCounts lasting = capped(trim, worstFirst(network -> network.halfHour));
        if (lasting.ratio() >= Evidence.CLEAN_FLOOR) {
            lasting = capped(trim, worstFirst(newest(minutesSinceFault())));
        }
        // During a brownout, short runs of failures are part of it. Without them it would seem to be over.
        boolean brownout = lasting.exceeds(Evidence.CLEAN_FLOOR, BROWNOUT_ALPHA);
        boolean downForQuorum = brownout
                && networks.stream()
                                .filter(network -> network.stayingDown.probes() > 0)
                                .count()
                        > trim;
        List<ProbeCounts> fresh = worstFirst(network -> (brownout ? network.freshWithRuns : network.fresh)
                .plus(downForQuorum ? network.stayingDown : ProbeCounts.NONE));
        return new Evidence(
                last.counts(),
                present.counts(),
                window.counts(),
                trimmed(0, fresh),
                halfHour.counts(),
                lasting,
                baseline,
                median(network -> network.factors / network.factorCount),
                (int) Math.round(median(network -> network.millis / network.millisCount)),
                (int) Math.round(median(network -> network.medianMillis / network.millisCount)),
                window.failed == 0 ? Collections.emptySortedMap() : failingNetworks(),
                capped(trim, fresh),
                reportingChecks * passedInARow,
                Optional.empty());
    }

    /** The probes of the window, with outages. The {@code trim} worst networks count as no worse than the next. */
    ProbeCounts cappedWindow(int trim) {
        return capped(trim, worstFirst(newest(windowMinutes)));
    }

    private SortedMap<Network, ProbeCounts> failingNetworks() {
        TreeMap<Network, ProbeCounts> failing = new TreeMap<>();
        networks.forEach(counts -> {
            if (windowExceeds(Evidence.CLEAN_FLOOR, counts.window) && !over(counts.fresh, counts.window)) {
                failing.put(counts.network, counts.window);
            }
        });
        return Collections.unmodifiableSortedMap(failing);
    }

    private List<ProbeCounts> worstFirst(Function<NetworkCounts, ProbeCounts> counts) {
        List<ProbeCounts> all = new ArrayList<>(networks.size());
        networks.forEach(network -> all.add(counts.apply(network)));
        all.sort(WORST_FIRST);
        return all;
    }

    private static ProbeCounts trimmed(int trim, List<ProbeCounts> worstFirst) {
        Sum sum = new Sum();
        for (int i = trim; i < worstFirst.size(); i++) {
            sum.add(worstFirst.get(i));
        }
        return sum.counts();
    }

    /**
     * Sums all networks, but counts the {@code trim} worst ones as no worse than the next. Leaving them out would
     * underestimate a real fault, because by chance some network is always the worst. In a replay without them, a
     * region with 6 % of failures waited 20 minutes longer.
     */
    private static ProbeCounts capped(int trim, List<ProbeCounts> worstFirst) {
        double most = trim < worstFirst.size() ? worstFirst.get(trim).ratio() : 0;
        Sum sum = new Sum();
        for (int i = 0; i < worstFirst.size(); i++) {
            ProbeCounts network = worstFirst.get(i);
            sum.add(i < trim ? atMost(most, network) : network);
        }
        return sum.counts();
    }

    private static ProbeCounts atMost(double ratio, ProbeCounts network) {
        return network.ratio() > ratio
                ? new ProbeCounts(network.probes(), (int) Math.floor(ratio * network.probes()))
                : network;
    }

    /**
     * The median over the networks with a value; 0 without any. The lower one of two middle values, because slowness in
     * half of the networks is no majority.
     */
    private double median(ToDoubleFunction<NetworkCounts> average) {
        double[] values = new double[networks.size()];
        int count = 0;
        for (NetworkCounts network : networks) {
            double value = average.applyAsDouble(network);
            if (!Double.isNaN(value)) {
                values[count++] = value;
            }
        }
        Arrays.sort(values, 0, count);
        return count == 0 ? 0 : values[(count - 1) / 2];
    }
}
