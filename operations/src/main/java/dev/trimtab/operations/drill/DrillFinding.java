package dev.trimtab.operations.drill;

import static dev.trimtab.core.name.SentAs.Form.UNWRAPPED;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.SentAs;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Something that a run has shown, and that somebody must correct.
 *
 * @param id unique in its run: a number, or {@code objective-2} for a missed objective
 * @param task empty for a missed objective that has no owner yet
 */
public record DrillFinding(
        @JsonProperty("id") @SentAs("id") String id,
        @JsonProperty("text") @SentAs("text") String text,

        @JsonProperty("task") @SentAs(value = "task", form = UNWRAPPED)
        Optional<Task> task,

        @JsonProperty("closed") @SentAs(value = "closed", form = UNWRAPPED)
        Optional<Closed> closed) {
    /** Who must correct it until when, and who has entered that. */
    public record Task(
            @JsonProperty("owner") @SentAs("owner") String owner,
            @JsonProperty("due") @SentAs("due") LocalDate due,
            @JsonProperty("actor") @SentAs("enteredBy") String actor,
            @JsonProperty("at") @SentAs("enteredAt") Instant at) {}

    /** @param note what was done */
    public record Closed(
            @JsonProperty("actor") @SentAs("closedBy") String actor,
            @JsonProperty("at") @SentAs("closedAt") Instant at,
            @JsonProperty("note") @SentAs("note") String note) {}

    /** Where a finding stands. */
    public enum State {
        NEEDS_OWNER,
        OPEN,
        CLOSED
    }

    @SentAs("state")
    public State state() {
        return closed.isPresent() ? State.CLOSED : task.isPresent() ? State.OPEN : State.NEEDS_OWNER;
    }

    /** For the audit log. */
    public String sentence() {
        return "finding " + id
                + closed.map(done -> " is closed: " + done.note())
                        .or(() -> task.map(open -> " for " + open.owner() + ", due " + open.due() + ": " + text))
                        .orElse(" needs an owner: " + text);
    }
}
