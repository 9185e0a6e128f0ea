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
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.macs.HMac;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.jcajce.provider.digest.SHA256;
import org.bouncycastle.util.encoders.Base32;

/**
 * An emergency account, as a line of a file: {@code NAME argon2id:SALT:START:HASH [totp:KEY]}.
 *
 * <p>Passwords are always generated, with 150 random bits. {@code START} is a quick hash of the first 50, and {@code HASH} a slow
 * one of all. A caller who does not know the start costs no slow hash and counts as no attempt, so an outsider can neither lock the
 * account nor keep a controller busy. Whoever steals the file still has to guess 100 bits through the slow hash.
 */
public final class EmergencyAccount {
    public static final String NAME = "[A-Za-z0-9._@-]{1,64}";

    private static final Pattern LINE = Pattern.compile(
            "(" + NAME + ")\\s+argon2id:([0-9a-f]{32}):([0-9a-f]{64}):([0-9a-f]{64})(?:\\s+totp:([A-Z2-7]{32}))?");

    /** Crockford's Base32, without the letters that look like digits. */
    private static final String ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz";

    private static final int PASSWORD_CHARACTERS = 30;
    private static final int START_CHARACTERS = 10;
    private static final int GROUP_CHARACTERS = 5;

    /** With two passes, this takes some tens of milliseconds, and fits into a small controller's heap. */
    private static final int MEMORY_KIB = 19 * 1024;

    /** The step of RFC 6238 that authenticator apps use. */
    private static final int CODE_SECONDS = 30;

    private static final HexFormat HEX = HexFormat.of();
    private static final SecureRandom RANDOM = new SecureRandom();

    private final String name;
    private final String salt;
    private final String start;
    private final String hash;
    private final Optional<String> codeKey;

    private EmergencyAccount(String name, String salt, String start, String hash, Optional<String> codeKey) {
        this.name = name;
        this.salt = salt;
        this.start = start;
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
        String salt = HEX.formatHex(random(16));
        return new EmergencyAccount(name, salt, quick(salt, password), slow(salt, password), Optional.empty());
    }

    /** The same account with a new key for an authenticator app. */
    public EmergencyAccount withOneTimeCodes() {
        return new EmergencyAccount(name, salt, start, hash, Optional.of(Base32.toBase32String(random(20))));
    }

    /** Empty for a line of another form. */
    public static Optional<EmergencyAccount> parse(String line) {
        Matcher parts = LINE.matcher(line.strip());
        return parts.matches()
                ? Optional.of(new EmergencyAccount(
                        parts.group(1),
                        parts.group(2),
                        parts.group(3),
                        parts.group(4),
                        Optional.ofNullable(parts.group(5))))
                : Optional.empty();
    }

    public String line() {
        return name + " argon2id:" + salt + ":" + start + ":" + hash
                + codeKey.map(key -> " totp:" + key).orElse("");
    }

    public String name() {
        return name;
    }

    /** Changes with the password. */
    public String fingerprint() {
        return salt;
    }

    /** The key of its one-time codes in Base32; empty if it needs none. */
    public Optional<String> codeKey() {
        return codeKey;
    }

    /** Whether the password begins like the right one. Quick. */
    public boolean beginsRight(String password) {
        return same(start, quick(salt, password));
    }

    /** Slow. */
    public boolean admits(String password) {
        return same(hash, slow(salt, password));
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

    private static String quick(String salt, String password) {
        String plain = plain(password);
        return HEX.formatHex(new SHA256.Digest()
                .digest(bytes(salt + plain.substring(0, Math.min(plain.length(), START_CHARACTERS)))));
    }

    private static String slow(String salt, String password) {
        Argon2BytesGenerator argon2 = new Argon2BytesGenerator();
        argon2.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(MEMORY_KIB)
                .withIterations(2)
                .withParallelism(1)
                .withSalt(HEX.parseHex(salt))
                .build());
        byte[] hash = new byte[32];
        argon2.generateBytes(bytes(plain(password)), hash);
        return HEX.formatHex(hash);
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
