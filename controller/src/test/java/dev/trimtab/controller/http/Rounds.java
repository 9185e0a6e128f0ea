package dev.trimtab.controller.http;

import dev.trimtab.builder.NameSpecBuilder;
import dev.trimtab.builder.SpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.AgentMute;
import dev.trimtab.core.health.CheckHealth;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.plan.StateWithRelapses;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.safety.SafetyContext;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.spec.Measure;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.sync.TestWriteHistory;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.link.message.Check;
import dev.trimtab.operations.status.ActiveProblems;
import dev.trimtab.operations.status.Impacts;
import dev.trimtab.store.StoreState;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Round views for tests: one name, two CDNs of which one has failed, three agents and one provider. */
public final class Rounds {
    public static final Instant NOW = Instant.parse("2026-11-24T10:00:00Z");
    public static final StoreState STORE = new StoreState("file", true, NOW, "");
    public static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    public static final CdnId EAST = new CdnId("east");
    public static final CdnId WEST = new CdnId("west");
    private static final ProviderId EMBEDDED = new ProviderId("embedded");

    private Rounds() {}

    /** West has failed and all users are at east. */
    public static RoundView westIsOut() {
        return round(3, Verdict.State.UNHEALTHY, Optional.of(new Leadership.Lease(7, Duration.ofSeconds(15))));
    }

    public static RoundView allHealthy() {
        return round(3, Verdict.State.HEALTHY, Optional.of(new Leadership.Lease(7, Duration.ofSeconds(15))));
    }

    public static RoundView follower() {
        return round(3, Verdict.State.UNHEALTHY, Optional.empty());
    }

    /** The agents are not allowed to probe the edges' addresses. */
    public static RoundView unprobed() {
        return round(3, Verdict.State.UNKNOWN, Optional.of(new Leadership.Lease(7, Duration.ofSeconds(15))));
    }

    /** One network is configured, but two must report. */
    public static RoundView quorumImpossible() {
        return round(1, Verdict.State.UNKNOWN, Optional.of(new Leadership.Lease(7, Duration.ofSeconds(15))));
    }

    /** West has failed with half of the users on it, and a freeze keeps them there. */
    public static RoundView frozen() {
        Intervention freeze = new Intervention.Freeze(
                "f1",
                Optional.empty(),
                Intervention.Freeze.Scope.EVERYTHING,
                new Intervention.Claim(
                        "anna", "release", NOW.minusSeconds(600), NOW.plusSeconds(600), new TreeSet<>()));
        return published(westIsOut(), shares(5_000, 5_000), shares(10_000, 0), List.of(freeze));
    }

    /** Both are healthy, and the users of west are still returning. */
    public static RoundView returning() {
        return published(allHealthy(), shares(9_500, 500), shares(9_500, 500), List.of());
    }

    /** West is no longer a target of the name, but still has half of its users. */
    static RoundView westRemoved() {
        RoundView round = allHealthy();
        NameView seen = round.names().get(WWW);
        NameSpec onlyEast = Specs.from(seen.spec())
                .targets(List.of(seen.spec().target(EAST).orElseThrow()))
                .build();
        Spec spec = Specs.from(round.spec()).names(List.of(onlyEast)).build();
        return configured(withName(round, onlyEast, seen.decision()), spec, round.signals());
    }

    /** Both CDNs have signals for requests and errors, with values by names such as {@code east-requests}. */
    public static RoundView withSignals(RoundView round, Map<String, Double> values, Reading otherwise) {
        Spec spec = Specs.from(round.spec())
                .cdn(Specs.edge(EAST).signals(Measure.REQUESTS, Measure.ERROR_RATIO))
                .cdn(Specs.edge(WEST).signals(Measure.REQUESTS, Measure.ERROR_RATIO))
                .build();
        LoadSignals signals = LoadSignals.from(
                spec.cdns().values(),
                signal -> Optional.ofNullable(values.get(signal.name()))
                        .<Reading>map(Reading.Known::new)
                        .orElse(otherwise));
        return configured(round, spec, signals);
    }

    private static RoundView configured(RoundView round, Spec spec, LoadSignals signals) {
        return new RoundView(
                round.at(),
                spec,
                round.lease(),
                round.vantages(),
                round.names(),
                round.testWrites(),
                round.orphans(),
                signals,
                round.leader(),
                round.convergences());
    }

