package dev.trimtab.simulator;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.sim.world.SimProvider;
import dev.trimtab.simulator.SeededWorld.ProviderConditions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Selects faults by the seed, and starts and ends them. All faults end before the end of the storm. */
final class Faults {
    private static final Duration QUIET_FIRST = Duration.ofMinutes(3);
    private static final Duration REPLAY_EVERY = Duration.ofMillis(200);

    private final SeededWorld world;
    private final SeededRandom random;
    private final Instant end;
    private final Map<Fault, Integer> affected = new EnumMap<>(Fault.class);
    private final Set<Fault> acting = EnumSet.noneOf(Fault.class);
    private final List<CdnId> edges;
    private int interventionCount;

    Faults(SeededWorld world, SeededRandom random, Instant end) {
        this.world = world;
        this.random = random;
        this.end = end;
        this.edges = world.setting().spec().cdns().values().stream()
                .filter(cdn -> cdn.kind() == CdnKind.EDGE)
                .map(cdn -> cdn.id())
                .toList();
    }

    /** Selects this number of faults. */
    void draw(int count, List<Fault> from) {
        Duration storm = Duration.between(SimClock.START, end);
        for (int i = 0; i < count; i++) {
            Fault fault = random.pick(from);
            Duration at = random.between(QUIET_FIRST, storm.minusMinutes(1));
            world.agenda().in(at, () -> begin(fault));
        }
    }

    Map<Fault, Integer> affected() {
        return affected;
    }

    /** Makes a CDN fail everywhere until the caller ends the fault. */
    GroundTruth.Failure kill() {
        GroundTruth.Failure death = newFailure(random.pick(edges), Optional.empty(), 1, 1, Duration.ZERO);
        world.groundTruth().startFailure(death, world.now());
        note("CDN " + death.cdn() + " fails completely");
        return death;
    }

    /** Faults of the same kind do not overlap, because ending one must not end the other. */
    private void begin(Fault fault) {
        if (!acting.add(fault)) {
            return;
        }
        Duration left = Duration.between(world.now(), end);
        Duration lasts = random.between(Duration.ofSeconds(20), Duration.ofMinutes(12));
        Duration length = lasts.compareTo(left) < 0 ? lasts : left;
        Runnable undo = act(fault, length);
        affected.merge(fault, 1, Integer::sum);
        note(fault + " for " + length.toSeconds() + " s");
        world.agenda().in(length, () -> {
            undo.run();
            acting.remove(fault);
            note(fault + " is over");
        });
    }

    private void note(String what) {
        world.log().note(world.now(), "world", what);
    }

