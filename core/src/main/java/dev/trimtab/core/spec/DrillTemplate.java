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
 * A drill in the configuration. Its defaults apply to requests, too. Those that a command's help shows are plain numbers,
 * because an annotation can quote nothing else.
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
        public static final String RULE =
                "must be longer than ramp and hold together, and at most " + LONGEST.toDays() + "d";

        public static final int RAMP_SECONDS = 0;

        /** For a full failover, and for users who go straight to an origin. */
        public static final int SLOW_RAMP_MINUTES = 5;

        public static final int HOLD_MINUTES = 10;
        public static final int STANDBY_HOLD_MINUTES = 15;

        /** By default, {@code max} is this much longer than ramp and hold together. */
        public static final int MARGIN_MINUTES = 10;

        /** A paused drill ends after this time, unless the operator gives another. */
        public static final int PAUSE_MINUTES = 10;

        /** A time that is not given has the default of the kind. */
        public static Times of(String kind, Optional<Duration> ramp, Optional<Duration> hold, Optional<Duration> max) {
            Duration moves = ramp.orElse(usualRamp(kind));
            Duration stays = hold.orElse(usualHold(kind));
            return new Times(moves, stays, max.orElse(moves.plus(stays).plusMinutes(MARGIN_MINUTES)));
        }

        private static Duration usualRamp(String kind) {
            return kind.equals("full-failover") || kind.equals("origin-only")
                    ? Duration.ofMinutes(SLOW_RAMP_MINUTES)
                    : Duration.ofSeconds(RAMP_SECONDS);
        }

        private static Duration usualHold(String kind) {
            return Duration.ofMinutes(kind.equals("standby-warm") ? STANDBY_HOLD_MINUTES : HOLD_MINUTES);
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
        /** The least share of a standby, and its default. */
        public static final int STANDBY_MIN_PERCENT = 1;

        /** A standby may not work, so few users try it. */
        public static final int STANDBY_MAX_PERCENT = 5;

        public static final String STANDBY_PERCENTS = STANDBY_MIN_PERCENT + " to " + STANDBY_MAX_PERCENT;

        @Override
        public Duration max() {
            return times.max().compareTo(Times.LONGEST) > 0 ? Times.LONGEST : times.max();
        }
    }

    public record InjectFault(FailureClass fault, Duration lasts) implements Action {
        public static final String USUAL_FAULT = "status";
        public static final int LASTS_MINUTES = 10;

        /** A longer fault shows nothing more. */
        public static final int LASTS_MAX_HOURS = 6;
    }

    public record ReplayIncident(String incident) implements Action {}

    public record MoveCanaryRecord() implements Action {}

    public record AwaitCheckIn(Optional<String> person, Duration within) implements Action {
        public static final int WITHIN_MINUTES = 15;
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
