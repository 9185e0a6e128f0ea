package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.allShares;
import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where users go when every remaining target has errors or is too small. */
@Tag("slow")
class NoGoodTargetTest {
    private static final String SMALL_ORIGIN = """
            settings default probes=3
            edge a weight=50
            edge b weight=50
            origin o capacity=20%
            """;

    @Test
    void a_cdn_with_one_broken_page_serves_those_who_fit_nowhere_else_until_another_one_recovers() {
        assertThat(allShares(SMALL_ORIGIN + """
                1m fail a 100% * only=page3
                5m fail b 100% *
                12m fail b 0% *
                end 14m
                """))
                .endsWith(
                        Map.of("b", 8_200, "o", 1_800), Map.of("a", 8_200, "o", 1_800), Map.of("b", 8_200, "o", 1_800));
    }

    @Test
    void a_cdn_with_one_broken_page_takes_the_users_of_a_sorry_page() {
        assertThat(allShares(SMALL_ORIGIN + """
                static s
                1m fail a 100% *
                1m fail b 100% *
                8m fail a 0% *
                8m fail a 100% * only=page3
                end 12m
                """))
                .endsWith(Map.of("s", 8_200, "o", 1_800), Map.of("a", 8_200, "o", 1_800));
    }

    @Test
    void a_cdn_with_one_broken_page_takes_users_while_the_only_working_cdn_is_drained() {
        assertThat(allShares("""
                settings default probes=3
                edge a weight=50
                edge b weight=50
                edge c
                0s drain d c * until 1h
                1m fail a 100% * only=page3
                5m fail b 100% *
                end 12m
                """).getLast()).containsOnlyKeys("a");
    }

    @Test
    void a_cdn_with_one_broken_page_takes_no_users_of_a_cdn_with_short_outages() {
        assertThat(allShares("""
                settings default probes=3
                edge a weight=50
                edge b weight=50
                origin o capacity=20%
                1m fail a 100% * only=page3
                2m fail b 100% *
                4m fail b 0% *
                6m fail b 100% *
                8m fail b 0% *
                end 10m
                """)).hasSize(3);
    }

    @Test
    void with_one_answer_a_cdn_with_one_broken_page_needs_room_for_all_users() {
        assertThat(allShares("""
                settings default probes=3
                provider dns1 rfc2136
                edge a weight=50 capacity=10%
                edge b weight=60
                origin o capacity=20%
                static s
                1m fail a 100% * only=page3
                3m fail b 100% *
                end 12m
                """)).containsExactly(Map.of("b", 10_000), Map.of("s", 10_000));
    }

    @Test
    void a_cdn_at_which_most_pages_are_broken_gets_no_users() {
        assertThat(allShares(SMALL_ORIGIN + """
                1m fail a 100% * only=page2
                1m fail a 100% * only=page3
                5m fail b 100% *
                end 15m
                """).getLast()).containsOnlyKeys("b", "o");
    }

    @ParameterizedTest
    @CsvSource({"5, 5, a", "10, 3, o", "30, 15, o"})
    void users_return_from_the_origin_if_the_cdn_has_only_the_errors_of_the_origin(
            int atCdn, int atOrigin, String serving) {
        assertThat(allShares("""
                edge a weight=100
                origin o
                1m fail a 100%% *
                3m fail a %d%% *
                3m fail o %d%% *
                seed 1
                end 2h
                """.formatted(atCdn, atOrigin)).getLast()).containsOnlyKeys(serving);
    }

    @Test
    void errors_of_the_origin_do_not_excuse_twice_as_many_of_a_cdn() {
        assertThat(allShares("""
                edge a weight=100
                origin o
                1m fail a 100% *
                3m fail a 0% *
                3m fail o 12% *
                15m fail a 25% *
                seed 1
                end 45m
                """).getLast().get("o")).isGreaterThanOrEqualTo(8_900);
    }

    @Test
    void a_failover_prefers_a_cdn_with_the_errors_of_the_origin_to_that_origin() {
        assertThat(allShares("""
                settings default scheduled=true
                edge a weight=50
                edge b weight=50
                origin o
                1m fail b 100% *
                3m fail b 10% *
                3m fail a 10% *
                3m fail o 10% *
                40m fail a 100% *
                seed 1
                end 42m
                """)).endsWith(Map.of("a", 10_000), Map.of("b", 10_000));
    }

    @ParameterizedTest
    @CsvSource({"20, a", "80, b"})
    void with_one_answer_users_leave_a_small_cdn_only_for_a_much_larger_one(int capacity, String serving) {
        assertThat(allShares("""
                provider dns1 rfc2136
                edge a weight=70 capacity=90%%
                edge b weight=30 capacity=%d%%
                1m fail a 100%% *
                3m fail a 0%% *
                end 15m
                """.formatted(capacity)).getLast()).containsOnlyKeys(serving);
    }

