package dev.trimtab.operations.round;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillCourse;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.port.DrillStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Carries out drill runs. Every controller derives the interventions of a run from its stored state. Only the leader
 * changes that state, and a change counts only after it was stored.
 *
 * <p>Before the first step, the leader plans every name of the drill once. At 10,000 names, that delays one round by
 * seconds.
 */
final class DrillRunner {
    /** Pause between checks of the other names for failures. */
    private static final Duration OTHERS_EVERY = Duration.ofSeconds(1);

    /** A drill with more names is advanced only every {@link #OTHERS_EVERY}, because each look costs time for each name. */
    private static final int FEW_NAMES = 100;

    private final Supplier<List<Intervention>> interventions;
    private final DrillStore drills;
    private final EventSink events;
    /** How this leader has ended the drains of runs, by run, even if that could not be stored. */
    private final Map<String, DrillRun> ends = new HashMap<>();

    /** The live drill that this controller started last, and under which lease. Only one moves users at a time. */
    private Optional<Holder> holder = Optional.empty();

    private record Holder(String run, Optional<Long> fence) {}

    private Instant othersAt = Instant.EPOCH;
    /** The drills with many names that were advanced a moment ago, and when. */
    private final Map<String, Instant> advancedAt = new HashMap<>();

    DrillRunner(Supplier<List<Intervention>> interventions, DrillStore drills, EventSink events) {
        this.interventions = interventions;
        this.drills = drills;
        this.events = events;
    }

    /** Interventions of the drills in progress. */
    List<Intervention> interventions(Instant now) {
        return drills.all().stream()
                .filter(run -> !ends.containsKey(run.id()))
                // Only the leader of a drill takes its next step.
                .flatMap(run -> run
                        .interventions(
                                holder.filter(me -> me.run().equals(run.id())).isPresent() ? now : run.renewedAt())
                        .stream())
                .toList();
    }

    /** Called by the leader in every round. */
    void advance(RoundView round) {
        for (DrillRun stored : drills.all()) {
            if (stored.ended() || stored.real()) {
                ends.remove(stored.id());
                continue;
            }
            DrillRun end = ends.get(stored.id());
            if (end != null && stored.stage().drains()) {
                // An operator's command may have taken the revision of that end.
                DrillOutcome how = end.outcome().orElseThrow();
                store(stored, stored.end(how.by(), how.because(), end.since()), round.at());
                continue;
            }
            if (stored.drill().names().size() > FEW_NAMES && !manyNamesDue(stored, round)) {
                continue;
            }
            DrillRun next = stored.drill() instanceof Drill.Live drill && stored.running()
                    ? next(stored, DrillNames.of(round, drill))
                    : waiting(stored, round.at());
            if (next.revision() != stored.revision()) {
                store(stored, next, round.at());
            }
        }
    }

    private boolean manyNamesDue(DrillRun run, RoundView round) {
        Instant now = round.at();
        advancedAt.values().removeIf(at -> now.isBefore(at) || !now.isBefore(at.plus(OTHERS_EVERY)));
        // A failing name ignores the drill, which must end before that name recovers and follows it again.
        return advancedAt.putIfAbsent(run.id(), now) == null
                || (run.stage().drains()
                        && round.processed().stream()
                                .anyMatch(name -> failing(name).isPresent()));
    }

    private DrillRun waiting(DrillRun run, Instant now) {
        return Interventions.at(now, interventions.get())
                .freezeOf(run.drill().name(), Intervention.Freeze.Scope.DRILLS)
                .map(freeze -> run.end(DrillOutcome.By.SUPERSEDED, priority(freeze), now))
                .orElseGet(() -> DrillCourse.waiting(run, now));
    }

    private static String priority(Intervention intervention) {
        return intervention.id() + " of " + intervention.claim().actor() + " has priority: "
                + intervention.claim().reason();
    }

