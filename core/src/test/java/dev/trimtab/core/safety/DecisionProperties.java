package dev.trimtab.core.safety;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.NameSpecBuilder;
import dev.trimtab.builder.SpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.Planner;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.StateWithRelapses;
import dev.trimtab.core.plan.StepClock;
import dev.trimtab.core.plan.TargetMemory;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.plan.Why;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.Fact;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.seeds.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What holds for every decision, whatever the health, states, capacities, rules, drains and pins are. */
class DecisionProperties {
    private static final Instant T0 = Instant.parse("2026-11-24T10:00:00Z");
    private static final SteeredName NAME = SteeredName.of("www.steer.example.com");
    private static final RegionId EU = new RegionId("eu");
    private static final List<RegionId> REGIONS = List.of(RegionId.DEFAULT, EU);

    /** Enough for all users to leave several targets, and for the first step of every return. */
    private static final int DECISIONS_MAX = 12;

    @Test
    void decisions_come_to_an_end() {
        Seeds.forAll(300, random -> {
            Situation after = settled(situation(random, true), Optional.empty());
            assertThat(decide(after).decision().writes())
                    .as("still changes %s", after.current())
                    .isFalse();
        });
    }

    @Test
    void what_happens_in_one_region_moves_no_users_of_another() {
        Seeds.forAll(300, random -> {
            Situation all = situation(random, false);
            TreeMap<RegionId, SortedMap<CdnId, Verdict>> verdicts = new TreeMap<>(all.verdicts());
            TreeMap<CdnId, Verdict> healthy = new TreeMap<>();
            all.verdicts(EU).keySet().forEach(cdn -> healthy.put(cdn, verdict(cdn, EU, Verdict.State.HEALTHY)));
            verdicts.put(EU, healthy);
            TreeMap<TargetStates.Key, StateWithRelapses> states =
                    new TreeMap<>(all.targetStates().byRegionAndCdn());
            states.replaceAll((key, state) -> key.region().equals(EU) ? StateWithRelapses.IN : state);
            Shares configured = all.name().configuredShares(EU).orElseThrow();
            TreeMap<RegionId, Shares> shares =
                    new TreeMap<>(all.current().orElseThrow().shares());
            shares.put(EU, configured);
            Situation calm = with(
                    all,
                    all.regions(),
                    all.name(),
                    verdicts,
                    Interventions.NONE,
                    new Plan(NAME, shares, new TreeMap<>()),
                    new TargetStates(states));

            assertThat(settled(calm, Optional.empty()).current().orElseThrow().in(EU))
                    .isEqualTo(configured);
        });
    }

    @Test
    void a_region_fails_over_as_if_it_was_alone_whatever_rules_hold_in_another() {
        AtomicInteger failovers = new AtomicInteger();
        Seeds.forAll(1_000, random -> {
            Situation both = situation(random, false);
            Shares before = both.current().orElseThrow().in(RegionId.DEFAULT);
            Decision alone = decide(with(
                            both,
                            List.of(RegionId.DEFAULT),
                            both.name(),
                            new TreeMap<>(Map.of(RegionId.DEFAULT, both.verdicts(RegionId.DEFAULT))),
                            Interventions.NONE,
                            new Plan(NAME, new TreeMap<>(Map.of(RegionId.DEFAULT, before))),
                            both.targetStates()))
                    .decision();
            if (alone.writes() && alone.move() == Move.ESCAPE) {
                failovers.incrementAndGet();
                Decision together = decide(both).decision();

                assertThat(together.writes()).as(together.because()).isTrue();
                assertThat(together.wanted().orElseThrow().in(RegionId.DEFAULT))
                        .isEqualTo(alone.wanted().orElseThrow().in(RegionId.DEFAULT));
            }
        });
        assertThat(failovers.get()).isGreaterThan(200);
    }

    @Test
    @Tag("slow")
    void no_share_rises_above_the_limit_of_a_rule() {
        Seeds.forAll(500, random -> {
            Situation before = situation(random, true);
            Plan after = settled(before, Optional.empty()).current().orElseThrow();

            for (SafetyRuleSpec rule : before.spec().safetyRules()) {
                rule.cdn()
                        .ifPresent(cdn -> REGIONS.forEach(
                                region -> assertThat((long) after.in(region).of(cdn))
                                        .isLessThanOrEqualTo(Math.max(
                                                rule.limit(),
                                                before.published().in(region).of(cdn)))));
            }
        });
    }

