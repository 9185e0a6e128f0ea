package dev.trimtab.provider.akamai;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.config.ProviderSettings;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.ServiceAdapter;
import dev.trimtab.provider.adapter.ServiceLimits;
import dev.trimtab.provider.adapter.ServiceLimits.ApiRate;
import dev.trimtab.provider.batch.SharedWork;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import dev.trimtab.secret.SecretFile;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Akamai Global Traffic Management. A name is a property that selects among CNAMEs by weight; its comment contains the
 * ownership mark. The API replaces whole properties and has no conditional write. Therefore names are written one at a
 * time: the property is read just before, compared with the plan's snapshot, and written back with new shares. A
 * concurrent change within moments is found only when the records are read back.
 */
public final class AkamaiGtmProvider extends ServiceAdapter {
    public static final int CALLS_PER_SECOND = ProviderSettings.defaultNumber("akamai-gtm", "callsPerSecond");

    public static final Capabilities CAPABILITIES = new Capabilities(
            Capabilities.Weights.EXACT,
            10_000,
            Capabilities.CompareAndSet.NONE,
            false,
            true,
            Set.of(RecordType.CNAME),
            Duration.ofSeconds(PropertyLayout.TTL_MIN));

    /**
     * Limits of the service. One call per name replaces its shares. About ten names that change together share the calls
     * that read them.
     */
    public static final ServiceLimits LIMITS = new ServiceLimits(new ApiRate(CALLS_PER_SECOND, 2, 20));

    /** Names that are written in parallel; this many writes finish within the time limit of one. */
    private static final int LANES = 16;

    /** Types of domains that are made for other properties than weighted ones. */
    private static final Set<String> UNWEIGHTED = Set.of("failover-only", "static");

    private static final String DENIED = "denied: ";

    /** Version of a snapshot whose properties must be sent once more. */
    private static final String RESEND = "anew";

    /** Maximum age of a read on which a write is based. The write may have waited for its turn since. */
    static final Duration FRESH = Duration.ofSeconds(5);

    /** Pause until the next attempt. The vendor states that activation takes a few minutes. */
    private static final Duration ACTIVATED_AFTER = Duration.ofSeconds(15);

    /** The API accepts only host names as names of properties, so the usual name with an underscore is not used. */
    private static final String TEST_PROPERTY = "trimtab-canary";

    private static final String FORMER_TEST_PROPERTY = "_trimtab-canary";

    private final GtmApi vendor;
    private final PropertyLayout layout;
    private final GtmDomain domain;
    private final Activation activation;
    private final RegionMap regions;
    private final SharedWork writes = new SharedWork();
    private final Duration fresh;
    private volatile boolean formerTestGone;

    /**
     * Settings: {@code datacenters} (assigns the domain's data centers to CDNs and regions), {@code endpoint} (default:
     * the host in the key file).
     */
    public AkamaiGtmProvider(AdapterDefinition definition, AdapterEnvironment environment) {
        this(definition, environment, FRESH);
    }

    /** @param fresh maximum age of a read on which a write is based */
    AkamaiGtmProvider(AdapterDefinition definition, AdapterEnvironment environment, Duration fresh) {
        super(definition.spec(), CAPABILITIES, LANES, Optional.of(environment.http()));
        InstantSource clock = environment.clock();
        SecretFile edgeRc = definition.secret(environment.variables(), "AKAMAI_EDGERC");
        this.vendor =
                new GtmApi(definition.givenEndpoint(), SteeredName.of(zone()).withoutDot(), clock);
        ApiClient<EdgeRc, ObjectNode> api = new ApiClient<>(
                http(), vendor, () -> EdgeRc.read(edgeRc), environment.budget(), new AkamaiQuota(clock));
        this.layout = PropertyLayout.of(zone(), definition.spec().setting("datacenters"), definition.regions());
        this.activation = new Activation(api, clock);
        this.domain = new GtmDomain(api, activation, writes, clock);
        this.regions = new RegionMap(api, layout, activation);
        this.fresh = fresh;
    }

    // ---- reading ----

    @Override
    protected Result<Snapshot> read(SteeredName name, CallContext context) {
        Optional<String> outside = outside(name);
        if (outside.isPresent()) {
            return Result.failed(Kind.NOT_FOUND, outside.get());
        }
        long now = System.nanoTime();
        return domain.readName(layout.property(name), now, context.threeQuarters())
                .map(found -> layout.snapshot(name, found, problem(name, found, context)));
    }

