package dev.trimtab.core.sync;

import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.TextsRead;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * TXT records with which a person stops all writes when the API is out of reach: {@code _trimtab-hold.www.example.com}
 * with a text that begins with {@code hold}. It applies to that name and to every name below it in the same zone. They
 * are read where the records are written, so no name server has to be found or to answer.
 *
 * <p>Before each write, {@link #read} reads the records of the name. {@link #recent} finds those of names that need
 * no write now, so that operators see them. Safe for use by all lanes.
 *
 * <p>A record that was found counts until a read shows that it is gone. While it is unknown whether there is one, an alarm says so:
 * failovers, drains and pins are still written, and all other changes wait. Adopting, retiring and restoring respect the record, too.
 */
public final class HoldRecords {

    /** How often a record is read while its names need no write. */
    private static final Duration EVERY = Duration.ofMinutes(1);

    /** Reads that fail for less than this time are no alarm while no write needs them. */
    static final Duration UNREADABLE_AFTER = Duration.ofMinutes(3);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Map<Place, Seen> seen = new ConcurrentHashMap<>();

    private record Place(ProviderId provider, SteeredName owner) {}

    /**
     * @param at time of the last attempt
     * @param failingSince empty when the last read succeeded
     */
    private record Seen(Instant at, List<String> texts, Optional<Instant> failingSince, String failure) {
        static final Seen NEVER = new Seen(Instant.EPOCH, List.of(), Optional.empty(), "");

        boolean failingFor(Duration time, Instant now) {
            return failingSince.filter(since -> !now.isBefore(since.plus(time))).isPresent();
        }

        static Seen read(Instant now, List<String> texts) {
            return new Seen(now, texts, Optional.empty(), "");
        }

        Seen attempted(Instant now) {
            return new Seen(now, texts, failingSince, failure);
        }

        Seen failed(String reason) {
            return new Seen(at, texts, failingSince.or(() -> Optional.of(at)), reason);
        }
    }

    /** For a single write of an operator; see {@link #read}. */
    public static Optional<Hold> of(DnsProvider provider, SteeredName name, Duration timeout) {
        return new HoldRecords().read(provider, name, Optional.empty(), Priority.ORDINARY, timeout, Instant.EPOCH);
    }

    /**
     * What stops writes of a name; empty when nothing does. A read that fails is continued once.
     *
     * @param known what was found for this name before
     */
    Optional<Hold> read(
            DnsProvider provider,
            SteeredName name,
            Optional<Hold> known,
            Priority priority,
            Duration timeout,
            Instant now) {
        List<SteeredName> unread = new ArrayList<>(owners(name));
        String failure = "";
        for (int attempt = 0; attempt < 2; attempt++) {
            TextsRead read = provider.texts(List.copyOf(unread), priority, timeout.dividedBy(2));
            unread.removeAll(note(provider, unread, read, now));
            Optional<Hold> found = read.byOwner().entrySet().stream()
                    .flatMap(one -> hold(one.getKey(), one.getValue()).stream())
                    .findFirst();
            if (found.isPresent() || !(read instanceof TextsRead.Unreadable failed)) {
                return found;
            }
            failure = failed.reason();
        }
        return Optional.of(
                lastFound(provider, unread).or(() -> unrefuted(known, unread)).orElse(Hold.unreadable(failure)));
    }

    /** Remembers the records for all names that share them. Returns the owners that were read. */
    private List<SteeredName> note(DnsProvider provider, List<SteeredName> asked, TextsRead read, Instant now) {
        List<SteeredName> owners = List.copyOf(
                read instanceof TextsRead.Read ? asked : read.byOwner().keySet());
        owners.forEach(owner ->
                put(provider, owner, Seen.read(now, read.byOwner().getOrDefault(owner, List.of()))));
        return owners;
    }

    private Optional<Hold> lastFound(DnsProvider provider, List<SteeredName> owners) {
        return owners.stream()
                .flatMap(owner -> hold(owner, last(provider, owner).texts()).stream())
                .findFirst();
    }

    /** The known record, if it is one of those that could not be read. */
    private static Optional<Hold> unrefuted(Optional<Hold> known, List<SteeredName> unread) {
        return known.filter(before -> before.kind() == Hold.Kind.RECORD
                && unread.stream().anyMatch(owner -> owner.withoutDot().equals(before.record())));
    }

    /**
     * The same for a name that needs no write now. Each record is read once a minute, because names share those of their
     * parents.
     *
     * @param known what was found before, by this method or by a write
     */
    Optional<Hold> recent(SteeredName name, DnsProvider provider, Optional<Hold> known, Instant now) {
        List<SteeredName> owners = owners(name);
        List<SteeredName> due = owners.stream()
                .filter(owner -> ClockSkewGuard.passed(last(provider, owner).at(), EVERY, now))
                .toList();
        if (!due.isEmpty()) {
            // Noted first, so that other names do not read the same records meanwhile.
            due.forEach(owner -> put(provider, owner, last(provider, owner).attempted(now)));
            TextsRead read = provider.texts(due, Priority.ORDINARY, TIMEOUT);
            List<SteeredName> noted = note(provider, due, read, now);
            if (read instanceof TextsRead.Unreadable failed) {
                due.stream()
                        .filter(owner -> !noted.contains(owner))
                        .forEach(owner ->
                                put(provider, owner, last(provider, owner).failed(failed.reason())));
            }
        }
        List<SteeredName> unread = owners.stream()
                .filter(owner -> last(provider, owner).failingSince().isPresent())
                .toList();
        return lastFound(provider, owners)
                .or(() -> unrefuted(known, unread))
                .or(() -> unread.stream()
                        .findFirst()
                        .map(owner -> last(provider, owner))
                        .flatMap(last -> last.failingFor(UNREADABLE_AFTER, now)
                                ? Optional.of(Hold.unreadable(last.failure()))
                                : known.filter(before -> before.kind() == Hold.Kind.UNREADABLE)));
    }

    private Seen last(DnsProvider provider, SteeredName owner) {
        return seen.getOrDefault(new Place(provider.id(), owner), Seen.NEVER);
    }

    private void put(DnsProvider provider, SteeredName owner, Seen now) {
        seen.put(new Place(provider.id(), owner), now);
    }

    /** Forgets everything, so that removed names leave nothing behind. */
    void clear() {
        seen.clear();
    }

    /** What TXT records mean for writes; empty when none is a hold record. */
    private static Optional<Hold> hold(SteeredName owner, List<String> texts) {
        return texts.stream()
                .filter(text -> text.strip().toLowerCase(Locale.ROOT).startsWith("hold"))
                .findFirst()
                .map(text -> new Hold(
                        Hold.Kind.RECORD,
                        owner.withoutDot(),
                        "the TXT record " + owner + " (\"" + text + "\") stops all writes; delete it to resume"));
    }

    /** The record of the name and those of all its parents with two labels or more. */
    private static List<SteeredName> owners(SteeredName name) {
        List<SteeredName> owners = new ArrayList<>();
        String parent = name.withoutDot();
        while (parent.contains(".")) {
            String owner = TextsRead.HOLD_LABEL + (parent.startsWith("*.") ? parent.substring(2) : parent) + ".";
            // A longer name than DNS allows has no record.
            if (owner.length() <= SteeredName.CHARACTERS_MAX) {
                owners.add(SteeredName.of(owner));
            }
            parent = parent.substring(parent.indexOf('.') + 1);
        }
        return owners.stream().distinct().toList();
    }
}
