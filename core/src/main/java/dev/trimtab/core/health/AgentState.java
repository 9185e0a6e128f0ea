package dev.trimtab.core.health;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PackedTable;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.observe.ReportLines;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.VantageSpec;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * All check states of one agent, and whether the agent is trusted. Immutable; the same object is returned while
 * nothing changes.
 */
final class AgentState {
    /**
     * Status of a target as seen from this agent: that of its worst check on the users' path. The constants are
     * ordered by severity.
     */
    static final byte UNKNOWN = 0;

    static final byte PASSING = 1;
    /** Healthy, but one of the newest probes failed. Counts neither for nor against another agent. */
    static final byte UNCERTAIN = 2;

    static final byte DEGRADED = 3;
    static final byte UNHEALTHY = 4;

    private final VantageSpec vantage;
    private final Report report;
    private final ReportLayout layout;
    private final CheckStates checkStates;
    /** By number of the target in the layout. */
    private final byte[] statuses;

    private final ReportTime time;
    private final Optional<AgentMute> mute;

    private AgentState(
            VantageSpec vantage,
            Report report,
            ReportLayout layout,
            CheckStates checkStates,
            byte[] statuses,
            ReportTime time,
            Optional<AgentMute> mute) {
        this.vantage = vantage;
        this.report = report;
        this.layout = layout;
        this.checkStates = checkStates;
        this.statuses = statuses;
        this.time = time;
        this.mute = mute;
    }

    private static AgentState of(
            VantageSpec vantage,
            Report report,
            ReportLayout layout,
            IntFunction<CheckState> states,
            ReportTime time,
            Optional<AgentMute> mute) {
        byte[] statuses = new byte[layout.targetCount()];
        CheckStates checkStates = CheckStates.of(layout, position -> {
            CheckState checkState = states.apply(position);
            int target = layout.target(position);
            if (target != ReportLayout.NO_TARGET && layout.kind(position).userPath()) {
                statuses[target] = (byte) Math.max(statuses[target], checkState.status());
            }
            return checkState;
        });
        return new AgentState(vantage, report, layout, checkStates, statuses, time, mute);
    }

    /**
     * The state after the first report of an agent process.
     *
     * @param arrivedAt when the report arrived, in milliseconds since 1970
     */
    static AgentState first(VantageSpec vantage, ReportLayout layout, Report report, long arrivedAt, Instant now) {
        CheckState start = CheckState.start(now);
        ReportTime time = ReportTime.first(arrivedAt);
        return of(
                vantage,
                report,
                layout,
                position -> next(start, layout, position, report.observations(), time, now),
                time,
                Optional.empty());
    }

    /**
     * The state after another report of the same agent process.
     *
     * @param changedNames receives the names for which more has changed than the number of passed probes
     */
    AgentState next(Report newest, long arrivedAt, Set<SteeredName> changedNames, Instant now) {
        ReportTime nextTime = time.next(report.observations(), newest.observations(), position -> position, arrivedAt);
        CheckStates.Step step =
                checkStates.next(report.observations(), newest.observations(), nextTime, changedNames, now);
        AgentState next = new AgentState(vantage, newest, layout, step.after(), statuses(step), nextTime, mute);
        next.addProven(this, changedNames);
        return next;
    }

    /** The state after the list of checks or the configuration changed. Checks that remain keep their state. */
    AgentState next(VantageSpec configured, ReportLayout other, Report newest, long arrivedAt, Instant now) {
        int[] positions = other.positionsIn(layout);
        IntUnaryOperator before = position -> positions[position];
        ReportTime nextTime = time.next(report.observations(), newest.observations(), before, arrivedAt);
        CheckState start = CheckState.start(now);
        return of(
                configured,
                newest,
                other,
                position -> {
                    int old = before.applyAsInt(position);
                    CheckState known = old == ReportTime.NOT_FOUND ? start : known(old, other.answer(position), now);
                    return next(known, other, position, newest.observations(), nextTime, now);
                },
                nextTime,
                mute);
    }

    /** The state of a check under another configuration. */
    private CheckState known(int position, Optional<Answer> answer, Instant now) {
        boolean same = layout.answer(position).equals(answer);
        return same ? checkState(position) : checkState(position).reset(now, "its address changed");
    }

    private static CheckState next(
            CheckState before, ReportLayout layout, int position, ReportLines lines, ReportTime time, Instant now) {
        return layout.target(position) == ReportLayout.NO_TARGET
                ? before
                : before.next(lines, position, time, layout.detect(position), now);
    }

    /** The state after time has passed without a new report. */
    AgentState aged(Set<SteeredName> changedNames, Instant now) {
        if (!checkStates.ages(now)) {
            return this;
        }
        CheckStates.Step step = checkStates.next(report.observations(), report.observations(), time, changedNames, now);
        return new AgentState(vantage, report, layout, step.after(), statuses(step), time, mute);
    }

    /** Updates the status of the targets whose checks changed. */
    private byte[] statuses(CheckStates.Step step) {
        if (step.count() == 0) {
            return statuses;
        }
        byte[] next = statuses.clone();
        for (int i = 0; i < step.count(); i++) {
            int changed = step.position(i);
            int target = layout.target(changed);
            next[target] = UNKNOWN;
            for (int position : layout.ofSameName(changed)) {
                if (layout.target(position) == target && layout.kind(position).userPath()) {
                    next[target] = (byte)
                            Math.max(next[target], step.after().at(position).status());
                }
            }
        }
        return next;
    }

