package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.DNS;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.OWNER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.trimtab.contract.BypassGateContract.Manner;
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
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.LoopPorts;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.fake.FakeGate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/** Two controllers with separate zones and the same input. */
public final class Course {
    public static final int NAMES = 5;
    private static final List<CdnId> CDNS = List.of(A, B, ORIGIN);
    private static final List<VantageId> VANTAGES =
            List.of(new VantageId("ams"), new VantageId("fra"), new VantageId("iad"));
    public static final Instant MIDNIGHT = Instant.parse("2026-11-25T00:00:00Z");

    public static final Capabilities REGIONAL = new Capabilities(
            FakeDnsProvider.EXACT.weights(),
            FakeDnsProvider.EXACT.weightSteps(),
            FakeDnsProvider.EXACT.compareAndSet(),
            true,
            true,
            FakeDnsProvider.EXACT.types(),
            Duration.ZERO);

    private final SplittableRandom random;
    final TreeMap<TargetId, Double> failing =
            new TreeMap<>(Comparator.comparing(TargetId::name).thenComparing(TargetId::cdn));
    private final TreeMap<VantageId, List<Observation>> lines = new TreeMap<>();
    private final TreeMap<VantageId, Long> epochs = new TreeMap<>();
    private final TreeMap<VantageId, ReceivedReport> reports = new TreeMap<>();
    private final TreeSet<VantageId> silent = new TreeSet<>();
    private final TreeSet<VantageId> lost = new TreeSet<>();
    private final List<Intervention> interventions = new ArrayList<>();
    public final Controller lazy;
    final Controller thorough;
    /** As {@code lazy}, with all plans calculated in parallel. */
    final Controller shared;

    public double everyday = 0.01;
    private LoadSignals signals = LoadSignals.NONE;
    public Instant now = MIDNIGHT.minusSeconds(90);
    private long fence = 1;
    private boolean leads = true;
    private Manner gateBehaves = Manner.WELL;
    private long sequence;

    public Course(SplittableRandom random) {
        this.random = random;
        VANTAGES.forEach(this::restart);
        lazy = new Controller(this, Integer.MAX_VALUE);
        thorough = new Controller(this, Integer.MAX_VALUE);
        shared = new Controller(this, 1);
    }

    private void restart(VantageId vantage) {
        epochs.merge(vantage, 1L, Long::sum);
        List<Observation> fresh = new ArrayList<>();
        for (int i = 0; i < NAMES; i++) {
            for (CdnId cdn : CDNS) {
                CheckId check = new CheckId(
                        new TargetId(name(i), cdn),
                        new HostName("www.example.com"),
                        new ProbeId("home"),
                        AddressFamily.V4);
                fresh.add(new Observation(check, CheckTally.EMPTY, Duration.ZERO));
            }
        }
        lines.put(vantage, fresh);
    }

    public void pass(Duration time) {
        now = now.plus(time);
    }

    /** Time passes, an event may happen, and some agents report. */
    void step() {
        pass(Duration.ofMillis(
                switch (random.nextInt(40)) {
                    case 0 -> 65_000;
                    case 1, 2 -> 7_000;
                    case 3 -> -300;
                    default -> 250 + random.nextInt(1_000);
                }));
        happen();
        for (VantageId vantage : VANTAGES) {
            if (!silent.contains(vantage) && random.nextInt(4) > 0) {
                report(vantage, random.nextInt(3) == 0 ? NAMES * CDNS.size() : random.nextInt(4));
            }
        }
    }

