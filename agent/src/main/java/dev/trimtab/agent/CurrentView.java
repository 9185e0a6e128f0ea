package dev.trimtab.agent;

import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The current results of this agent: a tally for each assigned check that has been probed. While the control group is
 * being checked, reports repeat the results from before the check. Not thread-safe; does not read the clock.
 */
final class CurrentView {
    private final VantageId vantage;
    private final long epochMillis;
    private long sequence;
    private String assignment = "";
    private Map<CheckId, Seen> seen = new TreeMap<>();
    private Optional<Map<CheckId, Seen>> held = Optional.empty();

    private record Seen(Check check, CheckTally tally, Optional<Instant> probedAt) {}

    /** The effect of one more probe result. */
    record Effect(int failedProbes, Novelty novelty) {
        /** The result of a check that is no longer assigned. */
        static final Effect NONE = new Effect(Integer.MAX_VALUE, Novelty.NOTHING);
    }

    /** How urgently the result must be reported. */
    enum Novelty {
        NOTHING,
        /** The check's first probe, and it passed. */
        FIRST_LOOK,
        CLASS_CHANGED,
        /** The first failure after a success. */
        FIRST_FAILURE,
        /** The number of consecutive failures that marks the check as down. */
        FALL_REACHED
    }

    CurrentView(VantageId vantage, long epochMillis) {
        this.vantage = vantage;
        this.epochMillis = epochMillis;
    }

    /** Takes a new assignment. Only unchanged checks keep their tally. */
    void assign(Assignment fresh) {
        held = held.map(results -> {
            Map<CheckId, Seen> kept = new TreeMap<>();
            fresh.checks()
                    .forEach(check -> Optional.ofNullable(results.get(check.id()))
                            .filter(old -> old.check().equals(check))
                            .ifPresent(old -> kept.put(check.id(), old)));
            return kept;
        });
        Map<CheckId, Seen> next = new TreeMap<>();
        for (Check check : fresh.checks()) {
            Seen old = seen.get(check.id());
            next.put(
                    check.id(),
                    old != null && old.check().equals(check)
                            ? old
                            : new Seen(check, CheckTally.EMPTY, Optional.empty()));
        }
        seen = next;
        assignment = fresh.digest();
    }

    /** Adds a probe result; empty when the check was removed or changed since the probe started. */
    Optional<Effect> add(Check check, ProbeResult result, Instant now) {
        Seen old = seen.get(result.check());
        if (old == null || !old.check().equals(check)) {
            return Optional.empty();
        }
        CheckTally tally = old.tally().next(result);
        seen.put(result.check(), new Seen(check, tally, Optional.of(now)));
        return Optional.of(new Effect(tally.failedProbes(), novelty(old, result, tally)));
    }

    /** Whether a failed probe brings the check closer to being down. False when it is down already. */
    boolean news(Check check, ProbeResult result) {
        Seen old = seen.get(result.check());
        return old != null
                && old.check().equals(check)
                && old.tally().failedProbes() < check.detect().fall();
    }

    private static Novelty novelty(Seen old, ProbeResult result, CheckTally tally) {
        if (result.outcome() instanceof Outcome.Fail && old.tally().failedProbes() == 0) {
            return Novelty.FIRST_FAILURE;
        }
        if (result.outcome() instanceof Outcome.Fail
                && tally.failedProbes() == old.check().detect().fall()) {
            return Novelty.FALL_REACHED;
        }
        if (old.probedAt().isEmpty()) {
            return result.outcome() instanceof Outcome.Pass ? Novelty.FIRST_LOOK : Novelty.CLASS_CHANGED;
        }
        return old.tally().last().equals(result.outcome()) ? Novelty.NOTHING : Novelty.CLASS_CHANGED;
    }

    /** From now on reports repeat the current results, until {@link #release}. */
    void hold() {
        if (held.isEmpty()) {
            held = Optional.of(new TreeMap<>(seen));
        }
    }

    boolean held() {
        return held.isPresent();
    }

    void release() {
        held = Optional.empty();
    }

    /** Builds the next report. Checks without a result are left out. */
    Report report(Report.Control control, Instant now) {
        List<Observation> lines = new ArrayList<>();
        held.orElse(seen)
                .forEach((id, line) -> line.probedAt()
                        .ifPresent(at -> lines.add(new Observation(
                                id,
                                line.tally(),
                                Duration.between(at, now).isNegative() ? Duration.ZERO : Duration.between(at, now)))));
        sequence++;
        return new Report(vantage, epochMillis, sequence, assignment, lines, control);
    }
}
