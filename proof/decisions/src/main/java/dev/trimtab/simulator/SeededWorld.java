package dev.trimtab.simulator;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.sim.world.SimProvider;
import dev.trimtab.sim.world.SimStore;
import dev.trimtab.sim.world.SimWorld;
import dev.trimtab.sim.world.SimZone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The world of one seed: adds controllers, agents and users, the rules that watch them, and a {@link SimClock}. */
final class SeededWorld extends SimWorld {
    static final String OTHER_OWNER = "0123456789abcdef";

    private static final Duration RENEW_EVERY = Duration.ofSeconds(3);
    private static final Duration WIRE_MIN = Duration.ofMillis(20);
    private static final Duration WIRE_MAX = Duration.ofMillis(300);

    private final SimulatedInstallation setting;
    private final SimClock agenda = new SimClock(this);
    private final EventLog log = new EventLog();
    private final List<ProviderConditions> providerConditions = new ArrayList<>();
    private final List<SimulatedController> controllers = new ArrayList<>();
    private final List<SimulatedAgent> vantages = new ArrayList<>();
    private final GroundTruth groundTruth;
    private final Invariants invariants;
    private Spec configured;
    private Duration wireExtra = Duration.ZERO;
    private String slowVantage = "";

    SeededWorld(long seed, SimulatedInstallation setting) {
        super(setting.providers(), id -> setting.capabilities(), SimClock.START);
        this.setting = setting;
        this.configured = setting.spec();
        zones().forEach(zone -> providerConditions.add(new ProviderConditions()));
        this.groundTruth = new GroundTruth(setting, zones());
        if (setting.signals()) {
            signals(groundTruth::signals);
        }
        this.invariants = new Invariants(this);
        if (setting.spec().names().containsKey(SimulatedInstallation.FOREIGN)) {
            zones().forEach(SeededWorld::putForeign);
        }
        for (int i = 0; i < setting.controllers(); i++) {
            String id = "ctl-" + i;
            controllers.add(new SimulatedController(
                    id, this, setting.sharedStore() ? store() : new SimStore(), SeededRandom.of(seed, id)));
        }
        for (VantageSpec place : setting.spec().vantages().values()) {
            vantages.add(new SimulatedAgent(
                    place,
                    setting.spec(),
                    groundTruth,
                    SeededRandom.of(seed, place.id().value()),
                    now()));
        }
        invariants.begin();
        schedule(seed);
    }

    private void schedule(long seed) {
        agenda.every(GroundTruth.TICK, GroundTruth.TICK, () -> {
            groundTruth.tick(now());
            invariants.tick();
        });
        Duration interval = setting.www().detect().interval();
        for (int i = 0; i < vantages.size(); i++) {
            SimulatedAgent vantage = vantages.get(i);
            SeededRandom wire = SeededRandom.of(seed, "wire " + vantage.place().id());
            // Spread over the interval, like the agents of a target.
            Duration phase = interval.multipliedBy(i).dividedBy(vantages.size());
            agenda.every(phase, interval, () -> report(vantage, wire));
        }
        for (int i = 0; i < controllers.size(); i++) {
            SimulatedController controller = controllers.get(i);
            SeededRandom start = SeededRandom.of(seed, "start " + controller.id());
            agenda.every(start.between(Duration.ZERO, RENEW_EVERY), RENEW_EVERY, controller::renew);
            agenda.every(
                    start.between(Duration.ofSeconds(1), setting.round().plusSeconds(1)),
                    setting.round(),
                    controller::round);
        }
    }

    private void report(SimulatedAgent vantage, SeededRandom wire) {
        Duration extra = vantage.place().id().value().equals(slowVantage) ? wireExtra : Duration.ZERO;
        vantage.probe(now()).ifPresent(report -> {
            for (SimulatedController controller : controllers) {
                agenda.in(wire.between(WIRE_MIN, WIRE_MAX).plus(extra), () -> controller.receive(report));
            }
        });
    }

    private static void putForeign(SimZone zone) {
        CdnId foreign = new CdnId("edge-a");
        RecordSet set = new RecordSet(
                SimulatedInstallation.FOREIGN,
                NameSpec.RecordType.CNAME,
                Duration.ofMinutes(5),
                List.of(new WeightedAnswer(foreign, SimulatedInstallation.answer(foreign), Shares.WHOLE)),
                new OwnershipMark(OTHER_OWNER, new Generation(7, 1)));
        zone.put(set);
    }

    /** Delays the reports of one agent. */
    void slowWire(String vantage, Duration extra) {
        slowVantage = vantage;
        wireExtra = extra;
    }

    /** All controllers load the new configuration within a minute. */
    void configure(Spec next, SeededRandom random) {
        configured = next;
        for (SimulatedController controller : controllers) {
            agenda.in(random.between(Duration.ZERO, Duration.ofSeconds(30)), () -> controller.reload(configured));
        }
    }

    /** The current configuration. Some controllers may still use the previous one. */
    Spec configured() {
        return configured;
    }

    SimulatedInstallation setting() {
        return setting;
    }

    SimClock agenda() {
        return agenda;
    }

    EventLog log() {
        return log;
    }

    List<ProviderConditions> providerConditions() {
        return providerConditions;
    }

    List<SimulatedController> controllers() {
        return controllers;
    }

    List<SimulatedAgent> vantages() {
        return vantages;
    }

    GroundTruth groundTruth() {
        return groundTruth;
    }

    Invariants invariants() {
        return invariants;
    }

    /** The results of calls to one DNS provider, for all controllers. */
    static final class ProviderConditions {
        private SimProvider.CallResult kind = SimProvider.CallResult.FINE;
        private double chance;

        /** From now on this number of calls has the given result. */
        void turn(SimProvider.CallResult next, double probability) {
            kind = next;
            chance = probability;
        }

        void calm() {
            turn(SimProvider.CallResult.FINE, 0);
        }

        boolean fine() {
            return chance == 0;
        }

        SimProvider.CallResult next(SeededRandom random) {
            return random.chance(chance) ? kind : SimProvider.CallResult.FINE;
        }
    }
}
