package dev.trimtab.controller.notify;

import dev.trimtab.controller.notify.Messenger.Answer;
import dev.trimtab.controller.notify.RouteStatus.Outcome;
import dev.trimtab.operations.alert.Notification;
import dev.trimtab.operations.alert.NotificationQueue;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Sends notifications to one service until it takes them, with growing pauses. Notifications about the same alert keep
 * their order.
 */
final class QueuedRoute implements AutoCloseable {
    /**
     * After a receiver has answered 410 (Gone), nothing is sent for this long. Then it is tried again, in case the
     * answer was temporary. Notifications that were waiting are discarded.
     */
    static final Duration UNSUBSCRIBED_PAUSE = Duration.ofHours(24);

    private final Messenger messenger;
    private final RouteStatus status;
    private final InstantSource clock;
    private final RepeatingThread thread;
    private NotificationQueue queue = NotificationQueue.EMPTY;
    private Instant unsubscribedUntil = Instant.EPOCH;

    QueuedRoute(Messenger messenger, RouteStatus status, InstantSource clock) {
        this.messenger = messenger;
        this.status = status;
        this.clock = clock;
        this.thread = new RepeatingThread("notify-" + messenger.route(), this::send);
    }

    Messenger messenger() {
        return messenger;
    }

    void begin() {
        thread.start();
    }

    /** The queued notifications; empty on a controller that does not lead. */
    synchronized NotificationQueue queue() {
        return queue;
    }

    /** Takes over the previous leader's queue. Newer notifications are queued after it. */
    synchronized void take(NotificationQueue before, Instant now) {
        NotificationQueue.Kept kept = queue.after(before);
        queue = kept.queue();
        dropped(kept, now);
    }

    /** Another controller leads and sends the queued notifications. */
    synchronized void clear() {
        queue = NotificationQueue.EMPTY;
    }

    synchronized void enqueue(List<Notification> notifications, Instant now) {
        if (notifications.isEmpty()) {
            return;
        }
        if (now.isBefore(unsubscribedUntil)) {
            status.lost(
                    Outcome.UNWANTED,
                    notifications.size(),
                    "the receiver has unsubscribed; the next attempt is at " + unsubscribedUntil,
                    now);
            return;
        }
        NotificationQueue.Kept kept = messenger.enqueue(queue, notifications);
        queue = kept.queue();
        dropped(kept, now);
    }

    private void dropped(NotificationQueue.Kept kept, Instant now) {
        status.lost(
                Outcome.DROPPED, kept.discarded(), "more than " + NotificationQueue.WAITING_MAX + " were queued", now);
    }

    private void send() {
        for (Optional<Notification> due = due(); due.isPresent(); due = due()) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            Notification notification = due.get();
            handle(notification, messenger.send(notification), clock.instant());
        }
    }

    private synchronized Optional<Notification> due() {
        Instant now = clock.instant();
        NotificationQueue.Kept kept = queue.fresh(now);
        queue = kept.queue();
        status.lost(
                Outcome.EXPIRED,
                kept.discarded(),
                "the receiver did not accept them within " + NotificationQueue.AGE_MAX.toHours() + " h",
                now);
        return queue.due(now);
    }

    private synchronized void handle(Notification notification, Answer answer, Instant now) {
        switch (answer) {
            case Answer.Taken taken -> {
                queue = queue.delivered(notification, now);
                status.delivered(now);
            }
            case Answer.NotTaken(String why) -> {
                queue = queue.failed(notification, now);
                status.failed(why, now);
            }
            case Answer.Unwanted(String why) -> {
                status.lost(Outcome.UNWANTED, queue.waiting().size(), why, now);
                queue = NotificationQueue.EMPTY;
                unsubscribedUntil = now.plus(UNSUBSCRIBED_PAUSE);
            }
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
