package dev.trimtab.decisions.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.trimtab.decisions.cases.Case;
import dev.trimtab.decisions.cases.CaseText;
import dev.trimtab.decisions.run.Trace;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each rule is broken by answers that users would complain about. */
class RulesTest {
    private static final String TWO_EDGES = """
            settings fast
            region default 100%
            edge a weight=50
            edge b weight=50
            """;

    private static final String TWO_REGIONS = """
            settings fast
            region default 50%
            region de 50%
            edge a weight=50
            edge b weight=50
            """;

    /** A rule, a case, and wrong answers: time, region, and percentage of each CDN. */
    static Stream<Arguments> wrongAnswers() {
        return Stream.of(
                arguments(Rule.FIRST_PLAN, TWO_EDGES + "end 1m", ""),
                arguments(Rule.WHOLE, TWO_EDGES + "end 1m", "-5m default a=50 b=40"),
                arguments(Rule.WHOLE, TWO_EDGES + "end 1m", "-5m default a=50 x=50"),
                arguments(
                        Rule.ONE_ANSWER,
                        TWO_EDGES + "provider dns1 rfc2136\nend 2m",
                        "-5m default a=100, 1m default a=50 b=50"),
                arguments(
                        Rule.PROVIDERS,
                        TWO_EDGES + "provider dns1 powerdns\nprovider dns2 powerdns\nend 2m",
                        "-5m default a=50 b=50, -5m default a=40 b=60 dns2"),
                arguments(Rule.PROMPT, TWO_EDGES + "8m fail a 100% *\nend 10m", "-5m default a=50 b=50"),
                arguments(
                        Rule.STUCK,
                        TWO_EDGES + "8m fail a 100% *\nend 12m",
                        "-5m default a=50 b=50, 8m10s default a=40 b=60, 9m default a=30 b=70, 10m default a=20 b=80"),
                arguments(
                        Rule.WORSE,
                        TWO_EDGES + "edge c\n1m fail b 35% *\n10m fail a 100% *\nend 11m",
                        "-5m default a=50 b=50, 10m10s default b=100"),
                arguments(Rule.ENDING, TWO_EDGES + "1m ending a\nend 12m", "-5m default a=50 b=50"),
                arguments(
                        Rule.CUSTOM_RULE,
                        TWO_EDGES + "edge c atMost=20%\n1m fail a 100% *\nend 2m",
                        "-5m default a=50 b=50, 1m10s default b=50 c=50"),
                arguments(
                        Rule.SIGNAL,
                        TWO_EDGES + "10s signal b 10%\n1m weight b 75\nend 2m",
                        "-5m default a=50 b=50, 1m default a=40 b=60"),
                arguments(Rule.MANY_ERRORS, TWO_EDGES + "1m fail b 35% *\nend 30m", "-5m default a=50 b=50"),
                arguments(
                        Rule.OVERLOAD,
                        TWO_EDGES + "edge c warm=70% cold=20%\norigin o capacity=10%\n1m fail a 100% *\nend 2m",
                        "-5m default a=50 b=50, 1m10s default b=50 c=50"),
                arguments(
                        Rule.FEW_ERRORS,
                        TWO_EDGES + "1m fail b 5% *\n8m fail a 100% *\nend 14m",
                        "-5m default a=50 b=50"),
                arguments(
                        Rule.SORRY_PAGE,
                        TWO_EDGES + "static s\n8m fail a 100% *\n8m fail b 100% *\nend 13m",
                        "-5m default a=50 b=50"),
                arguments(
                        Rule.SORRY_PAGE,
                        TWO_EDGES + "static s\n1m fail a 100% *\n1m fail b 100% *\n5m fail a 0% *\nend 14m",
                        "-5m default a=50 b=50, 3m default s=100"),
                arguments(
                        Rule.GAINS,
                        TWO_EDGES + "1m fail a 100% *\nend 3m",
                        "-5m default a=50 b=50, 2m default a=60 b=40"),
                arguments(
                        Rule.GAINS,
                        TWO_EDGES + "1m drain d1 a * until 9m\nend 3m",
                        "-5m default a=50 b=50, 2m default a=60 b=40"),
                arguments(
                        Rule.GATE,
                        TWO_EDGES + "origin o gate\n1m fail a 100% *\nend 3m",
                        "-5m default a=50 b=50, 2m default b=50 o=50"),
                arguments(
                        Rule.OVERLOAD,
                        TWO_EDGES + "edge c capacity=20%\nend 3m",
                        "-5m default a=50 b=50, 2m default a=50 b=25 c=25"),
                arguments(Rule.RELIEVED, TWO_EDGES + "1m capacity b 30%\nend 8m", "-5m default a=50 b=50"),
                arguments(
                        Rule.REASON,
                        TWO_EDGES + "1m pin p1 * a=50%,b=50% until 9m\n4m fail a 100% *\nend 8m",
                        "-5m default a=50 b=50"),
                arguments(Rule.DRAINED, TWO_EDGES + "1m drain d1 a * until 9m\nend 5m", "-5m default a=50 b=50"),
                arguments(
                        Rule.DRAINED,
                        TWO_EDGES + "edge c weight=50\n1m remove c\nend 5m",
                        "-5m default a=50 b=25 c=25"),
                arguments(
                        Rule.LAST_EDGE,
                        TWO_EDGES + "1m fail a 100% *\n4m drain d1 b * until 9m\nend 5m",
                        "-5m default a=50 b=50, 1m default b=100"),
                arguments(
                        Rule.FROZEN,
                        TWO_EDGES + "1m freeze f1 everything until 9m\n2m fail a 100% *\nend 5m",
                        "-5m default a=50 b=50, 2m default b=100"),
                arguments(
                        Rule.FROZEN,
                        TWO_EDGES + "1m fail a 100% *\n2m fail a 0% *\n2m freeze f1 returns until 9m\nend 6m",
                        "-5m default a=50 b=50, 1m default b=100, 5m default a=5 b=95"),
                arguments(
                        Rule.OBSERVED,
                        TWO_EDGES + "1m automation observe\n2m fail a 100% *\nend 5m",
                        "-5m default a=50 b=50, 2m default b=100"),
                arguments(
                        Rule.OBSERVED,
                        TWO_EDGES + "1m automation recommend\n1m30s approve\n2m fail a 100% *\nend 5m",
                        "-5m default a=50 b=50, 2m default b=100"),
                arguments(
                        Rule.QUORUM,
                        TWO_EDGES + "1m silent default-0,default-1\n2m fail a 100% *\nend 5m",
                        "-5m default a=50 b=50, 2m default b=100"),
                arguments(
                        Rule.UNTOUCHED,
                        TWO_REGIONS + "1m fail a 100% de\nend 3m",
                        "-5m default a=50 b=50, -5m de a=50 b=50, 1m de b=100, 1m default a=49 b=51"),
                arguments(
                        Rule.TOWARD,
                        TWO_REGIONS + "3m fail a 100% de\nend 5m",
                        "-5m default a=50 b=50, -5m de a=50 b=50, 3m5s de b=100, 3m5s default a=60 b=40"),
                arguments(Rule.RETURNS, TWO_EDGES + "end 1h", "-5m default a=40 b=60"),
                arguments(
                        Rule.STEPS,
                        TWO_EDGES + "1m fail a 100% *\n2m fail a 0% *\nend 8m",
                        "-5m default a=50 b=50, 1m default b=100, 5m default a=5 b=95, 5m30s default a=50 b=50"),
                arguments(
                        Rule.HOLD_DOWN,
                        TWO_EDGES + "1m fail a 100% *\n2m fail a 0% *\nend 8m",
                        "-5m default a=50 b=50, 1m default b=100, 3m20s default a=5 b=95"),
                arguments(
                        Rule.APPROVAL,
                        TWO_EDGES.replace("fast", "fast failback=manual")
                                + "1m fail a 100% *\n2m fail a 0% *\n3m approve\nend 8m",
                        "-5m default a=50 b=50, 1m default b=100, 5m default a=5 b=95"),
                arguments(
                        Rule.WINDOW,
                        TWO_EDGES.replace("fast", "fast failback=window windowFrom=6 windowTo=60")
                                + "1m fail a 100% *\n2m fail a 0% *\nend 8m",
                        "-5m default a=50 b=50, 1m default b=100, 5m default a=5 b=95"),
                arguments(
                        Rule.SWINGS,
                        TWO_EDGES + "end 8m",
                        "-5m default a=50 b=50, 1m default a=40 b=60, 3m default a=50 b=50, 5m default a=40 b=60"),
                arguments(
                        Rule.WRITES,
                        TWO_EDGES + "end 3m",
                        "-5m default a=50 b=50, 1m default a=49 b=51, 1m1s default a=48 b=52, 1m2s default a=47 b=53, "
                                + "1m3s default a=46 b=54, 1m4s default a=45 b=55, 1m5s default a=44 b=56, "
                                + "1m6s default a=43 b=57, 1m7s default a=42 b=58"));
    }

