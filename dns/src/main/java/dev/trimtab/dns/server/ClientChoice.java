package dev.trimtab.dns.server;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.WeightedAnswer;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Selects a client's answer by weighted rendezvous hashing of its subnet and the name. A client therefore keeps its CDN
 * for all record types and across restarts, and a change of shares moves as few clients as possible.
 *
 * <p>With a random choice, one page load could use two CDNs, and errors could not be attributed to one. A hash ring
 * would move more clients than necessary. The shares are right on average over many subnets.
 *
 * <p>A resolver that sends no client subnet and asks over both IPv4 and IPv6 counts as two clients. With shares of 70 and
 * 30 %, these get different CDNs for 42 % of the names (2 × 0.7 × 0.3).
 *
 * <p>An answer with all targets would let clients choose, so there would be no shares. The hash is no secret, because a
 * client gains nothing by choosing its CDN.
 */
final class ClientChoice {
    /** IPv4 clients of one /24, and IPv6 clients of one /56, count as one client, as in RFC 7871 §11.1. */
    private static final int IPV4_OCTETS = 3;

    private static final int IPV6_OCTETS = 7;
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final byte[] name;
    private final byte[][] cdns;
    private final int[] sharesBp;
    private final boolean dependsOnClient;

    /** @param answers not empty */
    ClientChoice(SteeredName name, List<WeightedAnswer> answers) {
        this.name = name.value().getBytes(StandardCharsets.US_ASCII);
        this.cdns = answers.stream()
                .map(answer -> answer.cdn().value().getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
        this.sharesBp = answers.stream().mapToInt(WeightedAnswer::shareBp).toArray();
        this.dependsOnClient =
                Arrays.stream(sharesBp).filter(share -> share > 0).count() > 1;
    }

    /** The index of this client's answer. */
    int of(InetAddress client) {
        int best = 0;
        double least = Double.POSITIVE_INFINITY;
        long source = hash(hash(FNV_OFFSET, subnet(client)), name);
        for (int i = 0; i < cdns.length; i++) {
            // An exponentially distributed time with the share as its rate: the probability of being first is
            // proportional to the share.
            double arrival = -StrictMath.log(unit(mix(hash(source, cdns[i])))) / sharesBp[i];
            if (arrival < least) {
                least = arrival;
                best = i;
            }
        }
        return best;
    }

    /** Whether clients may get different answers. */
    boolean dependsOnClient() {
        return dependsOnClient;
    }

    /** Number of leading address bits that determine the answer. */
    static int prefixLength(InetAddress client) {
        return octets(client.getAddress()) * 8;
    }

    private static byte[] subnet(InetAddress client) {
        byte[] address = client.getAddress();
        return Arrays.copyOf(address, octets(address));
    }

    private static int octets(byte[] address) {
        return address.length == 4 ? IPV4_OCTETS : IPV6_OCTETS;
    }

    private static long hash(long seed, byte[] octets) {
        long hash = seed;
        for (byte octet : octets) {
            hash = (hash ^ (octet & 0xff)) * FNV_PRIME;
        }
        return (hash ^ 0xff) * FNV_PRIME;
    }

    /** The finalizer of SplitMix64, which spreads small differences between subnets over all bits. */
    private static long mix(long value) {
        long z = value + 0x9e3779b97f4a7c15L;
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }

    /** Strictly between 0 and 1. */
    private static double unit(long bits) {
        return ((bits >>> 11) + 0.5) * 0x1.0p-53;
    }
}
