package dev.trimtab.store;

import dev.trimtab.core.port.StoreException;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Base64;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lets controllers exchange the content of their embedded zones through a shared PostgreSQL, in parts that are
 * authenticated with a MAC. The store does not interpret the parts; each reader verifies the MAC. So an administrator
 * of the database can delete parts, but cannot forge them. A part can be overwritten only by a controller that has read
 * its current version.
 *
 * <p>This is a second path beside the cluster. A failure of this table alone does not mark the store as unavailable.
 */
public final class ZoneCopies {
    /** A hash of a part's bytes. PostgreSQL computes it, so that a check for changes transfers no bodies. */
    private static final String FINGERPRINT = "encode(sha256(convert_to(body, 'UTF8')), 'hex')";

    /** Restarts at 1 if the stored number is negative or close to overflow, which only a foreign writer can cause. */
    private static final String NEXT_REVISION =
            "CASE WHEN revision BETWEEN 0 AND " + (Long.MAX_VALUE / 2) + " THEN revision + 1 ELSE 1 END";

    private final Availability availability;

    ZoneCopies(Availability availability) {
        this.availability = availability;
    }

    /** Identifies the content of a part: equal versions have equal bytes, whoever wrote them. */
    public record Version(long revision, String fingerprint) {}

    /** A part and the version that was read. */
    public record Part(String body, Version version) {
        /** The decoded bytes. A text that is not Base64 is returned as it is; its MAC will not verify. */
        public byte[] sealed() {
            try {
                return Base64.getDecoder().decode(body);
            } catch (IllegalArgumentException forged) {
                return body.getBytes(StandardCharsets.UTF_8);
            }
        }
    }

    /** Whether the store was available when its own thread last checked. */
    public boolean storeIsUp() {
        return availability.state().up();
    }

    /**
     * The current version of each part.
     *
     * @throws StoreException while the store is unavailable or this table cannot be read
     */
    public SortedMap<String, Version> versions() {
        return availability.runAuxiliary(handle -> {
            TreeMap<String, Version> versions = new TreeMap<>();
            handle.createQuery("SELECT place, revision, " + FINGERPRINT + " AS fingerprint FROM zone_copy")
                    .map((row, context) -> versions.put(row.getString("place"), version(row)))
                    .list();
            return versions;
        });
    }

    /** @throws StoreException while the store is unavailable or this table cannot be read */
    public Optional<Part> read(String place) {
        return availability.runAuxiliary(handle -> handle.createQuery(
                        "SELECT body, revision, " + FINGERPRINT + " AS fingerprint FROM zone_copy WHERE place = :place")
                .bind("place", place)
                .map((row, context) -> new Part(row.getString("body"), version(row)))
                .findOne());
    }

    /**
     * Writes a part if it has not changed since it was read.
     *
     * @param read the version that was read; empty when the part did not exist
     * @return false when another controller has written it meanwhile
     * @throws StoreException while the store is unavailable or this table cannot be written
     */
    public boolean write(String place, byte[] sealed, Optional<Version> read) {
        String body = Base64.getEncoder().encodeToString(sealed);
        return availability.runAuxiliary(handle -> read.map(version -> handle.execute(
                                "UPDATE zone_copy SET body = ?, revision = " + NEXT_REVISION
                                        + " WHERE place = ? AND revision = ? AND " + FINGERPRINT + " = ?",
                                body,
                                place,
                                version.revision(),
                                version.fingerprint()))
                        .orElseGet(() -> handle.execute(
                                "INSERT INTO zone_copy (place, body, revision) VALUES (?, ?, 1) ON CONFLICT DO NOTHING",
                                place,
                                body))
                == 1);
    }

    private static Version version(ResultSet row) throws SQLException {
        return new Version(row.getLong("revision"), row.getString("fingerprint"));
    }
}
