package dev.trimtab.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.decisions.cases.CaseText;
import dev.trimtab.decisions.rules.Judge;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reason of a decision says what really happens. */
@Tag("slow")
class ExpectedReasonsTest {
    @Test
    void a_closed_gate_is_named_while_all_targets_fail() {
        assertThat(reasons("""
                edge a weight=100
                origin o gate
                1m gates refuse
                2m fail a 100% *
                end 4m
                """).getLast()).contains("the gate of o is not open");
    }

    @Test
    void a_new_weight_says_why_it_waits() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50
                1m slow b 170% *
                5m weight a 0
                end 6m
                """).getLast()).contains("b gets no more users because it is degraded");
    }

    @Test
    void a_partial_move_does_not_name_the_old_share_as_the_new_one() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50
                1m fail b 12% *
                end 11m
                """))
                .filteredOn(reason -> reason.startsWith("WRITE ESCAPE"))
                .hasSize(2)
                .allSatisfy(reason -> assertThat(reason).contains("b gives up").doesNotContain("is reduced to"));
    }

    @Test
    void users_leave_a_sorry_page_for_that_reason() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50 capacity=70%
                static s
                1m fail a 100% *
                5m fail a 0% *
                end 7m
                """))
                .anySatisfy(reason -> assertThat(reason).contains("→ a 30 %, b 70 % (users leave the sorry page s)"));
    }

    @Test
    void a_removal_that_is_held_says_how_to_move_the_users_in_parts() {
        assertThat(reasons("""
                edge a weight=0 warm=90% cold=40%
                edge b weight=10 warm=95% cold=40%
                origin o capacity=40%
                1m weight a 10
                1m remove b
                end 2m
                """).getLast()).contains("held by origin-load", "b is no longer a target", "with weight 0");
    }

    @Test
    void every_limit_that_keeps_users_on_a_dead_edge_is_named() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50 capacity=60%
                origin o capacity=10%
                1m fail a 100% *
                end 2m
                """).getLast()).contains("capacity of b (60.0 %), origin load of o (9.0 %)");
    }

    @Test
    void a_cdn_within_its_capacity_is_not_called_overloaded() {
        assertThat(reasons("""
                edge a weight=50 capacity=60%
                edge b weight=50
                edge c
                0s demand 80%
                1m fail b 100% *
                end 4m
                """).toString()).contains("a is near its limit").doesNotContain("more users than");
    }

    @Test
    void a_return_that_takes_a_step_is_not_said_to_wait() {
        assertThat(reasons("""
                settings fast
                region fr 30%
                edge a weight=100
                edge c weight=30 capacity=30%
                edge d
                1m fail a 100% default
                4m fail a 100% fr
                5m fail a 0% default
                end 9m
                """))
                .filteredOn(reason -> reason.startsWith("WRITE RETURN"))
                .isNotEmpty()
                .allSatisfy(reason -> assertThat(reason).doesNotContain("a return waits"));
    }

    @Test
    void a_cdn_that_never_failed_has_no_hold_down() {
        assertThat(reasons("""
                settings default failback=window windowFrom=30 windowTo=90
                edge a weight=50
                edge b weight=50
                1m drain d a * until 2m
                end 3m
                """).getLast()).contains("a gets its users in steps, waiting for the failback window");
    }

    @Test
    void remembered_slowness_is_named_with_its_end() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                3m fail a 0% *
                3m slow a 500% *
                6m restart
                end 8m
                """).getLast())
                .contains("it was slow with 400 ms", "until 2026-11-25T10:03:50Z at the latest");
    }

    @Test
    void a_removed_cdn_is_not_the_reason_when_all_targets_fail() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50
                edge c weight=50
                1m fail b 100% *
                1m fail c 100% *
                2m remove a
                end 3m
                """).getLast()).contains("held by all-targets-red");
    }

    @Test
    void a_drain_names_the_pin_that_overrules_it() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50
                1m pin p1 * a=50%,b=50% until 1h
                2m drain d1 a * until 1h
                end 3m
                """).getLast()).contains("the drain of a has no effect until pin p1 ends");
    }

    @Test
    void after_a_pin_no_reason_names_a_share_that_is_not_published() {
        assertThat(reasons("""
                provider dns1 powerdns
                provider dns2 rfc2136
                edge a weight=100
                edge b
                1m pin p * a=90%,b=10% until 10m
                2m drain d a * until 40m
                8m fail b 100% *
                end 11m
                """).getLast()).contains("b keeps its share");
    }

    @Test
    void an_overload_that_nothing_relieves_is_named() {
        assertThat(reasons("""
                edge a weight=50 capacity=60%
                edge b weight=50 capacity=60%
                1m demand 300%
                end 2m
                """).getLast()).contains("a has more users than it can serve: capacity of a");
    }

    @Test
    void a_new_weight_is_named_while_another_cdn_is_down() {
        assertThat(reasons("""
                edge a weight=40
                edge b weight=30
                edge c weight=30
                1m fail a 100% *
                2m weight b 90
                end 3m
                """))
                .filteredOn(reason -> reason.startsWith("WRITE REBALANCE"))
                .singleElement()
                .asString()
                .contains("b gets more users by its weight");
    }

    @Test
    void the_reason_names_a_degraded_cdn_that_keeps_its_users() {
        assertThat(reasons("""
                edge a weight=100
                origin o
                1m fail a 15% *
                end 10m
                """)).last().asString().contains("a is degraded and keeps 100 %: no other CDN");
    }

    @Test
    void a_return_says_when_its_next_step_is_due() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50
                1m drain d a * until 2m
                end 3m
                """))
                .last()
                .asString()
                .contains("now 1 %, waiting for the next step until 2026-11-24T10:07:00Z");
    }

    @Test
    void a_return_says_that_it_waits_for_another_region() {
        assertThat(reasons("""
                region de 30%
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                2m fail a 0% default
                5m fail a 0% de
                end 24m
                """)).last().asString().contains("waiting for other regions until 2026-11-24T10:25:50Z");
    }

    @Test
    void a_return_beyond_the_configured_share_names_what_holds_it() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50
                origin o
                1m fail a 100% *
                1m fail b 100% *
                5m fail b 0% *
                55m signal b 10%
                end 58m
                """)).last().asString().contains("now 51 %, waiting because 10 % of the requests to b fail");
    }

    @Test
    void a_rebalancing_says_when_its_pause_ends() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50
                0s demand 80%
                1m weight a 100
                2m weight a 10
                end 2m30s
                """)).last().asString().contains("the next rebalancing waits until 2026-11-24T10:03:00Z");
    }

    @Test
    void the_next_part_of_a_failover_has_a_time() {
        assertThat(reasons("""
                edge a weight=100 warm=95% cold=40%
                edge b warm=95% cold=40%
                origin o capacity=30%
                1m fail a 100% *
                end 2m
                """)).last().asString().contains("the next part waits until 2026-11-24T10:03:00Z");
    }

    @Test
    void the_overload_of_an_origin_is_named() {
        String outage = """
                edge a weight=50
                edge b weight=50
                origin o capacity=30%
                static s
                1m fail a 100% *
                1m fail b 100% *
                end 7m
                """;
        String overload = "o has more users than it can serve";

        assertThat(reasons(outage + "6m demand 140%")).last().asString().contains(overload);
        assertThat(reasons(outage + "6m demand 200%"))
                .anyMatch(reason -> reason.startsWith("WRITE") && reason.contains(overload));
    }

    @Test
    void users_who_find_no_room_are_told_when_the_sorry_page_takes_them() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50 capacity=60%
                static s
                1m fail a 100% *
                end 2m
                """))
                .last()
                .asString()
                .contains("the sorry page s waits until 2026-11-24T10:03:00Z (sorryAfter)");
    }

    @Test
    void a_failover_names_the_better_edge_that_has_just_failed_too() {
        assertThat(reasons("""
                edge a weight=40
                edge b weight=30
                edge c weight=30 capacity=60%
                1m fail b 100% *
                2m fail b 0% *
                3m fail a 100% *
                end 3m15s
                """))
                .last()
                .asString()
                .contains("b has just failed, and takes no users until 2026-11-24T10:03:20Z");
    }

    @Test
    void a_new_weight_names_the_return_that_needs_the_same_capacity() {
        assertThat(reasons("""
                region de 30%
                edge a weight=50
                edge b weight=50 capacity=90%
                1m drain d a de until 2m
                3m weight b 150
                end 4m
                """))
                .last()
                .asString()
                .contains("default: b gets no more users because it waits for the next step of a return, until"
                        + " 2026-11-24T10:12:00Z");
    }

    @Test
    void users_of_a_removed_cdn_that_go_with_another_write_have_their_own_reason() {
        assertThat(reasons("""
                region de 30%
                edge a weight=40
                edge b weight=30
                edge c weight=30
                1m freeze f everything until 1h
                2m remove a
                3m drain d c de until 1h
                end 4m
                """))
                .filteredOn(reason -> reason.startsWith("WRITE OPERATOR"))
                .singleElement()
                .asString()
                .contains("b 50 %, c 50 % (a is no longer a target)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failback=auto                               | 3m demand 100%               | b takes users only once it has worked for 5 min, so it waits until 2026-11-24T10:08:50Z
            holdDown=120                                | 3m demand 100%               | b takes no users until 2026-11-24T10:05:50Z (hold-down)
            failback=auto                               | 3m freeze f returns until 1h | b waits for the end of freeze f, until 2026-11-24T11:00:00Z
            failback=window windowFrom=400 windowTo=700 | 3m demand 100%               | b waits for the failback window, which opens at 2026-11-24T16:40:00Z
            """)
    void an_overload_names_the_guard_that_holds_the_recovered_cdn(String settings, String event, String hold) {
        assertThat(reasons("""
                settings default %s
                edge a weight=50
                edge b weight=50
                1m fail b 100%% *
                3m fail b 0%% *
                %s
                4m capacity a 70%%
                end 5m
                """.formatted(settings, event)).getLast()).contains("a keeps 100 %: " + hold);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            edge b weight=50 capacity=60% | 1m demand 100% | b is full, too (capacity of b (60.0 %))
            edge b weight=50              | 1m fail b 15% * | b is not healthy (18 of 93 recent probes failed)
            """)
    void an_overload_says_why_the_other_cdn_in_use_takes_nobody(String other, String event, String hold) {
        assertThat(reasons("""
                edge a weight=50 capacity=50%%
                %s
                %s
                6m demand 140%%
                end 6m5s
                """.formatted(other, event)).getLast()).contains("a keeps 50 %: " + hold);
    }

    @Test
    void an_overload_names_the_limit_that_its_relief_has_reached() {
        assertThat(reasons("""
                edge a weight=100
                edge b capacity=10%
                1m capacity a 60%
                end 5m
                """).getLast())
                .contains("a keeps 90 %: no other target has capacity for it (capacity of b (10.0 %))");
    }

    @Test
    void a_partial_fault_says_at_each_stage_why_users_stay() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50
                1m fail a 12% *
                end 15m
                """).toString())
                .containsPattern(
                        "keeps 50 %: b is not proven to fail half as often and 4 points less \\(outside past outages, 0 of \\d+ newest")
                .containsPattern("keeps 40 %: its last \\d+ probes passed")
                .contains("keeps 25 %: these users leave only if it fails 20 points more");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fail a 15%  | [1-9]\\d of \\d+ recent probes failed;
            slow a 500% | 0 of \\d+ recent probes failed, \\d\\.\\d times its usual latency;
            """)
    void a_partial_move_gives_its_errors_or_latency(String fault, String numbers) {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50
                5m %s *
                end 10m
                """.formatted(fault)).toString()).containsPattern("a gives up 10 %: " + numbers);
    }

    @Test
    void the_end_of_a_contract_does_not_hide_why_users_stay_with_errors() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50
                1m fail b 100% *
                2m ending a
                2m fail a 15% *
                end 10m
                """).toString()).contains("a is degraded and keeps 100 %: no other CDN");
    }

    @Test
    void a_limit_of_no_returns_announces_no_end() {
        assertThat(Judge.run(CaseText.read("""
                settings default changesPerHour=6
                region default 100%
                edge a weight=50
                edge b weight=50
                2m fail a 100% *
                4m fail a 0% *
                end 30m
                """)).alarms().toString())
                .contains("to lift it: a higher `limits.changesPerHour`, or a lower");
    }

    @Test
    void a_standby_with_errors_says_why_it_keeps_its_last_users() {
        assertThat(reasons("""
                edge a weight=100
                edge b weight=0
                origin o gate
                1m fail b 20% *
                10m fail a 100% *
                end 25m
                """).toString()).contains("b is degraded and keeps 1 %: it is the last edge that works");
    }

    @Test
    void a_partial_fault_says_until_when_it_waits_for_a_reduced_cdn() {
        assertThat(reasons("""
                settings default holdDown=7200 holdDownMax=7200 networks=5
                edge a weight=50
                edge b weight=50
                2m fail a 17% *
                15m fail a 4% *
                20m fail b 18% *
                seed 1
                end 30m
                """).toString())
                .contains("a has errors, too, and takes no users until 2026-11-24T12:09:20Z (hold-down)");
    }

    @Test
    void a_partial_fault_says_until_when_it_waits_for_a_recovered_cdn() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50
                1m fail b 100% *
                2m fail a 15% *
                6m fail b 0% *
                end 12m
                """).toString())
                .contains("once it has worked for 5 min, so it waits until 2026-11-24T10:11:50Z")
                .contains("b may return early, because the other targets fail more");
    }

    @Test
    void a_cdn_that_has_worked_long_enough_is_not_said_to_need_more_time() {
        assertThat(reasons("""
                edge a weight=50
                edge b weight=50
                1m fail a 25% *
                30m fail a 5% *
                30m fail b 18% *
                end 42m
                """).getLast())
                .contains("b is degraded and keeps 89 %: a is not proven to fail half as often");
    }

    @Test
    void a_partial_fault_names_the_cdn_that_shares_the_errors_of_the_origin() {
        assertThat(reasons("""
                edge a weight=100
                origin o
                1m fail a 100% *
                10m fail a 5% *
                12m fail o 15% *
                seed 3
                end 20m
                """).getLast())
                .contains("o is degraded and keeps 100 %: a has errors, too, probably from its origin");
    }

    @Test
    void a_dead_cdn_is_not_said_to_share_the_errors_of_the_origin() {
        assertThat(reasons("""
                edge a weight=100
                origin o
                1m fail a 100% *
                10m fail o 35% *
                end 20m
                """).toString())
                .contains("o is degraded and keeps 100 %: no other CDN")
                .doesNotContain("has errors, too");
    }

    @Test
    void a_sorry_page_says_how_many_probes_must_fail() {
        assertThat(reasons("""
                edge a weight=50
                static s
                1m fail a 70% *
                end 3m
                """).toString())
                .containsPattern("waits until 90 % of the probes fail \\(\\d+ of \\d+ at a\\)");
    }

    private static List<String> reasons(String text) {
        return Judge.run(CaseText.read("region default 70%\n" + text)).why().stream()
                .map(why -> why.text())
                .toList();
    }

    @Test
    void an_origin_that_cache_misses_overload_is_named() {
        assertThat(reasons("""
                edge a weight=50 warm=95% cold=50%
                edge b weight=50 warm=70% cold=50%
                origin o capacity=20%
                1m demand 150%
                end 2m
                """)).last().asString().contains("o carries 26.25 % with cache misses");
    }

    @Test
    void an_edge_that_still_has_users_is_not_said_to_have_none() {
        assertThat(reasons("""
                edge a weight=100
                origin o
                static s
                1m fail o 100% *
                1m fail a 100% *
                end 5m
                """))
                .filteredOn(reason -> reason.startsWith("WRITE ESCAPE"))
                .singleElement()
                .asString()
                .contains("a loses its users");
    }

    @Test
    void a_move_beyond_the_weights_names_the_capacities() {
        assertThat(reasons("""
                region de 30%
                edge a weight=50
                edge b weight=50 capacity=60%
                origin o capacity=20%
                2m fail a 100% *
                8m fail a 0% de
                end 40m
                """))
                .filteredOn(reason -> reason.startsWith("WRITE REBALANCE"))
                .last()
                .asString()
                .contains("(configured weights, as far as capacities allow; users leave o, which has no weight)");
    }

    @Test
    void a_move_that_goes_with_the_return_in_another_region_says_so() {
        assertThat(reasons("""
                region de 30%
                edge a weight=50 capacity=60%
                edge b weight=30 capacity=50%
                edge c weight=20 capacity=40%
                2m fail a 100% *
                6m fail a 0% de
                end 30m
                """))
                .filteredOn(reason -> reason.startsWith("WRITE RETURN"))
                .first()
                .asString()
                .contains("default: ", "adjusted to a return in another region");
    }
}
