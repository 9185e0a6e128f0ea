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
 * @param failingSince when its verdict began to fail. That goes on while it is usable only by chance
 * @param errorsSince when probes showed lasting errors: a fifth of the requests or more, for minutes
 * @param recoveredAt when its verdict last stopped failing
 */
public record OngoingFaults(
        Optional<Instant> failingSince, Optional<Instant> errorsSince, Optional<Instant> recoveredAt) {
    public static final OngoingFaults NONE = failing(Optional.empty());

    /** Without lasting errors. */
    public static OngoingFaults failing(Optional<Instant> since) {
        return new OngoingFaults(since, Optional.empty(), Optional.empty());
    }

    /** Without those that this verdict ends, and with those that it begins. */
    OngoingFaults after(Verdict verdict, Instant now) {
        Optional<Instant> failing = failingAfter(verdict);
        Optional<Instant> errors = errorsAfter(verdict, now);
        return new OngoingFaults(
                failing, errors, failingSince.isPresent() && failing.isEmpty() ? Optional.of(now) : recoveredAt);
    }

    /** {@link #failingSince} with this verdict. */
    Optional<Instant> failingAfter(Verdict verdict) {
        if (verdict.state().usable()) {
            return failingSince.filter(any -> TargetComparison.hasManyErrors(verdict));
        }
        return failingSince.or(
                () -> Optional.of(verdict.since()).filter(any -> verdict.state().fails()));
    }

    private Optional<Instant> errorsAfter(Verdict verdict, Instant now) {
        if (errorsSince.isEmpty()) {
            return TargetComparison.lastingErrorsBegin(verdict) ? Optional.of(now) : Optional.empty();
        }
        return errorsSince.filter(since -> !TargetComparison.lastingErrorsEnded(verdict, Duration.between(since, now)));
    }

    /** For a CDN that is assumed to fail. */
    OngoingFaults failingAtLatest(Instant time) {
        return new OngoingFaults(failingSince.or(() -> Optional.of(time)), errorsSince, recoveredAt);
    }

    OngoingFaults upTo(Instant now) {
        return new OngoingFaults(
                failingSince.map(since -> ClockSkewGuard.happened(since, now)),
                errorsSince.map(since -> ClockSkewGuard.happened(since, now)),
                recoveredAt.map(at -> ClockSkewGuard.happened(at, now)));
    }
}
