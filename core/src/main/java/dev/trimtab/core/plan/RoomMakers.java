package dev.trimtab.core.plan;

import dev.trimtab.core.plan.CapacityLimits.Limit;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Users of full targets who go elsewhere, so that others find room.
 *
 * @param destinations where the users of a full target may go
 * @param movable those of a target's users who may make room
 */
record RoomMakers(Situation situation, Function<Target, Ranking> destinations, UnaryOperator<Users> movable) {
    RoomMakers(Situation situation, Function<Target, Ranking> destinations) {
        this(situation, destinations, UnaryOperator.identity());
    }

    /** Like {@link Allocation#move}, but makes room for those who would have to stay. Returns those who still do. */
    List<Users> move(Allocation allocation, List<Users> all) {
        if (situation.oneAnswer()) {
            return allocation.move(all);
        }
        List<Users> left = underEachLimit(allocation, all);
        boolean edgeAndOriginFull =
                allocation.fillsOrigin() && !allocation.reached().stream().allMatch(Limit::origin);
        return !left.isEmpty() && edgeAndOriginFull ? withOriginFirst(allocation, left) : left;
    }

    /** Users of a full edge cannot make room if their cache misses do not fit. So this tries to empty a full origin first. */
    private List<Users> withOriginFirst(Allocation allocation, List<Users> waiting) {
        Allocation trial = allocation.copy();
        Stream<Target> origins = allocation.reached().stream()
                .filter(Limit::origin)
                .flatMap(this::targetsOf)
                .distinct();
        underEachLimit(
                trial,
                toEdges(origins.map(origin -> usersOf(allocation, origin)).map(movable)));
        if (trial.sameSharesAs(allocation)) {
            return waiting;
        }
        underEachLimit(trial, toEdges(waiting.stream()));
        List<Users> left = trial.move(trial.stillThere(waiting, allocation));
        if (!left.isEmpty() && Users.sum(left) > Users.sum(waiting) - Goals.MORE_BP) {
            return waiting;
        }
        allocation.takeSharesAndReachedLimits(trial);
        return left;
    }

    private static List<Users> toEdges(Stream<Users> all) {
        return all.map(users -> users.onlyTo(Target::edge)).toList();
    }

    /** Moves users, and makes room under each limit that stops them. */
    private List<Users> underEachLimit(Allocation allocation, List<Users> all) {
        List<Users> left = allocation.move(all);
        for (Limit limit : allocation.reached()) {
            // The full CDN may fail in another region. Its waiting users there make room first.
            List<Users> leaving = left.stream()
                    .filter(users -> limit.appliesTo(users.source()))
                    .toList();
            left = leaving.isEmpty() ? left : makeRoom(allocation, left, limit, leaving.stream());
            left = byOwnUsers(allocation, left, limit);
            if (limit.origin() && !left.isEmpty()) {
                left = makeRoom(
                        allocation,
                        left,
                        limit,
                        toBetterCaches(allocation, limit).map(movable));
            }
        }
        return left;
    }

    /** Regions with a faultless edge in use make room first. In the others, users would cut a hold-down short or go to an origin. */
    private List<Users> byOwnUsers(Allocation allocation, List<Users> waiting, Limit limit) {
        List<Users> own = usersUnder(allocation, limit).toList();
        List<Users> left = own.stream().flatMap(users -> users.to().all()).allMatch(Target::faultlessEdgeInUse)
                ? waiting
                : makeRoom(
                        allocation,
                        waiting,
                        limit,
                        own.stream().map(users -> users.onlyTo(Target::faultlessEdgeInUse)));
        return makeRoom(allocation, left, limit, usersUnder(allocation, limit));
    }

    private Stream<Target> targetsOf(Limit limit) {
        return limit.regions().stream().map(region -> situation.target(region, limit.cdn()));
    }

    private Stream<Users> usersUnder(Allocation allocation, Limit limit) {
        return targetsOf(limit).map(full -> usersOf(allocation, full)).map(movable);
    }

    private Users usersOf(Allocation allocation, Target full) {
        return new Users(full, allocation.heldBp(full), destinations.apply(full));
    }

