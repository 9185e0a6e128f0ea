package dev.trimtab.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.port.NotificationStore;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sent notifications in SQL. A failure here does not mark the store as unavailable. */
final class SqlNotifications implements NotificationStore {
    private static final Logger LOG = LoggerFactory.getLogger(SqlNotifications.class);
    private static final String WHAT = "the list of sent notifications";

    private final Availability availability;
    private final String where;
    private final UnknownContent unknown;

    private record Row(String body, String seal) {}

    SqlNotifications(Availability availability, String where, UnknownContent unknown) {
        this.unknown = unknown;
        this.availability = availability;
        this.where = where;
    }

    @Override
    public State read() {
        Row row = availability.runAuxiliary(SqlNotifications::row);
        if (row.body.isEmpty()) {
            return State.EMPTY;
        }
        try {
            RowChecksum.requireMatch(row.seal, where, WHAT, row.body);
            JsonNode stored = StateFile.parse(row.body);
            State state = NotificationJson.read(stored);
            unknown.report(WHAT, stored, NotificationJson.json(state));
            return state;
        } catch (StoreException | IllegalArgumentException unreadable) {
            LOG.warn("Ignored {}, so some may be sent again: {}", WHAT, unreadable.getMessage());
            return State.EMPTY;
        }
    }

    @Override
    public boolean keep(long fence, State state) {
        return availability.runAuxiliary(handle -> {
                    String body = body(row(handle), state);
                    return handle.execute(
                            "UPDATE notice SET fence = ?, body = ?, seal = ? WHERE id = 1 AND fence <= ?",
                            fence,
                            body,
                            RowChecksum.of(body),
                            fence);
                })
                == 1;
    }

    private static Row row(Handle handle) {
        return handle.createQuery("SELECT body, seal FROM notice WHERE id = 1")
                .map((read, context) -> new Row(read.getString(1), read.getString(2)))
                .one();
    }

    private static String body(Row before, State state) {
        JsonNode next = NotificationJson.json(state);
        if (before.body.isEmpty() || !RowChecksum.matches(before.seal, before.body)) {
            return next.toString();
        }
        JsonNode stored = StateFile.parse(before.body);
        try {
            return UnknownContent.keep(stored, NotificationJson.json(NotificationJson.read(stored)), next)
                    .toString();
        } catch (IllegalArgumentException otherFormat) {
            return next.toString();
        }
    }
}
