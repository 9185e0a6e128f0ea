package dev.trimtab.decisions.shares;

import dev.trimtab.decisions.cases.CaseText;
import dev.trimtab.decisions.rules.Judge;
import dev.trimtab.decisions.run.Trace;
import java.util.List;
import java.util.Map;

/** Runs the text of a case, to which it adds the region {@code default} if that is missing. */
final class Runs {
    private Runs() {}

    static Trace run(String text) {
        return Judge.run(CaseText.read(text.contains("region default") ? text : "region default 100%\n" + text));
    }

    /** The shares after each write, from the first plan on. */
    static List<Map<String, Integer>> allShares(String text) {
        return run(text).shares().stream()
                .<Map<String, Integer>>map(Trace.Answer::bp)
                .toList();
    }

    static Map<String, Integer> lastShares(String text) {
        return allShares(text).getLast();
    }

    static Map<String, Integer> lastSharesAt(String provider, String text) {
        return run(text).shares().stream()
                .filter(answer ->
                        answer.provider().equals(provider) && answer.region().equals("default"))
                .toList()
                .getLast()
                .bp();
    }

    /** Here, {@code default} has half of the users. */
    static Map<String, Integer> lastSharesIn(String region, String text) {
        return Judge.run(CaseText.read("region default 50%\n" + text)).shares().stream()
                .filter(answer -> answer.region().equals(region))
                .toList()
                .getLast()
                .bp();
    }

    static String alarms(String text) {
        return run(text).alarms().toString();
    }
}
