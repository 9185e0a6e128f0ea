package dev.trimtab.controller;

import dev.trimtab.controller.enrol.Ed25519PublicKey;
import dev.trimtab.file.SmallFile;
import dev.trimtab.link.message.KeyPem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controller's Ed25519 key pair, created at the first start. Agents accept only assignments that are signed with
 * it.
 */
final class LinkKeys {
    private static final Logger LOG = LoggerFactory.getLogger(LinkKeys.class);

    private LinkKeys() {}

    /**
     * The configured key, which several controllers share, or for a single controller the key in its state folder.
     *
     * @throws IOException when the key cannot be read, written or parsed; the message is a sentence and does not
     *     contain the key
     */
    static PrivateKey of(Environment environment) throws IOException {
        if (environment.linkKey().isEmpty()) {
            return in(environment.state());
        }
        Path file = environment.linkKey().get();
        try {
            return KeyPem.readPrivate(Files.readString(file));
        } catch (IllegalArgumentException notAKey) {
            throw new IOException(file + " is not an Ed25519 private key in PKCS#8 PEM", notAKey);
        }
    }

    /**
     * Reads {@code link.key}, or creates it. Writes {@code link.pub} again if it is missing or damaged.
     *
     * @throws IOException when the key cannot be read, written or parsed; the message is a sentence and does not
     *     contain the key
     */
    static PrivateKey in(Path state) throws IOException {
        Path file = state.resolve("link.key");
        Path publicFile = state.resolve("link.pub");
        Optional<PublicKey> existing = publicKey(publicFile);
        PrivateKey key = privateKey(file, existing.isPresent());
        PublicKey expected = Ed25519PublicKey.of(key);
        if (!existing.equals(Optional.of(expected))) {
            SmallFile.writeForAll(publicFile, KeyPem.write(expected));
        }
        return key;
    }

    /** @param existing whether vantages may already have the public key; then the private key must not be replaced */
    private static PrivateKey privateKey(Path file, boolean existing) throws IOException {
        if (Files.exists(file)) {
            try {
                return KeyPem.readPrivate(Files.readString(file));
            } catch (IllegalArgumentException notAKey) {
                if (existing) {
                    throw new IOException(
                            file
                                    + " is no Ed25519 private key in PKCS#8 PEM: restore it from a backup, or remove it and"
                                    + " link.pub, and give all agents the new link.pub",
                            notAKey);
                }
                LOG.warn("{} is damaged. No agent has its public key yet, so a new key is created", file);
            }
        }
        PrivateKey fresh = KeyPem.generate().getPrivate();
        SmallFile.writeSecret(file, KeyPem.write(fresh));
        return fresh;
    }

    private static Optional<PublicKey> publicKey(Path file) throws IOException {
        try {
            return Files.exists(file) ? Optional.of(KeyPem.readPublic(Files.readString(file))) : Optional.empty();
        } catch (IllegalArgumentException notAKey) {
            return Optional.empty();
        }
    }
}
