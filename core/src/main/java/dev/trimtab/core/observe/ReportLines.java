package dev.trimtab.core.observe;

import dev.trimtab.core.spec.FailureClass;
import java.time.Duration;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.stream.Stream;

/**
 * The lines of a report, stored in {@link PackedTable}s, because large reports have 400 000 lines.
 * {@link #get} creates an object for one line; code that reads all lines should use the accessors by row. Immutable.
 *
 * <p>The packed bytes of a report would be smaller, but each question would have to decode them.
 */
public final class ReportLines extends AbstractList<Observation> implements RandomAccess {
    /** Failure classes by their number in the column; 0 is none. */
    private static final List<Optional<FailureClass>> FAILURES = Stream.concat(
                    Stream.of(Optional.<FailureClass>empty()),
                    Arrays.stream(FailureClass.values()).map(Optional::of))
            .toList();

    /** Outcomes by their number in the column. */
    private static final Outcome[] OUTCOMES = Stream.concat(
                    Stream.of(new Outcome.Pass(), new Outcome.Blind()),
                    Arrays.stream(FailureClass.values())
                            .<Outcome>flatMap(cause -> Stream.of(new Outcome.Degraded(cause), new Outcome.Fail(cause))))
            .toArray(Outcome[]::new);

    private static final int LAST = 0;
    private static final int LAST_FAILURE = 1;
    private static final int FAILED_PROBES = 2;
    private static final int CLEAN_INTERVALS = 3;
    private static final int DEGRADED_PROBES = 4;
    private static final int MEMORY = 5;
    private static final int MEMORY_PROBES = 6;
    private static final int COMPLETED = 7;
    private static final int DEGRADED = 8;
    private static final int FAILED = 9;
    private static final int BLIND = 10;
    private static final int AGE = 11;
    private static final int DNS = 12;
    private static final int CONNECT = 13;
    private static final int TLS = 14;
    private static final int FIRST_BYTE = 15;
    private static final int TOTAL = 16;
    private static final int FIELDS = 17;

    private final List<CheckId> checks;
    private final PackedTable[] pages;
    private final String[][] details;

    /** The fields of all lines, one array per field: the form in which reports are built and encoded. */
    public static final class Columns {
        public final Outcome[] last;
        public final int[] lastFailure;
        public final int[] failedProbes;
        public final int[] cleanIntervals;
        public final int[] degradedProbes;
        public final int[] memory;
        public final int[] memoryProbes;
        public final long[] passedTotal;
        public final long[] degradedTotal;
        public final long[] failedTotal;
        public final long[] blindTotal;
        public final long[] ageMillis;
        public final int[] dnsMicros;
        public final int[] connectMicros;
        public final int[] tlsMicros;
        public final int[] firstByteMicros;
        public final int[] totalMicros;
        public final String[] detail;

        public Columns(int rows) {
            this.last = new Outcome[rows];
            this.lastFailure = new int[rows];
            this.failedProbes = new int[rows];
            this.cleanIntervals = new int[rows];
            this.degradedProbes = new int[rows];
            this.memory = new int[rows];
            this.memoryProbes = new int[rows];
            this.passedTotal = new long[rows];
            this.degradedTotal = new long[rows];
            this.failedTotal = new long[rows];
            this.blindTotal = new long[rows];
            this.ageMillis = new long[rows];
            this.dnsMicros = new int[rows];
            this.connectMicros = new int[rows];
            this.tlsMicros = new int[rows];
            this.firstByteMicros = new int[rows];
            this.totalMicros = new int[rows];
            this.detail = new String[rows];
        }

