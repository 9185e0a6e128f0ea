package dev.trimtab.core.sync;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.LoopPorts;
import dev.trimtab.core.port.WriteLanes;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.DriftDecision;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Brings every provider to the published plans: starts a {@link RecordSync} for each name at each provider when one is
 * due, and keeps its result in a {@link LaneState}. The syncs run in lanes, one at a time for each name at each provider.
 */
public final class Synchronizer {
    /** The records of an unchanged name are read this often, so that drift is found within a minute. */
    public static final Duration REREAD_EVERY = Duration.ofSeconds(60);

    /** Pause before the next read when a provider does not hold the plan, or when a late write may overwrite it. */
    static final Duration RELOOK_EVERY = Duration.ofSeconds(1);

    /**
     * A delayed write is expected to arrive within this time, even if its process was stopped or the network held it.
     * The regular read finds later ones.
     */
    public static final Duration LATE_MAX = Duration.ofMinutes(10);

    /** After this many failed reads of a provider, or deferred ones for the time limit of a read, the first plan is made from the records of the others. */
    private static final int FIRST_READ_ATTEMPTS_MAX = 3;

    /** A failover passes the commands of operators this often while its provider works. One that is always refused must not starve these. */
    private static final int OUTAGE_ATTEMPTS = 3;

    /** From this many lanes on, those that are watched are counted once a second only. */
    private static final int COUNTED_EACH_TIME_MAX = 1_000;

    private final LoopPorts ports;
    private final String owner;
    private final Duration timeout;
    private final TestWrites testWrites;
    private final HoldRecords holds = new HoldRecords();
    private final AnswerVerifier verifier;
    private final RivalInstallation rival;
    private final Map<Lane, LaneState> states = new ConcurrentHashMap<>();
    /** The providers in {@link #states}, so that the lanes of a name are found without a search. */
    private final Set<ProviderId> providers = ConcurrentHashMap.newKeySet();

    /** Until this time, a write of an earlier leader may still arrive. */
    private volatile Instant lateUntil = Instant.EPOCH;

    private volatile Watched watched = new Watched(0, 0, Instant.EPOCH);

    private record Watched(long count, int lanes, Instant at) {}

    private record Lane(ProviderId provider, SteeredName name) {}

    /** The records of a name before its first plan; a publication when they hold one of our plans. */
    public record FirstRead(Optional<Publication> publication) {}

    /**
     * @param owner hash of the installation's name, for ownership marks
     * @param timeout time limit of one read or write
     */
    public Synchronizer(LoopPorts ports, TestWrites testWrites, String owner, Duration timeout) {
        this.ports = ports;
        this.testWrites = testWrites;
        this.owner = owner;
        this.timeout = timeout;
        this.verifier = new AnswerVerifier(ports);
        this.rival = new RivalInstallation(ports.events());
    }

    /** Uses another configuration. The state of removed names is dropped: a name that is added again is read again. */
    public void configure(Spec spec) {
        ports.lanes().withdrawAll();
        holds.clear();
        states.forEach((lane, state) -> {
            NameSpec name = spec.names().get(lane.name());
            if (name == null || !name.providers().contains(lane.provider())) {
                state.stopWrites();
            }
        });
        states.keySet().removeIf(lane -> !spec.names().containsKey(lane.name()));
    }

    private LaneState state(ProviderId provider, SteeredName name) {
        return states.computeIfAbsent(new Lane(provider, name), lane -> {
            providers.add(provider);
            return new LaneState(provider, holds);
        });
    }

    /** What the providers of a name hold. */
    public ProviderRecords records(SteeredName name, Collection<ProviderId> providers) {
        TreeMap<ProviderId, SyncStatus> statuses = new TreeMap<>();
        Optional<Snapshot> newer = Optional.empty();
        boolean ofEarlierTerm = false;
        boolean writing = false;
        TreeMap<ProviderId, DriftDecision> drift = new TreeMap<>();
        for (ProviderId id : providers) {
            LaneState state = state(id, name);
            // Before the status: a sync that ends in between has left its result there.
            writing |= state.writing;
            statuses.put(id, state.shown());
            newer = state.newer.isEmpty() ? newer : newest(newer, state.newer);
            ofEarlierTerm |= state.ofEarlierTerm;
            state.drift().decided().ifPresent(decided -> drift.put(id, decided));
        }
        return new ProviderRecords(ImmutableMaps.sorted(statuses), newer, ofEarlierTerm, writing, drift);
    }

