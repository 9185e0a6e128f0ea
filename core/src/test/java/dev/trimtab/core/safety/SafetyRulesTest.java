package dev.trimtab.core.safety;

import static dev.trimtab.core.safety.RuleBench.A;
import static dev.trimtab.core.safety.RuleBench.B;
import static dev.trimtab.core.safety.RuleBench.NOW;
import static dev.trimtab.core.safety.RuleBench.ORIGIN;
import static dev.trimtab.core.safety.RuleBench.WWW;
import static dev.trimtab.core.safety.RuleBench.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.OngoingFaults;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.plan.StateWithRelapses;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.safety.SafetyContext.ProviderProgress;
import dev.trimtab.core.spec.CdnKind;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Every built-in rule blocks the plans that it is for, says why with numbers, and allows all others. */
class SafetyRulesTest {
    private static final CdnId SORRY = new CdnId("sorry");
    /** The plan that each rule must block, by name of the rule. */
    private static final Map<String, RuleBench> HELD = new LinkedHashMap<>();

    static {
        HELD.put("never-empty", regionLeftOut());
        HELD.put("known-targets", unknownTarget());
        HELD.put("all-targets-red", allRed());
        HELD.put("quorum", unknownMoves());
        HELD.put("lever-lost", leverLost());
        HELD.put("live-edge", lastEdge());
        HELD.put("origin-load", coldEscape());
        HELD.put("return-per-change", largeReturn());
        HELD.put("accepted-by", nobodyFollowed());
        HELD.put("changes-per-hour", returnsSpent());
        HELD.put("names-at-once", manyNames());
    }

    @Test
    void an_ordinary_failover_passes_every_rule_with_a_reason() {
        List<RuleResult> results = new RuleBench().ask();

        assertThat(results).allSatisfy(result -> {
            assertThat(result.outcome()).as(result.rule()).isEqualTo(RuleResult.Outcome.ALLOWS);
            assertThat(result.reason()).isNotBlank();
        });
        assertThat(results).extracting(RuleResult::rule).containsExactlyElementsOf(names());
    }

    @Test
    void every_built_in_rule_has_a_scenario_that_only_it_blocks() {
        assertThat(HELD.keySet()).containsExactlyElementsOf(names());
        HELD.forEach((rule, bench) -> {
            assertThat(SafetyReview.examine(bench.input()))
                    .filteredOn(RuleResult::holds)
                    .extracting(RuleResult::rule)
                    .containsExactly(rule);
        });
    }

    @Test
    void never_empty_blocks_a_plan_without_an_answer_for_a_region() {
        assertThat(regionLeftOut().hold()).satisfies(hold -> {
            assertThat(hold.rule()).isEqualTo("never-empty");
            assertThat(hold.reason()).contains("region eu would have no answer");
        });
    }

    @Test
    void empty_and_all_zero_shares_cannot_be_expressed() {
        assertThatThrownBy(() -> new Shares(new TreeMap<>())).hasMessageContaining("not 10000");
        assertThatThrownBy(() -> plan(0, 0, 0)).hasMessageContaining("not 10000");
        assertThatThrownBy(() -> new Plan(WWW, new TreeMap<>(), new TreeMap<>()))
                .hasMessageContaining("default");
    }

    @Test
    void a_plan_cannot_express_type_ttl_ns_or_dnssec() {
        assertThat(Arrays.stream(Plan.class.getRecordComponents()).map(RecordComponent::getName))
                .containsExactly("name", "shares", "reasons");
    }

    @Test
    void known_targets_blocks_an_unconfigured_target() {
        assertThat(unknownTarget().hold().reason())
                .contains("cdn-x is not one of the 3 targets of www.steer.example.com");
    }

    @Test
    void all_targets_red_blocks_changes_when_all_targets_fail() {
        assertThat(allRed().hold().reason()).contains("all 3 targets fail at the same time");
        RuleBench one = allRed();
        one.says(B, Verdict.State.DEGRADED);
        assertThat(one.heldBy()).isEmpty();
    }

    @Test
    void quorum_blocks_automatic_changes_for_targets_with_unknown_health() {
        assertThat(unknownMoves().heldBy()).contains("quorum");
        assertThat(unknownMoves().hold().reason()).contains("from 50 % to 60 %", "1 networks have a result, 2 needed");
        RuleBench drain = unknownMoves();
        drain.move = Move.OPERATOR;
        assertThat(drain.heldBy()).isEmpty();
    }

