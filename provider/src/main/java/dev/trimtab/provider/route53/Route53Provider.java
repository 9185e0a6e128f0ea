package dev.trimtab.provider.route53;

import dev.trimtab.config.ProviderSettings;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.Snapshot.HeldAnswer;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.records.ZoneUsage;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.NameRecords;
import dev.trimtab.provider.adapter.RecordValue;
import dev.trimtab.provider.adapter.Replacement;
import dev.trimtab.provider.adapter.ServiceAdapter;
import dev.trimtab.provider.adapter.ServiceLimits;
import dev.trimtab.provider.adapter.ServiceLimits.ApiRate;
import dev.trimtab.provider.adapter.ServiceLimits.ZoneLimits;
import dev.trimtab.provider.aws.AwsCredentials;
import dev.trimtab.provider.aws.AwsSigner;
import dev.trimtab.provider.route53.Route53Batch.Step;
import dev.trimtab.provider.route53.Route53ZoneWriter.NameChange;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Amazon Route 53: one weighted record per target, whose set identifier contains the ownership mark. A write deletes
 * exactly the records that were read, creates the wanted ones and replaces the zone's mark. It is one batch, applied
 * completely or not at all.
 */
public final class Route53Provider extends ServiceAdapter {
    public static final int CALLS_PER_SECOND = ProviderSettings.defaultNumber("route53", "callsPerSecond");

    public static final Capabilities CAPABILITIES = new Capabilities(
                    Capabilities.Weights.APPROXIMATE, Route53Weights.MAX, Capabilities.CompareAndSet.ZONE, false, true)
            .withFreeSteeredTest();

    public static final ServiceLimits LIMITS = new ServiceLimits(
            new ApiRate(
                    CALLS_PER_SECOND,
                    Route53Batch.ELEMENTS_MAX - Route53ZoneMark.STEPS,
                    Route53ZoneReader.PAGE_MAX,
                    ApiRate.ENDLESS,
                    Optional.of(new ApiRate.ChangeRate(ChangeBudget.AT_ONCE, ChangeBudget.PER_SECOND))),
            new ZoneLimits(10_000, "records", Route53SteeredRecords::needed, Route53SteeredRecords.RECORDS_MAX - 1));

    /** Names that are written in parallel: more than one batch can contain. Each needs a thread that waits. */
    private static final int LANES = 500;

    /** Suffix of a snapshot's version when the last change was lost and all records must be submitted again. */
    private static final String LOST = " stranded";

    private final HostedZone zone;
    private final Route53SteeredRecords records;
    private final Changes changes;
    private final ChangeBudget budget;
    private final Route53ZoneWriter writer;

    /**
     * Settings: {@code zoneId} (default: found by the zone's name), {@code endpoint}, {@code region} for which calls are
     * signed, {@code changesPerSecond}.
     */
    public Route53Provider(AdapterDefinition definition, AdapterEnvironment environment) {
        super(definition.spec(), CAPABILITIES, LANES, Optional.of(environment.http()));
        ProviderSpec spec = definition.spec();
        InstantSource clock = environment.clock();
        this.zone = new HostedZone(
                spec,
                new ApiClient<>(
                        http(),
                        new Route53Api(
                                definition.endpoint(),
                                new AwsSigner("route53", ProviderSettings.text(spec, "region")),
                                clock),
                        new AwsCredentials(http(), environment.variables(), clock, environment.alarm())
                                .of(definition.credential(), definition.fallback()),
                        environment.budget(),
                        ApiClient.Quota.NONE));
        this.records = new Route53SteeredRecords(zone(), zone::id, definition.regions());
        this.changes = new Changes(zone, clock);
        int changesPerSecond = ProviderSettings.number(spec, "changesPerSecond");
        this.budget = ChangeBudget.of(environment.budget(), changesPerSecond);
        this.writer = new Route53ZoneWriter(zone, clock, changes, budget);
    }

    @Override
    public int lanes() {
        return Math.min(LANES, budget.namesAtOnce());
    }

    // ---- reading ----

    @Override
    protected Result<Snapshot> read(SteeredName name, CallContext context) {
        return writer.read(name, context).map(found -> {
            boolean isLost = changes.isLost(name, context.left().dividedBy(2));
            if (isLost) {
                // No static logger, because `trimtab validate` would have to start the logging.
                LoggerFactory.getLogger(Route53Provider.class)
                        .warn(
                                "{}: the last change of {} did not reach the name servers; it is submitted again",
                                id(),
                                name);
            }
            return snapshot(name, found.value().relevant(), found.version() + (isLost ? LOST : ""))
                    .beside(found.value().beside());
        });
    }

