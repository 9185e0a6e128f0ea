package dev.trimtab.operations.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.LoadSignals.CdnReadings;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.Measure;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What signals say about the requests that a target really gets, to be shown beside its verdict.
 *
 * @param shareBp its part of the requests to all edges of the name. An origin has none, because its requests contain the cache
 *     misses of the edges
 * @param sentence the figures, why others are missing, and whether they contradict the probes
 */
public record CdnTraffic(
        @JsonProperty("cdn") CdnId cdn,
        @JsonUnwrapped CdnReadings readings,
        @JsonProperty("shareBp") Optional<Integer> shareBp,
        @JsonProperty("sentence") String sentence) {
    /** For each target of the name that has signals. */
    public static List<CdnTraffic> of(RoundView round, NameView name) {
        List<CdnId> targets =
                name.spec().targets().stream().map(TargetSpec::cdn).toList();
        List<CdnId> edges = targets.stream()
                .filter(cdn -> round.spec().cdn(cdn).kind() == CdnKind.EDGE)
                .toList();
        return targets.stream()
                .filter(cdn -> round.signals().readings().containsKey(cdn))
                .map(cdn -> {
                    CdnReadings readings = round.signals().of(cdn);
                    Optional<Integer> shareBp = round.signals().requestShareBp(cdn, edges);
                    return new CdnTraffic(
                            cdn, readings, shareBp, figures(readings, shareBp) + contradiction(round, name, cdn));
                })
                .toList();
    }

    private static String figures(CdnReadings readings, Optional<Integer> shareBp) {
        List<String> figures = new ArrayList<>();
        shareBp.ifPresent(bp -> figures.add(Shares.percent(bp) + " of the requests to all edges"));
        for (Measure measure : Measure.values()) {
            switch (readings.of(measure)) {
                case Reading.NotConfigured none -> {}
                case Reading.Unknown unknown -> figures.add(measure.text() + " unknown (" + unknown.why() + ")");
                case Reading.Known(double value) ->
                    figures.add(measure.text() + " "
                            + (measure.ratio()
                                    ? Shares.percent((int) Math.round(value * Shares.WHOLE))
                                    : Math.round(value) + "/s"));
            }
        }
        return String.join(", ", figures);
    }

    /** Only when all regions agree, because a signal counts them together. */
    private static String contradiction(RoundView round, NameView name, CdnId cdn) {
        List<Verdict.State> states = name.verdicts().values().stream()
                .flatMap(region -> Optional.ofNullable(region.get(cdn)).stream())
                .map(Verdict::state)
                .distinct()
                .toList();
        if (round.signals().tooManyErrorsBp(round.spec().cdn(cdn)).isPresent()) {
            return states.equals(List.of(Verdict.State.HEALTHY)) ? "; users get errors that the probes do not see" : "";
        }
        return states.equals(List.of(Verdict.State.UNHEALTHY))
                        && round.signals().of(cdn).errorRatio() instanceof Reading.Known
                ? "; the probes fail, but the requests that it counts succeed"
                : "";
    }

    /** One warning for each reason why signals have no value. A CDN without users needs no data. */
    static List<ActiveProblem> problems(RoundView round) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        round.signals()
                .readings()
                .forEach((cdn, readings) -> readings.unknown().forEach((measure, unknown) -> {
                    if (!unknown.equals(Reading.NO_DATA) || measure == Measure.DEMAND || getsRequests(round, cdn)) {
                        byReason.computeIfAbsent(unknown.why(), added -> new ArrayList<>())
                                .add("the " + measure.text() + " of " + cdn);
                    }
                }));
        List<ActiveProblem> problems = new ArrayList<>();
        byReason.forEach((why, signals) -> problems.add(ActiveProblem.ofController(
                ActiveProblem.Type.CONTROLLER,
                Event.Severity.WARNING,
                Optional.empty(),
                Sentence.SIGNALS_UNKNOWN.with(
                        "signals",
                        signals.getFirst() + (signals.size() == 1 ? "" : " (and " + (signals.size() - 1) + " more)"),
                        "reason",
                        why))));
        return problems;
    }

    /** An origin always gets cache misses. */
    private static boolean getsRequests(RoundView round, CdnId cdn) {
        return Optional.ofNullable(round.spec().cdns().get(cdn))
                        .filter(spec -> spec.kind() == CdnKind.ORIGIN)
                        .isPresent()
                || round.names().values().stream().anyMatch(name -> name.uses(cdn));
    }
}
