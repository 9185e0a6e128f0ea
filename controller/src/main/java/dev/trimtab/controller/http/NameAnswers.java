package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.QuorumSpec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import dev.trimtab.operations.status.ActiveProblems;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A name with its shares and decisions in answers of the API. */
final class NameAnswers {
    private NameAnswers() {}

    /** A name's entry in lists. */
    record Brief(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("hosts") List<HostName> hosts,
            @JsonProperty("automation") Automation automation,
            @JsonProperty("steered") boolean steered,
            @JsonProperty("notSteeredBecause") String notSteeredBecause,
            @JsonProperty("disposition") Decision.Disposition disposition,
            @JsonProperty("because") String because,
            @JsonProperty("division") ShareDivision division,
            @JsonProperty("changesLastHour") int changesLastHour,
            @JsonProperty("regions") List<Region> regions,
            @JsonProperty("deliveries") Collection<SyncStatus> syncStatuses,
            @JsonProperty("interventions") List<Intervention> interventions,

            @JsonProperty("errorsBp") @JsonInclude(NON_ABSENT)
            Optional<Integer> errorsBp) {

        /** @param errorsBp users who get errors, where that is known */
        static Brief of(NameView view, Map<SteeredName, Integer> errorsBp) {
            NameSpec spec = view.spec();
            return new Brief(
                    spec.name(),
                    spec.hosts(),
                    spec.automation(),
                    spec.steered(),
                    spec.notSteeredBecause(),
                    view.decision().disposition(),
                    view.decision().because(),
                    view.division(),
                    view.changes().size(),
                    view.regions().stream()
                            .map(region -> Region.of(view, region))
                            .toList(),
                    view.syncStatuses().values(),
                    view.interventions(),
                    Optional.ofNullable(errorsBp.get(spec.name())));
        }
    }

    /**
     * All details of one name.
     *
     * @param replaced the records that Trimtab has replaced at each provider; empty when they are unknown or damaged
     */
    record Full(
            @JsonUnwrapped Brief brief,
            @JsonProperty("sentence") String sentence,

            @JsonProperty("replaced") @JsonInclude(NON_ABSENT)
            Optional<Collection<ReplacedRecords>> replaced,

            @JsonProperty("type") NameSpec.RecordType type,
            @JsonProperty("ttlSeconds") long ttlSeconds,
            @JsonProperty("providers") List<ProviderId> providers,
            @JsonProperty("quorum") QuorumSpec quorum,
            @JsonProperty("decision") Decision decision,
            @JsonProperty("lastMove") Optional<Decision> lastMove,
            @JsonProperty("publication") Optional<Publication> publication) {

        static Full of(RoundView round, NameView view, Optional<Collection<ReplacedRecords>> replaced, Instant now) {
            NameSpec spec = view.spec();
            RoundView alone = round.with(new TreeMap<>(Map.of(spec.name(), view)));
            return new Full(
                    Brief.of(view, ActiveProblems.errorsBp(alone, now)),
                    ActiveProblems.sentences(round, view, now).getFirst(),
                    replaced,
                    spec.type(),
                    spec.ttl().toSeconds(),
                    spec.providers(),
                    spec.quorum(),
                    view.decision(),
                    view.lastMove(),
                    view.publication());
        }
    }

    record Region(
            @JsonProperty("region") RegionId region,
            @JsonProperty("targets") List<Target> targets) {

        static Region of(NameView view, RegionId region) {
            RegionShares shares = RegionShares.of(view, region);
            Optional<Shares> held = view.syncStatuses().values().stream()
                    .flatMap(syncStatus -> syncStatus.held().stream())
                    .map(set -> set.shares(region))
                    .findFirst();
            return new Region(
                    region,
                    view.spec().targets().stream()
                            .map(target -> Target.of(view, region, target, shares, held))
                            .toList());
        }
    }

    /** @param nextStepAt the earliest time at which users return to it, or more of them */
    record Target(
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("answer") String answer,
            @JsonProperty("state") Verdict.State state,
            @JsonProperty("since") Optional<Instant> since,
            @JsonProperty("cause") Optional<FailureClass> cause,
            @JsonProperty("reason") String reason,
            @JsonProperty("standing") TargetState targetState,

            @JsonProperty("nextStepAt") @JsonInclude(NON_ABSENT)
            Optional<Instant> nextStepAt,

            @JsonProperty("configuredBp") Optional<Integer> configuredBp,
            @JsonProperty("wantedBp") Optional<Integer> wantedBp,
            @JsonProperty("publishedBp") Optional<Integer> publishedBp,
            @JsonProperty("heldBp") Optional<Integer> heldBp) {

        /** @param held the shares at a provider */
        static Target of(
                NameView view, RegionId region, TargetSpec target, RegionShares shares, Optional<Shares> held) {
            CdnId cdn = target.cdn();
            Optional<Verdict> verdict = view.verdict(region, cdn);
            TargetState state = view.targetStates().of(region, cdn).state();
            Optional<Instant> nextStepAt = state instanceof TargetState.Returning returning
                    ? Optional.of(
                            returning.steppedAt().plus(view.spec().failback().stepEvery()))
                    : state.returnsAt();
            return new Target(
                    cdn,
                    target.answer().toString(),
                    verdict.map(Verdict::state).orElse(Verdict.State.UNKNOWN),
                    verdict.map(Verdict::since),
                    verdict.flatMap(Verdict::cause),
                    verdict.map(Verdict::reason).orElse("no verdict yet"),
                    state,
                    nextStepAt,
                    shares.configured().map(all -> all.of(cdn)),
                    shares.wanted().map(all -> all.of(cdn)),
                    shares.published().map(all -> all.of(cdn)),
                    held.map(all -> all.of(cdn)));
        }
    }

    record RegionShares(
            @JsonProperty("configured") Optional<Shares> configured,
            @JsonProperty("wanted") Optional<Shares> wanted,
            @JsonProperty("published") Optional<Shares> published) {

        static RegionShares of(NameView view, RegionId region) {
            return new RegionShares(
                    view.spec().configuredShares(region),
                    view.decision().wanted().map(plan -> plan.in(region)),
                    view.publication().map(done -> done.plan().in(region)));
        }
    }

    record Weights(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("regions") List<RegionWeights> regions,
            @JsonProperty("providers") Collection<SyncStatus> providers) {

        static Weights of(NameView view) {
            List<RegionWeights> regions = view.regions().stream()
                    .map(region -> new RegionWeights(
                            region, WeightRoutes.weights(view.spec(), region), RegionShares.of(view, region)))
                    .toList();
            return new Weights(view.spec().name(), regions, view.syncStatuses().values());
        }
    }

    record RegionWeights(
            @JsonProperty("region") RegionId region,
            @JsonProperty("weights") JsonObject weights,
            @JsonUnwrapped RegionShares shares) {}

    /** The form in which every {@link Plan} is sent. */
    record SentPlan(
            @JsonProperty("digest") String digest,
            @JsonProperty("regions") List<RegionPlan> regions) {

        static SentPlan of(Plan plan) {
            List<RegionPlan> regions = plan.shares().keySet().stream()
                    .map(region -> new RegionPlan(
                            region, plan.in(region), plan.reasons().getOrDefault(region, List.of())))
                    .toList();
            return new SentPlan(plan.digest(), regions);
        }
    }

    record RegionPlan(
            @JsonProperty("region") RegionId region,
            @JsonProperty("shares") Shares shares,
            @JsonProperty("reasons") List<String> reasons) {}
}
