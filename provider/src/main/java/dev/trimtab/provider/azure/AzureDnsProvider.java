package dev.trimtab.provider.azure;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.config.ProviderSettings;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.TextsRead;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.records.ZoneUsage;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.AddressFamilies;
import dev.trimtab.provider.adapter.ApiClient.Call;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Json;
import dev.trimtab.provider.adapter.Replacement;
import dev.trimtab.provider.adapter.ServiceAdapter;
import dev.trimtab.provider.adapter.ServiceLimits;
import dev.trimtab.provider.adapter.ServiceLimits.ApiRate;
import dev.trimtab.provider.adapter.ServiceLimits.ZoneLimits;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Azure DNS: record sets without weights, so all users of a name go to one target at a time. Each write requires the
 * ETag that was read. The ownership mark is in the record set's metadata.
 */
public final class AzureDnsProvider extends ServiceAdapter {
    /** The service accepts 200 writes to a zone within a minute; some of them are left for people. */
    static final int WRITES_PER_MINUTE = 180;

    /** The service accepts so many records in one record set. */
    static final int ADDRESSES_MAX = 20;

    public static final Capabilities CAPABILITIES = new Capabilities(
                    Capabilities.Weights.ONE_OF,
                    1,
                    Capabilities.CompareAndSet.ETAG,
                    true,
                    false,
                    Set.of(RecordType.CNAME, RecordType.ADDRESS),
                    Duration.ofSeconds(1))
            .withFreeSteeredTest();

    /** Limits of the service. The rate counts two records per change. Here one call replaces one record set by another. */
    public static final ServiceLimits LIMITS = new ServiceLimits(
            new ApiRate(ProviderSettings.defaultNumber("azure-dns", "callsPerSecond"), 2, 100, WRITES_PER_MINUTE),
            new ZoneLimits(10_000, "record sets", (spec, name) -> AddressFamilies.recordSets(name), ADDRESSES_MAX));

    /**
     * Names that are read one by one in a minute. The service allows 500 reads in 5 minutes; further names share lists.
     */
    private static final int ALONE_PER_MINUTE = 20;

    /**
     * How long a list is used: at most the time between two reads of a name. A plan from an outdated list is refused
     * because of its ETag.
     */
    private static final Duration LIST_KEEPS = Duration.ofMinutes(1);

    /** Record types that are read at a name. A CNAME excludes all others. */
    private static final List<String> TYPES = List.of("CNAME", "A", "AAAA", "TXT");

    static final String VERSION = "?api-version=2018-05-01";
    private static final String TOP = "@";

    private final ResourceGroup group;
    private final RecordCache cache;

    /** Settings: those of {@link ResourceGroup}. */
    public AzureDnsProvider(AdapterDefinition definition, AdapterEnvironment environment) {
        super(definition.spec(), CAPABILITIES, ResourceGroup.LANES, Optional.of(environment.http()));
        this.group = new ResourceGroup(definition, environment, http(), WRITES_PER_MINUTE);
        this.cache = new RecordCache(
                this::sets,
                (from, context) -> group.page(zonePath() + "/all" + VERSION, from, context),
                environment.clock(),
                ALONE_PER_MINUTE,
                LIST_KEEPS);
    }

    // ---- reading ----

    /** The name relative to the zone, as the service uses it. */
    private String relative(SteeredName name) {
        return name.value().equals(zone())
                ? TOP
                : name.value().substring(0, name.value().length() - zone().length() - 1);
    }

    private String zonePath() {
        return "dnsZones/" + SteeredName.of(zone()).withoutDot();
    }

    private String path(String type, String relative) {
        return zonePath() + "/" + type + "/" + relative + VERSION;
    }

    /** Reads all record sets of a name that matter here. */
    private Result<List<ObjectNode>> sets(String relative, CallContext context) {
        List<ObjectNode> found = new ArrayList<>();
        for (String type : (relative + ".").startsWith(TextsRead.HOLD_LABEL) ? List.of("TXT") : TYPES) {
            if (found.stream()
                    .anyMatch(set -> AzureRecordSet.typeOf(set).equals("CNAME")
                            || (type.equals("TXT")
                                    && AzureRecordSet.of(set)
                                            .flatMap(AzureRecordSet::mark)
                                            .isPresent()))) {
                break;
            }
            switch (group.send(Call.get(path(type, relative)), context)) {
                case Result.Success(ObjectNode json) -> found.add(json);
                case Result.Failure(ApiFailure why) when absent(why) -> {
                    // There may be a record set of the next type.
                }
                case Result.Failure(ApiFailure why) -> {
                    return new Result.Failure<>(why);
                }
            }
        }
        return Result.of(found);
    }

