package dev.trimtab.core.sync;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.World;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.PublishSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DesiredRecordsTest {
    private static final NameSpec NAME = World.spec(Automation.AUTO, new LimitsSpec(1_000, 18, 6))
            .names()
            .values()
            .iterator()
            .next();

    private static Publication plan(Move move, int a) {
        TreeMap<RegionId, Shares> shares = new TreeMap<>(Map.of(
                RegionId.DEFAULT, Shares.inProportion(Map.of(A, (long) a, B, (long) (Shares.WHOLE - a)))));
        return new Publication(
                new Plan(NAME.name(), shares, new TreeMap<>()), new Generation(1, a + 1), move, Instant.EPOCH);
    }

    private static boolean presses(Publication publication, int held, CdnId... failing) {
        SortedSet<CdnId> bad = new TreeSet<>(List.of(failing));
        DesiredRecords desired = new DesiredRecords(
                NAME,
                publication,
                TargetStates.NONE,
                Generation.NONE,
                DesiredRecords.Access.WRITE,
                false,
                Optional.of(Instant.EPOCH),
                new TargetRisks(
                        new TreeMap<>(),
                        new TreeMap<>(Map.of(RegionId.DEFAULT, bad)),
                        Set.of(),
                        Set.of(),
                        Map.of(),
                        Map.of()),
                PublishSpec.Drift.CORRECT,
                new TreeMap<>(),
                true);
        return desired.urgentAfter(ServedShares.of(plan(Move.FIRST, held).recordSet(NAME, "00000000000000aa")));
    }

    @Test
    void failovers_and_operators_changes_are_urgent_and_returns_are_not() {
        assertThat(presses(plan(Move.ESCAPE, 0), 7_000, A)).isTrue();
        assertThat(presses(plan(Move.OPERATOR, 0), 7_000)).isTrue();
        assertThat(presses(plan(Move.RETURN, 1_000), 0)).isFalse();
        assertThat(presses(plan(Move.REBALANCE, 3_000), 7_000)).isFalse();
    }

    @Test
    void a_later_plan_is_urgent_while_users_are_on_a_failing_target() {
        assertThat(presses(plan(Move.RETURN, 0), 7_000, A)).isTrue();
        assertThat(presses(plan(Move.FIRST, 100), 7_000, A)).isTrue();
        assertThat(presses(plan(Move.RETURN, 0), 7_000, B)).isFalse();
        assertThat(presses(plan(Move.RETURN, 100), 100, A)).isFalse();
    }
}
