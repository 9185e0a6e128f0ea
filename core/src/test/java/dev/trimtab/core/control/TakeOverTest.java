package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.fake.FakeDnsProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two controllers share a store. Whenever the second one takes over, users get the same answers as if the first had
 * continued. Covers an outage, a hold-down, a return, a drain with its end, and a write without an answer.
 */
class TakeOverTest {
    private static final int SECONDS = 200;
    private static final int FAILS_AT = 30;
    private static final int REPAIRED_AT = 50;
    private static final int DRAINED_AT = 120;
    private static final int DRAIN_ENDS_AT = 150;

    /** The published shares second by second, and the written record sets. */
    private record Run(List<Shares> bySecond, List<Shares> written) {}

    private static Run run(int takeOverAt, Consumer<World> trouble) {
        World world = new World().besideOnOneDisk();
        List<Shares> bySecond = new ArrayList<>();
        for (int second = 0; second < SECONDS; second++) {
            switch (second) {
                case FAILS_AT -> {
                    world.fail(A, FailureClass.STATUS);
                    trouble.accept(world);
                }
                case REPAIRED_AT -> world.repair(A);
                case DRAINED_AT -> world.interventions().put(drain(world));
                default -> {
                    // A second without a special event.
                }
            }
            if (second == takeOverAt) {
                world.leadership.lose();
                world.otherLeadership.lead(2);
            }
            world.run(Duration.ofSeconds(1));
            if (second > 10) {
                bySecond.add(world.published());
            }
        }
        List<Shares> written = new ArrayList<>();
        for (RecordSet set : world.provider.applied()) {
            if (written.isEmpty() || !written.get(written.size() - 1).equals(set.shares())) {
                written.add(set.shares());
            }
        }
        return new Run(bySecond, written);
    }

    private static Intervention drain(World world) {
        Intervention.Claim claim = new Intervention.Claim(
                "operator",
                "maintenance",
                world.now,
                world.now.plusSeconds(DRAIN_ENDS_AT - DRAINED_AT),
                new TreeSet<>());
        return new Intervention.Drain("drain-1", B, new TreeSet<>(), new TreeSet<>(), claim);
    }

    @ParameterizedTest(name = "taken over at {0} s")
    @ValueSource(ints = {20, 31, 32, 33, 40, 52, 61, 66, 73, 90, 119, 121, 135, 151, 160})
    @Tag("slow")
    void a_takeover_at_any_time_changes_no_answers(int takeOverAt) {
        same(run(takeOverAt, world -> {}), run(SECONDS + 1, world -> {}));
    }

    @ParameterizedTest(name = "taken over at {0} s")
    @ValueSource(ints = {31, 32, 33, 34, 36, 40})
    @Tag("slow")
    void a_takeover_during_a_write_in_doubt_changes_no_answers(int takeOverAt) {
        for (FakeDnsProvider.Fault fault :
                List.of(new FakeDnsProvider.Fault.InDoubtApplied(), new FakeDnsProvider.Fault.InDoubtLost())) {
            same(
                    run(takeOverAt, world -> world.provider.fail(fault)),
                    run(SECONDS + 1, world -> world.provider.fail(fault)));
        }
    }

    /** A change may come a second earlier or later, because the rounds of both controllers are not synchronous. */
    private static void same(Run taken, Run undisturbed) {
        assertThat(taken.written()).isEqualTo(undisturbed.written());
        assertThat(undisturbed.written()).hasSizeGreaterThan(8);
        for (int second = 1; second + 1 < taken.bySecond().size(); second++) {
            assertThat(undisturbed.bySecond().subList(second - 1, second + 2))
                    .as("%s at second %s", WWW, second)
                    .contains(taken.bySecond().get(second));
        }
    }
}
