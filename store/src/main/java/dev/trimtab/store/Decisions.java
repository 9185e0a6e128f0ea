package dev.trimtab.store;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.EventSink;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/**
 * The history of decisions, taken from events about names. Entries are kept for {@link #KEPT}, at most
 * {@link #PER_NAME} for each name. A bounded queue passes them to the store's own thread, so that the control loop
 * never waits for a disk. Events that do not fit into the queue are dropped and counted.
 */
public final class Decisions implements EventSink {
    static final Duration KEPT = Duration.ofDays(30);
    static final int PER_NAME = 1_000;
    /** Names that one transaction prunes. With {@link #PER_NAME} entries each, this is fast even on a slow disk. */
    static final int NAMES_AT_ONCE = 50;

    static final String INSERT = "INSERT INTO decision (controller, at_ms, position, name, type, sentence, facts)"
            + " VALUES (:controller, :at, :position, :name, :type, :sentence, :facts) ON CONFLICT DO NOTHING";

    private static final int WAITING_MAX = 20_000;
    private static final Set<Event.Type> RECORDED = Set.of(
            Event.Type.DECISION_MADE,
            Event.Type.DECISION_HELD,
            Event.Type.DECISION_RECORDED,
            Event.Type.PLAN_RECOMMENDED,
            Event.Type.PLAN_WITHDRAWN,
            Event.Type.WRITE_ACCEPTED,
            Event.Type.NAME_RETIRED,
            Event.Type.TRIAL_MOVED,
            Event.Type.TRIAL_ALERTED,
            Event.Type.TRIAL_COUNTED);

    private final ArrayBlockingQueue<Waiting> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong position = new AtomicLong();
    private final Availability availability;
    private final String controller;

    /**
     * The position is part of the row's key, so an event that is stored twice after a lost answer appears only once.
     */
    private record Waiting(long position, Event event) {}

    /** The number of a name's entries and the time of the oldest one. */
    private record Extent(String name, long entries, long oldest) {}

    /** One entry of the history. */
    public record Entry(
            @JsonProperty("at") Instant at,
            @JsonProperty("controller") String controller,
            @JsonProperty("type") String type,
            @JsonProperty("sentence") String sentence,
            String facts) {}

    Decisions(Availability availability, String controller) {
        this.availability = availability;
        this.controller = controller;
    }

    @Override
    public void accept(Event event) {
        if (RECORDED.contains(event.type())
                && event.name().isPresent()
                && !waiting.offer(new Waiting(position.incrementAndGet(), event))) {
            dropped.incrementAndGet();
        }
    }

    /** Events that were dropped because the queue was full while the store was unavailable. */
    public long dropped() {
        return dropped.get();
    }

    /** Stores the queued events. If that fails, they return to the queue. Only the store's own thread calls this. */
    void flush() {
        List<Waiting> taken = new ArrayList<>();
        waiting.drainTo(taken);
        if (taken.isEmpty()) {
            return;
        }
        try {
            availability.runAuxiliary(handle -> insert(handle, taken));
        } catch (RuntimeException | Error unavailable) {
            for (Waiting one : taken) {
                if (!waiting.offer(one)) {
                    dropped.incrementAndGet();
                }
            }
            throw unavailable;
        }
    }

    private int insert(Handle handle, Collection<Waiting> taken) {
        PreparedBatch batch = handle.prepareBatch(INSERT);
        taken.forEach(one -> add(
                batch, controller, one.position, one.event.name().orElseThrow().value(), one.event));
        return batch.execute().length;
    }

    static void add(PreparedBatch batch, String controller, long position, String name, Event event) {
        batch.bind("controller", controller)
                .bind("at", event.at().toEpochMilli())
                .bind("position", position)
                .bind("name", name)
                .bind("type", event.type().word())
                .bind("sentence", event.sentence())
                .bind("facts", StateFile.json().valueToTree(event.facts()).toString())
                .add();
    }

    /** All entries of a name, the newest first. */
    public List<Entry> of(SteeredName name) {
        return of(name, PER_NAME);
    }

    /** The latest entries of a name, the newest first. */
    public List<Entry> of(SteeredName name, int limit) {
        return availability.runAuxiliary(handle -> handle.createQuery("SELECT at_ms, controller, type, sentence, facts"
                        + " FROM decision WHERE name = :name ORDER BY at_ms DESC, position DESC LIMIT :limit")
                .bind("name", name.value())
                .bind("limit", limit)
                .map((row, context) -> new Entry(
                        Instant.ofEpochMilli(row.getLong(1)),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getString(5)))
                .list());
    }

    /**
     * Deletes entries that are too old or too many, for the next {@link #NAMES_AT_ONCE} names in the index. This avoids
     * reading the whole table at once.
     *
     * @param after the last name of the previous portion; empty at the beginning
     * @return the last name of this portion; empty when no names are left
     */
    static Optional<String> prune(Handle handle, String after, Instant now) {
        List<Extent> next = handle.createQuery("SELECT name, COUNT(*), MIN(at_ms) FROM decision WHERE name > :after"
                        + " GROUP BY name ORDER BY name LIMIT :names")
                .bind("after", after)
                .bind("names", NAMES_AT_ONCE)
                .map((row, context) -> new Extent(row.getString(1), row.getLong(2), row.getLong(3)))
                .list();
        long tooOld = now.minus(KEPT).toEpochMilli();
        for (Extent extent : next) {
            long kept = extent.entries > PER_NAME ? Math.max(tooOld, oldestKept(handle, extent.name)) : tooOld;
            if (extent.oldest < kept) {
                handle.execute("DELETE FROM decision WHERE name = ? AND at_ms < ?", extent.name, kept);
            }
        }
        return next.size() < NAMES_AT_ONCE
                ? Optional.empty()
                : Optional.of(next.getLast().name());
    }

    private static long oldestKept(Handle handle, String name) {
        return handle.createQuery(
                        "SELECT at_ms FROM decision WHERE name = :name ORDER BY at_ms DESC LIMIT 1 OFFSET :most")
                .bind("name", name)
                .bind("most", PER_NAME - 1)
                .mapTo(Long.class)
                .one();
    }
}
