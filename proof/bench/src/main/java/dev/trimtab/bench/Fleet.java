package dev.trimtab.bench;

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
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.ProbeSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.QuorumSpec;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.sim.engine.EngineSettings;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimProvider;
import dev.trimtab.sim.world.SimStore;
import dev.trimtab.sim.world.SimWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/** A simulated controller with many names of four targets each. Every agent has its own network and probes all targets. */
final class Fleet {
    static final int TARGETS = 4;

    private static final ProviderId DNS = new ProviderId("dns");
    private static final HostName HOST = new HostName("www.example.com");
    private static final ProbeId HOME = new ProbeId("home");
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int RISE = 6;
    private static final CdnId FAILING = new CdnId("cdn-0");

    private final List<FleetAgent> agents = new ArrayList<>();
    private final SimStore store;
    private final SimController controller;
    private Instant now = Instant.parse("2026-11-25T10:00:00Z");
    private long sequence;
    private boolean reported;

    Fleet(int names, int vantages) {
        Spec spec = spec(names, vantages);
        SimWorld world = new SimWorld(List.of(DNS), id -> SimProvider.GLOBAL, now);
        store = world.store();
        controller = world.controller("ctl-1", spec, event -> {});
        List<CheckId> checks = List.copyOf(spec.names().values().stream()
                .flatMap(name -> name.targets().stream().map(target -> new TargetId(name.name(), target.cdn())))
                .map(target -> new CheckId(target, HOST, HOME, AddressFamily.V4))
                .toList());
        for (int v = 0; v < vantages; v++) {
            agents.add(new FleetAgent(vantage(v), checks));
        }
    }

    private static VantageId vantage(int number) {
        return new VantageId("v" + number);
    }

    /** An interval passes, in which all probes pass. */
    void probeAll() {
        probeAll((agent, line) -> false);
    }

    /** The same, but the first agent sees failures at all targets of a tenth of the names, another tenth in each round. */
    void failTenth(int round) {
        probeAll((agent, line) -> agent == 0 && (line / TARGETS + round) % 10 == 0);
    }

    /** The same, but the first CDN fails for all names at all agents. */
    void failCdn() {
        probeAll((agent, line) -> line % TARGETS == 0);
    }

    private void probeAll(BiPredicate<Integer, Integer> fails) {
        pass(INTERVAL);
        for (int i = 0; i < agents.size(); i++) {
            int agent = i;
            agents.get(agent).probeAll(line -> fails.test(agent, line), now);
        }
        report(agents);
    }

    /** The first agent probes one check successfully, and reports. */
    void passOne(int line) {
        agents.getFirst().probeOne(line, new Outcome.Pass());
        report(agents.subList(0, 1));
    }

    /** The first agent sees a failure. The check that failed before passes, because failures would add up otherwise. */
    void failOne(int line, int before) {
        agents.getFirst().probeOne(line, FleetAgent.FAILURE);
        passOne(before);
    }

    private void report(List<FleetAgent> some) {
        if (reported) {
            throw new IllegalStateException("the last reports were not processed, so the measurement would be wrong");
        }
        reported = true;
        sequence++;
        some.forEach(agent -> controller.feed().receive(agent.report(sequence, now), now));
    }

    /** Makes every name due by a freeze that affects all names without changing their plans. */
    void makeAllDue() {
        store.interventions().all().stream()
                .filter(freeze -> freeze.activeAt(now))
                .forEach(freeze -> store.end(freeze.id(), now));
        Intervention.Claim claim = new Intervention.Claim(
                "bench", "makes all names due", now, now.plus(Duration.ofHours(1)), new TreeSet<>());
        store.interventions()
                .put(new Intervention.Freeze(
                        "freeze-" + sequence, Optional.empty(), Intervention.Freeze.Scope.RETURNS, claim));
    }

    RoundView round() {
        reported = false;
        return controller.compete(now);
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    /** Runs rounds until every name is published. */
    void publishAll() {
        for (int probe = 0; probe < RISE; probe++) {
            agents.forEach(agent -> agent.probeAll(line -> false, now));
        }
        probeAll();
        round();
        if (round().names().values().stream()
                .anyMatch(name -> name.publication().isEmpty())) {
            throw new IllegalStateException("some names were never published");
        }
    }

    /** Whether every name has left the CDN of {@link #failCdn}. */
    boolean allLeft() {
        return controller.loop().view().orElseThrow().names().values().stream()
                .map(name -> name.publication().orElseThrow().plan())
                .allMatch(plan -> plan.in(RegionId.DEFAULT).of(FAILING) == 0);
    }

    private static Spec spec(int count, int vantages) {
        Spec.Draft spec = Spec.EMPTY.draft();
        spec.digest = "bench";
        List<TargetSpec> targets = new ArrayList<>();
        for (int t = 0; t < TARGETS; t++) {
            CdnId cdn = new CdnId("cdn-" + t);
            CdnKind kind = t == TARGETS - 1 ? CdnKind.ORIGIN : CdnKind.EDGE;
            int cap = t == TARGETS - 1 ? 1_000 : Shares.WHOLE;
            spec.cdns.put(cdn, new CdnSpec(cdn, kind, cap, new TreeMap<>(), Optional.empty()));
            TreeMap<RegionId, Integer> weights = new TreeMap<>();
            weights.put(RegionId.DEFAULT, t < 2 ? 50 : 0);
            targets.add(new TargetSpec(cdn, new Answer.Cname(new HostName(cdn + ".example.net")), weights, ""));
        }
        for (int v = 0; v < vantages; v++) {
            spec.vantages.put(
                    vantage(v),
                    new VantageSpec(vantage(v), new RegionId("r" + v % 3), new Network(64_500 + v), Optional.empty()));
        }
        RequestSpec request = new RequestSpec(
                "GET",
                RequestSpec.Scheme.HTTPS,
                "/",
                "{host}",
                List.of(RequestSpec.Protocol.HTTP1),
                new TreeMap<>(),
                0,
                RequestSpec.BODY_BYTES_DEFAULT,
                "");
        spec.probes.put(HOME, new ProbeSpec(HOME, ProbeKind.APPLICATION, request, List.of()));
        for (int n = 0; n < count; n++) {
            SteeredName name = SteeredName.of("n" + n + ".steer.example.com");
            spec.names.put(name, name(name, targets));
        }
        spec.providers.put(
                DNS, new ProviderSpec(DNS, "embedded", "steer.example.com.", Optional.empty(), new TreeMap<>()));
        return spec.build();
    }

    private static NameSpec name(SteeredName name, List<TargetSpec> targets) {
        return new NameSpec(
                name,
                List.of(HOST),
                NameSpec.RecordType.CNAME,
                Duration.ofSeconds(30),
                List.of(HOME),
                List.of(RegionId.DEFAULT),
                new QuorumSpec(2, 2),
                targets,
                targets.stream().map(TargetSpec::cdn).toList(),
                List.of(DNS),
                new DetectSpec(INTERVAL, Duration.ofSeconds(4), 2, RISE, Duration.ofMinutes(5)),
                EngineSettings.DEFAULT.failback(),
                EngineSettings.DEFAULT.limits(),
                Automation.AUTO,
                new TreeMap<>(),
                true,
                "");
    }
}
