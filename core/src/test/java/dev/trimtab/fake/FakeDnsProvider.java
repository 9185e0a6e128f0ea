package dev.trimtab.fake;

import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Adoption;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TextsRead;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A provider in memory with configurable capabilities. {@link #fail} adds faults for the next writes, one for each;
 * {@link #condition} affects all reads and writes until it is changed again.
 */
public final class FakeDnsProvider implements DnsProvider {
    /** Exact shares, conditional writes and both record types. */
    public static final Capabilities EXACT = new Capabilities(
            Capabilities.Weights.EXACT,
            10_000,
            Capabilities.CompareAndSet.VALUE,
            true,
            false,
            Set.of(RecordType.CNAME, RecordType.ADDRESS),
            Duration.ZERO);

    private final ProviderId id;
    private final Capabilities capabilities;
    private final TreeMap<SteeredName, Held> held = new TreeMap<>();
    private final TreeMap<SteeredName, String> refused = new TreeMap<>();
    private final Deque<Fault> faults = new ArrayDeque<>();
    private final List<RecordSet> applied = new ArrayList<>();
    private final List<Priority> priorities = new ArrayList<>();
    private Condition condition = Condition.WELL;
    private int canaries;
    private int calls;
    private long version;
    private List<InetSocketAddress> servers = List.of();
    private final TreeMap<SteeredName, List<String>> texts = new TreeMap<>();
    private final List<SteeredName> textsRead = new ArrayList<>();
    private boolean textsUnreadable;
    private Optional<SteeredName> unreadableText = Optional.empty();
    private Optional<SteeredName> notUnderstood = Optional.empty();

    /** A fault of one write. */
    public sealed interface Fault {
        /** Refused because of a rate limit, and not applied. */
        record Throttle(Duration retryAfter) implements Fault {}

        /** Applied, but without an answer. */
        record InDoubtApplied() implements Fault {}

        /** Not applied, and without an answer. */
        record InDoubtLost() implements Fault {}

        /** Accepted, but never applied. */
        record Dropped() implements Fault {}

        /** Another client has changed the records first. */
        record Conflict() implements Fault {}

        /** Not applied, because no connection was established. */
        record NotSent() implements Fault {}

        /** Rejected as invalid. */
        record Reject(String reason) implements Fault {}
    }

    /** The state of the service. */
    public enum Condition {
        WELL,
        UNREACHABLE,
        WRONG_KEY,
        /** Reads succeed and writes are rejected. */
        READ_ONLY,
        /** Reads return no records, and everything else works. */
        READS_NOTHING,
        /** The key has access to steered names, but not to the test record. */
        NO_TEST_WRITE,
        /** Writes are accepted, but the name servers do not answer them. */
        NOT_SERVED,
        /** Only urgent requests are accepted, because of a rate limit. */
        BUSY,
        /** The adapter's own rate limit allows no call. */
        DEFERS_CALLS,
        /** It allows reads only. */
        DEFERS_WRITES
    }

    private sealed interface Held {
        record Ours(RecordSet set, long version) implements Held {}

        record Foreign(String text, List<Snapshot.HeldAnswer> answers, long version) implements Held {}
    }

    private volatile String obstacle = "";
    private Runnable duringRead = () -> {};

    public FakeDnsProvider(ProviderId id, Capabilities capabilities) {
        this.id = id;
        this.capabilities = capabilities;
    }

    // ---- for tests ----

    public synchronized void fail(Fault... next) {
        faults.addAll(List.of(next));
    }

    public synchronized void condition(Condition now) {
        condition = now;
    }

    /** The next read of records hangs until this has run. */
    public synchronized void duringNextRead(Runnable meanwhile) {
        duringRead = meanwhile;
    }

    /** Refuses all writes of this name from now on; an empty reason accepts them again. */
    public synchronized void refuse(SteeredName name, String reason) {
        refused.put(name, reason);
    }

    /** Refuses every plan from now on, as adapters do after a change of type; an empty reason accepts them again. */
    public void obstruct(String reason) {
        obstacle = reason;
    }

    /** Replaces the records of the name by a foreign one, with the answers that this adapter understands. */
    public synchronized void putForeign(SteeredName name, String text, Snapshot.HeldAnswer... answers) {
        held.put(name, new Held.Foreign(text, List.of(answers), ++version));
    }

    /** Deletes the records of the name and its mark, like another client. */
    public synchronized void lose(SteeredName name) {
        held.remove(name);
    }

    /** Changes the records of the name, like another client, to a form that the adapter does not understand. */
    public synchronized void obscure(SteeredName name) {
        notUnderstood = Optional.of(name);
    }

    /** Reads the records of the name without any fault. */
    public synchronized Snapshot look(SteeredName name) {
        return snapshot(name);
    }

    /** All applied record sets in order, including those without an answer. */
    public synchronized List<RecordSet> applied() {
        return List.copyOf(applied);
    }

    /** The generations of {@link #applied}, in order. */
    public synchronized List<Generation> generations() {
        return applied.stream().map(set -> set.mark().generation()).toList();
    }

    /** The priority of each attempted write, in order. */
    public synchronized List<Priority> priorities() {
        return List.copyOf(priorities);
    }

    /** The number of attempted test writes. */
    public synchronized int canaries() {
        return canaries;
    }

    /** The number of attempted reads and writes of names. */
    public synchronized int calls() {
        return calls;
    }

    public synchronized void servers(List<InetSocketAddress> now) {
        servers = List.copyOf(now);
    }

    /** Replaces the TXT records at a name; without texts, there is none. */
    public synchronized void texts(SteeredName name, String... now) {
        texts.put(name, List.of(now));
        texts.values().removeIf(List::isEmpty);
    }

    /** Creates the record with which a person holds a name. */
    public void hold(SteeredName name) {
        texts(SteeredName.of("_trimtab-hold." + name), "hold: by hand");
    }

    /** The names whose TXT records were read, in order. */
    public synchronized List<SteeredName> textsRead() {
        return List.copyOf(textsRead);
    }

    /** From now on, TXT records cannot be read although everything else works. */
    public synchronized void textsUnreadable(boolean now) {
        textsUnreadable = now;
    }

    /** From now on, the TXT records at this name cannot be read. */
    public synchronized void textsUnreadable(SteeredName owner) {
        unreadableText = Optional.of(owner);
    }

    // ---- the port ----

    @Override
    public ProviderId id() {
        return id;
    }

    @Override
    public Capabilities capabilities() {
        return capabilities;
    }

    @Override
    public synchronized ReadResult read(SteeredName name, Priority priority, Duration timeout) {
        Runnable meanwhile = duringRead;
        duringRead = () -> {};
        meanwhile.run();
        calls++;
        return switch (condition) {
            case WELL, NOT_SERVED, READ_ONLY, NO_TEST_WRITE, BUSY, DEFERS_WRITES -> new ReadResult.Read(snapshot(name));
            case DEFERS_CALLS -> new ReadResult.Unreadable(ReadResult.Trouble.UNREACHABLE, "not sent", true);
            case READS_NOTHING -> new ReadResult.Read(Snapshot.absent(name));
            case UNREACHABLE -> new ReadResult.Unreadable(ReadResult.Trouble.UNREACHABLE, id + " does not answer");
            case WRONG_KEY -> new ReadResult.Unreadable(ReadResult.Trouble.WRONG_KEY, id + " does not know the key");
        };
    }

    @Override
    public synchronized TextsRead texts(List<SteeredName> owners, Priority priority, Duration timeout) {
        textsRead.addAll(owners);
        if (textsUnreadable || condition == Condition.UNREACHABLE || condition == Condition.WRONG_KEY) {
            return new TextsRead.Unreadable(id + " returns no TXT records", new TreeMap<>());
        }
        TreeMap<SteeredName, List<String>> found = new TreeMap<>();
        for (SteeredName owner : owners) {
            if (unreadableText.filter(owner::equals).isPresent()) {
                return new TextsRead.Unreadable(id + " returns no TXT records of " + owner, found);
            }
            found.put(owner, texts.getOrDefault(owner, List.of()));
        }
        found.values().removeIf(List::isEmpty);
        return new TextsRead.Read(found);
    }

    @Override
    public Proposal plan(RecordSet wanted, Snapshot current) {
        Optional<Proposal.Refused> refusal = Proposal.refusal(wanted, current);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (!obstacle.isEmpty()) {
            return new Proposal.Refused(obstacle);
        }
        if (!capabilities.types().contains(wanted.type())) {
            return new Proposal.Refused(id + " cannot hold " + wanted.type());
        }
        RecordSet expressed = capabilities.expressed(wanted, current);
        return current.holds(expressed) ? new Proposal.Nothing() : new Proposal.Write(new Change(expressed, current));
    }

    @Override
    public Optional<Proposal> adoption(RecordSet wanted, Snapshot foreign) {
        RecordSet expressed = capabilities.expressed(wanted, foreign);
        return Optional.of(Adoption.objection(wanted, foreign, List.of())
                .<Proposal>map(Proposal.Refused::new)
                .orElseGet(() -> new Proposal.Write(new Change(expressed, foreign))));
    }

    @Override
    public synchronized WriteResult apply(Change change, Priority priority, Duration timeout) {
        priorities.add(priority);
        calls++;
        String refusal = refused.getOrDefault(change.wanted().name(), "");
        if (!refusal.isEmpty()) {
            return new WriteResult.Rejected(refusal);
        }
        return switch (condition) {
            case UNREACHABLE -> new WriteResult.InDoubt(id + " does not answer");
            case WRONG_KEY -> new WriteResult.Rejected(id + " does not know the key");
            case DEFERS_CALLS, DEFERS_WRITES -> new WriteResult.Throttled(Duration.ofSeconds(2), true);
            case READ_ONLY -> new WriteResult.Rejected(id + " takes no changes now");
            case WELL, NOT_SERVED, READS_NOTHING, NO_TEST_WRITE, BUSY ->
                withFault(() -> put(change), Optional.ofNullable(faults.poll()));
        };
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
    public synchronized WriteResult retire(Snapshot there, Duration timeout) {
        if (there.holding() != Snapshot.Holding.OURS) {
            return new WriteResult.Rejected(there.name() + " holds nothing of ours");
        }
        return switch (condition) {
            case UNREACHABLE -> new WriteResult.InDoubt(id + " does not answer");
            case WRONG_KEY -> new WriteResult.Rejected(id + " does not know the key");
            case DEFERS_CALLS, DEFERS_WRITES -> new WriteResult.Throttled(Duration.ofSeconds(2), true);
            case READ_ONLY -> new WriteResult.Rejected(id + " takes no changes now");
            case WELL, NOT_SERVED, READS_NOTHING, NO_TEST_WRITE, BUSY ->
                withFault(() -> drop(there), Optional.ofNullable(faults.poll()));
        };
    }

    @Override
    public Optional<String> restorationObstacle(Snapshot there, String replaced) {
        if (there.holding() != Snapshot.Holding.OURS) {
            return Optional.of(there.name() + " holds nothing of ours");
        }
        // Only other adapters write text in brackets.
        return Optional.of("these are records of another adapter").filter(other -> replaced.startsWith("["));
    }

    /** The last word is the host name of a CNAME. */
    @Override
    public Snapshot earlier(SteeredName name, String replaced) {
        Answer only = new Answer.Cname(new HostName(replaced.substring(replaced.lastIndexOf(' ') + 1)));
        return new Snapshot(
                name,
                Snapshot.Holding.FOREIGN,
                List.of(new Snapshot.HeldAnswer(only, Shares.WHOLE)),
                Optional.of(Duration.ofMinutes(5)),
                Optional.empty(),
                "",
                replaced);
    }

    @Override
    public synchronized WriteResult restore(Snapshot there, String replaced, Duration timeout) {
        Optional<String> obstacle = restorationObstacle(there, replaced);
        if (obstacle.isPresent()) {
            return new WriteResult.Rejected(obstacle.get());
        }
        WriteResult removed = retire(there, timeout);
        if (!held.containsKey(there.name())) {
            putForeign(there.name(), replaced);
        }
        return removed;
    }

    /** Test writes do not use the faults of {@link #fail}. */
    @Override
    public synchronized WriteResult testWrite(Duration timeout) {
        canaries++;
        return switch (condition) {
            case UNREACHABLE -> new WriteResult.InDoubt(id + " does not answer");
            case WRONG_KEY -> new WriteResult.Rejected(id + " does not know the key");
            case DEFERS_CALLS, DEFERS_WRITES -> new WriteResult.Throttled(Duration.ofSeconds(2), true);
            case READ_ONLY -> new WriteResult.Rejected(id + " takes no changes now");
            case NO_TEST_WRITE -> new WriteResult.Rejected(id + " does not allow this key to write the test record");
            case BUSY -> new WriteResult.Throttled(Duration.ofMinutes(1));
            case WELL, NOT_SERVED, READS_NOTHING -> new WriteResult.Accepted();
        };
    }

    private WriteResult drop(Snapshot there) {
        Snapshot now = snapshot(there.name());
        if (!now.equals(there)) {
            return new WriteResult.Conflict(now.raw());
        }
        held.remove(there.name());
        return new WriteResult.Accepted();
    }

    private static WriteResult withFault(Supplier<WriteResult> write, Optional<Fault> fault) {
        if (fault.isEmpty()) {
            return write.get();
        }
        return switch (fault.get()) {
            case Fault.Throttle(Duration retryAfter) -> new WriteResult.Throttled(retryAfter);
            case Fault.Conflict() -> new WriteResult.Conflict("another client was faster");
            case Fault.NotSent() -> new WriteResult.Rejected(ReadResult.Trouble.UNREACHABLE, "no connection");
            case Fault.Reject(String reason) -> new WriteResult.Rejected(reason);
            case Fault.Dropped() -> new WriteResult.Accepted();
            case Fault.InDoubtLost() -> new WriteResult.InDoubt("no answer within the time limit");
            case Fault.InDoubtApplied() ->
                switch (write.get()) {
                    case WriteResult.Accepted accepted -> new WriteResult.InDoubt("no answer within the time limit");
                    case WriteResult other -> other;
                };
        };
    }

    private WriteResult put(Change change) {
        SteeredName name = change.wanted().name();
        Snapshot now = snapshot(name);
        boolean insists = capabilities.compareAndSet() != Capabilities.CompareAndSet.NONE
                || change.from().holding() == Snapshot.Holding.FOREIGN;
        if (insists && !now.version().equals(change.from().version())) {
            return new WriteResult.Conflict(now.raw());
        }
        held.put(name, new Held.Ours(change.wanted(), ++version));
        notUnderstood = notUnderstood.filter(other -> !other.equals(name));
        applied.add(change.wanted());
        return new WriteResult.Accepted();
    }

    private Snapshot snapshot(SteeredName name) {
        Held there = held.get(name);
        return switch (there) {
            case null -> Snapshot.absent(name);
            case Held.Foreign foreign ->
                new Snapshot(
                        name,
                        Snapshot.Holding.FOREIGN,
                        foreign.answers(),
                        Optional.empty(),
                        Optional.empty(),
                        Long.toString(foreign.version()),
                        foreign.text());
            case Held.Ours ours ->
                new Snapshot(
                        name,
                        Snapshot.Holding.OURS,
                        notUnderstood.filter(name::equals).isPresent()
                                ? List.of()
                                : held(ours.set().answers()),
                        regional(ours.set()),
                        Optional.of(ours.set().ttl()),
                        Optional.of(ours.set().mark()),
                        Long.toString(ours.version()),
                        ours.set().toString());
        };
    }

    private static SortedMap<RegionId, List<Snapshot.HeldAnswer>> regional(RecordSet set) {
        TreeMap<RegionId, List<Snapshot.HeldAnswer>> regional = new TreeMap<>();
        set.regional().forEach((region, answers) -> regional.put(region, held(answers)));
        return regional;
    }

    private static List<Snapshot.HeldAnswer> held(List<WeightedAnswer> answers) {
        return answers.stream()
                .map(answer -> new Snapshot.HeldAnswer(answer.answer(), answer.shareBp()))
                .toList();
    }

    @Override
    public synchronized Optional<String> servingObstacle(Collection<SteeredName> names, Duration timeout) {
        return condition == Condition.NOT_SERVED ? Optional.of("the servers would not answer") : Optional.empty();
    }

    @Override
    public Confirmation confirm(Change change, Duration timeout) {
        return new Confirmation.Unsupported();
    }

    @Override
    public synchronized List<InetSocketAddress> authoritativeServers() {
        return servers;
    }

    @Override
    public void close() {}
}
