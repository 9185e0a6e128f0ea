package dev.trimtab.sim.recording;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.link.message.Decoding;
import dev.trimtab.link.message.ReportCodec;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Reads a recording record by record, and keeps at most one line in memory. The comment of {@code RecordingLines} in
 * module {@code controller} describes the format.
 */
public final class RecordingReader {
    public static final String FORMAT = "trimtab-recording";
    public static final int VERSION = 1;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Consumer<RecordingEntry> sink;
    private final Map<Integer, List<CheckId>> lists = new HashMap<>();
    private long reports;
    private long line;

    private RecordingReader(Consumer<RecordingEntry> sink) {
        this.sink = sink;
    }

    /**
     * Passes all records to the sink in order. A truncated file is read up to its end.
     *
     * @throws DamagedException if the file is damaged or not a recording
     */
    public static RecordingEntry.Read read(InputStream in, Consumer<RecordingEntry> sink)
            throws IOException, DamagedException {
        return new RecordingReader(sink).whole(in);
    }

    /** Reads only the header of a recording. */
    public static RecordingEntry.Header head(InputStream in) throws IOException, DamagedException {
        List<RecordingEntry> found = new ArrayList<>();
        RecordingReader reader = new RecordingReader(found::add);
        try (GzipLines lines = new GzipLines(in)) {
            Optional<String> first = lines.next();
            reader.line = 1;
            reader.record(first.orElse("{}"), lines.place() + ", line 1");
        }
        return (RecordingEntry.Header) found.get(0);
    }

    private RecordingEntry.Read whole(InputStream in) throws IOException, DamagedException {
        try (GzipLines lines = new GzipLines(in)) {
            for (Optional<String> next = lines.next(); next.isPresent(); next = lines.next()) {
                line++;
                record(next.get(), lines.place() + ", line " + line);
            }
            if (line == 0) {
                throw new DamagedException("byte 0", lines.cut() ? "ends before its first record" : "is empty");
            }
            return new RecordingEntry.Read(reports, lines.cut());
        }
    }

    private void record(String text, String place) throws DamagedException {
        try {
            JsonNode node = JSON.readTree(text);
            String type = node.path("t").asText();
            if (line == 1 && !type.equals("header")) {
                throw new IllegalArgumentException(
                        "a recording must begin with a header, but this file begins with \"" + type + "\"");
            }
            Optional<RecordingEntry> found = switch (type) {
                case "header" -> Optional.of(header(node));
                case "checks" -> {
                    lists.put(node.path("list").asInt(-1), checks(node.path("checks")));
                    yield Optional.empty();
                }
                case "report" -> Optional.of(received(node));
                case "state" -> Optional.of(state(node));
                case "gap" -> Optional.of(gap(node));
                case "end" -> Optional.of(new RecordingEntry.End(time(node, "at"), word(node, "why")));
                // A record type of a newer minor version, on which reports do not depend.
                default -> Optional.empty();
            };
            found.ifPresent(sink);
        } catch (JsonProcessingException notJson) {
            throw new DamagedException(place, "not JSON: " + notJson.getOriginalMessage());
        } catch (IllegalArgumentException | DateTimeException wrong) {
            throw new DamagedException(place, String.valueOf(wrong.getMessage()));
        }
    }

    private RecordingEntry.Header header(JsonNode node) {
        if (!node.path("format").asText().equals(FORMAT)) {
            throw new IllegalArgumentException("not a recording of Trimtab: format \""
                    + node.path("format").asText() + "\"");
        }
        if (node.path("version").asInt() != VERSION) {
            throw new IllegalArgumentException("recording version "
                    + node.path("version").asText() + ", but this version of trimtab reads " + VERSION);
        }
        // The numbers of check lists start again in each part.
        lists.clear();
        TreeSet<SteeredName> names = new TreeSet<>();
        node.path("names").forEach(name -> names.add(SteeredName.of(name.asText())));
        TreeMap<VantageId, RegionId> regions = new TreeMap<>();
        node.path("vantages")
                .forEach(vantage ->
                        regions.put(new VantageId(word(vantage, "vantage")), new RegionId(word(vantage, "region"))));
        return new RecordingEntry.Header(
                word(node, "product"), word(node, "configDigest"), time(node, "start"), names, regions);
    }

    private static List<CheckId> checks(JsonNode array) {
        List<CheckId> checks = new ArrayList<>();
        array.forEach(check -> checks.add(new CheckId(
                new TargetId(
                        SteeredName.of(check.path(0).asText()),
                        new CdnId(check.path(1).asText())),
                new HostName(check.path(2).asText()),
                new ProbeId(check.path(3).asText()),
                AddressFamily.valueOf(check.path(4).asText()))));
        return List.copyOf(checks);
    }

    private RecordingEntry.Accepted received(JsonNode node) {
        List<CheckId> checks = lists.get(node.path("list").asInt(-1));
        if (checks == null) {
            throw new IllegalArgumentException(
                    "a report on list " + node.path("list") + ", which the recording does not define");
        }
        return switch (ReportCodec.decodeBare(HexFormat.of().parseHex(word(node, "body")), checks)) {
            case Decoding.Refused<Report> wrong -> throw new IllegalArgumentException(wrong.reason());
            case Decoding.Decoded<Report> decoded -> {
                if (!decoded.value().vantage().value().equals(word(node, "vantage"))) {
                    throw new IllegalArgumentException("a report of " + word(node, "vantage") + " contains the name "
                            + decoded.value().vantage());
                }
                reports++;
                yield new RecordingEntry.Accepted(time(node, "at"), decoded.value());
            }
        };
    }

    private static RecordingEntry.State state(JsonNode node) {
        TreeMap<SteeredName, SortedMap<RegionId, Shares>> published = new TreeMap<>();
        node.path("names").properties().forEach(name -> {
            TreeMap<RegionId, Shares> regions = new TreeMap<>();
            name.getValue().properties().forEach(region -> {
                TreeMap<CdnId, Integer> bp = new TreeMap<>();
                region.getValue()
                        .properties()
                        .forEach(cdn ->
                                bp.put(new CdnId(cdn.getKey()), cdn.getValue().asInt()));
                regions.put(new RegionId(region.getKey()), new Shares(bp));
            });
            published.put(SteeredName.of(name.getKey()), regions);
        });
        TreeMap<String, String> muted = new TreeMap<>();
        node.path("muted").properties().forEach(mute -> muted.put(mute.getKey(), word(mute.getValue(), "reason")));
        return new RecordingEntry.State(
                time(node, "at"), published, muted, node.path("interventions").asInt());
    }

    private RecordingEntry.Gap gap(JsonNode node) {
        return new RecordingEntry.Gap(
                node.path("lost").asLong(-1), time(node, "from"), time(node, "to"), word(node, "why"));
    }

    private static Instant time(JsonNode node, String field) {
        return Instant.parse(word(node, field));
    }

    private static String word(JsonNode node, String field) {
        JsonNode value = node.path(field);
        if (!value.isTextual()) {
            throw new IllegalArgumentException("\"" + field + "\" is missing or not a text");
        }
        return value.asText();
    }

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
}
