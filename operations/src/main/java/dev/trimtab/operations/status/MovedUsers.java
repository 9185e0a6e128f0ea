package dev.trimtab.operations.status;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Intervention.Freeze.Scope;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.text.Sentence;
import dev.trimtab.operations.text.Times;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Names in the same situation whose DNS answers have left one CDN because it fails. Their users follow when their resolvers forget the old
 * answer.
 */
final class MovedUsers {
    /** The present state of the CDN, and whether DNS still sends users there. */
    enum Situation {
        FAILS_FOR_SOME,
        FAILS,
        WORKS_FOR_SOME,
        WORKS
    }

    private final RoundView round;
    private final CdnId cdn;
    private final Situation situation;
    private final ProblemBuilder problem;
    private final TreeSet<String> now = new TreeSet<>();
    private final TreeSet<VantageId> late = new TreeSet<>();
    private Instant since = Instant.MAX;
    private Optional<Instant> expires = Optional.empty();
    private Optional<Verdict> failing = Optional.empty();
    private Optional<Instant> failingSince = Optional.empty();
    private boolean errorsElsewhere;

    /** The largest and the smallest share of a name's users in one region who are still on the CDN. */
    private int stillBp;

    private int leastStillBp = Shares.WHOLE;
    private Optional<Instant> clean = Optional.empty();
    /** When users return, as far as nobody keeps them from it. */
    private String returns = "";

    private String held = "";

    /** Whether resolvers still have other answers than the name servers give. */
    private boolean cached;

    MovedUsers(RoundView round, CdnId cdn, Situation situation) {
        this.round = round;
        this.cdn = cdn;
        this.situation = situation;
        this.problem = new ProblemBuilder(
                ActiveProblem.Type.FAILOVER, cdn.value(), Event.Severity.WARNING, ProblemBuilder.NAMES);
    }

    static Situation situation(Impact impact, CdnId cdn) {
        boolean some = impact.answered().asking(cdn) > 0;
        return failing(impact.name(), new TargetStates.Key(impact.region(), cdn))
                        .filter(verdict -> verdict.state().fails())
                        .isPresent()
                ? some ? Situation.FAILS_FOR_SOME : Situation.FAILS
                : some ? Situation.WORKS_FOR_SOME : Situation.WORKS;
    }

    /**
     * @param impact what users of the name get in the region
     * @param fell when they had to leave
     */
    void add(Impact impact, TargetState state, Instant fell) {
        NameView name = impact.name();
        RegionId region = impact.region();
        AnsweredShares answered = impact.answered();
        int configured = name.spec()
                .target(cdn)
                .map(target -> name.spec().configuredBp(region, target))
                .orElse(0);
        problem.name(name).regions(List.of(region)).since(fell).shareBp(Math.max(0, configured - answered.asking(cdn)));
        since = fell.isBefore(since) ? fell : since;
        now.add(name.publication()
                .map(published -> published.plan().in(region))
                .filter(planned -> planned.bp().equals(answered.asking()))
                .map(Shares::toString)
                .orElse(""));
        cached |= !answered.users().equals(answered.asking());
        int hereBp = 0;
        for (FailingShare users : impact.failing()) {
            // Errors at a CDN that is not down are a problem of their own.
            if (!users.cdn().equals(cdn) || situation == Situation.WORKS || situation == Situation.WORKS_FOR_SOME) {
                errorsElsewhere |= users.usersBp() > 0;
            } else {
                problem.errorsBp(users.errorsBp(round.spec()));
                hereBp = users.usersBp();
            }
        }
        stillBp = Math.max(stillBp, hereBp);
        leastStillBp = Math.min(leastStillBp, hereBp);
        errorsElsewhere |= AnsweredShares.withoutAddressBp(round, name) > 0;
        late.addAll(answered.late());
        expires = answered.expires(cdn)
                .filter(until -> expires.filter(until::isBefore).isEmpty())
                .or(() -> expires);
        if (failing.isEmpty()) {
            failing = failing(name, new TargetStates.Key(region, cdn));
            failingSince = failing.filter(verdict -> verdict.state().fails()).map(name.targetStates()::since);
        }
        clean = clean.isEmpty() && state instanceof TargetState.Out out ? out.cleanSince() : clean;
        held(name, region)
                .ifPresentOrElse(
                        by -> held = held.isEmpty() ? by : held,
                        () -> returns = returns.isEmpty() ? returns(state) : returns);
    }

