package dev.trimtab.controller.http;

import dev.trimtab.controller.cluster.EvidenceStore.Shown;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.link.message.ProbeEvidence;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Probe evidence as a list and as sentences. The agent has already shortened and redacted text from the probed servers. */
final class EvidenceAnswers {
    /** Limit of evidence in an explanation. The full list has its own path. */
    static final int EXPLAINED_MAX = 20;

    private static final List<String> LOCATION_HEADERS =
            List.of("cf-ray", "x-amz-cf-pop", "x-served-by", "x-cache", "age");

    private EvidenceAnswers() {}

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
        return ApiJson.of(part);
    }

    /** A sentence for operators: which agent saw what, and which edge location answered. */
    static String sentence(Shown shown) {
        ProbeEvidence evidence = shown.evidence();
        ProbeResult result = evidence.result();
        String failure =
                result.outcome().failure().map(kind -> " (" + kind.word() + ")").orElse("");
        Map<String, String> headers = evidence.headers();
        String location = LOCATION_HEADERS.stream()
                .filter(name -> headers.containsKey(name))
                .map(name -> "; " + name + ": " + headers.get(name))
                .collect(Collectors.joining());
        return "Seen from " + shown.vantage() + " at " + evidence.at() + ": "
                + result.check().target().cdn() + " " + result.check().probe() + " "
                + result.outcome().word() + failure + ", " + result.detail()
                + (evidence.protocol().isEmpty() ? "" : ", " + evidence.protocol()) + location
                + evidence.before().map(words -> "; before that: " + words).orElse("") + ".";
    }
}