    @Test
    void with_one_answer_a_larger_cdn_is_not_worth_an_overloaded_origin() {
        assertThat(allShares("""
                provider dns1 rfc2136
                edge a weight=70
                edge b weight=30 capacity=60% warm=95% cold=90%
                edge c capacity=85% warm=95% cold=10%
                origin o capacity=20%
                30m fail a 100% *
                end 32m
                """).getLast()).containsOnlyKeys("b");
    }

    @Test
    void with_one_answer_users_do_not_follow_the_demand_between_two_small_cdns() {
        assertThat(allShares("""
                provider dns1 rfc2136
                edge a weight=70 capacity=60%
                edge b weight=30 capacity=85%
                1m demand 50%
                5m demand 100%
                10m demand 50%
                15m demand 100%
                end 20m
                """)).containsExactly(Map.of("b", 10_000), Map.of("a", 10_000));
    }

    @Test
    void with_one_answer_a_failover_avoids_a_far_too_small_cdn() {
        assertThat(allShares("""
                provider dns1 rfc2136
                edge a weight=70
                edge b weight=30 capacity=20%
                edge c capacity=90%
                1m fail a 100% *
                end 5m
                """)).containsExactly(Map.of("a", 10_000), Map.of("c", 10_000));
    }

    @ParameterizedTest
    @CsvSource({"28, 1", "0, 0"})
    void a_drain_is_refused_while_the_other_cdn_is_far_worse(int errorsNow, int refusals) {
        assertThat(run("""
                edge a weight=50
                edge b weight=50
                1m fail b 28%% *
                17m fail b %d%% *
                20m drain d a * until 50m
                seed 1
                end 21m
                """.formatted(errorsNow)).refused())
                .hasSize(refusals)
                .allSatisfy(refusal -> assertThat(refusal.reason()).contains("b has many errors"));
    }

    @Test
    void errors_of_the_origin_do_not_explain_a_cdn_that_serves_nothing_for_minutes() {
        assertThat(allShares("""
                edge a weight=100
                origin o
                1m fail a 45% *
                1m fail o 45% *
                10m fail a 100% *
                seed 3
                end 18m
                """)).containsExactly(Map.of("a", 10_000), Map.of("o", 10_000));
    }

    @ParameterizedTest
    @CsvSource({"de, 11m, b", "*, 30m, a"})
    void users_leave_a_long_dead_cdn_for_one_that_serves_half_of_the_pages_although_no_target_works(
            String where, String end, String cdn) {
        assertThat(lastShares("""
                settings default scheduled=true
                region default 50%%
                region de 50%%
                provider dns1 rfc2136
                edge a weight=50
                edge b weight=50
                1m fail b 100%% %s
                10m fail a 100%% *
                end %s
                """.formatted(where, end))).containsOnlyKeys(cdn);
    }

    @ParameterizedTest
    @CsvSource({
        "origin o capacity=30%;5m fail b 80% *, true",
        "origin o capacity=30%;5m fail b 100% *;9m restart, true",
        "5m fail b 100% * only=page2;5m fail b 100% * only=page3;5m fail b 100% * only=page4, true",
        "5m fail b 100% * only=page2, false"
    })
    void after_five_minutes_users_go_to_a_cdn_with_one_broken_page_if_theirs_fails_far_more(String events, boolean go) {
        String faults = """
                settings default scheduled=true probes=5
                edge a weight=50
                edge b weight=50
                1m fail a 100% * only=page1
                """ + events.replace(';', '\n');

        assertThat(lastShares(faults + "\nend 9m50s")).doesNotContainKey("a");
        assertThat(lastShares(faults + "\nend 11m")).containsKey(go ? "a" : "b").doesNotContainKey(go ? "b" : "a");
    }

    @Test
    void users_do_not_follow_short_faults_between_two_cdns_with_a_broken_page() {
        assertThat(allShares("""
                settings default scheduled=true probes=5
                edge a weight=50
                edge b weight=50
                origin o capacity=10%
                1m fail a 100% * only=page1
                2m fail b 100% * only=page2
                8m fail b 80% *
                9m fail b 0% *
                end 12m
                """).stream().skip(1)).noneMatch(shares -> shares.containsKey("a"));
    }

    @Test
    void a_drain_is_refused_while_smaller_errors_that_users_have_left_go_on() {
        assertThat(run("""
                edge a weight=50
                edge b weight=50
                1m fail b 18% *
                8m drain d a * until 2h
                end 9m
                """).refused()).singleElement().asString().contains("b has not recovered since users left it");
    }
}