    private Runnable act(Fault fault, Duration length) {
        return switch (fault) {
            case CDN_DOWN -> failure(random.pick(edges), Optional.empty(), 1, 1, Duration.ZERO);
            case ALL_CDNS_DOWN -> {
                List<Runnable> undo = edges.stream()
                        .map(edge -> failure(edge, Optional.empty(), 1, 1, Duration.ZERO))
                        .toList();
                yield () -> undo.forEach(Runnable::run);
            }
            case CDN_DOWN_IN_A_REGION -> failure(random.pick(edges), region(), 1, 1, Duration.ZERO);
            case CDN_BROWNOUT -> failure(random.pick(edges), region(), random.between(0.03, 0.6), 1, Duration.ZERO);
            case CDN_FLAPS ->
                failure(random.pick(edges), Optional.empty(), 1, 1, Duration.ofSeconds(random.between(30, 600)));
            case CDN_SLOW -> failure(random.pick(edges), region(), 0, random.between(1.5, 6), Duration.ZERO);
            case ORIGIN_DOWN -> failure(SimulatedInstallation.ORIGIN, Optional.empty(), 1, 1, Duration.ZERO);
            case VANTAGE_LIES ->
                behavior(
                        random.pick(normalVantages()),
                        SimulatedAgent.Behavior.LYING,
                        random.chance(0.5) ? Optional.of(random.pick(edges)) : Optional.empty());
            case VANTAGE_BLIND ->
                behavior(random.pick(normalVantages()), SimulatedAgent.Behavior.BLIND, Optional.empty());
            case VANTAGE_CUT_OFF ->
                behavior(random.pick(normalVantages()), SimulatedAgent.Behavior.CUT_OFF, Optional.empty());
            case VANTAGE_DEAD ->
                behavior(random.pick(normalVantages()), SimulatedAgent.Behavior.DEAD, Optional.empty());
            case VANTAGE_SLOW -> {
                world.slowWire(
                        random.pick(world.vantages()).place().id().value(),
                        random.between(Duration.ofSeconds(2), Duration.ofSeconds(40)));
                yield () -> world.slowWire("", Duration.ZERO);
            }
            case VANTAGE_RESTARTS -> {
                random.pick(world.vantages()).restart(world.now());
                yield () -> {};
            }
            case ALL_VANTAGES_DEAD -> all(SimulatedAgent.Behavior.DEAD);
            case ALL_VANTAGES_CUT_OFF -> all(SimulatedAgent.Behavior.CUT_OFF);
            case PARTITION_FROM_VANTAGES -> partition(random.pick(world.controllers()));
            case PARTITION_FROM_ELECTION -> {
                SimulatedController controller = leaderOrAny();
                controller.cutFromElection(true);
                yield () -> controller.cutFromElection(false);
            }
            case PARTITION_FROM_DNS -> {
                SimulatedController controller = leaderOrAny();
                controller.cutFromDns(true);
                yield () -> controller.cutFromDns(false);
            }
            case LEADER_STANDS_STILL -> {
                leaderOrAny().freeze(length);
                yield () -> {};
            }
            case LEADER_STANDS_STILL_IN_WRITE -> {
                SimulatedController controller = leaderOrAny();
                Duration pause = random.between(Duration.ofSeconds(10), Duration.ofSeconds(90));
                controller.freezeInWrite(pause.compareTo(length) < 0 ? pause : length);
                yield controller::cancelPause;
            }
            case DNS_THROTTLES -> callResult(SimProvider.CallResult.THROTTLED);
            case DNS_ERRS -> callResult(SimProvider.CallResult.ERROR);
            case DNS_REFUSES -> callResult(SimProvider.CallResult.REFUSED);
            case DNS_APPLIES_AND_IS_SILENT -> callResult(SimProvider.CallResult.LOST_AFTER);
            case DNS_LOSES -> callResult(SimProvider.CallResult.LOST_BEFORE);
            case DNS_READS_STALE -> callResult(SimProvider.CallResult.STALE_READ);
            case CLOCK_JUMPS -> clock(random.pick(world.controllers()));
            case WEIGHTS_CHANGE -> {
                world.configure(SimulatedInstallation.reweighed(world.configured(), random), random);
                yield () -> {};
            }
            case AUTOMATION_OFF -> {
                world.configure(SimulatedInstallation.automated(world.configured(), Automation.OBSERVE), random);
                yield () ->
                        world.configure(SimulatedInstallation.automated(world.configured(), Automation.AUTO), random);
            }
            case DRAIN -> {
                newIntervention(length, false);
                yield () -> {};
            }
            case DRAIN_ENDED_EARLY -> {
                String id = newIntervention(length.plusHours(1), false);
                yield () -> world.store().end(id, world.now());
            }
            case PIN -> {
                newIntervention(length, true);
                yield () -> {};
            }
            case FREEZE -> {
                world.store()
                        .interventions()
                        .put(new Intervention.Freeze(
                                nextInterventionId(),
                                Optional.empty(),
                                Intervention.Freeze.Scope.EVERYTHING,
                                claim(length)));
                yield () -> {};
            }
            case CONTROLLER_CRASHES -> crash(leaderOrAny(), true);
            case CONTROLLER_CRASHES_WITHOUT_DISK -> crash(leaderOrAny(), false);
            case OLD_REPORTS_REPLAYED -> replay();
        };
    }

    private Optional<RegionId> region() {
        List<RegionId> seen = world.vantages().stream()
                .map(vantage -> vantage.place().region())
                .distinct()
                .toList();
        return Optional.of(random.pick(seen));
    }

    private static GroundTruth.Failure failureOf(
            CdnId cdn,
            Optional<RegionId> region,
            double fail,
            double latency,
            Instant now,
            Duration period,
            SeededRandom random) {
        FailureClass kind = random.pick(List.of(
                FailureClass.STATUS,
                FailureClass.TIMEOUT,
                FailureClass.CONNECT,
                FailureClass.TLS,
                FailureClass.CONTENT,
                FailureClass.DNS));
        return new GroundTruth.Failure(cdn, region, fail, latency, kind, now, period);
    }

    private GroundTruth.Failure newFailure(
            CdnId cdn, Optional<RegionId> region, double fail, double latency, Duration period) {
        return failureOf(cdn, region, fail, latency, world.now(), period, random);
    }

    private Runnable failure(CdnId cdn, Optional<RegionId> region, double fail, double latency, Duration period) {
        GroundTruth.Failure failure = newFailure(cdn, region, fail, latency, period);
        world.groundTruth().startFailure(failure, world.now());
        note(cdn + " fails " + fail + ", latency × " + latency + " in "
                + region.map(RegionId::value).orElse("all regions"));
        return () -> world.groundTruth().recover(failure, world.now());
    }

