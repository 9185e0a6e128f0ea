package dev.trimtab.provider.adapter;

import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Adoption;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.TextsRead;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.dns.server.ServerAddress;
import dev.trimtab.http.Http;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The frame of an adapter: which checks a plan passes before it becomes a change. A vendor's adapter adds how records
 * are read and written, and what the service cannot express.
 */
public abstract class ServiceAdapter implements DnsProvider {
    /** For services that a few parallel calls use well. */
    protected static final int LANES_USUAL = 8;

    private final ProviderSpec spec;
    private final String zone;
    private final List<ServerAddress> verify;
    private final Capabilities capabilities;
    private final int lanes;
    private final Optional<Http> http;

    /**
     * The setting {@code verify} names the authoritative servers that verification queries. Without it, those in the
     * zone's NS records are used.
     *
     * @param lanes names that are processed in parallel
     * @param http sends the requests of this adapter, which closes it; empty when it sends none by HTTP
     */
    protected ServiceAdapter(ProviderSpec spec, Capabilities capabilities, int lanes, Optional<Http> http) {
        this.spec = spec;
        this.zone = SteeredName.of(spec.zone()).value();
        this.verify = ServerAddress.list(spec.setting("verify", ""));
        this.capabilities = capabilities;
        this.lanes = lanes;
        this.http = http;
    }

    @Override
    public int lanes() {
        return lanes;
    }

    protected final Http http() {
        return http.orElseThrow();
    }

    // ---- a vendor's part ----

    protected abstract Result<Snapshot> read(SteeredName name, CallContext context);

    /**
     * Reads the TXT records at one name of the zone, from where {@link #apply} writes.
     *
     * @return the text of each record, without quotes; empty where the service holds no TXT records
     */
    protected abstract Result<List<String>> texts(SteeredName owner, CallContext context);

    /** Sends a change that {@link #plan} or {@link #adoption} has proposed. */
    protected abstract WriteResult apply(Change change, CallContext context);

    /**
     * Why the service cannot hold these records, whatever it holds now; empty when it can. By default, it can hold all
     * names of the zone, but no CNAME at the apex.
     */
    protected Optional<String> inexpressible(RecordSet wanted) {
        return outside(wanted.name())
                .or(() -> Optional.of(wanted.name()
                                + " is the zone's apex, where DNS allows no CNAME; configure its targets with"
                                + " addresses")
                        .filter(apex -> wanted.type() == RecordType.CNAME
                                && wanted.name().value().equals(zone)));
    }

    /** Why one step cannot replace the held records, ours or foreign ones, by these; empty when it can. */
    protected Optional<String> obstacle(RecordSet expressed, Snapshot current) {
        return Optional.empty();
    }

    /** The wanted records with the nearest shares that the service can express. */
    protected RecordSet expressed(RecordSet wanted, Snapshot current) {
        return capabilities.expressed(wanted, current);
    }

    protected boolean holds(RecordSet expressed, Snapshot current) {
        return current.holds(expressed);
    }

    /** Why our records cannot be removed; empty when they can. */
    protected Optional<String> removalObstacle(Snapshot held) {
        return held.holding() == Snapshot.Holding.OURS
                ? Optional.empty()
                : Optional.of(held.name() + " has no records of Trimtab");
    }

    /** Our record sets with their mark, each as {@code owner TYPE}. */
    protected abstract Stream<String> ours(Snapshot held);

    /**
     * Replaces our records with their mark by earlier ones, after the checks for that. A vendor that cannot do so has a
     * {@link #restorationObstacle} for every name, and a {@link #remove} of its own.
     *
     * @param replaced the earlier records; empty when ours are only removed
     */
    protected WriteResult replace(Snapshot held, String replaced, CallContext context) {
        throw new IllegalStateException(this + " cannot put back earlier records");
    }

    /** Removes our records with their mark, after the checks for that. */
    protected WriteResult remove(Snapshot held, CallContext context) {
        return replace(held, "", context);
    }

    protected abstract WriteResult write(TestRecord test, CallContext context);

    /** The types of the records that a takeover replaces; empty when no type can prevent it. */
    protected List<String> types(Snapshot foreign) {
        return List.of();
    }

    // ---- the frame ----

    @Override
    public final ReadResult read(SteeredName name, Priority priority, Duration timeout) {
        return switch (read(name, CallContext.of(priority, timeout))) {
            case Result.Success(Snapshot snapshot) -> new ReadResult.Read(snapshot);
            case Result.Failure(ApiFailure why) -> why.unreadable();
        };
    }

