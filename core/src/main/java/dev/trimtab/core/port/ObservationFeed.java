package dev.trimtab.core.port;

import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.ReceivedReport;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;

/** The newest report of each agent. The adapter has checked signatures, epochs and sequences. */
public interface ObservationFeed {
    SortedMap<VantageId, ReceivedReport> newest();

    /** Agents whose reports are refused now, for example because their clock is wrong by minutes. */
    default SortedMap<VantageId, Refused> refused() {
        return Collections.emptySortedMap();
    }

    /**
     * Refused reports of an agent.
     *
     * @param since when the first of them arrived
     * @param reason why the newest was refused
     */
    record Refused(Instant since, String reason) {}
}
