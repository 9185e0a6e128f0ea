package dev.trimtab.provider.cloudflare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.config.ProviderSettings;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.records.ZoneUsage;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.ApiClient.Call;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.NameRecords;
import dev.trimtab.provider.adapter.Replacement;
import dev.trimtab.provider.adapter.ServiceAdapter;
import dev.trimtab.provider.adapter.ServiceLimits;
import dev.trimtab.provider.adapter.ServiceLimits.ApiRate;
import dev.trimtab.provider.adapter.ServiceLimits.ZoneLimits;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Cloudflare DNS: records without weights, so all users of a name go to one target at a time. The ownership mark of a
 * name is in the comments of its records. One call changes thousands of records in place. Each call also replaces the
 * zone's mark, which makes it a compare-and-set.
 */
public final class CloudflareProvider extends ServiceAdapter {
    /**
     * The limits of a zone's subscription plan.
     *
     * @param changesPerCall number of records that one call may change
     * @param recordsPerZone number of records that a zone can hold
     */
    private record Plan(int changesPerCall, int recordsPerZone, Duration ttlMin) {
        /** Reads the setting {@code plan}. */
        static Plan of(ProviderSpec spec) {
            return switch (ProviderSettings.text(spec, "plan").toLowerCase(Locale.ROOT)) {
                // Zones that were created before September 2024 can hold 1,000 records; the service tells a zone's own
                // limit.
                case "free" -> new Plan(200, 200, Duration.ofSeconds(60));
                case "pro", "business" -> new Plan(3_500, 3_500, Duration.ofSeconds(60));
                // The limit for records is that of the whole account.
                case "enterprise" -> new Plan(3_500, 1_000_000, Duration.ofSeconds(30));
                default -> throw new IllegalArgumentException("plan of provider " + spec.id() + " is unknown");
            };
        }
    }

    private final CloudflareApi api;
    private final RecordWriter writer;
    private final ZoneRecords records;

    /** Settings: {@code zoneId} (found by the zone's name without it), {@code plan}, {@code endpoint}. */
    public CloudflareProvider(AdapterDefinition definition, AdapterEnvironment environment) {
        // One call can change so many names, each of which needs a thread that waits for it.
        super(
                definition.spec(),
                capabilities(definition.spec()),
                Plan.of(definition.spec()).changesPerCall(),
                Optional.of(environment.http()));
        this.api = new CloudflareApi(definition, environment, http());
        this.records = new ZoneRecords(api);
        this.writer = new RecordWriter(api, Plan.of(definition.spec()).changesPerCall(), records);
    }

    public static Capabilities capabilities(ProviderSpec spec) {
        return new Capabilities(
                        Capabilities.Weights.ONE_OF,
                        1,
                        Capabilities.CompareAndSet.ZONE,
                        false,
                        false,
                        Set.of(RecordType.CNAME, RecordType.ADDRESS),
                        Plan.of(spec).ttlMin())
                .withFreeSteeredTest();
    }

    public static ServiceLimits limits(ProviderSpec spec) {
        Plan plan = Plan.of(spec);
        // The rate counts a record that changes in place as one removed and one added.
        int changes = 2 * (plan.changesPerCall() - RecordWriter.ZoneMark.STEPS);
        return new ServiceLimits(
                new ApiRate(ProviderSettings.number(spec, "callsPerSecond"), changes, ZoneRecords.PAGE_MAX),
                new ZoneLimits(plan.recordsPerZone(), "records", (any, name) -> records(name), plan.changesPerCall()));
    }

    /** The records of a name's largest target: only one target has records at a time. */
    private static int records(NameSpec name) {
        return name.targets().stream()
                .mapToInt(target -> target.answer() instanceof Answer.Addresses addresses
                        ? addresses.list().size()
                        : 1)
                .max()
                .orElse(0);
    }

    // ---- reading ----

    @Override
    protected Result<Snapshot> read(SteeredName name, CallContext context) {
        return writer.read(name.withoutDot(), context).map(found -> snapshot(name, found.value(), found.version()));
    }

    @Override
    protected Result<List<String>> texts(SteeredName owner, CallContext context) {
        return records.texts(owner.withoutDot(), context);
    }

