package dev.trimtab.agent.link;

import dev.trimtab.core.name.VantageId;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.AssignmentCodec;
import dev.trimtab.link.message.Decoding;
import dev.trimtab.link.message.ProbeRequest;
import dev.trimtab.link.message.SignedMessage;
import dev.trimtab.link.message.Suspicion;
import java.security.PublicKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Messages received by a link of either kind. Verifies the controller's signature and calls the listeners on the link's
 * own thread.
 */
final class Inbox implements AutoCloseable {
    /** A report that is being sent may refer to an assignment that has just been replaced. */
    private static final int ASSIGNMENTS_KEPT = 3;

    /** Shortest time between two warnings about refused assignments. */
    private static final Duration WARN_EVERY = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(Inbox.class);

    private final VantageId vantage;
    private final PublicKey controllerKey;
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("link").daemon().factory());
    private final List<Consumer<Assignment>> assignmentListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<Suspicion>> suspicionListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<ProbeRequest>> requestListeners = new CopyOnWriteArrayList<>();
    private final Deque<Assignment> assignments = new ArrayDeque<>();
    // Used only on the link's own thread.
    private OptionalLong refusedNanos = OptionalLong.empty();

    Inbox(VantageId vantage, PublicKey controllerKey) {
        this.vantage = vantage;
        this.controllerKey = controllerKey;
    }

    void onAssignment(Consumer<Assignment> listener) {
        later(() -> {
            assignmentListeners.add(listener);
            current().ifPresent(listener);
        });
    }

    void onSuspicion(Consumer<Suspicion> listener) {
        suspicionListeners.add(listener);
    }

    void onProbeRequest(Consumer<ProbeRequest> listener) {
        requestListeners.add(listener);
    }

    /** Finds one of the last assignments by its digest. */
    Optional<Assignment> assignment(String digest) {
        synchronized (assignments) {
            return assignments.stream()
                    .filter(assignment -> assignment.digest().equals(digest))
                    .findFirst();
        }
    }

    /** Processes a signed message that should contain an assignment. Call it on the link's thread. */
    void assigned(byte[] sealed) {
        switch (SignedMessage.open(controllerKey, SignedMessage.Kind.ASSIGNMENT, sealed)) {
            case Decoding.Decoded<SignedMessage.Opened> opened -> {
                switch (AssignmentCodec.decode(opened.value().payload())) {
                    case Decoding.Decoded<Assignment> decoded -> take(decoded.value());
                    case Decoding.Refused<Assignment> malformed -> refuse(malformed.reason());
                }
            }
            case Decoding.Refused<SignedMessage.Opened> wrong -> refuse(wrong.reason());
        }
    }

    /**
     * Processes a signed message that should contain another agent's suspicion or a probe request. Call it on the
     * link's thread.
     */
    void receive(byte[] sealed) {
        if (SignedMessage.kind(sealed).equals(Optional.of(SignedMessage.Kind.PROBE_REQUEST))) {
            probeRequested(sealed);
        } else {
            suspicionReceived(sealed);
        }
    }

    private void probeRequested(byte[] sealed) {
        if (SignedMessage.open(controllerKey, SignedMessage.Kind.PROBE_REQUEST, sealed)
                instanceof Decoding.Decoded<SignedMessage.Opened> opened) {
            ProbeRequest.of(opened.value().payload())
                    .ifPresent(request -> requestListeners.forEach(listener -> listener.accept(request)));
        } else {
            LOG.debug("ignored a probe request without the controller's signature");
        }
    }

    private void suspicionReceived(byte[] sealed) {
        if (SignedMessage.open(controllerKey, SignedMessage.Kind.RELAYED_SUSPICION, sealed)
                instanceof Decoding.Decoded<SignedMessage.Opened> opened) {
            Suspicion.of(opened.value().payload())
                    .filter(suspicion -> !suspicion.by().equals(vantage))
                    .ifPresent(suspicion -> suspicionListeners.forEach(listener -> listener.accept(suspicion)));
        } else {
            LOG.debug("ignored a suspicion without the controller's signature");
        }
    }

    /** Runs the task on the link's thread. Exceptions are logged. */
    void later(Runnable work) {
        after(Duration.ZERO, work);
    }

    void after(Duration delay, Runnable work) {
        try {
            thread.schedule(() -> guarded(work), delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.trace("the link is closed");
        }
    }

    @Override
    public void close() {
        // Does not interrupt the running task: Hazelcast would remember the interruption and throw it when the client
        // is shut down.
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        thread.shutdown();
    }

    private void take(Assignment assignment) {
        if (!assignment.vantage().equals(vantage)) {
            refuse("it is for vantage " + assignment.vantage());
            return;
        }
        if (current().map(Assignment::digest).equals(Optional.of(assignment.digest()))) {
            return;
        }
        synchronized (assignments) {
            assignments.addFirst(assignment);
            if (assignments.size() > ASSIGNMENTS_KEPT) {
                assignments.removeLast();
            }
        }
        assignmentListeners.forEach(listener -> listener.accept(assignment));
    }

    /**
     * Keeps the previous assignment. Warns at most once a minute, because anybody who reaches the cluster's port can
     * send invalid assignments at any rate.
     */
    private void refuse(String reason) {
        long now = System.nanoTime();
        if (refusedNanos.isEmpty() || now - refusedNanos.getAsLong() >= WARN_EVERY.toNanos()) {
            refusedNanos = OptionalLong.of(now);
            LOG.warn("assignment refused, the previous one remains active: {}", reason);
        } else {
            LOG.debug("assignment refused, the previous one remains active: {}", reason);
        }
    }

    private Optional<Assignment> current() {
        synchronized (assignments) {
            return Optional.ofNullable(assignments.peekFirst());
        }
    }

    private static void guarded(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException bug) {
            LOG.error("a listener of the link failed", bug);
        }
    }
}
