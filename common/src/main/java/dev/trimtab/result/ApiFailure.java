package dev.trimtab.result;

import dev.trimtab.core.records.ReadResult.Trouble;
import dev.trimtab.core.records.ReadResult.Unreadable;
import dev.trimtab.core.records.WriteResult;
import java.time.Duration;

/**
 * Why an API call failed. No text in it contains a secret.
 *
 * @param status of the answer; 0 without one
 * @param code the vendor's error code; empty without one
 * @param details the complete error text, which can name the wrong parts of a request
 * @param retryAfter the pause that the service asks for; only used when {@link #throttled}
 */
public record ApiFailure(Kind kind, int status, String code, String details, Duration retryAfter) {
    /** Pause when the service names none. Callers double it with each failure. */
    public static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    /**
     * Longest pause. If the service asks for a longer one, the call is repeated anyway, because a failover cannot wait
     * for minutes.
     */
    private static final Duration RETRY_AFTER_MAX = Duration.ofMinutes(1);

    /** Enough for the hints that adapters add to an error. */
    private static final int MESSAGE_CHARACTERS = 600;

    /** What a failure means for a read and for a write. */
    public enum Kind {
        /** There is no credential, or the service does not accept it. */
        WRONG_KEY(Trouble.WRONG_KEY),
        /** The credential is valid but lacks a permission. */
        NO_PERMISSION(Trouble.WRONG_KEY),
        /** The zone or the object does not exist. */
        NOT_FOUND(Trouble.WRONG_ZONE),
        /** The present records differ from those that the call expects. */
        CONFLICT(Trouble.NOT_UNDERSTOOD),
        /** The service refused the content of the call. */
        REFUSED(Trouble.NOT_UNDERSTOOD),
        /** Rate limited by the service, so nothing was changed. */
        RATE_LIMITED(Trouble.UNREACHABLE),
        /** Not sent, because our own rate limit or earlier calls left no time. */
        DEFERRED(Trouble.UNREACHABLE),
        /** No connection was established, so nothing was changed. */
        NOT_SENT(Trouble.UNREACHABLE),
        /** The request was sent, or may have been, and no answer shows its result. */
        NO_ANSWER(Trouble.UNREACHABLE),
        /** An answer that does not have the form of this API. */
        UNEXPECTED(Trouble.NOT_UNDERSTOOD);

        private final Trouble trouble;

        Kind(Trouble trouble) {
            this.trouble = trouble;
        }
    }

    public ApiFailure {
        retryAfter = retryAfter.compareTo(RETRY_AFTER_MAX) > 0 ? RETRY_AFTER_MAX : retryAfter;
    }

    public ApiFailure(Kind kind, String details) {
        this(kind, 0, "", details, RETRY_AFTER);
    }

    /** A call that was not sent because of a rate limit. */
    public static ApiFailure deferred(Duration retryAfter, String reason) {
        return new ApiFailure(Kind.DEFERRED, 0, "", reason, retryAfter);
    }

    public boolean is(Kind other) {
        return kind == other;
    }

    /** Whether the service refused what the call contains, and not the credential, the zone or the rate. */
    public boolean aboutContent() {
        return kind == Kind.CONFLICT || kind == Kind.REFUSED;
    }

    /** Whether a rate limit is the cause: that of the service, or our own. */
    public boolean throttled() {
        return kind == Kind.RATE_LIMITED || kind == Kind.DEFERRED;
    }

    /** One line for people. */
    public String message() {
        return ResponseText.brief(details, MESSAGE_CHARACTERS);
    }

    /** The result of a read. */
    public Unreadable unreadable() {
        return new Unreadable(kind.trouble, message(), is(Kind.DEFERRED));
    }

    /** The result of a write. */
    public WriteResult written() {
        return switch (kind) {
            case NO_ANSWER, UNEXPECTED -> new WriteResult.InDoubt(message());
            case CONFLICT -> new WriteResult.Conflict(message());
            case RATE_LIMITED, DEFERRED, WRONG_KEY, NO_PERMISSION, NOT_FOUND, REFUSED, NOT_SENT -> notWritten();
        };
    }

    /** The result of a write that was not sent because the call before it failed. */
    public WriteResult notWritten() {
        return throttled()
                ? new WriteResult.Throttled(retryAfter, is(Kind.DEFERRED))
                : new WriteResult.Rejected(kind.trouble, message());
    }
}
