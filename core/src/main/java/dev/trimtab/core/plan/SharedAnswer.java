package dev.trimtab.core.plan;

import dev.trimtab.core.health.AffectedUsers;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.Shares;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Compares targets by their errors for all users of an answer that several regions get. Their verdicts cannot: each may come from
 * the agents of another region. Without {@link AffectedUsers}, nothing here holds or allows a move.
 */
final class SharedAnswer {
    private static final double HALF = 0.5;

    /** Users wait this long for their target to recover before they go to one that fails for most of them. */
    private static final Duration LONG_WAIT = Duration.ofMinutes(2);

    private SharedAnswer() {}

    private static boolean gains(AffectedUsers from, AffectedUsers to) {
        return from.failing().clearlyAbove(to.failing());
    }

    /** Holds a move to a target with errors that is not certain to help. */
    static Optional<String> noGain(Target from, Target to) {
        if (both(from, to, (left, taken) -> taken.failingNow() >= TargetComparison.GAIN_MIN && !gains(left, taken))) {
            return Optional.of(to + " is not clearly better for all regions that get this answer ("
                    + inWords(to.verdict()) + ", " + inWords(from.verdict()) + ")");
        }
        return notSeenToRecover(from, to).map(why -> to + " takes no users, because " + why);
    }

    /**
     * An outage does not end because its agents fall silent. It holds a move unless the source is as bad. The wait ends after the longest
     * hold-down if few users are at risk, or if the source is an origin or is full.
     */
    static Optional<String> notSeenToRecover(Target from, Target to) {
        Situation situation = to.situation();
        double down = lastSeenDown(to);
        if (down == 0 || down <= Math.max(lastSeenDown(from), from.failureRatio())) {
            return Optional.empty();
        }
        boolean canStay = down > TargetComparison.LARGE
                && from.edge()
                && !situation.limits().full(from);
        Instant waitEnds = to.verdict().sameUseSince().plus(situation.failback().holdDownMax());
        return Guard.when(
                canStay || !situation.reached(waitEnds),
                () -> "it was last seen down for " + percent(down)
                        + " of the users who get this answer, where too few agents report now");
    }

    private static double lastSeenDown(Target target) {
        return users(target.verdict()).map(AffectedUsers::lastSeenDown).orElse(0.0);
    }

    /**
     * Whether a failover helps, although the verdict on its destination shows the errors of some regions. Not while that is about to
     * recover: the source may follow.
     */
    static boolean provenGain(Target from, Target to) {
        return both(from, to, (left, taken) -> taken.uneven() && taken.servesSome() && gains(left, taken))
                && (to.usable()
                        || (to.verdict().state().fails()
                                && to.verdict().evidence().passedInARow() == 0))
                && to.verdict().proof().covers(from.cdn());
    }

    /** Holds a target that is down in some regions while the other fault is new. Otherwise users would follow a flapping CDN back and forth. */
    static Optional<String> faultMayEnd(Target from, Target to) {
        Situation situation = from.situation();
        return to.regionalOutage()
                .filter(any -> !to.usable() && !needsRoomAtOrigin(to))
                .map(users -> users.failingNow() > HALF
                        ? LONG_WAIT
                        : Collections.min(List.of(LONG_WAIT, situation.name().ttl())))
                .flatMap(wait -> situation.pending(
                        situation.targetStates().since(from.verdict()).plus(wait)))
                .map(end -> to + " is down in some regions, so users wait" + PlanReasons.until(end) + " for " + from
                        + " to recover");
    }

    /** Whether a target that is down in some regions takes drained users: no more of them get errors there. */
    static boolean noWorse(Target from, Target to) {
        return both(
                from,
                to,
                (left, taken) -> taken.regionalOutage()
                        && taken.failing().atMost() <= left.failing().atLeast());
    }

    /** Whether one target comes before another that is down in some regions. An origin does only if these have many users. */
    static boolean comesBefore(Target one, Target other) {
        double least = one.edge() ? 0 : TargetComparison.LARGE;
        return both(other, one, (worse, better) -> worse.down() > least && gains(worse, better))
                && !one.drained()
                && (one.edge() || !needsRoomAtOrigin(other))
                && (one.usable() || other.unhealthy());
    }

    /**
     * Whether the misses of a cold edge that serves most users need the room of origins that cannot take everybody. It then comes before
     * these, despite its regional outage.
     */
    static boolean needsRoomAtOrigin(Target edge) {
        return edge.regionalOutage().filter(users -> users.failingNow() < HALF).isPresent()
                && (edge.cacheUnused() || edge.usersOnColdCache())
                && edge.others()
                        .noneMatch(origin ->
                                !origin.edge() && edge.situation().limits().roomFor(Target::leaving, origin));
    }

    /** Why users who can wait do not go to a target: some of them are better off where they are. */
    static Optional<String> outage(Target to) {
        return users(to.verdict())
                .filter(any -> to.others().anyMatch(from -> from.heldBp() > 0 && comesBefore(from, to)))
                .map(users -> "it is down for " + percent(users.down())
                        + " of the users who get this answer (until it works for them)")
                .or(() -> to.othersWithUsers()
                        .flatMap(from -> notSeenToRecover(from, to).stream())
                        .findFirst());
    }

    /** Whether a sorry page would take the site from users whom the target serves. */
    static boolean servesSome(Verdict verdict) {
        return users(verdict).filter(AffectedUsers::servesSome).isPresent();
    }

    /** Only for verdicts with {@link AffectedUsers}. */
    static String inWords(Verdict verdict) {
        return percent(users(verdict).orElseThrow().failingNow()) + " of all requests fail at "
                + verdict.target().cdn();
    }

    private static boolean both(Target from, Target to, BiPredicate<AffectedUsers, AffectedUsers> test) {
        Optional<AffectedUsers> left = users(from.verdict());
        Optional<AffectedUsers> taken = users(to.verdict());
        return left.isPresent() && taken.isPresent() && !to.sorryPage() && test.test(left.get(), taken.get());
    }

    private static Optional<AffectedUsers> users(Verdict verdict) {
        return verdict.evidence().users();
    }

    private static String percent(double part) {
        return Shares.percent((int) Math.round(part * 100) * 100);
    }
}
