package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The part of a list that a request asks for with {@code limit} and {@code cursor}; the whole list without them.
 *
 * @param cursor the position of the last entry that the client has
 */
record ListPage(Optional<Integer> limit, Optional<String> cursor) {
    static ListPage of(RoutingContext request) {
        return new ListPage(
                ApiExchange.query(request, "limit").map(Integer::valueOf),
                ApiExchange.query(request, "cursor").filter(text -> !text.isEmpty()));
    }

    /** A position that sorts by time. */
    static String position(Instant at, String id) {
        return String.format("%013d.%s", at.toEpochMilli(), id);
    }

    /**
     * Selects the entries after the cursor.
     *
     * @param position of an entry, unique within the list
     * @param order of the positions
     */
    <T> Part<T> of(List<T> all, Function<T, String> position, Comparator<String> order) {
        List<T> rest = all.stream()
                .filter(one -> cursor.isEmpty() || order.compare(position.apply(one), cursor.get()) > 0)
                .sorted(Comparator.comparing(position, order))
                .toList();
        return limit.isEmpty() || rest.size() <= limit.get()
                ? new Part<>(rest, Optional.empty())
                : new Part<>(rest.subList(0, limit.get()), Optional.of(position.apply(rest.get(limit.get() - 1))));
    }

    /**
     * The selected entries.
     *
     * @param next the cursor for the next request; empty at the end of the list
     */
    @JsonPropertyOrder("next")
    record Part<T>(
            @JsonProperty("items") List<T> items,
            @JsonProperty("next") @JsonInclude(NON_ABSENT) Optional<String> next) {
        static <T> Part<T> whole(List<T> items) {
            return new Part<>(items, Optional.empty());
        }

        <R> Part<R> map(Function<T, R> form) {
            return new Part<>(items.stream().map(form).toList(), next);
        }
    }
}
