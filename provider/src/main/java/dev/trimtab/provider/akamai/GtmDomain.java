package dev.trimtab.provider.akamai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Expiry;
import dev.trimtab.cache.Caches;
import dev.trimtab.core.port.Priority;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.ApiClient.Call;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.batch.SharedWork;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reads and caches the properties of one domain. A single property is read with one call. When many are requested at
 * once, one call reads all properties of the domain for everyone who asked before it began.
 */
final class GtmDomain {
    /** Number of simultaneous reads from which one call for all properties is cheaper. */
    private static final int ALL_FROM = 4;

    /** While names are written one after another, reads wait up to this long to share one call. */
    private static final Duration GATHERED_FOR = Duration.ofSeconds(2);

    /** After a list that failed or was too long, properties are read one by one for this time. */
    private static final Duration NO_LIST_FOR = Duration.ofMinutes(1);

    /** Longer than any read or write, which use only what was read since they began or a moment before. */
    private static final Duration CACHED_FOR = Duration.ofMinutes(5);

    private static final int PROPERTIES_MAX = 50_000;

    private final ApiClient<EdgeRc, ObjectNode> api;
    private final Activation activation;
    private final SharedWork writes;
    private final Cache<String, CachedProperty> byName;
    private final AtomicInteger readers = new AtomicInteger();
    private final SharedWork listing = new SharedWork();
    private volatile long listedFrom;
    private volatile long listedAt = System.nanoTime() - Duration.ofDays(1).toNanos();
    private volatile long listAgainAt = System.nanoTime();
    private volatile boolean known;

    /** @param at time of the request, by {@link System#nanoTime} */
    private record CachedProperty(Optional<Property> property, long at) {}

    /** @param writes the queue of writes to this domain */
    GtmDomain(ApiClient<EdgeRc, ObjectNode> api, Activation activation, SharedWork writes, InstantSource clock) {
        this.api = api;
        this.activation = activation;
        this.writes = writes;
        this.byName = Caches.create(
                "akamai-properties", PROPERTIES_MAX, Expiry.writing((name, property) -> CACHED_FOR), clock);
    }

    /** A name's own property and those of its regions, read at {@code since} or later. */
    Result<Map<String, Property>> readName(String property, long since, CallContext context) {
        return readProperties(List.of(property), since, context).then(own -> {
            List<String> below = own.values().stream()
                    .flatMap(top -> top.regions().stream().map(top::regionProperty))
                    .toList();
            return readProperties(below, since, context).map(regions -> {
                Map<String, Property> all = new LinkedHashMap<>(own);
                all.putAll(regions);
                return all;
            });
        });
    }

    /** The properties that exist, in the order of the request. */
    Result<Map<String, Property>> readProperties(List<String> names, long since, CallContext context) {
        readers.incrementAndGet();
        try {
            Map<String, Property> found = new LinkedHashMap<>();
            for (String name : names) {
                boolean many = !writes.heldByCaller()
                        && (names.size() >= ALL_FROM
                                || manyReaders(context.priority().get()));
                if (many && cached(name, since).isEmpty()) {
                    list(since, context.threeQuarters());
                }
                switch (cached(name, since).map(Result::of).orElseGet(() -> one(name, context))) {
                    case Result.Failure(ApiFailure why) -> {
                        return new Result.Failure<>(why);
                    }
                    case Result.Success(CachedProperty one) ->
                        one.property().ifPresent(property -> found.put(name, property));
                }
            }
            return Result.of(found);
        } finally {
            readers.decrementAndGet();
        }
    }

    /** Whether many properties are being read, or will be in a moment, because other names wait to be written. */
    private boolean manyReaders(Priority priority) {
        return readers.get() >= ALL_FROM
                || writes.othersWait(priority)
                || System.nanoTime() - listedAt < GATHERED_FOR.toNanos();
    }

    /** The cached result, unless it is older than {@code since}. */
    private Optional<CachedProperty> cached(String name, long since) {
        return Optional.ofNullable(byName.getIfPresent(name)).filter(now -> now.at() - since >= 0);
    }

