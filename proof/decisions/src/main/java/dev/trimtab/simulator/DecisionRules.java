package dev.trimtab.simulator;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.spec.Voters;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks every decision to write against the true state and against the reports that the controller may have received.
 */
final class DecisionRules {
    /** Evidence of half an hour can justify a partial move. The rest is time for reporting, evaluating and deciding. */
    private static final Duration EVIDENCE = Duration.ofMinutes(35);

    private static final Duration HOUR = Duration.ofHours(1);

    private final SeededWorld world;
    private final Consumer<String> broken;
    private final Map<String, Plan> published = new HashMap<>();
    private final Map<SteeredName, Deque<Instant>> changes = new HashMap<>();
    private final Deque<Instant> memoryBreaks = new ArrayDeque<>();
    /** The shares before the newest counted change of a name, as long as DNS has answered no others. */
    private final Map<SteeredName, Plan> stillServed = new HashMap<>();

    /** What DNS answered after the last round of any controller. */
    private final Map<SteeredName, Plan> servedBefore = new HashMap<>();

    DecisionRules(SeededWorld world, Consumer<String> broken) {
        this.world = world;
        this.broken = broken;
    }

    /**
     * After a restart, a controller continues with its stored plans, which may include one that was decided but not
     * written yet.
     */
    void restarted(SimulatedController controller) {
        published.keySet().removeIf(key -> key.startsWith(controller.id() + " "));
        controller
                .stored()
                .forEach((name, memory) -> memory.publication()
                        .ifPresent(last -> published.put(controller.id() + " " + name, last.plan())));
    }

    void memoryBroken() {
        memoryBreaks.addLast(world.now());
    }

    void remember(SimulatedController controller, RoundView round) {
        stillServed.values().removeIf(plan -> !served(plan));
        round.names()
                .keySet()
                .forEach(id -> world.invariants().servedPlan(id).ifPresent(plan -> servedBefore.put(id, plan)));
        round.names()
                .forEach((id, name) ->
                        name.publication().ifPresent(now -> published.put(controller.id() + " " + id, now.plan())));
    }

    void written(SimulatedController controller, RoundView round, NameView name) {
        Decision decision = name.decision();
        if (decision.because().isBlank()) {
            broken.accept("a decision for " + name.spec().name() + " without a reason");
        }
        Interventions inForce = Interventions.at(
                controller.clock(), world.store().interventions().all());
        operators(name, inForce);
        perHour(name);
        Plan wanted = decision.wanted().orElseThrow();
        SteeredName id = name.spec().name();
        // The last plan may have been withdrawn in the same round, and the new one written already.
        Optional<Plan> before = decision.current()
                .filter(from -> served(from)
                        || Optional.ofNullable(servedBefore.get(id))
                                .filter(from::roundsTo)
                                .isPresent())
                .or(() -> Optional.ofNullable(published.get(controller.id() + " " + id)))
                .or(() -> world.invariants().servedPlan(id));
        if (decision.move() != Move.OPERATOR) {
            quorumReported(controller, round.spec(), name, wanted, before);
        }
        if (decision.move() == Move.ESCAPE) {
            before.ifPresent(old -> sourceFailed(round.spec(), name, old, wanted, inForce));
        }
    }

    private boolean served(Plan plan) {
        return world.invariants().servedPlan(plan.name()).filter(plan::roundsTo).isPresent();
    }

    /**
     * An intervention is effective from its start to its end, by the clock of the controller that applies it. A freeze
     * stops automation.
     */
    private void operators(NameView name, Interventions inForce) {
        SteeredName id = name.spec().name();
        boolean intervention = inForce.changeSharesOf(id);
        if (name.decision().move() == Move.OPERATOR && !intervention) {
            broken.accept("an operator's move of " + id + " without an active intervention");
        }
        if (name.decision().move() == Move.OPERATOR) {
            rideAlong(name, inForce);
        }
        boolean frozen =
                inForce.freezeOf(id, Intervention.Freeze.Scope.EVERYTHING).isPresent();
        if (frozen && name.decision().move() != Move.OPERATOR) {
            broken.accept(id + " is frozen, but automation decided to write");
        }
        if (name.spec().automation() != Automation.AUTO && name.decision().move() != Move.OPERATOR) {
            broken.accept(id + " is in mode " + name.spec().automation() + ", but automation decided to write");
        }
    }

    /**
     * An operator's move may change only what the operator requested. All other changes need their own justification.
     */
    private void rideAlong(NameView name, Interventions inForce) {
        SteeredName id = name.spec().name();
        Optional<Plan> current = name.decision().current();
        Plan wanted = name.decision().wanted().orElseThrow();
        for (RegionId region : wanted.shares().keySet()) {
            boolean changes = current.map(old -> !old.in(region).equals(wanted.in(region)))
                    .orElse(false);
            boolean asked = inForce.pinOf(id, region).isPresent()
                    || name.spec().targets().stream()
                            .anyMatch(target ->
                                    inForce.drainOf(id, region, target.cdn()).isPresent());
            if (changes && !asked) {
                broken.accept("an operator's move of " + id + " changed " + region
                        + ", for which the operator requested nothing");
            }
        }
    }

