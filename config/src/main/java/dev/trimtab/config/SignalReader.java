package dev.trimtab.config;

import static dev.trimtab.config.SchemaNode.KeyShape.optional;
import static dev.trimtab.config.SchemaNode.KeyShape.required;

import dev.trimtab.config.SchemaNode.Section;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.Measure;
import dev.trimtab.core.spec.SignalSpec;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/** Reads the signals, and which of them each CDN uses. */
final class SignalReader {
    /** Configurations from before {@code cdns[].signals} feed the fact {@code origin.rps} by this name. */
    private static final String ORIGIN_RPS = "origin-rps";

    static final Section SIGNAL = Section.of(
            required("prometheus", TextFormats.HTTP_URL, "a server with Prometheus's API, without `/api/v1/query`"),
            required("query", TextFormats.ANY, "PromQL for one number: a scalar, or a single series"),
            optional(
                    "credential",
                    TextFormats.CREDENTIAL,
                    "",
                    "an entry of credentials of type file: a bearer token, or the password of `user`"),
            optional("user", TextFormats.ANY, "", "the user for basic authentication"),
            optional("ca", TextFormats.PATH, "", "PEM file with CAs that are trusted in addition to the usual ones"),
            optional("every", TextFormats.duration("100ms", "1h"), "15s", "pause between two queries"),
            optional("timeout", TextFormats.duration("100ms", "2m"), "5s", "time limit of one query"),
            optional(
                    "maxAge",
                    TextFormats.duration("1s", "24h"),
                    "1m",
                    "time without a new value after which the signal is unknown"));

    static final Section OF_CDN = Section.of(
            optional(
                    Measure.REQUESTS.word(),
                    TextFormats.LABEL,
                    "`" + ORIGIN_RPS + "` for the only origin",
                    "the signal for its requests a second; at an origin with the cache misses of all CDNs"),
            optional(
                    Measure.ERROR_RATIO.word(),
                    TextFormats.LABEL,
                    "",
                    "the signal for the part of its requests that fail, from 0 to 1"),
            optional(
                    Measure.HIT_RATIO.word(),
                    TextFormats.LABEL,
                    "",
                    "the signal for its cache hit ratio, from 0 to 1; while it has a value, it replaces `cache`"),
            optional(
                    "maxErrorRatio",
                    TextFormats.SHARE,
                    CdnSpec.Signals.MAX_ERROR_BP / 100 + "%",
                    "with a higher error ratio, no users return to it"));

    private final Cursor root;
    private final DeclaredNames known;
    private final Problems problems;
    /** Also those with errors, so that references to them cause no further problems. */
    private final SequencedSet<String> declared;

    private final Map<String, SignalSpec> signals = new HashMap<>();
    private final Set<String> used = new HashSet<>();

    SignalReader(Cursor root, DeclaredNames known, Problems problems) {
        this.root = root;
        this.known = known;
        this.problems = problems;
        this.declared = new LinkedHashSet<>(root.entries("signals").keySet());
        root.entries("signals").forEach((name, at) -> signals.put(name, signal(name, at)));
    }

    private SignalSpec signal(String name, Cursor at) {
        SignalSpec signal = at.as(SignalSpec.class)
                .with("name", name)
                .from("server", "prometheus")
                .with("secret", at.get("credential").flatMap(named -> known.secretFile(root, named)))
                .read();
        if (signal.user().isPresent() && at.get("credential").isEmpty()) {
            problems.error(at.path() + ".user", at.line(), "needs a password: set credential");
        }
        if (signal.maxAge().compareTo(signal.every().plus(signal.timeout())) < 0) {
            problems.error(
                    at.path() + ".maxAge",
                    at.line(),
                    "is shorter than every and timeout together, so a value could expire before the next one arrives");
        }
        return signal;
    }

    /** The signals of one CDN. */
    CdnSpec.Signals of(Cursor cdn) {
        Cursor section = cdn.section("signals");
        Map<Measure, String> names = new EnumMap<>(Measure.class);
        if (isOrigin(cdn)
                && root.items("cdns").stream().filter(SignalReader::isOrigin).count() == 1) {
            names.put(Measure.REQUESTS, ORIGIN_RPS);
        }
        for (Measure measure : List.of(Measure.REQUESTS, Measure.ERROR_RATIO, Measure.HIT_RATIO)) {
            section.get(measure.word())
                    .flatMap(named -> known.reference(named, "signal", declared))
                    .ifPresent(name -> names.put(measure, name));
        }
        // An unknown name is only a warning here, because such files have always loaded.
        cdn.section("capacity")
                .get("demand")
                .filter(demand -> demand.whole().isEmpty())
                .flatMap(Cursor::text)
                .ifPresent(name -> names.put(Measure.DEMAND, name));
        used.addAll(names.values());
        Map<Measure, SignalSpec> found = new EnumMap<>(Measure.class);
        names.forEach((measure, name) ->
                Optional.ofNullable(signals.get(name)).ifPresent(signal -> found.put(measure, signal)));
        return section.as(CdnSpec.Signals.class)
                .with("byMeasure", found)
                .from("maxErrorBp", "maxErrorRatio")
                .read();
    }

    private static boolean isOrigin(Cursor cdn) {
        return cdn.text("kind").filter("origin"::equals).isPresent();
    }

    /** To be called after all CDNs were read. */
    void warnOfUnused() {
        root.entries("signals").forEach((name, at) -> {
            if (!used.contains(name)) {
                problems.warning(
                        at.path(),
                        at.line(),
                        "is never read, because no CDN uses it; name it in signals or capacity.demand of a CDN");
            }
        });
    }
}
