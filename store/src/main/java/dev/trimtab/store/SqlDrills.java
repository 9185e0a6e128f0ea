package dev.trimtab.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.port.DrillStore;
import dev.trimtab.operations.schedule.DrillCoverage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drill runs in SQL with an up-to-date copy in memory. */
final class SqlDrills implements DrillStore {
    /**
     * The newest ended runs are in memory; weekly drills of every kind reach this limit in half a year. Of older runs, only
     * those stay that {@link DrillCoverage} needs.
     */
    static final int ENDED_SHOWN = 200;

    /** Limits the memory for older runs, which a start reads once. */
    private static final int READ_AT_ONCE = 200;

    private static final Comparator<DrillRun> BY_START =
            Comparator.comparing(DrillRun::requestedAt).thenComparing(DrillRun::id);

    private static final Logger LOG = LoggerFactory.getLogger(SqlDrills.class);

    private final Availability availability;
    private final String where;
    private final UnknownContent unknown;
    private volatile Known known = new Known(List.of(), Map.of(), Map.of(), -1);

    /**
     * The copy in memory. It is immutable and replaced as a whole.
     *
     * @param stored the JSON of the runs that have content which only a later version knows
     * @param scanned the revisions of the rows at the last look at all of them, so that no older run is read twice
     */
    private record Known(List<DrillRun> all, Map<String, JsonNode> stored, Map<String, Long> scanned, long revision) {}

    SqlDrills(Availability availability, String where, UnknownContent unknown) {
        this.unknown = unknown;
        this.availability = availability;
        this.where = where;
    }

    @Override
    public List<DrillRun> all() {
        return known.all;
    }

    @Override
    public boolean put(DrillRun run) {
        boolean[] stored = {false};
        take(availability.write(handle -> {
            stored[0] = run.revision() == 1 ? insert(handle, run) : update(handle, run, run.revision() - 1);
            if (stored[0]) {
                touch(handle);
            }
            return read(handle, known, List.of(run.id()));
        }));
        return stored[0];
    }

    static void touch(Handle handle) {
        handle.execute("UPDATE revision SET drills = drills + 1 WHERE id = 1");
    }

    /** Deletes the ended runs that began before this time. */
    static void prune(Handle handle, Instant before) {
        if (handle.execute("DELETE FROM drill_run WHERE ended = 1 AND since_ms < ?", before.toEpochMilli()) > 0) {
            touch(handle);
        }
    }

    static boolean insert(Handle handle, DrillRun run) {
        return insert(handle, run, DrillJson.json(run));
    }

    /** @param json the run as some version has stored it */
    static boolean insert(Handle handle, DrillRun run, JsonNode json) {
        String body = json.toString();
        return handle.execute(
                        "INSERT INTO drill_run (id, revision, since_ms, ended, body, seal) VALUES (?, ?, ?, ?, ?, ?) ON"
                                + " CONFLICT (id) DO NOTHING",
                        run.id(),
                        run.revision(),
                        run.requestedAt().toEpochMilli(),
                        run.ended() ? 1 : 0,
                        body,
                        RowChecksum.of(run.id(), body))
                == 1;
    }

    private static boolean update(Handle handle, DrillRun run, long before) {
        String body = handle.createQuery("SELECT body, seal FROM drill_run WHERE id = :id")
                .bind("id", run.id())
                .map((row, context) -> RowChecksum.matches(row.getString(2), run.id(), row.getString(1))
                        ? keep(StateFile.parse(row.getString(1)), run)
                        : DrillJson.json(run))
                .findOne()
                .orElseGet(() -> DrillJson.json(run))
                .toString();
        return update(handle, run, before, body);
    }

    private static boolean update(Handle handle, DrillRun run, long before, String body) {
        return handle.execute(
                        "UPDATE drill_run SET revision = ?, ended = ?, body = ?, seal = ? WHERE id = ? AND revision = ?",
                        run.revision(),
                        run.ended() ? 1 : 0,
                        body,
                        RowChecksum.of(run.id(), body),
                        run.id(),
                        before)
                == 1;
    }

    private static JsonNode keep(JsonNode stored, DrillRun run) {
        return UnknownContent.keep(stored, DrillJson.json(DrillJson.read(stored)), DrillJson.json(run));
    }

    /** Stores runs again that a database server lost when it was reset to an older state. Returns their number. */
    int restoreMissing(Handle handle) {
        Known current = known;
        handle.createUpdate("UPDATE revision SET drills = CASE WHEN drills < :seen THEN :seen ELSE drills END + 1 WHERE"
                        + " id = 1")
                .bind("seen", current.revision)
                .execute();
        int restored = 0;
        for (DrillRun run : current.all) {
            long there = handle.createQuery("SELECT COALESCE(MAX(revision), 0) FROM drill_run WHERE id = :id")
                    .bind("id", run.id())
                    .mapTo(Long.class)
                    .one();
            JsonNode json = current.stored.getOrDefault(run.id(), DrillJson.json(run));
            if (there < run.revision()
                    && (there == 0 ? insert(handle, run, json) : update(handle, run, there, json.toString()))) {
                restored++;
            }
        }
        return restored;
    }

    /** Reads what has changed. Only the store's own thread calls this. */
    Runnable refresh(Handle handle) {
        Known next = read(handle, known, List.of());
        return () -> take(next);
    }

