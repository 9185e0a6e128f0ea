package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.ClockSkewGuard;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * When the present faults of a CDN began, whether users have left it or not. Verdicts cannot tell: they begin anew when a controller
 * starts, and with a few lucky probes. So a fault ends only when probes show that it is over.
 *
 * @param downSince when its verdict began to fail. That goes on while it is usable only by chance
 * @param errorsSince when probes showed lasting errors: a fifth of the requests or more, for minutes
 */
public record OngoingFaults(Optional<Instant> downSince, Optional<Instant> errorsSince) {
    public static final OngoingFaults NONE = new OngoingFaults(Optional.empty(), Optional.empty());

    /** Only the time since which a CDN is down. */
    public static OngoingFaults down(Optional<Instant> since) {
        return new OngoingFaults(since, Optional.empty());
    }

    /** Without those that this verdict ends, and with those that it begins. */
    OngoingFaults after(Verdict verdict, Instant now) {
        Optional<Instant> down = downAfter(verdict);
        Optional<Instant> errors = errorsAfter(verdict, now);
        return down.isEmpty() && errors.isEmpty() ? NONE : new OngoingFaults(down, errors);
    }

    /** {@link #downSince} with this verdict. */
    Optional<Instant> downAfter(Verdict verdict) {
        if (verdict.state().usable()) {
            return downSince.filter(any -> TargetComparison.hasManyErrors(verdict));
        }
        return downSince.or(
                () -> Optional.of(verdict.since()).filter(any -> verdict.state().fails()));
    }

    private Optional<Instant> errorsAfter(Verdict verdict, Instant now) {
        if (errorsSince.isEmpty()) {
            return TargetComparison.lastingErrorsBegin(verdict) ? Optional.of(now) : Optional.empty();
        }
        return errorsSince.filter(since -> !TargetComparison.lastingErrorsEnded(verdict, Duration.between(since, now)));
    }

    /** For a CDN that is assumed to be down. */
    OngoingFaults downAtLatest(Instant time) {
        return new OngoingFaults(downSince.or(() -> Optional.of(time)), errorsSince);
    }

    OngoingFaults upTo(Instant now) {
        return new OngoingFaults(
                downSince.map(since -> ClockSkewGuard.happened(since, now)),
                errorsSince.map(since -> ClockSkewGuard.happened(since, now)));
    }
}
