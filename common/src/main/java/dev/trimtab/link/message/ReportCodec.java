package dev.trimtab.link.message;

import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.observe.ReportLines;
import dev.trimtab.core.observe.ResolverView;
import dev.trimtab.core.spec.FailureClass;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Encodes reports: a header, then one column per field, each number as the difference to the previous row, all
 * deflated. Checks are encoded as positions in the assignment. If a report is too large, it is sent without the
 * details, and then with less precise phases.
 */
@SuppressWarnings("EnumOrdinal") // the order of the failure classes is part of the format
public final class ReportCodec {
    /** How much detail a report contains. The order is part of the format: only append. */
    private enum Detail {
        /** Everything. */
        WHOLE,
        /** Everything except the texts. */
        NUMBERS,
        /** Phases rounded to within 7 %, which needs five bits per number. */
        ROUNDED,
        /** Only the total of the phases. */
        TOTAL;

        boolean rounds() {
            return this == ROUNDED || this == TOTAL;
        }
    }

    /** Above this size, details are left out. 5 000 observations fit into it. */
    public static final int BYTES_WANTED = 64 * 1024;
    /** With more lines, the phases do not fit into that size, and trying it would take three times as long as the report. */
    private static final int DETAILED_LINES_MAX = 16_384;

    /** Larger reports are refused without decoding. */
    public static final int BYTES_MAX = 1024 * 1024;
    /** Protects against decompression bombs. */
    static final int INFLATED_BYTES_MAX = 8 * 1024 * 1024;
    /** Maximum length of {@link ProbeResult#detail}. */
    public static final int DETAIL_CHARACTERS_MAX = 200;

    private static final int VERSION = 3;
    /** Without answers of resolvers. Still written when there are none. */
    private static final int VERSION_WITHOUT_RESOLVER = 2;
    /** Without control group. Still read, so that controllers can be upgraded before their agents. */
    private static final int VERSION_WITHOUT_CONTROL = 1;

    private static final int DETAIL_BYTES_MAX = DETAIL_CHARACTERS_MAX * 3;
    private static final int TEXT_BYTES_MAX = 128;
    private static final int ROUNDED_BITS = 4;

    /**
     * Stands for failure classes that later versions add. The agent could not use the target, and that counts, whatever the
     * cause was: a controller that refused the report would not see the failure at all.
     */
    static final FailureClass UNKNOWN_FAILURE = FailureClass.STATUS;

    /** Outcomes by their number in the format. */
    private static final List<Outcome> OUTCOMES = outcomes();

    private ReportCodec() {}

    /** @throws IllegalArgumentException when the report belongs to another assignment */
    public static byte[] encode(Report report, Assignment assignment) {
        if (!report.assignment().equals(assignment.digest())) {
            throw new IllegalArgumentException(
                    "report on assignment " + report.assignment() + ", not " + assignment.digest());
        }
        int[] positions = positions(report, assignment.ids());
        byte[] bytes = new byte[0];
        for (Detail detail : positions.length > DETAILED_LINES_MAX ? List.of(Detail.TOTAL) : List.of(Detail.values())) {
            bytes = content(report, positions, detail).deflatedQuickly(version(report));
            if (bytes.length <= BYTES_WANTED) {
                break;
            }
        }
        return bytes;
    }

    /**
     * Encodes a report for a recording: the same format without compression, because a file of many reports compresses
     * better as a whole.
     *
     * @param checks the checks that the report may contain; the format refers to their positions
     * @throws IllegalArgumentException when the report contains another check
     */
    public static byte[] encodeBare(Report report, List<CheckId> checks) {
        ByteWriter whole = new ByteWriter();
        whole.u8(version(report));
        whole.raw(content(report, positions(report, checks), Detail.WHOLE).bytes());
        return whole.bytes();
    }

    private static int version(Report report) {
        return report.resolver().size() == 0 ? VERSION_WITHOUT_RESOLVER : VERSION;
    }

    /** The position of each line's check in the list. */
    private static int[] positions(Report report, List<CheckId> checks) {
        List<CheckId> reported = report.observations().checks();
        if (reported.equals(checks)) {
            return IntStream.range(0, checks.size()).toArray();
        }
        Map<CheckId, Integer> positions = new HashMap<>();
        for (CheckId check : checks) {
            positions.put(check, positions.size());
        }
        return reported.stream().mapToInt(check -> position(positions, check)).toArray();
    }