    /**
     * Lets no write of a name begin until the next {@link #want}, and returns what its providers hold then. Only this shows
     * that a plan has reached none of them and never will.
     */
    public ProviderRecords stopWrites(SteeredName name, Collection<ProviderId> providers) {
        providers.forEach(id -> state(id, name).stopWrites());
        return records(name, providers);
    }

    private static Optional<Snapshot> newest(Optional<Snapshot> one, Optional<Snapshot> other) {
        return Stream.concat(one.stream(), other.stream()).max(Comparator.comparing(Snapshot::generation));
    }

    /**
     * Called when this controller becomes leader with a lease until {@code until}. Schedules reads that find late
     * writes of the previous leader soon after they arrive.
     */
    public void tookLead(SortedMap<ProviderId, DnsProvider> providers, Instant now, Instant until) {
        // An offer of a follower would count as an attempt, and delay the write.
        ports.lanes().withdrawAll();
        lateUntil = now.plus(LATE_MAX);
        states.forEach((lane, state) -> {
            // Attempts as a follower do not count.
            state.forgetAttempts();
            state.drift(DriftHistory::undecided);
            state.update(status -> status.inNewTerm(now));
            DnsProvider provider = providers.get(lane.provider());
            if (provider != null && racy(provider)) {
                state.readEarly(now, until.plus(timeout));
            }
        });
    }

    /** Whether a late write can overwrite a newer one at this provider. */
    private static boolean racy(DnsProvider provider) {
        return provider.capabilities().compareAndSet() == Capabilities.CompareAndSet.NONE;
    }

    /** Starts the syncs of a name that are due. */
    public void want(DesiredRecords desired, Collection<DnsProvider> providers, Instant now) {
        providers.forEach(provider -> want(desired, provider, now));
    }

    private void want(DesiredRecords desired, DnsProvider provider, Instant now) {
        LaneState state = state(provider.id(), desired.name().name());
        state.allow(desired);
        if (desired.released()) {
            // Once the name is resumed, the plan replaces what was left or edited until then.
            state.drift(DriftHistory::released);
        }
        if (racy(provider) && !desired.settled() && now.isBefore(lateUntil)) {
            state.watch(now, lateUntil);
        }
        // Before the status, which a sync may be about to change.
        long syncs = state.syncs();
        SyncStatus before = state.status();
        boolean behind = !holds(before, desired.name(), desired.publication(), provider);
        Optional<WriteLanes.Urgency> due =
                due(state, desired, behind, now).filter(urgency -> !pausedByTestWrites(provider.id(), state, now));
        if (due.isPresent()) {
            ports.lanes().offer(provider.id(), desired.name().name(), due.get(), () -> inUse(provider), () -> {
                state.running = true;
                try {
                    // After another sync, the next round decides whether this one is still due.
                    if (state.syncs() == syncs) {
                        run(state, desired, provider);
                    }
                } finally {
                    state.writing = false;
                    state.running = false;
                }
            });
            return;
        }
        ports.lanes().withdraw(provider.id(), desired.name().name());
        if (!behind) {
            verifier.keep(state, desired, provider, now);
        }
    }

    /** A new configuration closes an adapter before the control loop hears of it. */
    private boolean inUse(DnsProvider provider) {
        return provider.equals(ports.providers().get().get(provider.id()));
    }

