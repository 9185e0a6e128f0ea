package dev.trimtab.core.control;

import dev.trimtab.core.health.NameHealth;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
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
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Keeps track of which names left which CDN recently. Used only by the thread of the control loop. */
public final class RecentMoves {
    private final Map<CdnId, SequencedMap<SteeredName, Instant>> left = new HashMap<>();

    /** With returns and operators' moves, which must not delay a failover. */
    private final Map<CdnId, SequencedMap<SteeredName, Instant>> changed = new HashMap<>();

    /** Health that is newer than the views of these names. Only a failover of many names asks for it. */
    private Supplier<Map<SteeredName, NameHealth>> evaluated = Map::of;

    /** Counted at the first use after new verdicts. */
    private Optional<SortedMap<CdnId, RecentFailovers.Spread>> counted = Optional.empty();

    /**
     * Starts a round.
     *
     * @param views of all names; those that were processed in this round are the new ones
     */
    public RecentFailovers begin(Spec spec, SortedMap<SteeredName, NameView> views, Instant now) {
        left.values().forEach(names -> forgetOld(names, now));
        changed.values().forEach(names -> forgetOld(names, now));
        evaluated(Map::of);
        return new RecentFailovers(spec.names().size(), cdn -> of(left, cdn), cdn -> of(changed, cdn), () -> {
            counted = counted.or(() -> Optional.of(spread(spec, views, evaluated.get())));
            return counted.orElseThrow();
        });
    }

    /** Notes the health of the names that are decided next, so that each of them knows for which others a CDN fails. */
    void evaluated(Supplier<Map<SteeredName, NameHealth>> names) {
        evaluated = names;
        counted = Optional.empty();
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

    private static SequencedMap<SteeredName, Instant> of(
            Map<CdnId, SequencedMap<SteeredName, Instant>> moves, CdnId cdn) {
        return Collections.unmodifiableSequencedMap(moves.getOrDefault(cdn, new LinkedHashMap<>()));
    }

    /** Notes the CDNs that lose share by a written decision. */
    public void note(SteeredName name, Decision decision) {
        if (decision.writes()) {
            for (CdnId cdn : decision.loses()) {
                changed.computeIfAbsent(cdn, added -> new LinkedHashMap<>()).putLast(name, decision.at());
                if (RecentFailovers.counts(decision.move())) {
                    left.computeIfAbsent(cdn, added -> new LinkedHashMap<>()).putLast(name, decision.at());
                }
            }
        }
    }

    /** For how many names each CDN fails. */
    public static SortedMap<CdnId, RecentFailovers.Spread> spread(Spec spec, SortedMap<SteeredName, NameView> views) {
        return spread(spec, views, Map.of());
    }

    private static SortedMap<CdnId, RecentFailovers.Spread> spread(
            Spec spec, SortedMap<SteeredName, NameView> views, Map<SteeredName, NameHealth> newer) {
        TreeMap<CdnId, RecentFailovers.Spread> spread = new TreeMap<>();
        for (NameSpec name : spec.names().values()) {
            Collection<SortedMap<CdnId, Verdict>> regions = Optional.ofNullable(newer.get(name.name()))
                    .map(NameHealth::verdicts)
                    .or(() -> Optional.ofNullable(views.get(name.name())).map(NameView::verdicts))
                    .map(Map::values)
                    .orElse(List.of());
            for (TargetSpec target : name.targets()) {
                List<Verdict.State> states = regions.stream()
                        .flatMap(verdicts -> Stream.ofNullable(verdicts.get(target.cdn())))
                        .map(Verdict::state)
                        .filter(state -> state != Verdict.State.UNKNOWN)
                        .toList();
                if (!states.isEmpty()) {
                    boolean fails = states.stream().anyMatch(state -> state != Verdict.State.HEALTHY);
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
}
