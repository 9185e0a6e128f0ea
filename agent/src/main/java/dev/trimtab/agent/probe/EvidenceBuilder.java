package dev.trimtab.agent.probe;

import dev.trimtab.core.name.Sha256;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.link.message.ProbeEvidence;
import dev.trimtab.link.message.ProbeEvidence.ShownCertificate;
import dev.trimtab.link.message.TargetSample;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds the evidence of a probe from selected, shortened and redacted parts of the response. */
final class EvidenceBuilder {
    /** Headers that name a location, a cache or a decision of the CDN. */
    private static final Set<String> SHOWN_HEADERS = Set.of(
            "age",
            "akamai-grn",
            "alt-svc",
            "cache-control",
            "cache-status",
            "cdn-cache",
            "cdn-requestid",
            "cf-cache-status",
            "cf-mitigated",
            "cf-ray",
            "content-encoding",
            "content-length",
            "content-type",
            "date",
            "fastly-restarts",
            "location",
            "retry-after",
            "server",
            "server-timing",
            "via",
            "x-amz-cf-id",
            "x-amz-cf-pop",
            "x-amzn-waf-action",
            "x-azure-ref",
            "x-cache",
            "x-cache-hits",
            "x-cdn",
            "x-cdn-pop",
            "x-edge-location",
            "x-iinfo",
            "x-msedge-ref",
            "x-request-id",
            "x-served-by",
            "x-timer");

    private static final int TITLE_WITHIN_BYTES = 16 * 1024;

    /** More than is quoted, because a secret may be cut in two at the end. */
    private static final int QUOTED_WITHIN_BYTES = 1024;

    private static final Pattern TITLE =
            Pattern.compile("<title\\b[^>]{0,200}>([^<]{1,1000})", Pattern.CASE_INSENSITIVE);

    /** Characters of a page that a result quotes. */
    private static final int QUOTED_CHARACTERS_MAX = 40;

    private EvidenceBuilder() {}

    /** Names a page that is not the expected one: by its title, or else by how it begins. */
    static String quote(Response response, Collection<String> secrets) {
        Optional<String> title = title(response, secrets);
        if (title.isPresent()) {
            return "the page's title is " + quoted(title.orElseThrow());
        }
        String begins =
                Redaction.redacted(response.text(QUOTED_WITHIN_BYTES), secrets).strip();
        return begins.isEmpty() ? "the page is empty" : "the page begins with " + quoted(begins);
    }

    static String quoted(String text) {
        return '"'
                + (text.length() <= QUOTED_CHARACTERS_MAX ? text : text.substring(0, QUOTED_CHARACTERS_MAX - 1) + "…")
                + '"';
    }

    static ProbeEvidence of(
            ProbeResult result,
            Instant at,
            String address,
            String protocol,
            PeerCertificates certificates,
            Optional<Response> response,
            Collection<String> secrets) {
        List<String> notes = new ArrayList<>();
        certificates.refusedBy().forEach(name -> notes.add("trust " + name + " refuses the certificate"));
        response.flatMap(of -> title(of, secrets)).ifPresent(title -> notes.add(TargetSample.TITLE_NOTE + title));
        return new ProbeEvidence(
                result,
                at,
                address,
                protocol + (certificates.version().isEmpty() ? "" : ", " + certificates.version()),
                response.map(of -> headers(of, secrets)).orElseGet(TreeMap::new),
                certificates.chain().stream()
                        .limit(ProbeEvidence.CHAIN_MAX)
                        .map(EvidenceBuilder::shown)
                        .toList(),
                notes,
                result.outcome() instanceof Outcome.Pass
                        ? ""
                        : response.map(of -> body(of, secrets)).orElse(""),
                Optional.empty());
    }

    /** The title of an HTML page. It shows people whether this is the site or a web server's default page. */
    private static Optional<String> title(Response response, Collection<String> secrets) {
        String type = String.join(", ", response.headers().getOrDefault("content-type", List.of()));
        if (!type.toLowerCase(Locale.ROOT).contains("html")) {
            return Optional.empty();
        }
        Matcher title = TITLE.matcher(response.text(TITLE_WITHIN_BYTES));
        return title.find()
                ? Optional.of(Redaction.withoutSecrets(
                                title.group(1).replaceAll("\\s+", " ").strip(), secrets))
                        .filter(text -> !text.isEmpty())
                : Optional.empty();
    }

    private static SortedMap<String, String> headers(Response response, Collection<String> secrets) {
        SortedMap<String, String> shown = new TreeMap<>();
        response.headers().forEach((name, values) -> {
            if (SHOWN_HEADERS.contains(name)) {
                String value = String.join(", ", values);
                String safe = name.equals("location") ? value.replaceFirst("\\?.*", "?…") : value;
                shown.put(name, Redaction.withoutSecrets(safe, secrets));
            }
        });
        return shown;
    }

    /** A secret may be cut in two at the end, so that more text is searched than shown. */
    private static String body(Response response, Collection<String> secrets) {
        String text = Redaction.redacted(response.text(2 * ProbeEvidence.BODY_BYTES_MAX), secrets);
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length <= ProbeEvidence.BODY_BYTES_MAX) {
            return text;
        }
        String shown = new String(Arrays.copyOf(bytes, ProbeEvidence.BODY_BYTES_MAX), StandardCharsets.UTF_8);
        // The last character may be incomplete.
        return shown.endsWith("\uFFFD") ? shown.substring(0, shown.length() - 1) : shown;
    }

    private static ShownCertificate shown(X509Certificate certificate) {
        List<String> names = CertificateNames.of(certificate).names();
        return new ShownCertificate(
                certificate.getSubjectX500Principal().getName(),
                certificate.getIssuerX500Principal().getName(),
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant(),
                names.subList(0, Math.min(names.size(), ProbeEvidence.NAMES_MAX)),
                names.size(),
                fingerprint(certificate));
    }

    private static String fingerprint(X509Certificate certificate) {
        try {
            return Sha256.hex(certificate.getEncoded());
        } catch (CertificateEncodingException unreadable) {
            return "unreadable";
        }
    }
}
