package dev.trimtab.store;

import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.audit.AuditSelection;
import dev.trimtab.operations.port.AuditTrail;
import dev.trimtab.operations.port.InterventionStore.Durability;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;

/**
 * The audit trail in SQL, with one hash chain for each controller.
 *
 * <p>An entry is written before the change that it describes, and stays if the change is refused. The first entry of a
 * new leader contains the latest hashes of all other chains, so that no chain can be shortened unnoticed.
 */
final class SqlAudit implements AuditTrail {
    private static final String COLUMNS =
            "controller, sequence, previous, entry_id, at_ms, actor, action, subject, sentence, heads, hash";
    private static final String LAST_OF_EACH = "SELECT " + COLUMNS + " FROM audit a WHERE a.sequence ="
            + " (SELECT MAX(b.sequence) FROM audit b WHERE b.controller = a.controller)";

    private final Availability availability;
    private final Optional<LocalJournal> journal;
    private final String controller;

    SqlAudit(Availability availability, String controller, Optional<LocalJournal> journal) {
        this.availability = availability;
        this.controller = controller;
        this.journal = journal;
    }

    @Override
    public void append(AuditEntry entry) {
        availability.write(handle -> add(handle, controller, entry, new TreeMap<>()));
    }

    @Override
    public Durability appendUrgently(AuditEntry entry) {
        try {
            append(entry);
            return Durability.STORE;
        } catch (StoreException unavailable) {
            if (journal.isEmpty()) {
                throw unavailable;
            }
            journal.get().audit(entry);
            return Durability.LOCAL;
        }
    }

    @Override
    public void anchor(long fence, Instant now) {
        availability.write(handle -> anchor(handle, fence, now));
    }

    boolean anchor(Handle handle, long fence, Instant now) {
        TreeMap<String, String> heads = new TreeMap<>();
        handle.createQuery(LAST_OF_EACH).map((row, context) -> link(row)).forEach(last -> {
            if (!last.controller().equals(controller)) {
                heads.put(last.controller(), last.head());
            }
        });
        AuditEntry entry = new AuditEntry(
                "leadership-" + fence,
                now,
                "trimtab",
                "leadership.gained",
                "fence " + fence,
                controller + " leads with fence " + fence + "; heads of the other chains: " + heads.size());
        return add(handle, controller, entry, heads);
    }

    /** Returns false when the entry already exists. */
    static boolean add(Handle handle, String controller, AuditEntry entry, SortedMap<String, String> heads) {
        // Locks the row to serialise appends: PostgreSQL would otherwise let two transactions read the same last entry.
        handle.execute("UPDATE revision SET id = 1 WHERE id = 1");
        boolean exists = handle.createQuery("SELECT 1 FROM audit WHERE controller = :controller AND entry_id = :id")
                .bind("controller", controller)
                .bind("id", entry.id())
                .mapTo(Integer.class)
                .findOne()
                .isPresent();
        if (exists) {
            return false;
        }
        Optional<AuditLink> last = handle.createQuery("SELECT " + COLUMNS
                        + " FROM audit WHERE controller = :controller ORDER BY sequence DESC LIMIT 1")
                .bind("controller", controller)
                .map((row, context) -> link(row))
                .findOne();
        insert(handle, AuditLink.after(last, controller, entry, heads));
        return true;
    }

    static void insert(Handle handle, AuditLink link) {
        handle.execute(
                "INSERT INTO audit (" + COLUMNS + ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                link.controller(),
                link.sequence(),
                link.previous(),
                link.entry().id(),
                link.entry().at().toEpochMilli(),
                link.entry().actor(),
                link.entry().action(),
                link.entry().subject(),
                link.entry().sentence(),
                StateFile.json().valueToTree(link.heads()).toString(),
                link.hash());
    }

    @Override
    public List<AuditLink> select(AuditSelection selection, int most) {
        Optional<AuditSelection.Period> period = selection.period();
        // The database leaves out what is certainly unrelated, so that a report does not load the whole log.
        return availability.runAuxiliary(handle -> handle.createQuery("SELECT " + COLUMNS
                        + " FROM audit WHERE subject IN (<subjects>) OR at_ms BETWEEN :from AND :until"
                        + " ORDER BY at_ms, controller, sequence")
                .bindList("subjects", List.copyOf(selection.subjects()))
                .bind("from", period.map(time -> time.from().toEpochMilli()).orElse(Long.MAX_VALUE))
                .bind(
                        "until",
                        period.flatMap(AuditSelection.Period::until)
                                .map(Instant::toEpochMilli)
                                .orElse(Long.MAX_VALUE))
                .map((row, context) -> link(row))
                .withStream(links -> links.filter(link -> selection.contains(link.entry()))
                        .limit(most)
                        .toList()));
    }

    /** Every chain, complete and in order. */
    static SortedMap<String, List<AuditLink>> chains(Handle handle) {
        TreeMap<String, List<AuditLink>> chains = new TreeMap<>();
        handle.createQuery("SELECT " + COLUMNS + " FROM audit ORDER BY controller, sequence")
                .map((row, context) -> link(row))
                .forEach(link -> chains.computeIfAbsent(link.controller(), id -> new ArrayList<>())
                        .add(link));
        return chains;
    }

    private static AuditLink link(ResultSet row) throws SQLException {
        TreeMap<String, String> heads = new TreeMap<>();
        StateFile.parse(row.getString(10))
                .properties()
                .forEach(head -> heads.put(head.getKey(), head.getValue().asText()));
        return new AuditLink(
                row.getString(1),
                row.getLong(2),
                row.getString(3),
                new AuditEntry(
                        row.getString(4),
                        Instant.ofEpochMilli(row.getLong(5)),
                        row.getString(6),
                        row.getString(7),
                        row.getString(8),
                        row.getString(9)),
                heads,
                row.getString(11));
    }
}
