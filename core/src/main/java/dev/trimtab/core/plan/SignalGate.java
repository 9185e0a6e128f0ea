package dev.trimtab.core.plan;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.Measure;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether signals let a return or a rebalancing give a CDN more users. Failovers and operators never ask. Only signals that
 * are configured can hold anything.
 *
 * <p>Signals start no failover: no number about real users is reliable enough to move them.
 */
final class SignalGate {
    private SignalGate() {}

    /** Why the CDN gets no more users; empty when it may. */
    static Optional<String> holds(Situation situation, CdnId cdn) {
        if (situation.signals().readings().isEmpty()) {
            return Optional.empty();
        }
        // A CDN without users has no data until its first step, so it would never get that step.
        boolean idle = situation.regions().stream().allMatch(region -> situation.publishedBp(region, cdn) == 0);
        Stream<String> own = Arrays.stream(Measure.values())
                .filter(measure -> !idle
                        || measure == Measure.DEMAND
                        || !situation.signals().of(cdn).of(measure).equals(Reading.NO_DATA))
                .flatMap(measure -> unknown(situation, cdn, measure));
        // The cache misses of every step go to the origin.
        Stream<String> ofOrigins = situation
                .cdns()
                .filter(other -> situation.cdn(other).kind() == CdnKind.ORIGIN && !other.equals(cdn))
                .flatMap(origin -> Stream.of(Measure.REQUESTS, Measure.DEMAND)
                        .flatMap(measure -> unknown(situation, origin, measure)));
        return errors(situation, cdn).or(() -> Stream.concat(own, ofOrigins).findFirst());
    }

    private static Stream<String> unknown(Situation situation, CdnId cdn, Measure measure) {
        return situation.signals().of(cdn).of(measure) instanceof Reading.Unknown unknown
                ? Stream.of("the " + measure.text() + " of " + cdn + " is unknown: " + unknown.why())
                : Stream.empty();
    }

    /** Says so if too many requests of users fail at the CDN. That also holds a move for latency. */
    static Optional<String> errors(Situation situation, CdnId cdn) {
        return situation
                .signals()
                .tooManyErrorsBp(situation.cdn(cdn))
                .map(bp -> Shares.percent(bp) + " of the requests to " + cdn + " fail, limit "
                        + Shares.percent(situation.cdn(cdn).signals().maxErrorBp()));
    }
}
