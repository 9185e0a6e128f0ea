package dev.trimtab.operations.drill;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.verify.Convergence;
import dev.trimtab.operations.drill.DrillMeasurements.Objective;
import dev.trimtab.operations.drill.DrillMeasurements.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The measurements of a run as people read them: objectives, which decide its verdict, and figures, which have no limit. */
public final class DrillResults {
    private static final String NOT_MEASURED = "not measured";
    private static final String DETECTED = "fault detected";
    private static final String DECIDED = "decided";
    private static final String FOLLOWED_99 = "answered by 99 % of the agents' resolvers";
    private static final String ACCEPTED = "accepted by every provider";
    private static final String RESTORED = "share given back";

    /** @param value with its unit, or "not measured" */
    public record Figure(
            @JsonProperty("what") String what,
            @JsonProperty("value") String value) {}

    private DrillResults() {}

    /** In the order in which they are reached. */
    static List<Objective> objectives(DrillRun run) {
        if (stayed(run)) {
            return List.of();
        }
        DrillMeasurements measured = run.measured();
        DrillLimits limits = run.limits();
        Result never = run.ended() ? Result.MISSED : Result.OPEN;
        // Agents may query no resolver, and a short hold can end before they query it again.
        Result unseen = run.ended() ? Result.UNKNOWN : Result.OPEN;
        Objective accepted = new Objective(ACCEPTED, measured.applied(), limits.applied(), never);
        Objective followed = new Objective(
                "answered by 95 % of the agents' resolvers", measured.followed(), limits.followed(), unseen);
        Objective moved = new Objective("users moved away", measured.applied(), limits.applied(), never);
        Objective restored = new Objective(
                RESTORED, measured.restored(), limits.restored(), endedBeforeReturn(run) ? unseen : never);
        List<Objective> all = new ArrayList<>();
        if (simulated(run.drill())) {
            limits.detected().ifPresent(limit -> all.add(new Objective(DETECTED, measured.detected(), limit, never)));
        }
        if (simulated(run.drill()) || run.drill() instanceof Drill.Live) {
            limits.decided().ifPresent(limit -> all.add(new Objective(DECIDED, measured.decided(), limit, never)));
        }
        all.addAll(
                switch (run.drill()) {
                    case Drill.Live live ->
                        leftCdn(run) ? List.of(accepted, followed, restored) : List.of(accepted, restored);
                    case Drill.Shadow shadow -> List.of(moved, restored);
                    case Drill.Tabletop tabletop -> List.of(moved, restored);
                    case Drill.RealFailover failover ->
                        leftCdn(run)
                                ? List.of(acceptedInFailover(run, unseen), followed)
                                : List.of(acceptedInFailover(run, unseen));
                    case Drill.CanaryRecord canary -> List.of(accepted);
                    case Drill.Access access ->
                        List.of(new Objective("a drain was tried", measured.applied(), access.within(), never));
                });
        if (nothingToGiveBack(run)) {
            all.remove(restored);
        }
        return all;
    }

    /** Some names may have moved in time while others never did. A CDN may also recover before any user moves. */
    private static Objective acceptedInFailover(DrillRun run, Result unseen) {
        Duration limit = run.limits().applied();
        boolean late =
                run.outcome().filter(how -> how.by() == DrillOutcome.By.STOPPED).isPresent();
        return new Objective(
                ACCEPTED,
                run.measured().applied().filter(time -> !late || time.compareTo(limit) > 0),
                limit,
                late ? Result.MISSED : unseen);
    }

