package dev.trimtab.provider.cloudflare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.config.ProviderSettings;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.ApiClient.Call;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Json;
import dev.trimtab.provider.adapter.RegionCountries;
import dev.trimtab.provider.adapter.ServiceAdapter;
import dev.trimtab.provider.adapter.ServiceLimits;
import dev.trimtab.provider.adapter.ServiceLimits.ApiRate;
import dev.trimtab.provider.batch.ZoneReader;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Cloudflare Load Balancing in its DNS-only mode: one load balancer per name and one pool per target. One call changes
 * weights, regions and mark together. The API has no conditional write, so a concurrent change is found when the load
 * balancer is read back.
 */
public final class LoadBalancerProvider extends ServiceAdapter {
    private static final Duration TTL_MIN = Duration.ofSeconds(30);

    /** Load balancers in one answer, which must not exceed the longest answer that is accepted. */
    private static final int READ_AT_ONCE = 2_000;

    /**
     * Names that are written in parallel: as many calls as can be sent within a time limit. One call reads them all.
     */
    private static final int LANES = 40;

    public static final Capabilities CAPABILITIES = new Capabilities(
            Capabilities.Weights.APPROXIMATE,
            LoadBalancer.STEPS,
            Capabilities.CompareAndSet.NONE,
            false,
            true,
            Set.of(RecordType.CNAME),
            TTL_MIN);

    /** Limits of the service. The rate counts the target that users leave and the one that they go to. */
    public static final ServiceLimits LIMITS = new ServiceLimits(
            new ApiRate(ProviderSettings.defaultNumber("cloudflare-lb", "callsPerSecond"), 2, READ_AT_ONCE));

    /** Error code when another writer has created the load balancer. */
    private static final String ALREADY_EXISTS = "1003";

    private static final String PATH = CloudflareApi.ZONE + "/load_balancers";

    private final CloudflareApi api;
    private final ZoneRecords records;
    private final Reader reader = new Reader();
    private final OriginPools pools;
    private final SortedMap<RegionId, SortedSet<String>> countries;

    /**
     * Settings: {@code zoneId} and {@code accountId} (found by the zone's name without them), {@code endpoint}.
     */
    public LoadBalancerProvider(AdapterDefinition definition, AdapterEnvironment environment) {
        super(definition.spec(), CAPABILITIES, LANES, Optional.of(environment.http()));
        this.api = new CloudflareApi(definition, environment, http());
        this.records = new ZoneRecords(api);
        this.pools = new OriginPools(api, environment.clock());
        this.countries = RegionCountries.of(definition.regions());
    }

    // ---- reading ----

    @Override
    protected Result<Snapshot> read(SteeredName name, CallContext context) {
        List<List<String>> names = List.of(List.of(name.withoutDot()));
        return reader.atEach(names, context)
                .get(0)
                .then(found -> found.isEmpty()
                        ? records.read(name.withoutDot(), context).map(some -> unbalanced(name, some))
                        : Result.of(balanced(name, found.get(0))));
    }

    @Override
    protected Result<List<String>> texts(SteeredName owner, CallContext context) {
        return records.texts(owner.withoutDot(), context);
    }

    /** Reads load balancers and their pools. One call reads all load balancers of the zone for everyone who waits. */
    private final class Reader extends ZoneReader<LoadBalancer> {
        /**
         * This call keeps to the ordinary rate even during a failover, when each name also needs a call of its own to
         * be written.
         */
        @Override
        protected boolean acquireTurn(CallContext context) {
            return api.acquireTurn(context);
        }

        @Override
        protected Result<List<LoadBalancer>> at(String owner, CallContext context) {
            return list(context).map(Listing::records);
        }

        @Override
        protected Result<Listing<LoadBalancer>> list(CallContext context) {
            return api.list(PATH, context).then(all -> {
                List<LoadBalancer> balancers =
                        Json.elements(all).map(LoadBalancer::new).toList();
                Set<String> used = balancers.stream()
                        .flatMap(balancer -> balancer.pools().stream())
                        .collect(Collectors.toSet());
                return pools.renew(used, context).map(renewed -> new Listing<>(balancers, 1));
            });
        }

        @Override
        protected String owner(LoadBalancer balancer) {
            return balancer.json().path("name").asText();
        }
    }

    private Snapshot balanced(SteeredName name, LoadBalancer balancer) {
        Map<String, OriginPool> seen = pools.byId();
        return new Snapshot(
                name,
                balancer.mark().isPresent() ? Snapshot.Holding.OURS : Snapshot.Holding.FOREIGN,
                balancer.foreignPoolSet().isPresent() ? List.of() : balancer.answers(seen),
                balancer.regional(seen),
                Optional.of(Duration.ofSeconds(balancer.json().path("ttl").asLong())),
                balancer.mark(),
                "",
                balancer.json().toString());
    }

    /** Without a load balancer, the zone's plain records answer users. */
    private static Snapshot unbalanced(SteeredName name, List<DnsRecord> records) {
        return records.isEmpty()
                ? Snapshot.absent(name)
                : new Snapshot(
                        name,
                        Snapshot.Holding.FOREIGN,
                        DnsRecord.answers(records),
                        Optional.of(Duration.ofSeconds(records.get(0).ttl())),
                        Optional.empty(),
                        "",
                        DnsRecord.raw(records));
    }

    /** The load balancer of a snapshot; empty when plain records answer, or none exist. */
    private static Optional<LoadBalancer> balancer(Snapshot snapshot) {
        return DnsRecord.readAll(snapshot.raw()).stream()
                .map(DnsRecord::json)
                .filter(json -> json.has("default_pools"))
                .map(LoadBalancer::new)
                .findFirst();
    }

