package dev.trimtab.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.cli.Operation.Request;
import dev.trimtab.sim.recording.RecordingLine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a controller's report stream into a file until a time limit, a size limit or the operator ends it. Reconnects
 * after a lost connection.
 */
final class Recorder {
    /** Why the recording ended. */
    enum Why {
        TIME,
        SIZE,
        INTERRUPTED
    }

    /** Summary of a recording. */
    record Done(Why why, long reports, long lost, int gaps, long bytes) {}

    /** A killed recorder loses at most the data of this time. */
    static final Duration FLUSH_EVERY = Duration.ofSeconds(5);

    /** The server sends a keep-alive line every few seconds. Longer silence means that the connection is dead. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(20);

    private static final Duration RETRY_EVERY = Duration.ofSeconds(1);

    private static final ObjectMapper JSON = new ObjectMapper();
    // Each line of the stream begins with its type.
    private static final String HEADER = "{\"t\":\"header\"";
    private static final String REPORT = "{\"t\":\"report\"";
    private static final String GAP = "{\"t\":\"gap\"";
    private static final String KEEP_ALIVE = "{\"t\":\"alive\"";

    private final Client client;
    private final Request request;
    private final Path out;
    private final long bytesMax;
    private final Duration time;
    private final Consumer<String> messages;
    private final AtomicReference<Optional<Why>> why = new AtomicReference<>(Optional.empty());
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile @Nullable InputStream stream;
    private volatile long receivedAt = System.nanoTime();
    private long flushedAt = System.nanoTime();
    private Instant lastLine = Instant.EPOCH;
    private boolean headed;
    private long reports;
    private long lost;
    private int gaps;

    Recorder(Client client, Request request, Path out, long bytesMax, Duration time, Consumer<String> messages) {
        this.client = client;
        this.request = request;
        this.out = out;
        this.bytesMax = bytesMax;
        this.time = time;
        this.messages = messages;
    }

    /** Ends the recording and closes the file properly. May be called from any thread. */
    void stop(Why because) {
        why.compareAndSet(Optional.empty(), Optional.of(because));
        stopped.countDown();
        disconnect();
    }

    /** Creates the file only after the first connection has succeeded. */
    Done record() {
        try (ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("clock").factory())) {
            stream = client.stream(request);
            clock.schedule(() -> stop(Why.TIME), time.toMillis(), TimeUnit.MILLISECONDS);
            clock.scheduleWithFixedDelay(this::checkSilence, 1, 1, TimeUnit.SECONDS);
            try (RecordingFile file = RecordingFile.create(out, bytesMax)) {
                recordAll(file);
                return new Done(why.get().orElse(Why.INTERRUPTED), reports, lost, gaps, file.bytes());
            } finally {
                disconnect();
                clock.shutdownNow();
            }
        } catch (IOException full) {
            throw new CliFailure(
                    ExitCode.ERROR,
                    out + " cannot be written: " + full.getMessage() + "; the data written before is complete");
        }
    }

    private void recordAll(RecordingFile file) throws IOException {
        try {
            while (why.get().isEmpty()) {
                take(file);
                if (why.get().isEmpty()) {
                    reconnect(file);
                }
            }
        } finally {
            String reason = why.get().map(Recorder::word).orElse("refused");
            file.end(new RecordingLine.End(Instant.now(), reason).json());
        }
    }

    /** Records until the stream breaks or the recording ends. File errors are thrown, network errors are not. */
    private void take(RecordingFile file) throws IOException {
        InputStream open = stream;
        if (open == null) {
            return;
        }
        BufferedReader lines = new BufferedReader(new InputStreamReader(open, StandardCharsets.UTF_8));
        for (Optional<String> line = next(lines); line.isPresent(); line = next(lines)) {
            receivedAt = System.nanoTime();
            boolean room = line.get().startsWith(KEEP_ALIVE) || written(file, line.get());
            if (receivedAt - flushedAt >= FLUSH_EVERY.toNanos()) {
                room &= file.flush();
                flushedAt = receivedAt;
            }
            if (!room) {
                stop(Why.SIZE);
            }
            lastLine = Instant.now();
        }
    }

    private boolean written(RecordingFile file, String line) throws IOException {
        if (!headed && !line.startsWith(HEADER)) {
            throw new CliFailure(
                    ExitCode.ERROR, "the server did not send a recording; it may be older than this command");
        }
        headed = true;
        if (line.startsWith(REPORT)) {
            reports++;
        } else if (line.startsWith(GAP)) {
            gaps++;
            lost += JSON.readTree(line).path("lost").asLong();
        }
        return file.line(line);
    }

    private Optional<String> next(BufferedReader lines) {
        try {
            return why.get().isPresent() ? Optional.empty() : Optional.ofNullable(lines.readLine());
        } catch (IOException broken) {
            // Records the interruption instead of restoring the thread's flag, because the file must still be closed
            // properly.
            if (Thread.interrupted() || broken.getCause() instanceof InterruptedException) {
                stop(Why.INTERRUPTED);
            }
            return Optional.empty();
        }
    }

    /** Reconnects for as long as necessary. The new part begins with a line that describes the gap. */
    private void reconnect(RecordingFile file) throws IOException {
        disconnect();
        messages.accept("the connection was lost; reconnecting until the time is over");
        while (why.get().isEmpty()) {
            try {
                if (stopped.await(RETRY_EVERY.toMillis(), TimeUnit.MILLISECONDS)) {
                    return;
                }
                stream = client.stream(request);
                receivedAt = System.nanoTime();
                gaps++;
                var gap = new RecordingLine.Gap(Optional.empty(), lastLine, Instant.now(), "the connection was lost");
                if (!file.line(gap.json())) {
                    stop(Why.SIZE);
                }
                return;
            } catch (InterruptedException interrupted) {
                stop(Why.INTERRUPTED);
            } catch (CliFailure notYet) {
                if (notYet.exit() != ExitCode.UNREACHABLE && notYet.exit() != ExitCode.ERROR) {
                    throw notYet;
                }
            }
        }
    }

    /** Detects a dead connection by missing keep-alive lines. */
    private void checkSilence() {
        if (System.nanoTime() - receivedAt > SILENCE_MAX.toNanos()) {
            disconnect();
        }
    }

    private void disconnect() {
        InputStream open = stream;
        if (open != null) {
            try {
                open.close();
            } catch (IOException closedAlready) {
                messages.accept("while closing the stream: " + closedAlready.getMessage());
            }
        }
    }

    static String word(Why why) {
        return why.name().toLowerCase(Locale.ROOT);
    }
}
