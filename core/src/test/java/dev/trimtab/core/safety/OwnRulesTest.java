package dev.trimtab.core.safety;

import static dev.trimtab.core.safety.RuleBench.A;
import static dev.trimtab.core.safety.RuleBench.B;
import static dev.trimtab.core.safety.RuleBench.NOW;
import static dev.trimtab.core.safety.RuleBench.ORIGIN;
import static dev.trimtab.core.safety.RuleBench.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.spec.Fact;
import dev.trimtab.core.spec.Measure;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.core.spec.SafetyRuleSpec.Bound;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Custom safety rules: facts, limits, times and unknown values. */
class OwnRulesTest {
    /** The value of each fact in {@link #bench}. */
    private static final Map<Fact, Long> VALUES = new EnumMap<>(Map.ofEntries(
            Map.entry(Fact.EDGES_LIVE, 1L),
            Map.entry(Fact.TARGETS_HEALTHY, 2L),
            Map.entry(Fact.TARGETS_UNKNOWN, 0L),
            Map.entry(Fact.NETWORKS_REPORTING, 3L),
            Map.entry(Fact.TELEMETRY_AGE, 1_000L),
            Map.entry(Fact.SHARE_OF, 9_000L),
            Map.entry(Fact.SHARE_MOVED, 5_000L),
            Map.entry(Fact.CHANGES_LAST_HOUR, 2L),
            Map.entry(Fact.NAMES_CHANGING, 2L),
            Map.entry(Fact.ORIGIN_SHARE, 1_000L),
            Map.entry(Fact.ORIGIN_PROJECTED_SHARE, 1_900L),
            Map.entry(Fact.ORIGIN_RPS, 500L),
            Map.entry(Fact.ORIGIN_PROJECTED_RPS, 950L),
            Map.entry(Fact.UNWRITABLE_PROVIDERS, 1L),
            Map.entry(Fact.TARGETS_OUT, 1L)));

    @Test
    void every_fact_has_a_value_and_both_bounds_include_their_limit() {
        assertThat(VALUES.keySet()).containsExactlyInAnyOrder(Fact.values());
        VALUES.forEach((fact, value) -> {
            assertThat(held(rule(fact, Bound.AT_LEAST, value)))
                    .as("%s >= %s", fact, value)
                    .isFalse();
            assertThat(held(rule(fact, Bound.AT_MOST, value)))
                    .as("%s <= %s", fact, value)
                    .isFalse();
            // Shares and loads rise in this failover, so they come closer to such a limit.
            assertThat(held(rule(fact, Bound.AT_LEAST, value + 1)))
                    .as("%s > %s", fact, value)
                    .isEqualTo(!fact.changesInSteps());
            if (value > 0) {
                assertThat(held(rule(fact, Bound.AT_MOST, value - 1)))
                        .as("%s < %s", fact, value)
                        .isTrue();
            }
        });
    }

    @Test
    void a_blocking_rule_gives_its_name_the_numbers_and_a_remedy() {
        RuleBench bench = bench();
        bench.own.add(
                new SafetyRuleSpec("b-at-most-80", Fact.SHARE_OF, Optional.of(B), Bound.AT_MOST, 8_000, Duration.ZERO));

        assertThat(bench.hold().rule()).isEqualTo("b-at-most-80");
        assertThat(bench.hold().reason()).isEqualTo("share.of edge-b is 90 %, required at most 80 %");
        assertThat(bench.hold().lifts()).isEqualTo("share.of edge-b at most 80 %");
        bench.move = Move.OPERATOR;
        assertThat(bench.hold().lifts()).endsWith("--override-rule b-at-most-80");
    }

    @Test
    void an_unknown_fact_blocks_automation_with_a_reason() {
        RuleBench bench = new RuleBench();
        bench.move = Move.REBALANCE;
        bench.own.add(rule(Fact.ORIGIN_PROJECTED_SHARE, Bound.AT_MOST, 10_000));
        assertThat(bench.hold().reason())
                .isEqualTo("origin.projectedShare is unknown: the cache hit ratio of [edge-a, edge-b]"
                        + " is unknown: configure `cache` or provide a load signal");
        bench.move = Move.OPERATOR;
        assertThat(bench.heldBy()).isEmpty();

        RuleBench blind = bench();
        blind.evidenceAt = Optional.empty();
        blind.own.add(rule(Fact.TELEMETRY_AGE, Bound.AT_MOST, 60_000));
        assertThat(blind.hold().reason()).contains("fewer than 2 networks report");
    }