    // ---- planning ----

    @Override
    protected Optional<String> obstacle(RecordSet expressed, Snapshot current) {
        return balancer(current)
                .filter(held -> current.holding() == Snapshot.Holding.OURS)
                .flatMap(LoadBalancer::foreignPoolSet)
                .map(strange -> expressed.name() + " has the pool set \"" + strange
                        + "\", which Trimtab did not create and which answers part of its users; remove it first");
    }

    @Override
    protected boolean holds(RecordSet expressed, Snapshot current) {
        return current.holds(expressed) && balancer(current).stream().allMatch(held -> held.placesUsers(countries));
    }

    @Override
    protected List<String> types(Snapshot foreign) {
        return balancer(foreign).isPresent()
                ? List.of()
                : DnsRecord.readAll(foreign.raw()).stream().map(DnsRecord::type).toList();
    }

    /** The call that replaces or creates the load balancer. */
    private Call call(RecordSet wanted, Snapshot current, Function<HostName, String> ids) {
        Optional<LoadBalancer> held = balancer(current);
        ObjectNode body = LoadBalancer.body(wanted, ids);
        boolean hadRegions =
                held.filter(one -> !one.json().path("pool_sets").isEmpty()).isPresent();
        if (hadRegions || !wanted.regional().isEmpty()) {
            LoadBalancer.putRegions(body, wanted, ids, countries);
        }
        return held.map(one -> new Call("PATCH", PATH + "/" + one.id(), body.toString()))
                .orElseGet(() -> new Call("POST", PATH, body.toString()));
    }

    private static Set<HostName> hosts(RecordSet set) {
        return set.byRegion().values().stream()
                .flatMap(List::stream)
                .map(LoadBalancer::host)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    protected Optional<String> inexpressible(RecordSet wanted) {
        String name = wanted.name().withoutDot();
        Optional<String> misplaced = outside(wanted.name())
                .or(() -> Optional.of(name + " is the zone's apex, where a load balancer never answers a CNAME")
                        .filter(apex -> wanted.name().value().equals(zone())));
        if (misplaced.isPresent()) {
            return misplaced;
        }
        if (wanted.type() != RecordType.CNAME) {
            return Optional.of(id() + " supports only host names, but " + name + " has targets with addresses");
        }
        if (wanted.byRegion().values().stream()
                .anyMatch(answers ->
                        answers.stream().map(LoadBalancer::host).distinct().count() < answers.size())) {
            return Optional.of("two targets of " + name + " have the same host name, so they would share one pool");
        }
        return wanted.regional().keySet().stream()
                .filter(region -> !countries.containsKey(region))
                .findFirst()
                .map(region -> "provider " + id() + " cannot find the users of region " + region
                        + ": it needs continents or countries");
    }

    // ---- writing ----

    @Override
    protected WriteResult apply(Change change, CallContext context) {
        return change.from().holding() == Snapshot.Holding.OURS
                ? send(change, context)
                : unchanged(change.from(), context, () -> send(change, context));
    }

    private WriteResult send(Change change, CallContext context) {
        return switch (pools.of(hosts(change.wanted()), context)) {
            case Result.Failure(ApiFailure why) -> why.notWritten();
            case Result.Success(Map<HostName, String> ids) -> {
                Call call = call(change.wanted(), change.from(), host -> ids.getOrDefault(host, ""));
                Result<ObjectNode> response = api.request(call, context);
                yield response.failure()
                        .filter(why -> why.code().equals(ALREADY_EXISTS))
                        .<WriteResult>map(why -> new WriteResult.Conflict(why.message()))
                        .orElseGet(response::written);
            }
        };
    }

    private WriteResult unchanged(Snapshot held, CallContext context, Supplier<WriteResult> write) {
        if (balancer(held).isPresent()) {
            return ifUnchanged(held, context, write);
        }
        // The service refuses a second load balancer, but it creates one above foreign records.
        return switch (records.readAlone(held.name().withoutDot(), context.half())) {
            case Result.Failure(ApiFailure why) -> why.notWritten();
            case Result.Success(List<DnsRecord> now) ->
                DnsRecord.raw(now).equals(held.raw()) ? write.get() : new WriteResult.Conflict(DnsRecord.raw(now));
        };
    }

    @Override
    protected Stream<String> ours(Snapshot held) {
        return Stream.of(held.name() + " load-balancer");
    }

    /**
     * Reads the load balancer again just before, since the API has no conditional write. Pools are kept, because other
     * names may use them.
     */
    @Override
    protected WriteResult remove(Snapshot held, CallContext context) {
        String balancer = PATH + "/" + balancer(held).orElseThrow().id();
        return ifUnchanged(
                held,
                context,
                () -> api.request(new Call("DELETE", balancer, ""), context).written());
    }

    @Override
    protected WriteResult write(TestRecord test, CallContext context) {
        return records.write(test, context);
    }

    /** Reports whether users get the configured host names. The service gives no information on propagation. */
    @Override
    public Confirmation confirm(Change change, Duration timeout) {
        List<HostName> flattened = hosts(change.wanted()).stream()
                .filter(host -> pools.of(host).filter(OriginPool::flattens).isPresent())
                .toList();
        return flattened.isEmpty()
                ? new Confirmation.Unsupported()
                : new Confirmation.NotServable(
                        "Cloudflare answers the addresses of " + flattened + " instead of the names, so"
                                + " these CDNs see Cloudflare's resolver instead of the user's. flatten_cname is"
                                + " still on: the account needs the permission to switch it off");
    }
}
