package dev.trimtab.core.health;

import java.util.stream.IntStream;

/** A number of probes, and how many of them failed. */
public record ProbeCounts(int probes, int failed) {
    public static final ProbeCounts NONE = new ProbeCounts(0, 0);

    /** Standard errors between two targets that both fail. So many, because they are compared again after every report. */
    public static final double BEYOND_CHANCE = 4.5;

    static final double NEARLY_ALL = 0.9;

    /** Smaller terms do not change a sum of about one. */
    private static final double NEGLIGIBLE = 1e-20;

    /** Counts without failures, by number of probes: enough for half an hour of 30 agents. */
    private static final ProbeCounts[] CLEAN = IntStream.range(0, 6_000)
            .mapToObj(probes -> new ProbeCounts(probes, 0))
            .toArray(ProbeCounts[]::new);

    public ProbeCounts {
        if (probes < 0 || failed < 0 || failed > probes) {
            throw new IllegalArgumentException(failed + " failed of " + probes + " probes");
        }
    }

    /** For counts that are kept. Nearly all have no failures, and share their objects. */
    static ProbeCounts shared(int probes, int failed) {
        return failed == 0 && probes >= 0 && probes < CLEAN.length ? CLEAN[probes] : new ProbeCounts(probes, failed);
    }

    public ProbeCounts plus(ProbeCounts other) {
        return new ProbeCounts(probes + other.probes, failed + other.failed);
    }

    /** False without probes. */
    public boolean allFailed() {
        return probes > 0 && failed == probes;
    }

    /** Whether a sorry page would serve users better. Also without probes: the verdict decides then. */
    public boolean nearlyAllFailed() {
        return probes == 0 || ratio() >= NEARLY_ALL;
    }

    /** Failed part of the probes; 0 without probes. */
    public double ratio() {
        return probes == 0 ? 0 : (double) failed / probes;
    }

    /**
     * One-sided probability of at least this many failures when each probe fails with probability {@code p} (exact
     * binomial tail). A small value means that {@code p} does not explain the failures.
     */
    public double tail(double p) {
        if (failed == 0) {
            return 1;
        }
        if (p <= 0) {
            return 0;
        }
        if (p >= 1) {
            return 1;
        }
        // Sum the terms below, each computed from the previous one. Logarithms, because (1-p)^n may be tiny.
        double logTerm = probes * Math.log1p(-p);
        double odds = Math.log(p) - Math.log1p(-p);
        double below = 0;
        for (int k = 0; k < failed; k++) {
            double term = Math.exp(logTerm);
            below += term;
            if (k > p * probes && term < NEGLIGIBLE) {
                // The terms only get smaller, and half of the sum is reached.
                break;
            }
            logTerm += Math.log((double) (probes - k) / (k + 1)) + odds;
        }
        return Math.max(0, 1 - below);
    }

    /** Whether the true failure ratio is above {@code limit}, with an error probability of at most {@code alpha}. */
    public boolean exceeds(double limit, double alpha) {
        return failed > limit * probes && tail(limit) < alpha;
    }

    /** One-sided probability of at most this many failures when each probe fails with probability {@code p}. */
    public double tailBelow(double p) {
        return failed >= probes ? 1 : 1 - new ProbeCounts(probes, failed + 1).tail(p);
    }

    /**
     * By how many standard errors these probes fail more often than the others; 0 if they do not. This is the root of the G
     * statistic, which also suits ratios of 0 and 1, where the usual estimate of the error is 0.
     */
    public double standardErrorsAbove(ProbeCounts other) {
        double g = 2 * (logLikelihood() + other.logLikelihood() - plus(other).logLikelihood());
        return ratio() > other.ratio() && g > 0 ? Math.sqrt(g) : 0;
    }

    private double logLikelihood() {
        return failed == 0 || failed == probes
                ? 0
                : failed * Math.log(ratio()) + (probes - failed) * Math.log1p(-ratio());
    }

    @Override
    public String toString() {
        return failed + " of " + probes;
    }
}
