package dev.trimtab.sim.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.sim.replay.Replays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A replay accepts and refuses the same drains as the API. */
class ReplayedDrainTest {
    @Test
    void a_cdn_that_users_have_left_can_be_drained() {
        assertThat(refused("""
                - {t: [1m, 10m], where: {target: B}, fail: 1, as: {http_503: 1}, ev: invented}
                - {t: [8m, 8m], inject: {operator: drain, target: B, ttl: 1h}}
                """)).isEmpty();
    }

    @Test
    void the_last_edge_cannot_be_drained() {
        assertThat(refused("""
                - {t: [1m, 1m], inject: {operator: drain, target: B, ttl: 1h}}
                - {t: [8m, 8m], inject: {operator: drain, target: A, ttl: 1h}}
                """)).containsExactly("drain A");
    }

    private static List<String> refused(String events) {
        return Replays.run(Small.script(events), Optional.empty(), EnginePolicy.under(EngineSettings.DEFAULT))
                .run()
                .steps()
                .stream()
                .flatMap(step -> step.decided().refused().stream())
                .toList();
    }
}