    /** Adds the names of which a target passed for the first time since another one began to fail. */
    private void addProven(AgentState before, Set<SteeredName> changedNames) {
        for (int page = 0; page < PackedTable.tables(layout.size()); page++) {
            if (!report.observations().noneFails(page)) {
                addProven(before, page << PackedTable.SHIFT, changedNames);
            }
        }
    }

    private void addProven(AgentState before, int first, Set<SteeredName> changedNames) {
        for (int failing = first; failing < Math.min(first + PackedTable.ROWS, layout.size()); failing++) {
            if (report.observations().failedProbes(failing) > 0 && layout.target(failing) != ReportLayout.NO_TARGET) {
                SteeredName name = layout.check(failing).target().name();
                if (changedNames.contains(name)) {
                    continue;
                }
                for (int position : layout.ofSameName(failing)) {
                    if (passedSince(position, failing) && !before.passedSince(position, failing)) {
                        changedNames.add(name);
                    }
                }
            }
        }
    }

    /**
     * Whether the newest probe of a check passed and proves that its target works while the check {@code failing}
     * fails. A probe of unknown duration proves nothing.
     */
    private boolean passedSince(int position, int failing) {
        ReportLines lines = report.observations();
        Outcome last = lines.last(position);
        return (last instanceof Outcome.Pass || last instanceof Outcome.Degraded)
                && lines.totalMicros(position) != 0
                && checkStates.failures(failing).provenBy(time.began(lines, position), checkStates.failures(position));
    }

    /**
     * Whether another target passes the check that fails at this one, in a probe that {@link FailureRun#provenBy} accepts.
     * If the other target does not have this check, any check of the users' path may pass instead.
     */
    boolean passesAt(int failing, CdnId other) {
        CheckId failed = layout.check(failing);
        boolean any = false;
        for (int position : layout.ofSameName(failing)) {
            CheckId check = layout.check(position);
            if (check.target().cdn().equals(other)) {
                boolean passed = passedSince(position, failing) && checkStates.anyProbeCounts(position);
                if (check.sameElsewhere(failed)) {
                    return passed;
                }
                any |= passed && layout.kind(position).userPath();
            }
        }
        return any;
    }

    AgentState muted(AgentMute because) {
        return new AgentState(vantage, report, layout, checkStates, statuses, time, Optional.of(because));
    }

    /**
     * Trusts the agent again. Its checks start from UNKNOWN, because probes that ran during the mute never count.
     */
    AgentState readmitted(Instant now) {
        return of(
                vantage,
                report,
                layout,
                position -> checkState(position).reset(now, "muted until now"),
                time,
                Optional.empty());
    }

    VantageSpec vantage() {
        return vantage;
    }

    Optional<AgentMute> mute() {
        return mute;
    }

    Report report() {
        return report;
    }

    ReportLayout layout() {
        return layout;
    }

    CheckState checkState(int position) {
        return checkStates.at(position);
    }

    /** The state of a check; empty when this agent does not run it. */
    Optional<CheckState> checkState(CheckId check) {
        return Arrays.stream(layout.positions(check.target().name()))
                .filter(position -> layout.check(position).equals(check))
                .mapToObj(this::checkState)
                .findFirst();
    }

    /** Whether this agent has results for two or more targets, and all of them have at least this severity. */
    boolean allTargetsAtLeast(byte atLeast) {
        int known = 0;
        for (byte status : statuses) {
            if (status != UNKNOWN && status < atLeast) {
                return false;
            }
            known += status == UNKNOWN ? 0 : 1;
        }
        return known >= 2;
    }

    /** Whether fewer than half of the targets with results pass. */
    boolean mostTargetsFail() {
        int known = 0;
        int passing = 0;
        for (byte status : statuses) {
            known += status == UNKNOWN ? 0 : 1;
            passing += status == PASSING || status == UNCERTAIN ? 1 : 0;
        }
        return known > 0 && passing * 2 < known;
    }

    /** Whether any check on the users' path passes. */
    boolean anyRequestPasses() {
        return IntStream.range(0, layout.size())
                .anyMatch(position -> layout.target(position) != ReportLayout.NO_TARGET
                        && layout.kind(position).userPath()
                        && checkState(position).status() == PASSING);
    }

    /** For each failing target, the position of its worst check. */
    int[] failing() {
        Set<Integer> found = new HashSet<>();
        return IntStream.range(0, layout.size())
                .filter(position -> {
                    int target = layout.target(position);
                    return target != ReportLayout.NO_TARGET
                            && statuses[target] >= DEGRADED
                            && layout.kind(position).userPath()
                            && checkState(position).status() == statuses[target]
                            && found.add(target);
                })
                .toArray();
    }

    /**
     * Why this agent has no results: the newest probe of each check could not run, for example without a CA bundle.
     */
    Optional<AgentMute> cannotProbe() {
        ReportLines lines = report.observations();
        int first = ReportLayout.NO_TARGET;
        for (int i = layout.size() - 1; i >= 0; i--) {
            if (layout.target(i) != ReportLayout.NO_TARGET && layout.kind(i).userPath()) {
                if (checkState(i).status() != UNKNOWN || !(lines.last(i) instanceof Outcome.Blind)) {
                    return Optional.empty();
                }
                first = i;
            }
        }
        return first < 0
                ? Optional.empty()
                : Optional.of(new AgentMute(
                        AgentMute.Why.CANNOT_LOOK,
                        checkState(first).health().since(),
                        lines.tally(first).detail()));
    }
}
