package dev.trimtab.controller.http;

import dev.trimtab.controller.cluster.EvidenceStore.Shown;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.link.message.ProbeEvidence;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Probe evidence as JSON. The agent has already shortened and redacted text from the probed servers. */
final class EvidenceJson {
    /** Limit of evidence in an explanation. The full list has its own path. */
    static final int EXPLAINED_MAX = 20;

    private static final List<String> LOCATION_HEADERS =
            List.of("cf-ray", "x-amz-cf-pop", "x-served-by", "x-cache", "age");

    private EvidenceJson() {}

    static JsonArray of(List<Shown> shown) {
        return ApiJson.list(shown.stream().map(EvidenceJson::of).toList());
    }

    /** The evidence of one CDN, if it is given; the newest first. */
    static JsonObject list(List<Shown> all, ListPage page, Optional<String> cdn) {
        ListPage.Part<Shown> part = page.of(
                all.stream()
                        .filter(one -> cdn.filter(wanted -> !wanted.equals(one.evidence()
                                        .result()
                                        .check()
                                        .target()
                                        .cdn()
                                        .value()))
                                .isEmpty())
                        .toList(),
                one -> ListPage.position(
                        one.arrived(),
                        one.vantage() + " " + one.evidence().at() + " "
                                + one.evidence().result().check()),
                Comparator.reverseOrder());
        return part.head().put("items", of(part.items()));
    }

    /** A sentence for operators: which vantage saw what, and which edge location answered. */
    static String sentence(Shown shown) {
        ProbeEvidence evidence = shown.evidence();
        ProbeResult result = evidence.result();
        String failure = failure(result.outcome());
        Map<String, String> headers = evidence.headers();
        String location = LOCATION_HEADERS.stream()
                .filter(name -> headers.containsKey(name))
                .map(name -> "; " + name + ": " + headers.get(name))
                .collect(Collectors.joining());
        return "Seen from " + shown.vantage() + " at " + evidence.at() + ": "
                + result.check().target().cdn() + " " + result.check().probe() + " " + outcome(result.outcome())
                + (failure == null ? "" : " (" + failure + ")") + ", " + result.detail()
                + (evidence.protocol().isEmpty() ? "" : ", " + evidence.protocol()) + location
                + evidence.before().map(words -> "; before that: " + words).orElse("") + ".";
    }

    private static JsonObject of(Shown shown) {
        return new ApiJson()
                .put("vantage", shown.vantage())
                .put("arrived", shown.arrived())
                .json()
                .mergeIn(ApiJson.of(shown.evidence()));
    }

    static String outcome(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Pass pass -> "pass";
            case Outcome.Degraded degraded -> "degraded";
            case Outcome.Fail fail -> "fail";
            case Outcome.Blind blind -> "blind";
        };
    }

    static @Nullable String failure(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Degraded degraded -> degraded.failureClass().word();
            case Outcome.Fail fail -> fail.failureClass().word();
            case Outcome.Pass pass -> null;
            case Outcome.Blind blind -> null;
        };
    }
}
