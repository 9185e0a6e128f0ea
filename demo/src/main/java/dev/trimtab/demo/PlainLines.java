package dev.trimtab.demo;

import dev.trimtab.demo.Terminal.Tone;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/** Output for logs and pipes: one line per event with the seconds since the start. */
final class PlainLines implements ProgressOutput {
    /** After this time the current wait is printed again. */
    private static final Duration AGAIN = Duration.ofSeconds(15);

    private final PrintStream out;
    private final Clock clock;
    private final Instant start;
    private final boolean verbose;
    private String waiting = "";
    private Instant lastWaiting;
    private String shares = "";

    PlainLines(PrintStream out, Clock clock, boolean verbose) {
        this.out = out;
        this.clock = clock;
        this.start = clock.instant();
        this.lastWaiting = start;
        this.verbose = verbose;
    }

    @Override
    public void report(Tone tone, String line) {
        print(line);
    }

    @Override
    public void detail(String line) {
        if (verbose) {
            print("    " + line);
        }
    }

    @Override
    public void note(String line) {
        out.println(line);
        out.flush();
    }

    @Override
    public void waiting(String what) {
        Instant now = clock.instant();
        boolean again = Duration.between(lastWaiting, now).compareTo(AGAIN) >= 0;
        if (!what.isEmpty() && (again || !what.equals(waiting))) {
            print("… " + what);
            lastWaiting = now;
        }
        waiting = what;
    }

    @Override
    public void prompt(String what) {
        if (!what.equals(waiting)) {
            waiting = what;
            note(what);
        }
    }

    @Override
    public void show(StatusTable table) {
        if (!table.shares().equals(shares)) {
            shares = table.shares();
            detail(shares);
        }
    }

    private void print(String line) {
        out.println(seconds(Duration.between(start, clock.instant())) + line);
        out.flush();
    }

    static String seconds(Duration sinceStart) {
        return String.format(Locale.ROOT, "%6.1f s  ", sinceStart.toMillis() / 1000.0);
    }
}
