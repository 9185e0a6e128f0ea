package dev.trimtab.core.health;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.spec.FailureClass;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The health of one target in one region, as agreed by a quorum of networks.
 *
 * @param votes that were counted, in order
 * @param reporting networks that have a result
 * @param agreeing networks that agree with the state
 * @param attribution where the fault lies
 * @param evidence the numbers
 * @param proof against which failing targets this one is proven to work
 * @param sameUseSince since when the target has been usable, or not, whatever its state was in that time
 */
@JsonPropertyOrder("cdn")
public record Verdict(
        TargetId target,
        RegionId region,
        @JsonProperty("state") State state,
        @JsonProperty("since") Instant since,
        @JsonProperty("cause") Optional<FailureClass> cause,
        @JsonProperty("reporting") int reporting,
        @JsonProperty("agreeing") int agreeing,
        @JsonProperty("votes") List<Vote> votes,
        @JsonProperty("reason") String reason,
        @JsonProperty("attribution") Attribution attribution,
        Evidence evidence,
        RecoveryProof proof,
        Instant sameUseSince) {
    /** The states of {@link HealthState}, and a fault of the origin. */
    public enum State {
        HEALTHY,
        DEGRADED,
        UNHEALTHY,
        UNKNOWN,
        /** The target fails because of the origin behind it, so that moving users to another CDN would not help. */
        ORIGIN_FAULT;

        /** Whether its users get errors, wherever the fault lies. */
        public boolean fails() {
            return this == UNHEALTHY || this == ORIGIN_FAULT;
        }

        /** Whether it may get traffic. */
        public boolean usable() {
            return this == HEALTHY || this == DEGRADED;
        }
    }

    public Verdict {
        votes = votes instanceof Votes ? votes : List.copyOf(votes);
    }

    /** A verdict on a target that was not usable before, if it is now. */
    public Verdict(
            TargetId target,
            RegionId region,
            State state,
            Instant since,
            Optional<FailureClass> cause,
            int reporting,
            int agreeing,
            List<Vote> votes,
            String reason,
            Attribution attribution,
            Evidence evidence,
            RecoveryProof proof) {
        this(
                target,
                region,
                state,
                since,
                cause,
                reporting,
                agreeing,
                votes,
                reason,
                attribution,
                evidence,
                proof,
                since);
    }

    /** A verdict that is assumed and has no numbers. */
    public Verdict(
            TargetId target,
            RegionId region,
            State state,
            Instant since,
            Optional<FailureClass> cause,
            int reporting,
            int agreeing,
            List<Vote> votes,
            String reason) {
        this(
                target,
                region,
                state,
                since,
                cause,
                reporting,
                agreeing,
                votes,
                reason,
                Attribution.NONE,
                Evidence.NONE,
                RecoveryProof.ASSUMED);
    }

    /** Whether another verdict says the same, whatever the votes and the numbers of probes behind it are. */
    public boolean sameConclusion(Verdict other) {
        return state == other.state
                && since.equals(other.since)
                && sameUseSince.equals(other.sameUseSince)
                && cause.equals(other.cause)
                && attribution == other.attribution
                && reporting == other.reporting
                && reason.equals(other.reason);
    }

    /**
     * When the present outage began for most agents that see it. {@link #since} may be much earlier: a few errors of the origin
     * are ORIGIN_FAULT, too.
     */
    public Instant downSince() {
        List<Instant> began = votes.stream()
                .filter(vote -> vote.state() == HealthState.UNHEALTHY)
                .map(Vote::since)
                .sorted()
                .toList();
        Instant median = began.isEmpty() ? since : began.get(began.size() / 2);
        return median.isAfter(since) ? median : since;
    }

    /** Whether agents have reported it. Forecasts and drills only assume their verdicts. */
    public boolean reported() {
        return !votes.isEmpty();
    }

    /** Empty unless it is down in some of the regions that get this answer, and works in others. */
    public Optional<AffectedUsers> regionalOutage() {
        return evidence.users().filter(AffectedUsers::regionalOutage);
    }

    /** Whether it is DEGRADED because it is slow. */
    public boolean slowOnly() {
        return state == State.DEGRADED
                && cause.filter(FailureClass.LATENCY::equals).isPresent();
    }

    /** The same target, assumed to need this multiple of its usual latency. */
    public Verdict assumedSlow(double latencyFactor, String why) {
        return new Verdict(
                target,
                region,
                State.DEGRADED,
                since,
                Optional.of(FailureClass.LATENCY),
                reporting,
                agreeing,
                votes,
                why,
                attribution,
                evidence.withLatencyFactor(latencyFactor),
                proof,
                sameUseSince);
    }

    /** The same target, assumed to be healthy. */
    public Verdict assumedHealthy() {
        return state == State.HEALTHY
                ? this
                : new Verdict(
                        target,
                        region,
                        State.HEALTHY,
                        since,
                        Optional.empty(),
                        reporting,
                        agreeing,
                        List.of(),
                        "assumed");
    }

    @JsonProperty("cdn")
    CdnId cdn() {
        return target.cdn();
    }
}
