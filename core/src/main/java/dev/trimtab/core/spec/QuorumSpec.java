package dev.trimtab.core.spec;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * How many networks of agents a verdict needs.
 *
 * @param networks networks that must agree
 * @param reporting networks that must have a result
 */
public record QuorumSpec(
        @JsonProperty("networks") int networks,
        @JsonProperty("reporting") int reporting) {
    public QuorumSpec {
        if (networks < 1 || reporting < networks) {
            throw new IllegalArgumentException(
                    "quorum: networks >= 1 and reporting >= networks, was " + networks + " and " + reporting);
        }
    }
}
