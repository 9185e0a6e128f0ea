package dev.trimtab.operations.round;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.status.BlockedFailover;
import dev.trimtab.operations.status.Blocker;
import dev.trimtab.operations.status.Impact;
import dev.trimtab.operations.status.LargeInstallation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Raises an event when a failover is blocked, and one when it no longer is. Names with the same cause share an event.
 * Used only by the thread of the control loop. Costs nothing while no target with users fails.
 */
final class FailoverAlarm {
    /** Minimum time between two checks, because thousands of names can be affected. */
    static final Duration ASKED_EVERY = Duration.ofSeconds(1);

    /** In a large installation, so many failing names add that time once more, because their failover waits for each check. */
    private static final int NAMES_PER_PAUSE = 5_000;

    /** A target that fails from time to time raises one alarm, not one for each time. */
    private static final Duration OVER_AFTER = Duration.ofMinutes(5);

    /** During many errors, a destination is proven again within this time, and the real blocker shows. */
    private static final Duration PROOF_GAP_MAX = Duration.ofMinutes(1);

    /** One outage reaches the verdicts of all names and regions within this time, and raises one alarm. */
    private static final Duration SPREADS_WITHIN = Duration.ofMinutes(1);

    private final EventSink events;
    private final TreeSet<SteeredName> failing = new TreeSet<>();
    private final Map<String, Open> open = new TreeMap<>();
    private Instant asked = Instant.EPOCH;

    /**
     * The alarm about one cause.
     *
     * @param raised what its last event said
     * @param named the CDNs whose users it has kept so far
     * @param confirmedAt when it was last known to keep users
     */
    private record Open(BlockedFailover raised, BlockedFailover last, Set<CdnId> named, Instant confirmedAt) {
        /** Whether an operator who has read its last event would miss something. */
        boolean outdatedBy(BlockedFailover present, RoundView round) {
            boolean anotherCdn =
                    !named.containsAll(present.cdns()) && !present.blocker().noBetterTarget();
            boolean moreUsers =
                    present.doubles(raised) && raised.at().isBefore(present.at().minus(SPREADS_WITHIN));
            return anotherCdn || moreUsers || worsensTo(present) || present.needsNextApproval(round, raised.at());
        }

        /** Whether nearly all requests fail now, after minutes in which too few did for a failover. */
        private boolean worsensTo(BlockedFailover present) {
            return present.nearlyAllFail() && last.at().isBefore(present.at().minus(OVER_AFTER));
        }

        /** While users stay, this is true only every few minutes, so that a lucky moment rarely ends the alarm. */
        boolean mayBeOver(RoundView round) {
            Instant longAgo = round.at().minus(OVER_AFTER);
            return !last.at().isAfter(longAgo) && (!confirmedAt.isAfter(longAgo) || last.usersHaveLeft(round));
        }
    }

    FailoverAlarm(EventSink events) {
        this.events = events;
    }

    /** Called when the state of a name has changed. */
    void seen(Spec spec, NameView view) {
        SteeredName name = view.spec().name();
        if (Impact.onFailingTarget(spec, view)) {
            failing.add(name);
        } else if (!failing.isEmpty()) {
            failing.remove(name);
        }
    }

    void raise(RoundView round) {
        Instant now = round.at();
        boolean nothing = failing.isEmpty() && open.isEmpty();
        if (nothing
                || (!now.isBefore(asked)
                        && now.isBefore(asked.plus(pause(round.names().size(), failing.size()))))) {
            return;
        }
        asked = now;
        List<NameView> names = new ArrayList<>();
        failing.removeIf(name -> round.names().get(name) == null);
        failing.forEach(name -> names.add(Objects.requireNonNull(round.names().get(name), "asked just now")));
        Map<String, BlockedFailover> blocked = new TreeMap<>();
        List<BlockedFailover> all = BlockedFailover.of(round, names);
        all.stream()
                .filter(BlockedFailover::pages)
                .forEach(one -> blocked.putIfAbsent(one.blocker().key(), one));
        blocked.forEach((cause, one) -> {
            Open before = open.get(cause);
            if (before == null && alreadyReported(one, round)) {
                return;
            }
            Set<CdnId> named = new TreeSet<>(before == null ? Set.of() : before.named());
            named.addAll(one.cdns());
            if (before != null && !before.outdatedBy(one, round)) {
                open.put(cause, new Open(before.raised(), one, named, one.at()));
            } else {
                open.put(cause, new Open(one, one, named, one.at()));
                events.accept(event(Event.Type.FAILOVER_BLOCKED, one, one.sentence(), now));
            }
        });
        for (Open alarm : List.copyOf(open.values())) {
            BlockedFailover was = alarm.last();
            if (!alarm.mayBeOver(round)) {
                continue;
            }
            if (was.goesOnIn(round)) {
                open.put(was.blocker().key(), new Open(alarm.raised(), was, alarm.named(), now));
            } else {
                open.remove(was.blocker().key());
                events.accept(event(Event.Type.FAILOVER_UNBLOCKED, was, was.unblocked(all), now));
            }
        }
    }

    /** Whether an alarm about capacity or a provider covers these users. Missing proof then needs no second one: with intermittent errors, it comes and goes. */
    private boolean alreadyReported(BlockedFailover blocked, RoundView round) {
        return blocked.blocker().kind() == Blocker.Kind.NO_PROVEN_DESTINATION
                && open.values().stream()
                        .filter(other -> Set.of(Blocker.Kind.CAPACITY, Blocker.Kind.PROVIDER)
                                .contains(other.last().blocker().kind()))
                        .anyMatch(other -> other.last().names().containsAll(blocked.names())
                                && other.named().containsAll(blocked.cdns())
                                && (other.last().at().isAfter(round.at().minus(PROOF_GAP_MAX))
                                        || other.last().goesOnIn(round)));
    }

    /** The time between two checks. */
    static Duration pause(int names, int failing) {
        return LargeInstallation.is(names) ? ASKED_EVERY.multipliedBy(1 + failing / NAMES_PER_PAUSE) : ASKED_EVERY;
    }

    private static Event event(Event.Type type, BlockedFailover blocked, String sentence, Instant now) {
        Event event = blocked.names().size() == 1
                ? Event.of(type, now, blocked.names().first(), sentence)
                : Event.of(type, now, sentence);
        return event.with("blocker", blocked.blocker().kind().word())
                .with("id", blocked.blocker().id())
                .with("names", blocked.names().size())
                .with("since", blocked.since())
                .with("lift", blocked.blocker().lift().text());
    }
}
