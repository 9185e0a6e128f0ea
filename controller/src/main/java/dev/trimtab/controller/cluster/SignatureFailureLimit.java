package dev.trimtab.controller.cluster;

import java.time.Instant;

/**
 * Limits how many messages with wrong signatures are checked in a second. A check takes some tenths of a millisecond,
 * so a flood of forged messages could use up the CPU. Forged messages have their own limit, so they do not use up an
 * agent's rate limit. Above the limit, valid messages are dropped too for the rest of the second; decisions do not
 * depend on these messages. Not thread-safe.
 */
final class SignatureFailureLimit {
    /** Uses about a tenth of a core. */
    static final int PER_SECOND_MAX = 500;

    private Instant second = Instant.EPOCH;
    private int failures;

    /** Whether another message may be checked in this second. */
    boolean withinLimit(Instant now) {
        if (now.isBefore(second) || !now.isBefore(second.plusSeconds(1))) {
            second = now;
            failures = 0;
        }
        return failures < PER_SECOND_MAX;
    }

    /** Records a message with a wrong signature. */
    void recordFailure() {
        failures++;
    }
}
