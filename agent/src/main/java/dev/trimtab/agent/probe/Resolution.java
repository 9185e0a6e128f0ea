package dev.trimtab.agent.probe;

import dev.trimtab.core.name.HostAndPort;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.dns.AbsoluteNames;
import dev.trimtab.link.message.Check;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/** The address that a probe connects to and keeps for its whole duration, or the reason why there is none. */
sealed interface Resolution {
    Pattern IPV4 = Pattern.compile("[0-9]+\\.[0-9]+\\.[0-9]+\\.[0-9]+");

    record Found(InetSocketAddress address) implements Resolution {}

    /** The target's name does not resolve. This is a failure of the target. */
    record Unresolved(String why) implements Resolution {}

    /** This agent may not or cannot connect there. This says nothing of the target. */
    record Unseen(String why) implements Resolution {}

    /** For probes that need no DNS lookup. */
    AddressLookup.Result NO_LOOKUP = new AddressLookup.Result.Unknown("nothing was looked up");

    /**
     * The host to resolve before the probe starts; empty where the address is known. A target's name is resolved as an
     * absolute name, as in the DNS answer that users get: with a search domain it could be another server.
     */
    static Optional<String> hostToResolve(Check check) {
        // A vendor's status page has a host of its own.
        Optional<String> host = check.kind() == ProbeKind.VENDOR_STATUS
                ? Optional.of(hostOf(check.request().host()))
                : check.probeAt().isEmpty()
                        ? Optional.of(check.answer())
                                .filter(Answer.Cname.class::isInstance)
                                .map(answer -> AbsoluteNames.absolute(
                                        ((Answer.Cname) answer).host().value()))
                        : Optional.of(hostOf(check.probeAt()));
        return host.filter(name -> !literal(name));
    }

    /** @param found result of the lookup for the {@link #hostToResolve host} */
    static Resolution of(Check check, AllowedRanges allowed, AddressLookup.Result found) {
        int port = check.request().connectPort();
        try {
            if (check.kind() == ProbeKind.VENDOR_STATUS) {
                String host = hostOf(check.request().host());
                return literal(host)
                        ? pick(
                                List.of(InetAddress.getByName(host)),
                                host,
                                port,
                                check.id().family(),
                                allowed)
                        : named(found, host, port, check.id().family(), allowed);
            }
            if (!check.probeAt().isEmpty()) {
                return at(found, check.probeAt(), check.id().family(), allowed);
            }
            return switch (check.answer()) {
                case Answer.Addresses addresses ->
                    pick(addresses.list(), "the target", port, check.id().family(), allowed);
                case Answer.Cname cname ->
                    named(found, cname.host().value(), port, check.id().family(), allowed);
            };
        } catch (UnknownHostException unknown) {
            return new Unresolved("does not resolve: " + unknown.getMessage());
        } catch (IllegalArgumentException wrong) {
            return new Unseen("probeAt " + check.probeAt() + " is not host:port");
        }
    }

    private static Resolution at(
            AddressLookup.Result found, String probeAt, AddressFamily family, AllowedRanges allowed)
            throws UnknownHostException {
        String host = hostOf(probeAt);
        int port = Integer.parseInt(probeAt.substring(probeAt.lastIndexOf(':') + 1));
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("port " + port);
        }
        return literal(host)
                ? pick(List.of(InetAddress.getByName(host)), host, port, family, allowed)
                : named(found, host, port, family, allowed);
    }

    private static Resolution named(
            AddressLookup.Result found, String host, int port, AddressFamily family, AllowedRanges allowed)
            throws UnknownHostException {
        if (family == AddressFamily.V6 && !routed(InetAddress.getByName("2001:db8::1"))) {
            return new Unseen("this machine has no IPv6 route");
        }
        return switch (found) {
            case AddressLookup.Result.Found(var addresses, var took, var fault) ->
                addresses.stream().anyMatch(address -> of(family, address))
                        ? pick(addresses, host, port, family, allowed)
                        : new Unresolved(host + " has no address of family " + family);
            case AddressLookup.Result.Missing missing -> new Unresolved(missing.why());
            case AddressLookup.Result.Unknown unknown -> new Unseen(unknown.why());
        };
    }

    private static boolean of(AddressFamily family, InetAddress address) {
        return (address instanceof Inet4Address) == (family == AddressFamily.V4);
    }

    private static Resolution pick(
            List<InetAddress> addresses, String whose, int port, AddressFamily family, AllowedRanges allowed) {
        List<InetAddress> ours =
                addresses.stream().filter(address -> of(family, address)).toList();
        if (ours.isEmpty()) {
            return new Unseen(whose + " is configured without an address of family " + family);
        }
        InetAddress address = ours.get(ThreadLocalRandom.current().nextInt(ours.size()));
        if (!allowed.permits(address)) {
            return new Unseen(AllowedRanges.refusal(address));
        }
        if (family == AddressFamily.V6 && !routed(address)) {
            return new Unseen("this machine has no IPv6 route to " + address.getHostAddress());
        }
        return new Found(new InetSocketAddress(address, port));
    }

    /** Connecting a datagram socket consults the kernel's routing table and sends nothing. */
    static boolean routed(InetAddress address) {
        StandardProtocolFamily family =
                address instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6;
        try (DatagramChannel channel = DatagramChannel.open(family)) {
            channel.connect(new InetSocketAddress(address, 9));
            return true;
        } catch (IOException | UnsupportedOperationException noRoute) {
            return false;
        }
    }

    private static String hostOf(String hostAndPort) {
        int colon = hostAndPort.lastIndexOf(':');
        String host = colon < 0 ? hostAndPort : hostAndPort.substring(0, colon);
        return HostAndPort.bare(host);
    }

    private static boolean literal(String host) {
        return host.indexOf(':') >= 0 || IPV4.matcher(host).matches();
    }
}
