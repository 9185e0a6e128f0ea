package dev.trimtab.operations.round;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.TargetComparison;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.safety.TargetRules;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.status.JudgingNetworks;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Raises an event when a problem begins that an operator must know about, and one when it ends. Used only by the thread
 * of the control loop.
 */
final class AlarmEvents {
    private final EventSink events;
    /** Problems that affect all names, by the event about their start. */
    private final Set<Event.Type> raised = EnumSet.noneOf(Event.Type.class);

    private final Set<SteeredName> failing = new HashSet<>();
    private final Set<SteeredName> withoutQuorum = new HashSet<>();
    private final Set<SteeredName> orphaned = new HashSet<>();
    /** Names with a problem in this round, or with one that may have ended. */
    private final Set<SteeredName> changed = new LinkedHashSet<>();

    private final ProviderDivergence divergence;
    private final FailoverAlarm failovers;
    /** The newest round in which at least one name had enough networks for a verdict, or the first round. */
    private Optional<Instant> judgedAt = Optional.empty();

    private Optional<Instant> startedAt = Optional.empty();
    private boolean reportedOnce;
    private Optional<Spec> counted = Optional.empty();
    private int leastNeeded;
    private Interventions before = Interventions.NONE;

    AlarmEvents(EventSink events) {
        this.events = events;
        this.divergence = new ProviderDivergence(events);
        this.failovers = new FailoverAlarm(events);
    }

    private void seen(Spec spec, NameView view, Instant now) {
        divergence.seen(view, now);
        failovers.seen(spec, view);
        SteeredName name = view.spec().name();
        if (allFail(spec, view) || view.withoutQuorum() || failing.contains(name) || withoutQuorum.contains(name)) {
            changed.add(name);
        }
    }

    private static boolean allFail(Spec spec, NameView view) {
        return TargetRules.allTargetsFail(spec, view.spec(), view.verdicts());
    }

    /** Whether a fault of all targets goes on. With intermittent errors, the verdicts alone would end it by chance. */
    private static boolean allKeepFailing(Spec spec, NameView view) {
        return view.verdicts().values().stream()
                .flatMap(byCdn -> byCdn.values().stream())
                .filter(verdict -> spec.cdn(verdict.target().cdn()).kind() != CdnKind.STATIC)
                .allMatch(TargetComparison::keepsFailing);
    }

    /** Whether this controller may still lack the first reports of the agents. */
    private boolean justStarted(NameView view, Instant now) {
        return startedAt
                .filter(at -> !ClockSkewGuard.passed(at, view.spec().detect().staleAfter(), now))
                .isPresent();
    }

    /** @param interventions in force in this round, of operators and drills */
    void raise(RoundView round, Interventions interventions) {
        Instant now = round.at();
        startedAt = startedAt.or(() -> Optional.of(now));
        round.processed().forEach(view -> seen(round.spec(), view, now));
        long fresh = round.vantages().values().stream()
                .filter(RoundView.AgentView::fresh)
                .count();
        JudgingNetworks judging = JudgingNetworks.of(round);
        boolean blind = judging.counting() < leastNeeded(round.spec());
        edge(
                raised,
                Event.Type.BLIND,
                blind && waitedLongEnough(round, fresh),
                () -> Event.of(
                        Event.Type.BLIND,
                        now,
                        "no target has a verdict: " + judging.sentence()
                                + ". DNS is not changed, even if a target fails"),
                () -> Event.of(Event.Type.QUORUM_RESTORED, now, "enough networks report again: " + judging.sentence()));
        reportedOnce |= fresh > 0;
        judgedAt = blind ? judgedAt : Optional.of(now);
        controlGroups(round, fresh, now);
        changed.forEach(name -> Optional.ofNullable(round.names().get(name)).ifPresent(view -> targets(round, view)));
        changed.clear();
        failovers.raise(round);
        divergence.retain(round.spec().names().keySet());
        divergence.raise(round);
        orphans(round, now);
        expired(interventions, now);
    }

    /** The smallest number of networks that is enough for a verdict on any name. */
    @SuppressWarnings("ReferenceEquality") // an equal but different object only costs a repeated calculation
    private int leastNeeded(Spec spec) {
        if (counted.filter(before -> before == spec).isEmpty()) {
            counted = Optional.of(spec);
            leastNeeded = spec.vantages().isEmpty()
                    ? 0
                    : spec.names().values().stream()
                            .mapToInt(name -> name.quorum().reporting())
                            .min()
                            .orElse(1);
        }
        return leastNeeded;
    }

