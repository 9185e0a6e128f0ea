package dev.trimtab.link.message;

import java.nio.charset.StandardCharsets;
import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.EdECKey;
import java.security.interfaces.EdECPrivateKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Signed bytes for transport over channels that anyone may write to. An Ed25519 signature covers kind, signer, time and
 * payload. The time is the signer's: it lets a receiver without stored state recognise old recordings.
 */
public final class SignedMessage {
    /**
     * Kind of payload. It is part of the signed data, so that a message of one kind is not accepted as another. Only
     * append to this enum.
     */
    public enum Kind {
        REPORT,
        ASSIGNMENT,
        /** A {@link Suspicion} from an agent to the controllers. */
        SUSPICION,
        /** The same suspicion, checked and forwarded by a controller to the agents. */
        RELAYED_SUSPICION,
        /** {@link ProbeEvidence} from an agent to the controllers. */
        EVIDENCE,
        /** A {@link ProbeRequest} from a controller to the agents. */
        PROBE_REQUEST
    }

    /**
     * A message with a valid signature.
     *
     * @param at time of signing, by the signer's clock
     */
    @SuppressWarnings("ArrayRecordComponent") // read once, never compared
    public record Opened(Kind kind, String signer, Instant at, byte[] payload) {}

    /** An assignment with 5 000 checks is smaller than this. */
    public static final int PAYLOAD_BYTES_MAX = 4 * 1024 * 1024;

    private static final int VERSION = 2;
    private static final int SIGNER_BYTES_MAX = 64;
    private static final int SIGNATURE_BYTES = 64;
    private static final byte[] DOMAIN = "trimtab envelope\0".getBytes(StandardCharsets.US_ASCII);

    private SignedMessage() {}

    /**
     * @param at current time, by the signer's clock; stored in milliseconds
     * @throws IllegalArgumentException when the key is no Ed25519 key or a part is too large
     */
    public static byte[] seal(PrivateKey key, Kind kind, String signer, Instant at, byte[] payload) {
        ByteWriter sink = new ByteWriter();
        sink.u8(VERSION);
        sink.oneOf(kind);
        sink.text(signer);
        sink.varint(at.toEpochMilli());
        sink.blob(payload);
        if (payload.length > PAYLOAD_BYTES_MAX || signer.length() > SIGNER_BYTES_MAX) {
            throw new IllegalArgumentException(kind + " of " + payload.length + " bytes, limit " + PAYLOAD_BYTES_MAX);
        }
        byte[] secret = (key instanceof EdECPrivateKey edwards && isEd25519(key)
                        ? edwards.getBytes()
                        : Optional.<byte[]>empty())
                .orElseThrow(() -> new IllegalArgumentException("not an Ed25519 private key"));
        byte[] message = sink.bytes();
        byte[] covered = covered(message, message.length);
        byte[] sealed = Arrays.copyOf(message, message.length + SIGNATURE_BYTES);
        Ed25519.sign(secret, 0, covered, 0, covered.length, sealed, message.length);
        return sealed;
    }

    private static boolean isEd25519(Key key) {
        return key instanceof EdECKey edwards && edwards.getParams().getName().equals("Ed25519");
    }

    /** What the signature of a message covers. */
    private static byte[] covered(byte[] message, int length) {
        byte[] covered = Arrays.copyOf(DOMAIN, DOMAIN.length + length);
        System.arraycopy(message, 0, covered, DOMAIN.length, length);
        return covered;
    }

    /** The claimed signer, without verification. Use it only to find the key for {@link #open}. */
    public static Optional<String> signer(byte[] bytes) {
        try {
            ByteReader source = new ByteReader(bytes);
            if (source.u8() != VERSION) {
                return Optional.empty();
            }
            source.u8();
            return Optional.of(source.text(SIGNER_BYTES_MAX, "signer"));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** The claimed kind, without verification. Use it only to choose how to verify the message. */
    public static Optional<Kind> kind(byte[] bytes) {
        try {
            ByteReader source = new ByteReader(bytes);
            return source.u8() == VERSION ? Optional.of(source.oneOf(Kind.values(), "kind")) : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Verifies signature, kind and format. Invalid bytes never cause an exception. */
    public static Decoding<Opened> open(PublicKey key, Kind expected, byte[] bytes) {
        try {
            int signed = bytes.length - SIGNATURE_BYTES;
            if (signed < 4) {
                return new Decoding.Refused<>("too short: " + bytes.length + " bytes");
            }
            ByteReader source = new ByteReader(Arrays.copyOf(bytes, signed));
            int version = source.u8();
            if (version != VERSION) {
                return new Decoding.Refused<>("envelope version " + version + ", not " + VERSION);
            }
            Kind kind = source.oneOf(Kind.values(), "kind");
            String signer = source.text(SIGNER_BYTES_MAX, "signer");
            Instant at = Instant.ofEpochMilli(source.varint());
            byte[] payload = source.blob(PAYLOAD_BYTES_MAX, "payload");
            source.end();
            if (kind != expected) {
                return new Decoding.Refused<>("message of kind " + kind + ", expected " + expected);
            }
            if (!isEd25519(key)) {
                return new Decoding.Refused<>("signature cannot be checked: not an Ed25519 public key");
            }
            // RFC 8410: the encoding ends with the bytes of the key.
            byte[] encoded = key.getEncoded();
            byte[] covered = covered(bytes, signed);
            return Ed25519.verify(
                            bytes,
                            signed,
                            encoded,
                            encoded.length - Ed25519.PUBLIC_KEY_SIZE,
                            covered,
                            0,
                            covered.length)
                    ? new Decoding.Decoded<>(new Opened(kind, signer, at, payload))
                    : new Decoding.Refused<>("wrong signature");
        } catch (IllegalArgumentException malformed) {
            return new Decoding.Refused<>("malformed envelope: " + malformed.getMessage());
        }
    }
}
