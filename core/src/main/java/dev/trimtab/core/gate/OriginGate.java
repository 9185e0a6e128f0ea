package dev.trimtab.core.gate;

import dev.trimtab.core.name.ClockSkewGuard;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * State of the gate in front of an origin, such as a firewall or extra servers. It must be opened before users are sent
 * directly to the origin, and is closed after they have left. States: Closed → Opening → Open (when probes from outside
 * succeed) → Closing. It is never requested to close while records or cached answers may send users to the origin.
 *
 * <p>Values are immutable: {@link #next} returns the next state and the request to send. Repeated requests with the same
 * token count as one.
 *
 * <p>While users are on the origin already, an opening gate has no time limit and needs no probes.
 */
public sealed interface OriginGate {
    /** A request without a clear answer is repeated after this time, with the same token. */
    Duration AGAIN_AFTER = Duration.ofSeconds(5);

    /** A gate without an answer after this time is treated as closed, unless the origin may have users. */
    Duration ANSWER_MAX = Duration.ofMinutes(2);

    /**
     * If probes from outside do not reach the origin within this time after the gate has opened, it gets no users. The
     * time is longer where probes are rare.
     */
    Duration PROOF_MAX = Duration.ofMinutes(5);

    /** Pause before the next request after a refusal, and while the gate does not close. */
    Duration RETRY_AFTER = Duration.ofMinutes(1);

    /** A gate is closed when its origin had no share for this time, or for one TTL if that is longer. */
    Duration IDLE_MAX = Duration.ofMinutes(10);

    /** A request to a gate. */
    enum Request {
        OPEN,
        CLOSE
    }

    /** The answer to a request. */
    sealed interface Answer {
        /** The gate does it, or has done it. */
        record Accepted() implements Answer {}

        /** The gate refuses. */
        record Rejected(String reason) implements Answer {}

        /** It is unknown whether the request arrived. */
        record InDoubt(String reason) implements Answer {}
    }

    /**
     * What is known about an origin in one round.
     *
     * @param wanted whether the plan of any name needs it
     * @param carries whether any name gives it share
     * @param withoutUsers whether it has no share, and it is certain that no records send users there
     * @param cached whether resolvers may still answer with it
     * @param provenSince whether probes from outside reach the origin that were started after a given time
     * @param proofMax how long that may take
     * @param answer the answer to the last request, reported once
     */
    record Observation(
            boolean wanted,
            boolean carries,
            boolean withoutUsers,
            boolean cached,
            Predicate<Instant> provenSince,
            Duration proofMax,
            Optional<Answer> answer) {}

    /** The next state of the gate, and the request to send now. */
    record Step(OriginGate gate, Optional<Request> request) {
        static Step still(OriginGate gate) {
            return new Step(gate, Optional.empty());
        }

        /** While answers may be cached, the request is left to a later repetition. */
        static Step close(Observation observation, String token, Optional<Refusal> refusal, Instant now) {
            return new Step(
                    new Closing(now, token, refusal),
                    observation.cached() ? Optional.empty() : Optional.of(Request.CLOSE));
        }
    }

    /** Calculates the next step. A new request uses {@code token}. */
    Step next(Observation observation, String token, Instant now);

    /** The token of the last request. */
    String token();

    /** Whether the origin may get share. */
    default boolean passable() {
        return this instanceof Open;
    }

    /** Describes the state. */
    String sentence();

    /** Direct access is blocked. */
    record Closed(Optional<Refusal> refusal) implements OriginGate {
        public static final Closed NEVER_ASKED = new Closed(Optional.empty());

        @Override
        public Step next(Observation observation, String token, Instant now) {
            if ((observation.wanted() || observation.carries()) && Refusal.over(refusal, now)) {
                return new Step(new Opening(now, now, token, Optional.empty()), Optional.of(Request.OPEN));
            }
            // An operator who pins users there in spite of a refusal has opened it by hand.
            return Step.still(observation.carries() ? new Open(now, now, token, Optional.empty()) : this);
        }

        @Override
        public String token() {
            return "";
        }

        @Override
        public String sentence() {
            return refusal.map(last -> "the gate did not open: " + last.reason())
                    .orElse("the gate is closed");
        }
    }

    /** Why the gate did not open. */
    record Refusal(String reason, Instant at) {
        /** When the gate may be asked to open again. */
        public Instant retryAt() {
            return at.plus(RETRY_AFTER);
        }

        private static boolean over(Optional<Refusal> refusal, Instant now) {
            return refusal.map(last -> ClockSkewGuard.over(last.retryAt(), RETRY_AFTER, now))
                    .orElse(true);
        }
    }

    /**
     * The gate was requested to open.
     *
     * @param since time of the first request
     * @param askedAt time of the last request
     * @param opened when it reported that it is open; probes must then prove it
     */
    record Opening(Instant since, Instant askedAt, String token, Optional<Instant> opened) implements OriginGate {
        @Override
        public Step next(Observation observation, String fresh, Instant now) {
            if (observation.answer().orElse(null) instanceof Answer.Rejected no) {
                return Step.still(new Closed(Optional.of(new Refusal(no.reason(), now))));
            }
            if (!observation.wanted() && observation.withoutUsers()) {
                return Step.close(observation, fresh, Optional.empty(), now);
            }
            Optional<Instant> answered = opened.or(() -> observation
                    .answer()
                    .filter(Answer.Accepted.class::isInstance)
                    .map(yes -> now));
            if (answered.isPresent()) {
                return proved(observation, answered.get(), fresh, now);
            }
            if (ClockSkewGuard.over(since.plus(ANSWER_MAX), ANSWER_MAX, now) && observation.withoutUsers()) {
                String reason = "no answer within " + ANSWER_MAX.toSeconds() + " s"
                        + observation
                                .answer()
                                .map(last ->
                                        last instanceof Answer.InDoubt doubt ? ", last answer: " + doubt.reason() : "")
                                .orElse("");
                return Step.close(observation, fresh, Optional.of(new Refusal(reason, now)), now);
            }
            return ClockSkewGuard.over(askedAt.plus(AGAIN_AFTER), AGAIN_AFTER, now)
                    ? new Step(new Opening(since, now, token, Optional.empty()), Optional.of(Request.OPEN))
                    : Step.still(this);
        }

        private Step proved(Observation observation, Instant answered, String fresh, Instant now) {
            // Users who are there already do not wait for a proof.
            if (observation.carries() || observation.provenSince().test(answered)) {
                return Step.still(new Open(answered, now, token, Optional.empty()));
            }
            if (ClockSkewGuard.over(answered.plus(observation.proofMax()), observation.proofMax(), now)
                    && observation.withoutUsers()) {
                String reason = "it reported open at " + answered.truncatedTo(ChronoUnit.SECONDS)
                        + ", but no quorum reached the origin from outside"
                        + " within "
                        + observation.proofMax().toMinutes() + " min";
                return Step.close(observation, fresh, Optional.of(new Refusal(reason, now)), now);
            }
            return Step.still(new Opening(since, askedAt, token, Optional.of(answered)));
        }

        @Override
        public String sentence() {
            return opened.map(at -> "the gate reported open at " + at.truncatedTo(ChronoUnit.SECONDS)
                            + ", waiting for probes to prove it")
                    .orElse("the gate was requested to open at " + since.truncatedTo(ChronoUnit.SECONDS));
        }
    }

    /**
     * The origin can be reached from outside.
     *
     * @param openedAt when the gate reported that it is open
     * @param idleSince since when no name needs the origin, and no users are there
     */
    record Open(Instant openedAt, Instant provenAt, String token, Optional<Instant> idleSince) implements OriginGate {
        @Override
        public Step next(Observation observation, String fresh, Instant now) {
            if (observation.wanted() || !observation.withoutUsers()) {
                return Step.still(idleSince.isEmpty() ? this : new Open(openedAt, provenAt, token, Optional.empty()));
            }
            Instant idle = ClockSkewGuard.happened(idleSince.orElse(now), now);
            return now.isBefore(idle.plus(IDLE_MAX)) || observation.cached()
                    ? Step.still(new Open(openedAt, provenAt, token, Optional.of(idle)))
                    : Step.close(observation, fresh, Optional.empty(), now);
        }

        @Override
        public String sentence() {
            return "the gate is open since " + provenAt.truncatedTo(ChronoUnit.SECONDS);
        }
    }

    /**
     * The gate was requested to close, or will be when no answer with the origin is cached any more.
     *
     * @param refusal why it is closed again, when it never opened
     */
    record Closing(Instant askedAt, String token, Optional<Refusal> refusal) implements OriginGate {
        @Override
        public Step next(Observation observation, String fresh, Instant now) {
            boolean neededAgain = observation.wanted() && Refusal.over(refusal, now);
            if (observation.carries() || neededAgain) {
                return new Step(new Opening(now, now, fresh, Optional.empty()), Optional.of(Request.OPEN));
            }
            if (observation.answer().orElse(null) instanceof Answer.Accepted) {
                return Step.still(new Closed(refusal));
            }
            return ClockSkewGuard.over(askedAt.plus(RETRY_AFTER), RETRY_AFTER, now) && observation.withoutUsers()
                    ? Step.close(observation, token, refusal, now)
                    : Step.still(this);
        }

        @Override
        public String sentence() {
            return refusal.map(last ->
                            "the gate did not open: " + last.reason() + "; it will be closed once no users may need it")
                    .orElse("the gate is closing");
        }
    }
}
