package dev.trimtab.core.control;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.ResolverAnswers;
import dev.trimtab.core.verify.Convergence;
import dev.trimtab.core.verify.Verification;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Measures how the newest plan of each name reaches the resolvers of the agents, until all answer it or every cache
 * must have expired. Keeps the last curve of each name. Used only by the thread of the control loop. Costs nothing
 * while there is no new plan.
 */
final class PropagationTracker {
    /** Agents report once a second, so counting more often has no use. */
    static final Duration COUNTED_EVERY = Duration.ofSeconds(1);

    /** A resolver that does not follow within this time ignores the TTL. */
    static final Duration WATCHED = Duration.ofMinutes(10);

    private final EventSink events;
    private final SortedMap<SteeredName, Convergence> curves = new TreeMap<>();
    private final Map<SteeredName, UnderWay> underWay = new LinkedHashMap<>();
    private final Map<VantageId, Instant> lagTold = new HashMap<>();
    private Instant counted = Instant.EPOCH;
    private SortedMap<SteeredName, Convergence> shown = Collections.emptySortedMap();

    private record UnderWay(NameSpec name, Publication publication) {}

    PropagationTracker(EventSink events) {
        this.events = events;
    }

    /** Called when the state of a name has changed. */
    void seen(NameView view, Instant now) {
        view.publication().ifPresent(publication -> {
            SteeredName name = view.spec().name();
            Convergence known = curves.get(name);
            boolean another = known == null || !known.generation().equals(publication.generation());
            // An old plan from before this process started is not measured.
            if (another && now.isBefore(publication.at().plus(WATCHED))) {
                curves.put(name, Convergence.begins(publication.generation(), publication.at()));
                underWay.put(name, new UnderWay(view.spec(), publication));
            }
        });
    }

    void retain(Set<SteeredName> steered) {
        curves.keySet().retainAll(steered);
        underWay.keySet().retainAll(steered);
    }

    /** The curves after the newest answers of the resolvers. */
    SortedMap<SteeredName, Convergence> count(List<ResolverAnswers.Seen> seen, Instant now) {
        boolean due = now.isBefore(counted) || !now.isBefore(counted.plus(COUNTED_EVERY));
        if (!underWay.isEmpty() && due) {
            counted = now;
            Map<VantageId, List<SteeredName>> late = new TreeMap<>();
            underWay.values().removeIf(plan -> ends(plan, seen, late, now));
            raise(late, now);
            shown = ImmutableMaps.sorted(curves);
        } else if (shown.size() != curves.size()) {
            shown = ImmutableMaps.sorted(curves);
        }
        return shown;
    }

    private boolean ends(
            UnderWay plan, List<ResolverAnswers.Seen> seen, Map<VantageId, List<SteeredName>> late, Instant now) {
        SteeredName name = plan.name().name();
        int asked = 0;
        int behind = 0;
        boolean tooLong = late(plan, now);
        for (ResolverAnswers.Seen resolver : seen) {
            if (resolver.answers(name)) {
                asked++;
                if (resolver.cdn(name)
                        .filter(known -> shares(plan.publication().plan(), resolver.region(), known))
                        .isEmpty()) {
                    behind++;
                    if (tooLong) {
                        late.computeIfAbsent(resolver.vantage(), any -> new ArrayList<>())
                                .add(name);
                    }
                }
            }
        }
        Convergence before = Objects.requireNonNull(curves.get(name));
        Convergence after = before.counted(now, asked - behind, asked);
        curves.put(name, after);
        // Resolvers that were not queried yet, and second caches, show the new answer within one more TTL.
        boolean all = after.reached(100)
                .filter(last ->
                        !now.isBefore(after.since().plus(last).plus(plan.name().ttl())))
                .isPresent();
        if (all && after.moved()) {
            events.accept(Event.of(Event.Type.ANSWERS_FOLLOWED, now, name, after.sentence())
                    .with("generation", after.generation())
                    .with("vantages", asked)
                    .with("seconds", after.reached(100).map(Duration::toSeconds).orElse(0L)));
        }
        return all || !now.isBefore(plan.publication().at().plus(WATCHED));
    }

    /**
     * Reports slow resolvers, at most once in {@link #WATCHED} for each agent: a resolver that keeps answers too long
     * does so for all names.
     */
    private void raise(Map<VantageId, List<SteeredName>> late, Instant now) {
        late.forEach((vantage, names) -> {
            Instant before = lagTold.get(vantage);
            if (before == null || !now.isBefore(before.plus(WATCHED))) {
                lagTold.put(vantage, now);
                events.accept(Event.of(
                                Event.Type.ANSWERS_LAG,
                                now,
                                "the resolver of " + vantage + " still gives old answers after their TTL for"
                                        + " " + names.size()
                                        + " names, such as " + names.getFirst())
                        .with("vantage", vantage)
                        .with("names", names.size()));
            }
        });
    }

    /** Whether the old answer must have expired in every server, and twice in every cache. */
    private static boolean late(UnderWay plan, Instant now) {
        return now.isAfter(plan.publication()
                .at()
                .plus(Verification.SERVER_CACHE_MAX)
                .plus(plan.name().ttl().multipliedBy(2)));
    }

    /**
     * Whether the answer is part of the plan. The DNS provider may place a resolver in another region than its agent.
     */
    private static boolean shares(Plan plan, RegionId region, CdnId cdn) {
        return plan.in(region).of(cdn) > 0 || plan.in(RegionId.DEFAULT).of(cdn) > 0;
    }
}