    private static ByteWriter content(Report report, int[] positions, Detail detail) {
        ByteWriter sink = new ByteWriter();
        sink.oneOf(detail);
        sink.text(report.vantage().value());
        sink.varint(report.epoch());
        sink.varint(report.sequence());
        sink.text(report.assignment());
        sink.oneOf(report.control());
        ReportLines lines = report.observations();
        ReportLines.Columns columns = lines.columns();
        int rows = lines.size();
        sink.varint(rows);
        column(sink, rows, row -> positions[row]);
        column(sink, rows, row -> outcome(columns.last[row]));
        column(sink, rows, row -> columns.lastFailure[row]);
        column(sink, rows, row -> columns.failedProbes[row]);
        column(sink, rows, row -> columns.cleanIntervals[row]);
        column(sink, rows, row -> columns.degradedProbes[row]);
        column(sink, rows, row -> columns.memory[row]);
        column(sink, rows, row -> columns.memoryProbes[row]);
        column(sink, rows, row -> columns.passedTotal[row]);
        column(sink, rows, row -> columns.degradedTotal[row]);
        column(sink, rows, row -> columns.failedTotal[row]);
        column(sink, rows, row -> columns.blindTotal[row]);
        column(sink, rows, row -> columns.ageMillis[row]);
        for (int[] phase : phases(columns, detail)) {
            column(sink, rows, row -> detail.rounds() ? rounded(phase[row]) : phase[row]);
        }
        if (detail == Detail.WHOLE) {
            for (String text : columns.detail) {
                sink.text(cut(text));
            }
        }
        if (version(report) == VERSION) {
            sink.blob(report.resolver().bytes());
        }
        return sink;
    }

    /**
     * Decodes a report.
     *
     * @param assignments finds the assignments that the agent may still be reporting on, by digest
     */
    public static Decoding<Report> decode(byte[] bytes, Function<String, Optional<Assignment>> assignments) {
        return ByteReader.decode("report", bytes, BYTES_MAX, packed -> {
            int version = packed.version(VERSION_WITHOUT_CONTROL, VERSION);
            return report(
                    packed.inflated(INFLATED_BYTES_MAX),
                    version,
                    digest -> assignments.apply(digest).map(Assignment::ids));
        });
    }

    /** Decodes the format of {@link #encodeBare}. */
    public static Decoding<Report> decodeBare(byte[] bytes, List<CheckId> checks) {
        return ByteReader.decode("report", bytes, INFLATED_BYTES_MAX, source -> {
            int version = source.version(VERSION_WITHOUT_CONTROL, VERSION);
            return report(source, version, digest -> Optional.of(checks));
        });
    }

    private static Report report(ByteReader source, int version, Function<String, Optional<List<CheckId>>> listOf) {
        Detail detail = source.oneOf(Detail.values(), "level of detail");
        VantageId vantage = new VantageId(source.text(TEXT_BYTES_MAX, "vantage"));
        long epoch = natural(source.varint(), "epoch");
        long sequence = natural(source.varint(), "sequence");
        String digest = source.text(TEXT_BYTES_MAX, "assignment");
        Report.Control control = version == VERSION_WITHOUT_CONTROL
                ? Report.Control.UNKNOWN
                : source.oneOf(Report.Control.values(), Report.Control.UNKNOWN, "control group");
        List<CheckId> checks =
                listOf.apply(digest).orElseThrow(() -> new IllegalArgumentException("its assignment is unknown"));
        ReportLines lines = lines(source, checks, detail);
        ResolverView resolver = version == VERSION
                ? new ResolverView(checks, source.blob(checks.size(), "answers of its resolver"))
                : ResolverView.NONE;
        source.end();
        return new Report(vantage, epoch, sequence, digest, lines, control, resolver);
    }

    private static ReportLines lines(ByteReader source, List<CheckId> listed, Detail detail) {
        int rows = source.count(listed.size(), "observations");
        List<CheckId> checks = checks(column(source, new int[rows], listed.size() - 1, "check"), listed);
        ReportLines.Columns columns = new ReportLines.Columns(rows);
        int[] outcomes = column(source, new int[rows], 2 * ByteReader.LATER_ORDINAL_MAX + 3, "outcome");
        Arrays.setAll(columns.last, row -> outcome(outcomes[row]));
        int[] failures = column(source, new int[rows], ByteReader.LATER_ORDINAL_MAX + 1, "failure class");
        Arrays.setAll(
                columns.lastFailure,
                row -> failures[row] <= FailureClass.values().length ? failures[row] : UNKNOWN_FAILURE.ordinal() + 1);
        column(source, columns.failedProbes, CheckTally.RUN_MAX, "failed probes");
        column(source, columns.cleanIntervals, CheckTally.RUN_MAX, "clean intervals");
        column(source, columns.degradedProbes, CheckTally.RUN_MAX, "degraded probes");
        memory(source, columns.memory);
        column(source, columns.memoryProbes, CheckTally.MEMORY_PROBES, "remembered probes");
        column(source, columns.passedTotal, "passed probes");
        column(source, columns.degradedTotal, "degraded probes");
        column(source, columns.failedTotal, "failed probes");
        column(source, columns.blindTotal, "blind probes");
        column(source, columns.ageMillis, "age");
        for (int[] phase : phases(columns, detail)) {
            column(source, phase, Integer.MAX_VALUE, "time of a phase");
        }
        String text = "";
        for (int row = 0; row < rows; row++) {
            String next = detail == Detail.WHOLE ? source.text(DETAIL_BYTES_MAX, "detail") : "";
            // Neighbouring rows mostly have the same text: store it once.
            text = next.equals(text) ? text : next;
            columns.detail[row] = text;
        }
        return new ReportLines(checks, columns);
    }

