package dev.trimtab.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.records.Generation;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/**
 * Plans in SQL with an up-to-date copy in memory, so that reads never wait. Each write locks the row of revision
 * counters first, so that changes are numbered in the order in which they become visible.
 *
 * <p>The plans of a round are stored in one transaction at its end. If the leader crashes before that, the next one finds a
 * written plan by its mark.
 */
final class SqlPlans implements PlanStore {
    /** Accepts a newer plan or the same plan again. Works on SQLite and PostgreSQL. */
    private static final String PUT = """
        INSERT INTO plan (name, fence, sequence, shares, memory, seal, revision)
        VALUES (:name, :fence, :sequence, :shares, :memory, :seal, :revision)
        ON CONFLICT (name) DO UPDATE SET fence = excluded.fence, sequence = excluded.sequence,
            shares = excluded.shares, memory = excluded.memory, seal = excluded.seal, revision = excluded.revision
        WHERE plan.fence < excluded.fence
           OR (plan.fence = excluded.fence AND plan.sequence < excluded.sequence)
           OR (plan.fence = excluded.fence AND plan.sequence = excluded.sequence AND plan.shares = excluded.shares)
        """;

    private final Availability availability;
    private final String where;
    private final UnknownContent unknown;
    private volatile Known known = Known.NOTHING;

    /**
     * The copy in memory. It is immutable and replaced as a whole.
     *
     * @param later the stored JSON of those names in which a later version has stored something unknown
     */
    private record Known(
            SortedMap<SteeredName, Memory> all,
            Map<SteeredName, JsonNode> later,
            long fence,
            long plans,
            long removals,
            boolean read) {
        static final Known NOTHING = new Known(Collections.emptySortedMap(), Map.of(), 0, -1, -1, false);
    }

    private record Counters(long fence, long plans, long removals) {}

    SqlPlans(Availability availability, String where, UnknownContent unknown) {
        this.unknown = unknown;
        this.availability = availability;
        this.where = where;
    }

    /** Uses this controller's local copy until the store has been read. */
    synchronized void useLocalCopy(SortedMap<SteeredName, Memory> copy) {
        if (!known.read) {
            long fence = copy.values().stream()
                    .mapToLong(memory -> memory.generation().fence())
                    .max()
                    .orElse(0);
            known = new Known(Collections.unmodifiableSortedMap(new TreeMap<>(copy)), Map.of(), fence, -1, -1, false);
        }
    }

    @Override
    public SortedMap<SteeredName, Memory> all() {
        return known.all;
    }

    @Override
    public long highestFence() {
        return known.fence;
    }

    @Override
    public SortedSet<SteeredName> putAll(long fence, SortedMap<SteeredName, Memory> memories) {
        TreeSet<SteeredName> outdated = new TreeSet<>(memories.keySet());
        Known next = availability.write(handle -> {
            outdated.addAll(memories.keySet());
            if (touch(handle, fence, "plans = plans + 1") == 1) {
                outdated.removeAll(put(handle, memories, known.later, counters(handle).plans));
            }
            TreeMap<SteeredName, Memory> justStored = new TreeMap<>(memories);
            justStored.keySet().removeAll(outdated);
            return read(handle, known, justStored);
        });
        take(next);
        return outdated;
    }

    private static int touch(Handle handle, long fence, String change) {
        return handle.createUpdate(
                        "UPDATE revision SET " + change + ", fence = :fence WHERE id = 1 AND fence <= :fence")
                .bind("fence", fence)
                .execute();
    }

    /**
     * Returns the names that were stored.
     *
     * @param later the JSON that later versions have stored for some names; what is unknown in it is kept
     */
    static Set<SteeredName> put(
            Handle handle, SortedMap<SteeredName, Memory> memories, Map<SteeredName, JsonNode> later, long revision) {
        List<SteeredName> names = List.copyOf(memories.keySet());
        Set<SteeredName> stored = new HashSet<>();
        PreparedBatch batch = handle.prepareBatch(PUT);
        for (SteeredName name : names) {
            Memory memory = Objects.requireNonNull(memories.get(name));
            Generation generation = memory.generation();
            JsonNode json = PlanningStateJson.json(memory);
            JsonNode before = later.get(name);
            String text = (before == null ? json : keep(name, before, json)).toString();
            String shares = memory.publication()
                    .map(publication -> publication.plan().digest())
                    .orElse("");
            batch.bind("name", name.value())
                    .bind("fence", generation.fence())
                    .bind("sequence", generation.sequence())
                    .bind("shares", shares)
                    .bind("memory", text)
                    .bind("seal", checksum(name.value(), generation.fence(), generation.sequence(), text))
                    .bind("revision", revision)
                    .add();
        }
        int[] rows = batch.execute();
        for (int i = 0; i < rows.length; i++) {
            if (rows[i] == 1) {
                stored.add(names.get(i));
            }
        }
        return stored;
    }

    private static JsonNode keep(SteeredName name, JsonNode stored, JsonNode next) {
        return UnknownContent.keep(stored, PlanningStateJson.json(PlanningStateJson.read(name, stored)), next);
    }

    private static String checksum(String name, long fence, long sequence, String memory) {
        return RowChecksum.of(name, Long.toString(fence), Long.toString(sequence), memory);
    }

