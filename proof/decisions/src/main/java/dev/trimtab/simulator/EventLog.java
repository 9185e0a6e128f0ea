package dev.trimtab.simulator;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.Sha256;
import dev.trimtab.core.records.RecordSet;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The log of a run: a digest of all lines, and the newest lines. */
final class EventLog {
    private static final int KEPT = 400;

    private final MessageDigest digest = Sha256.begin();
    private final Deque<String> newest = new ArrayDeque<>();
    private final Map<Event.Type, Integer> counts = new EnumMap<>(Event.Type.class);
    private final List<String> writes = new ArrayList<>();

    void add(Instant now, String who, Event event) {
        counts.merge(event.type(), 1, Integer::sum);
        String name = event.name().map(id -> " " + id).orElse("");
        line(now, who, event.type().word() + name + ": " + event.sentence());
    }

    /** Logs an action of the simulation itself. */
    void note(Instant now, String who, String what) {
        line(now, who, "* " + what);
    }

    /**
     * Logs a write that a provider accepted, without explanations. Two versions with the same decisions produce the
     * same lines.
     */
    void write(Instant now, String who, int provider, RecordSet set) {
        String shares = set.regional().keySet().stream()
                .map(region -> region + " " + set.shares(region).bp())
                .collect(Collectors.joining(" ", set.shares().bp() + " ", ""));
        writes.add(time(now) + " " + who + " dns-" + provider + " " + set.name() + " "
                + set.mark().generation() + " " + shares.strip());
    }

    private static String time(Instant now) {
        long millis = Duration.between(SimClock.START, now).toMillis();
        return String.format(Locale.ROOT, "%4d:%06.3f", millis / 60_000, millis % 60_000 / 1_000.0);
    }

    private void line(Instant now, String who, String what) {
        String line = time(now) + " " + who + " " + what;
        digest.update(line.getBytes(StandardCharsets.UTF_8));
        newest.addLast(line);
        if (newest.size() > KEPT) {
            newest.removeFirst();
        }
    }

    int count(Event.Type type) {
        return counts.getOrDefault(type, 0);
    }

    List<String> newest() {
        return new ArrayList<>(newest);
    }

    List<String> writes() {
        return List.copyOf(writes);
    }

    /** The digest of all lines. Call it once, at the end. */
    String digest() {
        return HexFormat.of().formatHex(digest.digest(), 0, 8);
    }
}