    /** How urgent the next sync is; empty when none is due. */
    private static Optional<WriteLanes.Urgency> due(
            LaneState state, DesiredRecords desired, boolean behind, Instant now) {
        Publication publication = desired.publication();
        boolean urgent = state.attempts(publication.generation()) == 0
                && (publication.move() == Move.ESCAPE || publication.move() == Move.OPERATOR);
        SyncStatus status = state.status();
        if (behind && (urgent || ClockSkewGuard.over(status.retryAt(), SyncDecision.RETRY_MAX, now))) {
            ServedShares served = ServedShares.of(status);
            if (state.answeredAttempts(publication.generation()) < OUTAGE_ATTEMPTS
                    && endsOutage(desired, status, served)) {
                return Optional.of(WriteLanes.Urgency.OUTAGE);
            }
            return Optional.of(desired.urgentAfter(served) ? WriteLanes.Urgency.FAILOVER : WriteLanes.Urgency.NEWS);
        }
        return state.readDue(now) || stranded(state, desired, now)
                ? Optional.of(WriteLanes.Urgency.ROUTINE)
                : Optional.empty();
    }

    /** Before the first read after a restart, only a new failover tells that users wait. Most inherited ones are written. */
    private static boolean endsOutage(DesiredRecords desired, SyncStatus status, ServedShares served) {
        boolean unread = status.held().isEmpty() && status.state() != SyncStatus.State.BLOCKED;
        return unread
                ? desired.publication().move() == Move.ESCAPE
                        && desired.publication().generation().compareTo(desired.inherited()) > 0
                : desired.relieves(served);
    }

    /** Runs in the lane of the name. */
    private void run(LaneState state, DesiredRecords offered, DnsProvider provider) {
        begin(state, offered);
        RecordSync sync = new RecordSync(ports, owner, timeout, testWrites, offered, provider, state);
        SyncDecision.Next.End end = sync.run();
        DesiredRecords desired = sync.desired();
        if (racy(provider)) {
            sync.wroteUntil().ifPresent(until -> expectLateWrites(state, until, sync.unanswered()));
        }
        if (sync.providerUnavailable()) {
            state.attemptUnanswered();
        }
        finish(state, desired, end);
        if (end.confirmsPlan()) {
            verifier.begin(state, desired, provider);
        }
    }

    private void begin(LaneState state, DesiredRecords desired) {
        Instant now = ports.now();
        state.attempt(desired.publication().generation());
        state.lastSyncAt = now;
        if (state.adopted.filter(old -> !old.until().isAfter(now)).isPresent()) {
            state.adopted = Optional.empty();
        }
        if (state.nextEarlyRead().isPresent()) {
            state.reads(now, watched(now));
        }
    }

    /** The number of names that are read every second. A count for each write would take minutes when thousands of names fail. */
    private long watched(Instant now) {
        Watched last = watched;
        if (last.lanes() < COUNTED_EACH_TIME_MAX || ClockSkewGuard.passed(last.at(), RELOOK_EVERY, now)) {
            last = new Watched(
                    states.values().stream().filter(LaneState::watched).count(), states.size(), now);
            watched = last;
        }
        return last.count();
    }

    /**
     * Schedules reads after a write, because an older write may still arrive and overwrite it: one of another leader,
     * or one without an answer.
     */
    private void expectLateWrites(LaneState state, Instant until, boolean unanswered) {
        Instant wrote = ports.now();
        state.readEarly(wrote.plus(RELOOK_EVERY), later(wrote, until).plus(timeout));
        Instant late = unanswered ? wrote.plus(LATE_MAX) : lateUntil;
        if (late.isAfter(wrote)) {
            state.watch(wrote, late);
        }
    }

    private void finish(LaneState state, DesiredRecords desired, SyncDecision.Next.End end) {
        Instant now = ports.now();
        state.ofEarlierTerm =
                end instanceof SyncDecision.Next.Renew renew && renew.newer().isEmpty();
        if (end instanceof SyncDecision.Next.Renew renew && renew.newer().isPresent()) {
            long fence = renew.newer().get().generation().fence();
            if (knownBefore(state)) {
                rival.found(fence, now);
            } else {
                rival.seen(fence);
            }
            state.newer = newest(state.newer, renew.newer());
        }
        SyncStatus after = end.after();
        boolean held = end.confirmsPlan();
        if (held) {
            state.drift(known -> known.restored(desired.access()));
            verifier.expect(state, now);
        }
        state.nextReadAt = Optional.of(later(after.retryAt(), now.plus(held ? REREAD_EVERY : RELOOK_EVERY)));
        // Must be the last step: once the plan counts as held, the name is not processed before the reads that were
        // just scheduled.
        state.synced(after);
    }

