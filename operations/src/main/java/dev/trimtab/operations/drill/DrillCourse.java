package dev.trimtab.operations.drill;

import static dev.trimtab.operations.drill.DrillResults.text;

import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.operations.drill.DrillMeasurements.Sample;
import dev.trimtab.operations.drill.DrillOutcome.By;
import dev.trimtab.operations.drill.DrillRun.Stage;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides the next stage of a live drill: move users in steps, hold, return them, verify. Any problem on the way ends
 * the drill's effect, and users return. Each function returns the same object, or the next revision.
 *
 * <p>The way back is stored before any user moves. A drill ends with its leader: the next one ends it in its first
 * round, and without a leader its effect lapses after a minute.
 *
 * <p>If the next leader continued the drill, it would move more users just after the loss of a controller. The measured
 * times would also include the change of leaders. If the effect only lapsed, users would stay away for up to a minute
 * longer. Runs that have not begun, or whose users return already, pass to the next leader.
 */
public final class DrillCourse {
    /** How often the leader renews a running drill. */
    static final Duration RENEWED_EVERY = Duration.ofSeconds(20);

    /** The drill stops when a step takes this many times its limit. */
    static final int PATIENCE = 3;

    /** Name servers and resolvers normally answer much earlier. Otherwise a separate alert reports the problem. */
    static final Duration VERIFIED_WITHIN = Duration.ofMinutes(10);

    /** A check of the name servers that takes longer says in the timeline what it waits for. */
    static final Duration WAIT_EXPLAINED_AFTER = Duration.ofSeconds(15);

    private static final String WAITS_FOR_SERVERS =
            "users are back, so an abort changes nothing. The drill waits up to " + VERIFIED_WITHIN.toMinutes()
                    + " min for the name servers of ";

    /** A return may wait for the approval of an operator. After this time the drill ends without it. */
    static final Duration RESTORED_WITHIN = Duration.ofHours(24);

    /** The average share of many names changes a little in every round. A smaller change is not worth a write. */
    private static final int AVERAGE_CHANGE_BP = 100;

    private DrillCourse() {}

    /** Ends a run that has waited too long for people. */
    public static DrillRun waiting(DrillRun run, Instant now) {
        Duration waited = Duration.between(run.requestedAt(), now);
        if (run.drill() instanceof Drill.Access access && waited.compareTo(access.within()) > 0) {
            return run.end(
                    By.COMPLETED,
                    access.person().orElse("the person on call") + " did not check in within " + text(access.within()),
                    now);
        }
        return run.approval()
                .filter(approval -> run.stage() == Stage.AWAITING_APPROVAL && !now.isBefore(approval.until()))
                .map(approval -> run.end(
                        By.REFUSED,
                        "not started: " + approval.given().size() + " of " + approval.required() + " approvals after "
                                + text(waited),
                        now))
                .orElse(run);
    }

    /** A live drill after another round of the leader. */
    public static DrillRun next(DrillRun stored, Drill.Live drill, DrillObservation seen, Instant now) {
        DrillRun run = stored.with(next -> next.measured = stored.measured().with(seen.sample()));
        DrillRun next = switch (run.stage()) {
            case ACCEPTED -> begin(run, drill, seen, now);
            case DRAINING -> stop(run, drill, seen, now).orElseGet(() -> move(run, drill, seen, now));
            case HOLDING -> stop(run, drill, seen, now).orElseGet(() -> hold(run, drill, seen, now));
            case RESTORING -> relapse(run, drill, seen, now).orElseGet(() -> restore(run, drill, seen, now));
            case VERIFYING -> relapse(run, drill, seen, now).orElseGet(() -> verify(run, seen, now));
            case AWAITING_APPROVAL, ENDED -> stored;
        };
        if (next.revision() != stored.revision()) {
            return next;
        }
        boolean due = run.stage().drains() && !now.isBefore(run.renewedAt().plus(RENEWED_EVERY));
        return due || news(drill, stored.measured(), seen.sample()) ? next.renewed(now) : stored;
    }

