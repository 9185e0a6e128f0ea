package dev.trimtab.core.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.World;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.fake.FakeDnsProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The last rules before a write. */
class SyncDecisionTest {
    private static final Instant NOW = Instant.parse("2026-11-24T10:00:00Z");
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final NameSpec NAME = World.spec(Automation.AUTO, new LimitsSpec(1_000, 18, 6))
            .names()
            .values()
            .iterator()
            .next();
    private static final Optional<Instant> FRESH =
            Optional.of(NOW.minus(NAME.detect().staleAfter()));

    @Test
    void a_valid_write_may_start() {
        assertThat(objection(desired(7, false, FRESH), lease(7, 4_000), 0, TestWriteHistory.State.WORKS))
                .isEmpty();
    }

    @Test
    void without_the_lease_no_write_starts() {
        assertThat(objection(desired(7, false, FRESH), Optional.empty(), 0, TestWriteHistory.State.WORKS))
                .contains("this controller is not the leader");
    }

    @Test
    void a_plan_of_a_later_leader_is_not_written() {
        assertThat(objection(desired(8, false, FRESH), lease(7, 9_000), 0, TestWriteHistory.State.WORKS))
                .contains("a later leader made the plan: it has fence 8, the lease 7");
    }

    @Test
    void the_lease_must_outlast_the_write_by_a_second() {
        assertThat(objection(desired(7, false, FRESH), lease(7, 3_999), 0, TestWriteHistory.State.WORKS))
                .contains("the lease ends in 3999 ms, but the write may take 3000 ms and needs a margin of 1000 ms");
    }

    @Test
    void old_records_are_read_again_before_a_write() {
        assertThat(objection(desired(7, false, FRESH), lease(7, 9_000), 4_001, TestWriteHistory.State.WORKS))
                .contains("the records were read 4001 ms ago, limit 4000 ms: they are read again first");
    }

    @Test
    void no_write_starts_while_test_writes_fail() {
        assertThat(objection(desired(7, false, FRESH), lease(7, 9_000), 0, TestWriteHistory.State.LOST))
                .contains("test writes to the provider fail");
    }

    @Test
    void old_reports_block_writes_except_an_operators() {
        Optional<Instant> stale = FRESH.map(at -> at.minusMillis(1));
        assertThat(objection(desired(7, false, stale), lease(7, 9_000), 0, TestWriteHistory.State.WORKS))
                .hasValueSatisfying(
                        why -> assertThat(why).contains("the reports behind the plan are", "ms old, limit"));
        assertThat(objection(desired(7, false, Optional.empty()), lease(7, 9_000), 0, TestWriteHistory.State.WORKS))
                .contains("too few networks report to confirm the plan");
        assertThat(objection(desired(7, true, stale), lease(7, 9_000), 0, TestWriteHistory.State.WORKS))
                .isEmpty();
    }

    /** Why the plan is not written to a provider without records; empty when it is. */
    private static Optional<String> objection(
            DesiredRecords desired,
            Optional<Leadership.Lease> lease,
            long readMillisAgo,
            TestWriteHistory.State history) {
        FakeDnsProvider provider = new FakeDnsProvider(World.DNS, FakeDnsProvider.EXACT);
        Snapshot held = provider.look(NAME.name());
        RecordSet wanted = desired.publication().recordSet(NAME, World.OWNER);
        SyncDecision.Next next = new SyncDecision(
                        NOW,
                        desired,
                        World.OWNER,
                        provider.capabilities(),
                        TIMEOUT,
                        lease,
                        history,
                        Optional.empty(),
                        SyncStatus.unknown(World.DNS),
                        DriftHistory.NONE,
                        false,
                        Optional.of(new SyncDecision.Found(
                                new ReadResult.Read(held),
                                Optional.of(provider.plan(wanted, held)),
                                NOW.minusMillis(readMillisAgo))),
                        Optional.empty(),
                        Optional.of(Optional.empty()),
                        Optional.empty())
                .next();
        if (next instanceof SyncDecision.Next.Wait wait) {
            return Optional.of(wait.after().trouble());
        }
        assertThat(next).isInstanceOf(SyncDecision.Next.Write.class);
        return Optional.empty();
    }

    private static Optional<Leadership.Lease> lease(long fence, long leftMillis) {
        return Optional.of(new Leadership.Lease(fence, Duration.ofMillis(leftMillis)));
    }

    private static DesiredRecords desired(long fence, boolean byOperator, Optional<Instant> evidenceAt) {
        Plan plan = new Plan(
                NAME.name(),
                new TreeMap<>(Map.of(RegionId.DEFAULT, Shares.inProportion(Map.of(World.A, 1L)))),
                new TreeMap<>());
        return new DesiredRecords(
                NAME,
                new Publication(plan, new Generation(fence, 1), Move.ESCAPE, NOW),
                TargetStates.NONE,
                Generation.NONE,
                DesiredRecords.Access.WRITE,
                byOperator,
                evidenceAt,
                TargetRisks.NONE,
                PublishSpec.Drift.CORRECT,
                new TreeMap<>(),
                true);
    }
}
