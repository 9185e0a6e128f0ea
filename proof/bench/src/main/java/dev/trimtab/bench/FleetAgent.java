package dev.trimtab.bench;

import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.observe.ReportLines;
import dev.trimtab.core.spec.FailureClass;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * The reports of one vantage of a {@link Fleet}. Results repeat after ten names, so that the agent needs no memory in the
 * measured heap. Latency and age differ from line to line, as they do in real reports.
 */
final class FleetAgent {
    static final Outcome FAILURE = new Outcome.Fail(FailureClass.STATUS);

    private static final int PERIOD = 10 * Fleet.TARGETS;
    private static final int LATENCY_MIN_MICROS = 40_000;
    private static final int LATENCY_SPREAD_MICROS = 20_000;
    private static final int AGE_SPREAD_MILLIS = 9_000;

    private final VantageId vantage;
    private final List<CheckId> checks;
    private final CheckTally[] repeated = new CheckTally[PERIOD];
    /** The lines that had probes of their own. */
    private final Map<Integer, CheckTally> single = new TreeMap<>();

    private Instant probedAt = Instant.EPOCH;

    FleetAgent(VantageId vantage, List<CheckId> checks) {
        this.vantage = vantage;
        this.checks = checks;
        Arrays.fill(repeated, CheckTally.EMPTY);
    }

    /** @param fails whether the probe of a line fails; must repeat after ten names */
    void probeAll(IntPredicate fails, Instant now) {
        probedAt = now;
        Arrays.setAll(repeated, line -> after(repeated[line], fails.test(line) ? FAILURE : new Outcome.Pass()));
        single.replaceAll((line, tally) -> after(tally, fails.test(line) ? FAILURE : new Outcome.Pass()));
    }

    /** @param number of the line; counted from the first one again after the last */
    void probeOne(int number, Outcome outcome) {
        int line = number % checks.size();
        single.put(line, after(single.getOrDefault(line, repeated[line % PERIOD]), outcome));
    }

    private CheckTally after(CheckTally tally, Outcome outcome) {
        return tally.next(
                new ProbeResult(checks.getFirst(), ProbeResult.Turn.INTERVAL, outcome, PhaseDurations.NONE, ""));
    }

    Report report(long sequence, Instant now) {
        ReportLines.Columns columns = new ReportLines.Columns(checks.size());
        long waited = Duration.between(probedAt, now).toMillis();
        for (int line = 0; line < checks.size(); line++) {
            put(columns, line, repeated[line % PERIOD], waited);
        }
        single.forEach((line, tally) -> put(columns, line, tally, waited));
        return new Report(vantage, 1, sequence, "bench", new ReportLines(checks, columns), Report.Control.UNKNOWN);
    }

    private void put(ReportLines.Columns columns, int line, CheckTally tally, long waitedMillis) {
        columns.put(line, tally, waitedMillis + scattered(line, 0, AGE_SPREAD_MILLIS));
        columns.totalMicros[line] = LATENCY_MIN_MICROS + scattered(line, tally.passedTotal(), LATENCY_SPREAD_MICROS);
    }

    /** A number below the limit that looks random, and is the same for the same probe. */
    private int scattered(int line, long probe, int limit) {
        long mixed = (line + ((probe + vantage.hashCode()) << Integer.SIZE)) * 0x9E3779B97F4A7C15L;
        return (int) (((mixed >>> Integer.SIZE) * limit) >>> Integer.SIZE);
    }
}
