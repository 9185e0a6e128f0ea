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
        decideAgainAt(time);
        return !now.isBefore(time);
    }

    /** Notes a time at which the decision may change, unless it has passed. */
    void decideAgainAt(Instant time) {
        if (time.isBefore(firstWaitEnds) && now.isBefore(time)) {
            firstWaitEnds = time;
        }
    }

    /** {@link Instant#MAX} while nothing has waited. */
    Instant firstWaitEnds() {
        return firstWaitEnds;
    }
}