    @Override
    protected Result<List<String>> texts(SteeredName owner, CallContext context) {
        return writer.atHold(owner.value(), context)
                .map(found -> found.stream()
                        .filter(record -> record.type().equals("TXT"))
                        .flatMap(record -> record.values().stream())
                        .map(RecordValue::text)
                        .toList());
    }

    private Snapshot snapshot(SteeredName name, List<ZoneRecord> found, String version) {
        String raw = Route53ZoneWriter.raw(found);
        Optional<OwnershipMark> mark = OwnSetIdentifier.newest(found);
        if (mark.isEmpty()) {
            Snapshot.Holding holding = found.isEmpty() ? Snapshot.Holding.ABSENT : Snapshot.Holding.FOREIGN;
            List<HeldAnswer> answers = WeightedRecords.foreign(name.value(), found);
            // The longest TTL determines how long caches keep the answers.
            Optional<Duration> ttl = found.stream()
                    .filter(record -> record.name().equals(name.value()) && NameRecords.STEERED.contains(record.type()))
                    .flatMap(record -> record.ttl().stream())
                    .max(Comparator.naturalOrder());
            return new Snapshot(name, holding, answers, ttl, Optional.empty(), version, raw);
        }
        List<ZoneRecord> ours = of(mark.get().owner(), found);
        List<Optional<Duration>> ttls = ours.stream()
                .filter(record -> OwnSetIdentifier.of(record).isPresent())
                .map(ZoneRecord::ttl)
                .distinct()
                .toList();
        // A foreign record of a type that answers users takes part of them, so our shares no longer apply.
        SortedMap<RegionId, List<HeldAnswer>> regional =
                foreign(found, ours).isEmpty() ? records.read(name.value(), ours) : new TreeMap<>();
        List<HeldAnswer> answers =
                Optional.ofNullable(regional.remove(RegionId.DEFAULT)).orElse(List.of());
        Optional<Duration> ttl = ttls.size() == 1 ? ttls.get(0) : Optional.empty();
        return new Snapshot(name, Snapshot.Holding.OURS, answers, regional, ttl, mark, version, raw);
    }

    private static List<ZoneRecord> of(String owner, List<ZoneRecord> found) {
        return found.stream()
                .filter(record -> OwnSetIdentifier.of(record)
                        .map(mine -> mine.mark().owner())
                        .or(() -> RegionAlias.of(record).map(RegionAlias::owner))
                        .equals(Optional.of(owner)))
                .toList();
    }

    /** Descriptions of records of other owners that answer users. */
    private static List<String> foreign(List<ZoneRecord> found, List<ZoneRecord> ours) {
        return found.stream()
                .filter(record -> NameRecords.STEERED.contains(record.type()) && !ours.contains(record))
                .map(record -> record.type()
                        + record.identifier()
                                .map(text -> ", set identifier " + text)
                                .orElse(""))
                .toList();
    }

    private static List<ZoneRecord> records(Snapshot snapshot) {
        return ZoneRecord.readAll(snapshot.raw());
    }

    private static List<ZoneRecord> ownRecords(Snapshot snapshot) {
        return snapshot.mark().map(mark -> of(mark.owner(), records(snapshot))).orElse(List.of());
    }

    // ---- planning ----

    @Override
    protected Optional<String> inexpressible(RecordSet wanted) {
        return super.inexpressible(wanted).or(() -> records.refusal(wanted));
    }

    @Override
    protected RecordSet expressed(RecordSet wanted, Snapshot current) {
        return records.expressed(super.expressed(wanted, current), ownRecords(current));
    }

    @Override
    protected boolean holds(RecordSet expressed, Snapshot current) {
        return current.holds(expressed) && steps(expressed, current).isEmpty();
    }

    @Override
    protected List<String> types(Snapshot foreign) {
        return types(records(foreign));
    }

