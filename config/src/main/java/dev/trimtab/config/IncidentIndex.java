package dev.trimtab.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The list of the incidents in the library. Their scripts are in module {@code sim}, which depends on this one. To add a
 * script, add a line to the resource {@code LIBRARY}, with the fields of {@link Line} separated by tabs. The tests of
 * {@code sim} have more scripts ({@code heldout}), which were written to find faults in the engine.
 */
public final class IncidentIndex {
    private IncidentIndex() {}

    /**
     * @param right the correct reaction: {@code move}, {@code stay} or {@code mixed}
     * @param course {@code flaps} or {@code steady}. With a fault that flaps, the engine must have fewer bad minutes
     *     and fewer writes than the naive policy. Where nothing may move, it must not write at all
     */
    public record Line(String id, String right, String course, String sentence) {}

    public static List<Line> lines() {
        try (InputStream in = Objects.requireNonNull(
                IncidentIndex.class.getResourceAsStream("LIBRARY"), "the list of incidents is missing")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(line -> line.split("\t", 4))
                    .map(parts -> new Line(parts[0], parts[1], parts[2], parts[3]))
                    .toList();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** Why this is not the id of an incident, with the ids that are; empty when it is one. */
    public static Optional<String> objection(String id) {
        List<String> ids = lines().stream().map(Line::id).toList();
        return ids.contains(id)
                ? Optional.empty()
                : Optional.of("must be an incident of the library" + ProblemText.didYouMean(id, ids) + "; "
                        + ProblemText.oneOf(ids));
    }
}
