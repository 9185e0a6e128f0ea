package dev.trimtab.core.health;

import java.util.stream.IntStream;

/** The part of a target's requests that fail at present, with bounds that one lucky or unlucky round does not move. */
public record FailureEstimate(double ratio, double atLeast, double atMost) {
    private static final FailureEstimate OUTAGE = new FailureEstimate(1, 1, 1);

    /** Probability of taking chance for a change of the failure ratio. Small, because every round is tested. */
    private static final double CHANGE_ALPHA = 0.0005;

    /** The same for an outage, which has no bounds. */
    private static final double OUTAGE_ALPHA = 0.00001;

    private static final double STANDARD_ERRORS = 2.5;

    /** A smaller reduction of failed requests is no reason to move users. */
    public static final double GAIN_MIN = 0.04;

    /** Whether certainly 4 points more requests fail. */
    public boolean clearlyAbove(FailureEstimate other) {
        return atLeast >= other.atMost + GAIN_MIN;
    }

    /** The window has the most probes. The present ones count once they differ from it beyond chance. */
    static FailureEstimate of(TargetEvaluation target) {
        if (completeOutage(target)) {
            return OUTAGE;
        }
        ProbeCounts window = target.evidence().window();
        ProbeCounts present = target.evidence().present();
        boolean changed = Math.min(present.tail(window.ratio()), present.tailBelow(window.ratio())) < CHANGE_ALPHA;
        ProbeCounts probes = changed || window.probes() < present.probes() ? present : window;
        // A change that is not certain yet widens the bounds.
        return new FailureEstimate(
                probes.ratio(),
                Math.min(bound(probes, -STANDARD_ERRORS), present.ratio()),
                Math.max(
                        Math.max(bound(probes, STANDARD_ERRORS), bound(present, STANDARD_ERRORS)),
                        target.evidence().last().ratio()));
    }

    private static double bound(ProbeCounts probes, double standardErrors) {
        double ratio = probes.ratio();
        double error = Math.sqrt(ratio * (1 - ratio) / Math.max(1, probes.probes()));
        return Math.clamp(ratio + standardErrors * error, 0, 1);
    }

    private static boolean completeOutage(TargetEvaluation target) {
        return target.nameUnresolvable()
                || target.evidence().present().allFailed()
                || IntStream.range(2, CheckHealth.MEMORY_PROBES).anyMatch(probes -> outageBegan(target, probes));
    }

    /**
     * Whether the newest probes of every check have failed, and the earlier errors do not explain that. A new partial fault has such runs,
     * too, but other failures before them.
     */
    private static boolean outageBegan(TargetEvaluation target, int probes) {
        ProbeCounts window = target.evidence().window();
        ProbeCounts present = target.evidence().present();
        ProbeCounts run = target.newest(probes);
        double earlier =
                Math.max(0, window.failed() - present.failed()) / Math.max(1.0, window.probes() - present.probes());
        int others = present.failed() - run.failed();
        double before = Math.max(1, present.probes() - run.probes());
        // Agents take turns, so each check may have failed once more. Earlier errors may have doubled by chance.
        int checks = run.probes() / probes;
        double expected = checks + 2 * earlier * before;
        return run.allFailed() && others <= expected && run.exceeds(Math.max(earlier, others / before), OUTAGE_ALPHA);
    }
}
