package dev.trimtab.decisions.run;

import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.sim.world.SimAgent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Agents that probe all targets at the same second. That needs few rounds, and the times in a case are easy to predict. */
final class LockStepAgents {
    /** Only the first failure of a check is confirmed. */
    private static final int FALL = 2;

    private final Faults faults;
    private final Map<VantageId, SimAgent> agents = new TreeMap<>();

    LockStepAgents(Faults faults) {
        this.faults = faults;
    }

    /** Every agent probes every target, and a failing one once more. Returns whether a target fails somewhere. */
    boolean probe(Spec spec, ProbeResult.Turn turn, long second) {

        boolean failed = false;
        List<CheckId> checks = checks(spec);
        for (VantageSpec vantage : spec.vantages().values()) {
            SimAgent agent = agents.computeIfAbsent(vantage.id(), id -> new SimAgent(id, 1));
            agent.control(Report.Control.SEEN);
            agent.checks().retainAll(checks);
            for (CheckId check : checks) {
                failed |= agent.probe(turn, FALL, why -> faults.result(spec, check, vantage, why, second))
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

    /** The present reports of all agents that are not silent. */
    List<Report> reports(long second, Set<VantageId> silent) {
        return agents.entrySet().stream()
                .filter(agent -> !silent.contains(agent.getKey()))
                .map(agent -> agent.getValue().report(Instant.ofEpochSecond(second)))
                .toList();
    }
}
