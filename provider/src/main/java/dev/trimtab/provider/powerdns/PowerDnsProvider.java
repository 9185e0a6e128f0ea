package dev.trimtab.provider.powerdns;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.config.ProviderSettings;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.http.Proxies;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.ApiClient.Call;
import dev.trimtab.provider.adapter.CallBudget;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.FailoverEndpoints;
import dev.trimtab.provider.adapter.Json;
import dev.trimtab.provider.adapter.ServiceAdapter;
import dev.trimtab.provider.batch.SharedWork;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import dev.trimtab.secret.ApiKey;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * PowerDNS Authoritative 4.7 or newer. Weights are a LUA record set, the ownership mark is a TXT record; one PATCH
 * writes both in one transaction. The API has no conditional write, so a concurrent change is found when the records
 * are read back.
 */
public final class PowerDnsProvider extends ServiceAdapter {
    public static final Capabilities CAPABILITIES = new Capabilities(
                    Capabilities.Weights.EXACT, 10_000, Capabilities.CompareAndSet.NONE, true, true)
            .withFreeSteeredTest();

    private final String path;
    private final String settingsPath;
    private final FailoverEndpoints<ApiClient<ApiKey, String>> apis;
    private final LuaRegions regions;
    private final WriteConcurrency writes = new WriteConcurrency();

    /**
     * Settings: {@code url}, {@code alternates} (further front ends of the same data), {@code server}.
     */
    public PowerDnsProvider(AdapterDefinition definition, AdapterEnvironment environment) {
        // The server is part of the own network, so it is reached without a proxy.
        super(definition.spec(), CAPABILITIES, LANES_USUAL, Optional.of(environment.http(Proxies.NONE)));
        ProviderSpec spec = definition.spec();
        String server = ProviderSettings.text(spec, "server");
        if (!server.matches("[A-Za-z0-9._-]+")) {
            throw new IllegalArgumentException(
                    "server of provider " + spec.id() + " may have letters, digits and . _ - only: " + server);
        }
        this.path = "/api/v1/servers/" + server + "/zones/" + zone();
        this.settingsPath = "/api/v1/servers/" + server + "/config";
        this.regions = new LuaRegions(definition.regions());
        CallBudget budget = CallBudget.unlimited();
        this.apis = new FailoverEndpoints<>(
                Stream.of((spec.setting("url") + "," + spec.setting("alternates", "")).split(","))
                        .filter(url -> !url.isEmpty())
                        .map(url -> new PowerDnsApi(url(spec, url), spec.id(), zone()))
                        .map(api -> new ApiClient<>(http(), api, definition.secret(), budget, ApiClient.Quota.NONE))
                        .toList());
    }

    private static URI url(ProviderSpec spec, String text) {
        // First, so that no later message can contain the password.
        if (text.contains("@")) {
            throw new IllegalArgumentException(
                    "url of provider " + spec.id() + " contains a user or a password; put the API key into a file");
        }
        URI url = URI.create(text);
        if (url.getHost() == null || !Set.of("http", "https").contains(url.getScheme())) {
            throw new IllegalArgumentException("url of provider " + spec.id() + " is not http(s)://host: " + url);
        }
        return url;
    }

    @Override
    protected Result<Snapshot> read(SteeredName name, CallContext context) {
        return sets(name.value(), context.half())
                .then(atName -> sets(name.markOwner(), context)
                        .map(atMark -> PowerDnsRecordSet.snapshot(name, zone(), atName, atMark)));
    }

    @Override
    protected Result<List<String>> texts(SteeredName owner, CallContext context) {
        return sets(owner.value(), context).map(PowerDnsRecordSet::texts);
    }

    private Result<List<PowerDnsRecordSet>> sets(String owner, CallContext context) {
        return send(Call.get(path + "?rrset_name=" + owner), context).then(text -> parsed(text, owner));
    }

    /** Sends a call to another front end of the same data when one fails. */
    private Result<String> send(Call call, CallContext context) {
        return apis.exchange(
                call.method().equals("GET") ? FailoverEndpoints.Message.QUERY : FailoverEndpoints.Message.CHANGE,
                context.left(),
                (api, each) -> api.send(call, CallContext.ordinary(each)));
    }

    private Result<List<PowerDnsRecordSet>> parsed(String text, String owner) {
        JsonNode root = Json.parse(text);
        // Any other document must not be taken for a zone without records.
        if (!zone().equalsIgnoreCase(root.path("name").asText())
                || !root.path("rrsets").isArray()) {
            return Result.failed(Kind.UNEXPECTED, id() + " sent an answer that is not the zone " + zone());
        }
        return Result.of(Json.elements(root.path("rrsets"))
                .filter(set -> set.path("name").asText().equalsIgnoreCase(owner))
                .map(set -> PowerDnsRecordSet.of(owner, set))
                .toList());
    }

    @Override
    protected Optional<String> inexpressible(RecordSet wanted) {
        return super.inexpressible(wanted)
                .or(() -> regions.undefinedRegion(wanted).map(why -> "provider " + id() + " " + why));
    }

    @Override
    protected boolean holds(RecordSet expressed, Snapshot current) {
        return current.holds(expressed) && regions.sameRegionExpression(expressed, current);
    }

    @Override
    protected List<String> types(Snapshot foreign) {
        return PowerDnsRecordSet.types(foreign);
    }

    private String body(RecordSet wanted, Snapshot held) {
        SteeredName name = wanted.name();
        long ttl = wanted.ttl().toSeconds();
        return body(
                PowerDnsRecordSet.replaced(held).stream()
                        .map(type -> name + " " + type)
                        .toList(),
                List.of(
                        new PowerDnsRecordSet(name.value(), "LUA", ttl, LuaContent.of(wanted, regions)),
                        PowerDnsRecordSet.text(
                                name.markOwner(), ttl, wanted.mark().text())));
    }

