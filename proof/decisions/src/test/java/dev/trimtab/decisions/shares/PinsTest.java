package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.allShares;
import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.lastSharesAt;
import static dev.trimtab.decisions.shares.Runs.lastSharesIn;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What happens during and after a pin. */
@Tag("slow")
class PinsTest {
    @Test
    void the_end_of_an_even_pin_does_not_change_a_single_answer() {
        assertThat(run("""
                region default 100%
                edge a weight=50
                edge b weight=100
                provider dns1 rfc2136
                1m pin p1 default a=50%,b=50% until 3m
                end 6m
                """).shares())
                .singleElement()
                .satisfies(answer -> assertThat(answer.bp()).containsOnlyKeys("b"));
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
    void after_a_pin_users_leave_a_slow_origin_for_a_slow_edge_in_steps() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=50
                origin o capacity=60%
                1m pin p * a=50%,o=50% until 10m
                3m slow a 200% *
                3m slow b 200% *
                3m slow o 300% *
                end 16m
                """)).containsEntry("b", 1_100);
    }

    @Test
    void after_a_pin_users_leave_the_origin_for_an_edge_that_shares_its_errors() {
        assertThat(lastShares("""
                settings default
                edge a weight=50
                edge b weight=50
                origin o capacity=60%
                1m pin p * a=50%,o=50% until 20m
                3m fail a 10% *
                3m fail b 10% *
                3m fail o 10% *
                end 24m
                """)).doesNotContainKey("o");
    }

    @Test
    void a_return_does_not_wait_for_a_pinned_region() {
        assertThat(lastSharesIn("default", """
                settings default
                region de 50%
                edge a weight=50
                edge b weight=50
                1m slow a 800% *
                12m slow a 100% default
                15m pin p de b=100% until 3h
                30m slow a 100% de
                end 34m
                """)).containsEntry("a", 3_500);
    }

    @Test
    void a_pin_leaves_a_dead_cdn_although_the_changes_of_the_hour_are_used_up() {
        assertThat(lastShares("""
                settings default changesPerHour=6
                edge a weight=40
                edge b weight=30
                edge c weight=30
                1m pin p * a=50,b=50 until 2h
                2m pin q * a=60,b=40 until 2h
                3m pin r * a=70,b=30 until 2h
                4m pin s * a=80,b=20 until 2h
                5m pin t * a=90,b=10 until 2h
                6m pin u * a=100 until 2h
                8m fail a 100% *
                10m pin v * b=100 until 2h
                end 11m
                """)).containsOnlyKeys("b");
    }

    @Test
    void after_a_pin_users_wait_for_a_network_in_which_their_cdn_is_down() {
        assertThat(run("""
                settings default scheduled=true
                edge a weight=70
                edge b weight=30
                1m fail a 100% * only=network
                5m pin p * a=1,b=99 until 20m
                end 45m
                """).shares().getLast().t()).isBetween(41 * 60L, 42 * 60L);
    }

    @Test
    void users_whom_a_pin_left_on_the_origin_do_not_wait_for_one_network() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=30
                edge c weight=20
                origin o
                1m pin p * o=70%,a=10%,b=10%,c=10% until 10m
                3m fail a 100% * only=network
                end 11m
                """)).doesNotContainKey("o");
    }

    @Test
    void a_clean_cdn_takes_the_users_on_the_origin_whom_one_with_errors_may_not_get() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=30
                edge c weight=20
                origin d
                1m pin p * d=80,b=10,c=10 until 10m
                2m fail b 100% * only=network
                2m fail a 100% *
                end 11m
                """)).isEqualTo(Map.of("b", 3_000, "c", 7_000));
    }

    @Test
    void a_few_errors_cause_no_detour_from_the_origin_while_all_cdns_are_in_use() {
        assertThat(allShares("""
                edge a weight=90
                edge b weight=10
                origin d
                1m pin p * d=80,a=10,b=10 until 6m
                3m fail a 4% *
                end 7m
                """)).hasSize(3).last().isEqualTo(Map.of("a", 9_000, "b", 1_000));
    }

    @Test
    void a_cdn_with_errors_gives_up_its_surplus_together_with_the_origin() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=30
                edge c weight=20
                origin d
                1m pin p * d=10,b=70,c=20 until 6m
                2m fail a 100% *
                3m fail b 8% *
                end 7m
                """)).isEqualTo(Map.of("b", 6_000, "c", 4_000));
    }

    @Test
    void a_warm_standby_does_not_keep_users_on_the_origin_beside_a_slow_cdn() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge s standby=1%
                origin o
                1m slow b 200% *
                3m pin p * o=70,a=10,b=10,s=10 until 6m
                end 7m
                """)).isEqualTo(Map.of("a", 8_900, "b", 1_000, "s", 100));
    }

    @Test
    void a_failover_after_a_pin_follows_the_weights() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=5
                edge c weight=45
                edge s
                1m pin p * a=100% until 1h
                5m fail a 100% *
                6m end p
                end 7m
                """)).isEqualTo(Map.of("b", 1_000, "c", 9_000));
    }

    @Test
    void users_whom_a_pin_took_off_errors_return_after_a_hold_down_and_in_steps() {
        String text = """
                edge a weight=80
                edge b weight=20
                1m fail a 15% *
                3m pin p * a=50%,b=50% until 30m
                26m fail a 0% *
                """;

        assertThat(lastShares(text + "end 45m")).containsEntry("a", 5_000);
        assertThat(lastShares(text + "end 52m")).containsEntry("a", 6_000);
    }

    @Test
    void with_one_answer_users_move_once_when_a_pin_to_a_dead_cdn_ends() {
        assertThat(allShares("""
                edge a weight=40
                edge b weight=40
                edge c weight=20
                provider dns1 rfc2136
                1m pin p * b=100 until 5m
                3m fail b 100% *
                end 8m
                """)).containsExactly(Map.of("a", 10_000), Map.of("b", 10_000), Map.of("a", 10_000));
    }
}