    @Override
    protected Optional<String> obstacle(RecordSet expressed, Snapshot current) {
        List<ZoneRecord> ours = ownRecords(current);
        Optional<String> objection = current.holding() == Snapshot.Holding.FOREIGN
                ? trafficPolicy(current)
                : Replacement.obstacle(
                        current.name(),
                        foreign(records(current), ours),
                        types(ours),
                        types(records.of(expressed, ours)));
        return objection.or(() -> Optional.of(current.name() + " needs more than the " + Route53Batch.ELEMENTS_MAX
                        + " records or " + Route53Batch.CHARACTERS_MAX
                        + " characters that Route 53 accepts in one batch")
                .filter(tooLarge -> !Route53Batch.fits(steps(expressed, current))));
    }

    /** The reason why foreign records cannot be adopted: a traffic policy would write them again. */
    private static Optional<String> trafficPolicy(Snapshot foreign) {
        return records(foreign).stream()
                .flatMap(record -> record.xml().textOf("TrafficPolicyInstanceId").stream())
                .findFirst()
                .map(policy -> foreign.name() + " is managed by traffic policy record " + policy
                        + ": delete that policy record first; otherwise it remains active and is billed");
    }

    private static List<String> types(List<ZoneRecord> records) {
        return records.stream().map(ZoneRecord::type).distinct().toList();
    }

    // ---- writing ----

    private List<Step> steps(RecordSet wanted, Snapshot from) {
        List<ZoneRecord> ours = ownRecords(from);
        List<ZoneRecord> wantedRecords = records.of(wanted, ours);
        if (from.holding() == Snapshot.Holding.FOREIGN) {
            return Route53Batch.swap(records(from), wantedRecords);
        }
        return from.version().endsWith(LOST)
                ? Route53Batch.swap(ours, wantedRecords)
                : RecordReplacement.between(ours, wantedRecords, wanted.mark());
    }

    @Override
    protected WriteResult apply(Change change, CallContext context) {
        Generation generation = change.wanted().mark().generation();
        List<Step> steps = steps(change.wanted(), change.from());
        return writer.write(new NameChange(steps, Optional.of(generation)), change.from(), context);
    }

    @Override
    protected Stream<String> ours(Snapshot held) {
        return ownRecords(held).stream().map(ZoneRecord::nameAndType);
    }

    @Override
    public Optional<String> restorationObstacle(Snapshot held, String replaced) {
        return removalObstacle(held)
                .or(() -> Replacement.foreign(held.name(), foreign(records(held), ownRecords(held))))
                .or(() -> unreadable(replaced, ZoneRecord::readAll))
                .or(() -> Optional.of(held.name() + " needs a larger batch than Route 53 accepts")
                        .filter(tooLarge -> !Route53Batch.fits(replacement(held, replaced))));
    }

    private static List<Step> replacement(Snapshot held, String replaced) {
        return Route53Batch.swap(ownRecords(held), ZoneRecord.readAll(replaced));
    }

    @Override
    public Snapshot earlier(SteeredName name, String replaced) {
        return snapshot(name, ZoneRecord.readAll(replaced), "");
    }

    @Override
    protected WriteResult replace(Snapshot held, String replaced, CallContext context) {
        return writer.write(new NameChange(replacement(held, replaced), Optional.empty()), held, context);
    }

    @Override
    protected WriteResult write(TestRecord test, CallContext context) {
        return writer.writeTestRecord(
                ZoneRecord.text(test.owner().value(), TestRecord.TTL.toSeconds(), test.text()), context.left());
    }

    @Override
    public Optional<ZoneUsage> usage(Duration timeout) {
        return zone.usage(timeout);
    }

    /** Protections of record sets apply to every key. One for the zone's mark stops all writes. */
    @Override
    public Optional<String> servingObstacle(Collection<SteeredName> names, Duration timeout) {
        List<String> needed = Stream.concat(
                        Stream.of(Route53ZoneMark.owner(zone()) + " TXT"),
                        names.stream()
                                .flatMap(name -> NameRecords.STEERED.stream().map(type -> name + " " + type)))
                .toList();
        List<String> locked =
                zone.protections(timeout).stream().filter(needed::contains).toList();
        return locked.isEmpty()
                ? Optional.empty()
                : Optional.of("Route 53 protects " + String.join(", ", locked)
                        + " against changes, so it refuses every write; delete the protection in the zone's tab"
                        + " Protections, or with `aws route53 delete-resource-record-set-protections`");
    }

    @Override
    public Confirmation confirm(Change change, Duration timeout) {
        return changes.of(change.wanted().name(), change.wanted().mark().generation(), timeout);
    }

    @Override
    public void strayed(SteeredName name, Generation generation) {
        changes.strayed(name, generation);
    }
}