    /** The checks at these positions. Returns the list itself when it contains all of them in order. */
    private static List<CheckId> checks(int[] positions, List<CheckId> listed) {
        boolean[] seen = new boolean[listed.size()];
        boolean inOrder = positions.length == seen.length;
        for (int row = 0; row < positions.length; row++) {
            if (seen[positions[row]]) {
                throw new IllegalArgumentException("check " + positions[row] + " twice");
            }
            seen[positions[row]] = true;
            inOrder &= positions[row] == row;
        }
        return inOrder ? listed : Arrays.stream(positions).mapToObj(listed::get).toList();
    }

    /** Writes each value as the difference to the previous row. */
    private static void column(ByteWriter sink, int rows, IntToLongFunction values) {
        long above = 0;
        for (int row = 0; row < rows; row++) {
            long value = values.applyAsLong(row);
            sink.signed(value - above);
            above = value;
        }
    }

    private static int[] column(ByteReader source, int[] values, int max, String what) {
        long above = 0;
        for (int row = 0; row < values.length; row++) {
            above += source.signed();
            values[row] = ByteReader.within(above, max, what);
        }
        return values;
    }

    private static void column(ByteReader source, long[] values, String what) {
        long above = 0;
        for (int row = 0; row < values.length; row++) {
            above += source.signed();
            values[row] = natural(above, what);
        }
    }

    private static void memory(ByteReader source, int[] values) {
        long above = 0;
        for (int row = 0; row < values.length; row++) {
            above += source.signed();
            values[row] = (int) above;
            if (above != values[row]) {
                throw new IllegalArgumentException("memory has more than 32 bits");
            }
        }
    }

    /** The phase columns that a report with this level of detail contains. */
    private static List<int[]> phases(ReportLines.Columns columns, Detail detail) {
        return detail == Detail.TOTAL
                ? List.of(columns.totalMicros)
                : List.of(
                        columns.dnsMicros,
                        columns.connectMicros,
                        columns.tlsMicros,
                        columns.firstByteMicros,
                        columns.totalMicros);
    }

    /** Keeps the highest bits. The others become zeros, which take almost no space after compression. */
    private static int rounded(int micros) {
        int low = Math.max(0, Integer.SIZE - Integer.numberOfLeadingZeros(micros) - ROUNDED_BITS - 1);
        return micros >> low << low;
    }

    private static int position(Map<CheckId, Integer> positions, CheckId check) {
        Integer position = positions.get(check);
        if (position == null) {
            throw new IllegalArgumentException("no check " + check + " in the assignment");
        }
        return position;
    }

    private static List<Outcome> outcomes() {
        List<Outcome> all = new ArrayList<>(List.of(new Outcome.Pass(), new Outcome.Blind()));
        for (FailureClass failure : FailureClass.values()) {
            all.add(new Outcome.Degraded(failure));
            all.add(new Outcome.Fail(failure));
        }
        return List.copyOf(all);
    }

    /** Index in {@link #OUTCOMES}. */
    private static long outcome(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Pass pass -> 0;
            case Outcome.Blind blind -> 1;
            case Outcome.Degraded degraded -> 2 + 2L * degraded.failureClass().ordinal();
            case Outcome.Fail fail -> 3 + 2L * fail.failureClass().ordinal();
        };
    }

    private static Outcome outcome(int number) {
        if (number < OUTCOMES.size()) {
            return OUTCOMES.get(number);
        }
        return number % 2 == 0 ? new Outcome.Degraded(UNKNOWN_FAILURE) : new Outcome.Fail(UNKNOWN_FAILURE);
    }

    private static long natural(long value, String what) {
        if (value < 0) {
            throw new IllegalArgumentException(what + " is negative");
        }
        return value;
    }

    /** Truncates the text without splitting a surrogate pair. */
    private static String cut(String text) {
        if (text.length() <= DETAIL_CHARACTERS_MAX) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(DETAIL_CHARACTERS_MAX - 1))
                ? DETAIL_CHARACTERS_MAX - 1
                : DETAIL_CHARACTERS_MAX;
        return text.substring(0, end);
    }
}
