package dev.trimtab.core.health;

import static dev.trimtab.core.health.Scene.A;
import static dev.trimtab.core.health.Scene.B;
import static dev.trimtab.core.health.Scene.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.Scene.Fault;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.seeds.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Partial failures are found in the sum of many probes, and random errors are not reported. */
class BrownoutTest {
    private static final ProbeKind[] THREE = {ProbeKind.APPLICATION, ProbeKind.CACHED_OBJECT, ProbeKind.FORCED_MISS};
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static Scene scene(SplittableRandom random) {
        return new Scene(random, MINUTE, Scene.networks(6), THREE);
    }

    private static Scene.Faults noise(double ratio) {
        return (vantage, cdn, kind) -> Fault.of(ratio, FailureClass.TIMEOUT);
    }

    private static Scene.Faults brownout(CdnId failing, double ratio, double elsewhere) {
        return (vantage, cdn, kind) -> Fault.of(cdn.equals(failing) ? ratio : elsewhere, FailureClass.TIMEOUT);
    }

    @Test
    void an_outage_is_found_with_two_probes() {
        Scene scene = scene(new SplittableRandom(1));
        scene.run(Duration.ofMinutes(30));
        assertThat(scene.states()).containsOnly(Verdict.State.HEALTHY);

        scene.faults = brownout(A, 1, 0);
        scene.tick();

        assertThat(scene.state(A)).isEqualTo(Verdict.State.UNHEALTHY);
        assertThat(scene.of(A).attribution()).isEqualTo(Attribution.EDGE);
        assertThat(scene.state(B)).isEqualTo(Verdict.State.HEALTHY);
    }

    @Test
    void a_partial_failure_does_not_interrupt_the_time_for_which_a_target_is_usable() {
        Scene scene = scene(new SplittableRandom(1));
        scene.run(Duration.ofMinutes(30));
        Instant usable = scene.of(A).sameUseSince();

        scene.faults = brownout(A, 0.2, 0);
        scene.run(Duration.ofMinutes(20));
        assertThat(scene.state(A)).isEqualTo(Verdict.State.DEGRADED);
        assertThat(scene.of(A).since()).isAfter(usable);
        assertThat(scene.of(A).sameUseSince()).isEqualTo(usable);

        scene.faults = brownout(A, 1, 0);
        scene.run(Duration.ofMinutes(3));
        assertThat(scene.state(A)).isEqualTo(Verdict.State.UNHEALTHY);
        assertThat(scene.of(A).sameUseSince()).isAfter(usable);
    }

    /** The silent networks keep their earlier results, so the second failed probe of the others decides. */
    @ParameterizedTest
    @CsvSource({"3, 2", "4, 4", "5, 4", "6, 5"})
    void two_failed_probes_in_enough_networks_are_an_outage(int networks, int failing) {
        Scene scene = new Scene(new SplittableRandom(1), MINUTE, Scene.networks(networks), THREE);
        scene.run(Duration.ofMinutes(30));
        scene.faults = brownout(A, 1, 0);
        for (int i = failing; i < networks; i++) {
            scene.silent.add(i);
        }

        scene.tick();

        assertThat(scene.of(A).reason()).contains(failing + " of " + networks + " networks report unhealthy");
        assertThat(scene.state(A)).isEqualTo(Verdict.State.UNHEALTHY);
    }

    /** During a brownout, this many networks sometimes fail twice in a row by chance. */
    @ParameterizedTest
    @CsvSource({"3, 1", "4, 2", "6, 3", "6, 4"})
    void two_failed_probes_in_fewer_networks_need_more_probes(int networks, int failing) {
        Scene scene = new Scene(new SplittableRandom(1), MINUTE, Scene.networks(networks), THREE);
        scene.run(Duration.ofMinutes(30));
        scene.faults = brownout(A, 1, 0);
        for (int i = failing; i < networks; i++) {
            scene.silent.add(i);
        }

        scene.tick();

        assertThat(scene.state(A)).isNotEqualTo(Verdict.State.UNHEALTHY);
    }

