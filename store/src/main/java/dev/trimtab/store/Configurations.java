package dev.trimtab.store;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.core.name.SentAs;
import dev.trimtab.core.port.StoreException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/**
 * The revisions of the configuration in the store, for controllers that are configured by the API. The newest intact
 * revision is in force. A revision older than one seen before never comes into force. Revisions are never overwritten.
 *
 * <p>Most installations review and roll out a file. The API is for those that have no place for one, and for sites that
 * must change at the same time.
 */
public final class Configurations {
    private static final String ALL = "SELECT revision, at_ms, actor, reason, body, seal FROM configuration";

    private final Availability availability;
    private final String where;
    private volatile Known known = new Known(Optional.empty(), List.of(), false);
    private volatile Optional<String> localCopy = Optional.empty();
    private Optional<Runnable> waiting = Optional.empty();
    private Consumer<Optional<Damaged>> listener = damaged -> {};

    /** @param damaged damaged revisions that are newer than {@code newest}, the newest first */
    private record Known(Optional<Revision> newest, List<Damaged> damaged, boolean read) {
        long last() {
            return newestDamaged()
                    .map(Damaged::revision)
                    .or(() -> newest)
                    .map(Revision::number)
                    .orElse(0L);
        }

        Optional<Damaged> newestDamaged() {
            return damaged.stream().findFirst();
        }
    }

    /**
     * One revision: the text, who applied it and why.
     *
     * @param number counts up from 1 without gaps
     */
    @JsonPropertyOrder({"id"})
    public record Revision(
            @JsonProperty("revision") long number,
            @JsonProperty("at") @SentAs("at") Instant at,
            @JsonProperty("actor") @SentAs("actor") String actor,
            @JsonProperty("reason") @SentAs("reason") String reason,
            @JsonProperty("text") String text) {
        @SentAs("id")
        String id() {
            return String.valueOf(number);
        }
    }

    /**
     * A revision whose text no longer matches its checksum.
     *
     * @param revision without its text, which is damaged
     * @param checksum of the text that was stored
     * @param sentence what is wrong and how to repair it
     */
    public record Damaged(Revision revision, String checksum, String sentence) {
        private Optional<Revision> restoredFrom(String text) {
            return RowChecksum.matches(checksum, Long.toString(revision.number()), text)
                    ? Optional.of(
                            new Revision(revision.number(), revision.at(), revision.actor(), revision.reason(), text))
                    : Optional.empty();
        }
    }

    Configurations(Availability availability, String where) {
        this.availability = availability;
        this.where = where;
    }

    /** Whether the store has been read. Until then it is unknown whether it holds a configuration. */
    public boolean known() {
        return known.read;
    }

    /**
     * Sets the configuration that this controller used last. It replaces a damaged text in the store if it matches that
     * text's checksum.
     */
    public void useLocalCopy(String text) {
        localCopy = Optional.of(text);
    }

    /** The revision in force, as far as known now; empty if there is no intact revision. */
    public Optional<Revision> newest() {
        Known now = known;
        return localCopy
                .flatMap(text -> now.damaged.stream()
                        .flatMap(one -> one.restoredFrom(text).stream())
                        .findFirst())
                .or(() -> now.newest);
    }

    /** The newest revision if its text in the store is damaged. */
    public Optional<Damaged> damaged() {
        return known.newestDamaged();
    }

    /** The highest revision number, damaged or not; 0 if there is none. */
    public long last() {
        return known.last();
    }

    /**
     * Adds a revision. When this returns true, the revision is stored durably.
     *
     * @return false when its number does not follow the newest one; then nothing was changed
     * @throws StoreException when it was not stored or the outcome is unknown
     */
    public boolean put(Revision next) {
        boolean[] stored = {false};
        Known after = availability.write(handle -> {
            long newest = highest(handle);
            stored[0] = next.number() == newest + 1 && insert(handle, next);
            return read(handle, newest + 1);
        });
        take(after);
        return stored[0];
    }

    static boolean insert(Handle handle, Revision next) {
        return insert(handle, next, RowChecksum.of(Long.toString(next.number()), next.text()));
    }

    /**
     * @param checksum the checksum as it was stored, even if it does not match: a damaged row must stay recognisable as
     *     damaged
     */
    static boolean insert(Handle handle, Revision next, String checksum) {
        return handle.execute(
                        "INSERT INTO configuration (revision, at_ms, actor, reason, body, seal) VALUES (?, ?, ?, ?, ?, ?)"
                                + " ON CONFLICT (revision) DO NOTHING",
                        next.number(),
                        next.at().toEpochMilli(),
                        next.actor(),
                        next.reason(),
                        next.text(),
                        checksum)
                == 1;
    }

    /**
     * The revision with this number, if there is one.
     *
     * @throws StoreException when the store cannot be read, or the text is damaged
     */
    public Optional<Revision> revision(long number) {
        return availability.runAuxiliary(handle -> handle.createQuery(ALL + " WHERE revision = :number")
                .bind("number", number)
                .map((row, context) -> {
                    if (!matches(row)) {
                        throw StoreException.refused(damage(number), new IllegalStateException("seal"));
                    }
                    return revision(row, row.getString(5));
                })
                .findOne());
    }

