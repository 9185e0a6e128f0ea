package dev.trimtab.decisions.run;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** The faults of a run, and what a probe finds because of them. */
final class Faults {
    private static final int USUAL_MICROS = 80_000;

    /** Spreads neighbouring numbers over all 64 bits. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final long seed;
    private final boolean scheduled;
    private final Set<String> openGates;
    private final Map<Place, Map<String, Double>> failing = new HashMap<>();
    private final Map<Place, Double> slow = new HashMap<>();
    private final Set<String> unprobed = new HashSet<>();

    private record Place(String cdn, String region) {}

    /** @param openGates origins that can be reached from outside although they have a gate */
    Faults(Request request, Set<String> openGates) {
        this.seed = request.seed();
        this.scheduled = request.scheduled();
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

    void blind(CaseEvent.Blind fault) {
        if (fault.on()) {
            unprobed.add(fault.target());
        } else {
            unprobed.remove(fault.target());
        }
    }

    /** The same result, but a failure is a timeout. */
    static ProbeResult timedOut(ProbeResult result, Duration timeout) {
        return result.outcome() instanceof Outcome.Fail
                ? new ProbeResult(
                        result.check(),
                        result.turn(),
                        new Outcome.Fail(FailureClass.TIMEOUT),
                        new PhaseDurations(0, 0, 0, 0, (int) timeout.toMillis() * 1_000),
                        "")
                : result;
    }

    /** @param at the start of the probe, in any unit */
    ProbeResult result(Spec spec, CheckId check, VantageSpec vantage, ProbeResult.Turn turn, long at) {
        int attempt = turn == ProbeResult.Turn.CONFIRMATION ? 1 : 0;
        String cdn = check.target().cdn().value();
        if (unprobed.contains(cdn) && firstOfRegion(vantage.id())) {
            return new ProbeResult(check, turn, new Outcome.Blind(), PhaseDurations.NONE, "no route");
        }
        RegionId region = vantage.region();
        Place place = new Place(cdn, region.value());
        boolean closed = spec.cdn(check.target().cdn()).gated() && !openGates.contains(cdn);
        String asked = check.probe().equals(spec.probes().firstKey()) ? cdn : cdn + "|" + check.probe();
        boolean fails = closed || chance(asked, vantage.id(), at, attempt) < ratio(place, check, vantage.id());
        int micros = (int) (usualMicros(cdn) * slow.getOrDefault(place, 1.0));
        return new ProbeResult(
                check,
                turn,
                fails ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass(),
                new PhaseDurations(0, 0, 0, micros, micros),
                "");
    }

    /** With scheduled probes, the alternatives to edge a answer in the reverse of their {@code fallbackOrder}. */
    private int usualMicros(String cdn) {
        return USUAL_MICROS + (scheduled ? 30_000 * (List.of("d", "c", "b").indexOf(cdn) + 1) : 0);
    }

    private static boolean firstOfRegion(VantageId vantage) {
        return vantage.value().endsWith("-0");
    }

    /** The worst of the faults that a check meets. */
    private double ratio(Place place, CheckId check, VantageId vantage) {
        Map<String, Double> faults = failing.getOrDefault(place, Map.of());
        double ofNetwork = firstOfRegion(vantage) ? faults.getOrDefault(CaseEvent.Fail.ONE_NETWORK, 0.0) : 0;
        double ofProbe = faults.getOrDefault(check.probe().value(), 0.0);
        return Math.max(faults.getOrDefault(CaseEvent.Fail.ALL, 0.0), Math.max(ofNetwork, ofProbe));
    }

    /**
     * A number from 0 to 1 that depends on vantage, CDN, probe and time alone. So the order of the configuration does not
     * change which probes fail.
     */
    private double chance(String asked, VantageId vantage, long at, int attempt) {
        String probe = String.join("|", asked, vantage.value(), "" + at, "" + attempt, "" + seed);
        return new SplittableRandom(probe.hashCode() * SPREAD).nextDouble();
    }
}