    /** Users of edges who would cause fewer misses at another one. That must be warm, and fail nowhere: an outage may spread. */
    private Stream<Users> toBetterCaches(Allocation allocation, Limit origin) {
        return origin.regions().stream()
                .flatMap(situation::targets)
                .filter(from -> from.spec().cache().isPresent() && !from.leaving())
                .map(from -> usersOf(allocation, from)
                        .onlyTo(to -> to.cachesBetterThan(from)
                                && to.warmEdge()
                                && to.inAllRegions().noneMatch(Target::leaving)));
    }

    /** Moves the smallest part of the others that helps the waiting users most. Returns those who still wait. */
    private static List<Users> makeRoom(Allocation allocation, List<Users> waiting, Limit limit, Stream<Users> others) {
        if (waiting.isEmpty()) {
            return waiting;
        }
        CapacityLimits limits = allocation.limits();
        List<Users> elsewhere = waiting.stream()
                .filter(users -> !limit.appliesTo(users.source()))
                .toList();
        // Those who wait can take any room at their own destinations themselves, unless only a swap frees it.
        List<Target> awaited = waiting.stream()
                .flatMap(users -> users.to().all())
                .filter(to -> elsewhere.stream()
                        .noneMatch(users -> users.source().cdn().equals(to.cdn())))
                .toList();
        List<Users> willing = others.map(users -> users.onlyTo(to -> limit.origin() || !awaited.contains(to)))
                .filter(Users::mayMove)
                .map(Users::keepingAnEdge)
                .toList();
        // A full origin is their last choice: a CDN loads it less, even with a cold cache.
        List<Users> following = waiting.stream()
                .map(users ->
                        users.preferring(to -> !limit.origin() || !to.cdn().equals(limit.cdn())))
                .toList();
        // An overloaded edge may keep its load if users swap with a failing CDN that is full, too.
        // If that CDN has room, the room should end the overload instead.
        boolean swap = elsewhere.stream().map(Users::source).anyMatch(from -> limits.full(from) && from.unhealthy());
        Allocation start = allocation.toleratingLoad(one -> one.origin() || swap);
        List<Users> fewest = waiting;
        Allocation best = allocation;
        for (double part : partsToTry(load(limit, elsewhere), load(limit, willing))) {
            List<Users> leaving = willing.stream()
                    .map(users -> users.part((int) Math.ceil(users.bp() * part - 1e-9)))
                    .toList();
            // Two attempts: in the second, others may also take the places of those who wait.
            for (List<Users> uncounted : List.of(List.<Users>of(), elsewhere)) {
                Allocation trial = start.copy();
                trial.moveWithout(uncounted, leaving);
                trial.move(trial.stillThere(following, start).stream()
                        .filter(users -> makesRoomFor(limits, users, willing))
                        .toList());
                List<Users> left = trial.move(trial.stillThere(following, start));
                boolean enough = left.isEmpty()
                        ? !fewest.isEmpty()
                        : Users.sum(left) <= Users.sum(fewest) - (best == allocation ? Goals.MORE_BP : 1);
                if (enough && trial.fitsAfter(start)) {
                    fewest = left;
                    best = trial;
                }
            }
            if (fewest.isEmpty()) {
                break;
            }
        }
        if (best != allocation) {
            allocation.takeSharesAndReachedLimits(best);
        }
        return fewest;
    }

    /** Whether others take the room that these users free. They then move first, or that target would stay above its limit. */
    private static boolean makesRoomFor(CapacityLimits limits, Users users, List<Users> others) {
        return !limits.of(users.source()).isEmpty()
                && others.stream()
                        .anyMatch(other ->
                                other.to().cdns().contains(users.source().cdn()));
    }

    /** Tenths of the movable load, which leave some room to spare. Then an even exchange, which fits even if all limits are reached. */
    private static double[] partsToTry(double waiting, double movable) {
        return DoubleStream.concat(
                        IntStream.rangeClosed(1, 10).mapToDouble(tenths -> tenths / 10.0),
                        waiting < movable ? DoubleStream.of(waiting / movable) : DoubleStream.empty())
                .toArray();
    }

    /** The load of users when they are on the target of this limit. */
    private static double load(Limit limit, List<Users> all) {
        return all.stream()
                .filter(Users::mayMove)
                .mapToDouble(users -> users.bp() * limit.cost(users.region(), limit.cdn()))
                .sum();
    }
}