    /** The first plan found at a place can be from any earlier term, for example after a backup was restored. */
    private static boolean knownBefore(LaneState state) {
        return state.newer.isPresent() || state.status().wasThere();
    }

    private static Instant later(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
    }

    /**
     * Whether another writer's records, which were not corrected, now send users to a failing target. They are
     * corrected immediately then.
     */
    private static boolean stranded(LaneState state, DesiredRecords desired, Instant now) {
        return state.status().state() == SyncStatus.State.BLOCKED
                && state.drift().left().filter(desired::relieves).isPresent()
                && ClockSkewGuard.passed(state.lastSyncAt, RELOOK_EVERY, now);
    }

    private static boolean holds(SyncStatus status, NameSpec name, Publication publication, DnsProvider provider) {
        return status.held()
                .map(held -> held.mark().generation().equals(publication.generation())
                        && held.type() == name.type()
                        && held.ttl().equals(provider.capabilities().ttl(name.ttl())))
                .orElse(false);
    }

    /** Limits the rate of attempts while a provider accepts no test writes, even for urgent plans. */
    private boolean pausedByTestWrites(ProviderId provider, LaneState state, Instant now) {
        return testWrites.of(provider).state().troubled()
                && !ClockSkewGuard.passed(state.lastSyncAt, TestWriteHistory.TROUBLED_EVERY, now);
    }

    /**
     * When the providers of a name must be read next. Now if a provider can take the plan but does not hold it,
     * or a write is running.
     *
     * @param publication the published plan; empty before the first one
     */
    public Instant nextReadAt(
            NameSpec name, Optional<Publication> publication, Collection<DnsProvider> providers, Instant now) {
        Instant next = Instant.MAX;
        for (DnsProvider provider : providers) {
            LaneState state = state(provider.id(), name.name());
            // During a write, the previous records are still noted as held. The name must be processed until the write
            // has ended.
            SyncStatus status = state.status();
            if (publication.isPresent() && status.inSync() && holds(status, name, publication.get(), provider)) {
                next = earlier(next, verifier.nextCheckAt(state, now));
            } else if (publication.isPresent() && refuses(state, publication.get())) {
                next = earlier(next, state.status().retryAt());
            } else {
                next = earlier(next, now);
            }
            next = earlier(next, state.nextReadAt.orElse(now));
            next = earlier(next, state.nextEarlyRead().orElse(Instant.MAX));
        }
        return next;
    }

    /**
     * Whether the last sync has found records that the plan cannot replace, such as foreign ones or those of another type.
     * This can last for days, and only a read can end it.
     */
    private static boolean refuses(LaneState state, Publication plan) {
        // Before the status: a sync that ends in between has left its result there.
        boolean tried = state.attempts(plan.generation()) > 0 && !state.running;
        SyncStatus status = state.status();
        return tried
                && status.state() == SyncStatus.State.BLOCKED
                && status.held().isEmpty()
                // Another writer's change of our records is corrected when a target fails, see stranded.
                && state.drift().left().isEmpty();
    }

    private static Instant earlier(Instant a, Instant b) {
        return a.isBefore(b) ? a : b;
    }