    /** Whether a sample is worth a write to the store: the share has changed, or the origin has a new peak. */
    private static boolean news(Drill.Live drill, DrillMeasurements known, Sample sample) {
        int leastBp = drill.names().size() == 1 ? 1 : AVERAGE_CHANGE_BP;
        return known.samples().isEmpty()
                || Math.abs(known.samples().getLast().shareBp() - sample.shareBp()) >= leastBp
                || sample.originRps().orElse(-1L) > known.originPeakRps().orElse(-1L);
    }

    private static Optional<DrillRun> stop(DrillRun run, Drill.Live drill, DrillObservation seen, Instant now) {
        if (seen.trouble().isPresent()) {
            return seen.trouble().map(trouble -> run.end(trouble.by(), trouble.because(), now));
        }
        Duration silent = Duration.between(run.renewedAt(), now);
        if (silent.compareTo(DrillRun.LEASE) > 0) {
            return Optional.of(
                    run.end(By.ABANDONED, "no leader renewed the drill for " + silent.toSeconds() + " s", now));
        }
        if (!now.isBefore(run.releasedAt().plus(drill.max()))) {
            return Optional.of(
                    run.end(By.STOPPED, "the maximum time of " + drill.max().toSeconds() + " s is over", now));
        }
        return run.pause()
                .filter(pause -> !now.isBefore(pause.until()))
                .map(pause -> run.end(
                        By.ABORTED,
                        "the pause reached its limit of " + text(Duration.between(pause.since(), pause.until())),
                        now));
    }

    private static DrillRun begin(DrillRun run, Drill.Live drill, DrillObservation seen, Instant now) {
        Duration waited = Duration.between(run.releasedAt(), now);
        if (waited.compareTo(DrillRun.LEASE) > 0) {
            return run.end(
                    By.REFUSED,
                    "not started: there was no leader for " + waited.toSeconds() + " s after the request",
                    now);
        }
        return seen.trouble()
                .map(trouble -> run.end(By.REFUSED, trouble.because(), now))
                .orElseGet(() -> run.reach(
                        Stage.DRAINING,
                        now,
                        (drill.leavesCdn()
                                        ? "users leave " + drill.cdn()
                                        : Shares.percent(drill.shareBp()) + " of the users go to " + drill.cdn())
                                + (drill.steps() == 1
                                        ? " at once"
                                        : " in steps over " + drill.ramp().toSeconds() + " s")));
    }

    private static DrillRun move(DrillRun run, Drill.Live drill, DrillObservation seen, Instant now) {
        DrillSteps steps = new DrillSteps(run, drill);
        if (steps.step(now) < drill.steps()) {
            return run;
        }
        Instant lastStep = steps.lastStep();
        if (seen.moved() && seen.heldAt().isPresent()) {
            Duration applied = between(lastStep, seen.heldAt().get());
            return run.measuring(next -> {
                        next.decided = Optional.of(between(lastStep, seen.publishedAt()));
                        next.applied = Optional.of(applied);
                        seen.accepted().forEach((provider, at) -> next.accepted.put(provider, between(lastStep, at)));
                    })
                    .reach(Stage.HOLDING, now, "all providers accepted the last step after " + text(applied));
        }
        Duration since = between(lastStep, now);
        return since.compareTo(run.limits().applied().multipliedBy(PATIENCE)) > 0
                ? run.end(
                        By.STOPPED,
                        "not all providers accepted the last step within " + since.toSeconds() + " s, " + PATIENCE
                                + " times the limit",
                        now)
                : run;
    }

    private static DrillRun hold(DrillRun before, Drill.Live drill, DrillObservation seen, Instant now) {
        DrillRun run = before.with(next -> {
            if (drill.leavesCdn()) {
                next.measured =
                        next.measured.following(seen, before.limits().followed(), now, news -> next.note(now, news));
            }
            next.measured = next.measured.afterTwoTtls(seen, now);
        });
        DrillMeasurements known = before.measured();
        if (!run.measured().followed().equals(known.followed())
                || !run.measured().lateBp().equals(known.lateBp())
                || !run.measured().leftBp().equals(known.leftBp())) {
            return run.renewed(now);
        }
        if (run.pause().isPresent() || now.isBefore(run.since().plus(drill.hold()))) {
            return run;
        }
        return run.with(next -> next.measured = next.measured.movedUntil(seen.sample(), drill.leavesCdn()))
                .end(By.COMPLETED, "held for " + drill.hold().toSeconds() + " s as planned", now);
    }

