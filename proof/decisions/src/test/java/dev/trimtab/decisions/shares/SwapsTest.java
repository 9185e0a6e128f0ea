package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.lastSharesIn;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** If all CDNs are full and one fails in a region, regions swap users. No CDN gets more load from that. */
@Tag("slow")
class SwapsTest {
    private static final String TWO_EDGES = """
            region de 50%
            edge a weight=50 capacity=60%
            edge b weight=50 capacity=60%
            """;

    @Test
    void a_few_users_who_wait_in_another_region_stop_no_swap() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=50
                edge b weight=50 capacity=50%
                edge c capacity=48%
                1m fail a 100% *
                10m fail b 100% de
                end 10m10s
                """)).isEqualTo(Map.of("a", 200, "b", 200, "c", 9_600));
    }

    @ParameterizedTest
    @ValueSource(ints = {120, 122, 150})
    void cdns_that_are_above_their_capacity_swap_users_too(int demand) {
        assertThat(lastSharesIn("de", TWO_EDGES + "30s demand " + demand + "%\n2m fail a 100% de\nend 2m10s"))
                .containsOnlyKeys("b");
    }

    @Test
    void regions_in_which_different_cdns_fail_swap_their_users() {
        assertThat(lastSharesIn("de", """
                region de 30%
                region us 20%
                edge a weight=50 capacity=60%
                edge b weight=50 capacity=60%
                30s demand 120%
                30s pin p us a=50%,b=50% until 1h
                2m fail a 100% de
                2m fail b 100% default
                end 2m10s
                """)).containsOnlyKeys("b");
    }

    /** The swap could not be undone while the overload lasts. */
    @Test
    void a_drain_makes_no_swap_between_overloaded_cdns() {
        assertThat(lastSharesIn("de", TWO_EDGES + "30s demand 130%\n2m drain d a de until 10m\nend 3m"))
                .containsEntry("a", 5_000);
    }

    @Test
    void a_region_makes_no_room_on_a_cdn_whose_new_errors_have_reached_it() {
        assertThat(Runs.allShares("""
                region de 40%
                region default 60%
                edge a weight=50 capacity=70%
                edge b weight=50 capacity=70%
                origin o capacity=50%
                7m fail a 50% *
                seed 1
                end 8m
                """)).hasSizeGreaterThan(2).allMatch(shares -> shares.getOrDefault("a", 0) <= 5_000);
    }

    @Test
    void a_region_in_a_hold_down_makes_no_room_if_another_one_can() {
        String events = """
                region de 30%
                region jp 20%
                edge a weight=50
                edge b weight=50 capacity=70%
                2m fail a 100% de
                4m fail a 0% de
                6m fail a 100% jp
                end 10m
                """;

        assertThat(lastSharesIn("jp", events)).containsOnlyKeys("b");
        assertThat(lastSharesIn("de", events)).containsOnlyKeys("b");
    }
}
