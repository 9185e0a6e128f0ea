package dev.trimtab.sim.replay;

import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.sim.replay.Policy.ScriptStep;
import dev.trimtab.sim.world.SimCache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Simulates the environment of a script: agents, users, caches and loads. */
public final class ReplayWorld {
    private final Script script;
    private final Set<String> blindTo;
    private final Set<String> asked = new HashSet<>();
    private final DeterministicSampling sampling = new DeterministicSampling();
    private final Agents agents;
    private final ScriptConditions cells;
    private final TreeMap<String, SimCache> caches = new TreeMap<>();
    private final Map<String, Double> ratios = new HashMap<>();
    private Duration ratiosAt = Duration.ofSeconds(-1);
    private final Map<Optional<String>, Map<String, Map<String, Map<String, Slot>>>> slots = new HashMap<>();

    /** @param blindTo kinds of probes that return nothing */
    public ReplayWorld(Script script, Set<String> blindTo) {
        this.script = script;
        this.blindTo = blindTo;
        this.agents = new Agents(script, sampling);
        this.cells = new ScriptConditions(script);
        for (Script.Target target : script.targets()) {
            caches.put(target.id(), target.weight() > 0 ? SimCache.warm(target.hit()) : SimCache.cold(target.cold()));
        }
    }

    public List<Agents.Agent> agents() {
        return agents.all();
    }

    /** The engine's probe kinds, by their names in scripts. */
    public static Map<String, ProbeKind> kinds() {
        return Vocabulary.KINDS;
    }

    /** The state before the script: all probes pass with normal latencies. */
    public ScriptStep calm() {
        TreeMap<String, Double> hit = new TreeMap<>();
        caches.forEach((target, cache) -> hit.put(target, cache.hitRatio()));
        return new ScriptStep(
                -1,
                Duration.ZERO,
                (agent, target, probe, further) -> Optional.of(new ScriptStep.Seen(
                        Optional.empty(),
                        script.target(target)
                                .map(it -> it.rtt().getOrDefault(agent.region(), 1.0))
                                .orElse(1.0))),
                probe -> Optional.empty(),
                Map.of(),
                Map.of(),
                hit,
                demand(Duration.ZERO),
                List.of());
    }

    /** The state at a step. */
    public ScriptStep tick(int number) {
        Duration at = script.step().multipliedBy(number);
        Map<String, Boolean> links = new HashMap<>();
        Map<String, Boolean> controls = new HashMap<>();
        for (Agents.Agent agent : agents.all()) {
            links.put(
                    agent.id(),
                    !word("agent_link", Optional.of(agent), at, number).equals(Optional.of("lost")));
            controls.put(
                    agent.id(),
                    !word("agent_control", Optional.of(agent), at, number).equals(Optional.of("bad")));
        }
        TreeMap<String, Double> hit = new TreeMap<>();
        caches.forEach((target, cache) -> hit.put(target, cache.hitRatio()));
        Duration before = at.minus(script.step());
        List<Script.Line> injects = script.events().stream()
                .filter(line -> line.inject().isPresent()
                        && line.from().compareTo(before) > 0
                        && line.from().compareTo(at) <= 0)
                .toList();
        return new ScriptStep(
                number,
                at,
                (agent, target, probe, further) -> probe(agent, target, probe, further, number, at),
                probe -> stated(probe, at, number),
                links,
                controls,
                hit,
                demand(at),
                injects);
    }

    private Optional<String> stated(String probe, Duration at, int number) {
        asked.add(probe);
        return blindTo.contains(probe) ? Optional.empty() : word(probe, Optional.empty(), at, number);
    }

    /** Kinds of probes that have been used. Other kinds cannot have influenced the run. */
    Set<String> asked() {
        return asked;
    }

    /** The value of a state probe; empty for its normal value. */
    private Optional<String> word(String probe, Optional<Agents.Agent> agent, Duration at, int number) {
        String region = agent.map(Agents.Agent::region).orElse("");
        Optional<Script.Line> line = Optional.empty();
        for (String target : targetsOf(probe)) {
            Optional<Script.Line> found = cells.stated(target, region, probe, agent, at);
            line = found.isPresent() ? found : line;
        }
        return line.filter(there -> there.fail()
                        .map(p -> sampling.draw(
                                        script.seed(),
                                        there.index(),
                                        "",
                                        region,
                                        probe,
                                        number,
                                        agent.map(one -> "" + one.number()).orElse(""))
                                < p)
                        .orElse(true))
                .flatMap(Script.Line::state);
    }

    private List<String> targetsOf(String probe) {
        return probe.startsWith("vendor")
                ? script.targets().stream().map(Script.Target::id).toList()
                : List.of("");
    }

    private Optional<ScriptStep.Seen> probe(
            Agents.Agent agent, String target, String probe, int further, int number, Duration at) {
        asked.add(probe);
        if (blindTo.contains(probe)) {
            return Optional.empty();
        }
        Cell cell = cell(agent, target, probe, at);
        if (cell.stated().map(line -> met(line, agent, target, probe, number)).orElse(false)) {
            return Optional.empty();
        }
        ScriptConditions.Failing failing = cell.failing();
        boolean fixed = failing.unit() == Script.Unit.POP
                || (failing.unit() == Script.Unit.AGENT && failing.groups().isEmpty());
        boolean affected = switch (failing.unit()) {
            case REQUEST -> true;
            case AGENT -> !fixed || agent.number() < Math.round(Agents.PER_REGION * failing.p());
            case POP -> agents.affected(target, agent, failing.p());
        };
        double p = !affected ? script.baselineFail() : fixed ? 1 : failing.p();
        double drawn =
                sampling.sample(affected ? cell.asWritten() : cell.atBaseline(), number, agent.number(), further);
        return drawn < p
                ? Optional.of(new ScriptStep.Seen(Optional.of(failure(failing, affected, probe, drawn / p)), 1))
                : cell.passed();
    }

