package dev.trimtab.provider.ns1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.batch.SharedWork;
import dev.trimtab.provider.ns1.Ns1Api.Page;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import dev.trimtab.secret.ApiKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lists the records of a zone. One call returns about 2,500 records with their answers, but without weights, marks and
 * filters. One list serves everyone who waits for it.
 */
final class ZoneIndex {
    /**
     * Longest use of a list for names that it contains. A foreign record of another type at such a name is found within
     * this time.
     */
    static final Duration AGE_MAX = Duration.ofSeconds(60);

    /** The limit of 20 pages is 50,000 records. Use a separate zone for steered names if a zone is larger. */
    private static final int PAGES_MAX = 20;

    private final String zone;
    private final ApiClient<ApiKey, Page> api;
    private final SharedWork listing = new SharedWork();
    private volatile Optional<Listed> latest = Optional.empty();
    /** Records that this process created since the last list began, by name and type, with the time. */
    private final Map<String, Long> createdRecords = new ConcurrentHashMap<>();

    /** @param text the complete entry of the list */
    record Entry(String type, String text) {}

    /** @param began by {@link System#nanoTime}; earlier changes are included */
    private record Listed(long began, Map<String, List<Entry>> records) {
        private boolean olderThan(long createdAt) {
            return began - createdAt < 0;
        }
    }

    /** @param zone without the final dot */
    ZoneIndex(String zone, ApiClient<ApiKey, Page> api) {
        this.zone = zone;
        this.api = api;
    }

    /** The records at a name in the last list; none when that is too old. */
    List<Entry> recent(SteeredName name) {
        long oldest = System.nanoTime() - AGE_MAX.toNanos();
        return latest.filter(list -> !list.olderThan(oldest))
                .map(list -> at(list, name.withoutDot()))
                .orElse(List.of());
    }

    /** The records at a name in a list that was started at most {@code age} before this call. */
    Result<List<Entry>> notOlderThan(Duration age, SteeredName name, CallContext context) {
        long oldest = System.nanoTime() - age.toNanos();
        return listing.find(context, () -> latest.filter(list -> !list.olderThan(oldest)), this::list)
                .map(list -> at(list, name.withoutDot()));
    }

    /** The records of the list, and those that this process created since. */
    private List<Entry> at(Listed list, String name) {
        List<Entry> entries = new ArrayList<>(list.records().getOrDefault(name, List.of()));
        for (String type : Ns1Record.STEERED_TYPES) {
            Long createdAt = createdRecords.get(name + "/" + type);
            if (createdAt != null
                    && list.olderThan(createdAt)
                    && entries.stream().noneMatch(entry -> entry.type().equals(type))) {
                entries.add(new Entry(type, ""));
            }
        }
        return entries;
    }

    /** A record exists from now on, or may exist. */
    void recordCreated(SteeredName name, String type) {
        createdRecords.put(name.withoutDot() + "/" + type, System.nanoTime());
    }

    private Result<Listed> list(CallContext context) {
        long began = System.nanoTime();
        Map<String, List<Entry>> records = new HashMap<>();
        Optional<String> page = Optional.of("/v1/zones/" + zone);
        for (int read = 0; page.isPresent(); read++) {
            Result<Page> answer = api.send(ApiClient.Call.get(page.get()), context);
            if (!(answer instanceof Result.Success(Page(ObjectNode json, Optional<String> next)))) {
                // A failure stays as it is.
                return answer.map(none -> new Listed(began, records));
            }
            // Any other JSON document must not be taken for a zone without records.
            if (!zone.equalsIgnoreCase(json.path("zone").asText())
                    || !json.path("records").isArray()
                    || read == PAGES_MAX) {
                return Result.failed(Kind.UNEXPECTED, api + " sent an answer that is not the complete zone " + zone);
            }
            for (JsonNode record : json.path("records")) {
                String name = record.path("domain").asText().toLowerCase(Locale.ROOT);
                records.computeIfAbsent(name, none -> new ArrayList<>())
                        .add(new Entry(record.path("type").asText(), record.toString()));
            }
            page = next;
        }
        Listed listed = new Listed(began, records);
        latest = Optional.of(listed);
        createdRecords.values().removeIf(createdAt -> !listed.olderThan(createdAt));
        return Result.of(listed);
    }
}
