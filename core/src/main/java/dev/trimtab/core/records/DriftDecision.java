package dev.trimtab.core.records;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.spec.PublishSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * How the last change by another writer at a provider was handled (drift). It is stored, so that the next leader does
 * not correct a change that a person has repeated.
 */
public record DriftDecision(
        @JsonProperty("course") Course course,
        @JsonProperty("at") Instant at) {
    /**
     * Another writer's change is corrected once, because it may be a mistake. A further change within this time is
     * deliberate, so it stays until an operator decides.
     */
    static final Duration REPEATED_WITHIN = Duration.ofHours(1);

    /** How to handle drift. Stored by name. */
    public enum Course {
        CORRECT,
        /** Leave the records unchanged, as configured by {@code publish.drift}. */
        LEAVE,
        /** Another writer changed the records again after a correction. Leave them and raise an event. */
        LEAVE_REPEATED
    }

    /** How to handle a change that was just found, after this last decision. */
    public static Course next(Optional<DriftDecision> last, PublishSpec.Drift policy, Instant now) {
        if (policy == PublishSpec.Drift.REPORT) {
            return Course.LEAVE;
        }
        return last.filter(known -> known.forbidsCorrection(now)).isPresent() ? Course.LEAVE_REPEATED : Course.CORRECT;
    }

    private boolean forbidsCorrection(Instant now) {
        return waitsForPerson() || (course == Course.CORRECT && !expired(now));
    }

    private boolean waitsForPerson() {
        return course == Course.LEAVE_REPEATED;
    }

    private boolean expired(Instant now) {
        return !now.isBefore(at.plus(REPEATED_WITHIN));
    }

    /** What is still relevant while our records are in place. */
    public Optional<DriftDecision> restored(Instant now) {
        return switch (course) {
            case CORRECT -> expired(now) ? Optional.empty() : Optional.of(this);
            case LEAVE -> Optional.empty();
            case LEAVE_REPEATED -> Optional.of(new DriftDecision(Course.CORRECT, now));
        };
    }

    /** Corrects a time that is later than {@code now}, because the clock was ahead when it was noted. */
    public DriftDecision upTo(Instant now) {
        return new DriftDecision(course, ClockSkewGuard.happened(at, now));
    }
}
