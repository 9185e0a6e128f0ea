package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.RegionSummary;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.FailureClass;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says for each region why its shares are what they are, and what they wait for. */
public final class PlanReasons {
    public static final String CONFIGURED = "configured weights";
    public static final String AS_PLANNED = "shares are as planned";

    /** Follows a reason about a pin where a provider holds one answer. */
    public static final String ONE_ANSWER = "; a provider without weights gives all users to the pin's largest share";

    private PlanReasons() {}

    /** The end of a wait, as part of a sentence. */
    static String until(Instant end) {
        return " until " + end.truncatedTo(ChronoUnit.SECONDS);
    }

    /**
     * The same plan with its reasons.
     *
     * @param notes what limited or held moves, by region
     */
    public static Plan explained(Situation situation, Plan plan, SortedMap<RegionId, List<String>> notes) {
        TreeMap<RegionId, List<String>> all = new TreeMap<>();
        plan.shares().forEach((region, shares) -> {
            List<String> ofRegion = situation
                    .writablePin(region)
                    .map(pin -> pinned(situation, region, pin))
                    .orElseGet(() -> of(situation, region, shares, notes.getOrDefault(region, List.of())));
            all.put(region, ofRegion.isEmpty() ? withoutFaults(situation, plan, region) : ofRegion);
        });
        return new Plan(plan.name(), plan.shares(), all);
    }

    private static List<String> pinned(Situation situation, RegionId region, Intervention.Pin pin) {
        String oneAnswer = situation.oneAnswer() ? ONE_ANSWER : "";
        return Stream.concat(
                        Stream.of("pinned by " + pin.claim().actor() + ": "
                                + pin.claim().reason() + oneAnswer),
                        situation
                                .targets(region)
                                .filter(target ->
                                        target.drained() && pin.shares().of(target.cdn()) > 0)
                                .map(target ->
                                        "the drain of " + target + " has no effect until pin " + pin.id() + " ends"))
                .toList();
    }

    /** The reasons of a region for which nothing was noted. */
    private static List<String> withoutFaults(Situation situation, Plan plan, RegionId region) {
        Stream<String> emptied = situation
                .probed(region)
                .filter(from -> from.standsIn() && from.shareIn(plan) < from.heldBp())
                .map(from -> "users leave " + from + ", which has no weight");
        return Stream.concat(Stream.of(byWeight(situation, plan, region)), emptied)
                .toList();
    }

    /**
     * Says so when the configured shares would exceed a capacity: in all regions, or in this one beside what the others have. A provider
     * with one answer never has them.
     */
    private static String byWeight(Situation situation, Plan plan, RegionId region) {
        TreeMap<RegionId, Shares> shares = new TreeMap<>(plan.shares());
        shares.replaceAll(
                (each, planned) -> situation.name().configuredShares(each).orElse(planned));
        Plan everywhere = new Plan(plan.name(), shares);
        boolean fits = situation.oneAnswer()
                || Stream.of(everywhere, plan.with(region, everywhere.in(region)))
                        .allMatch(configured -> configured.sameSharesAs(plan)
                                || situation.limits().suffice(configured));
        return fits ? CONFIGURED : CONFIGURED + ", as far as capacities allow";
    }

    /** By region, why targets keep their users although some of their requests fail. */
    private static SortedMap<RegionId, List<String>> toleratedErrors(Situation situation) {
        TreeMap<RegionId, List<String>> reasons = new TreeMap<>();
        situation
                .probedInAllRegions()
                .filter(target -> target.heldBp() > 0 && target.failsPartly())
                .forEach(target -> new PartialMoves(situation, target.region(), Planner.Refused.NOTHING)
                        .whyNoneLeave(target)
                        .ifPresent(why -> reasons.computeIfAbsent(target.region(), added -> new ArrayList<>())
                                .add(target + " is degraded and keeps " + target.shareInWords(target.heldBp()) + ": "
                                        + why)));
        return reasons;
    }

    /** The reasons of a name without problems. */
    public static Plan configured(Plan plan) {
        TreeMap<RegionId, List<String>> reasons = new TreeMap<>();
        plan.shares().keySet().forEach(region -> reasons.put(region, List.of(CONFIGURED)));
        return plan.reasons().equals(reasons) ? plan : new Plan(plan.name(), plan.shares(), reasons);
    }

    private static List<String> of(Situation situation, RegionId region, Shares shares, List<String> notes) {
        List<String> reasons = new ArrayList<>();
        situation.probed(region).forEach(target -> {
            int share = shares.of(target.cdn());
            health(target, share).ifPresent(reasons::add);
            if (share > target.heldBp() && target.servesHalfOfPages()) {
                reasons.add(
                        target
                                + " serves at least half of the pages, so it takes the users of a target that serves far fewer");
            }
            // A closed gate may be the reason why the probes fail.
            target.barred().ifPresent(why -> reasons.add(target + " gets no more share: " + why));
            tooSmallForOneAnswer(target, shares).ifPresent(reasons::add);
            // The planner has noted why a share changes.
            if (share == target.heldBp() || target.drained()) {
                state(target).ifPresent(reasons::add);
            }
        });
        situation
                .targets(region)
                .filter(page -> page.sorryPage() && shares.of(page.cdn()) < page.heldBp())
                .forEach(page -> reasons.add("users leave the sorry page " + page));
        situation
                .current()
                .ifPresent(plan -> situation.removed(plan.in(region)).stream()
                        .filter(cdn -> shares.of(cdn) == 0)
                        .forEach(cdn -> reasons.add(cdn + " is no longer a target")));
        reasons.addAll(notes);
        situation
                .pin(region)
                .ifPresent(pin ->
                        reasons.add("pin " + pin.id() + " of " + pin.claim().actor() + " contains the removed CDN "
                                + situation.removed(pin.shares()).getFirst()));
        return List.copyOf(reasons);
    }