    @Override
    public boolean remove(long fence, SteeredName name) {
        boolean[] removed = {false};
        Known next = availability.write(handle -> {
            removed[0] = touch(handle, fence, "removals = removals + 1") == 1;
            if (removed[0]) {
                handle.execute("DELETE FROM plan WHERE name = ?", name.value());
            }
            return read(handle, known, new TreeMap<>());
        });
        take(next);
        return removed[0];
    }

    /** Reads what has changed. Only the store's own thread calls this. */
    Runnable refresh(Handle handle) {
        Known next = read(handle, known, new TreeMap<>());
        return () -> take(next);
    }

    /**
     * Stores plans again that a database server lost when it was reset to an older state. Raises the revision counters
     * above every value that controllers have seen, so that all of them read everything again.
     *
     * @return the number of restored plans
     */
    int restoreMissing(Handle handle) {
        Known current = known;
        handle.createUpdate(
                        "UPDATE revision SET fence = CASE WHEN fence < :fence THEN :fence ELSE fence END, plans = CASE"
                                + " WHEN plans < :plans THEN :plans ELSE plans END + 1, removals = CASE WHEN removals <"
                                + " :removals THEN :removals ELSE removals END + 1 WHERE id = 1")
                .bind("fence", current.fence)
                .bind("plans", current.plans)
                .bind("removals", current.removals)
                .execute();
        SortedMap<SteeredName, Memory> stored = read(handle, Known.NOTHING, new TreeMap<>()).all;
        TreeMap<SteeredName, Memory> newer = new TreeMap<>(current.all);
        newer.entrySet()
                .removeIf(entry -> entry.getValue()
                                .generation()
                                .compareTo(stored.getOrDefault(entry.getKey(), Memory.NONE)
                                        .generation())
                        <= 0);
        return newer.isEmpty()
                ? 0
                : put(handle, newer, current.later, counters(handle).plans).size();
    }

    boolean everRead() {
        return known.read;
    }

    /** Of two concurrent reads, keeps the one that saw more changes. */
    private synchronized void take(Known next) {
        if (!known.read || next.plans + next.removals > known.plans + known.removals) {
            known = next;
        } else if (next.fence > known.fence) {
            known = new Known(known.all, known.later, next.fence, known.plans, known.removals, true);
        }
    }

    /** The highest fence includes that of stored notifications: a leader with a lower one could not store any. */
    private static Counters counters(Handle handle) {
        return handle.createQuery("SELECT CASE WHEN notice.fence > revision.fence THEN notice.fence ELSE revision.fence"
                        + " END, plans, removals FROM revision JOIN notice ON notice.id = revision.id"
                        + " WHERE revision.id = 1")
                .map((row, context) -> new Counters(row.getLong(1), row.getLong(2), row.getLong(3)))
                .one();
    }

    /** @param justStored plans that this transaction has just stored; they are reused instead of being read back */
    private Known read(Handle handle, Known before, SortedMap<SteeredName, Memory> justStored) {
        Counters now = counters(handle);
        boolean whole = !before.read || now.removals != before.removals || now.plans < before.plans;
        if (!whole && now.plans == before.plans) {
            return new Known(before.all, before.later, now.fence, now.plans, now.removals, true);
        }
        TreeMap<SteeredName, Memory> all = whole ? new TreeMap<>() : new TreeMap<>(before.all);
        Map<SteeredName, JsonNode> later = new HashMap<>(before.later);
        handle.createQuery("SELECT name, fence, sequence, memory, seal FROM plan WHERE revision > :seen")
                .bind("seen", whole ? -1 : before.plans)
                .map((row, context) -> {
                    SteeredName name = SteeredName.of(row.getString(1));
                    Optional<Memory> own = Optional.ofNullable(justStored.get(name));
                    return Map.entry(
                            name,
                            own.isPresent()
                                    ? own.get()
                                    : memory(
                                            name,
                                            row.getLong(2),
                                            row.getLong(3),
                                            row.getString(4),
                                            row.getString(5),
                                            before.all.getOrDefault(name, Memory.NONE),
                                            later));
                })
                .forEach(entry -> all.put(entry.getKey(), reuseEqual(before, entry.getKey(), entry.getValue())));
        later.keySet().retainAll(all.keySet());
        return new Known(
                Collections.unmodifiableSortedMap(all), Map.copyOf(later), now.fence, now.plans, now.removals, true);
    }

    private static Memory reuseEqual(Known before, SteeredName name, Memory memory) {
        Memory old = before.all.get(name);
        return old != null && old.equals(memory) ? old : memory;
    }

    private Memory memory(
            SteeredName name,
            long fence,
            long sequence,
            String text,
            String checksum,
            Memory known,
            Map<SteeredName, JsonNode> later) {
        RowChecksum.requireMatch(
                checksum,
                where,
                "the plan of " + name,
                name.value(),
                Long.toString(fence),
                Long.toString(sequence),
                text);
        Memory memory = PlanningStateJson.read(name, text, known);
        later.remove(name);
        JsonNode understood = PlanningStateJson.json(memory);
        if (!understood.toString().equals(text)) {
            JsonNode stored = StateFile.parse(text);
            if (UnknownContent.in(stored, understood)) {
                unknown.report("the plan of " + name, stored, understood);
                later.put(name, stored);
            }
        }
        return memory;
    }
}