    @Test
    void no_target_gains_users_that_fails_is_drained_or_is_unknown() {
        Seeds.forAll(1_000, random -> {
            Situation before = situation(random, true);
            Decider.Outcome outcome = decide(before);
            if (!outcome.decision().writes()) {
                return;
            }
            Plan wanted = outcome.decision().wanted().orElseThrow();
            for (RegionId region : REGIONS) {
                if (before.interventions().pinOf(NAME, region).isPresent()) {
                    continue;
                }
                wanted.in(region).bp().forEach((cdn, bp) -> {
                    if (bp > before.current().orElseThrow().in(region).of(cdn)) {
                        // An operator's own move needs no quorum.
                        Verdict.State state = before.verdict(region, cdn).state();
                        assertThat(state.usable()
                                        || (state == Verdict.State.UNKNOWN
                                                && outcome.decision().move() == Move.OPERATOR))
                                .as("%s in %s is %s", cdn, region, state)
                                .isTrue();
                        assertThat(outcome.situation().interventions().drainOf(NAME, region, cdn))
                                .isEmpty();
                    }
                });
            }
        });
    }

    @Test
    void the_order_of_targets_and_regions_changes_no_decision() {
        Seeds.forAll(300, random -> {
            Situation one = situation(random, true);
            Situation other = with(
                    one,
                    one.regions().reversed(),
                    one.name().with(one.name().targets().reversed()),
                    one.verdicts(),
                    one.interventions(),
                    one.current().orElseThrow(),
                    one.targetStates());

            assertThat(decide(other).decision().wanted().map(Plan::shares))
                    .isEqualTo(decide(one).decision().wanted().map(Plan::shares));
        });
    }

    @Test
    @Tag("slow")
    void a_name_that_is_quickly_found_settled_has_nothing_to_move() {
        AtomicInteger found = new AtomicInteger();
        Seeds.forAll(600, random -> {
            Situation one = situation(random, random.nextBoolean());
            Situation after = settled(one, Optional.of(Verdict.State.HEALTHY));
            if (after.settled()) {
                found.incrementAndGet();
                for (Why why : Why.values()) {
                    assertThat(new Planner(after).propose(why, Planner.Refused.NOTHING))
                            .isEmpty();
                }
            }
        });
        assertThat(found.get()).isGreaterThan(50);
    }

    /** The situation after all decisions at one time. */
    private static Situation settled(Situation first, Optional<Verdict.State> health) {
        Situation now = health.map(state -> {
                    TreeMap<RegionId, SortedMap<CdnId, Verdict>> all = new TreeMap<>();
                    first.verdicts().forEach((region, byCdn) -> {
                        TreeMap<CdnId, Verdict> same = new TreeMap<>();
                        byCdn.keySet().forEach(cdn -> same.put(cdn, verdict(cdn, region, state)));
                        all.put(region, same);
                    });
                    return with(
                            first,
                            first.regions(),
                            first.name(),
                            all,
                            Interventions.NONE,
                            first.current().orElseThrow(),
                            TargetStates.NONE);
                })
                .orElse(first);
        for (int i = 0; i < DECISIONS_MAX; i++) {
            Decider.Outcome outcome = decide(now);
            boolean writes = outcome.decision().writes();
            TargetStates states =
                    TargetMemory.after(outcome.situation(), outcome.moves().filter(moves -> writes));
            if (!writes && states.equals(now.targetStates())) {
                return now;
            }
            Plan plan = writes
                    ? outcome.decision().wanted().orElseThrow()
                    : now.current().orElseThrow();
            now = with(now, now.regions(), now.name(), now.verdicts(), now.interventions(), plan, states);
        }
        return now;
    }

    private static Decider.Outcome decide(Situation situation) {
        return Decider.decide(
                new Decider.Input(situation, List.of(), SafetyContext.NONE, Optional.empty(), Optional.of(1L)));
    }

    private static Situation with(
            Situation old,
            List<RegionId> regions,
            NameSpec name,
            SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts,
            Interventions interventions,
            Plan current,
            TargetStates states) {
        return new Situation(
                        old.spec(),
                        name,
                        regions,
                        verdicts,
                        interventions,
                        Optional.of(current),
                        Optional.empty(),
                        states,
                        old.division(),
                        old.signals(),
                        old.gates(),
                        new StepClock(old.now()))
                .withPresentStates();
    }

