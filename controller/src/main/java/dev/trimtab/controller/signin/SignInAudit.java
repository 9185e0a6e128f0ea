package dev.trimtab.controller.signin;

import dev.trimtab.core.event.PrintableText;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.port.AuditTrail;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes sign-ins to the log at once, and to the audit on its own thread, so that no person waits for the store. Entries wait in
 * memory while the store is down. Only those of emergency accounts use the store's local journal, whose room emergency drains
 * need.
 */
final class SignInAudit implements AutoCloseable {
    static final String EMERGENCY = "sign-in.emergency";

    /** The audit is kept forever, and anyone who reaches the port can cause a refusal. */
    static final int REFUSALS_PER_HOUR_MAX = 30;

    /** More sign-ins than a team has during an outage of the store. Those of emergency accounts are never dropped. */
    private static final int WAITING_MAX = 1_000;

    private static final Duration WRITE_EVERY = Duration.ofMillis(250);

    /** After a failure, so that waiting entries do not keep a troubled store busy. */
    private static final int CYCLES_PAUSED = 20;

    private static final Logger LOG = LoggerFactory.getLogger(SignInAudit.class);

    private final AuditTrail trail;
    private final InstantSource clock;
    private final Queue<AuditEntry> waiting = new LinkedBlockingQueue<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("sign-in-audit").factory());
    private final Refusals ofUnknown = new Refusals();
    private final Refusals withoutRole = new Refusals();
    private int pause;

    SignInAudit(AuditTrail trail, InstantSource clock) {
        this.trail = trail;
        this.clock = clock;
        thread.scheduleWithFixedDelay(this::runCycle, 0, WRITE_EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    void add(String actor, String action, String subject, String sentence) {
        String line = PrintableText.line(sentence);
        LOG.info("{} {}: {}", action, actor, line);
        if (waiting.size() < WAITING_MAX || action.equals(EMERGENCY)) {
            waiting.add(new AuditEntry("sign-in " + UUID.randomUUID(), clock.instant(), actor, action, subject, line));
        } else {
            LOG.warn("{} sign-ins wait for the store already, so this one is only in the log", WAITING_MAX);
        }
    }

    /** A refusal of a caller who has proven nothing. */
    void refusedUnknown(Session.Via via, String why) {
        ofUnknown.add("unknown", via, why);
    }

    /** A refusal of a person whom the identity provider knows. Unknown callers cannot use up the room for these. */
    void refusedWithoutRole(String name, String why) {
        withoutRole.add(name, Session.Via.SINGLE_SIGN_ON, why);
    }

    /** Records the first refusals of each hour. */
    private final class Refusals {
        private Instant hourBegan = Instant.EPOCH;
        private long count;

        synchronized void add(String actor, Session.Via via, String why) {
            Instant now = clock.instant();
            if (Duration.between(hourBegan, now).abs().toHours() >= 1) {
                hourBegan = now;
                count = 0;
            }
            if (++count <= REFUSALS_PER_HOUR_MAX) {
                SignInAudit.this.add(
                        actor,
                        "sign-in.refused",
                        via.word(),
                        why
                                + (count < REFUSALS_PER_HOUR_MAX
                                        ? ""
                                        : ". Further such refusals of this hour are not recorded"));
            }
        }
    }

    private void runCycle() {
        if (pause > 0) {
            pause--;
        } else {
            write();
        }
    }

    private void write() {
        pause = 0;
        for (AuditEntry entry : List.copyOf(waiting)) {
            try {
                if (entry.action().equals(EMERGENCY)) {
                    trail.appendUrgently(entry);
                    waiting.remove(entry);
                } else if (pause == 0) {
                    trail.append(entry);
                    waiting.remove(entry);
                }
            } catch (StoreException unavailable) {
                // The store reports its own outage.
                LOG.trace("an audit entry waits: {}", unavailable.getMessage());
                pause = CYCLES_PAUSED;
            } catch (RuntimeException bug) {
                LOG.error("A sign-in cannot be written to the audit log; it is only in the controller's log", bug);
                waiting.remove(entry);
            }
        }
    }

    @Override
    public void close() {
        if (thread.isShutdown()) {
            return;
        }
        thread.execute(this::write);
        thread.shutdown();
        try {
            if (!thread.awaitTermination(1, TimeUnit.SECONDS) || !waiting.isEmpty()) {
                LOG.warn(
                        "{} sign-ins did not reach the audit log; they are only in the controller's log",
                        waiting.size());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
