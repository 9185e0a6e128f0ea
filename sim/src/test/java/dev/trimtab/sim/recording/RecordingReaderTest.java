package dev.trimtab.sim.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.observe.Report;
import dev.trimtab.sim.recording.RecordingReader.RecordingEntry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class RecordingReaderTest {
    private static final String HEADER = "{\"t\":\"header\",\"format\":\"trimtab-recording\",\"version\":1,"
            + "\"product\":\"test\",\"configDigest\":\"d\",\"start\":\"2026-11-24T10:00:00Z\",\"names\":[],"
            + "\"vantages\":[]}";

    private static final String REPORT = """
            {"t":"report","at":"2026-11-24T10:00:00Z","vantage":"ams","list":%d,"body":"02ff"}""";

    @Test
    void a_complete_recording_is_read() throws Exception {
        List<RecordingEntry> records = new ArrayList<>();
        RecordingEntry.Read read = read(tape().bytes(), records);

        assertThat(read.cut()).isFalse();
        assertThat(read.reports()).isEqualTo(60);
        assertThat(records).hasSize(1 + 1 + 60 + 1 + 1);
        assertThat(records.get(0))
                .isInstanceOfSatisfying(
                        RecordingLine.Header.class,
                        head -> assertThat(head.names()).containsExactly(Tape.WWW));
        assertThat(records.get(2)).isInstanceOfSatisfying(RecordingEntry.Accepted.class, accepted -> {
            assertThat(accepted.at()).isEqualTo(Tape.START);
            assertThat(accepted.report().control()).isEqualTo(Report.Control.SEEN);
            assertThat(accepted.report().observations()).hasSize(2);
        });
        assertThat(records)
                .filteredOn(RecordingLine.Gap.class::isInstance)
                .containsExactly(
                        new RecordingLine.Gap(Optional.of(7L), Tape.at(20), Tape.at(22), "the reader was too slow"));
    }

    @Test
    void a_truncated_recording_is_read_up_to_its_end() throws Exception {
        byte[] whole = tape().bytes();
        List<RecordingEntry> all = new ArrayList<>();
        read(whole, all);
        int cuts = 0;
        int step = 7;
        for (int length = whole.length - 1; length > 400; length -= step) {
            List<RecordingEntry> some = new ArrayList<>();
            RecordingEntry.Read read = read(Arrays.copyOf(whole, length), some);
            assertThat(all.subList(0, some.size())).isEqualTo(some);
            cuts += read.cut() ? 1 : 0;
        }
        assertThat(cuts).isGreaterThan((whole.length - 400) / step * 9 / 10);
    }

    @Test
    @Tag("slow")
    void a_changed_byte_is_detected_or_has_no_effect() throws Exception {
        byte[] whole = tape().bytes();
        List<RecordingEntry> all = new ArrayList<>();
        read(whole, all);
        SplittableRandom random = new SplittableRandom(3);
        int damaged = 0;
        int tried = 2_000;
        for (int i = 0; i < tried; i++) {
            byte[] wrong = whole.clone();
            wrong[random.nextInt(wrong.length)] ^= (byte) (1 << random.nextInt(8));
            List<RecordingEntry> some = new ArrayList<>();
            try {
                RecordingEntry.Read read = read(wrong, some);
                assertThat(all.subList(0, some.size())).isEqualTo(some);
                assertThat(read.cut() || some.size() == all.size()).isTrue();
            } catch (DamagedException found) {
                assertThat(found.getMessage()).startsWith("byte ");
                damaged++;
            }
        }
        assertThat(damaged).isGreaterThan(tried * 8 / 10);
    }

    @Test
    void a_recompressed_recording_is_the_same() throws Exception {
        byte[] whole = tape().bytes();
        ByteArrayOutputStream one = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(one)) {
            gzip.write(new GZIPInputStream(new ByteArrayInputStream(whole)).readAllBytes());
        }
        List<RecordingEntry> first = new ArrayList<>();
        List<RecordingEntry> second = new ArrayList<>();
        read(whole, first);
        read(one.toByteArray(), second);

        assertThat(second).isEqualTo(first);
    }

    @Test
    void damage_is_reported_with_its_position() {
        assertDamage("byte 0: not a gzip file", "hello, world\n".getBytes(StandardCharsets.US_ASCII));
        assertDamage("byte 0: is empty", new byte[0]);
        assertDamage("a recording must begin with a header", packed("{\"t\":\"end\"}"));
        assertDamage("line 1: not JSON", packed("{"));
        assertDamage("recording version 2, but this version of trimtab reads 1", packed(HEADER.replace(":1,", ":2,")));
        assertDamage(
                "line 2: a report on list 4, which the recording does not define", packed(HEADER, REPORT.formatted(4)));
        assertDamage("line 2: \"at\" is missing or not a text", packed(HEADER, "{\"t\":\"end\",\"why\":\"time\"}"));
        assertDamage(
                "line 3: malformed report",
                packed(HEADER, "{\"t\":\"checks\",\"list\":0,\"checks\":[]}", REPORT.formatted(0)));
        assertDamage(
                "line 2: shares add up to 9999 bp",
                packed(
                        HEADER,
                        "{\"t\":\"state\",\"at\":\"2026-11-24T10:00:00Z\",\"names\":{\"a.b.\":{\"default\":{\"x\":9999}}}}"));
    }

    @Test
    void a_record_of_an_unknown_kind_is_ignored() throws Exception {
        List<RecordingEntry> records = new ArrayList<>();
        read(packed(HEADER, "{\"t\":\"weather\",\"sun\":true}"), records);

        assertThat(records).hasSize(1);
    }

    @Test
    void each_type_of_line_is_written_as_it_was_read() throws Exception {
        for (String line : everyType()) {
            assertThat(RecordingJson.read(RecordingJson.parse(line)).map(RecordingLine::json))
                    .contains(line);
            String later = line.replaceFirst("}$", ",\"later\":[{}]}");
            assertThat(RecordingJson.read(RecordingJson.parse(later)).map(RecordingLine::json))
                    .contains(line);
        }
    }

    @Test
    void a_wrong_key_or_value_is_reported_without_the_names_of_classes() throws Exception {
        List<String> lines = everyType();
        Pattern keyOrValue = Pattern.compile("(?<=.)(?=(\"[^\",]*\"|(?<=:)\\d+|\\[[^\\[\\]]*]|\\{[^{}]*}))");
        for (String line : lines) {
            for (MatchResult part : keyOrValue.matcher(line).results().toList()) {
                for (String wrong : List.of("null", "-1", "1e40", "true", "\"\"", "\"?\"", "[]", "[null]", "{}")) {
                    String damaged = line.substring(0, part.start(1)) + wrong + line.substring(part.end(1));
                    try {
                        List<RecordingEntry> records = new ArrayList<>();
                        read(packed(lines.get(0), lines.get(1), damaged), records);
                        assertThat(records.toString()).as(damaged).doesNotContain("null");
                    } catch (DamagedException found) {
                        assertThat(found.getMessage())
                                .as(damaged)
                                .contains("line 3: ")
                                .doesNotContain("java.", "dev.trimtab", "Exception", "\"\" is missing");
                    }
                }
            }
        }
    }

    private static List<String> everyType() throws IOException {
        byte[] tape = new Tape()
                .published(0, 5_000, 5_000)
                .probes(0, 1, (vantage, cdn, second) -> false)
                .line("""
                {"t":"state","at":"%1$s","configDigest":"d","muted":{"fra":{"why":"of-a-later-version",\
                "since":"%1$s","reason":"r"}},"interventions":1,"names":{}}
                {"t":"gap","lost":7,"from":"%1$s","to":"%1$s","why":"slow"}
                {"t":"gap","from":"%1$s","to":"%1$s","why":"lost"}
                {"t":"alive","at":"%1$s"}
                {"t":"end","at":"%1$s","why":"time"}""".formatted(Tape.START))
                .bytes();
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(tape))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    private static void assertDamage(String message, byte[] bytes) {
        assertThatThrownBy(() -> read(bytes, new ArrayList<>()))
                .isInstanceOf(DamagedException.class)
                .hasMessageContaining(message);
    }

    private static Tape tape() {
        return new Tape()
                .published(0, 5_000, 5_000)
                .probes(0, 20, (vantage, cdn, second) -> cdn.equals("west") && second > 10)
                .line("{\"t\":\"gap\",\"lost\":7,\"from\":\"" + Tape.at(20) + "\",\"to\":\"" + Tape.at(22)
                        + "\",\"why\":\"the reader was too slow\"}")
                .line("{\"t\":\"end\",\"at\":\"" + Tape.at(23) + "\",\"why\":\"time\"}");
    }

    private static byte[] packed(String... lines) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(all)) {
            gzip.write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException impossible) {
            throw new AssertionError(impossible);
        }
        return all.toByteArray();
    }

    private static RecordingEntry.Read read(byte[] bytes, List<RecordingEntry> into)
            throws IOException, DamagedException {
        return RecordingReader.read(new ByteArrayInputStream(bytes), into::add);
    }
}
