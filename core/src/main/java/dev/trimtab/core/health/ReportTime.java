package dev.trimtab.core.health;

import dev.trimtab.core.observe.ReportLines;
import java.util.function.IntUnaryOperator;

/**
 * When a report was created and when it arrived, in milliseconds.
 *
 * @param madeAt by the agent's own clock, so that the transfer time of reports does not change the order of probes.
 *     Comparable only with other such times of the same agent
 * @param arrivedAt by the controller's clock, since 1970
 */
record ReportTime(long madeAt, long arrivedAt) {
    /** Marks a check that the report before did not have. */
    static final int NOT_FOUND = -1;

    /** The time of the first report of an agent process. */
    static ReportTime first(long arrivedAt) {
        return new ReportTime(arrivedAt, arrivedAt);
    }

    /**
     * The time of the next report. A probe that is the newest one in both reports has aged by exactly the time between
     * them. If there is none, the difference of the arrival times is used.
     *
     * @param positionBefore where a check of the next report was in this one, or {@link #NOT_FOUND}
     */
    ReportTime next(ReportLines lines, ReportLines newest, IntUnaryOperator positionBefore, long arrived) {
        for (int position = 0; position < newest.size(); position++) {
            int before = positionBefore.applyAsInt(position);
            if (before != NOT_FOUND && sameProbe(lines, before, newest, position)) {
                return new ReportTime(madeAt + newest.ageMillis(position) - lines.ageMillis(before), arrived);
            }
        }
        return new ReportTime(madeAt + Math.max(0, arrived - arrivedAt), arrived);
    }

    /** Whether the newest probe of a check is the same in both reports. */
    private static boolean sameProbe(ReportLines lines, int before, ReportLines newest, int position) {
        return newest.completedTotal(position) == lines.completedTotal(before)
                && newest.ageMillis(position) > lines.ageMillis(before)
                && newest.blindTotal(position) == lines.blindTotal(before);
    }

    /** Start of a check's newest probe by the agent's clock; its end when the duration is unknown. */
    long began(ReportLines lines, int position) {
        return madeAt - lines.ageMillis(position) - lines.totalMicros(position) / 1_000;
    }
}
