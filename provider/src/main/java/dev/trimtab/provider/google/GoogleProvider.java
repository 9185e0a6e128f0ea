package dev.trimtab.provider.google;

import dev.trimtab.config.ProviderSettings;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.records.ZoneUsage;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.AddressFamilies;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Json;
import dev.trimtab.provider.adapter.NameRecords;
import dev.trimtab.provider.adapter.RecordValue;
import dev.trimtab.provider.adapter.ServiceAdapter;
import dev.trimtab.provider.adapter.ServiceLimits;
import dev.trimtab.provider.adapter.ServiceLimits.ApiRate;
import dev.trimtab.provider.adapter.ServiceLimits.ZoneLimits;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Google Cloud DNS: one weighted record set per type, and the ownership mark as a TXT record. A write removes exactly
 * the record sets that were read, character by character, and adds the wanted ones. It is one change, applied
 * completely or not at all. A change's status is not read: {@code done} only says that the name servers were notified,
 * not that they answer the change.
 */
public final class GoogleProvider extends ServiceAdapter {
    public static final int CALLS_PER_SECOND = ProviderSettings.defaultNumber("google", "callsPerSecond");

    /** Default limit of the service for one zone. A project's own limit can differ. */
    private static final int SETS_PER_ZONE = 10_000;

    /** Default limit of the service for one record set. A project's own limit can differ. */
    private static final int ITEMS_MAX = 100;

    public static final Capabilities CAPABILITIES = new Capabilities(
                    Capabilities.Weights.EXACT, 10_000, Capabilities.CompareAndSet.VALUE, false, false)
            .withFreeSteeredTest();

    public static final ServiceLimits LIMITS = new ServiceLimits(
            new ApiRate(CALLS_PER_SECOND, NameChange.SETS_MAX, ManagedZone.PAGE),
            new ZoneLimits(
                    SETS_PER_ZONE, "record sets", (spec, name) -> 1 + AddressFamilies.recordSets(name), ITEMS_MAX));

    /**
     * Names that are written in parallel. One list reads all names of a zone; each name needs a thread that waits for
     * it.
     */
    private static final int LANES = 10_000;

    private final ManagedZone zone;
    private final GoogleZoneWriter writer;

    /**
     * Settings: {@code project}, {@code managedZone} (its name or number; found by the DNS name when missing), {@code
     * endpoint}. A credential is a file in a form of Google's own tools; without one, the platform's identity is used.
     */
    public GoogleProvider(AdapterDefinition definition, AdapterEnvironment environment) {
        super(definition.spec(), CAPABILITIES, LANES, Optional.of(environment.http()));
        ProviderSpec spec = definition.spec();
        this.zone = new ManagedZone(
                label(spec, "project", spec.setting("project")),
                label(spec, "managedZone", spec.setting("managedZone", "")),
                zone(),
                new ApiClient<>(
                        http(),
                        new GoogleApi(definition.endpoint(), zone()),
                        new GoogleCredentials(http(), environment.variables(), environment.clock(), environment.alarm())
                                .of(definition.credential()),
                        environment.budget(),
                        ApiClient.Quota.NONE));
        this.writer = new GoogleZoneWriter(zone);
    }

    private static String label(ProviderSpec spec, String key, String value) {
        if (!value.isEmpty() && !value.matches(ManagedZone.NAME)) {
            throw new IllegalArgumentException(key + " of provider " + spec.id()
                    + " may only have lower-case letters, digits, dashes, dots and colons");
        }
        return value;
    }

    // ---- reading ----

    @Override
    protected Result<Snapshot> read(SteeredName name, CallContext context) {
        return zone.at(List.of(name.value(), name.markOwner()), context).map(found -> snapshot(name, found));
    }

    @Override
    protected Result<List<String>> texts(SteeredName owner, CallContext context) {
        return zone.atHold(owner.value(), context)
                .map(found -> found.stream()
                        .filter(set -> set.type().equals("TXT"))
                        .flatMap(set -> Json.texts(set.json().path("rrdatas")).stream())
                        .map(RecordValue::text)
                        .toList());
    }

    private Snapshot snapshot(SteeredName name, List<GoogleRecordSet> found) {
        List<GoogleRecordSet> atName =
                found.stream().filter(set -> set.name().equals(name.value())).toList();
        NameRecords<GoogleRecordSet> here =
                NameRecords.of(name.value(), zone(), atName, GoogleRecordSet::type, GoogleRecordSet::raw);
        List<GoogleRecordSet> relevant = new ArrayList<>(found);
        relevant.removeAll(atName);
        relevant.addAll(here.relevant());
        return new SteeredSets(name, relevant).snapshot().beside(here.beside());
    }

    // ---- planning ----

    @Override
    protected Optional<String> inexpressible(RecordSet wanted) {
        Optional<String> misplaced = super.inexpressible(wanted);
        if (misplaced.isPresent()) {
            return misplaced;
        }
        if (!wanted.regional().isEmpty()) {
            return Optional.of(
                    "provider " + id() + " (google) supports either weights or regions, not both; remove the regions "
                            + wanted.regional().keySet());
        }
        if (wanted.answers().size() > ITEMS_MAX) {
            return Optional.of(wanted.name() + " has " + wanted.answers().size()
                    + " targets, but Cloud DNS accepts at most " + ITEMS_MAX);
        }
        return AddressFamilies.missingFamily(wanted.name(), wanted.answers(), "Cloud DNS");
    }

    @Override
    protected List<String> types(Snapshot foreign) {
        return SteeredSets.of(foreign).types();
    }

    @Override
    protected Optional<String> obstacle(RecordSet expressed, Snapshot current) {
        SteeredSets held = SteeredSets.of(current);
        NameChange change = held.change(expressed, current.holding());
        Optional<String> objection =
                current.holding() == Snapshot.Holding.FOREIGN ? Optional.empty() : held.objection(change);
        return objection.or(() -> Optional.of(current.name() + " needs more than the " + NameChange.CHARACTERS_MAX
                        + " characters that Cloud DNS accepts in one change")
                .filter(tooLarge -> NameChange.fitting(List.of(change)) == 0));
    }

    // ---- writing ----

    @Override
    protected WriteResult apply(Change change, CallContext context) {
        Snapshot from = change.from();
        return writer.write(SteeredSets.of(from).change(change.wanted(), from.holding()), context);
    }

    @Override
    protected Stream<String> ours(Snapshot held) {
        return SteeredSets.of(held).ours().stream().map(GoogleRecordSet::nameAndType);
    }

    @Override
    public Optional<String> restorationObstacle(Snapshot held, String replaced) {
        return removalObstacle(held)
                .or(() -> SteeredSets.of(held).foreign())
                .or(() -> unreadable(replaced, GoogleRecordSet::all));
    }

    @Override
    public Snapshot earlier(SteeredName name, String replaced) {
        return new SteeredSets(name, GoogleRecordSet.all(replaced)).snapshot();
    }

    @Override
    protected WriteResult replace(Snapshot held, String replaced, CallContext context) {
        NameChange change = new NameChange(
                SteeredSets.of(held).ours(),
                GoogleRecordSet.all(replaced).stream()
                        .map(GoogleRecordSet::anew)
                        .toList());
        return writer.write(change, context);
    }

    @Override
    protected WriteResult write(TestRecord test, CallContext context) {
        return writer.writeTestRecord(
                GoogleRecordSet.text(test.owner().value(), TestRecord.TTL.toSeconds(), test.text()), context);
    }

    @Override
    public Optional<ZoneUsage> usage(Duration timeout) {
        return zone.usage(SETS_PER_ZONE, timeout);
    }
}
