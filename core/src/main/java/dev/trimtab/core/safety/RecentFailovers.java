package dev.trimtab.core.safety;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Recent changes of all names that left a CDN. A fault of one CDN affects many names, and so does a fault of Trimtab.
 * The values are read only when a plan changes something, and include the names that were decided earlier in the same
 * round.
 *
 * @param names number of names that this controller steers
 * @param left names that took share from a CDN within {@link #WINDOW}, with the time, the earliest first. Failovers and
 *     rebalancing count separately, so that new weights of some names delay no failover of others
 * @param changed the same for any reason, also in a return or for an operator
 * @param overloadedSince since when the rule {@code names-at-once} keeps users of a name on a CDN with a measured overload
 * @param spread for how many names each CDN fails
 */
public record RecentFailovers(
        int names,
        BiFunction<Move, CdnId, SequencedMap<SteeredName, Instant>> left,
        Function<CdnId, SequencedMap<SteeredName, Instant>> changed,
        Function<SteeredName, Optional<Instant>> overloadedSince,
        Supplier<SortedMap<CdnId, Spread>> spread) {
    /** Names that left a CDN longer ago do not count. */
    public static final Duration WINDOW = Duration.ofMinutes(1);

    /** For a single name, without others. */
    public static final RecentFailovers ALONE = new RecentFailovers(
            1, cdn -> Collections.emptyNavigableMap(), () -> Collections.unmodifiableSortedMap(new TreeMap<>()));

    /** With the same names for every kind of move. */
    public RecentFailovers(
            int names,
            Function<CdnId, SequencedMap<SteeredName, Instant>> moved,
            Supplier<SortedMap<CdnId, Spread>> spread) {
        this(names, (move, cdn) -> moved.apply(cdn), moved, name -> Optional.empty(), spread);
    }

    /** Whether the safety rule {@code names-at-once} counts and limits such moves. */
    public static boolean counts(Move move) {
        return move == Move.ESCAPE || move == Move.REBALANCE;
    }

    /**
     * The CDNs for which {@code names-at-once} counts a move. In a failover from faulty CDNs, users of the others only make room.
     *
     * @param sources the CDNs that lose users
     * @param verdicts on a CDN, in the regions where it loses them
     */
    public static List<CdnId> causes(Move move, Collection<CdnId> sources, Function<CdnId, Stream<Verdict>> verdicts) {
        List<CdnId> faulty = sources.stream()
                .filter(cdn -> verdicts.apply(cdn)
                        .map(Verdict::state)
                        .anyMatch(state -> state.fails() || state == Verdict.State.DEGRADED))
                .toList();
        return move == Move.ESCAPE && !faulty.isEmpty() ? faulty : List.copyOf(sources);
    }

    /** Whether {@code names-at-once} keeps users on a CDN with a measured overload. */
    public static boolean holdsOverload(Decision decision, Supplier<Situation> situation) {
        return decision.move() == Move.REBALANCE
                && decision.heldBy().map(RuleResult::rule).equals(Optional.of(ChangeRules.NAMES_AT_ONCE.name()))
                && decision.loses().stream().anyMatch(situation.get().limits()::measuredOverload);
    }

    /**
     * For how many names a CDN fails.
     *
     * @param failing names for which it is UNHEALTHY or DEGRADED in at least one region
     * @param judged names with a verdict on it
     */
    public record Spread(int failing, int judged) {
        /** Whether it fails for at least half of the names with a verdict on it. */
        public boolean wide() {
            return failing > 0 && failing * 2 >= judged;
        }
    }
}
