package dev.trimtab.controller.http;

import dev.trimtab.controller.journal.EventJournal;
import dev.trimtab.core.event.Event;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Sends server-sent events to one client. It reads from the journal as fast as the client receives, so a slow client
 * needs only a bounded buffer. A client that receives nothing between two pings is disconnected.
 */
final class EventStream {
    static final Duration PING_EVERY = Duration.ofSeconds(15);

    /** Limit of bytes per client that are written but not yet received. */
    static final int BUFFER_BYTES_MAX = 256 * 1024;

    /** Number of events that are read from the journal at once. */
    private static final int BATCH = 100;

    private final Vertx vertx;
    private final HttpServerResponse response;
    private final EventJournal journal;
    private final Predicate<Event> filter;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private EventJournal.Cursor cursor;
    private boolean closed;
    private boolean fullAtLastPing;
    private Runnable removeListener = () -> {};
    private long pingTimer;

    EventStream(
            Vertx vertx,
            HttpServerResponse response,
            EventJournal journal,
            Predicate<Event> filter,
            EventJournal.Cursor cursor) {
        this.vertx = vertx;
        this.response = response;
        this.journal = journal;
        this.filter = filter;
        this.cursor = cursor;
    }

    /**
     * Starts the stream on the connection's event loop. {@code whenOver} runs once at its end.
     *
     * @param sessionEnded ends the stream before its next event or ping
     */
    void start(BooleanSupplier sessionEnded, Runnable whenOver) {
        Consumer<Runnable> whileSignedIn = step -> {
            if (closed || !sessionEnded.getAsBoolean()) {
                step.run();
            } else {
                stop(whenOver);
                response.reset();
            }
        };
        Context context = vertx.getOrCreateContext();
        response.setChunked(true)
                .setWriteQueueMaxSize(BUFFER_BYTES_MAX)
                .putHeader("Content-Type", "text/event-stream")
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Accel-Buffering", "no");
        response.exceptionHandler(broken -> stop(whenOver));
        response.closeHandler(gone -> stop(whenOver));
        response.drainHandler(taken -> whileSignedIn.accept(this::pump));
        removeListener = journal.listen(() -> {
            if (scheduled.compareAndSet(false, true)) {
                context.runOnContext(any -> whileSignedIn.accept(this::pump));
            }
        });
        pingTimer = vertx.setPeriodic(PING_EVERY.toMillis(), any -> whileSignedIn.accept(this::ping));
        response.write("retry: 3000\n\n");
        pump();
    }

    private void pump() {
        scheduled.set(false);
        while (!closed && !response.writeQueueFull()) {
            switch (journal.after(cursor, BATCH, filter)) {
                case EventJournal.Page.Gone gone -> {
                    write(
                            "resync",
                            gone.newest(),
                            ApiJson.of(EventRoutes.Resync.of(gone)).encode());
                    cursor = gone.newest();
                }
                case EventJournal.Page.Entries entries -> {
                    entries.entries()
                            .forEach(entry -> write(
                                    entry.event().type().word(),
                                    entry.id(),
                                    ApiJson.of(entry).encode()));
                    if (entries.next().equals(cursor)) {
                        return;
                    }
                    cursor = entries.next();
                }
            }
        }
    }

    private void write(String type, EventJournal.Cursor id, String data) {
        response.write("id: " + id + "\nevent: " + type + "\ndata: " + data + "\n\n");
    }

    private void ping() {
        if (response.writeQueueFull()) {
            if (fullAtLastPing) {
                response.reset();
            }
            fullAtLastPing = true;
            return;
        }
        fullAtLastPing = false;
        response.write(": ping\n\n");
    }

    private void stop(Runnable whenOver) {
        if (closed) {
            return;
        }
        closed = true;
        vertx.cancelTimer(pingTimer);
        removeListener.run();
        whenOver.run();
    }
}