    private static RoundView published(
            RoundView round, Shares published, Shares wanted, List<Intervention> interventions) {
        NameView old = round.names().get(WWW);
        Plan current =
                decision(Move.FIRST, published, Optional.empty(), "").wanted().orElseThrow();
        Decision next = decision(Move.ESCAPE, wanted, Optional.empty(), "west returns, step 5 % of 50 %");
        Decision decision = new Decision(
                Optional.of(current),
                next.wanted(),
                next.move(),
                next.heldBy(),
                published.equals(wanted) ? Decision.Disposition.KEEP : Decision.Disposition.STAND_BY,
                next.because(),
                NOW,
                old.verdicts(),
                List.of());
        NameView name = new NameView(
                old.spec(),
                old.verdicts(),
                interventions,
                TargetStates.NONE,
                decision,
                Optional.of(decision),
                Optional.of(new Publication(current, new Generation(7, 2), Move.FIRST, NOW.minusSeconds(3_600))),
                new TreeMap<>(),
                old.division(),
                List.of(),
                old.context());
        return new RoundView(
                round.at(),
                round.spec(),
                round.lease(),
                round.vantages(),
                new TreeMap<>(Map.of(WWW, name)),
                round.testWrites(),
                round.orphans(),
                round.signals(),
                round.leader(),
                new TreeMap<>());
    }

    private static RoundView round(int vantages, Verdict.State west, Optional<Leadership.Lease> lease) {
        SpecBuilder configured =
                Specs.of(name()).digest("d1ge57").cdn(Specs.edge(EAST).knownGaps("no A/B cookie routing"));
        TreeMap<VantageId, RoundView.AgentView> views = new TreeMap<>();
        List<String> ids = List.of("ams", "fra", "iad").subList(0, vantages);
        for (int i = 0; i < ids.size(); i++) {
            VantageId id = new VantageId(ids.get(i));
            Network network = new Network(64500 + i);
            configured.vantage(id, new RegionId("eu"), network.asn());
            views.put(
                    id, new RoundView.AgentView(id, network, Optional.of(Duration.ofMillis(400)), 2, Optional.empty()));
        }
        Spec spec = configured.build();
        NameView view = nameView(
                spec.names().get(WWW), west, List.copyOf(spec.vantages().values()));
        return new RoundView(
                NOW,
                spec,
                lease,
                views,
                new TreeMap<>(Map.of(WWW, view)),
                new TreeMap<>(Map.of(EMBEDDED, workingWrites())),
                List.of(),
                LoadSignals.NONE,
                new Leadership.Sight(Optional.of("ctl-1"), 7, "ctl-1 leads with fence 7"),
                new TreeMap<>());
    }

    /** A provider whose test writes succeed. */
    private static TestWriteHistory workingWrites() {
        return TestWriteHistory.UNTRIED.next(new TestWriteHistory.Attempt(NOW.minusSeconds(60), true, "accepted"));
    }

    /** The same round with a provider whose test writes fail. */
    public static RoundView withFailingWrites(RoundView round) {
        TestWriteHistory lost = workingWrites();
        for (int i = 0; i < TestWriteHistory.FAILURES; i++) {
            lost = lost.next(new TestWriteHistory.Attempt(NOW.minusSeconds(50 - i), false, "embedded does not answer"));
        }
        return new RoundView(
                round.at(),
                round.spec(),
                round.lease(),
                round.vantages(),
                round.names(),
                new TreeMap<>(Map.of(EMBEDDED, lost)),
                round.orphans(),
                round.signals(),
                round.leader(),
                new TreeMap<>());
    }

    /** The same round with a plan that moves everything to east and waits for approval. */
    public static RoundView waiting(RoundView round) {
        NameView seen = round.names().get(WWW);
        Decision allowed = decision(Move.RETURN, shares(10_000, 0), Optional.empty(), "west is slow");
        Decision waits = new Decision(
                allowed.wanted(),
                allowed.move(),
                allowed.heldBy(),
                Decision.Disposition.AWAIT_APPROVAL,
                allowed.because(),
                allowed.at());
        return withName(round, seen.spec(), waits);
    }

