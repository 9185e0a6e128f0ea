package dev.trimtab.core.health;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.PackedTable;
import dev.trimtab.core.observe.ReportLines;
import dev.trimtab.core.spec.DetectSpec;
import java.time.Instant;
import java.util.Arrays;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * All check states of one agent, in the order of its report. Stored in pages: an update replaces the pages that change
 * and shares the others with the previous state. Immutable.
 */
final class CheckStates {
    private static final int[] NONE = {};

    private final ReportLayout layout;
    private final CheckStatePage[] pages;
    /** For each page, the earliest time at which one of its checks becomes stale, in milliseconds since 1970. */
    private final long[] staleAt;

    private final long firstStaleAt;

    private CheckStates(ReportLayout layout, CheckStatePage[] pages, long[] staleAt) {
        this.layout = layout;
        this.pages = pages;
        this.staleAt = staleAt;
        long first = Long.MAX_VALUE;
        for (long page : staleAt) {
            first = Math.min(first, page);
        }
        this.firstStaleAt = first;
    }

    /** @param states by position; called once for each */
    static CheckStates of(ReportLayout layout, IntFunction<CheckState> states) {
        CheckStatePage[] pages = new CheckStatePage[PackedTable.tables(layout.size())];
        long[] staleAt = new long[pages.length];
        CheckStatePage.Draft draft = new CheckStatePage.Draft(layout.size());
        for (int p = 0; p < pages.length; p++) {
            int first = p << PackedTable.SHIFT;
            draft.begin(Math.min(layout.size() - first, PackedTable.ROWS));
            for (int row = 0; row < draft.rows(); row++) {
                draft.put(row, states.apply(first + row));
            }
            pages[p] = draft.page();
            staleAt[p] = staleAt(layout, p, draft);
        }
        return new CheckStates(layout, pages, staleAt);
    }

    private static long staleAt(ReportLayout layout, int number, CheckStatePage.Draft page) {
        long earliest = Long.MAX_VALUE;
        for (int row = 0; row < page.rows(); row++) {
            int position = (number << PackedTable.SHIFT) + row;
            if (layout.target(position) != ReportLayout.NO_TARGET) {
                earliest = Math.min(earliest, page.staleAt(row, layout.staleMillis(position)));
            }
        }
        return earliest;
    }

    CheckState at(int position) {
        return page(position).at(PackedTable.row(position));
    }

    /** The newest run of failed probes of a check, without creating its {@link CheckState}. */
    FailureRun failures(int position) {
        return page(position).failures(PackedTable.row(position));
    }

    /** Whether the newest probe of a check counts, without creating its {@link CheckState}. */
    boolean anyProbeCounts(int position) {
        return page(position).anyProbeCounts(PackedTable.row(position));
    }

    private CheckStatePage page(int position) {
        return pages[position >> PackedTable.SHIFT];
    }

    /** Whether any check became stale since the last update. */
    boolean ages(Instant now) {
        return now.toEpochMilli() > firstStaleAt;
    }

    /**
     * The states after another report on the same checks. With the same report, only time has passed.
     *
     * @param counted the report that these states are based on
     */
    Step next(ReportLines counted, ReportLines newest, ReportTime time, Set<SteeredName> changedNames, Instant now) {
        Step step = new Step(this, changedNames, now);
        for (int p = 0; p < pages.length; p++) {
            if (step.ages(p) || !newest.sameTotals(counted, p)) {
                step.update(p, newest, time);
            }
        }
        return step.done();
    }

    /** One update. */
    static final class Step {
        private final CheckStates from;
        private final Set<SteeredName> changedNames;
        private final Instant now;
        private final long nowMillis;
        private final long minute;
        private CheckStatePage.@Nullable Draft draft;
        private CheckStatePage[] nextPages;
        private long[] nextStaleAt;
        private int[] positions = NONE;
        private int count;
        private CheckStates after;

        private Step(CheckStates from, Set<SteeredName> changedNames, Instant now) {
            this.from = from;
            this.changedNames = changedNames;
            this.now = now;
            this.nowMillis = now.toEpochMilli();
            this.minute = CheckState.minute(now);
            this.after = from;
            this.nextPages = from.pages;
            this.nextStaleAt = from.staleAt;
        }

        private boolean ages(int page) {
            return nowMillis > from.staleAt[page];
        }

        private void update(int p, ReportLines lines, ReportTime time) {
            if (draft == null) {
                draft = new CheckStatePage.Draft(from.layout.size());
                nextPages = from.pages.clone();
                nextStaleAt = from.staleAt.clone();
            }
            draft.begin(from.pages[p]);
            boolean ages = ages(p);
            for (int row = 0; row < draft.rows(); row++) {
                int position = (p << PackedTable.SHIFT) + row;
                if (from.layout.target(position) == ReportLayout.NO_TARGET) {
                    continue;
                }
                DetectSpec detect = from.layout.detect(position);
                boolean done = draft.upToDate(row, lines, position)
                        ? !ages
                        : draft.recordPasses(row, lines, position, time.arrivedAt(), detect, nowMillis, minute);
                if (!done) {
                    draft.put(row, computed(position, lines, time, detect));
                }
            }
            nextPages[p] = draft.page();
            nextStaleAt[p] = staleAt(from.layout, p, draft);
        }

        private CheckState computed(int position, ReportLines lines, ReportTime time, DetectSpec detect) {
            CheckState before = from.at(position);
            CheckState next = before.next(lines, position, time, detect, now);
            if (!next.unchangedSince(before)) {
                changedNames.add(from.layout.check(position).target().name());
            }
            if (next.status() != before.status()) {
                positions = count < positions.length ? positions : Arrays.copyOf(positions, 2 * count + 8);
                positions[count++] = position;
            }
            return next;
        }

        private Step done() {
            if (draft != null) {
                after = new CheckStates(from.layout, nextPages, nextStaleAt);
            }
            return this;
        }

        CheckStates after() {
            return after;
        }

        /** How many checks have another status than before. */
        int count() {
            return count;
        }

        /** Position in the report of one of these checks. */
        int position(int number) {
            return positions[number];
        }
    }
}
