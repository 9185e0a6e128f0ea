package dev.trimtab.store;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.operations.audit.AuditEntry;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.mapper.RowMapper;
import org.jdbi.v3.core.statement.PreparedBatch;

/**
 * Stores the leader's verdicts, and searches them together with decisions and audit. Verdicts are rows of the table of decisions
 * under a name of their own. So they have their own limit, and earlier versions prune and copy them but do not show them.
 */
public final class SqlHistory implements History, EventSink {
    /** No DNS name has a colon. */
    private static final String VERDICTS = "verdicts:";

    /** The oldest ones give way. They have their own queue, so that they never displace a decision. */
    private static final int WAITING_MAX = 40_000;

    /** A new leader stores what it has seen within this time, because its predecessor may have died before that. */
    private static final Duration TAKEOVER = Duration.ofMinutes(1);

    /** Equal entries of two controllers within this time are about the same change. */
    private static final long SAME_MILLIS = 10_000;

    /** Rows of one transaction. An embedded store has one connection, which the control loop needs, too. */
    private static final int ROWS_AT_ONCE = 500;

    /** Transactions in one cycle of the store's thread, which must also read new interventions. */
    private static final int PORTIONS_MAX = 10;

    /** A search of one controller's rows stops after so many. */
    static final int SEARCHED_MAX = 20_000;

    private static final String EVENTS = "SELECT at_ms, position, name, type, sentence, facts FROM decision d WHERE ";
    private static final String FIRST_OF_ITS_KIND = " AND NOT EXISTS (SELECT 1 FROM decision o WHERE o.name = d.name"
            + " AND o.at_ms BETWEEN d.at_ms - " + SAME_MILLIS + " AND d.at_ms AND o.type = d.type AND o.facts = d.facts"
            + " AND o.controller <> d.controller AND (o.at_ms < d.at_ms OR o.controller < d.controller))";
    private static final Map<String, Event.Type> TYPES =
            Arrays.stream(Event.Type.values()).collect(Collectors.toMap(Event.Type::word, type -> type));

    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private final Availability availability;
    private final String controller;
    private volatile BooleanSupplier leads = () -> false;

    /** Counts down, because the positions of decisions count up in the same key. */
    private long position;

    private record Waiting(long position, Event event) {}

    /** @param entry empty for one that only a later version understands */
    private record Row<T>(long at, long position, Optional<T> entry) {}

    SqlHistory(Availability availability, String controller) {
        this.availability = availability;
        this.controller = controller;
    }

    /** Every controller reaches the same verdicts, so only the leader stores them. */
    public void storeWhile(BooleanSupplier leading) {
        leads = leading;
    }

    @Override
    public synchronized void accept(Event event) {
        if (event.type() == Event.Type.VERDICT_CHANGED && event.name().isPresent()) {
            waiting.addLast(new Waiting(--position, event));
            if (waiting.size() > WAITING_MAX) {
                waiting.removeFirst();
            }
        }
    }

    /** Stores the queued verdicts. They stay queued if that fails. Only the store's own thread calls this. */
    void flush(Instant now) {
        if (!leads.getAsBoolean()) {
            forget(one -> one.event.at().isBefore(now.minus(TAKEOVER)));
            return;
        }
        for (int portion = 0; portion < PORTIONS_MAX; portion++) {
            List<Waiting> taken = oldest();
            if (taken.isEmpty()) {
                return;
            }
            availability.runAuxiliary(handle -> insert(handle, taken));
            forget(one -> one.position >= taken.getLast().position);
        }
    }

    private synchronized List<Waiting> oldest() {
        return waiting.stream().limit(ROWS_AT_ONCE).toList();
    }

    private synchronized void forget(Predicate<Waiting> done) {
        while (!waiting.isEmpty() && done.test(waiting.getFirst())) {
            waiting.removeFirst();
        }
    }

    private int insert(Handle handle, List<Waiting> taken) {
        PreparedBatch batch = handle.prepareBatch(Decisions.INSERT);
        taken.forEach(one -> Decisions.add(
                batch, controller, one.position, VERDICTS + one.event.name().orElseThrow(), one.event));
        return batch.execute().length;
    }

    @Override
    public List<Event> of(SteeredName name) {
        return availability
                .runAuxiliary(handle -> handle.createQuery(EVENTS + "name IN (:name, :verdicts)" + FIRST_OF_ITS_KIND
                                + " ORDER BY at_ms DESC, ABS(position) DESC LIMIT :limit")
                        .bind("name", name.value())
                        .bind("verdicts", VERDICTS + name)
                        // A name can exceed its limit until the next pruning.
                        .bind("limit", 4 * Decisions.PER_NAME)
                        .map((row, context) -> event(row))
                        .list())
                .reversed()
                .stream()
                .flatMap(row -> row.entry.stream())
                .toList();
    }

