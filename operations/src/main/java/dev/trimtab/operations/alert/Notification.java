package dev.trimtab.operations.alert;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * One notification about an alert.
 *
 * @param sequence counts the notifications about the same alert, from 1
 * @param at when the notification was decided
 * @param alert the alert at that time; with its final sentence when it has ended
 */
public record Notification(
        @JsonProperty("phase") Phase phase,
        @JsonProperty("sequence") int sequence,
        @JsonProperty("at") Instant at,
        @JsonProperty("situation") Alert alert) {
    /** What happened to the alert. */
    public enum Phase {
        BEGUN("begun"),
        /** It affects so many more users than in the last notification that people must hear of it. */
        GROWN("grown"),
        ENDED("ended");

        private final String word;

        Phase(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }
    }

    Notification about(Alert other) {
        return new Notification(phase, sequence, at, other);
    }

    /** The same for every leader. Receivers recognise a repetition after a change of leader by it. */
    public String id() {
        return (alert.kind().word() + "-" + alert.subject()).replaceAll("[^A-Za-z0-9_-]", "_") + "-"
                + alert.since().toEpochMilli() + "-" + sequence;
    }
}