    @Test
    void lever_lost_blocks_a_plan_when_no_provider_accepts_writes() {
        assertThat(leverLost().hold().reason()).contains("2 of 2 providers");
        RuleBench one = leverLost();
        one.lost.remove(RuleBench.NS2);
        assertThat(one.heldBy()).isEmpty();
        assertThat(one.ask())
                .filteredOn(result -> result.rule().equals("lever-lost"))
                .singleElement()
                .satisfies(result -> assertThat(result.reason()).contains("1 of 2", "test writes fail: [one]"));
    }

    @Test
    void accepted_by_blocks_a_return_until_enough_providers_hold_the_plan() {
        assertThat(nobodyFollowed().hold().reason()).contains("held by 0 of 2 providers, needed 1");
        RuleBench foreign = nobodyFollowed();
        foreign.deliveryProgress = Optional.of(new ProviderProgress(0, 0));
        assertThat(foreign.heldBy()).as("nothing was ever ours").isEmpty();
    }

    @Test
    void live_edge_keeps_users_on_the_last_usable_edge() {
        assertThat(lastEdge().hold().reason()).contains("would have 0 usable edges, has 1, needs 1");
    }

    @Test
    void origin_load_counts_direct_users() {
        RuleBench straight = new RuleBench();
        straight.wanted = plan(0, 8_200, 1_800);
        assertThat(straight.heldBy()).isEmpty();
        straight.wanted = plan(0, 8_100, 1_900);
        assertThat(straight.hold()).satisfies(hold -> {
            assertThat(hold.rule()).isEqualTo("origin-load");
            assertThat(hold.reason())
                    .contains("would carry 19 % of demand (19 % direct, 0 % cache misses), now 0 %; limit 18 %");
        });
        straight.division = ShareDivision.ONE_OF;
        assertThat(straight.heldBy()).contains("origin-load");
    }

    @Test
    void changes_per_hour_never_keeps_users_on_a_sorry_page() {
        RuleBench bench = withSorryPage();
        bench.says(A, Verdict.State.HEALTHY);
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        shares.put(RegionId.DEFAULT, RuleBench.shares(Map.of(SORRY, 10_000)));
        bench.current = Optional.of(new Plan(WWW, shares, new TreeMap<>()));
        bench.wanted = plan(10_000, 0, 0);
        bench.move = Move.ESCAPE;
        for (int i = 1; i <= 40; i++) {
            bench.changes.add(NOW.minus(Duration.ofMinutes(i)));
        }
        assertThat(bench.heldBy()).isEmpty();
    }

    @Test
    void a_sorry_page_with_unknown_health_may_get_users_but_does_not_count_as_healthy() {
        RuleBench bench = withSorryPage();
        bench.says(B, Verdict.State.UNHEALTHY);
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        shares.put(RegionId.DEFAULT, RuleBench.shares(Map.of(ORIGIN, 1_800, SORRY, 8_200)));
        bench.wanted = new Plan(WWW, shares, new TreeMap<>());
        assertThat(bench.heldBy()).isEmpty();

        bench.says(ORIGIN, Verdict.State.UNHEALTHY);
        assertThat(bench.heldBy()).contains("all-targets-red");
    }

    @Test
    void origin_load_counts_cache_misses() {
        assertThat(coldEscape().hold().reason())
                .contains(
                        "origin would carry 60 % of demand (0 % direct, 60 % cache misses)",
                        "now 35 %", "limit 18" + " %");
        RuleBench warm = coldEscape();
        warm.signals = hits(0.95, 0.9);
        assertThat(warm.heldBy()).isEmpty();
    }

    @Test
    void origin_load_allows_a_load_that_does_not_grow() {
        RuleBench over = coldEscape();
        over.current = Optional.of(plan(0, 10_000, 0));
        over.wanted = plan(5_000, 5_000, 0);
        over.says(A, Verdict.State.HEALTHY);
        over.move = Move.REBALANCE;
        assertThat(over.heldBy()).isEmpty();
    }

    @Test
    void origin_load_allows_cache_misses_when_no_smaller_step_is_possible() {
        RuleBench jump = coldEscape();
        jump.division = ShareDivision.ONE_OF;
        assertThat(jump.heldBy()).isEmpty();
        jump.move = Move.FIRST;
        jump.current = Optional.empty();
        jump.division = ShareDivision.WEIGHTS;
        assertThat(jump.heldBy()).isEmpty();
        jump.move = Move.RETURN;
        assertThat(jump.heldBy()).contains("origin-load");
    }

