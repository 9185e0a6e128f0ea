package dev.trimtab.sim.recording;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.trimtab.core.health.AgentMute;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.sim.recording.RecordingReader.RecordingEntry;
import dev.trimtab.sim.render.JsonOutput;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * One JSON line of a recording, for its writers and its reader. Recordings contain no credentials, requests or addresses.
 *
 * <p>This is version 1 of the format. A file is compressed with gzip in any number of members (RFC 1952), so {@code zcat}
 * shows it. Times are RFC 3339 in UTC. The first field, {@code t}, is the type of the line.
 *
 * <p>A reader skips unknown types and fields, and rejects other versions. It reads a file without {@code end} as far as it
 * goes. Any other error, such as a wrong checksum, means that the file is damaged. So a new field must be an {@code Optional}.
 */
@JsonInclude(NON_ABSENT)
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "t")
@JsonSubTypes({
    @JsonSubTypes.Type(name = "header", value = RecordingLine.Header.class),
    @JsonSubTypes.Type(name = "checks", value = RecordingLine.Checks.class),
    @JsonSubTypes.Type(name = "report", value = RecordingLine.EncodedReport.class),
    @JsonSubTypes.Type(name = "state", value = RecordingLine.State.class),
    @JsonSubTypes.Type(name = "gap", value = RecordingLine.Gap.class),
    @JsonSubTypes.Type(name = "end", value = RecordingLine.End.class),
    @JsonSubTypes.Type(name = "alive", value = RecordingLine.Alive.class)
})
public sealed interface RecordingLine {
    String FORMAT = "trimtab-recording";
    int VERSION = 1;

    default String json() {
        return RecordingJson.write(this);
    }

    /** The first line of a file and of each new connection. The numbers of lists then start again. */
    record Header(
            @JsonProperty("format") String format,
            @JsonProperty("version") int version,
            @JsonProperty("product") String product,
            @JsonProperty("configDigest") String configDigest,
            @JsonProperty("start") Instant start,
            @JsonProperty("names") List<SteeredName> names,
            @JsonProperty("vantages") List<VantageSpec> vantages)
            implements RecordingLine, RecordingEntry {}

    /** A numbered list of checks, each as [name, CDN, host, probe, V4 or V6]. It comes before its first report. */
    record Checks(
            @JsonProperty(value = "list", required = true) int number,
            @JsonProperty("checks") List<CheckId> checks) implements RecordingLine {}

    /**
     * A report of an agent.
     *
     * @param at when the controller accepted it, by its clock
     * @param body as agents send it, uncompressed and in hexadecimal digits. Its checks are positions in the list
     */
    record EncodedReport(
            @JsonProperty("at") Instant at,
            @JsonProperty("vantage") VantageId vantage,
            @JsonProperty("network") Optional<Network> network,
            @JsonProperty("region") Optional<RegionId> region,
            @JsonProperty("epoch") long epoch,
            @JsonProperty("sequence") long sequence,
            @JsonProperty(value = "list", required = true) int list,
            @JsonProperty("body") String body)
            implements RecordingLine {}

    /**
     * The state from this time on. It comes at the start and after changes, which are checked four times a second.
     *
     * @param interventions number of active interventions of operators
     * @param published by name and region, for names whose shares changed
     */
    record State(
            @JsonProperty("at") Instant at,
            @JsonProperty("configDigest") String configDigest,
            @JsonProperty("muted") SortedMap<VantageId, Mute> muted,
            @JsonProperty("interventions") int interventions,
            @JsonProperty("names") SortedMap<SteeredName, SortedMap<RegionId, Shares>> published)
            implements RecordingLine, RecordingEntry {}

    /**
     * Why an agent is ignored. A reader needs only the reason.
     *
     * @param why a text, because a later version may have more constants
     */
    record Mute(
            @JsonProperty("why") Optional<String> why,
            @JsonProperty("since") Optional<Instant> since,
            @JsonProperty("reason") String reason) {
        public static Mute of(AgentMute mute) {
            return new Mute(Optional.of(JsonOutput.word(mute.why())), Optional.of(mute.since()), mute.reason());
        }
    }

    /**
     * Reports that are missing in the recording.
     *
     * @param lost their number, if it is known
     */
    record Gap(
            @JsonProperty("lost") Optional<Long> lost,
            @JsonProperty("from") Instant from,
            @JsonProperty("to") Instant to,
            @JsonProperty("why") String why)
            implements RecordingLine, RecordingEntry {}

    /**
     * The last line.
     *
     * @param why time, size, interrupted, or refused when the token is no longer valid
     */
    record End(
            @JsonProperty("at") Instant at,
            @JsonProperty("why") String why) implements RecordingLine, RecordingEntry {}

    /** Only in the stream, after five seconds without data. */
    record Alive(@JsonProperty("at") Instant at) implements RecordingLine {}
}
