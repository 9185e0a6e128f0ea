package dev.trimtab.simulator;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.Planner;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.plan.Situation;
import dev.trimtab.core.plan.StepClock;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.plan.Why;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.sim.world.SimElection;
import dev.trimtab.sim.world.SimZone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The records that the zone must contain after all faults have ended, and the time limits for that. */
final class ExpectedRecords {
    /** Half a percentage point, for rounding over many steps. */
    private static final int TOLERANCE_BP = 50;

    /**
     * Where a limit applies, shares may remain up to a twentieth below it, and the engine does not write changes below
     * one percentage point.
     */
    private static final int LIMITED_BP = 600;

    private static final Duration RENEW = Duration.ofSeconds(3);
    private static final Duration BACK_OFF_MAX = Duration.ofSeconds(30);
    /** After failed writes a provider is used again after the third successful test write; there is one every 30 s. */
    private static final Duration PROVIDER_RECOVERY = Duration.ofMinutes(2);

    private static final Duration WIRE = Duration.ofSeconds(1);
    private static final Duration WARMING = Duration.ofMinutes(60);

    private final SeededWorld world;

    ExpectedRecords(SeededWorld world) {
        this.world = world;
    }

    /**
     * How long a dead CDN may keep users after all other faults have ended. This includes {@code fall × interval +
     * staleAfter} until the failure is known, {@code rise × interval} until another CDN is known to work, a lease until
     * there is a leader, the longest back-off, the time until a provider is used again, two rounds, and the delivery of
     * a report. If cache capacities are configured, a failover takes additional steps.
     */
    Duration failoverBound() {
        Duration longest = Duration.ZERO;
        for (NameSpec name : world.configured().names().values()) {
            Duration seen = name.detect()
                    .interval()
                    .multipliedBy((long) name.detect().fall() + name.detect().rise())
                    .plus(name.detect().staleAfter());
            longest = seen.compareTo(longest) > 0 ? seen : longest;
        }
        Duration bound = longest.plus(SimElection.LEASE)
                .plus(RENEW)
                .plus(BACK_OFF_MAX)
                .plus(PROVIDER_RECOVERY)
                .plus(world.setting().round().multipliedBy(2))
                .plus(WIRE);
        return caches() ? bound.plus(WARMING) : bound;
    }

    /**
     * How long it may take until all targets have their configured shares again: the limit of a failover, the time for
     * which a target must be healthy, the longest hold-down, all steps of a ramp, an hour for a change budget that is
     * already spent, and the delay that the change budget adds to the steps.
     */
    Duration returnBound() {
        Duration longest = Duration.ZERO;
        for (NameSpec name : world.configured().names().values()) {
            FailbackSpec failback = name.failback();
            long steps = 3L + Shares.WHOLE / failback.stepMaxBp();
            Duration back = name.detect()
                    .window()
                    .plus(failback.holdDownMax())
                    .plus(failback.stepEvery()
                            .multipliedBy(steps * world.setting().spec().cdns().size()))
                    .plus(Duration.ofHours(1
                            + steps
                                    * world.setting().spec().cdns().size()
                                    / name.limits().changesPerHourForReturns()));
            longest = back.compareTo(longest) > 0 ? back : longest;
        }
        return failoverBound().plus(longest);
    }

    private boolean caches() {
        return world.configured().cdns().values().stream()
                .anyMatch(cdn -> cdn.cache().isPresent());
    }

    /** The difference from the plan for the true state; empty when there is none. */
    Optional<String> difference() {
        for (SteeredName name : world.groundTruth().names()) {
            Optional<Plan> plan = plan(name);
            for (int i = 0; i < world.zones().size(); i++) {
                Optional<RecordSet> set = world.zones().get(i).served(name);
                if (set.isEmpty()) {
                    return Optional.of(name + " is not published in zone " + i);
                }
                if (plan.isEmpty()) {
                    return Optional.of("the capacities do not suffice for all users of " + name);
                }
                for (RegionId region : regions(name)) {
                    Shares is = set.get().shares(region);
                    Shares should = plan.get().in(region);
                    if (is.movedTo(should) > tolerance(name, region, should)) {
                        return Optional.of(
                                name + " in " + region + " of zone " + i + " is " + is + ", expected " + should);
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** A CDN with a larger share than in the plan for the true state; empty when there is none. */
    Optional<String> excess(CdnId cdn) {
        for (SteeredName name : world.groundTruth().names()) {
            Optional<Plan> plan = plan(name);
            for (SimZone zone : world.zones()) {
                Optional<RecordSet> set = zone.served(name);
                for (RegionId region : regions(name)) {
                    int is = set.map(held -> held.shares(region).of(cdn)).orElse(0);
                    int should = plan.map(true_ -> true_.in(region).of(cdn)).orElse(Shares.WHOLE);
                    if (is > should + TOLERANCE_BP) {
                        return Optional.of(Invariants.at(cdn, region) + " of " + name + " has " + Shares.percent(is)
                                + ", expected " + Shares.percent(should));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private int tolerance(SteeredName name, RegionId region, Shares planned) {
        TreeMap<CdnId, Long> weights = new TreeMap<>();
        spec(name).targets().forEach(target -> weights.put(target.cdn(), (long) target.weight(region)));
        return planned.equals(Shares.inProportion(weights)) ? TOLERANCE_BP : LIMITED_BP;
    }

    private List<RegionId> regions(SteeredName name) {
        if (!world.setting().capabilities().regions()) {
            return List.of(RegionId.DEFAULT);
        }
        NameSpec spec = spec(name);
        List<RegionId> regions = new ArrayList<>(spec.regions());
        if (!regions.contains(RegionId.DEFAULT)) {
            regions.add(RegionId.DEFAULT);
        }
        return regions;
    }

    private NameSpec spec(SteeredName name) {
        return Optional.ofNullable(world.configured().names().get(name))
                .orElseThrow(() -> new IllegalStateException(name + " is not configured"));
    }

    /** The first plan for the true state, calculated without history. */
    private Optional<Plan> plan(SteeredName name) {
        Spec spec = world.configured();
        NameSpec ofName = spec(name);
        TreeMap<RegionId, SortedMap<CdnId, Verdict>> verdicts = new TreeMap<>();
        for (RegionId region : regions(name)) {
            TreeMap<CdnId, Verdict> byCdn = new TreeMap<>();
            for (TargetSpec target : ofName.targets()) {
                boolean dead = world.groundTruth().dead(target.cdn());
                byCdn.put(
                        target.cdn(),
                        new Verdict(
                                new TargetId(name, target.cdn()),
                                region,
                                dead ? Verdict.State.UNHEALTHY : Verdict.State.HEALTHY,
                                world.now(),
                                Optional.empty(),
                                world.vantages().size(),
                                world.vantages().size(),
                                List.of(),
                                "true state"));
            }
            verdicts.put(region, byCdn);
        }
        LoadSignals signals = world.setting().signals() ? world.groundTruth().signals() : LoadSignals.NONE;
        Situation situation = new Situation(
                spec,
                ofName,
                regions(name),
                verdicts,
                Interventions.NONE,
                Optional.empty(),
                Optional.empty(),
                TargetStates.NONE,
                ShareDivision.WEIGHTS,
                signals,
                new TreeMap<>(),
                new StepClock(world.now()));
        Planner planner = new Planner(situation);
        // Without enough capacity, users stay where they are.
        return planner.propose(Why.FIRST, Planner.Refused.NOTHING)
                .filter(moves -> planner.notes().isEmpty())
                .map(Planner.Proposal::plan);
    }
}
