package dev.trimtab.core.spec;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Shares;
import java.time.Duration;
import java.util.Optional;

/**
 * A safety rule that the operator configured, in addition to the built-in ones.
 *
 * @param id the name by which results mention the rule and operators override it
 * @param cdn the CDN that the fact is about, if any
 * @param limit in the unit of the fact: a count, basis points, milliseconds or requests per second
 * @param lasting how long the condition must have been true before automation may act; zero = no waiting time
 */
public record SafetyRuleSpec(String id, Fact fact, Optional<CdnId> cdn, Bound bound, long limit, Duration lasting) {
    /** Whether the limit is a minimum or a maximum. */
    public enum Bound {
        AT_LEAST("at least"),
        AT_MOST("at most");

        private final String word;

        Bound(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }
    }

    public SafetyRuleSpec {
        if (limit < 0 || lasting.isNegative()) {
            throw new IllegalArgumentException("safety rule " + id + ": limit " + limit + ", for " + lasting);
        }
        if (cdn.isPresent() != (fact.of() == Fact.Of.CDN)) {
            throw new IllegalArgumentException("safety rule " + id + ": " + fact.word()
                    + (cdn.isPresent() ? " does not take a CDN" : " needs a CDN"));
        }
    }

    /**
     * Whether users move up to the limit, if not all of them may. Not so for requests per second: their signal
     * lags behind DNS, so one part after the other would pass.
     */
    public boolean shortens() {
        return bound == Bound.AT_MOST && fact.changesInSteps() && !fact.needsSignal();
    }

    /** The fact with its CDN, such as {@code share.of cloudflare}. */
    public String subject() {
        return fact.word() + cdn.map(id -> " " + id).orElse("");
    }

    /** Formats a value of this fact with its unit. */
    public String shown(long value) {
        return switch (fact.unit()) {
            case COUNT -> Long.toString(value);
            case SHARE -> Shares.percent(Math.toIntExact(Math.min(value, Integer.MAX_VALUE)));
            case TIME -> value % 1000 == 0 ? value / 1000 + " s" : value + " ms";
            case RATE -> value + " requests/s";
        };
    }

    /** The condition, such as {@code edges.live at least 1}. */
    @Override
    public String toString() {
        return subject() + " " + bound.word() + " " + shown(limit)
                + (lasting.isZero() ? "" : " for " + lasting.toSeconds() + " s");
    }
}
