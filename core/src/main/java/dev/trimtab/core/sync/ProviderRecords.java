package dev.trimtab.core.sync;

import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.records.DriftDecision;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.safety.SafetyContext.ProviderProgress;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the providers of a name hold, as far as known.
 *
 * @param statuses by provider
 * @param newer the newest records of ours that were newer than our plan when they were read: from an earlier leader, or
 *     from another installation with our owner name
 * @param ofEarlierTerm whether the plan must be written but has the generation of an earlier term
 * @param writing whether a write is under way. The statuses do not contain its result yet
 * @param drift how present changes by other writers are handled
 */
public record ProviderRecords(
        SortedMap<ProviderId, SyncStatus> statuses,
        Optional<Snapshot> newer,
        boolean ofEarlierTerm,
        boolean writing,
        SortedMap<ProviderId, DriftDecision> drift) {
    /** For decisions that do not depend on providers. */
    public static final ProviderRecords NONE =
            new ProviderRecords(new TreeMap<>(), Optional.empty(), false, false, new TreeMap<>());

    /**
     * How many providers hold a plan or a newer one, and how many can. Providers with foreign records cannot until an
     * operator takes the records over. Providers whose records another writer has changed since count as holding.
     */
    public ProviderProgress progress(Generation plan) {
        int holding = 0;
        int able = 0;
        for (SyncStatus status : statuses.values()) {
            holding += status.generation().compareTo(plan) >= 0 ? 1 : 0;
            boolean foreign = status.state() == SyncStatus.State.BLOCKED
                    && status.held().isEmpty()
                    && status.replaced().isEmpty();
            able += foreign ? 0 : 1;
        }
        return new ProviderProgress(holding, able);
    }

    /** The decisions about drift that matter for later changes, after the known ones. */
    public SortedMap<ProviderId, DriftDecision> driftAfter(SortedMap<ProviderId, DriftDecision> known, Instant now) {
        if (known.isEmpty() && drift.isEmpty()) {
            return known;
        }
        TreeMap<ProviderId, DriftDecision> next = new TreeMap<>(known);
        next.putAll(drift);
        next.keySet().retainAll(statuses.keySet());
        statuses.values().stream()
                .filter(SyncStatus::inSync)
                .forEach(status -> next.computeIfPresent(
                        status.provider(), (id, last) -> last.restored(now).orElse(null)));
        return next;
    }
}
