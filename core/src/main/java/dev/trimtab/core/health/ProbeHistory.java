package dev.trimtab.core.health;

/**
 * Probes of one check by one agent, counted per minute over the last half hour. {@link CheckStatePage} stores the
 * fields of many of these and shares the arrays, which are never changed after creation. The arrays are only as long as
 * the history, and empty without failures.
 *
 * <p>Closed minutes are stored as running sums, so that any time span is read with one access. A sum stops at {@value
 * #SUM_MAX}, which is one probe every 27 milliseconds for half an hour.
 *
 * @param minute the current minute, counted since 1970
 * @param probes of the current minute
 * @param failed of the current minute
 * @param closedProbes running sums: probes of the newest closed minute, of the newest two, and so on
 * @param closedFailed the same for failed probes
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record ProbeHistory(long minute, int probes, int failed, char[] closedProbes, char[] closedFailed) {
    /** Older probes are dropped. */
    static final int MINUTES = 30;

    private static final int SUM_MAX = Character.MAX_VALUE;

    private static final char[] NOTHING = {};
    static final ProbeHistory EMPTY = new ProbeHistory(Long.MIN_VALUE / 2, 0, 0, NOTHING, NOTHING);

    /** Adds probes that ran in the current minute. */
    ProbeHistory plus(int moreProbes, int moreFailed, long nowMinute) {
        if (moreProbes == 0) {
            return this;
        }
        long passed = nowMinute - minute;
        if (passed <= 0) {
            // The clock was ahead and has been corrected: probes from the future count as current.
            return new ProbeHistory(nowMinute, probes + moreProbes, failed + moreFailed, closedProbes, closedFailed);
        }
        if (passed >= MINUTES) {
            return new ProbeHistory(nowMinute, moreProbes, moreFailed, NOTHING, NOTHING);
        }
        return new ProbeHistory(
                nowMinute,
                moreProbes,
                moreFailed,
                rolled(closedProbes, probes, (int) passed),
                clean() ? NOTHING : unlessAllZero(rolled(closedFailed, failed, (int) passed)));
    }

    private static char[] rolled(char[] old, int open, int passed) {
        int length = Math.min(MINUTES - 1, old.length + passed);
        char[] next = new char[length];
        for (int i = passed - 1; i < length; i++) {
            int before = i < passed ? 0 : old[i - passed];
            next[i] = (char) Math.min(SUM_MAX, before + open);
        }
        return next;
    }

    /** Whether no probe failed within the last half hour. */
    boolean clean() {
        return failed == 0 && closedFailed.length == 0;
    }

    private static char[] unlessAllZero(char[] sums) {
        return sums[sums.length - 1] == 0 ? NOTHING : sums;
    }

    /** The probes of the newest minutes. */
    ProbeCounts newest(int minutes, long nowMinute) {
        // The open minute is (now - minute) minutes old, the first closed one a minute more.
        long room = minutes - (nowMinute - minute);
        return room <= 0
                ? ProbeCounts.NONE
                : new ProbeCounts(sum(probes, closedProbes, room), clean() ? 0 : sum(failed, closedFailed, room));
    }

    private static int sum(int open, char[] closed, long room) {
        int end = (int) Math.min(closed.length, room - 1);
        return end == 0 ? open : open + closed[end - 1];
    }
}
