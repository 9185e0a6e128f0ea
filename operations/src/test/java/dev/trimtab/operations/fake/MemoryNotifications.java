package dev.trimtab.operations.fake;

import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.port.NotificationStore;

/** A notification store in memory that can be unavailable. */
public final class MemoryNotifications implements NotificationStore {
    private State state = State.EMPTY;
    private long highest;
    private boolean away;

    /** Whether reads and writes fail from now on. */
    public synchronized void away(boolean now) {
        away = now;
    }

    @Override
    public synchronized State read() {
        mustBeThere();
        return state;
    }

    @Override
    public synchronized boolean keep(long fence, State next) {
        mustBeThere();
        if (fence < highest) {
            return false;
        }
        highest = fence;
        state = next;
        return true;
    }

    private void mustBeThere() {
        if (away) {
            throw StoreException.refused("the store is unavailable", new IllegalStateException("as a test says"));
        }
    }
}
