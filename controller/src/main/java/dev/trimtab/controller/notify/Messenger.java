package dev.trimtab.controller.notify;

import dev.trimtab.operations.alert.Notification;
import dev.trimtab.operations.alert.NotificationQueue;
import java.util.List;

/** Sends notifications to one service, in its own format. */
interface Messenger {
    /** The name in metrics, events and the store, such as {@code slack}. */
    String route();

    /** Sends a notification and waits for the answer. */
    Answer send(Notification notification);

    /**
     * Adds what this service gets to the waiting notifications. People read about an alert when it begins, when it has grown
     * a lot, and when it has ended.
     */
    default NotificationQueue.Kept enqueue(NotificationQueue queue, List<Notification> notifications) {
        return queue.withNewest(notifications);
    }

    /** What became of a notification at a service. No text contains a secret. */
    sealed interface Answer {
        /** @param says for an operator who tries the notifications */
        record Taken(String says) implements Answer {}

        /** The notification can be sent again. */
        record NotTaken(String why) implements Answer {}

        /** The receiver has unsubscribed. */
        record Unwanted(String why) implements Answer {}

        default String text() {
            return switch (this) {
                case Taken(String says) -> says;
                case NotTaken(String why) -> why;
                case Unwanted(String why) -> why;
            };
        }
    }
}