    @Override
    public Found<Event> events(Instant until, int wanted, Predicate<Event> filter) {
        List<String> controllers = controllers("decision");
        String query = EVENTS + "controller = :controller AND (at_ms, position) < (:at, :position)"
                + (controllers.size() > 1 ? FIRST_OF_ITS_KIND : "")
                + " ORDER BY at_ms DESC, position DESC LIMIT :limit";
        return search(controllers, query, (row, context) -> event(row), until, wanted, filter);
    }

    @Override
    public Found<Action> actions(Instant until, int wanted, Predicate<Action> filter) {
        String query = "SELECT a.at_ms, a.sequence, a.entry_id, a.actor, a.action, a.subject, a.sentence, i.body"
                + " FROM audit a LEFT JOIN intervention i ON i.id = a.subject"
                + " WHERE a.controller = :controller AND (a.at_ms, a.sequence) < (:at, :position)"
                + " ORDER BY a.at_ms DESC, a.sequence DESC LIMIT :limit";
        return search(controllers("audit"), query, (row, context) -> action(row), until, wanted, filter);
    }

    /** Jumps through the primary key, which begins with the controller. */
    private List<String> controllers(String table) {
        return availability.runAuxiliary(handle -> Stream.iterate(
                        after(handle, table, ""), Optional::isPresent, last -> after(handle, table, last.orElseThrow()))
                .flatMap(Optional::stream)
                .toList());
    }

    private static Optional<String> after(Handle handle, String table, String controller) {
        return handle.createQuery(
                        "SELECT controller FROM " + table + " WHERE controller > :last ORDER BY controller LIMIT 1")
                .bind("last", controller)
                .mapTo(String.class)
                .findOne();
    }

    private <T> Found<T> search(
            List<String> controllers,
            String query,
            RowMapper<Row<T>> mapper,
            Instant until,
            int wanted,
            Predicate<T> filter) {
        List<T> found = new ArrayList<>();
        List<Instant> stopped = new ArrayList<>();
        for (String one : controllers) {
            Function<Row<T>, List<Row<T>>> before =
                    last -> availability.runAuxiliary(handle -> handle.createQuery(query)
                            .bind("controller", one)
                            .bind("at", last.at)
                            .bind("position", last.position)
                            .bind("limit", ROWS_AT_ONCE)
                            .map(mapper)
                            .list());
            walk(before, until.toEpochMilli(), wanted, filter, found).ifPresent(stopped::add);
        }
        return new Found<>(found, stopped.stream().max(Comparator.naturalOrder()));
    }

    /** Adds one controller's entries, and returns the time at which it gave up. */
    private static <T> Optional<Instant> walk(
            Function<Row<T>, List<Row<T>>> before, long until, int wanted, Predicate<T> filter, List<T> found) {
        Row<T> last = new Row<>(until, Long.MAX_VALUE, Optional.empty());
        int searched = 0;
        int older = 0;
        List<Row<T>> rows;
        do {
            rows = before.apply(last);
            for (Row<T> row : rows) {
                if (row.at < last.at && (older >= wanted || searched >= SEARCHED_MAX)) {
                    return older >= wanted ? Optional.empty() : Optional.of(Instant.ofEpochMilli(last.at));
                }
                Optional<T> match = row.entry.filter(filter);
                match.ifPresent(found::add);
                older += match.isPresent() && row.at < until ? 1 : 0;
                searched++;
                last = row;
            }
        } while (rows.size() == ROWS_AT_ONCE);
        return Optional.empty();
    }

    private static Row<Event> event(ResultSet row) throws SQLException {
        Event.Type type = TYPES.get(row.getString(4));
        if (type == null) {
            return new Row<>(row.getLong(1), row.getLong(2), Optional.empty());
        }
        TreeMap<String, String> facts = new TreeMap<>();
        StateFile.parse(row.getString(6))
                .properties()
                .forEach(fact -> facts.put(fact.getKey(), fact.getValue().asText()));
        Event event = new Event(
                type,
                Instant.ofEpochMilli(row.getLong(1)),
                Optional.of(SteeredName.of(row.getString(3).replace(VERDICTS, ""))),
                row.getString(5),
                facts);
        return new Row<>(row.getLong(1), row.getLong(2), Optional.of(event));
    }

    private static Row<Action> action(ResultSet row) throws SQLException {
        AuditEntry entry = new AuditEntry(
                row.getString(3),
                Instant.ofEpochMilli(row.getLong(1)),
                row.getString(4),
                row.getString(5),
                row.getString(6),
                row.getString(7));
        Optional<Intervention> subject =
                Optional.ofNullable(row.getString(8)).map(StateFile::parse).map(StoredInterventionJson::read);
        return new Row<>(row.getLong(1), row.getLong(2), Optional.of(new Action(entry, subject)));
    }
}
