package dev.trimtab.controller.cluster;

import java.util.Locale;

/** Why a report or an agent's connection was refused. */
public enum Refusal {
    /** The vantage is not configured or has no public key. */
    UNKNOWN_VANTAGE,
    /** The signature is missing or wrong. */
    ENVELOPE,
    MALFORMED,
    /** Signed by one agent on behalf of another. */
    OTHER_VANTAGE,
    /** The report is not newer than the last accepted one. */
    REPLAYED,
    /** The signing time differs too much from this controller's clock: the report was replayed, or a clock is wrong. */
    CLOCK,
    SIZE,
    RATE,
    /** The client certificate names no vantage. */
    CERTIFICATE,
    REVOKED,
    EXPIRED;

    /** The label in metrics and in the API. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
