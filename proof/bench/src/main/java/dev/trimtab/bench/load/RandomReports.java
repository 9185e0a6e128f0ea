package dev.trimtab.bench.load;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.observe.ReportLines;
import dev.trimtab.core.observe.ResolverView;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.link.message.Assignment;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Generates a vantage's reports, one each second. Each repeats all results, and those of the names whose interval has ended are new. The first
 * report is that of an agent that has been probing for some time.
 */
final class RandomReports {
    static final CdnId FAILING = new CdnId("cdn-0");

    /** Between two probes of a target. */
    static final int INTERVAL_SECONDS = Integer.getInteger("trimtab.interval", 10);

    private static final int PROBES_BEFORE = 8;

    private final VantageId vantage;
    private final double failureRate;
    private final long epoch = System.currentTimeMillis();
    private final SplittableRandom random;
    private String digest = "";
    private List<CheckId> checks = List.of();
    private CheckTally[] tallies = {};
    private ReportLines.Columns columns = new ReportLines.Columns(0);
    /** For each line, the second of the interval in which its name is probed. */
    private int[] seconds = {};

    private ResolverView resolver = ResolverView.NONE;
    private long sequence;
    private long outageSince = Long.MAX_VALUE;

    RandomReports(VantageId vantage, long seed, double failureRate) {
        this.vantage = vantage;
        this.failureRate = failureRate;
        this.random = new SplittableRandom(seed);
    }

    synchronized void take(Assignment next) {
        Map<CheckId, CheckTally> known = new HashMap<>();
        for (int i = 0; i < tallies.length; i++) {
            known.put(checks.get(i), tallies[i]);
        }
        CheckTally first = CheckTally.EMPTY;
        for (int i = 0; i < PROBES_BEFORE && !next.checks().isEmpty(); i++) {
            first = first.next(result(next.checks().getFirst().id(), ProbeResult.Turn.INTERVAL, new Outcome.Pass()));
        }
        digest = next.digest();
        checks = next.ids();
        tallies = new CheckTally[checks.size()];
        columns = new ReportLines.Columns(checks.size());
        seconds = new int[checks.size()];
        for (int i = 0; i < tallies.length; i++) {
            put(i, known.getOrDefault(checks.get(i), first));
            seconds[i] = Math.floorMod(checks.get(i).target().name().hashCode() + vantage.hashCode(), INTERVAL_SECONDS);
        }
        byte[] answers = new byte
                [(int) checks.stream()
                        .map(check -> check.target().name())
                        .distinct()
                        .count()];
        Arrays.fill(answers, (byte) ResolverView.of(1));
        resolver = new ResolverView(checks, answers);
    }

    /**
     * The report shares its columns with the next one, so send it before.
     *
     * @param outage whether all probes of {@link #FAILING} fail
     */
    synchronized Optional<Report> next(boolean outage) {
        if (digest.isEmpty()) {
            return Optional.empty();
        }
        sequence++;
        outageSince = outage ? Math.min(outageSince, sequence) : Long.MAX_VALUE;
        for (int i = 0; i < tallies.length; i++) {
            long ago = Math.floorMod(sequence - seconds[i], INTERVAL_SECONDS);
            columns.ageMillis[i] += 1_000;
            if (ago == 0) {
                boolean down = outage && checks.get(i).target().cdn().equals(FAILING);
                probe(i, ProbeResult.Turn.INTERVAL, down || random.nextDouble() < failureRate);
                if (tallies[i].failedProbes() == 1) {
                    probe(i, ProbeResult.Turn.CONFIRMATION, down);
                }
            } else if (ago == 1 && sequence > outageSince && sequence - outageSince <= INTERVAL_SECONDS) {
                // After a failure, an agent probes the other targets of the name.
                probe(
                        i,
                        ProbeResult.Turn.CONFIRMATION,
                        checks.get(i).target().cdn().equals(FAILING));
            }
        }
        return Optional.of(new Report(
                vantage, epoch, sequence, digest, new ReportLines(checks, columns), Report.Control.UNKNOWN, resolver));
    }

    private void probe(int line, ProbeResult.Turn turn, boolean fails) {
        Outcome outcome = fails ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass();
        put(line, tallies[line].next(result(checks.get(line), turn, outcome)));
    }

    private ProbeResult result(CheckId check, ProbeResult.Turn turn, Outcome outcome) {
        int total = 20_000 + random.nextInt(40_000);
        PhaseDurations phases = new PhaseDurations(
                100, 1_000 + random.nextInt(500), 2_000 + random.nextInt(1_000), total - 5_000, total);
        return new ProbeResult(check, turn, outcome, phases, "");
    }

    private void put(int line, CheckTally tally) {
        tallies[line] = tally;
        columns.put(line, tally, 0);
    }
}
