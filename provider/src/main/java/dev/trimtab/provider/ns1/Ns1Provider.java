package dev.trimtab.provider.ns1;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.config.ProviderSettings;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.Snapshot.HeldAnswer;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Replacement;
import dev.trimtab.provider.adapter.ServiceAdapter;
import dev.trimtab.provider.ns1.Ns1Api.Page;
import dev.trimtab.provider.ns1.Ns1RateLimits.Call;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import dev.trimtab.secret.ApiKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * IBM NS1 Connect: one record per name. Its answers have weights, and its metadata contains the ownership mark, so that
 * one call replaces both. The API has no conditional write, so a concurrent change is found by the next read of the
 * record, which may follow only after a failover of many names.
 */
public final class Ns1Provider extends ServiceAdapter {
    public static final Capabilities CAPABILITIES = capabilities(FilterChain.STICKY);

    /** At most so many names are written in parallel. Each call waits for its own rate limit token; failovers get theirs first. */
    private static final int LANES = 20;

    private final ApiClient<ApiKey, Page> api;
    private final Ns1RateLimits tokens;
    private final Ns1ZoneReader reader;
    private final Ns1SteeredRecords records;

    private record Step(Call call, String type, String body) {}

    /** Settings: {@code endpoint}, {@code sticky}. */
    public Ns1Provider(AdapterDefinition definition, AdapterEnvironment environment) {
        this(
                definition,
                environment,
                ProviderSettings.text(definition.spec(), "sticky").equals("true")
                        ? FilterChain.STICKY
                        : FilterChain.SHUFFLED);
    }

    private Ns1Provider(AdapterDefinition definition, AdapterEnvironment environment, FilterChain draw) {
        super(definition.spec(), capabilities(draw), LANES, Optional.of(environment.http()));
        this.tokens = new Ns1RateLimits(environment.clock());
        this.api = new ApiClient<>(
                http(),
                new Ns1Api(definition.endpoint(), tokens),
                definition.secret(environment.variables(), "NS1_API_KEY_FILE"),
                environment.budget(),
                tokens);
        this.records = new Ns1SteeredRecords(SteeredName.of(zone()).withoutDot(), definition.regions(), draw);
        this.reader = new Ns1ZoneReader(records.zone(), api, tokens, environment.clock());
    }

    private static Capabilities capabilities(FilterChain draw) {
        return new Capabilities(
                Capabilities.Weights.EXACT, 10_000, Capabilities.CompareAndSet.NONE, draw == FilterChain.STICKY, true);
    }

    /** More names would spend reads, and then run out of time before their write. */
    @Override
    public int lanes() {
        return Math.clamp(tokens.failoversLeft(), 1, LANES);
    }

    // ---- reading ----

    @Override
    protected Result<Snapshot> read(SteeredName name, CallContext context) {
        return reader.read(name, context)
                .map(found -> snapshot(name, found.records(), found.version()).beside(reader.beside(name)));
    }

    @Override
    protected Result<List<String>> texts(SteeredName owner, CallContext context) {
        return reader.texts(owner, context);
    }

    private Snapshot snapshot(SteeredName name, List<Ns1Record> found, String version) {
        String raw = found.stream().map(Ns1Record::line).sorted().collect(Collectors.joining("\n"));
        Optional<OwnershipMark> mark = found.stream()
                .flatMap(record -> record.mark().stream())
                .max(Comparator.comparing(OwnershipMark::generation));
        Optional<Duration> ttl = found.stream().map(Ns1Record::ttl).max(Comparator.naturalOrder());
        if (mark.isEmpty()) {
            Snapshot.Holding holding = found.isEmpty() ? Snapshot.Holding.ABSENT : Snapshot.Holding.FOREIGN;
            return new Snapshot(name, holding, Ns1SteeredRecords.foreign(found), ttl, Optional.empty(), version, raw);
        }
        // There may be a foreign record beside ours, or one that an incomplete write left behind.
        boolean whole = found.stream()
                .allMatch(record -> record.mark().equals(mark) && record.ttl().equals(ttl.orElseThrow()));
        SortedMap<RegionId, List<HeldAnswer>> regional = whole ? records.read(found) : new TreeMap<>();
        List<HeldAnswer> answers =
                Optional.ofNullable(regional.remove(RegionId.DEFAULT)).orElse(List.of());
        return new Snapshot(name, Snapshot.Holding.OURS, answers, regional, ttl, mark, version, raw);
    }

    // ---- planning ----

    @Override
    protected Optional<String> inexpressible(RecordSet wanted) {
        return super.inexpressible(wanted).or(() -> records.refusal(wanted));
    }

    /** One call can replace a foreign record only by one of the same type. */
    @Override
    protected Optional<String> obstacle(RecordSet expressed, Snapshot current) {
        List<String> wanted = Ns1SteeredRecords.types(expressed);
        if (current.holding() == Snapshot.Holding.FOREIGN) {
            List<String> held = types(current);
            return held.size() == 1 && held.equals(wanted)
                    ? Optional.empty()
                    : Optional.of(expressed.name() + " has " + String.join(" and ", held) + " records and needs "
                            + String.join(" and ", wanted)
                            + " records. NS1 can only replace one record by one of the same type in one step; change"
                            + " the type by hand first");
        }
        List<String> ours = new ArrayList<>();
        List<String> foreign = new ArrayList<>();
        for (Ns1Record record : Ns1Record.readAll(current.raw())) {
            (record.ownedBy(expressed.mark().owner()) ? ours : foreign).add(record.type());
        }
        return Replacement.obstacle(expressed.name(), foreign, ours, wanted);
    }

