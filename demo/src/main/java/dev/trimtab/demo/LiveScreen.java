package dev.trimtab.demo;

import dev.trimtab.demo.Terminal.Tone;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Output for a terminal: events scroll above, and the CDNs' state and the current step are redrawn below. */
final class LiveScreen implements ProgressOutput, AutoCloseable {
    private static final String HIDE_CURSOR = "\u001b[?25l";
    private static final String SHOW_CURSOR = "\u001b[?25h";
    private static final String ERASE_LINE_END = "\u001b[K";
    private static final String ERASE_BELOW = "\u001b[J";
    private static final String CLEAR = "\u001b[H\u001b[2J";

    private final PrintStream out;
    private final Clock clock;
    private final Instant start;
    private final Sizing sizing;
    private final boolean verbose;
    private final boolean colour;
    private final List<Event> events = new ArrayList<>();

    private Terminal.Size size;
    private Optional<StatusTable> table = Optional.empty();
    private String waiting = "";
    private Optional<Instant> waitingSince = Optional.empty();
    private List<String> block = List.of();
    private boolean closed;

    /** Returns the current size of the terminal. */
    @FunctionalInterface
    interface Sizing {
        Terminal.Size size() throws InterruptedException;
    }

    private record Event(Tone tone, String time, String text) {}

    LiveScreen(PrintStream out, Clock clock, Sizing sizing, boolean verbose, boolean colour)
            throws InterruptedException {
        this.out = out;
        this.clock = clock;
        this.start = clock.instant();
        this.sizing = sizing;
        this.size = sizing.size();
        this.verbose = verbose;
        this.colour = colour;
        out.print(HIDE_CURSOR);
    }

    @Override
    public synchronized void report(Tone tone, String line) {
        Event event = new Event(tone, PlainLines.seconds(Duration.between(start, clock.instant())), line);
        events.add(event);
        draw(String.join("", lines(event)));
    }

    @Override
    public void detail(String line) {
        if (verbose) {
            report(Tone.NEUTRAL, "  " + line);
        }
    }

    @Override
    public synchronized void note(String line) {
        Event event = new Event(Tone.NEUTRAL, "", line);
        events.add(event);
        draw(String.join("", lines(event)));
    }

    @Override
    public synchronized void waiting(String what) {
        if (!what.equals(waiting)) {
            waitingSince = Optional.of(clock.instant());
        }
        waiting = what;
        refresh();
    }

    @Override
    public synchronized void prompt(String what) {
        waitingSince = Optional.empty();
        waiting = what;
        refresh();
    }

    @Override
    public synchronized void show(StatusTable now) throws InterruptedException {
        table = Optional.of(now);
        Terminal.Size before = size;
        size = sizing.size();
        if (!size.equals(before)) {
            repaint();
        } else {
            refresh();
        }
    }

    private void refresh() {
        if (!block().equals(block)) {
            draw("");
        }
    }

    /** Removes the changing part and leaves the events on the screen. */
    @Override
    public synchronized void close() {
        if (!closed) {
            waiting = "";
            draw("");
            closed = true;
            out.print(SHOW_CURSOR);
            out.flush();
        }
    }

    /** After a resize, terminals wrap old lines differently, so the whole screen is redrawn. */
    private void repaint() {
        StringBuilder all = new StringBuilder();
        List<String> lines = new ArrayList<>();
        events.forEach(event -> lines.addAll(lines(event)));
        int room = Math.max(0, size.rows() - 1 - block().size());
        lines.subList(Math.max(0, lines.size() - room), lines.size()).forEach(all::append);
        out.print(CLEAR);
        block = List.of();
        draw(all.toString());
    }

    /**
     * Writes everything at once without clearing the screen, to avoid flicker. The lines of the lower block must not
     * wrap.
     */
    private void draw(String above) {
        if (closed) {
            return;
        }
        StringBuilder all = new StringBuilder();
        if (!block.isEmpty()) {
            all.append("\u001b[").append(block.size()).append("A\r");
        }
        all.append(above);
        block = block();
        block.forEach(line -> all.append(line).append(ERASE_LINE_END).append('\n'));
        all.append(ERASE_BELOW);
        out.print(all);
        out.flush();
    }

    private List<String> block() {
        List<String> lines = new ArrayList<>();
        lines.add("");
        table.ifPresent(now -> lines.addAll(now.rows(size.columns() - 1, colour)));
        if (!waiting.isEmpty()) {
            long seconds = waitingSince
                    .map(since -> Duration.between(since, clock.instant()).toSeconds())
                    .orElse(0L);
            String line = " " + waiting + (seconds > 0 ? " (" + seconds + " s)" : "");
            lines.add(line.substring(0, Math.min(line.length(), size.columns() - 1)));
        }
        return lines;
    }

    private List<String> lines(Event event) {
        List<String> lines = new ArrayList<>();
        String before = event.time();
        for (String part : wrap(event.text(), size.columns() - 1 - before.length())) {
            lines.add(before + (colour ? event.tone().paint(part) : part) + ERASE_LINE_END + "\n");
            before = " ".repeat(before.length());
        }
        return lines;
    }

    /** Wraps text at this number of characters. A longer word gets its own line. Leading spaces are kept. */
    static List<String> wrap(String text, int columns) {
        List<String> lines = new ArrayList<>();
        String rest = text;
        while (rest.length() > columns) {
            int start = rest.length() - rest.stripLeading().length();
            int space = rest.lastIndexOf(' ', columns);
            int end = space > start ? space : rest.indexOf(' ', start);
            if (end < 0) {
                break;
            }
            lines.add(rest.substring(0, end));
            rest = rest.substring(end + 1);
        }
        lines.add(rest);
        return lines;
    }
}
