package dev.trimtab.core.plan;

import java.time.Instant;

/**
 * The time of one step of a name. Every wait asks here whether it is over, so the clock knows when the first of them ends. Until
 * then, the same input gives the same decision. Used by one thread at a time.
 */
public final class StepClock {
    private final Instant now;
    private Instant firstWaitEnds = Instant.MAX;

    public StepClock(Instant now) {
        this.now = now;
    }

    Instant now() {
        return now;
    }

    boolean reached(Instant time) {
        if (!now.isBefore(time)) {
            return true;
        }
        if (time.isBefore(firstWaitEnds)) {
            firstWaitEnds = time;
        }
        return false;
    }

    /** {@link Instant#MAX} while nothing has waited. */
    Instant firstWaitEnds() {
        return firstWaitEnds;
    }
}
