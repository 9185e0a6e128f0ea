package dev.trimtab.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Results of another implementation of the format for the naive policy. Equal results show that both simulate the same
 * environment.
 */
class KnownNumbersTest {
    @ParameterizedTest
    @CsvSource({"cloudflare-2025-11-18, 18.2, 22", "fastly-2021-06-08, 12.8, 6", "partial-region-brownout, 12.9, 10"})
    void the_naive_policy_has_the_known_results(String id, double badUserMinutes, int writes) {
        ReplayRun.Score score =
                ReplayRun.of(Scripts.shipped(id), References.NAIVE, Set.of()).score();

        assertThat(score.badUserMinutes()).isCloseTo(badUserMinutes, within(0.05));
        assertThat(score.dnsWrites()).isEqualTo(writes);
        assertThat(score.invariantBrokenMinutes()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"cloudflare-2025-11-18", "fastly-2021-06-08", "partial-region-brownout"})
    @Tag("slow")
    void the_oracle_with_capacity_limits_is_at_least_as_good_as_the_simple_policies(String id) {
        Script script = Scripts.shipped(id);
        double oracle =
                ReplayRun.of(script, References.ORACLE, Set.of()).score().badUserMinutes();

        assertThat(oracle)
                .isLessThan(
                        ReplayRun.of(script, References.NAIVE, Set.of()).score().badUserMinutes());
        assertThat(oracle)
                .isLessThan(ReplayRun.of(script, References.NOTHING, Set.of())
                        .score()
                        .badUserMinutes());
    }

    @ParameterizedTest
    @CsvSource({"cloudflare-2025-11-18", "partial-region-brownout", "aws-2025-10-20"})
    void the_policy_without_writes_changes_nothing(String id) {
        assertThat(ReplayRun.of(Scripts.shipped(id), References.NOTHING, Set.of())
                        .score()
                        .dnsWrites())
                .isZero();
    }
}
