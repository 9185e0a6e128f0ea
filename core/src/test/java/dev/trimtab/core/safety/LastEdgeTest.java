package dev.trimtab.core.safety;

import static dev.trimtab.core.safety.RuleBench.A;
import static dev.trimtab.core.safety.RuleBench.B;
import static dev.trimtab.core.safety.RuleBench.NOW;
import static dev.trimtab.core.safety.RuleBench.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A drain must not remove the last edge that earlier drains have left. */
class LastEdgeTest {
    private final RuleBench bench = new RuleBench();

    @BeforeEach
    void bothAreHealthy() {
        bench.says(A, Verdict.State.HEALTHY);
    }

    private static Intervention.Drain drain(String id, CdnId cdn, String... overrides) {
        return new Intervention.Drain(
                id,
                cdn,
                new TreeSet<>(),
                new TreeSet<>(),
                new Intervention.Claim(
                        "ann", "maintenance", NOW, NOW.plus(Duration.ofHours(1)), new TreeSet<>(List.of(overrides))));
    }

    private Optional<RuleResult> second(Intervention.Drain drain, Intervention... inForce) {
        return LastEdge.against(
                drain, bench.input().situation().with(new Interventions(List.of(inForce))), RegionId.DEFAULT);
    }

    @Test
    void a_drain_that_leaves_no_edge_is_refused_with_the_drain_to_end() {
        assertThat(second(drain("d2", B), drain("d1", A))).hasValueSatisfying(hold -> {
            assertThat(hold.rule()).isEqualTo("live-edge");
            assertThat(hold.reason()).contains("0 usable edges", "edge-a is drained by ann");
            assertThat(hold.lifts()).contains("d1", "--override-rule live-edge");
        });
    }

    @Test
    void a_first_or_repeated_drain_and_one_of_the_origin_are_allowed() {
        assertThat(second(drain("d1", A))).isEmpty();
        assertThat(second(drain("d2", ORIGIN), drain("d1", A))).isEmpty();
        assertThat(second(drain("d2", A), drain("d1", A))).isEmpty();
    }

    @Test
    void the_last_edge_can_be_drained_when_it_is_unhealthy() {
        bench.says(B, Verdict.State.UNHEALTHY);
        assertThat(second(drain("d2", B), drain("d1", A))).isEmpty();
        bench.says(B, Verdict.State.UNKNOWN);
        assertThat(second(drain("d2", B), drain("d1", A))).isPresent();
    }

    @Test
    void a_remaining_edge_counts_unless_it_is_unhealthy() {
        CdnId third = new CdnId("edge-c");
        bench.cdn(Specs.edge(third));
        bench.targets.add(RuleBench.target(third, 0));
        bench.says(third, Verdict.State.UNKNOWN);
        assertThat(second(drain("d2", B), drain("d1", A))).isEmpty();
        bench.says(third, Verdict.State.UNHEALTHY);
        assertThat(second(drain("d2", B), drain("d1", A))).isPresent();
    }

    @Test
    void the_only_working_edge_cannot_be_drained() {
        bench.says(B, Verdict.State.UNHEALTHY);
        assertThat(second(drain("d1", A)))
                .hasValueSatisfying(hold -> assertThat(hold.reason()).contains("edge-a is the last one"));
    }

    @Test
    void the_rule_can_be_overridden_by_name() {
        assertThat(second(drain("d2", B, "live-edge"), drain("d1", A))).isEmpty();
        assertThat(second(drain("d2", B, "origin-load"), drain("d1", A))).isPresent();
    }
}
