package dev.trimtab.demo;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The terminal on standard input: its size, and key presses without Enter and echo. Its original settings are restored
 * when this process ends.
 */
final class Terminal {
    /** How long a change of the size may remain unnoticed. Each check starts a process. */
    private static final Duration SIZE_MAX_AGE = Duration.ofSeconds(2);

    private static final long STTY_SECONDS_MAX = 5;

    static final boolean WINDOWS = File.separatorChar == '\\';

    private static final Path SELF = Path.of("/proc/self/stat");

    /**
     * Indexes of the process group and the terminal's foreground group, counted from the field after the program's
     * name.
     */
    private static final int GROUP = 2;

    private static final int FOREGROUND_GROUP = 5;

    private Size size;
    private long sizeReadNanos;

    /** The size in characters. */
    record Size(int columns, int rows) {
        static final Size USUAL = new Size(80, 24);

        /** Parses the output of {@code stty size}: rows, then columns. */
        static Optional<Size> parse(String text) {
            String[] words = text.strip().split(" ");
            boolean numbers = words.length == 2 && words[0].matches("[0-9]{1,4}") && words[1].matches("[0-9]{1,4}");
            return numbers && !words[0].equals("0") && !words[1].equals("0")
                    ? Optional.of(new Size(Integer.parseInt(words[1]), Integer.parseInt(words[0])))
                    : Optional.empty();
        }
    }

    private Terminal(Size size) {
        this.size = size;
        this.sizeReadNanos = System.nanoTime();
    }

    /** Empty without a terminal, or if this process runs in its background. */
    static Optional<Terminal> open() throws InterruptedException {
        if (!foreground()) {
            return Optional.empty();
        }
        Optional<String> found = stty("-g");
        if (found.isEmpty()) {
            return Optional.empty();
        }
        // Registered before any change, because Ctrl-C may come at any moment.
        String settings = found.get().strip();
        Runtime.getRuntime()
                .addShutdownHook(Thread.ofPlatform().name("terminal").unstarted(() -> restore(settings)));
        if (stty("-icanon", "-echo", "min", "1").isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Terminal(readSize().orElse(Size.USUAL)));
    }

    synchronized Size size() throws InterruptedException {
        if (System.nanoTime() - sizeReadNanos > SIZE_MAX_AGE.toNanos()) {
            size = readSize().orElse(size);
            sizeReadNanos = System.nanoTime();
        }
        return size;
    }

    /** Whether a key was pressed since the last call. */
    boolean keyPressed() {
        return !keys().isEmpty();
    }

    /** The keys that were pressed since the last call. */
    String keys() {
        return available();
    }

    private static String available() {
        try {
            return new String(System.in.readNBytes(System.in.available()), StandardCharsets.UTF_8);
        } catch (IOException closed) {
            return "";
        }
    }

    /**
     * What was typed with Enter since the last call, on Windows: this class cannot set up its terminals. Elsewhere nothing,
     * because the system stops background processes that read from a terminal.
     */
    static String typed() {
        return WINDOWS ? available() : "";
    }

    private static void restore(String settings) {
        try {
            stty(settings);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static Optional<Size> readSize() throws InterruptedException {
        return stty("size").flatMap(Size::parse);
    }

    /** A terminal stops background processes that change its settings. */
    private static boolean foreground() {
        try {
            String stat = Files.readString(SELF);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            return fields[GROUP].equals(fields[FOREGROUND_GROUP]);
        } catch (IOException notLinux) {
            return true;
        }
    }

    /** The output of stty; empty if it failed. */
    private static Optional<String> stty(String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("stty"));
        command.addAll(List.of(arguments));
        try {
            Process process = new ProcessBuilder(command)
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!process.waitFor(STTY_SECONDS_MAX, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return Optional.empty();
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.exitValue() == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException noStty) {
            return Optional.empty();
        }
    }

    /** The meaning of an event for users. Colours never carry information that the text lacks. */
    enum Tone {
        NEUTRAL("", ""),
        GOOD("\u001b[1;32m", "\u001b[0m"),
        BAD("\u001b[1;31m", "\u001b[0m");

        private final String on;
        private final String off;

        Tone(String on, String off) {
            this.on = on;
            this.off = off;
        }

        String paint(String text) {
            return on + text + off;
        }
    }
}
