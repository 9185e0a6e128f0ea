package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the gate of an origin opens. */
@Tag("slow")
class GatedOriginsTest {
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

    @ParameterizedTest
    @ValueSource(strings = {"", "1m freeze f everything until 30m"})
    void a_gate_stays_closed_for_a_drain_that_a_custom_rule_keeps_off_the_origin(String freeze) {
        assertThat(run("""
                region default 100%%
                edge a weight=50
                edge b weight=50 capacity=60%%
                origin o gate atMost=1%%
                %s
                2m drain d a * until 30m
                end 4m
                """.formatted(freeze)).gates()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail a 100% *", "drain d a * until 1h"})
    void a_gate_opens_once_during_a_move_in_parts(String event) {
        assertThat(run("""
                region default 100%%
                edge a weight=100 warm=95%% cold=20%%
                edge b capacity=75%% warm=95%% cold=10%%
                origin o gate capacity=40%%
                1m %s
                end 8m
                """.formatted(event)).gates()).hasSize(1);
    }

    @Test
    void a_gate_opens_while_the_provider_refuses_writes() {
        assertThat(run("""
                region default 100%
                edge a weight=100
                origin o gate
                10s api dns1 fails
                6m fail a 100% *
                end 7m
                """).gates()).hasSize(1);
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
    void a_gate_does_not_follow_each_reading_of_the_demand() {
        assertThat(run("""
                region default 100%
                edge a weight=50 capacity=60%
                edge b weight=50 capacity=60%
                origin o gate
                1m demand 130%
                1m30s demand 90%
                2m demand 130%
                2m30s demand 90%
                end 4m
                """).gates()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"20%, o", "90%, b"})
    void the_one_answer_goes_on_from_a_far_too_small_standby_once_the_gate_is_open(String capacity, String answer) {
        assertThat(lastShares("""
                edge a weight=100
                edge b capacity=%s
                origin o gate
                provider p rfc2136
                1m fail a 100%% *
                end 5m
                """.formatted(capacity))).containsOnlyKeys(answer);
    }

    @Test
    void users_go_on_from_a_cdn_that_they_had_left_for_errors_once_the_gate_is_open() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                origin o gate
                1m fail b 20% *
                20m fail a 100% *
                end 35m
                """).get("o")).isGreaterThan(5_000);
    }

    @Test
    void users_go_on_from_a_standby_with_many_errors_once_the_gate_is_open() {
        assertThat(lastShares("""
                edge a weight=100
                edge b weight=0
                origin o gate
                1m fail b 20% *
                10m fail a 100% *
                end 13m
                """)).isEqualTo(Map.of("b", 100, "o", 9_900));
    }

    @Test
    void a_drained_cdn_does_not_keep_users_on_errors_once_the_gate_is_open() {
        assertThat(lastShares("""
                edge a weight=40
                edge b weight=30
                edge c weight=30
                origin o gate
                1m drain d b * until 1h
                1m fail c 20% *
                15m fail a 100% *
                end 30m
                """).getOrDefault("o", 0)).isGreaterThan(5_000);
    }

    @Test
    void a_drain_that_is_refused_with_an_open_gate_is_refused_with_a_closed_one() {
        assertThat(run("""
                edge a weight=50
                edge b weight=50 capacity=90%
                origin o gate
                provider dns1 rfc2136
                1m drain d a * until 1h
                end 2m
                """).refused().toString()).contains("live-edge");
    }

    @Test
    void a_pin_to_an_origin_that_no_probe_reaches_is_refused_because_it_would_not_wait_for_the_gate() {
        assertThat(run("""
                edge a weight=100
                origin o gate
                1m gates refuse
                2m fail a 100% *
                4m pin p * a=20%,o=80% until 1h
                end 5m
                """).refused()).hasSize(1);
    }

    @Test
    void a_large_overload_of_the_one_answer_opens_the_gate() {
        assertThat(Runs.lastShares("""
                provider dns1 rfc2136
                edge a weight=70
                edge b weight=30 capacity=40%
                origin o gate
                0m demand 30%
                1m fail a 100% *
                10m demand 100%
                end 12m
                """)).containsOnlyKeys("o");
    }

    @Test
    void an_origin_that_recovers_behind_its_open_gate_waits_for_the_cdns() {
        assertThat(Runs.allShares("""
                edge a weight=50
                edge b weight=50
                origin o gate
                1m fail a 100% *
                1m fail b 100% *
                1m fail o 100% *
                3m fail o 0% *
                3m40s fail a 0% *
                3m40s fail b 0% *
                end 6m
                """)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"1m, 1m40s", "3m, 4m30s"})
    void users_go_to_a_gated_origin_if_their_cdn_does_not_recover(String originWorks, String end) {
        assertThat(lastShares("""
                edge a weight=100
                origin o gate
                30s fail o 100%% *
                1m fail a 100%% *
                %s fail o 0%% *
                end %s
                """.formatted(originWorks, end))).containsOnlyKeys("o");
    }

    @ParameterizedTest
    @CsvSource({"1m, 4m", "5m, 6m"})
    void the_gate_of_a_second_origin_opens_if_the_first_origin_fails(String fails, String end) {
        assertThat(lastShares("""
                edge a weight=100
                origin o gate
                origin p gate
                2m fail a 100%% *
                %s fail o 100%% *
                end %s
                """.formatted(fails, end))).containsOnlyKeys("p");
    }

    @Test
    void the_first_origin_is_tried_again_if_the_second_is_too_small() {
        assertThat(lastShares("""
                edge a weight=100
                origin o gate
                origin p gate capacity=40%
                1m fail o 100% *
                2m fail a 100% *
                11m fail o 0% *
                end 14m
                """)).containsOnlyKeys("o", "p");
    }

    @Test
    void users_of_a_sorry_page_reach_the_second_origin_once_its_gate_accepts() {
        assertThat(lastShares("""
                edge a weight=100
                origin o gate
                origin p gate
                static s
                1m gates refuse
                1m fail o 100% *
                2m fail a 100% *
                5m gates accept
                end 8m
                """)).containsOnlyKeys("p");
    }

    @Test
    void each_gate_gets_its_five_minutes_when_both_origins_fail() {
        assertThat(run("""
                edge a weight=100
                origin o gate
                origin p gate
                static s
                1m fail o 100% *
                1m fail p 100% *
                2m fail a 100% *
                end 6m30s
                """).gates()).hasSize(2);
    }

    @Test
    void a_gated_origin_does_not_wait_for_a_cdn_that_failed_long_before_it() {
        assertThat(lastShares("""
                edge a weight=100
                origin o gate
                static s
                1m fail a 100% *
                10m fail o 100% *
                14m fail o 0% *
                end 14m40s
                """)).containsOnlyKeys("o");
    }

    @Test
    void the_second_gate_opens_for_a_region_that_does_not_reach_the_first_origin() {
        assertThat(Runs.lastSharesIn("de", """
                region de 50%
                edge a weight=100
                origin o gate
                origin p gate
                1m fail o 100% de
                2m fail a 100% de
                end 4m
                """)).containsOnlyKeys("p");
    }

    @Test
    void users_do_not_wait_for_cached_errors_if_another_origin_would_take_them_meanwhile() {
        assertThat(lastShares("""
                edge a weight=100
                origin o gate
                origin p gate
                1m fail o 100% *
                2m fail a 100% *
                2m45s fail o 0% *
                end 4m
                """)).containsOnlyKeys("o");
    }

    @Test
    void a_gate_closes_when_users_are_pinned_to_the_sorry_page() {
        assertThat(run("""
                edge a weight=100
                origin o gate
                static s
                1m fail a 100% *
                1m fail o 100% *
                3m30s pin x * s=100% until 30m
                end 4m
                """).gates()).hasSize(2);
    }
}
