package dev.trimtab.core.safety;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.StepClock;
import dev.trimtab.core.safety.Decision.Disposition;
import dev.trimtab.core.spec.Automation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Decisions about plans that no safety rule blocks: modes, freezes, approvals, and the leader. */
class DeciderTest {
    private final RuleBench bench = new RuleBench();
    private Interventions interventions = Interventions.NONE;
    private Optional<String> approved = Optional.empty();
    private Optional<Long> fence = Optional.of(1L);
    private Automation automation = Automation.AUTO;

    @Test
    void a_plan_that_nothing_blocks_is_written() {
        assertThat(decided(Move.ESCAPE)).isEqualTo(Disposition.WRITE);
        assertThat(decided(Move.REBALANCE)).isEqualTo(Disposition.WRITE);
    }

    @Test
    void an_approval_applies_only_to_the_plan_with_its_digest() {
        automation = Automation.RECOMMEND;
        assertThat(decided(Move.ESCAPE)).isEqualTo(Disposition.AWAIT_APPROVAL);
        approved = Optional.of(RuleBench.plan(1_000, 9_000, 0).digest());
        assertThat(decided(Move.ESCAPE)).isEqualTo(Disposition.AWAIT_APPROVAL);
        approved = Optional.of(bench.wanted.digest());
        assertThat(decided(Move.ESCAPE)).isEqualTo(Disposition.WRITE);
    }

    @Test
    void a_freeze_of_returns_does_not_block_a_failover() {
        interventions = frozen(Intervention.Freeze.Scope.RETURNS);
        assertThat(decided(Move.REBALANCE)).isEqualTo(Disposition.STAND_BY);
        assertThat(decided(Move.ESCAPE)).isEqualTo(Disposition.WRITE);
    }

    @Test
    void a_freeze_of_everything_blocks_automation_but_not_an_operator() {
        interventions = frozen(Intervention.Freeze.Scope.EVERYTHING);
        assertThat(decided(Move.ESCAPE)).isEqualTo(Disposition.STAND_BY);
        assertThat(decided(Move.OPERATOR)).isEqualTo(Disposition.WRITE);
    }

    @Test
    void a_freeze_of_drills_does_not_block_automation() {
        interventions = frozen(Intervention.Freeze.Scope.DRILLS);
        assertThat(decided(Move.ESCAPE)).isEqualTo(Disposition.WRITE);
        assertThat(decided(Move.REBALANCE)).isEqualTo(Disposition.WRITE);
    }

    @Test
    void a_follower_writes_nothing() {
        fence = Optional.empty();
        assertThat(decided(Move.ESCAPE)).isEqualTo(Disposition.STAND_BY);
        assertThat(decided(Move.OPERATOR)).isEqualTo(Disposition.STAND_BY);
    }

    /** A failover, or another change while everything is healthy. */
    private Disposition decided(Move move) {
        bench.says(RuleBench.A, move == Move.ESCAPE ? Verdict.State.UNHEALTHY : Verdict.State.HEALTHY);
        bench.current = Optional.of(
                RuleBench.plan(move == Move.ESCAPE ? 5_000 : 4_000, move == Move.ESCAPE ? 5_000 : 6_000, 0));
        SafetyReview.Input input = bench.input();
        Situation seen = input.situation();
        Situation situation = new Situation(
                seen.spec(),
                RuleBench.name().with(automation),
                seen.regions(),
                seen.verdicts(),
                move == Move.OPERATOR ? drained() : interventions,
                seen.current(),
                seen.changed(),
                seen.targetStates(),
                seen.division(),
                seen.signals(),
                seen.gates(),
                new StepClock(seen.now()));
        Decision decision = Decider.decide(new Decider.Input(situation, List.of(), input.context(), approved, fence))
                .decision();
        assertThat(decision.move()).isEqualTo(move);
        return decision.disposition();
    }

    private Interventions drained() {
        List<Intervention> all = new ArrayList<>(interventions.active());
        all.add(new Intervention.Drain("d1", RuleBench.A, new TreeSet<>(), new TreeSet<>(), claim()));
        return new Interventions(all);
    }

    private static Interventions frozen(Intervention.Freeze.Scope scope) {
        return new Interventions(List.of(new Intervention.Freeze("f1", Optional.empty(), scope, claim())));
    }

    private static Intervention.Claim claim() {
        return new Intervention.Claim(
                "ann",
                "a release",
                RuleBench.NOW.minusSeconds(60),
                RuleBench.NOW.plus(Duration.ofHours(1)),
                new TreeSet<>());
    }
}
