package dev.trimtab.core.spec;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A drill in the configuration.
 *
 * @param kind as operators write it, such as {@code live-drain}
 * @param of empty for all names with users on the CDN
 * @param regions empty for all regions
 * @param schedule empty when it never starts by itself: it has no schedule that is enabled, or it has a problem. Only its
 *     approvals count then, and the other values may be invalid
 */
public record DrillTemplate(
        String name,
        String kind,
        Optional<SteeredName> of,
        CdnId cdn,
        SortedSet<RegionId> regions,
        Action action,
        Objectives objectives,
        Approvals approvals,
        Optional<DrillSchedule> schedule) {
    public DrillTemplate {
        regions = Collections.unmodifiableSortedSet(new TreeSet<>(regions));
    }

    /** What the drill does. */
    public sealed interface Action {
        /** How long users may be affected. */
        default Duration max() {
            return Duration.ZERO;
        }
    }

    /** How long a drill moves users, how long they stay, and when they return at the latest. */
    public record Times(Duration ramp, Duration hold, Duration max) {
        /** The limit for an operator's drain, too. */
        public static final Duration LONGEST = Duration.ofDays(1);

        /** What {@link #valid} requires of {@code max}. */
        public static final String RULE = "must be longer than ramp and hold together, and at most 1d";

        /** By default, {@code max} is this much longer than ramp and hold together. */
        public static final Duration USUAL_MARGIN = Duration.ofMinutes(10);

        /** A time that is not given has the default of the kind. */
        public static Times of(String kind, Optional<Duration> ramp, Optional<Duration> hold, Optional<Duration> max) {
            Duration moves = ramp.orElse(usualRamp(kind));
            Duration stays = hold.orElse(usualHold(kind));
            return new Times(moves, stays, max.orElse(moves.plus(stays).plus(USUAL_MARGIN)));
        }

        public static Duration usualRamp(String kind) {
            return Duration.ofMinutes(kind.equals("full-failover") || kind.equals("origin-only") ? 5 : 0);
        }

        public static Duration usualHold(String kind) {
            return Duration.ofMinutes(kind.equals("standby-warm") ? 15 : 10);
        }

        public boolean valid() {
            return max.compareTo(ramp.plus(hold)) > 0 && max.compareTo(LONGEST) <= 0;
        }
    }

    /**
     * Moves real users. The last three values are its guardrails; an empty one has the default of every drill.
     *
     * @param shareBp empty for a drain, for the least share of a standby, and for as many users as an origin can take
     */
    public record MoveUsers(
            Optional<Integer> shareBp,
            Times times,
            Optional<Integer> errorRatioBp,
            Optional<Duration> latency,
            Optional<Long> originRps)
            implements Action {
        @Override
        public Duration max() {
            return times.max().compareTo(Times.LONGEST) > 0 ? Times.LONGEST : times.max();
        }
    }

    public record InjectFault(FailureClass fault, Duration lasts) implements Action {
        public static final Duration USUALLY_LASTS = Duration.ofMinutes(10);
    }

    public record ReplayIncident(String incident) implements Action {}

    public record MoveTestRecord() implements Action {}

    public record AwaitCheckIn(Optional<String> person, Duration within) implements Action {
        public static final Duration USUALLY_WITHIN = Duration.ofMinutes(15);
    }

    /** Time limits; an empty one has the default of every drill. */
    public record Objectives(
            Optional<Duration> detect,
            Optional<Duration> decide,
            Optional<Duration> apply,
            Optional<Duration> propagate,
            Optional<Duration> restore) {
        public static final Duration USUAL_APPLY = Duration.ofMinutes(1);
        public static final Duration USUAL_PROPAGATE = Duration.ofMinutes(5);

        /** Allows a return in steps of ten points, five minutes apart. */
        public static final Duration USUAL_RESTORE = Duration.ofHours(2);
    }

    /** @param within how long a run waits for them */
    public record Approvals(int required, Duration within) {
        public static final Duration USUALLY_WITHIN = Duration.ofHours(1);
    }
}
