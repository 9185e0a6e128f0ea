package dev.trimtab.core.plan;

import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.Measure;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether signals let a return, a rebalancing or a partial move give a CDN more users. They never hold a drain or pin.
 * {@link Failovers} says when they hold a failover. Only signals that are configured can hold anything.
 *
 * <p>Signals start no failover: no number about real users is reliable enough to move them.
 */
final class SignalGate {
    private SignalGate() {}

    /** Why the CDN gets no more users; empty when it may. */
    static Optional<String> holds(Target target) {
        return errors(target).or(() -> missingValue(target));
    }

    /** The same for a return, whose steps go on in spite of a few errors if users get far more where they are. */
    static Optional<String> holdsReturn(Target target) {
        return errors(target).filter(any -> !farBetterThanAllInUse(target)).or(() -> missingValue(target));
    }

    /** A reading may be a short peak, and nothing would undo the move. So it must not move all users, nor any to many errors. */
    private static boolean farBetterThanAllInUse(Target to) {
        List<Target> serving = to.othersWithUsers().toList();
        return !to.situation().oneAnswer()
                && errorRatio(to) < TargetComparison.FEW
                && !serving.isEmpty()
                && serving.stream().allMatch(from -> failsFarMore(from, to));
    }

    private static Optional<String> missingValue(Target target) {
        Situation situation = target.situation();
        if (situation.signals().readings().isEmpty()) {
            return Optional.empty();
        }
        // A CDN without users has no data until its first step, so it would never get that step.
        boolean idle = situation.regions().stream()
                .allMatch(region -> situation.target(region, target.cdn()).heldBp() == 0);
        Stream<String> own = Arrays.stream(Measure.values())
                .filter(measure -> !idle
                        || measure == Measure.DEMAND
                        || !reading(target, measure).equals(Reading.NO_DATA))
                .flatMap(measure -> unknown(target, measure));
        // The cache misses of every step go to the origin.
        Stream<String> ofOrigins = situation
                .targets(target.region())
                .filter(other -> other.spec().kind() == CdnKind.ORIGIN && !other.equals(target))
                .flatMap(origin -> Stream.concat(unknown(origin, Measure.REQUESTS), unknown(origin, Measure.DEMAND)));
        return Stream.concat(own, ofOrigins).findFirst();
    }

    /** Whether its limit in requests per second cannot be applied, because the signal of the demand has no value. */
    static boolean limitUnknown(Target target) {
        return target.spec().rates().declared() && reading(target, Measure.DEMAND) instanceof Reading.Unknown;
    }

    private static Reading reading(Target target, Measure measure) {
        return target.situation().signals().of(target.cdn()).of(measure);
    }

    private static Stream<String> unknown(Target target, Measure measure) {
        return reading(target, measure) instanceof Reading.Unknown unknown
                ? Stream.of("the " + measure.text() + " of " + target + " is unknown: " + unknown.why())
                : Stream.empty();
    }

    /** Why users stay where they are: by its signal, the destination has too many errors, and more than half as many as the source. */
    static Optional<String> holdsMove(Target from, Target to) {
        return errors(to).filter(any -> 2 * errorRatio(to) > failingPart(from));
    }

    /** Whether a target has too many errors by its signal, and far more than another one. */
    static boolean failsFarMore(Target target, Target other) {
        return errorRatio(target) >= failingPart(other) + TargetComparison.LARGE
                && errors(target).isPresent();
    }

    /**
     * The reported errors of an edge that no probe explains, if they are above its limit; otherwise 0. A signal lags and counts all
     * regions together, so it may still show an outage that is over, or one in another region. At an edge without users, it counts only bots.
     */
    static double errorsUnseenByProbes(Target edge) {
        boolean unseen = edge.edge()
                && errors(edge).isPresent()
                && edge.inAllRegions().anyMatch(there -> there.heldBp() > 0)
                && edge.inAllRegions().allMatch(there -> there.in() && !there.leaving() && !there.showsErrors());
        return unseen ? errorRatio(edge) : 0;
    }

    /** The part of its requests that fail, by its signal or its newest probes, whichever is worse. */
    static double failingPart(Target target) {
        return Math.max(errorRatio(target), target.verdict().evidence().fresh().ratio());
    }

    static double errorRatio(Target target) {
        return reading(target, Measure.ERROR_RATIO) instanceof Reading.Known(double ratio) ? ratio : 0;
    }

    /** Says so if too many requests of users fail at the CDN. */
    static Optional<String> errors(Target target) {
        return target.situation()
                .signals()
                .tooManyErrorsBp(target.spec())
                .map(bp -> Shares.percent(bp) + " of the requests to " + target + " fail, limit "
                        + Shares.percent(target.spec().signals().maxErrorBp()));
    }
}
