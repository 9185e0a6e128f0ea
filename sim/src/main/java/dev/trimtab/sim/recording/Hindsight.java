package dev.trimtab.sim.recording;

import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.Voters;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Determines from the probe results alone, not from verdicts, whether a failover was right: was any target that it left
 * failing?
 */
final class Hindsight {
    /** A partial failure that justifies a move is visible in the probes of half an hour. */
    private static final double FINE_MAX = 0.01;

    /** An agent considers a target failing if at least this ratio of its last probes had a problem. */
    private static final double FAILING_MIN = 0.5;

    private static final int INTERVALS = 2;
    private static final Duration WINDOW_MIN = Duration.ofSeconds(2);

    private Hindsight() {}

    static BacktestResult.Right of(
            Spec spec,
            ProbeStatistics statistics,
            NameSpec name,
            List<RegionId> steered,
            List<BacktestResult.Change> changes,
            Instant now) {
        boolean seen = false;
        for (BacktestResult.Change change : changes) {
            Collection<VantageId> judges = Recordable.judges(spec, new Voters(change.region(), steered));
            for (Map.Entry<CdnId, Integer> was : change.before().bp().entrySet()) {
                if (change.after().of(was.getKey()) >= was.getValue()) {
                    continue;
                }
                if (spec.cdn(was.getKey()).kind() == CdnKind.STATIC) {
                    // Leaving a sorry page is always right.
                    return BacktestResult.Right.RIGHT;
                }
                TargetId left = new TargetId(name.name(), was.getKey());
                ProbeCounts halfHour =
                        statistics.within(left, judges, ProbeStatistics.KEPT, now, ProbeStatistics.Found.WRONG);
                seen |= halfHour.probes() > 0;
                if (halfHour.ratio() > FINE_MAX || failsNow(statistics, left, judges, window(name), now)) {
                    return BacktestResult.Right.RIGHT;
                }
            }
        }
        return seen ? BacktestResult.Right.FALSE : BacktestResult.Right.UNDECIDABLE;
    }

    private static Duration window(NameSpec name) {
        Duration asked = name.detect().interval().multipliedBy(INTERVALS);
        return asked.compareTo(WINDOW_MIN) < 0 ? WINDOW_MIN : asked;
    }

    /**
     * Whether the target fails for at least half of the agents with recent probes, as in an outage that has just
     * begun.
     */
    private static boolean failsNow(
            ProbeStatistics statistics, TargetId target, Collection<VantageId> judges, Duration window, Instant now) {
        int probing = 0;
        int failing = 0;
        for (VantageId judge : judges) {
            ProbeCounts newest = statistics.within(target, List.of(judge), window, now, ProbeStatistics.Found.WRONG);
            probing += newest.probes() > 0 ? 1 : 0;
            failing += newest.probes() > 0 && newest.ratio() >= FAILING_MIN ? 1 : 0;
        }
        return failing > 0 && failing * 2 >= probing;
    }
}
