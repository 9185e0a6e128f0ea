package dev.trimtab.decisions.rules;

import dev.trimtab.decisions.cases.Case;
import dev.trimtab.decisions.run.EngineRun;
import dev.trimtab.decisions.run.Trace;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a case and checks all rules. */
public final class Judge {
    private Judge() {}

    public static Trace run(Case played) {
        return new EngineRun(played.request()).run();
    }

    /**
     * The broken rules, each with what was seen. Rules that compare two runs are only checked when no other is broken.
     *
     * @throws IllegalArgumentException when the case is invalid
     */
    public static Map<Rule, String> judge(Case played) {
        return judge(played, Comparisons.possible(played));
    }

    /** The same with one comparison at most, chosen by the case's seed. For many random cases. */
    public static Map<Rule, String> judgeQuickly(Case played) {
        return judge(played, Comparisons.chosen(played));
    }

    private static Map<Rule, String> judge(Case played, List<Rule> comparisons) {
        Findings findings = new Findings();
        run(played, findings).ifPresent(trace -> {
            check(played, trace, findings);
            if (findings.broken().isEmpty()) {
                comparisons.forEach(rule -> new Comparisons(played, trace, findings).compare(rule));
            }
        });
        return findings.broken();
    }

    /**
     * Whether a case breaks a rule.
     *
     * @throws IllegalArgumentException when the case is invalid
     */
    public static boolean breaks(Case played, Rule rule) {
        Findings findings = new Findings();
        run(played, findings).ifPresent(trace -> {
            if (rule.comparesRuns()) {
                new Comparisons(played, trace, findings).compare(rule);
            } else {
                check(played, trace, findings);
            }
        });
        return findings.broken().containsKey(rule);
    }

    private static Optional<Trace> run(Case played, Findings findings) {
        EngineRun engine = new EngineRun(played.request());
        try {
            return Optional.of(engine.run());
        } catch (RuntimeException bug) {
            String where = bug.getStackTrace().length > 0 ? " at " + bug.getStackTrace()[0] : "";
            findings.add(Rule.CRASH, bug + where);
            return Optional.empty();
        }
    }

    /** Checks the rules that need one run. */
    static void check(Case played, Trace trace, Findings findings) {
        List<Check> checks =
                List.of(new FailoverChecks(trace), new PartialFaultChecks(), new OperatorChecks(), new ReturnChecks());
        Situation last = Situation.replay(played, trace, now -> {
            WholeCaseChecks.overload(now, findings);
            now.regions().forEach(region -> checks.forEach(check -> check.check(now, region, findings)));
        });
        new WholeCaseChecks(played, trace, findings).check(last);
    }
}
