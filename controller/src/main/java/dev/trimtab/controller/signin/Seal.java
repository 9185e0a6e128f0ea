package dev.trimtab.controller.signin;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.controller.cluster.ClusterMac;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Turns a record into a text that only controllers can read or create (AES-256-GCM). Each purpose has its own key, derived
 * from the cluster key, so a text for one purpose is worthless for another.
 */
final class Seal<T> {
    /** A later version may add fields. */
    static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Class<T> type;
    private final List<SecretKeySpec> keys;

    Seal(ClusterMac cluster, String purpose, Class<T> type) {
        this.type = type;
        this.keys = cluster.derive(purpose).stream()
                .map(key -> new SecretKeySpec(key, "AES"))
                .toList();
    }

    /** A text that cannot be guessed. */
    static String random(int bytes) {
        return text(randomBytes(bytes));
    }

    static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    String seal(T content) {
        byte[] nonce = randomBytes(NONCE_BYTES);
        try {
            byte[] encrypted =
                    cipher(Cipher.ENCRYPT_MODE, keys.getFirst(), nonce).doFinal(JSON.writeValueAsBytes(content));
            return text(ByteBuffer.allocate(NONCE_BYTES + encrypted.length)
                    .put(nonce)
                    .put(encrypted)
                    .array());
        } catch (GeneralSecurityException | IOException bug) {
            throw new IllegalStateException("cannot seal a " + type.getSimpleName(), bug);
        }
    }

    /** Empty for every text that no controller of this installation has sealed for this purpose. */
    Optional<T> open(String text) {
        byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
        return bytes.length < NONCE_BYTES + TAG_BYTES
                ? Optional.empty()
                : keys.stream().flatMap(key -> open(key, bytes).stream()).findFirst();
    }

    private Optional<T> open(SecretKeySpec key, byte[] bytes) {
        try {
            return Optional.of(JSON.readValue(
                    cipher(Cipher.DECRYPT_MODE, key, bytes).doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES),
                    type));
        } catch (AEADBadTagException | IOException forgedOrOfLaterVersion) {
            return Optional.empty();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java platform has AES-GCM", impossible);
        }
    }

    /** @param nonce its first bytes count */
    private static Cipher cipher(int mode, SecretKeySpec key, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce, 0, NONCE_BYTES));
        return cipher;
    }
}
