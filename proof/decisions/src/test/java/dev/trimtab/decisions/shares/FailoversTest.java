package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.allShares;
import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.lastSharesIn;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the users of a failed target go. */
@Tag("slow")
class FailoversTest {
    @ParameterizedTest
    @ValueSource(strings = {"page1", "page2"})
    void users_do_not_move_between_two_cdns_that_each_lack_a_page(String page) {
        assertThat(lastShares("""
                settings default probes=2
                edge a weight=50
                edge b weight=50
                static s
                1m fail a 100%% * only=page1
                1m fail b 100%% * only=%s
                end 20m
                """.formatted(page))).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void users_leave_a_dead_cdn_for_the_other_one_while_a_page_fails_partly_everywhere(int seed) {
        assertThat(lastShares("""
                settings default probes=3
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 45%% * only=page2
                1m fail b 45%% * only=page2
                1m fail o 45%% * only=page2
                10m fail a 100%% *
                seed %d
                end 12m
                """.formatted(seed))).containsOnlyKeys("b");
    }

    /** With these seeds, users reach the origin shortly before the end. */
    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void no_rebalancing_sends_users_to_the_edge_that_their_failover_avoided(int seed) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                0s fail b 100%% * only=network
                10m fail a 60%% *
                seed %d
                end 13m
                """.formatted(seed))).isEqualTo(Map.of("b", 5_000, "o", 5_000));
    }

    /** With these seeds, both CDNs are unhealthy before the origin is. */
    @ParameterizedTest
    @ValueSource(ints = {5, 21})
    void a_page_that_begins_to_fail_at_the_origin_sends_no_users_there(int seed) {
        assertThat(lastShares("""
                settings default probes=3
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 45%% * only=page2
                1m fail b 45%% * only=page2
                1m fail o 45%% * only=page2
                seed %d
                end 5m
                """.formatted(seed))).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

    @Test
    void a_single_answer_stays_on_the_edge_that_the_failover_chose() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=30
                edge c weight=30
                provider dns1 rfc2136
                1m fail b 100% * only=network
                5m fail a 100% *
                end 7m
                """)).containsOnlyKeys("c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1m", "10m"})
    void a_page_that_fails_everywhere_keeps_no_users_on_a_dead_edge(String dies) {
        assertThat(lastShares("""
                settings default probes=2
                edge a weight=50
                edge b weight=50
                origin o
                static s
                1m fail a 100%% * only=page2
                1m fail b 100%% * only=page2
                1m fail o 100%% * only=page2
                %s fail a 100%% *
                end 11m
                """.formatted(dies))).containsOnlyKeys("b");
    }

    @Test
    void dead_edges_are_left_for_an_origin_that_has_errors() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 30% *
                1m fail b 30% *
                1m fail o 30% *
                10m fail a 100% *
                10m fail b 100% *
                end 11m
                """)).containsOnlyKeys("o");
    }

    @Test
    void a_page_that_fails_everywhere_keeps_no_users_on_a_dead_origin() {
        assertThat(lastShares("""
                settings default probes=2
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% * only=page2
                1m fail b 100% * only=page2
                1m fail o 100% * only=page2
                10m fail a 100% *
                10m fail b 100% *
                13m fail a 0% *
                13m fail b 0% *
                30m fail o 100% *
                end 31m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_page_that_fails_everywhere_does_not_put_the_origin_before_a_recovered_edge() {
        assertThat(lastShares("""
                settings default probes=2
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% * only=page2
                1m fail b 100% * only=page2
                1m fail o 100% * only=page2
                10m fail a 100% *
                13m fail a 0% *
                50m fail b 100% *
                end 51m
                """)).containsOnlyKeys("a");
    }

    @Test
    void errors_of_one_edge_do_not_mute_the_agent_that_sees_the_other_one_dead() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% * only=network
                10m fail b 15% *
                seed 1
                end 40m
                """)).containsEntry("a", 5_000);
    }

    /** The origin is above its limit before the fault, and the exchange adds no load. */
    @ParameterizedTest
    @CsvSource({"80, 15, 50, 10000", "95, 8, 50, 10000", "80, 15, 30, 10000", "80, 15, 70, 7142"})
    void a_full_origin_does_not_stop_an_exchange_of_users_between_regions(int hits, int origin, int users, int share) {
        var answers = run("""
                region default %d%%
                region de %d%%
                edge a weight=50 warm=%d%% cold=40%%
                edge b weight=50 capacity=50%% warm=90%% cold=40%%
                origin o capacity=%d%%
                1m fail a 100%% de
                end 2m
                """.formatted(100 - users, users, hits, origin)).shares();

        assertThat(answers)
                .filteredOn(answer -> answer.region().equals("de"))
                .last()
                .satisfies(answer ->
                        assertThat(answer.bp()).containsEntry("b", share).doesNotContainKey("o"));
    }

    @ParameterizedTest
    @CsvSource({"'', 4m35s, false", "static s, 4m35s, false", "'', 6m, true", "static s, 6m, true"})
    void a_recovered_origin_waits_a_minute_for_edges_that_failed_with_it(String page, String edges, boolean used) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                %1$s
                1m fail o 100%% *
                1m fail a 100%% *
                1m fail b 100%% *
                4m fail o 0%% *
                %2$s fail a 0%% *
                %2$s fail b 0%% *
                end 7m
                """.formatted(page, edges)).keySet()).isSubsetOf(used ? Set.of("o") : Set.of("a", "b"));
    }

    @Test
    void a_failover_prefers_the_cdn_that_has_completed_its_hold_down() {
        assertThat(lastShares("""
                settings default failback=manual
                edge a weight=50
                edge b weight=50
                edge c weight=50
                1m fail a 100% *
                1m fail b 100% *
                3m fail b 0% *
                25m fail a 0% *
                27m fail c 100% *
                end 28m
                """)).containsOnlyKeys("b");
    }

    @Test
    void edges_that_recover_from_an_outage_of_the_origin_one_after_the_other_keep_their_users() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail o 100% *
                1m fail a 100% *
                1m fail b 100% *
                3m fail o 30% *
                3m fail b 30% *
                4m fail a 30% *
                end 5m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void one_answer_goes_to_the_cdn_without_errors() {
        assertThat(lastShares("""
                settings default scheduled=true
                provider dns1 rfc2136
                edge a weight=50
                edge b weight=30
                edge c weight=20
                1m fail b 8% *
                30m fail a 100% *
                end 31m
                """)).containsOnlyKeys("c");
    }

    @Test
    void runs_of_errors_do_not_restart_the_wait_of_a_failover() {
        assertThat(lastShares("""
                edge a weight=60
                edge b weight=40
                1m fail b 100% *
                2m fail b 12% *
                30m fail a 45% *
                end 34m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_returning_cdn_keeps_its_steps_if_another_one_can_take_the_users() {
        assertThat(lastShares("""
                settings default scheduled=true
                edge a weight=40
                edge b weight=40
                edge c weight=20
                1m fail a 100% *
                3m fail a 0% *
                24m10s fail b 100% *
                end 25m
                """)).isEqualTo(Map.of("a", 100, "c", 9_900));
    }

    @Test
    void a_cdn_with_reported_errors_gets_no_users_that_a_clean_one_can_take() {
        assertThat(lastShares("""
                settings default scheduled=true
                edge a weight=40
                edge b weight=40
                edge c weight=20
                1m signal b 50%
                5m fail a 100% *
                end 6m
                """)).isEqualTo(Map.of("b", 4_000, "c", 6_000));
    }

    @Test
    void lucky_probes_send_no_displaced_users_to_a_cdn_with_errors_in_one_network() {
        assertThat(lastShares("""
                settings default scheduled=true
                edge a weight=50
                edge b weight=30
                edge c weight=20
                1m fail b 50% * only=network
                10m fail a 100% *
                seed 5
                end 20m
                """)).isEqualTo(Map.of("b", 3_000, "c", 7_000));
    }

    @Test
    void users_who_go_to_the_origin_do_not_wait_for_an_edge_with_errors() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% *
                3m fail a 12% *
                40m fail b 100% *
                end 40m5s
                """)).containsOnlyKeys("o");
    }

    @Test
    void a_small_origin_keeps_its_room_for_the_misses_of_the_edge_that_users_wait_for() {
        assertThat(lastShares("""
                edge a weight=50 warm=95% cold=20%
                edge b weight=50 warm=95% cold=20%
                origin o capacity=50%
                1m fail a 100% *
                3m fail a 12% *
                20m fail b 100% *
                end 24m
                """)).doesNotContainKey("b");
    }

    @Test
    void a_short_fault_sends_nobody_to_an_origin_whose_share_a_rule_limits() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o atMost=30%
                1m fail a 100% *
                3m fail a 12% *
                20m fail b 100% *
                20m20s fail b 0% *
                end 24m
                """)).containsOnlyKeys("b");
    }

    @ParameterizedTest
    @CsvSource({"weight=10", "weight=10 capacity=30%"})
    void an_origin_with_a_weight_does_not_end_the_wait_for_an_edge_that_has_just_failed(String origin) {
        assertThat(allShares("""
                edge a weight=50
                edge b weight=50
                origin o %s
                1m fail a 100%% *
                3m fail a 0%% *
                5m fail b 100%% *
                5m20s fail b 0%% *
                end 7m
                """.formatted(origin))).hasSize(2);
    }

    @Test
    void a_gap_in_the_reports_is_no_recent_fault_of_the_other_edge() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                20m silent default-0,default-1
                22m heard default-0,default-1
                23m fail b 100% *
                end 23m5s
                """)).containsOnlyKeys("a");
    }

    @ParameterizedTest
    @CsvSource({
        "fail a 100% *, 80, 0, 5000",
        "fail a 100% *, 80, 3, 5000",
        "drain d a * until 1h, 80, 0, 5000",
        "fail a 100% *, 10, 0, 10000"
    })
    void a_standby_comes_before_a_cdn_whose_users_report_many_errors(
            String event, int errors, int atStandby, int keepsBp) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge s
                1m signal b %d%%
                1m signal s %d%%
                3m %s
                end 8m
                """.formatted(errors, atStandby, event))).containsEntry("b", keepsBp);
    }

    @Test
    void a_restart_does_not_hide_a_recent_fault_of_the_other_edge() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                15m fail a 100% *
                17m fail a 0% *
                17m10s restart
                18m40s fail b 100% *
                end 18m55s
                """)).containsOnlyKeys("b");
    }

    @Test
    void after_a_full_standby_the_cdn_with_the_fewest_reported_errors_is_next() {
        assertThat(lastShares("""
                edge a weight=60
                edge b weight=20
                edge c weight=20
                edge s capacity=5%
                1m signal b 80%
                1m signal c 22%
                3m fail a 100% *
                end 4m
                """)).isEqualTo(Map.of("b", 2_000, "c", 7_500, "s", 500));
    }

    @ParameterizedTest
    @CsvSource({"1m fail a 100% de;15m fail b 6% *, 36m", "1m fail b 100% de;5m fail a 100% *, 7m"})
    void a_cdn_that_is_down_in_half_of_the_networks_gets_users_only_from_a_dead_one(String faults, String end) {
        assertThat(lastShares("""
                region default 50%%
                region de 50%%
                edge a weight=50
                edge b weight=50
                provider p rfc2136
                %s
                end %s
                """.formatted(faults.replace(';', '\n'), end))).containsOnlyKeys("b");
    }

    @Test
    void users_do_not_reach_an_origin_that_must_wait_by_way_of_a_full_cdn() {
        assertThat(allShares("""
                settings default scheduled=true
                edge a weight=100
                edge b capacity=60%
                edge c capacity=40%
                origin o
                1m fail a 30% *
                seed 3
                end 4m
                """))
                .noneMatch(shares -> shares.containsKey("o"))
                .endsWith(Map.of("b", 6_000, "c", 4_000));
    }

    @ParameterizedTest
    @CsvSource({
        "origin b, 1m fail b 100% de;8m fail a 100% *",
        "edge b weight=50, 1m fail a 100% de;1m fail b 100% de;8m fail a 80% default"
    })
    void an_outage_in_a_region_that_is_not_steered_does_not_hide_the_only_way_out(String other, String faults) {
        assertThat(lastShares("""
                region default 95%%
                region de 5%%
                edge a weight=50
                %s
                provider p rfc2136
                %s
                end 9m
                """.formatted(other, faults.replace(';', '\n')))).containsOnlyKeys("b");
    }

    @ParameterizedTest
    @CsvSource({"1m fail a 100% de;3m fail b 100% *;5m fail b 0% *, 13m", "1m fail a 80% de, 5m"})
    void users_leave_a_cdn_with_many_errors_in_a_region_that_is_not_steered(String faults, String end) {
        assertThat(lastShares("""
                region default 50%%
                region de 50%%
                edge a weight=50
                edge b weight=50
                provider p rfc2136
                %s
                end %s
                """.formatted(faults.replace(';', '\n'), end))).containsOnlyKeys("b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "settings default scheduled=true;2m fail b 0% *;4m11s fail a 45% *;seed 88;end 5m40s",
                "6m fail b 0% *;8m fail a 100% *;8m20s restart;end 8m40s"
            })
    void neither_lucky_probes_nor_a_restart_begin_the_wait_of_a_failover_again(String events) {
        assertThat(lastShares("""
                edge a weight=60
                edge b weight=40
                1m fail b 100% *
                """ + events.replace(';', '\n'))).containsOnlyKeys("b");
    }

    @Test
    void users_do_not_follow_short_outages_of_two_cdns_with_lasting_errors() {
        assertThat(allShares("""
                settings default ttl=60
                edge a weight=60
                edge b weight=40
                provider dns1 rfc2136
                1m fail a 40% *
                1m fail b 40% *
                5m fail a 100% *
                5m30s fail a 40% *
                6m10s fail b 100% *
                6m40s fail b 40% *
                7m20s fail a 100% *
                7m50s fail a 40% *
                10m20s fail b 100% *
                11m10s fail b 40% *
                seed 39
                end 12m
                """)).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void equal_errors_of_both_cdns_in_a_region_that_is_not_steered_move_nobody() {
        assertThat(allShares("""
                region default 50%
                region de 50%
                edge a weight=50
                edge b weight=50
                provider p rfc2136
                1m fail a 45% de
                1m fail b 45% de
                seed 3
                end 25m
                """)).allMatch(shares -> shares.containsKey("a"));
    }

    @Test
    void errors_in_a_region_that_is_not_steered_move_nobody_to_errors_in_default() {
        assertThat(lastShares("""
                region de 5%
                region default 95%
                provider p rfc2136
                edge a weight=70
                edge b weight=30
                1m fail a 70% de
                1m fail b 12% default
                seed 1
                end 30m
                """)).containsOnlyKeys("a");
    }

    @ParameterizedTest
    @CsvSource({
        "edge b standby=1%;1m signal b 80%, true",
        "edge b;1m signal b 80%, false",
        "edge b standby=1%;1m signal b 30%, false",
        "edge b standby=1%;1m signal b 80%;1m signal c 60%, false",
        "edge b weight=9;1m fail b 100% *;1m signal b 80%;3m fail b 0% *, false"
    })
    void the_origin_comes_before_a_cdn_with_many_reported_errors_that_nothing_explains(
            String events, boolean toOrigin) {
        assertThat(lastShares("""
                edge a weight=100
                edge c capacity=1%%
                origin o
                %s
                10m fail a 100%% *
                end 11m
                """.formatted(events.replace(';', '\n'))).containsKey("o"))
                .isEqualTo(toOrigin);
    }

    @ParameterizedTest
    @CsvSource({"80, 35, 30m, 5000", "20, 40, 20m, 0", "100, 75, 15m, 0", "100, 100, 10m5s, 0"})
    void users_with_some_errors_stay_if_more_are_reported_at_the_other_cdn(
            int reported, int errors, String end, int staysBp) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m signal b %d%%
                10m fail a %d%% *
                end %s
                """.formatted(reported, errors, end)).getOrDefault("a", 0))
                .isEqualTo(staysBp);
    }

    @Test
    void a_cdn_in_its_hold_down_gets_no_users_because_its_proof_comes_first() {
        assertThat(lastShares("""
                settings default scheduled=true
                edge a weight=40
                edge b weight=30
                edge c weight=30
                5m fail c 100% *
                6m fail c 0% *
                10m fail a 50% *
                end 15m
                seed 6
                """)).containsOnlyKeys("b");
    }

    @Test
    void users_of_intermittent_errors_do_not_wait_for_other_regions_until_the_verdict_has_ended() {
        assertThat(lastSharesIn("default", """
                settings default scheduled=true timeouts=true
                region de 50%
                edge a weight=100
                edge b capacity=90%
                5m fail a 30% *
                end 8m
                seed 5
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_failover_avoids_a_cdn_with_errors_that_is_healthy_for_a_moment() {
        assertThat(lastShares("""
                provider dns1 rfc2136
                edge a weight=60
                edge b weight=30
                edge c weight=10
                1m fail b 10% *
                8m fail a 100% *
                end 12m
                """)).containsOnlyKeys("c");
    }

    @ParameterizedTest
    @CsvSource({"30m, 30m40s", "6m, 7m"})
    void a_long_ttl_does_not_keep_users_on_a_dead_cdn_beside_one_with_errors(String dies, String end) {
        assertThat(lastShares("""
                settings default ttl=3600
                edge a weight=50
                edge b weight=50
                2m fail a 100%% *
                4m fail a 15%% *
                %s fail b 100%% *
                end %s
                """.formatted(dies, end))).containsOnlyKeys("a");
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 300, 3_600})
    void a_long_ttl_does_not_keep_users_on_a_dead_cdn_beside_one_that_has_just_recovered(int ttl) {
        assertThat(lastShares("""
                settings default ttl=%d
                edge a weight=70
                edge b weight=30
                1m fail a 100%% *
                2m fail a 0%% *
                3m fail b 100%% *
                end 3m45s
                """.formatted(ttl))).containsOnlyKeys("a");
    }

    @Test
    void with_a_long_ttl_users_soon_stop_following_two_cdns_that_fail_in_turns() {
        String outages = IntStream.range(0, 10)
                .mapToObj(turn -> "%ds fail %3$s 100%% *%n%ds fail %3$s 0%% *%n"
                        .formatted(60 + 90 * turn, 120 + 90 * turn, turn % 2 == 0 ? "a" : "b"))
                .collect(Collectors.joining());

        assertThat(Runs.allShares("""
                settings default ttl=300
                edge a weight=70
                edge b weight=30
                end 16m
                """ + outages)).hasSizeLessThanOrEqualTo(5);
    }

    @Test
    void a_cdn_that_has_just_recovered_comes_before_the_origin_although_it_is_not_healthy_yet() {
        assertThat(lastShares("""
                settings default scheduled=true
                edge a weight=70
                edge b weight=30
                origin o
                1m fail a 100% *
                8m fail a 0% *
                8m45s fail b 100% *
                end 10m
                """)).containsOnlyKeys("a");
    }

    @Test
    void the_weights_do_not_send_users_to_the_errors_that_a_failover_has_just_avoided() {
        assertThat(lastShares("""
                edge a weight=30
                edge b weight=30
                edge c weight=40
                1m fail a 10% *
                1m fail b 30% *
                seed 3
                end 7m
                """)).isEqualTo(Map.of("a", 3_000, "c", 7_000));
    }

    @Test
    void regions_with_an_unlimited_cdn_leave_the_room_of_a_limited_one_to_a_region_without_that_choice() {
        assertThat(lastSharesIn("de", """
                region de 30%
                region us 20%
                edge a weight=40
                edge b weight=40 capacity=60%
                edge c weight=20
                origin o capacity=20%
                5m fail c 100% de
                10m fail a 100% *
                end 15m
                """)).containsOnlyKeys("b");
    }
}
