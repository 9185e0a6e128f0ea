package dev.trimtab.sim.engine;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.status.NameView;
import dev.trimtab.sim.replay.Agents;
import dev.trimtab.sim.replay.Policy;
import dev.trimtab.sim.replay.ReplayWorld;
import dev.trimtab.sim.replay.Script;
import dev.trimtab.sim.world.SimProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** The product as a policy: agents probe like real agents, and the real control loop decides and writes. */
public final class EnginePolicy implements Policy {
    /** Steps without faults before the script begins, because an incident hits a running installation. */
    private static final int CALM_STEPS = 40;

    private static final Duration ROUND = Duration.ofSeconds(1);

    private final Script script;
    private final ReplayWorld world;
    private final List<String> scopes;
    private final Engine engine;
    private final InjectedFaults injects;
    private final BiConsumer<Instant, NameView> watcher;
    private int dropped;

    private EnginePolicy(
            Script script,
            ReplayWorld world,
            List<String> scopes,
            EngineSettings settings,
            BiConsumer<Instant, NameView> watcher) {
        this.watcher = watcher;
        this.script = script;
        this.world = world;
        this.scopes = scopes;
        Instant begin = script.t0().minus(script.step().multipliedBy(CALM_STEPS));
        this.engine = new Engine(configuration(script, world, scopes), settings, script.step(), begin);
        this.injects = new InjectedFaults(engine, script);
        calm(begin);
    }

    /** The product with these settings. */
    public static Policy.Maker under(EngineSettings settings) {
        return watched(settings, (at, name) -> {});
    }

    /** The same, and calls the watcher with the name that carries the demand after every round of the script. */
    static Policy.Maker watched(EngineSettings settings, BiConsumer<Instant, NameView> watcher) {
        return new Policy.Maker() {
            @Override
            public String word() {
                return "engine";
            }

            @Override
            public Policy policy(Script script, ReplayWorld world, List<String> scopes) {
                return new EnginePolicy(script, world, scopes, settings, watcher);
            }
        };
    }

    private static ScriptConfiguration configuration(Script script, ReplayWorld world, List<String> scopes) {
        List<ScriptConfiguration.Role> roles = script.targets().stream()
                .map(target -> new ScriptConfiguration.Role(
                        target.id(),
                        switch (target.part()) {
                            case CDN -> CdnKind.EDGE;
                            case ORIGIN -> CdnKind.ORIGIN;
                            case STATIC -> CdnKind.STATIC;
                        },
                        target.weight(),
                        target.cap(),
                        target.capRegion(),
                        target.hit(),
                        target.cold()))
                .toList();
        List<ScriptConfiguration.AgentSpec> agents = world.agents().stream()
                .map(agent -> new ScriptConfiguration.AgentSpec(agent.id(), agent.region(), agent.network()))
                .toList();
        TreeMap<String, SortedSet<ProbeKind>> kinds = new TreeMap<>();
        scopes.forEach(scope -> kinds.put(scope, kinds(scope)));
        return new ScriptConfiguration(script.regions(), roles, agents, kinds);
    }

    /** The probes of a scope: only cached objects, only requests that reach the origin, or all. */
    private static NavigableSet<ProbeKind> kinds(String scope) {
        TreeSet<ProbeKind> kinds = new TreeSet<>(List.of(ProbeKind.ORIGIN_BEHIND, ProbeKind.ORIGIN_PUBLIC));
        if (scope.equals("static hosts")) {
            kinds.add(ProbeKind.CACHED_OBJECT);
        } else if (scope.startsWith("hosts with origin")) {
            kinds.addAll(List.of(ProbeKind.FORCED_MISS, ProbeKind.APPLICATION));
        } else {
            kinds.addAll(List.of(ProbeKind.values()));
            // A vendor's status page is no evidence in any incident.
            kinds.remove(ProbeKind.VENDOR_STATUS);
        }
        return kinds;
    }

    private void calm(Instant begin) {
        ScriptStep first = world.calm();
        for (int step = 0; step < CALM_STEPS; step++) {
            Instant at = begin.plus(script.step().multipliedBy(step));
            probeAll(first, true);
            engine.signals(first.demand(), first.hit());
            engine.report(agents(first), at);
            engine.round(at);
            engine.round(at.plus(ROUND));
        }
        engine.newEvents();
        engine.world().writersSince();
    }

