package dev.trimtab.controller.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Edits of the configuration file that remove something that users need. They wait until an operator accepts them. */
public interface ConfigEdits {
    /** The edit that is waiting now. */
    Optional<Waiting> waiting();

    /** The file that holds the configuration, with the text in force; empty if there is none. */
    Optional<Source> source();

    /** Applies the edit, if the file still contains the same text. */
    Result accept(String digest);

    /** A configuration file. */
    record Source(Path file, String text) {}

    /**
     * One edit.
     *
     * @param digest SHA-256 of its text, in hex
     * @param losses what it removes
     */
    record Waiting(
            @JsonProperty("digest") String digest,
            @JsonProperty("since") Instant since,
            @JsonProperty("removes") List<String> losses) {
        public Waiting {
            losses = List.copyOf(losses);
        }
    }

    /** The result of accepting an edit. */
    sealed interface Result {
        record Accepted() implements Result {}

        /** Nothing was changed, or not yet; {@code why} says what to do. */
        record Refused(String why) implements Result {}
    }
}
