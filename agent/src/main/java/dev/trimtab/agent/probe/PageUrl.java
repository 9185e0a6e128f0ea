package dev.trimtab.agent.probe;

import dev.trimtab.core.name.HostAndPort;
import dev.trimtab.core.spec.RequestSpec.Scheme;
import dev.trimtab.dns.InternationalName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URL of a page as browsers parse it (WHATWG URL, RFC 3986). Two URLs lead to the same server when scheme, host and
 * effective port are equal.
 *
 * @param host in lower case and ASCII, without a trailing dot; an IPv6 address without brackets
 * @param target path and query, percent-encoded, without a fragment, as sent in the request
 */
record PageUrl(Scheme scheme, String host, int port, String target) {
    private static final Pattern SCHEME = Pattern.compile("^([A-Za-z][A-Za-z0-9+.-]*):");
    /** Bytes of UTF-8 can look like line ends. */
    private static final Pattern AUTHORITY = Pattern.compile("^//([^/?#]*)(.*)$", Pattern.DOTALL);

    private static final Pattern IPV4 = Pattern.compile("[0-9]+(\\.[0-9]+){3}");

    /** Characters that browsers encode in addition to control characters, spaces and non-ASCII characters. */
    private static final String ENCODED_IN_PATH = "\"<>^`{}";

    private static final String ENCODED_IN_QUERY = "\"<>'";

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    /**
     * @param authority host with an optional port
     * @param path path with an optional query, as entered in the configuration
     */
    static PageUrl of(Scheme scheme, String authority, String path) {
        int colon = authority.lastIndexOf(':');
        boolean hasPort = colon >= 0 && authority.substring(colon + 1).matches("[0-9]{0,5}") && !bareIpv6(authority);
        String digits = hasPort ? authority.substring(colon + 1) : "";
        return new PageUrl(
                scheme,
                host(hasPort ? authority.substring(0, colon) : authority),
                digits.isEmpty() ? defaultPort(scheme) : Integer.parseInt(digits),
                target(bytes(path)));
    }

    private static boolean bareIpv6(String authority) {
        return !authority.startsWith("[") && authority.indexOf(':') != authority.lastIndexOf(':');
    }

    private static int defaultPort(Scheme scheme) {
        return switch (scheme) {
            case HTTP -> 80;
            case HTTPS -> 443;
        };
    }

    /** The host for SNI and certificates. An underscore is permitted, because browsers and DNS permit it. */
    private static String host(String typed) {
        String host = HostAndPort.bare(typed);
        String bare = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        // An invalid name is used unchanged; the DNS lookup will fail.
        return InternationalName.ascii(bare).orElse(bare).toLowerCase(Locale.ROOT);
    }

    /** Whether the host is an IP address. It then has no SNI (RFC 6066), and certificates list it separately. */
    boolean isAddress() {
        return host.indexOf(':') >= 0 || IPV4.matcher(host).matches();
    }

    /**
     * Resolves a {@code Location} header against this page; empty when it is not the URL of a page.
     *
     * @param location the raw header, one character per byte
     */
    Optional<PageUrl> to(String location) {
        String reference = location.strip().replaceAll("[\t\r\n]", "");
        Matcher absolute = SCHEME.matcher(reference);
        Scheme next = scheme;
        if (absolute.find()) {
            String word = absolute.group(1).toUpperCase(Locale.ROOT);
            if (!word.equals(Scheme.HTTP.name()) && !word.equals(Scheme.HTTPS.name())) {
                return Optional.empty();
            }
            next = Scheme.valueOf(word);
            reference = reference.substring(absolute.end());
        }
        // Browsers treat a backslash as a slash, and any number of slashes before a host as two.
        int pathEnds = pathEnds(reference);
        reference = reference.substring(0, pathEnds).replace('\\', '/') + reference.substring(pathEnds);
        if (next != scheme || reference.startsWith("//")) {
            reference = "//" + reference.replaceFirst("^/+", "");
        }
        Matcher elsewhere = AUTHORITY.matcher(reference);
        if (!elsewhere.matches()) {
            return Optional.of(with(scheme, host, port, relative(reference)));
        }
        String authority = new String(elsewhere.group(1).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        PageUrl there = of(next, authority.substring(authority.lastIndexOf('@') + 1), "/");
        return there.host().isEmpty()
                ? Optional.empty()
                : Optional.of(with(next, there.host(), there.port(), withoutDots(elsewhere.group(2))));
    }

    private static PageUrl with(Scheme scheme, String host, int port, String reference) {
        return new PageUrl(scheme, host, port, target(reference));
    }

    /** Resolves a reference without a host against this page (RFC 3986, 5.2.2). */
    private String relative(String reference) {
        String path = target.substring(0, pathEnds(target));
        if (reference.isEmpty() || reference.startsWith("#")) {
            return target;
        }
        if (reference.startsWith("?")) {
            return path + reference;
        }
        return withoutDots(
                reference.startsWith("/") ? reference : path.substring(0, path.lastIndexOf('/') + 1) + reference);
    }

    private static int pathEnds(String reference) {
        int end = 0;
        while (end < reference.length() && reference.charAt(end) != '?' && reference.charAt(end) != '#') {
            end++;
        }
        return end;
    }

    /** Removes {@code .} and {@code ..} (RFC 3986, 5.2.4). */
    private static String withoutDots(String reference) {
        int end = pathEnds(reference);
        Deque<String> segments = new ArrayDeque<>();
        String last = "";
        for (String segment : reference.substring(0, end).replaceFirst("^/", "").split("/", -1)) {
            last = segment.replaceAll("(?i)%2e", ".");
            if (last.equals("..")) {
                segments.pollLast();
            } else if (!last.equals(".")) {
                segments.addLast(segment);
            }
        }
        StringBuilder path = new StringBuilder();
        for (Iterator<String> each = segments.iterator(); each.hasNext(); ) {
            path.append('/').append(each.next());
        }
        if (last.equals(".") || last.equals("..") || path.isEmpty()) {
            path.append('/');
        }
        return path + reference.substring(end);
    }

    /** Converts a text to one character per byte of its UTF-8 encoding. */
    private static String bytes(String typed) {
        return new String(typed.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** Percent-encodes the characters that a request may not contain. Existing encodings are kept. */
    private static String target(String bytes) {
        int fragment = bytes.indexOf('#');
        String sent = fragment < 0 ? bytes : bytes.substring(0, fragment);
        StringBuilder target = new StringBuilder(sent.length() + 1).append(sent.startsWith("/") ? "" : "/");
        String encoded = ENCODED_IN_PATH;
        for (int i = 0; i < sent.length(); i++) {
            char one = sent.charAt(i);
            if (one == '?' && encoded.equals(ENCODED_IN_PATH)) {
                encoded = ENCODED_IN_QUERY;
            }
            if (one <= ' ' || one > '~' || encoded.indexOf(one) >= 0) {
                target.append('%').append(HEX.toHexDigits((byte) one));
            } else {
                target.append(one);
            }
        }
        return target.toString();
    }
}
