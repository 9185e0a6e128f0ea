package dev.trimtab.cli;

import dev.trimtab.cli.assess.Visit;
import dev.trimtab.core.name.HostAndPort;
import dev.trimtab.core.name.HostName;
import io.netty.util.NetUtil;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a CDN serves a site.
 *
 * @param host a host name or an IP address
 * @param port empty for the port of the site
 */
public record CdnHost(String host, Optional<Integer> port) {
    private static final Pattern TYPED =
            Pattern.compile("(\\[[0-9a-f:.]+]|[0-9a-f]*:[0-9a-f:.]*:[0-9a-f:.]*|[^:\\s/]+)(?::([0-9]{1,5}))?");

    /**
     * Reads what people type: with or without scheme and port.
     *
     * @throws IllegalArgumentException says what is wrong
     */
    static CdnHost parse(String text) {
        String plain = text.strip()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^https?://", "")
                .replaceFirst("/$", "");
        Matcher parts = TYPED.matcher(plain);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not a host name or an address: " + text);
        }
        CdnHost read = new CdnHost(
                HostAndPort.bare(parts.group(1)),
                Optional.ofNullable(parts.group(2)).map(CdnHost::port));
        if (read.isAddress() && NetUtil.createByteArrayFromIpAddressString(read.host) == null) {
            throw new IllegalArgumentException("not an IP address: " + read.host);
        }
        return read.isAddress() ? read : new CdnHost(new HostName(read.host).value(), read.port);
    }

    /** @throws IllegalArgumentException when the digits are no port */
    static int port(String digits) {
        int port = Integer.parseInt(digits);
        if (port == 0 || port > Visit.PORT_MAX) {
            throw new IllegalArgumentException("not a port: " + port);
        }
        return port;
    }

    boolean isAddress() {
        return host.contains(":") || host.matches("[0-9.]+");
    }

    /** For connections: {@code host:port}, with an IPv6 address in brackets. */
    String at(int sitePort) {
        return HostAndPort.of(host, port.orElse(sitePort));
    }
}
