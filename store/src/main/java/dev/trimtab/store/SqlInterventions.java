package dev.trimtab.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.port.InterventionStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Interventions in SQL with an up-to-date copy in memory. While the store is unavailable, urgent ones go into the local
 * journal.
 */
final class SqlInterventions implements InterventionStore {
    /** How long ended interventions are listed. */
    static final Duration SHOWN_AFTER_END = Duration.ofDays(1);

    private final Availability availability;
    private final String where;
    private final InstantSource clock;
    private final Optional<LocalJournal> journal;
    private final UnknownContent unknown;
    private volatile Known known;

    /**
     * The copy in memory. It is immutable and replaced as a whole.
     *
     * @param stored the JSON of each row, with what only a later version knows
     * @param unreadFreeze a freeze that applies while there may be interventions that this controller cannot read
     */
    private record Known(
            List<Intervention> all, Map<String, JsonNode> stored, long revision, Optional<Intervention> unreadFreeze) {
        static final Known NOTHING = new Known(List.of(), Map.of(), -1, Optional.empty());
    }

    /**
     * @param journal keeps urgent drains while the store is unavailable; empty for an embedded store, which is on the
     *     same disk
     */
    SqlInterventions(
            Availability availability,
            String where,
            InstantSource clock,
            Optional<LocalJournal> journal,
            UnknownContent unknown) {
        this.unknown = unknown;
        this.availability = availability;
        this.where = where;
        this.clock = clock;
        this.journal = journal;
        // Interventions are still unknown, so nothing may be written unless a local copy has the last known ones.
        this.known = new Known(
                List.of(),
                Map.of(),
                -1,
                Optional.of(freeze(
                        Intervention.Freeze.Scope.EVERYTHING,
                        "has not been read since the start: drains and pins are unknown, so DNS is left unchanged")));
    }

    private Intervention freeze(Intervention.Freeze.Scope scope, String because) {
        Instant now = clock.instant();
        return new Intervention.Freeze(
                Intervention.Freeze.STORE_UNREAD,
                Optional.empty(),
                scope,
                new Intervention.Claim(
                        "trimtab", where + " " + because, now, now.plus(Duration.ofDays(3650)), new TreeSet<>()));
    }

    /** Uses this controller's local copy until the store has been read. The copy may be outdated. */
    synchronized void useLocalCopy(List<Intervention> copy) {
        if (known.revision < 0) {
            known = new Known(List.copyOf(copy), Map.of(), -1, Optional.of(returnsFreeze()));
        }
    }

    /**
     * Called when the store cannot be read. Other controllers may store interventions that are unknown here. An
     * embedded store has no other controllers.
     */
    synchronized void unread() {
        if (journal.isPresent() && known.unreadFreeze.isEmpty()) {
            known = new Known(known.all, known.stored, known.revision, Optional.of(returnsFreeze()));
        }
    }

    /**
     * Blocks returns and corrections of shares, because an unknown pin or drain may be the reason for the current
     * shares.
     */
    private Intervention returnsFreeze() {
        return freeze(
                Intervention.Freeze.Scope.RETURNS,
                "cannot be read: there may be unknown drains or pins, so traffic does not return and shares are not"
                        + " corrected until it can be read; failovers continue");
    }

    @Override
    public List<Intervention> all() {
        Instant shown = clock.instant().minus(SHOWN_AFTER_END);
        // Read the journal first: its entries are in the copy before they leave the journal, so none is missing in
        // between.
        List<Intervention> waiting = journal.map(LocalJournal::interventions).orElse(List.of());
        Map<String, Intervention> all = new LinkedHashMap<>();
        known.all.forEach(one -> all.put(one.id(), one));
        waiting.forEach(one -> all.put(one.id(), one));
        return all.values().stream()
                .filter(one -> one.claim().until().isAfter(shown))
                .toList();
    }

    @Override
    public List<Intervention> forSteering() {
        // Read the freeze first: when it is gone, the list is already up to date.
        Optional<Intervention> unreadFreeze = known.unreadFreeze;
        return Stream.concat(all().stream(), unreadFreeze.stream()).toList();
    }

    /** What the store holds, for this controller's local copy; empty until the store has been read. */
    Optional<List<Intervention>> stored() {
        Known now = known;
        return now.revision < 0 ? Optional.empty() : Optional.of(now.all);
    }

    @Override
    public void put(Intervention intervention) {
        take(availability.write(handle -> {
            touch(handle);
            insert(handle, intervention);
            return read(handle, Known.NOTHING);
        }));
    }

    static void touch(Handle handle) {
        handle.execute("UPDATE revision SET interventions = interventions + 1 WHERE id = 1");
    }

    static boolean insert(Handle handle, Intervention intervention) {
        return insert(handle, intervention, StoredInterventionJson.json(intervention));
    }

    /** @param json the intervention as some version has stored it */
    static boolean insert(Handle handle, Intervention intervention, JsonNode json) {
        String body = json.toString();
        return handle.execute(
                        "INSERT INTO intervention (id, until_ms, body, seal) VALUES (?, ?, ?, ?) ON CONFLICT (id) DO"
                                + " NOTHING",
                        intervention.id(),
                        intervention.claim().until().toEpochMilli(),
                        body,
                        RowChecksum.of(intervention.id(), body))
                == 1;
    }

