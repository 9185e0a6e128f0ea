package dev.trimtab.link;

import dev.trimtab.core.name.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A single-use token with which a new vantage enrols at a controller. It holds a secret, so only {@link #text} shows
 * it.
 *
 * @param servers HTTPS addresses of the controller's gateway, or of its API, in the order in which to try them
 * @param pin SHA-256 of the server's public key. The new machine accepts no other key, whatever certificate authorities
 *     it trusts, which rules out a man in the middle
 * @param ca {@link #fingerprint} of the CA that the new machine will trust; empty in tokens of earlier versions
 * @param secret shared secret that the controller checks
 */
public record EnrolToken(List<URI> servers, String pin, Optional<String> ca, String secret) {
    private static final Pattern TEXT =
            Pattern.compile("trimtab-enrol\\.([A-Za-z0-9_-]{8,1000})\\.([A-Za-z0-9_-]{43})\\.([A-Za-z0-9_-]{43})$");

    /** What terminals and chat programs add to a copied token. */
    private static final Pattern ADDED = Pattern.compile("[\\s\\p{Z}\\p{Cf}\"'`\u201c\u201d\u2018\u2019]+");

    /** Earlier versions refuse a token whose first part is longer. */
    private static final int ADDRESS_BYTES_MAX = 750;

    public EnrolToken {
        servers = List.copyOf(servers);
    }

    /**
     * Reads a pasted token. Line breaks, spaces and quotes do not matter, nor does a command in front of it.
     *
     * @return empty when the text is no token or is truncated
     */
    public static Optional<EnrolToken> parse(String text) {
        Matcher part = TEXT.matcher(ADDED.matcher(text).replaceAll(""));
        if (!part.find()) {
            return Optional.empty();
        }
        try {
            String address = new String(Base64.getUrlDecoder().decode(part.group(1)), StandardCharsets.UTF_8);
            List<URI> servers = new ArrayList<>(List.of(URI.create(address.replaceFirst("//[^/]*@", "//"))));
            List<String> more = Optional.ofNullable(URI.create(address).getUserInfo())
                    .map(user -> List.of(user.split(",", -1)))
                    .orElse(List.of());
            more.stream().skip(1).forEach(other -> servers.add(URI.create("https://" + other)));
            servers.removeIf(server -> !"https".equals(server.getScheme()) || server.getHost() == null);
            return !servers.isEmpty()
                    ? Optional.of(
                            new EnrolToken(servers, part.group(2), more.stream().findFirst(), part.group(3)))
                    : Optional.empty();
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    /** The pin of a server's public key, as a token contains it. */
    public static String pin(PublicKey key) {
        return hash(key.getEncoded());
    }

    /** The SHA-256 of a CA's certificate, or of all its certificates if it has several. */
    public static String fingerprint(String pem) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try {
            // Not with Certificates, which needs a library that agents lack.
            for (Certificate certificate : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))) {
                all.writeBytes(certificate.getEncoded());
            }
        } catch (CertificateException damaged) {
            throw new IOException("the CA's certificate is damaged", damaged);
        }
        return hash(all.toByteArray());
    }

    /** SHA-256 as 43 characters of URL-safe Base64, which needs no quoting in a shell. */
    public static String hash(byte[] bytes) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(Sha256.begin().digest(bytes));
    }

    /** The token as one line of text, with its secret. */
    public String text() {
        return "trimtab-enrol."
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(address(servers).getBytes(StandardCharsets.UTF_8))
                + "." + pin + "." + secret;
    }

    /**
     * The first address. The CA and as many other addresses as fit stand in the place of its user name, which agents of earlier
     * versions ignore.
     */
    private String address(List<URI> all) {
        String first = all.getFirst().toString();
        if (ca.isEmpty()) {
            return first;
        }
        String others = all.stream()
                .skip(1)
                .map(other -> "," + other.getAuthority().replace("[", "%5B").replace("]", "%5D"))
                .collect(Collectors.joining());
        String address = first.replace("://", "://" + ca.get() + others + "@");
        return address.length() <= ADDRESS_BYTES_MAX || all.size() == 1
                ? address
                : address(all.subList(0, all.size() - 1));
    }

    @Override
    public String toString() {
        return "a token for " + servers;
    }
}