        /**
         * Sets every field of a line.
         *
         * @param millis the age of its newest probe
         */
        public void put(int row, CheckTally tally, long millis) {
            last[row] = tally.last();
            lastFailure[row] = tally.lastFailure().isEmpty() ? 0 : FAILURES.indexOf(tally.lastFailure());
            failedProbes[row] = tally.failedProbes();
            cleanIntervals[row] = tally.cleanIntervals();
            degradedProbes[row] = tally.degradedProbes();
            memory[row] = tally.memory();
            memoryProbes[row] = tally.memoryProbes();
            passedTotal[row] = tally.passedTotal();
            degradedTotal[row] = tally.degradedTotal();
            failedTotal[row] = tally.failedTotal();
            blindTotal[row] = tally.blindTotal();
            ageMillis[row] = millis;
            dnsMicros[row] = tally.phases().dnsMicros();
            connectMicros[row] = tally.phases().connectMicros();
            tlsMicros[row] = tally.phases().tlsMicros();
            firstByteMicros[row] = tally.phases().firstByteMicros();
            totalMicros[row] = tally.phases().totalMicros();
            detail[row] = tally.detail();
        }
    }

    public ReportLines(List<CheckId> checks, Columns columns) {
        this.checks = List.copyOf(checks);
        this.pages = new PackedTable[PackedTable.tables(checks.size())];
        this.details = new String[pages.length][];
        long[][] fields = new long[FIELDS][Math.min(checks.size(), PackedTable.ROWS)];
        for (int page = 0; page < pages.length; page++) {
            int first = page << PackedTable.SHIFT;
            int rows = Math.min(checks.size() - first, PackedTable.ROWS);
            pages[page] = pack(columns, first, rows, fields);
            details[page] = PackedTable.objects(columns.detail, first, first + rows);
        }
    }

    private static PackedTable pack(Columns columns, int first, int rows, long[][] fields) {
        for (int row = 0; row < rows; row++) {
            int line = first + row;
            fields[LAST][row] = number(columns.last[line]);
            fields[COMPLETED][row] =
                    columns.passedTotal[line] + columns.degradedTotal[line] + columns.failedTotal[line];
        }
        System.arraycopy(columns.degradedTotal, first, fields[DEGRADED], 0, rows);
        System.arraycopy(columns.failedTotal, first, fields[FAILED], 0, rows);
        System.arraycopy(columns.blindTotal, first, fields[BLIND], 0, rows);
        System.arraycopy(columns.ageMillis, first, fields[AGE], 0, rows);
        copy(columns.lastFailure, first, fields[LAST_FAILURE], rows);
        copy(columns.failedProbes, first, fields[FAILED_PROBES], rows);
        copy(columns.cleanIntervals, first, fields[CLEAN_INTERVALS], rows);
        copy(columns.degradedProbes, first, fields[DEGRADED_PROBES], rows);
        copy(columns.memory, first, fields[MEMORY], rows);
        copy(columns.memoryProbes, first, fields[MEMORY_PROBES], rows);
        copy(columns.dnsMicros, first, fields[DNS], rows);
        copy(columns.connectMicros, first, fields[CONNECT], rows);
        copy(columns.tlsMicros, first, fields[TLS], rows);
        copy(columns.firstByteMicros, first, fields[FIRST_BYTE], rows);
        copy(columns.totalMicros, first, fields[TOTAL], rows);
        return new PackedTable(fields, rows);
    }

    private static void copy(int[] from, int first, long[] to, int rows) {
        for (int row = 0; row < rows; row++) {
            to[row] = from[first + row];
        }
    }

