package dev.trimtab.operations.status;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.ResolverView;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.ResolverAnswers;
import dev.trimtab.core.status.RoundView;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What the users of all names get after a round. Calculated once for each name, because thousands can fail at once. For one thread.
 */
public final class Impacts {
    private final RoundView round;
    private final Map<SteeredName, SortedMap<RegionId, SortedMap<CdnId, TargetFault>>> faults = new HashMap<>();
    private final Map<SteeredName, Map<RegionId, Impact>> impacts = new HashMap<>();

    /** Names for which a resolver answers nothing or no target. Empty until it is needed. */
    private Optional<Set<SteeredName>> withoutTarget = Optional.empty();

    public Impacts(RoundView round) {
        this.round = round;
    }

    /** False when every resolver that knows the name answers one of its targets. A quick check for thousands of names that work. */
    boolean mayBeMissing(NameView name) {
        // A round that was narrowed to some names still has the answers for all, and reading them would save nothing.
        if (round.names().size() < round.spec().names().size()) {
            return true;
        }
        if (withoutTarget.isEmpty()) {
            withoutTarget = Optional.of(withoutTarget(round.answers()));
        }
        return withoutTarget.get().contains(name.spec().name());
    }

    private static Set<SteeredName> withoutTarget(List<ResolverAnswers.Seen> resolvers) {
        Set<SteeredName> found = new HashSet<>();
        for (ResolverAnswers.Seen resolver : resolvers) {
            List<SteeredName> names = resolver.order().names();
            for (int place = 0; place < names.size(); place++) {
                int answer = resolver.view().answer(place);
                if (answer != ResolverView.UNSEEN
                        && ResolverView.cdn(answer, resolver.order().cdns(place))
                                .isEmpty()) {
                    found.add(names.get(place));
                }
            }
        }
        return found;
    }

    /** What users of a name get, for each region. */
    List<Impact> of(NameView name) {
        return name.verdicts().keySet().stream().map(region -> in(name, region)).toList();
    }

    Impact in(NameView name, RegionId region) {
        return impacts.computeIfAbsent(name.spec().name(), id -> new HashMap<>())
                .computeIfAbsent(region, id -> Impact.of(round, name, id, faults(name, id)));
    }

    /** Whether requests fail at any target. A quick check for thousands of names that work. */
    boolean possible(NameView name) {
        return !faults(name).isEmpty();
    }

    /** The targets at which more requests fail than now and then. */
    SortedMap<CdnId, TargetFault> faults(NameView name, RegionId region) {
        return faults(name).getOrDefault(region, Collections.emptySortedMap());
    }

    private SortedMap<RegionId, SortedMap<CdnId, TargetFault>> faults(NameView name) {
        return faults.computeIfAbsent(name.spec().name(), id -> {
            TreeMap<RegionId, SortedMap<CdnId, TargetFault>> found = new TreeMap<>();
            name.verdicts()
                    .forEach((region, verdicts) ->
                            verdicts.forEach((cdn, verdict) -> TargetFault.of(round.spec(), name, verdict, round.at())
                                    .ifPresent(fault -> found.computeIfAbsent(region, added -> new TreeMap<>())
                                            .put(cdn, fault))));
            removed(name, found);
            return found.isEmpty() ? Collections.emptySortedMap() : found;
        });
    }

    /** CDNs that failed before they were removed from the configuration, while providers or caches still send users there. */
    private void removed(NameView name, SortedMap<RegionId, SortedMap<CdnId, TargetFault>> found) {
        name.targetStates().byRegionAndCdn().forEach((key, targetState) -> {
            if (targetState.state() instanceof TargetState.Out
                    && name.spec().target(key.cdn()).isEmpty()
                    && name.verdicts().containsKey(key.region())
                    && AnsweredShares.of(round, name, key.region()).users(key.cdn()) > 0) {
                found.computeIfAbsent(key.region(), added -> new TreeMap<>()).put(key.cdn(), TargetFault.REMOVED);
            }
        });
    }

    /** Users of a name who get errors or no address now, in basis points. */
    int errorsBp(NameView name) {
        return Math.min(Shares.WHOLE, errorsBp(name, users -> true) + withoutAddressBp(name));
    }

    /** Users of a name who get no address now, in basis points. */
    int withoutAddressBp(NameView name) {
        return mayBeMissing(name) || name.syncStatuses().values().stream().anyMatch(AnsweredShares::someGetNone)
                ? AnsweredShares.withoutAddressBp(round, name)
                : 0;
    }

    /** Users who get errors at a target, without faults that only a few networks see. These are no reason to wake anybody. */
    int provenErrorsBp(NameView name) {
        return errorsBp(name, users -> users.fault().only().isEmpty());
    }

    private int errorsBp(NameView name, Predicate<FailingShare> counts) {
        return possible(name)
                ? of(name).stream()
                        .flatMap(impact -> impact.failing().stream())
                        .filter(counts)
                        .mapToInt(users -> users.errorsBp(round.spec()))
                        .sum()
                : 0;
    }
}
