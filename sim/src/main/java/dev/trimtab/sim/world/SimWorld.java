package dev.trimtab.sim.world;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.port.BypassGate;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** What the controllers of a simulated installation share: the time, the zones, the election and the store. */
public class SimWorld {
    private final List<SimZone> zones;
    private final SimElection election = new SimElection();
    private final SimStore store = new SimStore();
    private final List<String> writers = new ArrayList<>();
    private Supplier<LoadSignals> signals = () -> LoadSignals.NONE;
    private BypassGate gate = BypassGate.NONE;
    private Instant now;

    /** A world with an empty zone at each provider. */
    public SimWorld(Collection<ProviderId> providers, Function<ProviderId, Capabilities> can, Instant start) {
        this.zones =
                providers.stream().map(id -> new SimZone(id, can.apply(id))).toList();
        this.now = start;
    }

    /** Puts what another controller knows of a name into the store, and its plan into all zones. */
    public void resume(NameView name) {
        name.publication().ifPresent(published -> {

            // With a lower fence than that of the plan, a controller would lose its lease at its first move.
            store.plans()
                    .putAll(
                            published.generation().fence(),
                            new TreeMap<>(Map.of(name.spec().name(), name.memory())));
            zones.forEach(zone -> zone.provider().begin(published.recordSet(name.spec(), SimController.OWNER)));
        });
    }

    /** Starts a controller that uses the shared store. */
    public SimController controller(String id, Spec spec, Consumer<Event> events) {
        return controller(id, spec, events, new SimFeed(), store);
    }

    /** Starts a controller with these reports and this store. */
    public SimController controller(String id, Spec spec, Consumer<Event> events, SimFeed feed, SimStore own) {
        SimLanes lanes = new SimLanes();
        List<SimProvider> providers = zones.stream()
                .map(zone -> new SimProvider(zone, zone::callResult, lanes::pausePoint, set -> writers.add(id)))
                .toList();
        SimController.Ports ports = new SimController.Ports(
                feed, own.plans(), own.interventions(), election.of(id, this::now), providers, lanes, this::now);
        return new SimController(this, id, spec, events.andThen(SimWorld::stopIfRoundFailed), ports);
    }

    /** The control loop only reports an exception and leaves DNS unchanged. A simulation would present that as a decision. */
    private static void stopIfRoundFailed(Event event) {
        if (event.type() == Event.Type.ROUND_FAILED) {
            throw new IllegalStateException(
                    "the simulated controller failed at " + event.at() + ": " + event.sentence());
        }
    }

    public Instant now() {
        return now;
    }

    public void now(Instant at) {
        now = at;
    }

    /** The zones in the order of their providers. */
    public List<SimZone> zones() {
        return zones;
    }

    public SimElection election() {
        return election;
    }

    public SimStore store() {
        return store;
    }

    /** Sets where controllers read demand and cache hit ratios. */
    public void signals(Supplier<LoadSignals> source) {
        signals = source;
    }

    LoadSignals signals() {
        return signals.get();
    }

    /** Sets the gates of origins for controllers that start later. */
    public void gate(BypassGate gates) {
        gate = gates;
    }

    BypassGate gate() {
        return gate;
    }

    /** The controller of each write that a zone accepted since the last call. */
    public List<String> writersSince() {
        List<String> since = List.copyOf(writers);
        writers.clear();
        return since;
    }
}
