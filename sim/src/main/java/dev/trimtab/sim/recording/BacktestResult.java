package dev.trimtab.sim.recording;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of one configuration in a backtest.
 *
 * @param verdicts changes of health of the targets in each region, including the first results
 * @param writes changes that DNS providers accepted
 * @param held decisions stopped by a safety rule or missing knowledge, each counted once
 * @param unhealthyShareMinutes minutes of share on targets that the configuration itself considered unhealthy
 * @param failedProbeMinutes minutes of share multiplied by the ratio of failed probes: an estimate of bad user-minutes
 */
public record BacktestResult(
        @JsonProperty("verdicts") List<ReportedEvent> verdicts,
        @JsonProperty("moves") List<Moved> moves,
        @JsonProperty("dnsWrites") int writes,
        @JsonProperty("held") List<ReportedEvent> held,
        @JsonProperty("alarms") List<ReportedEvent> alarms,
        @JsonProperty("unhealthyShareMinutes") double unhealthyShareMinutes,
        @JsonProperty("failedLookMinutes") double failedProbeMinutes) {
    /** An event and its sentence. */
    public record ReportedEvent(
            @JsonProperty("at") Instant at,
            @JsonProperty("name") Optional<SteeredName> name,
            @JsonProperty("type") String type,
            @JsonProperty("sentence") String sentence) {}

    /** The shares of a region before and after a change. */
    public record Change(
            @JsonIgnore RegionId region,
            @JsonProperty("before") Shares before,
            @JsonProperty("after") Shares after) {}

    /**
     * A change of the published shares and its reason.
     *
     * @param move empty if the recording does not contain it
     */
    public record Moved(
            @JsonProperty("at") Instant at,
            @JsonProperty("name") SteeredName name,
            @JsonProperty("move") Optional<Move> move,
            @JsonProperty("because") String because,
            List<Change> changes,
            @JsonProperty("right") Right right) {
        @JsonProperty("regions")
        SortedMap<RegionId, Change> byRegion() {
            TreeMap<RegionId, Change> regions = new TreeMap<>();
            changes.forEach(change -> regions.put(change.region(), change));
            return regions;
        }
    }

    /** Whether a failover left a failing target. */
    public enum Right {
        RIGHT,
        /** No target that it left was failing, according to the probes of the last half hour and the last moments. */
        FALSE,
        /** There were no probes of the target that it left. */
        UNDECIDABLE,
        /** Not a failover. */
        NOT_ASKED
    }

    public BacktestResult {
        verdicts = List.copyOf(verdicts);
        moves = List.copyOf(moves);
        held = List.copyOf(held);
        alarms = List.copyOf(alarms);
    }

    @JsonProperty("falseMoves")
    public long falseMoves() {
        return count(Right.FALSE);
    }

    @JsonProperty("undecidableMoves")
    public long undecidableMoves() {
        return count(Right.UNDECIDABLE);
    }

    private long count(Right right) {
        return moves.stream().filter(move -> move.right() == right).count();
    }

    @JsonProperty("verdictChanges")
    int verdictChanges() {
        return verdicts.size();
    }
}
