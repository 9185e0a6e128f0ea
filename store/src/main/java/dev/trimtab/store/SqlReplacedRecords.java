package dev.trimtab.store;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.event.PrintableText;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.operations.port.ReplacedRecordStore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replaced records in SQL with an up-to-date copy in memory. Rows are only added, so their number shows a change. */
final class SqlReplacedRecords implements ReplacedRecordStore {
    private static final Logger LOG = LoggerFactory.getLogger(SqlReplacedRecords.class);

    private final Availability availability;
    private final String where;
    private volatile Known known = new Known(List.of(), Set.of(), -1);

    /**
     * The copy in memory. It is immutable and replaced as a whole.
     *
     * @param all the oldest first
     * @param damaged some of them. Checksums are too slow to compare them again for each request
     */
    private record Known(List<Row> all, Set<Row> damaged, long rows) {
        /** The last row for each provider, intact or not. */
        SortedMap<String, Row> last(SteeredName name) {
            TreeMap<String, Row> last = new TreeMap<>();
            for (Row row : all) {
                // When only the name in the row is damaged, the checksum still fits the right one.
                if (row.name().equals(name.value()) || (damaged.contains(row) && row.sealFits(name.value()))) {
                    last.put(row.provider(), row);
                }
            }
            return last;
        }
    }

    /** A row as it is stored. Damaged text may be no valid name, so it is parsed only when the checksum matches. */
    record Row(
            @JsonProperty("name") String name,
            @JsonProperty("provider") String provider,
            @JsonProperty("at") long at,
            @JsonProperty("actor") String actor,
            @JsonProperty("raw") String body,
            @JsonProperty("seal") String seal) {
        static Row of(ReplacedRecords one) {
            String name = one.name().value();
            String provider = one.provider().value();
            long at = one.at().toEpochMilli();
            return new Row(name, provider, at, one.actor(), one.raw(), seal(name, provider, at, one.raw()));
        }

        private static String seal(String name, String provider, long at, String raw) {
            return RowChecksum.of(name, provider, Long.toString(at), raw);
        }

        boolean intact() {
            return sealFits(name);
        }

        private boolean sealFits(String which) {
            return seal(which, provider, at, body).equals(seal);
        }

        ReplacedRecords records() {
            return new ReplacedRecords(
                    SteeredName.of(name), new ProviderId(provider), Instant.ofEpochMilli(at), actor, body);
        }
    }

    SqlReplacedRecords(Availability availability, String where) {
        this.availability = availability;
        this.where = where;
    }

    @Override
    public void put(List<ReplacedRecords> replaced) {
        take(availability.write(handle -> {
            replaced.forEach(one -> insert(handle, Row.of(one)));
            return read(handle, known);
        }));
    }

    @Override
    public Optional<SortedMap<ProviderId, ReplacedRecords>> of(SteeredName name) {
        Known current = known;
        if (current.rows < 0) {
            return Optional.empty();
        }
        TreeMap<ProviderId, ReplacedRecords> last = new TreeMap<>();
        current.last(name).values().stream()
                .filter(row -> !current.damaged.contains(row))
                .map(Row::records)
                .forEach(one -> last.put(one.provider(), one));
        return Optional.of(last);
    }

    @Override
    public Optional<List<ReplacedRecords>> after(Instant time) {
        Known current = known;
        return current.rows < 0
                ? Optional.empty()
                : Optional.of(current.all.stream()
                        .filter(row -> row.at() > time.toEpochMilli() && !current.damaged.contains(row))
                        .map(Row::records)
                        .toList());
    }

    @Override
    public Optional<String> damage(SteeredName name) {
        Known current = known;
        return current.last(name).values().stream()
                .filter(current.damaged::contains)
                .map(row -> "the stored records of " + name + " from " + Instant.ofEpochMilli(row.at())
                        + " are damaged in " + where + ", and older ones are not used instead. Restore them from a"
                        + " backup (trimtab restore --replace)")
                .findFirst();
    }

    static void insert(Handle handle, Row row) {
        handle.execute(
                "INSERT INTO replaced_records (name, provider, at_ms, actor, body, seal) VALUES (?, ?, ?, ?, ?, ?)"
                        + " ON CONFLICT DO NOTHING",
                row.name(),
                row.provider(),
                row.at(),
                row.actor(),
                row.body(),
                row.seal());
    }

    /** Inserts a row of a backup. An intact one replaces its damaged copy. */
    static void restore(Handle handle, Row row) {
        if (row.intact()) {
            handle.execute(
                    "DELETE FROM replaced_records WHERE seal = ? OR (name = ? AND provider = ? AND at_ms = ?)",
                    row.seal(),
                    row.name(),
                    row.provider(),
                    row.at());
        }
        insert(handle, row);
    }

    /** Stores rows again that a database server lost when it was reset to an older state. */
    void restoreMissing(Handle handle) {
        known.all.forEach(row -> insert(handle, row));
    }

    /** Reads what has changed. Only the store's own thread calls this. */
    Runnable refresh(Handle handle) {
        Known next = read(handle, known);
        return () -> take(next);
    }

    private synchronized void take(Known next) {
        known = next.rows >= known.rows ? next : known;
    }

    /** Damaged rows are read again each time, because a restored backup replaces them without changing the number. */
    private Known read(Handle handle, Known before) {
        long rows = handle.createQuery("SELECT COUNT(*) FROM replaced_records")
                .mapTo(Long.class)
                .one();
        if (rows == before.rows && before.damaged.isEmpty()) {
            return before;
        }
        List<Row> all = all(handle);
        Set<Row> damaged = all.stream().filter(row -> !row.intact()).collect(Collectors.toUnmodifiableSet());
        damaged.stream()
                .filter(row -> !before.damaged.contains(row))
                .forEach(row -> LOG.warn(
                        "{} is damaged: replaced records of {} at {} from {} cannot be used",
                        where,
                        PrintableText.line(row.name()),
                        PrintableText.line(row.provider()),
                        Instant.ofEpochMilli(row.at())));
        return new Known(all, damaged, rows);
    }

    /** All rows, the oldest first. */
    static List<Row> all(Handle handle) {
        return handle.createQuery("SELECT name, provider, at_ms, actor, body, seal FROM replaced_records"
                        + " ORDER BY at_ms, name, provider")
                .map((row, context) -> new Row(
                        row.getString(1),
                        row.getString(2),
                        row.getLong(3),
                        row.getString(4),
                        row.getString(5),
                        row.getString(6)))
                .list();
    }
}