    @Override
    public PublishedDecision decide(ScriptStep tick) {
        Instant at = script.t0().plus(tick.at());
        engine.zone().callResult(callResult(tick.stating().word("dns_api").orElse("ok")));
        engine.signals(tick.demand(), tick.hit());
        injects.before(tick, at);
        probeAll(tick, false);
        tick.controls()
                .forEach(
                        (agent, sees) -> engine.agent(agent).control(sees ? Report.Control.SEEN : Report.Control.LOST));
        engine.report(agents(tick), at);
        injects.reports(tick, at);
        engine.round(at);
        engine.round(at.plus(ROUND));
        engine.steered(ScriptConfiguration.ALL).ifPresent(name -> watcher.accept(at, name));
        return decided();
    }

    private List<String> agents(ScriptStep tick) {
        return world.agents().stream()
                .map(Agents.Agent::id)
                .filter(id -> tick.links().getOrDefault(id, true))
                .toList();
    }

    /** How calls to a DNS provider end in a state of a script. */
    public static SimProvider.CallResult callResult(String word) {
        return switch (word) {
            case "auth_fail" -> SimProvider.CallResult.REFUSED;
            case "error", "frozen" -> SimProvider.CallResult.ERROR;
            case "accepted_not_live" -> SimProvider.CallResult.LOST_BEFORE;
            default -> SimProvider.CallResult.FINE;
        };
    }

    private void probeAll(ScriptStep tick, boolean calm) {
        for (Script.Target target : script.targets()) {
            if (target.part() == Script.Part.STATIC) {
                continue;
            }
            Map<String, List<ProbeKind>> probes = probes(target);
            Set<String> confirmed = new HashSet<>();
            boolean suspected = false;
            for (Agents.Agent agent : world.agents()) {
                for (Map.Entry<String, List<ProbeKind>> probe : probes.entrySet()) {
                    ProbeKind kind = probe.getValue().get(0);
                    Optional<ScriptStep.Seen> seen = tick.prober().probe(agent, target.id(), probe.getKey(), 0);
                    seen.ifPresent(found -> probe(agent, target, probe.getValue(), ProbeResult.Turn.INTERVAL, found));
                    boolean failed = seen.map(ScriptStep.Seen::bad).orElse(false);
                    if (failed && kind.userPath()) {
                        suspected = true;
                    }
                    if (failed && engine.failedProbes(agent.id(), target.id(), kind) < fall()) {
                        probeAgain(tick, agent, target, probe, 1, ProbeResult.Turn.CONFIRMATION);
                        confirmed.add(agent.id() + " " + probe.getKey());
                    }
                }
            }
            if (suspected && !calm) {
                probeEverywhere(tick, target, probes, confirmed);
            }
        }
    }

    /** After a failure at one agent, all other agents probe the target at once. */
    private void probeEverywhere(
            ScriptStep tick, Script.Target target, Map<String, List<ProbeKind>> probes, Set<String> confirmed) {
        for (Agents.Agent agent : world.agents()) {
            for (Map.Entry<String, List<ProbeKind>> probe : probes.entrySet()) {
                boolean probed = confirmed.contains(agent.id() + " " + probe.getKey());
                if (!probed && probe.getValue().get(0).userPath()) {
                    boolean failed = probeAgain(tick, agent, target, probe, 1, ProbeResult.Turn.SUSPICION);
                    ProbeKind kind = probe.getValue().get(0);
                    if (failed && engine.failedProbes(agent.id(), target.id(), kind) < fall()) {
                        probeAgain(tick, agent, target, probe, 2, ProbeResult.Turn.CONFIRMATION);
                    }
                }
            }
        }
    }

    private boolean probeAgain(
            ScriptStep tick,
            Agents.Agent agent,
            Script.Target target,
            Map.Entry<String, List<ProbeKind>> probe,
            int further,
            ProbeResult.Turn turn) {
        Optional<ScriptStep.Seen> seen = tick.prober().probe(agent, target.id(), probe.getKey(), further);
        seen.ifPresent(found -> probe(agent, target, probe.getValue(), turn, found));
        return seen.map(ScriptStep.Seen::bad).orElse(false);
    }

    private int fall() {
        return engine.spec().names().firstEntry().getValue().detect().fall();
    }

    private void probe(
            Agents.Agent agent,
            Script.Target target,
            List<ProbeKind> kinds,
            ProbeResult.Turn turn,
            ScriptStep.Seen seen) {
        Outcome outcome = seen.failure().map(EnginePolicy::outcome).orElseGet(Outcome.Pass::new);
        for (ProbeKind kind : kinds) {
            engine.probe(
                    agent.id(),
                    target.id(),
                    kind,
                    turn,
                    outcome,
                    seen.rtt(),
                    seen.failure().orElse(""));
        }
    }

