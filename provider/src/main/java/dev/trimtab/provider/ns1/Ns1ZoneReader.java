package dev.trimtab.provider.ns1;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Expiry;
import dev.trimtab.cache.Caches;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Adoption;
import dev.trimtab.core.records.TextsRead;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Json;
import dev.trimtab.provider.adapter.NameRecords;
import dev.trimtab.provider.adapter.RecordValue;
import dev.trimtab.provider.ns1.Ns1Api.Page;
import dev.trimtab.provider.ns1.ZoneIndex.Entry;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import dev.trimtab.secret.ApiKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the records that answer users at a name. The zone's list shows which records exist; each is then read with a
 * separate call. A large zone has more names than the service's rate limit allows to read, so ordinary reads use the
 * cache while calls are scarce.
 */
final class Ns1ZoneReader {
    /** Version of a snapshot from the cache. The records are read again before a write that is based on it. */
    static final String CACHED = "remembered";

    /** Longest use of a cached record. With three calls per second, 10,000 names are read within this time. */
    static final Duration CACHED_MAX = Duration.ofHours(1);

    /** As many as the zone's list can have. */
    private static final int RECORDS_MAX = 50_000;

    /**
     * Time after a write in which a delayed write of an earlier leader could still arrive. Its lease has ended by then.
     */
    static final Duration LATE_WRITES_MAX = Duration.ofMinutes(2);

    private final String zone;
    private final ApiClient<ApiKey, Page> api;
    private final Ns1RateLimits tokens;
    private final InstantSource clock;
    private final ZoneIndex index;
    private final Cache<String, CachedRecord> cache;
    private final Map<SteeredName, Instant> writtenAt = new ConcurrentHashMap<>();

    /**
     * Answers to writes and to reads of hold records, by path. While many names fail over, they verify a write and serve the names
     * that share a hold record. Otherwise reads would limit the speed, and not writes.
     */
    private final Cache<String, Result<Page>> recentAnswers;

    /** A cached record, with its entry in the zone's list at that time. */
    private record CachedRecord(Entry entry, Ns1Record record, Instant at) {}

    /** @param version {@link #CACHED} if any of the records is from the cache, otherwise empty */
    record Found(List<Ns1Record> records, String version) {}

    /** @param zone without the final dot */
    Ns1ZoneReader(String zone, ApiClient<ApiKey, Page> api, Ns1RateLimits tokens, InstantSource clock) {
        this.zone = zone;
        this.api = api;
        this.tokens = tokens;
        this.clock = clock;
        this.index = new ZoneIndex(zone, api);
        this.cache = Caches.create("ns1-records", RECORDS_MAX, Expiry.writing((path, record) -> CACHED_MAX), clock);
        this.recentAnswers =
                Caches.create("ns1-records", RECORDS_MAX, Expiry.writing((path, page) -> TextsRead.SHARED_FOR), clock);
    }

    String path(SteeredName name, String type) {
        return "/v1/zones/" + zone + "/" + name.withoutDot() + "/" + type;
    }

    Result<Found> read(SteeredName name, CallContext context) {
        List<Entry> entries = steered(index.recent(name));
        if (!entries.isEmpty()) {
            Optional<Result<Found>> found = each(name, entries, context);
            if (found.isPresent()) {
                return found.get();
            }
        }
        // Only a list that was requested after this call proves that no record exists.
        return index.notOlderThan(Duration.ZERO, name, context)
                .then(here -> each(name, steered(here), context)
                        .orElseGet(() -> Result.failed(
                                Kind.NO_ANSWER, name + " is in the zone's list, but its records were not found")));
    }

    /** Records that answer users at the name, and foreign marks of other tools there. */
    private static List<Entry> steered(List<Entry> here) {
        return here.stream()
                .filter(entry -> Ns1Record.STEERED_TYPES.contains(entry.type()) || Adoption.marked(entry.text()))
                .toList();
    }

    /** Empty when one of the records no longer exists, so the list is outdated. */
    private Optional<Result<Found>> each(SteeredName name, List<Entry> entries, CallContext context) {
        boolean cacheAllowed = context.priority().get() != Priority.FAILOVER && tokens.readsScarce();
        List<Ns1Record> records = new ArrayList<>();
        String version = "";
        for (Entry entry : entries) {
            Optional<Ns1Record> known = cacheAllowed ? cached(name, entry) : Optional.empty();
            Result<Ns1Record> result = known.map(Result::of).orElseGet(() -> fetch(name, entry, context));
            if (!(result instanceof Result.Success(Ns1Record record))) {
                return result.failure().filter(why -> !Ns1Api.noSuchRecord(why)).map(Result.Failure::new);
            }
            records.add(record);
            version = known.isPresent() ? CACHED : version;
        }
        return Optional.of(Result.of(new Found(relevant(name, records), version)));
    }

