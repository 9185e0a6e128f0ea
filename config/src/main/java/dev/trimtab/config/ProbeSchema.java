package dev.trimtab.config;

import static dev.trimtab.config.SchemaNode.KeyShape.optional;
import static dev.trimtab.config.SchemaNode.KeyShape.required;

import dev.trimtab.config.SchemaNode.Amount;
import dev.trimtab.config.SchemaNode.ByKind;
import dev.trimtab.config.SchemaNode.Choice;
import dev.trimtab.config.SchemaNode.Either;
import dev.trimtab.config.SchemaNode.Flag;
import dev.trimtab.config.SchemaNode.KeyShape;
import dev.trimtab.config.SchemaNode.ListOf;
import dev.trimtab.config.SchemaNode.MapOf;
import dev.trimtab.config.SchemaNode.Range;
import dev.trimtab.config.SchemaNode.Section;
import dev.trimtab.config.SchemaNode.Whole;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.RequestSpec;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The schema of probes: requests and assertions. */
final class ProbeSchema {
    private static final Range SIZE = new Range(Amount.SIZE, "1B", "4MiB");

    static final Section REQUEST = Section.of(
            optional("method", new Choice(List.of("GET", "HEAD")), "GET", "HTTP method"),
            optional("scheme", new Choice(List.of("https", "http")), "https", "with or without TLS"),
            optional(
                    "path",
                    TextFormats.URL_PATH,
                    "required for HTTP probes",
                    "path and query; `{host}` is replaced with the host, `{nonce}` with a new value for each probe"),
            optional(
                    "host",
                    TextFormats.PROBE_HOST,
                    "{host}",
                    "Host header and SNI; `{host}` is the host name that users enter"),
            optional(
                    "protocols",
                    new ListOf(new Choice(List.of("http1", "h2")), 1, 2),
                    "[http1]",
                    "protocols offered with ALPN, in this order; with `[h2]` alone, a server without HTTP/2 fails"),
            optional(
                    "headers",
                    new MapOf(TextFormats.HEADER_NAME, TextFormats.HEADER_VALUE, 0),
                    "",
                    "request headers without secrets"),
            optional(
                    "secretHeaders",
                    new MapOf(TextFormats.HEADER_NAME, TextFormats.SECRET_PATH, 0),
                    "",
                    "map of header name to a file with its value on the agents' machines; sites can use such a header to admit their probes. Agents never show the value, and read a changed file again"),
            optional("port", new Whole(1, 65_535), "443 or 80", "port of the target"),
            optional(
                    "connection",
                    new Choice(List.of("fresh", "kept")),
                    "fresh",
                    "`kept` reuses the connection of the previous probe while it is open: this is cheaper, but does not notice an edge that refuses new connections; failures are confirmed over a new connection. It works only with HTTP/1.1 and up to 50 s between probes; `connect` and `tls` then take no time"),
            optional(
                    "redirects",
                    new Whole(0, 10),
                    "0",
                    "limit of followed redirects; with 0 the redirect itself is evaluated"),
            optional(
                    "bodyLimit",
                    SIZE,
                    RequestSpec.BODY_BYTES_DEFAULT / 1024 + "KiB",
                    "largest part of the body that is read, also after decompression; assertions see only this part. A probe fails above 256 KiB of headers, or if a connection delivers more than twice this limit plus 512 KiB"),
            optional(
                    "trust",
                    new Either(
                            List.of(TextFormats.TRUST, new ListOf(TextFormats.TRUST, 1, 8)),
                            "`platform`, the absolute path of a PEM file, or a list of these"),
                    "platform",
                    "trusted CAs: those of the JVM, or files on the agents' machines; with several profiles one that accepts the certificate is enough, and refusing ones are reported"));

