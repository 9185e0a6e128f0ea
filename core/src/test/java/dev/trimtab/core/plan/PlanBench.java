package dev.trimtab.core.plan;

import dev.trimtab.builder.CdnSpecBuilder;
import dev.trimtab.builder.NameSpecBuilder;
import dev.trimtab.builder.SpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.AffectedUsers;
import dev.trimtab.core.health.Attribution;
import dev.trimtab.core.health.CheckHealth;
import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.FailureEstimate;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.RecoveryProof;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.observe.SignalState;
import dev.trimtab.core.safety.Decider;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.safety.SafetyContext;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** A name whose verdicts a test sets. It is planned in rounds in virtual time. */
final class PlanBench {
    static final CdnId A = new CdnId("a");
    static final CdnId B = new CdnId("b");
    static final CdnId ORIGIN = new CdnId("origin");
    static final CdnId SORRY = new CdnId("sorry");
    static final RegionId EU = new RegionId("eu");
    static final RegionId AF = new RegionId("af");

    private static final Instant T0 = Instant.parse("2026-11-25T10:00:00Z");
    private static final SteeredName NAME = SteeredName.of("www.steer.example.com");

    final NameSpecBuilder name = Specs.name(NAME);
    final TreeMap<CdnId, CdnSpec> cdns = new TreeMap<>();
    final TreeMap<CdnId, Integer> weights = new TreeMap<>();
    final TreeMap<RegionId, SortedMap<CdnId, Verdict>> verdicts = new TreeMap<>();
    final TreeMap<CdnId, Double> hits = new TreeMap<>();
    final List<SafetyRuleSpec> rules = new ArrayList<>();
    final List<Move> moves = new ArrayList<>();
    private final List<RegionId> regions;
    private final TreeMap<RegionId, Integer> users = new TreeMap<>();

    final TreeMap<CdnId, Double> asked = new TreeMap<>();
    /** Values of the CDNs' signals by name; other signals have not been read. They replace the load figures. */
    final TreeMap<String, Reading> readings = new TreeMap<>();

    /** Plans are approved as soon as they ask for it. */
    boolean approves = true;

    /** Plans are made but not published. */
    boolean unpublished;

    ShareDivision division = ShareDivision.WEIGHTS;
    double demand = 1;
    Instant now = T0;
    Optional<Plan> current = Optional.empty();
    Optional<Situation.LastChange> changed = Optional.empty();
    TargetStates targetStates = TargetStates.NONE;
    Instant decidedUntil = T0;
    String because = "";
    String reasons = "";
    Interventions interventions = Interventions.NONE;

    /** Two edges at 70 and 30, an origin that carries 15 %; everything is healthy. */
    PlanBench(Map<RegionId, Integer> users) {
        this.users.putAll(users);
        this.regions = List.copyOf(this.users.keySet());
        edge(A, 70);
        edge(B, 30);
        cdn(Specs.origin(ORIGIN).maxShareBp(1_500));
        weights.put(ORIGIN, 0);
        for (RegionId region : regions) {
            verdicts.put(region, new TreeMap<>());
            cdns.keySet().forEach(cdn -> says(region, cdn, Verdict.State.HEALTHY, 0));
        }
    }

    PlanBench() {
        this(Map.of(RegionId.DEFAULT, Shares.WHOLE));
    }

    void edge(CdnId cdn, int weight) {
        cdn(Specs.edge(cdn));
        weights.put(cdn, weight);
    }

    /** Adds or replaces a CDN; a new one needs a weight. */
    void cdn(CdnSpecBuilder cdn) {
        CdnSpec built = cdn.build();
        cdns.put(built.id(), built);
    }

    /** A page without a weight that all users can get. */
    void sorryPage(Verdict.State state) {
        cdn(Specs.cdn(SORRY, CdnKind.STATIC));
        weights.put(SORRY, 0);
        says(SORRY, state, 0);
    }

    void says(RegionId region, CdnId cdn, Verdict.State state, double fails) {
        says(region, cdn, state, fails, 1);
    }

    /** A verdict from 1000 probes with this failure ratio. */
    void says(RegionId region, CdnId cdn, Verdict.State state, double fails, double latencyFactor) {
        ProbeCounts counts = new ProbeCounts(1_000, (int) (1_000 * fails));
        says(region, cdn, state, counts, counts, latencyFactor);
    }