    /** Whether only the record set is missing. A missing zone has another error code. */
    private static boolean absent(ApiFailure why) {
        return why.status() == 404 && why.code().equals("NotFound");
    }

    @Override
    protected Result<Snapshot> read(SteeredName name, CallContext context) {
        Optional<String> outside = outside(name);
        if (outside.isPresent()) {
            return Result.failed(Kind.NOT_FOUND, outside.get());
        }
        return cache.lookUp(relative(name), context).then(found -> {
            List<AzureRecordSet> sets = found.stream()
                    .flatMap(set -> AzureRecordSet.of(set).stream())
                    .toList();
            return sets.size() == found.size()
                    ? Result.of(new HeldName(name, sets).snapshot(zone()))
                    : new Result.Failure<>(group.unexpected());
        });
    }

    @Override
    protected Result<List<String>> texts(SteeredName owner, CallContext context) {
        return cache.lookUpHold(relative(owner), context)
                .map(found -> found.stream()
                        .flatMap(set -> AzureRecordSet.of(set).stream())
                        .filter(set -> set.type().equals("TXT"))
                        .flatMap(set -> set.values().stream())
                        .toList());
    }

    // ---- planning ----

    @Override
    protected List<String> types(Snapshot foreign) {
        return HeldName.of(foreign).sets().stream().map(AzureRecordSet::type).toList();
    }

    /** No call changes two record sets, so foreign records can only be replaced by one record set of the same type. */
    @Override
    protected Optional<String> obstacle(RecordSet expressed, Snapshot current) {
        HeldName name = HeldName.of(current);
        List<String> held = types(current);
        List<String> changed =
                name.changes(expressed).stream().map(AzureRecordSet::type).toList();
        boolean possible =
                current.holding() != Snapshot.Holding.FOREIGN || (changed.size() == 1 && held.equals(changed));
        return name.obstacle(expressed)
                .or(() -> tooManyAddresses(expressed))
                .or(() -> Optional.of(expressed.name() + " has " + String.join(" and ", held) + " records and needs "
                                + String.join(" and ", changed)
                                + " records, which Azure DNS cannot replace in one step. Delete the present records by"
                                + " hand; Trimtab then writes the plan at once")
                        .filter(severalTypes -> !possible));
    }

    private static Optional<String> tooManyAddresses(RecordSet expressed) {
        WeightedAnswer only = expressed.answers().get(0);
        return only.answer() instanceof Answer.Addresses addresses
                        && Math.max(addresses.v4().size(), addresses.v6().size()) > ADDRESSES_MAX
                ? Optional.of("target " + only.cdn() + " of " + expressed.name() + " has more than the " + ADDRESSES_MAX
                        + " IPv4 or IPv6 addresses that Azure DNS accepts in one record set; remove some")
                : Optional.empty();
    }

    private Call put(SteeredName name, AzureRecordSet set) {
        Map<String, String> condition =
                set.etag().isEmpty() ? Map.of("If-None-Match", "*") : Map.of("If-Match", set.etag());
        return new Call("PUT", path(set.type(), relative(name)), condition, set.body());
    }

    // ---- writing ----

    @Override
    protected WriteResult apply(Change change, CallContext context) {
        SteeredName name = change.wanted().name();
        HeldName held = HeldName.of(change.from());
        List<AzureRecordSet> sets = held.changes(change.wanted());
        Sent sent = send(name, sets.stream().map(set -> put(name, set)).toList(), context);
        if (sent.result() instanceof WriteResult.Accepted && held.replacedBy(sets)) {
            cache.writeAccepted(relative(name), sent.answers());
        }
        return sent.result();
    }

    /** The result of several calls, and the answers to those that were accepted. */
    private record Sent(WriteResult result, List<ObjectNode> answers) {}

