package dev.trimtab.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.decisions.cases.CaseText;
import dev.trimtab.decisions.rules.Judge;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cases whose right result no general rule checks. */
@Tag("slow")
class ExpectedSharesTest {
    @ParameterizedTest
    @CsvSource({"140, drain d a * until 2h", "145, fail a 100% *"})
    void users_reach_a_cold_cdn_although_the_origin_is_at_its_limit(int demand, String event) {
        assertThat(lastShares("""
                edge a weight=100 warm=90%% cold=20%%
                edge b warm=90%% cold=20%%
                origin o capacity=15%%
                1m demand %d%%
                5m %s
                end 45m
                """.formatted(demand, event))).isEqualTo(Map.of("b", 10_000));
    }

    /** With these seeds, one CDN looks clean just after a run of failures. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 6, 7, 14})
    void a_partial_fault_of_both_cdns_is_no_reason_to_reduce_one(int seed) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 35%% *
                1m fail b 35%% *
                seed %d
                end 20m
                """.formatted(seed))).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

    /** With these seeds, the first probes of the origin pass, or the attribution is late when a dies. */
    @ParameterizedTest
    @ValueSource(ints = {2, 4, 5, 26, 28})
    void errors_of_the_origin_send_no_users_to_it_or_to_the_sorry_page(int seed) {
        var answers = Judge.run(CaseText.read("""
                region default 100%%
                edge a weight=50
                edge b weight=50
                origin o capacity=20%%
                static s
                1m fail o 30%% *
                1m fail a 30%% *
                1m fail b 30%% *
                15m fail a 100%% *
                seed %d
                end 20m
                """.formatted(seed))).shares();

        assertThat(answers).allSatisfy(answer -> assertThat(answer.bp()).doesNotContainKeys("o", "s"));
        assertThat(answers.getLast().bp()).containsOnlyKeys("b");
    }

