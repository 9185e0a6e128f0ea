package dev.trimtab.core.control;

import dev.trimtab.builder.CdnSpecBuilder;
import dev.trimtab.builder.NameSpecBuilder;
import dev.trimtab.builder.Records;
import dev.trimtab.builder.SpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.AnswerLayout;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.observe.ResolverView;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.LoopPorts;
import dev.trimtab.core.port.ObservationFeed;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.port.Resolver;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.verify.Convergence;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.fake.FakeGate;
import dev.trimtab.fake.FakeLeadership;
import dev.trimtab.fake.OperatorInterventions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Three agents in three networks, two edges at 50/50, an origin with a capacity of 20 %, one name, and a clock that
 * the test controls. Every second each agent probes each target (and repeats a failed probe immediately), and the
 * control loop runs four rounds.
 */
public final class World {
    public static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    public static final CdnId A = new CdnId("edge-a");
    public static final CdnId B = new CdnId("edge-b");
    /** Not a target, until a test adds it. */
    public static final CdnId C = new CdnId("edge-c");

    public static final CdnId ORIGIN = new CdnId("origin");
    public static final RegionId EU = new RegionId("eu");
    public static final ProviderId DNS = new ProviderId("dns");
    public static final String OWNER = "0123456789abcdef";
    /** So many changes an hour that the budget holds nothing. */
    private static final LimitsSpec LIMITS = new LimitsSpec(1_000, 120, 40);

    private static final HostName HOST = new HostName("www.example.com");
    private static final ProbeId HOME = new ProbeId("home");

    public static final Instant START = Instant.parse("2026-11-24T10:00:00Z");

    public static final PhaseDurations QUICK = new PhaseDurations(0, 0, 0, 0, 1_000);

    public final FakeDnsProvider provider;
    public final FakeGate gate = new FakeGate();
    public final List<Event> events = new ArrayList<>();
    public final Map<CdnId, Outcome> truth = new TreeMap<>();
    public final Map<String, Outcome> seenOnlyBy = new TreeMap<>();
    /** Conditions of a single name. */
    public final Map<TargetId, Outcome> truthAt = new TreeMap<>();

    /** CDNs that answer slowly, with the time of a probe. */
    public final Map<CdnId, Duration> slow = new TreeMap<>();
    /** CDNs at which every so many probes one fails. Its repetition passes. */
    public final Map<CdnId, Integer> failsEvery = new TreeMap<>();

    public final List<String> silent = new ArrayList<>();
    public final Map<String, Report.Control> controls = new TreeMap<>();
    public final TreeMap<SteeredName, PlanStore.Memory> stored = new TreeMap<>();
    /** Answers of the resolvers, by agent. */
    public final Map<String, CdnId> resolved = new TreeMap<>();

    /** Agents whose resolvers find no records. */
    public final Set<String> findingNothing = new TreeSet<>();

    private final TreeMap<VantageId, TreeMap<TargetId, CheckTally>> tallies = new TreeMap<>();
    private final TreeMap<VantageId, ReceivedReport> reports = new TreeMap<>();
    /** Agents whose reports the controllers refuse. */
    public final TreeMap<VantageId, ObservationFeed.Refused> refused = new TreeMap<>();

    private final ObservationFeed feed = new ObservationFeed() {
        @Override
        public SortedMap<VantageId, ReceivedReport> newest() {
            return reports;
        }

        @Override
        public SortedMap<VantageId, Refused> refused() {
            return refused;
        }
    };
    public Instant now = START;
    private final OperatorInterventions interventions = new OperatorInterventions();

    private Spec spec;
    private ControlLoop loop;
    private Consumer<Instant> round;
    private Rounds rounds = (running, interventions, events) -> at -> running.runOnce(at, List.of());
    private long sequence;
    private String owner = OWNER;
    private Optional<ControlLoop> other = Optional.empty();
    private Optional<Consumer<Instant>> otherRound = Optional.empty();
    public final List<Event> otherEvents = new ArrayList<>();
    public final FakeLeadership leadership = new FakeLeadership("one", 1);
    public final FakeLeadership otherLeadership = new FakeLeadership("other", 0);
    public LoadSignals signals = LoadSignals.NONE;
    public boolean diskFull;
    public final Trouble trouble = new Trouble();
    /** Providers of the test; without any, the fake alone. */
    private final SortedMap<ProviderId, DnsProvider> brought;