    @Override
    protected boolean holds(RecordSet expressed, Snapshot current) {
        return current.holds(expressed) && records.sameCountries(expressed, Ns1Record.readAll(current.raw()));
    }

    @Override
    protected List<String> types(Snapshot foreign) {
        return types(foreign.raw());
    }

    private static List<String> types(String raw) {
        return Ns1Record.readAll(raw).stream().map(Ns1Record::type).toList();
    }

    private List<Step> steps(RecordSet wanted, Snapshot from) {
        List<Ns1Record> held = Ns1Record.readAll(from.raw());
        return steps(records.of(wanted, held), held);
    }

    /** First the wanted records, then the removal of the others, such as a family that no target has any more. */
    private static List<Step> steps(SortedMap<String, ObjectNode> bodies, List<Ns1Record> held) {
        List<String> types = held.stream().map(Ns1Record::type).toList();
        List<Step> steps = new ArrayList<>();
        bodies.forEach((type, body) ->
                steps.add(new Step(types.contains(type) ? Call.UPDATE : Call.CREATE, type, body.toString())));
        types.stream()
                .filter(type -> !bodies.containsKey(type))
                .forEach(type -> steps.add(new Step(Call.REMOVE, type, "")));
        return steps;
    }

    // ---- writing ----

    @Override
    protected WriteResult apply(Change change, CallContext context) {
        Snapshot from = change.from();
        List<Step> steps = steps(change.wanted(), from);
        return from.holding() == Snapshot.Holding.FOREIGN || from.version().equals(Ns1ZoneReader.CACHED)
                ? writeIfUnchanged(from, steps, context)
                : write(from.name(), steps, context);
    }

    /** Sends the steps in order. When a later step fails, the result is in doubt, so that the name is read again. */
    private WriteResult write(SteeredName name, List<Step> steps, CallContext context) {
        reader.writeBegins(name);
        for (Step step : steps) {
            WriteResult result = write(name, step, context);
            if (step.call() == Call.CREATE) {
                reader.recordCreated(name, step.type());
            }
            if (!(result instanceof WriteResult.Accepted)) {
                return step.equals(steps.get(0))
                        ? result
                        : new WriteResult.InDoubt(steps.get(0).type() + " of " + name + " was written, but "
                                + step.type() + " was not: " + result);
            }
        }
        return new WriteResult.Accepted();
    }

    private WriteResult write(SteeredName name, Step step, CallContext context) {
        return api.send(call(name, step), context)
                .then(page -> {
                    if (step.call() == Call.REMOVE) {
                        return Result.of(page);
                    }
                    if (!Ns1ZoneReader.is(page.json(), name, step.type())) {
                        return Result.failed(Kind.UNEXPECTED, "the answer does not match the request");
                    }
                    reader.written(name, step.type(), page);
                    return Result.of(page);
                })
                .written();
    }

    private ApiClient.Call call(SteeredName name, Step step) {
        return step.call().to(reader.path(name, step.type()), step.body());
    }

    /** Reads the records from the service just before the write, because the API has no conditional write. */
    private WriteResult writeIfUnchanged(Snapshot held, List<Step> steps, CallContext context) {
        reader.forget(held.name());
        return ifUnchanged(held, context, () -> write(held.name(), steps, context));
    }

    @Override
    protected Stream<String> ours(Snapshot held) {
        return ownRecords(held).stream().map(record -> held.name() + " " + record.type());
    }

    private static List<Ns1Record> ownRecords(Snapshot held) {
        String owner = held.mark().map(OwnershipMark::owner).orElse("");
        return Ns1Record.readAll(held.raw()).stream()
                .filter(record -> record.ownedBy(owner))
                .toList();
    }

    /** One call can replace our record only by one of the same type. */
    @Override
    public Optional<String> restorationObstacle(Snapshot held, String replaced) {
        List<String> present = types(held);
        return ownRecords(held).size() != present.size() || present.isEmpty()
                ? Optional.of(held.name() + " has records that Trimtab did not write")
                : Replacement.severalTypes(held.name(), present, types(replaced), "NS1");
    }

    @Override
    public Snapshot earlier(SteeredName name, String replaced) {
        return snapshot(name, Ns1Record.readAll(replaced), "");
    }

    @Override
    protected WriteResult replace(Snapshot held, String replaced, CallContext context) {
        return writeIfUnchanged(held, steps(records.earlier(Ns1Record.readAll(replaced)), ownRecords(held)), context);
    }

    /** Replaces the test record, or creates it. */
    @Override
    protected WriteResult write(TestRecord test, CallContext context) {
        ObjectNode body = records.empty(test.owner().withoutDot(), "TXT", TestRecord.TTL.toSeconds());
        body.putArray("answers").addObject().putArray("answer").add(test.text());
        WriteResult replaced = write(test.owner(), new Step(Call.UPDATE, "TXT", body.toString()), context);
        return replaced instanceof WriteResult.Conflict
                ? write(test.owner(), new Step(Call.CREATE, "TXT", body.toString()), context)
                : replaced;
    }

    @Override
    public void strayed(SteeredName name, Generation generation) {
        reader.forget(name);
    }
}
