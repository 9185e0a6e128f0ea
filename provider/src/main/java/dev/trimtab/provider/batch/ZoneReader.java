package dev.trimtab.provider.batch;

import dev.trimtab.core.records.TextsRead;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Deadline;
import dev.trimtab.provider.batch.RequestBatcher.PendingRequest;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the names of a zone for all threads that wait: few names one by one, and many by a list of the whole zone,
 * whichever needs fewer calls.
 *
 * @param <R> a record of the vendor
 */
public abstract class ZoneReader<R> {
    /** Each request has the names that are needed together, such as a name and that of its mark. */
    private final RequestBatcher<List<String>, Result<List<R>>> batcher = new RequestBatcher<>(this::process);

    /** Calls that the last complete list needed. */
    private volatile int listCalls = 1;

    private volatile Holds<R> listedHolds = new Holds<>(Map.of(), Deadline.in(Duration.ZERO));

    /** The hold records in the last complete list. */
    private record Holds<R>(Map<String, List<R>> byOwner, Deadline shared) {}

    /** All records of a zone, and how many calls were needed to read them. */
    public record Listing<R>(List<R> records, int calls) {}

    // ---- a vendor's part ----

    /** Reads all records at one name. */
    protected abstract Result<List<R>> at(String owner, CallContext context);

    /** Reads the whole zone. An incomplete list is a failure, since it does not prove that a record is absent. */
    protected abstract Result<Listing<R>> list(CallContext context);

    protected abstract String owner(R record);

    /** Waits until a name or a list may be read; false when that takes too long. */
    protected boolean acquireTurn(CallContext context) {
        return true;
    }

    // ---- the frame ----

    /** Reads several groups of names, in order. */
    public final List<Result<List<R>>> atEach(List<List<String>> each, CallContext context) {
        return batcher.submitAll(each, context).stream()
                .map(found -> found.orElseGet(ApiClient::noTime))
                .toList();
    }

    /** Reads the records at the name of a hold record, or takes them from a list that was just read. */
    public final Result<List<R>> atHold(String owner, CallContext context) {
        Holds<R> listed = listedHolds;
        return listed.shared().left().isPositive()
                ? Result.of(listed.byOwner().getOrDefault(owner, List.of()))
                : atEach(List.of(List.of(owner)), context).get(0);
    }

    private void process(List<PendingRequest<List<String>, Result<List<R>>>> asking) {
        if (!acquireTurn(batcher.common(asking))) {
            asking.forEach(one -> one.answer(ApiClient.noTime()));
            return;
        }
        // More names may have arrived.
        List<PendingRequest<List<String>, Result<List<R>>>> waiting = batcher.pending();
        long single = waiting.stream()
                .flatMap(one -> one.request().stream())
                .distinct()
                .count();
        if (waiting.size() == 1 || single <= listCalls) {
            RequestBatcher.mostUrgent(waiting).stream().findFirst().ifPresent(first -> {
                Result<List<R>> found = singly(first);
                waiting.stream()
                        .filter(one -> one.request().equals(first.request()))
                        .forEach(one -> one.answer(found));
            });
            return;
        }
        switch (list(batcher.common(waiting))) {
            case Result.Failure<Listing<R>> failed -> waiting.forEach(one -> one.answer(failed.map(Listing::records)));
            case Result.Success(Listing<R>(List<R> records, int calls)) -> {
                listCalls = calls;
                listedHolds = new Holds<>(
                        records.stream()
                                .filter(record -> owner(record).startsWith(TextsRead.HOLD_LABEL))
                                .collect(Collectors.groupingBy(this::owner)),
                        Deadline.in(TextsRead.SHARED_FOR));
                answer(waiting, records);
            }
        }
    }

    private Result<List<R>> singly(PendingRequest<List<String>, Result<List<R>>> one) {
        Result<List<R>> found = Result.of(List.of());
        for (String owner : one.request()) {
            found = found.then(before -> at(owner, CallContext.of(batcher::highestPriority, one.left()))
                    .map(more -> Stream.concat(
                                    before.stream(),
                                    more.stream().filter(record -> owner(record).equals(owner)))
                            .toList()));
        }
        return found;
    }

    /**
     * Sets the results from a complete list. Concurrent changes can hide a record between two pages. Names of which
     * only a part was found are therefore read again one by one, unless that needs more calls than the list: then many
     * names really are in that state.
     */
    private void answer(List<PendingRequest<List<String>, Result<List<R>>>> waiting, List<R> records) {
        Map<String, List<R>> found = new HashMap<>();
        records.forEach(record ->
                found.computeIfAbsent(owner(record), any -> new ArrayList<>()).add(record));
        Set<PendingRequest<List<String>, Result<List<R>>>> partlyFound = waiting.stream()
                .filter(one -> one.request().stream()
                                .map(found::containsKey)
                                .distinct()
                                .count()
                        > 1)
                .collect(Collectors.toSet());
        boolean again = listCalls > 1 && partlyFound.size() <= listCalls;
        waiting.stream()
                .filter(one -> !again || !partlyFound.contains(one))
                .forEach(one -> one.answer(Result.of(one.request().stream()
                        .flatMap(owner -> found.getOrDefault(owner, List.of()).stream())
                        .toList())));
        if (again) {
            partlyFound.forEach(one -> one.answer(singly(one)));
        }
    }
}