    @Override
    public final TextsRead texts(List<SteeredName> owners, Priority priority, Duration timeout) {
        CallContext context = CallContext.of(priority, timeout);
        TreeMap<SteeredName, List<String>> found = new TreeMap<>();
        for (SteeredName owner : owners) {
            if (outside(owner).isPresent()) {
                continue;
            }
            switch (texts(owner, context)) {
                case Result.Failure(ApiFailure why) -> {
                    return new TextsRead.Unreadable(why.message(), found);
                }
                case Result.Success(List<String> texts) -> found.put(owner, texts);
            }
        }
        found.values().removeIf(List::isEmpty);
        return new TextsRead.Read(found);
    }

    @Override
    public final WriteResult apply(Change change, Priority priority, Duration timeout) {
        return apply(change, CallContext.of(priority, timeout));
    }

    @Override
    public final Proposal plan(RecordSet wanted, Snapshot current) {
        Optional<Proposal.Refused> refusal =
                Proposal.refusal(wanted, current).or(() -> inexpressible(wanted).map(Proposal.Refused::new));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        RecordSet expressed = expressed(wanted, current);
        return holds(expressed, current) ? new Proposal.Nothing() : change(expressed, current);
    }

    @Override
    public final Optional<Proposal> adoption(RecordSet wanted, Snapshot foreign) {
        return Optional.of(Adoption.objection(wanted, foreign, types(foreign))
                .or(() -> inexpressible(wanted))
                .<Proposal>map(Proposal.Refused::new)
                .orElseGet(() -> change(expressed(wanted, foreign), foreign)));
    }

    private Proposal change(RecordSet expressed, Snapshot current) {
        return obstacle(expressed, current)
                .<Proposal>map(Proposal.Refused::new)
                .orElseGet(() -> new Proposal.Write(new Change(expressed, current)));
    }

    @Override
    public final List<String> retirable(Snapshot held) {
        return held.holding() == Snapshot.Holding.OURS ? ours(held).distinct().toList() : List.of();
    }

    @Override
    public final WriteResult retire(Snapshot held, Duration timeout) {
        return removalObstacle(held)
                .<WriteResult>map(WriteResult.Rejected::new)
                .orElseGet(() -> remove(held, CallContext.ordinary(timeout)));
    }

    @Override
    public final WriteResult restore(Snapshot held, String replaced, Duration timeout) {
        return restorationObstacle(held, replaced)
                .<WriteResult>map(WriteResult.Rejected::new)
                .orElseGet(() -> replace(held, replaced, CallContext.ordinary(timeout)));
    }

    /** Reads the records again just before a write, for services without conditional writes. */
    protected final WriteResult ifUnchanged(Snapshot held, CallContext context, Supplier<WriteResult> write) {
        return switch (read(held.name(), context.half())) {
            case Result.Failure(ApiFailure why) -> why.notWritten();
            case Result.Success(Snapshot now) ->
                now.raw().equals(held.raw()) ? write.get() : new WriteResult.Conflict(now.raw());
        };
    }

    /**
     * The reason why stored records cannot be put back: when they were stored, a provider of another type may have had
     * this ID. Without this check, our records could be removed and nothing put in their place.
     *
     * @param parser reads the text of a snapshot
     */
    protected static Optional<String> unreadable(String stored, Function<String, ? extends List<?>> parser) {
        String reason = "the stored records are not those of a provider of this type";
        try {
            return Optional.of(reason).filter(none -> parser.apply(stored).isEmpty());
        } catch (IllegalArgumentException | IndexOutOfBoundsException otherFormat) {
            return Optional.of(reason);
        }
    }

    /** Whether a rehearsal has proved that the service holds and answers our records, whatever its settings say. */
    protected final boolean rehearsed() {
        return spec.settings().containsKey("rehearsed");
    }

    /** The reason why a name is outside of the zone; empty when it is inside. */
    protected final Optional<String> outside(SteeredName name) {
        return name.value().equals(zone) || name.value().endsWith("." + zone)
                ? Optional.empty()
                : Optional.of(name + " is not in the zone " + zone + " of provider " + id());
    }

    /** The zone's name with its final dot. */
    protected final String zone() {
        return zone;
    }

    @Override
    public final ProviderId id() {
        return spec.id();
    }

    @Override
    public final Capabilities capabilities() {
        return capabilities;
    }

    @Override
    public final WriteResult testWrite(Duration timeout) {
        return write(TestRecord.of(zone, InstantSource.system().instant()), CallContext.ordinary(timeout));
    }

    @Override
    public Confirmation confirm(Change change, Duration timeout) {
        return new Confirmation.Unsupported();
    }

    @Override
    public List<InetSocketAddress> authoritativeServers() {
        return ServerAddress.addresses(verify);
    }

    @Override
    public final void close() {
        http.ifPresent(Http::close);
    }

    @Override
    public final String toString() {
        return id() + " (" + spec.type() + ", zone " + zone + ")";
    }
}
