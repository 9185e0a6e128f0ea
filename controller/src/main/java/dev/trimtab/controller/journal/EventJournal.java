package dev.trimtab.controller.journal;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.event.PrintableText;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.operations.status.ActiveAlerts;
import dev.trimtab.operations.status.LargeInstallation;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the newest events in memory, numbered {@code epoch.seq}. The epoch is the start of this process, so that a
 * cursor from before a restart is recognised as outdated.
 */
public final class EventJournal implements EventSink {
    /** Enough for about a day of normal operation or an hour of a severe incident; needs some 5 MB. */
    public static final int ENTRIES_MAX = 10_000;

    /**
     * Limit of foreign writes to read. It does not matter if more names are overwritten at once: the alert is raised
     * anyway.
     */
    private static final int FOREIGN_WRITES_MAX = 1_000;

    /** A start or an outage has several of these for each name. What is decided and written is always logged. */
    private static final Set<Event.Type> FREQUENT =
            EnumSet.of(Event.Type.VERDICT_CHANGED, Event.Type.DECISION_HELD, Event.Type.WEIGHTS_CONVERGED);

    /** Applies only to a large installation, where an outage would log hundreds of thousands of lines. */
    static final int FREQUENT_PER_MINUTE_MAX = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger("dev.trimtab.events");

    private final long epoch;
    private final int entriesMax;
    private final List<EventSink> receivers;
    private final ArrayDeque<Entry> ring = new ArrayDeque<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private long lastSeq;
    private volatile boolean large;
    private long minute;
    private int frequentInMinute;

    /**
     * @param epoch a number that differs for each run of the process, such as its start time in milliseconds
     * @param receivers further receivers of each event, such as metrics
     */
    public EventJournal(long epoch, List<EventSink> receivers) {
        this(epoch, ENTRIES_MAX, receivers);
    }

    EventJournal(long epoch, int entriesMax, List<EventSink> receivers) {
        this.epoch = epoch;
        this.entriesMax = entriesMax;
        this.receivers = List.copyOf(receivers);
    }

    /** An event with its number. */
    public record Entry(
            @JsonProperty("id") Cursor id, @JsonUnwrapped Event event) {}

    /** A position in the journal. */
    public record Cursor(long epoch, long seq) {
        /** Reads {@code epoch.seq}; empty for any other text. */
        public static Optional<Cursor> parse(String text) {
            if (!text.matches("\\d{1,18}\\.\\d{1,18}")) {
                return Optional.empty();
            }
            int dot = text.indexOf('.');
            return Optional.of(
                    new Cursor(Long.parseLong(text.substring(0, dot)), Long.parseLong(text.substring(dot + 1))));
        }

        @Override
        public String toString() {
            return epoch + "." + seq;
        }
    }

    /** The events after a cursor. */
    public sealed interface Page {
        /**
         * The requested events, the oldest first.
         *
         * @param next the cursor for the next request, after the events that the filter skipped
         */
        record Entries(List<Entry> entries, Cursor next) implements Page {}

        /**
         * The cursor is too old or from another run. The client must read the current state and continue after
         * {@code newest}.
         */
        record Gone(Cursor oldest, Cursor newest) implements Page {}
    }

    /** Takes over the number of names in a configuration. */
    public void setNames(int names) {
        large = LargeInstallation.is(names);
    }

    @Override
    public void accept(Event event) {
        synchronized (ring) {
            ring.addLast(new Entry(new Cursor(epoch, ++lastSeq), event));
            if (ring.size() > entriesMax) {
                ring.removeFirst();
            }
        }
        if (!large || !FREQUENT.contains(event.type()) || withinLimit(event)) {
            log(event);
        }
        receivers.forEach(sink -> sink.accept(event));
        listeners.forEach(Runnable::run);
    }

    /** At most {@code limit} matching events after the cursor. */
    public Page after(Cursor cursor, int limit, Predicate<Event> filter) {
        synchronized (ring) {
            long oldest = lastSeq - ring.size() + 1;
            if (cursor.epoch() != epoch || cursor.seq() < oldest - 1 || cursor.seq() > lastSeq) {
                return new Page.Gone(new Cursor(epoch, oldest), newest());
            }
            List<Entry> found = new ArrayList<>();
            long reached = cursor.seq();
            for (Entry entry : ring) {
                if (entry.id().seq() <= cursor.seq()) {
                    continue;
                }
                if (found.size() == limit) {
                    break;
                }
                reached = entry.id().seq();
                if (filter.test(entry.event())) {
                    found.add(entry);
                }
            }
            return new Page.Entries(found, new Cursor(epoch, reached));
        }
    }

    /** The newest {@code limit} matching events, the oldest first. */
    public Page.Entries newest(int limit, Predicate<Event> filter) {
        synchronized (ring) {
            ArrayDeque<Entry> found = new ArrayDeque<>();
            for (var entries = ring.descendingIterator(); entries.hasNext() && found.size() < limit; ) {
                Entry entry = entries.next();
                if (filter.test(entry.event())) {
                    found.addFirst(entry);
                }
            }
            return new Page.Entries(List.copyOf(found), newest());
        }
    }

    /** Events of the last minutes about records that another writer changed, the oldest first. */
    public List<Event> foreignWrites(Instant now) {
        Instant since = now.minus(ActiveAlerts.WRITTEN_OVER);
        return newest(
                        FOREIGN_WRITES_MAX,
                        event -> ActiveAlerts.foreign(event) && event.at().isAfter(since))
                .entries()
                .stream()
                .map(Entry::event)
                .toList();
    }

    /** The cursor before the oldest event that is kept. */
    public Cursor oldest() {
        synchronized (ring) {
            return new Cursor(epoch, lastSeq - ring.size());
        }
    }

    /** The cursor of the newest event. */
    public Cursor newest() {
        synchronized (ring) {
            return new Cursor(epoch, lastSeq);
        }
    }

    /**
     * Calls the listener after each event, on the event's thread, so it must not block. Run the result to remove the
     * listener.
     */
    public Runnable listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private synchronized boolean withinLimit(Event event) {
        // Events of different threads are not quite in order.
        long its = event.at().getEpochSecond() / 60;
        if (its > minute || its < minute - 1) {
            minute = its;
            frequentInMinute = 0;
        }
        if (++frequentInMinute == FREQUENT_PER_MINUTE_MAX + 1) {
            LOG.warn(
                    "More than {} verdicts, holds and verifications within a minute: the log leaves out the others of this minute",
                    FREQUENT_PER_MINUTE_MAX);
        }
        return frequentInMinute <= FREQUENT_PER_MINUTE_MAX;
    }

    private static void log(Event event) {
        switch (event.type().severity()) {
            case INFO, NOTICE -> LOG.info("{}", line(event));
            case WARNING -> LOG.warn("{}", line(event));
            case ALARM -> LOG.error("{}", line(event));
        }
    }

    /**
     * The event as a single line. Sentences can contain text from foreign servers, so control characters are replaced.
     */
    private static String line(Event event) {
        String text = event.type().word()
                + event.name().map(name -> " " + name).orElse("")
                + ": "
                + event.sentence()
                + (event.facts().isEmpty() ? "" : " " + event.facts());
        return PrintableText.line(text);
    }
}
