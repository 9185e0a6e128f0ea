package dev.trimtab.core.control;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.WriteLanes;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Failures besides those of providers: slow gates, and ports that fail in the middle of a round. */
public final class Trouble implements WriteLanes {
    private static final String REFUSAL = "the journal refuses the event";

    /** Requests to a gate wait here while it is slow. */
    public final List<Runnable> waiting = new ArrayList<>();

    public boolean gateIsSlow;
    /** Writes and reads of providers wait, too. */
    public boolean providerIsSlow;
    /** Providers that are never slow. */
    final Set<ProviderId> quick = new TreeSet<>();
    /** An event of this type is refused once. */
    public Optional<Event.Type> failsOn = Optional.empty();

    /** Urgency of the started writes. */
    public final Set<Urgency> urgencies = EnumSet.noneOf(Urgency.class);

    /** Names whose offers were kept for one more round. */
    final Set<SteeredName> repeated = new TreeSet<>();

    private final Map<Event.Type, Runnable> actions = new EnumMap<>(Event.Type.class);

    @Override
    public boolean start(ProviderId provider, SteeredName name, Urgency urgency, Runnable write) {
        urgencies.add(urgency);
        return run(providerIsSlow && !quick.contains(provider), write);
    }

    @Override
    public void repeat(ProviderId provider, SteeredName name) {
        repeated.add(name);
    }

    @Override
    public boolean verify(ProviderId provider, SteeredName name, Runnable asking) {
        asking.run();
        return true;
    }

    @Override
    public boolean ask(CdnId gate, Runnable asking) {
        return run(gateIsSlow, asking);
    }

    /** The first request to a slow one waits, and the second finds its lane busy. Everything else runs immediately. */
    private boolean run(boolean slow, Runnable what) {
        if (slow) {
            return waiting.isEmpty() && waiting.add(what);
        }
        what.run();
        return true;
    }

    /** Does this whenever such an event is reported, also in the middle of a write. */
    public void after(Event.Type type, Runnable action) {
        actions.put(type, action);
    }

    /** Fails the test after an exception that it did not cause. The control loop only reports those. */
    public void add(List<Event> events, Event event) {
        if (event.type() == Event.Type.ROUND_FAILED
                && event.sentence().contains("Exception")
                && !event.sentence().endsWith(REFUSAL)) {
            throw new AssertionError(event.sentence());
        }
        events.add(event);
        actions.getOrDefault(event.type(), () -> {}).run();
        if (failsOn.filter(event.type()::equals).isPresent()) {
            failsOn = Optional.empty();
            throw new IllegalStateException(REFUSAL);
        }
    }
}
