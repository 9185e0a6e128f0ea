package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.FailureClass;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says for each region why its shares are what they are, and what they wait for. */
public final class PlanReasons {
    public static final String CONFIGURED = "configured weights";

    private final Situation situation;
    private final ReturnConditions returns;

    private PlanReasons(Situation situation) {
        this.situation = situation;
        this.returns = new ReturnConditions(situation);
    }

    /**
     * The same plan with its reasons.
     *
     * @param notes what limited or held moves, by region
     */
    public static Plan explained(Situation situation, Plan plan, SortedMap<RegionId, List<String>> notes) {
        PlanReasons reasons = new PlanReasons(situation);
        TreeMap<RegionId, List<String>> all = new TreeMap<>();
        plan.shares().forEach((region, shares) -> {
            List<String> ofRegion = situation
                    .pin(region)
                    .map(pin -> List.of("pinned by " + pin.claim().actor() + ": "
                            + pin.claim().reason()))
                    .orElseGet(() -> reasons.of(region, shares, notes.getOrDefault(region, List.of())));
            all.put(region, ofRegion.isEmpty() ? List.of(reasons.byWeight(plan)) : ofRegion);
        });
        return new Plan(plan.name(), plan.shares(), all);
    }

    /** Says so when the configured shares would exceed a capacity. A provider with one answer never has them. */
    private String byWeight(Plan plan) {
        TreeMap<RegionId, Shares> configured = new TreeMap<>(plan.shares());
        configured.replaceAll(
                (region, shares) -> situation.name().configuredShares(region).orElse(shares));
        boolean fits = situation.division() == ShareDivision.ONE_OF
                || configured.equals(plan.shares())
                || situation.limits().suffice(new Plan(plan.name(), configured));
        return fits ? CONFIGURED : CONFIGURED + ", as far as capacities allow";
    }

    /** The reasons of a name without problems. */
    public static Plan configured(Plan plan) {
        TreeMap<RegionId, List<String>> reasons = new TreeMap<>();
        plan.shares().keySet().forEach(region -> reasons.put(region, List.of(CONFIGURED)));
        return plan.reasons().equals(reasons) ? plan : new Plan(plan.name(), plan.shares(), reasons);
    }

    private List<String> of(RegionId region, Shares shares, List<String> notes) {
        List<String> reasons = new ArrayList<>();
        situation.cdns().filter(cdn -> !situation.sorryPage(cdn)).forEach(cdn -> {
            health(reasons, region, cdn, shares.of(cdn));
            // The planner has noted the steps of returns.
            if (shares.of(cdn) <= situation.publishedBp(region, cdn) || situation.in(region, cdn)) {
                state(reasons, region, cdn);
            }
        });
        reasons.addAll(notes);
        return List.copyOf(reasons);
    }

    private void health(List<String> reasons, RegionId region, CdnId cdn, int share) {
        Verdict verdict = situation.verdict(region, cdn);
        boolean used = share > 0 || situation.weight(region, cdn) > 0;
        switch (verdict.state()) {
            case UNHEALTHY ->
                reasons.add(cdn + " is unhealthy ("
                        + verdict.cause().map(FailureClass::word).orElse("failing") + "): " + verdict.reason());
            case UNKNOWN, ORIGIN_FAULT -> {
                if (used) {
                    reasons.add(cdn + " keeps " + Shares.percent(share) + ": " + verdict.reason());
                }
            }
            case HEALTHY, DEGRADED -> {}
        }
        // A closed gate may be the reason why the probes fail.
        situation.barred(cdn).ifPresent(why -> reasons.add(cdn + " gets no more share: " + why));
    }

    private void state(List<String> reasons, RegionId region, CdnId cdn) {
        if (situation.drain(region, cdn).isPresent()) {
            reasons.add(cdn + " is drained by an operator"
                    + (new Departures(situation, region, none -> false).lastResort(cdn)
                            ? ", but gets users as a last resort: every other edge has failed since"
                            : ""));
            return;
        }
        boolean fails = situation.verdict(region, cdn).state() == Verdict.State.UNHEALTHY;
        int held = situation.publishedBp(region, cdn);
        if (held > 0 && held >= situation.configuredBp(region, cdn)) {
            return;
        }
        switch (situation.state(region, cdn)) {
            case TargetState.Out out when !fails -> reasons.add(cdn + returns.missing(out, region, cdn));
            case TargetState.Eased eased when !fails -> reasons.add(cdn + returns.missing(eased, region, cdn));
            case TargetState.Returning returning
            when !fails ->
                reasons.add(cdn + " returns in steps, now " + Shares.percent(situation.publishedBp(region, cdn))
                        + returns.missingForStep(region, cdn));
            default -> {}
        }
    }
}
