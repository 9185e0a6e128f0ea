package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.spec.FailureClass;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A short error also hits the probe that confirms it. With {@code fall: 2}, each such pair looks like an outage to its check. */
class FailuresInPairsTest {
    private static final List<String> VANTAGES = List.of("ams", "fra", "iad");

    private final World world = new World().run(Duration.ofMinutes(2));

    @Test
    void a_cdn_whose_probes_fail_in_pairs_gives_up_users() {
        failsInPairs(VANTAGES);

        assertThat(verdict().state()).isEqualTo(Verdict.State.DEGRADED);
        assertThat(world.published().of(A)).isBetween(1, 2_500);
        assertThat(verdict().evidence().fresh().ratio()).isBetween(0.25, 0.4);
    }

    @Test
    void pairs_in_one_network_do_not_count_against_a_cdn() {
        failsInPairs(List.of("ams"));

        assertThat(world.published().of(A)).isEqualTo(5_000);
        assertThat(verdict().evidence().fresh().failed()).isZero();
    }

    /** Each agent sees four probes pass and two fail, never at the same time as another. */
    private void failsInPairs(List<String> vantages) {
        for (int second = 0; second < 300; second++) {
            world.seenOnlyBy.clear();
            if (second % 5 < vantages.size()) {
                world.seenOnlyBy.put(vantages.get(second % 5) + " " + A, new Outcome.Fail(FailureClass.STATUS));
            }
            world.run(Duration.ofSeconds(1));
        }
    }

    private Verdict verdict() {
        return world.view().verdicts().get(RegionId.DEFAULT).get(A);
    }
}
