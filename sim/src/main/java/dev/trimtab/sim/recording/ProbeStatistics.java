package dev.trimtab.sim.recording;

import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Report;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Counts probes and failed probes of the last half hour by agent and target. */
final class ProbeStatistics {
    static final Duration KEPT = Duration.ofMinutes(30);

    private final Predicate<CheckId> usersPath;
    private final Map<VantageId, Map<CheckId, Last>> last = new HashMap<>();
    private final Map<TargetId, Map<VantageId, Deque<Bucket>>> buckets = new HashMap<>();

    /** The totals of a check that have already been counted. */
    private record Last(long epoch, long seen, long failed, long degraded) {}

    private static final class Bucket {
        final Instant at;
        int probes;
        int failed;
        int wrong;

        Bucket(Instant at) {
            this.at = at;
        }
    }

    /** Which results count as a problem. */
    enum Found {
        FAILED,
        /** Failed or degraded. */
        WRONG
    }

    /** @param usersPath selects the checks that test what users experience */
    ProbeStatistics(Predicate<CheckId> usersPath) {
        this.usersPath = usersPath;
    }

    void receive(Report report, Instant at) {
        Map<CheckId, Last> ofVantage = last.computeIfAbsent(report.vantage(), id -> new HashMap<>());
        for (Observation observation : report.observations()) {
            CheckId check = observation.check();
            if (!usersPath.test(check)) {
                continue;
            }
            CheckTally tally = observation.tally();
            Last now = new Last(
                    report.epoch(),
                    tally.passedTotal() + tally.degradedTotal() + tally.failedTotal(),
                    tally.failedTotal(),
                    tally.degradedTotal());
            Last before = ofVantage.put(check, now);
            // Probes from before a process's first report precede the recording.
            if (before != null && before.epoch() == now.epoch() && now.seen() > before.seen()) {
                count(report.vantage(), check.target(), at, before, now);
            }
        }
    }

    private void count(VantageId vantage, TargetId target, Instant at, Last before, Last now) {
        Deque<Bucket> kept = buckets.computeIfAbsent(target, id -> new HashMap<>())
                .computeIfAbsent(vantage, id -> new ArrayDeque<>());
        Instant second = Instant.ofEpochSecond(at.getEpochSecond());
        Bucket newest = kept.peekLast();
        if (newest == null || newest.at.isBefore(second)) {
            newest = new Bucket(second);
            kept.addLast(newest);
        }
        newest.probes += (int) (now.seen() - before.seen());
        newest.failed += (int) Math.max(0, now.failed() - before.failed());
        newest.wrong += (int) Math.max(0, now.failed() - before.failed() + now.degraded() - before.degraded());
        Instant old = at.minus(KEPT);
        for (Bucket first = kept.peekFirst(); first != null && first.at.isBefore(old); first = kept.peekFirst()) {
            kept.removeFirst();
        }
    }

    /** Counts the probes of these agents at a target within the time before {@code now}. */
    ProbeCounts within(TargetId target, Collection<VantageId> vantages, Duration time, Instant now, Found found) {
        int probes = 0;
        int bad = 0;
        Map<VantageId, Deque<Bucket>> ofTarget = buckets.getOrDefault(target, Map.of());
        Instant since = now.minus(time);
        for (VantageId vantage : vantages) {
            Deque<Bucket> kept = Optional.ofNullable(ofTarget.get(vantage)).orElseGet(ArrayDeque::new);
            for (var newestFirst = kept.descendingIterator(); newestFirst.hasNext(); ) {
                Bucket bucket = newestFirst.next();
                if (bucket.at.isBefore(since)) {
                    break;
                }
                probes += bucket.probes;
                bad += found == Found.FAILED ? bucket.failed : bucket.wrong;
            }
        }
        return new ProbeCounts(probes, Math.min(probes, bad));
    }
}
