package dev.trimtab.provider.cloudflare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.ApiClient.Call;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.NameRecords;
import dev.trimtab.provider.adapter.RecordValue;
import dev.trimtab.provider.batch.ZoneReader;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The records of a zone. Reads few names one by one, and many by a list of the whole zone, which serves everyone who
 * waits. Also writes the test record.
 */
final class ZoneRecords extends ZoneReader<DnsRecord> {
    /**
     * Records per page. The service allows 5,000; a page of 3,000 usually has 1.5 MB and stays below the answer limit
     * even with long texts.
     */
    static final int PAGE_MAX = 3_000;

    /** A zone has at most a million records. */
    private static final int PAGES_MAX = 200;

    /** Prefix of the names that contain Trimtab's own TXT records. */
    private static final String OWN = "_trimtab";

    static final String PATH = CloudflareApi.ZONE + "/dns_records";

    private final CloudflareApi api;
    private volatile Optional<String> testRecordId = Optional.empty();

    ZoneRecords(CloudflareApi api) {
        this.api = api;
    }

    /** Reads the records that answer users at a name, with their marks. */
    Result<List<DnsRecord>> read(String name, CallContext context) {
        return readAll(List.of(name), context).get(0);
    }

    /**
     * Reads a name with a separate call. A list of several pages can miss a record when other records change meanwhile.
     * Use this where such a miss would be taken for an absence without any further check.
     */
    Result<List<DnsRecord>> readAlone(String name, CallContext context) {
        if (!acquireTurn(context)) {
            return ApiClient.noTime();
        }
        return at(name, context).map(list -> relevant(name, list));
    }

    /** The texts of the TXT records at a name. */
    Result<List<String>> texts(String name, CallContext context) {
        return atHold(name, context)
                .map(found -> found.stream()
                        .filter(record -> record.type().equals("TXT"))
                        .map(record -> RecordValue.text(record.content()))
                        .toList());
    }

    /** Reads several names, in order. */
    List<Result<List<DnsRecord>>> readAll(List<String> names, CallContext context) {
        List<Result<List<DnsRecord>>> found =
                atEach(names.stream().map(List::of).toList(), context);
        return IntStream.range(0, names.size())
                .mapToObj(i -> found.get(i).map(list -> relevant(names.get(i), list)))
                .toList();
    }

    @Override
    protected Result<List<DnsRecord>> at(String owner, CallContext context) {
        return pages("name.exact=" + owner + "&", context).map(Listing::records);
    }

    @Override
    protected Result<Listing<DnsRecord>> list(CallContext context) {
        return pages("", context);
    }

    @Override
    protected String owner(DnsRecord record) {
        return record.name();
    }

    @Override
    protected boolean acquireTurn(CallContext context) {
        return context.priority().get() == Priority.FAILOVER || api.acquireTurn(context);
    }

    /**
     * Checks by the zone's first record whether the configured zone ID belongs to another zone, in which records would
     * be created. Fails if so, or if the check fails.
     */
    Result<ObjectNode> checkZone(CallContext context) {
        return api.send(Call.get(PATH + "?per_page=1"), context).then(reply -> {
            String zone = api.zone();
            String name = new DnsRecord(reply.path("result").path(0)).name();
            if (!reply.path("result").isArray()) {
                return Result.failed(Kind.UNEXPECTED, api + " sent an answer that is not a list");
            }
            return name.isEmpty() || name.equals(zone) || name.endsWith("." + zone)
                    ? Result.of(reply)
                    : Result.failed(
                            Kind.NOT_FOUND, "zoneId does not belong to " + zone + ": that zone contains " + name);
        });
    }

    /** Selects the relevant records: the service stores TXT and MX records even beside a CNAME. */
    private List<DnsRecord> relevant(String name, List<DnsRecord> all) {
        return name.startsWith(OWN)
                ? all
                : NameRecords.of(name, api.zone(), all, DnsRecord::type, DnsRecord::content)
                        .relevant();
    }

    private Result<Listing<DnsRecord>> pages(String filter, CallContext context) {
        List<DnsRecord> records = new ArrayList<>();
        long total = -1;
        for (int page = 1; page <= PAGES_MAX; page++) {
            String query = "?" + filter + "order=name&per_page=" + PAGE_MAX + "&page=" + page;
            Result<ObjectNode> response = api.send(Call.get(PATH + query), context);
            if (!(response instanceof Result.Success(ObjectNode reply))) {
                return new Result.Failure<>(response.failure().orElseThrow());
            }
            JsonNode count = reply.at("/result_info/total_count");
            if (!reply.path("result").isArray() || !count.isNumber()) {
                return Result.failed(Kind.UNEXPECTED, api + " sent an answer that is not a list of records");
            }
            reply.path("result").forEach(record -> records.add(new DnsRecord(record)));
            boolean same = total < 0 || total == count.asLong();
            total = count.asLong();
            if (!same || (reply.path("result").isEmpty() && records.size() < total)) {
                return Result.failed(Kind.UNEXPECTED, "the list of records changed while it was read");
            }
            if (records.size() >= total) {
                return Result.of(new Listing<>(records, page));
            }
        }
        return Result.failed(Kind.UNEXPECTED, "the list of records has more than " + PAGES_MAX + " pages");
    }

    /** The test record is a separate record that is changed in place. The zone's mark is not replaced. */
    WriteResult write(TestRecord test, CallContext context) {
        String name = test.owner().withoutDot();
        if (testRecordId.isEmpty()) {
            switch (read(name, context.half())) {
                case Result.Failure(ApiFailure why) -> {
                    return why.notWritten();
                }
                case Result.Success(List<DnsRecord> records) ->
                    testRecordId = records.stream()
                            .filter(record -> record.type().equals("TXT")
                                    && TestRecord.writtenAt(record.text()).isPresent())
                            .map(DnsRecord::id)
                            .findFirst();
            }
        }
        ObjectNode record = RecordChanges.record(name, "TXT", "\"" + test.text() + "\"", TestRecord.TTL.toSeconds());
        String path = PATH + testRecordId.map("/"::concat).orElse("");
        Call call = new Call(testRecordId.isPresent() ? "PATCH" : "POST", path, record.toString());
        Result<String> written = api.request(call, context).map(reply -> new DnsRecord(reply.path("result")).id());
        testRecordId = written instanceof Result.Success(String its) ? Optional.of(its) : Optional.empty();
        return written.written();
    }
}
