package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.event.PrintableText;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.operations.audit.AuditEntry;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Something that has happened, from an event or from the audit.
 *
 * @param position follows from the content alone, so it is the same in journal and store, and on every controller
 * @param type of the event, or the action in the audit
 */
record TimelineItem(
        @JsonUnwrapped Position position,
        @JsonProperty("kind") Kind kind,
        @JsonProperty("type") String type,
        @JsonProperty("severity") Event.Severity severity,
        @JsonProperty("name") @JsonInclude(NON_ABSENT) Optional<SteeredName> name,
        @JsonProperty("actor") @JsonInclude(NON_ABSENT) Optional<String> actor,
        @JsonProperty("sentence") String sentence) {

    /** In the order of cause and effect. */
    enum Kind {
        PERSON(0),
        VERDICT(1),
        OTHER(2),
        WRITE(3);

        /** Part of the ids, so it must not change. */
        private final long rank;

        Kind(long rank) {
            this.rank = rank;
        }

        static Kind of(Event event) {
            if (event.facts().containsKey("actor")) {
                return PERSON;
            }
            if (event.type() == Event.Type.DECISION_MADE || event.type().word().startsWith("write.")) {
                return WRITE;
            }
            return event.type() == Event.Type.VERDICT_CHANGED ? VERDICT : OTHER;
        }

        static Kind of(AuditEntry entry) {
            return entry.actor().equals("trimtab") || entry.actor().startsWith("vantage ") ? OTHER : PERSON;
        }
    }

    /** @param rank orders the items of one millisecond: the kind, then a hash of the content */
    @JsonPropertyOrder({"id"})
    record Position(long millis, long rank) implements Comparable<Position> {
        static final Position NEWEST = new Position(Long.MAX_VALUE, Long.MAX_VALUE);

        private static final Pattern ID = Pattern.compile("(\\d{1,15})-([0-7][0-9a-f]{15})");
        private static final Comparator<Position> ORDER =
                Comparator.comparingLong(Position::millis).thenComparingLong(Position::rank);

        private static Position of(Instant at, Kind kind, String content) {
            CRC32 checksum = new CRC32();
            checksum.update(content.getBytes(StandardCharsets.UTF_8));
            long hash = (checksum.getValue() << 28) | (content.hashCode() & 0xfffffffL);
            return new Position(at.toEpochMilli(), (kind.rank << 60) | hash);
        }

        /** The position of the newest item that this time can have. */
        static Position last(Instant at) {
            return new Position(at.toEpochMilli(), Long.MAX_VALUE);
        }

        /** Reads an id or a time. */
        static Position parse(String text) {
            Matcher id = ID.matcher(text);
            try {
                return id.matches()
                        ? new Position(Long.parseLong(id.group(1)), Long.parseLong(id.group(2), 16))
                        : last(Instant.parse(text));
            } catch (DateTimeParseException | ArithmeticException neither) {
                throw new ApiProblem(
                        ApiProblem.Code.VALIDATION_FAILED,
                        "before must be the id of an item, or a time such as 2026-01-31T09:30:00Z");
            }
        }

        @JsonProperty("at")
        public Instant at() {
            return Instant.ofEpochMilli(millis);
        }

        @Override
        public int compareTo(Position other) {
            return ORDER.compare(this, other);
        }

        @Override
        @JsonProperty("id")
        public String toString() {
            return millis + "-" + HexFormat.of().toHexDigits(rank);
        }
    }

    static TimelineItem of(Event event) {
        Kind kind = Kind.of(event);
        String type = event.type().word();
        boolean fails = kind == Kind.VERDICT && !"HEALTHY".equals(event.facts().get("state"));
        return new TimelineItem(
                Position.of(
                        event.at(),
                        kind,
                        type + event.name().map(SteeredName::value).orElse("") + event.sentence()),
                kind,
                type,
                fails ? Event.Severity.WARNING : event.type().severity(),
                event.name(),
                Optional.ofNullable(event.facts().get("actor")),
                event.sentence());
    }

    /** @param name the only name that the action concerns */
    static TimelineItem of(AuditEntry entry, Optional<SteeredName> name) {
        Kind kind = Kind.of(entry);
        return new TimelineItem(
                Position.of(entry.at(), kind, entry.id()),
                kind,
                entry.action(),
                entry.action().equals("access.denied") ? Event.Severity.WARNING : Event.Severity.NOTICE,
                name,
                Optional.of(entry.actor()).filter(any -> kind == Kind.PERSON),
                PrintableText.text(deed(entry) + entry.sentence()));
    }

    /** The sentence of an entry about an intervention is the same for its start and its end. */
    private static String deed(AuditEntry entry) {
        String[] words = entry.action().split("\\.", 2);
        if (words.length < 2 || !List.of("drain", "pin", "freeze").contains(words[0])) {
            return Kind.of(entry) == Kind.PERSON
                    ? entry.actor() + " (" + entry.action() + " " + entry.subject() + "): "
                    : "";
        }
        return entry.actor() + " " + words[1] + "ed a " + words[0] + ": ";
    }
}
