package dev.trimtab.provider.azure;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.port.Priority;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.batch.SharedWork;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * Reads the objects that a service holds under names. Few names are read one by one; many names share one list of all
 * objects, since the service allows fewer reads than there are names. The answer to a write serves as the first read
 * after it. Thread-safe.
 */
final class RecordCache {
    /** A read within this time after a write verifies that write. */
    private static final Duration READ_BACK_WITHIN = Duration.ofSeconds(10);

    /** See {@link #lookUpHold}. */
    private static final Duration EXPIRED_LIST_GRACE = Duration.ofSeconds(15);

    private static final ApiFailure LATE =
            ApiFailure.deferred(AzureQuota.PAUSE, "not read: listing all records takes longer than the time limit");

    private final BiFunction<String, CallContext, Result<List<ObjectNode>>> single;
    private final BiFunction<Optional<String>, CallContext, Result<Page>> pages;
    private final InstantSource clock;
    private final Duration listMaxAge;

    private final Map<String, LastWrite> lastWrites = new HashMap<>();
    private final Map<String, SingleRead> holdsReadAlone = new ConcurrentHashMap<>();
    private final MinuteLimit singleReads;
    private final SharedWork listing = new SharedWork();

    private Optional<ObjectList> latestList = Optional.empty();
    private volatile Optional<ObjectList> lastComplete = Optional.empty();

    /** @param next link to the next page; empty on the last one */
    record Page(List<ObjectNode> objects, Optional<String> next) {}

    /** @param held empty when the write's answer did not contain the new state */
    private record LastWrite(Instant at, Optional<List<ObjectNode>> held) {
        static final LastWrite NONE = new LastWrite(Instant.MIN, Optional.empty());
    }

    private record SingleRead(Instant at, List<ObjectNode> objects) {}

    /** The list of all objects, as far as it was read. */
    private static final class ObjectList {
        private final Instant started;
        private final Map<String, List<ObjectNode>> objects = new HashMap<>();
        private Optional<String> next = Optional.empty();
        private boolean isComplete;

        ObjectList(Instant started) {
            this.started = started;
        }
    }

    /**
     * @param single reads all objects under a name; an empty list when there are none
     * @param pages reads a page of the list of all objects: the first one, or that of a link
     * @param singleReadsPerMinute names that may be read one by one in a minute; half of them are reserved for failovers
     * @param listMaxAge how long a list answers later reads; zero where writes are unconditional
     */
    RecordCache(
            BiFunction<String, CallContext, Result<List<ObjectNode>>> single,
            BiFunction<Optional<String>, CallContext, Result<Page>> pages,
            InstantSource clock,
            int singleReadsPerMinute,
            Duration listMaxAge) {
        this.single = single;
        this.pages = pages;
        this.clock = clock;
        this.singleReads = new MinuteLimit(singleReadsPerMinute);
        this.listMaxAge = listMaxAge;
    }

    Result<List<ObjectNode>> lookUp(String name, CallContext context) {
        Instant now = clock.instant();
        Optional<List<ObjectNode>> answered = readBack(name, now);
        if (answered.isPresent()) {
            return Result.of(answered.get());
        }
        if (singleReads.count(context.priority().get(), now).isEmpty()) {
            return single.apply(name, context);
        }
        return list(now, context)
                .then(all -> writtenSince(name, all.started)
                        ? single.apply(name, context)
                        : Result.of(List.copyOf(all.objects.getOrDefault(name, List.of()))));
    }

    /** A failover cannot wait for the next list. The one that has just expired is better than ignoring the hold record. */
    Result<List<ObjectNode>> lookUpHold(String name, CallContext context) {
        Instant now = clock.instant();
        Result<List<ObjectNode>> found =
                singleReads.count(context.priority().get(), now).isEmpty()
                        ? single.apply(name, context).map(objects -> {
                            holdsReadAlone.put(name, new SingleRead(now, objects));
                            return objects;
                        })
                        : list(now, context).map(all -> newestHold(name, all));
        boolean noTime = context.priority().get() == Priority.FAILOVER
                && found.failure().filter(ApiFailure::throttled).isPresent();
        return lastComplete
                .filter(last -> noTime
                        && last.started
                                .plus(listMaxAge)
                                .plus(EXPIRED_LIST_GRACE)
                                .isAfter(clock.instant()))
                .map(last -> Result.of(newestHold(name, last)))
                .orElse(found);
    }

    /** An older list must not hide a hold record that was found since. */
    private List<ObjectNode> newestHold(String name, ObjectList all) {
        SingleRead read = holdsReadAlone.get(name);
        return List.copyOf(
                read != null && !read.at().isBefore(all.started)
                        ? read.objects()
                        : all.objects.getOrDefault(name, List.of()));
    }

    private Result<ObjectList> list(Instant asked, CallContext context) {
        return listing.run(context, shared -> completeList(asked, shared)).orElseGet(() -> new Result.Failure<>(LATE));
    }

    /** A write of this name was accepted; {@code held} is the new state from its answer. */
    synchronized void writeAccepted(String name, List<ObjectNode> held) {
        lastWrites.put(name, new LastWrite(clock.instant(), Optional.of(List.copyOf(held))));
    }

    /** The state of this name is unknown: lists from before now no longer count for it. */
    synchronized void writeInDoubt(String name) {
        lastWrites.put(name, new LastWrite(clock.instant(), Optional.empty()));
    }

    private synchronized Optional<List<ObjectNode>> readBack(String name, Instant now) {
        LastWrite last = lastWrites.getOrDefault(name, LastWrite.NONE);
        lastWrites.replace(name, new LastWrite(last.at(), Optional.empty()));
        return last.held().filter(held -> last.at().plus(READ_BACK_WITHIN).isAfter(now));
    }

    private synchronized boolean writtenSince(String name, Instant started) {
        return !lastWrites.getOrDefault(name, LastWrite.NONE).at().isBefore(started);
    }

    /** Continues the list where an earlier attempt ran out of time. */
    private Result<ObjectList> completeList(Instant asked, CallContext context) {
        ObjectList all = latestList
                .filter(last -> !last.started.plus(listMaxAge).isBefore(asked))
                .orElseGet(() -> new ObjectList(clock.instant()));
        latestList = Optional.of(all);
        while (!all.isComplete) {
            if (!context.left().isPositive()) {
                return new Result.Failure<>(LATE);
            }
            switch (pages.apply(all.next, context)) {
                case Result.Failure(ApiFailure why) -> {
                    return new Result.Failure<>(why);
                }
                case Result.Success(Page(List<ObjectNode> objects, Optional<String> next)) -> {
                    objects.forEach(object -> all.objects
                            .computeIfAbsent(
                                    object.path("name").asText().toLowerCase(Locale.ROOT), any -> new ArrayList<>())
                            .add(object));
                    all.next = next;
                    all.isComplete = next.isEmpty();
                }
            }
        }
        lastComplete = Optional.of(all);
        return Result.of(all);
    }
}
