package dev.trimtab.core.control;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RuleResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The events of one step of a name: changed votes and verdicts, and a new decision. */
final class StepEvents {
    private StepEvents() {}

    /**
     * @param before the state before the step
     * @param verdicts by region and CDN, after the step
     */
    static List<Event> of(
            SteeredName name,
            NameState before,
            SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts,
            Decision decision) {
        List<Event> events = new ArrayList<>();
        verdicts.forEach((region, byCdn) -> {
            SortedMap<CdnId, Verdict> old =
                    before.health().verdicts().getOrDefault(region, Collections.emptySortedMap());
            byCdn.forEach((cdn, verdict) ->
                    addHealth(events, name, Optional.ofNullable(old.get(cdn)), verdict, decision.at()));
        });
        if (decision.writes() || !continues(before.decision(), decision)) {
            events.add(decided(name, decision));
        }
        return events;
    }

    @SuppressWarnings("ReferenceEquality") // unchanged votes are the same list
    private static void addHealth(
            List<Event> events, SteeredName name, Optional<Verdict> old, Verdict verdict, Instant now) {
        if (old.isPresent() && old.get().votes() != verdict.votes()) {
            addVotes(events, name, old.get(), verdict, now);
        }
        // Every target starts as UNKNOWN. That is not reported.
        Verdict.State before = old.map(Verdict::state).orElse(Verdict.State.UNKNOWN);
        if (before != verdict.state()) {
            events.add(verdict(name, old, verdict, now));
        }
    }

    /** Adds an event for each agent whose vote has changed. */
    private static void addVotes(List<Event> events, SteeredName name, Verdict old, Verdict verdict, Instant now) {
        for (int i = 0; i < verdict.votes().size(); i++) {
            Vote vote = verdict.votes().get(i);
            HealthState was = i < old.votes().size() && old.votes().get(i).sameVoter(vote)
                    ? old.votes().get(i).state()
                    : before(vote, old.votes());
            if (was != vote.state()) {
                events.add(Event.of(
                                Event.Type.HEALTH_CHANGED,
                                now,
                                name,
                                vote.vantage() + " sees "
                                        + verdict.target().cdn() + " " + was + " → " + vote.state()
                                        + ": " + vote.reason())
                        .with("vantage", vote.vantage())
                        .with("cdn", verdict.target().cdn())
                        .with("state", vote.state()));
            }
        }
    }

    /** The previous vote of the same agent over the same address family; the present one if there was none. */
    private static HealthState before(Vote vote, List<Vote> old) {
        return old.stream().filter(vote::sameVoter).findFirst().map(Vote::state).orElse(vote.state());
    }

    private static Event verdict(SteeredName name, Optional<Verdict> old, Verdict verdict, Instant now) {
        CdnId cdn = verdict.target().cdn();
        RegionId region = verdict.region();
        String was = old.map(o -> o.state() + " → ").orElse("");
        return Event.of(
                        Event.Type.VERDICT_CHANGED,
                        now,
                        name,
                        cdn + " in " + region + ": " + was + verdict.state() + ", " + verdict.reason())
                .with("cdn", cdn)
                .with("region", region)
                .with("state", verdict.state())
                .with("attribution", verdict.attribution())
                .with("cause", verdict.cause().map(Object::toString).orElse(""));
    }

    private static Event decided(SteeredName name, Decision decision) {
        Event.Type type = switch (decision.disposition()) {
            case WRITE -> Event.Type.DECISION_MADE;
            case HOLD -> Event.Type.DECISION_HELD;
            case AWAIT_APPROVAL -> Event.Type.PLAN_RECOMMENDED;
            case KEEP, RECORD_ONLY, STAND_BY -> Event.Type.DECISION_RECORDED;
        };
        Optional<RuleResult> hold = decision.heldBy();
        String held = hold.map(by -> "held by " + by.rule() + ": " + by.reason() + "; to lift it: " + by.lifts())
                .orElse("");
        // A held decision often has no other reason than its rule.
        String because = held.contains(decision.because()) ? "" : decision.because();
        Event event = Event.of(
                        type, decision.at(), name, held + (held.isEmpty() || because.isEmpty() ? "" : " — ") + because)
                .with("move", decision.move())
                .with("disposition", decision.disposition());
        if (hold.isPresent()) {
            event = event.with("rule", hold.get().rule());
        }
        if (decision.writes()) {
            event = withShares(event, decision.wanted().orElseThrow());
        }
        return decision.wanted().isPresent()
                ? event.with("digest", decision.wanted().get().digest())
                : event;
    }

    /** See {@link WaitingPlan}. */
    static Event withdrawn(SteeredName name, Generation plan, Plan restored, Instant now) {
        String sentence =
                "plan " + plan + " is withdrawn: no provider has taken it, and Trimtab would not accept it now";
        return withShares(
                Event.of(Event.Type.PLAN_WITHDRAWN, now, name, sentence).with("generation", plan), restored);
    }

    private static Event withShares(Event plain, Plan plan) {
        Event event = plain;
        for (Map.Entry<RegionId, Shares> region : plan.shares().entrySet()) {
            event = event.with("shares." + region.getKey(), region.getValue());
        }
        return event;
    }

    /** Whether the previous decision had the same result for the same reason. */
    static boolean continues(Optional<Decision> previous, Decision decision) {
        return previous.filter(before -> before.disposition() == decision.disposition()
                        && before.heldBy()
                                .map(RuleResult::rule)
                                .equals(decision.heldBy().map(RuleResult::rule))
                        && sameMoves(before, decision))
                .isPresent();
    }

    /** The size of a held move does not count: it changes every few seconds while a cache warms up. */
    private static boolean sameMoves(Decision before, Decision decision) {
        return decision.holds()
                ? before.move() == decision.move() && before.sources().equals(decision.sources())
                : before.wanted().map(Plan::shares).equals(decision.wanted().map(Plan::shares));
    }
}
