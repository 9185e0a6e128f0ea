package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.controller.http.TimelineItem.Kind;
import dev.trimtab.controller.http.TimelineItem.Position;
import dev.trimtab.controller.journal.EventJournal;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.text.Times;
import dev.trimtab.store.History;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Verdicts, writes and what people did, from the store and from this controller's journal, the newest first. */
final class TimelineRoutes {
    private static final int LIMIT_DEFAULT = 50;

    /** Within this time, an event of the leader may not be in the store yet. */
    private static final Duration STORED_WITHIN = Duration.ofSeconds(10);

    /** The types that come from the stored decisions and verdicts. */
    private static final Set<Event.Type> STORED = EnumSet.of(
            Event.Type.VERDICT_CHANGED,
            Event.Type.DECISION_MADE,
            Event.Type.DECISION_HELD,
            Event.Type.DECISION_RECORDED,
            Event.Type.PLAN_RECOMMENDED,
            Event.Type.PLAN_WITHDRAWN,
            Event.Type.WRITE_ACCEPTED);

    /** Events without an actor about which the audit has an entry. */
    private static final Set<Event.Type> AUDITED = EnumSet.of(
            Event.Type.LEADERSHIP_GAINED,
            Event.Type.NAME_RETIRED,
            Event.Type.RECORDS_ADOPTED,
            Event.Type.RECORDS_RESTORED);

    private final ApiPorts ports;
    private final StoreReads<Stored> reads;
    private final WorkerExecutor worker;

    private record Query(
            Optional<Kind> kind, Optional<SteeredName> name, Optional<String> cdn, Position before, int limit) {
        boolean wants(Kind other) {
            return kind.isEmpty() || kind.get() == other;
        }

        boolean matches(Event event) {
            return shown(event)
                    && wants(Kind.of(event))
                    && (name.isEmpty() || name.equals(event.name()))
                    && (cdn.isEmpty() || mentions(event.facts().getOrDefault("cdn", event.sentence()), cdn.get()));
        }

        /** The items of one page, and the first of the next one. */
        List<TimelineItem> newest(Stream<TimelineItem> items) {
            TreeMap<Position, TimelineItem> newest = new TreeMap<>();
            items.filter(item -> item.position().compareTo(before) <= 0).forEach(item -> {
                newest.putIfAbsent(item.position(), item);
                if (newest.size() > limit + 1) {
                    newest.pollFirstEntry();
                }
            });
            return List.copyOf(newest.descendingMap().values());
        }
    }

    /** @param stoppedAt entries before this time may be missing */
    private record Stored(List<TimelineItem> items, Optional<Instant> stoppedAt) {}

    TimelineRoutes(Vertx vertx, ApiPorts ports) {
        this.ports = ports;
        this.reads = new StoreReads<>(vertx, "timeline", ports.clock());
        this.worker = vertx.createSharedWorkerExecutor("timeline-journal", 1);
    }

    void answer(RoutingContext request) {
        Query query = new Query(
                ApiExchange.query(request, "kind").map(word -> Kind.valueOf(word.toUpperCase(Locale.ROOT))),
                RequestBody.steered(request),
                ApiExchange.query(request, "cdn").filter(text -> !text.isEmpty()),
                ApiExchange.query(request, "before")
                        .filter(text -> !text.isEmpty())
                        .map(Position::parse)
                        .orElse(Position.NEWEST),
                ListPage.of(request).limit().orElse(LIMIT_DEFAULT));
        reads.of(query, () -> stored(query))
                .compose(stored -> worker.executeBlocking(() -> json(query, stored), false))
                .onSuccess(json -> ApiExchange.json(request, 200, json))
                .onFailure(request::fail);
    }

    /** Details are left out, and so is the decision of a follower that only repeats the leader's. */
    private static boolean shown(Event event) {
        return event.type() == Event.Type.DECISION_RECORDED
                ? "RECORD_ONLY".equals(event.facts().get("disposition"))
                : event.type().severity() != Event.Severity.INFO;
    }

    /** Whether a text has the CDN as a word of its own. */
    private static boolean mentions(String text, String cdn) {
        for (int at = text.indexOf(cdn); at >= 0; at = text.indexOf(cdn, at + 1)) {
            if (!inWord(text, at - 1) && !inWord(text, at + cdn.length())) {
                return true;
            }
        }
        return false;
    }

    private static boolean inWord(String text, int at) {
        return at >= 0 && at < text.length() && (Character.isLetterOrDigit(text.charAt(at)) || text.charAt(at) == '-');
    }