    @ParameterizedTest
    @CsvSource({"manual, 10000", "auto, 6667"})
    void new_weights_do_not_wait_for_the_approval_of_another_return(String failback, int share) {
        assertThat(lastShares("""
                settings default failback=%s
                edge a weight=40
                edge b weight=40
                edge c weight=20
                1m fail c 100%% *
                3m fail c 0%% *
                40m weight a 0
                end 90m
                """.formatted(failback))).containsEntry("b", share);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void cdns_that_answer_three_requests_of_ten_are_better_than_a_sorry_page(int seed) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                static s
                5m fail a 70%% *
                5m fail b 70%% *
                seed %d
                end 25m
                """.formatted(seed))).doesNotContainKey("s");
    }

    @ParameterizedTest
    @CsvSource({"30, 1", "30, 3", "60, 1", "60, 2"})
    void rare_probes_do_not_make_a_partial_fault_look_like_an_outage(int interval, int seed) {
        assertThat(lastShares("""
                settings default interval=%d
                edge a weight=50
                edge b weight=50
                static s
                5m fail a 60%% *
                5m fail b 60%% *
                seed %d
                end 1h
                """.formatted(interval, seed))).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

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

    @Test
    void no_rebalancing_sends_users_to_the_edge_that_their_relief_avoided() {
        assertThat(lastShares("""
                settings default probes=2 networks=3
                edge a weight=50 capacity=60%
                edge b weight=50 capacity=60%
                edge c weight=50
                origin o capacity=40%
                3m fail a 10% *
                3m fail c 50% * only=network
                seed 47
                end 15m
                """)).containsEntry("a", 1_666).containsEntry("c", 3_333);
    }

    @Test
    void a_gate_opens_although_the_verdict_on_a_partial_fault_keeps_changing() {
        assertThat(lastShares("""
                settings default probes=2 networks=4
                edge a weight=50
                edge b weight=0
                edge c weight=50 capacity=60%
                origin o gate
                3m fail a 50% *
                3m fail b 80% *
                3m fail c 80% * only=network
                seed 39
                end 10m
                """)).isEqualTo(Map.of("c", 6_000, "o", 4_000));
    }

    @Test
    void users_do_not_pass_through_the_sorry_page_on_their_way_to_the_origin() {
        var answers = Judge.run(CaseText.read("""
                region default 100%
                settings default probes=2 networks=5
                edge a weight=50
                edge b weight=50 capacity=60%
                edge c weight=50
                origin o
                static s
                1m fail a 40% * only=page2
                1m fail b 40% * only=page2
                1m fail c 40% * only=page2
                1m fail o 40% * only=page2
                3m fail a 100% *
                3m fail b 80% *
                3m fail c 80% *
                seed 173
                end 6m
                """)).shares();

        assertThat(answers).allSatisfy(answer -> assertThat(answer.bp()).doesNotContainKey("s"));
        assertThat(answers.getLast().bp()).containsKey("o").doesNotContainKey("a");
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "3, 3", "5, 3"})
    void the_last_failures_of_an_outage_do_not_restart_the_hold_down(int networks, int probes) {
        assertThat(lastShares("""
                settings default networks=%d probes=%d
                edge a weight=50
                edge b weight=50
                1m fail a 100%% *
                5m fail a 0%% *
                end 27m
                """.formatted(networks, probes))).containsEntry("a", 100);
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
    void a_recovered_standby_takes_users_from_the_origin() {
        assertThat(lastShares("""
                edge a weight=100
                edge b weight=0
                origin o
                1m fail a 100% *
                1m fail b 100% *
                3m fail b 0% *
                end 30m
                """)).isEqualTo(Map.of("b", 1_100, "o", 8_900));
    }

    @Test
    void users_of_a_sorry_page_wait_for_edges_that_recover_just_after_their_origin() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                static s
                1m fail a 100% *
                1m fail b 100% *
                1m fail o 100% *
                5m fail o 0% *
                5m10s fail a 0% *
                5m10s fail b 0% *
                end 7m
                """)).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

    @Test
    void users_return_from_the_origin_to_edges_that_are_only_slow() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% *
                1m fail b 100% *
                4m fail a 0% *
                4m fail b 0% *
                4m slow a 170% *
                4m slow b 170% *
                end 31m
                """)).isEqualTo(Map.of("a", 600, "b", 600, "o", 8_800));
    }

    @Test
    void displaced_users_stay_on_the_better_edge_during_a_hold_down() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge c weight=50
                1m fail b 100% * only=network
                5m fail a 100% *
                7m fail a 0% *
                end 10m
                """)).isEqualTo(Map.of("b", 3_333, "c", 6_667));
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

    @Test
    void the_steps_of_a_relief_grow_at_a_cdn_that_has_all_users() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                2m fail a 0% *
                10m fail b 20% *
                end 23m
                seed 3
                """)).isEqualTo(Map.of("a", 7_500, "b", 2_500));
    }

    @Test
    void an_alarm_does_not_call_an_origin_behind_its_gate_full() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                origin o gate
                1m fail a 100% *
                1m fail b 100% *
                end 2m
                """))
                .contains("o works, but may take no users (the gate reported open")
                .doesNotContain("are full");
    }

    @Test
    void an_alarm_reports_no_move_from_a_standby_that_had_no_users() {
        assertThat(alarms("""
                settings default probes=2
                edge a weight=100
                edge b
                0s automation recommend
                1m fail b 100% *
                10m fail a 100% *
                end 11m
                """)).contains("no other CDN works").doesNotContain("after taking the users");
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

    /** With these seeds, the first probes of a fail far more often than those of the others. */
    @ParameterizedTest
    @ValueSource(ints = {8, 10, 26, 28})
    void the_start_of_a_fault_that_all_targets_share_moves_nobody(int seed) {
        assertThat(lastShares("""
                edge a weight=100
                edge b weight=0
                origin o
                1m fail a 50%% *
                1m fail b 50%% *
                1m fail o 50%% *
                seed %d
                end 5m
                """.formatted(seed))).containsOnlyKeys("a");
    }

    @ParameterizedTest
    @CsvSource({"2h, 49m, 10000", "45m, 49m, 9900", "2h, 54m, 9900"})
    void a_return_waits_for_a_network_that_is_down_but_not_for_ever(String until, String end, int share) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                10m fail a 100%% * only=network
                10m fail a 100%% *
                12m fail a 0%% *
                %s fail a 0%% * only=network
                end %s
                """.formatted(until, end))).containsEntry("b", share);
    }

    @Test
    void regions_do_not_trade_the_room_of_a_full_cdn_write_after_write() {
        var answers = Judge.run(CaseText.read("""
                settings fast
                region default 45%
                region fr 30%
                edge a weight=100
                edge c weight=30 capacity=30%
                edge d
                0s demand 60%
                0s fail a 20% *
                0s fail a 100% default
                seed 1
                end 10m
                """)).shares();

        assertThat(answers.getLast().t()).isBetween(1L, 300L);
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
    void edges_may_recover_later_than_their_origin_after_a_short_outage() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% *
                1m fail b 100% *
                1m fail o 100% *
                1m40s fail o 0% *
                2m10s fail a 0% *
                2m10s fail b 0% *
                end 6m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void a_return_pauses_when_a_silent_network_reports_that_the_outage_goes_on() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% * only=network
                1m fail a 100% *
                3m fail a 0% *
                30m silent default-0
                32m heard default-0
                end 42m
                """)).containsEntry("a", 100);
    }

    @Test
    void no_event_calls_a_failover_unblocked_while_another_cause_blocks_it() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50 capacity=60%
                1m fail a 100% *
                5m fail b 100% *
                end 15m
                """)).contains("another cause now blocks").doesNotContain("no longer blocked");
    }

    @Test
    void a_page_that_fails_everywhere_keeps_no_users_on_a_sorry_page() {
        assertThat(lastShares("""
                settings default probes=3
                edge a weight=50
                edge b weight=50
                static s
                1m fail a 100% *
                1m fail b 100% *
                5m fail a 0% *
                5m fail b 0% *
                1m fail a 100% * only=page2
                1m fail b 100% * only=page2
                end 9m
                """)).doesNotContainKey("s");
    }

    @Test
    void a_failover_despite_a_broken_page_outlasts_a_failing_provider() {
        assertThat(lastShares("""
                settings default probes=2
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% * only=page2
                1m fail b 100% * only=page2
                1m fail o 100% * only=page2
                9m api dns1 fails
                10m fail a 100% *
                12m silent default-0
                13m heard default-0
                15m api dns1 works
                end 17m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_gate_opens_for_a_partial_fault_of_the_only_edge() {
        assertThat(lastShares("""
                edge a weight=100
                origin o gate
                1m fail a 40% *
                seed 1
                end 5m
                """)).containsOnlyKeys("o");
    }

    @Test
    void a_return_empties_the_origin_before_a_standby() {
        assertThat(lastShares("""
                edge a weight=100
                edge b weight=0 capacity=50%
                origin o
                1m fail a 100% *
                10m fail a 0% *
                end 36m
                """)).isEqualTo(Map.of("a", 1_100, "b", 5_000, "o", 3_900));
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

    @Test
    void users_of_a_removed_cdn_get_no_sorry_page_because_the_other_one_is_cold() {
        var trace = Judge.run(CaseText.read("""
                region default 100%
                edge a weight=0 warm=90% cold=40%
                edge b weight=10 warm=95% cold=40%
                origin o capacity=40%
                static s
                1m weight a 10
                1m remove b
                end 5m
                """));

        assertThat(trace.shares()).allSatisfy(answer -> assertThat(answer.bp()).doesNotContainKey("s"));
        assertThat(trace.alarms().toString()).contains("held by origin-load");
    }

    /** The origin is above its limit before the fault, and the exchange adds no load. */
    @ParameterizedTest
    @CsvSource({"80, 15, 50, 10000", "95, 8, 50, 10000", "80, 15, 30, 10000", "80, 15, 70, 7142"})
    void a_full_origin_does_not_stop_an_exchange_of_users_between_regions(int hits, int origin, int users, int share) {
        var answers = Judge.run(CaseText.read("""
                region default %d%%
                region de %d%%
                edge a weight=50 warm=%d%% cold=40%%
                edge b weight=50 capacity=50%% warm=90%% cold=40%%
                origin o capacity=%d%%
                1m fail a 100%% de
                end 2m
                """.formatted(100 - users, users, hits, origin)))
                .shares();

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
    void a_standby_with_errors_comes_after_a_healthy_one() {
        assertThat(lastShares("""
                edge a weight=100
                edge s
                edge t
                1m fail s 12% *
                20m fail a 100% *
                seed 2
                end 22m
                """)).containsOnlyKeys("t");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail a 100% *", "drain d a * until 3h"})
    void an_edge_whose_partial_fault_is_over_comes_before_the_origin(String event) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail b 12%% *
                20m fail b 0%% *
                23m %s
                end 24m
                """.formatted(event))).containsOnlyKeys("b");
    }

    @Test
    void a_slow_edge_takes_the_users_of_an_overloaded_one() {
        assertThat(lastShares("""
                edge a weight=50 capacity=60%
                edge b weight=50
                origin o
                1m slow b 170% *
                2m demand 180%
                end 10m
                """)).isEqualTo(Map.of("a", 3_166, "b", 6_834));
    }

    @Test
    void a_freeze_of_returns_does_not_delay_a_partial_move() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                2m freeze f returns until 3h
                3m fail a 0% *
                5m fail b 15% *
                seed 2
                end 11m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void a_healthy_standby_takes_the_users_of_an_overloaded_edge_before_a_slow_one() {
        assertThat(lastShares("""
                edge a weight=50 capacity=60%
                edge b weight=50
                edge c
                1m slow b 170% *
                2m demand 180%
                end 5m
                """)).isEqualTo(Map.of("a", 3_166, "b", 5_000, "c", 1_834));
    }

    @Test
    void a_partial_move_does_not_push_users_through_a_full_edge_to_the_origin() {
        assertThat(lastShares("""
                edge a weight=50 capacity=60%
                edge b weight=50
                origin o
                1m slow b 500% *
                2m demand 150%
                end 15m
                """)).isEqualTo(Map.of("a", 3_800, "b", 6_200));
    }

    @Test
    void a_hold_down_and_a_return_at_full_edges_need_no_rebalancing() {
        assertThat(Judge.run(CaseText.read("""
                region default 60%
                region de 40%
                edge a weight=50 capacity=70%
                edge b weight=50 capacity=60%
                origin o capacity=10%
                1m fail a 100% de
                3m demand 120%
                5m fail a 0% de
                end 45m
                """)).why())
                .filteredOn(why -> why.t() > 600 && why.text().startsWith("WRITE"))
                .hasSize(4)
                .allSatisfy(why -> assertThat(why.text()).startsWith("WRITE RETURN"));
    }

    @ParameterizedTest
    @CsvSource({
        "7m fail b 15% *, 12m fail b 0% *, 1000",
        "30m slow b 400% *, 31m slow b 100% *, 1000",
        "30m slow b 400% *, '', 7500"
    })
    void with_manual_failback_users_leave_only_while_a_slow_or_early_fault_lasts(String begin, String end, int share) {
        assertThat(lastShares("""
                settings default failback=manual
                edge a weight=50
                edge b weight=50
                1m fail a 100%% *
                3m fail a 0%% *
                %s
                %s
                seed 2
                end 45m
                """.formatted(begin, end))).containsEntry("a", share);
    }

    /** With these demands, the configured shares stay below the reserves, reach them, or need them. */
    @ParameterizedTest
    @ValueSource(ints = {112, 114, 117})
    void regions_of_different_sizes_return_between_two_full_edges(int demand) {
        var trace = Judge.run(CaseText.read("""
                region default 60%%
                region de 40%%
                edge a weight=50 capacity=60%%
                edge b weight=50 capacity=60%%
                1m fail a 100%% de
                5m fail a 0%% de
                10m demand %d%%
                end 55m
                """.formatted(demand)));

        assertThat(trace.shares().reversed().subList(0, 2))
                .allSatisfy(answer -> assertThat(answer.bp()).isEqualTo(Map.of("a", 5_000, "b", 5_000)));
        assertThat(trace.why())
                .filteredOn(why -> why.t() > 900 && why.text().startsWith("WRITE"))
                .hasSize(6);
    }

    @Test
    void a_partial_move_may_use_the_reserve_of_the_origin_for_cache_misses() {
        assertThat(lastShares("""
                edge a weight=50 warm=90% cold=50%
                edge b weight=50 warm=89% cold=50%
                origin o capacity=14%
                1m demand 114%
                2m fail a 12% *
                end 15m
                """)).containsEntry("a", 2_500);
    }

    @Test
    void a_refused_pin_is_not_blamed_for_users_on_a_dead_edge() {
        assertThat(alarms("""
                edge a
                edge b
                edge c weight=10 capacity=50%
                0s remove b
                0s pin p1 * a=80%,b=20% until 20m
                0s fail a 100% *
                end 3m
                """)).contains("the CDNs that work are full").doesNotContain("unpin");
    }

    @Test
    void users_leave_many_errors_for_an_edge_with_one_dead_page_of_four() {
        assertThat(lastShares("""
                settings default probes=4 networks=5
                edge a weight=70
                edge b weight=30
                0s fail b 100% * only=page1
                10m fail a 70% *
                end 12m
                """)).containsOnlyKeys("b");
    }

    @Test
    void an_overloaded_edge_gives_users_back_to_a_slow_one_before_the_origin() {
        assertThat(lastShares("""
                edge a weight=50 capacity=80%
                edge b weight=50
                origin o capacity=60%
                1m slow b 300% *
                10m demand 150%
                end 20m
                """)).isEqualTo(Map.of("a", 5_066, "b", 4_934));
    }

    @Test
    void a_refused_pin_does_not_hide_the_older_one_that_keeps_users() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                edge c weight=10
                0s pin p1 * a=100% until 30m
                1m remove c
                1m pin p2 * a=80%,c=20% until 30m
                3m fail a 100% *
                end 5m
                """)).contains("unpin p1").doesNotContain("Would move");
    }

    @Test
    void a_small_region_returns_between_two_edges_without_spare_capacity() {
        assertThat(Judge.run(CaseText.read("""
                region default 70%
                region de 30%
                edge a weight=50 capacity=50%
                edge b weight=50 capacity=50%
                1m fail a 100% de
                5m fail a 0% de
                end 55m
                """)).why())
                .last()
                .matches(why -> why.text().endsWith("shares are as planned"));
    }

    @Test
    void a_return_is_offered_when_an_approved_one_needs_its_room() {
        assertThat(Judge.run(CaseText.read("""
                settings default failback=manual
                region default 80%
                region de 15%
                region us 5%
                edge a weight=50 capacity=51%
                edge b weight=50 capacity=51%
                1m fail a 100% de,us
                5m fail a 0% de
                20m fail a 0% us
                27m approve
                end 42m
                """)).why())
                .last()
                .matches(why -> why.text().startsWith("AWAIT_APPROVAL RETURN"));
    }

    @Test
    void users_of_a_slow_edge_do_not_follow_small_changes_of_demand() {
        assertThat(lastShares("""
                edge a weight=50 capacity=70%
                edge b weight=50
                0s demand 101%
                1m slow b 300% *
                10m demand 120%
                15m demand 112%
                end 25m
                """)).containsEntry("a", 5_541);
    }

    @Test
    void an_overload_goes_to_the_origin_before_a_slow_edge_with_errors() {
        assertThat(lastShares("""
                edge a weight=50 capacity=80%
                edge b weight=50
                origin o capacity=60%
                1m slow b 300% *
                12m fail b 100% * only=network
                20m demand 150%
                end 22m
                """)).containsEntry("b", 2_500).containsKey("o");
    }

    @Test
    void free_room_goes_to_users_of_the_origin_before_those_of_a_slow_edge() {
        assertThat(lastShares("""
                edge a weight=50 capacity=80%
                edge b weight=50 capacity=60%
                origin o capacity=60%
                1m slow b 300% *
                10m demand 170%
                25m demand 130%
                end 30m
                """)).containsEntry("o", 625);
    }

    @Test
    void a_drain_does_not_push_users_through_a_reserve_into_a_hold_down() {
        assertThat(Judge.run(CaseText.read("""
                region default 40%
                region de 60%
                edge a weight=50
                edge b weight=10 capacity=80%
                0s demand 101%
                10m fail a 100% default
                11m fail a 0% default
                18m drain d2 a de until 2h
                end 30m
                """)).why())
                .filteredOn(why -> why.t() >= 1080 && why.text().startsWith("WRITE"))
                .hasSize(1);
    }

    @Test
    void the_end_of_an_even_pin_does_not_change_a_single_answer() {
        assertThat(Judge.run(CaseText.read("""
                region default 100%
                edge a weight=50
                edge b weight=100
                provider dns1 rfc2136
                1m pin p1 default a=50%,b=50% until 3m
                end 6m
                """)).shares())
                .singleElement()
                .satisfies(answer -> assertThat(answer.bp()).containsOnlyKeys("b"));
    }

    @Test
    void an_approved_failover_is_written_after_a_short_freeze() {
        assertThat(lastShares("""
                edge a weight=10
                edge b weight=10
                edge c weight=10
                0s automation recommend
                50s api dns1 fails
                1m fail b 100% *
                1m30s approve
                2m freeze f everything until 3m
                3m api dns1 works
                end 5m
                """)).containsOnlyKeys("a", "c");
    }

    @Test
    void an_approved_failover_is_written_after_test_writes_have_failed() {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30
                0s automation recommend
                2m fail a 100% *
                2m10s api dns1 fails
                3m approve
                7m api dns1 works
                end 10m
                """)).containsOnlyKeys("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3m", "9m"})
    void an_unwritten_failover_needs_an_approval_once_automation_is_switched_off(String works) {
        String text = """
                edge a weight=70
                edge b weight=30
                1m50s api dns1 fails
                2m fail a 100%% *
                2m50s automation recommend
                %s api dns1 works
                end 12m
                """.formatted(works);

        assertThat(lastShares(text)).containsOnlyKeys("a", "b");
        assertThat(lastShares(text + "11m approve\n")).containsOnlyKeys("b");
    }

    @Test
    void a_limited_cdn_takes_the_users_of_an_ending_one_whom_a_rule_keeps_off_the_others() {
        assertThat(lastShares("""
                settings fast
                edge a weight=40
                edge b weight=30 capacity=90%
                edge c weight=30 atMost=35%
                1m ending a
                end 4m
                """)).isEqualTo(Map.of("b", 6_500, "c", 3_500));
    }

    @Test
    void an_approved_failover_does_not_pass_a_freeze_with_a_drain() {
        assertThat(lastShares("""
                edge a weight=10
                edge b weight=10
                edge c weight=10
                0s automation recommend
                50s api dns1 fails
                1m fail b 100% *
                1m30s approve
                1m40s freeze f everything until 10m
                1m50s api dns1 works
                2m drain d c * until 10m
                end 5m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void a_drain_during_a_freeze_raises_no_alarm_about_capacity() {
        assertThat(alarms("""
                edge a weight=10
                edge b weight=10
                edge c weight=10
                0s freeze f everything until 10m
                1m fail b 100% *
                2m drain d c * until 10m
                end 3m
                """)).contains("unfreeze f").doesNotContain("are full");
    }

    @Test
    void the_alarm_about_a_dead_cdn_that_was_removed_does_not_blame_the_provider() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                edge c capacity=60%
                1m fail a 100% *
                1m fail b 100% *
                3m remove b
                end 6m
                """)).contains("are full").doesNotContain("provider");
    }

    /** Even when warm, b alone would cause more misses than the origin can carry. */
    @ParameterizedTest
    @ValueSource(strings = {"1m fail a 100% *", "1m drain d a * until 1h", "static s\n1m fail a 100% *"})
    void a_standby_with_a_better_cache_is_warmed_for_the_users_who_wait(String event) {
        assertThat(lastShares("""
                edge a weight=50 warm=95%% cold=20%%
                edge b weight=50 warm=80%% cold=20%%
                edge c warm=95%% cold=20%%
                origin o capacity=16%%
                %s
                end 31m
                """.formatted(event))).containsOnlyKeys("b", "c");
    }

    @ParameterizedTest
    @CsvSource({
        "11m drain d a * until 12m, false",
        "1m drain d a * until 12m, true",
        "11m fail a 100% *;11m20s fail a 0% *, true"
    })
    void a_cache_is_cold_after_ten_minutes_without_users_or_after_its_own_outage(String pause, boolean cold) {
        Map<String, Integer> shares = lastShares("""
                edge a weight=50 warm=95%% cold=20%%
                edge b weight=50 warm=95%% cold=20%%
                origin o capacity=20%%
                %s
                13m fail b 100%% *
                end 15m
                """.formatted(pause.replace(';', '\n')));

        assertThat(shares.get("a")).isBetween(cold ? 1_000 : 10_000, cold ? 2_500 : 10_000);
    }

    @Test
    void a_drain_in_a_silent_region_avoids_a_cdn_that_is_dead_in_the_others() {
        assertThat(Judge.run(CaseText.read("""
                region default 50%
                region de 50%
                edge a weight=100
                edge b
                edge c
                0s silent de-0,de-1
                2m fail b 100% *
                3m drain d a * until 10m
                end 4m
                """)).shares())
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
    void users_return_although_the_misses_of_another_cdn_fill_the_origin() {
        assertThat(lastShares("""
                edge a weight=20 warm=95% cold=20%
                edge b weight=60 warm=80% cold=20%
                edge c weight=20 warm=90% cold=20%
                origin o capacity=17%
                1m drain d a * until 12m
                end 1h
                """)).isEqualTo(Map.of("a", 2_000, "b", 6_000, "c", 2_000));
    }

    @Test
    void the_first_percent_for_a_cold_cache_is_recommended_when_the_rest_is_too_small() {
        assertThat(lastShares("""
                edge a weight=50 warm=95% cold=20%
                edge b weight=50 warm=80% cold=20%
                edge c warm=95% cold=20%
                origin o capacity=16%
                0s automation recommend
                1m fail a 100% *
                2m approve
                4m approve
                end 5m
                """)).containsEntry("c", 100);
    }

    @Test
    void a_sorry_page_in_another_region_keeps_no_users_on_the_better_cache() {
        assertThat(Judge.run(CaseText.read("""
                region default 50%
                region de 50%
                edge a weight=50 warm=95% cold=20%
                edge b weight=50 warm=90% cold=80%
                origin o capacity=90%
                static s
                1m fail a 100% de
                1m fail b 100% de
                1m fail o 100% de
                6m weight a 0
                end 7m
                """)).shares().getLast().bp()).containsOnlyKeys("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1m fail a 100% *", "1m drain d a * until 5m\n5m fail a 100% *"})
    void a_plan_that_is_not_written_warms_no_cache(String events) {
        assertThat(lastShares("""
                edge a weight=100 warm=95%% cold=20%%
                edge b warm=95%% cold=20%%
                origin o capacity=45%%
                50s api dns1 fails
                %s
                5m10s api dns1 works
                end 6m
                """.formatted(events)).get("b")).isBetween(4_700, 5_000);
    }

    @Test
    void a_cdn_keeps_its_cache_when_its_failover_is_withdrawn() {
        assertThat(lastShares("""
                edge a weight=10 warm=95% cold=20%
                edge b weight=90 warm=95% cold=20%
                origin o capacity=10%
                30s api dns1 fails
                1m fail a 100% *
                2m fail a 0% *
                3m api dns1 works
                4m fail b 100% *
                end 5m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_cdn_with_errors_and_the_users_of_others_is_left_in_few_steps() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge c weight=100
                395s slow c 500% *
                710s drain d a * until 2h
                899s fail b 30% *
                seed 142
                end 24m
                """)).containsEntry("b", 1_250);
    }

    @Test
    void an_outage_of_the_destination_that_is_over_does_not_limit_a_partial_move() {
        assertThat(lastShares("""
                settings default networks=5
                edge a weight=20
                edge b
                586s fail a 35% *
                613s fail b 100% *
                1013s fail b 0% *
                seed 227
                end 34m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void a_restart_sends_no_users_back_to_a_cdn_that_is_still_slow() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m slow a 500% *
                10m restart
                end 45m
                """)).containsEntry("a", 2_500);
    }

    @Test
    void after_a_restart_users_return_when_the_cdn_is_fast_again() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m slow a 500% *
                10m restart
                15m slow a 100% *
                end 50m
                """)).containsEntry("a", 5_000);
    }

    @Test
    void after_a_restart_a_return_waits_for_enough_probes() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                28m30s fail a 20% *
                33m restart
                end 35m
                """)).containsEntry("a", 1_100);
    }

    @Test
    void the_misses_of_a_dead_cdn_may_use_the_headroom_of_the_origin() {
        assertThat(lastShares("""
                edge a weight=50 warm=90% cold=20%
                edge b weight=50 warm=89% cold=20%
                origin o capacity=20%
                1m demand 175%
                5m fail a 90% *
                end 7m
                """)).containsEntry("b", 9_350);
    }

    @Test
    void the_headroom_stays_free_while_a_better_cache_warms_up() {
        assertThat(lastShares("""
                edge a weight=100 warm=95% cold=20%
                edge b weight=20 warm=90% cold=50%
                edge c warm=95% cold=50%
                origin o capacity=10%
                1m fail a 100% *
                end 31m
                """)).isEqualTo(Map.of("b", 8_000, "c", 2_000));
    }

    @Test
    void a_waiting_sorry_page_is_not_written_when_the_cdns_answer_again() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                static s
                1m fail a 100% *
                1m fail b 100% *
                2m50s api dns1 fails
                3m5s fail a 0% *
                3m5s fail b 0% *
                3m25s api dns1 works
                end 3m50s
                """)).containsOnlyKeys("a", "b");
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
    void users_on_the_origin_return_to_the_cdn_that_works_in_every_network() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% *
                1m fail b 100% *
                3m fail a 0% *
                3m fail b 0% *
                3m fail a 100% * only=network
                end 40m
                """)).containsOnlyKeys("b", "o");
    }

    @Test
    void a_restart_does_not_continue_a_return_to_a_slow_cdn() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                27m slow a 500% *
                40m restart
                end 50m
                """)).containsEntry("a", 100);
    }

    @Test
    void a_cdn_that_was_always_slower_gets_its_users_back_after_a_gap_in_the_reports() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                0s slow a 300% *
                1s restart
                10m fail a 12% *
                25m fail a 0% *
                35m silent default-0,default-1
                38m heard default-0,default-1
                end 80m
                """)).containsEntry("a", 5_000);
    }

    @Test
    void users_leave_a_standby_with_errors_for_their_slow_cdn() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                1m slow a 500% *
                25m fail b 10% *
                end 70m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_cdn_that_was_slow_around_its_outage_gets_its_users_back() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=50
                0s slow a 400% *
                1s restart
                30m slow a 1500% *
                40m fail a 100% *
                45m fail a 0% *
                50m slow a 400% *
                end 75m
                """)).containsKey("a");
    }

    @Test
    void after_a_restart_a_slow_cdn_soon_takes_users_of_one_with_errors() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=50
                1m slow a 500% *
                20m restart
                22m fail b 25% *
                end 29m
                """)).containsEntry("a", 3_500);
    }

    @Test
    void an_outage_is_not_taken_for_a_restart() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                0s slow a 400% *
                1s restart
                30m slow a 700% *
                40m fail a 100% *
                45m fail a 0% *
                45m slow a 500% *
                end 70m
                """)).containsKey("a");
    }

    @Test
    void a_cdn_still_counts_as_slow_after_an_outage_of_the_fast_one() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m slow a 500% *
                20m restart
                30m fail b 100% *
                60m fail b 0% *
                end 92m
                """)).containsEntry("a", 2_500);
    }

    @Test
    void users_leave_a_standby_with_errors_for_a_recovered_cdn_that_is_slow() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                1m fail a 100% *
                5m fail a 0% *
                5m slow a 300% *
                10m fail b 15% *
                end 30m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_day_after_a_cdn_became_slow_a_restarted_controller_accepts_its_latency() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m slow a 500% *
                10m restart
                end 24h25m
                """)).containsEntry("a", 3_500);
    }

    @Test
    void a_waiting_return_is_not_written_when_its_cdn_has_errors_again() {
        assertThat(lastShares("""
                edge a weight=90
                edge b weight=10
                provider dns1 rfc2136
                1m fail a 100% *
                2m fail a 0% *
                22m api dns1 fails
                23m fail a 15% *
                25m30s api dns1 works
                end 27m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_waiting_return_is_not_written_after_its_window() {
        assertThat(lastShares("""
                settings default failback=window windowTo=23
                edge a weight=90
                edge b weight=10
                provider dns1 rfc2136
                1m fail a 100% *
                2m fail a 0% *
                22m api dns1 fails
                25m api dns1 works
                end 27m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_waiting_failover_to_the_origin_goes_to_a_cdn_that_has_recovered_meanwhile() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail b 100% *
                5m30s api dns1 fails
                6m fail a 100% *
                6m30s fail b 0% *
                10m api dns1 works
                end 12m
                """)).containsOnlyKeys("b");
    }

    @Test
    void users_go_from_the_origin_to_a_standby_in_steps_when_it_has_room() {
        assertThat(lastShares("""
                edge a weight=100
                edge b capacity=40%
                origin o
                1m fail a 100% *
                10m capacity b 100%
                end 17m
                """)).containsEntry("b", 6_000);
    }

    @Test
    void users_leave_a_standby_with_errors_for_one_without() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                edge c
                1m fail a 100% *
                3m fail b 12% *
                end 25m
                """)).containsOnlyKeys("c");
    }

    @Test
    void a_drain_that_was_never_written_does_not_put_its_cdn_behind_a_standby() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge c
                30s api dns1 fails
                1m drain d1 a * until 1h
                2m end d1
                2m drain d2 b * until 1h
                4m api dns1 works
                end 6m
                """)).containsOnlyKeys("a");
    }

    @Test
    void users_leave_a_standby_with_errors_although_returns_are_frozen() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                1m fail a 100% *
                2m freeze f1 returns until 2h
                3m fail a 0% *
                25m fail b 12% *
                end 45m
                """)).containsOnlyKeys("a");
    }

    @Test
    void an_origin_with_a_weight_takes_users_of_a_cdn_with_errors() {
        assertThat(lastShares("""
                edge a weight=50
                origin o weight=50
                1m fail a 15% *
                end 25m
                """)).containsEntry("o", 7_500);
    }

    @Test
    void the_pause_after_a_step_begins_when_it_is_written() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                2m fail a 0% *
                27m api dns1 fails
                28m restart
                33m api dns1 works
                end 37m
                """)).containsEntry("a", 1_100);
    }

    @Test
    void the_end_of_a_contract_waits_while_users_of_the_other_cdn_report_errors() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                30s signal b 10%
                1m ending a
                end 3m
                """)).containsEntry("a", 5_000);
    }

    @Test
    void cdns_whose_contracts_end_together_do_not_exchange_users() {
        assertThat(lastShares("""
                edge a weight=95
                edge b weight=5
                1m ending a
                1m ending b
                end 3m
                """)).containsEntry("a", 9_500);
    }

    @Test
    void latency_sends_no_users_to_a_cdn_whose_contract_ends() {
        assertThat(lastShares("""
                settings fast
                edge a weight=50
                edge b weight=50
                0s signal b 10%
                10s ending a
                1m slow b 2000% *
                end 6m
                """)).containsEntry("a", 5_000);
    }

    @Test
    void a_reserve_is_not_freed_at_the_cost_of_reported_errors() {
        assertThat(lastShares("""
                edge a weight=50 capacity=60%
                edge b weight=50
                edge c
                20s fail c 100% *
                30s signal b 10%
                1m demand 120%
                end 3m
                """)).containsEntry("a", 5_000);
    }

    @Test
    void users_of_a_removed_cdn_go_to_the_target_that_a_rule_allows() {
        assertThat(lastShares("""
                edge a weight=60
                edge b weight=20 atMost=40%
                edge c weight=20
                1m remove a
                end 2m
                """)).isEqualTo(Map.of("b", 4_000, "c", 6_000));
    }

    @Test
    void a_rule_does_not_push_users_of_a_removed_cdn_onto_a_full_one() {
        assertThat(lastShares("""
                edge a weight=60
                edge b weight=20 atMost=40%
                edge c weight=20 capacity=20%
                1m remove a
                end 2m
                """)).containsEntry("c", 2_000);
    }

    @Test
    void an_overload_may_use_half_of_the_changes_that_are_reserved_for_failovers() {
        assertThat(lastShares("""
                settings default changesPerHour=6
                edge a weight=50
                edge b weight=50
                1m capacity a 40%
                4m capacity a 30%
                7m capacity a 20%
                end 8m
                """)).containsEntry("a", 3_000);
    }

    @Test
    void a_slow_cdn_that_had_failed_takes_the_excess_of_a_full_one() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=70%
                1m demand 60%
                2m fail a 100% *
                4m fail a 0% *
                4m slow a 200% *
                6m demand 100%
                end 12m
                """)).containsEntry("b", 7_000);
    }

    @Test
    void a_lucky_run_of_probes_does_not_continue_a_return() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                1m fail a 100% *
                3m fail a 0% *
                40m fail a 14% *
                end 70m
                """)).containsEntry("a", 3_100);
    }

    @Test
    void a_small_full_cdn_does_not_keep_users_from_a_recovered_one() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=40
                edge c weight=10 capacity=15%
                1m fail a 100% *
                2m fail a 0% *
                3m fail b 15% *
                end 12m
                """)).containsKey("a");
    }

    @Test
    void users_leave_errors_for_a_slow_cdn_during_its_hold_down() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m slow a 200% *
                5m fail a 100% *
                7m fail a 0% *
                8m fail b 15% *
                end 18m
                """)).containsKey("a");
    }

    @ParameterizedTest
    @CsvSource({"3, 4000", "40, 5000"})
    void a_partial_move_compares_the_reported_errors_of_its_destination(int errors, int share) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                30s signal b %d%%
                1m fail a 12%% *
                end 12m
                """.formatted(errors))).containsEntry("a", share);
    }

    @Test
    void a_slow_cdn_that_had_failed_makes_room_for_a_failover_in_another_region() {
        var answers = Judge.run(CaseText.read("""
                region default 60%
                region de 40%
                edge a weight=50
                edge b weight=50 capacity=80%
                1m fail a 100% *
                5m fail a 0% default
                5m slow a 200% default
                end 8m
                """)).shares().stream()
                .filter(answer -> answer.region().equals("de"))
                .toList();

        assertThat(answers.getLast().bp()).containsOnlyKeys("b");
    }

    @Test
    void a_standby_with_errors_does_not_wait_for_a_hold_down_beside_one_without() {
        assertThat(lastShares("""
                edge a weight=100
                edge s standby=2%
                edge t standby=2%
                1m fail a 100% *
                3m fail a 0% *
                7m fail s 17% *
                end 15m
                """)).containsOnlyKeys("t");
    }

    @Test
    void a_partial_move_gives_a_cdn_in_its_hold_down_one_step() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=40
                edge c weight=20 capacity=35%
                1m fail a 100% *
                2m fail b 10% *
                3m fail a 0% *
                14m fail a 100% *
                16m fail a 0% *
                end 25m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void an_overload_goes_to_a_standby_before_a_cdn_with_reported_errors() {
        assertThat(lastShares("""
                edge a weight=50 capacity=60%
                edge b weight=50
                edge s
                1m signal b 30%
                2m demand 200%
                end 6m
                """)).containsEntry("b", 5_000);
    }

    @Test
    void errors_bring_users_back_to_a_cdn_whose_contract_ends() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                21m ending a
                28m fail b 25% *
                end 48m
                """))
                .hasEntrySatisfying("a", share -> assertThat(share).isGreaterThan(3_000));
    }

    @Test
    void a_slow_cdn_with_reported_errors_takes_no_excess() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                3m slow a 400% *
                3m signal a 60%
                10m capacity b 80%
                end 12m
                """)).containsOnlyKeys("b");
    }

    @Test
    void after_a_pin_the_one_answer_is_a_cdn_with_capacity_for_all() {
        assertThat(lastShares("""
                edge a weight=100
                edge b capacity=80%
                edge c
                provider dns1 powerdns
                provider dns2 rfc2136
                1m pin p1 * b=70%,c=30% until 5m
                2m fail a 100% *
                end 6m
                """)).containsOnlyKeys("c");
    }

    @Test
    void after_a_pin_the_split_stays_while_its_largest_cdn_reports_errors() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                provider dns1 powerdns
                provider dns2 rfc2136
                1m pin p1 * a=70%,b=30% until 5m
                2m signal a 10%
                end 15m
                """)).containsEntry("b", 3_000);
    }

    @Test
    void after_a_pin_users_stay_on_a_standby_while_the_cdn_reports_errors() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                1m signal a 10%
                2m pin p1 * a=50%,b=50% until 5m
                end 15m
                """)).containsEntry("b", 5_000);
    }

    @Test
    void a_failover_prefers_the_standby_without_reported_errors() {
        assertThat(lastShares("""
                edge a weight=100
                edge s standby=1%
                edge t standby=1%
                1m signal s 10%
                2m fail a 100% *
                end 4m
                """)).containsEntry("t", 9_900);
    }

    @Test
    void users_of_a_standby_with_errors_wait_for_their_return_on_another_one() {
        assertThat(lastShares("""
                edge a weight=100
                edge s
                edge t
                1m fail a 100% *
                3m fail a 0% *
                3m fail s 12% *
                end 25m
                """)).containsOnlyKeys("a", "t");
    }

    @Test
    void users_of_a_removed_cdn_wait_for_an_ending_one_instead_of_overloading_a_third() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=20
                edge c weight=50 capacity=60%
                10s ending a
                1m fail a 100% *
                2m remove b
                end 5m
                """)).containsEntry("c", 6_000);
    }

    @Test
    void after_a_pin_with_one_answer_users_leave_a_dead_cdn_as_in_any_failover() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                origin o capacity=20%
                provider dns1 powerdns
                provider dns2 rfc2136
                1m pin p1 * a=90%,o=10% until 5m
                2m fail a 100% *
                end 6m
                """)).containsOnlyKeys("b");
    }

    @Test
    void after_a_pin_with_one_answer_users_leave_the_origin() {
        assertThat(lastShares("""
                edge a weight=100
                origin o capacity=100%
                provider dns1 powerdns
                provider dns2 rfc2136
                1m pin p1 * a=40%,o=60% until 5m
                end 6m
                """)).containsOnlyKeys("a");
    }

    @Test
    void after_a_pin_only_users_of_the_origin_go_to_reported_errors() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o capacity=20%
                1m pin p1 * a=5%,b=90%,o=5% until 5m
                2m signal a 40%
                end 15m
                """)).isEqualTo(Map.of("a", 1_000, "b", 9_000));
    }

    @Test
    void a_failover_prefers_the_standby_with_fewer_reported_errors() {
        assertThat(lastShares("""
                edge a weight=100
                edge s
                edge t
                1m signal s 50%
                1m signal t 6%
                2m fail a 100% *
                end 4m
                """)).containsOnlyKeys("t");
    }

    @Test
    void a_return_empties_the_standby_with_errors_first() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                edge c capacity=30%
                1m fail a 100% *
                3m fail a 0% *
                20m fail b 15% *
                end 62m
                """)).containsOnlyKeys("a", "c");
    }

    @Test
    void a_failover_takes_the_warm_standby_if_the_origin_cannot_fill_the_cold_one() {
        assertThat(lastShares("""
                edge a weight=100 warm=98% cold=10%
                edge b warm=95% cold=10%
                edge c standby=5% warm=95% cold=10%
                origin o capacity=30%
                5m fail a 100% *
                end 6m
                """)).containsOnlyKeys("c");
    }

    @Test
    void after_a_pin_a_few_reported_errors_keep_no_users_on_many() {
        assertThat(lastShares("""
                provider dns1 powerdns
                provider dns2 rfc2136
                edge a weight=100
                edge b
                1m pin p * a=60%,b=40% until 15m
                2m signal a 3%
                2m signal b 25%
                3m fail b 25% *
                end 16m
                """)).containsOnlyKeys("a");
    }

    @Test
    void after_a_pin_the_healthy_majority_takes_the_users_of_a_dead_cdn() {
        assertThat(lastShares("""
                provider dns1 powerdns
                provider dns2 rfc2136
                edge a weight=100
                edge b
                edge c
                1m pin p * b=90%,c=10% until 15m
                2m fail a 12% *
                13m fail c 100% *
                end 16m
                """)).containsOnlyKeys("b");
    }

    @Test
    void after_a_pin_the_split_stays_while_its_largest_cdn_fails_more_probes() {
        assertThat(lastShares("""
                provider dns1 powerdns
                provider dns2 rfc2136
                edge a weight=100
                edge b
                1m pin p * a=60%,b=40% until 15m
                2m fail a 15% *
                end 20m
                """)).containsEntry("b", 4_000);
    }

    @Test
    void a_signal_starts_no_move_to_another_standby() {
        assertThat(lastShares("""
                edge a weight=100
                edge b
                edge c
                1m signal b 3%
                2m fail c 100% *
                4m fail c 0% *
                15m fail a 100% *
                32m signal b 0%
                end 35m
                """)).containsOnlyKeys("b");
    }

    @Test
    void with_manual_failback_a_recovered_standby_takes_no_users_without_approval() {
        assertThat(lastShares("""
                settings default failback=manual
                edge a weight=100
                edge b
                origin o capacity=100%
                1m fail a 100% *
                2m fail b 100% *
                4m fail a 0% *
                8m fail b 0% *
                end 45m
                """)).doesNotContainKey("b");
    }

    @Test
    void a_failover_that_waits_for_the_provider_makes_room_when_demand_rises_meanwhile() {
        assertThat(Judge.run(CaseText.read("""
                region default 75%
                region fr 25%
                edge a weight=30 capacity=30%
                edge b weight=70
                1m demand 60%
                5m api dns1 fails
                5m fail b 100% fr
                5m15s demand 100%
                5m25s api dns1 works
                end 6m30s
                """)).shares())
                .filteredOn(answer -> answer.region().equals("default"))
                .last()
                .satisfies(answer -> assertThat(answer.bp()).containsEntry("a", 600));
    }

    @Test
    void after_a_pin_the_split_ends_even_if_no_cdn_can_ever_serve_all() {
        assertThat(lastShares("""
                edge a weight=100 capacity=80%
                edge b capacity=80%
                provider dns1 powerdns
                provider dns2 rfc2136
                1m pin p1 * a=70%,b=30% until 5m
                end 8m
                """)).containsOnlyKeys("a");
    }

    @Test
    void users_of_the_origin_return_before_those_of_an_ending_cdn_move() {
        assertThat(lastShares("""
                settings fast
                edge a weight=50
                edge b weight=50 capacity=60%
                origin o capacity=100%
                1m fail a 100% *
                2m fail a 0% *
                3m ending b
                end 6m10s
                """)).doesNotContainKey("o");
    }

    @Test
    void an_approval_ends_when_another_plan_is_offered() {
        assertThat(lastShares("""
                settings default automation=recommend
                edge a weight=50
                edge b weight=50
                0m approve
                1m weight a 150
                2m approve
                2m weight a 30
                20m weight a 150
                end 22m
                """)).isEqualTo(Map.of("a", 5_000, "b", 5_000));
    }

    @Test
    void a_cdn_with_a_few_errors_relieves_an_overloaded_one() {
        assertThat(lastShares("""
                edge a weight=50 capacity=60%
                edge b weight=50
                1m fail b 6% *
                25m demand 200%
                end 28m
                """)).containsEntry("a", 2_850);
    }

    @Test
    void users_of_a_removed_cdn_make_no_target_exceed_a_rule() {
        assertThat(lastShares("""
                edge a weight=50 atMost=30%
                edge b weight=100
                edge c weight=50
                1m remove c
                end 5m
                """)).isEqualTo(Map.of("a", 3_000, "b", 7_000));
    }

    @Test
    void a_standby_with_few_reported_errors_comes_before_one_with_many_failed_probes() {
        assertThat(lastShares("""
                edge a weight=100
                edge c
                edge b
                1m fail c 15% *
                1m signal b 4%
                35m fail a 100% *
                end 37m
                """)).containsOnlyKeys("b");
    }

    @Test
    void an_approval_does_not_outlast_an_outage_of_its_destination() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                10s automation recommend
                1m fail a 100% *
                2m approve
                2m freeze f everything until 6m
                3m fail b 100% *
                8m fail b 0% *
                end 12m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void an_approval_outlasts_a_moment_in_which_all_targets_fail() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                10s automation recommend
                1m fail a 100% *
                2m approve
                2m freeze f everything until 6m
                3m fail b 100% *
                3m15s fail b 0% *
                end 7m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_cdn_that_was_reduced_for_a_few_errors_relieves_an_overloaded_one() {
        assertThat(lastShares("""
                edge a weight=50 capacity=80%
                edge b weight=50
                1m fail b 8% *
                55m demand 160%
                seed 3
                end 58m
                """)).containsEntry("a", 4_750);
    }

    @Test
    void a_small_overload_does_not_send_all_users_to_reported_errors() {
        assertThat(lastShares("""
                edge a weight=60 capacity=99%
                edge b weight=40
                provider dns1 rfc2136
                0s demand 80%
                1m signal b 30%
                5m demand 102%
                end 8m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_large_overload_is_worse_than_reported_errors() {
        assertThat(lastShares("""
                edge a weight=60 capacity=99%
                edge b weight=40
                provider dns1 rfc2136
                0s demand 80%
                1m signal b 30%
                5m demand 300%
                end 8m
                """)).containsOnlyKeys("b");
    }

    @Test
    void users_of_the_origin_do_not_wait_for_a_slow_cdn() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m pin p * a=10%,b=50%,o=40% until 6m
                2m slow a 400% *
                end 8m
                """)).isEqualTo(Map.of("a", 1_000, "b", 9_000));
    }

    @Test
    void a_short_peak_of_reported_errors_releases_no_return() {
        assertThat(lastShares("""
                settings fast
                edge a weight=100
                edge b
                1m drain d a * until 3m
                2m signal a 10%
                5m signal b 25%
                5m20s signal b 0%
                end 7m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_gate_opens_for_users_whom_a_rule_keeps_off_the_other_cdn() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 atMost=80%
                origin o capacity=40% gate
                1m fail a 100% *
                end 5m
                """)).isEqualTo(Map.of("b", 8_000, "o", 2_000));
    }

    @Test
    void a_return_fills_a_cdn_up_to_its_rule() {
        assertThat(lastShares("""
                settings fast
                edge a weight=70
                edge b weight=30 atMost=43%
                origin o
                1m fail a 100% *
                1m fail b 100% *
                5m fail b 0% *
                end 20m
                """)).isEqualTo(Map.of("b", 4300, "o", 5700));
    }

    @Test
    void an_overload_is_relieved_up_to_a_rule() {
        assertThat(lastShares("""
                settings fast
                edge a weight=50 capacity=70%
                edge b weight=50 atMost=60%
                1m capacity a 30%
                end 5m
                """)).isEqualTo(Map.of("a", 4000, "b", 6000));
    }

    @Test
    void users_leave_the_origin_up_to_a_rule_after_a_pin() {
        assertThat(lastShares("""
                settings fast
                edge a weight=50
                edge b weight=50 atMost=80%
                origin o
                1m pin p1 * b=50%,o=50% until 4m
                2m fail a 100% *
                end 15m
                """)).isEqualTo(Map.of("b", 8000, "o", 2000));
    }

    @Test
    void an_overload_does_not_publish_weights_that_a_rule_holds() {
        assertThat(lastShares("""
                edge a weight=40 atMost=80%
                edge b weight=30 capacity=35%
                edge c weight=30
                1m weight a 4000
                5m demand 120%
                end 10m
                """)).isEqualTo(Map.of("a", 4230, "b", 2770, "c", 3000));
    }

    @Test
    void another_cdn_empties_the_origin_when_a_rule_stops_a_return() {
        assertThat(lastShares("""
                settings fast
                edge a weight=60 atMost=65%
                edge b weight=30
                edge c weight=10
                origin o
                1m fail a 100% *
                1m fail b 100% *
                1m fail c 100% *
                3m fail a 0% *
                3m fail c 0% *
                end 15m
                """)).isEqualTo(Map.of("a", 6500, "c", 3500));
    }

    @Test
    void a_cdn_that_ends_tomorrow_comes_before_the_origin() {
        assertThat(lastShares("""
                settings fast
                edge a weight=50
                edge b weight=50
                origin o
                1m ending a
                1m5s fail b 100% *
                end 5m
                """)).isEqualTo(Map.of("a", 10000));
    }

    @Test
    void a_freeze_of_returns_keeps_users_of_an_ending_cdn_off_a_recovered_one() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m ending b
                22m fail a 100% *
                23m fail a 0% *
                24m freeze f returns until 2h
                end 55m
                """)).isEqualTo(Map.of("b", 10000));
    }

    @Test
    void users_of_an_ending_cdn_return_with_a_small_first_step() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=50
                1m ending b
                2m fail a 100% *
                4m fail a 0% *
                end 28m
                """)).containsEntry("a", 100);
    }

    @Test
    void the_end_of_a_contract_does_not_replace_the_approval_of_a_return() {
        assertThat(lastShares("""
                settings default failback=manual
                edge a weight=50
                edge b weight=50
                1m ending b
                2m fail a 100% *
                4m fail a 0% *
                end 35m
                """)).containsOnlyKeys("b");
    }

    @Test
    void the_end_of_a_contract_does_not_refill_a_reserve() {
        assertThat(lastShares("""
                settings default
                edge a weight=50 capacity=60%
                edge b weight=50
                1m ending b
                10m demand 150%
                end 18m
                """)).containsEntry("a", 3800);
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
    void the_end_of_a_contract_lets_a_second_return_begin() {
        assertThat(lastShares("""
                settings default
                edge a weight=20
                edge b weight=20
                edge c weight=20
                edge e weight=40
                1m fail a 100% *
                3m fail a 0% *
                1m fail c 100% *
                5m fail c 0% *
                22m ending b
                end 30m
                """)).containsKey("c");
    }

    @Test
    void an_ending_standby_loses_its_users_in_steps() {
        assertThat(lastShares("""
                settings default
                edge a weight=100
                edge b
                1m fail a 100% *
                3m fail a 0% *
                10m ending b
                end 30m
                """)).containsEntry("a", 1100);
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
    void a_new_cdn_replaces_an_ending_one_without_approval_and_before_a_standby() {
        assertThat(lastShares("""
                settings default failback=manual
                edge a weight=100
                edge b weight=0
                edge s weight=0
                1m ending a
                1m weight b 100
                end 8m
                """)).isEqualTo(Map.of("a", 8000, "b", 2000));
    }

    @Test
    void the_end_of_a_contract_leaves_room_at_the_origin_to_a_failover() {
        assertThat(lastShares("""
                settings fast probes=2
                edge a weight=50 warm=90% cold=40%
                edge b weight=10 warm=90% cold=40%
                edge c capacity=30% warm=95% cold=40% standby=1%
                origin o capacity=20% gate
                4m pin p default a=90%,b=10% until 12m
                11m ending b
                14m52s fail a 100% *
                end 16m20s
                """)).doesNotContainKey("a");
    }

    @Test
    void no_failover_is_written_that_would_put_users_of_a_removed_cdn_on_the_dead_one() {
        assertThat(lastShares("""
                settings fast
                edge a weight=100
                edge b weight=30 capacity=50%
                edge c
                origin o capacity=40%
                2m drain d a * for 1h
                5m remove c
                8m fail b 100% *
                end 12m
                """)).isEqualTo(Map.of("b", 5000, "c", 5000));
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
    void a_return_moves_no_users_of_an_ending_cdn_to_an_origin_with_a_weight() {
        assertThat(lastShares("""
                settings fast
                edge a weight=50 capacity=60%
                edge b weight=49
                origin o weight=1
                1m fail a 100% *
                3m fail a 0% *
                5m ending b
                end 15m
                """)).hasEntrySatisfying("o", bp -> assertThat(bp).isLessThan(200));
    }

    @Test
    void a_return_takes_users_of_two_ending_cdns_evenly() {
        assertThat(lastShares("""
                settings fast
                edge a weight=40
                edge b weight=30
                edge c weight=30
                1m fail a 100% *
                3m fail a 0% *
                4m ending b
                4m ending c
                4m capacity a 60%
                end 15m
                """)).isEqualTo(Map.of("a", 6000, "b", 2000, "c", 2000));
    }

    @Test
    void an_undrained_cdn_replaces_an_ending_one_after_the_window_has_closed() {
        assertThat(lastShares("""
                settings fast failback=window windowFrom=0 windowTo=4
                edge a weight=50
                edge b weight=50
                1m drain d b * until 3m
                6m ending a
                end 20m
                """)).containsOnlyKeys("b");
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
    void users_of_a_dead_ending_cdn_leave_the_origin_when_another_region_frees_room() {
        assertThat(Judge.run(CaseText.read("""
                settings default
                region default 60%
                region de 40%
                edge a weight=50 capacity=50%
                edge b weight=50
                origin o
                1m ending b
                2m fail b 100% de
                5m fail a 100% default
                end 8m
                """)).shares())
                .filteredOn(answer -> answer.region().equals("de"))
                .last()
                .satisfies(answer -> assertThat(answer.bp()).containsOnlyKeys("a"));
    }

    @Test
    void an_edge_that_outlives_the_origin_is_better_than_a_sorry_page() {
        assertThat(lastShares("""
                edge a weight=100
                origin o
                static s
                1m fail a 100% *
                5m fail a 20% *
                12m fail o 100% *
                end 16m
                """)).containsOnlyKeys("a");
    }

    @Test
    void users_who_cannot_leave_a_dead_cdn_hold_no_return_that_leaves_their_room_alone() {
        assertThat(lastSharesIn("default", """
                settings fast
                region de 50%
                edge a weight=100
                edge b capacity=30%
                edge c
                1m fail c 100% de
                2m fail a 100% *
                5m fail a 0% default
                end 12m
                """)).containsOnlyKeys("a");
    }

    @Test
    void an_overload_warms_a_cold_cache_although_the_origin_is_at_its_limit() {
        assertThat(lastShares("""
                edge a weight=100 capacity=80% warm=90% cold=10%
                edge s warm=90% cold=10%
                origin o capacity=14%
                0m demand 70%
                5m demand 120%
                end 20m
                """)).hasEntrySatisfying("s", bp -> assertThat(bp).isGreaterThan(3_333));
    }

    @Test
    void errors_warm_a_cold_cache_although_the_origin_is_at_its_limit() {
        assertThat(lastShares("""
                edge a weight=100 warm=90% cold=10%
                edge s warm=90% cold=10%
                origin o capacity=12%
                0m demand 105%
                1m fail a 20% *
                end 32m
                """)).hasEntrySatisfying("s", bp -> assertThat(bp).isGreaterThan(1_000));
    }

    @Test
    void an_overloaded_origin_warms_a_cache_that_saves_it_nothing_at_first() {
        assertThat(lastShares("""
                edge a weight=100 warm=90% cold=0%
                origin o capacity=60%
                0m demand 50%
                1m fail a 100% *
                3m fail a 0% *
                5m demand 100%
                end 12m
                """)).containsOnlyKeys("a");
    }

    @ParameterizedTest
    @CsvSource({"drain d b * until 1h", "capacity b 25%"})
    void users_leave_the_origin_for_a_slow_cdn_if_the_healthy_one_cannot_take_them(String event) {
        assertThat(lastShares("""
                settings fast
                edge a weight=80
                edge b weight=20
                origin o
                1m %s
                2m fail a 100%% *
                5m fail a 0%% *
                5m slow a 180%% *
                end 12m
                """.formatted(event))).containsKey("a").doesNotContainKey("o");
    }

    @Test
    void users_leave_a_standby_with_errors_if_their_return_is_stuck() {
        assertThat(lastShares("""
                settings default changesPerHour=8
                edge a weight=100
                edge s
                1m fail a 100% *
                3m fail a 0% *
                30m fail s 15% *
                end 42m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_move_for_latency_delays_no_move_away_from_errors() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=50
                edge b weight=50
                1m slow a 400% default
                6m fail b 25% de
                end 11m
                """))
                .hasEntrySatisfying("a", bp -> assertThat(bp).isGreaterThan(5_000));
    }

    @Test
    void the_others_reach_their_weights_exactly_after_a_contract_has_ended() {
        assertThat(lastShares("""
                settings fast
                edge a weight=100
                edge b weight=30
                edge c weight=10
                0m signal b unknown
                1m ending c
                5m signal b 0%
                end 10m
                """)).isEqualTo(Map.of("a", 7692, "b", 2308));
    }

    @Test
    void users_on_the_origin_go_to_a_limited_cdn_with_reported_errors_when_their_pin_ends() {
        assertThat(lastShares("""
                edge a weight=100 capacity=90%
                edge b weight=100
                origin o
                1m pin p * a=25%,b=50%,o=25% until 5m
                2m signal a 10%
                end 8m
                """)).isEqualTo(Map.of("a", 5000, "b", 5000));
    }

    @Test
    void a_cache_that_would_load_the_origin_too_much_even_when_warm_gets_no_overload() {
        assertThat(lastShares("""
                edge a weight=100 capacity=80% warm=90% cold=0%
                edge s warm=50% cold=0%
                origin o capacity=11%
                0m demand 70%
                3m demand 100%
                end 8m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_return_to_a_slow_cdn_takes_no_users_of_a_healthy_one() {
        var answers = Judge.run(CaseText.read("""
                settings fast
                region default 100%
                edge a weight=70
                edge b weight=30 capacity=58%
                origin o
                2m fail a 100% *
                5m fail a 0% *
                5m slow a 400% *
                5m slow o 400% *
                end 15m
                """)).shares();

        assertThat(answers.subList(1, answers.size()))
                .allSatisfy(answer -> assertThat(answer.bp()).containsEntry("b", 5_800));
        assertThat(answers.getLast().bp()).containsOnlyKeys("a", "b");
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

    /** With seed 1, users have left a when it is DEGRADED for a moment. With seed 4, they have not. */
    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void a_waiting_pin_is_not_written_while_its_cdn_has_many_errors(int seed) {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m api dns1 fails
                2m pin p * a=100%% until 30m
                3m fail a 50%% *
                8m api dns1 works
                seed %d
                end 12m
                """.formatted(seed))).containsOnlyKeys("b");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "freeze f everything until 30m | drain d a * until 1h",
                "silent default-0,default-1 | pin p * b=100% until 1h"
            })
    void a_command_brings_a_stopped_failover_to_the_provider_that_lacks_it(String stop, String command) {
        var answers = Judge.run(CaseText.read("""
                region default 100%%
                edge a weight=50
                edge b weight=50
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns1 fails
                2m fail a 100%% *
                3m %s
                4m api dns1 works
                7m %s
                end 8m
                """.formatted(stop, command))).shares();

        assertThat(answers.getLast().provider()).isEqualTo("dns1");
        assertThat(answers.getLast().t()).isGreaterThanOrEqualTo(7 * 60);
        assertThat(answers.getLast().bp()).containsOnlyKeys("b");
    }

    @Test
    void a_drain_in_one_region_does_not_bring_the_frozen_failover_of_another() {
        var answers = Judge.run(CaseText.read("""
                region default 50%
                region de 50%
                edge a weight=50
                edge b weight=50
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns1 fails
                2m fail a 100% *
                3m freeze f everything until 30m
                4m api dns1 works
                7m drain d a de until 1h
                end 8m
                """)).shares();

        assertThat(answers.getLast().provider()).isEqualTo("dns2");
    }

    @Test
    void a_drain_does_not_bring_a_frozen_failover_to_a_cdn_that_has_died_since() {
        var answers = Judge.run(CaseText.read("""
                region default 100%
                edge a weight=50
                edge b weight=50
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns1 fails
                2m fail a 100% *
                3m freeze f everything until 30m
                3m drain d a * until 1h
                4m fail a 0% *
                5m fail b 100% *
                7m api dns1 works
                end 10m
                """)).shares();

        assertThat(answers.getLast().provider()).isEqualTo("dns2");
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
    void a_drain_opens_the_gate_of_the_origin_during_a_freeze() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=60%
                origin o gate
                1m freeze f everything until 30m
                2m drain d a * until 30m
                end 4m
                """)).isEqualTo(Map.of("b", 6_000, "o", 4_000));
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
    void errors_of_the_origin_keep_no_users_on_an_edge_that_fails_far_more_than_another() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail o 20% *
                1m fail a 8% *
                1m fail b 8% *
                10m fail a 35% *
                seed 5
                end 16m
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
    void users_leave_an_origin_with_many_errors_for_an_edge_that_hides_most_of_them() {
        assertThat(lastShares("""
                edge a weight=100
                origin o
                1m fail a 100% *
                5m fail o 40% *
                8m fail a 8% *
                seed 4
                end 20m
                """)).containsOnlyKeys("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain d a * until 30m", "pin p * b=100% until 30m"})
    void a_provider_that_is_behind_follows_a_command_only_after_its_destination_has_recovered(String command) {
        String text = """
                edge a weight=50
                edge b weight=50
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns2 fails
                2m %s
                3m fail b 100%% *
                4m api dns2 works
                6m fail b 0%% *
                """.formatted(command);
        assertThat(lastSharesAt("dns2", text + "end 6m")).containsOnlyKeys("a", "b");
        assertThat(lastSharesAt("dns2", text + "end 8m")).containsOnlyKeys("b");
    }

    @Test
    void a_fault_in_one_region_keeps_no_drain_of_another_from_a_provider_that_is_behind() {
        assertThat(lastSharesAt("dns2", """
                region de 0%
                edge a weight=50
                edge b weight=50
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns2 fails
                2m drain d a de until 30m
                3m fail b 100% de
                4m api dns2 works
                5m drain e b default until 30m
                end 6m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_provider_that_is_behind_gets_no_sorry_page_after_the_outage() {
        assertThat(lastSharesAt("dns2", """
                settings default automation=recommend
                edge a weight=50
                edge b weight=50
                static s
                provider dns1 powerdns
                provider dns2 powerdns
                10s approve
                1m api dns2 fails
                2m fail a 100% *
                2m fail b 100% *
                5m approve
                6m fail a 0% *
                6m fail b 0% *
                8m api dns2 works
                end 11m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void a_small_share_of_a_dead_cdn_keeps_no_plan_from_a_provider_that_is_behind() {
        assertThat(lastSharesAt("dns2", """
                edge a weight=100
                edge b
                edge c
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns2 fails
                2m pin p * b=5%,c=95% until 30m
                3m fail b 100% *
                4m api dns2 works
                end 5m
                """)).containsOnlyKeys("b", "c");
    }

    @Test
    void a_pin_away_from_a_dead_cdn_reaches_a_provider_that_is_behind_although_its_target_fails_partly() {
        assertThat(lastSharesAt("dns2", """
                edge a weight=100
                edge b
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns2 fails
                2m fail a 100% *
                3m pin p * b=100% until 30m
                4m fail b 70% *
                6m api dns2 works
                end 8m
                """)).containsOnlyKeys("b");
    }

    @Test
    void the_drain_of_an_edge_with_many_errors_stays_in_force() {
        assertThat(Judge.run(CaseText.read("""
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
                """)).why())
                .isNotEmpty()
                .noneMatch(why -> why.text().contains("would have 0 usable edges"));
    }

    @Test
    void a_pin_with_a_removed_cdn_keeps_the_weights_away_until_it_ends_but_no_failover() {
        String text = """
                edge a weight=50
                edge b weight=50
                edge c weight=20
                1m pin p * a=90%,c=10% until 10m
                2m remove c
                """;

        assertThat(lastShares(text + "end 9m")).isEqualTo(Map.of("a", 9_000, "b", 1_000));
        assertThat(lastShares(text + "end 12m")).isEqualTo(Map.of("a", 5_000, "b", 5_000));
        assertThat(lastShares(text + "4m fail a 100% *\nend 5m")).containsOnlyKeys("b");
    }

    @Test
    void after_a_pin_one_answer_returns_only_with_approval() {
        String text = """
                settings default failback=manual
                edge a weight=50
                edge b weight=50
                provider dns1 rfc2136
                1m pin p * b=100% until 5m
                end 8m
                """;

        assertThat(lastShares(text)).containsOnlyKeys("b");
        assertThat(lastShares(text + "7m approve\n")).containsOnlyKeys("a");
    }

    @Test
    void an_alarm_names_the_origin_whose_load_limits_a_failover() {
        assertThat(alarms("""
                edge a weight=100 warm=95% cold=50%
                edge b warm=95% cold=50%
                origin o capacity=20%
                1m fail a 100% *
                end 2m
                """))
                .contains("b cannot take more users: origin load of o (18.0 %)")
                .doesNotContain("trimtab pin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1m freeze f everything until 20m", "1m automation recommend"})
    void a_drain_is_not_blamed_for_a_failover_that_something_else_holds(String holds) {
        assertThat(alarms("""
                edge a weight=40
                edge b weight=40
                edge c weight=20
                %s
                2m fail a 100%% *
                4m drain d b * until 30m
                end 5m
                """.formatted(holds))).contains("failover.blocked").doesNotContain("undrain");
    }

    @Test
    void a_pin_to_a_sorry_page_is_written_although_all_cdns_work() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                static s
                1m pin p * a=10%,s=90% until 30m
                end 2m
                """)).isEqualTo(Map.of("a", 1_000, "s", 9_000));
    }

    @Test
    void an_older_pin_that_waits_behind_a_held_one_stops_no_failover() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m api dns1 fails
                1m10s pin p * a=10%,b=90% until 30m
                1m20s pin q * a=20%,b=80% until 30m
                1m30s fail b 100% *
                2m api dns1 works
                end 4m
                """)).containsOnlyKeys("a");
    }

    @Test
    void with_one_answer_a_late_failover_prefers_a_small_cdn_to_the_sorry_page() {
        assertThat(lastShares("""
                settings default automation=recommend
                edge a weight=100
                edge b capacity=60%
                static s
                provider dns1 rfc2136
                10s approve
                2m fail a 100% *
                5m approve
                end 6m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_pin_to_a_cdn_that_was_known_to_fail_reaches_a_provider_that_is_behind() {
        assertThat(lastSharesAt("dns2", """
                edge a weight=50
                edge b weight=50
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns2 fails
                1m freeze f everything until 30m
                2m fail b 100% *
                3m pin p * a=10%,b=90% until 30m
                4m api dns2 works
                end 5m
                """)).isEqualTo(Map.of("a", 1_000, "b", 9_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1m freeze f everything until 30m"})
    void a_gate_stays_closed_for_a_drain_that_a_custom_rule_keeps_off_the_origin(String freeze) {
        assertThat(Judge.run(CaseText.read("""
                region default 100%%
                edge a weight=50
                edge b weight=50 capacity=60%%
                origin o gate atMost=1%%
                %s
                2m drain d a * until 30m
                end 4m
                """.formatted(freeze))).gates()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail a 100% *", "drain d a * until 1h"})
    void a_gate_opens_once_during_a_move_in_parts(String event) {
        assertThat(Judge.run(CaseText.read("""
                region default 100%%
                edge a weight=100 warm=95%% cold=20%%
                edge b capacity=75%% warm=95%% cold=10%%
                origin o gate capacity=40%%
                1m %s
                end 8m
                """.formatted(event))).gates()).hasSize(1);
    }

    @Test
    void a_gate_opens_while_the_provider_refuses_writes() {
        assertThat(Judge.run(CaseText.read("""
                region default 100%
                edge a weight=100
                origin o gate
                10s api dns1 fails
                6m fail a 100% *
                end 7m
                """)).gates()).hasSize(1);
    }

    @Test
    void users_leave_an_origin_with_errors_in_steps_while_returns_are_frozen() {
        assertThat(lastShares("""
                edge a weight=100
                origin o
                10s fail a 100% *
                20s freeze f returns until 1h
                30s fail o 12% *
                2m fail a 0% *
                end 15m
                """)).isEqualTo(Map.of("a", 1_000, "o", 9_000));
    }

    @Test
    void users_of_a_removed_cdn_wait_for_a_recovery_that_makes_an_overload_smaller() {
        String text = """
                settings fast
                edge a weight=80
                edge b weight=20 capacity=30%
                edge c capacity=60%
                30s fail b 100% *
                1m remove a
                3m fail b 0% *
                """;
        assertThat(lastShares(text + "end 3m")).containsOnlyKeys("a");
        assertThat(lastShares(text + "end 10m")).isEqualTo(Map.of("b", 3_000, "c", 7_000));
    }

    @Test
    void users_leave_an_origin_with_errors_for_an_edge_whose_few_errors_stop_its_return() {
        assertThat(lastShares("""
                edge a weight=100
                origin o
                1m fail a 100% *
                5m fail o 25% *
                8m fail a 5% *
                end 35m
                """)).containsOnlyKeys("a");
    }

    @ParameterizedTest
    @CsvSource({"rfc2136, o", "rfc2136, b", "powerdns, o", "powerdns, b"})
    void the_rules_judge_a_pin_by_what_a_provider_with_one_answer_makes_of_it(String other, String limited) {
        assertThat(lastSharesAt("dns1", """
                edge a weight=100
                edge b atMost=70%%
                origin o capacity=80%%
                provider dns1 rfc2136
                provider dns2 %s
                1m pin p * a=40%%,%s=60%% until 10m
                end 2m
                """.formatted(other, limited))).containsOnlyKeys("a");
    }

    @Test
    void with_one_answer_the_smaller_share_of_a_pin_causes_no_alarm_and_no_failover() {
        String text = """
                settings default failback=manual
                edge a
                edge b capacity=80%
                edge c weight=100
                provider dns1 rfc2136
                1m pin p * a=20%,b=80% until 3m
                2m fail a 100% *
                end 4m
                """;

        assertThat(alarms(text)).doesNotContain("failover.blocked");
        assertThat(lastShares(text)).containsOnlyKeys("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain d b * until 1h", "restart"})
    void an_unwritten_failover_needs_an_approval_whatever_has_followed_it(String followed) {
        String text = """
                edge a weight=40
                edge b weight=30
                edge c weight=30
                1m50s api dns1 fails
                2m fail a 100%% *
                2m30s %s
                2m50s automation recommend
                3m api dns1 works
                end 6m
                """.formatted(followed);

        assertThat(lastShares(text)).containsEntry("a", 4_000);
        assertThat(lastShares(text + "5m approve\n")).doesNotContainKey("a");
    }

    @Test
    void an_approved_failover_is_written_after_a_restart() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                0s automation recommend
                1m api dns1 fails
                1m10s restart
                2m fail a 100% *
                2m20s approve
                2m40s restart
                3m api dns1 works
                end 5m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_provider_that_is_behind_follows_no_pin_from_a_failing_cdn_to_a_dead_one() {
        String text = """
                edge a weight=100
                edge b
                provider dns1 powerdns
                provider dns2 powerdns
                30s freeze f everything until 1h
                1m api dns2 fails
                1m fail a 65% *
                2m pin p * b=100% until 1h
                3m fail b 100% *
                4m api dns2 works
                end 9m
                """;

        assertThat(lastSharesAt("dns2", text)).containsOnlyKeys("a");
        assertThat(lastSharesAt("dns2", text + "7m fail b 0% *\n")).containsOnlyKeys("b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            powerdns | pin p * a=1%,b=99% | 9900
            powerdns | pin p * b=100%     | 10000
            rfc2136  | pin p * b=100%     | 10000
            rfc2136  | drain d a *        | 10000
            """)
    void a_partial_fault_during_a_pin_or_drain_needs_a_hold_down(String provider, String command, int shareBp) {
        String text = """
                edge a weight=60
                edge b weight=40
                provider dns1 %s
                1m %s until 25m
                2m fail a 15%% *
                18m fail a 0%% *
                """.formatted(provider, command);

        assertThat(lastShares(text + "end 35m")).containsEntry("b", shareBp);
        assertThat(lastShares(text + "end 50m").getOrDefault("b", 0)).isLessThan(shareBp);
    }

    @Test
    void a_failover_after_a_pin_does_not_replace_the_approval_of_the_return() {
        String text = """
                settings fast failback=manual
                provider dns1 rfc2136
                edge a weight=40
                edge b weight=30
                edge c weight=30
                1m pin p * b=100% until 3m
                2m slow a 300% *
                9m fail b 100% *
                10m slow a 100% *
                end 17m
                """;

        assertThat(lastShares(text)).containsOnlyKeys("c");
        assertThat(lastShares(text + "16m approve\n")).containsOnlyKeys("a");
    }

    @Test
    void a_cdn_that_was_just_reduced_takes_users_of_one_that_fails_far_more() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                2m fail a 12% *
                17m fail a 4% *
                18m fail b 30% *
                end 24m
                """)).containsEntry("a", 3_500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"manual", "window windowFrom=200 windowTo=260"})
    void no_rebalancing_brings_users_back_while_returns_wait(String failback) {
        assertThat(lastShares("""
                settings default failback=%s
                edge a weight=40
                edge b weight=30
                edge c weight=30
                2m fail a 100%% *
                4m fail a 0%% *
                30m fail b 12%% *
                45m fail b 0%% *
                end 72m
                """.formatted(failback))).isEqualTo(Map.of("b", 3_000, "c", 7_000));
    }

    @Test
    void an_even_pin_does_not_let_the_next_one_pass_a_rule() {
        assertThat(lastSharesAt("dns1", """
                edge a weight=40 atMost=70%
                edge b weight=60
                provider dns1 rfc2136
                provider dns2 powerdns
                1m pin p * a=50%,b=50% until 1h
                2m pin q * a=60%,b=40% until 1h
                end 3m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_partial_fault_during_a_pin_delays_no_failover() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m pin p * b=100% until 20m
                2m fail a 15% *
                21m fail b 100% *
                end 21m15s
                """)).containsOnlyKeys("a");
    }

    @Test
    void two_slow_minutes_during_a_pin_delay_no_return() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m pin p * b=100% until 10m
                5m slow a 400% *
                7m slow a 100% *
                end 11m
                """)).containsEntry("a", 100);
    }

    @Test
    void the_room_that_a_failover_frees_on_the_failed_cdn_is_refilled_only_later() {
        String outage = """
                region de 50%
                edge a weight=50
                edge b weight=50 capacity=60%
                1m fail a 100% default
                2m fail a 0% default
                10m fail b 100% default
                """;
        assertThat(lastSharesIn("de", outage + "end 11m")).containsEntry("b", 2_000);
        assertThat(lastSharesIn("de", outage + "end 13m")).containsEntry("b", 5_000);
    }

    @Test
    void users_of_a_removed_cdn_go_to_a_cold_cache_before_a_full_origin() {
        assertThat(lastShares("""
                edge a weight=50 warm=95% cold=60%
                edge b weight=10 warm=90% cold=40% atMost=20%
                edge c weight=10 warm=95% cold=60%
                origin o capacity=20%
                1m fail c 100% *
                2m fail a 100% *
                5m remove b
                15m fail c 0% *
                end 15m30s
                """)).containsEntry("c", 1_900).containsEntry("o", 1_463);
    }

    @Test
    void an_overload_speeds_up_no_return_while_a_cdn_in_use_has_room() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=30 capacity=40%
                edge c weight=30
                1m fail a 100% *
                3m fail a 0% *
                24m10s demand 200%
                end 26m
                """)).isEqualTo(Map.of("a", 100, "b", 1_900, "c", 8_000));
    }

    @Test
    void a_returning_cdn_relieves_an_overload_before_a_standby_does() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=99%
                edge s
                1m fail a 100% *
                3m fail a 0% *
                36m demand 200%
                end 38m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void users_of_the_origin_return_before_those_of_a_slow_cdn() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=70%
                origin o
                1m fail a 100% *
                2m fail a 0% *
                24m slow b 500% *
                end 30m
                """)).isEqualTo(Map.of("a", 1_100, "b", 7_000, "o", 1_900));
    }

    @Test
    void full_cdns_share_the_users_of_a_removed_one_by_capacity() {
        assertThat(lastShares("""
                edge a weight=50 capacity=30%
                edge b weight=50 capacity=50%
                edge c weight=50
                1m remove c
                end 5m
                """)).isEqualTo(Map.of("a", 3_750, "b", 6_250));
    }

    @Test
    void the_headroom_of_the_origin_keeps_nobody_on_a_sorry_page_after_an_outage() {
        assertThat(lastShares("""
                edge a weight=50 warm=90% cold=40%
                edge b weight=50 warm=90% cold=40%
                origin o capacity=10%
                static s
                1m fail a 100% *
                1m fail b 100% *
                1m fail o 100% *
                4m fail a 0% *
                4m fail b 0% *
                4m fail o 0% *
                end 10m
                """)).containsOnlyKeys("a", "b");
    }

    @Test
    void misses_that_a_dead_cdn_no_longer_sends_keep_nobody_there_for_long() {
        assertThat(lastShares("""
                edge a weight=50 warm=90% cold=40%
                edge b weight=50 warm=90% cold=40%
                origin o capacity=10%
                1m fail a 100% *
                4m fail a 0% *
                15m fail b 100% *
                end 33m
                """)).containsOnlyKeys("a");
    }

    @Test
    void in_a_short_outage_the_origin_keeps_room_for_the_misses_of_the_dead_cdn() {
        assertThat(lastShares("""
                edge a weight=50 warm=90% cold=40%
                edge b weight=50 warm=90% cold=40%
                origin o capacity=10%
                1m fail a 100% *
                4m fail a 0% *
                15m fail b 100% *
                end 19m
                """)).containsEntry("a", 100);
    }

    @Test
    void a_gate_opens_for_an_overload() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=60%
                origin o gate
                0s demand 50%
                1m fail a 100% *
                10m demand 100%
                end 13m
                """)).isEqualTo(Map.of("b", 6_000, "o", 4_000));
    }

    @Test
    void an_origin_that_failed_behind_its_open_gate_gets_no_overflow_at_once() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=60%
                origin o gate
                1m fail a 100% *
                5m demand 50%
                5m fail o 100% *
                6m fail o 0% *
                8m demand 100%
                end 10m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_cdn_that_recovered_with_a_few_errors_relieves_an_overload() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=60%
                0s demand 50%
                1m fail a 100% *
                5m fail a 7% *
                20m demand 100%
                end 25m
                """)).isEqualTo(Map.of("a", 4_000, "b", 6_000));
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
    void a_slow_cdn_that_users_left_relieves_a_far_slower_one() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                3m slow a 200% *
                3m slow b 1500% *
                end 25m
                """)).containsEntry("a", 1_000);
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
    void lasting_errors_during_a_return_need_a_new_hold_down() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                25m fail a 12% *
                45m fail a 0% *
                end 65m
                """)).containsEntry("a", 100);
    }

    @Test
    void an_alarm_names_the_freeze_that_keeps_a_gate_closed() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                origin o gate
                30s freeze f everything until 1h
                1m fail a 100% *
                1m fail b 100% *
                end 2m
                """)).contains("trimtab unfreeze f").doesNotContain("no other CDN works");
    }

    @Test
    void an_alarm_names_the_rule_that_keeps_a_gate_closed() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                origin o gate atMost=0%
                1m fail a 100% *
                1m fail b 100% *
                end 2m
                """))
                .contains("a safety rule keeps them there. The gate of o is not opened, because rule limit-o");
    }

    @Test
    void users_of_a_removed_cdn_go_to_a_recovered_one_before_the_origin() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail b 100% *
                3m fail b 0% *
                15m remove a
                end 16m
                """)).containsOnlyKeys("b");
    }

    @Test
    void removing_a_cdn_sends_nobody_to_the_sorry_page() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o capacity=20%
                static s
                1m fail b 100% *
                5m remove a
                end 10m
                """)).containsOnlyKeys("a");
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
    void another_region_makes_room_before_anybody_gets_the_sorry_page() {
        assertThat(lastSharesIn("de", """
                region de 33%
                edge a weight=50
                edge b weight=50 capacity=60%
                static s
                0s automation recommend
                1m fail a 100% de
                4m approve
                end 5m
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_failover_is_offered_for_a_few_points_of_room() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=54%
                0s automation recommend
                1m fail a 100% *
                2m approve
                end 3m
                """)).containsEntry("b", 5_400);
    }

    @Test
    void a_slow_origin_relieves_an_overload() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50 capacity=60%
                origin o
                0s demand 50%
                1m fail a 100% *
                2m slow o 200% *
                6m demand 120%
                end 7m
                """)).containsEntry("b", 4_750);
    }

    @Test
    void one_answer_stays_on_a_cdn_that_is_only_near_its_capacity() {
        assertThat(lastShares("""
                provider dns1 rfc2136
                edge a weight=70 capacity=80%
                edge b weight=30
                0s demand 50%
                5m demand 79%
                end 8m
                """)).containsOnlyKeys("a");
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
    void no_reserve_is_freed_on_a_cdn_that_another_region_leaves_for_errors() {
        assertThat(lastSharesIn("de", """
                region de 33%
                edge a weight=50
                edge b weight=50 capacity=60%
                0s demand 105%
                1m fail a 15% default
                end 25m
                """)).containsEntry("a", 5_000);
    }

    @Test
    void a_peak_of_demand_does_not_replace_the_approval_of_a_return() {
        assertThat(lastShares("""
                settings default failback=manual
                provider dns1 rfc2136
                edge a weight=70 capacity=80%
                edge b weight=30
                0s demand 50%
                1m fail a 100% *
                3m fail a 0% *
                30m demand 90%
                33m demand 50%
                end 36m
                """)).containsOnlyKeys("b");
    }

    @Test
    void errors_of_the_other_cdn_do_not_replace_the_approval_of_a_return() {
        assertThat(lastShares("""
                settings default failback=manual
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                30m fail b 20% *
                36m fail b 0% *
                end 55m
                """)).containsEntry("a", 1_000);
    }

    @Test
    void runs_of_errors_do_not_restart_the_wait_of_one_ttl() {
        assertThat(lastShares("""
                settings default ttl=300
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                2m fail a 12% *
                30m fail b 60% *
                end 35m
                """)).containsOnlyKeys("a");
    }

    @Test
    void without_a_quorum_a_drain_avoids_a_cdn_that_had_errors() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail b 100% *
                3m fail b 25% *
                15m silent default-0,default-1
                18m drain d a * until 50m
                end 19m
                """)).containsOnlyKeys("o");
    }

    @Test
    void a_gate_does_not_follow_each_reading_of_the_demand() {
        assertThat(Judge.run(CaseText.read("""
                region default 100%
                edge a weight=50 capacity=60%
                edge b weight=50 capacity=60%
                origin o gate
                1m demand 130%
                1m30s demand 90%
                2m demand 130%
                2m30s demand 90%
                end 4m
                """)).gates()).hasSize(1);
    }

    private static Map<String, Integer> lastSharesAt(String provider, String text) {
        return Judge.run(CaseText.read("region default 100%\n" + text)).shares().stream()
                .filter(answer ->
                        answer.provider().equals(provider) && answer.region().equals("default"))
                .toList()
                .getLast()
                .bp();
    }

    private static Map<String, Integer> lastSharesIn(String region, String text) {
        return Judge.run(CaseText.read("region default 50%\n" + text)).shares().stream()
                .filter(answer -> answer.region().equals(region))
                .toList()
                .getLast()
                .bp();
    }

    private static String alarms(String text) {
        return Judge.run(CaseText.read("region default 100%\n" + text)).alarms().toString();
    }

    private static Map<String, Integer> lastShares(String text) {
        return Judge.run(CaseText.read("region default 100%\n" + text))
                .shares()
                .getLast()
                .bp();
    }
}
