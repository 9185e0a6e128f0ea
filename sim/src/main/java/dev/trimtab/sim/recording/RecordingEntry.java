package dev.trimtab.sim.recording;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Report;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;

/** One record of a recording. */
public sealed interface RecordingEntry {
    /**
     * The first record of a file and of each part after a reconnection.
     *
     * @param names the recorded names
     * @param regions configured region of each vantage
     */
    record Header(
            String product,
            String configDigest,
            Instant start,
            SortedSet<SteeredName> names,
            SortedMap<VantageId, RegionId> regions)
            implements RecordingEntry {}

    /** @param at when the controller accepted the report */
    record Accepted(Instant at, Report report) implements RecordingEntry {}

    /**
     * The published shares and the ignored vantages from this time on.
     *
     * @param published by name and region, for names whose shares changed
     * @param muted reason by vantage
     * @param interventions number of active interventions of operators
     */
    record State(
            Instant at,
            Map<SteeredName, SortedMap<RegionId, Shares>> published,
            SortedMap<String, String> muted,
            int interventions)
            implements RecordingEntry {}

    /**
     * Reports that are missing in the recording.
     *
     * @param lost their number; −1 if unknown
     */
    record Gap(long lost, Instant from, Instant to, String why) implements RecordingEntry {}

    /** The last record. */
    record End(Instant at, String why) implements RecordingEntry {}

    /** Summary of a file that was read. */
    record Read(long reports, boolean cut) {}
}
