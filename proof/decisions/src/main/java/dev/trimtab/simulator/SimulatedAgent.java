package dev.trimtab.simulator;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.sim.world.SimAgent;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** A {@link SimAgent} that probes every target once per interval, and may lie, be blind, stop or restart. */
final class SimulatedAgent {
    /** Old reports that can be replayed. */
    private static final int KEPT = 40;

    private static final int USUAL_MICROS = 80_000;

    /** Every failure is confirmed, however long the target has failed. */
    private static final int FALL = Integer.MAX_VALUE;

    private final VantageSpec place;
    private final GroundTruth groundTruth;
    private final SeededRandom random;
    private final List<CheckId> checks = new ArrayList<>();
    private final Deque<Report> old = new ArrayDeque<>();
    private long epoch;
    private SimAgent agent;
    private Behavior behavior = Behavior.HONEST;
    private Instant lastWrong = Instant.EPOCH;
    private Optional<CdnId> wrongFor = Optional.empty();

    /** The faults of an agent. */
    enum Behavior {
        HONEST,
        /** Reports the opposite of the true state for one CDN or all. */
        LYING,
        /**
         * The same for more agents than a quorum, so that users are moved off healthy targets. No seed selects this.
         */
        ERRING,
        /** Reaches no target and reports that its control group is unreachable. */
        BLIND,
        /** Reaches no target and reports failures of the targets; its control group is unreachable, too. */
        CUT_OFF,
        DEAD
    }

    SimulatedAgent(VantageSpec place, Spec spec, GroundTruth groundTruth, SeededRandom random, Instant now) {
        this.place = place;
        this.groundTruth = groundTruth;
        this.random = random;
        this.epoch = now.toEpochMilli();
        this.agent = new SimAgent(place.id(), epoch);
        for (NameSpec name : spec.names().values()) {
            for (TargetSpec target : name.targets()) {
                CdnKind kind = spec.cdn(target.cdn()).kind();
                if (kind == CdnKind.STATIC) {
                    // Sorry pages have no verdict.
                    continue;
                }
                boolean origin = kind == CdnKind.ORIGIN;
                checks.add(new CheckId(
                        new TargetId(name.name(), target.cdn()),
                        SimulatedInstallation.HOST,
                        origin ? SimulatedInstallation.ORIGIN_PROBE : SimulatedInstallation.PROBE,
                        AddressFamily.V4));
            }
        }
    }

    VantageSpec place() {
        return place;
    }

    void become(Behavior next, Optional<CdnId> about) {
        behavior = next;
        wrongFor = about;
    }

    /** Whether it has sent a wrong result since then. */
    boolean wrongSince(Instant then) {
        return !lastWrong.isBefore(then);
    }

    Behavior behavior() {
        return behavior;
    }

    /** Restarts the process: its memory is lost, and its epoch increases. */
    void restart(Instant now) {
        epoch = Math.max(epoch + 1, now.toEpochMilli());
        agent = new SimAgent(place.id(), epoch);
    }

    /** Probes all targets; empty for a stopped agent. */
    Optional<Report> probe(Instant now) {
        if (behavior == Behavior.DEAD) {
            return Optional.empty();
        }
        lastWrong = behavior == Behavior.LYING ? now : lastWrong;
        checks.forEach(check -> agent.probe(ProbeResult.Turn.INTERVAL, FALL, turn -> probe(check, turn, now)));
        agent.control(behavior == Behavior.CUT_OFF ? Report.Control.LOST : Report.Control.SEEN);
        Report report = agent.report(now);
        old.addLast(report);
        if (old.size() > KEPT) {
            old.removeFirst();
        }
        return Optional.of(report);
    }

    /** Earlier reports, oldest first. */
    List<Report> old() {
        return List.copyOf(old);
    }

    private ProbeResult probe(CheckId check, ProbeResult.Turn turn, Instant now) {
        Outcome outcome = outcome(check.target().cdn(), now);
        boolean answered = outcome instanceof Outcome.Pass;
        double factor = groundTruth.latency(check.target().cdn(), place.region(), now);
        int micros = answered ? (int) (USUAL_MICROS * factor * random.between(0.9, 1.1)) : 0;
        return new ProbeResult(check, turn, outcome, new PhaseDurations(0, 0, 0, 0, micros), "");
    }

    private Outcome outcome(CdnId cdn, Instant now) {
        return switch (behavior) {
            case HONEST -> groundTruth.probe(cdn, place.region(), random, now);
            case BLIND -> new Outcome.Blind();
            case CUT_OFF -> new Outcome.Fail(FailureClass.TIMEOUT);
            case LYING, ERRING -> wrongOutcome(cdn, now);
            case DEAD -> throw new IllegalStateException(place.id() + " is stopped but probes");
        };
    }

    private Outcome wrongOutcome(CdnId cdn, Instant now) {
        if (wrongFor.map(cdn::equals).orElse(true)) {
            boolean fails = groundTruth.fail(cdn, place.region(), now) > 0.5;
            return fails ? new Outcome.Pass() : new Outcome.Fail(FailureClass.STATUS);
        }
        return groundTruth.probe(cdn, place.region(), random, now);
    }
}