    /** The names of properties are host names, which have no underscore. */
    @Override
    protected Result<List<String>> texts(SteeredName owner, CallContext context) {
        return Result.of(List.of());
    }

    /** A problem that the properties themselves do not show; empty when there is none. */
    private String problem(SteeredName name, Map<String, Property> found, CallContext context) {
        Optional<String> denied = activation.denied(name, context.half());
        if (denied.isPresent()) {
            return DENIED + denied.get();
        }
        boolean mapOutdated = found.values().stream()
                .filter(property -> property.type().equals(Property.GEOGRAPHIC))
                .flatMap(property -> property.mark().map(OwnershipMark::owner).stream())
                .anyMatch(owner -> regions.outdated(owner, context));
        return mapOutdated || activation.mustResend(name) ? RESEND : "";
    }

    // ---- planning ----

    @Override
    protected Optional<String> inexpressible(RecordSet wanted) {
        return super.inexpressible(wanted)
                .or(() -> layout.refusal(wanted).map(why -> "provider " + id() + " (akamai-gtm): " + why));
    }

    @Override
    protected boolean holds(RecordSet expressed, Snapshot current) {
        return current.holds(expressed) && current.version().isEmpty();
    }

    @Override
    protected List<String> types(Snapshot foreign) {
        return PropertyLayout.read(foreign).values().stream()
                .flatMap(property -> property.types().stream())
                .toList();
    }

    @Override
    protected Optional<String> obstacle(RecordSet expressed, Snapshot current) {
        return current.holds(expressed) && current.version().startsWith(DENIED)
                ? Optional.of(current.version().substring(DENIED.length()))
                : Optional.empty();
    }

    // ---- writing ----

    @Override
    protected WriteResult apply(Change change, CallContext own) {
        return ifUnchanged(change.from(), fresh, own, (found, context) -> write(found, change.wanted(), context));
    }

    private WriteResult inTurn(CallContext own, Function<CallContext, WriteResult> write) {
        return writes.run(own, write).orElseGet(ApiClient.NO_TIME::notWritten);
    }

    /**
     * Runs a write when its turn comes, unless the name's properties have changed since the snapshot.
     *
     * @param ageMax maximum age of the read that shows this
     */
    private WriteResult ifUnchanged(
            Snapshot from,
            Duration ageMax,
            CallContext own,
            BiFunction<Map<String, Property>, CallContext, WriteResult> write) {
        return inTurn(own, context -> {
            String name = layout.property(from.name());
            return switch (domain.readName(name, System.nanoTime() - ageMax.toNanos(), context)) {
                case Result.Failure(ApiFailure why) -> why.notWritten();
                case Result.Success(Map<String, Property> found) -> {
                    String now = PropertyLayout.raw(found);
                    yield now.equals(from.raw()) ? write.apply(found, context) : new WriteResult.Conflict(now);
                }
            };
        });
    }

    private WriteResult write(Map<String, Property> found, RecordSet wanted, CallContext context) {
        Map<String, Property> held = new HashMap<>(found);
        List<String> unseen = layout.changes(wanted, held).stream()
                .map(Property::name)
                .filter(name -> !held.containsKey(name))
                .toList();
        switch (domain.readProperties(unseen, System.nanoTime() - fresh.toNanos(), context)) {
            case Result.Failure(ApiFailure why) -> {
                return why.notWritten();
            }
            case Result.Success(Map<String, Property> below) -> held.putAll(below);
        }
        List<Property> changes = layout.changes(wanted, held);
        // The name's own property was already compared with the plan's snapshot.
        String own = layout.property(wanted.name());
        return changes.stream()
                .filter(property -> !property.name().equals(own))
                .flatMap(property -> Stream.ofNullable(held.get(property.name())))
                .filter(property -> !property.belongsTo(Optional.of(wanted.mark())))
                .findFirst()
                .<WriteResult>map(property -> new WriteResult.Rejected("property " + property.name()
                        + " was not created by Trimtab, which needs this name for a region of " + wanted.name()
                        + "; remove the property"))
                .orElseGet(() -> send(changes, held, wanted, context));
    }

