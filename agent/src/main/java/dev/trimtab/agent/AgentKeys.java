package dev.trimtab.agent;

import dev.trimtab.file.SmallFile;
import dev.trimtab.link.message.KeyPem;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;

/**
 * Ed25519 keys in PEM files. An agent signs its reports with its private key and verifies assignments with the
 * controller's public key.
 */
final class AgentKeys {
    private static final String ALGORITHM = "Ed25519";

    private AgentKeys() {}

    /**
     * Creates a key pair: {@code file} (private, readable only by its owner) and {@code file.pub}.
     *
     * @throws FileAlreadyExistsException if the file exists; keys are never overwritten
     */
    static void generate(Path file) throws IOException, GeneralSecurityException {
        KeyPair pair = KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        SmallFile.writeSecret(file, KeyPem.write(pair.getPrivate()));
        SmallFile.write(publicFile(file), KeyPem.write(pair.getPublic()));
    }

    static Path publicFile(Path file) {
        return file.resolveSibling(file.getFileName() + ".pub");
    }

    static PrivateKey privateKey(Path file) throws IOException {
        return KeyPem.readPrivate(Files.readString(file));
    }

    static PublicKey publicKey(Path file) throws IOException {
        return KeyPem.readPublic(Files.readString(file));
    }
}
