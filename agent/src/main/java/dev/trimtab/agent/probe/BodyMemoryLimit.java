package dev.trimtab.agent.probe;

import dev.trimtab.core.name.CdnId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the memory for bodies that are being read, per CDN. A CDN that stalls in the middle of a thousand large pages
 * uses up its own share and not the heap. The share is an eighth of the heap, and further probes of that CDN are blind.
 */
final class BodyMemoryLimit {
    private final long bytesMax;
    private final Map<CdnId, Long> taken = new ConcurrentHashMap<>();

    /** @param bytesMax limit for the bodies of one CDN */
    BodyMemoryLimit(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Reserves memory if enough is left, and returns whether it did. */
    boolean reserve(CdnId cdn, int bytes) {
        boolean[] fits = new boolean[1];
        taken.compute(cdn, (id, before) -> {
            long now = (before == null ? 0 : before) + bytes;
            fits[0] = now <= bytesMax;
            return fits[0] ? (Long) now : before;
        });
        return fits[0];
    }

    void release(CdnId cdn, int bytes) {
        taken.computeIfPresent(cdn, (id, before) -> before <= bytes ? null : (Long) (before - bytes));
    }
}
