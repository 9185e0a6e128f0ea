package dev.trimtab.demo;

import dev.trimtab.file.SmallFile;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** A certificate authority for one run. Its key exists only in the memory of the process. */
public final class DevelopmentCa {
    /** Allows for tools that round timestamps. */
    private static final Duration BACKDATED = Duration.ofHours(1);

    /** Longer than the {@code minDaysLeft} of the demo's probes. */
    private static final Duration LIFE = Duration.ofDays(30);

    private final Path folder;
    private final X509Bundle root;
    private final Instant now;

    private DevelopmentCa(Path folder, X509Bundle root, Instant now) {
        this.folder = folder;
        this.root = root;
        this.now = now;
    }

    /** PEM files of a certificate with its chain and of its key. */
    public record Leaf(Path certificate, Path key) {}

    /** Creates the authority and writes its certificate to {@code ca.pem} in the folder. */
    public static DevelopmentCa create(Path folder, Instant now) throws IOException {
        X509Bundle root = build(() -> valid(new CertificateBuilder(), now)
                .ecp256()
                .subject("CN=Trimtab development CA")
                .setIsCertificateAuthority(true)
                .setKeyUsage(true, CertificateBuilder.KeyUsage.keyCertSign, CertificateBuilder.KeyUsage.cRLSign)
                .buildSelfSigned());
        DevelopmentCa ca = new DevelopmentCa(folder, root, now);
        Files.writeString(ca.certificate(), root.getCertificatePEM());
        return ca;
    }

    /** The certificate file for clients. */
    public Path certificate() {
        return folder.resolve("ca.pem");
    }

    /**
     * Creates a server certificate for the hosts. Writes {@code FILE.pem} and {@code FILE.key}; only the owner can read
     * the key.
     */
    public Leaf leaf(String file, String... hosts) throws IOException {
        return leaf(file, now, hosts);
    }

    /** The same for a certificate that is valid for 30 days from {@code made}. */
    public Leaf leaf(String file, Instant made, String... hosts) throws IOException {
        X509Bundle bundle = build(() -> {
            CertificateBuilder builder = valid(new CertificateBuilder(), made)
                    .ecp256()
                    .subject("CN=" + hosts[0])
                    .setKeyUsage(true, CertificateBuilder.KeyUsage.digitalSignature)
                    .addExtendedKeyUsageServerAuth();
            for (String host : hosts) {
                builder.addSanDnsName(host);
            }
            return builder.buildIssuedBy(root);
        });
        Leaf leaf = new Leaf(folder.resolve(file + ".pem"), folder.resolve(file + ".key"));
        Files.writeString(leaf.certificate(), bundle.getCertificatePathPEM());
        SmallFile.writeSecret(leaf.key(), bundle.getPrivateKeyPEM());
        return leaf;
    }

    private static CertificateBuilder valid(CertificateBuilder builder, Instant now) {
        return builder.notBefore(now.minus(BACKDATED)).notAfter(now.plus(LIFE));
    }

    @FunctionalInterface
    private interface Building {
        /** Declares the same exceptions as the library. */
        X509Bundle build() throws Exception;
    }

    @SuppressWarnings("IllegalCatch")
    private static X509Bundle build(Building building) {
        try {
            return building.build();
        } catch (Exception bug) {
            throw new IllegalStateException("this JDK cannot create a P-256 certificate: " + bug.getMessage(), bug);
        }
    }
}