    private Result<CachedProperty> one(String name, CallContext context) {
        long at = System.nanoTime();
        return switch (api.send(Call.get("/properties/" + name), context)) {
            case Result.Success(ObjectNode json)
            when !json.path("name").asText().equalsIgnoreCase(name) ->
                Result.failed(Kind.UNEXPECTED, api + ": the answer is not property " + name);
            case Result.Success(ObjectNode json) -> {
                known = true;
                yield Result.of(cache(name, Optional.of(json), at));
            }
            case Result.Failure(ApiFailure why)
            when GtmApi.missing(why) -> domainExists(context).map(exists -> cache(name, Optional.empty(), at));
            case Result.Failure(ApiFailure why) -> new Result.Failure<>(why);
        };
    }

    /** If the domain itself is missing, a missing property proves nothing. */
    private Result<?> domainExists(CallContext context) {
        if (known) {
            return Result.of(known);
        }
        Result<ObjectNode> status = api.send(Call.get("/status/current"), context)
                .then(json -> json.has("propagationStatus")
                        ? Result.of(json)
                        : Result.failed(Kind.UNEXPECTED, api + ": the answer is not the status of the domain"));
        known = status instanceof Result.Success;
        return status;
    }

    /**
     * Caches a property, unless a newer read has already done so.
     *
     * @param json empty when the property does not exist
     */
    private CachedProperty cache(String name, Optional<ObjectNode> json, long at) {
        // Uses the requested name, which is in lower case: the property may have been created with capital letters.
        CachedProperty now = new CachedProperty(json.map(its -> new Property(its.put("name", name))), at);
        byName.asMap().merge(name, now, (one, other) -> one.at() - other.at() > 0 ? one : other);
        return now;
    }

    /** Reads all properties, or waits while another thread does. A property that is missing in the list is read alone. */
    private void list(long since, CallContext context) {
        if (System.nanoTime() - listAgainAt >= 0) {
            listing.run(context, shared -> {
                if (listedAt - since < 0) {
                    list(shared);
                }
                return listedAt;
            });
        }
    }

    private void list(CallContext context) {
        // Wait for running writes, so that the list includes them.
        Duration half = context.left().dividedBy(2);
        writes.awaitIdle(half.compareTo(GATHERED_FOR) < 0 ? half : GATHERED_FOR);
        Result<ObjectNode> exchange = api.send(
                Call.get("/properties"),
                CallContext.of(context.priority(), half),
                () -> listedFrom = System.nanoTime());
        if (exchange instanceof Result.Success(ObjectNode json)
                && json.path("items").isArray()) {
            for (JsonNode item : json.path("items")) {
                if (item instanceof ObjectNode property && property.hasNonNull("trafficTargets")) {
                    String name = property.path("name").asText().toLowerCase(Locale.ROOT);
                    cache(name, Optional.of(property), listedFrom);
                }
            }
            known = true;
            listedAt = listedFrom;
        } else if (exchange.failure().filter(ApiFailure::throttled).isEmpty()) {
            listAgainAt = System.nanoTime() + NO_LIST_FOR.toNanos();
        }
    }

    /** The domain's type, which the contract determines; empty when it cannot be read. */
    Optional<String> type(CallContext context) {
        return api.send(Call.get(""), context) instanceof Result.Success(ObjectNode json)
                ? Optional.of(json.path("type").asText()).filter(type -> !type.isEmpty())
                : Optional.empty();
    }

    /** Creates or replaces a property, and caches it as the service returns it. */
    Result<ObjectNode> put(Property property, CallContext context) {
        String name = property.name();
        byName.invalidate(name);
        Call put = new Call("PUT", "/properties/" + name, property.json().toString());
        return activation.send(put, context).then(json -> {
            JsonNode resource = json.has("resource") ? json.path("resource") : json;
            if (!(resource instanceof ObjectNode now)
                    || !now.path("name").asText().equalsIgnoreCase(name)) {
                return Result.failed(
                        Kind.UNEXPECTED, api + ": the answer to the change of " + name + " is not that property");
            }
            cache(name, Optional.of(now), System.nanoTime());
            return Result.of(json);
        });
    }

    Result<ObjectNode> delete(String name, CallContext context) {
        byName.invalidate(name);
        return activation
                .send(new Call("DELETE", "/properties/" + name, ""), context)
                .map(json -> {
                    cache(name, Optional.empty(), System.nanoTime());
                    return json;
                });
    }
}
