package dev.trimtab.provider.route53;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.ZoneUsage;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.http.Http;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.ApiClient.Call;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.aws.AccessKey;
import dev.trimtab.provider.aws.Xml;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The API calls for one hosted zone. */
final class HostedZone {
    /** Assigned by AWS, such as {@code Z0123456789ABC}; when empty, the zone is found by its name. */
    private final Optional<String> configuredId;

    private final String zone;
    private final ApiClient<AccessKey, Xml> api;
    private volatile Optional<String> id;

    HostedZone(ProviderSpec spec, ApiClient<AccessKey, Xml> api) {
        this.configuredId = Optional.ofNullable(spec.settings().get("zoneId"));
        if (configuredId.filter(known -> !known.matches("[A-Za-z0-9]{1,32}")).isPresent()) {
            throw new IllegalArgumentException(
                    "zoneId of provider " + spec.id() + " is not the ID of a hosted zone, such as Z0123456789ABC");
        }
        this.id = configuredId;
        this.zone = SteeredName.of(spec.zone()).value();
        this.api = api;
    }

    String zone() {
        return zone;
    }

    /** Assigned by AWS; empty text before the first call for a zone that is found by its name. */
    String id() {
        return id.orElse("");
    }

    private String changes() {
        return Route53Api.VERSION + "/hostedzone/" + id() + "/rrset/";
    }

    /** Makes a call whose path contains the zone's ID, and looks up the ID first if necessary. */
    private Result<Xml> send(Supplier<Call> call, CallContext context) {
        Result<Xml> response =
                (id.isPresent() ? Result.of(id()) : find(context)).then(known -> api.send(call.get(), context));
        if (response instanceof Result.Failure(ApiFailure why) && why.is(Kind.NOT_FOUND)) {
            // A zone that was deleted and created again has another ID.
            id = configuredId;
        }
        return response;
    }

    private Result<String> find(CallContext context) {
        return api.send(get("/hostedzonesbyname?" + Http.form(Map.of("dnsname", zone))), context)
                .then(answer -> {
                    // The list begins with the zones of exactly this name, and continues with others.
                    List<String> ids = answer.anywhere("HostedZone")
                            .filter(one -> ZoneRecord.plain(one.textOf("Name").orElse(""))
                                    .equals(zone))
                            .filter(one -> one.anywhere("PrivateZone")
                                    .noneMatch(flag -> flag.text().equals("true")))
                            .flatMap(one -> one.textOf("Id").stream())
                            .map(path -> path.substring(path.lastIndexOf('/') + 1))
                            .toList();
                    if (ids.size() != 1) {
                        return Result.failed(
                                Kind.NOT_FOUND,
                                api + ": the account has " + ids.size() + " public hosted zones " + zone
                                        + (ids.isEmpty() ? "" : " (" + String.join(", ", ids) + "); set `zoneId`"));
                    }
                    id = Optional.of(ids.get(0));
                    return Result.of(ids.get(0));
                });
    }

    /** Error code for the ID of a change that the service has lost, or never had. */
    static final String NO_SUCH_CHANGE = "NoSuchChange";

    private static Call get(String path) {
        return Call.get(Route53Api.VERSION + path);
    }

    /**
     * A position in the list of the zone's records.
     *
     * @param type and {@code identifier} are empty for the first record of a name
     */
    record Position(String name, String type, String identifier) {
        String order() {
            return ZoneRecord.order(name);
        }
    }

    /**
     * A page of the list.
     *
     * @param records by the order of their names
     * @param next position of the next page; empty at the end of the zone
     */
    record Page(SortedMap<String, List<ZoneRecord>> records, Optional<Position> next) {}

    Result<Page> list(Position from, int most, CallContext context) {
        Map<String, String> query = new TreeMap<>(Map.of(
                "name", from.name(),
                "type", from.type(),
                "identifier", from.identifier(),
                "maxitems", Integer.toString(most)));
        query.values().removeIf(String::isEmpty);
        return send(() -> get("/hostedzone/" + id() + "/rrset?" + Http.form(query)), context)
                .then(this::page);
    }

