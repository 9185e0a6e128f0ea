package dev.trimtab.operations.port;

import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.alert.AlertState;
import dev.trimtab.operations.alert.NotificationQueue;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** Stores alerts and waiting notifications for the next leader. */
public interface NotificationStore {
    /**
     * Everything that is stored.
     *
     * @param queues by the name of their route; empty queues are left out
     */
    record State(AlertState alerts, SortedMap<String, NotificationQueue> queues) {
        public static final State EMPTY = new State(AlertState.EMPTY, new TreeMap<>());

        public State {
            TreeMap<String, NotificationQueue> used = new TreeMap<>(queues);
            used.values().removeIf(queue -> queue.waiting().isEmpty());
            queues = Collections.unmodifiableSortedMap(used);
        }

        public NotificationQueue queue(String route) {
            return queues.getOrDefault(route, NotificationQueue.EMPTY);
        }
    }

    /**
     * Reads what was stored last; {@link State#EMPTY} when nothing was stored, or when it cannot be understood.
     *
     * @throws StoreException when it cannot be read
     */
    State read();

    /**
     * Replaces what was stored before.
     *
     * @param fence of the leader that sends the notifications
     * @return false when a later leader has stored something: nothing changed
     * @throws StoreException when it was not stored, or when the result is unknown
     */
    boolean keep(long fence, State state);
}
