package dev.trimtab.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.decisions.cases.CaseText;
import dev.trimtab.decisions.rules.Judge;
import dev.trimtab.decisions.run.Trace;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A drain or pin is refused if a rule holds its own users in any region, and only then. */
class ExpectedRefusalsTest {
    @Test
    void a_drain_that_a_rule_holds_in_one_region_is_refused() {
        assertThat(refusals("""
                edge a weight=50
                edge b weight=default:25,de:50 atMost=80%
                edge c weight=default:25,de:0
                1m fail c 100% de
                3m drain d a * until 20m
                """)).singleElement().asString().contains("limit-b");
    }

    @Test
    void a_drain_that_finds_a_detour_in_only_one_region_is_refused() {
        assertThat(refusals("""
                edge a weight=70
                edge b weight=30 atMost=80%
                edge c
                1m fail c 100% de
                3m drain d a * until 20m
                """)).singleElement().asString().contains("limit-b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0s freeze f everything until 30m",
                "0s automation recommend",
                "0s capacity b 50%",
                "50s api dns1 fails"
            })
    void a_restart_does_not_forget_the_outage_of_a_cdn_that_users_could_not_leave(String blocker) {
        assertThat(refusals("""
                edge a weight=50
                edge b weight=50
                1m fail a 100% *
                2m silent default-0,default-1,de-0,de-1
                3m restart
                4m30s drain d b * until 20m
                """ + blocker + "\n"))
                .singleElement()
                .asString()
                .contains("a has not been seen to work since it failed");
    }

    @Test
    void a_drain_that_finds_a_detour_everywhere_is_accepted() {
        assertThat(refusals("""
                edge a weight=70
                edge b weight=30 atMost=80%
                edge c
                3m drain d a * until 20m
                """)).isEmpty();
    }

    @Test
    void a_pin_is_refused_if_the_origin_can_carry_only_one_of_its_regions() {
        assertThat(refusals("""
                edge a weight=100
                origin o capacity=40%
                1m pin p * a=50%,o=50% until 10m
                """)).singleElement().asString().contains("origin-load");
    }

    @Test
    void a_held_drain_of_another_region_refuses_no_drain_that_only_lacks_room() {
        assertThat(refusals("""
                edge a weight=default:0,de:50
                edge b weight=default:0,de:50 capacity=25% atMost=60%
                edge c weight=default:50,de:0
                edge e weight=default:50,de:0 capacity=25%
                0m fail a 100% default
                0m fail b 100% default
                0m fail c 100% de
                0m fail e 100% de
                1m drain old a de until 20m
                2m capacity b 90%
                4m drain new c default until 20m
                """)).isEmpty();
    }

    /** With these seeds, a is DEGRADED when the drain is given. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void the_last_edge_is_not_drained_to_one_that_fails_every_second_request(int seed) {
        assertThat(Judge.run(CaseText.read("""
                        region default 100%%
                        edge a weight=50
                        edge b weight=50
                        1m fail a 50%% *
                        5m drain d b * until 20m
                        seed %d
                        end 6m
                        """.formatted(seed))).refused())
                .singleElement()
                .asString()
                .contains("b is the last one; a has many errors");
    }

    @Test
    void a_few_errors_after_an_outage_refuse_no_drain() {
        assertThat(refusals("""
                edge a weight=50
                edge b weight=50
                0m fail a 100% *
                2m30s fail a 3% *
                4m30s drain d b * until 20m
                """)).isEmpty();
    }

    @Test
    void users_of_a_removed_cdn_in_another_region_refuse_no_pin() {
        assertThat(refusals("""
                edge a weight=50
                edge b weight=50
                edge c weight=50
                1m automation recommend
                2m remove c
                3m pin p de a=100% until 20m
                """)).isEmpty();
    }

    private static List<Trace.Refusal> refusals(String text) {
        return Judge.run(CaseText.read("region default 50%\nregion de 50%\nend 5m\n" + text))
                .refused();
    }
}
