package dev.trimtab.config;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.JsonPath;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.RequestSpec;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;

/** Reads the assertions of a probe. */
final class AssertionReader {
    private final Problems problems;

    AssertionReader(Problems problems) {
        this.problems = problems;
    }

    /** The assertion sources that each kind of probe supports. Only HTTP probes have a status. */
    private static List<String> sources(ProbeKind kind) {
        return switch (kind) {
            case TCP, DNS_RECURSIVE, DNS_AUTHORITATIVE -> List.of("timing");
            case TLS -> List.of("tls", "timing");
            default -> List.of("status", "header", "body", "json", "tls", "timing");
        };
    }

    Optional<Assertion> assertion(Cursor at, ProbeKind kind, RequestSpec.Scheme scheme, int bodyLimit) {
        String source = at.text("source").orElse("");
        if (!sources(kind).contains(source) && sources(ProbeKind.APPLICATION).contains(source)) {
            problems.error(
                    at.path(),
                    at.line(),
                    "source " + source + " is not available for a probe of kind " + kind.word() + "; expected "
                            + String.join(", ", sources(kind)));
        }
        checkConsistency(at, source, scheme);
        if (source.equals("body") && at.get("within").isPresent() && at.bytes("within") > bodyLimit) {
            problems.error(
                    at.path() + ".within",
                    at.line(),
                    "is " + at.bytes("within") + " bytes, but the request reads only bodyLimit " + bodyLimit);
        }
        if (problems.hasErrorsUnder(at.path())) {
            return Optional.empty();
        }
        return Optional.of(create(at, source, bodyLimit));
    }

    private Assertion create(Cursor at, String source, int bodyLimit) {
        RecordReader<? extends Assertion> reader = switch (source) {
            case "status" -> {
                TreeSet<Integer> in = new TreeSet<>();
                at.items("in").forEach(item -> item.whole().ifPresent(in::add));
                yield at.as(Assertion.Status.class).with("in", in);
            }
            case "header" ->
                at.as(Assertion.Header.class)
                        .with("name", at.word("name").toLowerCase(Locale.ROOT))
                        .with("absent", at.isTrue("absent"))
                        .from("equalTo", "equals");
            case "body" -> at.as(Assertion.Body.class).with("withinBytes", Math.min(at.bytes("within"), bodyLimit));
            case "json" -> at.as(Assertion.Json.class).from("equalTo", "equals");
            case "tls" ->
                at.as(Assertion.Tls.class)
                        .with("trustedByAll", at.word("trustedBy").equals("all"));
            case "timing" -> at.as(Assertion.Timing.class).with("phase", phase(at.word("metric")));
            default -> throw new IllegalArgumentException("no source of assertions: " + source);
        };
        return reader.from("failureClass", "class").read();
    }

    private void checkConsistency(Cursor at, String source, RequestSpec.Scheme scheme) {
        at.get("matches").ifPresent(this::expression);
        at.get("notMatches").ifPresent(this::expression);
        at.get("issuer").ifPresent(this::expression);
        switch (source) {
            case "header" -> {
                long conditions = (at.isTrue("absent") ? 1 : 0)
                        + List.of("equals", "matches").stream()
                                .filter(key -> at.get(key).isPresent())
                                .count();
                if (conditions != 1) {
                    problems.error(
                            at.path(),
                            at.line(),
                            "has " + conditions + " of absent: true, equals and matches; expected exactly one");
                }
            }
            case "body" -> requireOneOf(at, "matches", "notMatches");
            case "json" ->
                at.get("path")
                        .filter(path -> !problems.hasErrorsUnder(path.path()))
                        .ifPresent(this::jsonPath);
            case "tls" -> {
                requireOneOf(at, "sanIncludes", "minDaysLeft", "chainMinDaysLeft", "issuer", "trustedBy");
                if (scheme == RequestSpec.Scheme.HTTP) {
                    problems.error(at.path(), at.line(), "asserts TLS, but the request's scheme is http");
                }
            }
            case "timing" -> {
                if (at.text("lessThan")
                        .flatMap(AmountParser::duration)
                        .filter(Duration::isZero)
                        .isPresent()) {
                    problems.error(at.path() + ".lessThan", at.line(), "is 0; expected more");
                }
            }
            default -> {
                // The schema covers all other rules.
            }
        }
    }

    private void jsonPath(Cursor at) {
        at.text()
                .flatMap(text -> JsonPath.of(text).foreignKey())
                .ifPresent(key -> problems.warning(
                        at.path(),
                        at.line(),
                        "never matches: it looks for a key named " + ProblemText.quoted(key)
                                + "; wildcards and functions are not supported, and a key with special characters is"
                                + " written in brackets, such as $.status['db.primary']"));
    }

    private void requireOneOf(Cursor at, String... keys) {
        if (List.of(keys).stream().allMatch(key -> at.get(key).isEmpty())) {
            problems.error(at.path(), at.line(), "asserts nothing; expected " + String.join(" or ", keys));
        }
    }

    /** Expressions between slashes, as other programs write them. A path such as {@code /shop/} is no such case. */
    private static final java.util.regex.Pattern BETWEEN_SLASHES =
            java.util.regex.Pattern.compile("/(\\^.+|.+\\$|.+(?=/[gims]))/([gims]{0,3})");

    private void expression(Cursor at) {
        try {
            at.text().ifPresent(Pattern::compile);
            Matcher slashes = BETWEEN_SLASHES.matcher(at.text().orElse(""));
            if (slashes.matches()) {
                String flags = slashes.group(2).replace("g", "");
                problems.warning(
                        at.path(),
                        at.line(),
                        "is " + at.node().what()
                                + ", which looks for the slashes, too; if they only enclose the expression," + " write "
                                + (flags.isEmpty() ? "" : "(?" + flags + ")") + slashes.group(1));
            }
        } catch (PatternSyntaxException broken) {
            problems.error(
                    at.path(),
                    at.line(),
                    "is " + at.node().what() + ", which is not a regular expression that RE2 supports: "
                            + broken.getDescription());
        }
    }

    private static Assertion.Phase phase(String metric) {
        return metric.equals("firstByte")
                ? Assertion.Phase.FIRST_BYTE
                : Assertion.Phase.valueOf(RecordReader.constantName(metric));
    }
}