    /** What else a run of this kind measures. */
    public static List<Figure> figures(DrillRun run) {
        DrillMeasurements measured = run.measured();
        if (stayed(run)) {
            return List.of(new Figure("users stayed, as they should", "yes"));
        }
        List<Figure> all = new ArrayList<>();
        if (simulated(run.drill()) || run.real()) {
            all.add(time(DETECTED, measured.detected()));
        }
        if (simulated(run.drill()) || run.real() || run.drill() instanceof Drill.Live) {
            all.add(time(DECIDED, measured.decided()));
        }
        if (simulated(run.drill()) && nothingToGiveBack(run) && !run.before().equals(run.during())) {
            all.add(new Figure(RESTORED, "before the fault was over"));
        }
        measured.accepted().forEach((provider, after) -> all.add(time("accepted by " + provider, Optional.of(after))));
        if (run.real() || run.drill() instanceof Drill.Live) {
            all.addAll(ofUsers(run));
        }
        if (run.real()) {
            all.add(time("share given back after the recovery", measured.restored()));
            all.add(new Figure("failed again", measured.relapsed() ? "yes" : "no"));
        } else if (leftCdn(run)) {
            all.add(new Figure(
                    "relapse during the return",
                    measured.relapsed() ? "yes" : measured.restored().isPresent() ? "no" : NOT_MEASURED));
        }
        return all;
    }

    /** How users followed a live drill or a real failover. */
    private static List<Figure> ofUsers(DrillRun run) {
        DrillMeasurements measured = run.measured();
        List<Figure> all = new ArrayList<>();
        if (leftCdn(run)) {
            all.add(time(FOLLOWED_99, Convergence.reached(measured.curve(), 99)));
            all.add(share("resolvers with the old answer after two TTLs", measured.lateBp()));
        }
        all.add(share("requests at " + run.drill().cdn() + " after two TTLs", measured.leftBp()));
        all.add(share("requests that moved, by the CDNs' own counts", measured.movedBp()));
        all.add(originPeak(measured));
        return all;
    }

    /** Whether all real users were to leave the CDN. While it has a share, every answer of a resolver fits both plans. */
    private static boolean leftCdn(DrillRun run) {
        if (!run.real()) {
            return run.drill() instanceof Drill.Live live && live.leavesCdn();
        }
        boolean onlyReduced = run.measured().applied().isPresent()
                && run.measured().curve().isEmpty()
                && run.during().values().stream()
                        .allMatch(shares -> shares.of(run.drill().cdn()) > 0);
        return !onlyReduced;
    }

    private static Figure originPeak(DrillMeasurements measured) {
        return new Figure(
                "peak at the origin",
                measured.originPeakRps().map(rps -> rps + " requests a second").orElse(NOT_MEASURED));
    }

    /** Whether the users stayed in an incident in which they should. No time counts then. */
    private static boolean stayed(DrillRun run) {
        return run.drill() instanceof Drill.Tabletop
                && run.measured().applied().isPresent()
                && run.before().equals(run.during());
    }

    /**
     * Whether the original shares applied already when the fault or drain ended, so that no return was timed. Users never
     * left, or they returned during the last, mild errors of an incident.
     */
    private static boolean nothingToGiveBack(DrillRun run) {
        return run.measured().restored().filter(Duration::isZero).isPresent();
    }

    /** Whether an operator or a real failure ended the run while its users still had time to return. */
    private static boolean endedBeforeReturn(DrillRun run) {
        return run.outcome()
                        .filter(how -> how.by() == DrillOutcome.By.ABORTED || how.by() == DrillOutcome.By.SUPERSEDED)
                        .isPresent()
                && run.since().isBefore(run.requestedAt().plus(run.limits().restored()));
    }

    private static boolean simulated(Drill drill) {
        return drill instanceof Drill.Shadow || drill instanceof Drill.Tabletop;
    }

    private static Figure time(String what, Optional<Duration> time) {
        return new Figure(what, time.map(DrillResults::text).orElse(NOT_MEASURED));
    }

    private static Figure share(String what, Optional<Integer> bp) {
        return new Figure(what, bp.map(Shares::percent).orElse(NOT_MEASURED));
    }

    /** Formats a duration as {@code 4.2 s}, {@code 12 min 5 s} or {@code 1 h 3 min}. */
    public static String text(Duration time) {
        if (time.toMinutes() < 1) {
            return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
        }
        return time.toHours() < 1
                ? time.toMinutes() + " min" + (time.toSecondsPart() == 0 ? "" : " " + time.toSecondsPart() + " s")
                : time.toHours() + " h" + (time.toMinutesPart() == 0 ? "" : " " + time.toMinutesPart() + " min");
    }
}
