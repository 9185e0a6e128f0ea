package dev.trimtab.provider.google;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.records.ZoneUsage;
import dev.trimtab.http.Http;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.ApiClient.Call;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Json;
import dev.trimtab.provider.batch.ZoneReader;
import dev.trimtab.provider.google.GoogleRecordSet.Page;
import dev.trimtab.provider.session.AccessToken;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The calls for one zone. A managed zone that is not configured is found by its DNS name with the first call. */
final class ManagedZone extends ZoneReader<GoogleRecordSet> {
    /** Requested record sets per page; the service may return fewer. */
    static final int PAGE = 1_000;

    /** About ten times the size that the service allows. */
    private static final int PAGES_MAX = 200;

    /** Names and numbers of projects and managed zones. */
    static final String NAME = "[a-z0-9.:-]{1,100}";

    private final String project;
    private final String zone;
    private final ApiClient<AccessToken, String> api;

    /** Name or number of the managed zone; empty while it is unknown. */
    private volatile String id;

    /**
     * @param managedZone its name or number; empty to find it
     * @param zone its DNS name, fully qualified
     */
    ManagedZone(String project, String managedZone, String zone, ApiClient<AccessToken, String> api) {
        this.project = "/dns/v1/projects/" + project;
        this.id = managedZone;
        this.zone = zone;
        this.api = api;
    }

    private String path() {
        return project + "/managedZones/" + id;
    }

    /** @param to path and query below the managed zone */
    private Result<String> send(String method, String to, String body, CallContext context) {
        return (id.isEmpty() ? find(context) : Result.of(id))
                .then(known -> api.send(new Call(method, path() + to, body), context));
    }

    private Result<String> find(CallContext context) {
        Call list = Call.get(project + "/managedZones?prettyPrint=false&dnsName=" + Http.encoded(zone));
        return api.send(list, context).then(text -> {
            JsonNode json = Json.parse(text);
            if (!json.path("kind").asText().equals("dns#managedZonesListResponse")) {
                return Result.failed(Kind.NO_ANSWER, api + " sent an answer that is not a list of zones");
            }
            List<String> found = Json.elements(json.path("managedZones"))
                    .filter(one -> one.path("dnsName").asText().equalsIgnoreCase(zone))
                    .filter(one -> !one.path("visibility").asText().equalsIgnoreCase("private"))
                    .map(one -> one.path("name").asText())
                    .toList();
            if (found.size() == 1 && found.get(0).matches(NAME)) {
                id = found.get(0);
                return Result.of(id);
            }
            return Result.failed(
                    Kind.NOT_FOUND,
                    found.isEmpty()
                            ? "the project has no public zone " + zone
                            : "several managed zones serve " + zone + ": " + String.join(", ", found)
                                    + "; set `managedZone` to the one that is delegated");
        });
    }

    Result<List<GoogleRecordSet>> at(List<String> owners, CallContext context) {
        return atEach(List.of(owners), context).get(0);
    }

    @Override
    protected Result<List<GoogleRecordSet>> at(String owner, CallContext context) {
        return rrsets("&name=" + Http.encoded(owner), context)
                .then(page -> page.next().isPresent()
                        ? Result.failed(Kind.UNEXPECTED, owner + " has more record sets than fit on one page")
                        : Result.of(page.sets()));
    }

    @Override
    protected Result<Listing<GoogleRecordSet>> list(CallContext context) {
        // Concurrent changes can put a record set on two pages.
        Map<String, GoogleRecordSet> found = new TreeMap<>();
        String further = "";
        for (int page = 1; page <= PAGES_MAX; page++) {
            switch (rrsets("&maxResults=" + PAGE + further, context)) {
                case Result.Failure(ApiFailure why) -> {
                    return new Result.Failure<>(why);
                }
                case Result.Success(Page(List<GoogleRecordSet> sets, Optional<String> next)) -> {
                    sets.forEach(set -> found.put(set.nameAndType(), set));
                    if (next.isEmpty()) {
                        return Result.of(new Listing<>(List.copyOf(found.values()), page));
                    }
                    further = "&pageToken=" + Http.encoded(next.get());
                }
            }
        }
        return Result.failed(Kind.UNEXPECTED, zone + " has more than " + PAGES_MAX + " pages of records");
    }

    @Override
    protected String owner(GoogleRecordSet set) {
        return set.name();
    }

    private Result<Page> rrsets(String query, CallContext context) {
        return send("GET", "/rrsets?prettyPrint=false" + query, "", context)
                .then(text -> Result.required(
                        GoogleRecordSet.page(text),
                        Kind.UNEXPECTED,
                        () -> api + " sent an answer that is not a list of record sets"));
    }

    /** Sends the changes of several names, which are applied completely or not at all. */
    Result<String> change(List<NameChange> changes, CallContext context) {
        return send("POST", "/changes?prettyPrint=false", NameChange.body(changes), context)
                .then(text -> Json.parse(text).path("kind").asText().equals("dns#change")
                        ? Result.of(text)
                        : Result.failed(Kind.UNEXPECTED, api + " sent an answer that is not a change"));
    }

    /** How many record sets the zone holds, and how many the project allows; empty when that cannot be read. */
    Optional<ZoneUsage> usage(long usualLimit, Duration timeout) {
        CallContext context = CallContext.ordinary(timeout);
        if (!(list(context) instanceof Result.Success(Listing<GoogleRecordSet> listing))) {
            return Optional.empty();
        }
        // The credential may lack the permission to read the project.
        long most = api.send(Call.get(project + "?prettyPrint=false"), context) instanceof Result.Success(String text)
                ? Json.parse(text).at("/quota/rrsetsPerManagedZone").asLong(usualLimit)
                : usualLimit;
        return Optional.of(new ZoneUsage(listing.records().size(), most));
    }
}