    private static Snapshot snapshot(SteeredName name, List<DnsRecord> records, String version) {
        List<DnsRecord> steered = records.stream()
                .filter(record -> NameRecords.STEERED.contains(record.type()))
                .toList();
        Optional<OwnershipMark> mark = steered.stream()
                .flatMap(record -> record.mark().stream())
                .max(Comparator.comparing(OwnershipMark::generation));
        Snapshot.Holding holding = mark.isPresent()
                ? Snapshot.Holding.OURS
                : records.isEmpty() ? Snapshot.Holding.ABSENT : Snapshot.Holding.FOREIGN;
        boolean hasForeign = mark.isPresent()
                && steered.stream().anyMatch(record -> record.mark().isEmpty());
        Optional<Duration> ttl = steered.stream().map(DnsRecord::ttl).distinct().count() == 1
                ? Optional.of(Duration.ofSeconds(steered.get(0).ttl()))
                : Optional.empty();
        return new Snapshot(
                name,
                holding,
                hasForeign ? List.of() : DnsRecord.answers(steered),
                ttl,
                mark,
                version,
                DnsRecord.raw(records));
    }

    // ---- planning ----

    @Override
    protected Optional<String> inexpressible(RecordSet wanted) {
        return outside(wanted.name())
                .or(() -> Optional.of(id() + " does not support regions")
                        .filter(regions -> !wanted.regional().isEmpty()));
    }

    @Override
    protected Optional<String> obstacle(RecordSet expressed, Snapshot current) {
        List<DnsRecord> held = steered(current);
        Optional<String> objection = current.holding() == Snapshot.Holding.FOREIGN
                ? Optional.empty()
                : Replacement.obstacle(
                        current.name(),
                        foreign(held),
                        held.stream().map(DnsRecord::type).toList(),
                        expressed.type() == RecordType.CNAME ? List.of("CNAME") : List.of("A", "AAAA"));
        return objection.or(() -> tooLarge(expressed.name(), RecordChanges.between(held, expressed)));
    }

    private Optional<String> tooLarge(SteeredName name, RecordChanges changes) {
        return writer.fits(changes)
                ? Optional.empty()
                : Optional.of(name + " has more records than one call may change");
    }

    /** Descriptions of records that Trimtab did not create. */
    private static List<String> foreign(List<DnsRecord> held) {
        return held.stream()
                .filter(record -> record.mark().isEmpty())
                .map(record -> record.type() + " " + record.content())
                .toList();
    }

    private static List<DnsRecord> steered(Snapshot snapshot) {
        return DnsRecord.readAll(snapshot.raw()).stream()
                .filter(record -> NameRecords.STEERED.contains(record.type()))
                .toList();
    }

    @Override
    protected List<String> types(Snapshot foreign) {
        return DnsRecord.readAll(foreign.raw()).stream().map(DnsRecord::type).toList();
    }

    // ---- writing ----

    @Override
    protected WriteResult apply(Change change, CallContext context) {
        return writer.write(RecordChanges.between(steered(change.from()), change.wanted()), change.from(), context);
    }

    @Override
    protected Stream<String> ours(Snapshot held) {
        return ownRecords(held).stream().map(record -> held.name() + " " + record.type());
    }

    private static List<DnsRecord> ownRecords(Snapshot held) {
        return steered(held).stream()
                .filter(record -> record.mark().isPresent())
                .toList();
    }

    @Override
    public Optional<String> restorationObstacle(Snapshot held, String replaced) {
        return removalObstacle(held)
                .or(() -> Replacement.foreign(held.name(), foreign(steered(held))))
                .or(() -> unreadable(replaced, DnsRecord::readAll))
                .or(() -> tooLarge(held.name(), replacement(held, replaced)));
    }

    private static RecordChanges replacement(Snapshot held, String replaced) {
        List<ObjectNode> earlier =
                DnsRecord.readAll(replaced).stream().map(DnsRecord::writable).toList();
        return RecordChanges.between(ownRecords(held), earlier);
    }

    @Override
    public Snapshot earlier(SteeredName name, String replaced) {
        return snapshot(name, DnsRecord.readAll(replaced), "");
    }

    @Override
    protected WriteResult replace(Snapshot held, String replaced, CallContext context) {
        return writer.write(replacement(held, replaced), held, context);
    }

    @Override
    protected WriteResult write(TestRecord test, CallContext context) {
        return records.write(test, context);
    }

    /** Empty for zones of Enterprise accounts, which have a common limit. */
    @Override
    public Optional<ZoneUsage> usage(Duration timeout) {
        return api.request(Call.get(CloudflareApi.ZONE + "/dns_records/usage"), CallContext.ordinary(timeout))
                                instanceof Result.Success(ObjectNode answered)
                        && answered.path("result").path("record_quota").isNumber()
                ? Optional.of(new ZoneUsage(
                        answered.path("result").path("record_usage").asLong(),
                        answered.path("result").path("record_quota").asLong()))
                : Optional.empty();
    }
}
