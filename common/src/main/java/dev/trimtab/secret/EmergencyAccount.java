package dev.trimtab.secret;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.bouncycastle.crypto.digests.SHA1Digest;
import org.bouncycastle.crypto.macs.HMac;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.jcajce.provider.digest.SHA256;
import org.bouncycastle.util.encoders.Base32;

/**
 * An emergency account, as a line of a file: {@code NAME sha256:HASH [totp:KEY]}.
 *
 * <p>Passwords are always generated, with 150 random bits. Like API tokens, they cannot be guessed, so they need no salt, no slow
 * hash and no limit of attempts.
 */
public final class EmergencyAccount {
    public static final String NAME = "[A-Za-z0-9._@-]{1,64}";

    private static final Pattern LINE =
            Pattern.compile("(" + NAME + ")\\s+sha256:([0-9a-f]{64})(?:\\s+totp:([A-Z2-7]{32}))?");

    /** Crockford's Base32, without the letters that look like digits. */
    private static final String ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz";

    private static final int PASSWORD_CHARACTERS = 30;
    private static final int GROUP_CHARACTERS = 5;
    private static final int FINGERPRINT_CHARACTERS = 16;

    /** The step of RFC 6238 that authenticator apps use. */
    private static final int CODE_SECONDS = 30;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final String name;
    private final String hash;
    private final Optional<String> codeKey;

    private EmergencyAccount(String name, String hash, Optional<String> codeKey) {
        this.name = name;
        this.hash = hash;
        this.codeKey = codeKey;
    }

    /** A password in groups, to be typed from paper. */
    public static String newPassword() {
        StringBuilder password = new StringBuilder();
        for (int i = 0; i < PASSWORD_CHARACTERS; i++) {
            password.append(i > 0 && i % GROUP_CHARACTERS == 0 ? "-" : "")
                    .append(ALPHABET.charAt(RANDOM.nextInt(ALPHABET.length())));
        }
        return password.toString();
    }

    /** @param password from {@link #newPassword} */
    public static EmergencyAccount of(String name, String password) {
        return new EmergencyAccount(name, hash(password), Optional.empty());
    }

    /** The same account with a new key for an authenticator app. */
    public EmergencyAccount withOneTimeCodes() {
        return new EmergencyAccount(name, hash, Optional.of(Base32.toBase32String(random(20))));
    }

    /** Empty for a line of another form. */
    public static Optional<EmergencyAccount> parse(String line) {
        Matcher parts = LINE.matcher(line.strip());
        return parts.matches()
                ? Optional.of(new EmergencyAccount(parts.group(1), parts.group(2), Optional.ofNullable(parts.group(3))))
                : Optional.empty();
    }

    public String line() {
        return name + " sha256:" + hash + codeKey.map(key -> " totp:" + key).orElse("");
    }

    public String name() {
        return name;
    }

    /** Changes with the name and the password. */
    public String fingerprint() {
        return name + " " + hash.substring(0, FINGERPRINT_CHARACTERS);
    }

    /** The key of its one-time codes in Base32; empty if it needs none. */
    public Optional<String> codeKey() {
        return codeKey;
    }

    public boolean admits(String password) {
        return same(hash, hash(password));
    }

    /** The time step to which a one-time code belongs: the present one or a neighbour. Empty for a wrong code. */
    public Optional<Long> stepOf(String code, Instant now) {
        long present = now.getEpochSecond() / CODE_SECONDS;
        return codeKey.flatMap(key -> LongStream.of(present, present - 1, present + 1)
                .filter(step -> same(code(key, step), code.replace(" ", "")))
                .boxed()
                .findFirst());
    }

    /** RFC 4226 §5.3 with six digits. */
    private static String code(String key, long step) {
        HMac mac = new HMac(new SHA1Digest());
        mac.init(new KeyParameter(Base32.decode(key)));
        mac.update(ByteBuffer.allocate(Long.BYTES).putLong(step).array(), 0, Long.BYTES);
        byte[] sum = new byte[mac.getMacSize()];
        mac.doFinal(sum, 0);
        int number = ByteBuffer.wrap(sum).getInt(sum[sum.length - 1] & 0xf) & Integer.MAX_VALUE;
        return String.format(Locale.ROOT, "%06d", number % 1_000_000);
    }

    private static String hash(String password) {
        return HexFormat.of().formatHex(new SHA256.Digest().digest(bytes(plain(password))));
    }

    /** Forgives what happens to a password that is typed from paper on a phone. */
    private static String plain(String password) {
        return password.toLowerCase(Locale.ROOT)
                .replaceAll("[\\s-]", "")
                .replace('o', '0')
                .replaceAll("[il]", "1");
    }

    private static boolean same(String one, String other) {
        return MessageDigest.isEqual(bytes(one), bytes(other));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] random(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}
