package dev.trimtab.agent.schedule;

import dev.trimtab.core.name.CdnId;
import java.util.HashMap;
import java.util.Map;

/**
 * Slots for concurrent probes. Half of them are divided equally among the CDNs, the other half is shared. When all
 * probes of one CDN hang, the others still have slots. Not thread-safe.
 *
 * <p>Without this division, a CDN that hangs would take all slots within seconds, just when users must move to another
 * one. With more slots, the same would happen with more checks. If one of two CDNs hangs, it gets 384 of 512 slots.
 * With a timeout of 4 s, 2,500 of its checks then take 26 s.
 */
final class ProbeSlots {
    private final int max;
    private final Map<CdnId, Integer> taken = new HashMap<>();
    private int all;
    private int perCdn;
    private int cdns = 1;
    /** Shared slots in use. */
    private int shared;

    ProbeSlots(int max) {
        this.max = max;
        this.perCdn = max / 2;
    }

    /** Divides the slots among this number of CDNs. */
    void divideAmong(int cdnCount) {
        cdns = Math.max(1, cdnCount);
        perCdn = max / (2 * cdns);
        shared = taken.values().stream()
                .mapToInt(probes -> Math.max(0, probes - perCdn))
                .sum();
    }

    /** Whether another probe of this CDN may start. */
    boolean free(CdnId cdn) {
        return all < max && (of(cdn) < perCdn || shared < max - perCdn * cdns);
    }

    /**
     * Whether a second, parallel probe may start: this needs half of all slots, or half of the CDN's own slots, to be
     * free.
     */
    boolean halfFree(CdnId cdn) {
        return free(cdn) && (all * 2 < max || of(cdn) * 2 < perCdn);
    }

    void acquire(CdnId cdn) {
        shared += of(cdn) < perCdn ? 0 : 1;
        taken.merge(cdn, 1, Integer::sum);
        all++;
    }

    void release(CdnId cdn) {
        shared -= of(cdn) > perCdn ? 1 : 0;
        taken.computeIfPresent(cdn, (same, probes) -> probes == 1 ? null : probes - 1);
        all--;
    }

    private int of(CdnId cdn) {
        return taken.getOrDefault(cdn, 0);
    }
}
