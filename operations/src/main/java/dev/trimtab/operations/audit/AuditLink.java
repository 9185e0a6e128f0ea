package dev.trimtab.operations.audit;

import static dev.trimtab.core.name.SentAs.Form.UNWRAPPED;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.core.name.SentAs;
import dev.trimtab.core.name.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An audit entry with its place in the hash chain of one controller. Each entry contains the hash of the previous one.
 * After a change of leader, the entry also contains the newest hashes of all other chains. So entries cannot be changed
 * or cut off unnoticed.
 *
 * @param sequence from 1, without gaps
 * @param previous hash of the previous entry; {@link #START} for the first one
 * @param heads newest entries of the other chains: controller to {@code sequence:hash}; empty except after a change of
 *     leader
 */
@JsonPropertyOrder({"at"})
public record AuditLink(
        @JsonProperty("controller") @SentAs("controller") String controller,
        @JsonProperty("sequence") @SentAs("sequence") long sequence,
        @JsonProperty("previous") String previous,

        @JsonProperty("entry") @SentAs(value = "entry", form = UNWRAPPED)
        AuditEntry entry,

        @JsonProperty("heads") SortedMap<String, String> heads,
        @JsonProperty("hash") @SentAs("hash") String hash) {
    /** The previous hash of the first entry. */
    public static final String START = "0".repeat(64);

    public AuditLink {
        heads = Collections.unmodifiableSortedMap(new TreeMap<>(heads));
    }

    /** The entry after {@code last} in the chain of a controller. */
    public static AuditLink after(
            Optional<AuditLink> last, String controller, AuditEntry entry, SortedMap<String, String> heads) {
        long sequence = last.map(link -> link.sequence + 1).orElse(1L);
        String previous = last.map(link -> link.hash).orElse(START);
        return new AuditLink(
                controller, sequence, previous, entry, heads, hash(controller, sequence, previous, entry, heads));
    }

    /** How other chains refer to this entry. */
    public String head() {
        return sequence + ":" + hash;
    }

    /** A sentence if the entry does not match its own hash. Only {@link #flaws} finds entries that are missing. */
    public Optional<String> flaw() {
        return hash.equals(hash(controller, sequence, previous, entry, heads))
                ? Optional.empty()
                : Optional.of("audit of " + controller + ": entry " + sequence + " was changed");
    }

    /**
     * Verifies the chains. Returns one sentence for each entry that was changed or is missing.
     *
     * @param chains complete chains, by controller
     */
    public static List<String> flaws(SortedMap<String, List<AuditLink>> chains) {
        List<String> flaws = new java.util.ArrayList<>();
        chains.forEach((controller, chain) -> {
            String previous = START;
            long sequence = 0;
            for (AuditLink link : chain) {
                sequence++;
                if (link.sequence != sequence) {
                    flaws.add("audit of " + controller + ": entry " + sequence + " is missing: " + link.sequence
                            + " follows instead");
                    return;
                }
                if (!link.previous.equals(previous)) {
                    flaws.add("audit of " + controller + ": entry " + sequence + " does not follow the one before it");
                    return;
                }
                Optional<String> changed = link.flaw();
                if (changed.isPresent()) {
                    flaws.add(changed.get());
                    return;
                }
                previous = link.hash;
            }
        });
        chains.values()
                .forEach(chain -> chain.forEach(link -> link.heads.forEach((other, head) -> {
                    boolean exists = chains.getOrDefault(other, List.of()).stream()
                            .anyMatch(candidate -> candidate.head().equals(head));
                    if (!exists) {
                        flaws.add("audit of " + other + ": entry " + head.replaceAll(":.*", "") + ", which "
                                + link.controller + " recorded when it became leader, is missing or was changed");
                    }
                })));
        return flaws;
    }

    private static String hash(
            String controller, long sequence, String previous, AuditEntry entry, SortedMap<String, String> heads) {
        MessageDigest digest = Sha256.begin();
        // The length before each part ensures that different entries never have the same bytes.
        for (String part : List.of(
                controller,
                Long.toString(sequence),
                previous,
                entry.id(),
                Long.toString(entry.at().toEpochMilli()),
                entry.actor(),
                entry.action(),
                entry.subject(),
                entry.sentence(),
                heads.toString())) {
            byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
            digest.update((bytes.length + ":").getBytes(StandardCharsets.US_ASCII));
            digest.update(bytes);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    @SentAs("at")
    Instant at() {
        return entry.at();
    }
}
