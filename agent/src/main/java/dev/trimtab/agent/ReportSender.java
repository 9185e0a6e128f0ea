package dev.trimtab.agent;

import dev.trimtab.core.observe.Report;
import dev.trimtab.link.message.AgentLink;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the complete report every second, and at once after a change, on its own thread. */
final class ReportSender implements AutoCloseable {
    /** Reporting interval. It does not depend on what happens, so the load is constant. */
    static final Duration EVERY = Duration.ofSeconds(1);

    /** At most ten reports a second on average. Changes in between go into the next report. */
    static final Duration GAP_MIN = Duration.ofMillis(100);

    /**
     * Reports that may follow each other immediately after a quiet period. A failover needs two, for the failure and for the other
     * target, and should not wait behind the news of other names. Gateways accept 20.
     */
    static final int AT_ONCE = 8;

    private static final Logger LOG = LoggerFactory.getLogger(ReportSender.class);

    private final AgentLink link;
    private final Supplier<Report> view;
    private final Supplier<Instant> clock;
    private final ScheduledThreadPoolExecutor thread = Timers.one("reports");
    private boolean delivered = true;
    // Guarded by this object's lock, which is not held while the report is built.
    private @Nullable ScheduledFuture<?> requested;
    private Instant requestedFor = Instant.MAX;
    /** End of the time that the reports sent so far have used up; each report uses one gap. */
    private Instant usedUntil;

    /** @param view builds the next report */
    ReportSender(AgentLink link, Supplier<Report> view, Supplier<Instant> clock) {
        this.link = link;
        this.view = view;
        this.clock = clock;
        this.usedUntil = clock.get();
    }

    void start() {
        thread.scheduleAtFixedRate(this::send, EVERY.toMillis(), EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Requests a report at this time, or as soon as the rate limit permits. An earlier pending request is kept. */
    synchronized void by(Instant when, Instant now) {
        Instant earliest = usedUntil.minus(GAP_MIN.multipliedBy(AT_ONCE - 1L));
        Instant at = earliest.isAfter(when) ? earliest : when;
        if (requested != null && !at.isBefore(requestedFor)) {
            return;
        }
        if (requested != null) {
            requested.cancel(false);
        }
        requestedFor = at;
        requested = Timers.after(thread, Duration.between(now, at), this::sendRequested);
    }

    /**
     * Sends the report that a change requested. The periodic report does not cancel the request; otherwise two reports
     * would follow each other.
     */
    private void sendRequested() {
        synchronized (this) {
            if (requested == null) {
                // An earlier request replaced this one and has been sent already.
                return;
            }
            requested = null;
        }
        send();
    }

    /**
     * Builds and sends one report. Exceptions of the link are logged, because the next report contains the same
     * results.
     */
    private void send() {
        synchronized (this) {
            Instant now = clock.get();
            usedUntil = (usedUntil.isAfter(now) ? usedUntil : now).plus(GAP_MIN);
        }
        Report report = view.get();
        boolean received;
        try {
            received = link.report(report);
        } catch (RuntimeException broken) {
            LOG.warn("cannot send report {}: {}", report.sequence(), broken.toString());
            received = false;
        }
        if (received != delivered) {
            delivered = received;
            LOG.info(
                    received
                            ? "controllers receive the reports"
                            : "controllers do not receive the reports; probing continues");
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
