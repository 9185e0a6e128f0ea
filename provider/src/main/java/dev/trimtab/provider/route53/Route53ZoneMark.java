package dev.trimtab.provider.route53;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The mark of a zone, a TXT record at {@code _trimtab.<zone>}. Every batch deletes the known mark and creates the next
 * one. Of two batches that are based on the same mark, the service therefore applies only one.
 *
 * <p>It stays when names are retired.
 *
 * @param batch increases with every batch and is at least the present time in milliseconds, so that a deleted mark
 *     never returns with the same number
 */
record Route53ZoneMark(long batch) {
    private static final String TEXT = "trimtab v=1 batch=";
    private static final Pattern SHAPE = Pattern.compile("\"" + TEXT + "(\\d{1,18})\"");
    private static final long TTL_SECONDS = 60;

    /** Elements of a batch that the replacement of the mark needs. */
    static final int STEPS = 2;

    /** The largest total length of the values in these elements, with their quotes. */
    static final int CHARACTERS_MAX = STEPS * (TEXT + Long.MAX_VALUE).length() + 2 * STEPS;

    /** @param zone fully qualified */
    static String owner(String zone) {
        return "_trimtab." + zone;
    }

    Route53ZoneMark next(long nowMillis) {
        return new Route53ZoneMark(Math.max(batch + 1, nowMillis));
    }

    ZoneRecord record(String zone) {
        return ZoneRecord.text(owner(zone), TTL_SECONDS, TEXT + batch);
    }

    /** Empty for a foreign record at that name. */
    static Optional<Route53ZoneMark> of(ZoneRecord record) {
        Matcher matcher = SHAPE.matcher(String.join("\n", record.values()));
        return record.type().equals("TXT") && matcher.matches()
                ? Optional.of(new Route53ZoneMark(Long.parseLong(matcher.group(1))))
                : Optional.empty();
    }
}