    @Override
    public Durability putUrgently(Intervention.Drain drain) {
        try {
            put(drain);
            return Durability.STORE;
        } catch (StoreException unavailable) {
            if (journal.isEmpty()) {
                throw unavailable;
            }
            journal.get().put(drain);
            return Durability.LOCAL;
        }
    }

    @Override
    public Durability durability(String id) {
        boolean local = journal.map(LocalJournal::interventions).orElse(List.of()).stream()
                .anyMatch(one -> one.id().equals(id));
        return local ? Durability.LOCAL : Durability.STORE;
    }

    @Override
    public Optional<Intervention> change(String id, Function<Intervention, Optional<Intervention>> change) {
        Optional<Intervention> local = journal.map(LocalJournal::interventions).orElse(List.of()).stream()
                .filter(one -> one.id().equals(id))
                .findFirst();
        if (local.isPresent()) {
            Optional<Intervention> changed = local.flatMap(change);
            changed.ifPresent(one -> journal.get().change(one));
            return changed;
        }
        List<Intervention> found = new ArrayList<>();
        take(availability.write(handle -> {
            found.clear();
            touch(handle);
            one(handle, id).flatMap(change).ifPresent(next -> {
                update(handle, next);
                found.add(next);
            });
            return read(handle, Known.NOTHING);
        }));
        return found.stream().findFirst();
    }

    private Optional<Intervention> one(Handle handle, String id) {
        return handle.createQuery("SELECT id, body, seal FROM intervention WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> intervention(row.getString(1), row.getString(2), row.getString(3)))
                .findOne();
    }

    static void update(Handle handle, Intervention next) {
        String body = handle.createQuery("SELECT body, seal FROM intervention WHERE id = :id")
                .bind("id", next.id())
                .map((row, context) -> RowChecksum.matches(row.getString(2), next.id(), row.getString(1))
                        ? StoredInterventionJson.changed(StateFile.parse(row.getString(1)), next)
                        : StoredInterventionJson.json(next))
                .findOne()
                .orElseGet(() -> StoredInterventionJson.json(next))
                .toString();
        handle.execute(
                "UPDATE intervention SET until_ms = ?, body = ?, seal = ? WHERE id = ?",
                next.claim().until().toEpochMilli(),
                body,
                RowChecksum.of(next.id(), body),
                next.id());
    }

    /**
     * Stores interventions, extensions and ends again that a database server lost when it was reset to an older state.
     * Raises the revision above every value that controllers have seen, so that all of them read again.
     *
     * @return the number of restored interventions
     */
    int restoreMissing(Handle handle) {
        Known current = known;
        handle.createUpdate("UPDATE revision SET interventions = CASE WHEN interventions < :seen THEN :seen ELSE"
                        + " interventions END + 1 WHERE id = 1")
                .bind("seen", current.revision)
                .execute();
        int restored = 0;
        for (Intervention one : current.revision < 0 ? List.<Intervention>of() : current.all) {
            if (insert(handle, one, current.stored.getOrDefault(one.id(), StoredInterventionJson.json(one)))) {
                restored++;
            } else if (one(handle, one.id())
                    .filter(stored -> newer(one, stored))
                    .isPresent()) {
                update(handle, one);
                restored++;
            }
        }
        return restored;
    }

    /** An intervention only ever lasts longer, or ends. */
    private static boolean newer(Intervention known, Intervention stored) {
        return !stored.claim().ended()
                && (known.claim().ended()
                        || known.claim().until().isAfter(stored.claim().until()));
    }

    /** Reads what has changed. Only the store's own thread calls this. */
    Runnable refresh(Handle handle) {
        Known next = read(handle, known);
        return () -> take(next);
    }

    private synchronized void take(Known next) {
        known = next.revision > known.revision
                ? next
                : new Known(known.all, known.stored, known.revision, Optional.empty());
    }

    private Known read(Handle handle, Known before) {
        long revision = handle.createQuery("SELECT interventions FROM revision WHERE id = 1")
                .mapTo(Long.class)
                .one();
        if (revision == before.revision) {
            return before;
        }
        Instant shown = clock.instant().minus(SHOWN_AFTER_END);
        Map<String, JsonNode> stored = new HashMap<>();
        List<Intervention> all = handle.createQuery(
                        "SELECT id, body, seal FROM intervention WHERE until_ms > :shown ORDER BY id")
                .bind("shown", shown.toEpochMilli())
                .map((row, context) -> {
                    Intervention one = intervention(row.getString(1), row.getString(2), row.getString(3));
                    stored.put(one.id(), StateFile.parse(row.getString(2)));
                    return one;
                })
                .list();
        return new Known(List.copyOf(all), Map.copyOf(stored), revision, Optional.empty());
    }

    private Intervention intervention(String id, String body, String seal) {
        RowChecksum.requireMatch(seal, where, "intervention " + id, id, body);
        JsonNode stored = StateFile.parse(body);
        StoredInterventionJson.unknown(stored)
                .ifPresent(because -> unknown.report("intervention " + id + " is handled as a freeze: " + because));
        return StoredInterventionJson.read(stored);
    }
}
