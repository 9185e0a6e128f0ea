package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.controller.journal.EventJournal;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.SteeredName;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The event list and the event stream, which use the same ids. */
final class EventRoutes {
    static final int LIMIT_DEFAULT = 100;

    /** Limit of streams and waiting requests, because each one needs a connection and a buffer. */
    static final int STREAMS_MAX = 200;

    private final EventJournal journal;
    private final Access access;
    private final AtomicInteger streams = new AtomicInteger();

    EventRoutes(EventJournal journal, Access access) {
        this.access = access;
        this.journal = journal;
    }

    /** Answers at once, or with {@code wait} as soon as there is an event. */
    void list(RoutingContext request) {
        int limit = ListPage.of(request).limit().orElse(LIMIT_DEFAULT);
        Duration wait = ApiExchange.query(request, "wait")
                .flatMap(RequestBody::duration)
                .orElse(Duration.ZERO);
        Predicate<Event> filter = filter(request);
        Optional<EventJournal.Cursor> after = cursor(request.request().getParam("after"));
        // Events of a period are read forwards from its start.
        boolean period = request.request().getParam("since") != null;
        EventJournal.Page first = after.isEmpty() && !period
                ? journal.newest(limit, filter)
                : journal.after(after.orElseGet(journal::oldest), limit, filter);
        if (wait.isZero()
                || !(first instanceof EventJournal.Page.Entries none
                        && none.entries().isEmpty())) {
            ApiExchange.json(request, 200, json(first));
            return;
        }
        count();
        AtomicReference<EventJournal.Page.Entries> seen = new AtomicReference<>(none);
        EventPoll poll = new EventPoll(
                request.vertx(),
                journal,
                () -> {
                    EventJournal.Page next = journal.after(seen.get().next(), limit, filter);
                    if (next instanceof EventJournal.Page.Entries still
                            && still.entries().isEmpty()) {
                        seen.set(still);
                        return false;
                    }
                    ApiExchange.json(request, 200, json(next));
                    return true;
                },
                streams::decrementAndGet);
        request.response().closeHandler(gone -> poll.stop());
        poll.start(wait, () -> ApiExchange.json(request, 200, json(seen.get())));
    }

    /** Every type of event. */
    static JsonObject types() {
        return ApiJson.of(ListPage.Part.whole(List.of(Event.Type.values()))
                .map(type -> new TypeDescription(type, type.severity().word(), type.meaning())));
    }

    record TypeDescription(
            @JsonProperty("type") Event.Type type,
            @JsonProperty("severity") String severity,
            @JsonProperty("meaning") String meaning) {}

    record Page(
            @JsonProperty("items") List<EventJournal.Entry> items,
            @JsonProperty("next") EventJournal.Cursor next,
            @JsonProperty("resync") @JsonInclude(NON_ABSENT) Optional<Resync> resync) {}

    record Resync(
            @JsonProperty("reason") String reason,
            @JsonProperty("oldestId") EventJournal.Cursor oldestId,
            @JsonProperty("newestId") EventJournal.Cursor newestId) {
        static Resync of(EventJournal.Page.Gone gone) {
            return new Resync(
                    "the events after this cursor are no longer available: read /v1/overview, then continue after newestId",
                    gone.oldest(),
                    gone.newest());
        }
    }

    private static JsonObject json(EventJournal.Page page) {
        return ApiJson.of(
                switch (page) {
                    case EventJournal.Page.Entries entries ->
                        new Page(entries.entries(), entries.next(), Optional.empty());
                    case EventJournal.Page.Gone gone ->
                        new Page(List.of(), gone.newest(), Optional.of(Resync.of(gone)));
                });
    }

    private void count() {
        if (streams.incrementAndGet() > STREAMS_MAX) {
            streams.decrementAndGet();
            throw new ApiProblem(
                    ApiProblem.Code.TOO_MANY_STREAMS, STREAMS_MAX + " event streams are open, which is the limit");
        }
    }

    void stream(RoutingContext request) {
        Predicate<Event> filter = filter(request);
        String resume = request.request().getHeader("Last-Event-ID");
        Optional<EventJournal.Cursor> after =
                cursor(resume != null ? resume : request.request().getParam("after"));
        Access.Identity identity = Access.identity(request);
        count();
        new EventStream(request.vertx(), request.response(), journal, filter, after.orElseGet(journal::newest))
                .start(() -> access.sessionEnded(identity), streams::decrementAndGet);
    }

    private static Optional<EventJournal.Cursor> cursor(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(EventJournal.Cursor.parse(text)
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.VALIDATION_FAILED,
                        "the cursor must be an event's id, such as 1763942400000.17")));
    }

    private static Predicate<Event> filter(RoutingContext request) {
        Optional<SteeredName> name = RequestBody.steered(request);
        Optional<String> cdn = ApiExchange.query(request, "cdn");
        Optional<Instant> since = time(request, "since");
        Optional<Instant> until = time(request, "until");
        return types(request.request().getParam("type"))
                .and(event -> name.isEmpty() || name.equals(event.name()))
                .and(event -> cdn.isEmpty() || cdn.get().equals(event.facts().get("cdn")))
                .and(event -> since.isEmpty() || !event.at().isBefore(since.get()))
                .and(event -> until.isEmpty() || event.at().isBefore(until.get()));
    }

    private static Optional<Instant> time(RoutingContext request, String name) {
        return ApiExchange.query(request, name).map(Instant::parse);
    }

    /** {@code type=verdict.changed,drain.*}: complete types, or prefixes followed by an asterisk. */
    private static Predicate<Event> types(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return event -> true;
        }
        List<String> words = List.of(text.split(","));
        return event -> words.stream()
                .anyMatch(word -> word.endsWith("*")
                        ? event.type().word().startsWith(word.substring(0, word.length() - 1))
                        : event.type().word().equals(word));
    }
}
