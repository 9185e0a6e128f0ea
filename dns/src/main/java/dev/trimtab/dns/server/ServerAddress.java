package dev.trimtab.dns.server;

import dev.trimtab.core.name.HostAndPort;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A server given by address or host name. A host name is resolved again for each exchange, since it may not resolve yet
 * when the process starts, and its address can change. While lookups fail, the last address is used.
 */
public final class ServerAddress {
    private static final int DNS_PORT = 53;

    /** Longest wait for a lookup. */
    private static final long LOOKUP_MAX_MS = 1_000;

    private final Supplier<InetSocketAddress> lookup;
    private final boolean literal;
    private volatile InetSocketAddress last;
    private CompletableFuture<InetSocketAddress> lookupInProgress = new CompletableFuture<>();

    ServerAddress(String host, int port) {
        this(host, port, () -> new InetSocketAddress(host, port));
    }

    /** @param lookup returns an unresolved address when the lookup fails */
    ServerAddress(String host, int port, Supplier<InetSocketAddress> lookup) {
        this.lookup = lookup;
        this.literal = NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
        this.last = literal ? new InetSocketAddress(host, port) : InetSocketAddress.createUnresolved(host, port);
        lookupInProgress.complete(last);
    }

    /** Parses a comma-separated list; an empty text is an empty list. */
    public static List<ServerAddress> list(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .map(ServerAddress::parse)
                .toList();
    }

    /**
     * Parses an address such as {@code 192.0.2.1:53}, {@code ns1.example.net:5300} and {@code [2001:db8::1]:53}. The
     * default port is 53.
     */
    public static ServerAddress parse(String text) {
        boolean bareIpv6 = !text.startsWith("[") && text.indexOf(':') != text.lastIndexOf(':');
        int colon = bareIpv6 || text.endsWith("]") ? -1 : text.lastIndexOf(':');
        String host = HostAndPort.bare(colon < 0 ? text : text.substring(0, colon));
        if (host.isEmpty()) {
            throw new IllegalArgumentException("address without a host: " + text);
        }
        return new ServerAddress(host, colon < 0 ? DNS_PORT : port(text, text.substring(colon + 1)));
    }

    /** The present addresses of these servers. */
    public static List<InetSocketAddress> addresses(List<ServerAddress> servers) {
        return servers.stream().map(ServerAddress::address).toList();
    }

    private static int port(String text, String digits) {
        try {
            int port = Integer.parseInt(digits);
            if (port >= 1 && port <= 65_535) {
                return port;
            }
        } catch (NumberFormatException notANumber) {
            throw new IllegalArgumentException("not host:port: " + text, notANumber);
        }
        throw new IllegalArgumentException("no port 1 to 65535 in " + text);
    }

    /** The present address; unresolved if no lookup has succeeded yet. May block for {@link #LOOKUP_MAX_MS}. */
    public InetSocketAddress address() {
        if (literal) {
            return last;
        }
        CompletableFuture<InetSocketAddress> result;
        synchronized (this) {
            if (lookupInProgress.isDone()) {
                lookupInProgress = CompletableFuture.supplyAsync(
                        this::lookUp,
                        task -> Thread.ofPlatform().daemon().name("resolve").start(task));
            } else if (!last.isUnresolved()) {
                // Another thread already waits for the lookup.
                return last;
            }
            result = lookupInProgress.copy();
        }
        return result.completeOnTimeout(last, LOOKUP_MAX_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    private InetSocketAddress lookUp() {
        InetSocketAddress now = lookup.get();
        if (!now.isUnresolved()) {
            last = now;
        }
        return last;
    }

    @Override
    public String toString() {
        return last.toString();
    }
}
