package dev.trimtab.config;

import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.ProbeSpec;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.link.message.ProbeFlaw;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads probes: their requests, assertions and DNS servers. */
final class ProbeReader {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}]*)}");
    private static final List<String> PLACEHOLDERS = List.of("host", "nonce");
    private static final Set<String> SECRET_HEADERS = Set.of("authorization", "proxy-authorization", "cookie");

    private final Problems problems;

    ProbeReader(Problems problems) {
        this.problems = problems;
    }

    Optional<ProbeSpec> probe(String name, Cursor at) {
        ProbeKind kind = kind(at);
        Cursor request = at.section("request");
        review(request);
        RequestSpec.Scheme scheme =
                request.word("scheme").equals("http") ? RequestSpec.Scheme.HTTP : RequestSpec.Scheme.HTTPS;
        int bodyLimit = request.bytes("bodyLimit");
        AssertionReader reader = new AssertionReader(problems);
        List<Assertion> assertions = new ArrayList<>();
        for (Cursor item : at.items("assertions")) {
            SpecReader.tryRead(item, problems, () -> reader.assertion(item, kind, scheme, bodyLimit))
                    .ifPresent(assertions::add);
        }
        if (kind.sendsHttp()) {
            for (String key : List.of("request", "assertions")) {
                if (at.get(key).isEmpty()) {
                    problems.error(at.path(), at.line(), "has no " + key + ", which kind " + kind.word() + " needs");
                }
            }
            at.get("request")
                    .filter(section -> section.get("path").isEmpty())
                    .ifPresent(section -> problems.error(
                            section.path(), section.line(), "has no path, which kind " + kind.word() + " needs"));
        }
        if (!kind.queriesDns()) {
            at.get("servers")
                    .ifPresent(servers -> problems.error(
                            servers.path(), servers.line(), "applies only to dns-recursive and dns-authoritative"));
        }
        if (kind == ProbeKind.TLS && scheme == RequestSpec.Scheme.HTTP) {
            problems.error(at.path() + ".request.scheme", at.line(), "is http, but a probe of kind tls needs https");
        }
        if (problems.hasErrorsUnder(at.path())) {
            return Optional.empty();
        }
        SortedSet<AddressFamily> families = new TreeSet<>();
        at.texts("families").forEach(word -> families.add(word.equals("ipv4") ? AddressFamily.V4 : AddressFamily.V6));
        ProbeSpec probe = at.as(ProbeSpec.class)
                .with("id", new ProbeId(name))
                .with("kind", kind)
                .with("request", request(request, at.texts("servers")))
                .with("assertions", assertions)
                .with("families", families)
                .read();
        warnIfIneffective(at, probe);
        return Optional.of(probe);
    }

    /** If the kind is invalid, all settings of an HTTP probe are accepted, to avoid further errors. */
    private static ProbeKind kind(Cursor at) {
        return Arrays.stream(ProbeKind.values())
                .filter(kind -> at.text("kind").filter(kind.word()::equals).isPresent())
                .findFirst()
                .orElse(ProbeKind.APPLICATION);
    }

    /** Warns about valid probes that will probably not serve their purpose. */
    private void warnIfIneffective(Cursor at, ProbeSpec probe) {
        boolean fresh = probe.request().path().contains("{nonce}");
        boolean proof = probe.assertions().stream()
                .anyMatch(assertion -> assertion instanceof Assertion.Json
                        || assertion instanceof Assertion.Header
                        || (assertion instanceof Assertion.Body body
                                && body.matches().isPresent()));
        String advice = switch (probe.kind()) {
            case FORCED_MISS ->
                fresh ? "" : "its path has no {nonce}, so a cache may answer the request; add one, such as /?{nonce}";
            case CACHED_OBJECT -> fresh ? "its path has {nonce}, so no cache can answer the request; remove it" : "";
            case APPLICATION ->
                proof
                        ? ""
                        : "it has no header, body or JSON assertion, so any page with the expected status passes;"
                                + " add an assertion on text that only your page contains";
            case ORIGIN_PUBLIC ->
                probe.request().trust().stream().allMatch(RequestSpec.PLATFORM::equals)
                        ? ""
                        : "it trusts other CAs than users do; remove request.trust";
            default -> "";
        };
        if (!advice.isEmpty()) {
            problems.warning(at.path(), at.line(), advice);
        }
        ProbeFlaw.of(probe)
                .forEach(flaw -> problems.warning(at.path(), at.line(), "cannot work: it " + flaw.sentence()));
        if (probe.request().scheme() == RequestSpec.Scheme.HTTP
                && !probe.request().secretHeaders().isEmpty()) {
            problems.warning(
                    at.path() + ".request", at.line(), "sends its secret headers unencrypted, because scheme is http");
        }
    }

    /** Checks that the schema cannot express. */
    private void review(Cursor request) {
        request.entries("headers").forEach((name, value) -> {
            if (SECRET_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
                problems.error(
                        value.path(),
                        value.line(),
                        "this file must not contain secrets; put the value into a file and set its path under secretHeaders");
            }
        });
        request.get("path").ifPresent(path -> {
            Matcher found = PLACEHOLDER.matcher(path.text().orElse(""));
            while (found.find()) {
                if (!PLACEHOLDERS.contains(found.group(1))) {
                    problems.error(
                            path.path(),
                            path.line(),
                            "unknown placeholder " + ProblemText.quoted(found.group())
                                    + "; expected {host} or {nonce}"
                                    + ProblemText.didYouMean(found.group(1), PLACEHOLDERS));
                }
            }
        });
        if (request.texts("protocols").equals(List.of("h2"))
                && request.text("scheme").filter("http"::equals).isPresent()) {
            request.get("protocols")
                    .ifPresent(at ->
                            problems.error(at.path(), at.line(), "h2 needs TLS, but the request's scheme is http"));
        }
        if (request.text("connection").filter("kept"::equals).isPresent()
                && request.texts("protocols").contains("h2")) {
            request.get("connection")
                    .ifPresent(at -> problems.error(
                            at.path(),
                            at.line(),
                            "is kept, which is supported only for http1, but protocols contains h2"));
        }
        request.get("host")
                .flatMap(Cursor::text)
                .filter(host -> !host.equals("{host}"))
                .ifPresent(HostName::new);
    }

    private static RequestSpec request(Cursor at, List<String> servers) {
        List<RequestSpec.Protocol> protocols = at.words("protocols").stream()
                .map(word -> RequestSpec.Protocol.valueOf(RecordReader.constantName(word)))
                .distinct()
                .toList();
        List<String> trust = at.text("trust").map(List::of).orElseGet(() -> at.texts("trust"));
        return at.as(RequestSpec.class)
                .with("path", at.text("path").orElse("/"))
                .with("protocols", protocols)
                .with("redirectsMax", at.number("redirects"))
                .with("bodyBytesMax", at.bytes("bodyLimit"))
                .with("trust", trust.equals(List.of(RequestSpec.PLATFORM)) ? List.of() : trust)
                .with("port", at.get("port").flatMap(Cursor::whole).orElse(0))
                .with("servers", servers)
                .read();
    }
}