    private final Resolver resolver;

    public World() {
        this(FakeDnsProvider.EXACT);
    }

    public World(Capabilities capabilities) {
        this(capabilities, new TreeMap<>(), (server, name, type, timeout) -> {
            throw new IllegalStateException("the fake has no servers");
        });
    }

    /** With authoritative servers, if the fake has any. */
    public World(Capabilities capabilities, Resolver resolver) {
        this(capabilities, new TreeMap<>(), resolver);
    }

    /** Uses these providers instead of the fake. The controllers notice when the map changes. */
    public World(SortedMap<ProviderId, DnsProvider> brought, Resolver resolver) {
        this(FakeDnsProvider.EXACT, brought, resolver);
    }

    private World(Capabilities capabilities, SortedMap<ProviderId, DnsProvider> brought, Resolver resolver) {
        this.brought = brought;
        this.resolver = resolver;
        provider = new FakeDnsProvider(DNS, capabilities);
        spec = Incident.at(brought.keySet(), spec(Automation.AUTO));
        start(newLoop());
        for (CdnId cdn : List.of(A, B, ORIGIN)) {
            truth.put(cdn, new Outcome.Pass());
        }
    }

    /** With a provider that holds one answer at a time. */
    static World withOneAnswer() {
        Capabilities exact = FakeDnsProvider.EXACT;
        return new World(new Capabilities(
                Capabilities.Weights.ONE_OF,
                exact.weightSteps(),
                exact.compareAndSet(),
                true,
                false,
                exact.types(),
                Duration.ZERO));
    }

    public static Spec spec(Automation automation) {
        return spec(automation, LIMITS);
    }

    public static Spec spec(Automation automation, LimitsSpec limits) {
        return spec(automation, limits, Duration.ofSeconds(5));
    }

    private static Spec spec(Automation automation, LimitsSpec limits, Duration ttl) {
        return Specs.of(Specs.name(WWW)
                        .ttl(ttl)
                        .target(A, 50)
                        .target(B, 50)
                        .target(ORIGIN, 0)
                        .providers(List.of(DNS))
                        .detect(new DetectSpec(
                                Duration.ofSeconds(1), Duration.ofSeconds(1), 2, 3, Duration.ofMinutes(5)))
                        .failback(Duration.ofSeconds(10), Duration.ofMinutes(2), Duration.ofSeconds(5))
                        .limits(limits)
                        .automation(automation))
                .cdn(Specs.origin(ORIGIN).maxShareBp(2_000))
                .vantage(new VantageId("ams"), EU, 64_500)
                .vantage(new VantageId("fra"), EU, 64_501)
                .vantage(new VantageId("iad"), EU, 64_502)
                .build();
    }

    /** How a controller runs a round. Tests of drills and alarms add them to the control loop. */
    public interface Rounds {
        Consumer<Instant> of(ControlLoop loop, Supplier<List<Intervention>> interventions, EventSink events);
    }

    /** Runs the rounds of both controllers this way. */
    public World running(Rounds next) {
        rounds = next;
        start(loop);
        other.ifPresent(this::startBeside);
        return this;
    }

    private void start(ControlLoop started) {
        loop = started;
        round = rounds.of(started, interventions, event -> trouble.add(events, event));
    }

    private World startBeside(ControlLoop started) {
        other = Optional.of(started);
        otherRound = Optional.of(rounds.of(started, interventions, event -> trouble.add(otherEvents, event)));
        return this;
    }

    private ControlLoop newLoop() {
        return newLoop(leadership, stored, events);
    }

    /** A second controller with its own store. It leads when {@link #otherLeadership} says so. */
    public World beside() {
        return startBeside(newLoop(otherLeadership, new TreeMap<>(), otherEvents));
    }

    /** The same with a common store: the second continues where the first stopped. */
    public World besideOnOneDisk() {
        return startBeside(newLoop(otherLeadership, stored, otherEvents));
    }

    /** Restarts the second controller after the first publication. */
    public void restartBeside() {
        beside();
        otherEvents.clear();
    }

