package dev.trimtab.core.health;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.FailureClass;
import java.time.Instant;
import java.util.Optional;

/**
 * The health of one target over one address family as one agent sees it: that of the worst check on the users' path.
 * Without that address family the vote is {@code UNKNOWN} and does not count.
 */
public record Vote(
        @JsonProperty("vantage") VantageId vantage,
        @JsonProperty("network") Network network,
        CheckId check,
        CheckHealth health) {
    @JsonProperty("family")
    public AddressFamily family() {
        return check.family();
    }

    @JsonProperty("state")
    public HealthState state() {
        return health.state();
    }

    @JsonProperty("since")
    public Instant since() {
        return health.since();
    }

    @JsonProperty("cause")
    public Optional<FailureClass> cause() {
        return health.cause();
    }

    @JsonProperty("reason")
    public String reason() {
        return check.probe() + " of " + check.host() + ": " + health.reason();
    }

    /** Why the agent could not run its newest probe; empty when it could. */
    public Optional<String> blindReason() {
        return state() == HealthState.UNKNOWN && health.reason().startsWith(CheckHealth.BLIND)
                ? Optional.of(health.reason().substring(CheckHealth.BLIND.length()))
                : Optional.empty();
    }

    /** The same vote as {@code UNKNOWN}, so that it does not count. */
    Vote unknown(String because) {
        return new Vote(
                vantage,
                network,
                check,
                new CheckHealth(HealthState.UNKNOWN, since(), cause(), because + health.reason(), health.pending()));
    }

    /** Whether the vote's cause is a challenge page. */
    boolean challenged() {
        return (state() == HealthState.UNHEALTHY || state() == HealthState.DEGRADED)
                && cause().equals(Optional.of(FailureClass.CHALLENGE));
    }

    /** Whether another vote comes from the same agent over the same address family. */
    public boolean sameVoter(Vote other) {
        return family() == other.family() && vantage.equals(other.vantage);
    }
}
