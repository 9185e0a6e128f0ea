package dev.trimtab.controller.enrol;

import dev.trimtab.core.name.HostAndPort;
import dev.trimtab.link.EnrolToken;
import dev.trimtab.link.TlsFiles;
import dev.trimtab.link.pki.Certificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/**
 * What is needed to enrol vantages.
 *
 * @param issuer issues their certificates
 * @param keys stores the keys with which they sign reports; empty if other controllers would not learn them, so that the
 *     configuration must have them
 * @param gateway where they enrol; empty with several controllers, where they use the API of one of them
 */
public record Enrolling(VantageIssuer issuer, Optional<Keys> keys, Optional<OwnGateway> gateway) {
    /**
     * Stores the public key of a vantage, which then counts unless the configuration has another one. An empty key ends
     * the one before.
     */
    public interface Keys {
        void put(String vantage, Instant at, String actor, String publicKey);
    }

    /**
     * The gateway of a single controller, at which new vantages enrol. With several controllers it would be unknown which of
     * them an address leads to.
     *
     * @param bind where it listens
     * @param own the certificates if the controller creates them itself
     */
    public record OwnGateway(InetSocketAddress bind, TlsFiles.Settings tls, Optional<OwnCertificates> own) {
        /** What a token contains about the server. */
        public record Server(URI address, String pin) {}

        /** The host and port under which other machines probably reach it. */
        public String address() {
            return HostAndPort.of(ReachableAddress.of(bind.getAddress()), bind.getPort());
        }

        /**
         * Prepares the certificate for these addresses, of which new vantages use the first to enrol.
         *
         * @param gateways host:port, separated by commas
         * @throws IOException when the certificate cannot be read or written
         */
        public Server prepare(String gateways, Instant now) throws IOException {
            if (own.isPresent()) {
                own.get()
                        .update(
                                Arrays.stream(gateways.split(","))
                                        .map(one -> HostAndPort.bare(one.replaceFirst(":\\d+$", "")))
                                        .toList(),
                                now);
            }
            return new Server(
                    URI.create("https://" + gateways.replaceFirst(",.*", "")),
                    EnrolToken.pin(Certificates.certificates(Files.readString(tls.certificate()))
                            .get(0)
                            .getPublicKey()));
        }
    }
}