    @Test
    void one_lossy_network_counts_as_no_worse_than_the_next_and_hides_no_fault() {
        Scene scene = scene(new SplittableRandom(9));
        scene.faults = (vantage, cdn, kind) -> Fault.of(vantage == 2 && cdn.equals(A) ? 0.3 : 0, FailureClass.TIMEOUT);
        scene.run(Duration.ofMinutes(40));
        assertThat(scene.of(A).evidence().halfHour().failed()).isPositive();
        assertThat(scene.of(A).evidence().trimmed().failed()).isZero();

        double[] sums = {0, 0};
        Seeds.forAll(20, random -> {
            Scene part = scene(random);
            part.faults = brownout(A, 0.06, 0.002);
            part.run(Duration.ofMinutes(40));
            sums[0] += part.of(A).evidence().halfHour().ratio();
            sums[1] += part.of(A).evidence().trimmed().ratio();
        });
        // Without the worst of the six networks, the ratio would be 0.88 on average.
        assertThat(sums[1] / sums[0]).isBetween(0.94, 1.0);
    }

    @Test
    void a_brownout_of_seventeen_percent_is_found_within_minutes_and_is_no_outage() {
        int[] hard = {0};
        Seeds.forAll(20, random -> {
            Scene scene = scene(random);
            scene.faults = noise(0.002);
            scene.run(Duration.ofMinutes(60));
            scene.faults = brownout(A, 0.17, 0.002);
            int minutes = 0;
            while (scene.state(A) == Verdict.State.HEALTHY) {
                scene.tick();
                minutes++;
            }
            assertThat(minutes).isLessThanOrEqualTo(5);
            for (int i = 0; i < 60; i++) {
                scene.tick();
                assertThat(scene.state(A)).isIn(Verdict.State.DEGRADED, Verdict.State.UNHEALTHY);
                hard[0] += scene.state(A) == Verdict.State.UNHEALTHY ? 1 : 0;
            }
        });
        assertThat(hard[0]).as("unhealthy minutes of 1200").isLessThanOrEqualTo(6);
    }

    @Test
    @Tag("slow")
    void a_brownout_of_three_percent_is_found_with_enough_probes() {
        Seeds.forAll(20, random -> {
            Scene scene = new Scene(random, Duration.ofSeconds(10), Scene.networks(6), THREE);
            scene.faults = noise(0.002);
            scene.run(Duration.ofMinutes(30));
            scene.faults = brownout(A, 0.03, 0.002);
            scene.run(Duration.ofMinutes(29));
            assertThat(scene.state(A)).isEqualTo(Verdict.State.DEGRADED);
            assertThat(scene.state(B)).isEqualTo(Verdict.State.HEALTHY);
        });
    }

    @Test
    void a_target_is_healthy_soon_after_a_brownout() {
        Scene scene = scene(new SplittableRandom(3));
        scene.run(Duration.ofMinutes(10));
        scene.faults = brownout(A, 0.17, 0);
        scene.run(Duration.ofMinutes(10));
        scene.faults = noise(0);
        scene.run(Duration.ofMinutes(7));
        assertThat(scene.state(A)).isEqualTo(Verdict.State.HEALTHY);
    }

    @Test
    @Tag("decisions")
    void thirty_days_with_two_errors_in_a_thousand_change_no_verdict() {
        assertThat(daysOfNoise(30, 0.002, 1)).isZero();
    }

    @Test
    @Tag("slow")
    void three_days_with_one_error_in_a_hundred_change_no_verdict() {
        assertThat(daysOfNoise(3, 0.01, 1)).isZero();
    }

    @Test
    @Tag("decisions")
    void thirty_days_with_one_error_in_a_hundred_change_no_verdict() {
        assertThat(daysOfNoise(30, 0.01, 1)).isZero();
    }

    @Test
    @Tag("slow")
    void one_lossy_network_changes_no_verdict() {
        Scene scene = scene(new SplittableRandom(4));
        scene.run(Duration.ofMinutes(30));
        scene.faults = (vantage, cdn, kind) -> Fault.of(vantage == 2 ? 0.3 : 0.002, FailureClass.TIMEOUT);
        for (int i = 0; i < 7 * 24 * 60; i++) {
            scene.tick();
            assertThat(scene.states()).as("minute %s", i).containsOnly(Verdict.State.HEALTHY);
        }
    }

