package dev.trimtab.core.health;

import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PackedTable;
import dev.trimtab.core.observe.ReportLines;
import dev.trimtab.core.spec.DetectSpec;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * States of up to {@value PackedTable#ROWS} checks of one agent, stored by field. A {@link CheckState} object is
 * created only when a state has to be computed. Immutable: a {@link Draft} makes the next version.
 *
 * <p>As objects, a report line and its state took about 700 bytes, so three agents with 10 000 names filled the heap.
 * With one array for all checks, a single probe would copy 40 000 rows. A new field of {@link CheckState} needs a
 * column here and in the draft.
 */
final class CheckStatePage {
    private static final int COMPLETED = 0;
    private static final int FAILED = 1;
    private static final int BLIND = 2;
    private static final int IGNORED = 3;
    private static final int LAST_PROBE_AT = 4;
    private static final int MEMORY = 5;
    private static final int REMEMBERED = 6;
    private static final int SETTLED = 7;
    private static final int MINUTE = 8;
    private static final int PROBES = 9;
    private static final int PROBES_FAILED = 10;
    /** The first of the fields of {@link LatencyStats}. */
    private static final int LATENCY = 11;

    private static final int FIELDS = LATENCY + LatencyStats.FIELDS;

    private final PackedTable numbers;
    private final FailureRun[] failures;
    private final CheckHealth[] healths;
    private final char[][] closedProbes;
    private final char[][] closedFailed;

    private CheckStatePage(Draft draft) {
        this.numbers = new PackedTable(draft.numbers, draft.rows);
        this.failures = PackedTable.objects(draft.failures, 0, draft.rows);
        this.healths = PackedTable.objects(draft.healths, 0, draft.rows);
        this.closedProbes = PackedTable.objects(draft.closedProbes, 0, draft.rows);
        this.closedFailed = PackedTable.objects(draft.closedFailed, 0, draft.rows);
    }

    int rows() {
        return numbers.rows();
    }

    CheckState at(int row) {
        return new CheckState(
                numbers.get(COMPLETED, row),
                numbers.get(FAILED, row),
                numbers.get(BLIND, row),
                numbers.get(IGNORED, row),
                numbers.get(LAST_PROBE_AT, row),
                (int) numbers.get(MEMORY, row),
                (byte) numbers.get(REMEMBERED, row),
                failures(row),
                numbers.get(SETTLED, row) != 0,
                PackedTable.object(healths, row),
                new ProbeHistory(
                        numbers.get(MINUTE, row),
                        (int) numbers.get(PROBES, row),
                        (int) numbers.get(PROBES_FAILED, row),
                        PackedTable.object(closedProbes, row),
                        PackedTable.object(closedFailed, row)),
                LatencyStats.at(numbers, LATENCY, row));
    }

    FailureRun failures(int row) {
        return PackedTable.object(failures, row);
    }

    boolean anyProbeCounts(int row) {
        return numbers.get(REMEMBERED, row) > 0;
    }

    /** A page that is being changed, with one plain array per field. One draft serves for many pages, one after the other. */
    static final class Draft {
        private final long[][] numbers;
        private final FailureRun[] failures;
        private final CheckHealth[] healths;
        private final char[][] closedProbes;
        private final char[][] closedFailed;
        private int rows;

        /** Many checks have equal healths and histories, and share one object. These are recent ones, by hash code. */
        private final @Nullable CheckHealth[] knownHealths;

        private final char[] @Nullable [] knownSums;

        /** @param checks of the agent */
        Draft(int checks) {
            int most = Math.min(checks, PackedTable.ROWS);
            this.numbers = new long[FIELDS][most];
            this.failures = new FailureRun[most];
            this.healths = new CheckHealth[most];
            this.closedProbes = new char[most][];
            this.closedFailed = new char[most][];
            this.knownHealths = new CheckHealth[most];
            this.knownSums = new char[most][];
        }

        /** Begins a new page. Each of its rows must be put. */
        void begin(int size) {
            rows = size;
        }

        /** Begins the next version of a page. */
        void begin(CheckStatePage page) {
            rows = page.rows();
            for (int field = 0; field < FIELDS; field++) {
                page.numbers.unpack(field, numbers[field]);
            }
            unpack(page.failures, failures);
            unpack(page.healths, healths);
            unpack(page.closedProbes, closedProbes);
            unpack(page.closedFailed, closedFailed);
        }

        private static <T> void unpack(T[] column, T[] all) {
            if (column.length == 1) {
                Arrays.fill(all, column[0]);
            } else {
                System.arraycopy(column, 0, all, 0, column.length);
            }
        }

        CheckStatePage page() {
            return new CheckStatePage(this);
        }

        int rows() {
            return rows;
        }

        @SuppressWarnings("ReferenceEquality") // unchanged health stays the same object
        void put(int row, CheckState checkState) {
            numbers[COMPLETED][row] = checkState.completed();
            numbers[FAILED][row] = checkState.failed();
            numbers[BLIND][row] = checkState.blind();
            numbers[IGNORED][row] = checkState.ignored();
            numbers[LAST_PROBE_AT][row] = checkState.lastProbeAt();
            numbers[MEMORY][row] = checkState.memory();
            numbers[REMEMBERED][row] = checkState.remembered();
            numbers[SETTLED][row] = checkState.settled() ? 1 : 0;
            failures[row] = checkState.failures();
            if (healths[row] != checkState.health()) {
                healths[row] = shared(checkState.health());
            }
            put(row, checkState.history());
            checkState.latency().putInto(numbers, LATENCY, row);
        }

        @SuppressWarnings("ReferenceEquality") // unchanged sums stay the same array
        private void put(int row, ProbeHistory history) {
            numbers[MINUTE][row] = history.minute();
            numbers[PROBES][row] = history.probes();
            numbers[PROBES_FAILED][row] = history.failed();
            if (closedProbes[row] != history.closedProbes()) {
                closedProbes[row] = shared(history.closedProbes());
            }
            if (closedFailed[row] != history.closedFailed()) {
                closedFailed[row] = shared(history.closedFailed());
            }
        }

        private CheckHealth shared(CheckHealth health) {
            int slot = Math.floorMod(
                    31 * health.since().hashCode() + health.reason().hashCode(), knownHealths.length);
            if (!health.equals(knownHealths[slot])) {
                knownHealths[slot] = health;
            }
            return Objects.requireNonNull(knownHealths[slot]);
        }

        private char[] shared(char[] sums) {
            int slot = Math.floorMod(Arrays.hashCode(sums), knownSums.length);
            if (!Arrays.equals(sums, knownSums[slot])) {
                knownSums[slot] = sums;
            }
            return Objects.requireNonNull(knownSums[slot]);
        }

        /**
         * Whether a report line has no probe that is not counted here yet. A check that was replaced counts from zero, and
         * may have reached the same number of probes with other results.
         */
        boolean upToDate(int row, ReportLines lines, int line) {
            return lines.completedTotal(line) == numbers[COMPLETED][row]
                    && lines.failedTotal(line) == numbers[FAILED][row]
                    && lines.blindTotal(line) == numbers[BLIND][row];
        }

        /**
         * Records passed probes of a settled check without recent failures. The result is the same as with {@link
         * CheckState#next}, but no objects are created. Returns false, and changes nothing, when the check needs the full
         * computation.
         *
         * @param arrivedAt when the report arrived, in milliseconds since 1970
         */
        boolean recordPasses(
                int row, ReportLines lines, int line, long arrivedAt, DetectSpec detect, long nowMillis, long minute) {
            long completed = lines.completedTotal(line);
            long more = completed - numbers[COMPLETED][row];
            boolean passes = numbers[SETTLED][row] != 0
                    && numbers[MEMORY][row] == 0
                    && clean(row)
                    && more > 0
                    && more <= Integer.MAX_VALUE
                    && lines.failedTotal(line) == numbers[FAILED][row]
                    && lines.last(line) instanceof Outcome.Pass;
            if (!passes) {
                return false;
            }
            LatencyStats latency = LatencyStats.at(numbers, LATENCY, row)
                    .after(lines.totalMicros(line), (int) more, LatencyStats.Lesson.LEARN, detect);
            long newestProbeAt = arrivedAt - lines.ageMillis(line);
            int counted = CheckState.counted(completed, numbers[IGNORED][row]);
            if (!CheckHealth.staysSettled(
                    lines, line, counted, Math.max(0, nowMillis - newestProbeAt), latency, detect)) {
                return false;
            }
            numbers[COMPLETED][row] = completed;
            numbers[BLIND][row] = lines.blindTotal(line);
            numbers[LAST_PROBE_AT][row] = newestProbeAt;
            numbers[REMEMBERED][row] = Math.min(counted, lines.memoryProbes(line));
            if (numbers[MINUTE][row] == minute) {
                numbers[PROBES][row] += more;
            } else {
                ProbeHistory history = new ProbeHistory(
                        numbers[MINUTE][row], (int) numbers[PROBES][row], 0, closedProbes[row], closedFailed[row]);
                put(row, history.plus((int) more, 0, minute));
            }
            latency.putInto(numbers, LATENCY, row);
            return true;
        }

        /** Whether no probe failed within the last half hour. */
        boolean clean(int row) {
            return numbers[PROBES_FAILED][row] == 0 && closedFailed[row].length == 0;
        }

        /** When the check becomes stale, in milliseconds since 1970; {@link Long#MAX_VALUE} when it is UNKNOWN already. */
        long staleAt(int row, long staleMillis) {
            return numbers[SETTLED][row] == 0 && healths[row].state() == HealthState.UNKNOWN
                    ? Long.MAX_VALUE
                    : numbers[LAST_PROBE_AT][row] + staleMillis;
        }
    }
}
