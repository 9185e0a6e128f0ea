package dev.trimtab.core.control;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.NameHealth;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SortedArrayMap;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.LoopPorts;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.SafetyContext;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.ResolverAnswers;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.ProviderRecords;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.sync.Synchronizer;
import dev.trimtab.core.sync.TestWrites;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The control loop. One round reads all inputs, decides for each name that is due, and hands the desired records to the
 * {@link Synchronizer}, which writes them.
 *
 * <p>{@link #runOnce} is called by one thread. An error for one name does not affect the others, and starts no write.
 */
public final class ControlLoop {
    /** With fewer names, one thread is faster than several. */
    private static final int PARALLEL_FROM = 256;

    /** This many names are planned before they are decided. So the first writes start early, and few plans wait in memory. */
    private static final int BATCH = 1_024;

    /**
     * After deciding for so long, a round leaves its remaining batches to the next one, which reads new input. Otherwise
     * a busy controller would always decide its last names on reports that are too old for a write.
     */
    private static final Duration POSTPONE_AFTER = Duration.ofSeconds(3);

    private final LoopPorts ports;
    private final InputReader inputs;
    private final WorkQueue queue = new WorkQueue();
    private final NameStates states;
    private final TestWrites testWrites;
    private final Synchronizer synchronizer;
    private final RecentMoves recentMoves = new RecentMoves();
    private final OriginGateControl gateControl;
    private final PropagationTracker propagation;
    private final ResolverAnswers resolvers = new ResolverAnswers();
    private final int parallelFrom;
    private final int batch;

    private final Approvals approvals = new Approvals();
    /** Names whose records an operator's request has changed since the last round. */
    private final Set<SteeredName> recordsChanged = ConcurrentHashMap.newKeySet();

    private final TreeMap<SteeredName, NameView> views = new TreeMap<>();
    /** Views of the names that this round has processed so far. */
    private final List<NameView> processed = new ArrayList<>();

    /** The same, and the postponed ones whose writes have finished. */
    private final List<NameView> updated = new ArrayList<>();

    /** The views as other threads see them. */
    private SortedArrayMap<SteeredName, NameView> shown = SortedArrayMap.copyOf(views);

    private volatile Spec spec;
    private volatile Optional<RoundView> view = Optional.empty();
    /** Empty before the first round and after one that failed: the next round then processes all names. */
    private Optional<RoundInput> previous = Optional.empty();
    /** Fence of the term for which the stored state was loaded. */
    private Optional<Long> term = Optional.empty();

    /**
     * @param owner hash of the installation's name, for ownership marks
     * @param writeTimeout time limit of one read or write at a provider
     */
    public ControlLoop(LoopPorts ports, Spec spec, String owner, Duration writeTimeout) {
        this(ports, spec, owner, writeTimeout, PARALLEL_FROM, BATCH);
    }

    /** With other values than {@link #PARALLEL_FROM} and {@link #BATCH}. */
    ControlLoop(LoopPorts ports, Spec spec, String owner, Duration writeTimeout, int parallelFrom, int batch) {
        this.ports = ports;
        this.spec = spec;
        this.parallelFrom = parallelFrom;
        this.batch = batch;
        this.testWrites = new TestWrites(ports, writeTimeout);
        this.synchronizer = new Synchronizer(ports, testWrites, owner, writeTimeout);
        this.inputs = new InputReader(ports, synchronizer, testWrites);
        this.states = new NameStates(ports, (name, plan) -> PlanTakeover.delivered(stopWrites(name), plan));
        this.gateControl = new OriginGateControl(ports, states);
        this.propagation = new PropagationTracker(ports.events());
    }

    /** What the configured providers of a name hold, before its plan is given up. */
    private ProviderRecords stopWrites(SteeredName name) {
        NameSpec configured = spec.names().get(name);
        return configured == null ? ProviderRecords.NONE : synchronizer.stopWrites(name, configured.providers());
    }

    /**
     * Runs one round.
     *
     * @param drills interventions of the drills in progress, in addition to those of operators
     */
    public RoundView runOnce(Instant now, List<Intervention> drills) {
        Optional<RoundInput> before = previous;
        previous = Optional.empty();
        processed.clear();
        updated.clear();
        RoundInput input = read(drills, now);
        Deque<NameSpec> left = decideInTime(due(before, input), before, input);
        postpone(left, before.orElse(input).now(), input);
        RoundView round = end(input);
        previous = Optional.of(input);
        return round;
    }

    /** Decides batch after batch, and returns the names for which there was no time. */
    private Deque<NameSpec> decideInTime(List<NameSpec> due, Optional<RoundInput> before, RoundInput input) {
        boolean evaluateAll = before.isEmpty();
        Predicate<NameSpec> mayPostpone = before.map(input::mayPostpone).orElse(name -> false);
        // The names that cannot be postponed come first.
        Deque<NameSpec> left = new ArrayDeque<>(
                due.size() <= batch
                        ? due
                        : due.stream()
                                .sorted(Comparator.comparing(mayPostpone::test))
                                .toList());
        recentMoves.expect(left, name -> healthAhead(name, evaluateAll, input));
        Instant began = ports.now();
        do {
            for (Planned planned : propose(left.stream().limit(batch).toList(), evaluateAll, input)) {
                decide(planned, input);
                left.removeFirst();
            }
        } while (!left.isEmpty() && !(mayPostpone.test(left.getFirst()) && timeIsUp(began)));
        return left;
    }

    private boolean timeIsUp(Instant began) {
        return ClockSkewGuard.passed(began, POSTPONE_AFTER, ports.now());
    }

    /** Reads all ports, and the stored state: other controllers than the leader in every round, a new leader once. */
    private RoundInput read(List<Intervention> drills, Instant now) {
        Spec configured = spec;
        Optional<Leadership.Lease> lease = inputs.lease(now);
        Optional<Long> fence = lease.map(Leadership.Lease::fence);
        boolean newTerm = fence.isPresent() && !fence.equals(term);
        RoundInput input = inputs.read(
                configured,
                drills,
                lease,
                gateControl.begin(configured, lease, newTerm, now),
                recentMoves.begin(configured, views, now),
                now);
        if (lease.isEmpty()) {
            states.follow().forEach(queue::add);
        } else if (newTerm) {
            states.lead().forEach(queue::add);
            synchronizer.tookLead(input.providers(), now, now.plus(lease.get().left()));
        }
        term = fence;
        return input;
    }

    /** The names to process in this round, each with known records at its providers, or with reads started. */
    private List<NameSpec> due(Optional<RoundInput> before, RoundInput input) {
        if (before.filter(old -> old.spec().equals(input.spec())).isEmpty()) {
            configure(input.spec());
        }
        queue.add(before, input);
        approvals.names().forEach(queue::add);
        recordsChanged.removeIf(name -> {
            queue.add(name);
            return true;
        });
        List<NameSpec> due = queue.take(input.spec(), input.now());
        due.forEach(name -> readRecords(name, input));
        return due;
    }

    private void postpone(Collection<NameSpec> left, Instant previousRound, RoundInput input) {
        queue.postpone(left, previousRound);
        left.forEach(name -> carryOver(name.name(), input));
    }

    /**
     * For a postponed name. Its health is evaluated later, and its writes stay in their queues. Its view gets the results of
     * finished writes: otherwise the status would blame the provider.
     */
    private void carryOver(SteeredName name, RoundInput input) {
        if (input.changedNames().contains(name)) {
            states.reevaluate(name);
        }
        NameView last = views.get(name);
        if (last != null) {
            last.syncStatuses().keySet().forEach(provider -> ports.lanes().repeat(provider, name));
            SortedMap<ProviderId, SyncStatus> statuses =
                    synchronizer.records(name, last.syncStatuses().keySet()).statuses();
            if (!statuses.equals(last.syncStatuses())) {
                update(last.withSyncStatuses(statuses));
            }
        }
    }

    /** Drops everything that belongs to removed names. */
    private void configure(Spec configured) {
        Set<SteeredName> names = configured.names().keySet();
        states.retain(names);
        views.keySet().retainAll(names);
        approvals.retain(names);
        synchronizer.configure(configured);
        propagation.retain(names);
        gateControl.retain(names);
    }

    /**
     * Reads the records at the providers before the first plan of a name, and again when an operator has adopted them.
     * Nothing is planned meanwhile.
     */
    private void readRecords(NameSpec name, RoundInput input) {
        NameState state = states.get(name.name());
        if (state.current().isPresent()) {
            return;
        }
        Optional<Synchronizer.FirstRead> read = synchronizer.firstRead(name, input.providersOf(name));
        boolean known = read.filter(found -> found.publication().isEmpty()).isPresent();
        if (!known || !state.recordsRead()) {
            NameState next = read.map(found -> found.publication()
                            .map(held -> continuing(name, held, input))
                            .orElseGet(state::readWithoutPlan))
                    .orElseGet(state::unread);
            states.put(name.name(), next, input.lease().isPresent());
        }
    }

    /** A bug must stop only this name. */
    private NameState continuing(NameSpec name, Publication held, RoundInput input) {
        NameState state = states.get(name.name());
        try {
            return state.continuing(held, stepInput(name, true, input));
        } catch (RuntimeException bug) {
            failed(name.name(), bug, input.now());
            return state.unread();
        }
    }

    /**
     * The plan of a name before the safety rules. The supplier throws the exception that the calculation has thrown.
     *
     * @param result of the whole step, if it depends on no other name
     */
    private record Planned(
            NameSpec name, Supplier<Reconciler.Candidate> candidate, Optional<Reconciler.Result> result) {}

    /** The first half of each step. It depends on no other name, so it may run in parallel. */
    private List<Planned> propose(List<NameSpec> due, boolean evaluateAll, RoundInput input) {
        return (due.size() < parallelFrom ? due.stream() : due.parallelStream())
                .map(name -> {
                    try {
                        Reconciler.Candidate candidate = plan(name, evaluateAll, input);
                        return new Planned(name, () -> candidate, Reconciler.admitAlone(candidate));
                    } catch (RuntimeException bug) {
                        return new Planned(
                                name,
                                () -> {
                                    throw bug;
                                },
                                Optional.empty());
                    }
                })
                .toList();
    }

    private Reconciler.Candidate plan(NameSpec name, boolean evaluateAll, RoundInput input) {
        NameState state = states.get(name.name());
        return Reconciler.propose(evaluateAll ? state.unplanned() : state, stepInput(name, evaluateAll, input));
    }

    /** The health that a name will be decided with. If that throws, it does so again in the name's own step, which reports it. */
    private NameHealth healthAhead(NameSpec name, boolean evaluateAll, RoundInput input) {
        try {
            return stepInput(name, evaluateAll, input).health();
        } catch (RuntimeException reportedLater) {
            return NameHealth.NONE;
        }
    }

    private StepInput stepInput(NameSpec name, boolean evaluateAll, RoundInput input) {
        NameState state = states.get(name.name());
        List<DnsProvider> providers = input.providersOf(name);
        List<Capabilities> capabilities =
                providers.stream().map(DnsProvider::capabilities).toList();
        boolean absent = absent(name, providers);
        List<RegionId> regions = state.current()
                .filter(plan -> absent)
                .map(plan -> List.copyOf(plan.shares().keySet()))
                .orElseGet(() -> Capabilities.commonRegions(name, capabilities));
        boolean same = !evaluateAll
                && !input.changedNames().contains(name.name())
                && state.health().holds(regions, input.now());
        SafetyContext context = SafetyContext.of(
                input.signals(),
                input.recentFailovers(),
                TestWrites.lost(input.testWrites()),
                input.evidenceAt(name.quorum().reporting()));
        ProviderRecords records = synchronizer.records(
                name.name(), providers.stream().map(DnsProvider::id).toList());
        NameHealth health = same
                ? state.health()
                : state.health()
                        .next(input.spec(), name, regions, input.health(), hasUsers(state, records), input.now());
        return new StepInput(
                input.spec(),
                name,
                regions,
                Capabilities.commonDivision(capabilities),
                health,
                input.interventions(),
                input.gates(),
                context,
                records,
                approvals.of(name.name()),
                input.fence().filter(fence -> !absent),
                input.now());
    }

    /** Whether a target has a share in the plan, or still has one at a provider. */
    private static BiPredicate<RegionId, CdnId> hasUsers(NameState state, ProviderRecords records) {
        return (region, cdn) ->
                state.current().filter(plan -> plan.in(region).of(cdn) > 0).isPresent()
                        || records.statuses().values().stream()
                                .flatMap(status -> status.held().stream())
                                .anyMatch(held -> held.shares(region).of(cdn) > 0);
    }

    /**
     * Whether none of a name's providers is available. After a provider was renamed, the new providers can be in use a round
     * before the configuration that names them.
     */
    private static boolean absent(NameSpec name, List<DnsProvider> available) {
        return name.steered() && available.isEmpty() && !name.providers().isEmpty();
    }

    /**
     * Decides for one name, after all names before it, and starts the writes. An exception is reported as an event. No
     * write starts after it.
     */
    private void decide(Planned planned, RoundInput input) {
        NameSpec name = planned.name();
        try {
            Planned current = withStoppedWrites(planned);
            Reconciler.Candidate candidate = current.candidate().get();
            Reconciler.Result result = current.result().orElseGet(() -> Reconciler.admit(candidate));
            keep(candidate, result, input);
            List<DnsProvider> providers = input.providersOf(name);
            result.desired().ifPresent(desired -> synchronizer.want(desired, providers, input.now()));
            schedule(candidate, result, providers);
            show(candidate, result);
        } catch (RuntimeException bug) {
            failed(name.name(), bug, input.now());
        }
    }

    /** A plan is withdrawn because no provider has it. If a sync has changed that meanwhile, the name is planned again. */
    private Planned withStoppedWrites(Planned planned) {
        Reconciler.Candidate candidate = planned.candidate().get();
        SteeredName name = planned.name().name();
        NameState known = states.get(name);
        if (!withdraws(candidate, known)) {
            return planned;
        }
        StepInput step = candidate.input();
        ProviderRecords records =
                synchronizer.stopWrites(name, step.records().statuses().keySet());
        if (records.equals(step.records())) {
            return planned;
        }
        Reconciler.Candidate again = Reconciler.propose(known, step.with(records));
        return new Planned(planned.name(), () -> again, Optional.empty());
    }

    /** Before the decision, only {@link WaitingPlan} makes a new generation: the one that restores the served shares. */
    private static boolean withdraws(Reconciler.Candidate candidate, NameState known) {
        return !candidate.state().memory().generation().equals(known.memory().generation());
    }

    /** Remembers the result of a step, and reports its events. */
    private void keep(Reconciler.Candidate candidate, Reconciler.Result result, RoundInput input) {
        SteeredName name = candidate.input().name().name();
        NameState known = states.get(name);
        states.put(name, result.state(), input.lease().isPresent());
        recentMoves.note(name, result.decision(), candidate.outcome()::situation);
        if (withdraws(candidate, known)) {
            approvals.withdrawn(name);
            Plan restored = candidate.state().current().orElseThrow();
            ports.events().accept(StepEvents.withdrawn(name, known.memory().generation(), restored, input.now()));
        }
        result.events().forEach(ports.events()::accept);
    }

    /** It is unknown how far the processing came, so the next round starts from the beginning. */
    private void failed(SteeredName name, RuntimeException bug, Instant now) {
        states.reevaluate(name);
        queue.addAt(name, now);
        views.remove(name);
        gateControl.need(name, Collections.emptySortedSet());
        ports.events().accept(Event.of(Event.Type.ROUND_FAILED, now, name, bug.toString()));
    }

    private void schedule(Reconciler.Candidate candidate, Reconciler.Result result, List<DnsProvider> providers) {
        StepInput step = candidate.input();
        Instant readAt =
                synchronizer.nextReadAt(step.name(), result.state().memory().publication(), providers, step.now());
        queue.addAt(step.name().name(), Reconciler.recheckAt(candidate, result, readAt));
        gateControl.need(step.name().name(), candidate.needed());
        Decision decision = result.decision();
        if (decision.holds() && (decision.move() == Move.ESCAPE || decision.move() == Move.OPERATOR)) {
            testWrites.await(step.name().providers());
        }
        if (approvals.endsAfter(step, result)) {
            queue.add(step.name().name());
        }
    }

    private void show(Reconciler.Candidate candidate, Reconciler.Result result) {
        StepInput step = candidate.input();
        NameState state = result.state();
        NameView seen = new NameView(
                step.name(),
                step.verdicts(),
                step.interventions().concerning(step.name().name()),
                state.memory().targetStates(),
                result.decision(),
                state.lastMove(),
                state.memory().publication(),
                synchronizer
                        .records(step.name().name(), step.records().statuses().keySet())
                        .statuses(),
                step.division(),
                state.memory().changes(),
                result.context());
        update(seen);
        processed.add(seen);
        propagation.seen(seen, step.now());
    }

    private void update(NameView seen) {
        views.put(seen.spec().name(), seen);
        updated.add(seen);
    }

    /** Saves the states of the names, and closes or opens the gates of origins. */
    private RoundView end(RoundInput input) {
        input.fence().ifPresent(fence -> states.save(fence, input.now()));
        RoundView round = view(input);
        gateControl.end(round);
        view = Optional.of(round);
        return round;
    }

    private RoundView view(RoundInput input) {
        shown = shown.replacing(updated, seen -> seen.spec().name())
                .filter(replaced -> replaced.size() == views.size())
                .orElseGet(() -> SortedArrayMap.copyOf(views));
        List<ResolverAnswers.Seen> answers = resolvers.of(input.spec(), input.reports(), input.now());
        return new RoundView(
                input.now(),
                input.spec(),
                input.lease(),
                input.vantages(ports.feed().refused()),
                shown,
                processed,
                queue.postponed(),
                input.testWrites(),
                states.orphans(input.spec()),
                input.signals(),
                ports.leadership().seen(),
                propagation.count(answers, input.now()),
                answers,
                input.lease().isPresent() ? SortedArrayMap.copyOf(input.gates()) : Collections.emptySortedMap());
    }

    /** The state after the newest round; empty before the first one. Safe for use by any thread. */
    public Optional<RoundView> view() {
        return view;
    }

    /** Uses a new configuration from the next round on. */
    public void reload(Spec next) {
        spec = next;
    }

    /** Stores an operator's approval for a plan of a name, by the digest of the plan. */
    public void approve(SteeredName name, String digest) {
        approvals.put(name, digest);
    }

    /** Reads the records of a name in the next round, because an operator's request has just changed them. */
    public void recordsChanged(SteeredName name) {
        synchronizer.readAgain(name);
        recordsChanged.add(name);
    }

    /**
     * Notes foreign records that an adoption replaced before this controller started, so that the status counts them until
     * resolvers have forgotten them. No decision depends on them.
     */
    public void adoptedEarlier(ProviderId provider, Snapshot foreign, Instant at) {
        NameSpec name = spec.names().get(foreign.name());
        if (name != null) {
            synchronizer.adoptedEarlier(name, provider, foreign, at);
            recordsChanged.add(name.name());
        }
    }
}
