package dev.trimtab.sim.world;

import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TextsRead;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One controller's connection to a {@link SimZone}, with simulated faults. */
public final class SimProvider implements DnsProvider {
    /** Supports weights per region and conditional writes. */
    public static final Capabilities REGIONAL = capabilities(Capabilities.CompareAndSet.VALUE, true);

    /** Supports one set of weights for all regions and conditional writes. */
    public static final Capabilities GLOBAL = capabilities(Capabilities.CompareAndSet.VALUE, false);

    /** The result of a call. */
    public enum CallResult {
        FINE,
        /** The key is refused. */
        REFUSED,
        /** The rate limit is exceeded. */
        THROTTLED,
        /** The service fails, and nothing is applied. */
        ERROR,
        /** The change is applied, but the response is lost. */
        LOST_AFTER,
        /** The request is lost. */
        LOST_BEFORE,
        /** Reads return the state before the newest write. */
        STALE_READ
    }

    private final ProviderId id;
    private final Capabilities capabilities;
    private final SimZone zone;
    private final Supplier<CallResult> callResult;
    private final Consumer<RecordSet> applied;
    private final Runnable beforeApply;
    private Optional<Snapshot> previous = Optional.empty();

    /**
     * @param callResult determines the result of each call
     * @param beforeApply runs between the decision to write and the arrival of the request
     * @param applied called with each record set that the zone accepted
     */
    public SimProvider(
            SimZone zone, Supplier<CallResult> callResult, Runnable beforeApply, Consumer<RecordSet> applied) {
        this.id = zone.id();
        this.capabilities = zone.capabilities();
        this.beforeApply = beforeApply;
        this.zone = zone;
        this.callResult = callResult;
        this.applied = applied;
    }

    /** Supports exact weights and both record types. */
    public static Capabilities capabilities(Capabilities.CompareAndSet compareAndSet, boolean regions) {
        return new Capabilities(
                Capabilities.Weights.EXACT,
                10_000,
                compareAndSet,
                true,
                regions,
                Set.of(RecordType.CNAME, RecordType.ADDRESS),
                Duration.ZERO);
    }

    @Override
    public ProviderId id() {
        return id;
    }

    @Override
    public Capabilities capabilities() {
        return capabilities;
    }

    @Override
    public ReadResult read(SteeredName name, Priority priority, Duration timeout) {
        return switch (callResult.get()) {
            case REFUSED -> new ReadResult.Unreadable(ReadResult.Trouble.WRONG_KEY, id + " does not accept the key");
            case THROTTLED, ERROR, LOST_BEFORE, LOST_AFTER ->
                new ReadResult.Unreadable(ReadResult.Trouble.UNREACHABLE, id + " does not answer");
            case STALE_READ ->
                new ReadResult.Read(
                        previous.filter(old -> old.name().equals(name)).orElseGet(() -> zone.snapshot(name)));
            case FINE -> new ReadResult.Read(zone.snapshot(name));
        };
    }

    /** Nobody creates TXT records in a simulated zone. */
    @Override
    public TextsRead texts(List<SteeredName> owners, Priority priority, Duration timeout) {
        return new TextsRead.Read(new TreeMap<>());
    }

    @Override
    public Proposal plan(RecordSet wanted, Snapshot current) {
        Optional<Proposal.Refused> refusal = Proposal.refusal(wanted, current);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        RecordSet expressed = capabilities.expressed(wanted, current);
        return current.holds(expressed) ? new Proposal.Nothing() : new Proposal.Write(new Change(expressed, current));
    }

    /** Sets the initial records, as far as the provider supports them. */
    public void begin(RecordSet wanted) {
        if (plan(wanted, Snapshot.absent(wanted.name())) instanceof Proposal.Write write) {
            put(write.change());
        }
    }

    @Override
    public WriteResult apply(Change change, Priority priority, Duration timeout) {
        beforeApply.run();
        return send(() -> put(change));
    }

    private WriteResult send(Supplier<WriteResult> write) {
        return switch (callResult.get()) {
            case REFUSED -> new WriteResult.Rejected(id + " does not accept the key");
            case THROTTLED -> new WriteResult.Throttled(Duration.ofSeconds(5));
            case ERROR -> new WriteResult.Rejected(id + " reports an internal error");
            case LOST_BEFORE -> new WriteResult.InDoubt("no answer within the time limit");
            case LOST_AFTER ->
                switch (write.get()) {
                    case WriteResult.Accepted accepted -> new WriteResult.InDoubt("no answer within the time limit");
                    case WriteResult other -> other;
                };
            case FINE, STALE_READ -> write.get();
        };
    }

    private WriteResult put(Change change) {
        Snapshot now = zone.snapshot(change.wanted().name());
        if (capabilities.compareAndSet() != Capabilities.CompareAndSet.NONE
                && !now.version().equals(change.from().version())) {
            return new WriteResult.Conflict(now.raw());
        }
        previous = Optional.of(now);
        zone.put(change.wanted());
        applied.accept(change.wanted());
        return new WriteResult.Accepted();
    }

    @Override
    public List<String> retirable(Snapshot held) {
        if (held.holding() != Snapshot.Holding.OURS) {
            return List.of();
        }
        boolean cname = held.answers().stream().anyMatch(answer -> answer.answer() instanceof Answer.Cname);
        return List.of(
                held.name() + (cname ? " CNAME" : " ADDRESS"), held.name().markOwner() + " TXT");
    }

    @Override
    public WriteResult retire(Snapshot there, Duration timeout) {
        if (there.holding() != Snapshot.Holding.OURS) {
            return new WriteResult.Rejected(there.name() + " has no records of this installation");
        }
        if (callResult.get() != CallResult.FINE) {
            return new WriteResult.Rejected(id + " does not accept the change now");
        }
        if (!zone.snapshot(there.name()).equals(there)) {
            return new WriteResult.Conflict(zone.snapshot(there.name()).raw());
        }
        zone.remove(there.name());
        return new WriteResult.Accepted();
    }

    /** Has the same result as a write at this moment, but changes no published record. */
    @Override
    public WriteResult testWrite(Duration timeout) {
        return send(WriteResult.Accepted::new);
    }

    @Override
    public Confirmation confirm(Change change, Duration timeout) {
        return new Confirmation.Unsupported();
    }

    @Override
    public List<InetSocketAddress> authoritativeServers() {
        return List.of();
    }

    @Override
    public void close() {}
}
