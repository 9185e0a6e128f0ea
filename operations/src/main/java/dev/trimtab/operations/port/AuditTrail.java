package dev.trimtab.operations.port;

import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.audit.AuditSelection;
import java.time.Instant;
import java.util.List;

/**
 * Records who did what and why, in one hash chain for each controller. An entry is written before the change that it
 * describes.
 */
public interface AuditTrail {
    /**
     * Adds an entry to the chain of this controller. When this returns, the entry survives a crash.
     *
     * @throws StoreException when the entry was not stored, or when the result is unknown
     */
    void append(AuditEntry entry);

    /**
     * Adds an entry that cannot wait while the store is unavailable: it is kept on the local disk and moved to the
     * store once.
     */
    default InterventionStore.Durability appendUrgently(AuditEntry entry) {
        append(entry);
        return InterventionStore.Durability.STORE;
    }

    /**
     * Called when this controller becomes leader: its next entry says so and contains the last hash of every other
     * chain.
     *
     * @throws StoreException when the entry was not stored, or when the result is unknown
     */
    void anchor(long fence, Instant now);

    /**
     * The oldest entries of a selection, the oldest first.
     *
     * @throws StoreException when the store cannot be read
     */
    List<AuditLink> select(AuditSelection selection, int most);
}
