package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A CDN is down in some of the regions that all get the answer of {@code default}. */
@Tag("slow")
class RegionsWithOneAnswerTest {
    private static final String A_DOWN_IN_DE = """
            region default 50%
            region de 50%
            provider dns1 rfc2136
            edge a weight=60
            1m fail a 100% de
            end 1h
            """;
    private static final String MOST_USERS_IN_FR = """
            region default 10%
            region de 30%
            region fr 60%
            provider dns1 rfc2136
            edge a weight=60
            edge b weight=40
            """;

    @ParameterizedTest
    @ValueSource(strings = {"", "10m restart", "2m fail a 80% de"})
    void users_stay_on_an_origin_that_can_carry_them(String event) {
        assertThat(answers("origin o\n" + event)).containsExactly("a", "o");
    }

    @Test
    void they_return_when_the_cdn_works_there_again() {
        assertThat(answers("origin o\n10m fail a 0% de")).containsExactly("a", "o", "a");
    }

    @Test
    void users_stay_on_a_cdn_with_fewer_errors() {
        assertThat(answers("edge b weight=40\n10m fail b 27% *")).containsExactly("a", "b");
    }

    @Test
    void an_origin_that_is_too_small_does_not_keep_them_on_a_cdn_with_more_errors() {
        assertThat(answers("edge b weight=40\norigin o capacity=20%\n10m fail b 85% *"))
                .containsExactly("a", "b", "a");
    }

    @Test
    void a_drained_origin_does_not_keep_them_on_a_cdn_with_more_errors() {
        assertThat(answers("edge b weight=40\norigin o\n0s drain d o * until 3h\n10m fail b 85% *"))
                .containsExactly("a", "b", "a");
    }

    @Test
    void an_outage_in_a_small_region_counts_by_its_users() {
        String small = A_DOWN_IN_DE.replace("default 50%", "default 90%").replace("de 50%", "de 10%");

        assertThat(answersIn(small + "edge b weight=40\n10m fail b 20% *")).containsExactly("a", "b", "a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3m fail b 35% de;10m restart",
                "settings default scheduled=true probes=5;origin o capacity=30%;1m fail a 100% * only=page1;5m fail b 80% default"
            })
    void users_do_not_go_back_to_a_cdn_that_is_down_for_most_of_them(String events) {
        String large = A_DOWN_IN_DE.replace("default 50%", "default 10%").replace("de 50%", "de 90%");

        assertThat(answersIn(large + "edge b weight=40\n" + events.replace(';', '\n')))
                .containsExactly("a", "b");
    }

    @Test
    void a_cdn_that_is_down_there_and_has_a_broken_page_is_still_better_than_a_dead_one() {
        assertThat(answers("""
                settings default scheduled=true probes=5
                edge b weight=40
                1m fail a 100% * only=page1
                5m fail b 100% *
                end 7m
                """)).containsExactly("a", "b", "a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1m fail a 100% de                                           | a,b
            1m fail a 100% *;5m fail a 0% default,fr                    | a,b
            1m fail b 100% de;5m weight b 90                            | a
            edge c;1m fail b 100% de;5m fail a 100% *                   | a,c
            1m fail a 100% fr                                           | a
            """)
    void an_outage_in_one_of_three_regions_counts_by_its_users(String events, String expected) {
        assertThat(answersIn("""
                region default 20%
                region de 70%
                region fr 10%
                provider dns1 rfc2136
                edge a weight=60
                edge b weight=40
                end 40m
                """ + events.replace(';', '\n'))).containsExactly(expected.split(","));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "edge c capacity=10%"})
    void users_do_not_leave_an_outage_in_a_small_region_for_errors_in_a_large_one(String third) {
        assertThat(answersIn(MOST_USERS_IN_FR + """
                1m fail b 70% fr
                5m fail a 100% de
                end 20m
                """ + third)).containsExactly("a");
    }

    @Test
    void an_outage_in_one_region_does_not_rank_an_edge_below_an_origin_that_is_down_for_more_users() {
        assertThat(answersIn(MOST_USERS_IN_FR + """
                origin o
                1m fail b 100% de
                1m fail o 100% fr
                5m fail a 100% default
                end 30m
                """)).containsExactly("a", "b");
    }

    private static List<String> answers(String more) {
        return answersIn(A_DOWN_IN_DE + more);
    }

    private static List<String> answersIn(String text) {
        return run(text).shares().stream()
                .filter(answer -> answer.region().equals("de"))
                .map(answer -> String.join(" ", answer.bp().keySet()))
                .toList();
    }
}