    @Test
    void an_unknown_load_blocks_a_failover_only_onto_an_origin() {
        for (Fact load : List.of(Fact.ORIGIN_PROJECTED_SHARE, Fact.ORIGIN_RPS, Fact.ORIGIN_PROJECTED_RPS)) {
            RuleBench bench = new RuleBench();
            bench.own.add(rule(load, Bound.AT_MOST, 10_000));
            assertThat(bench.heldBy()).as("%s, to an edge", load).isEmpty();

            bench.wanted = plan(0, 9_000, 1_000);
            assertThat(bench.heldBy()).as("%s, to an origin", load).contains("mine");
        }
        RuleBench returning = new RuleBench();
        returning.says(A, Verdict.State.HEALTHY);
        returning.move = Move.REBALANCE;
        returning.own.add(rule(Fact.ORIGIN_RPS, Bound.AT_MOST, 10_000));
        assertThat(returning.heldBy()).as("users leave a healthy CDN").contains("mine");

        RuleBench none = new RuleBench();
        none.move = Move.REBALANCE;
        none.targets.removeIf(target -> target.cdn().equals(ORIGIN));
        none.own.add(rule(Fact.ORIGIN_RPS, Bound.AT_MOST, 10_000));
        assertThat(none.heldBy()).as("a name without an origin").isEmpty();

        RuleBench known = bench();
        known.own.add(rule(Fact.ORIGIN_RPS, Bound.AT_MOST, 10_000));
        assertThat(known.heldBy()).isEmpty();
    }

    @Test
    void a_signal_without_a_value_blocks_a_return_but_no_failover() {
        for (Fact load : List.of(Fact.ORIGIN_PROJECTED_SHARE, Fact.ORIGIN_RPS, Fact.ORIGIN_PROJECTED_RPS)) {
            RuleBench bench = new RuleBench();
            bench.cdn(Specs.edge(A).signals(Measure.HIT_RATIO));
            bench.cdn(Specs.origin(ORIGIN).maxShareBp(2_000).signals(Measure.REQUESTS));
            bench.signals = LoadSignals.from(bench.cdns.values(), signal -> new Reading.Unknown("no answer"));
            bench.own.add(rule(load, Bound.AT_MOST, 10_000));
            bench.wanted = plan(0, 9_000, 1_000);
            assertThat(bench.heldBy()).as("%s, to an origin", load).isEmpty();

            bench.wanted = plan(0, 7_000, 3_000);
            assertThat(bench.heldBy()).as("%s, above its capacity", load).contains("origin-load");

            bench.move = Move.RETURN;
            bench.wanted = plan(4_500, 5_500, 0);
            assertThat(bench.hold().reason()).startsWith(load.word() + " is unknown");
        }
    }

    @Test
    void a_signal_gives_the_requests_of_the_origin() {
        RuleBench bench = new RuleBench();
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(2_000).signals(Measure.REQUESTS));
        bench.signals = LoadSignals.from(bench.cdns.values(), signal -> new Reading.Known(700));
        bench.own.add(rule(Fact.ORIGIN_RPS, Bound.AT_MOST, 500));