    private synchronized void take(Known next) {
        known = next.revision > known.revision ? next : known;
    }

    /**
     * Reads the rows that have changed. Each write adds one to its run's revision and to that of the table. So if the runs that
     * are likely to change account for the table's revision, no other row needs a look.
     *
     * @param written the ids of runs that this transaction has tried to store
     */
    private Known read(Handle handle, Known before, List<String> written) {
        long revision = handle.createQuery("SELECT drills FROM revision WHERE id = 1")
                .mapTo(Long.class)
                .one();
        if (revision == before.revision) {
            return before;
        }
        Map<String, DrillRun> runs = new HashMap<>();
        before.all.forEach(run -> runs.put(run.id(), run));
        ToLongFunction<String> had =
                id -> Optional.ofNullable(runs.get(id)).map(DrillRun::revision).orElse(0L);
        List<String> likely = new ArrayList<>(written);
        before.all.stream().filter(run -> !run.ended()).forEach(run -> likely.add(run.id()));
        Map<String, Long> rows = likely.isEmpty()
                ? new HashMap<>()
                : revisions(handle.createQuery("SELECT id, revision FROM drill_run WHERE id IN (<ids>)")
                        .bindList("ids", likely));
        long writes = rows.entrySet().stream()
                .mapToLong(row -> row.getValue() - had.applyAsLong(row.getKey()))
                .sum();
        boolean scans = before.revision < 0 || writes != revision - before.revision;
        if (scans) {
            rows = revisions(handle.createQuery("SELECT id, revision FROM drill_run"));
            runs.keySet().retainAll(rows.keySet());
        }
        List<String> unread = rows.entrySet().stream()
                .filter(row -> runs.containsKey(row.getKey())
                        ? row.getValue() != had.applyAsLong(row.getKey())
                        : !row.getValue().equals(before.scanned.get(row.getKey())))
                .map(Map.Entry::getKey)
                .toList();
        Map<String, JsonNode> stored = new HashMap<>(before.stored);
        for (int from = 0; from < unread.size(); from += READ_AT_ONCE) {
            List<String> ids = unread.subList(from, Math.min(from + READ_AT_ONCE, unread.size()));
            // A row that cannot be read is tried again later, because a restore may repair it.
            ids.forEach(rows::remove);
            ids.forEach(runs::remove);
            ids.forEach(stored::remove);
            List<DrillRun> read = runs(handle, ids, stored);
            for (DrillRun run : read) {
                runs.put(run.id(), run);
                rows.put(run.id(), run.revision());
            }
            if (read.stream().anyMatch(DrillRun::ended)) {
                dropOlder(runs.values());
            }
        }
        stored.keySet().retainAll(runs.keySet());
        return new Known(
                runs.values().stream().sorted(BY_START).toList(),
                Map.copyOf(stored),
                scans ? Map.copyOf(rows) : before.scanned,
                revision);
    }

    private static Map<String, Long> revisions(Query rows) {
        Map<String, Long> revisions = new HashMap<>();
        rows.map((row, context) -> Map.entry(row.getString(1), row.getLong(2)))
                .forEach(row -> revisions.put(row.getKey(), row.getValue()));
        return revisions;
    }

    /** Real failovers have a limit of their own, so that they push no drill out of the list. */
    private static void dropOlder(Collection<DrillRun> runs) {
        List<DrillRun> older = runs.stream()
                .filter(DrillRun::ended)
                .sorted(BY_START.reversed())
                .collect(Collectors.partitioningBy(DrillRun::real))
                .values()
                .stream()
                .flatMap(ofKind -> ofKind.stream().skip(ENDED_SHOWN))
                .toList();
        Set<String> dropped = older.stream().map(DrillRun::id).collect(Collectors.toCollection(HashSet::new));
        dropped.removeAll(DrillCoverage.needed(older));
        runs.removeIf(run -> dropped.contains(run.id()));
    }

    private List<DrillRun> runs(Handle handle, List<String> ids, Map<String, JsonNode> stored) {
        return handle
                .createQuery("SELECT id, body, seal FROM drill_run WHERE id IN (<ids>)")
                .bindList("ids", ids)
                .map((row, context) -> run(row.getString(1), row.getString(2), row.getString(3), stored))
                .list()
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Empty for a run that is damaged or written by a newer version, so that it does not keep plans and drains from
     * being read.
     */
    private Optional<DrillRun> run(String id, String body, String seal, Map<String, JsonNode> read) {
        try {
            RowChecksum.requireMatch(seal, where, "drill run " + id, id, body);
            JsonNode stored = StateFile.parse(body);
            DrillRun run = DrillJson.read(stored);
            JsonNode understood = DrillJson.json(run);
            unknown.report("drill run " + id, stored, understood);
            if (UnknownContent.in(stored, understood)) {
                read.put(id, stored);
            }
            return Optional.of(run);
        } catch (StoreException damaged) {
            LOG.warn("Skipped drill run {}: {}", id, damaged.getMessage());
            return Optional.empty();
        } catch (IllegalArgumentException unreadable) {
            unknown.report("drill run " + id + " is left out: " + unreadable.getMessage());
            return Optional.empty();
        }
    }
}
