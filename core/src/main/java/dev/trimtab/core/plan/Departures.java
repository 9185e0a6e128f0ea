package dev.trimtab.core.plan;

import dev.trimtab.core.name.RegionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The users who should leave their targets in one region, for one reason. {@link Allocation} then decides how many of them fit. */
sealed interface Departures permits Failovers, Drains, PartialMoves {
    Situation situation();

    RegionId region();

    Planner.Refused refused();

    /** What should happen to the users of a target; empty when this reason does not concern them. */
    Optional<Departure> from(Target from);

    /**
     * @param users who should leave, and where they may go; they stay when that is empty
     * @param stays why they stay; empty when they may go
     * @param passedOver why other targets do not take those who find no room
     */
    record Departure(Users users, Optional<String> stays, Optional<String> passedOver) {
        /** Some users of a target who may go to others. Where there are none, a reason makes them a departure that waits. */
        static Optional<Departure> of(Target from, int bp, Ranking to, Supplier<Optional<String>> reason) {
            Optional<String> stays = to.isEmpty() ? reason.get() : Optional.empty();
            return bp > 0 && (!to.isEmpty() || stays.isPresent())
                    ? Optional.of(new Departure(new Users(from, bp, to), stays, Optional.empty()))
                    : Optional.empty();
        }
    }

    /** The departures for a failover, a drain or a relief, in all regions without a pin. */
    static List<Departure> of(Why why, Situation situation, Planner.Refused refused) {
        List<Departure> all = new ArrayList<>();
        for (RegionId region : situation.regions()) {
            Departures there = switch (why) {
                case FAILOVER -> new Failovers(situation, region, refused);
                case OPERATOR -> new Drains(situation, region, refused);
                case RELIEF -> new PartialMoves(situation, region, refused);
                case FIRST, REBALANCE, RETURN ->
                    throw new IllegalArgumentException(why + " moves users towards a goal");
            };
            if (!situation.pinned(region)) {
                there.targets()
                        .filter(from -> from.heldBp() > 0 && !refused.refuses(from))
                        .forEach(from -> there.from(from).ifPresent(all::add));
            }
        }
        return all;
    }

    /**
     * All users of a target, who go to the targets that a guard allows.
     *
     * @param keeps how the sentence begins if they stay
     * @param candidates the targets whose holds are worth naming
     */
    default Optional<Departure> guarded(Target from, Guard guard, String keeps, Predicate<Target> candidates) {
        Guard excluded = destinations()::excluded;
        List<Target> others =
                targets().filter(to -> !to.equals(from) && candidates.test(to)).toList();
        Users users = new Users(from, from.heldBp(), destinations().safestFirst(guard::allows));
        if (users.mayMove()) {
            // The reasons of the region name drains, vetoes and gates already.
            Optional<String> passedOver = guard.reasonsAgainst(others.stream().filter(excluded::allows));
            return Optional.of(new Departure(users, Optional.empty(), passedOver));
        }
        String holds = excluded.and(guard).reasonsAgainst(others.stream()).orElse("no other target works");
        return Optional.of(new Departure(users, Optional.of(keeps + ": " + holds), Optional.empty()));
    }

    default Stream<Target> targets() {
        return situation().targets(region());
    }

    default Destinations destinations() {
        return new Destinations(situation(), region(), refused());
    }
}
