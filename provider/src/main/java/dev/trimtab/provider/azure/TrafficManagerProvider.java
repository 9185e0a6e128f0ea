package dev.trimtab.provider.azure;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.config.ProviderSettings;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.ApiClient.Call;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Json;
import dev.trimtab.provider.adapter.ServiceAdapter;
import dev.trimtab.provider.adapter.ServiceLimits;
import dev.trimtab.provider.adapter.ServiceLimits.ApiRate;
import dev.trimtab.provider.adapter.ServiceLimits.ZoneLimits;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Azure Traffic Manager. Each name is a profile in the service's own zone ({@code trafficmanager.net}); the users' host
 * is a CNAME to it. One PUT replaces the whole profile with all weights and the mark. The API has no conditional write,
 * so a concurrent change is found when the profile is read back.
 */
public final class TrafficManagerProvider extends ServiceAdapter {
    public static final Capabilities CAPABILITIES = new Capabilities(
            Capabilities.Weights.APPROXIMATE,
            TrafficManagerProfile.STEPS,
            Capabilities.CompareAndSet.NONE,
            false,
            false,
            Set.of(RecordType.CNAME),
            Duration.ZERO);

    /**
     * Limits of the service. One write changes two endpoints: the one that users leave and the one that they go to. The
     * service counts the profiles of a subscription, not those of a zone. Targets have no addresses.
     */
    public static final ServiceLimits LIMITS = new ServiceLimits(
            new ApiRate(ProviderSettings.defaultNumber("azure-traffic-manager", "callsPerSecond"), 2, 400),
            new ZoneLimits(200, "profiles", (spec, name) -> 1, 0));

    /**
     * Names that are read one by one in a minute. The service allows 250 reads at once, refilled by 25 per second;
     * further names share lists, which leaves more of our calls per second to writes.
     */
    private static final int ALONE_PER_MINUTE = 120;

    /** Error codes of a missing profile. A missing group or subscription has others. */
    private static final Set<String> ABSENT = Set.of("ResourceNotFound", "NotFound");

    private static final String PROFILES = "trafficmanagerprofiles";
    private static final String VERSION = "?api-version=2022-04-01";

    private final ResourceGroup group;
    private final RecordCache cache;

    /** Settings: those of {@link ResourceGroup}. */
    public TrafficManagerProvider(AdapterDefinition definition, AdapterEnvironment environment) {
        super(definition.spec(), CAPABILITIES, ResourceGroup.LANES, Optional.of(environment.http()));
        this.group = new ResourceGroup(definition, environment, http(), ApiRate.ENDLESS);
        // Writes are unconditional here, so a plan must not be based on an old list.
        this.cache = new RecordCache(
                this::profile,
                (from, context) -> group.page(PROFILES + VERSION, from, context),
                environment.clock(),
                ALONE_PER_MINUTE,
                Duration.ZERO);
    }

    // ---- reading ----

