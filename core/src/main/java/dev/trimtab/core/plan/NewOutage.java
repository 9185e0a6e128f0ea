package dev.trimtab.core.plan;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.DetectSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What moves wait for in the first seconds of an outage. Reports arrive one after another, and their order must not decide: the edge
 * that answers fastest would get all users, the first region all the room, and the last region would make room by sending its users
 * to the dead CDN.
 */
public final class NewOutage {
    /** After a failure, all agents probe the target and its alternatives at once. Their reports arrive within this time. */
    public static final Duration REPORTS_ARRIVE = Duration.ofSeconds(2);

    private NewOutage() {}

    /**
     * Whether a target is down, and its errors have just begun. The age of the verdict cannot tell: it begins anew after a restart, and
     * with each run of intermittent errors.
     */
    private static boolean begins(Verdict verdict) {
        return reportedDown(verdict) && TargetComparison.errorsBegin(verdict.evidence());
    }

    private static boolean reportedDown(Verdict verdict) {
        return verdict.state() == Verdict.State.UNHEALTHY && verdict.reported();
    }

    /** When every agent has probed every target since a verdict began, even without the extra probes. */
    static Instant allProbedAt(Situation situation, Verdict failing) {
        DetectSpec detect = situation.name().detect();
        return failing.since().plus(detect.interval()).plus(detect.timeout());
    }

    // ---- the failover

    /**
     * Why a failover waits for more reports, as the end of a sentence. Empty when they cannot change it.
     *
     * @param best the targets that get the users first, with or without proof
     */
    static Optional<String> awaitedReports(Target from, List<Target> best) {
        if (!reportedDown(from.verdict())) {
            return Optional.empty();
        }
        return from.situation()
                .pending(firstVerdictAt(from).plus(REPORTS_ARRIVE))
                .flatMap(until -> stillUnknown(from, best).map(what -> PlanReasons.until(until) + ": " + what));
    }

    /** In a new outage, the earliest time of all regions, so that they move together. */
    private static Instant firstVerdictAt(Target from) {
        return inAllRegions(from)
                .map(Target::verdict)
                .filter(there -> begins(from.verdict()) && begins(there))
                .map(Verdict::since)
                .min(Instant::compareTo)
                .orElse(from.verdict().since());
    }

    private static Optional<String> stillUnknown(Target from, List<Target> best) {
        // With intermittent errors, the verdict may end before the wait. Only the best targets are worth that risk.
        boolean scarce = begins(from.verdict()) && reachesLimit(from, best);
        if (scarce && inAllRegions(from).count() > 1) {
            return Optional.of("other regions may need the same room");
        }
        // Other targets than the best matter only for users who do not fit.
        return from.others()
                .filter(to -> scarce || best.contains(to))
                .filter(to -> !to.drained() && TargetComparison.unproven(from.verdict(), to.verdict()))
                .findFirst()
                .map(to -> "agents are still probing " + to);
    }

    /** The same CDN in each region where it has users whom a failover may move. */
    private static Stream<Target> inAllRegions(Target from) {
        Situation situation = from.situation();
        return situation.regions().stream()
                .filter(region -> !situation.pinned(region))
                .map(region -> situation.target(region, from.cdn()))
                .filter(one -> one.heldBp() > 0 && !one.is(Verdict.State.UNKNOWN));
    }

    /** Whether a limit would stop users if they left in all regions. */
    private static boolean reachesLimit(Target from, List<Target> best) {
        Situation situation = from.situation();
        CapacityLimits limits = situation.limits();
        if (limits.none()) {
            return false;
        }
        Allocation allocation = new Allocation(situation, limits, situation.published());
        allocation.move(inAllRegions(from)
                .map(one -> new Users(
                        one,
                        one.heldBp(),
                        Ranking.oneGroup(best.stream().map(to -> situation.target(one.region(), to.cdn())))))
                .toList());
        return allocation.full().isPresent();
    }

    // ---- users who can stay where they are

    /** Why a target gets no more users when an outage has just begun in its region: it may hang, too. */
    static Optional<String> missingProof(Target to) {
        return to.situation()
                .probed(to.region())
                .filter(from -> notAllProbedSince(from) && !to.verdict().proof().covers(from.cdn()))
                .findFirst()
                .map(from -> from + " has just failed, and " + to + " may fail too; probes decide by "
                        + allProbedAt(to.situation(), from.verdict()).truncatedTo(ChronoUnit.SECONDS)
                        + " at the latest");
    }

    /** Whether its region may have the same outage as another one, and not know it yet. */
    static boolean mayBeUnnoticedAt(Target to) {
        Situation situation = to.situation();
        return regionsMayLag(situation)
                && situation.allTargets().stream()
                        .anyMatch(from -> from.heldBp() > 0
                                && notAllProbedSince(from)
                                && !situation.target(to.region(), from.cdn()).unhealthy());
    }

    /** Whether an outage has just begun in one region, and a probe of the same CDN has just failed in another. */
    static boolean maySpread(Target failing, Target elsewhere) {
        return notAllProbedSince(failing)
                && elsewhere.verdict().evidence().last().failed() > 0;
    }

    /** Says until when other regions make no room for the users of a failing target. */
    static Optional<String> roomAwaited(Target from) {
        boolean waits = notAllProbedSince(from) && inAllRegions(from).anyMatch(NewOutage::mayBeUnnoticedAt);
        return waits
                ? Optional.of(
                        "other regions make no room" + PlanReasons.until(allProbedAt(from.situation(), from.verdict()))
                                + ", because " + from + " may fail there, too")
                : Optional.empty();
    }

    /**
     * With many names, agents cannot send a suspicion for each, so other regions find an outage only with their regular probes. A plan
     * that needs approval does not wait for these: the operator would have to approve twice.
     */
    private static boolean regionsMayLag(Situation situation) {
        return situation.spec().names().size() > DetectSpec.SUSPICIONS_PER_SECOND
                && situation.name().automation() != Automation.RECOMMEND;
    }

    private static boolean notAllProbedSince(Target from) {
        return begins(from.verdict()) && !from.situation().reached(allProbedAt(from.situation(), from.verdict()));
    }
}