    private static Optional<DrillRun> relapse(DrillRun run, Drill.Live drill, DrillObservation seen, Instant now) {
        boolean completed =
                run.outcome().filter(how -> how.by() == By.COMPLETED).isPresent();
        return completed && drill.leavesCdn() && seen.fails() && !run.measured().relapsed()
                ? Optional.of(run.measuring(next -> next.relapsed = true)
                        .noted(now, drill.cdn() + " fails while its users return"))
                : Optional.empty();
    }

    private static DrillRun restore(DrillRun run, Drill.Live drill, DrillObservation seen, Instant now) {
        if (seen.back() && seen.heldAt().isPresent()) {
            Duration restored = between(run.since(), seen.heldAt().get());
            String back = restored.isZero() ? " has its share already" : " has its share back after " + text(restored);
            return run.measuring(next -> next.restored = Optional.of(restored))
                    .reach(Stage.VERIFYING, now, drill.cdn() + back);
        }
        return Duration.between(run.since(), now).compareTo(RESTORED_WITHIN) > 0
                ? run.reach(
                        Stage.ENDED,
                        now,
                        drill.cdn() + " did not get its share back within " + RESTORED_WITHIN.toHours() + " h")
                : run;
    }

    private static DrillRun verify(DrillRun run, DrillObservation seen, Instant now) {
        if (seen.unanswered().isEmpty()) {
            return run.reach(Stage.ENDED, now, "all authoritative servers answer the shares from before the drill");
        }
        String why = seen.unanswered().get();
        Duration waited = Duration.between(run.since(), now);
        if (waited.compareTo(VERIFIED_WITHIN) > 0) {
            return run.reach(
                    Stage.ENDED,
                    now,
                    "not all authoritative servers answered the shares from before the drill within "
                            + VERIFIED_WITHIN.toMinutes() + " min; " + why);
        }
        boolean explains = waited.compareTo(WAIT_EXPLAINED_AFTER) >= 0
                && run.timeline().size() < DrillRun.ENTRIES_MAX
                && run.timeline().stream().noneMatch(entry -> entry.sentence().startsWith(WAITS_FOR_SERVERS));
        return explains ? run.noted(now, WAITS_FOR_SERVERS + why) : run;
    }

    /** A run none of whose names is configured any more. Their records stay, so no share can be given back. */
    public static DrillRun unsteered(DrillRun run, Instant now) {
        String sentence = run.drill().name() + " is no longer steered";
        return run.stage() == Stage.RESTORING || run.stage() == Stage.VERIFYING
                ? run.reach(Stage.ENDED, now, sentence + ", so users cannot return")
                : run.end(run.stage().drains() ? By.STOPPED : By.REFUSED, sentence, now);
    }

    /** A run that waits for the users of a released name. Nothing is written for that name, so they would never return. */
    public static DrillRun released(DrillRun run, SteeredName name, Instant now) {
        String sentence = name.withoutDot() + " is released, so the drill no longer waits for users to return";
        // An operator's release is no missed objective, but it excuses no earlier failure.
        boolean faultless =
                run.outcome().filter(how -> how.by() == By.COMPLETED).isPresent()
                        && !run.measured().relapsed()
                        && run.objectives().stream().noneMatch(one -> one.result() == DrillMeasurements.Result.MISSED);
        return run.with(next -> next.outcome =
                        faultless ? Optional.of(new DrillOutcome(By.SUPERSEDED, sentence)) : run.outcome())
                .reach(Stage.ENDED, now, sentence);
    }

    static Duration between(Instant from, Instant to) {
        return to.isBefore(from) ? Duration.ZERO : Duration.between(from, to);
    }
}
