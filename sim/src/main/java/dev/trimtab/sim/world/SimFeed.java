package dev.trimtab.sim.world;

import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.port.ObservationFeed;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The newest report of each agent, as every controller receives it. Older and repeated reports are dropped and
 * counted.
 */
public final class SimFeed implements ObservationFeed {
    private final TreeMap<VantageId, ReceivedReport> newest = new TreeMap<>();
    private int dropped;

    /** Adds a report and returns whether it is newer than the previous one. */
    public boolean receive(Report report, Instant now) {
        ReceivedReport before = newest.get(report.vantage());
        if (before != null && !report.newerThan(before.report())) {
            dropped++;
            return false;
        }
        newest.put(report.vantage(), new ReceivedReport(report, now));
        return true;
    }

    /** Reports dropped as outdated since the start. */
    public int dropped() {
        return dropped;
    }

    @Override
    public SortedMap<VantageId, ReceivedReport> newest() {
        return new TreeMap<>(newest);
    }
}
