package dev.trimtab.decisions.rules;

import static dev.trimtab.decisions.rules.Check.at;
import static dev.trimtab.decisions.rules.Check.percent;

import java.util.List;
import java.util.Optional;

/** What users expect when a CDN fails many requests, but not all. A slow answer counts as an answer. */
final class PartialFaultChecks implements Check {
    /** Well above the 20 points from which nearly all users should leave, because probes only sample the requests. */
    private static final double MANY = 0.3;

    /** Seconds after which the probes show such a fault, or its end. */
    private static final int KNOWN_AFTER = 400;

    /** Smaller shares do not count. */
    private static final int VISIBLE_BP = 1_000;

    /** Users leave in so many steps at most. */
    private static final int STEPS = 3;

    private final Timer timer = new Timer();

    @Override
    public void check(Situation now, String region, Findings findings) {
        for (String cdn : now.shares(region).keySet()) {
            boolean known = now.failing(region, cdn) >= MANY
                    && !now.dead(region, cdn, 0)
                    && now.steady(region, cdn, KNOWN_AFTER)
                    && now.quorum(region, KNOWN_AFTER)
                    && now.runsFor(KNOWN_AFTER)
                    && now.configuration().cdn(cdn).isPresent()
                    && now.mayFailOver(region);
            if (known && now.gained(region, cdn) >= VISIBLE_BP) {
                withoutErrors(now, region, cdn, KNOWN_AFTER)
                        .ifPresent(other -> findings.add(
                                Rule.WORSE, seen(now, region, now.gained(region, cdn), " go to " + cdn, other)));
            }
            stays(now, region, cdn, known, findings);
        }
    }

    private void stays(Situation now, String region, String cdn, boolean known, Findings findings) {
        Optional<String> other = known && now.share(region, cdn) >= VISIBLE_BP
                ? withoutErrors(now, region, cdn, now.settings().holdDownMax())
                : Optional.empty();
        int limit = 2 * KNOWN_AFTER + STEPS * now.settings().stepEvery();
        if (timer.exceeds(List.of(region, cdn), other.isPresent(), now.t(), limit)) {
            findings.add(
                    Rule.MANY_ERRORS,
                    seen(now, region, now.share(region, cdn), " stay on " + cdn, other.orElseThrow()));
        }
    }

    private static Optional<String> withoutErrors(Situation now, String region, String from, int seconds) {
        return FailoverChecks.destination(
                now, region, from, cdn -> now.failing(region, cdn) == 0 && now.steady(region, cdn, seconds));
    }

    private static String seen(Situation now, String region, int bp, String what, String other) {
        return at(now, region, percent(bp) + what + ", which has many errors, although " + other + " has none");
    }
}
