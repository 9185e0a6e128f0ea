package dev.trimtab.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.decisions.cases.CaseGenerator;
import dev.trimtab.decisions.rules.Judge;
import dev.trimtab.decisions.rules.Rule;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code make decisions CASE=seed} tells the story of a case that fails here. */
class RandomCasesTest {
    @Test
    void one_case_breaks_no_rule() {
        breakNoRule(1);
    }

    @Test
    @Tag("slow")
    void five_cases_break_no_rule() {
        breakNoRule(5);
    }

    @Test
    @Tag("random")
    void five_hundred_cases_break_no_rule() {
        breakNoRule(500);
    }

    private static void breakNoRule(int cases) {
        Map<Long, Map<Rule, String>> broken = new TreeMap<>();
        LongStream.rangeClosed(1, cases).parallel().forEach(seed -> {
            Map<Rule, String> rules = Judge.judgeQuickly(CaseGenerator.of(seed));
            if (!rules.isEmpty()) {
                synchronized (broken) {
                    broken.put(seed, rules);
                }
            }
        });

        assertThat(broken).isEmpty();
    }
}
