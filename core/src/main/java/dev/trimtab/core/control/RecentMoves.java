package dev.trimtab.core.control;

import dev.trimtab.core.health.NameHealth;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Keeps track of which names left which CDN recently. Used only by the thread of the control loop. */
public final class RecentMoves {
    /** Names that wait for their step are evaluated ahead only so often, because that takes time from the steps. */
    private static final Duration AHEAD_EVERY = Duration.ofSeconds(15);

    private record MoveOff(Move move, CdnId cdn) {}

    private final Map<MoveOff, SequencedMap<SteeredName, Instant>> left = new HashMap<>();

    /** With returns and operators' moves, which must not delay a failover. */
    private final Map<CdnId, SequencedMap<SteeredName, Instant>> changed = new HashMap<>();

    private final Map<SteeredName, Instant> overloadedSince = new HashMap<>();

    private Collection<NameSpec> undecided = List.of();
    private Function<NameSpec, NameHealth> health = name -> NameHealth.NONE;

    /** Whether each CDN fails for a name that waits for its step. */
    private Map<SteeredName, Map<CdnId, Boolean>> ahead = new HashMap<>();

    private Instant aheadSince = Instant.EPOCH;

    /** Counted at the first use in a round. Only a move of many names asks for it. */
    private Optional<SortedMap<CdnId, RecentFailovers.Spread>> counted = Optional.empty();

    /**
     * Starts a round.
     *
     * @param views of all names; those that were processed in this round are the new ones
     */
    public RecentFailovers begin(Spec spec, SortedMap<SteeredName, NameView> views, Instant now) {
        left.values().forEach(names -> forgetOld(names, now));
        changed.values().forEach(names -> forgetOld(names, now));
        overloadedSince.keySet().retainAll(spec.names().keySet());
        counted = Optional.empty();
        return new RecentFailovers(
                spec.names().size(),
                (move, cdn) -> of(left, new MoveOff(move, cdn)),
                cdn -> of(changed, cdn),
                name -> Optional.ofNullable(overloadedSince.get(name)),
                () -> {
                    counted = counted.or(() -> Optional.of(spread(spec, views, evaluateAhead(now))));
                    return counted.orElseThrow();
                });
    }

    /**
     * Notes the names whose views are outdated, so that the first name of a round knows for which of the later ones a CDN fails.
     *
     * @param undecided the caller removes each name after its step
     */
    void expect(Collection<NameSpec> undecided, Function<NameSpec, NameHealth> health) {
        this.undecided = undecided;
        this.health = health;
    }

    private Map<SteeredName, Map<CdnId, Boolean>> evaluateAhead(Instant now) {
        if (ahead.isEmpty() || ClockSkewGuard.passed(aheadSince, AHEAD_EVERY, now)) {
            ahead = new HashMap<>();
            aheadSince = now;
        }
        ahead.putAll(undecided.parallelStream()
                .filter(name -> !ahead.containsKey(name.name()))
                .collect(Collectors.toMap(
                        NameSpec::name, name -> failing(health.apply(name).verdicts()))));
        return ahead;
    }

    /** The names are ordered by time. The last ones go when the clock was set back. */
    private static void forgetOld(SequencedMap<SteeredName, Instant> names, Instant now) {
        for (SequencedMap<SteeredName, Instant> order : List.of(names, names.reversed())) {
            while (!order.isEmpty()
                    && ClockSkewGuard.passed(order.firstEntry().getValue(), RecentFailovers.WINDOW, now)) {
                order.pollFirstEntry();
            }
        }
    }

    private static <K> SequencedMap<SteeredName, Instant> of(Map<K, SequencedMap<SteeredName, Instant>> moves, K key) {
        return Collections.unmodifiableSequencedMap(moves.getOrDefault(key, new LinkedHashMap<>()));
    }

    /** Notes the CDNs that lose share by a written decision, and the overloads that have to wait. */
    public void note(SteeredName name, Decision decision, Supplier<Situation> situation) {
        ahead.remove(name);
        if (RecentFailovers.holdsOverload(decision, situation)) {
            overloadedSince.merge(name, decision.at(), ClockSkewGuard::happened);
        } else {
            overloadedSince.remove(name);
        }
        if (!decision.writes()) {
            return;
        }
        for (CdnId cdn : decision.loses()) {
            changed.computeIfAbsent(cdn, added -> new LinkedHashMap<>()).putLast(name, decision.at());
        }
        if (RecentFailovers.counts(decision.move())) {
            for (CdnId cdn : RecentFailovers.causes(decision.move(), decision.loses(), decision::verdictsWhereLeft)) {
                left.computeIfAbsent(new MoveOff(decision.move(), cdn), added -> new LinkedHashMap<>())
                        .putLast(name, decision.at());
            }
        }
    }

    /** For how many names each CDN fails. */
    public static SortedMap<CdnId, RecentFailovers.Spread> spread(Spec spec, SortedMap<SteeredName, NameView> views) {
        return spread(spec, views, Map.of());
    }

    private static SortedMap<CdnId, RecentFailovers.Spread> spread(
            Spec spec, SortedMap<SteeredName, NameView> views, Map<SteeredName, Map<CdnId, Boolean>> newer) {
        TreeMap<CdnId, RecentFailovers.Spread> spread = new TreeMap<>();
        for (NameSpec name : spec.names().values()) {
            Map<CdnId, Boolean> failing = Optional.ofNullable(newer.get(name.name()))
                    .or(() -> Optional.ofNullable(views.get(name.name())).map(view -> failing(view.verdicts())))
                    .orElse(Map.of());
            for (TargetSpec target : name.targets()) {
                Boolean fails = failing.get(target.cdn());
                if (fails != null) {
                    spread.merge(
                            target.cdn(),
                            new RecentFailovers.Spread(fails ? 1 : 0, 1),
                            (one, more) -> new RecentFailovers.Spread(
                                    one.failing() + more.failing(), one.judged() + more.judged()));
                }
            }
        }
        return spread;
    }

    /** For each CDN with a verdict, whether it fails in any region. */
    private static Map<CdnId, Boolean> failing(SortedMap<RegionId, SortedMap<CdnId, Verdict>> verdicts) {
        Map<CdnId, Boolean> fails = new HashMap<>();
        verdicts.values()
                .forEach(region -> region.forEach((cdn, verdict) -> {
                    if (verdict.state() != Verdict.State.UNKNOWN) {
                        fails.merge(cdn, verdict.state() != Verdict.State.HEALTHY, Boolean::logicalOr);
                    }
                }));
        return Map.copyOf(fails);
    }
}