    @ParameterizedTest
    @MethodSource("wrongAnswers")
    void wrong_answers_break_a_rule(Rule rule, String text, String answers) {
        Findings findings = new Findings();

        Judge.check(CaseText.read(text), trace(answers), findings);

        assertThat(findings.broken()).containsKey(rule);
    }

    @Test
    void every_rule_about_one_run_has_an_example() {
        Set<Rule> shown = wrongAnswers()
                .map(row -> (Rule) row.get()[0])
                .collect(Collectors.toCollection(() -> EnumSet.of(Rule.CRASH)));

        assertThat(shown)
                .containsAll(Stream.of(Rule.values())
                        .filter(rule -> !rule.comparesRuns())
                        .toList());
    }

    @Test
    void right_answers_break_no_rule() {
        Findings findings = new Findings();
        Case played = CaseText.read(TWO_EDGES + "8m fail a 100% *\n9m fail a 0% *\nend 13m");

        Judge.check(
                played,
                trace("-5m default a=50 b=50, 8m2s default b=100, 12m default a=5 b=95, 12m30s default a=25 b=75"),
                findings);

        assertThat(findings.broken()).isEmpty();
    }

    @Test
    void an_exception_of_the_engine_breaks_a_rule() {
        // The API refuses such a pin before the engine sees it.
        Case played = CaseText.read(TWO_EDGES + "1m pin p1 * a=50% until 9m\nend 2m");

        assertThat(Judge.judge(played)).containsOnlyKeys(Rule.CRASH);
    }

