package dev.trimtab.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.decisions.cases.CaseText;
import dev.trimtab.decisions.cases.Configuration;
import dev.trimtab.decisions.rules.Judge;
import dev.trimtab.decisions.run.Trace;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Agents probe one after another, and CDNs answer at different speeds. That must not decide where users go. */
class OrderOfReportsTest {
    private static final String MANY_NAMES = IntStream.range(0, 25)
            .mapToObj(number -> " " + Configuration.CHECKED + number)
            .collect(Collectors.joining("", "names " + Configuration.CHECKED, "\n"));

    @Test
    void a_standby_that_answers_faster_gets_no_users() {
        assertThat(writes("""
                region default 100%
                edge a weight=50
                edge b weight=50
                edge c
                1m fail a 100% *
                end 2m
                """)).containsExactly("1m3s default {b=10000}");
    }

    @Test
    void the_fallback_order_chooses_the_standby() {
        assertThat(writes("""
                region default 100%
                edge a weight=100
                edge b
                edge c
                1m fail a 100% *
                end 2m
                """)).containsExactly("1m3s default {b=10000}");
    }

    @Test
    void users_are_divided_by_weight_in_one_write() {
        assertThat(writes("""
                region default 100%
                edge a weight=50
                edge b weight=50
                edge c weight=50
                1m fail a 100% *
                end 2m
                """)).containsExactly("1m3s default {b=5000, c=5000}");
    }

    @Test
    void an_edge_that_cannot_be_proven_delays_a_failover_by_seconds() {
        assertThat(writes("""
                region default 100%
                edge a weight=50
                edge b weight=50
                edge c weight=50
                0s blind c
                0s silent default-1
                20s fail a 100% *
                end 1m
                """)).containsExactly("30s default {b=6667, c=3333}");
    }

    @Test
    void all_regions_get_the_same_part_of_scarce_room() {
        assertThat(writes("""
                region default 50%
                region de 20%
                region fr 30%
                edge a weight=50
                edge b weight=50 capacity=70%
                1m fail a 100% *
                end 2m
                """)).hasSize(3).allMatch(write -> write.endsWith("{a=3000, b=7000}"));
    }

    @Test
    void other_regions_make_room_in_the_same_write() {
        assertThat(writes("""
                region default 50%
                region de 20%
                region fr 30%
                edge a weight=50
                edge b weight=50 capacity=55%
                1m fail a 100% fr
                end 2m
                """))
                .hasSize(3)
                .allMatch(write -> write.startsWith("1m10s"))
                .contains("1m10s fr {b=10000}");
    }

    @Test
    @Tag("slow")
    void with_many_names_no_region_makes_room_before_its_next_probes() {
        assertThat(writes(MANY_NAMES + """
                region default 50%
                region de 20%
                region fr 30%
                edge a weight=50
                edge b weight=50 capacity=55%
                1m fail a 100% fr
                1m12s fail a 100% *
                end 1m40s
                """)).singleElement().asString().endsWith("fr {a=3334, b=6666}");
    }

    @Test
    @Tag("slow")
    void with_many_names_a_spared_region_makes_room_after_them() {
        assertThat(writes(MANY_NAMES + """
                region default 50%
                region de 20%
                region fr 30%
                edge a weight=50
                edge b weight=50 capacity=55%
                1m fail a 100% fr
                end 1m40s
                """)).last().asString().endsWith("fr {b=10000}");
    }

    @Test
    void users_of_a_standby_do_not_move_on_to_an_edge_that_hangs() {
        assertThat(writes("""
                settings default scheduled=true timeouts=true
                region default 100%
                edge a weight=50
                edge b weight=50
                edge c
                1m fail a 100% *
                1m3s fail b 100% *
                end 2m
                """))
                .noneMatch(write -> write.endsWith("{b=10000}"))
                .last()
                .asString()
                .endsWith("{c=10000}");
    }

    @Test
    void a_region_with_enough_room_waits_for_no_other() {
        assertThat(writes("""
                region default 50%
                region de 20%
                region fr 30%
                edge a weight=50
                edge b weight=50
                1m fail a 100% fr
                end 2m
                """)).containsExactly("1m7s fr {b=10000}");
    }