    /** Agents without a fault. A second dishonest agent is not permitted. */
    private List<SimulatedAgent> normalVantages() {
        List<SimulatedAgent> normal = world.vantages().stream()
                .filter(vantage -> vantage.behavior() == SimulatedAgent.Behavior.HONEST)
                .toList();
        return normal.isEmpty() ? world.vantages() : normal;
    }

    private Runnable behavior(SimulatedAgent vantage, SimulatedAgent.Behavior behavior, Optional<CdnId> about) {
        if (vantage.behavior() != SimulatedAgent.Behavior.HONEST) {
            return () -> {};
        }
        vantage.become(behavior, about);
        note(vantage.place().id() + " is " + behavior);
        return () -> vantage.become(SimulatedAgent.Behavior.HONEST, Optional.empty());
    }

    private Runnable all(SimulatedAgent.Behavior behavior) {
        List<Runnable> undo = new ArrayList<>();
        normalVantages().forEach(vantage -> undo.add(behavior(vantage, behavior, Optional.empty())));
        return () -> undo.forEach(Runnable::run);
    }

    private Runnable partition(SimulatedController controller) {
        for (SimulatedAgent vantage : world.vantages()) {
            if (random.chance(0.6)) {
                controller.cutFrom(vantage.place().id());
            }
        }
        return controller::reconnectVantages;
    }

    private SimulatedController leaderOrAny() {
        return world.controllers().stream()
                .filter(SimulatedController::leads)
                .findFirst()
                .orElseGet(() -> random.pick(world.controllers()));
    }

    /** Affects some or all calls. */
    private Runnable callResult(SimProvider.CallResult kind) {
        int zone = random.between(0, world.zones().size() - 1);
        double probability = random.chance(0.4) ? 1 : random.between(0.2, 0.8);
        ProviderConditions conditions = world.providerConditions().get(zone);
        conditions.turn(kind, probability);
        return conditions::calm;
    }

    private Runnable clock(SimulatedController controller) {
        Duration jump = random.between(Duration.ofSeconds(2), Duration.ofMinutes(20));
        Duration off = random.chance(0.5) ? jump : jump.negated();
        controller.setClock(off);
        world.invariants().memoryBroken();
        note(controller.id() + "'s clock is off by " + off.toSeconds() + " s");
        return () -> {
            controller.setClock(Duration.ZERO);
            world.invariants().memoryBroken();
        };
    }

    private Runnable crash(SimulatedController controller, boolean diskKept) {
        controller.crash();
        if (!diskKept) {
            world.invariants().memoryBroken();
        }
        return () -> controller.start(diskKept);
    }

    private Runnable replay() {
        List<Report> old = new ArrayList<>();
        world.vantages().forEach(vantage -> old.addAll(vantage.old()));
        for (int i = 0; i < old.size(); i++) {
            Report report = old.get(i);
            world.agenda()
                    .in(
                            REPLAY_EVERY.multipliedBy(i % 100),
                            () -> world.controllers().forEach(controller -> controller.receive(report)));
        }
        return () -> {};
    }

    private String nextInterventionId() {
        return "intervention-" + interventionCount++;
    }

    private Intervention.Claim claim(Duration length) {
        Duration lasts = length.isZero() ? Duration.ofSeconds(1) : length;
        return new Intervention.Claim(
                "operator", "drawn by the seed", world.now(), world.now().plus(lasts), new TreeSet<>());
    }

    private String newIntervention(Duration length, boolean pin) {
        String id = nextInterventionId();
        SteeredName name = random.pick(world.groundTruth().names());
        List<RegionId> parts =
                Objects.requireNonNull(world.setting().spec().names().get(name)).regions();
        Optional<RegionId> where = random.chance(0.5) ? Optional.of(random.pick(parts)) : Optional.empty();
        if (pin) {
            TreeMap<CdnId, Integer> bp = new TreeMap<>();
            int first = random.between(1, 9) * 1_000;
            bp.put(edges.get(0), first);
            bp.put(edges.get(1), Shares.WHOLE - first);
            world.store().interventions().put(new Intervention.Pin(id, name, where, new Shares(bp), claim(length)));
        } else {
            TreeSet<SteeredName> names = new TreeSet<>();
            names.add(name);
            TreeSet<RegionId> regions = new TreeSet<>();
            where.ifPresent(regions::add);
            world.store()
                    .interventions()
                    .put(new Intervention.Drain(id, random.pick(edges), names, regions, claim(length)));
        }
        return id;
    }
}
