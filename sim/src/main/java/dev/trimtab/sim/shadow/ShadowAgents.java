package dev.trimtab.sim.shadow;

import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.sim.world.SimAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Simulates the agents, starting with their last reports. A probe that meets no fault repeats its last real result.
 * The probes are spread over the interval. A first failure is confirmed at once, and the other agents probe a second
 * later.
 */
final class ShadowAgents {
    /** For a check whose last duration is unknown. */
    private static final PhaseDurations QUICK = new PhaseDurations(0, 0, 0, 0, 1_000);

    /** Only the first failure of a check is confirmed. */
    private static final int FALL = 2;

    private final Drill drill;
    private final long intervalSeconds;
    private final List<Vantage> vantages = new ArrayList<>();
    private long suspectedAt = Long.MIN_VALUE;

    /** @param real what it has reported before the drill */
    private record Vantage(
            VantageSpec spec, SimAgent agent, Report.Control control, SortedMap<CheckId, CheckTally> real) {}

    ShadowAgents(Spec spec, Drill drill, Duration interval, Collection<Report> reports) {
        this.drill = drill;
        this.intervalSeconds = Math.max(1, interval.toSeconds());
        for (Report report : reports) {
            VantageSpec vantage = spec.vantages().get(report.vantage());
            SimAgent agent = new SimAgent(report.vantage(), 1);
            SortedMap<CheckId, CheckTally> real = new TreeMap<>();
            report.observations().stream()
                    .filter(line -> line.check().target().name().equals(drill.name()))
                    .forEach(line -> {
                        agent.resume(line);
                        real.put(line.check(), line.tally());
                    });
            if (vantage != null && !real.isEmpty()) {
                vantages.add(new Vantage(vantage, agent, report.control(), real));
            }
        }
        vantages.sort(Comparator.comparing(vantage -> vantage.spec().id().value()));
    }

    List<VantageSpec> specs() {
        return vantages.stream().map(Vantage::spec).toList();
    }

    /** The checks of all agents; each as often as it is probed in one interval. */
    List<CheckId> checks() {
        return vantages.stream()
                .flatMap(vantage -> vantage.real().keySet().stream())
                .toList();
    }

    /** Runs the probes that are due. */
    void probe(long second, Scenario.Faults faults) {
        boolean suspected = second == suspectedAt + 1;
        for (int i = 0; i < vantages.size(); i++) {
            boolean turn = Math.floorMod(second - i * intervalSeconds / vantages.size(), intervalSeconds) == 0;
            if (turn || suspected) {
                probe(vantages.get(i), turn ? ProbeResult.Turn.INTERVAL : ProbeResult.Turn.SUSPICION, second, faults);
            }
        }
    }

    /** The reports that reach the controller. */
    List<Report> reports(long second, Scenario.Faults faults) {
        List<Report> reports = new ArrayList<>();
        for (Vantage vantage : vantages) {
            vantage.agent().control(faults.blinds(vantage.spec()) ? Report.Control.LOST : vantage.control());
            if (!faults.cutsOff(vantage.spec())) {
                reports.add(vantage.agent().report(Instant.ofEpochSecond(second)));
            }
        }
        return reports;
    }

    private void probe(Vantage vantage, ProbeResult.Turn turn, long second, Scenario.Faults faults) {
        vantage.real().forEach((check, real) -> {
            boolean passed = vantage.agent().tally(check).failedProbes() == 0;
            CheckTally after = vantage.agent().probe(turn, FALL, why -> {
                Scenario.Effect effect = faults.on(vantage.spec(), check);
                Outcome seen = effect.outcome().orElseGet(() -> usual(check, real));
                return new ProbeResult(check, why, seen, slowed(real.phases(), effect.slowdown()), "simulated");
            });
            if (passed && after.failedProbes() > 0 && second > suspectedAt + intervalSeconds) {
                suspectedAt = second;
            }
        });
        vantage.agent().ended(Instant.ofEpochSecond(second));
    }

    /** The drilled CDN fails only because of the drill. */
    private Outcome usual(CheckId check, CheckTally real) {
        return real.last() instanceof Outcome.Fail && check.target().cdn().equals(drill.cdn())
                ? new Outcome.Pass()
                : real.last();
    }

    private static PhaseDurations slowed(PhaseDurations real, double factor) {
        PhaseDurations usual = real.totalMicros() == 0 ? QUICK : real;
        return new PhaseDurations(
                (int) (usual.dnsMicros() * factor),
                (int) (usual.connectMicros() * factor),
                (int) (usual.tlsMicros() * factor),
                (int) (usual.firstByteMicros() * factor),
                (int) (usual.totalMicros() * factor));
    }
}