    /**
     * Whether missing networks are reported now. When all agents stop reporting, this is reported immediately. Other
     * causes, and a controller that just started, get as long as a probe result stays valid.
     */
    private boolean waitedLongEnough(RoundView round, long fresh) {
        Instant now = round.at();
        Instant since = judgedAt.map(at -> ClockSkewGuard.happened(at, now)).orElse(now);
        judgedAt = Optional.of(since);
        if (reportedOnce && fresh == 0) {
            return true;
        }
        Duration patience = round.spec().names().values().stream()
                .map(name -> name.detect().staleAfter())
                .reduce(RoundView.AgentView.REPORT_AGE_MAX, (a, b) -> a.compareTo(b) < 0 ? b : a);
        return now.isAfter(since.plus(patience));
    }

    /**
     * Reports an event when agents report but all of them are muted. Without it, this looks like any lost quorum.
     */
    private void controlGroups(RoundView round, long fresh, Instant now) {
        boolean noneCounts = round.vantages().values().stream()
                .filter(RoundView.AgentView::fresh)
                .allMatch(vantage -> vantage.muted().isPresent());
        edge(
                raised,
                Event.Type.ALL_TARGETS_RED,
                fresh > 0 && noneCounts,
                () -> Event.of(
                        Event.Type.ALL_TARGETS_RED,
                        now,
                        "none of " + fresh + " reporting agents reaches its control group, so our own probes are"
                                + " suspect; DNS is not changed"),
                () -> Event.of(Event.Type.QUORUM_RESTORED, now, "agents reach their control group again"));
    }

    /** Reports interventions that have reached their end time. The API reports those that an operator ended. */
    private void expired(Interventions interventions, Instant now) {
        for (Intervention old : before.active()) {
            if (!old.activeAt(now)
                    && interventions.active().stream().noneMatch(one -> one.id().equals(old.id()))
                    && !now.isBefore(old.claim().until())) {
                Event.Type type = switch (old) {
                    case Intervention.Drain drain -> Event.Type.DRAIN_ENDED;
                    case Intervention.Pin pin -> Event.Type.PIN_ENDED;
                    case Intervention.Freeze freeze -> Event.Type.FREEZE_ENDED;
                };
                events.accept(Event.of(
                                type,
                                now,
                                old.id() + " of " + old.claim().actor() + " has reached its end time: "
                                        + old.claim().reason())
                        .with("id", old.id()));
            }
        }
        before = interventions;
    }

    private void orphans(RoundView round, Instant now) {
        for (SteeredName orphan : round.orphans()) {
            if (orphaned.add(orphan)) {
                events.accept(Event.of(
                        Event.Type.NAME_ORPHANED,
                        now,
                        orphan,
                        orphan + " is no longer configured; its records stay until `trimtab retire " + orphan + "`"));
            }
        }
        orphaned.retainAll(round.orphans());
    }

    /** Reports when all targets of a name fail, and when none has a quorum. */
    private void targets(RoundView round, NameView view) {
        SteeredName name = view.spec().name();
        edge(
                failing,
                name,
                allFail(round.spec(), view) || (failing.contains(name) && allKeepFailing(round.spec(), view)),
                () -> Event.of(
                        Event.Type.ALL_TARGETS_RED,
                        round.at(),
                        name,
                        "all targets of " + name + " fail at the same time, so the origin or our own probes are"
                                + " suspect; most moves are held"),
                () -> Event.of(
                        Event.Type.VERDICT_CHANGED, round.at(), name, "not all targets of " + name + " fail any more"));
        edge(
                withoutQuorum,
                name,
                view.withoutQuorum() && (withoutQuorum.contains(name) || !justStarted(view, round.at())),
                () -> Event.of(
                        Event.Type.QUORUM_LOST,
                        round.at(),
                        name,
                        "no target of " + name + " has a quorum; DNS is not changed"),
                () -> Event.of(
                        Event.Type.QUORUM_RESTORED, round.at(), name, "targets of " + name + " have a quorum again"));
    }

    private <T> void edge(Set<T> on, T key, boolean is, Supplier<Event> begins, Supplier<Event> ends) {
        if (is && on.add(key)) {
            events.accept(begins.get());
        } else if (!is && on.remove(key)) {
            events.accept(ends.get());
        }
    }
}
