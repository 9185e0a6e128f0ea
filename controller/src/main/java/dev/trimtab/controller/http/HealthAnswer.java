package dev.trimtab.controller.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.health.AgentMute;
import dev.trimtab.core.health.Attribution;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The verdicts and votes of a name, the agents whose votes do not count, and whether each target is ready. */
record HealthAnswer(
        @JsonProperty("name") SteeredName name,
        @JsonProperty("regions") List<Region> regions,
        @JsonProperty("traffic") List<CdnTraffic> traffic,
        @JsonProperty("sentence") String sentence,
        @JsonProperty("leftOut") List<LeftOut> leftOut,
        @JsonProperty("readiness") List<TargetReadiness> readiness) {

    /** @param samples newest certificate and page of each host, by target */
    static HealthAnswer of(RoundView view, NameView name, Map<TargetId, List<TargetSample>> samples, Instant now) {
        List<UnreadyTarget> problems = UnreadyTarget.of(view, List.of(name), samples);
        return new HealthAnswer(
                name.spec().name(),
                Region.allOf(name),
                CdnTraffic.of(view, name),
                ActiveProblems.sentences(view, name, now).getFirst(),
                view.vantages().values().stream()
                        .filter(vantage -> !vantage.counts())
                        .map(vantage -> LeftOut.of(view, vantage))
                        .toList(),
                name.spec().targets().stream()
                        .map(target -> TargetReadiness.of(view, name, target.cdn(), samples, problems))
                        .toList());
    }

    record Region(
            @JsonProperty("region") RegionId region,
            @JsonProperty("targets") List<Verdict> targets) {

        static List<Region> allOf(NameView name) {
            return name.regions().stream()
                    .map(region -> new Region(
                            region,
                            name.spec().targets().stream()
                                    .flatMap(target -> name.verdict(region, target.cdn()).stream())
                                    .toList()))
                    .toList();
        }
    }

    record LeftOut(
            @JsonProperty("vantage") VantageId vantage,
            @JsonProperty("region") RegionId region,
            @JsonProperty("network") Network network,
            @JsonProperty("why") String why,
            @JsonProperty("reason") String reason) {

        static LeftOut of(RoundView view, RoundView.AgentView vantage) {
            String silent = vantage.reportAge()
                    .map(age -> "its last report is " + age.toSeconds() + " s old")
                    .orElse("it has not reported since this controller started");
            return new LeftOut(
                    vantage.id(),
                    OverviewAnswer.regionOf(view, vantage),
                    vantage.network(),
                    vantage.muted().map(mute -> JsonOutput.word(mute.why())).orElse("silent"),
                    vantage.muted().map(AgentMute::reason).orElse(silent));
        }
    }

    /** Whether a target could take users now, even if it stands by. */
    record TargetReadiness(
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("resolves") Optional<Boolean> resolves,
            @JsonProperty("samePage") Optional<Boolean> samePage,
            @JsonProperty("maxShareBp") Optional<Integer> maxShareBp,
            @JsonProperty("maxRps") Optional<Long> maxRps,
            @JsonProperty("hosts") List<Host> hosts,
            @JsonProperty("problems") List<String> problems) {

        static TargetReadiness of(
                RoundView view,
                NameView name,
                CdnId cdn,
                Map<TargetId, List<TargetSample>> samples,
                List<UnreadyTarget> problems) {
            CdnSpec spec = view.spec().cdn(cdn);
            List<TargetSample> seen =
                    samples.getOrDefault(new TargetId(name.spec().name(), cdn), List.of());
            return new TargetReadiness(
                    cdn,
                    nameResolves(name, cdn, seen),
                    spec.kind() == CdnKind.STATIC ? Optional.empty() : UnreadyTarget.samePage(name, cdn, samples),
                    Optional.of(spec.maxShareBp()).filter(bp -> bp < Shares.WHOLE),
                    spec.rates().max(),
                    seen.stream().map(sample -> Host.of(sample, view.at())).toList(),
                    problems.stream()
                            .filter(one -> one.cdn().equals(cdn))
                            .map(UnreadyTarget::sentence)
                            .toList());
        }

        /** Empty as long as no quorum knows. */
        private static Optional<Boolean> nameResolves(NameView name, CdnId cdn, List<TargetSample> seen) {
            List<Verdict> verdicts = name.verdicts().values().stream()
                    .map(region -> region.get(cdn))
                    .filter(Objects::nonNull)
                    .toList();
            if (verdicts.stream().anyMatch(verdict -> verdict.attribution() == Attribution.TARGET_DNS)
                    || seen.stream()
                            .flatMap(sample -> sample.failure().stream())
                            .anyMatch(FailureClass::ofDns)) {
                return Optional.of(false);
            }
            boolean works = !seen.isEmpty()
                    || verdicts.stream().anyMatch(verdict -> verdict.state().usable());
            return works ? Optional.of(true) : Optional.empty();
        }
    }

    record Host(
            @JsonProperty("host") HostName host,
            @JsonProperty("at") Instant at,
            @JsonProperty("certificateEnds") Optional<Instant> certificateEnds,
            @JsonProperty("certificateDaysLeft") Optional<Long> certificateDaysLeft,
            @JsonProperty("contentType") String contentType,
            @JsonProperty("title") String title) {

        static Host of(TargetSample sample, Instant now) {
            Optional<Long> daysLeft = sample.certificateEnds()
                    .map(end -> Duration.between(now, end).toDays());
            return new Host(
                    sample.host(),
                    sample.at(),
                    sample.certificateEnds(),
                    daysLeft,
                    sample.contentType(),
                    sample.title());
        }
    }
}
