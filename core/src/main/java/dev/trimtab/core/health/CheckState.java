package dev.trimtab.core.health;

import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ReportLines;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import java.time.Duration;
import java.time.Instant;

/**
 * State of one check at one agent: health, probes of the last half hour, and latency. A short-lived value; {@link
 * CheckStatePage} stores these fields between rounds.
 *
 * @param completed probes since the agent's epoch that had a result: passed, degraded or failed
 * @param failed how many of them failed
 * @param blind probes since the epoch that could not run
 * @param ignored completed probes that never count, because the agent was muted at the time or before that
 * @param lastProbeAt end of the newest probe, in milliseconds since 1970
 * @param memory results of the newest probes: the last one in the lowest bit, 1 = failed
 * @param remembered how many of these bits count
 * @param failures the newest run of failed probes
 * @param settled copy of {@link CheckHealth#settled}, so that the common case needs no access to {@code health}
 */
record CheckState(
        long completed,
        long failed,
        long blind,
        long ignored,
        long lastProbeAt,
        int memory,
        byte remembered,
        FailureRun failures,
        boolean settled,
        CheckHealth health,
        ProbeHistory history,
        LatencyStats latency) {
    private static final int SECONDS_A_MINUTE = 60;
    private static final Duration PRESENT = Duration.ofMinutes(2);

    /** A partial fault hardly ever causes so many failures in a row in several networks at once. */
    private static final int LASTING_PROBES = 5;

    static CheckState start(Instant now) {
        CheckHealth nothing = CheckHealth.unknown(now, "no probe yet");
        return new CheckState(
                0,
                0,
                0,
                0,
                now.toEpochMilli(),
                0,
                (byte) 0,
                FailureRun.NONE,
                false,
                nothing,
                ProbeHistory.EMPTY,
                LatencyStats.NONE);
    }

    static long minute(Instant now) {
        return Math.floorDiv(now.getEpochSecond(), SECONDS_A_MINUTE);
    }

    /** How many completed probes count. */
    static int counted(long completed, long ignored) {
        return Math.clamp(completed - ignored, 0, Integer.MAX_VALUE);
    }

    /** The state after a new report line. */
    CheckState next(ReportLines lines, int line, ReportTime time, DetectSpec detect, Instant now) {
        long completedNow = lines.completedTotal(line);
        long failedNow = lines.failedTotal(line);
        if (completedNow == completed && failedNow == failed && lines.blindTotal(line) == blind) {
            return aged(detect, now);
        }
        long more = completedNow - completed;
        long newestProbeAt = onlyBlind(more) ? lastProbeAt : time.arrivedAt() - lines.ageMillis(line);
        ProbeCounts recent = recent(lines, line, newestProbeAt, detect);
        ProbeHistory nextHistory = history.plus(recent.probes(), recent.failed(), minute(now));
        LatencyStats nextLatency =
                more > 0 ? nextLatency(lines, line, (int) Math.min(more, Integer.MAX_VALUE), detect) : latency;
        // The total went down: the check was replaced and counts from zero, so the ignored probes are gone, too.
        long nextIgnored = more < 0 ? 0 : ignored;
        int counted = counted(completedNow, nextIgnored);
        long age = age(newestProbeAt, now);
        CheckHealth next = settled && CheckHealth.staysSettled(lines, line, counted, age, nextLatency, detect)
                ? health
                : health.next(lines.tally(line), counted, age, nextLatency, detect, now);
        return new CheckState(
                completedNow,
                failedNow,
                lines.blindTotal(line),
                nextIgnored,
                newestProbeAt,
                lines.memory(line),
                (byte) Math.min(counted, lines.memoryProbes(line)),
                FailureRun.next(this, lines, line, time.began(lines, line)),
                next.settled(),
                next,
                nextHistory,
                nextLatency);
    }

    /**
     * The new probes that count for the present minute. At first sight and after a gap, totals do not say when the probes ran.
     * The newest outage does not count if it has ended: without a verdict on it, it would look like a partial failure that
     * lasts. Earlier failures count, because a real partial failure has short runs, too.
     */
    private ProbeCounts recent(ReportLines lines, int line, long newestProbeAt, DetectSpec detect) {
        long more = lines.completedTotal(line) - completed;
        long moreFailed = lines.failedTotal(line) - failed;
        // A small total at first sight belongs to a process that just started, so all of it is recent.
        if (moreFailed < 0 || more < moreFailed || (completed == 0 && more > CheckTally.MEMORY_PROBES)) {
            return ProbeCounts.NONE;
        }
        boolean late = completed == 0 || newestProbeAt - lastProbeAt > detect.staleMillis();
        if (!late || moreFailed == 0 || lines.failedProbes(line) >= detect.fall()) {
            return new ProbeCounts((int) more, (int) moreFailed);
        }
        int results = lines.memory(line);
        ProbeCounts known = newest(results, (int) Math.min(more, lines.memoryProbes(line)));
        int since = CheckHealth.sinceOutage(results, known.probes(), detect.fall());
        int outage = Math.min(known.probes() - since, Integer.numberOfTrailingZeros(~(results >>> since)));
        return new ProbeCounts(known.probes() - outage, known.failed() - outage);
    }

    /** Whether no new probe had a result. A blind probe does not refresh the age of the last result. */
    private static boolean onlyBlind(long moreCompleted) {
        return moreCompleted == 0;
    }

    /** The state after time has passed without a new probe: it can only become stale. */
    CheckState aged(DetectSpec detect, Instant now) {
        if (!stale(detect, now) || health.state() == HealthState.UNKNOWN) {
            return this;
        }
        CheckHealth stale = health.stale(age(lastProbeAt, now), detect, now);
        return new CheckState(
                completed,
                failed,
                blind,
                ignored,
                lastProbeAt,
                memory,
                remembered,
                failures,
                false,
                stale,
                history,
                latency);
    }

    /** Whether the newest probe is too old to describe the present. */
    boolean stale(DetectSpec detect, Instant now) {
        return now.toEpochMilli() - lastProbeAt > detect.staleMillis();
    }

    /** Starts again from UNKNOWN: no probe up to now counts. */
    CheckState reset(Instant now, String why) {
        return new CheckState(
                completed,
                failed,
                blind,
                completed,
                lastProbeAt,
                memory,
                (byte) 0,
                failures,
                false,
                CheckHealth.unknown(now, why),
                ProbeHistory.EMPTY,
                latency);
    }

    /** Whether nothing changed except the number of passed probes. */
    @SuppressWarnings("ReferenceEquality") // unchanged health is the same object
    boolean unchangedSince(CheckState before) {
        return this == before || (health == before.health && history.clean() && before.history.clean());
    }

    /** The status of the check, as one of the constants of {@link AgentState}. */
    byte status() {
        return switch (state()) {
            case UNKNOWN -> AgentState.UNKNOWN;
            case HEALTHY -> newest(CheckHealth.MEMORY_PROBES).failed() == 0 ? AgentState.PASSING : AgentState.UNCERTAIN;
            // Slow answers are no failure: the agent still reaches the target.
            case DEGRADED ->
                health.cause().filter(FailureClass.LATENCY::equals).isPresent()
                        ? AgentState.PASSING
                        : AgentState.DEGRADED;
            case UNHEALTHY -> AgentState.UNHEALTHY;
        };
    }

    /** State of the health. */
    HealthState state() {
        return settled ? HealthState.HEALTHY : health.state();
    }

    /** The newest probes that count, up to this number. */
    ProbeCounts newest(int probes) {
        return newest(memory, Math.min(probes, remembered));
    }

    /** Whether it is unhealthy, and its last {@value #LASTING_PROBES} probes failed. */
    boolean keepsFailing() {
        return state() == HealthState.UNHEALTHY && lastProbesFailed();
    }

    /** Whether its last {@value #LASTING_PROBES} probes failed, however old they are. */
    boolean lastProbesFailed() {
        return newest(LASTING_PROBES).failed() == LASTING_PROBES;
    }

    /** How many of the newest probes passed without a failure between them. */
    int passedInARow() {
        return Math.min(remembered, Integer.numberOfTrailingZeros(memory));
    }

    private static ProbeCounts newest(int memory, int probes) {
        int failures = probes >= Integer.SIZE ? memory : memory & ((1 << probes) - 1);
        return new ProbeCounts(probes, Integer.bitCount(failures));
    }

    /** How many of the newest probes lie within {@code detect.window}, up to the size of the memory. */
    static int memory(DetectSpec detect) {
        long wanted = detect.window().toMillis() / Math.max(1, detect.interval().toMillis());
        return Math.clamp(wanted, CheckHealth.MEMORY_PROBES, CheckTally.MEMORY_PROBES);
    }

    /** How many probes a check makes in two minutes, but at least {@value #LASTING_PROBES} and at most ten. */
    static int present(DetectSpec detect) {
        long wanted = PRESENT.toMillis() / Math.max(1, detect.interval().toMillis());
        return Math.clamp(wanted, LASTING_PROBES, CheckHealth.MEMORY_PROBES);
    }

    /** The newest probes that ran after the last outage, up to this number. */
    ProbeCounts newestSinceOutage(int probes, int fall) {
        return newest(CheckHealth.sinceOutage(memory, Math.min(probes, remembered), fall));
    }

    private LatencyStats nextLatency(ReportLines lines, int line, int since, DetectSpec detect) {
        Outcome last = lines.last(line);
        if (!(last instanceof Outcome.Pass || last instanceof Outcome.Degraded)) {
            return latency;
        }
        return latency.after(
                lines.totalMicros(line),
                since,
                last instanceof Outcome.Pass ? lesson() : LatencyStats.Lesson.NONE,
                detect);
    }

    /**
     * A target that is only slow may have moved to other servers permanently. In that case the new latency becomes the
     * usual one, over days.
     */
    private LatencyStats.Lesson lesson() {
        return switch (state()) {
            case HEALTHY, UNKNOWN -> LatencyStats.Lesson.LEARN;
            case DEGRADED ->
                health.cause().filter(FailureClass.LATENCY::equals).isPresent() && history.clean()
                        ? LatencyStats.Lesson.LEARN_SLOWLY
                        : LatencyStats.Lesson.NONE;
            case UNHEALTHY -> LatencyStats.Lesson.NONE;
        };
    }

    private static long age(long newestProbeAt, Instant now) {
        return Math.max(0, now.toEpochMilli() - newestProbeAt);
    }
}
