package dev.trimtab.operations.drill;

import static dev.trimtab.core.name.SentAs.Form.IF_PRESENT;
import static dev.trimtab.core.name.SentAs.Form.UNWRAPPED;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SentAs;
import dev.trimtab.core.name.Sha256;
import dev.trimtab.core.name.Shares;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One execution of a drill, as stored. Its effect on DNS follows only from the stored run ({@link #interventions}) and ends with
 * it. The way back is therefore stored before users are moved, and a new leader finds it.
 *
 * @param id sortable and unique
 * @param revision increases with each change, so that no controller overwrites a revision that it has not read
 * @param since when the stage began; later by the length of each pause
 * @param renewedAt when a leader last renewed the run; without renewal it lapses after {@link #LEASE}
 * @param before shares of the first name by region before the drill, which are restored afterwards
 * @param during the same after the last step
 * @param findings those that people have entered; {@link DrillFindings#of} adds the missed objectives
 */
public record DrillRun(
        @JsonProperty("id") @SentAs("id") String id,
        @JsonProperty("revision") long revision,
        @JsonProperty("drill") @SentAs("drill") Drill drill,
        @JsonProperty("limits") DrillLimits limits,
        @JsonProperty("actor") @SentAs("actor") String actor,
        @JsonProperty("reason") @SentAs("reason") String reason,
        @JsonProperty("requestedAt") @SentAs("requestedAt") Instant requestedAt,
        @JsonProperty("stage") @SentAs("stage") Stage stage,
        @JsonProperty("since") @SentAs("since") Instant since,
        @JsonProperty("renewedAt") Instant renewedAt,
        @JsonProperty("before") @SentAs("before") SortedMap<RegionId, Shares> before,
        @JsonProperty("during") @SentAs("during") SortedMap<RegionId, Shares> during,

        @JsonProperty("ending") @SentAs(value = "ending", form = IF_PRESENT)
        Optional<DrillOutcome> outcome,

        @JsonProperty("measured") @SentAs(value = "measured", form = UNWRAPPED)
        DrillMeasurements measured,

        @JsonProperty("timeline") @SentAs("timeline") List<Entry> timeline,
        @JsonProperty("approval") Optional<DrillApproval> approval,

        @JsonProperty("pause") @SentAs(value = "pause", form = UNWRAPPED)
        Optional<Pause> pause,

        @JsonProperty("findings") List<DrillFinding> findings) {
    /** Longer than a change of leaders takes, and short enough for users who are moved without need. */
    public static final Duration LEASE = Duration.ofSeconds(60);

    /** Limits the stored timeline; a normal run has a few dozen entries. */
    static final int ENTRIES_MAX = 200;

    /** Stage of a run. */
    public enum Stage {
        AWAITING_APPROVAL,
        /** Stored; no users were moved yet. A drill that moves none stays here until it ends. */
        ACCEPTED,
        DRAINING,
        HOLDING,
        /** The run has no effect any more. The shares come back in the steps of a normal return. */
        RESTORING,
        /** The shares are back. The answers of name servers and resolvers are checked. */
        VERIFYING,
        ENDED;

        /** Whether the run moves users, or keeps them moved. */
        public boolean drains() {
            return this == DRAINING || this == HOLDING;
        }
    }

    /** An entry of the timeline in the report. */
    public record Entry(
            @JsonProperty("at") Instant at,
            @JsonProperty("sentence") String sentence) {}

    /**
     * Users stay where they are, and the times of ramp and hold do not pass.
     *
     * @param until the drill ends then, unless it was resumed
     */
    public record Pause(
            @JsonProperty("since") Instant since,
            @JsonProperty("until") @SentAs("pausedUntil") Instant until) {}

    /** Result of a run. */
    public enum Verdict {
        PASSED,
        FAILED,
        /** The run did not start, or something else than the drill itself ended it early. */
        INCONCLUSIVE
    }

    public DrillRun {
        before = ImmutableMaps.sorted(before);
        during = ImmutableMaps.sorted(during);
        timeline = List.copyOf(timeline);
        findings = List.copyOf(findings);
        if (actor.isBlank() || reason.isBlank()) {
            throw new IllegalArgumentException("a drill needs an actor and a reason");
        }
    }

    /** A run that was just requested. */
    public static DrillRun accepted(
            String id,
            Drill drill,
            DrillLimits limits,
            String actor,
            String reason,
            SortedMap<RegionId, Shares> before,
            SortedMap<RegionId, Shares> during,
            Instant now) {
        return new DrillRun(
                id,
                1,
                drill,
                limits,
                actor,
                reason,
                now,
                Stage.ACCEPTED,
                now,
                now,
                before,
                during,
                Optional.empty(),
                DrillMeasurements.NOTHING,
                List.of(new Entry(now, "requested by " + actor + ": " + reason)),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    /** A run that was just requested, as one that first needs approvals. */
    public DrillRun awaiting(int approvals, Duration within) {
        return with(next -> {
            next.stage = Stage.AWAITING_APPROVAL;
            next.approval = Optional.of(new DrillApproval(approvals, requestedAt.plus(within), List.of()));
            next.note(
                    requestedAt,
                    "waits for the approval of " + (approvals == 1 ? "another person" : approvals + " other people"));
        });
    }

    /** A digest of what the run will do. People approve this. */
    public String plan() {
        return Sha256.hex(List.of(id, drill, limits, before, during).toString()).substring(0, 16);
    }

    /** When the run was free to start: at its request, or with its last approval. */
    public Instant releasedAt() {
        return approval.filter(asked -> !asked.given().isEmpty())
                .map(asked -> asked.given().getLast().at())
                .orElse(requestedAt);
    }

    /**
     * The interventions that the run needs now, as if an operator had entered them; empty unless it moves users.
     */
    public List<Intervention> interventions(Instant now) {
        return stage.drains() && drill instanceof Drill.Live live ? new DrillSteps(this, live).at(now) : List.of();
    }

    /** Whether it is the record of a real failover, and no drill. */
    public boolean real() {
        return drill instanceof Drill.RealFailover;
    }

    /** Whether it is a drill that has started and not ended. */
    public boolean running() {
        return !real() && stage != Stage.AWAITING_APPROVAL && !ended();
    }

    public boolean ended() {
        return stage == Stage.ENDED;
    }

    /** Empty while the run has not ended. */
    @SentAs(value = "verdict", form = IF_PRESENT)
    public Optional<Verdict> verdict() {
        return ended() ? outcome.map(this::verdict) : Optional.empty();
    }

    private Verdict verdict(DrillOutcome how) {
        return switch (how.by()) {
            case COMPLETED -> {
                List<DrillMeasurements.Result> results = objectives().stream()
                        .map(DrillMeasurements.Objective::result)
                        .toList();
                yield results.contains(DrillMeasurements.Result.MISSED) || (measured.relapsed() && !real())
                        ? Verdict.FAILED
                        : results.contains(DrillMeasurements.Result.UNKNOWN) ? Verdict.INCONCLUSIVE : Verdict.PASSED;
            }
            case STOPPED, ABANDONED -> Verdict.FAILED;
            case ABORTED, SUPERSEDED, REFUSED -> Verdict.INCONCLUSIVE;
        };
    }

    @SentAs("objectives")
    public List<DrillMeasurements.Objective> objectives() {
        return DrillResults.objectives(this);
    }

    /** The type of the event that reports this revision. */
    public Event.Type eventAfter(DrillRun earlier) {
        boolean cut = earlier.outcome.isEmpty()
                && outcome.filter(how -> how.by() != DrillOutcome.By.COMPLETED).isPresent();
        if (cut || verdict().equals(Optional.of(Verdict.FAILED))) {
            return Event.Type.DRILL_FAILED;
        }
        if (ended()) {
            return Event.Type.DRILL_ENDED;
        }
        return earlier.stage == Stage.ACCEPTED ? Event.Type.DRILL_STARTED : Event.Type.DRILL_PROGRESS;
    }

    /** The newest entry of the timeline as an event. */
    public Event event(Event.Type type, Instant now) {
        boolean completed =
                outcome.filter(how -> how.by() == DrillOutcome.By.COMPLETED).isPresent();
        String missed = objectives().stream()
                .filter(objective -> completed && ended() && objective.result() == DrillMeasurements.Result.MISSED)
                .map(objective -> "; objective missed: " + objective.what())
                .collect(Collectors.joining());
        return Event.of(
                        type,
                        now,
                        drill.name(),
                        "drill run " + id + ": " + timeline.getLast().sentence() + missed)
                .with("id", id)
                .with("stage", stage);
    }

    /** Ends the run on request of an operator, and users return. Without effect when they return already. */
    public DrillRun aborted(String by, Instant now) {
        return end(DrillOutcome.By.ABORTED, "aborted by " + by, now);
    }

    /** Ends the run's effect for this reason. Changes nothing when it is restoring shares already, or has ended. */
    public DrillRun end(DrillOutcome.By by, String because, Instant now) {
        DrillRun ending = with(next -> {
            next.outcome = Optional.of(new DrillOutcome(by, because));
            next.pause = Optional.empty();
        });
        return switch (stage) {
            case AWAITING_APPROVAL, ACCEPTED -> ending.reach(Stage.ENDED, now, because);
            case DRAINING, HOLDING -> ending.reach(Stage.RESTORING, now, because);
            case RESTORING, VERIFYING, ENDED -> this;
        };
    }

    /** The next revision, in another stage. */
    DrillRun reach(Stage reached, Instant now, String sentence) {
        return with(next -> {
                    next.stage = reached;
                    next.since = now;
                })
                .noted(now, sentence);
    }

    /** The next revision, with one more entry in the timeline. */
    DrillRun noted(Instant now, String sentence) {
        return with(next -> next.note(now, sentence)).renewed(now);
    }

    /** The next revision, renewed by the leader. */
    DrillRun renewed(Instant now) {
        return with(next -> {
            next.revision++;
            next.renewedAt = now;
        });
    }

    /** A copy with other measurements. */
    public DrillRun measuring(Consumer<DrillMeasurements.Draft> change) {
        return with(next -> next.measured = measured.with(change));
    }

    /** A finished run with the results of a simulation. */
    public DrillRun shown(
            SortedMap<RegionId, Shares> from,
            SortedMap<RegionId, Shares> to,
            DrillMeasurements known,
            List<Entry> added,
            DrillOutcome how) {
        return from(from, to).with(next -> {
            next.stage = Stage.ENDED;
            next.outcome = Optional.of(how);
            next.measured = known;
            added.forEach(entry -> next.note(entry.at(), entry.sentence()));
        });
    }

    /** A copy with the shares at its start. */
    public DrillRun from(SortedMap<RegionId, Shares> now, SortedMap<RegionId, Shares> then) {
        return with(next -> {
            next.before = now;
            next.during = then;
        });
    }

    /** A copy of a full failover with only its first name, because thousands take much room in the store. */
    public DrillRun withOneName() {
        return drill instanceof Drill.FullFailover all
                ? with(next -> next.drill = new Drill.FullFailover(
                        List.of(all.name()), all.cdn(), all.regions(), all.ramp(), all.hold(), all.max()))
                : this;
    }

    /** A changed copy. It has the same revision, unless the change says otherwise. */
    DrillRun with(Consumer<Draft> change) {
        Draft next = new Draft(this);
        change.accept(next);
        return new DrillRun(
                id,
                next.revision,
                next.drill,
                limits,
                actor,
                reason,
                requestedAt,
                next.stage,
                next.since,
                next.renewedAt,
                next.before,
                next.during,
                next.outcome,
                next.measured,
                next.timeline,
                next.approval,
                next.pause,
                next.findings);
    }

    /** The components that can change, while a copy is made. */
    static final class Draft {
        long revision;
        Drill drill;
        Stage stage;
        Instant since;
        Instant renewedAt;
        SortedMap<RegionId, Shares> before;
        SortedMap<RegionId, Shares> during;
        Optional<DrillOutcome> outcome;
        DrillMeasurements measured;
        Optional<DrillApproval> approval;
        Optional<Pause> pause;
        List<DrillFinding> findings;
        private final List<Entry> timeline;

        private Draft(DrillRun from) {
            revision = from.revision;
            drill = from.drill;
            findings = from.findings;
            stage = from.stage;
            since = from.since;
            renewedAt = from.renewedAt;
            before = from.before;
            during = from.during;
            outcome = from.outcome;
            measured = from.measured;
            approval = from.approval;
            pause = from.pause;
            timeline = new ArrayList<>(from.timeline);
        }

        /** Makes this the only entry of the timeline. */
        void restart(Instant at, String sentence) {
            timeline.clear();
            note(at, sentence);
        }

        void note(Instant at, String sentence) {
            if (timeline.size() < ENTRIES_MAX) {
                timeline.add(new Entry(at, sentence));
            }
        }
    }

    @SentAs("figures")
    List<DrillResults.Figure> figures() {
        return DrillResults.figures(this);
    }

    @SentAs("findings")
    List<DrillFinding> allFindings() {
        return DrillFindings.of(this);
    }

    record ApprovalOfPlan(
            @JsonProperty("plan") String plan,
            @JsonUnwrapped DrillApproval approval) {}

    @SentAs(value = "approval", form = IF_PRESENT)
    Optional<ApprovalOfPlan> approvalOfPlan() {
        return approval.map(needed -> new ApprovalOfPlan(plan(), needed));
    }
}