    /** A verdict with separate counts for the newest probes and the last half hour. */
    void says(
            RegionId region,
            CdnId cdn,
            Verdict.State state,
            ProbeCounts newest,
            ProbeCounts halfHour,
            double latencyFactor) {
        says(region, cdn, state, newest, newest, halfHour, latencyFactor);
    }

    /** A verdict that is DEGRADED only because of latency. */
    void slow(RegionId region, CdnId cdn, double latencyFactor) {
        says(region, cdn, Verdict.State.HEALTHY, 0, latencyFactor);
        verdicts.get(region).compute(cdn, (id, healthy) -> healthy.assumedSlow(latencyFactor, "slow"));
    }

    /** A DEGRADED verdict whose errors have not just begun: few of them are in the last probes. */
    void keepsFailing(RegionId region, CdnId cdn, double fails) {
        ProbeCounts counts = new ProbeCounts(1_000, (int) (1_000 * fails));
        says(region, cdn, Verdict.State.DEGRADED, new ProbeCounts(100, (int) (100 * fails)), counts, counts, 1);
    }

    private void says(
            RegionId region,
            CdnId cdn,
            Verdict.State state,
            ProbeCounts last,
            ProbeCounts newest,
            ProbeCounts halfHour,
            double latencyFactor) {
        Evidence evidence = new Evidence(
                last, newest, newest, newest, halfHour, halfHour, Evidence.BASELINE_START, latencyFactor, (int)
                        (100 * latencyFactor));
        String fails = newest + " and " + halfHour + " failed";
        verdicts.computeIfAbsent(region, it -> new TreeMap<>())
                .compute(
                        cdn,
                        (id, old) -> new Verdict(
                                new TargetId(NAME, cdn),
                                region,
                                state,
                                now,
                                Optional.empty(),
                                state == Verdict.State.UNKNOWN ? 0 : 3,
                                3,
                                List.of(),
                                state + ": " + fails,
                                Attribution.NONE,
                                evidence,
                                RecoveryProof.ASSUMED,
                                old != null && old.state().usable() == state.usable() ? old.sameUseSince() : now));
    }

    /** An outage for this part of the users who get the answer of {@code default}. The verdict has the probes of their regions only. */
    void downFor(CdnId cdn, double users) {
        says(cdn, Verdict.State.UNHEALTHY, 1);
        affects(cdn, users);
    }

    /** Adds to a verdict that the CDN is down for this part of the users who get the answer of {@code default}. */
    void affects(CdnId cdn, double down) {
        AffectedUsers users =
                new AffectedUsers(new FailureEstimate(down, down, down), down, down, 0, down > 0 && down < 1);
        verdicts.get(RegionId.DEFAULT)
                .compute(cdn, (id, old) -> copy(old, old.evidence().with(users), old.proof()));
    }

    /** An outage that an agent has just reported. Other verdicts here have no votes, like assumed ones. */
    void reportedDown(RegionId region, CdnId cdn) {
        says(region, cdn, Verdict.State.UNHEALTHY, 1);
        Verdict down = verdicts.get(region).get(cdn);
        Vote vote = new Vote(
                new VantageId("v1"),
                new Network(64_500),
                new CheckId(down.target(), nameSpec().hosts().getFirst(), new ProbeId("page"), AddressFamily.V4),
                new CheckHealth(HealthState.UNHEALTHY, now, Optional.empty(), "down", false));
        verdicts.get(region)
                .put(
                        cdn,
                        new Verdict(
                                down.target(),
                                region,
                                down.state(),
                                now,
                                down.cause(),
                                3,
                                3,
                                List.of(vote),
                                down.reason(),
                                down.attribution(),
                                down.evidence(),
                                down.proof()));
    }

    /** Proof that a CDN works since others failed; assumed for verdicts that a test sets. */
    void proof(CdnId cdn, RecoveryProof proof) {
        verdicts.values()
                .forEach(region -> region.computeIfPresent(cdn, (id, old) -> copy(old, old.evidence(), proof)));
    }

    private static Verdict copy(Verdict old, Evidence evidence, RecoveryProof proof) {
        return new Verdict(
                old.target(),
                old.region(),
                old.state(),
                old.since(),
                old.cause(),
                old.reporting(),
                old.agreeing(),
                old.votes(),
                old.reason(),
                old.attribution(),
                evidence,
                proof);
    }

