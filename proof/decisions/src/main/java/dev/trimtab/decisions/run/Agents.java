package dev.trimtab.decisions.run;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.sim.world.SimAgent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The agents of a run, and the faults that they see. They probe all targets at the same second. */
final class Agents {
    private static final int USUAL_MICROS = 80_000;

    /** Only the first failure of a check is confirmed. */
    private static final int FALL = 2;

    /** Spreads neighbouring numbers over all 64 bits. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final long seed;
    private final Set<String> openGates;
    private final Map<Place, Map<String, Double>> failing = new HashMap<>();
    private final Map<Place, Double> slow = new HashMap<>();
    private final Set<String> silent = new HashSet<>();
    private final Map<VantageId, SimAgent> agents = new TreeMap<>();
    private long probedAt;

    private record Place(String cdn, String region) {}

    /** @param openGates origins that can be reached from outside although they have a gate */
    Agents(long seed, Set<String> openGates) {
        this.seed = seed;
        this.openGates = openGates;
    }

    void fail(CaseEvent.Fail fault, Spec spec) {
        regions(fault.regions(), spec)
                .forEach(region -> failing.computeIfAbsent(new Place(fault.target(), region), first -> new HashMap<>())
                        .put(fault.requests(), fault.ratio()));
    }

    void slow(CaseEvent.Slow fault, Spec spec) {
        regions(fault.regions(), spec).forEach(region -> slow.put(new Place(fault.target(), region), fault.times()));
    }

    private static Collection<String> regions(List<String> some, Spec spec) {
        return some.isEmpty()
                ? spec.regions().keySet().stream().map(RegionId::value).toList()
                : some;
    }

    void silence(Collection<String> vantages, boolean on) {
        if (on) {
            silent.addAll(vantages);
        } else {
            silent.removeAll(vantages);
        }
    }

    /** Every agent probes every target, and a failing one once more. Returns whether a target fails somewhere. */
    boolean probe(Spec spec, ProbeResult.Turn turn, long second) {
        probedAt = second;
        boolean failed = false;
        List<CheckId> checks = checks(spec);
        for (VantageSpec vantage : spec.vantages().values()) {
            SimAgent agent = agents.computeIfAbsent(vantage.id(), id -> new SimAgent(id, 1));
            agent.control(Report.Control.SEEN);
            agent.checks().retainAll(checks);
            for (CheckId check : checks) {
                failed |= agent.probe(turn, FALL, why -> result(spec, check, vantage, why))
                                .failedProbes()
                        > 0;
            }
            agent.ended(Instant.ofEpochSecond(second));
        }
        return failed;
    }

    private static List<CheckId> checks(Spec spec) {
        List<CheckId> checks = new ArrayList<>();
        for (NameSpec name : spec.names().values()) {
            for (TargetSpec target : name.targets()) {
                if (spec.cdn(target.cdn()).kind() != CdnKind.STATIC) {
                    name.probes()
                            .forEach(probe -> checks.add(new CheckId(
                                    new TargetId(name.name(), target.cdn()),
                                    name.hosts().getFirst(),
                                    probe,
                                    AddressFamily.V4)));
                }
            }
        }
        return checks;
    }

    private ProbeResult result(Spec spec, CheckId check, VantageSpec vantage, ProbeResult.Turn turn) {
        int attempt = turn == ProbeResult.Turn.CONFIRMATION ? 1 : 0;
        String cdn = check.target().cdn().value();
        RegionId region = vantage.region();
        Place place = new Place(cdn, region.value());
        boolean closed = spec.cdn(check.target().cdn()).gated() && !openGates.contains(cdn);
        String asked = check.probe().equals(spec.probes().firstKey()) ? cdn : cdn + "|" + check.probe();
        boolean fails = closed || chance(asked, vantage.id(), attempt) < ratio(place, check, vantage.id());
        int micros = (int) (USUAL_MICROS * slow.getOrDefault(place, 1.0));
        return new ProbeResult(
                check,
                turn,
                fails ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass(),
                new PhaseDurations(0, 0, 0, micros, micros),
                "");
    }

    /** The worst of the faults that a check meets. */
    private double ratio(Place place, CheckId check, VantageId vantage) {
        Map<String, Double> faults = failing.getOrDefault(place, Map.of());
        double ofNetwork = vantage.value().endsWith("-0") ? faults.getOrDefault(CaseEvent.Fail.ONE_NETWORK, 0.0) : 0;
        double ofProbe = faults.getOrDefault(check.probe().value(), 0.0);
        return Math.max(faults.getOrDefault(CaseEvent.Fail.ALL, 0.0), Math.max(ofNetwork, ofProbe));
    }

    /**
     * A number from 0 to 1 that depends on vantage, CDN, probe and time alone. So the order of the configuration does not
     * change which probes fail.
     */
    private double chance(String asked, VantageId vantage, int attempt) {
        String probe = String.join("|", asked, vantage.value(), "" + probedAt, "" + attempt, "" + seed);
        return new SplittableRandom(probe.hashCode() * SPREAD).nextDouble();
    }

    /** The present reports of all agents that are not silent. */
    List<Report> reports(long second) {
        return agents.entrySet().stream()
                .filter(agent -> !silent.contains(agent.getKey().value()))
                .map(agent -> agent.getValue().report(Instant.ofEpochSecond(second)))
                .toList();
    }
}