    private ControlLoop newLoop(
            Leadership leadership, SortedMap<SteeredName, PlanStore.Memory> disk, List<Event> received) {
        SortedMap<ProviderId, DnsProvider> providers =
                brought.isEmpty() ? new TreeMap<>(Map.of(DNS, provider)) : brought;
        LoopPorts ports = new LoopPorts(
                feed,
                leadership,
                interventions,
                new InMemoryPlans(disk, () -> diskFull),
                () -> new TreeMap<>(providers),
                resolver,
                trouble,
                event -> trouble.add(received, event),
                () -> now,
                () -> signals,
                gate);
        return new ControlLoop(ports, spec, owner, Duration.ofSeconds(3));
    }

    public void configure(Automation automation) {
        configure(automation, LIMITS);
    }

    public void configure(Automation automation, LimitsSpec limits) {
        spec = spec(automation, limits);
        loop.reload(spec);
    }

    /** The same names with another TTL. */
    public void ttl(Duration ttl) {
        spec = spec(Automation.AUTO, LIMITS, ttl);
        loop.reload(spec);
    }

    /** Removes all names, or restores the previous ones. */
    public void configure(SortedMap<SteeredName, NameSpec> names) {
        reload(Specs.from(spec).names(names.values()));
    }

    /** Changes every name. The agents probe its new targets, which work. */
    World withNames(UnaryOperator<NameSpecBuilder> change) {
        SpecBuilder next = Specs.from(spec);
        spec.names().values().forEach(name -> next.name(change.apply(Specs.from(name))));
        reload(next);
        spec.cdns().keySet().forEach(cdn -> truth.putIfAbsent(cdn, new Outcome.Pass()));
        return this;
    }

    /** An operator's claim for the next hour. */
    Intervention.Claim claim() {
        return new Intervention.Claim("operator", "maintenance", now, now.plus(Duration.ofHours(1)), new TreeSet<>());
    }

    /** Adds or replaces a CDN. */
    public World with(CdnSpecBuilder cdn) {
        reload(Specs.from(spec).cdn(cdn));
        return this;
    }

    /** Adds a region with this part of the users, and an agent in a network of its own for each name. */
    World with(RegionId region, int usersBp, List<String> vantages) {
        SpecBuilder next = Specs.from(spec).region(region, usersBp);
        long network = 64_500L + spec.vantages().size();
        for (String vantage : vantages) {
            next.vantage(new VantageId(vantage), region, network++);
        }
        reload(next);
        return this;
    }

    /** With this definition of the provider. */
    public World with(ProviderSpec provider) {
        reload(Specs.from(spec).provider(provider));
        return this;
    }

    /** With these publish settings. */
    public void publish(int acceptedBy, PublishSpec.Drift drift) {
        PublishSpec publish = Records.with(PublishSpec.DEFAULT, Map.of("acceptedBy", acceptedBy, "drift", drift));
        reload(Specs.from(spec).publish(publish));
    }

    /** All names use the providers that the controllers have now. */
    public void configure(List<SafetyRuleSpec> rules) {
        reload(Specs.from(spec).safetyRules(rules));
    }

    public void configureProviders() {
        reload(Specs.from(Incident.at(brought.keySet(), spec)));
    }

    private void reload(SpecBuilder next) {
        spec = next.build();
        loop.reload(spec);
    }

    /** As an installation with this owner in its marks. */
    public World owned(String by) {
        owner = by;
        start(newLoop());
        return this;
    }

    /** A new controller process with the same store. */
    public void restart() {
        leadership.leadAgain();
        start(newLoop());
    }

    /** A controller with an empty store. */
    public void restartWithoutDisk() {
        restartFrom(new TreeMap<>());
    }

    /** A controller with a store that was restored from a backup. */
    public void restartFrom(SortedMap<SteeredName, PlanStore.Memory> backup) {
        stored.clear();
        stored.putAll(backup);
        leadership.lead(1);
        start(newLoop());
    }

    public void fail(CdnId cdn, FailureClass how) {
        truth.put(cdn, new Outcome.Fail(how));
    }

    public void degrade(CdnId cdn, FailureClass how) {
        truth.put(cdn, new Outcome.Degraded(how));
    }

    public void repair(CdnId cdn) {
        truth.put(cdn, new Outcome.Pass());
    }

