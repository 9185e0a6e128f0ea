package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.lastSharesAt;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a plan that a provider has not taken yet. */
@Tag("slow")
class DelayedWritesTest {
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
    void a_failover_that_waits_for_the_provider_makes_room_when_demand_rises_meanwhile() {
        assertThat(run("""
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
                """).shares())
                .filteredOn(answer -> answer.region().equals("default"))
                .last()
                .satisfies(answer -> assertThat(answer.bp()).containsEntry("a", 600));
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
        var answers = run("""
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
                """.formatted(stop, command)).shares();

        assertThat(answers.getLast().provider()).isEqualTo("dns1");
        assertThat(answers.getLast().t()).isGreaterThanOrEqualTo(7 * 60);
        assertThat(answers.getLast().bp()).containsOnlyKeys("b");
    }

    @Test
    void a_drain_in_one_region_does_not_bring_the_frozen_failover_of_another() {
        var answers = run("""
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
                """).shares();

        assertThat(answers.getLast().provider()).isEqualTo("dns2");
    }

    @Test
    void a_drain_does_not_bring_a_frozen_failover_to_a_cdn_that_has_died_since() {
        var answers = run("""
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
                """).shares();

        assertThat(answers.getLast().provider()).isEqualTo("dns2");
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
    @CsvSource(
            delimiter = '|',
            value = {"edge c | pin p * b=80%,c=20% until 1h", "origin o capacity=20% | drain d a * until 1h"})
    void a_provider_that_is_behind_sends_no_users_to_a_dead_cdn_because_some_go_to_a_working_one(
            String third, String command) {
        String text = """
                edge a weight=90
                edge b weight=10
                %s
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns2 fails
                2m %s
                3m fail b 100%% *
                4m api dns2 works
                """.formatted(third, command);

        assertThat(lastSharesAt("dns2", text + "end 8m")).containsEntry("a", 9_000);
        assertThat(lastSharesAt("dns2", text + "6m fail b 0% *\nend 8m")).doesNotContainKey("a");
    }

    @ParameterizedTest
    @CsvSource({"20, 5000", "80, 10000"})
    void a_provider_that_is_behind_takes_a_failover_with_a_harmful_drain_only_if_most_users_gain(
            int usersInDefault, int expectedBp) {
        assertThat(lastSharesAt("dns2", """
                region default %d%%
                region de %d%%
                edge a weight=50
                edge b weight=50
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns2 fails
                2m drain d a de until 1h
                3m fail b 100%% *
                4m api dns2 works
                end 8m
                """.formatted(usersInDefault, 100 - usersInDefault)))
                .containsEntry("a", expectedBp);
    }

    @Test
    void a_provider_that_is_behind_follows_no_pin_to_a_cdn_that_fails_most_requests_now() {
        assertThat(lastSharesAt("dns2", """
                edge a weight=90
                edge b weight=10
                edge c
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns2 fails
                2m pin p * b=95%,c=5% until 1h
                4m fail b 70% *
                8m api dns2 works
                end 12m
                """)).containsEntry("a", 9_000);
    }

    @Test
    void a_provider_that_is_behind_takes_a_plan_that_ends_more_errors_than_it_causes() {
        assertThat(lastSharesAt("dns2", """
                region default 88%
                region de 12%
                edge a weight=99
                edge b weight=1
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns2 fails
                2m pin p de b=100% until 1h
                4m fail b 100% de
                5m fail a 22% default
                8m api dns2 works
                end 25m
                """).get("b")).isGreaterThan(5_000);
    }

    @Test
    void a_failover_follows_within_a_minute_when_test_writes_succeed_again() {
        assertThat(lastShares("""
                edge a weight=70
                edge b weight=30
                55s api dns1 fails
                1m fail a 100% *
                10m api dns1 works
                end 10m45s
                """)).containsOnlyKeys("b");
    }

    @Test
    void a_recovered_provider_moves_no_users_from_a_cdn_whose_outage_has_just_ended_to_a_dead_one() {
        assertThat(Runs.lastSharesAt("dns1", """
                settings default scheduled=true
                provider dns1 powerdns
                provider dns2 powerdns
                edge a weight=70
                edge b weight=30
                origin o capacity=40%
                55s api dns1 fails
                1m fail a 100% *
                3m fail a 0% *
                3m10s fail b 100% *
                3m15s api dns1 works
                end 4m
                """)).containsEntry("a", 7_000);
    }
}