    /**
     * The change budget, counted over all controllers by the true time. Failovers from a failing CDN are not limited. A change
     * that was withdrawn before it reached DNS does not count.
     */
    private void perHour(NameView name) {
        Set<CdnId> failing = name.decision().failingWithUsers();
        if (name.decision().move() == Move.ESCAPE
                && name.decision().loses().stream().anyMatch(failing::contains)) {
            return;
        }
        Instant now = world.now();
        Deque<Instant> recent = changes.computeIfAbsent(name.spec().name(), id -> new ArrayDeque<>());
        Plan unchanged = stillServed.remove(name.spec().name());
        name.decision().current().ifPresent(from -> {
            if (unchanged != null && unchanged.sameSharesAs(from)) {
                recent.pollLast();
            }
            stillServed.put(from.name(), from);
        });
        recent.addLast(now);
        while (!recent.isEmpty() && !recent.getFirst().isAfter(now.minus(HOUR))) {
            recent.removeFirst();
        }
        while (!memoryBreaks.isEmpty() && !memoryBreaks.getFirst().isAfter(now.minus(HOUR))) {
            memoryBreaks.removeFirst();
        }
        int limit = name.spec().limits().changesPerHour() * (1 + memoryBreaks.size());
        if (recent.size() > limit) {
            broken.accept(recent.size() + " changes of " + name.spec().name() + " within an hour, limit " + limit);
        }
    }

    /** Automation changes nothing unless enough networks have reported recently (quorum). */
    private void quorumReported(
            SimulatedController controller, Spec spec, NameView name, Plan wanted, Optional<Plan> before) {
        Duration old = name.spec().detect().staleAfter().plus(world.setting().round());
        for (RegionId region : wanted.shares().keySet()) {
            if (before.map(plan -> plan.in(region).equals(wanted.in(region))).orElse(false)) {
                continue;
            }
            int networks = reportingNetworks(controller, spec, new Voters(region, name.regions()), old)
                    .size();
            if (networks < name.spec().quorum().reporting()) {
                broken.accept("shares of " + name.spec().name() + " in " + region + " moved, and " + networks
                        + " networks reported within " + old.toSeconds() + " s; "
                        + name.spec().quorum().reporting() + " are needed");
            }
        }
    }

    /** Whether a controller has a quorum for a name in all regions. Without a quorum automation writes nothing. */
    boolean hasQuorum(SimulatedController controller, SteeredName name) {
        NameSpec spec = controller.spec().names().get(name);
        return spec != null
                && spec.regions().stream()
                        .allMatch(region -> reportingNetworks(
                                                controller,
                                                controller.spec(),
                                                new Voters(region, spec.regions()),
                                                spec.detect().staleAfter())
                                        .size()
                                >= spec.quorum().reporting());
    }

    private Set<Network> reportingNetworks(SimulatedController controller, Spec spec, Voters voters, Duration within) {
        Set<VantageId> electorate = new HashSet<>();
        voters.among(spec.vantages().values()).forEach(vantage -> electorate.add(vantage.id()));
        Set<Network> networks = new HashSet<>();
        for (Map.Entry<VantageId, ReceivedReport> entry :
                controller.feed().newest().entrySet()) {
            VantageSpec vantage = spec.vantages().get(entry.getKey());
            boolean lately =
                    !controller.receivedAt(entry.getKey()).isBefore(world.now().minus(within));
            if (vantage != null && electorate.contains(entry.getKey()) && lately) {
                networks.add(vantage.network());
            }
        }
        return networks;
    }

    /**
     * As long as fewer networks than a quorum send wrong reports, a failover must leave a target that was really
     * failing. Networks that were wrong one after another count together, because evidence covers half an hour.
     */
    private void sourceFailed(Spec spec, NameView name, Plan before, Plan wanted, Interventions inForce) {
        NameSpec ofName = name.spec();
        Set<Network> wrongNetworks = new HashSet<>();
        for (SimulatedAgent vantage : world.vantages()) {
            if (vantage.wrongSince(world.now().minus(EVIDENCE))) {
                wrongNetworks.add(vantage.place().network());
            }
        }
        if (wrongNetworks.size() >= ofName.quorum().networks()) {
            return;
        }
        boolean leftFailing = false;
        StringBuilder left = new StringBuilder();
        for (RegionId region : wanted.shares().keySet()) {
            for (TargetSpec target : ofName.targets()) {
                CdnId cdn = target.cdn();
                if (wanted.in(region).of(cdn) < before.in(region).of(cdn)) {
                    // Leaving a sorry page is always right.
                    leftFailing |= world.groundTruth().badWithin(cdn, EVIDENCE, world.now())
                            || spec.cdn(cdn).kind() == CdnKind.STATIC
                            || inForce.drainOf(ofName.name(), region, cdn).isPresent();
                    left.append(' ').append(Invariants.at(cdn, region));
                }
            }
        }
        if (!left.isEmpty() && !leftFailing) {
            broken.accept("a failover of " + ofName.name() + " left targets that were healthy all the time:" + left
                    + "; " + name.decision().because());
        }
    }
}