    @Test
    void several_agents_of_one_lossy_network_are_one_network() {
        Scene scene = new Scene(new SplittableRandom(5), MINUTE, List.of(0, 1, 2, 3, 9, 9, 9), THREE);
        scene.run(Duration.ofMinutes(30));
        scene.faults =
                (vantage, cdn, kind) -> Fault.of(vantage >= 4 && cdn.equals(A) ? 0.3 : 0.002, FailureClass.TIMEOUT);
        for (int i = 0; i < 24 * 60; i++) {
            scene.tick();
            assertThat(scene.state(A)).as("minute %s", i).isEqualTo(Verdict.State.HEALTHY);
        }
    }

    @Test
    void slow_from_most_networks_is_degraded_and_slow_from_one_is_not() {
        Scene scene = scene(new SplittableRandom(6));
        scene.run(Duration.ofMinutes(60));
        scene.faults = (vantage, cdn, kind) -> cdn.equals(A) && vantage == 0 ? Fault.slow(3) : Fault.NONE;
        scene.run(Duration.ofMinutes(10));
        assertThat(scene.state(A)).isEqualTo(Verdict.State.HEALTHY);

        scene.faults = (vantage, cdn, kind) -> cdn.equals(A) ? Fault.slow(2.5) : Fault.NONE;
        scene.run(Duration.ofMinutes(10));
        assertThat(scene.state(A)).isEqualTo(Verdict.State.DEGRADED);
        assertThat(scene.of(A).cause()).contains(FailureClass.LATENCY);
        assertThat(scene.of(A).evidence().latencyFactor()).isBetween(2.0, 3.0);
        assertThat(scene.of(A).evidence().fastestMillis()).isBetween(200, 300);
        assertThat(scene.of(B).evidence().latencyFactor()).isBetween(0.9, 1.1);

        scene.faults = (vantage, cdn, kind) -> cdn.equals(A) ? Fault.slow(1.3) : Fault.NONE;
        scene.run(Duration.ofMinutes(10));
        assertThat(scene.state(A)).isEqualTo(Verdict.State.HEALTHY);
    }

    @Test
    void failures_of_different_probes_are_no_outage() {
        Scene scene = scene(new SplittableRandom(7));
        scene.run(Duration.ofMinutes(30));
        scene.faults = (vantage, cdn, kind) -> {
            boolean mine = kind == THREE[vantage % 3] && vantage < 3;
            return cdn.equals(A) && mine ? Fault.of(1, FailureClass.STATUS) : Fault.NONE;
        };
        scene.tick();
        assertThat(scene.state(A)).isEqualTo(Verdict.State.DEGRADED);
        assertThat(scene.of(A).reason()).contains("no single probe fails for half of them");
    }

    @Test
    void the_evidence_counts_all_probes() {
        Scene scene = scene(new SplittableRandom(8));
        scene.run(Duration.ofMinutes(40));
        Evidence evidence = scene.of(A).evidence();
        // Six agents, three checks, one probe per minute. Numbers may lag by up to a tenth.
        assertThat(evidence.halfHour().probes()).isBetween(480, 540);
        assertThat(evidence.window().probes()).isBetween(80, 90);
        assertThat(evidence.last()).isEqualTo(new ProbeCounts(36, 0));
        assertThat(evidence.trimmed()).isEqualTo(evidence.halfHour());

        scene.faults = brownout(A, 1, 0);
        scene.tick();
        assertThat(scene.of(A).evidence().last()).isEqualTo(new ProbeCounts(36, 36));
        assertThat(scene.of(A).evidence().window().failed()).isEqualTo(36);
    }

    private static int daysOfNoise(int days, double ratio, int seeds) {
        int[] moved = {0};
        Seeds.forAll(seeds, random -> {
            Scene scene = scene(random);
            scene.run(Duration.ofMinutes(10));
            scene.faults = noise(ratio);
            for (int i = 0; i < days * 24 * 60; i++) {
                scene.tick();
                for (CdnId cdn : List.of(A, B, ORIGIN)) {
                    moved[0] += scene.state(cdn) == Verdict.State.HEALTHY ? 0 : 1;
                }
            }
        });
        return moved[0];
    }
}