    /** @param limited whether there are capacities, drains, pins and single answers */
    private static Situation situation(SplittableRandom random, boolean limited) {
        int targets = 2 + random.nextInt(4);
        SpecBuilder spec = Specs.empty();
        NameSpecBuilder name = Specs.name(NAME).regions(REGIONS);
        TreeMap<RegionId, SortedMap<CdnId, Verdict>> verdicts = new TreeMap<>();
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        TreeMap<TargetStates.Key, StateWithRelapses> states = new TreeMap<>();
        List<CdnId> cdns = new ArrayList<>();
        for (int i = 0; i < targets; i++) {
            CdnId cdn = new CdnId("cdn-" + i);
            cdns.add(cdn);
            CdnKind kind = i == targets - 1 && targets > 3 ? CdnKind.ORIGIN : CdnKind.EDGE;
            spec.cdn(Specs.cdn(cdn, kind)
                    .maxShareBp(limited && random.nextBoolean() ? 2_000 + random.nextInt(8_000) : Shares.WHOLE));
            name.target(cdn, kind == CdnKind.ORIGIN ? 0 : 10 * (1 + random.nextInt(5)));
        }
        for (RegionId region : REGIONS) {
            TreeMap<CdnId, Verdict> here = new TreeMap<>();
            TreeMap<CdnId, Long> held = new TreeMap<>(Map.of(cdns.getFirst(), 1L));
            for (CdnId cdn : cdns) {
                here.put(
                        cdn,
                        verdict(cdn, region, List.of(Verdict.State.values()).get(random.nextInt(4))));
                held.merge(cdn, (long) random.nextInt(4), Long::sum);
                states.put(new TargetStates.Key(region, cdn), StateWithRelapses.IN.with(state(random)));
            }
            verdicts.put(region, here);
            shares.put(region, Shares.inProportion(held));
        }
        return new Situation(
                        spec.name(name).safetyRules(rules(random, cdns)).build(),
                        name.build(),
                        REGIONS,
                        verdicts,
                        limited ? interventions(random, cdns) : Interventions.NONE,
                        Optional.of(new Plan(NAME, shares, new TreeMap<>())),
                        Optional.empty(),
                        new TargetStates(states),
                        limited && random.nextInt(8) == 0 ? ShareDivision.ONE_OF : ShareDivision.WEIGHTS,
                        LoadSignals.NONE,
                        new TreeMap<>(),
                        new StepClock(T0))
                .withPresentStates();
    }

    private static List<SafetyRuleSpec> rules(SplittableRandom random, List<CdnId> cdns) {
        List<SafetyRuleSpec> rules = new ArrayList<>();
        for (int left = random.nextInt(3); left > 0; left--) {
            Fact fact = List.of(Fact.SHARE_OF, Fact.SHARE_MOVED, Fact.ORIGIN_SHARE, Fact.EDGES_LIVE)
                    .get(random.nextInt(4));
            boolean count = fact == Fact.EDGES_LIVE;
            rules.add(new SafetyRuleSpec(
                    "rule-" + left,
                    fact,
                    Optional.of(cdns.get(random.nextInt(cdns.size()))).filter(any -> fact == Fact.SHARE_OF),
                    count ? SafetyRuleSpec.Bound.AT_LEAST : SafetyRuleSpec.Bound.AT_MOST,
                    count ? random.nextInt(1, 3) : random.nextInt(1_000, 9_000),
                    Duration.ZERO));
        }
        return rules;
    }

    private static Interventions interventions(SplittableRandom random, List<CdnId> cdns) {
        Intervention.Claim claim =
                new Intervention.Claim("anna", "work", T0.minusSeconds(60), T0.plusSeconds(600), new TreeSet<>());
        List<Intervention> all = new ArrayList<>();
        if (random.nextInt(4) == 0) {
            all.add(new Intervention.Drain("d1", cdns.getLast(), new TreeSet<>(), new TreeSet<>(), claim));
        }
        if (random.nextInt(6) == 0) {
            Shares pinned = Shares.inProportion(Map.of(cdns.getFirst(), 1L));
            all.add(new Intervention.Pin("p1", NAME, Optional.of(EU), pinned, claim));
        }
        return all.isEmpty() ? Interventions.NONE : new Interventions(Collections.unmodifiableList(all));
    }

    private static TargetState state(SplittableRandom random) {
        return switch (random.nextInt(5)) {
            case 0 ->
                new TargetState.Out(
                        T0.minusSeconds(3_600), Duration.ofMinutes(20), Optional.of(T0.minusSeconds(2_000)));
            case 1 -> new TargetState.Returning(1_000, T0.minusSeconds(400), T0.minusSeconds(1_000));
            default -> new TargetState.In();
        };
    }

    private static Verdict verdict(CdnId cdn, RegionId region, Verdict.State state) {
        return new Verdict(
                new TargetId(NAME, cdn), region, state, T0.minusSeconds(900), Optional.empty(), 3, 3, List.of(), "");
    }
}