    /**
     * Reads the records of a name at its providers before its first plan, and again every minute until there is one. A plan
     * without this knowledge could undo a failover. A provider that cannot be read does not delay the others; its records are
     * compared later.
     *
     * @return empty until enough providers were read; then the newest of our own plans, if there is one
     */
    public Optional<FirstRead> firstRead(NameSpec name, Collection<DnsProvider> providers) {
        List<LaneState> all = new ArrayList<>();
        for (DnsProvider provider : providers) {
            LaneState state = state(provider.id(), name.name());
            all.add(state);
            Instant now = ports.now();
            boolean due = ClockSkewGuard.over(state.status().retryAt(), SyncDecision.RETRY_MAX, now);
            if (due && (state.firstRead.isEmpty() || state.readDue(now))) {
                ports.lanes()
                        .offer(
                                provider.id(),
                                name.name(),
                                WriteLanes.Urgency.NEWS,
                                () -> inUse(provider),
                                () -> readFirst(state, name, provider));
            }
        }
        boolean enough = all.stream().anyMatch(state -> state.firstRead.isPresent())
                && all.stream()
                        .allMatch(state -> state.firstRead.isPresent()
                                || state.status().attempts() >= FIRST_READ_ATTEMPTS_MAX
                                || state.status().deferredFor(timeout, ports.now()));
        return enough
                ? Optional.of(new FirstRead(all.stream()
                        .flatMap(state -> state.firstRead.stream())
                        .flatMap(read -> read.publication().stream())
                        .max(Comparator.comparing(Publication::generation))))
                : Optional.empty();
    }

    private void readFirst(LaneState state, NameSpec name, DnsProvider provider) {
        switch (provider.read(name.name(), timeout)) {
            case ReadResult.Unreadable unreadable
            when unreadable.deferred() && state.status().mayDefer(ports.now()) ->
                state.update(before -> before.deferred(before.state(), SyncDecision.RETRY_DEFERRED, ports.now()));
            case ReadResult.Unreadable unreadable -> {
                if (state.status().attempts() == 0) {
                    ports.report(Event.Type.PROVIDER_DEGRADED, name.name(), provider.id(), unreadable.reason());
                }
                state.update(before -> before.troubled(unreadable.reason(), ports.now()));
            }
            case ReadResult.Read(Snapshot held) -> {
                Optional<Publication> ours = ourPlan(name, held);
                Instant now = ports.now();
                state.update(before -> ours.isPresent() || held.answersNothing()
                        ? before.read().othersEnded(now)
                        : before.read()
                                .answering(
                                        SyncStatus.Writer.ANOTHER,
                                        held.plan(name),
                                        held.ttl().orElse(name.ttl()),
                                        now));
                state.nextReadAt = Optional.of(now.plus(REREAD_EVERY));
                state.firstRead = Optional.of(new FirstRead(ours));
            }
        }
    }

    private Optional<Publication> ourPlan(NameSpec name, Snapshot snapshot) {
        Optional<OwnershipMark> mark =
                snapshot.mark().filter(found -> found.owner().equals(owner));
        mark.ifPresent(found -> rival.seen(found.generation().fence()));
        return mark.flatMap(found ->
                snapshot.plan(name).map(plan -> new Publication(plan, found.generation(), Move.FIRST, ports.now())));
    }

    /** Reads the records of a name in the next round, because an operator's request has just changed them. */
    public void readAgain(SteeredName name) {
        for (ProviderId provider : providers) {
            LaneState state = states.get(new Lane(provider, name));
            if (state != null) {
                state.firstRead = Optional.empty();
                state.nextReadAt = Optional.of(Instant.EPOCH);
            }
        }
    }

    /** Notes foreign records that an adoption replaced before this controller started. */
    public void adoptedEarlier(NameSpec name, ProviderId provider, Snapshot foreign, Instant at) {
        foreign.ttl()
                .map(ttl -> new SyncStatus.Expiring(SyncStatus.Writer.ANOTHER, foreign.plan(name), ttl, at))
                .filter(old -> old.until().isAfter(ports.now()))
                .ifPresent(old -> state(provider, name.name()).adopted = Optional.of(old));
    }

    /** The highest fence found in a mark of ours. */
    public long highestFenceSeen() {
        return rival.highestFence();
    }

    /** Whether our fence may be raised above those that were found. */
    public boolean mayRaiseFence(Instant now) {
        return rival.mayRaise(now);
    }
}
