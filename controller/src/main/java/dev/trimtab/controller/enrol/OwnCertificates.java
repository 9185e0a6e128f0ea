package dev.trimtab.controller.enrol;

import dev.trimtab.file.SmallFile;
import dev.trimtab.link.TlsFiles;
import dev.trimtab.link.pki.Certificates;
import dev.trimtab.link.pki.IdentityName;
import dev.trimtab.link.pki.PkiHosts;
import dev.trimtab.result.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.x509.GeneralName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The CA and the gateway's certificate that a single controller creates for itself. The gateway's key stays the same,
 * because open enrolment tokens contain its fingerprint.
 */
public final class OwnCertificates {
    /** How often {@link #update} should be called. */
    public static final Duration CHECKED_EVERY = Duration.ofHours(1);

    /** When the CA ends, all agents have to enrol again. */
    private static final Duration AUTHORITY_LIFE = Duration.ofDays(20 * 365);

    private static final Duration RENEWED_BEFORE_END = Duration.ofDays(30);

    private static final IdentityName GATEWAY = new IdentityName(IdentityName.Kind.GATEWAY, "controller");
    private static final Logger LOG = LoggerFactory.getLogger(OwnCertificates.class);

    private final TlsFiles.Settings gateway;
    private final TlsFiles.Settings issuer;
    private final Path folder;

    public OwnCertificates(Path folder) {
        this.folder = folder;
        Path authority = folder.resolve("ca.crt");
        this.gateway = new TlsFiles.Settings(folder.resolve("tls.crt"), folder.resolve("tls.key"), authority);
        this.issuer = TlsFiles.Settings.withoutClientCertificates(authority, folder.resolve("ca.key"));
    }

    /** The gateway's certificate and key, and the CA whose clients may connect. */
    public TlsFiles.Settings gateway() {
        return gateway;
    }

    /** The CA's certificate and key. */
    public TlsFiles.Settings issuer() {
        return issuer;
    }

    /**
     * Creates what is missing, and renews the gateway's certificate 30 days before it ends.
     *
     * @param hosts names and addresses of the gateway that the certificate must contain, in addition to those it has
     * @throws IOException when a file cannot be read, written or parsed; the message contains no key
     */
    public synchronized void update(Collection<String> hosts, Instant now) throws IOException {
        SmallFile.createOwnFolder(folder);
        Certificates.Made authority = authority(now);
        Optional<X509Certificate> present = Files.exists(gateway.certificate())
                ? Optional.of(certificate(gateway.certificate()))
                : Optional.empty();
        if (present.isPresent()) {
            // Without its key the gateway does not listen.
            key(gateway.key());
        }
        // Keeps the present hosts, so only a new host causes a renewal.
        Set<GeneralName> names = new LinkedHashSet<>(present.map(PkiHosts::of).orElse(List.of()));
        for (String host : hosts) {
            names.add(PkiHosts.parse(host)
                    .orElseThrow(() -> new IOException(host + " is neither a host name nor an IP address")));
        }
        if (present.isEmpty()) {
            Certificates.Made made = Certificates.leaf(authority, GATEWAY, List.copyOf(names), now, VantageIssuer.LIFE);
            SmallFile.writeSecret(gateway.key(), Certificates.pem(made.key()));
            write(made.certificate());
        } else if (!Certificates.current(present.get(), authority, names, RENEWED_BEFORE_END, now)) {
            write(Certificates.renewed(authority, GATEWAY, List.copyOf(names), present.get(), now, VantageIssuer.LIFE));
        }
    }

    private void write(X509Certificate certificate) throws IOException {
        SmallFile.write(gateway.certificate(), Certificates.pem(List.of(certificate)));
    }

    /** Whether a certificate of the gateway or of a vantage must be renewed. */
    static boolean due(X509Certificate certificate, Instant now) {
        return Certificates.due(certificate, RENEWED_BEFORE_END, now);
    }

    private Certificates.Made authority(Instant now) throws IOException {
        // The gateway's certificate is written last. If it exists, agents may depend on the CA, and its key must stay.
        if (Files.exists(issuer.certificate()) || Files.exists(gateway.certificate())) {
            X509Certificate certificate = certificate(issuer.certificate());
            if (now.isBefore(certificate.getNotAfter().toInstant())) {
                return new Certificates.Made(certificate, key(issuer.key()));
            }
            LOG.warn("The CA in {} has expired. A new one is created, so let all agents join again", folder);
        }
        Certificates.Made made = Certificates.authority("Trimtab controller", now, AUTHORITY_LIFE);
        SmallFile.writeSecret(issuer.key(), Certificates.pem(made.key()));
        SmallFile.write(issuer.certificate(), Certificates.pem(List.of(made.certificate())));
        return made;
    }

    private X509Certificate certificate(Path file) throws IOException {
        try {
            return Certificates.certificates(Files.readString(file)).get(0);
        } catch (IOException damaged) {
            throw unusable(file, damaged);
        }
    }

    private PrivateKey key(Path file) throws IOException {
        try {
            return Certificates.key(Files.readString(file));
        } catch (IOException damaged) {
            throw unusable(file, damaged);
        }
    }

    private IOException unusable(Path file, IOException cause) {
        return new IOException(
                file + " cannot be used (" + (Files.exists(file) ? FailureText.about(file, cause) : "it is missing")
                        + "): put a copy of it back, or delete the folder " + folder + " and let all agents join again",
                cause);
    }
}
