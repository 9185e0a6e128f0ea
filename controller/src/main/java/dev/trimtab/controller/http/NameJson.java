package dev.trimtab.controller.http;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import dev.trimtab.operations.status.ActiveProblems;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A name with its shares and decisions in answers of the API. */
final class NameJson {
    private NameJson() {}

    /**
     * A name's entry in lists.
     *
     * @param errorsBp users who get errors, where that is known
     */
    static ApiJson brief(NameView view, Map<SteeredName, Integer> errorsBp) {
        NameSpec spec = view.spec();
        return new ApiJson()
                .put("name", spec.name())
                .put("hosts", spec.hosts())
                .put("automation", spec.automation())
                .put("steered", spec.steered())
                .put("notSteeredBecause", spec.notSteeredBecause())
                .put("disposition", view.decision().disposition())
                .put("because", view.decision().because())
                .put("division", view.division())
                .put("changesLastHour", view.changes().size())
                .put("regions", view.regions().stream().map(region -> region(view, region)))
                .put("deliveries", view.syncStatuses().values())
                .put("interventions", view.interventions())
                .putIfPresent("errorsBp", Optional.ofNullable(errorsBp.get(spec.name())));
    }

    /**
     * All details of one name.
     *
     * @param replaced the records that Trimtab has replaced at each provider; empty when they are unknown or damaged
     */
    static JsonObject full(
            RoundView round, NameView view, Optional<Collection<ReplacedRecords>> replaced, Instant now) {
        TreeMap<SteeredName, NameView> alone = new TreeMap<>(Map.of(view.spec().name(), view));
        return brief(view, ActiveProblems.errorsBp(round.with(alone), now))
                .put("sentence", ActiveProblems.sentences(round, view, now).getFirst())
                .putIfPresent("replaced", replaced)
                .put("type", view.spec().type())
                .put("ttlSeconds", view.spec().ttl().toSeconds())
                .put("providers", view.spec().providers())
                .put("quorum", view.spec().quorum())
                .put("decision", view.decision())
                .put("lastMove", view.lastMove())
                .put("publication", view.publication())
                .json();
    }

    private static ApiJson region(NameView view, RegionId region) {
        Optional<Shares> configured = view.spec().configuredShares(region);
        Optional<Shares> wanted = view.decision().wanted().map(plan -> plan.in(region));
        Optional<Shares> published = view.publication().map(done -> done.plan().in(region));
        Optional<Shares> held = view.syncStatuses().values().stream()
                .flatMap(syncStatus -> syncStatus.held().stream())
                .map(set -> set.shares(region))
                .findFirst();
        Stream<ApiJson> targets = view.spec().targets().stream().map(target -> {
            CdnId cdn = target.cdn();
            Optional<Verdict> verdict = verdict(view, region, cdn);
            return new ApiJson()
                    .put("cdn", cdn)
                    .put("answer", target.answer().toString())
                    .put("state", verdict.map(Verdict::state).orElse(Verdict.State.UNKNOWN))
                    .put("since", verdict.map(Verdict::since))
                    .put("cause", verdict.flatMap(Verdict::cause))
                    .put("reason", verdict.map(Verdict::reason).orElse("no verdict yet"))
                    .put("standing", view.targetStates().of(region, cdn).state())
                    .putIfPresent(
                            "nextStepAt",
                            nextStep(view, view.targetStates().of(region, cdn).state()))
                    .put("configuredBp", configured.map(shares -> shares.of(cdn)))
                    .put("wantedBp", wanted.map(shares -> shares.of(cdn)))
                    .put("publishedBp", published.map(shares -> shares.of(cdn)))
                    .put("heldBp", held.map(shares -> shares.of(cdn)));
        });
        return new ApiJson().put("region", region).put("targets", targets);
    }

    /** The earliest time at which users return to a target, or more of them. */
    private static Optional<Instant> nextStep(NameView view, TargetState state) {
        return state instanceof TargetState.Returning returning
                ? Optional.of(returning.steppedAt().plus(view.spec().failback().stepEvery()))
                : state.returnsAt();
    }

    static Optional<Verdict> verdict(NameView view, RegionId region, CdnId cdn) {
        return Optional.ofNullable(view.verdicts().get(region)).map(ofRegion -> ofRegion.get(cdn));
    }

    static JsonObject weights(NameView view) {
        Stream<ApiJson> regions = view.regions().stream()
                .map(region -> new ApiJson()
                        .put("region", region)
                        .put("weights", WeightRoutes.weights(view.spec(), region))
                        .put("configured", view.spec().configuredShares(region))
                        .put("wanted", view.decision().wanted().map(plan -> plan.in(region)))
                        .put(
                                "published",
                                view.publication().map(done -> done.plan().in(region))));
        return new ApiJson()
                .put("name", view.spec().name())
                .put("regions", regions)
                .put("providers", view.syncStatuses().values())
                .json();
    }

    static ApiJson plan(Plan plan) {
        Stream<ApiJson> regions = plan.shares().keySet().stream()
                .map(region -> new ApiJson()
                        .put("region", region)
                        .put("shares", plan.in(region))
                        .put("reasons", plan.reasons().getOrDefault(region, List.of())));
        return new ApiJson().put("digest", plan.digest()).put("regions", regions);
    }
}