    private DrillRun next(DrillRun stored, DrillNames names) {
        RoundView round = names.round();
        if (names.names().isEmpty()) {
            return DrillCourse.unsteered(stored, round.at());
        }
        DrillRun run = stored;
        Optional<DrillOutcome> trouble = Optional.empty();
        Holder me = new Holder(run.id(), round.lease().map(Leadership.Lease::fence));
        if (stored.stage() == DrillRun.Stage.ACCEPTED) {
            // Once more, because the controller that accepted the request may have known less than the leader.
            DrillPreflight may = DrillPreflight.of(round, stored, interventions.get(), drills.all(), round.at());
            run = stored.approval().isPresent() ? stored : stored.from(may.before(), may.during());
            trouble = Optional.of(String.join("; ", may.objections()))
                    .filter(objections -> !objections.isEmpty())
                    .map(objections -> new DrillOutcome(DrillOutcome.By.REFUSED, "not started: " + objections));
            holder = trouble.isEmpty() ? Optional.of(me) : holder;
        } else if (stored.stage().drains()) {
            // Nobody has watched the guardrails since the leader was lost, and that loss may be part of a real outage.
            trouble = holder.equals(Optional.of(me))
                    ? trouble(names, stored)
                    : Optional.of(
                            new DrillOutcome(DrillOutcome.By.ABANDONED, "the leader that ran the drill was lost"));
        }
        DrillRun next = DrillCourse.next(run, names.drill(), names.observation(run, trouble), round.at());
        boolean waits = next.stage() == DrillRun.Stage.RESTORING && next.revision() == stored.revision();
        return waits
                ? names.released()
                        .map(name -> DrillCourse.released(next, name, round.at()))
                        .orElse(next)
                : next;
    }

    private void store(DrillRun run, DrillRun next, Instant now) {
        // The drain ends even if the store fails, because it must not delay a failover.
        boolean ended = run.stage().drains() && !next.stage().drains() && ends.putIfAbsent(run.id(), next) == null;
        try {
            if (drills.put(next) && next.timeline().size() > run.timeline().size()) {
                events.accept(next.event(next.eventAfter(run), now));
            }
        } catch (StoreException away) {
            // The next round tries again. A run that is not renewed lapses.
            if (ended) {
                events.accept(Event.of(
                                Event.Type.DRILL_FAILED,
                                now,
                                run.drill().name(),
                                "drill run " + run.id() + " ends, but this could not be stored yet: "
                                        + next.timeline().getLast().sentence())
                        .with("id", run.id()));
            }
        }
    }

    private Optional<DrillOutcome> trouble(DrillNames names, DrillRun run) {
        Interventions operators = Interventions.at(names.round().at(), interventions.get());
        return operators.active().stream()
                .filter(intervention -> run.drill().names().stream().anyMatch(intervention::concerns))
                .findFirst()
                .map(intervention -> new DrillOutcome(DrillOutcome.By.SUPERSEDED, priority(intervention)))
                .or(() -> names.names().stream()
                        .flatMap(name -> failing(name).stream())
                        .findFirst())
                .or(() -> DrillGuardrails.broken(names, run).stream()
                        .findFirst()
                        .map(harm -> new DrillOutcome(DrillOutcome.By.STOPPED, harm)))
                .or(() -> elsewhere(names.round(), run.releasedAt()));
    }

    private static Optional<DrillOutcome> failing(NameView seen) {
        return seen.verdicts().values().stream()
                .flatMap(byCdn -> byCdn.values().stream())
                .filter(verdict -> verdict.state().fails())
                .findFirst()
                .map(DrillRunner::superseded);
    }

    private static DrillOutcome superseded(Verdict verdict) {
        return new DrillOutcome(
                DrillOutcome.By.SUPERSEDED,
                "a real failure has priority: " + verdict.target() + " in region " + verdict.region() + ", "
                        + verdict.reason());
    }

    /** Whether another name began to fail. The drill then ends, so that operators can handle the failure. */
    private Optional<DrillOutcome> elsewhere(RoundView round, Instant begun) {
        if (round.at().isBefore(othersAt.plus(OTHERS_EVERY)) && !round.at().isBefore(othersAt)) {
            return Optional.empty();
        }
        othersAt = round.at();
        for (NameView other : round.names().values()) {
            if (!other.spec().steered()) {
                continue;
            }
            for (SortedMap<CdnId, Verdict> byCdn : other.verdicts().values()) {
                for (Verdict verdict : byCdn.values()) {
                    if (verdict.state() == Verdict.State.UNHEALTHY
                            && verdict.since().isAfter(begun)) {
                        return Optional.of(superseded(verdict));
                    }
                }
            }
        }
        return Optional.empty();
    }
}
