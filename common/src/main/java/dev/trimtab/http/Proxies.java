package dev.trimtab.http;

import dev.trimtab.core.name.HostAndPort;
import io.netty.util.NetUtil;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The proxy settings of the environment, with the meaning that curl and Go give them: {@code HTTPS_PROXY},
 * {@code HTTP_PROXY}, and {@code NO_PROXY} for hosts that are reached directly, each also in lower case. This machine and
 * link-local addresses, where clouds offer credentials, are always reached directly.
 *
 * @param secure the proxy for https
 * @param plain the proxy for http
 * @param direct entries of {@code NO_PROXY}: {@code *}, addresses, prefixes, or names with their subdomains, each with an
 *     optional port
 */
public record Proxies(Optional<Proxy> secure, Optional<Proxy> plain, List<String> direct) {
    public static final Proxies NONE = new Proxies(Optional.empty(), Optional.empty(), List.of());

    private static final Pattern ADDRESS = Pattern.compile(
            "((?<scheme>http|socks5h?)://)?(?!\\w+://)((?<user>[^:]*)(:(?<password>.*))?@)?(?<host>\\[[0-9A-Fa-f:.]+]|[^\\s/:@\\[\\]]+)(:(?<port>[0-9]{1,5}))?/?");

    /** A name, an address or a prefix, and a port. */
    private static final Pattern ENTRY = Pattern.compile("(\\[(?<v6>[^]]+)]|(?<host>[^:]+))(:(?<port>[0-9]+))?");

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int SOCKS_PORT = 1080;
    private static final int PORT_MAX = 65_535;

    /** A proxy with its credentials. */
    public record Proxy(
            ProxyType type,
            String host,
            int port,
            @Nullable String user,
            @Nullable String password) {
        private ProxyOptions options() {
            ProxyOptions options =
                    new ProxyOptions().setType(type).setHost(host).setPort(port);
            return user == null ? options : options.setUsername(user).setPassword(password == null ? "" : password);
        }

        /** Without user and password. */
        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    /** @throws IllegalArgumentException when a proxy is unusable; the message does not contain its address */
    public static Proxies of(Map<String, String> variables) {
        return read(variables, unusable -> {
            throw new IllegalArgumentException(unusable);
        });
    }

    /** The same, but an unusable proxy is only a warning, and its variable is ignored. */
    public static Proxies usable(Map<String, String> variables, Consumer<String> warning) {
        return read(variables, unusable -> warning.accept(unusable + ", so it is not used"));
    }

    private static Proxies read(Map<String, String> variables, Consumer<String> unusable) {
        return new Proxies(
                proxy(variables, "HTTPS_PROXY", unusable),
                proxy(variables, "HTTP_PROXY", unusable),
                value(variables, "NO_PROXY").stream()
                        .flatMap(list -> Arrays.stream(list.split("[,\\s]+", -1)))
                        .map(entry -> entry.toLowerCase(Locale.ROOT).replaceFirst("^\\*?\\.", ""))
                        .filter(entry -> !entry.isEmpty())
                        .toList());
    }

    private static Optional<String> value(Map<String, String> variables, String name) {
        return Optional.ofNullable(variables.get(name))
                .filter(text -> !text.isBlank())
                .or(() -> Optional.ofNullable(variables.get(name.toLowerCase(Locale.ROOT))))
                .map(String::strip)
                .filter(text -> !text.isEmpty());
    }

    private static Optional<Proxy> proxy(Map<String, String> variables, String name, Consumer<String> unusable) {
        return value(variables, name).flatMap(text -> {
            Matcher parts = ADDRESS.matcher(text);
            if (!parts.matches()) {
                unusable.accept(
                        name + " is not http://host:port, http://user:password@host:port or socks5://host:port");
                return Optional.empty();
            }
            boolean socks = String.valueOf(parts.group("scheme")).startsWith("socks");
            String typed = parts.group("port");
            int port = typed != null ? Integer.parseInt(typed) : socks ? SOCKS_PORT : HTTP_PORT;
            if (port > PORT_MAX) {
                unusable.accept(name + " is not usable: its port is above " + PORT_MAX);
                return Optional.empty();
            }
            return Optional.of(new Proxy(
                    socks ? ProxyType.SOCKS5 : ProxyType.HTTP,
                    HostAndPort.bare(parts.group("host")),
                    port,
                    decoded(parts.group("user")),
                    decoded(parts.group("password"))));
        });
    }

    private static @Nullable String decoded(@Nullable String text) {
        // A % that begins no escape is meant as it is.
        return text == null
                ? null
                : URLDecoder.decode(
                        text.replaceAll("%(?![0-9A-Fa-f]{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    public Optional<ProxyOptions> to(URI target) {
        boolean https = target.getScheme().equals("https");
        int port = target.getPort() >= 0 ? target.getPort() : https ? HTTPS_PORT : HTTP_PORT;
        return to(https ? secure : plain, target.getHost(), port);
    }

    /** The proxy for a TLS connection. */
    public Optional<ProxyOptions> toTls(String host, int port) {
        return to(secure, host, port);
    }

    private Optional<ProxyOptions> to(Optional<Proxy> proxy, String typedHost, int port) {
        String host = HostAndPort.bare(typedHost.toLowerCase(Locale.ROOT)).replaceFirst("\\.$", "");
        return proxy.filter(any -> !isLocal(host) && direct.stream().noneMatch(entry -> covers(entry, host, port)))
                .map(Proxy::options);
    }

    private static boolean isLocal(String host) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
        return address == null
                ? host.equals("localhost") || host.equals("metadata.google.internal")
                : address.isLoopbackAddress()
                        || address.isLinkLocalAddress()
                        // The metadata service of AWS
                        || inPrefix("fd00:ec2::/32", host);
    }

    private static boolean covers(String entry, String host, int port) {
        if (entry.equals("*")) {
            return true;
        }
        if (NetUtil.isValidIpV6Address(entry) || entry.indexOf('/') >= 0) {
            return inPrefix(entry, host);
        }
        Matcher parts = ENTRY.matcher(entry);
        if (!parts.matches()
                || (parts.group("port") != null && !parts.group("port").equals(String.valueOf(port)))) {
            return false;
        }
        if (parts.group("v6") != null) {
            return inPrefix(parts.group("v6"), host);
        }
        String name = parts.group("host").replaceFirst("\\.$", "");
        return host.equals(name) || host.endsWith("." + name);
    }

    /** @param prefix an address, or address/length */
    private static boolean inPrefix(String prefix, String host) {
        String[] parts = prefix.split("/", 2);
        byte @Nullable [] network = NetUtil.createByteArrayFromIpAddressString(parts[0]);
        byte @Nullable [] address = NetUtil.createByteArrayFromIpAddressString(host);
        if (network == null || address == null || network.length != address.length) {
            return false;
        }
        int bits = network.length * 8;
        boolean number = parts.length == 1 || parts[1].matches("[0-9]{1,3}");
        int length = !number ? -1 : parts.length == 1 ? bits : Integer.parseInt(parts[1]);
        return length >= 0
                && length <= bits
                && new BigInteger(1, network)
                                .xor(new BigInteger(1, address))
                                .shiftRight(bits - length)
                                .signum()
                        == 0;
    }

    @Override
    public String toString() {
        return "Proxies[https=" + secure.map(Proxy::toString).orElse("none") + ", http="
                + plain.map(Proxy::toString).orElse("none") + ", direct=" + direct + "]";
    }
}
