package dev.trimtab.operations.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.operations.alert.Alert;
import dev.trimtab.operations.text.Sentence;
import java.util.Arrays;

/**
 * What keeps users on a failing target.
 *
 * @param id of the intervention, safety rule or provider; empty when the kind is sufficient
 * @param why one sentence without full stop, with numbers: who or what blocks the failover
 * @param lift what lifts it
 */
public record Blocker(
        @JsonProperty("blocker") Kind kind,
        @JsonProperty("id") String id,
        @JsonProperty("why") String why,
        Remedy lift) {
    /** All possible causes. */
    public enum Kind {
        FREEZE("freeze", Sentence.FREEZE),
        /** The mode of the name, or a manual failback, requires an operator's approval. */
        APPROVAL("approval", Sentence.APPROVAL),
        /** The name is in mode observe. The notification about it is no alarm. */
        OBSERVE(Alert.OBSERVED, Sentence.OBSERVE),
        /** Another target is healthy but drained by an operator. */
        DRAIN("drain", Sentence.DRAIN),
        PIN("pin", Sentence.PIN),
        /** A safety rule from the configuration. */
        OWN_RULE("own-rule", Sentence.RULE),
        BUILT_IN_RULE("built-in-rule", Sentence.RULE),
        /** The healthy targets have no more capacity. */
        CAPACITY("capacity", Sentence.CAPACITY),
        /** No quorum of networks knows the health of any other target. */
        NO_QUORUM("no-quorum", Sentence.NO_QUORUM),
        NO_LEADER("no-leader", Sentence.NO_LEADER),
        /** A provider does not accept the plan. */
        PROVIDER("provider", Sentence.PROVIDER),
        /** Another target seems healthy but is not proven to be better. */
        NO_PROVEN_DESTINATION("no-proven-destination", Sentence.NO_PROVEN_DESTINATION),
        /** Every other target fails as well. */
        NOTHING_HEALTHY("nothing-healthy", Sentence.NOTHING_HEALTHY);

        private final String word;
        private final Sentence phrase;

        Kind(String word, Sentence phrase) {
            this.word = word;
            this.phrase = phrase;
        }

        /** The value in API and metrics, such as {@code no-quorum}. */
        public String word() {
            return word;
        }

        /** Whether this pages an operator. */
        public boolean pages() {
            return this != OBSERVE;
        }
    }

    /** The same with another remedy. */
    Blocker with(Remedy other) {
        return new Blocker(kind, id, why, other);
    }

    /** The same for a name in mode observe, for which nobody is paged. */
    Blocker observed() {
        return kind == Kind.OBSERVE ? this : new Blocker(Kind.OBSERVE, key(), why, lift);
    }

    /** The kind, or what keeps the users there besides mode observe. */
    Kind cause() {
        String word = id.split(" ", 2)[0];
        return Arrays.stream(Kind.values())
                .filter(other -> kind == Kind.OBSERVE && other.word.equals(word))
                .findFirst()
                .orElse(kind);
    }

    /** Whether no other target works, so that lifting anything else would not help. */
    boolean nothingWorks() {
        return cause() == Kind.NOTHING_HEALTHY;
    }

    /** Whether it concerns all targets, so that the failure of one more needs no new alarm. */
    public boolean noBetterTarget() {
        return kind == Kind.NOTHING_HEALTHY || kind == Kind.NO_PROVEN_DESTINATION;
    }

    /** What keeps the users there, as a part of a sentence. */
    Sentence phrase() {
        return cause().phrase;
    }

    /** Identifies the cause, independent of the names that it affects. */
    public String key() {
        return id.isEmpty() ? kind.word() : kind.word() + " " + id;
    }

    @JsonProperty("lift")
    String liftText() {
        return lift.text();
    }
}
