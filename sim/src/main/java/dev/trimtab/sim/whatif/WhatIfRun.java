package dev.trimtab.sim.whatif;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.plan.NewOutage;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.sim.world.SimAgent;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** One name in a {@link SimWorld}, before, during and after a failure. Each region has a quorum of agents, and gates always open. */
final class WhatIfRun {
    private static final Duration STEP = Duration.ofMinutes(1);

    /** Caches count as warm after half an hour, and a limit may then allow more. So shares have settled only after this time. */
    private static final Duration QUIET = Duration.ofMinutes(35);

    private static final Duration FAILING_MAX = Duration.ofHours(6);
    private static final Duration RETURNING_MAX = Duration.ofHours(24);

    private static final ProbeId PAGE = new ProbeId("page");
    private static final PhaseDurations QUICK = new PhaseDurations(0, 0, 0, 0, 1_000);

    private final NameSpec name;
    private final SimWorld world;
    private final SimController controller;
    private final List<CheckId> checks;
    private final Map<VantageSpec, SimAgent> agents = new LinkedHashMap<>();
    private Optional<WhatIf.Failure> failure = Optional.empty();
    private Instant probedAt;

    /** Starts without records. */
    WhatIfRun(
            Spec spec,
            NameSpec configured,
            List<RegionId> regions,
            Function<ProviderId, Capabilities> can,
            Instant start) {
        this.name = configured.asAutomatic();
        Spec.Draft alone = spec.draft();
        alone.names = new TreeMap<>(Map.of(name.name(), name));
        alone.controlGroup = List.of();
        alone.probes.clear();
        alone.vantages.clear();
        for (RegionId region : regions) {
            for (int network = 1; network <= name.quorum().reporting(); network++) {
                VantageId id = new VantageId("agent-" + agents.size());
                VantageSpec vantage = new VantageSpec(id, region, new Network(network), Optional.empty());
                alone.vantages.put(id, vantage);
                agents.put(vantage, new SimAgent(id, 1));
            }
        }
        this.checks = name.targets().stream()
                .map(target -> new CheckId(
                        new TargetId(name.name(), target.cdn()), name.hosts().getFirst(), PAGE, AddressFamily.V4))
                .toList();
        this.world = new SimWorld(name.providers(), can, start);
        world.gate((origin, bypass, request, token, timeout) -> new OriginGate.Answer.Accepted());
        this.controller = world.controller("whatif", alone.build(), event -> {
            if (event.type() == Event.Type.ROUND_FAILED) {
                throw new IllegalStateException(event.sentence());
            }
        });
        this.probedAt = start;
    }

    /** Continues from the state of another run, with enough passed probes for all targets to be healthy. */
    void resume(NameView earlier) {
        world.resume(earlier);
        round(name.detect().interval().multipliedBy(name.detect().rise()));
        round(name.detect().window());
    }

    /** Begins the failure, and runs until the controller has reacted. Returns its first move, or the decision against one. */
    Decision fail(WhatIf.Failure what) {
        failure = Optional.of(what);
        round(name.detect().interval().multipliedBy(name.detect().fall()));
        Decision first = seen().decision();
        // A failover may wait for the reports of other regions, and for a gate.
        do {
            round(NewOutage.REPORTS_ARRIVE);
            first = first.writes() ? first : seen().decision();
        } while (view().gates().values().stream().anyMatch(OriginGate.Opening.class::isInstance));
        return first;
    }

    /** Runs until the shares stop changing. */
    void settle() {
        Instant end = now().plus(FAILING_MAX);
        Instant quietSince = now();
        while (now().isBefore(end) && now().isBefore(quietSince.plus(QUIET))) {
            round(STEP);
            quietSince = changedSince(quietSince).orElse(quietSince);
        }
    }

    /** Ends the failure, and returns the time until these shares are back; empty if that takes more than a day. */
    Optional<Duration> restore(SortedMap<RegionId, Shares> before) {
        failure = Optional.empty();
        Instant mended = now();
        while (!shares().equals(before)) {
            if (now().isAfter(mended.plus(RETURNING_MAX))) {
                return Optional.empty();
            }
            round(STEP);
        }
        return Optional.of(Duration.between(mended, now()));
    }

    /** The time of the last change, unless that was earlier. */
    Optional<Instant> changedSince(Instant from) {
        return seen().publication().map(Publication::at).filter(at -> !at.isBefore(from));
    }

    SortedMap<RegionId, Shares> shares() {
        return seen().publication().map(published -> published.plan().shares()).orElseGet(TreeMap::new);
    }

    NameView seen() {
        return view().names().firstEntry().getValue();
    }

    private RoundView view() {
        return controller.loop().view().orElseThrow();
    }

    Instant now() {
        return world.now();
    }

    /** Lets time pass, in which the agents probe, and then runs one round. */
    private void round(Duration after) {
        Instant at = now().plus(after);
        Duration interval = name.detect().interval();
        long probes = Duration.between(probedAt, at).dividedBy(interval);
        probedAt = probedAt.plus(interval.multipliedBy(probes));
        agents.forEach((vantage, agent) -> {
            for (CheckId check : checks) {
                boolean fails = failure.filter(what -> what.hits(check.target().cdn(), vantage.region()))
                        .isPresent();
                Outcome outcome = fails ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass();
                ProbeResult result = new ProbeResult(check, ProbeResult.Turn.INTERVAL, outcome, QUICK, "simulated");
                for (long i = 0; i < probes; i++) {
                    agent.add(result);
                }
            }
            agent.ended(probedAt);
            controller.feed().receive(agent.report(at), at);
        });
        controller.lead(at);
    }
}
