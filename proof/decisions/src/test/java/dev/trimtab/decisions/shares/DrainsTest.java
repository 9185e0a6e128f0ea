package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.allShares;
import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.lastSharesIn;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where drained users go, and which drains are refused. */
@Tag("slow")
class DrainsTest {
    @Test
    void a_drain_does_not_push_users_through_a_reserve_into_a_hold_down() {
        assertThat(run("""
                region default 40%
                region de 60%
                edge a weight=50
                edge b weight=10 capacity=80%
                0s demand 101%
                10m fail a 100% default
                11m fail a 0% default
                18m drain d2 a de until 2h
                end 30m
                """).why())
                .filteredOn(why -> why.t() >= 1080 && why.text().startsWith("WRITE"))
                .hasSize(1);
    }

    @Test
    void a_drain_in_a_silent_region_avoids_a_cdn_that_is_dead_in_the_others() {
        assertThat(run("""
                region default 50%
                region de 50%
                edge a weight=100
                edge b
                edge c
                0s silent de-0,de-1
                2m fail b 100% *
                3m drain d a * until 10m
                end 4m
                """).shares())
                .filteredOn(answer -> answer.t() > 0)
                .hasSize(2)
                .allSatisfy(answer -> assertThat(answer.bp()).containsOnlyKeys("c"));
    }

    @Test
    void a_drain_prefers_a_standby_that_works_in_every_network() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                edge c
                1m fail b 100% * only=network
                3m drain d a * until 10m
                end 4m
                """)).containsOnlyKeys("c");
    }

    @Test
    void a_drain_fills_a_cdn_up_to_its_rule_in_the_same_write() {
        assertThat(lastShares("""
                settings default
                edge a weight=50 atMost=60%
                edge b weight=50
                edge c
                30s freeze f everything until 20m
                1m drain d b * until 20m
                end 3m
                """)).isEqualTo(Map.of("a", 6000, "c", 4000));
    }

    @Test
    void a_rule_holds_the_whole_drain_if_only_the_origin_has_room() {
        assertThat(lastShares("""
                settings default
                edge a weight=50 atMost=60%
                edge b weight=50
                origin o
                1m drain d b * until 20m
                end 3m
                """)).isEqualTo(Map.of("a", 5000, "b", 5000));
    }

    @Test
    void an_accepted_drain_stands_when_its_cdn_becomes_the_last_edge() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=50
                1m fail b 100% *
                8m fail a 100% *
                10m drain d b * until 90m
                15m fail b 0% *
                end 20m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_rule_does_not_divert_a_drain_to_a_cdn_with_errors() {
        assertThat(lastShares("""
                settings default
                edge a weight=50 atMost=60%
                edge b weight=50
                edge c
                1m fail c 30% *
                10m drain d b * until 60m
                end 12m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void a_diverted_drain_makes_no_room_on_the_origin() {
        assertThat(lastShares("""
                settings default
                edge a weight=50 atMost=60%
                edge b weight=50
                edge c capacity=20%
                origin o
                1m drain d b * until 60m
                end 5m
                """)).isEqualTo(Map.of("a", 6000, "b", 2000, "c", 2000));
    }

    @Test
    void a_drain_of_a_cdn_with_errors_may_be_diverted_to_one_in_its_hold_down() {
        assertThat(lastShares("""
                settings default
                edge a weight=40
                edge b weight=40 atMost=60%
                edge c weight=20
                1m fail c 100% *
                2m fail c 0% *
                10m signal a 60%
                10m signal b 0%
                10m signal c 0%
                12m drain d a * for 1h
                end 14m
                """)).containsOnlyKeys("b", "c");
    }

    @Test
    void a_diverted_drain_fills_two_cdns_up_to_their_rules() {
        assertThat(lastShares("""
                settings default
                edge a weight=40
                edge b weight=40 atMost=55%
                edge c weight=20 atMost=40%
                2m drain d a * for 1h
                end 4m
                """)).isEqualTo(Map.of("a", 500, "b", 5500, "c", 4000));
    }

    @Test
    void after_its_drain_a_cdn_takes_an_overload_outside_the_window_for_returns() {
        assertThat(lastShares("""
                settings fast failback=window windowFrom=40 windowTo=70
                edge a weight=50
                edge b weight=50
                origin o capacity=40%
                1m drain d b * until 3m
                5m capacity a 70%
                end 8m
                """)).isEqualTo(Map.of("a", 7000, "b", 3000));
    }