    /** Why the one answer of a region is not a CDN with a higher weight. */
    private static Optional<String> tooSmallForOneAnswer(Target target, Shares shares) {
        Situation situation = target.situation();
        boolean passedOver = situation.oneAnswer()
                && situation.current().isPresent()
                && target.availableEdge()
                && shares.of(target.cdn()) == 0
                && target.others().noneMatch(other -> shares.of(other.cdn()) > 0 && other.weight() >= target.weight());
        return passedOver
                ? situation
                        .limits()
                        .tooSmallForAll(target, CapacityLimits.Use.LASTING)
                        .map(limit -> target + " has a higher weight, but no room for all users: " + limit)
                : Optional.empty();
    }

    private static Optional<String> health(Target target, int share) {
        Verdict verdict = target.verdict();
        if (target.unhealthy()) {
            return Optional.of(target + " is unhealthy ("
                    + verdict.cause().map(FailureClass::word).orElse("failing") + "): " + verdict.reason());
        }
        if (share > 0 && target.usable() && target.regionalOutage().isPresent()) {
            return Optional.of(target + " is down in some regions (" + target.healthInNumbers() + ")");
        }
        String users = share == 0
                ? (target.heldBp() == 0 ? " has no users" : " loses its users")
                : (share == target.heldBp() ? " keeps " : " gets ") + Shares.percent(share);
        return !target.usable() && (share > 0 || target.weight() > 0)
                ? Optional.of(target + users + ": " + verdict.reason())
                : Optional.empty();
    }

    private static Optional<String> state(Target target) {
        if (target.drained()) {
            return Optional.of(target + " is drained by an operator"
                    + (target.lastResort()
                            ? ", but gets users as a last resort: every other edge has failed since"
                            : ""));
        }
        // While others are away, a return goes beyond the configured share.
        boolean full = !target.returning()
                && target.heldBp() > 0
                && target.heldBp() >= target.configuredBp()
                && (target.weight() == 0 || !target.situation().anyStandsIn(target.region()));
        return full || target.unhealthy() ? Optional.empty() : target.returns().missing();
    }

    // ---- one sentence for all regions

    /** For example "default: edge-a 50 %, edge-b 50 % → edge-b 100 % (edge-a is unhealthy …)". */
    public static String whyChanged(Situation situation, Plan wanted) {
        TreeMap<RegionId, String> sentences = new TreeMap<>();
        wanted.shares().forEach((region, shares) -> {
            Optional<Shares> before = situation.current().map(plan -> plan.in(region));
            if (!before.equals(Optional.of(shares))) {
                sentences.put(
                        region,
                        before.map(old -> old + " → ").orElse("") + shares + " ("
                                + String.join("; ", wanted.reasons().getOrDefault(region, List.of())) + ")");
            }
        });
        Stream<String> removed = situation.removedRegions().stream()
                .map(region -> region + ": " + situation.current().orElseThrow().in(region) + " → " + wanted.in(region)
                        + " (no longer steered separately)");
        return Stream.concat(Stream.of(summary(situation, sentences)).filter(text -> !text.isEmpty()), removed)
                .collect(Collectors.joining(" | "));
    }

    /** Why the published plan stays; and why users stay on a failing target, if there are any. */
    public static String whyKept(Situation situation, Plan current) {
        SortedMap<RegionId, String> reasons = joined(current.reasons());
        Set<RegionId> failing = situation.allTargets().stream()
                .filter(target -> target.verdict().state().fails() && target.shareIn(current) > 0)
                .map(Target::region)
                .collect(Collectors.toSet());
        if (!failing.isEmpty()) {
            reasons.keySet().retainAll(failing);
            return "users stay on a failing target: " + summary(situation, reasons);
        }
        reasons.values().removeIf(reason -> reason.startsWith(CONFIGURED));
        joined(toleratedErrors(situation))
                .forEach((region, text) -> reasons.merge(region, text, (first, more) -> first + "; " + more));
        return reasons.isEmpty() ? AS_PLANNED : summary(situation, reasons);
    }

    public static String whyUnpublished(Situation situation, SortedMap<RegionId, List<String>> notes) {
        return summary(situation, joined(notes));
    }

    private static String summary(Situation situation, SortedMap<RegionId, String> sentences) {
        return RegionSummary.of(sentences, situation.regions().size()).stream()
                .map(summary -> summary.where("") + ": " + summary.what())
                .collect(Collectors.joining(" | "));
    }

    private static SortedMap<RegionId, String> joined(SortedMap<RegionId, List<String>> texts) {
        TreeMap<RegionId, String> joined = new TreeMap<>();
        texts.forEach(
                (region, all) -> joined.put(region, all.stream().distinct().collect(Collectors.joining("; "))));
        return joined;
    }
}
