package dev.trimtab.store;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.trimtab.core.event.PrintableText;
import dev.trimtab.core.port.StoreException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys with which vantages sign their reports, as they enrolled with tokens. The last key of a vantage counts. An
 * empty one ends the key before. Rows are only added.
 */
public final class EnrolledKeys {
    private static final Logger LOG = LoggerFactory.getLogger(EnrolledKeys.class);
    private static final Comparator<Row> ORDER =
            Comparator.comparingLong(Row::at).thenComparing(Row::vantage);
    private static final StoredJson JSON = new StoredJson();

    private final Availability availability;
    private final String where;
    private final Optional<StateFile> copy;
    private volatile List<Row> known = List.of();
    private volatile Runnable listener = () -> {};
    private List<Row> copied = List.of();

    /** A row as it is stored, whose text may be damaged. */
    record Row(
            @JsonProperty("vantage") String vantage,
            @JsonProperty("at") long at,
            @JsonProperty("actor") String actor,
            @JsonProperty("key") String key,
            @JsonProperty("seal") String seal) {
        static Row of(String vantage, long at, String actor, String key) {
            return new Row(vantage, at, actor, key, RowChecksum.of(vantage, Long.toString(at), key));
        }

        boolean intact() {
            return RowChecksum.matches(seal, vantage, Long.toString(at), key);
        }
    }

    /** @param copy this controller's copy of a remote store, with which it starts while the store is unavailable */
    EnrolledKeys(Availability availability, String where, Optional<StateFile> copy) {
        this.availability = availability;
        this.where = where;
        this.copy = copy;
    }

    /** Reads the local copy. A damaged one is ignored, because the store replaces it. */
    void useLocalCopy() {
        try {
            copy.flatMap(StateFile::read).ifPresent(stored -> known = rows(stored));
        } catch (UnreadableStateException | IllegalArgumentException damaged) {
            LOG.warn("The local copy of the vantages' keys is damaged and ignored: {}", damaged.getMessage());
        }
    }

    /** The last key of each vantage, as SubjectPublicKeyInfo in Base64. A vantage whose last row is damaged has none. */
    public SortedMap<String, String> byVantage() {
        TreeMap<String, String> keys = new TreeMap<>();
        for (Row row : known) {
            if (row.intact() && !row.key().isEmpty()) {
                keys.put(row.vantage(), row.key());
            } else {
                keys.remove(row.vantage());
            }
        }
        return keys;
    }

    /**
     * Stores the key of a vantage.
     *
     * @param key empty if the vantage has none from now on
     * @throws StoreException when it was not stored or the outcome is unknown
     */
    public void put(String vantage, Instant at, String actor, String key) {
        take(availability.write(handle -> {
            // One controller after the other, so that each sees the last key.
            handle.execute("UPDATE revision SET id = 1 WHERE id = 1");
            List<Row> stored = complete(handle);
            Optional<Row> last =
                    stored.stream().filter(row -> row.vantage().equals(vantage)).reduce((before, after) -> after);
            if (last.filter(row -> row.intact() && row.key().equals(key)).isPresent()) {
                return stored;
            }
            // The clock may have been ahead when the last key was stored.
            long next = last.map(row -> row.at() + 1).orElse(0L);
            insert(handle, Row.of(vantage, Math.max(next, at.toEpochMilli()), actor, key));
            return all(handle);
        }));
    }

    /** Sets what is called after a change, also after one by another controller. */
    public void onChange(Runnable called) {
        listener = called;
    }

    /** Reads all rows, which are few. Only the store's own thread calls this. */
    Runnable refresh(Handle handle) {
        List<Row> stored = complete(handle);
        return () -> take(stored);
    }

    /** All rows, with those that the store lost when it was reset to an older state. */
    private List<Row> complete(Handle handle) {
        List<Row> expected = known;
        List<Row> stored = all(handle);
        if (new HashSet<>(stored).containsAll(expected)) {
            return stored;
        }
        expected.forEach(row -> insert(handle, row));
        return all(handle);
    }

    private void take(List<Row> stored) {
        synchronized (this) {
            // The stored rows may have been read before the last known ones were added.
            TreeSet<Row> merged = new TreeSet<>(ORDER);
            merged.addAll(stored);
            merged.addAll(known);
            List<Row> next = List.copyOf(merged);
            if (next.equals(known)) {
                return;
            }
            known = next;
        }
        stored.stream()
                .filter(row -> !row.intact())
                .forEach(row -> LOG.warn(
                        "{} is damaged: the key of vantage {} cannot be used. Let its agent join again",
                        where,
                        PrintableText.line(row.vantage())));
        listener.run();
    }

    /**
     * Updates the local copy. Only the store's own thread calls this.
     *
     * @throws java.io.UncheckedIOException when the file cannot be written
     */
    void keepCopy() {
        List<Row> current = known;
        if (copy.isPresent() && !current.equals(copied)) {
            copy.get().write(json(current));
            copied = current;
        }
    }

    static ArrayNode json(List<Row> rows) {
        ArrayNode json = StateFile.json().createArrayNode();
        rows.forEach(row -> json.add(JSON.write(row)));
        return json;
    }

    static List<Row> rows(JsonNode json) {
        List<Row> rows = new ArrayList<>();
        json.forEach(row -> rows.add(JSON.read(row, Row.class)));
        return List.copyOf(rows);
    }

    /** Inserts a row of a backup. An intact one replaces its damaged copy. */
    static void restore(Handle handle, Row row) {
        if (row.intact()) {
            handle.execute("DELETE FROM enrolled_key WHERE vantage = ? AND at_ms = ?", row.vantage(), row.at());
        }
        insert(handle, row);
    }

    private static void insert(Handle handle, Row row) {
        handle.execute(
                "INSERT INTO enrolled_key (vantage, at_ms, actor, public_key, seal) VALUES (?, ?, ?, ?, ?)"
                        + " ON CONFLICT DO NOTHING",
                row.vantage(),
                row.at(),
                row.actor(),
                row.key(),
                row.seal());
    }

    /** All rows, the oldest first. */
    static List<Row> all(Handle handle) {
        return handle.createQuery(
                        "SELECT vantage, at_ms, actor, public_key, seal FROM enrolled_key ORDER BY at_ms, vantage")
                .map((row, context) ->
                        new Row(row.getString(1), row.getLong(2), row.getString(3), row.getString(4), row.getString(5)))
                .list();
    }
}
