package dev.trimtab.core.health;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.Voters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * One target in each region that gets the answer of {@code default}. Regions count by their {@code users}, not by their agents.
 *
 * @param regions empty if {@code users} are not configured
 */
record RegionsOfAnswer(List<Region> regions) {
    static final RegionsOfAnswer NONE = new RegionsOfAnswer(List.of());

    /** A fault for more than this part of the users counts, however few of the networks see it. */
    private static final double MANY_USERS = 0.25;

    private static final double HALF = 0.5;

    /** @param users in basis points of all users */
    record Region(RegionId id, int users, TargetEvaluation evaluation, FailureEstimate failing) {
        boolean down() {
            return evaluation.state() == Verdict.State.UNHEALTHY || evaluation.downInHalfOfNetworks();
        }

        boolean hasErrors() {
            return evaluation.downOrPartlyFailing();
        }

        private boolean reports() {
            return evaluation.evidence().last().probes() > 0;
        }
    }

    /** The configured users of each region that gets the answer; empty unless {@code default} and others have some. */
    static Map<RegionId, Integer> users(Spec spec, Voters ofDefault) {
        Map<RegionId, Integer> served = spec.regions().keySet().stream()
                .filter(region -> spec.usersBp(region) > 0 && ofDefault.serves(region))
                .collect(Collectors.toMap(region -> region, spec::usersBp));
        return served.containsKey(RegionId.DEFAULT) && served.size() > 1 ? new TreeMap<>(served) : Map.of();
    }

    /** @param checks of the target in all these regions */
    static RegionsOfAnswer of(
            Map<RegionId, Integer> users,
            List<CheckView> checks,
            Function<List<CheckView>, TargetEvaluation> evaluate) {
        return new RegionsOfAnswer(users.entrySet().stream()
                .map(region -> {
                    TargetEvaluation there = evaluate.apply(checks.stream()
                            .filter(check -> check.vantage().region().equals(region.getKey()))
                            .toList());
                    return new Region(region.getKey(), region.getValue(), there, FailureEstimate.of(there));
                })
                .toList());
    }

    /** Empty if no region reports. Silent regions are left out only if the others have most of the users. */
    Optional<AffectedUsers> affected() {
        List<Region> reporting = regions.stream().filter(Region::reports).toList();
        if (reporting.isEmpty()) {
            return Optional.empty();
        }
        List<Region> withAgents = regions.stream()
                .filter(region -> !region.evaluation.checks().isEmpty())
                .toList();
        List<Region> counted = part(withAgents, Region::reports) > HALF ? reporting : withAgents;
        FailureEstimate failing = new FailureEstimate(
                mean(counted, region -> region.failing.ratio()),
                mean(counted, region -> region.failing.atLeast()),
                mean(counted, region -> region.failing.atMost()));
        boolean uneven = reporting.stream()
                .filter(good -> good.failing.ratio() < HALF)
                .anyMatch(good -> reporting.stream().anyMatch(bad -> bad.failing.clearlyAbove(good.failing)));
        double last =
                mean(counted, region -> region.evaluation.evidence().last().ratio());
        double lastSeenDown = part(regions, region -> region.evaluation.lastSeenDown());
        return Optional.of(new AffectedUsers(failing, last, part(counted, Region::down), lastSeenDown, uneven));
    }

    /** The part of the requests that failed in the window; empty without probes. */
    Optional<Double> failedInWindow() {
        List<Region> probed = regions.stream()
                .filter(region -> region.evaluation.evidence().window().probes() > 0)
                .toList();
        return probed.isEmpty()
                ? Optional.empty()
                : Optional.of(mean(
                        probed, region -> region.evaluation.evidence().window().ratio()));
    }

    /** The evaluation by the agents of the regions with a fault; empty unless these have many users. */
    Optional<TargetEvaluation> ifManyUsers(
            Predicate<Region> fault, Function<List<CheckView>, TargetEvaluation> evaluate) {
        if (regions.isEmpty() || part(regions, fault) <= MANY_USERS) {
            return Optional.empty();
        }
        List<Region> faulty = regions.stream().filter(fault).toList();
        TargetEvaluation there = evaluate.apply(faulty.stream()
                .flatMap(region -> region.evaluation.checks().stream())
                .toList());
        there.prefixReason(
                faulty.stream().map(region -> region.id.toString()).collect(Collectors.joining(", ", "in ", ": ")));
        return Optional.of(there);
    }

    private static double part(List<Region> regions, Predicate<Region> which) {
        return mean(regions, region -> which.test(region) ? 1 : 0);
    }

    private static double mean(List<Region> regions, ToDoubleFunction<Region> value) {
        return regions.stream()
                        .mapToDouble(region -> region.users * value.applyAsDouble(region))
                        .sum()
                / regions.stream().mapToInt(Region::users).sum();
    }
}