        assertThat(bench.hold().reason()).isEqualTo("origin.rps is 700 requests/s, required at most 500 requests/s");
    }

    @Test
    void a_rule_with_a_duration_requires_its_condition_for_that_time() {
        RuleBench bench = bench();
        bench.own.add(new SafetyRuleSpec(
                "steady", Fact.NETWORKS_REPORTING, Optional.empty(), Bound.AT_LEAST, 3, Duration.ofMinutes(5)));
        SafetyContext.Condition steady = new SafetyContext.Condition("steady", RegionId.DEFAULT);
        assertThat(SafetyReview.satisfied(bench.input())).containsExactly(Map.entry(steady, NOW));

        bench.satisfiedSince.put(steady, NOW.minus(Duration.ofMinutes(4)));
        assertThat(bench.hold().reason()).contains("true for 240 s of the required 300 s");
        assertThat(bench.hold().lifts()).contains("2026-11-24T10:01:00Z");

        bench.satisfiedSince.put(steady, NOW.minus(Duration.ofMinutes(5)));
        assertThat(bench.heldBy()).isEmpty();
        assertThat(SafetyReview.satisfied(bench.input())).containsKey(steady);

        bench.says(B, Verdict.State.UNKNOWN);
        assertThat(SafetyReview.satisfied(bench.input())).isEmpty();
    }

    @Test
    void a_limit_on_the_requests_of_the_origin_lets_users_leave_it() {
        RuleBench bench = bench();
        bench.own.add(rule(Fact.ORIGIN_RPS, Bound.AT_MOST, 400));
        bench.current = Optional.of(plan(0, 8_000, 2_000));
        assertThat(bench.heldBy()).isEmpty();

        bench.wanted = plan(0, 7_000, 3_000);
        assertThat(bench.heldBy()).contains("mine");
    }

    @Test
    void a_limit_on_the_requests_of_the_origin_holds_a_move_that_causes_more_misses_than_it_saves() {
        RuleBench bench = bench();
        bench.own.add(rule(Fact.ORIGIN_RPS, Bound.AT_MOST, 400));
        bench.signals = new LoadSignals(1, new TreeMap<>(Map.of(A, 0.9, B, 0.7)), bench.signals.originRps());
        bench.current = Optional.of(plan(8_900, 0, 1_100));

        assertThat(bench.heldBy()).contains("mine");
    }

    @Test
    void a_share_improves_without_waiting_for_the_time_of_its_rule() {
        RuleBench bench = bench();
        bench.own.add(
                new SafetyRuleSpec("mine", Fact.SHARE_OF, Optional.of(A), Bound.AT_MOST, 4_000, Duration.ofMinutes(5)));

        assertThat(bench.heldBy()).isEmpty();
    }

    @Test
    void a_gap_in_a_signal_neither_starts_nor_restarts_the_time_of_a_rule() {
        RuleBench bench = new RuleBench();
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(2_000).signals(Measure.REQUESTS));
        bench.signals = LoadSignals.from(bench.cdns.values(), signal -> new Reading.Unknown("no answer"));
        bench.own.add(new SafetyRuleSpec(
                "mine", Fact.ORIGIN_RPS, Optional.empty(), Bound.AT_MOST, 500, Duration.ofMinutes(5)));
        assertThat(SafetyReview.satisfied(bench.input())).isEmpty();

        bench.satisfiedSince.put(new SafetyContext.Condition("mine", RegionId.DEFAULT), NOW.minusSeconds(600));

        assertThat(SafetyReview.satisfied(bench.input())).isEqualTo(bench.satisfiedSince);
    }

    @Test
    void the_time_of_a_rule_runs_in_each_region() {
        RuleBench bench = bench();
        bench.own.add(new SafetyRuleSpec(
                "steady", Fact.NETWORKS_REPORTING, Optional.empty(), Bound.AT_LEAST, 3, Duration.ofMinutes(5)));
        List.of(A, B, ORIGIN).forEach(cdn -> bench.says(new RegionId("eu"), cdn, Verdict.State.UNKNOWN));

        assertThat(SafetyReview.satisfied(bench.input()))
                .containsOnlyKeys(new SafetyContext.Condition("steady", RegionId.DEFAULT));
    }

    @Test
    void a_share_below_its_minimum_does_not_fall_further() {
        assertThat(held(new SafetyRuleSpec(
                        "mine", Fact.SHARE_OF, Optional.of(A), Bound.AT_LEAST, 6_000, Duration.ZERO)))
                .isTrue();
    }

    @Test
    void configured_rules_follow_the_built_in_ones_and_can_be_overridden() {
        RuleBench bench = bench();
        bench.own.add(rule(Fact.SHARE_MOVED, Bound.AT_MOST, 100));
        assertThat(bench.ask()).last().satisfies(last -> assertThat(last.rule()).isEqualTo("mine"));
        bench.move = Move.OPERATOR;
        bench.overridden.add("mine");
        assertThat(bench.heldBy()).isEmpty();
    }

    @Test
    void only_rules_about_one_cdn_take_a_cdn() {
        assertThatThrownBy(
                        () -> new SafetyRuleSpec("x", Fact.SHARE_OF, Optional.empty(), Bound.AT_MOST, 1, Duration.ZERO))
                .hasMessageContaining("needs a CDN");
        assertThatThrownBy(() ->
                        new SafetyRuleSpec("x", Fact.EDGES_LIVE, Optional.of(A), Bound.AT_LEAST, 1, Duration.ZERO))
                .hasMessageContaining("does not take a CDN");
    }

    private static boolean held(SafetyRuleSpec rule) {
        RuleBench bench = bench();
        bench.own.add(rule);
        return bench.heldBy().isPresent();
    }

    private static SafetyRuleSpec rule(Fact fact, Bound bound, long limit) {
        Optional<CdnId> cdn = fact == Fact.SHARE_OF ? Optional.of(B) : Optional.empty();
        return new SafetyRuleSpec("mine", fact, cdn, bound, limit, Duration.ZERO);
    }

    /**
     * A failover to 90 % B and 10 % origin. Every edge has a hit ratio of 90 %, so the origin gets 10 % of demand as
     * misses now and 19 % in total afterwards.
     */
    private static RuleBench bench() {
        RuleBench bench = new RuleBench();
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(5_000));
        bench.wanted = plan(0, 9_000, 1_000);
        TreeMap<CdnId, Double> hits = new TreeMap<>();
        hits.put(A, 0.9);
        hits.put(B, 0.9);
        TreeMap<CdnId, Double> rps = new TreeMap<>();
        rps.put(ORIGIN, 500.0);
        bench.signals = new LoadSignals(1, hits, rps);
        bench.changes.addAll(List.of(NOW.minusSeconds(600), NOW.minusSeconds(1_200), NOW.minusSeconds(4_000)));
        bench.lost.add(RuleBench.NS1);
        LinkedHashMap<SteeredName, Instant> left = new LinkedHashMap<>();
        left.put(SteeredName.of("other.example.com"), NOW.minusSeconds(5));
        bench.recentFailovers = new RecentFailovers(2, cdn -> left, TreeMap::new);
        return bench;
    }
}
