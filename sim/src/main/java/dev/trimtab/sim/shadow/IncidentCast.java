package dev.trimtab.sim.shadow;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.ProbeSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.sim.replay.Agents;
import dev.trimtab.sim.replay.ReplayWorld;
import dev.trimtab.sim.replay.Script;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which target, region, vantage and probe of a live configuration plays which part of an incident.
 *
 * <p>The name's other edges and its origin play the other CDNs and the origin, in the order of its targets. Its first
 * provider plays the DNS provider. Variants, faults inside the controller, and changes of demand, caches and capacities
 * are left out. Signals keep their present values.
 *
 * <p>A group of agents is played by about the same part of the networks, a probe by the probes of its kind, and an
 * operator's drain by a drain in the copy. If the drill names regions, only the vantages there meet the faults.
 */
final class IncidentCast {
    static final String DNS_API = "dns_api";

    /** What every installation has, by its name in scripts. */
    private static final List<String> ALWAYS = List.of(DNS_API, "agent_link", "agent_control");

    private final Script script;
    private final NameSpec name;
    private final Map<CdnId, String> roles = new LinkedHashMap<>();
    private final Map<RegionId, String> regions = new LinkedHashMap<>();
    private final Map<VantageSpec, Agents.Agent> agents = new HashMap<>();
    private final Map<CheckId, String> probes = new HashMap<>();

    IncidentCast(Script script, List<Agents.Agent> all, Spec spec, NameSpec name, Drill drill, ShadowAgents live) {
        this.script = script;
        this.name = name;
        List<CdnId> others = Stream.concat(
                        name.targets().stream().map(TargetSpec::cdn),
                        live.checks().stream().map(check -> check.target().cdn()))
                .distinct()
                .filter(cdn -> spec.cdns().containsKey(cdn) && !cdn.equals(drill.cdn()))
                .toList();
        for (Script.Target role : script.targets()) {
            CdnKind kind = switch (role.part()) {
                case CDN -> CdnKind.EDGE;
                case ORIGIN -> CdnKind.ORIGIN;
                case STATIC -> CdnKind.STATIC;
            };
            // In every script of the library, the first CDN is the one that fails.
            Stream<CdnId> candidates = kind == CdnKind.EDGE && !roles.containsKey(drill.cdn())
                    ? Stream.of(drill.cdn())
                    : others.stream().filter(cdn -> spec.cdn(cdn).kind() == kind && !roles.containsKey(cdn));
            candidates.findFirst().ifPresent(cdn -> roles.put(cdn, role.id()));
        }
        castVantages(
                live.specs().stream().filter(one -> drill.covers(one.region())).toList(), all);
        for (CheckId check : live.checks()) {
            ProbeSpec probe = spec.probes().get(check.probe());
            Optional.ofNullable(roles.get(check.target().cdn()))
                    .flatMap(script::target)
                    .flatMap(role -> probe == null ? Optional.empty() : word(role, probe.kind()))
                    .ifPresent(word -> probes.put(check, word));
        }
    }

    /** A region plays the one of its name, or else the largest that is free. Networks are spread over its agents. */
    private void castVantages(List<VantageSpec> vantages, List<Agents.Agent> all) {
        List<String> named = vantages.stream().map(one -> one.region().value()).toList();
        List<String> free = script.regions().keySet().stream()
                .sorted(Comparator.comparing((String region) -> named.contains(region))
                        .thenComparingDouble(region -> -script.regions().getOrDefault(region, 0.0)))
                .toList();
        List<?> networks =
                vantages.stream().map(VantageSpec::network).distinct().toList();
        int next = 0;
        for (VantageSpec vantage : vantages) {
            String own = vantage.region().value();
            if (!regions.containsKey(vantage.region())) {
                regions.put(vantage.region(), free.contains(own) ? own : free.get(next++ % free.size()));
            }
            int number = networks.indexOf(vantage.network()) * Agents.PER_REGION / networks.size();
            all.stream()
                    .filter(agent -> agent.region().equals(regions.get(vantage.region())) && agent.number() == number)
                    .forEach(agent -> agents.put(vantage, agent));
        }
    }