    @Test
    void a_drain_may_keep_users_on_the_origin_and_off_a_recovered_cdn() {
        assertThat(lastShares("""
                settings fast
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% *
                3m fail b 100% *
                6m fail a 0% *
                7m30s drain d a * for 1h
                end 15m
                """)).containsOnlyKeys("o");
    }

    @Test
    void a_drain_of_the_last_edge_is_refused_if_the_other_is_drained_although_it_has_no_users() {
        assertThat(lastShares("""
                settings fast
                edge a weight=50
                edge b weight=50
                origin o
                1m drain first b * for 1h
                3m fail a 100% *
                6m fail a 0% *
                7m30s drain second a * for 1h
                end 15m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_drain_of_the_last_edge_is_refused_while_users_are_on_the_sorry_page() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=50
                static p
                1m fail b 100% *
                1m fail a 100% *
                8m automation recommend
                9m fail a 0% *
                11m drain d a * until 40m
                12m approve
                end 20m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_drain_of_the_last_edge_is_refused_while_the_origin_is_overloaded() {
        assertThat(lastShares("""
                settings fast
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% *
                2m fail b 100% *
                4m fail a 0% *
                4m10s capacity o 40%
                5m30s drain d a * until 30m
                end 12m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_drain_that_waits_for_room_sends_nobody_to_a_cdn_with_many_errors() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=40
                edge c weight=20 capacity=50%
                1m fail a 100% *
                5m drain d b * until 30m
                8m fail a 60% *
                end 12m
                """)).containsOnlyKeys("b", "c");
    }

    @Test
    void a_drain_without_reports_goes_on_if_both_edges_were_last_seen_failing() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o capacity=10%
                1m fail a 100% *
                1m fail b 100% *
                1m fail o 100% *
                3m silent default-0,default-1
                5m drain d b * until 30m
                end 6m
                """)).containsOnlyKeys("a");
    }