    private WriteResult send(
            List<Property> changes, Map<String, Property> held, RecordSet wanted, CallContext context) {
        boolean started = false;
        for (Property property : changes) {
            Optional<WriteResult> obstacle = property.type().equals(Property.GEOGRAPHIC)
                    ? obstacle(property, held, wanted, context)
                    : Optional.empty();
            WriteResult result =
                    obstacle.orElseGet(() -> domain.put(property, context).written());
            if (!(result instanceof WriteResult.Accepted)) {
                return started && !(result instanceof WriteResult.InDoubt)
                        ? new WriteResult.InDoubt("only a part of " + wanted.name() + " was written: " + result)
                        : result;
            }
            started = true;
            Optional<Property> before = Optional.ofNullable(held.put(property.name(), property));
            activation.written(wanted.name(), wanted.mark().generation(), before, property);
        }
        return new WriteResult.Accepted();
    }

    /**
     * The reason why users cannot be sent to their regions yet: the map could not be written, or regional properties
     * are not active on all name servers, where the vendor warns of empty answers. The name keeps its previous answers
     * until then.
     */
    private Optional<WriteResult> obstacle(
            Property top, Map<String, Property> held, RecordSet wanted, CallContext context) {
        Optional<WriteResult> failed = regions.renew(wanted.mark().owner(), context);
        if (failed.isPresent()) {
            return failed;
        }
        Property before = held.get(top.name());
        if (before != null && before.answersLike(top)) {
            return Optional.empty();
        }
        List<Property> below = wanted.byRegion().keySet().stream()
                .flatMap(region -> Stream.ofNullable(held.get(top.regionProperty(region.value()))))
                .toList();
        return switch (activation.servedEverywhere(below, context)) {
            case Confirmation.Propagated served -> Optional.empty();
            case Confirmation.Denied(String reason) -> Optional.of(new WriteResult.Rejected(reason));
            case Confirmation other -> Optional.of(new WriteResult.Throttled(ACTIVATED_AFTER));
        };
    }

    @Override
    protected Stream<String> ours(Snapshot held) {
        return PropertyLayout.ours(held).stream().map(property -> property.name() + "." + zone() + " CNAME");
    }

    /** Removes exactly the properties that were read, the name's own first. */
    @Override
    protected WriteResult remove(Snapshot held, CallContext own) {
        return ifUnchanged(held, Duration.ZERO, own, (found, context) -> {
            for (Property property : PropertyLayout.ours(held)) {
                WriteResult result = domain.delete(property.name(), context).written();
                if (!(result instanceof WriteResult.Accepted)) {
                    return property.name().equals(layout.property(held.name()))
                            ? result
                            : new WriteResult.InDoubt(property.name() + " may still be there: " + result);
                }
            }
            activation.forget(held.name());
            return new WriteResult.Accepted();
        });
    }

    @Override
    protected WriteResult write(TestRecord test, CallContext own) {
        Property property = Property.text(TEST_PROPERTY, TestRecord.TTL, test.text());
        return inTurn(own, context -> {
            WriteResult result = domain.put(property, context).written();
            if (result instanceof WriteResult.Accepted && !formerTestGone) {
                // Earlier versions wrote another property. Each process removes it once; a failure is not important.
                formerTestGone = domain.delete(FORMER_TEST_PROPERTY, context).failure().stream()
                        .allMatch(GtmApi::missing);
            }
            return result;
        });
    }

    @Override
    public Optional<String> servingObstacle(Collection<SteeredName> names, Duration timeout) {
        return domain.type(CallContext.ordinary(timeout))
                .filter(type -> UNWEIGHTED.contains(type) && !rehearsed())
                .map(type -> "the domain's type is " + type + ", which has no weighted properties; use a domain of type"
                        + " weighted, basic or full, which your contract with Akamai must allow");
    }

    /** Changes are active after minutes, longer than anyone waits for a test write. */
    @Override
    public boolean servesTestRecord() {
        return false;
    }

    @Override
    public Confirmation confirm(Change change, Duration timeout) {
        return activation.of(change.wanted().name(), change.wanted().mark().generation(), timeout);
    }

    @Override
    public void strayed(SteeredName name, Generation generation) {
        activation.strayed(name, generation);
    }
}