    static final Section PROBE = Section.of(
            required(
                    "kind",
                    new Choice(Arrays.stream(ProbeKind.values())
                            .map(ProbeKind::word)
                            .toList()),
                    "what it tests; `origin-…` run only on `kind: origin`, the others on edges and origins;"
                            + " `pinned`, `tcp`, `tls` and `dns-…` help to find the cause of a failure, `vendor-status` is only informative,"
                            + " see [what a probe sees](../probes.md)"),
            optional("request", REQUEST, "required for HTTP probes", "the request"),
            optional(
                    "assertions",
                    new ListOf(new ByKind("source", assertions()), 1, ConfigSchema.LIST_MAX),
                    "required for HTTP probes",
                    "conditions that the response must meet; `tcp` takes `timing`, `tls` takes `tls` and `timing`, `dns-…` take `timing`"),
            optional(
                    "families",
                    new ListOf(new Choice(List.of("ipv4", "ipv6")), 1, 2),
                    "`[ipv4]` for a DNS name; for addresses, the versions that they have",
                    "IP versions to probe, each counted separately; an agent without IPv6 has no vote for it"),
            optional(
                    "servers",
                    new ListOf(TextFormats.DNS_SERVER, 1, 16),
                    "the machine's resolvers; the zone's name servers",
                    "the resolvers to query for `dns-recursive`, or the authoritative servers for `dns-authoritative`."
                            + " The probe fails if more than half fail, and is degraded if fewer do."
                            + " Resolvers that refuse the agent do not count"));

    private ProbeSchema() {}

    private static Map<String, Section> assertions() {
        Map<String, Section> kinds = new LinkedHashMap<>();
        kinds.put(
                "status",
                assertion("status", required("in", new ListOf(new Whole(100, 599), 1, 100), "accepted status codes")));
        kinds.put("header", header());
        kinds.put("body", body());
        kinds.put(
                "json",
                assertion(
                        "content",
                        required(
                                "path",
                                TextFormats.JSON_PATH,
                                "path of keys and indices, such as `$.items[0].id`; a key with special characters is written in brackets, such as `$.status['db.primary']`"),
                        required("equals", new SchemaNode.AnyScalar(), "expected value, as text")));
        kinds.put(
                "tls",
                assertion(
                        "tls",
                        optional(
                                "sanIncludes",
                                TextFormats.PROBE_HOST,
                                "",
                                "a host name that the certificate must cover"),
                        optional(
                                "minDaysLeft",
                                new Whole(0, 3650),
                                "0",
                                "`trimtab status` warns about a certificate with fewer days left; the probe passes as long as the certificate is valid"),
                        optional(
                                "chainMinDaysLeft",
                                new Whole(0, 3650),
                                "0",
                                "the same for every certificate on the path that clients accept, shown by `trimtab explain`"),
                        optional(
                                "issuer",
                                TextFormats.REGEX,
                                "",
                                "expression (RE2) that the issuer's name must match, such as `O=Let's Encrypt`"),
                        optional(
                                "trustedBy",
                                new Choice(List.of("any", "all")),
                                "any",
                                "`all`: every profile of the request's `trust` must accept the certificate chain")));
        kinds.put(
                "timing",
                assertion(
                        "latency",
                        required(
                                "metric",
                                new Choice(List.of("dns", "connect", "tls", "firstByte", "total")),
                                "the phase, without delays in the agent; accurate to a few milliseconds at best"),
                        required("lessThan", TextFormats.DURATION, "time limit of the phase")));
        return kinds;
    }

    private static Section header() {
        return assertion(
                "header",
                required("name", TextFormats.HEADER_NAME, "name of the header"),
                optional(
                        "absent",
                        new Flag(),
                        "",
                        "`true`: the header must be absent; use exactly one of absent, equals and matches"),
                optional("equals", new SchemaNode.AnyScalar(), "", "expected value"),
                optional("matches", TextFormats.REGEX, "", "expression (RE2) that its value must match"));
    }

    private static Section body() {
        return assertion(
                "content",
                optional(
                        "matches",
                        TextFormats.REGEX,
                        "",
                        "expression (RE2) that the body must match: proves that it is the expected page"),
                optional("notMatches", TextFormats.REGEX, "", "expression (RE2) that the body must not match"),
                optional("within", SIZE, "64KiB", "size of the searched beginning, at most the request's bodyLimit"));
    }

    private static Section assertion(String failureClass, KeyShape... keys) {
        List<String> classes =
                Arrays.stream(FailureClass.values()).map(FailureClass::word).toList();
        return Section.of(required("source", TextFormats.LABEL, "the evaluated part of the response"))
                .with(keys)
                .with(
                        optional("class", new Choice(classes), failureClass, "failure class of a broken assertion"),
                        optional(
                                "severity",
                                new Choice(List.of("failed", "degraded")),
                                "failed",
                                "effect of a broken assertion on the probe"));
    }
}
