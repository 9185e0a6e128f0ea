package dev.trimtab.core.safety;

import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.observe.LoadSignals;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Facts beside a name's own plan and verdicts that the safety rules need.
 *
 * @param signals present load
 * @param recentFailovers recent changes of the other names
 * @param unwritableProviders providers that accept no writes
 * @param evidenceAt arrival time of the reports behind the quorum, taken from the network that completes it; empty when
 *     too few networks report
 * @param deliveryProgress how many providers hold the last plan of the name; empty when there is no plan, or when this was not
 *     determined
 * @param satisfiedSince since when the condition of each custom rule is true, by region; without the rules whose
 *     condition is false
 */
public record SafetyContext(
        LoadSignals signals,
        RecentFailovers recentFailovers,
        SortedSet<ProviderId> unwritableProviders,
        Optional<Instant> evidenceAt,
        Optional<ProviderProgress> deliveryProgress,
        SortedMap<Condition, Instant> satisfiedSince) {
    public static final SafetyContext NONE =
            of(LoadSignals.NONE, RecentFailovers.ALONE, new TreeSet<>(), Optional.empty());

    public SafetyContext {
        unwritableProviders = unwritableProviders.isEmpty()
                ? Collections.emptySortedSet()
                : Collections.unmodifiableSortedSet(new TreeSet<>(unwritableProviders));
        satisfiedSince = ImmutableMaps.sorted(satisfiedSince);
    }

    /** Before anything is known of the name itself. */
    public static SafetyContext of(
            LoadSignals signals,
            RecentFailovers recentFailovers,
            SortedSet<ProviderId> unwritableProviders,
            Optional<Instant> evidenceAt) {
        return new SafetyContext(
                signals, recentFailovers, unwritableProviders, evidenceAt, Optional.empty(), new TreeMap<>());
    }

    /** A copy with other recent changes. */
    public SafetyContext withFailovers(RecentFailovers others) {
        return new SafetyContext(signals, others, unwritableProviders, evidenceAt, deliveryProgress, satisfiedSince);
    }

    /** A copy with another provider progress. */
    public SafetyContext deliveryProgress(ProviderProgress providers) {
        return new SafetyContext(
                signals, recentFailovers, unwritableProviders, evidenceAt, Optional.of(providers), satisfiedSince);
    }

    public SafetyContext satisfied(SortedMap<Condition, Instant> since) {
        return since.isEmpty() && satisfiedSince.isEmpty()
                ? this
                : new SafetyContext(signals, recentFailovers, unwritableProviders, evidenceAt, deliveryProgress, since);
    }

    /**
     * How many providers hold the last plan of a name.
     *
     * @param holding providers that hold it
     * @param able providers that can hold it; providers with foreign records at the name do not count
     */
    public record ProviderProgress(int holding, int able) {}

    /** The condition of a custom rule in one region. */
    public record Condition(String rule, RegionId region) implements Comparable<Condition> {
        @Override
        public int compareTo(Condition other) {
            return rule.equals(other.rule) ? region.compareTo(other.region) : rule.compareTo(other.rule);
        }
    }
}
