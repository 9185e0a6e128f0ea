package dev.trimtab.cli.pki;

import static dev.trimtab.cli.pki.PkiFolder.AUTHORITIES;
import static dev.trimtab.cli.pki.PkiFolder.CERTIFICATE;
import static dev.trimtab.cli.pki.PkiFolder.KEY;
import static dev.trimtab.cli.pki.PkiFolder.SIGNING_KEY;
import static dev.trimtab.cli.pki.PkiFolder.SIGNING_PUBLIC;

import dev.trimtab.cli.pki.PkiFolder.RefusedException;
import dev.trimtab.link.message.KeyPem;
import dev.trimtab.link.pki.Certificates;
import dev.trimtab.link.pki.IdentityName;
import java.io.IOException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * The keys and certificates of an installation with the Helm chart. What is missing is created, and a certificate is renewed after
 * half of its life. A key is never replaced, and no secret is deleted.
 *
 * <p>Templates do not create them: they would change whenever the chart is rendered, and stay in the release's history.
 * The chart's agents always need certificates. If they could also connect to the cluster's port, most people would
 * choose that, because it is easier.
 *
 * @param prefix of the secrets' names
 * @param log receives a line for each secret
 */
record ChartSecrets(Store store, String prefix, Instant now, Consumer<String> log) {
    private static final Duration AUTHORITY_LIFE = Duration.ofDays(20 * 365);
    private static final Duration LIFE = Duration.ofDays(90);

    /** Somebody must copy each renewed certificate to the other cluster. */
    private static final Duration REMOTE_LIFE = Duration.ofDays(2 * 365);

    private static final String LINK_PUBLIC = "link.pub";
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Secrets by name, each with its entries. */
    interface Store {
        /** Empty only if the secret certainly does not exist. */
        Optional<Map<String, String>> read(String name) throws IOException;

        /** Fails if the secret has changed since it was read. */
        void write(String name, Map<String, String> entries) throws IOException;
    }

    /** Provides the API's token and the keys of the controllers. Returns the public key, which agents need. */
    String keys() throws IOException, RefusedException {
        String name = prefix + "-keys";
        Optional<Map<String, String>> present = store.read(name);
        Map<String, String> keys = present.orElseGet(() -> {
            KeyPair link = KeyPem.generate();
            return Map.of(
                    "token",
                    HexFormat.of().formatHex(random(24)),
                    "cluster.key",
                    Base64.getEncoder().encodeToString(random(32)),
                    "link.key",
                    KeyPem.write(link.getPrivate()),
                    LINK_PUBLIC,
                    KeyPem.write(link.getPublic()));
        });
        save(name, present, keys, "");
        return entry(name, keys, LINK_PUBLIC);
    }

    /**
     * Provides the CA, the certificates of the gateway and the vantages, and the vantages' public keys for the controllers.
     *
     * @param remote vantages in other clusters
     * @param linkPublic what {@link #keys} returns; it goes with the identity of a remote vantage
     */
    void certificates(
            List<GeneralName> hosts,
            List<IdentityName> vantages,
            List<IdentityName> remote,
            Optional<String> linkPublic)
            throws IOException, RefusedException {
        String gateway = prefix + "-gateway";
        Optional<Map<String, String>> present = store.read(gateway);
        Certificates.Made authority = authority(present.isPresent());
        Map<String, String> entries = new TreeMap<>(present.orElse(Map.of()));
        String until = certify(
                gateway, entries, authority, new IdentityName(IdentityName.Kind.GATEWAY, "controller"), hosts, LIFE);
        save(gateway, present, entries, until);

        Map<String, String> publicKeys = new TreeMap<>();
        for (IdentityName vantage : vantages) {
            publicKeys.put(vantage.name() + ".pub", vantage(vantage, authority, LIFE, Optional.empty()));
        }
        for (IdentityName vantage : remote) {
            publicKeys.put(vantage.name() + ".pub", vantage(vantage, authority, REMOTE_LIFE, linkPublic));
        }
        String name = prefix + "-public-keys";
        save(name, store.read(name), publicKeys, "");
    }

