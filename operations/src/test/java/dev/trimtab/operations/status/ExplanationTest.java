package dev.trimtab.operations.status;

import static dev.trimtab.core.safety.RuleBench.A;
import static dev.trimtab.core.safety.RuleBench.NOW;
import static dev.trimtab.core.safety.RuleBench.plan;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.CheckHealth;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.StateWithRelapses;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RuleBench;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.safety.SafetyReview;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.FailureClass;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The sentences that explain a decision to an operator. */
class ExplanationTest {
    @Test
    void the_explanation_of_a_write_has_verdicts_plan_and_rule_results() {
        Explanation why = explain(new RuleBench());

        assertThat(why.headline()).isEqualTo("Decision: write. edge-a fails.");
        assertThat(why.evidence())
                .hasSize(3)
                .first()
                .satisfies(sentence -> assertThat(sentence)
                        .startsWith("edge-a in default: UNHEALTHY since 2026-11-24T10:00:00Z, 3 of 3 networks agree")
                        .contains("; out since", "hold-down of 20 min starts when it is healthy"));
        assertThat(why.plan()).containsExactly("Plan for default: edge-b 100 %.");
        assertThat(why.rules()).hasSize(SafetyReview.builtIn().size());
        assertThat(why.rules())
                .contains(
                        "Rule changes-per-hour allows: 0 changes within the last hour; moves away from a failing target or a sorry page are not limited.");
    }

    @Test
    void equal_verdicts_of_several_regions_are_combined() {
        RegionId eu = new RegionId("eu");
        RegionId na = new RegionId("na");
        TreeMap<RegionId, SortedMap<CdnId, Verdict>> verdicts = new TreeMap<>();
        verdicts.put(eu, new TreeMap<>(Map.of(A, failing(eu, "fra", "ams", "waw", "par"))));
        verdicts.put(na, new TreeMap<>(Map.of(A, failing(na, "iad", "sjc", "yyz", "ord"))));

        Explanation why = Explanation.of(RuleBench.name(), kept(), verdicts, new TargetStates(new TreeMap<>()), NOW);

        assertThat(why.evidence().get(0))
                .isEqualTo("edge-a everywhere: UNHEALTHY since 2026-11-24T10:00:00Z, they agree; gets users by its"
                        + " weight; fra (AS64512), ams (AS64512), waw (AS64512), par (AS64512), iad (AS64512), sjc"
                        + " (AS64512) and 2 more agents report UNHEALTHY: page of www.example.com: 2 failed probes"
                        + " in a row.");
        assertThat(why.evidence())
                .filteredOn(sentence -> sentence.startsWith("edge-a"))
                .hasSize(1);
    }

    @Test
    void different_verdicts_are_listed_by_region() {
        RegionId eu = new RegionId("eu");
        TreeMap<RegionId, SortedMap<CdnId, Verdict>> verdicts = new TreeMap<>();
        verdicts.put(eu, new TreeMap<>(Map.of(A, failing(eu, "fra"))));
        verdicts.put(RegionId.DEFAULT, new TreeMap<>());

        assertThat(Explanation.of(RuleBench.name(), kept(), verdicts, new TargetStates(new TreeMap<>()), NOW)
                        .evidence())
                .contains("edge-a in default: no verdict yet; gets users by its weight.")
                .anyMatch(sentence -> sentence.startsWith("edge-a in eu: UNHEALTHY")
                        && sentence.endsWith("fra (AS64512) reports UNHEALTHY: page of www.example.com: 2 failed"
                                + " probes in a row."));
    }

    @Test
    void a_held_return_is_explained_with_its_remedy_and_no_override() {
        RuleBench bench = new RuleBench();
        bench.says(A, Verdict.State.HEALTHY);
        bench.current = Optional.of(plan(1_000, 9_000, 0));
        bench.wanted = plan(3_000, 7_000, 0);
        bench.move = Move.RETURN;

        assertThat(explain(bench).headline())
                .startsWith("Decision: hold. Held by safety rule return-per-change: a return would move 20 %")
                .endsWith("What helps: steps of at most 10 %.");
    }

    @Test
    void a_held_drain_or_pin_is_explained_with_the_override() {
        RuleBench bench = new RuleBench();
        bench.wanted = plan(0, 5_000, 5_000);
        bench.move = Move.OPERATOR;
        assertThat(explain(bench).headline()).endsWith(", or the drain or pin with --override-rule origin-load.");
    }

    @Test
    void without_a_change_no_rule_is_evaluated() {
        RuleBench bench = new RuleBench();
        bench.current = Optional.of(bench.wanted);
        Explanation why = explain(bench);
        assertThat(why.headline()).isEqualTo("Decision: keep. DNS matches the plan.");
        assertThat(why.rules()).containsExactly("No safety rule was evaluated, because nothing would change.");
    }

    private static Explanation explain(RuleBench bench) {
        TreeMap<TargetStates.Key, StateWithRelapses> out = new TreeMap<>();
        out.put(
                new TargetStates.Key(RegionId.DEFAULT, A),
                StateWithRelapses.IN.with(new TargetState.Out(NOW, Duration.ofMinutes(20), Optional.empty())));
        TargetStates targetStates = new TargetStates(out);
        SafetyReview.Input input = bench.input();
        List<RuleResult> results = SafetyReview.examine(input);
        Optional<RuleResult> hold = results.stream().filter(RuleResult::holds).findFirst();
        boolean same = bench.current.filter(bench.wanted::sameSharesAs).isPresent();
        Decision decision = new Decision(
                bench.current,
                Optional.of(bench.wanted),
                bench.move,
                hold,
                same
                        ? Decision.Disposition.KEEP
                        : hold.isPresent() ? Decision.Disposition.HOLD : Decision.Disposition.WRITE,
                "edge-a fails",
                NOW,
                input.verdicts(),
                same ? List.of() : results);
        return Explanation.of(RuleBench.name(), decision, targetStates, NOW);
    }

    private static Decision kept() {
        return new Decision(
                Optional.empty(), Move.REBALANCE, Optional.empty(), Decision.Disposition.KEEP, "nothing changes", NOW);
    }

    private static Verdict failing(RegionId region, String... vantages) {
        List<Vote> votes = Arrays.stream(vantages)
                .map(vantage -> new Vote(
                        new VantageId(vantage),
                        new Network(64_512),
                        new CheckId(
                                new TargetId(RuleBench.name().name(), A),
                                new HostName("www.example.com"),
                                new ProbeId("page"),
                                AddressFamily.V4),
                        new CheckHealth(
                                HealthState.UNHEALTHY,
                                NOW,
                                Optional.of(FailureClass.STATUS),
                                "2 failed probes in a row",
                                false)))
                .toList();
        return new Verdict(
                new TargetId(RuleBench.name().name(), A),
                region,
                Verdict.State.UNHEALTHY,
                NOW,
                Optional.of(FailureClass.STATUS),
                3,
                3,
                votes,
                "they agree");
    }
}