    @Test
    void a_gate_stays_open_between_runs_of_errors() {
        assertThat(run("""
                region default 100%
                edge a weight=100
                origin o gate
                1m fail a 40% *
                end 4m
                """).gates()).extracting(Trace.Gate::open).containsExactly(true);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void a_failover_can_be_approved_between_runs_of_errors(int seed) {
        assertThat(writes("seed " + seed + "\n" + """
                region default 100%
                edge a weight=50
                edge b weight=50
                0s automation recommend
                1m fail a 60% *
                3m approve
                end 4m
                """)).containsExactly("3m default {b=10000}");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @Tag("slow")
    void an_approval_outlasts_a_failure_of_the_provider(int seed) {
        assertThat(writes("seed " + seed + "\n" + """
                region default 100%
                edge a weight=50
                edge b weight=50
                0s automation recommend
                1m fail a 60% *
                2m58s api dns1 fails
                3m approve
                3m10s api dns1 works
                end 6m
                """))
                .singleElement()
                .asString()
                .endsWith("{b=10000}");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void an_offer_ends_with_the_errors(int seed) {
        assertThat(writes("seed " + seed + "\n" + """
                region default 100%
                edge a weight=50
                edge b weight=50
                0s automation recommend
                1m fail a 60% *
                3m fail a 0% *
                3m40s approve
                end 4m
                """)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @Tag("slow")
    void an_offer_ends_when_the_destination_fails(int seed) {
        assertThat(writes("seed " + seed + "\n" + """
                region default 100%
                edge a weight=50
                edge b weight=50
                0s automation recommend
                1m fail a 60% *
                2m50s fail b 100% *
                3m approve
                end 4m
                """)).isEmpty();
    }

    @Test
    void one_network_does_not_uphold_an_offer() {
        assertThat(writes("""
                region default 100%
                edge a weight=50
                edge b weight=50
                0s automation recommend
                1m fail a 100% *
                2m fail a 0% *
                2m fail a 100% * only=network
                4m approve
                end 5m
                """)).isEmpty();
    }

    @Test
    void no_users_go_to_a_cdn_that_begins_to_hang_during_the_timeout() {
        assertThat(writes("""
                settings default scheduled=true timeouts=true
                region default 100%
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                1m5s fail b 100% *
                end 2m
                """)).isEmpty();
    }

    @Test
    @Tag("slow")
    void no_region_makes_room_on_a_cdn_that_has_the_same_errors_there() {
        assertThat(writes("""
                region default 50%
                region de 50%
                edge a weight=50
                edge b weight=50 capacity=70%
                1m fail a 40% *
                seed 2
                end 4m
                """)).isNotEmpty().noneMatch(write -> write.contains("a=6"));
    }

    @Test
    void one_network_without_a_path_to_the_other_cdn_delays_no_failover() {
        assertThat(writes("""
                region default 100%
                edge a weight=50
                edge b weight=50
                1m fail b 100% * only=network
                5m fail a 100% *
                end 6m
                """)).containsExactly("5m3s default {b=10000}");
    }

    @Test
    void a_hang_costs_one_timeout_although_the_other_cdn_gets_slower() {
        assertThat(writes("""
                settings default scheduled=true timeouts=true
                region default 100%
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                1m slow b 200% *
                end 2m
                """)).containsExactly("1m5s default {b=10000}");
    }

    @ParameterizedTest
    @ValueSource(ints = {63, 69})
    void a_similar_slowdown_of_both_cdns_moves_no_users(int second) {
        assertThat(writes("""
                region default 100%%
                edge a weight=50
                edge b weight=50
                %1$ds slow a 700%% *
                %1$ds slow b 350%% *
                end 3m
                """.formatted(second))).isEmpty();
    }

    private static List<String> writes(String text) {
        return run(text).shares().stream()
                .filter(answer -> answer.t() >= 0)
                .map(answer -> CaseText.time(answer.t()) + " " + answer.region() + " " + answer.bp())
                .toList();
    }

    private static Trace run(String text) {
        return Judge.run(CaseText.read("settings default scheduled=true\n" + text));
    }
}