    /**
     * At most {@code most} revisions with a lower number than {@code before}, without their texts, the newest first.
     *
     * @throws StoreException when the store cannot be read
     */
    public List<Revision> history(long before, int most) {
        return availability.runAuxiliary(
                handle -> handle.createQuery("SELECT revision, at_ms, actor, reason FROM configuration"
                                + " WHERE revision < :before ORDER BY revision DESC LIMIT :most")
                        .bind("before", before)
                        .bind("most", most)
                        .map((row, context) -> revision(row, ""))
                        .list());
    }

    private static Revision revision(ResultSet row, String text) throws SQLException {
        return new Revision(
                row.getLong(1), Instant.ofEpochMilli(row.getLong(2)), row.getString(3), row.getString(4), text);
    }

    private static boolean matches(ResultSet row) throws SQLException {
        return RowChecksum.matches(row.getString(6), row.getString(1), row.getString(5));
    }

    private String damage(long number) {
        return where + " is damaged: the checksum of revision " + number + " of the configuration does not match";
    }

    private static long highest(Handle handle) {
        return handle.createQuery("SELECT COALESCE(MAX(revision), 0) FROM configuration")
                .mapTo(Long.class)
                .one();
    }

    /** Reads what has changed. Only the store's own thread calls this. */
    Runnable refresh(Handle handle) {
        Known next = read(handle, highest(handle));
        return () -> {
            take(next);
            runWaiting();
        };
    }

    private Known read(Handle handle, long highest) {
        Known before = known;
        // Damaged revisions are read again each time, because an administrator may repair them in the database.
        if (before.read && before.damaged.isEmpty() && before.last() >= highest) {
            return before;
        }
        List<Damaged> damaged = new ArrayList<>();
        for (long number : newerThan(handle, before.newest.map(Revision::number).orElse(0L))) {
            Optional<Revision> good = handle.createQuery(ALL + " WHERE revision = :number")
                    .bind("number", number)
                    .map((row, context) -> {
                        if (matches(row)) {
                            return Optional.of(revision(row, row.getString(5)));
                        }
                        damaged.add(new Damaged(
                                revision(row, ""),
                                row.getString(6),
                                damage(number) + "; apply a new configuration (trimtab config apply)"));
                        return Optional.<Revision>empty();
                    })
                    .findOne()
                    .flatMap(found -> found);
            if (good.isPresent()) {
                return new Known(good, List.copyOf(damaged), true);
            }
        }
        return new Known(before.newest, List.copyOf(damaged), true);
    }

    /** All revision numbers above this one, the newest first. */
    private static List<Long> newerThan(Handle handle, long number) {
        return handle.createQuery("SELECT revision FROM configuration WHERE revision > :number ORDER BY revision DESC")
                .bind("number", number)
                .mapTo(Long.class)
                .list();
    }

    /**
     * Runs the action once the configuration in force is known: at once if it is known already, otherwise later on the
     * store's own thread. While all revisions are damaged, the configuration is unknown.
     */
    public void whenKnown(Runnable then) {
        synchronized (this) {
            if (unknown()) {
                waiting = Optional.of(then);
                return;
            }
        }
        then.run();
    }

    private boolean unknown() {
        return !known.read || (newest().isEmpty() && damaged().isPresent());
    }

    private void runWaiting() {
        Optional<Runnable> then = Optional.empty();
        synchronized (this) {
            if (!unknown()) {
                then = waiting;
                waiting = Optional.empty();
            }
        }
        then.ifPresent(Runnable::run);
    }

    /**
     * Sets the listener that is called once for each damaged newest revision, and with an empty value when it has been
     * replaced. If there is a damaged revision already, the listener is called at once.
     */
    public void onDamage(Consumer<Optional<Damaged>> next) {
        Optional<Damaged> already;
        synchronized (this) {
            listener = next;
            already = damaged();
        }
        if (already.isPresent()) {
            next.accept(already);
        }
    }

    private void take(Known next) {
        Runnable notify = () -> {};
        synchronized (this) {
            Optional<Damaged> before = damaged();
            if (!known.read || before.isPresent() || next.last() > known.last()) {
                known = next;
            }
            Optional<Damaged> now = damaged();
            if (!now.equals(before)) {
                Consumer<Optional<Damaged>> current = listener;
                notify = () -> current.accept(now);
            }
        }
        notify.run();
    }

    /**
     * Stores the newest known revision again if the database server was reset to an older state. Returns the number of
     * restored revisions.
     */
    int restoreMissing(Handle handle) {
        return known.newest
                .filter(newest -> newest.number() > highest(handle))
                .filter(newest -> insert(handle, newest))
                .map(newest -> 1)
                .orElse(0);
    }
}
