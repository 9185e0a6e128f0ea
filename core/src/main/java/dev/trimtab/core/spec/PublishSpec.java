package dev.trimtab.core.spec;

import java.time.Duration;

/**
 * How plans are published at the DNS providers.
 *
 * @param testWriteEvery pause between test writes to a provider whose API works
 * @param acceptedBy a return continues only when this many of the name's providers hold the previous plan; all of them
 *     when the name has fewer
 * @param maxDivergence how long the providers of a name may hold different plans before an alarm
 * @param drift what to do when another writer changed Trimtab's records
 */
public record PublishSpec(Duration testWriteEvery, int acceptedBy, Duration maxDivergence, Drift drift) {
    /** Used when the configuration has no such section. */
    public static final PublishSpec DEFAULT =
            new PublishSpec(Duration.ofMinutes(5), 1, Duration.ofMinutes(2), Drift.CORRECT);

    /** Reaction to foreign changes. An event is sent in both cases. */
    public enum Drift {
        /** Restore the records, unless another writer keeps overwriting them. */
        CORRECT,
        /** Leave the records unchanged until the next plan. */
        REPORT
    }
}