    private static RoundView withName(RoundView round, NameSpec spec, Decision decision) {
        NameView seen = round.names().get(WWW);
        NameView name = new NameView(
                spec,
                seen.verdicts(),
                seen.interventions(),
                seen.targetStates(),
                decision,
                seen.lastMove(),
                seen.publication(),
                seen.syncStatuses(),
                seen.division(),
                seen.changes(),
                seen.context());
        return round.with(new TreeMap<>(Map.of(WWW, name)));
    }

    /** The same round with an agent whose reports are ignored. */
    public static RoundView withIgnoredVantage(RoundView round, String vantage, AgentMute mute) {
        TreeMap<VantageId, RoundView.AgentView> vantages = new TreeMap<>(round.vantages());
        vantages.computeIfPresent(
                new VantageId(vantage),
                (id, seen) -> new RoundView.AgentView(
                        id, seen.network(), seen.reportAge(), seen.observations(), Optional.of(mute)));
        return new RoundView(
                round.at(),
                round.spec(),
                round.lease(),
                vantages,
                round.names(),
                round.testWrites(),
                round.orphans(),
                round.signals(),
                round.leader(),
                new TreeMap<>());
    }

    private static NameView nameView(NameSpec spec, Verdict.State west, List<VantageSpec> vantages) {
        boolean out = west == Verdict.State.UNHEALTHY;
        Shares split = out ? shares(10_000, 0) : shares(5_000, 5_000);
        Decision decision = decision(Move.ESCAPE, split, Optional.empty(), out ? "west is unhealthy" : "as configured");
        Publication publication = new Publication(
                decision.wanted().orElseThrow(), new Generation(7, 3), Move.ESCAPE, NOW.minusSeconds(9));
        SyncStatus syncStatus = SyncStatus.unknown(EMBEDDED)
                .holds(publication.recordSet(spec, "0123456789abcdef"), NOW.minusSeconds(8))
                .seen(new Verification.Converged(1, 0), NOW.minusSeconds(7));
        SortedMap<CdnId, Verdict> verdicts = new TreeMap<>(Map.of(
                EAST, verdict(EAST, west == Verdict.State.UNKNOWN ? west : Verdict.State.HEALTHY, vantages),
                WEST, verdict(WEST, west, vantages)));
        TargetStates places = out
                ? new TargetStates(new TreeMap<>(Map.of(
                        new TargetStates.Key(RegionId.DEFAULT, WEST),
                        StateWithRelapses.IN.with(new TargetState.Out(
                                NOW.minusSeconds(10), Duration.ofMinutes(20), Optional.of(NOW.minusSeconds(5)))))))
                : TargetStates.NONE;
        return new NameView(
                spec,
                new TreeMap<>(Map.of(RegionId.DEFAULT, verdicts)),
                List.of(),
                places,
                decision,
                Optional.of(decision),
                Optional.of(publication),
                new TreeMap<>(Map.of(EMBEDDED, syncStatus)),
                ShareDivision.WEIGHTS,
                List.of(NOW.minusSeconds(9)),
                SafetyContext.NONE);
    }

    /** A check of the page through a CDN, as an assignment holds it. */
    public static Check check(SteeredName name, String cdn, Map<String, String> headers) {
        return new Check(
                new CheckId(
                        new TargetId(name, new CdnId(cdn)),
                        new HostName("www.example.com"),
                        new ProbeId("page"),
                        AddressFamily.V4),
                new Answer.Cname(new HostName(cdn + ".cdn.example")),
                "192.0.2.1:443",
                new RequestSpec(
                        "GET",
                        RequestSpec.Scheme.HTTPS,
                        "/",
                        "www.example.com",
                        List.of(RequestSpec.Protocol.HTTP1),
                        new TreeMap<>(headers),
                        0,
                        1024,
                        ""),
                List.of(),
                new DetectSpec(Duration.ofSeconds(1), Duration.ofSeconds(1), 2, 6, Duration.ofMinutes(5)));
    }

