package dev.trimtab.core.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.SentAs;
import dev.trimtab.core.spec.FailbackSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The state of a CDN in one region of a name. */
@JsonPropertyOrder({"state"})
public sealed interface TargetState {
    /** Corrects times that are later than {@code now}, because the clock was ahead when they were noted. */
    default TargetState upTo(Instant now) {
        return this;
    }

    /** When users may return after the hold-down, if the CDN stays healthy; empty when it is not healthy or not out. */
    default Optional<Instant> returnsAt() {
        return Optional.empty();
    }

    /** The state in which users have left because of a fault, also during a drain. */
    default Optional<Out> out() {
        return this instanceof Drained drained
                ? drained.failed()
                : this instanceof Out out ? Optional.of(out) : Optional.empty();
    }

    /** Users left it, completely or partly, and do not return yet. */
    sealed interface Away extends TargetState {
        Duration holdDown();

        Optional<Instant> cleanSince();

        /** When users left it. */
        default Instant leftAt() {
            return switch (this) {
                case Out out -> out.since();
                case Eased eased -> eased.steppedAt();
            };
        }

        @Override
        default Optional<Instant> returnsAt() {
            return cleanSince().map(clean -> clean.plus(holdDown()));
        }
    }

    /** In use: gets users by its weight. */
    record In() implements TargetState {}

    /**
     * Out: all users left it because it failed.
     *
     * @param since when it failed
     * @param holdDown how long it must be healthy before users return
     * @param cleanSince since when it has been healthy; errors or a long time without a verdict reset it, without doubling the hold-down
     */
    record Out(
            @SentAs("since") Instant since,
            @SentAs("holdDownMs") Duration holdDown,
            @SentAs("cleanSince") Optional<Instant> cleanSince)
            implements Away {
        /** When its fault began if nothing else is known: unless it is healthy now, it has failed all the time. */
        public Optional<Instant> impliedFault() {
            return cleanSince.isPresent() ? Optional.empty() : Optional.of(since);
        }

        /** The hold-down for messages, in minutes when they are whole. */
        public String holdDownText() {
            return holdDown.toSecondsPart() == 0 ? holdDown.toMinutes() + " min" : holdDown.toSeconds() + " s";
        }

        @Override
        public Out upTo(Instant now) {
            return new Out(
                    ClockSkewGuard.happened(since, now),
                    holdDown,
                    cleanSince.map(clean -> ClockSkewGuard.happened(clean, now)));
        }

        @SentAs("returnsAt")
        @Override
        public Optional<Instant> returnsAt() {
            return Away.super.returnsAt();
        }
    }

    /**
     * Reduced: it lost part of its users, because part of its requests fails and another target is measurably better.
     *
     * @param capBp present maximum share
     * @param steppedAt when this maximum was set
     * @param holdDown how long it must be healthy before users return
     * @param cleanSince since when it has been healthy; errors or a long time without a verdict reset it
     */
    record Eased(
            @JsonProperty("capBp") @SentAs("capBp") int capBp,
            @JsonProperty("steppedAt") @SentAs("steppedAt") Instant steppedAt,
            @JsonProperty("holdDown") Duration holdDown,

            @JsonProperty("cleanSince") @SentAs("cleanSince")
            Optional<Instant> cleanSince)
            implements Away {
        @Override
        public TargetState upTo(Instant now) {
            return new Eased(
                    capBp,
                    ClockSkewGuard.happened(steppedAt, now),
                    holdDown,
                    cleanSince.map(clean -> ClockSkewGuard.happened(clean, now)));
        }
    }

    /**
     * Returning: users come back in steps.
     *
     * @param capBp present maximum share
     * @param steppedAt when this maximum was set
     * @param since when the return began; a cache without a reported hit ratio counts as cold for some time after it
     */
    record Returning(
            @JsonProperty("capBp") @SentAs("capBp") int capBp,
            @JsonProperty("steppedAt") @SentAs("steppedAt") Instant steppedAt,
            @JsonProperty("since") Instant since)
            implements TargetState {
        @Override
        public TargetState upTo(Instant now) {
            return new Returning(capBp, ClockSkewGuard.happened(steppedAt, now), ClockSkewGuard.happened(since, now));
        }
    }

    /**
     * Drained by an operator: gets no users. When the drain ends, users return without a hold-down, unless they had left
     * because of a failure.
     *
     * @param failed the state before the drain if the CDN was out; its hold-down continues during the drain
     */
    record Drained(@SentAs("intervention") String interventionId, Optional<Out> failed) implements TargetState {
        @Override
        public TargetState upTo(Instant now) {
            return new Drained(interventionId, failed.map(out -> out.upTo(now)));
        }
    }

    /**
     * How often it failed again after users had returned. Each relapse adds one to the penalty, which halves every 15
     * minutes in which it has users.
     *
     * @param penalty value at time {@code at}
     * @param at when the penalty was last changed
     * @param backAt when users last returned after a failure; {@link Instant#EPOCH} for never
     */
    record Relapses(
            @JsonProperty("relapses") double penalty,
            @JsonProperty("relapsesAt") Instant at,
            @JsonProperty("backAt") Instant backAt) {
        /** The usual half-life of route flap damping (RFC 7196). */
        public static final Duration HALF_LIFE = Duration.ofMinutes(15);

        public static final Relapses NONE = new Relapses(0, Instant.EPOCH, Instant.EPOCH);

        public Relapses oneMore(Instant now) {
            return new Relapses(penaltyAt(now) + 1, now, backAt);
        }

        public Relapses back(Instant now) {
            return new Relapses(penalty, at, now);
        }

        /** The time without users proves nothing. If it counted, each hold-down would erase the relapse that caused it. */
        Relapses afterAbsence(Instant since, Instant now) {
            return penalty == 0 ? this : new Relapses(penaltyAt(since), now, backAt);
        }

        Relapses upTo(Instant now) {
            return new Relapses(penalty, ClockSkewGuard.happened(at, now), ClockSkewGuard.happened(backAt, now));
        }

        /** Whether one has been counted since users last returned. */
        boolean anySinceReturn() {
            return at.isAfter(backAt);
        }

        /** Whether at least one whole relapse counts at this time. */
        boolean anyAt(Instant time) {
            return penaltyAt(time) >= 1;
        }

        double penaltyAt(Instant now) {
            double halves = (double) Duration.between(at, now).toMillis() / HALF_LIFE.toMillis();
            return penalty * Math.pow(0.5, Math.max(0, halves));
        }

        /** The hold-down after the relapses so far: doubled for each, up to a maximum. */
        public Duration holdDown(FailbackSpec failback, Instant now) {
            if (!failback.doubleOnRelapse()) {
                return failback.holdDown();
            }
            Duration doubled = doubled(failback.holdDown(), now);
            return doubled.compareTo(failback.holdDownMax()) > 0 ? failback.holdDownMax() : doubled;
        }

        /** A time, doubled for each relapse that still counts. */
        Duration doubled(Duration time, Instant now) {
            return time.multipliedBy(1L << Math.min(20, Math.round(penaltyAt(now))));
        }
    }

    /** As it is stored and sent. */
    @SentAs("state")
    default String word() {
        return switch (this) {
            case In in -> "in";
            case Out out -> "out";
            case Eased eased -> "eased";
            case Returning returning -> "returning";
            case Drained drained -> "drained";
        };
    }
}