    /** Four rounds a second, as in a controller. To save time, a long run has only one between its first ten seconds and its last. */
    public World run(Duration time) {
        Instant calm = now.plusSeconds(10);
        Instant end = now.plus(time);
        while (now.isBefore(end)) {
            probe();
            int rounds = now.isBefore(calm) || !now.plusSeconds(1).isBefore(end) ? 4 : 1;
            for (int i = 0; i < rounds; i++) {
                round.accept(now);
                otherRound.ifPresent(beside -> beside.accept(now));
                now = now.plusMillis(1_000 / rounds);
            }
        }
        return this;
    }

    private void probe() {
        sequence++;
        for (VantageId vantage : spec.vantages().keySet()) {
            if (silent.contains(vantage.value())) {
                continue;
            }
            List<Observation> seen = new ArrayList<>();
            TreeSet<SteeredName> names = new TreeSet<>(spec.names().keySet());
            names.add(WWW);
            for (SteeredName name : names) {
                for (CdnId cdn : truth.keySet()) {
                    seen.add(probe(vantage, new TargetId(name, cdn)));
                }
            }
            Report.Control control = controls.getOrDefault(vantage.value(), Report.Control.UNKNOWN);
            reports.put(
                    vantage,
                    new ReceivedReport(
                            new Report(vantage, 1, sequence, "digest", seen, control).with(resolver(vantage, seen)),
                            now));
        }
    }

    private Observation probe(VantageId vantage, TargetId target) {
        CheckId check = new CheckId(target, HOST, HOME, AddressFamily.V4);
        Outcome everywhere = truthAt.getOrDefault(target, truth.getOrDefault(target.cdn(), new Outcome.Pass()));
        Outcome outcome = seenOnlyBy.getOrDefault(vantage + " " + target.cdn(), everywhere);
        TreeMap<TargetId, CheckTally> mine = tallies.computeIfAbsent(vantage, id -> new TreeMap<>());
        Integer every = failsEvery.get(target.cdn());
        Outcome first = every != null && sequence % every == 0 ? new Outcome.Fail(FailureClass.STATUS) : outcome;
        PhaseDurations took = Optional.ofNullable(slow.get(target.cdn()))
                .map(time -> new PhaseDurations(0, 0, 0, 0, (int) time.toMillis() * 1_000))
                .orElse(QUICK);
        CheckTally tally = mine.getOrDefault(target, CheckTally.EMPTY)
                .next(new ProbeResult(check, ProbeResult.Turn.INTERVAL, first, took, ""));
        if (first instanceof Outcome.Fail) {
            tally = tally.next(new ProbeResult(check, ProbeResult.Turn.CONFIRMATION, outcome, took, ""));
        }
        mine.put(target, tally);
        return new Observation(check, tally, Duration.ZERO);
    }

    private ResolverView resolver(VantageId vantage, List<Observation> seen) {
        CdnId cdn = resolved.get(vantage.value());
        List<CheckId> checks = seen.stream().map(Observation::check).toList();
        if (findingNothing.contains(vantage.value())) {
            return new ResolverView(checks, new byte[] {ResolverView.NOTHING});
        }
        return cdn == null
                ? ResolverView.NONE
                : new ResolverView(checks, new byte[] {
                    (byte) ResolverView.of(new AnswerLayout(checks).cdns(0).indexOf(cdn))
                });
    }

    public Shares published() {
        List<RecordSet> applied = provider.applied();
        return applied.get(applied.size() - 1).shares();
    }

    public Generation generation() {
        List<RecordSet> applied = provider.applied();
        return applied.get(applied.size() - 1).mark().generation();
    }

    public int writes() {
        return provider.applied().size();
    }

    public Convergence convergence() {
        return loop.view().orElseThrow().convergences().get(WWW);
    }

    public NameView view() {
        return loop.view().orElseThrow().names().get(WWW);
    }

    public NameView otherView() {
        return other.flatMap(ControlLoop::view).orElseThrow().names().get(WWW);
    }

    public ControlLoop loop() {
        return loop;
    }

    public SortedMap<VantageId, ReceivedReport> reports() {
        return reports;
    }

    public List<Event.Type> eventTypes() {
        return events.stream().map(Event::type).toList();
    }

    public OperatorInterventions interventions() {
        return interventions;
    }
}