    @SuppressWarnings("EnumOrdinal") // the position in OUTCOMES
    private static int number(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Pass pass -> 0;
            case Outcome.Blind blind -> 1;
            case Outcome.Degraded degraded -> 2 + 2 * degraded.failureClass().ordinal();
            case Outcome.Fail fail -> 3 + 2 * fail.failureClass().ordinal();
        };
    }

    /** Shares the fields of another instance under an equal list of checks. */
    private ReportLines(List<CheckId> checks, ReportLines same) {
        this.checks = checks;
        this.pages = same.pages;
        this.details = same.details;
    }

    /** Ages are truncated to milliseconds, as in the encoded report. */
    public static ReportLines of(List<Observation> observations) {
        if (observations instanceof ReportLines lines) {
            return lines;
        }
        CheckId[] checks = new CheckId[observations.size()];
        for (int row = 0; row < checks.length; row++) {
            checks[row] = observations.get(row).check();
        }
        Columns columns = new Columns(checks.length);
        for (int row = 0; row < checks.length; row++) {
            Observation line = observations.get(row);
            columns.put(row, line.tally(), line.age().toMillis());
        }
        return new ReportLines(List.of(checks), columns);
    }

    /**
     * Returns the same lines with the given list of checks, if that is equal. A shared list makes later comparisons
     * fast and saves memory.
     */
    ReportLines sharingChecks(List<CheckId> known) {
        return checks.equals(known) ? new ReportLines(known, this) : this;
    }

    @Override
    public int size() {
        return checks.size();
    }

    @Override
    public Observation get(int row) {
        return new Observation(checks.get(row), tally(row), Duration.ofMillis(field(AGE, row)));
    }

    /** The check of each line. */
    public List<CheckId> checks() {
        return checks;
    }

    public CheckTally tally(int row) {
        return new CheckTally(
                last(row),
                (int) field(FAILED_PROBES, row),
                (int) field(CLEAN_INTERVALS, row),
                (int) field(DEGRADED_PROBES, row),
                (int) field(MEMORY, row),
                (int) field(MEMORY_PROBES, row),
                field(COMPLETED, row) - field(DEGRADED, row) - field(FAILED, row),
                field(DEGRADED, row),
                field(FAILED, row),
                field(BLIND, row),
                FAILURES.get((int) field(LAST_FAILURE, row)),
                new PhaseDurations(
                        (int) field(DNS, row),
                        (int) field(CONNECT, row),
                        (int) field(TLS, row),
                        (int) field(FIRST_BYTE, row),
                        (int) field(TOTAL, row)),
                PackedTable.object(details[row >> PackedTable.SHIFT], PackedTable.row(row)));
    }

    /** Outcome of the newest probe. */
    public Outcome last(int row) {
        return OUTCOMES[(int) field(LAST, row)];
    }

    /** Failed probes in a row. */
    public int failedProbes(int row) {
        return (int) field(FAILED_PROBES, row);
    }

    /** Clean intervals in a row. */
    public int cleanIntervals(int row) {
        return (int) field(CLEAN_INTERVALS, row);
    }

    /** Degraded probes in a row. */
    public int degradedProbes(int row) {
        return (int) field(DEGRADED_PROBES, row);
    }

    /** Results of the newest completed probes: the last one in the lowest bit, 1 = failed. */
    public int memory(int row) {
        return (int) field(MEMORY, row);
    }

    /** How many bits of the memory are set so far. */
    public int memoryProbes(int row) {
        return (int) field(MEMORY_PROBES, row);
    }

    /** Completed probes since the agent's epoch. */
    public long completedTotal(int row) {
        return field(COMPLETED, row);
    }

    public long failedTotal(int row) {
        return field(FAILED, row);
    }

    public long blindTotal(int row) {
        return field(BLIND, row);
    }

    /** Whether the lines of a page have the same totals as in another report on the same checks: no probe is new. */
    public boolean sameTotals(ReportLines other, int page) {
        PackedTable own = pages[page];
        PackedTable others = other.pages[page];
        return own.sameColumn(others, COMPLETED) && own.sameColumn(others, FAILED) && own.sameColumn(others, BLIND);
    }

    /** Whether the newest probe of no line of a page has failed. */
    public boolean noneFails(int page) {
        return pages[page].allZero(FAILED_PROBES);
    }

    /** A copy of the fields of all lines. */
    public Columns columns() {
        Columns columns = new Columns(size());
        for (int row = 0; row < size(); row++) {
            columns.put(row, tally(row), ageMillis(row));
        }
        return columns;
    }

    private long field(int field, int row) {
        return pages[row >> PackedTable.SHIFT].get(field, PackedTable.row(row));
    }

    /** From the end of the newest probe to the creation of the report. */
    public long ageMillis(int row) {
        return field(AGE, row);
    }

    /** Duration of the newest probe from the first packet to the last byte; 0 when unknown. */
    public int totalMicros(int row) {
        return (int) field(TOTAL, row);
    }
}