    /** @param inUse whether the gateway has a certificate */
    private Certificates.Made authority(boolean inUse) throws IOException, RefusedException {
        String name = prefix + "-ca";
        Optional<Map<String, String>> present = store.read(name);
        if (present.isPresent()) {
            Certificates.Made authority = new Certificates.Made(
                    certificate(name, present.get()), Certificates.key(entry(name, present.get(), KEY)));
            if (now.isAfter(authority.certificate().getNotAfter().toInstant())) {
                throw new RefusedException("the CA in secret " + name + " has expired: delete it and " + prefix
                        + "-gateway to get a new one");
            }
            return authority;
        }
        if (inUse) {
            throw new RefusedException("secret " + prefix + "-gateway exists, but " + name
                    + " does not. If the first is your own, name it in"
                    + " gateway.existingSecret. Otherwise restore the second, or delete the first to get a new CA, with which"
                    + " all agents outside this release must join again");
        }
        Certificates.Made made = Certificates.authority("Trimtab " + prefix, now, AUTHORITY_LIFE);
        save(
                name,
                present,
                Map.of(CERTIFICATE, Certificates.pem(List.of(made.certificate())), KEY, Certificates.pem(made.key())),
                until(made.certificate()));
        return made;
    }

    /** Returns the public key that verifies its reports. */
    private String vantage(
            IdentityName vantage, Certificates.Made authority, Duration life, Optional<String> linkPublic)
            throws IOException, RefusedException {
        String name = prefix + "-vantage-" + vantage.name();
        Optional<Map<String, String>> present = store.read(name);
        Map<String, String> entries = new TreeMap<>(present.orElse(Map.of()));
        if (!entries.containsKey(SIGNING_KEY)) {
            KeyPair signing = KeyPem.generate();
            entries.put(SIGNING_KEY, KeyPem.write(signing.getPrivate()));
            entries.put(SIGNING_PUBLIC, KeyPem.write(signing.getPublic()));
        }
        linkPublic.ifPresent(key -> entries.put(LINK_PUBLIC, key));
        String until = certify(name, entries, authority, vantage, List.of(), life);
        save(name, present, entries, until);
        return entry(name, entries, SIGNING_PUBLIC);
    }

    /** Puts a certificate into the entries, unless theirs is fine. Returns when it ends, in words. */
    private String certify(
            String name,
            Map<String, String> entries,
            Certificates.Made authority,
            IdentityName identity,
            List<GeneralName> hosts,
            Duration life)
            throws RefusedException {
        X509Certificate certificate;
        if (entries.containsKey(KEY)) {
            certificate = certificate(name, entries);
            if (!Certificates.current(certificate, authority, hosts, life.dividedBy(2), now)) {
                certificate = Certificates.renewed(authority, identity, hosts, certificate, now, life);
            }
        } else {
            Certificates.Made made = Certificates.leaf(authority, identity, hosts, now, life);
            entries.put(KEY, Certificates.pem(made.key()));
            certificate = made.certificate();
        }
        entries.put(CERTIFICATE, Certificates.pem(List.of(certificate)));
        entries.put(AUTHORITIES, Certificates.pem(List.of(authority.certificate())));
        return until(certificate);
    }

    private void save(String name, Optional<Map<String, String>> present, Map<String, String> entries, String until)
            throws IOException {
        boolean same = present.equals(Optional.of(entries));
        if (!same) {
            store.write(name, entries);
        }
        log.accept((same ? "kept" : present.isPresent() ? "updated" : "created") + " secret " + name + until);
    }

    private static String until(X509Certificate certificate) {
        return ": certificate until " + certificate.getNotAfter().toInstant();
    }

    private static X509Certificate certificate(String name, Map<String, String> entries) throws RefusedException {
        try {
            return Certificates.certificates(entry(name, entries, CERTIFICATE)).getFirst();
        } catch (IOException damaged) {
            throw new RefusedException(CERTIFICATE + " of secret " + name + " has " + damaged.getMessage()
                    + ": restore or delete the secret");
        }
    }

    private static String entry(String name, Map<String, String> entries, String key) throws RefusedException {
        String value = entries.get(key);
        if (value == null) {
            throw new RefusedException("secret " + name + " has no entry " + key + ": restore or delete the secret");
        }
        return value;
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}
