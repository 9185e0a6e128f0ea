package dev.trimtab.controller.http;

import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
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
import dev.trimtab.operations.status.UnreadyTarget;
import dev.trimtab.operations.status.UnrehearsedProviders;
import dev.trimtab.store.StoreState;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The whole installation in answers of the API. {@link NameJson} has single names. */
final class StatusJson {
    private StatusJson() {}

    /**
     * The overview without the list of names, which can be long.
     *
     * @param samples samples of certificates and pages by target
     */
    static JsonObject overview(
            RoundView view,
            Impacts impacts,
            StatusSummary summary,
            StoreState store,
            Map<TargetId, List<TargetSample>> samples,
            Stream<ApiJson> vantages,
            Instant now) {
        return new ApiJson()
                .put("asOf", view.at())
                .put("stale", ActiveProblems.stopped(view, now))
                .put("level", summary.level())
                .put("sentence", summary.sentence())
                .put("problems", summary.problems().stream().map(ActiveProblem::sentence))
                .put("activeProblems", summary.problems())
                .put("blockedFailovers", BlockedFailover.of(view, impacts))
                .put("notReady", UnreadyTarget.of(view, view.names().values(), samples, impacts))
                .put("probeFlaws", ProbeFlaw.of(view.spec()))
                .put("leader", leader(view))
                .put("store", store)
                .put("configDigest", view.spec().digest())
                .put("vantages", vantages)
                .put("levers", view.testWrites().entrySet().stream().map(StatusJson::testWrites))
                .put("providers", view.spec().providers().entrySet().stream().map(one -> provider(view, one)))
                .put("orphans", view.orphans())
                .put("namesInAll", view.names().size())
                .put("cdns", view.spec().cdns().keySet())
                .json();
    }

    private static ApiJson leader(RoundView view) {
        ApiJson json = new ApiJson()
                .put("leading", view.lease().isPresent())
                .put("newestFence", view.leader().fence())
                .put("sentence", view.leader().sentence())
                .putIfPresent("identity", view.leader().leader());
        view.lease()
                .ifPresent(lease -> json.put("fence", lease.fence())
                        .put("until", view.at().plus(lease.left()))
                        .put("leftMillis", lease.left()));
        return json;
    }

    /** @param refused the numbers of refused reports, by vantage and cause */
    static Stream<ApiJson> vantages(
            RoundView view, SortedMap<String, SortedMap<String, Long>> refused, ApiPorts.VantageInfo info) {
        SortedMap<VantageId, Duration> offsets = info.clockOffsets().get();
        SortedMap<VantageId, Double> disagreement = info.disagreement().get();
        SortedMap<VantageId, String> addresses = info.addresses().get();
        SortedMap<VantageId, VantageSpec> declared = info.declared().get();
        return view.vantages().values().stream().map(vantage -> {
            VantageId id = vantage.id();
            return new ApiJson()
                    .put("vantage", id)
                    .put("network", vantage.network())
                    .put("region", region(view, vantage))
                    .put("fresh", vantage.fresh())
                    .put("reportAgeMs", vantage.reportAge())
                    .put("observations", vantage.observations())
                    .put("muted", vantage.muted())
                    .put("refused", refused.getOrDefault(id.value(), Collections.emptySortedMap()))
                    .put("clockAheadMs", offsets.get(id))
                    .put("disagreement", disagreement.get(id))
                    .put("address", addresses.get(id))
                    .put(
                            "declaredNetwork",
                            Optional.ofNullable(declared.get(id)).map(VantageSpec::network));
        });
    }

    static RegionId region(RoundView view, RoundView.VantageView vantage) {
        VantageSpec spec = view.spec().vantages().get(vantage.id());
        return spec == null ? RegionId.DEFAULT : spec.region();
    }

    private static JsonObject testWrites(Map.Entry<ProviderId, TestWriteHistory> at) {
        return ApiJson.of(at.getValue()).put("provider", at.getKey().value());
    }

    private static ApiJson provider(RoundView view, Map.Entry<ProviderId, ProviderSpec> provider) {
        return new ApiJson()
                .put("provider", provider.getKey())
                .put("type", provider.getValue().type())
                .put("zone", provider.getValue().zone())
                .put("steers", UnrehearsedProviders.steers(view, provider.getKey()))
                .put("rehearsed", UnrehearsedProviders.rehearsed(provider.getValue()));
    }
}