    private static Verdict verdict(CdnId cdn, Verdict.State state, List<VantageSpec> vantages) {
        boolean bad = state == Verdict.State.UNHEALTHY;
        // A single agent that sees no failure is no quorum.
        boolean unprobed = state == Verdict.State.UNKNOWN && vantages.size() > 1;
        Optional<FailureClass> cause = bad ? Optional.of(FailureClass.STATUS) : Optional.empty();
        List<Vote> votes = new ArrayList<>();
        for (VantageSpec vantage : vantages) {
            votes.add(new Vote(
                    vantage.id(),
                    vantage.network(),
                    new CheckId(
                            new TargetId(WWW, cdn),
                            new HostName("www.example.com"),
                            new ProbeId("page"),
                            AddressFamily.V4),
                    new CheckHealth(
                            bad ? HealthState.UNHEALTHY : unprobed ? HealthState.UNKNOWN : HealthState.HEALTHY,
                            NOW.minusSeconds(10),
                            cause,
                            unprobed
                                    ? "blind: 10.1.2.3 is not a public address; allow its network"
                                    : bad ? "2 failed probes in a row, fall 2 (status): 500" : "clean",
                            false)));
        }
        String reason = bad
                ? "3 of 3 networks report unhealthy, 2 needed for a quorum"
                : votes.size() + " networks report usable";
        return new Verdict(
                new TargetId(WWW, cdn),
                RegionId.DEFAULT,
                state,
                NOW.minusSeconds(10),
                cause,
                votes.size(),
                votes.size(),
                votes,
                reason);
    }

    private static NameSpecBuilder name() {
        return Specs.name(WWW)
                // All resolvers have the present answer.
                .ttl(Duration.ofSeconds(5))
                .probes(List.of(new ProbeId("page")))
                .targets(List.of(target(EAST), target(WEST)))
                .providers(List.of(EMBEDDED))
                .detect(new DetectSpec(Duration.ofSeconds(1), Duration.ofSeconds(1), 2, 6, Duration.ofMinutes(1)))
                .limits(new LimitsSpec(3_000, 18, 6));
    }

    private static TargetSpec target(CdnId cdn) {
        return new TargetSpec(
                cdn,
                new Answer.Cname(new HostName(cdn + ".cdn.example")),
                new TreeMap<>(Map.of(RegionId.DEFAULT, 50)),
                "");
    }

    public static Shares shares(int eastBp, int westBp) {
        return new Shares(new TreeMap<>(Map.of(EAST, eastBp, WEST, westBp)));
    }

    public static Decision decision(Move move, Shares shares, Optional<RuleResult> heldBy, String because) {
        Plan plan = new Plan(
                WWW,
                new TreeMap<>(Map.of(RegionId.DEFAULT, shares)),
                new TreeMap<>(Map.of(RegionId.DEFAULT, List.of(because))));
        Decision.Disposition disposition = heldBy.isPresent() ? Decision.Disposition.HOLD : Decision.Disposition.WRITE;
        return new Decision(Optional.of(plan), move, heldBy, disposition, because, NOW);
    }

    /**
     * The effect of a drain: everything moves to the other CDN. A safety rule protects east unless it is overridden.
     */
    public static SortedMap<SteeredName, Decision> decide(List<Intervention> interventions) {
        boolean east = interventions.stream()
                .anyMatch(one -> one instanceof Intervention.Drain drain
                        && drain.cdn().equals(EAST)
                        && !drain.claim().overridesRules().contains("one-edge-live"));
        Optional<RuleResult> heldBy = east
                ? Optional.of(RuleResult.hold(
                        "one-edge-live", "0 live edges would be left, 1 needed", "a healthy verdict of west"))
                : Optional.empty();
        return new TreeMap<>(
                Map.of(WWW, decision(Move.OPERATOR, east ? shares(0, 10_000) : shares(10_000, 0), heldBy, "a drain")));
    }

    static StatusSummary summary(RoundView view) {
        return StatusSummary.of(view, new Impacts(view), List.of(), STORE, List.of(), NOW);
    }

    /** An overview as the API sends it, names and all. */
    static JsonObject overview(RoundView view) {
        JsonArray names = new JsonArray();
        view.names()
                .values()
                .forEach(name -> names.add(ApiJson.of(NameAnswers.Brief.of(name, ActiveProblems.errorsBp(view, NOW)))));
        var vantages = OverviewAnswer.Vantage.allOf(view, new TreeMap<>(), ApiPorts.AgentInfo.UNKNOWN);
        return ApiJson.of(
                        OverviewAnswer.of(view, new Impacts(view), summary(view), STORE, Map.of(), vantages, true, NOW))
                .put("names", names);
    }
}