    @Test
    void return_per_change_limits_the_steps_of_a_return() {
        assertThat(largeReturn().hold().reason()).contains("would move 20 % of default at once, limit 10 %");
        RuleBench jump = largeReturn();
        jump.division = ShareDivision.ONE_OF;
        assertThat(jump.heldBy()).isEmpty();
        RuleBench escape = largeReturn();
        escape.move = Move.ESCAPE;
        assertThat(escape.heldBy()).isEmpty();
    }

    @Test
    void changes_per_hour_reserves_changes_for_failovers() {
        RuleBench spent = returnsSpent();
        assertThat(spent.hold()).satisfies(hold -> {
            assertThat(hold.reason()).contains("12 changes within the last hour, limit 12 for returns");
            assertThat(hold.lifts()).contains("2026-11-24T10:48:00Z");
        });
        spent.move = Move.ESCAPE;
        assertThat(spent.heldBy()).isEmpty();
    }

    @Test
    void names_at_once_delays_failovers_unless_half_of_the_names_fail() {
        assertThat(manyNames().hold()).satisfies(hold -> {
            assertThat(hold.reason())
                    .contains("4 of 20 names would leave edge-a within 60 s, limit 3", "fails for 4 of the 20");
            assertThat(hold.lifts()).contains("2026-11-24T10:00:30Z");
        });
        RuleBench wide = manyNames();
        wide.recentFailovers = recentFailovers(20, 3, new RecentFailovers.Spread(10, 20));
        assertThat(wide.heldBy()).isEmpty();
        RuleBench few = manyNames();
        few.recentFailovers = recentFailovers(40, 3, new RecentFailovers.Spread(4, 40));
        assertThat(few.heldBy()).isEmpty();
        RuleBench operator = manyNames();
        operator.move = Move.OPERATOR;
        assertThat(operator.heldBy()).isEmpty();
    }

    @Test
    void a_verdict_that_flickers_does_not_restart_the_minute_of_names_at_once() {
        RuleBench bench = manyNames();
        StateWithRelapses failing = StateWithRelapses.IN.with(OngoingFaults.failing(Optional.of(NOW.minusSeconds(60))));
        bench.states = new TargetStates(new TreeMap<>(Map.of(new TargetStates.Key(RegionId.DEFAULT, A), failing)));

        assertThat(bench.heldBy()).isEmpty();
    }

    @Test
    void an_override_is_offered_only_where_it_works() {
        HELD.forEach((rule, automatic) ->
                assertThat(automatic.hold().lifts()).as(rule).doesNotContain("override"));
        for (RuleBench drain : List.of(allRed(), lastEdge(), coldEscape(), leverLost(), unknownTarget())) {
            drain.move = Move.OPERATOR;
            RuleResult hold = drain.hold();
            drain.overridden.add(hold.rule());
            assertThat(hold.lifts().endsWith("--override-rule " + hold.rule()))
                    .as(hold.toString())
                    .isEqualTo(drain.heldBy().isEmpty());
        }
    }

    @Test
    void an_override_applies_only_to_the_named_rule() {
        RuleBench drain = lastEdge();
        drain.move = Move.OPERATOR;
        drain.overridden.add("origin-load");
        assertThat(drain.heldBy()).contains("live-edge");
        drain.overridden.add("live-edge");
        assertThat(drain.heldBy()).isEmpty();
        assertThat(drain.ask())
                .filteredOn(result -> result.outcome() == RuleResult.Outcome.OVERRIDDEN)
                .singleElement()
                .satisfies(result -> assertThat(result.rule()).isEqualTo("live-edge"));
    }

    @Test
    void automation_cannot_override_rules_and_no_one_can_publish_an_unknown_target() {
        RuleBench escape = lastEdge();
        escape.overridden.add("live-edge");
        assertThat(escape.heldBy()).contains("live-edge");
        RuleBench drain = unknownTarget();
        drain.move = Move.OPERATOR;
        drain.overridden.add("known-targets");
        assertThat(drain.heldBy()).contains("known-targets");
    }

    @Test
    void every_rule_is_evaluated_even_after_one_has_blocked_the_plan() {
        RuleBench both = lastEdge();
        both.lost.addAll(List.of(RuleBench.NS1, RuleBench.NS2));
        assertThat(both.ask()).hasSameSizeAs(names());
        assertThat(both.ask().stream().filter(RuleResult::holds).map(RuleResult::rule))
                .containsExactly("lever-lost", "live-edge");
    }

    private static List<String> names() {
        return SafetyReview.builtIn().stream().map(SafetyRule::name).toList();
    }

