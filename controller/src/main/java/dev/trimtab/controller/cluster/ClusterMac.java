package dev.trimtab.controller.cluster;

import dev.trimtab.file.SmallFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates messages between controllers with HMAC-SHA-256 and a key that vantages do not have. The key file has
 * one Base64 key per line. The first key signs and all of them verify, so that a key can be replaced without
 * interruption.
 */
public final class ClusterMac {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMac.class);

    /** Minimum key length, equal to the length of the hash (RFC 2104 §3). */
    static final int KEY_BYTES_MIN = 32;

    private static final int VERSION = 1;
    private static final int MAC_BYTES = 32;
    private static final String ALGORITHM = "HmacSHA256";
    private static final byte[] DOMAIN = "trimtab cluster\0".getBytes(StandardCharsets.US_ASCII);

    private final List<SecretKeySpec> keys;

    private ClusterMac(List<SecretKeySpec> keys) {
        this.keys = List.copyOf(keys);
    }

    /**
     * Reads the keys of a file.
     *
     * @throws IOException with a sentence for the operator that contains no part of the keys
     */
    public static ClusterMac read(Path file) throws IOException {
        List<SecretKeySpec> keys = new ArrayList<>();
        int number = 0;
        for (String line : Files.readAllLines(file, StandardCharsets.US_ASCII)) {
            number++;
            if (!line.isBlank()) {
                keys.add(key(file, number, line.strip()));
            }
        }
        if (keys.isEmpty()) {
            throw new IOException(
                    file + " contains no key: write one key per line, created with `openssl rand" + " -base64 32`");
        }
        return new ClusterMac(keys);
    }

    private static SecretKeySpec key(Path file, int number, String text) throws IOException {
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException notBase64) {
            throw new IOException(file + " line " + number
                    + " is not Base64: write one key per line, created with `openssl rand -base64 32`");
        }
        if (bytes.length < KEY_BYTES_MIN) {
            throw new IOException(file + " line " + number + " contains a key of " + bytes.length
                    + " bytes, but at least " + KEY_BYTES_MIN
                    + " are needed: create one with `openssl rand -base64 32`");
        }
        return new SecretKeySpec(bytes, ALGORITHM);
    }

    /**
     * The key of a single controller, created at its first start and readable only by its owner. No other process needs
     * it, so an empty or damaged file is replaced.
     *
     * @throws IOException when the file can neither be read nor written
     */
    public static ClusterMac forSingleController(Path file) throws IOException {
        if (Files.exists(file)) {
            try {
                return read(file);
            } catch (IOException damaged) {
                LOG.warn("Creating a new cluster key, which only this controller needs: {}", damaged.getMessage());
            }
        }
        byte[] fresh = new byte[KEY_BYTES_MIN];
        new SecureRandom().nextBytes(fresh);
        SmallFile.writeSecret(file, Base64.getEncoder().encodeToString(fresh) + "\n");
        return read(file);
    }

    /** Keys of 256 bits for another purpose, one for each cluster key and in their order. They reveal no other key. */
    public List<byte[]> derive(String purpose) {
        return keys.stream()
                .map(key -> mac(key, "derived key", purpose.getBytes(StandardCharsets.UTF_8)))
                .toList();
    }

    /** @param place the key of the entry; the MAC is valid only there */
    byte[] seal(String place, byte[] payload) {
        byte[] mac = mac(keys.get(0), place, payload);
        return ByteBuffer.allocate(1 + MAC_BYTES + payload.length)
                .put((byte) VERSION)
                .put(mac)
                .put(payload)
                .array();
    }

    /**
     * Returns the payload if a controller signed it for this entry, and empty for anything else. Accepts any bytes
     * without throwing.
     */
    Optional<byte[]> open(String place, byte[] bytes) {
        if (bytes.length < 1 + MAC_BYTES || bytes[0] != VERSION) {
            return Optional.empty();
        }
        byte[] claimed = Arrays.copyOfRange(bytes, 1, 1 + MAC_BYTES);
        byte[] payload = Arrays.copyOfRange(bytes, 1 + MAC_BYTES, bytes.length);
        return keys.stream().anyMatch(key -> MessageDigest.isEqual(claimed, mac(key, place, payload)))
                ? Optional.of(payload)
                : Optional.empty();
    }

    private static byte[] mac(SecretKeySpec key, String place, byte[] payload) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            mac.update(DOMAIN);
            mac.update(place.getBytes(StandardCharsets.UTF_8));
            mac.update((byte) 0);
            return mac.doFinal(payload);
        } catch (GeneralSecurityException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    @Override
    public String toString() {
        return keys.size() + " cluster keys";
    }
}
