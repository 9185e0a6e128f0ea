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
import org.junit.jupiter.params.provider.ValueSource;

/** How users leave a CDN whose contract ends. */
@Tag("slow")
class EndingContractsTest {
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
    void users_of_a_dead_ending_cdn_leave_the_origin_when_another_region_frees_room() {
        assertThat(run("""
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
                """).shares())
                .filteredOn(answer -> answer.region().equals("de"))
                .last()
                .satisfies(answer -> assertThat(answer.bp()).containsOnlyKeys("a"));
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
    void users_wait_while_the_replacement_is_down_in_one_network() {
        assertThat(allShares("""
                settings default scheduled=true
                edge a weight=70
                edge b weight=30
                1m fail b 100% * only=network
                15m ending a
                end 30m
                """)).hasSize(1);
    }

    @Test
    void a_slow_ending_cdn_makes_room_for_users_of_a_dead_one() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=50
                edge b weight=50 capacity=60%
                1m ending a
                3m slow a 300% *
                10m fail a 100% de
                end 12m
                """)).containsOnlyKeys("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow a 300% *", "fail a 6% *"})
    void an_ending_cdn_with_a_small_fault_relieves_an_overload_once(String fault) {
        assertThat(run("""
                region default 100%%
                edge a weight=50
                edge b weight=50 capacity=60%%
                1m ending a
                3m %s
                40m demand 150%%
                end 1h
                """.formatted(fault)).shares())
                .filteredOn(answer -> answer.t() >= 40 * 60)
                .singleElement()
                .satisfies(answer -> assertThat(answer.bp().get("b")).isLessThanOrEqualTo(4_000));
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 9})
    void an_outage_empties_the_cache_of_an_ending_cdn(int otherFailsInMinute) {
        assertThat(lastShares("""
                edge a weight=50 warm=95%% cold=20%%
                edge b weight=50 warm=95%% cold=20%%
                origin o capacity=20%%
                1m ending a
                2m fail a 100%% *
                3m fail a 0%% *
                %1$dm fail b 100%% *
                end %1$dm59s
                """.formatted(otherFailsInMinute)).get("a")).isBetween(1_000, 2_000);
    }

    @Test
    void an_ending_cdn_relieves_an_overload_five_minutes_after_its_outage() {
        String events = """
                edge a weight=50
                edge b weight=50 capacity=80%
                1m demand 60%
                1m ending a
                2m fail a 100% *
                4m demand 120%
                6m fail a 0% *
                """;

        assertThat(lastShares(events + "end 11m")).containsOnlyKeys("b");
        assertThat(lastShares(events + "end 13m")).containsOnlyKeys("a", "b");
    }

    @Test
    void a_recovery_in_one_region_does_not_delay_the_steps_of_another() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=50
                edge b weight=50
                1m fail a 100% default
                2m ending a
                3m fail a 0% default
                end 13m
                """)).containsEntry("a", 2_000);
    }

    @Test
    void a_short_drain_does_not_empty_the_cache_of_an_ending_cdn() {
        assertThat(lastShares("""
                edge a weight=50 warm=95% cold=20%
                edge b weight=50 warm=95% cold=20%
                origin o capacity=20%
                1m ending a
                2m drain d a * until 3m
                4m fail b 100% *
                end 5m
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_long_pause_between_steps_keeps_no_users_on_the_errors_of_an_ending_cdn() {
        assertThat(lastShares("""
                settings default stepEvery=1800
                edge a weight=50
                edge b weight=50
                1m ending a
                3m fail a 24% *
                end 22m
                """)).containsOnlyKeys("b");
    }
}
