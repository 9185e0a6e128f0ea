package dev.trimtab.decisions.shares;

import static dev.trimtab.decisions.shares.Runs.lastShares;
import static dev.trimtab.decisions.shares.Runs.lastSharesIn;
import static dev.trimtab.decisions.shares.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.decisions.run.Trace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The room of an origin goes to the users who need the least of it, and its overload ends where a CDN can help. */
@Tag("slow")
class FullOriginTest {
    private static final String DOWN_IN_DE = """
            region de 50%
            edge a weight=100 warm=95% cold=20%
            origin o capacity=20%
            static s
            1m fail a 100% de
            """;

    private static final String SHORT_OUTAGE = DOWN_IN_DE + "10m fail a 100% default\n14m fail a 0% default\nend 20m\n";
    private static final String LONG_OUTAGE = DOWN_IN_DE + "1m fail a 100% default\n20m fail a 0% default\n";

    @Test
    void direct_users_make_room_for_many_more_behind_a_cache_and_get_the_rest() {
        assertThat(lastSharesIn("default", SHORT_OUTAGE)).containsOnlyKeys("a");
        assertThat(lastSharesIn("de", SHORT_OUTAGE).get("o")).isBetween(3_000, 3_100);
    }

    @Test
    void direct_users_make_room_for_those_who_warm_a_cache() {
        assertThat(lastSharesIn("default", DOWN_IN_DE + "5m fail a 100% default\n20m fail a 0% default\nend 30m"))
                .containsOnlyKeys("a");
    }

    @Test
    void direct_users_stay_while_the_cold_cdn_has_only_just_recovered() {
        assertThat(lastSharesIn("de", LONG_OUTAGE + "end 24m")).containsEntry("o", 1_800);
    }

    @Test
    void direct_users_stay_if_even_the_warm_cache_would_not_serve_twice_as_many() {
        String poorCache = LONG_OUTAGE.replace("warm=95%", "warm=40%") + "end 40m";

        assertThat(lastSharesIn("de", poorCache).get("o")).isPositive();
    }

    @Test
    void the_reason_names_only_published_shares_while_a_part_waits() {
        Trace trace = run("""
                region default 60%
                region de 40%
                edge a weight=100 warm=90% cold=10%
                origin o capacity=20%
                static s
                1m fail a 100% *
                9m fail a 0% default
                end 25m
                """);

        assertThat(trace.why())
                .filteredOn(why -> why.text().startsWith("KEEP"))
                .isNotEmpty()
                .allSatisfy(why -> assertThat(why.text())
                        .doesNotContain("get the sorry page")
                        .doesNotContainPattern("default: .*s keeps .*s keeps "));
    }

    @ParameterizedTest
    @CsvSource({"5m demand 200%, 1500", "5m capacity o 10%, 1300", "5m demand 130%, 3100"})
    void an_origin_far_above_its_limit_sends_its_excess_to_the_sorry_page(String event, int atMostBp) {
        assertThat(lastSharesIn("de", DOWN_IN_DE + event + "\nend 10m").get("o"))
                .isBetween(atMostBp - 300, atMostBp);
    }

    @Test
    void an_origin_sends_nobody_to_the_sorry_page_before_that_is_due() {
        assertThat(lastShares("""
                edge a weight=100
                origin o capacity=40%
                static s
                0m demand 30%
                1m fail a 100% *
                3m fail a 60% *
                10m demand 100%
                end 15m
                """)).doesNotContainKey("s");
    }

    @Test
    void pinned_users_make_no_room() {
        assertThat(lastSharesIn("de", SHORT_OUTAGE + "13m pin p de o=36%,s=64% until 1h"))
                .containsEntry("o", 3_600);
    }

    @Test
    void a_standby_in_one_region_gets_the_room_before_direct_users_of_another() {
        String outage = DOWN_IN_DE + "edge b warm=95% cold=20%\n0m fail b 100% de\n1m fail a 100% default\nend 1m30s";

        assertThat(lastSharesIn("de", outage)).containsOnlyKeys("a");
        assertThat(lastSharesIn("default", outage).get("b")).isGreaterThan(3_000);
    }

    @Test
    void regions_share_the_room_that_a_small_standby_leaves() {
        assertThat(lastSharesIn("de", """
                region de 50%
                edge a weight=100
                edge b capacity=5%
                origin o capacity=40%
                0m fail b 100% de
                1m fail a 100% *
                end 2m
                """).get("o")).isBetween(3_600, 3_900);
    }

    @Test
    void an_offer_stays_valid_while_a_cache_cools() {
        assertThat(lastSharesIn("default", SHORT_OUTAGE + "13m automation recommend\n15m30s approve"))
                .containsKey("a");
    }

    @ParameterizedTest
    @CsvSource({
        "settings default failback=window windowFrom=200 windowTo=260, 0, 100, 3600",
        "settings default failback=window windowFrom=200 windowTo=260, 0, 45, 10000",
        "settings default, 15, 100, 3600"
    })
    void a_large_overload_of_an_origin_waits_neither_for_the_window_nor_for_the_end_of_some_errors(
            String settings, int errors, int demand, int stayBp) {
        assertThat(lastShares(settings + """

                edge a weight=100
                origin o capacity=40%%
                0m demand 30%%
                1m fail a 100%% *
                3m fail a %d%% *
                40m demand %d%%
                end 45m
                """.formatted(errors, demand))).containsEntry("o", stayBp);
    }
}
