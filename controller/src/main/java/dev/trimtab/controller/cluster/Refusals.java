package dev.trimtab.controller.cluster;

import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.port.ObservationFeed;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts all refused reports and reports some of them as events. */
public final class Refusals {
    /** Receives refusals; must not block. */
    public interface Listener {
        /** Called for every refusal. */
        void refused(String vantage, Refusal why);

        /** Called at most once per agent and {@link #REPORT_EVERY}. */
        void reported(String vantage, Refusal why, String reason);
    }

    /** Limits events, so that forged reports cannot flood the log. */
    static final Duration REPORT_EVERY = Duration.ofMinutes(1);

    /** The common label of all unknown agents, whose names would need unlimited memory. */
    static final String UNKNOWN_VANTAGES = "unknown vantages";

    private final InstantSource clock;
    private final Listener listener;
    // Guarded by this object's lock.
    private final Map<String, Instant> reported = new HashMap<>();
    private final Map<String, Newest> newest = new HashMap<>();

    /** @param since time of the first of consecutive refusals */
    private record Newest(Instant since, Instant at, String reason) {
        boolean lasts(Instant now) {
            return !now.isBefore(at) && now.isBefore(at.plus(REPORT_EVERY));
        }
    }

    public Refusals(InstantSource clock, Listener listener) {
        this.clock = clock;
        this.listener = listener;
    }

    /** @param vantage a configured vantage, or {@link #UNKNOWN_VANTAGES} */
    void refuse(String vantage, Refusal why, String reason) {
        listener.refused(vantage, why);
        if (!vantage.equals(UNKNOWN_VANTAGES)) {
            note(vantage, reason);
        }
        if (due(vantage)) {
            listener.reported(vantage, why, reason);
        }
    }

    private synchronized void note(String vantage, String reason) {
        Instant now = clock.instant();
        Newest before = newest.get(vantage);
        Instant since = before != null && before.lasts(now) ? before.since() : now;
        newest.put(vantage, new Newest(since, now, reason));
    }

    /** The configured vantages with refused reports within the last minute. */
    synchronized SortedMap<VantageId, ObservationFeed.Refused> lasting() {
        Instant now = clock.instant();
        newest.values().removeIf(refused -> !refused.lasts(now));
        TreeMap<VantageId, ObservationFeed.Refused> lasting = new TreeMap<>();
        newest.forEach((vantage, refused) ->
                lasting.put(new VantageId(vantage), new ObservationFeed.Refused(refused.since(), refused.reason())));
        return lasting;
    }

    /** Called for a new configuration, so that continuing problems are reported again. */
    synchronized void reset() {
        reported.clear();
    }

    private synchronized boolean due(String vantage) {
        Instant now = clock.instant();
        Instant last = reported.get(vantage);
        // If the clock was set back, report again at once.
        if (last != null && !now.isBefore(last) && now.isBefore(last.plus(REPORT_EVERY))) {
            return false;
        }
        reported.put(vantage, now);
        return true;
    }
}