    @Test
    void drained_users_leave_scarce_room_to_a_region_without_another_choice() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=50
                edge b weight=50 capacity=80%
                edge c
                1m fail c 100% de
                2m automation recommend
                3m drain d a * until 20m
                end 4m
                """)).containsOnlyKeys("b");
    }

    @Test
    void with_one_answer_a_drain_of_a_dead_cdn_overloads_another_as_its_failover_would() {
        assertThat(lastShares("""
                edge a weight=60
                edge b weight=40 capacity=60%
                provider dns1 rfc2136
                1m freeze f everything until 30m
                2m fail a 100% *
                3m drain d a * until 30m
                end 4m
                """)).containsOnlyKeys("b");
    }

    @Test
    void the_drain_of_an_edge_with_many_errors_stays_in_force() {
        assertThat(run("""
                settings fast
                region default 100%
                edge a weight=50
                edge b weight=50
                origin o capacity=20%
                1m fail b 100% *
                2m fail a 100% *
                3m drain d a * until 20m
                4m fail a 45% *
                end 9m
                """).why()).isNotEmpty().noneMatch(why -> why.text().contains("would have 0 usable edges"));
    }

    @Test
    void a_drain_prefers_the_cdn_that_works_in_all_networks() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=30
                edge c weight=20
                1m fail b 100% * only=network
                10m drain d a * until 30m
                end 15m
                """)).isEqualTo(Map.of("b", 3_000, "c", 7_000));
    }

    @Test
    void users_wait_for_a_network_that_broke_during_a_drain() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m drain d a * until 10m
                5m fail a 100% * only=network
                end 20m
                """)).containsOnlyKeys("b");
    }

    @Test
    void without_a_quorum_a_drain_prefers_a_returning_cdn_to_the_origin() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m drain e b * until 2m
                3m silent default-0,default-1
                5m drain d a * until 20m
                end 6m
                """)).containsOnlyKeys("b");
    }

    @Test
    void without_a_quorum_a_drain_avoids_a_cdn_that_had_errors() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail b 100% *
                3m fail b 10% *
                15m silent default-0,default-1
                18m drain d a * until 50m
                end 19m
                """)).containsOnlyKeys("o");
    }

    @Test
    void a_drain_empties_the_origin_onto_a_sorry_page_that_is_due() {
        assertThat(allShares("""
                edge a weight=100
                origin o
                static s
                1m fail a 100% *
                5m drain d o * until 8m
                end 10m
                """)).endsWith(Map.of("o", 10_000), Map.of("s", 10_000), Map.of("o", 10_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"origin p gate", "edge b capacity=20%"})
    void a_drain_of_the_origin_uses_no_sorry_page_while_users_may_get_real_pages(String other) {
        assertThat(allShares("""
                edge a weight=100
                origin o
                static s
                %s
                1m fail a 100%% *
                5m drain d o * until 20m
                end 7m
                """.formatted(other)))
                .anyMatch(shares -> shares.containsKey("o"))
                .noneMatch(shares -> shares.containsKey("s"));
    }

    @Test
    void the_drain_of_the_last_of_two_origins_uses_the_sorry_page() {
        assertThat(lastShares("""
                edge a weight=90
                origin o weight=10
                origin p
                static s
                1m fail a 100% *
                5m drain d p * until 20m
                6m drain e o * until 20m
                end 7m
                """)).containsOnlyKeys("s");
    }

    @Test
    void a_recovered_cdn_keeps_its_steps_while_another_one_has_room_for_drained_users() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=50
                edge c weight=100
                1m fail a 100% *
                2m fail a 0% *
                23m drain d c * until 1h
                end 24m
                """)).containsEntry("a", 100).containsEntry("b", 9_900);
    }

    @Test
    void drained_users_do_not_avoid_a_returning_cdn_for_a_slow_one() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=50
                edge c weight=100
                1m fail a 100% *
                2m fail a 0% *
                33m slow b 800% *
                35m drain d c * until 2h
                end 36m
                """)).extractingByKey("b").matches(bp -> bp <= 5_000);
    }

    @Test
    void drained_users_do_not_avoid_a_returning_cdn_for_the_origin() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=40
                origin o weight=10
                1m fail a 100% *
                2m fail a 0% *
                44m drain d b * until 2h
                end 45m
                """)).extractingByKey("o").matches(bp -> bp < 2_000);
    }

    @Test
    void drained_users_spare_no_returning_cdn_at_the_cost_of_another_region() {
        assertThat(lastSharesIn("de", """
                settings default
                region de 50%
                edge a weight=40
                edge b weight=20 capacity=80%
                edge c weight=40
                origin o
                1m fail a 100% *
                2m fail a 0% default
                29m drain d c * until 2h
                end 30m
                """)).containsOnlyKeys("b");
    }

    @Test
    void the_recovery_of_a_drained_cdn_does_not_end_its_drain() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                1m fail b 100% *
                3m drain d a * until 1h
                5m fail a 0% *
                end 8m
                """)).containsEntry("a", 5_000);
    }

    @Test
    void a_capacity_with_room_for_all_drained_users_lets_a_return_keep_its_steps() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=40
                edge b weight=30
                edge c weight=30 capacity=99%
                1m fail b 100% *
                2m fail b 0% *
                25m drain d a de until 2h
                end 26m
                """)).containsEntry("b", 100);
    }

    @Test
    void a_drain_names_the_verdict_that_it_waits_for() {
        assertThat(run("""
                edge a weight=100 warm=95% cold=20%
                edge b standby=0% warm=95% cold=20%
                origin o capacity=20%
                1m silent default-0,default-1
                3m drain d a * until 2h
                4m restart
                end 5m
                """).why().getLast().text()).contains("b has no verdict, and only a new drain goes on");
    }

    @Test
    void a_drain_prefers_a_standby_to_a_cdn_that_is_down_in_one_network() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge c
                1m fail a 100% * only=network
                20m drain d b * until 60m
                end 25m
                """)).isEqualTo(Map.of("a", 5_000, "c", 5_000));
    }

    @Test
    void a_drain_that_has_begun_ends_although_the_changes_of_the_hour_are_used_up() {
        assertThat(lastShares("""
                settings default changesPerHour=12
                edge a weight=100 warm=95% cold=20%
                edge b standby=0% warm=95% cold=20%
                origin o capacity=12%
                1m fail a 100% *
                15m fail a 0% *
                20m drain d b * until 2h
                end 36m
                """)).containsOnlyKeys("a");
    }

    @Test
    void the_parts_of_a_drain_leave_changes_for_a_later_fault() {
        assertThat(lastShares("""
                edge a weight=100 warm=95% cold=20%
                edge b standby=0% warm=95% cold=20%
                origin o capacity=12%
                1m fail a 100% *
                15m fail a 0% *
                20m drain d b * until 40m
                45m fail a 25% *
                end 53m
                """)).containsEntry("b", 1_022);
    }

    @Test
    void without_a_quorum_no_drain_goes_to_a_cdn_that_is_dead_in_all_other_regions() {
        assertThat(run("""
                settings default scheduled=true
                region de 40%
                region default 60%
                edge a weight=70
                edge b weight=30
                1m silent de-0,de-1
                5m fail b 100% *
                10m drain d a de until 60m
                12m heard de-0,de-1
                end 13m
                """).refused().toString())
                .contains("b has no verdict here, and is unhealthy wherever it has one");
    }

    @Test
    void a_fault_in_other_regions_does_not_allow_a_drain_of_the_last_edge() {
        assertThat(run("""
                region default 50%
                region de 50%
                edge a weight=70
                edge b weight=30
                origin o
                1m silent de-0,de-1
                2m fail a 100% default
                0s fail b 100% de
                4m drain d a * until 30m
                end 6m
                """).refused()).hasSize(1);
    }

    private static final String DRAIN_IN_PARTS = """
            edge a weight=100 warm=95% cold=20%
            edge b warm=95% cold=20%
            origin o capacity=15%
            1m drain d a * until 2h
            """;

    @ParameterizedTest
    @ValueSource(strings = {"30% *\nseed 2", "30% *\nseed 3", "40% *\nseed 1"})
    void a_running_drain_pauses_while_its_destination_has_many_errors(String errors) {
        var trace = run(DRAIN_IN_PARTS + "2m fail b " + errors + "\nend 40m");

        assertThat(trace.shares().getLast().bp().get("a")).isGreaterThan(6_000);
        assertThat(trace.why().toString()).contains("b has many errors");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2m fail b 30% *\n15m fail b 0% *", "2m fail b 100% * only=network", "2m fail b 15% *"})
    void a_running_drain_ends_if_the_errors_are_over_or_few_or_in_one_network(String errors) {
        assertThat(lastShares(DRAIN_IN_PARTS + errors + "\nend 25m")).doesNotContainKey("a");
    }

    @ParameterizedTest
    @CsvSource({
        "origin o weight=5, 3, 9231",
        "origin o weight=5, 10, 9231",
        "origin o weight=5, 25, 4800",
        "edge o weight=5, 3, 4800"
    })
    void a_few_reported_errors_send_all_users_to_another_edge_but_not_to_an_origin(String other, int errors, int bp) {
        assertThat(lastShares("""
                edge b weight=60
                edge c weight=60
                %s
                2m signal b %d%%
                3m drain d c * until 1h
                end 4m
                """.formatted(other, errors))).isEqualTo(Map.of("b", bp, "o", 10_000 - bp));
    }

    @Test
    void of_two_cdns_with_reported_errors_the_far_better_one_gets_the_users() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=40
                edge c weight=20
                2m signal a 15%
                2m signal b 3%
                3m drain d c * until 1h
                end 4m
                """)).isEqualTo(Map.of("a", 4_000, "b", 6_000));
    }

    @Test
    void a_standby_comes_before_an_undrained_cdn_whose_signal_holds_its_return() {
        assertThat(lastShares("""
                edge a weight=60
                edge b weight=40
                edge s
                1m drain d b * until 5m
                1m signal b 0%
                5m signal b unknown
                7m fail a 100% *
                end 8m
                """)).containsOnlyKeys("s");
    }

    @ParameterizedTest
    @CsvSource({"30, 20m5s, a", "30, 20m20s, a", "30, 21m, a", "0, 21m, b"})
    void a_restart_lets_no_drain_send_users_to_the_errors_that_they_left(int errors, String at, String serving) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail b 30%% *
                10m fail b %d%% *
                20m restart
                %s drain d a * until 50m
                seed 7
                end 25m
                """.formatted(errors, at))).containsOnlyKeys(serving);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0s automation recommend;1m fail a 100% default",
                "0s freeze f everything until 1h;1m fail a 100% default",
                "1m fail a 20% default"
            })
    void drained_users_with_errors_get_scarce_room_first(String events) {
        assertThat(lastSharesIn("default", """
                region de 50%%
                edge a weight=100
                edge b capacity=50%%
                %s
                5m drain d a * until 1h
                end 6m
                """.formatted(events.replace(';', '\n'))))
                .containsOnlyKeys("b");
    }

    @ParameterizedTest
    @CsvSource({
        "edge a weight=100;edge b capacity=50%, 1m1s drain d a de until 1h",
        "edge a weight=100 warm=90% cold=20%;edge b warm=90% cold=20%;origin o capacity=20%, 2m drain d a de until 1h",
        "edge a weight=100 warm=90% cold=20%;edge b warm=90% cold=20%;origin o capacity=20%;static s, 2m drain d a * until 1h"
    })
    void a_drain_in_a_working_region_does_not_delay_a_failover(String cdns, String drain) {
        String outage = "region de 50%\n" + cdns.replace(';', '\n') + "\n1m fail a 100% default\nend 6m\n";

        assertThat(lastSharesIn("default", outage + drain)).isEqualTo(lastSharesIn("default", outage));
    }

    @Test
    void a_failover_that_a_freeze_holds_takes_no_room_from_a_drain() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=100
                edge b capacity=50%
                0s freeze f everything until 1h
                1m fail a 100% default
                2m drain d a de until 1h
                end 3m
                """)).containsOnlyKeys("b");
    }

    @ParameterizedTest
    @CsvSource({"25, 4, true", "25, 14, true", "6, 4, false"})
    void a_few_lucky_probes_allow_no_drain_onto_lasting_errors(int errors, int seed, boolean refused) {
        assertThat(run("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100%% *
                3m fail a %d%% *
                15m drain d b * until 2h
                seed %d
                end 16m
                """.formatted(errors, seed)).refused()).hasSize(refused ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3m fail a 0% *;10m fail b 100% *               | a
            3m fail a 0% default;10m fail b 100% *         | b
            3m fail a 0% *;10m fail b 100% default         | b
            3m fail a 0% *;10m fail b 100% *;2m silent de-2 | b
            """)
    void without_a_quorum_users_leave_a_dead_cdn_for_one_that_failed_earlier_if_an_agent_there_confirms_both(
            String events, String expected) {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                2m silent de-0,de-1
                12m drain d b * until 1h
                end 14m
                """ + events.replace(';', '\n'))).containsOnlyKeys(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2m", "8m"})
    void without_a_quorum_a_drain_prefers_a_recovered_cdn_to_the_origin(String silentFrom) {
        assertThat(lastSharesIn("de", """
                region de 50%%
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100%% *
                3m fail a 0%% *
                %s silent de-0,de-1
                15m fail b 100%% *
                16m drain d b * until 1h
                end 18m
                """.formatted(silentFrom))).containsOnlyKeys("a");
    }

    @Test
    void without_a_quorum_a_drain_prefers_the_origin_to_a_recovered_cdn_that_reports_errors() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% *
                3m fail a 0% *
                4m silent de-0,de-1
                5m signal a 60%
                9m drain d b de until 1h
                end 10m
                """)).containsOnlyKeys("o");
    }

    @Test
    void a_gap_in_the_verdict_of_a_drained_cdn_sends_nobody_to_one_that_is_down_elsewhere() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                2m blind a
                2m silent de-1
                4m fail b 60% de
                6m drain d b de until 1h
                7m silent de-2
                end 9m
                """)).containsOnlyKeys("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5m restart"})
    void an_unwritten_drain_goes_on_while_the_remaining_agent_sees_its_destination_work(String event) {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30
                1m api dns1 fails
                2m fail a 100% *
                3m drain d a * until 1h
                4m silent default-0,default-1
                6m api dns1 works
                end 12m
                """ + event)).isEqualTo(Map.of("b", 10_000));
    }

    @Test
    void users_of_a_dead_cdn_are_drained_to_one_whose_recovery_too_few_agents_have_seen() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=70
                edge b weight=30
                1m fail b 100% *
                2m fail b 0% *
                2m silent de-1
                2m blind b
                13m fail a 100% *
                15m drain d a * until 30m
                end 16m
                """)).isEqualTo(Map.of("b", 10_000));
    }

    @ParameterizedTest
    @CsvSource({"39m, 0", "41m, 100"})
    void a_hold_down_follows_an_outage_that_was_drained_without_a_quorum(String end, int bp) {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30
                1m silent default-0,default-1
                3m fail a 100% *
                5m drain d a * until 15m
                19m fail a 0% *
                20m heard default-0,default-1
                end\s""" + end).getOrDefault("a", 0)).isEqualTo(bp);
    }

    @ParameterizedTest
    @CsvSource({"69m, 0", "71m, 100"})
    void a_relapse_during_a_drain_doubles_the_hold_down(String end, int bp) {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30
                1m fail a 100% *
                5m fail a 0% *
                27m drain d a * until 30m
                28m fail a 100% *
                29m fail a 0% *
                end\s""" + end).getOrDefault("a", 0)).isEqualTo(bp);
    }

    @ParameterizedTest
    @CsvSource({"121m, 0", "124m, 100"})
    void an_outage_that_begins_with_a_drain_is_a_relapse_during_a_slow_return(String end, int bp) {
        assertThat(lastShares("""
                settings default stepEvery=900
                edge a weight=70
                edge b weight=30
                1m fail a 100% *
                5m fail a 0% *
                80m drain d a * until 83m
                80m fail a 100% *
                82m fail a 0% *
                end\s""" + end).getOrDefault("a", 0)).isEqualTo(bp);
    }
}