    /** Whether a round is affected by the state that a line sets: always, unless the line defines a probability. */
    private boolean met(Script.Line line, Agents.Agent agent, String target, String probe, int number) {
        return line.fail()
                .map(p -> sampling.draw(
                                script.seed(), line.index(), target, agent.region(), probe, number, agent.number())
                        < p)
                .orElse(true);
    }

    /** The state of all agents of one group at one time, with the prefixes of the hashed texts. */
    private record Cell(
            Optional<Script.Line> stated,
            ScriptConditions.Failing failing,
            DeterministicSampling.Beginning asWritten,
            DeterministicSampling.Beginning atBaseline,
            Optional<ScriptStep.Seen> passed) {}

    /** The last state of a cell. Most cells do not change for hours, so equal parts are reused. */
    private static final class Slot {
        private Duration at = Duration.ofSeconds(-1);
        private Optional<Cell> newest = Optional.empty();
    }

    private Cell cell(Agents.Agent agent, String target, String probe, Duration at) {
        Slot slot = slots.computeIfAbsent(agent.group(), group -> new HashMap<>())
                .computeIfAbsent(agent.region(), region -> new HashMap<>())
                .computeIfAbsent(target, it -> new HashMap<>())
                .computeIfAbsent(probe, it -> new Slot());
        if (slot.newest.isEmpty() || !at.equals(slot.at)) {
            slot.newest = Optional.of(drawn(slot.newest, agent, target, probe, at));
            slot.at = at;
        }
        return slot.newest.get();
    }

    private Cell drawn(Optional<Cell> before, Agents.Agent agent, String target, String probe, Duration at) {
        Optional<Agents.Agent> who = Optional.of(agent);
        String region = agent.region();
        ScriptConditions.Failing failing = cells.failing(target, region, probe, who, at);
        double far = script.target(target)
                .map(it -> it.rtt().getOrDefault(region, 1.0))
                .orElse(1.0);
        return new Cell(
                cells.stated(target, region, probe, who, at),
                failing,
                before.filter(was -> was.failing().event() == failing.event())
                        .map(Cell::asWritten)
                        .orElseGet(() -> new DeterministicSampling.Beginning(
                                script.seed(), failing.event(), target, region, probe)),
                before.map(Cell::atBaseline)
                        .orElseGet(() -> new DeterministicSampling.Beginning(script.seed(), -1, target, region, probe)),
                Optional.of(new ScriptStep.Seen(Optional.empty(), far * cells.rtt(target, region, probe, who, at))));
    }

    private static String failure(ScriptConditions.Failing failing, boolean affected, String probe, double part) {
        if (!affected || failing.as().isEmpty()) {
            return probe.startsWith("dns") ? "dns_timeout" : "timeout";
        }
        double sum = 0;
        for (Script.Manner one : failing.as()) {
            sum += one.share();
            if (part < sum) {
                return one.outcome();
            }
        }
        return failing.as().get(failing.as().size() - 1).outcome();
    }

    double demand(Duration at) {
        return script.demand().at(at);
    }

    /** The highest latency factor of a target over all regions. */
    double highestRtt(String target, Duration at) {
        double highest = 0;
        for (String region : script.regions().keySet()) {
            for (String probe : List.of("http_app", "http_static", "http_miss", "rum")) {
                highest = Math.max(highest, cells.rtt(target, region, probe, Optional.empty(), at));
            }
        }
        return highest;
    }

    /** The ratio of users' requests that fail because of the script's events alone. */
    public double userFail(String target, String region, Duration at) {
        if (!at.equals(ratiosAt)) {
            ratios.clear();
            ratiosAt = at;
        }
        return ratios.computeIfAbsent(target + " " + region, cell -> {
            boolean origin = script.target(target)
                    .map(it -> it.part() == Script.Part.ORIGIN)
                    .orElse(false);
            boolean rum =
                    cells.failing(target, region, "rum", Optional.empty(), at).event() >= 0 || !origin;
            return cells.ratio(target, region, rum ? "rum" : "origin_direct", at);
        });
    }

    /** The ratio of probes of one kind that fail because of the script's events alone. */
    public double probeFail(String target, String region, String probe, Duration at) {
        return cells.ratio(target, region, probe, at);
    }

    double cap(String target, Duration at) {
        return cells.set(target, "cap", at)
                .orElseGet(() -> script.target(target).map(Script.Target::cap).orElse(1.0));
    }

    /** Updates the caches after a step with these average shares. */
    void live(SortedMap<String, Double> meanShares, Duration at) {
        for (Script.Target target : script.targets()) {
            Objects.requireNonNull(caches.get(target.id()))
                    .pass(
                            script.step(),
                            meanShares.getOrDefault(target.id(), 0.0) / 100,
                            cells.set(target.id(), "hit", at).orElse(target.hit()),
                            cells.set(target.id(), "cold", at).orElse(target.cold()));
        }
    }

    double hit(String target) {
        SimCache cache = caches.get(target);
        return cache == null ? 0 : cache.hitRatio();
    }

    List<String> targets() {
        List<String> ids = new ArrayList<>();
        script.targets().forEach(target -> ids.add(target.id()));
        return ids;
    }
}
