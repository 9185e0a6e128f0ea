package dev.trimtab.simulator;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Users must not stay on an UNHEALTHY target while another target is proven to work and has free capacity. Only an
 * operator, a missing quorum or a DNS provider that accepts no writes may keep them there, and a safety rule for at
 * most one minute.
 */
final class FailoverRules {
    /** A target that users left within this time may have to be healthy for up to one TTL before they return. */
    private static final Duration JUST_LEFT = Duration.ofMinutes(5);

    /** Tolerance beyond the permitted delays: two rounds and the delivery of a report. */
    private static final Duration MARGIN = Duration.ofSeconds(15);

    private final SeededWorld world;
    private final DecisionRules decisions;
    private final Consumer<String> broken;

    /** Since when users could have been moved, by controller, name, region and CDN. */
    private final Map<String, Instant> freeSince = new TreeMap<>();

    FailoverRules(SeededWorld world, DecisionRules decisions, Consumer<String> broken) {
        this.world = world;
        this.decisions = decisions;
        this.broken = broken;
    }

    void roundOver(SimulatedController controller, RoundView round) {
        Set<String> free = new HashSet<>();
        Interventions inForce = Interventions.at(
                controller.clock(), world.store().interventions().all());
        for (NameView name : round.names().values()) {
            if (round.lease().isPresent() && mayMove(controller, name, inForce)) {
                name.verdicts()
                        .forEach((region, verdicts) -> verdicts.values().stream()
                                .filter(verdict -> share(name, verdict) > 0)
                                .filter(verdict -> verdict.state() == Verdict.State.UNHEALTHY)
                                .forEach(verdict -> destination(controller, round.spec(), name, verdict, inForce)
                                        .ifPresent(better -> {
                                            String who = controller.id() + " "
                                                    + name.spec().name() + " " + region + " "
                                                    + verdict.target().cdn();
                                            free.add(who);
                                            stay(
                                                    freeSince.computeIfAbsent(who, key -> world.now()),
                                                    name,
                                                    verdict,
                                                    better);
                                        })));
            }
        }
        freeSince.keySet().removeIf(who -> who.startsWith(controller.id() + " ") && !free.contains(who));
    }

    private void stay(Instant since, NameView name, Verdict failing, CdnId better) {
        Duration most = RecentFailovers.WINDOW.plus(name.spec().ttl()).plus(MARGIN);
        if (world.now().isAfter(since.plus(most))) {
            broken.accept(Shares.percent(share(name, failing)) + " of the users of "
                    + name.spec().name() + " stay on "
                    + Invariants.at(failing.target().cdn(), failing.region())
                    + ", which is failing, for "
                    + Duration.between(since, world.now()).toSeconds() + " s while " + better
                    + " is proven to work and has free capacity: "
                    + name.decision().disposition() + ", "
                    + name.decision().sentence() + ", " + name.decision().heldBy());
        }
    }

    private static int share(NameView name, Verdict verdict) {
        return name.publication()
                .map(published -> published
                        .plan()
                        .in(verdict.region())
                        .of(verdict.target().cdn()))
                .orElse(0);
    }

    /** Whether automation may move the name. */
    private boolean mayMove(SimulatedController controller, NameView name, Interventions inForce) {
        SteeredName id = name.spec().name();
        Set<ProviderId> lost = name.context().unwritableProviders();
        return !id.equals(SimulatedInstallation.FOREIGN)
                && name.spec().steered()
                && name.spec().automation() == Automation.AUTO
                && inForce.freezeOf(id, Intervention.Freeze.Scope.EVERYTHING).isEmpty()
                && name.spec().providers().stream().noneMatch(lost::contains)
                && decisions.hasQuorum(controller, id);
    }

    /** Another edge that can take all users of the failing targets. */
    private Optional<CdnId> destination(
            SimulatedController controller, Spec spec, NameView name, Verdict failing, Interventions inForce) {
        SteeredName id = name.spec().name();
        RegionId region = failing.region();
        boolean counted =
                spec.cdns().values().stream().anyMatch(cdn -> cdn.cache().isPresent());
        if (counted || inForce.pinOf(id, region).isPresent()) {
            return Optional.empty();
        }
        return name.spec().targets().stream()
                .map(TargetSpec::cdn)
                .filter(cdn -> !cdn.equals(failing.target().cdn()))
                .filter(cdn -> hasRoom(spec, name, cdn))
                .filter(cdn -> inForce.drainOf(id, region, cdn).isEmpty())
                .filter(cdn -> rested(controller, name, region, cdn))
                .filter(cdn -> name.verdict(region, cdn)
                        .filter(verdict -> verdict.state() == Verdict.State.HEALTHY)
                        .filter(verdict ->
                                verdict.proof().covers(failing.target().cdn()))
                        .isPresent())
                .findFirst();
    }

    /** The engine may leave a twentieth of the limit free. */
    private boolean hasRoom(Spec spec, NameView name, CdnId cdn) {
        CdnSpec edge = spec.cdn(cdn);
        if (edge.kind() != CdnKind.EDGE) {
            return false;
        }
        double comes = 0;
        double all = name.verdicts().keySet().stream()
                .mapToDouble(region -> users(spec, region))
                .sum();
        for (Map.Entry<RegionId, SortedMap<CdnId, Verdict>> region :
                name.verdicts().entrySet()) {
            // The regions of this name contain all of its users. If their shares are not configured, each region may
            // contain all users.
            double users = all == 0 ? 1 : users(spec, region.getKey()) / all;
            for (Verdict verdict : region.getValue().values()) {
                if (verdict.target().cdn().equals(cdn) || verdict.state() == Verdict.State.UNHEALTHY) {
                    comes += users * share(name, verdict);
                }
            }
        }
        double demand = Math.max(1, world.groundTruth().signals().demand());
        return edge.usableShareBp() == Shares.WHOLE || comes * demand <= edge.usableShareBp() * 0.95;
    }

    private static double users(Spec spec, RegionId region) {
        return Optional.ofNullable(spec.regions().get(region))
                .map(part -> (double) part.usersBp())
                .orElse(0.0);
    }

    private static boolean rested(SimulatedController controller, NameView name, RegionId region, CdnId cdn) {
        return !(name.targetStates().of(region, cdn).state() instanceof TargetState.Out out)
                || !controller.clock().isBefore(out.since().plus(JUST_LEFT))
                || out.cleanSince()
                        .filter(clean -> !controller
                                .clock()
                                .isBefore(clean.plus(name.spec().ttl())))
                        .isPresent();
    }
}