    private static Map<String, List<ProbeKind>> probes(Script.Target target) {
        TreeMap<String, List<ProbeKind>> probes = new TreeMap<>();
        if (target.part() == Script.Part.ORIGIN) {
            probes.put("origin_direct", List.of(ProbeKind.ORIGIN_BEHIND, ProbeKind.ORIGIN_PUBLIC));
        } else {
            ReplayWorld.kinds().forEach((probe, kind) -> probes.put(probe, List.of(kind)));
        }
        return probes;
    }

    /** The result of a probe with a failure of a script. */
    public static Outcome outcome(String word) {
        return switch (word) {
            case "slow" -> new Outcome.Degraded(FailureClass.LATENCY);
            case "challenge" -> new Outcome.Fail(FailureClass.CHALLENGE);
            case "wrong_body" -> new Outcome.Fail(FailureClass.CONTENT);
            case "timeout" -> new Outcome.Fail(FailureClass.TIMEOUT);
            case "refused", "reset" -> new Outcome.Fail(FailureClass.CONNECT);
            case "tls_chain" -> new Outcome.Fail(FailureClass.TLS);
            case "nxdomain" -> new Outcome.Fail(FailureClass.NXDOMAIN);
            case "nodata" -> new Outcome.Fail(FailureClass.NODATA);
            case "servfail" -> new Outcome.Fail(FailureClass.SERVFAIL);
            case "dns_timeout" -> new Outcome.Fail(FailureClass.DNS_TIMEOUT);
            default -> new Outcome.Fail(FailureClass.STATUS);
        };
    }

    private PublishedDecision decided() {
        TreeMap<String, PublishedDecision.OfScope> all = new TreeMap<>();
        scopes.forEach(scope -> all.put(scope, ofScope(scope)));
        List<String> alarms = new ArrayList<>();
        List<String> because = new ArrayList<>();
        for (Event event : engine.newEvents()) {
            if (event.type().severity() == Event.Severity.ALARM) {
                alarms.add(event.type().word());
            }
            if (event.type().severity() != Event.Severity.INFO) {
                because.add(event.type().word() + ": " + event.sentence());
            }
        }
        int since = engine.main().feed().dropped() - dropped;
        dropped = engine.main().feed().dropped();
        return new PublishedDecision(
                all,
                alarms,
                muted(),
                since,
                engine.world().writersSince(),
                injects.refused(),
                injects.applied(),
                injects.deletedLive(),
                List.of(),
                because);
    }

    private PublishedDecision.OfScope ofScope(String scope) {
        TreeMap<String, SortedMap<String, Double>> shares = new TreeMap<>();
        Map<String, Shares> served = engine.served(scope);
        TreeMap<String, SortedMap<String, String>> verdicts = new TreeMap<>();
        for (String region : script.regions().keySet()) {
            TreeMap<String, Double> split = new TreeMap<>();
            TreeMap<String, String> words = new TreeMap<>();
            for (Script.Target target : script.targets()) {
                Shares there = served.get(region);
                split.put(target.id(), there == null ? 0 : there.of(engine.cdn(target.id())) / 100.0);
                words.put(
                        target.id(),
                        engine.verdict(scope, region, target.id())
                                .map(EnginePolicy::word)
                                .orElse("unknown"));
            }
            shares.put(region, split);
            verdicts.put(region, words);
        }
        return new PublishedDecision.OfScope(shares, verdicts);
    }

    private static String word(Verdict verdict) {
        return switch (verdict.state()) {
            case HEALTHY -> "good";
            case UNHEALTHY -> "bad";
            case DEGRADED, UNKNOWN, ORIGIN_FAULT -> verdict.state().name().toLowerCase(Locale.ROOT);
        };
    }

    /** Groups in which the reports of all agents are ignored. */
    private NavigableSet<String> muted() {
        TreeSet<String> muted = new TreeSet<>();
        for (Script.Group group : script.agents()) {
            List<Agents.Agent> members = world.agents().stream()
                    .filter(agent -> agent.group().equals(Optional.of(group.id())))
                    .toList();
            boolean all = !members.isEmpty() && members.stream().allMatch(agent -> engine.muted(agent.id()));
            if (all) {
                muted.add(group.id());
            }
        }
        return muted;
    }
}