    /** The profile's name is the label before the zone; empty when the name does not have that form. */
    private Optional<String> profile(SteeredName name) {
        if (name.equals(TestRecord.owner(zone()))) {
            return Optional.of(testProfile());
        }
        return Optional.of(name.value())
                .filter(value -> value.endsWith("." + zone()))
                .map(value -> value.substring(0, value.length() - zone().length() - 1))
                .filter(label -> label.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"));
    }

    private String profileOf(SteeredName name) {
        return profile(name).orElseThrow();
    }

    /** Profile names are unique worldwide and cannot contain an underscore, so the test profile has a name of its own. */
    private String testProfile() {
        return "trimtab-canary-"
                + String.format("%08x", group.path().toLowerCase(Locale.ROOT).hashCode());
    }

    private String path(String profile) {
        return PROFILES + "/" + profile + VERSION;
    }

    private Result<List<ObjectNode>> profile(String name, CallContext context) {
        Result<ObjectNode> found = group.send(Call.get(path(name)), context);
        return found.failure()
                        .filter(why -> why.status() == 404 && ABSENT.contains(why.code()))
                        .isPresent()
                ? Result.of(List.of())
                : found.map(List::of);
    }

    @Override
    protected Result<Snapshot> read(SteeredName name, CallContext context) {
        return profile(name).isEmpty()
                ? Result.failed(Kind.NOT_FOUND, noProfile(name))
                : find(name, context).map(found -> snapshot(name, found));
    }

    /** The service holds profiles only. */
    @Override
    protected Result<List<String>> texts(SteeredName owner, CallContext context) {
        return Result.of(List.of());
    }

    private static Snapshot snapshot(SteeredName name, Optional<TrafficManagerProfile> found) {
        return found.map(profile -> profile.snapshot(name)).orElseGet(() -> Snapshot.absent(name));
    }

    private Result<Optional<TrafficManagerProfile>> find(SteeredName name, CallContext context) {
        String profile = profileOf(name);
        return cache.lookUp(profile, context).then(found -> {
            if (found.isEmpty()) {
                return Result.of(Optional.empty());
            }
            if (!TrafficManagerProfile.is(found.get(0))) {
                return new Result.Failure<>(group.unexpected());
            }
            TrafficManagerProfile held = TrafficManagerProfile.read(found.get(0));
            String expected = profile + "." + SteeredName.of(zone()).withoutDot();
            return held.fqdn().equalsIgnoreCase(expected)
                    ? Result.of(Optional.of(held))
                    : Result.failed(
                            Kind.NOT_FOUND, "profile " + profile + " answers " + held.fqdn() + " instead of " + name);
        });
    }

    private String noProfile(SteeredName name) {
        return name + " cannot be a profile: it must be one label of letters, digits and hyphens before " + zone()
                + " of provider " + id();
    }

    private static Optional<TrafficManagerProfile> held(Snapshot snapshot) {
        return snapshot.raw().isEmpty()
                ? Optional.empty()
                : Optional.of(new TrafficManagerProfile(Json.own(snapshot.raw())));
    }

    // ---- planning ----

    @Override
    protected Optional<String> obstacle(RecordSet expressed, Snapshot current) {
        return current.holding() == Snapshot.Holding.FOREIGN
                ? held(current).flatMap(TrafficManagerProfile::objection)
                : held(current)
                        .flatMap(TrafficManagerProfile::enabledForeignEndpoint)
                        .map(endpoint -> "the profile of " + expressed.name() + " also has endpoint " + endpoint
                                + ", which Trimtab did not create and which answers part of its users; remove or"
                                + " disable it");
    }

    @Override
    protected Optional<String> inexpressible(RecordSet wanted) {
        if (profile(wanted.name()).isEmpty()) {
            return Optional.of(noProfile(wanted.name()));
        }
        if (wanted.answers().stream().map(WeightedAnswer::answer).distinct().count()
                < wanted.answers().size()) {
            return Optional.of(
                    "two targets of " + wanted.name() + " have the same host name, which a profile accepts only once");
        }
        return wanted.type() == RecordType.CNAME
                ? Optional.empty()
                : Optional.of("targets of " + wanted.name()
                        + " have addresses, of which a profile would answer only one at a time"
                        + " and only one family; configure host names instead");
    }

    private Call put(RecordSet wanted, Snapshot from) {
        String name = profileOf(wanted.name());
        TrafficManagerProfile before = held(from).orElseGet(() -> TrafficManagerProfile.create(name));
        return put(name, before.with(wanted));
    }

    private Call put(String name, TrafficManagerProfile profile) {
        return new Call("PUT", path(name), Map.of(), profile.json().toString());
    }

    // ---- writing ----

    @Override
    protected WriteResult apply(Change change, CallContext context) {
        RecordSet wanted = change.wanted();
        Snapshot from = change.from();
        return from.holding() == Snapshot.Holding.FOREIGN
                        || held(from).filter(TrafficManagerProfile::omitsFields).isPresent()
                ? unchanged(from, now -> put(profileOf(wanted.name()), now.with(wanted)), context)
                : send(wanted.name(), put(wanted, from), context);
    }

    private WriteResult send(SteeredName name, Call call, CallContext context) {
        WriteResult result =
                group.write(call, TrafficManagerProfile::is, context).written();
        // The answer only repeats the request. Only a read shows whether another writer was faster.
        cache.writeInDoubt(profileOf(name));
        return result;
    }

    /**
     * Reads the profile again just before the write, because the API has no conditional write and a snapshot omits some
     * fields.
     */
    private WriteResult unchanged(Snapshot held, Function<TrafficManagerProfile, Call> call, CallContext context) {
        cache.writeInDoubt(profileOf(held.name()));
        return switch (find(held.name(), context.half())) {
            case Result.Failure(ApiFailure why) -> why.notWritten();
            case Result.Success(Optional<TrafficManagerProfile> now) ->
                now.filter(profile -> profile.snapshot(held.name()).equals(held))
                        .map(profile -> send(held.name(), call.apply(profile), context))
                        .orElseGet(() -> new WriteResult.Conflict(
                                snapshot(held.name(), now).raw()));
        };
    }

    @Override
    protected Stream<String> ours(Snapshot held) {
        return Stream.of(held.name() + " CNAME");
    }

    @Override
    protected WriteResult remove(Snapshot held, CallContext context) {
        List<String> foreignEndpoints =
                held(held).map(TrafficManagerProfile::foreignEndpoints).orElse(List.of());
        Call delete = new Call("DELETE", path(profileOf(held.name())), Map.of(), "");
        return foreignEndpoints.isEmpty()
                ? unchanged(held, same -> delete, context)
                : new WriteResult.Rejected(
                        "the profile of " + held.name() + " also has endpoints that Trimtab did not create, "
                                + foreignEndpoints + ", which would be deleted with it");
    }

    /** Writes a separate profile that is disabled and has no endpoints, so that it answers no users. */
    @Override
    protected WriteResult write(TestRecord test, CallContext context) {
        String name = testProfile();
        TrafficManagerProfile profile = TrafficManagerProfile.create(name);
        profile.json().withObject("/tags").put("trimtab-canary", test.text());
        return group.write(put(name, profile), TrafficManagerProfile::is, context)
                .written();
    }

    @Override
    public boolean servesTestRecord() {
        return false;
    }
}