    void says(CdnId cdn, Verdict.State state, double fails) {
        regions.forEach(region -> says(region, cdn, state, fails));
    }

    /** An operator drains a CDN in all regions for a day. Other interventions end. */
    void drain(CdnId cdn) {
        interventions = new Interventions(
                List.of(new Intervention.Drain("d1", cdn, new TreeSet<>(), new TreeSet<>(), claim())));
    }

    /** For an intervention that begins now, lasts for a day, and overrides these safety rules. */
    Intervention.Claim claim(String... overrides) {
        return new Intervention.Claim(
                "operator", "maintenance", now, now.plus(Duration.ofDays(1)), new TreeSet<>(List.of(overrides)));
    }

    /** The next decision. */
    Decision offered() {
        return decide().decision();
    }

    private Decider.Outcome decide() {
        Decider.Outcome offered = decide(Optional.empty());
        return approves && offered.decision().disposition() == Decision.Disposition.AWAIT_APPROVAL
                ? decide(offered.decision().wanted().map(Plan::digest))
                : offered;
    }

    private Decider.Outcome decide(Optional<String> approved) {
        Situation situation = situation();
        SafetyContext context =
                SafetyContext.of(situation.signals(), RecentFailovers.ALONE, new TreeSet<>(), Optional.of(now));
        return Decider.decide(new Decider.Input(situation, List.of(), context, approved, Optional.of(1L)));
    }

    SteeredName steered() {
        return NAME;
    }

    /** Runs one round and publishes its plan. */
    Plan round() {
        Decider.Outcome outcome = decide();
        Plan plan = outcome.decision().wanted().orElseThrow();
        boolean writes = outcome.decision().writes() && !unpublished;
        targetStates = TargetMemory.after(situation(), outcome.moves().filter(moves -> writes));
        decidedUntil = outcome.situation().decidedUntil();
        because = outcome.decision().because();
        reasons = plan.reasons().toString();
        if (writes) {
            moves.add(outcome.decision().move());
            changed =
                    Optional.of(new Situation.LastChange(now, outcome.decision().move()));
            current = Optional.of(plan);
        }
        return plan;
    }

    /** Runs a round every ten seconds for this long. */
    Plan after(Duration span) {
        Instant end = now.plus(span);
        Plan plan = current.orElseGet(this::round);
        while (now.isBefore(end)) {
            now = now.plusSeconds(10);
            plan = round();
        }
        return plan;
    }

    int share(RegionId region, CdnId cdn) {
        return current.orElseThrow().in(region).of(cdn);
    }

    int share(CdnId cdn) {
        return share(regions.get(0), cdn);
    }

    Situation situation() {
        NameSpec planned = nameSpec();
        return new Situation(
                        spec(planned),
                        planned,
                        regions.contains(RegionId.DEFAULT) ? regions : withDefault(),
                        all(),
                        interventions,
                        current,
                        changed,
                        targetStates,
                        division,
                        signals(),
                        new TreeMap<>(),
                        new StepClock(now))
                .withPresentStates();
    }

    private LoadSignals signals() {
        LoadSignals read = LoadSignals.from(
                cdns.values(), signal -> readings.getOrDefault(signal.name(), SignalState.NOT_READ.newest()));
        return read.readings().isEmpty() ? new LoadSignals(demand, hits, new TreeMap<>(), asked) : read;
    }

    private List<RegionId> withDefault() {
        List<RegionId> all = new ArrayList<>(regions);
        all.add(RegionId.DEFAULT);
        return all;
    }

    /** Region {@code default} has no users unless the test sets them. It has the verdicts of the first region. */
    private SortedMap<RegionId, SortedMap<CdnId, Verdict>> all() {
        TreeMap<RegionId, SortedMap<CdnId, Verdict>> all = new TreeMap<>(verdicts);
        all.putIfAbsent(RegionId.DEFAULT, verdicts.get(regions.get(0)));
        return all;
    }

    private NameSpec nameSpec() {
        List<TargetSpec> targets = cdns.keySet().stream()
                .map(cdn -> Specs.target(cdn, weights.get(cdn), withDefault()))
                .toList();
        return name.regions(regions).targets(targets).build();
    }

    private Spec spec(NameSpec planned) {
        SpecBuilder spec =
                Specs.empty().cdns(cdns.values()).names(List.of(planned)).safetyRules(rules);
        users.forEach(spec::region);
        return spec.build();
    }
}
