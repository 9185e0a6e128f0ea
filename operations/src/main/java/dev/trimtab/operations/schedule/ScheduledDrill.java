package dev.trimtab.operations.schedule;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.DrillSchedule;
import dev.trimtab.core.spec.DrillTemplate;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillMeasurements;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillResults;
import dev.trimtab.operations.drill.DrillRun;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides what a schedule asks for now. A skipped run is never repeated. Of the times that no leader has served,
 * only the newest is listed, and only if the schedule has an earlier run.
 */
public final class ScheduledDrill {
    /** Longer than a restart or a change of leaders takes. A later start would surprise operators. */
    static final Duration LATE_MAX = Duration.ofMinutes(5);

    /** Runs start a moment after their time, which must not make a gap of 7d skip every second weekly run. */
    private static final Duration GAP_TOLERANCE = Duration.ofMinutes(1);

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** No token has a space in its name, so no person is taken for the requester. */
    private static final String ACTOR = "schedule ";

    private ScheduledDrill() {}

    /** The end of a run that waits for approvals, if its schedule is gone or no longer allows it. */
    public static Optional<DrillRun> withdrawn(DrillRun run, Spec spec, Instant now) {
        if (run.stage() != DrillRun.Stage.AWAITING_APPROVAL || !run.actor().startsWith(ACTOR)) {
            return Optional.empty();
        }
        return spec.drills().stream()
                .filter(template -> run.actor().equals(ACTOR + template.name()))
                .flatMap(template ->
                        template
                                .schedule()
                                .map(schedule ->
                                        schedule.obstacle(now, template.action().max()))
                                .stream())
                .findFirst()
                .orElse(Optional.of("its schedule was removed or disabled"))
                .map(why -> run.end(DrillOutcome.By.REFUSED, "skipped: " + why, now));
    }

    /**
     * The run for the newest time of a template, unless it is known already. Its id follows from the template and that time,
     * so the store takes it from one leader only.
     *
     * @return a run to start, or an ended one that says why it is skipped
     */
    public static Optional<DrillRun> due(DrillTemplate template, RoundView round, List<DrillRun> runs, Instant now) {
        return template.schedule()
                .flatMap(schedule -> schedule.latest(template.name(), now)
                        .flatMap(due -> run(template, schedule, due, round, runs, now)));
    }

    private static Optional<DrillRun> run(
            DrillTemplate template,
            DrillSchedule schedule,
            DrillSchedule.Due due,
            RoundView round,
            List<DrillRun> runs,
            Instant now) {
        String id = "drill-" + template.name() + "-" + STAMP.format(due.at());
        String actor = ACTOR + template.name();
        List<String> known = runs.stream()
                .filter(run -> run.actor().equals(actor))
                .map(DrillRun::id)
                .toList();
        boolean late = now.isAfter(due.start().plus(LATE_MAX));
        // Unless its newest run is an earlier one, the schedule may not have existed at that time.
        boolean missed = !known.isEmpty() && Collections.max(known).compareTo(id) < 0;
        if (known.contains(id) || (late && !missed)) {
            return Optional.empty();
        }
        List<SteeredName> names = DrillTemplates.names(template, round);
        Drill drill = DrillTemplates.drill(template, names, round, now);
        DrillRun run = DrillRun.accepted(
                id,
                drill,
                DrillTemplates.limits(template.objectives(), DrillTemplates.guardrails(template.action())),
                actor,
                "due at " + schedule.local(due.at()),
                new TreeMap<>(),
                new TreeMap<>(),
                now);
        if (late) {
            return Optional.of(skipped(
                    run,
                    "no leader started it within " + LATE_MAX.toMinutes() + " min after "
                            + schedule.local(due.start())));
        }
        Duration lasts = template.action().max();
        List<String> reasons = new ArrayList<>();
        schedule.obstacle(now, lasts).ifPresent(reasons::add);
        tooSoon(schedule, drill, runs, now).ifPresent(reasons::add);
        if (names.isEmpty()) {
            reasons.add(DrillTemplates.withoutNames(drill.cdn()));
        }
        if (!reasons.isEmpty()) {
            return Optional.of(skipped(run, String.join("; ", reasons)));
        }
        return Optional.of(DrillTemplates.approvals(drill, round.spec())
                .map(needed -> run.awaiting(needed.required(), schedule.slack(now, lasts, needed.within())))
                .orElse(run));
    }

    private static Optional<String> tooSoon(DrillSchedule schedule, Drill drill, List<DrillRun> runs, Instant now) {
        Instant since = now.minus(schedule.minGap()).plus(GAP_TOLERANCE);
        Set<SteeredName> names = Set.copyOf(drill.names());
        return runs.stream()
                .filter(run -> schedule.minGap().isPositive()
                        && run.drill().kind() == drill.kind()
                        && DrillCoverage.started(run))
                .filter(run -> run.requestedAt().isAfter(since))
                .filter(run -> run.drill().names().stream().anyMatch(names::contains))
                .max(Comparator.comparing(DrillRun::requestedAt))
                .map(run -> "drill run " + run.id() + " started "
                        + DrillResults.text(Duration.between(run.requestedAt(), now)) + " ago, and minGap is "
                        + DrillResults.text(schedule.minGap()));
    }

    /** A run that was just requested, as one that has ended without a start. It is still the first revision. */
    public static DrillRun skipped(DrillRun run, String why) {
        String because = "skipped: " + why;
        return run.withOneName()
                .shown(
                        run.before(),
                        run.during(),
                        DrillMeasurements.NOTHING,
                        List.of(new DrillRun.Entry(run.requestedAt(), because)),
                        new DrillOutcome(DrillOutcome.By.REFUSED, because));
    }
}