    private Result<Page> page(Xml answer) {
        String truncated = answer.textOf("IsTruncated").orElse("");
        Optional<Position> next = answer.textOf("NextRecordName")
                .filter(name -> truncated.equals("true"))
                .map(name -> new Position(
                        ZoneRecord.plain(name),
                        answer.textOf("NextRecordType").orElse(""),
                        answer.textOf("NextRecordIdentifier").orElse("")));
        // Any other XML document must not be taken for a zone without records.
        boolean whole = answer.name().equals("ListResourceRecordSetsResponse")
                && answer.child("ResourceRecordSets").isPresent()
                && (next.isPresent() || truncated.equals("false"));
        return whole
                ? Result.of(new Page(
                        answer.anywhere("ResourceRecordSet")
                                .map(ZoneRecord::new)
                                .collect(Collectors.groupingBy(
                                        record -> ZoneRecord.order(record.name()), TreeMap::new, Collectors.toList())),
                        next))
                : Result.failed(Kind.UNEXPECTED, api + " sent an answer that is not a list of records");
    }

    /** Sends a batch. Returns the ID of the accepted change, if the answer has one. */
    Result<Optional<String>> change(Route53Batch batch, CallContext context) {
        return send(() -> new Call("POST", changes(), batch.body()), context)
                .then(answer -> answer.name().equals("ChangeResourceRecordSetsResponse")
                        ? Result.of(changeId(answer))
                        : Result.failed(
                                Kind.UNEXPECTED, zone + ": the service sent an unexpected answer, " + answer.name()));
    }

    /**
     * The service's status of an accepted change, or {@link #NO_SUCH_CHANGE} when it does not know the change; empty when
     * the status cannot be read.
     */
    Optional<String> status(String changeId, Duration timeout) {
        return switch (api.send(get("/change/" + changeId), CallContext.ordinary(timeout))) {
            case Result.Success(Xml answer) ->
                answer.anywhere("Status").findFirst().map(Xml::text);
            case Result.Failure(ApiFailure why) -> Optional.of(why.code()).filter(NO_SUCH_CHANGE::equals);
        };
    }

    /** The zone's number of records and its limit; empty when the keys may not ask. */
    Optional<ZoneUsage> usage(Duration timeout) {
        Supplier<Call> limit = () -> get("/hostedzonelimit/" + id() + "/MAX_RRSETS_BY_ZONE");
        return send(limit, CallContext.ordinary(timeout)) instanceof Result.Success(Xml answer)
                ? answer.number("Count")
                        .flatMap(held -> answer.child("Limit")
                                .flatMap(most -> most.number("Value"))
                                .map(most -> new ZoneUsage(held, most)))
                : Optional.empty();
    }

    /**
     * The name and type of each protection against changes, as {@code www.example.com. A}. Empty when there is none, or
     * when the keys may not ask.
     */
    List<String> protections(Duration timeout) {
        CallContext context = CallContext.ordinary(timeout);
        List<String> found = new ArrayList<>();
        Optional<String> token = Optional.of("");
        while (token.isPresent()) {
            String page = token.get().isEmpty() ? "" : "?" + Http.form(Map.of("nexttoken", token.get()));
            if (!(send(() -> get("/hostedzone/" + id() + "/rrsetprotection" + page), context)
                    instanceof Result.Success(Xml answer))) {
                return found;
            }
            answer.anywhere("ResourceRecordSetProtection")
                    .map(one -> ZoneRecord.plain(one.textOf("RecordName").orElse("")) + " "
                            + one.textOf("RecordType").orElse(""))
                    .forEach(found::add);
            token = answer.textOf("NextToken").filter(next -> !next.isEmpty());
        }
        return found;
    }

    private static Optional<String> changeId(Xml answer) {
        return answer.anywhere("Id")
                .findFirst()
                .map(id -> id.text().substring(id.text().lastIndexOf('/') + 1))
                .filter(id -> id.matches("[A-Za-z0-9_-]{1,64}"));
    }
}
