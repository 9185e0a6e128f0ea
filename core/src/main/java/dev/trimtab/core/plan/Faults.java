package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.ClockSkewGuard;
import java.time.Instant;
import java.util.Optional;

/**
 * When the present faults of a CDN began, whether users have left it or not. Verdicts cannot tell: they begin anew when a controller
 * starts, and with a few lucky probes. So a fault ends only when probes show that it is over.
 *
 * @param downSince a verdict that fails; it goes on while the CDN is usable only by chance
 * @param errorsSince a fifth of the requests or more have failed for minutes
 */
public record Faults(Optional<Instant> downSince, Optional<Instant> errorsSince) {
    public static final Faults NONE = new Faults(Optional.empty(), Optional.empty());

    /** Only the time since which a CDN is down. */
    public static Faults down(Optional<Instant> since) {
        return new Faults(since, Optional.empty());
    }

    /** Those that this verdict does not end. */
    Faults remainingAfter(Verdict verdict) {
        if (!verdict.state().usable() || equals(NONE)) {
            return this;
        }
        return new Faults(
                downSince.filter(any -> TargetComparison.hasManyErrors(verdict)),
                errorsSince.filter(any -> !TargetComparison.manyErrorsEnded(verdict)));
    }

    /** With those that begin with this verdict. */
    Faults after(Verdict verdict, Instant now) {
        Faults known = remainingAfter(verdict);
        boolean goesDown = known.downSince.isEmpty() && verdict.state().fails();
        boolean errorsBegin = known.errorsSince.isEmpty() && TargetComparison.manyErrorsLast(verdict);
        return goesDown || errorsBegin
                ? new Faults(
                        goesDown ? Optional.of(verdict.since()) : known.downSince,
                        errorsBegin ? Optional.of(now) : known.errorsSince)
                : known;
    }

    /** For a CDN that is assumed to be down. */
    Faults downAtLatest(Instant time) {
        return new Faults(downSince.or(() -> Optional.of(time)), errorsSince);
    }

    Faults upTo(Instant now) {
        return new Faults(
                downSince.map(since -> ClockSkewGuard.happened(since, now)),
                errorsSince.map(since -> ClockSkewGuard.happened(since, now)));
    }
}
