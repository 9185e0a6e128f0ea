package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.allShares;
import static dev.trimtab.decisions.shares.Runs.lastShares;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A controller with an empty store continues from the records in DNS. */
@Tag("slow")
class LostStoreTest {
    @ParameterizedTest
    @ValueSource(strings = {"edge c standby=5%", "edge c weight=50 capacity=10%"})
    void shares_that_the_configuration_explains_stay(String third) {
        assertThat(allShares("""
                edge a weight=50
                edge b weight=50
                %s
                1m restart empty
                end 30m
                """.formatted(third))).hasSize(1);
    }

    @Test
    void a_cold_cache_goes_on_filling_in_steps() {
        String events = """
                edge a weight=100 warm=95% cold=20%
                edge b weight=0 warm=95% cold=20%
                origin o capacity=20%
                1m fail a 100% *
                3m restart empty
                """;

        assertThat(lastShares(events + "end 4m").get("b")).isLessThan(2_500);
        assertThat(lastShares(events + "end 11m")).containsOnlyKeys("b");
    }

    @Test
    void the_cache_of_a_standby_is_warm_after_a_complete_failover() {
        assertThat(lastShares("""
                edge a weight=50 warm=95% cold=20%
                edge b weight=50 capacity=80% warm=95% cold=20%
                edge s weight=0 warm=95% cold=20%
                origin o capacity=10%
                1m fail a 100% *
                40m restart empty
                41m fail b 100% *
                end 42m
                """)).containsOnlyKeys("s");
    }

    @Test
    void a_warm_share_that_the_provider_has_rounded_up_doubles_no_hold_down() {
        assertThat(lastShares("""
                edge a weight=100
                edge s standby=5%
                provider d route53
                1m restart empty
                5m fail a 100% *
                7m fail a 0% *
                end 29m
                """)).containsKey("a");
    }

    @Test
    void users_return_without_a_hold_down_after_a_pin() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m pin p * a=20,b=80 until 15m
                10m restart empty
                end 16m
                """)).containsEntry("a", 3_000);
    }

    @Test
    void users_who_left_in_part_return_only_with_an_approval() {
        assertThat(lastShares("""
                settings default failback=manual
                edge a weight=50
                edge b weight=50 capacity=60%
                1m fail a 100% *
                5m fail a 0% *
                10m restart empty
                end 40m
                """)).containsEntry("a", 4_000);
    }

    @Test
    void a_standby_comes_before_a_cdn_that_may_have_just_failed() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                edge s weight=0
                1m fail a 100% *
                9m fail a 0% *
                10m restart empty
                11m fail b 100% *
                end 12m
                """)).containsOnlyKeys("s");
    }

    @Test
    void a_return_that_has_passed_the_configured_share_keeps_its_steps() {
        assertThat(lastShares("""
                edge a weight=30
                edge b weight=70
                edge s weight=0
                1m fail a 100% *
                1m fail b 100% *
                5m fail a 0% *
                42m restart empty
                end 48m
                """)).isEqualTo(Map.of("a", 4_100, "s", 5_900));
    }

    @Test
    void a_cdn_whose_contract_ends_does_not_count_as_failed() {
        assertThat(lastShares("""
                edge a weight=50
                edge b weight=50
                1m ending a
                30m restart empty
                32m fail b 100% *
                end 32m10s
                """)).containsOnlyKeys("a");
    }

    @Test
    void a_warm_standby_without_users_waits_for_a_hold_down() {
        String events = """
                edge a weight=100
                edge s standby=5%
                1m fail s 100% *
                9m fail s 0% *
                10m restart empty
                """;

        assertThat(lastShares(events + "end 29m")).containsOnlyKeys("a");
        assertThat(lastShares(events + "end 36m")).containsEntry("s", 500);
    }
}
