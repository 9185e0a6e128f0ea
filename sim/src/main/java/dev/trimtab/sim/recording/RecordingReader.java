package dev.trimtab.sim.recording;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Report;
import dev.trimtab.link.message.Decoding;
import dev.trimtab.link.message.ReportCodec;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads a recording, and keeps at most one line in memory. {@link RecordingLine} describes the format. */
public final class RecordingReader {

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
    public static RecordingLine.Header head(InputStream in) throws IOException, DamagedException {
        List<RecordingEntry> found = new ArrayList<>();
        RecordingReader reader = new RecordingReader(found::add);
        try (GzipLines lines = new GzipLines(in)) {
            Optional<String> first = lines.next();
            reader.line = 1;
            reader.record(first.orElse("{}"), lines.place() + ", line 1");
        }
        return (RecordingLine.Header) found.get(0);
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
            JsonNode node = RecordingJson.parse(text);
            String type = node.path("t").asText();
            if (line == 1 && !type.equals("header")) {
                throw new IllegalArgumentException(
                        "a recording must begin with a header, but this file begins with \"" + type + "\"");
            }
            if (type.equals("header")) {
                requireVersion(node);
            }
            RecordingJson.read(node).ifPresent(this::accept);
        } catch (JsonProcessingException notJson) {
            throw new DamagedException(place, "not JSON: " + notJson.getOriginalMessage());
        } catch (IllegalArgumentException wrong) {
            throw new DamagedException(place, String.valueOf(wrong.getMessage()));
        }
    }

    /** Comes before the mapping, because another version may have other fields. */
    private static void requireVersion(JsonNode node) {
        if (!node.path("format").asText().equals(RecordingLine.FORMAT)) {
            throw new IllegalArgumentException("not a recording of Trimtab: format \""
                    + node.path("format").asText() + "\"");
        }
        if (node.path("version").asInt() != RecordingLine.VERSION) {
            throw new IllegalArgumentException("recording version "
                    + node.path("version").asText() + ", but this version of trimtab reads " + RecordingLine.VERSION);
        }
    }

    private void accept(RecordingLine read) {
        switch (read) {
            case RecordingLine.Header header -> {
                lists.clear();
                sink.accept(header);
            }
            case RecordingLine.Checks list -> lists.put(list.number(), list.checks());
            case RecordingLine.EncodedReport report -> sink.accept(decode(report));
            case RecordingLine.Alive alive -> {
                // It only keeps a connection open.
            }
            case RecordingEntry entry -> sink.accept(entry);
        }
    }

    private RecordingEntry.Accepted decode(RecordingLine.EncodedReport report) {
        List<CheckId> checks = lists.get(report.list());
        if (checks == null) {
            throw new IllegalArgumentException(
                    "a report on list " + report.list() + ", which the recording does not define");
        }
        return switch (ReportCodec.decodeBare(HexFormat.of().parseHex(report.body()), checks)) {
            case Decoding.Refused<Report> wrong -> throw new IllegalArgumentException(wrong.reason());
            case Decoding.Decoded<Report> decoded -> {
                if (!decoded.value().vantage().equals(report.vantage())) {
                    throw new IllegalArgumentException("a report of " + report.vantage() + " contains the name "
                            + decoded.value().vantage());
                }
                reports++;
                yield new RecordingEntry.Accepted(report.at(), decoded.value());
            }
        };
    }

    /** What the reader passes on: the lines that need no other line, and decoded reports. */
    public sealed interface RecordingEntry
            permits RecordingLine.Header,
                    RecordingLine.State,
                    RecordingLine.Gap,
                    RecordingLine.End,
                    RecordingEntry.Accepted {

        /** @param at when the controller accepted the report */
        record Accepted(Instant at, Report report) implements RecordingEntry {}

        /** Summary of a file that was read. */
        record Read(long reports, boolean cut) {}
    }
}
