package dev.trimtab.core.name;

import java.net.InetSocketAddress;

/** Reads and writes {@code host:port} as URLs have it: an IPv6 address stands in brackets. */
public final class HostAndPort {
    private HostAndPort() {}

    /** Does not look up a name for the address. */
    public static String of(InetSocketAddress address) {
        return of(address.getHostString(), address.getPort());
    }

    public static String of(String host, int port) {
        return host(host) + ":" + port;
    }

    /**
     * Does not look up the host.
     *
     * @throws IllegalArgumentException when the text does not end with a port
     */
    public static InetSocketAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("not host:port: " + text);
        }
        return InetSocketAddress.createUnresolved(
                bare(text.substring(0, colon).strip()),
                Integer.parseInt(text.substring(colon + 1).strip()));
    }

    /** A host without the brackets of an IPv6 address. */
    public static String bare(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /** The part before the port. */
    public static String host(String host) {
        return host.contains(":") ? "[" + host + "]" : host;
    }
}