    /** An edge begins to fail for one name, all recover, an operator intervenes, or nothing happens. */
    void outageOrIntervention() {
        switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> failing.put(target(), random.nextInt(4) == 0 ? 0.3 : 1.0);
            case 4, 5 -> failing.clear();
            case 6 -> drain(target());
            case 7, 8 -> interventions.add(intervention());
            case 9 -> interventions.clear();
            default -> {}
        }
    }

    public void reportAll() {
        VANTAGES.forEach(vantage -> report(vantage, NAMES * CDNS.size()));
    }

    /** This many results are new. The others are repeated, as the same or as equal objects. */
    private void report(VantageId vantage, int probed) {
        List<Observation> mine = lines.get(vantage);
        int first = random.nextInt(mine.size());
        for (int i = 0; i < probed; i++) {
            mine.set((first + i) % mine.size(), afterProbe(mine.get((first + i) % mine.size())));
        }
        int repeated = random.nextInt(mine.size());
        Observation old = mine.get(repeated);
        mine.set(repeated, new Observation(old.check(), old.tally(), old.age().plusMillis(100)));
        sequence++;
        Report.Control control = lost.contains(vantage) ? Report.Control.LOST : Report.Control.SEEN;
        reports.put(
                vantage,
                new ReceivedReport(new Report(vantage, epochs.get(vantage), sequence, "digest", mine, control), now));
    }

    private Observation afterProbe(Observation line) {
        boolean bad = random.nextDouble() < failing.getOrDefault(line.check().target(), everyday);
        Outcome outcome = bad ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass();
        PhaseDurations phases = new PhaseDurations(100, 1_000, 2_000, 30_000, 40_000 + random.nextInt(20_000));
        CheckTally tally =
                line.tally().next(new ProbeResult(line.check(), ProbeResult.Turn.INTERVAL, outcome, phases, ""));
        return new Observation(line.check(), tally, Duration.ZERO);
    }

    private void happen() {
        switch (random.nextInt(36)) {
            case 0, 1, 2 -> failing.put(target(), List.of(0.02, 0.2, 1.0).get(random.nextInt(3)));
            case 3, 4, 5, 6 -> failing.clear();
            case 7 -> silent.add(vantage());
            case 8, 9 -> silent.clear();
            case 10 -> lost.add(vantage());
            case 11, 12 -> lost.clear();
            case 13 -> restart(vantage());
            case 14, 15 -> interventions.add(intervention());
            case 16 -> configure();
            case 17 -> signals = new LoadSignals(0.5 + random.nextDouble(), new TreeMap<>());
            case 18 -> fence++;
            case 19 -> leads = false;
            case 20, 21 -> leads = true;
            case 22 -> anotherLeads();
            case 23 -> approve();
            case 24 -> gateBehaves = List.of(Manner.values()).get(random.nextInt(Manner.values().length));
            default -> {}
        }
    }

    private TargetId target() {
        return new TargetId(name(random.nextInt(NAMES)), CDNS.get(random.nextInt(CDNS.size())));
    }

    private VantageId vantage() {
        return VANTAGES.get(random.nextInt(VANTAGES.size()));
    }

    /** An operator drains one CDN of one name. */
    void drain(TargetId target) {
        Intervention.Claim claim =
                new Intervention.Claim("operator", "to see", now, now.plus(Duration.ofHours(1)), new TreeSet<>());
        interventions.add(new Intervention.Drain(
                "drain-" + interventions.size(),
                target.cdn(),
                new TreeSet<>(List.of(target.name())),
                new TreeSet<>(),
                claim));
    }

    /** Starts immediately or at a given time, and ends at a given time. */
    private Intervention intervention() {
        Instant begins = now.plusSeconds(random.nextBoolean() ? 0 : random.nextInt(20));
        Intervention.Claim claim = new Intervention.Claim(
                "op", "trial", begins, begins.plusSeconds(1 + random.nextInt(30)), new TreeSet<>());
        TargetId target = target();
        String id = "i" + interventions.size();
        Optional<RegionId> where = random.nextBoolean() ? Optional.of(new RegionId("eu")) : Optional.empty();
        TreeSet<RegionId> regions = new TreeSet<>();
        where.ifPresent(regions::add);
        return switch (random.nextInt(3)) {
            case 0 -> new Intervention.Drain(id, target.cdn(), new TreeSet<>(List.of(target.name())), regions, claim);
            case 1 ->
                new Intervention.Freeze(
                        id,
                        Optional.of(target.name()),
                        List.of(Intervention.Freeze.Scope.EVERYTHING, Intervention.Freeze.Scope.RETURNS)
                                .get(random.nextInt(2)),
                        claim);
            default ->
                new Intervention.Pin(
                        id, target.name(), where, new Shares(new TreeMap<>(Map.of(A, 7_000, B, 3_000))), claim);
        };
    }

    /** While neither controller is the leader, a third one is. Its stored state reaches both. */
    private void anotherLeads() {
        SteeredName name = name(random.nextInt(NAMES));
        Optional<Publication> last = lazy.loop
                .view()
                .map(RoundView::names)
                .map(names -> names.get(name))
                .flatMap(NameView::publication);
        if (leads || last.isEmpty()) {
            return;
        }
        fence++;
        TreeMap<RegionId, Shares> shares = new TreeMap<>(last.get().plan().shares());
        shares.replaceAll((region, old) -> new Shares(new TreeMap<>(Map.of(A, 4_000, B, 6_000))));
        Publication newer =
                new Publication(new Plan(name, shares, new TreeMap<>()), new Generation(fence, 1), Move.REBALANCE, now);
        fence++;
        PlanStore.Memory memory = new PlanStore.Memory(Optional.of(newer), TargetStates.NONE, List.of(now));
        lazy.plans.put(name, memory);
        thorough.plans.put(name, memory);
        shared.plans.put(name, memory);
    }

    /** The digest of a waiting plan, or one that no plan has. */
    private void approve() {
        lazy.loop
                .view()
                .ifPresent(round -> round.names().forEach((name, seen) -> {
                    if (random.nextBoolean()) {
                        String digest =
                                seen.decision().wanted().map(Plan::digest).orElse("nothing");
                        lazy.loop.approve(name, digest);
                        thorough.loop.approve(name, digest);
                        shared.loop.approve(name, digest);
                    }
                }));
    }

    /** Other limits, and sometimes a CDN with an end date at midnight. */
    private void configure() {
        reload(CourseSpecs.any(random));
    }

    void reload(Spec next) {
        lazy.loop.reload(next);
        thorough.loop.reload(next);
        shared.loop.reload(next);
    }

    static SteeredName name(int number) {
        return SteeredName.of("n" + number + ".steer.example.com");
    }

    public static final class Controller {
        public final ControlLoop loop;
        final InMemoryPlans plans = new InMemoryPlans(new TreeMap<>(), () -> false);
        public final List<Event> events = new ArrayList<>();
        private final FakeGate gate = new FakeGate();
        private boolean failing;

        Controller(Course course, int parallelFrom) {
            TreeMap<ProviderId, DnsProvider> providers = new TreeMap<>();
            providers.put(DNS, new FakeDnsProvider(DNS, REGIONAL));
            Trouble trouble = new Trouble();
            LoopPorts ports = new LoopPorts(
                    () -> course.reports,
                    new Held(course, this),
                    () -> List.copyOf(course.interventions),
                    plans,
                    () -> providers,
                    (server, name, type, timeout) -> {
                        throw new IllegalStateException("the fake has no servers");
                    },
                    trouble,
                    event -> trouble.add(events, event),
                    () -> course.now,
                    () -> course.signals,
                    (origin, bypass, ask, token, timeout) -> {
                        gate.behaves(course.gateBehaves);
                        return gate.ask(origin, bypass, ask, token, timeout);
                    });
            loop = new ControlLoop(
                    ports, CourseSpecs.spec(1_000, false), OWNER, Duration.ofSeconds(3), parallelFrom, 1_024);
        }

        /** After a round that failed, the loop processes every name from the beginning. This one fails at its first read. */
        RoundView processAll(Instant now) {
            failing = true;
            assertThatIllegalStateException().isThrownBy(() -> loop.runOnce(now, List.of()));
            failing = false;
            RoundView round = loop.runOnce(now, List.of());
            assertThat(round.processed()).hasSize(round.spec().names().size());
            return round;
        }
    }

    private record Held(Course course, Controller of) implements Leadership {
        @Override
        public Optional<Lease> lease() {
            if (of.failing) {
                throw new IllegalStateException("this round fails");
            }
            return course.leads ? Optional.of(new Lease(course.fence, Duration.ofSeconds(15))) : Optional.empty();
        }

        @Override
        public Optional<Lease> raiseAbove(long other) {
            course.fence = Math.max(course.fence, other + 1);
            return lease();
        }

        @Override
        public Sight seen() {
            return Sight.NONE;
        }

        @Override
        public void close() {}
    }
}