    /** What an operator has started that keeps the users from returning. */
    private static Optional<String> held(NameView name, RegionId region) {
        Interventions inForce = new Interventions(name.interventions());
        SteeredName id = name.spec().name();
        return inForce.pinOf(id, region)
                .<Intervention>map(pin -> pin)
                .or(() -> inForce.freezeOf(id, Scope.EVERYTHING))
                .or(() -> inForce.freezeOf(id, Scope.RETURNS))
                .map(by -> Sentence.RETURN_HELD.with(
                        "what", Phrases.kind(by),
                        "id", by.id(),
                        "actor", by.claim().actor()));
    }

    private String returns(TargetState state) {
        return switch (state) {
            case TargetState.Out out ->
                out.returnsAt()
                        .map(returns -> Sentence.RETURN_AT.with("returns", Times.of(returns, round.at())))
                        .orElse(Sentence.RETURN_AFTER.with("holdDown", out.holdDownText()));
            case TargetState.Eased eased -> Sentence.RETURN_IN_STEPS.text();
            case TargetState.In in -> "";
            case TargetState.Returning returning -> "";
            case TargetState.Drained drained -> "";
        };
    }

    /** The verdict of a CDN that is not healthy. */
    static Optional<Verdict> failing(NameView name, TargetStates.Key cdnInRegion) {
        return name.verdict(cdnInRegion.region(), cdnInRegion.cdn())
                .filter(verdict -> verdict.state() != Verdict.State.HEALTHY);
    }

    ActiveProblem problem() {
        return problem.what(what())
                .cdns(List.of(cdn))
                .action(action())
                .waitsFor(returns.isEmpty() ? held : returns)
                .remedy(Remedy.Look.explain(problem.firstName()))
                .build();
    }

    private String action() {
        if (stillBp > 0) {
            return situation == Situation.FAILS ? Sentence.OLD_ANSWERS.text() : "";
        }
        Sentence shares = cached ? Sentence.NEW_ANSWERS : Sentence.THEY_GET;
        return now.size() == 1 && !now.first().isEmpty() ? shares.with("shares", now.first()) : "";
    }

    /** What users get now. The present state of the CDN counts, not the reason of the move. */
    private String what() {
        Optional<Verdict> down = failing.filter(verdict -> verdict.state().fails());
        String began = Times.of(failingSince.orElse(since), round.at());
        String names = ProblemBuilder.NAMES + ProblemBuilder.WHERE;
        String fault = situation == Situation.WORKS
                ? clean.map(from -> Sentence.RECOVERED.with("cdn", cdn, "since", Times.of(from, round.at())))
                        .orElse(Sentence.RECOVERING.with("cdn", cdn, "since", began))
                : Phrases.failed(List.of(cdn), began, down.map(Phrases::cause).orElse(""));
        Sentence sentence = switch (situation) {
            case FAILS_FOR_SOME -> Sentence.ERRORS;
            case FAILS ->
                stillBp == 0
                        ? errorsElsewhere ? Sentence.LEFT : Sentence.RESCUED
                        : expires.isPresent() ? Sentence.STILL_ERRORS : Sentence.ERRORS_CACHED;
            case WORKS_FOR_SOME -> Sentence.REDUCED;
            case WORKS -> clean.isEmpty() || errorsElsewhere ? Sentence.LEFT : Sentence.RESCUED;
        };
        String part = Phrases.part(stillBp);
        String about = Phrases.part(leastStillBp).equals(part) ? "About" : "Up to";
        String users = Sentence.ESTIMATE.with("about", about, "part", part, "names", names);
        String until = expires.map(last -> Sentence.LAST_ONES.with("until", Times.of(last, round.at())))
                .orElse("");
        String vantages = late.stream().map(VantageId::value).collect(Collectors.joining(", "));
        String what = sentence.with(
                "users",
                users,
                "growth",
                "",
                "names",
                names,
                "cdn",
                cdn,
                "fault",
                fault,
                "since",
                began,
                "until",
                until,
                "vantages",
                vantages);
        return situation == Situation.FAILS_FOR_SOME ? Phrases.blocked(what, Sentence.PARTLY_MOVED) : what;
    }
}