    private Result<Ns1Record> fetch(SteeredName name, Entry entry, CallContext context) {
        String path = path(name, entry.type());
        // The answer to a write serves only the first read after it.
        Result<Page> answer = Optional.ofNullable(recentAnswers.asMap().remove(path))
                .orElseGet(() -> api.send(ApiClient.Call.get(path), context));
        return answer.then(page -> {
            if (!is(page.json(), name, entry.type())) {
                return Result.failed(Kind.UNEXPECTED, api + " sent an answer that is not " + name + " " + entry.type());
            }
            Ns1Record record = new Ns1Record(entry.type(), page.json());
            cache.put(path, new CachedRecord(entry, record, clock.instant()));
            return Result.of(record);
        });
    }

    /**
     * The texts of the TXT record at a name. A failover reads that record alone, because the list of a large zone takes
     * many calls; other reads share a list.
     */
    Result<List<String>> texts(SteeredName name, CallContext context) {
        if (context.priority().get() != Priority.FAILOVER) {
            return index.notOlderThan(tokens.listsScarce() ? TextsRead.SHARED_FOR : Duration.ZERO, name, context)
                    .then(here -> here.stream().anyMatch(entry -> entry.type().equals("TXT"))
                            ? text(name, context)
                            : Result.of(List.of()));
        }
        return text(name, context);
    }

    private Result<List<String>> text(SteeredName name, CallContext context) {
        Result<Page> answer = shared(path(name, "TXT"), context);
        return answer.failure().filter(Ns1Api::noSuchRecord).isPresent()
                ? Result.of(List.of())
                : answer.then(page -> is(page.json(), name, "TXT")
                        ? Result.of(Json.elements(page.json().path("answers"))
                                .map(one -> RecordValue.text(String.join("", Json.texts(one.path("answer")))))
                                .toList())
                        : Result.failed(Kind.UNEXPECTED, api + " sent an answer that is not " + name + " TXT"));
    }

    private Result<Page> shared(String path, CallContext context) {
        // Through the map, so that the metrics count no miss.
        Result<Page> answer = recentAnswers.asMap().get(path);
        if (answer == null || context.priority().get() != Priority.FAILOVER) {
            answer = api.send(ApiClient.Call.get(path), context);
            if (answer.failure().map(Ns1Api::noSuchRecord).orElse(true)) {
                keep(path, answer);
            }
        }
        return answer;
    }

    /** The service has accepted a write, and has answered with the record. */
    void written(SteeredName name, String type, Page record) {
        keep(path(name, type), Result.of(record));
    }

    private void keep(String path, Result<Page> answer) {
        if (tokens.readReserveInUse()) {
            recentAnswers.put(path, answer);
        } else {
            recentAnswers.invalidate(path);
        }
    }

    /** Marks of other tools are relevant only when the answers are not ours. */
    private List<Ns1Record> relevant(SteeredName name, List<Ns1Record> records) {
        NameRecords<Ns1Record> here =
                NameRecords.of(name.withoutDot(), zone, records, Ns1Record::type, Ns1Record::line);
        boolean foreign =
                here.answering().stream().noneMatch(record -> record.mark().isPresent());
        return foreign ? here.relevant() : here.answering();
    }

    /** Record types at a name that serve other purposes, from the last list of the zone. */
    SortedSet<String> beside(SteeredName name) {
        return NameRecords.of(name.withoutDot(), zone, index.recent(name), Entry::type, Entry::text)
                .beside();
    }

    private Optional<Ns1Record> cached(SteeredName name, Entry entry) {
        return Optional.ofNullable(cache.getIfPresent(path(name, entry.type())))
                .filter(known -> known.entry().equals(entry))
                .filter(known -> settled(name, known.at()) || !tokens.mayRead())
                .map(CachedRecord::record);
    }

    /**
     * Whether no delayed write can have changed the record after it was read. The zone's list would not show this,
     * since it contains no weights.
     */
    private boolean settled(SteeredName name, Instant read) {
        return !read.isBefore(writtenAt.getOrDefault(name, Instant.MIN).plus(LATE_WRITES_MAX));
    }

    /** Whether the answer is the record of this name and type. */
    static boolean is(JsonNode json, SteeredName name, String type) {
        return name.withoutDot().equalsIgnoreCase(json.path("domain").asText())
                && type.equals(json.path("type").asText())
                && json.path("answers").isArray();
    }

    /** A record was created, or may have been. */
    void recordCreated(SteeredName name, String type) {
        index.recordCreated(name, type);
    }

    /**
     * A write of this name begins. Until {@link #LATE_WRITES_MAX} has passed, reads use the service if calls are left.
     */
    void writeBegins(SteeredName name) {
        writtenAt.put(name, clock.instant());
        forget(name);
    }

    /** Drops the name from the cache, so that the next read uses the service. */
    void forget(SteeredName name) {
        for (String type : Ns1Record.STEERED_TYPES) {
            cache.invalidate(path(name, type));
            recentAnswers.invalidate(path(name, type));
        }
    }
}
