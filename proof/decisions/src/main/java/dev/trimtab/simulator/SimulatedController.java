package dev.trimtab.simulator;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimFeed;
import dev.trimtab.sim.world.SimLanes;
import dev.trimtab.sim.world.SimProvider;
import dev.trimtab.sim.world.SimStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A {@link SimController} in a process that may crash, be suspended, lose its connections or
 * have a wrong clock.
 */
final class SimulatedController {
    private final String id;
    private final SeededWorld world;
    private final SimStore plans;
    private final List<SimProvider> providers = new ArrayList<>();
    private final Set<VantageId> unheard = new HashSet<>();
    private final TreeMap<VantageId, Report> waiting = new TreeMap<>();
    private final TreeMap<VantageId, Instant> receivedAt = new TreeMap<>();
    private Spec spec;
    private SimController process;
    private Duration clockOff = Duration.ZERO;
    private boolean down;
    private boolean frozen;
    private boolean cutFromElection;
    private boolean cutFromDns;
    private Optional<Duration> pauseWanted = Optional.empty();

    SimulatedController(String id, SeededWorld world, SimStore plans, SeededRandom random) {
        this.id = id;
        this.world = world;
        this.plans = plans;
        this.spec = world.setting().spec();
        for (int i = 0; i < world.zones().size(); i++) {
            int number = i;
            providers.add(new SimProvider(
                    world.zones().get(i),
                    () -> cutFromDns
                            ? SimProvider.CallResult.LOST_BEFORE
                            : world.providerConditions().get(number).next(random),
                    this::sending,
                    set -> world.invariants().applied(this, number, set, frozen)));
        }
        this.process = newProcess();
    }

    private SimController newProcess() {
        SimController.Ports ports = new SimController.Ports(
                new SimFeed(),
                plans.plans(),
                world.store().interventions(),
                new Lease(world.election().of(id, world::now)),
                providers,
                new SimLanes(),
                this::clock);
        return new SimController(world, id, spec, this::onEvent, ports);
    }

    private void sending() {
        world.invariants().sending(this);
        process.lanes().pausePoint();
    }

    private void onEvent(Event event) {
        world.log().add(world.now(), id, event);
        world.invariants().reported(this, event);
    }

    String id() {
        return id;
    }

    Spec spec() {
        return spec;
    }

    SimFeed feed() {
        return process.feed();
    }

    /** The time of the controller's own clock. */
    Instant clock() {
        return world.now().plus(clockOff);
    }

    boolean running() {
        return !down && !frozen;
    }

    boolean leads() {
        return world.election().holder().equals(id);
    }

    /** Runs one round and checks the invariants. */
    void round() {
        if (!running()) {
            return;
        }
        world.invariants().roundBegins(this);
        RoundView view = process.round();
        world.invariants().roundOver(this, view);
        if (process.lanes().paused()) {
            Duration pause = pauseWanted.orElseThrow();
            pauseWanted = Optional.empty();
            freeze(pause);
        }
    }

    /** The state after the newest round. */
    Optional<RoundView> view() {
        return process.loop().view();
    }

    void renew() {
        if (running() && !cutFromElection) {
            world.election().renew(id, world.now());
        }
    }

    void receive(Report report) {
        if (down || unheard.contains(report.vantage())) {
            return;
        }
        if (frozen) {
            // The report remains in a buffer until the controller reads it.
            waiting.put(report.vantage(), report);
        } else {
            if (feed().receive(report, clock())) {
                receivedAt.put(report.vantage(), world.now());
            }
        }
    }

    /** When the newest report of an agent arrived, in true time. */
    Instant receivedAt(VantageId vantage) {
        return receivedAt.getOrDefault(vantage, Instant.EPOCH);
    }

    /** Whether nothing prevents it from writing. */
    boolean couldWrite() {
        return running() && leads() && !cutFromDns && !cutFromElection;
    }

    /** Suspends the process, possibly during a write. */
    void freeze(Duration pause) {
        if (frozen || down) {
            return;
        }
        frozen = true;
        world.agenda().in(pause, this::thaw);
    }

    private void thaw() {
        if (process.lanes().paused()) {
            world.log().note(world.now(), id, "continues a write that it began before it was suspended");
            process.lanes().resume();
            world.invariants().resumed();
        }
        frozen = false;
        List<Report> buffered = List.copyOf(waiting.values());
        waiting.clear();
        buffered.forEach(this::receive);
    }

    /** Suspends the next write between read and send for this time. */
    void freezeInWrite(Duration pause) {
        pauseWanted = Optional.of(pause);
        process.lanes().pauseNext();
    }

    /** No write occurred to be suspended. */
    void cancelPause() {
        pauseWanted = Optional.empty();
        process.lanes().cancelPause();
    }

    void crash() {
        if (!frozen) {
            down = true;
        }
    }

    /** Starts a new process. Its memory is lost, and its disk too unless it is kept. */
    void start(boolean diskKept) {
        if (!down) {
            return;
        }
        down = false;
        if (!diskKept) {
            plans.lose();
        }
        pauseWanted = Optional.empty();
        process = newProcess();
        world.invariants().restarted(this);
    }

    /** The content of its store, which may be shared. */
    SortedMap<SteeredName, PlanStore.Memory> stored() {
        return plans.plans().all();
    }

    void reload(Spec next) {
        spec = next;
        process.loop().reload(next);
    }

    void setClock(Duration off) {
        clockOff = off;
    }

    void cutFromElection(boolean cut) {
        cutFromElection = cut;
    }

    void cutFromDns(boolean cut) {
        cutFromDns = cut;
    }

    void cutFrom(VantageId vantage) {
        unheard.add(vantage);
    }

    void reconnectVantages() {
        unheard.clear();
    }

    /** A lease whose fence cannot be raised without a connection to the election. */
    private final class Lease implements Leadership {
        private final Leadership inner;

        Lease(Leadership inner) {
            this.inner = inner;
        }

        @Override
        public Optional<Leadership.Lease> lease() {
            return inner.lease();
        }

        @Override
        public Optional<Leadership.Lease> raiseAbove(long fence) {
            return cutFromElection ? Optional.empty() : inner.raiseAbove(fence);
        }

        @Override
        public Sight seen() {
            return inner.seen();
        }

        @Override
        public void close() {
            inner.close();
        }
    }
}
