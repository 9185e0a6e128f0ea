package dev.trimtab.decisions.cases;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * How a name is probed and steered. Times are seconds, shares are percentages.
 *
 * @param automation {@code auto}, {@code recommend} or {@code observe}
 * @param failback {@code auto}, {@code manual} or {@code window}
 * @param windowFrom for {@code window}: the minute of the case in which it opens
 * @param windowTo the minute in which it closes
 * @param networks agents in each region, each in a network of its own
 * @param probes how many pages are probed
 * @param scheduled whether the product's scheduler starts the probes; otherwise all run at the same second
 * @param timeouts whether scheduled probes that fail get no answer instead of an error
 * @param unsteered whether all regions get the shares of {@code default}
 */
public record Settings(
        int interval,
        int ttl,
        int holdDown,
        int holdDownMax,
        int firstStep,
        int stepMax,
        int stepEvery,
        int returnPerChange,
        int changesPerHour,
        String automation,
        String failback,
        int windowFrom,
        int windowTo,
        int networks,
        int probes,
        boolean scheduled,
        boolean timeouts,
        boolean unsteered) {
    /** The product's defaults, with a shorter {@code holdDownMax}, so that a case has an end. */
    public static final Settings DEFAULT =
            new Settings(10, 30, 1_200, 2_400, 1, 10, 300, 10, 18, "auto", "auto", 0, 0, 3, 1, false, false, false);

    /** Short pauses: many returns within an hour. */
    public static final Settings FAST =
            new Settings(10, 30, 120, 480, 5, 20, 30, 20, 1_000, "auto", "auto", 0, 0, 3, 1, false, false, false);

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The components by their names. */
    Map<String, Object> values() {
        return JSON.convertValue(this, new TypeReference<>() {});
    }

    /** @throws IllegalArgumentException when there is no such component, or the value does not fit it */
    Settings with(String component, Object value) {
        Map<String, Object> values = values();
        values.put(component, value);
        return JSON.convertValue(values, Settings.class);
    }

    /** {@code page1}, {@code page2} and so on. */
    public List<String> probeNames() {
        return IntStream.rangeClosed(1, probes)
                .mapToObj(number -> "page" + number)
                .toList();
    }

    /** The most changes that a return from 0 to 100 % takes, with some to spare. */
    public int stepsOfReturn() {
        return 100 / Math.min(stepMax, returnPerChange) + 4;
    }

    /** Seconds within which everything is as configured after the last event, if nothing limits it. */
    public long settles() {
        return 2L * holdDownMax + 2L * stepsOfReturn() * stepEvery;
    }

    /** Whether traffic may return at this second. A window that ends when it begins lasts all day. */
    public boolean windowOpen(long t) {
        return !failback.equals("window") || windowTo <= windowFrom || (t >= 60L * windowFrom && t < 60L * windowTo);
    }
}
