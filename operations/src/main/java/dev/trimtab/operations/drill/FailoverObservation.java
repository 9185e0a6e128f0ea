package dev.trimtab.operations.drill;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The names that the failure of a CDN has hit, in one round of the leader.
 *
 * @param regions empty for all
 * @param dns what is published for these names, and who answers it
 * @param moves the names that have left the CDN, or reduced its share, at all providers since the last observation
 * @param waiting for how long users of a name have been on the failing CDN; empty when none are
 * @param reduced whether the CDN keeps a part of its users, because it fails only partly
 * @param degraded whether it fails partly now
 * @param works whether the CDN is known to work well enough for its users
 * @param settled whether it also has its users again
 * @param exposures those that last now
 * @param approvers who has approved a failover, or made it with a drain or a pin, since the last observation
 * @param configuration its digest
 */
public record FailoverObservation(
        List<SteeredName> names,
        SortedSet<RegionId> regions,
        DrillObservation dns,
        List<Move> moves,
        Optional<Duration> waiting,
        boolean reduced,
        boolean degraded,
        boolean works,
        boolean settled,
        List<Exposure> exposures,
        List<String> approvers,
        List<Intervention> interventions,
        String configuration) {
    /**
     * The times from the verdict on one name until its plan, and until each provider had that plan. At a DEGRADED CDN,
     * the times of the providers count from the plan.
     */
    public record Move(Duration decided, SortedMap<ProviderId, Duration> accepted) {}
}
