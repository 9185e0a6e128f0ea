package dev.trimtab.core.plan;

import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.Shares;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What is remembered of a CDN in a region: its state, its relapses, how warm its cache is, whether it is slow, and its faults.
 *
 * @param lastStep when it last gained users in a return or a rebalancing
 */
public record StateWithRelapses(
        TargetState state,
        TargetState.Relapses relapses,
        Cache cache,
        Optional<Slowness> slowness,
        OngoingFaults faults,
        Optional<Instant> lastStep) {
    public static final StateWithRelapses IN = new StateWithRelapses(new TargetState.In(), TargetState.Relapses.NONE);

    /** With a warm cache, and not slow. */
    public StateWithRelapses(TargetState state, TargetState.Relapses relapses) {
        this(
                state,
                relapses,
                Cache.WARM,
                Optional.empty(),
                OngoingFaults.failing(state.out().flatMap(TargetState.Out::impliedFault)),
                Optional.empty());
    }

    /**
     * How much of a cache is filled when no hit ratio is reported.
     *
     * @param filled at time {@code at}, from 0 to 1
     * @param stalledAt since when it does not fill, because the CDN answers none of its users
     */
    public record Cache(double filled, Instant at, Optional<Instant> stalledAt) {
        public static final Cache WARM = new Cache(1, Instant.EPOCH);

        /** Below this share a cache does not stay warm. */
        static final int IN_USE_BP = 100;

        /** With all users of a region, a cache fills in this time. */
        private static final Duration FILLED_BY_ALL = Duration.ofMinutes(5);

        /** With few users it fills in this time. */
        private static final Duration FILLED_BY_FEW = Duration.ofMinutes(30);

        /** Without users it empties in this time. */
        private static final Duration EMPTIED = Duration.ofMinutes(10);

        public Cache(double filled, Instant at) {
            this(filled, at, Optional.empty());
        }

        /** How much is filled now, after the CDN had this share since {@code at}. */
        double at(int shareBp, Instant now) {
            double millis = Math.max(0, Duration.between(at, now).toMillis());
            if (shareBp < IN_USE_BP) {
                return Math.max(0, filled - millis / EMPTIED.toMillis());
            }
            if (stalledAt.isPresent()) {
                return filled;
            }
            double served = (double) shareBp / Shares.WHOLE;
            return Math.min(1, filled + millis * (served / FILLED_BY_ALL.toMillis() + 1.0 / FILLED_BY_FEW.toMillis()));
        }

        /** Whether this share fills it, and it is not full yet. */
        boolean fills(int shareBp, Instant now) {
            return shareBp >= IN_USE_BP && at(shareBp, now) < 1;
        }

        Cache upTo(Instant now) {
            return new Cache(
                    filled,
                    ClockSkewGuard.happened(at, now),
                    stalledAt.map(time -> ClockSkewGuard.happened(time, now)));
        }
    }

    /** Whether users left it because of a fault. After a drain or at a new weight, they come in steps without one. */
    public boolean afterFault() {
        return switch (state) {
            case TargetState.Out out -> !out.cleanSince().equals(Optional.of(out.since()));
            case TargetState.Eased eased -> true;
            case TargetState.Returning returning -> !relapses.backAt().isBefore(returning.since());
            case TargetState.In in -> false;
            case TargetState.Drained drained -> false;
        };
    }

    public StateWithRelapses with(TargetState next) {
        return new StateWithRelapses(next, relapses, cache, slowness, faults, lastStep);
    }

    StateWithRelapses with(TargetState.Relapses next) {
        return new StateWithRelapses(state, next, cache, slowness, faults, lastStep);
    }

    public StateWithRelapses with(Cache next) {
        return new StateWithRelapses(state, relapses, next, slowness, faults, lastStep);
    }

    StateWithRelapses withSlowness(Optional<Slowness> next) {
        return next.equals(slowness) ? this : new StateWithRelapses(state, relapses, cache, next, faults, lastStep);
    }

    public StateWithRelapses withLastStep(Instant at) {
        return new StateWithRelapses(state, relapses, cache, slowness, faults, Optional.of(at));
    }

    public StateWithRelapses with(OngoingFaults next) {
        return next.equals(faults) ? this : new StateWithRelapses(state, relapses, cache, slowness, next, lastStep);
    }

    /** Corrects times that are later than {@code now}, because the clock was ahead when they were noted. */
    @SuppressWarnings("ReferenceEquality") // nearly all states are this one object
    public StateWithRelapses upTo(Instant now) {
        if (this == IN) {
            return this;
        }
        StateWithRelapses past = new StateWithRelapses(
                state.upTo(now),
                relapses.upTo(now),
                cache.upTo(now),
                slowness.map(slow -> slow.upTo(now)),
                faults.upTo(now),
                lastStep.map(at -> ClockSkewGuard.happened(at, now)));
        return past.equals(this) ? this : past;
    }
}
