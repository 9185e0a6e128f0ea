package dev.trimtab.core.observe;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.spec.FailureClass;
import java.util.Optional;

/** Result of one probe. */
public sealed interface Outcome {
    /** All assertions are true. */
    record Pass() implements Outcome {}

    /** Usable, but an assertion of severity DEGRADED is false. */
    record Degraded(FailureClass failureClass) implements Outcome {}

    /** Users would have got an error, a wrong page or no answer. */
    record Fail(FailureClass failureClass) implements Outcome {}

    /** The probe could not run because of a fault of the agent. It says nothing about the target. */
    record Blind() implements Outcome {}

    @JsonProperty("outcome")
    default String word() {
        return switch (this) {
            case Pass pass -> "pass";
            case Degraded degraded -> "degraded";
            case Fail fail -> "fail";
            case Blind blind -> "blind";
        };
    }

    @JsonProperty("class")
    default Optional<FailureClass> failure() {
        return switch (this) {
            case Degraded degraded -> Optional.of(degraded.failureClass());
            case Fail fail -> Optional.of(fail.failureClass());
            case Pass pass -> Optional.empty();
            case Blind blind -> Optional.empty();
        };
    }
}