    /**
     * Sends the calls one after another. When a later one fails, the name has parts of two plans, so it is read and
     * planned again.
     */
    private Sent send(SteeredName name, List<Call> calls, CallContext context) {
        List<ObjectNode> answers = new ArrayList<>();
        for (Call call : calls) {
            Result<ObjectNode> exchange = write(call, context);
            WriteResult result = written(exchange);
            if (!(result instanceof WriteResult.Accepted)) {
                if (!answers.isEmpty()
                        || result instanceof WriteResult.InDoubt
                        || result instanceof WriteResult.Conflict) {
                    cache.writeInDoubt(relative(name));
                }
                return new Sent(
                        answers.isEmpty()
                                ? result
                                : new WriteResult.InDoubt("only " + answers.size() + " of " + calls.size()
                                        + " record sets of " + name + " were written: " + result),
                        answers);
            }
            if (exchange instanceof Result.Success(ObjectNode json)) {
                answers.add(json);
            }
        }
        cache.writeInDoubt(relative(name));
        return new Sent(new WriteResult.Accepted(), answers);
    }

    private Result<ObjectNode> write(Call call, CallContext context) {
        return group.write(call, set -> AzureRecordSet.of(set).isPresent(), context);
    }

    private static WriteResult written(Result<ObjectNode> exchange) {
        return exchange.failure()
                .filter(AzureDnsProvider::absent)
                .<WriteResult>map(why -> new WriteResult.Conflict(why.message()))
                .orElseGet(exchange::written);
    }

    @Override
    protected Stream<String> ours(Snapshot held) {
        return ownSets(held).stream().map(set -> held.name() + " " + set.type());
    }

    private static List<AzureRecordSet> ownSets(Snapshot held) {
        return held.mark().map(mark -> HeldName.of(held).of(mark)).orElse(List.of());
    }

    /**
     * One call can replace a record set only by one of the same type. An empty one of the other address family, which
     * name servers do not answer, is removed before.
     */
    @Override
    public Optional<String> restorationObstacle(Snapshot held, String replaced) {
        List<AzureRecordSet> ours = ownSets(held);
        if (ours.isEmpty() || ours.size() != types(held).size()) {
            return Optional.of(held.name() + " has records that Trimtab did not write");
        }
        Optional<String> unreadable = unreadable(replaced, AzureRecordSet::readAll);
        if (unreadable.isPresent()) {
            return unreadable;
        }
        List<String> present = ours.stream()
                .filter(set -> !set.values().isEmpty())
                .map(AzureRecordSet::type)
                .toList();
        return Replacement.severalTypes(
                held.name(),
                present,
                AzureRecordSet.readAll(replaced).stream()
                        .map(AzureRecordSet::type)
                        .toList(),
                "Azure DNS");
    }

    @Override
    public Snapshot earlier(SteeredName name, String replaced) {
        return new HeldName(name, AzureRecordSet.readAll(replaced)).snapshot(zone());
    }

    @Override
    protected WriteResult replace(Snapshot held, String replaced, CallContext context) {
        List<AzureRecordSet> earlier = AzureRecordSet.readAll(replaced);
        List<Call> deletionsFirst = ownSets(held).stream()
                .map(ours -> earlier.stream()
                        .filter(set -> set.type().equals(ours.type()))
                        .findFirst()
                        .map(set -> put(held.name(), set.replacing(ours)))
                        .orElseGet(() -> {
                            String path = path(ours.type(), relative(held.name()));
                            return new Call("DELETE", path, Map.of("If-Match", ours.etag()), "");
                        }))
                .sorted(Comparator.comparing(Call::method))
                .toList();
        return send(held.name(), deletionsFirst, context).result();
    }

    @Override
    protected WriteResult write(TestRecord test, CallContext context) {
        AzureRecordSet text = new AzureRecordSet(
                "TXT", "", TestRecord.TTL.toSeconds(), List.of(test.text()), Json.MAPPER.createObjectNode(), "");
        Call put = new Call("PUT", path("TXT", relative(test.owner())), Map.of(), text.body());
        return written(write(put, context));
    }

    @Override
    public Optional<ZoneUsage> usage(Duration timeout) {
        return group.send(Call.get(zonePath() + VERSION), CallContext.ordinary(timeout))
                                instanceof Result.Success(ObjectNode json)
                        && json.at("/properties/maxNumberOfRecordSets").asLong() > 0
                ? Optional.of(new ZoneUsage(
                        json.at("/properties/numberOfRecordSets").asLong(),
                        json.at("/properties/maxNumberOfRecordSets").asLong()))
                : Optional.empty();
    }
}
