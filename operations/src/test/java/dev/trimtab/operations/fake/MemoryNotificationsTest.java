package dev.trimtab.operations.fake;

import dev.trimtab.operations.contract.NotificationStoreContract;
import dev.trimtab.operations.port.NotificationStore;

/** The fake fulfils the contract of real stores. */
class MemoryNotificationsTest extends NotificationStoreContract {
    private final MemoryNotifications notifications = new MemoryNotifications();

    @Override
    protected NotificationStore store() {
        return notifications;
    }

    @Override
    protected NotificationStore reopened() {
        return notifications;
    }
}
