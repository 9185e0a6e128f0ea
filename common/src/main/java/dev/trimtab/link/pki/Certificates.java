package dev.trimtab.link.pki;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Creates X.509 certificates (RFC 5280) with EC P-256 keys: every TLS stack that reads them supports P-256, but not
 * every one supports Ed25519.
 *
 * <p>Trimtab creates them itself, so that operators need neither {@code openssl} nor its options.
 */
public final class Certificates {
    /** A certificate and its private key. */
    public record Made(X509Certificate certificate, PrivateKey key) {}

    /** Certificates start to be valid this long before now, because the clocks of two machines differ. */
    private static final Duration BACKDATED = Duration.ofMinutes(5);

    /** RFC 5280 allows 20 bytes; 127 random bits are enough to make serial numbers unique. */
    private static final int SERIAL_BITS = 127;

    private static final SecureRandom RANDOM = new SecureRandom();

    private Certificates() {}

    /** A CA that can sign leaf certificates but no other CA. */
    public static Made authority(String name, Instant now, Duration life) {
        try {
            KeyPair keys = keys();
            X500Name subject = name(name);
            JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    subject, serial(), date(now.minus(BACKDATED)), date(now.plus(life)), subject, keys.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
            return new Made(signed(builder, keys.getPrivate()), keys.getPrivate());
        } catch (GeneralSecurityException | CertIOException impossible) {
            throw new IllegalStateException("every Java has EC and SHA-1", impossible);
        }
    }

    /**
     * Generates a key and a certificate for it.
     *
     * @param hosts DNS names and addresses by which agents reach a gateway
     */
    public static Made leaf(
            Made authority, IdentityName identity, List<GeneralName> hosts, Instant now, Duration life) {
        try {
            KeyPair keys = keys();
            return new Made(leaf(authority, identity, hosts, keys.getPublic(), now, life), keys.getPrivate());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java has EC", impossible);
        }
    }

    /**
     * A certificate of a gateway (server) or a vantage (client), never both.
     *
     * @param key the public key to certify; the private key stays with its owner
     */
    public static X509Certificate leaf(
            Made authority, IdentityName identity, List<GeneralName> hosts, PublicKey key, Instant now, Duration life) {
        return leaf(authority, identity, hosts, key, now.minus(BACKDATED), now.plus(life));
    }

    /**
     * A new certificate for the same key. It is valid whenever the one before is, so a clock that is wrong during the
     * renewal does no harm.
     */
    public static X509Certificate renewed(
            Made authority,
            IdentityName identity,
            List<GeneralName> hosts,
            X509Certificate before,
            Instant now,
            Duration life) {
        return leaf(
                authority,
                identity,
                hosts,
                before.getPublicKey(),
                Collections.min(List.of(before.getNotBefore().toInstant(), now.minus(BACKDATED))),
                Collections.max(List.of(before.getNotAfter().toInstant(), now.plus(life))));
    }

