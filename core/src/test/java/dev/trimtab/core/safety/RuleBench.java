package dev.trimtab.core.safety;

import dev.trimtab.builder.CdnSpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.StepClock;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.safety.SafetyContext.Condition;
import dev.trimtab.core.safety.SafetyContext.ProviderProgress;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Input for the safety rules: two edges at 50/50, an origin with a capacity of 20 %, everything healthy, an unused
 * change budget. A test sets the differences.
 */
public final class RuleBench {
    public static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    public static final CdnId A = new CdnId("edge-a");
    public static final CdnId B = new CdnId("edge-b");
    public static final CdnId ORIGIN = new CdnId("origin");
    public static final ProviderId NS1 = new ProviderId("one");
    public static final ProviderId NS2 = new ProviderId("two");
    public static final Instant NOW = Instant.parse("2026-11-24T10:00:00Z");

    public final TreeMap<CdnId, CdnSpec> cdns = new TreeMap<>();
    public final TreeMap<RegionId, TreeMap<CdnId, Verdict>> verdicts = new TreeMap<>();
    public final List<TargetSpec> targets = new ArrayList<>(List.of(target(A, 50), target(B, 50), target(ORIGIN, 0)));
    public final List<Instant> changes = new ArrayList<>();
    public final Set<String> overridden = new TreeSet<>();
    public final TreeSet<ProviderId> lost = new TreeSet<>();
    public final List<SafetyRuleSpec> own = new ArrayList<>();
    public final TreeMap<Condition, Instant> satisfiedSince = new TreeMap<>();
    public Optional<Plan> current;
    public Plan wanted;
    public TargetStates states = TargetStates.NONE;
    public Move move = Move.ESCAPE;
    public ShareDivision division = ShareDivision.WEIGHTS;
    public LoadSignals signals = LoadSignals.NONE;
    public RecentFailovers recentFailovers = RecentFailovers.ALONE;
    public Optional<ProviderProgress> deliveryProgress = Optional.of(new ProviderProgress(1, 2));
    public Optional<Instant> evidenceAt = Optional.of(NOW.minusSeconds(1));

    public RuleBench() {
        cdn(Specs.edge(A));
        cdn(Specs.edge(B));
        cdn(Specs.origin(ORIGIN).maxShareBp(2_000));
        says(A, Verdict.State.UNHEALTHY);
        says(B, Verdict.State.HEALTHY);
        says(ORIGIN, Verdict.State.HEALTHY);
        current = Optional.of(plan(5_000, 5_000, 0));
        wanted = plan(0, 10_000, 0);
    }

    /** Adds or replaces a CDN; a new one needs a target. */
    public void cdn(CdnSpecBuilder cdn) {
        CdnSpec built = cdn.build();
        cdns.put(built.id(), built);
    }

    public void says(CdnId cdn, Verdict.State state) {
        says(RegionId.DEFAULT, cdn, state);
    }

    public void says(RegionId region, CdnId cdn, Verdict.State state) {
        verdicts.computeIfAbsent(region, it -> new TreeMap<>())
                .put(
                        cdn,
                        new Verdict(
                                new TargetId(WWW, cdn),
                                region,
                                state,
                                NOW,
                                Optional.empty(),
                                state == Verdict.State.UNKNOWN ? 1 : 3,
                                3,
                                List.of(),
                                state == Verdict.State.UNKNOWN
                                        ? "1 networks have a result, 2 needed"
                                        : "3 of 3 networks agree"));
    }

    public static Plan plan(int a, int b, int origin) {
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        shares.put(RegionId.DEFAULT, shares(Map.of(A, a, B, b, ORIGIN, origin)));
        return new Plan(WWW, shares, new TreeMap<>());
    }

    public static Shares shares(Map<CdnId, Integer> bp) {
        return new Shares(new TreeMap<>(bp));
    }

    public SafetyReview.Input input() {
        NameSpec name = name(targets);
        Spec spec = Specs.empty()
                .cdns(cdns.values())
                .names(List.of(name))
                .safetyRules(own)
                .build();
        Situation situation = new Situation(
                spec,
                name,
                List.copyOf(verdicts.keySet()),
                new TreeMap<>(verdicts),
                Interventions.NONE,
                current,
                Optional.empty(),
                states,
                division,
                signals,
                new TreeMap<>(),
                new StepClock(NOW));
        return new SafetyReview.Input(
                situation,
                current,
                wanted,
                move,
                changes,
                overridden,
                new SafetyContext(signals, recentFailovers, lost, evidenceAt, deliveryProgress, satisfiedSince));
    }

    public List<RuleResult> ask() {
        return SafetyReview.examine(input());
    }

    /** The first rule that blocks the plan; empty when none does. */
    public Optional<String> heldBy() {
        return ask().stream().filter(RuleResult::holds).map(RuleResult::rule).findFirst();
    }

    public RuleResult hold() {
        return ask().stream().filter(RuleResult::holds).findFirst().orElseThrow();
    }

    public static NameSpec name() {
        return name(List.of(target(A, 50), target(B, 50), target(ORIGIN, 0)));
    }

    private static NameSpec name(List<TargetSpec> targets) {
        return Specs.name(WWW).targets(targets).providers(List.of(NS1, NS2)).build();
    }

    public static TargetSpec target(CdnId cdn, int weight) {
        return Specs.target(cdn, weight, List.of(RegionId.DEFAULT));
    }
}
