package dev.trimtab.operations.status;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.CapacityLimits;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.operations.status.ActiveProblem.Type;
import dev.trimtab.operations.text.Sentence;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds CDNs that have more users than they can serve. Trimtab moves users to others as far as these have room. */
final class FullCdns {
    private static final Set<Blocker.Kind> NOWHERE =
            EnumSet.of(Blocker.Kind.CAPACITY, Blocker.Kind.NOTHING_HEALTHY, Blocker.Kind.NO_QUORUM);

    private FullCdns() {}

    static List<ActiveProblem> of(RoundView round, Impacts impacts) {
        Map<String, ProblemBuilder> byCause = new LinkedHashMap<>();
        round.names().values().stream()
                .filter(name -> name.publication().isPresent()
                        && name.spec().targets().stream()
                                .anyMatch(target -> limited(round.spec().cdn(target.cdn()))))
                // An operator who pins users to a CDN has decided that it can carry them.
                .filter(name -> name.interventions().stream().noneMatch(Intervention.Pin.class::isInstance))
                .forEach(name -> answered(name, impacts)
                        .ifPresent(plan -> limits(round, name).duringOutage().exceeded(plan).stream()
                                // With measured demand, users begin to leave a little below the limit.
                                .filter(limit -> Math.round(limit.load(plan)) > Math.ceil(limit.limitBp()))
                                .forEach(limit -> problem(round, impacts.of(name), limit, plan)
                                        .in(byCause)
                                        .name(name)
                                        .cdns(List.of(limit.cdn())))));
        return byCause.values().stream()
                .map(problem -> problem.build().narrowed(round))
                .toList();
    }

    /** What name servers answer. Nearly always that is the plan, which is quick to get. */
    private static Optional<Plan> answered(NameView name, Impacts impacts) {
        return name.publication()
                .filter(published -> name.syncStatuses().values().stream()
                        .allMatch(status -> status.inSync()
                                && status.generation().equals(published.generation())
                                && !(status.verification().orElse(null) instanceof Verification.Diverged)))
                .map(Publication::plan)
                .or(() -> AnsweredShares.plan(
                        name, region -> impacts.in(name, region).answered().asking()));
    }

    static CapacityLimits limits(RoundView round, NameView name) {
        return name.situation(round).with(Interventions.NONE).limits();
    }

    /** Most CDNs have no limit, and ten thousand names are checked often. */
    static boolean limited(CdnSpec cdn) {
        return cdn.usableShareBp() != Shares.WHOLE
                || cdn.rates().declared()
                || !cdn.regionCapsBp().isEmpty();
    }

    private static ProblemBuilder problem(
            RoundView round, List<Impact> regions, CapacityLimits.Limit limit, Plan plan) {
        ProblemBuilder problem = new ProblemBuilder(
                        Type.OVERLOADED,
                        limit.cdn().value(),
                        Event.Severity.ALARM,
                        Sentence.OVERLOADED.with(
                                "cdn",
                                limit.cdn(),
                                "names",
                                ProblemBuilder.NAMES,
                                "load",
                                Shares.percent((int) Math.round(limit.load(plan))),
                                "limit",
                                limit))
                .remedy(new Remedy.Advice(Sentence.RAISE_CAPACITY.with("cdn", limit.cdn())));
        regions.stream()
                .filter(impact -> limit.cost().containsKey(impact.region())
                        && impact.answered().asking(limit.cdn()) > 0)
                .flatMap(impact -> Blockers.of(round, impact, limit.cdn()).stream())
                // Without another CDN that works and has room, only more capacity helps.
                .filter(blocker -> !NOWHERE.contains(blocker.cause()))
                .findFirst()
                .ifPresent(problem::keptBy);
        return problem;
    }
}
