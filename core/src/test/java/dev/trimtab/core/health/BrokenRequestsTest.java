package dev.trimtab.core.health;

import static dev.trimtab.core.health.Scene.A;
import static dev.trimtab.core.health.Scene.B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

class BrokenRequestsTest {
    private final Scene scene = new Scene(
                    new SplittableRandom(1),
                    Duration.ofSeconds(10),
                    Scene.networks(3),
                    ProbeKind.APPLICATION,
                    ProbeKind.CACHED_OBJECT)
            .run(Duration.ofMinutes(5));

    @Test
    void the_other_requests_decide_only_while_an_edge_is_down() {
        fail((cdn, kind) -> kind == ProbeKind.CACHED_OBJECT);
        assertThat(scene.states()).allMatch(Verdict.State::fails);

        fail((cdn, kind) -> kind == ProbeKind.CACHED_OBJECT || cdn.equals(A));
        assertThat(scene.state(A)).isEqualTo(Verdict.State.UNHEALTHY);
        assertThat(scene.state(B)).isEqualTo(Verdict.State.DEGRADED);
        assertThat(scene.of(B).proof().covers(A)).isTrue();
        assertThat(scene.of(B).reason()).contains("fails at every target; without it, it works in 3 of 3");

        fail((cdn, kind) -> kind == ProbeKind.CACHED_OBJECT);
        assertThat(scene.states()).allMatch(Verdict.State::fails);
    }

    @Test
    void every_request_counts_when_the_dead_edge_has_no_users() {
        scene.withUsers = List.of(B);
        fail((cdn, kind) -> kind == ProbeKind.CACHED_OBJECT || cdn.equals(A));

        assertThat(scene.states()).allMatch(Verdict.State::fails);
    }

    @Test
    void cached_objects_alone_do_not_make_an_edge_usable() {
        fail((cdn, kind) -> kind == ProbeKind.APPLICATION);
        fail((cdn, kind) -> kind == ProbeKind.APPLICATION || cdn.equals(A));

        assertThat(scene.states()).allMatch(Verdict.State::fails);
    }

    @Test
    void random_errors_do_not_make_an_edge_with_a_dead_request_usable() {
        fail((cdn, kind) -> kind == ProbeKind.CACHED_OBJECT && cdn.equals(B));
        Scene.Faults others = scene.faults;
        scene.faults = (vantage, cdn, kind) ->
                cdn.equals(A) ? Scene.Fault.of(0.55, FailureClass.STATUS) : others.at(vantage, cdn, kind);

        for (int probe = 0; probe < 180; probe++) {
            scene.tick();
            assertThat(scene.state(B).usable()).as(scene.of(B).reason()).isFalse();
        }
    }

    /** The origin refuses all direct requests. */
    private void fail(BiPredicate<CdnId, ProbeKind> fails) {
        scene.faults = (vantage, cdn, kind) ->
                Scene.Fault.of(cdn.equals(Scene.ORIGIN) || fails.test(cdn, kind) ? 1 : 0, FailureClass.STATUS);
        scene.run(Duration.ofMinutes(3));
    }
}
