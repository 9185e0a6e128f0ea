package dev.trimtab.core.plan;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.CapacityLimits.Limit;
import dev.trimtab.core.plan.Planner.Refused;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Gives the room of a full origin to waiting users who need it only for cache misses. Its direct users, in a region where nothing else
 * works, get the sorry page instead. They would be on that page if their edges had failed last.
 *
 * @param notes told why they leave
 */
record FullOrigin(Situation situation, Refused refused, BiConsumer<RegionId, String> notes) {
    /** Users lose their pages only if this many times as many others get theirs. */
    private static final int GAIN_TIMES = 2;

    /** Returns those who still wait. */
    List<Users> makeRoom(Allocation allocation, List<Users> waiting) {
        if (situation.oneAnswer()) {
            return waiting;
        }
        List<Users> left = waiting;
        for (Limit origin : allocation.reached().stream().filter(Limit::origin).toList()) {
            left = makeRoom(allocation, origin, left);
        }
        return left;
    }

    private List<Users> makeRoom(Allocation allocation, Limit origin, List<Users> waiting) {
        List<Users> direct = directUsers(origin, allocation);
        List<Users> cached = waiting.stream()
                .filter(users -> users.source().servesNothing())
                .map(users -> users.onlyTo(to -> to.edge() && to.faultless() && spares(origin, to)))
                .filter(Users::mayMove)
                .toList();
        if (direct.isEmpty() || cached.isEmpty()) {
            return waiting;
        }
        // All direct users step aside, and then get back the room that the others leave.
        Allocation trial = allocation.copy();
        trial.move(direct);
        int servedBp = Users.sum(cached) - Users.sum(trial.move(cached));
        if (servedBp < Math.min(Goals.MORE_BP, Users.sum(cached))) {
            return waiting;
        }
        List<Users> displaced =
                trial.move(direct.stream().map(FullOrigin::backFromPage).toList());
        String why =
                "users of " + origin.cdn() + " get the sorry page, because their room serves at least twice as many"
                        + " through a cache in another region, once that is warm";
        displaced.forEach(users -> notes.accept(users.region(), why));
        List<Users> left = trial.stillThere(waiting, allocation);
        allocation.takeShares(trial);
        return left;
    }

    /**
     * Whether an edge serves enough more users with the same room, now or once its cache is warm. A cold one serves no fewer than the origin, and
     * only users warm it quickly. But if users have left it, it must have worked for five minutes: after a relapse, its region would keep the room.
     */
    private static boolean spares(Limit origin, Target edge) {
        boolean warmsUp = !edge.warmEdge() && (edge.in() || edge.returns().worksAgain());
        double missesWhenWarm =
                edge.spec().cache().map(cache -> 1 - cache.warm()).orElse(1.0);
        return GAIN_TIMES * origin.cost(edge) <= origin.cost(edge.region(), origin.cdn())
                || (warmsUp && GAIN_TIMES * missesWhenWarm <= 1);
    }

    private static Users backFromPage(Users direct) {
        Target page = direct.to().best().getFirst();
        return new Users(page, direct.bp(), Ranking.oneGroup(direct.from().stream()));
    }

    /** The users of an origin without weight, on their way to a sorry page that is due. */
    private List<Users> directUsers(Limit limit, Allocation allocation) {
        return limit.regions().stream()
                .filter(region -> !situation.pinned(region))
                .map(region -> situation.target(region, limit.cdn()))
                .filter(origin -> origin.weight() == 0 && !refused.refuses(origin))
                .map(origin -> new Users(origin, allocation.heldBp(origin), duePages(origin)))
                .filter(users -> users.bp() > 0 && users.mayMove())
                .toList();
    }

    private Ranking duePages(Target origin) {
        return new Failovers(situation, origin.region(), refused).sorryPagesInsteadOf(origin);
    }
}
