package dev.trimtab.link.message;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.observe.ProbeResult;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Details of one probe for people who investigate a failure. Sent apart from reports, when the outcome changes or on
 * request, and dropped first under load. Contains untrusted text from servers; no decision uses it.
 *
 * @param at end of the probe, by the vantage's clock
 * @param address address and port that the probe connected to; empty when no connection was made
 * @param protocol as negotiated, such as {@code HTTP/2, TLSv1.3}
 * @param headers the ones that name a location, a cache or a decision of the CDN, truncated
 * @param chain certificates as sent, the server's own first
 * @param notes further facts, one per line, such as the chain of DNS aliases with TTLs or trust profiles that rejected
 *     the certificate
 * @param body start of the body of a failed probe, redacted; empty for a passed one
 * @param before for a confirmation: the result of the probe that it confirms or refutes
 */
@JsonPropertyOrder({"at"})
public record ProbeEvidence(
        @JsonUnwrapped ProbeResult result,
        @JsonProperty("at") Instant at,
        @JsonProperty("address") String address,
        @JsonProperty("protocol") String protocol,
        @JsonProperty("headers") SortedMap<String, String> headers,
        @JsonProperty("certificates") List<ShownCertificate> chain,
        @JsonProperty("notes") List<String> notes,
        @JsonProperty("body") String body,
        @JsonProperty("before") Optional<String> before) {
    /** Maximum length of the stored body. */
    public static final int BODY_BYTES_MAX = 2048;

    public static final int HEADERS_MAX = 40;
    public static final int CHAIN_MAX = 6;
    public static final int NAMES_MAX = 20;
    public static final int NOTES_MAX = 24;

    /** Maximum length of a header value, a name or a note. */
    public static final int LINE_CHARACTERS_MAX = 300;

    /**
     * A certificate.
     *
     * @param names the first of the host names that it is valid for
     * @param nameCount number of these host names
     * @param sha256 fingerprint in hex
     */
    public record ShownCertificate(
            @JsonProperty("subject") String subject,
            @JsonProperty("issuer") String issuer,
            @JsonProperty("notBefore") Instant notBefore,
            @JsonProperty("notAfter") Instant notAfter,
            @JsonProperty("names") List<String> names,
            @JsonProperty("nameCount") int nameCount,
            @JsonProperty("sha256") String sha256) {
        public ShownCertificate {
            subject = cut(subject);
            issuer = cut(issuer);
            names = names.stream().limit(NAMES_MAX).map(ProbeEvidence::cut).toList();
        }
    }

    public ProbeEvidence {
        address = cut(address);
        protocol = cut(protocol);
        TreeMap<String, String> limited = new TreeMap<>();
        headers.forEach((name, value) -> {
            if (limited.size() < HEADERS_MAX) {
                limited.put(cut(name), cut(value));
            }
        });
        headers = Collections.unmodifiableSortedMap(limited);
        chain = chain.stream().limit(CHAIN_MAX).toList();
        notes = notes.stream().limit(NOTES_MAX).map(ProbeEvidence::cut).toList();
        body = body.length() <= BODY_BYTES_MAX ? body : body.substring(0, BODY_BYTES_MAX);
        before = before.map(ProbeEvidence::cut);
    }

    /** The same evidence as the confirmation of an earlier probe. */
    public ProbeEvidence after(String earlier) {
        return new ProbeEvidence(result, at, address, protocol, headers, chain, notes, body, Optional.of(earlier));
    }

    private static String cut(String text) {
        return text.length() <= LINE_CHARACTERS_MAX ? text : text.substring(0, LINE_CHARACTERS_MAX);
    }
}
