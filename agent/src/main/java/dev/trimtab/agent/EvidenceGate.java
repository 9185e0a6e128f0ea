package dev.trimtab.agent;

import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.ProbeEvidence;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides which probe results are sent with evidence: results that differ from the previous one, confirmations and
 * recoveries of a failure, results that a controller asked for, and one result of each check every few hours, so that
 * controllers know certificates and pages. Under mass failures only the first results carry evidence; probing
 * continues. Not thread-safe; does not read the clock.
 */
final class EvidenceGate {
    /** Most pieces of evidence in a burst. */
    static final int BURST = 40;

    /** Average number of pieces of evidence per second. */
    static final int PER_SECOND = 5;

    /** Checks that wait for a confirmation or were requested. More than this means mass failures. */
    private static final int REMEMBERED_MAX = 4_096;

    /** Interval at which each check's evidence is sent regardless of its result. */
    static final Duration ROUTINE = Duration.ofHours(6);

    /** Part of the burst that is reserved for changed results. */
    private static final int RESERVED = BURST / 2;

    /** For every assigned check: the routine period in which its evidence was last sent. */
    private final Map<CheckId, Long> sentIn = new HashMap<>();

    private final Map<CheckId, String> unconfirmed = new TreeMap<>();
    private final Set<CheckId> requested = new TreeSet<>();
    private double left = BURST;
    private Instant filledAt;

    EvidenceGate(Instant now) {
        this.filledAt = now;
    }

    /** Forgets checks that are no longer assigned. */
    void assign(Assignment assignment) {
        Set<CheckId> checks = assignment.checks().stream().map(Check::id).collect(Collectors.toSet());
        sentIn.keySet().retainAll(checks);
        checks.forEach(check -> sentIn.putIfAbsent(check, -1L));
        unconfirmed.keySet().retainAll(checks);
        requested.retainAll(checks);
    }

    /** The next result of each check of this target is sent with evidence. */
    void probeRequested(TargetId target, Assignment assignment) {
        assignment.checks().stream()
                .map(Check::id)
                .filter(check -> check.target().equals(target))
                .limit(Math.max(0, REMEMBERED_MAX - requested.size()))
                .forEach(requested::add);
    }

    /**
     * Returns the evidence of a result if it should be sent.
     *
     * @param changed whether the result differs from the previous one
     */
    Optional<ProbeEvidence> evidenceToSend(ProbeResultWithEvidence probed, boolean changed, Instant now) {
        ProbeResult result = probed.result();
        Optional<String> before = result.turn() == ProbeResult.Turn.INTERVAL
                ? Optional.empty()
                : Optional.ofNullable(unconfirmed.get(result.check()));
        unconfirmed.remove(result.check());
        if (result.outcome() instanceof Outcome.Fail && unconfirmed.size() < REMEMBERED_MAX) {
            unconfirmed.put(result.check(), describe(result));
        }
        boolean wanted = requested.remove(result.check());
        refill(now);
        boolean routine = routine(result.check(), now) && left > RESERVED;
        if (!changed && !wanted && before.isEmpty() && !routine) {
            return Optional.empty();
        }
        if (left < 1) {
            return Optional.empty();
        }
        left--;
        sentIn.replace(result.check(), turn(result.check(), now));
        ProbeEvidence evidence = probed.evidence().get();
        return Optional.of(before.map(evidence::after).orElse(evidence));
    }

    private boolean routine(CheckId check, Instant now) {
        Long last = sentIn.get(check);
        return last != null && last != turn(check, now);
    }

    /**
     * All checks of a name start a routine period together, so that their pages can be compared. Different names start
     * at different times.
     */
    private static long turn(CheckId check, Instant now) {
        long offset = Math.floorMod(check.target().name().hashCode(), ROUTINE.toSeconds());
        return Math.floorDiv(now.getEpochSecond() + offset, ROUTINE.toSeconds());
    }

    private void refill(Instant now) {
        double seconds = Math.max(0, Duration.between(filledAt, now).toMillis() / 1000.0);
        left = Math.min(BURST, left + seconds * PER_SECOND);
        filledAt = now;
    }

    private static String describe(ProbeResult result) {
        return (result.outcome() instanceof Outcome.Fail fail
                        ? fail.failureClass().word() + ": "
                        : "")
                + result.detail();
    }
}