    private static Optional<String> word(Script.Target role, ProbeKind kind) {
        if (role.part() == Script.Part.ORIGIN) {
            return Optional.of("origin_direct").filter(any -> kind.userPath());
        }
        // An origin that plays a CDN is probed as an application.
        ProbeKind played =
                kind == ProbeKind.ORIGIN_BEHIND || kind == ProbeKind.ORIGIN_PUBLIC ? ProbeKind.APPLICATION : kind;
        return ReplayWorld.kinds().entrySet().stream()
                .filter(known -> known.getValue() == played)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    Optional<String> role(CdnId cdn) {
        return Optional.ofNullable(roles.get(cdn));
    }

    /** Empty outside of the regions of the drill. */
    Optional<Agents.Agent> agent(VantageSpec vantage) {
        return Optional.ofNullable(agents.get(vantage));
    }

    Optional<String> probe(CheckId check) {
        return Optional.ofNullable(probes.get(check));
    }

    /** The regions of the script that are played. */
    Set<String> regions() {
        return Set.copyOf(regions.values());
    }

    /** The probes of the script that are played. */
    Set<String> probes() {
        return Stream.concat(probes.values().stream(), ALWAYS.stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The CDN that an operator drains in this line. */
    Optional<CdnId> drained(Script.Line line) {
        return line.inject()
                .filter(inject -> inject.word("operator").equals(Optional.of("drain")))
                .flatMap(inject -> inject.word("target"))
                .flatMap(role -> roles.entrySet().stream()
                        .filter(played -> played.getValue().equals(role))
                        .map(Map.Entry::getKey)
                        .findFirst());
    }

    /** Whether the line is a fault with a counterpart. */
    boolean plays(Script.Line line) {
        if (line.inject().isPresent()) {
            return drained(line).isPresent();
        }
        return (line.fail().isPresent()
                        || line.rtt().isPresent()
                        || line.state().isPresent())
                && meets(line.targets(), roles.values())
                && meets(line.regions(), regions())
                && meets(line.probes(), probes());
    }

    private static boolean meets(Set<String> selected, Collection<String> played) {
        return selected.isEmpty() || !Collections.disjoint(selected, played);
    }

    /** What was mapped, and what was left out. */
    List<String> sentences() {
        List<String> mapped = new ArrayList<>();
        roles.forEach((cdn, role) -> mapped.add(cdn + " plays " + role));
        regions.forEach((region, role) -> mapped.add("region " + region + " plays " + role));
        if (script.events().stream().anyMatch(line -> line.probes().contains(DNS_API))) {
            name.providers().stream()
                    .limit(1)
                    .forEach(id -> mapped.add(id + " plays the DNS provider whose API fails"));
        }
        agents.entrySet().stream()
                .flatMap(played -> played.getValue().group().stream()
                        .map(group -> "vantage " + played.getKey().id() + " plays the agents " + group))
                .sorted()
                .forEach(mapped::add);
        List<String> left = new ArrayList<>();
        missing("targets", Script.Line::targets, roles.values()).ifPresent(left::add);
        missing("regions", Script.Line::regions, regions()).ifPresent(left::add);
        missing("probes", Script.Line::probes, probes()).ifPresent(left::add);
        if (script.events().stream().anyMatch(line -> line.inject().isPresent() && !plays(line))) {
            left.add("faults inside the controller, and commands without a counterpart");
        }
        left.add("changes of demand, caches and capacities");
        List<String> sentences = new ArrayList<>();
        sentences.add("mapped: " + String.join(", ", mapped));
        sentences.add("left out: " + String.join("; ", left));
        name.targets().stream()
                .map(TargetSpec::cdn)
                .filter(cdn -> !roles.containsKey(cdn))
                .forEach(cdn -> sentences.add(cdn + " has no part in the incident, and stays as it is now"));
        return sentences;
    }

    private Optional<String> missing(
            String what, Function<Script.Line, SortedSet<String>> selected, Collection<String> played) {
        SortedSet<String> missing = new TreeSet<>();
        script.events().forEach(line -> missing.addAll(selected.apply(line)));
        missing.removeIf(played::contains);
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(what + " without a counterpart (" + String.join(", ", missing) + ")");
    }
}
