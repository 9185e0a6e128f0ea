package dev.trimtab.core.control;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.health.AgentMute;
import dev.trimtab.core.health.HealthSnapshot;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.LoopPorts;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.sync.Synchronizer;
import dev.trimtab.core.sync.TestWrites;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads the ports at the start of a round, and raises events for a change of leader or of the agents that count. Used
 * only by the thread of the control loop.
 */
final class InputReader {
    /** A report that arrived slightly after the start of the round counts as current. */
    private static final Duration AHEAD_MAX = Duration.ofSeconds(1);

    private final LoopPorts ports;
    private final Synchronizer synchronizer;
    private final TestWrites testWrites;
    private HealthSnapshot health = HealthSnapshot.NONE;
    /** Fence of the lease in the last round. */
    private Optional<Long> fence = Optional.empty();

    InputReader(LoopPorts ports, Synchronizer synchronizer, TestWrites testWrites) {
        this.ports = ports;
        this.synchronizer = synchronizer;
        this.testWrites = testWrites;
    }

    /**
     * @param drills interventions of the drills in progress
     * @param lease from {@link #lease}
     * @param gates states of the gates of origins
     * @param recentFailovers recent changes of all names
     */
    RoundInput read(
            Spec spec,
            List<Intervention> drills,
            Optional<Leadership.Lease> lease,
            SortedMap<CdnId, OriginGate> gates,
            RecentFailovers recentFailovers,
            Instant now) {
        SortedMap<VantageId, ReceivedReport> reports = heardBy(now, ports.feed().newest());
        HealthSnapshot before = health;
        health = before.next(spec, reports, now);
        raiseMutes(spec, before, now);
        List<Intervention> interventions = new ArrayList<>(ports.interventions().get());
        interventions.addAll(drills);
        Interventions inForce = Interventions.at(now, interventions);
        testWrites.keep(spec, inForce, lease, now);
        return new RoundInput(
                spec,
                health,
                reports,
                heardByNetwork(spec, reports, health),
                inForce,
                lease,
                ports.signals().get(),
                gates,
                recentFailovers,
                testWrites.all(),
                ports.providers().get(),
                now);
    }

    /**
     * Removes reports with an arrival time in the future. The clock was ahead when they arrived, so their age is
     * unknown. Their agents count as silent until the next report.
     */
    private static SortedMap<VantageId, ReceivedReport> heardBy(
            Instant now, SortedMap<VantageId, ReceivedReport> newest) {
        TreeMap<VantageId, ReceivedReport> known = new TreeMap<>(newest);
        known.values().removeIf(received -> received.at().isAfter(now.plus(AHEAD_MAX)));
        return known;
    }

    /** Raises events for agents whose reports no longer count, and for those whose reports count again. */
    private void raiseMutes(Spec spec, HealthSnapshot before, Instant now) {
        if (before == health) {
            return;
        }
        for (VantageId vantage : spec.vantages().keySet()) {
            Optional<AgentMute> was = before.mute(vantage);
            Optional<AgentMute> is = health.mute(vantage);
            if (is.isPresent() && !is.map(AgentMute::why).equals(was.map(AgentMute::why))) {
                ports.events()
                        .accept(Event.of(
                                        Event.Type.VANTAGE_MUTED,
                                        now,
                                        "reports of " + vantage + " do not count: "
                                                + is.get().reason())
                                .with("vantage", vantage)
                                .with("why", is.get().why()));
            } else if (is.isEmpty() && was.isPresent()) {
                ports.events()
                        .accept(Event.of(
                                        Event.Type.VANTAGE_UNMUTED,
                                        now,
                                        "reports of " + vantage + " count again; its health data starts from UNKNOWN")
                                .with("vantage", vantage));
            }
        }
    }

    /** Arrival time of the newest report of each network, the newest first. Only reports that count. */
    private static List<Instant> heardByNetwork(
            Spec spec, SortedMap<VantageId, ReceivedReport> reports, HealthSnapshot health) {
        TreeMap<Network, Instant> newest = new TreeMap<>();
        reports.forEach((id, received) -> {
            VantageSpec vantage = spec.vantages().get(id);
            if (vantage != null && health.mute(id).isEmpty()) {
                newest.merge(vantage.network(), received.at(), (a, b) -> a.isAfter(b) ? a : b);
            }
        });
        return newest.values().stream().sorted(Comparator.reverseOrder()).toList();
    }

    /** The lease, if this controller leads. Reports a change of leader before the leader's first decisions. */
    Optional<Leadership.Lease> lease(Instant now) {
        Optional<Leadership.Lease> lease = sufficientLease(now);
        Optional<Long> held = lease.map(Leadership.Lease::fence);
        if (!held.equals(fence)) {
            fence.ifPresent(lost -> raiseLost(lost, now));
            held.ifPresent(gained -> raiseGained(gained, now));
            fence = held;
        }
        return lease;
    }

    /**
     * Returns the lease if its fence is higher than every mark of ours and not lower than that of any leader who has
     * written to the store. Tries to raise the fence otherwise. Without a sufficient fence this controller is not the
     * leader.
     */
    private Optional<Leadership.Lease> sufficientLease(Instant now) {
        Optional<Leadership.Lease> held = ports.leadership().lease();
        long seen = Math.max(synchronizer.highestFenceSeen(), ports.plans().highestFence() - 1);
        if (held.isEmpty() || held.get().fence() > seen) {
            return held;
        }
        return synchronizer.mayRaiseFence(now) ? ports.leadership().raiseAbove(seen) : Optional.empty();
    }

    private void raiseLost(long lost, Instant now) {
        Leadership.Sight seen = ports.leadership().seen();
        String sentence = "this controller is no longer leader with fence " + lost + " and writes nothing: ";
        ports.events()
                .accept(Event.of(Event.Type.LEADERSHIP_LOST, now, sentence + seen.sentence())
                        .with("fence", lost)
                        .with("leader", seen.leader().orElse("unknown")));
    }

    private void raiseGained(long gained, Instant now) {
        Leadership.Sight seen = ports.leadership().seen();
        // The election may still show the previous leader.
        String details = seen.fence() == gained ? ": " + seen.sentence() : "";
        ports.events()
                .accept(Event.of(
                                Event.Type.LEADERSHIP_GAINED,
                                now,
                                "this controller is leader with fence " + gained + details)
                        .with("fence", gained));
    }
}
