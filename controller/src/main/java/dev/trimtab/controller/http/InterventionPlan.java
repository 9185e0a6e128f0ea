package dev.trimtab.controller.http;

import dev.trimtab.controller.http.PlanAnswer.Change;
import dev.trimtab.controller.http.PlanAnswer.SentDestination;
import dev.trimtab.controller.http.PlanAnswer.Warning;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.Sha256;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.safety.Decider;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.LastEdge;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.safety.SafetyReview;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.whatif.Destination;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The effects of an intervention or of its end.
 *
 * @param decisions the decisions for the names that it concerns
 * @param lastEdges refusals of a drain that the API reports as a conflict
 * @param heldBack changes that automation would write now without any freeze, and that this freeze prevents
 */
record InterventionPlan(
        Intervention intervention,
        RoundView round,
        SortedMap<SteeredName, Decision> decisions,
        SortedMap<SteeredName, RuleResult> lastEdges,
        SortedMap<SteeredName, Decision> heldBack) {

    /** @param interventions all interventions that would be active then */
    static InterventionPlan of(Intervention of, RoundView round, List<Intervention> interventions, ApiPorts ports) {
        TreeMap<SteeredName, Decision> decisions = new TreeMap<>(ports.dryRun().apply(of, interventions));
        decisions.keySet().removeIf(name -> !affects(of, round, name));
        TreeMap<SteeredName, RuleResult> lastEdges = new TreeMap<>();
        TreeMap<SteeredName, Decision> heldBack = new TreeMap<>();
        // Only another drain in force makes a conflict; otherwise the safety rule blocks the drain.
        boolean others = interventions.stream()
                .anyMatch(other ->
                        other instanceof Intervention.Drain && !other.id().equals(of.id()));
        if (others && of instanceof Intervention.Drain drain && !drain.claim().ended()) {
            decisions.forEach(
                    (name, decision) -> LastEdge.refusalIn(decision).ifPresent(hold -> lastEdges.put(name, hold)));
        }
        if (of instanceof Intervention.Freeze freeze && !freeze.claim().ended()) {
            heldBack.putAll(ports.dryRun()
                    .apply(
                            of,
                            interventions.stream()
                                    .filter(one -> !(one instanceof Intervention.Freeze))
                                    .toList()));
            heldBack.entrySet().removeIf(one -> !holdsBack(freeze, round, one.getKey(), one.getValue()));
        }
        return new InterventionPlan(of, round, decisions, lastEdges, heldBack);
    }

    private static boolean affects(Intervention intervention, RoundView view, SteeredName name) {
        NameView shown = view.names().get(name);
        if (shown == null || !intervention.concerns(name)) {
            return false;
        }
        // A CDN that is no longer a target may still have users.
        return !(intervention instanceof Intervention.Drain drain)
                || shown.spec().target(drain.cdn()).isPresent()
                || shown.uses(drain.cdn());
    }

    private static boolean holdsBack(Intervention.Freeze freeze, RoundView round, SteeredName name, Decision unfrozen) {
        NameView seen = round.names().get(name);
        if (seen == null || !freeze.concerns(name)) {
            return false;
        }
        boolean written = switch (unfrozen.disposition()) {
            case WRITE -> true;
            // This controller only stands by because it does not lead; the leader would write.
            case STAND_BY ->
                round.lease().isEmpty() && seen.spec().steered() && seen.spec().automation() == Automation.AUTO;
            case KEEP, HOLD, RECORD_ONLY, AWAIT_APPROVAL -> false;
        };
        return written
                && Decider.frozen(seen.spec(), unfrozen.current(), unfrozen.move(), new Interventions(List.of(freeze)));
    }

    /** @throws ApiProblem when a safety rule blocks it */
    void requireAllowed() {
        refuseReleased();
        refuseLastEdge();
        refuseHeld();
    }

    /** The configured weights cannot be set for a name that is released already. */
    private void refuseReleased() {
        if (intervention instanceof Intervention.Freeze freeze && freeze.scope() == Intervention.Freeze.Scope.WEIGHTS) {
            decisions.keySet().stream()
                    .filter(name -> Objects.requireNonNull(round.names().get(name))
                            .release()
                            .isPresent())
                    .findFirst()
                    .ifPresent(name -> {
                        throw new ApiProblem(
                                ApiProblem.Code.CONFLICT,
                                name + " is released already, so its weights cannot be set: resume it first");
                    });
        }
    }

    private void refuseHeld() {
        TreeMap<SteeredName, RuleResult> holds = new TreeMap<>();
        decisions.forEach((name, decision) -> decision.refusal().ifPresent(hold -> holds.put(name, hold)));
        if (!intervention.changesShares() || holds.isEmpty()) {
            return;
        }
        RuleResult first = holds.firstEntry().getValue();
        String otherwise = SafetyReview.overridable(first.rule())
                ? "; or leave out this name"
                : "; this rule cannot be overridden, but you can leave out this name";
        throw new ApiProblem(
                ApiProblem.Code.SAFETY_RULE_BLOCKED,
                holds.firstKey() + " is blocked by rule " + first.rule() + ": " + first.reason() + "; lifted by: "
                        + first.lifts() + otherwise,
                new ApiProblem.Refusal(List.of(), blocked(holds)));
    }

    private static List<ApiProblem.BlockedName> blocked(SortedMap<SteeredName, RuleResult> holds) {
        return holds.entrySet().stream()
                .map(hold ->
                        new ApiProblem.BlockedName(RuleResult.Ruling.of(Optional.of(hold.getValue())), hold.getKey()))
                .toList();
    }

    /** Refuses a drain of the last usable edge, like a drill, and names the rule that the operator can override. */
    private void refuseLastEdge() {
        if (lastEdges.isEmpty()) {
            return;
        }
        List<String> objections = new ArrayList<>();
        lastEdges.forEach((name, hold) -> objections.add(name + ": " + hold.reason()));
        RuleResult first = lastEdges.firstEntry().getValue();
        throw new ApiProblem(
                ApiProblem.Code.CONFLICT,
                "the drain cannot start: " + objections.getFirst()
                        + (objections.size() > 1 ? "; and " + (objections.size() - 1) + " more names" : "")
                        + "; lifted by: " + first.lifts(),
                new ApiProblem.Refusal(objections, blocked(lastEdges)));
    }

    /** @throws ApiProblem when the plan has changed since the operator reviewed it */
    void requireDigest(String reviewed) {
        String digest = digest();
        if (!reviewed.equals(digest)) {
            throw new ApiProblem(
                    ApiProblem.Code.PLAN_CHANGED,
                    "you have reviewed plan " + reviewed + ", but the plan is now " + digest
                            + "; review it again with a dry run",
                    new ApiProblem.ChangedPlan(digest));
        }
    }

    PlanAnswer answer() {
        List<Change> names = new ArrayList<>();
        List<Warning> warnings = new ArrayList<>();
        List<Destination> destinations = new ArrayList<>();
        decisions.forEach((name, decision) -> {
            NameView view = round.names().get(name);
            if (view != null) {
                after(view, decision).ifPresent(plan -> destinations.addAll(Destination.of(view, plan)));
                names.add(Change.of(view, decision));
                warn(view, decision, warnings);
            }
        });
        if (round.lease().isEmpty()) {
            warnings.add(new Warning(
                    "waiting-for-leader",
                    "*",
                    "this controller does not lead; the intervention takes" + " effect once the leader has read it"));
        }
        if (decisions.isEmpty()) {
            warnings.add(new Warning("no-effect", "*", "this affects no configured name"));
        }
        destinations.stream().filter(Destination::worse).forEach(to -> warnings.add(Warning.failing(to, round.at())));
        boolean allowed = !intervention.changesShares()
                || decisions.values().stream()
                        .noneMatch(decision -> decision.refusal().isPresent());
        List<Change> held = new ArrayList<>();
        heldBack.forEach((name, decision) ->
                held.add(Change.of(Objects.requireNonNull(round.names().get(name)), decision)));
        boolean freezes = intervention instanceof Intervention.Freeze
                && !intervention.claim().ended();
        return new PlanAnswer(
                allowed,
                digest(),
                names,
                SentDestination.allOf(destinations, round.at()),
                warnings,
                freezes ? Optional.of(held) : Optional.empty());
    }

    /** The shares that users get then: the published ones, if nothing is written. */
    private Optional<Plan> after(NameView view, Decision decision) {
        boolean stays = intervention instanceof Intervention.Freeze freeze
                && !freeze.claim().ended()
                && freeze.scope() != Intervention.Freeze.Scope.WEIGHTS;
        Optional<Plan> published = view.publication().map(Publication::plan);
        return switch (decision.disposition()) {
            case HOLD, RECORD_ONLY, AWAIT_APPROVAL -> published;
            case KEEP, WRITE, STAND_BY -> stays ? published : decision.wanted().or(() -> published);
        };
    }

    /**
     * Adds warnings about known gaps of CDNs that would get more traffic, and about reasons why the plan would not be
     * written.
     */
    private void warn(NameView view, Decision decision, List<Warning> warnings) {
        SteeredName name = view.spec().name();
        if (view.spec().automation() == Automation.OBSERVE) {
            String follows = decision.move() == Move.OPERATOR
                    ? "automation is observe, but this is written because it is an operator's move"
                    : "automation is observe, so nothing is written";
            warnings.add(new Warning("mode-observe", name.value(), follows));
        }
        if (intervention instanceof Intervention.Drain drain && !drain.claim().ended()) {
            kept(drain, view, decision)
                    .ifPresent(keeps -> warnings.add(new Warning("keeps-share", name.value(), keeps)));
        }
        if (!view.spec().steered()) {
            warnings.add(new Warning("not-steered", name.value(), view.spec().notSteeredBecause()));
        }
        decision.wanted()
                .ifPresent(wanted -> view.spec().targets().stream()
                        .filter(target -> view.regions().stream()
                                .anyMatch(region -> wanted.in(region).of(target.cdn())
                                        > view.publication()
                                                .map(done ->
                                                        done.plan().in(region).of(target.cdn()))
                                                .orElse(0)))
                        .forEach(target -> round.spec()
                                .cdn(target.cdn())
                                .knownGaps()
                                .forEach(gap -> warnings.add(
                                        new Warning("known-gap", name.value(), target.cdn() + ": " + gap)))));
    }

    /**
     * The share that stays at the drained CDN, with the reason: a pin has priority, or no other target can take the
     * users.
     */
    private static Optional<String> kept(Intervention.Drain drain, NameView view, Decision decision) {
        return decision.wanted()
                .flatMap(wanted -> view.regions().stream()
                        .filter(region -> drain.covers(view.spec().name(), region, drain.cdn()))
                        .filter(region -> wanted.in(region).of(drain.cdn()) > 0)
                        .map(region -> drain.cdn() + " keeps "
                                + Shares.percent(wanted.in(region).of(drain.cdn())) + " in region " + region + ": "
                                + String.join("; ", wanted.reasons().getOrDefault(region, List.of())))
                        .reduce((one, other) -> one + ". " + other));
    }

    /** A digest over the plans of all affected names. */
    private String digest() {
        StringBuilder all = new StringBuilder();
        decisions.forEach((name, decision) -> all.append(name)
                .append(' ')
                .append(decision.wanted().map(plan -> plan.digest()).orElse("none"))
                .append('\n'));
        return Sha256.hex(all.toString()).substring(0, 16);
    }
}
