package dev.trimtab.core.health;

import dev.trimtab.core.observe.ReportLines;

/**
 * The newest run of failed probes of one check, by the agent's own clock (see {@link ReportTime}).
 *
 * @param earliestProof the earliest start of a probe that can prove another target
 * @param last start of the last of them
 * @param recovered start of the first probe after them; {@link #NEVER} while the check fails
 */
record FailureRun(long earliestProof, long last, long recovered) {
    private static final long NEVER = Long.MAX_VALUE;

    /**
     * A proof may start this long before the first failure ends, because a report with several failures has only the time of the last.
     * An older one would miss a target that began to hang during the timeout.
     */
    private static final long PROOF_AHEAD_MILLIS = 1_000;

    /** Used while none of the remembered probes failed. */
    static final FailureRun NONE = new FailureRun(NEVER, NEVER, Long.MIN_VALUE);

    /**
     * The run after new probes.
     *
     * @param before the state of the check until now
     * @param began start of the newest probe. When several probes are new, the start of the others is unknown, and this
     *     value is used for them
     */
    static FailureRun next(CheckState before, ReportLines newest, int position, long began) {
        if (newest.memory(position) == 0) {
            return NONE;
        }
        FailureRun run = before.failures();
        boolean fails = newest.failedProbes(position) > 0;
        long earliestProof = began + Math.max(0, newest.totalMicros(position) / 1_000 - PROOF_AHEAD_MILLIS);
        if (run.equals(NONE)) {
            return new FailureRun(earliestProof, began, fails ? NEVER : began);
        }
        long passedNow = newest.completedTotal(position) - newest.failedTotal(position);
        boolean passed = passedNow != before.completed() - before.failed();
        if (newest.failedTotal(position) == before.failed()) {
            return passed && run.recovered == NEVER ? new FailureRun(run.earliestProof, run.last, began) : run;
        }
        boolean continues = !passed && run.recovered == NEVER;
        return new FailureRun(continues ? run.earliestProof : earliestProof, began, fails ? NEVER : began);
    }

    /**
     * Whether a passed probe of another check proves that its target works while this check fails.
     *
     * @param began start of the passed probe
     * @param own the failures of the other check
     */
    boolean provenBy(long began, FailureRun own) {
        return failedBefore(began) && !mayShareRecovery(own);
    }

    /** The passed probe must have started after the failures began, and not long before the first one ended. */
    private boolean failedBefore(long began) {
        return began >= earliestProof;
    }

    /**
     * If the other check itself recovered in the meantime, both may have had the same fault, and it may be over for
     * both. Then this check must have failed once more since.
     */
    private boolean mayShareRecovery(FailureRun own) {
        return own.recovered > last;
    }
}
