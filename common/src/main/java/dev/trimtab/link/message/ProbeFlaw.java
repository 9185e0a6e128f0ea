package dev.trimtab.link.message;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A reason why a probe cannot work, whatever the targets answer: it fails at a healthy CDN, or it never runs.
 *
 * @param sentence the problem and what to change
 */
public record ProbeFlaw(
        @JsonProperty("probe") ProbeId probe,
        @JsonProperty("sentence") String sentence) {
    /** Content codings that agents can decode. A server may use any coding that the request accepts. */
    private static final Set<String> SUPPORTED_CODINGS = Set.of("gzip", "x-gzip", "deflate", "br", "zstd", "identity");

    /** Headers that the HTTP client sets itself. */
    private static final Set<String> CONNECTION_HEADERS = Set.of(
            "connection", "content-length", "keep-alive", "proxy-connection", "te", "transfer-encoding", "upgrade");

    /** The flaws of all probes in a configuration, without duplicates. */
    public static List<ProbeFlaw> of(Spec spec) {
        Set<ProbeFlaw> flaws = new LinkedHashSet<>();
        spec.probes().values().forEach(probe -> flaws.addAll(of(probe)));
        for (NameSpec name : spec.names().values()) {
            for (ProbeId id : name.probes()) {
                ProbeSpec probe = spec.probes().get(id);
                for (TargetSpec target : name.targets()) {
                    if (probe != null
                            && hasNoAddressFor(target, probe)
                            && probe.kind().runsOn(spec.cdn(target.cdn()).kind())) {
                        flaws.add(new ProbeFlaw(
                                id,
                                "does not probe " + target.cdn()
                                        + ", which has no address in the probe's IP versions"));
                    }
                }
            }
        }
        return List.copyOf(flaws);
    }

    /** Whether a target has no address in any of the families that a probe of the users' path uses. */
    public static boolean hasNoAddressFor(TargetSpec target, ProbeSpec probe) {
        return probe.kind().userPath()
                // Without a restriction, a probe uses the families that the target has.
                && !probe.families().isEmpty()
                && AssignmentPlanner.families(target, probe).isEmpty();
    }

    /** The flaws of one probe that do not depend on its targets. */
    public static List<ProbeFlaw> of(ProbeSpec probe) {
        if (!probe.kind().sendsHttp()) {
            return List.of();
        }
        List<String> flaws = new ArrayList<>();
        boolean readsBody = probe.assertions().stream()
                .anyMatch(assertion -> assertion instanceof Assertion.Body || assertion instanceof Assertion.Json);
        if (readsBody && probe.request().method().equals("HEAD")) {
            flaws.add("uses HEAD, whose response has no body, but checks the body: set request.method to GET");
        }
        probe.request().headers().forEach((name, value) -> {
            String header = name.toLowerCase(Locale.ROOT);
            if (header.equals("host")) {
                flaws.add("sets the header Host, which is not sent: set request.host to " + value + " instead");
            } else if (CONNECTION_HEADERS.contains(header)) {
                flaws.add("sets the header " + name
                        + ", which belongs to the connection and breaks the request: remove it");
            } else if (header.equals("accept-encoding") && readsBody) {
                unsupportedCodings(value)
                        .forEach(coding -> flaws.add("accepts the content coding " + coding
                                + ", which agents cannot decode, but checks the body: accept only gzip"));
            }
        });
        return flaws.stream().map(flaw -> new ProbeFlaw(probe.id(), flaw)).toList();
    }

    private static List<String> unsupportedCodings(String accepted) {
        return Arrays.stream(accepted.toLowerCase(Locale.ROOT).split(",", -1))
                .filter(coding -> !coding.replace(" ", "").matches(".*;q=0(\\.0*)?"))
                .map(coding -> coding.split(";", 2)[0].strip())
                .filter(coding -> !coding.isEmpty() && !SUPPORTED_CODINGS.contains(coding))
                .toList();
    }
}
