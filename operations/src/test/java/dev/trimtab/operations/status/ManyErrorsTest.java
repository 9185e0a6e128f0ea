package dev.trimtab.operations.status;

import static dev.trimtab.core.control.World.START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.fake.ManyNames;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The search for alerts when requests of users fail for thousands of names. */
@Tag("slow")
class ManyErrorsTest {
    private static final int RUNS = 7;

    private static long cpuNanos(RoundView round) {
        return LongStream.range(0, RUNS)
                .map(run -> {
                    long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
                    assertThat(ActiveAlerts.of(round, List.of(), List.of(), START)
                                    .lasting())
                            .isNotEmpty();
                    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
                })
                .min()
                .orElseThrow();
    }

    @Test
    void ten_times_as_many_names_take_about_ten_times_as_long() {
        SituationsTest.Stage stage = new SituationsTest.Stage();
        stage.run(60);
        stage.failing = new ProbeCounts(900, 180);
        RoundView few = ManyNames.like(stage.round(), 1_000);
        RoundView many = ManyNames.like(stage.round(), 10_000);
        cpuNanos(few);
        long one = cpuNanos(few);
        long ten = cpuNanos(many);
        assertThat(ten).isLessThan(25 * one);
    }
}
