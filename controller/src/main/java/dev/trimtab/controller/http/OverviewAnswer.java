package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.health.AgentMute;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.TestWriteHistory;
import dev.trimtab.link.message.ProbeFlaw;
import dev.trimtab.link.message.TargetSample;
import dev.trimtab.operations.status.ActiveProblem;
import dev.trimtab.operations.status.ActiveProblems;
import dev.trimtab.operations.status.BlockedFailover;
import dev.trimtab.operations.status.Impacts;
import dev.trimtab.operations.status.SteeringObstacles;
import dev.trimtab.operations.status.UnreadyTarget;
import dev.trimtab.operations.status.UnrehearsedProviders;
import dev.trimtab.store.StoreState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The whole installation, without the list of names, which can be long. {@link NameAnswers} has single names. */
record OverviewAnswer(
        @JsonProperty("asOf") Instant asOf,
        @JsonProperty("stale") boolean stale,
        @JsonProperty("level") StatusSummary.Level level,
        @JsonProperty("sentence") String sentence,
        @JsonProperty("problems") List<String> problems,
        @JsonProperty("activeProblems") List<ActiveProblem> activeProblems,
        @JsonProperty("blockedFailovers") List<BlockedFailover> blockedFailovers,
        @JsonProperty("notReady") List<UnreadyTarget> notReady,
        @JsonProperty("probeFlaws") List<ProbeFlaw> probeFlaws,
        @JsonProperty("leader") Leader leader,
        @JsonProperty("store") StoreState store,
        @JsonProperty("configDigest") String configDigest,
        @JsonProperty("vantages") List<Vantage> vantages,
        @JsonProperty("levers") List<TestWrites> testWrites,
        @JsonProperty("providers") List<Provider> providers,
        @JsonProperty("orphans") List<SteeredName> orphans,
        @JsonProperty("namesInAll") int namesInAll,
        @JsonProperty("cdns") Collection<CdnId> cdns,
        @JsonProperty("cannotSteer") List<String> cannotSteer) {

    /** @param samples samples of certificates and pages by target */
    static OverviewAnswer of(
            RoundView view,
            Impacts impacts,
            StatusSummary summary,
            StoreState store,
            Map<TargetId, List<TargetSample>> samples,
            List<Vantage> vantages,
            boolean configurationAccepted,
            Instant now) {
        return new OverviewAnswer(
                view.at(),
                ActiveProblems.stopped(view, now),
                summary.level(),
                summary.sentence(),
                summary.problems().stream().map(ActiveProblem::sentence).toList(),
                summary.problems(),
                BlockedFailover.of(view, impacts),
                UnreadyTarget.of(view, view.names().values(), samples, impacts),
                ProbeFlaw.of(view.spec()),
                Leader.of(view),
                store,
                view.spec().digest(),
                vantages,
                view.testWrites().entrySet().stream()
                        .map(at -> new TestWrites(at.getValue(), at.getKey()))
                        .toList(),
                view.spec().providers().values().stream()
                        .map(provider -> Provider.of(view, provider))
                        .toList(),
                view.orphans(),
                view.names().size(),
                view.spec().cdns().keySet(),
                cannotSteer(view, configurationAccepted, now));
    }

    /** The reasons why nothing can be steered, for {@code trimtab status --check}. */
    private static List<String> cannotSteer(RoundView view, boolean configurationAccepted, Instant now) {
        List<String> sentences = new ArrayList<>();
        if (!configurationAccepted) {
            sentences.add("The newest configuration was rejected; the previous one stays in force.");
        }
        if (ActiveProblems.stopped(view, now)) {
            sentences.add("The control loop does not run; its last round was at " + view.at() + ".");
        }
        sentences.addAll(SteeringObstacles.of(view));
        return sentences;
    }

    static RegionId regionOf(RoundView view, RoundView.AgentView vantage) {
        VantageSpec spec = view.spec().vantages().get(vantage.id());
        return spec == null ? RegionId.DEFAULT : spec.region();
    }

    /** Only the leader has a lease, and so the last three values. */
    record Leader(
            @JsonProperty("leading") boolean leading,
            @JsonProperty("newestFence") long newestFence,
            @JsonProperty("sentence") String sentence,

            @JsonProperty("identity") @JsonInclude(NON_ABSENT)
            Optional<String> identity,

            @JsonProperty("fence") @JsonInclude(NON_ABSENT) Optional<Long> fence,
            @JsonProperty("until") @JsonInclude(NON_ABSENT) Optional<Instant> until,

            @JsonProperty("leftMillis") @JsonInclude(NON_ABSENT)
            Optional<Duration> left) {

        static Leader of(RoundView view) {
            Optional<Duration> left = view.lease().map(Leadership.Lease::left);
            return new Leader(
                    view.lease().isPresent(),
                    view.leader().fence(),
                    view.leader().sentence(),
                    view.leader().leader(),
                    view.lease().map(Leadership.Lease::fence),
                    left.map(view.at()::plus),
                    left);
        }
    }

    record Vantage(
            @JsonProperty("vantage") VantageId vantage,
            @JsonProperty("network") Network network,
            @JsonProperty("region") RegionId region,
            @JsonProperty("fresh") boolean fresh,
            @JsonProperty("reportAgeMs") Optional<Duration> reportAge,
            @JsonProperty("observations") int observations,
            @JsonProperty("muted") Optional<AgentMute> muted,
            @JsonProperty("refused") SortedMap<String, Long> refused,
            @JsonProperty("clockAheadMs") Optional<Duration> clockAhead,
            @JsonProperty("disagreement") Optional<Double> disagreement,
            @JsonProperty("address") Optional<String> address,
            @JsonProperty("declaredNetwork") Optional<Network> declaredNetwork) {

        /** @param refused the numbers of refused reports, by agent and cause */
        static List<Vantage> allOf(
                RoundView view, SortedMap<String, SortedMap<String, Long>> refused, ApiPorts.AgentInfo info) {
            SortedMap<VantageId, Duration> offsets = info.clockOffsets().get();
            SortedMap<VantageId, Double> disagreement = info.disagreement().get();
            SortedMap<VantageId, String> addresses = info.addresses().get();
            SortedMap<VantageId, VantageSpec> declared = info.declared().get();
            return view.vantages().values().stream()
                    .map(one -> new Vantage(
                            one.id(),
                            one.network(),
                            regionOf(view, one),
                            one.fresh(),
                            one.reportAge(),
                            one.observations(),
                            one.muted(),
                            refused.getOrDefault(one.id().value(), Collections.emptySortedMap()),
                            Optional.ofNullable(offsets.get(one.id())),
                            Optional.ofNullable(disagreement.get(one.id())),
                            Optional.ofNullable(addresses.get(one.id())),
                            Optional.ofNullable(declared.get(one.id())).map(VantageSpec::network)))
                    .toList();
        }
    }

    record TestWrites(
            @JsonUnwrapped TestWriteHistory history,
            @JsonProperty("provider") ProviderId provider) {}

    record Provider(
            @JsonProperty("provider") ProviderId provider,
            @JsonProperty("type") String type,
            @JsonProperty("zone") String zone,
            @JsonProperty("steers") boolean steers,
            @JsonProperty("rehearsed") boolean rehearsed) {

        static Provider of(RoundView view, ProviderSpec spec) {
            return new Provider(
                    spec.id(),
                    spec.type(),
                    spec.zone(),
                    UnrehearsedProviders.steers(view, spec.id()),
                    UnrehearsedProviders.rehearsed(spec));
        }
    }
}
