package dev.trimtab.core.records;

import dev.trimtab.core.records.ReadResult.Trouble;
import java.time.Duration;

/** Result of a write. */
public sealed interface WriteResult {
    /** The provider accepted the change. Its servers may answer it later. */
    record Accepted() implements WriteResult {}

    /** Not applied: the records have changed since they were read. Read them again. */
    record Conflict(String found) implements WriteResult {}

    /**
     * Not applied: too many calls.
     *
     * @param deferred whether the adapter did not send the call, to stay within a limit. The provider has not failed then.
     */
    record Throttled(Duration retryAfter, boolean deferred) implements WriteResult {
        public Throttled(Duration retryAfter) {
            this(retryAfter, false);
        }
    }

    /**
     * Not applied: wrong key, wrong zone, not permitted, not understood, or not sent.
     *
     * @param trouble {@link Trouble#UNREACHABLE} when the provider has not seen the write, and so has not judged it
     */
    record Rejected(Trouble trouble, String reason) implements WriteResult {
        /** For a write that was refused because of its content. */
        public Rejected(String reason) {
            this(Trouble.NOT_UNDERSTOOD, reason);
        }
    }

    /** Possibly applied: no answer arrived after sending. Read the records before the next write. */
    record InDoubt(String reason) implements WriteResult {}

    /** Whether the provider has not judged the write: it was out of reach, or rate limited. */
    default boolean unavailable() {
        return this instanceof Throttled
                || (this instanceof Rejected rejected && rejected.trouble() == Trouble.UNREACHABLE);
    }

    /** What the provider answered, in words. */
    default String sentence() {
        return switch (this) {
            case Accepted accepted -> "accepted";
            case Conflict conflict -> "conflict: " + conflict.found();
            case Throttled throttled ->
                "throttled for " + throttled.retryAfter().toMillis() + " ms";
            case Rejected rejected -> rejected.reason();
            case InDoubt doubt -> doubt.reason();
        };
    }
}
