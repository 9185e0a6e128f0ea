package dev.trimtab.controller.http;

import dev.trimtab.core.health.Attribution;
import dev.trimtab.core.health.VantageMute;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.link.message.TargetSample;
import dev.trimtab.operations.status.ActiveProblems;
import dev.trimtab.operations.status.CdnTraffic;
import dev.trimtab.operations.status.UnreadyTarget;
import dev.trimtab.sim.render.JsonOutput;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The health of a name's targets in answers of the API. */
final class HealthJson {
    private HealthJson() {}

    /**
     * The verdicts and votes of a name, the vantages whose votes do not count, and whether each target is ready.
     *
     * @param samples newest certificate and page of each host, by target
     */
    static JsonObject of(RoundView view, NameView name, Map<TargetId, List<TargetSample>> samples, Instant now) {
        Stream<RoundView.VantageView> leftOut =
                view.vantages().values().stream().filter(vantage -> !vantage.counts());
        List<UnreadyTarget> problems = UnreadyTarget.of(view, List.of(name), samples);
        return new ApiJson()
                .put("name", name.spec().name())
                .put("regions", regions(name))
                .put("traffic", CdnTraffic.of(view, name))
                .put("sentence", ActiveProblems.sentences(view, name, now).getFirst())
                .put("leftOut", leftOut.map(vantage -> leftOut(view, vantage)))
                .put(
                        "readiness",
                        name.spec().targets().stream()
                                .map(target -> readiness(view, name, target.cdn(), samples, problems)))
                .json();
    }

    static Stream<ApiJson> regions(NameView name) {
        return name.regions().stream().map(region -> {
            Stream<Verdict> verdicts = name.spec().targets().stream()
                    .flatMap(target -> NameJson.verdict(name, region, target.cdn()).stream());
            return new ApiJson().put("region", region).put("targets", verdicts);
        });
    }

    private static ApiJson leftOut(RoundView view, RoundView.VantageView vantage) {
        String silent = vantage.reportAge()
                .map(age -> "its last report is " + age.toSeconds() + " s old")
                .orElse("it has not reported since this controller started");
        return new ApiJson()
                .put("vantage", vantage.id())
                .put("region", StatusJson.region(view, vantage))
                .put("network", vantage.network())
                .put(
                        "why",
                        vantage.muted().map(mute -> JsonOutput.word(mute.why())).orElse("silent"))
                .put("reason", vantage.muted().map(VantageMute::reason).orElse(silent));
    }

    /** Whether a target could take users now, even if it stands by. */
    private static ApiJson readiness(
            RoundView view,
            NameView name,
            CdnId cdn,
            Map<TargetId, List<TargetSample>> samples,
            List<UnreadyTarget> problems) {
        CdnSpec spec = view.spec().cdn(cdn);
        List<TargetSample> seen = samples.getOrDefault(new TargetId(name.spec().name(), cdn), List.of());
        return new ApiJson()
                .put("cdn", cdn)
                .put("resolves", resolves(name, cdn, seen))
                .put("samePage", spec.kind() == CdnKind.STATIC ? null : UnreadyTarget.samePage(name, cdn, samples))
                .put("maxShareBp", spec.maxShareBp() < Shares.WHOLE ? spec.maxShareBp() : null)
                .put("maxRps", spec.rates().max())
                .put("hosts", seen.stream().map(sample -> host(view, sample)))
                .put(
                        "problems",
                        problems.stream().filter(one -> one.cdn().equals(cdn)).map(UnreadyTarget::sentence));
    }

    private static ApiJson host(RoundView view, TargetSample sample) {
        Optional<Duration> left = sample.certificateEnds().map(end -> Duration.between(view.at(), end));
        return new ApiJson()
                .put("host", sample.host())
                .put("at", sample.at())
                .put("certificateEnds", sample.certificateEnds())
                .put("certificateDaysLeft", left.map(Duration::toDays))
                .put("contentType", sample.contentType())
                .put("title", sample.title());
    }

    /** Empty as long as no quorum knows. */
    private static Optional<Boolean> resolves(NameView name, CdnId cdn, List<TargetSample> seen) {
        List<Verdict> verdicts = name.verdicts().values().stream()
                .map(region -> region.get(cdn))
                .filter(Objects::nonNull)
                .toList();
        if (verdicts.stream().anyMatch(verdict -> verdict.attribution() == Attribution.TARGET_DNS)
                || seen.stream().flatMap(sample -> sample.failure().stream()).anyMatch(FailureClass::ofDns)) {
            return Optional.of(false);
        }
        boolean works = !seen.isEmpty()
                || verdicts.stream().anyMatch(verdict -> verdict.state().usable());
        return works ? Optional.of(true) : Optional.empty();
    }
}