    private static X509Certificate leaf(
            Made authority, IdentityName identity, List<GeneralName> hosts, PublicKey key, Instant from, Instant end) {
        try {
            JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
            Instant last = authority.certificate().getNotAfter().toInstant();
            JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    authority.certificate(),
                    serial(),
                    date(from),
                    date(end.isAfter(last) ? last : end),
                    name(identity.toString()),
                    key);
            boolean vantage = identity.kind() == IdentityName.Kind.VANTAGE;
            List<GeneralName> names = new ArrayList<>(hosts);
            names.add(new GeneralName(GeneralName.uniformResourceIdentifier, identity.uri()));
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(
                    Extension.extendedKeyUsage,
                    false,
                    new ExtendedKeyUsage(vantage ? KeyPurposeId.id_kp_clientAuth : KeyPurposeId.id_kp_serverAuth));
            builder.addExtension(
                    Extension.subjectAlternativeName, false, new GeneralNames(names.toArray(GeneralName[]::new)));
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    identifiers.createAuthorityKeyIdentifier(authority.certificate()));
            builder.addExtension(Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key));
            return signed(builder, authority.key());
        } catch (GeneralSecurityException | CertIOException impossible) {
            throw new IllegalStateException("every Java has EC and SHA-1", impossible);
        }
    }

    /** PEM; the key as PKCS#8, which every TLS stack reads. */
    public static String pem(PrivateKey key) {
        try (StringWriter text = new StringWriter()) {
            try (JcaPEMWriter pem = new JcaPEMWriter(text)) {
                pem.writeObject(new JcaPKCS8Generator(key, null));
            }
            return text.toString();
        } catch (IOException impossible) {
            throw new IllegalStateException("memory can be written", impossible);
        }
    }

    public static String pem(List<X509Certificate> certificates) {
        try (StringWriter text = new StringWriter()) {
            try (JcaPEMWriter pem = new JcaPEMWriter(text)) {
                for (X509Certificate certificate : certificates) {
                    pem.writeObject(certificate);
                }
            }
            return text.toString();
        } catch (IOException impossible) {
            throw new IllegalStateException("memory can be written", impossible);
        }
    }

    /** @throws IOException when the text holds no certificate or something else */
    public static List<X509Certificate> certificates(String pem) throws IOException {
        try {
            List<X509Certificate> found = new ArrayList<>();
            for (var one : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))) {
                found.add((X509Certificate) one);
            }
            if (found.isEmpty()) {
                throw new IOException("no certificate");
            }
            return found;
        } catch (GeneralSecurityException notCertificate) {
            throw new IOException("no certificate in PEM", notCertificate);
        }
    }

    /** Whether a certificate ends within this time, or the clock was wrong when it was created. */
    public static boolean due(X509Certificate certificate, Duration beforeEnd, Instant now) {
        return now.isBefore(certificate.getNotBefore().toInstant())
                || now.isAfter(certificate.getNotAfter().toInstant().minus(beforeEnd));
    }

    /** Whether a certificate needs no renewal: it is not {@link #due}, has exactly these hosts, and is from this CA. */
    public static boolean current(
            X509Certificate certificate,
            Made authority,
            Collection<GeneralName> hosts,
            Duration beforeEnd,
            Instant now) {
        return !due(certificate, beforeEnd, now)
                && Set.copyOf(PkiHosts.of(certificate)).equals(Set.copyOf(hosts))
                && issuedBy(certificate, authority.certificate());
    }

    public static boolean issuedBy(X509Certificate certificate, X509Certificate authority) {
        try {
            certificate.verify(authority.getPublicKey());
            return authority.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    /** @throws IOException when the text is no private key; the message contains no part of the text */
    public static PrivateKey key(String pem) throws IOException {
        try (PEMParser parser = new PEMParser(new StringReader(pem))) {
            if (parser.readObject() instanceof PrivateKeyInfo info) {
                return new JcaPEMKeyConverter().getPrivateKey(info);
            }
        } catch (IOException | RuntimeException unreadable) {
            // The cause may quote the key.
            throw new IOException("no private key in PKCS#8 PEM");
        }
        throw new IOException("no private key in PKCS#8 PEM");
    }

    private static KeyPair keys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
        return generator.generateKeyPair();
    }

    private static X509Certificate signed(JcaX509v3CertificateBuilder builder, PrivateKey by)
            throws GeneralSecurityException {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(by)));
        } catch (OperatorCreationException noSuchKey) {
            throw new GeneralSecurityException("the CA's key is not an EC key", noSuchKey);
        }
    }

    private static X500Name name(String common) {
        return new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, common).build();
    }

    private static BigInteger serial() {
        return new BigInteger(SERIAL_BITS, RANDOM).setBit(SERIAL_BITS - 1);
    }

    @SuppressWarnings("JavaUtilDate") // the builder's own type
    private static Date date(Instant at) {
        return Date.from(at);
    }
}
