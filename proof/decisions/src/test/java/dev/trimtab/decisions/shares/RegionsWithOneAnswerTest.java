package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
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
    private static final String SMALL_B = """
            region default 95%
            region de 5%
            provider dns1 rfc2136
            edge a weight=60
            edge b weight=40 capacity=30%
            end 20m
            """;
    private static final String SMALL_DE = """
            region default 60%
            region de 20%
            region fr 20%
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
                5m fail a 100% *
                end 30m
                """)).containsExactly("a", "b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            static s;1m fail a 100% default;1m fail b 100% default              | a
            1m fail b 100% fr;5m fail a 100% default                            | a
            1m fail b 15% *;5m fail a 100% default                              | a
            origin o;1m fail b 100% de;3m fail o 100% fr;5m fail a 100% default | a
            """)
    void an_outage_in_a_small_default_region_does_not_send_everybody_to_more_errors(String events, String expected) {
        assertThat(answersUntil30m(events)).containsExactly(expected.split(","));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            origin o;1m fail b 100% *;3m fail a 100% fr                         | a,o
            edge c;0s drain d c * until 1h;1m fail c 100% fr;3m fail a 100% fr  | a,b
            edge c;1m fail a 100% fr;5m fail c 100% fr;6m restart               | a,b
            1m fail a 60% fr                                                    | a,b
            """)
    void an_outage_for_most_users_moves_them_whatever_fails_besides(String events, String expected) {
        assertThat(answersUntil30m(events)).containsExactly(expected.split(","));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1m fail b 100% default;5m fail a 100% *                             | a,b
            1m fail b 100% de;5m fail a 100% *                                  | a,b
            1m fail b 60% default;5m fail a 100% fr                             | a,b
            static s;1m fail a 100% *;1m fail b 100% *;10m fail b 0% de,fr      | a,s,b
            static s;1m fail b 100% fr;5m fail a 100% *                         | a,b
            origin o;1m fail o 100% de;1m fail b 100% de;5m fail a 100% *       | a,b
            origin o;1m fail b 100% default;5m fail a 100% *                    | a,o
            """)
    void users_go_to_a_cdn_that_fails_in_some_regions_if_nothing_else_is_better(String events, String expected) {
        assertThat(answersUntil30m(events)).containsExactly(expected.split(","));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1m fail b 100% de;3m fail a 40% fr",
                "1m fail b 45% fr;1m fail a 45% fr",
                "settings default probes=2;1m fail b 100% * only=page1;1m fail a 100% de"
            })
    void unlucky_probes_do_not_move_everybody_to_a_cdn_that_is_no_better(String events) {
        assertThat(answersUntil30m(events)).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1m silent fr-1,fr-2;1m fail b 100% fr only=network;5m fail a 100% *",
                "settings default probes=2;1m fail a 100% * only=page1;1m fail b 100% * only=page1;5m fail a 100% default"
            })
    void neither_a_single_agent_nor_a_page_that_fails_everywhere_keeps_users_on_a_dead_cdn(String events) {
        assertThat(answersUntil30m(events)).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "static s;1m fail a 100% de;1m fail b 100% de;5m silent fr-1,fr-2,default-1,default-2",
                "static s;1m fail a 100% de;1m fail b 100% de;5m silent fr-0,fr-1,fr-2,default-0,default-1,default-2",
                "1m fail b 100% fr;3m fail a 100% de;6m silent fr-1,fr-2",
                "0s signal b 90%;3m fail a 100% de",
                "1m fail b 100% fr;4m fail a 100% *;4m40s fail a 0% *"
            })
    void users_stay_if_agents_fall_silent_the_other_cdn_reports_more_errors_or_their_outage_is_short(String events) {
        assertThat(answersUntil30m(events)).containsExactly("a");
    }

    @Test
    void nobody_moves_when_targets_recover_from_an_outage_of_the_origin_one_after_the_other() {
        assertThat(answersUntil30m("""
                origin o
                1m fail a 100% de
                1m fail b 100% de
                1m fail o 100% de
                5m fail b 0% de
                5m fail o 0% de
                5m20s fail a 0% de
                """)).containsExactly("a");
    }

    @Test
    void users_do_not_swing_between_the_sorry_page_and_a_cdn_that_serves_a_tenth_of_them() {
        assertThat(answersIn("""
                region default 16%
                region de 84%
                provider dns1 rfc2136
                edge a weight=60
                edge b weight=40
                static s
                1m fail b 100% *
                2m fail a 100% de
                2m fail a 35% default
                end 1h
                """)).containsExactly("a", "s");
    }

    @Test
    void drained_users_go_to_a_cdn_whose_outage_hits_fewer_of_them() {
        assertThat(answersUntil30m("""
                0s freeze f everything until 1h
                1m fail a 100% fr
                1m fail b 100% de
                3m drain d a * until 1h
                """)).containsExactly("a", "b");
    }

    @Test
    void a_small_origin_keeps_its_room_for_the_misses_of_a_cdn_that_is_down_in_one_region() {
        assertThat(Runs.lastShares("""
                settings default unsteered=true
                region default 40%
                region de 30%
                region fr 30%
                edge a weight=60
                edge b weight=40 warm=95% cold=40%
                origin o capacity=30%
                1m fail b 100% de
                5m fail a 100% *
                end 12m
                """)).doesNotContainKey("a");
    }

    @Test
    void users_do_not_return_while_the_cdn_is_down_in_a_small_region() {
        String events = SMALL_DE + "1m fail a 100% *\n3m fail a 0% default,fr\n";

        assertThat(answersIn(events + "provider dns1 rfc2136")).containsExactly("a", "b");
        assertThat(answersIn(events + "provider dns1 rfc2136\n30m fail a 0% de"))
                .containsExactly("a", "b", "a");
    }

    @Test
    void users_stay_on_a_standby_while_the_other_cdn_is_down_in_a_small_region() {
        assertThat(Runs.allShares(SMALL_DE + """
                settings default unsteered=true
                edge c
                1m fail a 100% de
                5m fail b 100% *
                """))
                .containsExactly(Map.of("a", 6000, "b", 4000), Map.of("a", 6000, "c", 4000));
    }

    @Test
    void outages_in_different_regions_raise_an_alarm_with_their_size_and_blame_no_shared_cause() {
        assertThat(Runs.alarms(MOST_USERS_IN_FR + "1m fail b 100% fr\n5m fail a 100% default\nend 10m"))
                .contains("a fails about 10 % of its requests", "60 % of all requests fail at b")
                .doesNotContain(
                        "all_targets_red", "all-targets-red", "at once", "after taking the users", "what they share");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"5m silent de-0,de-1", "5m silent de-0,de-1,de-2", "5m silent de-0,de-1,de-2\n8m fail b 20% *"})
    void an_outage_does_not_end_because_its_agents_fall_silent(String events) {
        assertThat(answers("edge b weight=40\n" + events)).containsExactly("a", "b");
    }

    @Test
    void the_hold_down_begins_when_a_remaining_agent_sees_the_recovery() {
        String events = "edge b weight=40\n5m silent de-0,de-1\n30m fail a 0% *\n";

        assertThat(answers(events + "end 50m")).containsExactly("a", "b");
        assertThat(answers(events + "end 52m")).containsExactly("a", "b", "a");
    }

    @Test
    void users_of_a_dead_cdn_go_to_one_that_was_last_seen_down_in_a_silent_region() {
        assertThat(answers("edge b weight=40\n5m silent de-0,de-1,de-2\n8m fail b 100% *"))
                .containsExactly("a", "b", "a");
    }

    @Test
    void a_cdn_that_was_last_seen_down_is_no_worse_than_another_such_one() {
        assertThat(answers("""
                edge b weight=40
                1m fail b 100% de
                5m silent de-0,de-1,de-2
                30m weight b 100
                """).getLast()).isEqualTo("b");
    }

    @Test
    void users_of_an_origin_do_not_wait_for_silent_agents_for_ever() {
        String events = "origin o\n5m silent de-0,de-1,de-2\n";

        assertThat(answers(events)).containsExactly("a", "o");
        assertThat(answers(events + "end 70m")).containsExactly("a", "o", "a");
    }

    @Test
    void drained_users_avoid_a_cdn_that_was_last_seen_down_until_the_drained_one_fails() {
        String events = "edge b weight=40\n5m silent de-0,de-1\n8m drain d b * until 2h\n";

        assertThat(answers(events)).containsExactly("a", "b");
        assertThat(answers(events + "12m fail b 100% *")).containsExactly("a", "b", "a");
    }

    @Test
    void a_cdn_that_is_down_for_few_users_relieves_a_large_overload() {
        assertThat(answersIn(SMALL_B + "5m fail a 100% *\n8m fail a 0% default"))
                .containsExactly("a", "b", "a");
    }

    @ParameterizedTest
    @CsvSource({"0, b", "20, a"})
    void a_failover_counts_the_errors_of_its_destination_together_with_its_overload(int errors, String last) {
        String text = A_DOWN_IN_DE.replace("1m fail", "10m fail")
                + "edge b weight=40 capacity=55%%\n2m fail b %d%% *".formatted(errors);

        assertThat(answersIn(text)).endsWith(last);
    }

    @Test
    void the_reason_names_the_capacity_that_overrules_a_weight() {
        assertThat(lastReason(SMALL_B + "5m weight b 90"))
                .contains("b has a higher weight, but no room for all users: capacity of b (30.0 %)");
    }

    @Test
    void the_reason_names_an_outage_that_users_stay_with() {
        assertThat(lastReason(SMALL_B + "5m fail a 100% de"))
                .contains("a is down in some regions (5 % of all requests fail at a)");
    }

    @Test
    void users_do_not_follow_the_demand_to_a_cdn_that_is_down_for_some() {
        assertThat(answersIn(SMALL_B.replace("weight=40", "weight=90") + """
                        0m demand 20%
                        1m fail a 100% de
                        10m demand 100%
                        13m demand 20%
                        16m demand 100%
                        """)).containsExactly("a", "b", "a", "b");
    }

    @Test
    void the_reason_promises_a_return_only_if_one_will_come() {
        String drained = "settings default failback=window windowFrom=200 windowTo=220\n"
                + SMALL_B.replace(" capacity=30%", "") + "7m drain d a * until 12m\n";

        assertThat(lastReason(drained)).contains("a will get all users, waiting for the failback window");
        assertThat(run(drained + "6m weight a 10").why())
                .noneMatch(why -> why.text().contains("failback window"));
    }

    private static String lastReason(String text) {
        return run(text).why().getLast().text();
    }

    private static List<String> answersUntil30m(String events) {
        return answersIn(MOST_USERS_IN_FR + "end 30m\n" + events.replace(';', '\n'));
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
