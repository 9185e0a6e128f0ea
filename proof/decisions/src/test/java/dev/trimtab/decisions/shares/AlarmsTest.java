package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.alarms;
import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.decisions.run.Trace;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which cause an alarm names when users cannot move. */
@Tag("slow")
class AlarmsTest {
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
    void an_alarm_announces_no_growth_to_the_share_that_it_reports() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                1m fail b 100% *
                5m pin p1 * a=70%,b=30% until 20m
                end 6m
                """)).contains("30 % of the users of www.steer.example.com get errors: b has failed");
    }

    @Test
    void an_alarm_announces_no_growth_for_users_who_move_between_dead_edges() {
        assertThat(alarms("""
                edge a weight=40
                edge b weight=40
                edge c weight=20
                1m pin p1 * a=70%,b=10%,c=20% until 20m
                1m fail a 100% *
                1m fail b 100% *
                end 2m
                """)).contains("80 % of the users of www.steer.example.com get errors: a, b have failed");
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
    void a_held_move_is_reported_once_although_its_size_changes() {
        assertThat(alarms("""
                edge a weight=50 atMost=50%
                edge b weight=50 capacity=55%
                1m demand 130%
                2m demand 140%
                3m demand 150%
                end 5m
                """)).containsOnlyOnce("held by limit-a");
    }

    @Test
    void an_alarm_advises_no_pin_for_a_region_in_which_that_cdn_fails() {
        assertThat(alarms("""
                region default 40%
                region de 30%
                region us 30%
                edge a weight=50 capacity=55%
                edge b weight=50 capacity=55%
                1m fail a 100% de,us
                1m fail b 100% default
                end 2m
                """)).contains("b=100 --region de").doesNotContain("b=100 --ttl");
    }

    @Test
    void an_alarm_advises_a_pin_back_only_for_regions_whose_users_have_left() {
        assertThat(alarms("""
                region default 40%
                region de 30%
                region us 30%
                edge a weight=50
                edge b weight=50
                1m fail a 100% de,us
                3m fail b 100% de,us
                end 4m
                """))
                .contains("b failed after taking the users of a", "a=100 --region de")
                .doesNotContain("a=100 --ttl");
    }

    @Test
    void a_restart_is_no_loss_of_the_quorum() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                5m restart
                end 7m
                """)).doesNotContain("quorum.lost");
    }

    @Test
    void a_quorum_that_stays_missing_after_a_restart_raises_an_alarm() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                5m silent default-0,default-1
                5m restart
                end 8m
                """)).containsOnlyOnce("quorum.lost");
    }

    @Test
    void alarms_about_intermittent_errors_of_all_cdns_last_until_the_errors_end() {
        String errors = """
                edge a weight=50
                edge b weight=50
                1m fail a 40% *
                1m fail b 40% *
                40m fail a 0% *
                40m fail b 0% *
                """;

        assertThat(alarms(errors + "end 40m"))
                .containsOnlyOnce("all_targets_red_is_us")
                .doesNotContain("failover.unblocked");
        assertThat(alarms(errors + "end 46m")).contains("no longer blocked");
    }

    @Test
    void a_second_outage_of_all_cdns_raises_a_new_alarm() {
        assertThat(run("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                1m fail b 100% *
                8m fail a 0% *
                8m fail b 0% *
                11m fail a 100% *
                11m fail b 100% *
                end 12m
                """).alarms())
                .filteredOn(alarm -> alarm.type().equals("all_targets_red_is_us"))
                .hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''            | 0s freeze f everything until 1h
            ''            | 0s pin p * a=50%,b=50% until 1h
            ''            | 0s automation recommend
            capacity=50%  | ''
            atMost=50%    | ''
            """)
    void intermittent_errors_end_no_alarm_while_its_cause_keeps_the_users(String limit, String event) {
        String errors = """
                edge a weight=50
                edge b weight=50 %s
                %s
                1m fail a 40%% *
                40m fail a 0%% *
                """.formatted(limit, event);

        assertThat(alarms(errors + "end 40m")).contains("failover.blocked").doesNotContain("failover.unblocked");
        assertThat(alarms(errors + "end 46m")).contains("no longer blocked");
    }

    @Test
    void a_few_lucky_probes_do_not_hide_the_freeze() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                0s freeze f everything until 1h
                1m fail a 40% *
                end 10m
                """)).contains("unfreeze f").doesNotContain("no-proven-destination");
    }

    @Test
    void an_alarm_counts_more_than_the_last_run_of_intermittent_errors() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50 capacity=50%
                1m fail a 40% *
                15m freeze f everything until 1h
                16m capacity b 100%
                end 17m
                """)).containsPattern("a fails about [45]0 %[^\\[]*unfreeze f");
    }

    @Test
    void an_outage_of_a_second_cdn_raises_its_own_alarm() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                origin o
                10s automation recommend
                1m fail a 100% *
                2m approve
                5m fail b 100% *
                end 6m
                """)).contains("a has failed", "b has failed");
    }

    @Test
    void an_alarm_names_the_gate_that_does_not_open() {
        assertThat(alarms("""
                edge a weight=100
                origin o gate
                1m gates refuse
                2m fail a 100% *
                end 3m
                """)).contains("o's gate may block its probes: the gate did not open");
    }

    @Test
    void errors_in_one_network_keep_no_alarm_open() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                0s freeze f everything until 1h
                1m fail a 100% *
                3m fail a 0% *
                3m fail a 100% * only=network
                end 15m
                """)).contains("failover.unblocked");
    }

    @Test
    void the_first_minutes_of_intermittent_errors_raise_one_alarm() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                edge c weight=50
                edge d weight=50
                1m fail a 40% *
                1m fail b 40% *
                1m fail c 40% *
                1m fail d 40% *
                seed 2
                end 5m
                """)).containsOnlyOnce("failover.blocked");
    }

    @Test
    void each_run_of_intermittent_errors_is_the_same_outage() {
        assertThat(alarms("""
                edge a weight=100
                origin o gate
                0s freeze f everything until 2h
                1m fail a 60% *
                seed 2
                end 30m
                """)).containsOnlyOnce("failover.blocked");
    }

    @Test
    void an_open_alarm_does_not_hide_the_outage_of_another_cdn() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                edge c weight=50
                0s freeze f everything until 2h
                1m fail a 100% *
                3m fail a 25% *
                20m fail b 100% *
                end 21m
                """)).contains("b has failed");
    }

    @Test
    void an_alarm_does_not_blame_a_freeze_if_no_cdn_has_room() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50 capacity=50%
                0s freeze f everything until 2h
                1m fail a 40% *
                end 25m
                """)).contains("failover.blocked").doesNotContain("unfreeze");
    }

    @Test
    void errors_that_begin_at_all_targets_raise_one_alarm_about_them() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                1m fail a 60% *
                3m fail b 45% *
                end 6m
                """)).containsOnlyOnce("type=all_targets_red_is_us");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "edge a weight=100;origin o gate;0s freeze f everything until 2h",
                "edge a weight=100 warm=95% cold=20%;edge b warm=50% cold=20%;origin o capacity=20%",
                "edge a weight=50;edge b weight=50;30s api dns1 fails"
            })
    void intermittent_errors_raise_one_alarm_whatever_keeps_the_users(String setup) {
        String errors = setup.replace(';', '\n') + "\n1m fail a 40% *\n40m fail a 0% *\n";

        assertThat(alarms(errors + "end 40m"))
                .containsOnlyOnce("failover.blocked")
                .doesNotContain("failover.unblocked");
        assertThat(alarms(errors + "end 46m")).contains("no longer blocked");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0s freeze f everything until 10m;9m capacity b 50%",
                "0s automation recommend;9m capacity b 50%;10m automation auto",
                "0s capacity b 50%;5m fail b 25% *;10m capacity b 100%",
                "0s api dns1 fails;5m fail b 25% *;10m api dns1 works",
                "1m fail b 100% *;10m fail b 0% *;9m capacity b 50%"
            })
    void an_alarm_ends_with_its_cause_although_users_stay_with_some_errors(String events) {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                %s
                1m fail a 100%% *
                3m fail a 25%% *
                end 20m
                """.formatted(events.replace(';', '\n')))).contains("failover.unblocked");
    }

    @Test
    void an_open_alarm_is_sent_again_when_some_errors_become_an_outage() {
        assertThat(run("""
                edge a weight=50
                edge b weight=50
                0s freeze f everything until 2h
                1m fail a 100% *
                3m fail a 25% *
                20m fail a 100% *
                end 25m
                """).alarms())
                .filteredOn(alarm -> alarm.type().startsWith("failover."))
                .extracting(alarm -> alarm.type() + " in minute " + alarm.t() / 60)
                .containsExactly("failover.blocked in minute 1", "failover.blocked in minute 20");
    }

    @Test
    void an_older_fault_is_not_blamed_on_the_users_who_came_back() {
        assertThat(alarms("""
                settings default probes=3
                edge a weight=50
                edge b weight=50
                1m fail a 100% * only=page2
                10m fail b 100% *
                end 12m
                """)).contains("no other CDN works").doesNotContain("after taking the users");
    }

    @Test
    void missing_reports_do_not_end_the_alarm_about_a_blocked_failover() {
        String blind = """
                edge a weight=50
                edge b weight=50
                0s freeze f everything until 1h
                1m fail a 100% *
                5m silent default-0,default-1
                end 30m
                """;

        assertThat(alarms(blind)).contains("failover.blocked").doesNotContain("failover.unblocked");
        assertThat(alarms(blind + "10m fail a 0% *\n15m heard default-0,default-1"))
                .contains("failover.unblocked");
    }

    @Test
    void an_alarm_after_a_restart_says_when_the_fault_began() {
        assertThat(run("""
                edge a weight=50
                edge b weight=50
                0s freeze f everything until 1h
                1m fail a 100% *
                10m restart
                end 11m
                """).alarms())
                .filteredOn(alarm -> alarm.type().equals("failover.blocked"))
                .hasSize(2)
                .allMatch(alarm -> alarm.sentence().contains("since 10:01:00"));
    }

    @Test
    void a_reason_names_the_earlier_errors_of_a_cdn_whose_latest_probes_pass() {
        assertThat(run("""
                edge a weight=50
                edge b weight=50
                1m fail a 45% *
                1m fail b 45% *
                end 1h
                """).why())
                .filteredOn(
                        reason -> reason.text().contains("is not clearly better (0 of 6 latest probes failed there"))
                .isNotEmpty()
                .allSatisfy(reason -> assertThat(reason.text()).contains("recent ones there"));
    }

    @Test
    void a_restart_does_not_hide_that_a_provider_keeps_users_on_a_dead_cdn() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                2m api dns1 fails
                3m restart
                10m fail a 100% *
                end 11m
                """)).contains("the DNS provider still answers the old records");
    }

    @Test
    void an_unread_provider_is_not_blamed_for_a_failover_before_the_restart() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                provider dns1 powerdns
                provider dns2 powerdns
                2m api dns2 fails
                10m fail a 100% *
                12m api dns1 fails
                13m restart
                14m api dns2 works
                end 16m
                """))
                .contains("Provider dns2 has not confirmed", "may have held different plans")
                .doesNotContain("Provider dns1 has not confirmed", "the old answer (dns1");
    }

    @ParameterizedTest
    @CsvSource({"drain d1 a de, undrain d1", "drain d1 a *, undrain d1", "pin p1 de b=100, unpin p1"})
    void an_alarm_names_the_command_that_takes_the_room_in_another_region(String command, String remedy) {
        assertThat(alarms("""
                region default 50%%
                region de 50%%
                edge a weight=50
                edge b weight=50 capacity=60%%
                2m %s until 60m
                10m fail a 100%% default
                end 11m
                """.formatted(command))).contains("What helps: trimtab " + remedy);
    }

    @Test
    void an_alarm_does_not_name_a_command_whose_end_would_leave_users_on_the_dead_cdn() {
        assertThat(alarms("""
                region default 80%
                region de 20%
                edge a weight=50
                edge b weight=50 capacity=60%
                2m drain d1 a de until 60m
                10m fail a 100% default
                end 11m
                """)).contains("the CDNs that work are full").doesNotContain("undrain");
    }

    @ParameterizedTest
    @CsvSource({"drain d a * until 1h, Provider dns2 has not confirmed", "fail a 100% *, trimtab unfreeze f"})
    void a_freeze_is_blamed_for_an_unwritten_plan_unless_that_follows_a_command(String change, String cause) {
        String events = """
                edge a weight=50
                edge b weight=50
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns2 fails
                2m %s
                3m freeze f everything until 1h
                4m fail a 100%% *
                end 5m
                """.formatted(change);

        assertThat(alarms(events)).contains(cause);
    }

    @ParameterizedTest
    @CsvSource({"pin c1 default b=100, unpin c1", "drain c1 a default, undrain c1"})
    void an_alarm_names_the_command_for_which_a_working_provider_gets_no_failover(String command, String remedy) {
        String events = """
                region default 60%%
                region de 40%%
                edge a weight=50
                edge b weight=50
                provider dns1 powerdns
                provider dns2 powerdns
                1m api dns2 fails
                2m %s until 2h
                3m fail b 100%% default
                4m api dns2 works
                6m fail a 100%% de
                end 8m
                """.formatted(command);

        assertThat(alarms(events))
                .containsPattern("to a failing target or a sorry page\\. [^.]+\\. What helps: trimtab " + remedy)
                .doesNotContain("provider check");
        assertThat(run(events + "7m end c1").shares())
                .filteredOn(answer ->
                        answer.provider().equals("dns2") && answer.region().equals("de"))
                .last()
                .satisfies(answer -> assertThat(answer.bp()).containsOnlyKeys("b"));
    }

    @Test
    void a_second_approval_for_the_same_outage_raises_an_alarm_of_its_own() {
        assertThat(blocked("""
                edge a weight=100 warm=95% cold=0%
                edge b warm=95% cold=0%
                origin o capacity=20%
                0s automation recommend
                1m fail a 100% *
                2m approve
                end 10m
                """))
                .filteredOn(sentence -> sentence.contains("trimtab approve"))
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"10, 2", "80, 1"})
    void an_alarm_is_repeated_when_its_cause_holds_twice_as_many_users(int usersInDe, int alarms) {
        assertThat(blocked("""
                region de %d%%
                region default %d%%
                edge a weight=50
                edge b weight=50
                0s freeze f everything until 1h
                1m fail a 100%% de
                4m fail a 100%% *
                end 10m
                """.formatted(usersInDe, 100 - usersInDe))).hasSize(alarms);
    }

    @Test
    void the_alarm_that_no_cdn_works_counts_the_users_of_the_last_one() {
        assertThat(blocked("""
                edge a weight=90 capacity=95%
                edge b weight=10
                2m fail b 100% *
                15m fail a 100% *
                end 17m
                """))
                .filteredOn(sentence -> sentence.contains("no other CDN works"))
                .singleElement()
                .asString()
                .startsWith("All users");
    }

    @Test
    void a_failover_that_mode_observe_still_holds_is_not_called_unblocked() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50
                0s automation observe
                1m pin p * a=100 until 10m
                3m fail a 100% *
                end 16m
                """)).contains("another cause now blocks").doesNotContain("no longer blocked");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "100, true"})
    void without_a_quorum_the_advised_drain_has_the_override_that_it_needs(int failsAtA, boolean override) {
        assertThat(blocked("""
                edge a weight=100
                static s
                1m fail a 100%% *
                4m fail a %d%% *
                4m pin p * s=100 until 10m
                6m silent default-0,default-1
                end 12m
                """.formatted(failsAtA)))
                .filteredOn(sentence -> sentence.contains("trimtab drain s"))
                .singleElement()
                .matches(sentence -> sentence.contains("--override-rule live-edge") == override);
    }

    @Test
    void no_override_is_advised_for_a_cdn_that_is_down_wherever_it_has_a_verdict() {
        assertThat(alarms("""
                region de 40%
                region default 60%
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                2m blind a
                2m silent de-1
                4m fail b 100% de
                end 5m
                """)).contains("too few networks agree").doesNotContain("--override-rule");
    }

    @Test
    void the_parts_of_a_drain_do_not_repeat_the_alarm_for_an_approval() {
        assertThat(blocked("""
                region de 40%
                region default 60%
                edge a weight=100 warm=95% cold=0%
                edge b warm=95% cold=0%
                origin o capacity=20%
                0s automation recommend
                1m fail a 100% de
                2m drain d a default until 1h
                end 11m
                """)).hasSize(1);
    }

    private static List<String> blocked(String text) {
        return run(text).alarms().stream()
                .filter(alarm -> alarm.type().equals("failover.blocked"))
                .map(Trace.Alarm::sentence)
                .toList();
    }

    @Test
    void the_drain_of_a_full_cdn_is_not_blamed() {
        assertThat(alarms("""
                edge a weight=50
                edge b weight=50 capacity=60%
                edge c capacity=20%
                1m fail a 100% *
                5m drain d c * until 10m
                end 8m
                """)).contains("the CDNs that work are full").doesNotContain("undrain");
    }

    @Test
    void a_refused_pin_does_not_hide_the_drain_that_keeps_users() {
        assertThat(alarms("""
                edge a weight=30
                edge b weight=30
                edge c weight=50 capacity=60%
                0s pin p * b=70%,c=30% until 30m
                1m remove b
                2m drain d a * until 30m
                3m fail c 100% *
                end 5m
                """)).contains("trimtab undrain d").doesNotContain("Would move");
    }

    @Test
    void no_alarm_blames_capacity_for_users_whom_a_custom_rule_keeps() {
        assertThat(Runs.alarms("""
                edge a weight=70
                edge b weight=30 atMost=80%
                static s
                1m fail a 100% *
                end 4m
                """)).contains("blocker=own-rule").doesNotContain("blocker=capacity");
    }

    @Test
    void short_recoveries_of_a_provider_do_not_repeat_its_alarm() {
        assertThat(alarms("""
                edge a weight=100
                1m api dns1 fails
                10m api dns1 works
                10m45s api dns1 fails
                end 20m
                """)).containsOnlyOnce("type=lever_lost");
    }

    @Test
    void an_alarm_says_how_many_users_will_get_the_sorry_page() {
        assertThat(alarms("""
                edge a weight=100
                static s
                1m pin p * a=1,s=99 until 30m
                end 2m
                """)).contains("and 99 % from 10:01:30 UTC on");
    }
}
