package dev.trimtab.controller.http;

import dev.trimtab.controller.recording.RecordingLines;
import dev.trimtab.controller.recording.ReportQueue;
import dev.trimtab.controller.recording.ReportTap;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.status.RoundView;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a recording to one client as JSON lines, on a dedicated thread. Each batch is written after the client has
 * received the previous one. A client that receives nothing for {@link #CLIENT_TIMEOUT} is disconnected. Until then,
 * reports that do not fit into its queue are dropped and counted.
 */
final class ReportStream {
    /** Shorter than the idle timeout of proxies and of this server. */
    static final Duration ALIVE_EVERY = Duration.ofSeconds(5);

    static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(45);

    /** How often the state is checked: the regular interval of rounds. */
    private static final Duration PACE = Duration.ofMillis(250);

    private static final int BATCH_CHARACTERS = 64 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(ReportStream.class);

    private final HttpServerResponse response;
    private final ApiPorts ports;
    private final ReportQueue queue;
    private final RecordingLines lines;
    private final StringBuilder batch = new StringBuilder();
    private volatile boolean closed;

    private ReportStream(HttpServerResponse response, ApiPorts ports, ReportQueue queue, Set<SteeredName> names) {
        this.response = response;
        this.ports = ports;
        this.queue = queue;
        this.lines = new RecordingLines(names);
    }

    /** Starts a recording of the names that the request asks for. */
    static void answer(RoutingContext request, ApiPorts ports) {
        RoundView view = ports.round();
        Set<SteeredName> names = names(request, view);
        ReportTap tap = ports.reports();
        ReportQueue queue = tap.listen()
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.TOO_MANY_STREAMS,
                        ReportTap.LISTENERS_MAX + " recordings are running, which is the limit"));
        String head =
                RecordingLines.head(names, view, tap.version(), ports.clock().instant());
        new ReportStream(request.response(), ports, queue, names).start(head, () -> tap.leave(queue));
    }

    private static Set<SteeredName> names(RoutingContext request, RoundView view) {
        String text = ApiExchange.query(request, "names").orElse("");
        Set<SteeredName> names = new TreeSet<>();
        for (String one : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            names.add(view.names().keySet().stream()
                    .filter(name -> name.value().equalsIgnoreCase(one)
                            || name.withoutDot().equalsIgnoreCase(one))
                    .findFirst()
                    .orElseThrow(
                            () -> new ApiProblem(ApiProblem.Code.NOT_FOUND, "one of these names is not configured")));
        }
        return names;
    }

    /** @param head the first line. {@code whenOver} runs once at the end */
    private void start(String head, Runnable whenOver) {
        response.setChunked(true)
                .putHeader("Content-Type", "application/x-ndjson")
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Accel-Buffering", "no");
        line(head);
        Thread writer = Thread.ofVirtual().name("reports").unstarted(() -> {
            try {
                write();
            } finally {
                whenOver.run();
            }
        });
        response.exceptionHandler(broken -> stop(writer));
        response.closeHandler(gone -> stop(writer));
        writer.start();
    }

    private void stop(Thread writer) {
        closed = true;
        writer.interrupt();
    }

    private void write() {
        try {
            long writtenAt = System.nanoTime();
            while (!closed) {
                fill();
                if (batch.isEmpty() && System.nanoTime() - writtenAt >= ALIVE_EVERY.toNanos()) {
                    line(RecordingLines.alive(ports.clock().instant()));
                }
                if (!batch.isEmpty()) {
                    Buffer taken = Buffer.buffer(batch.toString());
                    batch.setLength(0);
                    response.write(taken)
                            .toCompletionStage()
                            .toCompletableFuture()
                            .get(CLIENT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                    writtenAt = System.nanoTime();
                }
            }
        } catch (TimeoutException noProgress) {
            LOG.info("Disconnecting a recording client that received nothing for {} s", CLIENT_TIMEOUT.toSeconds());
            response.reset();
        } catch (ExecutionException gone) {
            LOG.debug("a recording client disconnected: {}", String.valueOf(gone.getCause()));
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Writes the state before later reports. In the wrong order, a change would seem to be a reaction to its own
     * effects.
     */
    private void fill() throws InterruptedException {
        Optional<ReportQueue.Item> next = queue.poll(batch.isEmpty() ? PACE : Duration.ZERO);
        Optional<RoundView> view = ports.view().get();
        view.flatMap(lines::state).ifPresent(this::line);
        while (next.isPresent()) {
            switch (next.get()) {
                case ReportQueue.Arrived arrived -> lines.report(arrived, view).forEach(this::line);
                case ReportQueue.Lost lost -> line(RecordingLines.lost(lost));
            }
            next = batch.length() < BATCH_CHARACTERS ? queue.poll(Duration.ZERO) : Optional.empty();
        }
    }

    private void line(String json) {
        batch.append(json).append('\n');
    }
}
