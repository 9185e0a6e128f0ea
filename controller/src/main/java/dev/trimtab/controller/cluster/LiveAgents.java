package dev.trimtab.controller.cluster;

import dev.trimtab.core.name.VantageId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Determines which agents are live, by the age of their reports. An agent without recent reports counts as failed at
 * once, because the only effect is that others probe a little more. A returning agent counts as live only after some
 * time, because the others must keep probing until its probes have results. Uses no clock of its own. Not thread-safe.
 */
final class LiveAgents {
    /** Reports arrive every second, so two are missing. With a shorter time, a late report would look like a dead agent. */
    static final Duration SILENT_MAX = Duration.ofMillis(1_900);

    /** In a large installation, a new division takes seconds, during which more agents would look silent. */
    static final Duration SILENT_MAX_IF_LARGE = Duration.ofSeconds(30);

    /** A vantage that does not report within this time after the start or after it was configured is not live. */
    static final Duration FIRST_REPORT_WITHIN = Duration.ofSeconds(5);

    private final Map<VantageId, Activity> activities = new TreeMap<>();
    private Duration settling = Duration.ZERO;
    private Duration silentMax = SILENT_MAX;

    private static final class Activity {
        Instant lastReport;
        boolean live = true;
        Instant since = Instant.MAX;
        /** Whether it has got more time since its last report. */
        boolean awaited;

        private Instant newestSeen = Instant.MIN;

        Activity(Instant lastReport) {
            this.lastReport = lastReport;
        }

        void await(Instant now) {
            if (live) {
                lastReport = now.plus(FIRST_REPORT_WITHIN).minus(SILENT_MAX);
                awaited = true;
            }
        }

        /** Limits arrival times to now, because the clock may have been set back since. */
        void update(Instant newest, Instant now) {
            if (!newest.equals(newestSeen)) {
                newestSeen = newest;
                awaited = false;
                Instant came = newest.isAfter(now) ? now : newest;
                lastReport = came.isAfter(lastReport) ? came : lastReport;
            }
            if (lastReport.isAfter(now.plus(FIRST_REPORT_WITHIN))) {
                lastReport = now;
            }
        }
    }

    /**
     * Takes over the vantages of a configuration. New ones get time for their first report.
     *
     * @param settlingTime how long a returning vantage must report before it counts as live
     */
    void take(Collection<VantageId> configured, Duration settlingTime, Instant now) {
        settling = settlingTime;
        activities.keySet().retainAll(configured);
        Instant grace = now.plus(FIRST_REPORT_WITHIN).minus(SILENT_MAX);
        configured.forEach(vantage -> activities.computeIfAbsent(vantage, fresh -> new Activity(grace)));
    }

    /** Sets whether the installation is large. */
    void large(boolean large) {
        silentMax = large ? SILENT_MAX_IF_LARGE : SILENT_MAX;
    }

    /**
     * Gives the live agents as much time for their next report as after a start. Call it when this controller may be the one
     * that does not hear: otherwise every agent would get the names of its whole team at once.
     */
    void awaitReports(Instant now) {
        activities.values().forEach(activity -> activity.await(now));
    }

    /** The same, but once between two reports of an agent: a controller that stalls every few seconds must still replace it. */
    void awaitReportsOnce(Instant now) {
        activities.values().stream().filter(activity -> !activity.awaited).forEach(activity -> activity.await(now));
    }

    /** Whether no agent at all has reported lately. */
    static boolean allSilent(Instant now, Map<VantageId, Instant> newest) {
        return newest.values().stream().allMatch(at -> Duration.between(at, now).compareTo(SILENT_MAX) > 0);
    }

    /**
     * The live agents.
     *
     * @param newest the arrival time of each agent's newest report
     */
    Set<VantageId> at(Instant now, Map<VantageId, Instant> newest) {
        TreeSet<VantageId> live = new TreeSet<>();
        activities.forEach((vantage, activity) -> {
            activity.update(newest.getOrDefault(vantage, Instant.MIN), now);
            boolean silent = Duration.between(activity.lastReport, now).compareTo(silentMax) > 0;
            if (silent) {
                activity.live = false;
                activity.since = Instant.MAX;
            } else if (!activity.live) {
                activity.since = activity.since.equals(Instant.MAX) ? now : activity.since;
                activity.live = !now.isBefore(activity.since.plus(settling));
            }
            if (activity.live) {
                live.add(vantage);
            }
        });
        return live;
    }
}