    /** @param deleted record sets that the same transaction deletes, each as {@code owner TYPE} */
    private static String body(List<String> deleted, List<PowerDnsRecordSet> written) {
        ObjectNode root = Json.MAPPER.createObjectNode();
        ArrayNode sets = root.putArray("rrsets");
        for (String set : deleted) {
            String[] part = set.split(" ", 2);
            sets.addObject().put("name", part[0]).put("type", part[1]).put("changetype", "DELETE");
        }
        written.forEach(set -> sets.add(set.replacement()));
        return root.toString();
    }

    /**
     * Sends the PATCH. When no connection was established, the result is {@code Rejected}: nothing was applied, so the
     * next attempt needs no read first.
     */
    @Override
    protected WriteResult apply(Change change, CallContext context) {
        String body = body(change.wanted(), change.from());
        return change.from().holding() == Snapshot.Holding.FOREIGN
                ? ifUnchanged(change.from(), context, () -> patch(body, context))
                : patch(body, context);
    }

    private WriteResult patch(String body, CallContext context) {
        return writes.write(context, () -> send(new Call("PATCH", path, body), context))
                .written();
    }

    /**
     * The zone's metadata can allow LUA records as well, but the API does not show it. A passed rehearsal proves that
     * they work. PowerDNS before 5.1 does not have the second setting and always accepts updates.
     */
    @Override
    public Optional<String> servingObstacle(Collection<SteeredName> names, Duration timeout) {
        return rehearsed()
                ? Optional.empty()
                : send(Call.get(settingsPath), CallContext.ordinary(timeout)) instanceof Result.Success(String text)
                        ? luaOff(Json.parse(text))
                        : Optional.empty();
    }

    private static Optional<String> luaOff(JsonNode settings) {
        if (off(settings, "enable-lua-records")) {
            return Optional.of(
                    "enable-lua-records=no, so the servers would not answer the records that Trimtab writes");
        }
        return off(settings, "enable-lua-record-updates")
                ? Optional.of(
                        "enable-lua-record-updates=no, so the server refuses the records that Trimtab writes, and a"
                                + " secondary with this setting refuses the zone's transfer; set it to yes on all of"
                                + " them")
                : Optional.empty();
    }

    private static boolean off(JsonNode settings, String name) {
        return Json.elements(settings)
                .anyMatch(setting -> setting.path("name").asText().equals(name)
                        && setting.path("value").asText().equals("no"));
    }

    @Override
    protected Stream<String> ours(Snapshot held) {
        return held.raw().lines().map(line -> line.split(" ", 4)).map(part -> part[0] + " " + part[2]);
    }

    /** Deletes only record types that Trimtab writes. */
    @Override
    protected Optional<String> removalObstacle(Snapshot held) {
        String lua = held.name() + " LUA";
        String mark = held.name().markOwner() + " TXT";
        return super.removalObstacle(held)
                .or(() -> retirable(held).stream()
                        .filter(set -> !set.equals(lua) && !set.equals(mark))
                        .findFirst()
                        .map(foreign -> foreign + " was not written by Trimtab and is not removed"));
    }

    @Override
    public Optional<String> restorationObstacle(Snapshot held, String replaced) {
        return removalObstacle(held).or(() -> unreadable(replaced, PowerDnsRecordSet::readAll));
    }

    @Override
    public Snapshot earlier(SteeredName name, String replaced) {
        return PowerDnsRecordSet.snapshot(name, zone(), PowerDnsRecordSet.readAll(replaced), List.of());
    }

    @Override
    protected WriteResult replace(Snapshot held, String replaced, CallContext context) {
        String body = body(retirable(held), PowerDnsRecordSet.readAll(replaced));
        return ifUnchanged(held, context, () -> patch(body, context));
    }

    @Override
    protected WriteResult write(TestRecord test, CallContext context) {
        PowerDnsRecordSet set = PowerDnsRecordSet.text(test.owner().value(), TestRecord.TTL.toSeconds(), test.text());
        return patch(body(List.of(), List.of(set)), context);
    }

    /**
     * Limits parallel writes. They run in parallel until the server fails one of several with HTTP 500: with SQLite,
     * PowerDNS fails all parallel writers but one ("database is locked"), and each would be repeated a second later. From
     * then on this process sends one write at a time.
     */
    static final class WriteConcurrency {
        private static final int SERVER_ERROR = 500;

        private final SharedWork turn = new SharedWork();
        private final AtomicInteger running = new AtomicInteger();
        private final AtomicLong started = new AtomicLong();
        private volatile boolean sequential;

        /** Sends one write within the time limit. A write that has to wait longer than that is not sent. */
        Result<String> write(CallContext context, Supplier<Result<String>> send) {
            Duration timeout = context.left();
            return sequential
                    ? turn.run(context, shared -> context.left().toMillis() > 0 ? send.get() : notSent(timeout))
                            .orElseGet(() -> notSent(timeout))
                    : sendInParallel(send);
        }

        private Result<String> sendInParallel(Supplier<Result<String>> send) {
            int others = running.getAndIncrement();
            long number = started.incrementAndGet();
            try {
                Result<String> exchange = send.get();
                boolean alone = others == 0 && started.get() == number;
                if (!alone
                        && exchange.failure()
                                .filter(why -> why.status() == SERVER_ERROR)
                                .isPresent()) {
                    sequential = true;
                }
                return exchange;
            } finally {
                running.decrementAndGet();
            }
        }

        private static Result<String> notSent(Duration timeout) {
            return Result.failed(
                    Kind.NOT_SENT,
                    "not sent: it waited " + timeout.toMillis() + " ms for other writes to this provider");
        }
    }
}