    @ParameterizedTest
    @MethodSource("comparisons")
    void a_comparison_finds_a_different_run(Rule rule, String text, String answers) {
        Findings findings = new Findings();

        new Comparisons(CaseText.read(text), trace(answers), findings).compare(rule);

        assertThat(findings.broken()).containsOnlyKeys(rule);
    }

    static Stream<Arguments> comparisons() {
        return Stream.of(
                arguments(Rule.ORDER, TWO_EDGES + "end 1m", "-5m default a=40 b=60"),
                arguments(Rule.SKIPPING, TWO_EDGES + "end 1m", "-5m default a=40 b=60"),
                arguments(
                        Rule.ALONE,
                        TWO_REGIONS + "1m fail a 100% de\n2m fail b 100% default\nend 8m",
                        "-5m default a=50 b=50, -5m de a=50 b=50"));
    }

    private static Trace trace(String answers) {
        List<Trace.Answer> shares = new ArrayList<>();
        for (String answer : answers.isEmpty() ? new String[0] : answers.split(", ")) {
            String[] words = answer.split(" ");
            TreeMap<String, Integer> bp = new TreeMap<>();
            String provider = "dns1";
            for (String word : List.of(words).subList(2, words.length)) {
                if (word.contains("=")) {
                    bp.put(word.split("=")[0], 100 * Integer.parseInt(word.split("=")[1]));
                } else {
                    provider = word;
                }
            }
            boolean before = words[0].startsWith("-");
            long t = CaseText.seconds(words[0].substring(before ? 1 : 0));
            shares.add(new Trace.Answer(before ? -t : t, provider, words[1], bp));
        }
        return new Trace(shares, List.of(), List.of(), List.of(), List.of(), List.of());
    }
}