    private static RuleBench regionLeftOut() {
        RuleBench bench = new RuleBench();
        RegionId eu = new RegionId("eu");
        bench.says(eu, A, Verdict.State.UNHEALTHY);
        bench.says(eu, B, Verdict.State.HEALTHY);
        bench.says(eu, ORIGIN, Verdict.State.HEALTHY);
        return bench;
    }

    private static RuleBench unknownTarget() {
        RuleBench bench = new RuleBench();
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        shares.put(RegionId.DEFAULT, RuleBench.shares(Map.of(B, 5_000, new CdnId("cdn-x"), 5_000)));
        bench.wanted = new Plan(WWW, shares, new TreeMap<>());
        return bench;
    }

    private static RuleBench allRed() {
        RuleBench bench = new RuleBench();
        bench.says(B, Verdict.State.UNHEALTHY);
        bench.says(ORIGIN, Verdict.State.ORIGIN_FAULT);
        bench.current = Optional.of(plan(5_000, 5_000, 0));
        bench.wanted = plan(4_000, 6_000, 0);
        return bench;
    }

    private static RuleBench unknownMoves() {
        RuleBench bench = new RuleBench();
        bench.says(B, Verdict.State.UNKNOWN);
        bench.says(A, Verdict.State.HEALTHY);
        bench.wanted = plan(4_000, 6_000, 0);
        return bench;
    }

    private static RuleBench leverLost() {
        RuleBench bench = new RuleBench();
        bench.lost.addAll(List.of(RuleBench.NS1, RuleBench.NS2));
        return bench;
    }

    private static RuleBench lastEdge() {
        RuleBench bench = new RuleBench();
        bench.cdn(Specs.origin(ORIGIN));
        bench.current = Optional.of(plan(0, 10_000, 0));
        bench.wanted = plan(0, 0, 10_000);
        return bench;
    }

    /** Edge A has a hit ratio of 90 %, B of 40 %: the origin gets 35 % of demand now and would get 60 %. */
    private static RuleBench coldEscape() {
        RuleBench bench = new RuleBench();
        bench.signals = hits(0.9, 0.4);
        return bench;
    }

    private static RuleBench largeReturn() {
        RuleBench bench = new RuleBench();
        bench.says(A, Verdict.State.HEALTHY);
        bench.current = Optional.of(plan(1_000, 9_000, 0));
        bench.wanted = plan(3_000, 7_000, 0);
        bench.move = Move.RETURN;
        return bench;
    }

    private static RuleBench nobodyFollowed() {
        RuleBench bench = largeReturn();
        bench.wanted = plan(2_000, 8_000, 0);
        bench.deliveryProgress = Optional.of(new ProviderProgress(0, 2));
        return bench;
    }

    private static RuleBench withSorryPage() {
        RuleBench bench = new RuleBench();
        bench.cdn(Specs.cdn(SORRY, CdnKind.STATIC));
        bench.targets.add(RuleBench.target(SORRY, 0));
        bench.says(SORRY, Verdict.State.UNKNOWN);
        return bench;
    }

    private static RuleBench returnsSpent() {
        RuleBench bench = new RuleBench();
        bench.says(A, Verdict.State.HEALTHY);
        bench.current = Optional.of(plan(1_000, 9_000, 0));
        bench.wanted = plan(2_000, 8_000, 0);
        bench.move = Move.RETURN;
        for (int i = 1; i <= 12; i++) {
            bench.changes.add(NOW.minus(Duration.ofMinutes(i)));
        }
        return bench;
    }

    private static RuleBench manyNames() {
        RuleBench bench = new RuleBench();
        bench.recentFailovers = recentFailovers(20, 3, new RecentFailovers.Spread(4, 20));
        return bench;
    }

    private static RecentFailovers recentFailovers(int names, int left, RecentFailovers.Spread spread) {
        LinkedHashMap<SteeredName, Instant> departures = new LinkedHashMap<>();
        for (int i = 0; i < left; i++) {
            departures.put(SteeredName.of("n" + i + ".steer.example.com"), NOW.minusSeconds(30 - i));
        }
        TreeMap<CdnId, RecentFailovers.Spread> spreads = new TreeMap<>();
        spreads.put(A, spread);
        return new RecentFailovers(names, cdn -> cdn.equals(A) ? departures : new LinkedHashMap<>(), () -> spreads);
    }

    private static LoadSignals hits(double a, double b) {
        TreeMap<CdnId, Double> hits = new TreeMap<>();
        hits.put(A, a);
        hits.put(B, b);
        return new LoadSignals(1, hits);
    }
}
