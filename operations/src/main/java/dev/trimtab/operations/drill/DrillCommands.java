package dev.trimtab.operations.drill;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What operators can do with a run that exists. A repeated command changes nothing. */
public final class DrillCommands {
    /** The result of a command. */
    public sealed interface Answer {
        /** @param run with a new revision if the command has changed it */
        record Done(DrillRun run) implements Answer {}

        record Refused(String why) implements Answer {}
    }

    /** Begins the name of a person who came through single sign-on. */
    public static final String SINGLE_SIGN_ON = "sso:";

    /** Begins the name of an emergency account, which any person may have used. */
    public static final String EMERGENCY = "emergency:";

    private DrillCommands() {}

    public static Answer pause(DrillRun run, String actor, Duration longest, Instant now) {
        if (!run.stage().drains() || !(run.drill() instanceof Drill.Live live)) {
            return new Answer.Refused("a drill can be paused only while it moves users or holds them");
        }
        Instant holds = run.stage() == DrillRun.Stage.HOLDING
                ? run.since()
                : new DrillSteps(run, live).lastStep().plus(run.limits().applied());
        Duration spare =
                Duration.between(holds.plus(live.hold()), run.releasedAt().plus(live.max()));
        if (run.pause().isEmpty() && !spare.isPositive()) {
            return new Answer.Refused(
                    "after a pause this drill could not finish within its maximum time: let it run, or abort it");
        }
        Instant until = now.plus(spare.compareTo(longest) < 0 ? spare : longest);
        return run.pause().isPresent()
                ? new Answer.Done(run)
                : change(
                        run,
                        now,
                        "paused by " + actor + "; the drill ends at " + until.truncatedTo(ChronoUnit.SECONDS)
                                + " unless it is resumed",
                        next -> next.pause = Optional.of(new DrillRun.Pause(now, until)));
    }

    public static Answer resume(DrillRun run, String actor, Instant now) {
        if (!run.stage().drains() || !(run.drill() instanceof Drill.Live live)) {
            return new Answer.Refused("a drill can be resumed only while it moves users or holds them");
        }
        if (run.pause().isEmpty()) {
            return new Answer.Done(run);
        }
        Instant paused = run.pause().get().since();
        // After the last step, the wait for the providers went on during the pause.
        boolean waited =
                run.stage() == DrillRun.Stage.DRAINING && !paused.isBefore(new DrillSteps(run, live).lastStep());
        Instant from = paused.isAfter(run.since()) ? paused : run.since();
        Duration lost = waited || now.isBefore(from) ? Duration.ZERO : Duration.between(from, now);
        return change(run, now, "resumed by " + actor, next -> {
            next.since = run.since().plus(lost);
            next.pause = Optional.empty();
        });
    }

    /** @param plan the {@link DrillRun#plan} that the person has seen */
    public static Answer approve(DrillRun run, String actor, String plan, Instant now) {
        if (run.approval().isEmpty()) {
            return new Answer.Refused("this drill needs no approval");
        }
        DrillApproval approval = run.approval().get();
        if (!plan.equals(run.plan())) {
            return new Answer.Refused(
                    "this drill has another plan: look at it again with trimtab drill report " + run.id());
        }
        if (actor.startsWith(EMERGENCY) || run.actor().startsWith(EMERGENCY)) {
            return new Answer.Refused(
                    "an emergency account names no person, so it cannot approve a drill, or request one that needs approval");
        }
        if (approval.given().stream().anyMatch(given -> samePerson(given.actor(), actor))) {
            return new Answer.Done(run);
        }
        if (run.stage() != DrillRun.Stage.AWAITING_APPROVAL || !now.isBefore(approval.until())) {
            return new Answer.Refused("this drill no longer waits for an approval");
        }
        if (samePerson(actor, run.actor())) {
            return new Answer.Refused(actor + " has requested this drill, so another person must approve it");
        }
        List<DrillApproval.Given> given = new ArrayList<>(approval.given());
        given.add(new DrillApproval.Given(actor, now));
        return change(run, now, "plan " + plan + " approved by " + actor, next -> {
            next.approval = Optional.of(new DrillApproval(approval.required(), approval.until(), given));
            if (approval.missing() == 1) {
                next.stage = DrillRun.Stage.ACCEPTED;
                next.since = now;
            }
        });
    }

    /** A token that is named after its user is the same person as that user's single sign-on. */
    private static boolean samePerson(String one, String other) {
        return one.replaceFirst("^" + SINGLE_SIGN_ON, "")
                .equalsIgnoreCase(other.replaceFirst("^" + SINGLE_SIGN_ON, ""));
    }

    /**
     * Ends an access drill. An emergency account counts for any person.
     *
     * @param obstacle why the dry run of the drain would not have moved the users
     */
    public static Answer checkIn(DrillRun run, String actor, Optional<String> obstacle, Instant now) {
        if (!(run.drill() instanceof Drill.Access access)) {
            return new Answer.Refused("this is no access drill");
        }
        if (!actor.startsWith(EMERGENCY) && !access.person().orElse(actor).equals(actor)) {
            return new Answer.Refused("this drill waits for " + access.person().orElse("") + ", not for " + actor);
        }
        Duration after = now.isBefore(run.requestedAt()) ? Duration.ZERO : Duration.between(run.requestedAt(), now);
        String tried = actor + " tried a drain of " + access.cdn() + " after " + DrillResults.text(after);
        return new Answer.Done(
                run.ended()
                        ? run
                        : run.measuring(next -> next.applied = Optional.of(after))
                                .end(
                                        obstacle.isEmpty() ? DrillOutcome.By.COMPLETED : DrillOutcome.By.STOPPED,
                                        tried
                                                + obstacle.map(why -> ", but " + why)
                                                        .orElse(", and it would work"),
                                        now));
    }

    /** Only the leader renews a run, so that it lapses without one. */
    private static Answer change(DrillRun run, Instant now, String sentence, Consumer<DrillRun.Draft> change) {
        return new Answer.Done(run.with(change.andThen(next -> {
            next.revision++;
            next.note(now, sentence);
        })));
    }
}
