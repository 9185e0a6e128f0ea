package dev.trimtab.store;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditLink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jdbi.v3.core.Handle;

/** Writes a consistent snapshot of a store into one file. Controllers can keep running. */
public final class Backup {
    /** Key of the first line. Backups of versions before schema 7 lack it. */
    static final String EARLIER_TARGETS = "earlierTargets";

    /** Key of the first line, where versions before schema 8 ignore it. */
    static final String REPLACED_RECORDS = "replacedRecords";

    /** Replaced records that are damaged. Under their own key, no version restores them as intact. */
    static final String DAMAGED_REPLACED_RECORDS = "damagedReplacedRecords";

    /** Key of the first line, where versions before schema 9 ignore it. */
    static final String ENROLLED_KEYS = "enrolledKeys";

    static final StoredJson JSON = new StoredJson().timesAsMillis();

    record DecisionRow(
            @JsonProperty("controller") String controller,
            @JsonProperty("at") long at,
            @JsonProperty("position") long position,
            @JsonProperty("name") String name,
            @JsonProperty("type") String type,
            @JsonProperty("sentence") String sentence,
            @JsonProperty("facts") JsonNode facts) {}

    private Backup() {}

    /** The number of rows of each kind. */
    public record Counts(
            long plans, long interventions, long drillRuns, long configurations, long decisions, long auditEntries) {}

    /**
     * Writes the backup.
     *
     * @throws IOException when there is no store, or the file cannot be written
     * @throws StoreException when the store cannot be read
     */
    public static Counts write(StoreAddress address, Path file, Instant now) throws IOException {
        if (address instanceof StoreAddress.Embedded embedded && !Files.exists(embedded.file())) {
            throw new IOException(embedded.file() + " does not exist: there is no store to back up");
        }
        try (Database database = address instanceof StoreAddress.Embedded embedded
                ? SqliteDatabase.forReading(embedded)
                : Database.ofCommand(address)) {
            database.prepare();
            return database.snapshot(handle -> writeAll(database, handle, file, now));
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private static Counts writeAll(Database database, Handle handle, Path file, Instant now) {
        ObjectNode head = StateFile.json().createObjectNode();
        head.put("made", now.toString()).put("from", database.kind()).put("fence", fence(handle));
        ArrayNode earlierTargets = head.putArray(EARLIER_TARGETS);
        EarlierTargets.all(handle).stream()
                .sorted()
                .forEach(target -> earlierTargets
                        .addArray()
                        .add(target.name().value())
                        .add(target.cdn().value()));
        ArrayNode replacedRecords = head.putArray(REPLACED_RECORDS);
        ArrayNode damagedReplacedRecords = head.putArray(DAMAGED_REPLACED_RECORDS);
        SqlReplacedRecords.all(handle)
                .forEach(row -> (row.intact() ? replacedRecords : damagedReplacedRecords).add(JSON.write(row)));
        head.set(ENROLLED_KEYS, EnrolledKeys.json(EnrolledKeys.all(handle)));
        long[] counts = new long[6];
        try {
            BackupFile.write(file, head, lines -> {
                counts[0] = rows(handle, lines, "SELECT name, memory, fence, sequence, seal FROM plan", row -> {
                    RowChecksum.requireMatch(
                            row.getString(5),
                            database.where(),
                            "the plan of " + row.getString(1),
                            row.getString(1),
                            row.getString(3),
                            row.getString(4),
                            row.getString(2));
                    return node("plan").put("name", row.getString(1)).set("memory", StateFile.parse(row.getString(2)));
                });
                counts[1] = rows(handle, lines, "SELECT id, body, seal FROM intervention ORDER BY id", row -> {
                    String id = row.getString(1);
                    RowChecksum.requireMatch(
                            row.getString(3), database.where(), "intervention " + id, id, row.getString(2));
                    return node("intervention").set("body", StateFile.parse(row.getString(2)));
                });
                counts[2] = rows(handle, lines, "SELECT id, body, seal FROM drill_run ORDER BY id", row -> {
                    String id = row.getString(1);
                    RowChecksum.requireMatch(
                            row.getString(3), database.where(), "drill run " + id, id, row.getString(2));
                    return node("drill-run").set("body", StateFile.parse(row.getString(2)));
                });
                counts[5] = rows(
                        handle,
                        lines,
                        "SELECT revision, at_ms, actor, reason, body, seal FROM configuration ORDER BY revision",
                        Backup::configuration);
                counts[3] = rows(
                        handle,
                        lines,
                        "SELECT controller, at_ms, position, name, type, sentence, facts FROM decision"
                                + " ORDER BY at_ms, controller, position",
                        Backup::decision);
                for (var chain : SqlAudit.chains(handle).values()) {
                    for (AuditLink link : chain) {
                        lines.line(json(link));
                        counts[4]++;
                    }
                }
            });
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return new Counts(counts[0], counts[1], counts[2], counts[5], counts[3], counts[4]);
    }

    /** Converts a row into a line of the backup. */
    private interface Row {
        ObjectNode of(ResultSet row) throws SQLException;
    }

    private static long rows(Handle handle, BackupFile.Lines lines, String query, Row line) throws IOException {
        try (var rows =
                handle.createQuery(query).map((row, context) -> line.of(row)).iterator()) {
            long count = 0;
            while (rows.hasNext()) {
                lines.line(rows.next());
                count++;
            }
            return count;
        }
    }

    static long fence(Handle handle) {
        return handle.createQuery("SELECT fence FROM revision WHERE id = 1")
                .mapTo(Long.class)
                .one();
    }

    /**
     * Configurations are never deleted, not even damaged ones. A damaged one gets its own kind of row, so that no
     * version restores it as intact.
     */
    private static ObjectNode configuration(ResultSet row) throws SQLException {
        boolean intact = RowChecksum.matches(row.getString(6), row.getString(1), row.getString(5));
        Configurations.Revision revision = new Configurations.Revision(
                row.getLong(1),
                Instant.ofEpochMilli(row.getLong(2)),
                row.getString(3),
                row.getString(4),
                row.getString(5));
        ObjectNode node =
                node(intact ? "configuration" : "damaged-configuration").setAll(JSON.write(revision));
        return intact ? node : node.put("seal", row.getString(6));
    }

    private static ObjectNode decision(ResultSet row) throws SQLException {
        DecisionRow decision = new DecisionRow(
                row.getString(1),
                row.getLong(2),
                row.getLong(3),
                row.getString(4),
                row.getString(5),
                row.getString(6),
                StateFile.parse(row.getString(7)));
        return node("decision").setAll(JSON.write(decision));
    }

    private static ObjectNode node(String what) {
        return StateFile.json().createObjectNode().put("row", what);
    }

    /** The fields of a link and of its entry stand side by side. */
    private static ObjectNode json(AuditLink link) {
        ObjectNode node = node("audit").setAll(JSON.write(link));
        node.setAll((ObjectNode) node.remove("entry"));
        // These two come last.
        node.set("hash", node.remove("hash"));
        return node.set("heads", node.remove("heads"));
    }

    static AuditLink link(JsonNode line) {
        return JSON.read(line.<ObjectNode>deepCopy().set("entry", line), AuditLink.class);
    }
}