    private Stored stored(Query query) {
        Instant until = query.before.at();
        Predicate<Event> filter = event -> STORED.contains(event.type()) && query.matches(event);
        History.Found<Event> events;
        if (query.kind.equals(Optional.of(Kind.PERSON))) {
            events = new History.Found<>(List.of(), Optional.empty());
        } else if (query.name.isPresent()) {
            events = new History.Found<>(
                    ports.history().of(query.name.get()).stream().filter(filter).toList(), Optional.empty());
        } else {
            events = ports.history().events(until, query.limit + 1, filter);
        }
        Map<String, Drill> drills = new HashMap<>();
        ports.drills().runs().all().forEach(run -> drills.put(run.id(), run.drill()));
        History.Found<History.Action> actions = query.wants(Kind.PERSON) || query.wants(Kind.OTHER)
                ? ports.history().actions(until, query.limit + 1, action -> matches(query, action, drills))
                : new History.Found<>(List.of(), Optional.empty());
        return new Stored(
                query.newest(Stream.concat(
                        events.entries().stream().map(TimelineItem::of),
                        actions.entries().stream()
                                .map(action -> TimelineItem.of(action.entry(), name(action.entry()))))),
                Stream.concat(events.stoppedAt().stream(), actions.stoppedAt().stream())
                        .max(Comparator.naturalOrder()));
    }

    private static Optional<SteeredName> name(AuditEntry entry) {
        // One stored entry with another subject must not make the whole timeline fail.
        return entry.action().startsWith("name.")
                        && entry.subject().matches("([a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?\\.)+")
                ? Optional.of(SteeredName.of(entry.subject()))
                : Optional.empty();
    }

    private static boolean matches(Query query, History.Action action, Map<String, Drill> drills) {
        AuditEntry entry = action.entry();
        Optional<Drill> drill = Optional.ofNullable(drills.get(entry.subject()));
        Predicate<SteeredName> concerns = name -> entry.subject().equals(name.value())
                || action.intervention().filter(one -> one.concerns(name)).isPresent()
                || drill.filter(one -> one.names().contains(name)).isPresent();
        String text = drill.map(one -> one.cdn().value()).orElse(entry.sentence());
        return query.wants(Kind.of(entry))
                && query.name.stream().allMatch(concerns)
                && query.cdn.stream().allMatch(cdn -> mentions(text, cdn));
    }

    private JsonObject json(Query query, StoreReads.Result<Stored> stored) {
        Instant now = ports.clock().instant();
        boolean leads = ports.view().get().flatMap(RoundView::lease).isPresent();
        Instant unstored = now.minus(STORED_WITHIN);
        Predicate<Event> notInStore = event -> STORED.contains(event.type())
                ? leads && event.at().isAfter(unstored)
                : !AUDITED.contains(event.type()) && Kind.of(event) != Kind.PERSON;
        // The events are filtered afterwards, because the control loop waits while the journal is read.
        Stream<TimelineItem> remembered =
                ports.journal().newest(EventJournal.ENTRIES_MAX, any -> true).entries().stream()
                        .map(EventJournal.Entry::event)
                        .filter(event -> (stored.value().isEmpty() || notInStore.test(event)) && query.matches(event))
                        .map(TimelineItem::of);
        Optional<Instant> stoppedAt = stored.value().flatMap(Stored::stoppedAt);
        List<TimelineItem> items = query.newest(Stream.concat(
                        stored.value().stream().flatMap(all -> all.items.stream()), remembered)
                .filter(item -> stoppedAt.filter(item.position().at()::isBefore).isEmpty()));
        boolean more = items.size() > query.limit;
        String sentence = stored.value().isEmpty()
                ? "This is only what this controller remembers, because the store cannot be read: " + stored.trouble()
                        + "."
                : stoppedAt
                        .filter(any -> !more)
                        .map(at -> "The search stopped at " + Times.of(at, now) + "; the next page goes on from there.")
                        .orElse("");
        Optional<Position> next =
                more ? Optional.of(items.getLast().position()) : stoppedAt.map(at -> Position.last(at.minusMillis(1)));
        return ApiJson.of(new Page(items.stream().limit(query.limit).toList(), next.map(Position::toString), sentence));
    }

    record Page(
            @JsonProperty("items") List<TimelineItem> items,
            @JsonProperty("next") @JsonInclude(NON_ABSENT) Optional<String> next,
            @JsonProperty("sentence") String sentence) {}
}
