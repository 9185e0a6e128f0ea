package dev.trimtab.core.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.RegionId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The state of each CDN of a name in each region: everything that planning remembers between rounds. */
public record TargetStates(SortedMap<Key, StateWithRelapses> byRegionAndCdn) {
    public static final TargetStates NONE = new TargetStates(new TreeMap<>());

    /** A CDN in a region. */
    public record Key(
            @JsonProperty("region") RegionId region,
            @JsonProperty("cdn") CdnId cdn) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            int byRegion = region.compareTo(other.region);
            return byRegion == 0 ? cdn.compareTo(other.cdn) : byRegion;
        }
    }

    public TargetStates {
        byRegionAndCdn = ImmutableMaps.sorted(byRegionAndCdn);
    }

    /** Corrects times that are later than {@code now}. Returns the same object when there are none. */
    public TargetStates upTo(Instant now) {
        TreeMap<Key, StateWithRelapses> put = new TreeMap<>();
        for (Map.Entry<Key, StateWithRelapses> entry : byRegionAndCdn.entrySet()) {
            StateWithRelapses remembered = entry.getValue().upTo(now);
            if (!Objects.equals(remembered, entry.getValue())) {
                put.put(entry.getKey(), remembered);
            }
        }
        return with(put);
    }

    /** Whether the CDN is known to be in use. */
    boolean in(RegionId region, CdnId cdn) {
        StateWithRelapses remembered = byRegionAndCdn.get(new Key(region, cdn));
        return remembered != null && remembered.state() instanceof TargetState.In;
    }

    /** A copy with some states replaced; the same object when there are none to replace. */
    TargetStates with(SortedMap<Key, StateWithRelapses> others) {
        if (others.isEmpty()) {
            return this;
        }
        TreeMap<Key, StateWithRelapses> all = new TreeMap<>(byRegionAndCdn);
        all.putAll(others);
        return new TargetStates(all);
    }

    TargetStates without(List<RegionId> regions) {
        TreeMap<Key, StateWithRelapses> rest = new TreeMap<>(byRegionAndCdn);
        return rest.keySet().removeIf(key -> regions.contains(key.region())) ? new TargetStates(rest) : this;
    }

    /** Whether every CDN is in use in every region. CDNs that have reached their configured end date do not count. */
    public boolean allIn() {
        for (StateWithRelapses remembered : byRegionAndCdn.values()) {
            boolean ended = remembered.state() instanceof TargetState.Eased eased
                    && eased.capBp() == 0
                    && eased.cleanSince().isEmpty();
            if (!ended && !(remembered.state() instanceof TargetState.In)) {
                return false;
            }
        }
        return true;
    }

    public StateWithRelapses of(RegionId region, CdnId cdn) {
        return byRegionAndCdn.getOrDefault(new Key(region, cdn), StateWithRelapses.IN);
    }

    /** Since when a verdict has been true. A fault may have begun before this controller started. */
    public Instant since(Verdict verdict) {
        return failingSince(verdict)
                .filter(stored -> verdict.state().fails() && stored.isBefore(verdict.since()))
                .orElse(verdict.since());
    }

    /**
     * Whether an operator could know of a fault: the target failed when the command was given, and has not worked since. A verdict
     * begins anew after a restart and after a time without reports, so what is remembered counts, too.
     */
    public boolean failedBefore(Verdict verdict, Intervention command) {
        Instant given = command.claim().since();
        return failingSince(verdict).filter(at -> !at.isAfter(given)).isPresent()
                || (verdict.state().fails() && !verdict.since().isAfter(given));
    }

    /** Whether a target has failed, and lost its verdict before it was seen to work: in a restart, or because agents are silent. */
    public boolean mayStillFail(Verdict verdict) {
        return verdict.state() == Verdict.State.UNKNOWN && failingSince(verdict).isPresent();
    }

    /** See {@link OngoingFaults#errorsSince}. */
    public Optional<Instant> errorsSince(Verdict verdict) {
        return of(verdict.region(), verdict.target().cdn()).faults().errorsSince();
    }

    /**
     * Like {@link TargetComparison#farWorse}, but steady: once errors have lasted, lucky probes, restarts and missing reports do not
     * change the answer.
     */
    public boolean staysFarWorse(Verdict target, Verdict other) {
        return TargetComparison.farWorse(target, other)
                || (errorsSince(target).isPresent()
                        && !other.state().fails()
                        && !mayStillFail(other)
                        && TargetComparison.hasFarFewerErrors(other, target));
    }

    /**
     * When the present fault of a target began; empty if it has none. While it has many errors, a DEGRADED or HEALTHY verdict
     * does not end the fault.
     */
    private Optional<Instant> failingSince(Verdict verdict) {
        return of(verdict.region(), verdict.target().cdn())
                .faults()
                .failingAfter(verdict)
                .or(() -> Optional.of(verdict.since()).filter(any -> TargetComparison.hasManyErrors(verdict)));
    }
}
