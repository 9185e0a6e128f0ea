package dev.trimtab.sim.whatif;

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
import dev.trimtab.core.safety.SafetyReview;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.spec.Voters;
import dev.trimtab.core.status.NameView;
import dev.trimtab.sim.world.SimAgent;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** One name in a {@link SimWorld}, before, during and after a failure. Each region has at least a quorum of agents, and all gates are open. */
final class WhatIfRun {
    private static final Duration STEP = Duration.ofMinutes(1);

    /** Caches count as warm after half an hour, and a limit may then allow more. */
    private static final Duration CACHES_WARM = Duration.ofMinutes(30);

    /** Shares have settled when they outlast the longest wait by this time. */
    private static final Duration QUIET = Duration.ofMinutes(5);

    /** Probes of one check in one round, beside those for {@code rise} or {@code fall}. More equal results change no verdict. */
    private static final int PROBES_MAX = 60;

    private static final Duration FAILING_MAX = Duration.ofHours(6);
    private static final Duration RETURNING_MAX = Duration.ofHours(24);

    private static final ProbeId PAGE = new ProbeId("page");
    private static final PhaseDurations QUICK = new PhaseDurations(0, 0, 0, 0, 1_000);

    private final NameSpec name;
    private final Duration longestWait;
    private final SimWorld world;
    private final SimController controller;
    private final List<CheckId> checks;
    private final Map<VantageSpec, SimAgent> agents = new LinkedHashMap<>();
    private Optional<WhatIf.Failure> failure = Optional.empty();
    private Instant probedAt;

    WhatIfRun(
            Spec spec,
            NameSpec configured,
            List<RegionId> regions,
            Function<ProviderId, Capabilities> can,
            Instant start) {
        this.name = configured.asAutomatic();
        this.longestWait = longestWait(spec, name);
        Spec.Draft alone = spec.draft();
        alone.cdns.replaceAll((id, cdn) -> cdn.withoutGate());
        alone.names = new TreeMap<>(Map.of(name.name(), name));
        alone.controlGroup = List.of();
        alone.probes.clear();
        alone.vantages.clear();
        for (RegionId region : regions) {
            long networks = new Voters(region, regions)
                    .among(spec.vantages().values()).stream()
                            .map(VantageSpec::network)
                            .distinct()
                            .count();
            for (int network = 1; network <= Math.max(networks, name.quorum().reporting()); network++) {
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
        this.controller = world.controller("whatif", alone.build(), event -> {});
        this.probedAt = start;
    }

    /** The longest time after which shares may change without any news. A sorry page also waits for further probes. */
    private static Duration longestWait(Spec spec, NameSpec name) {
        List<Duration> waits =
                new ArrayList<>(List.of(CACHES_WARM, name.detect().staleAfter()));
        spec.safetyRules().forEach(rule -> waits.add(rule.lasting()));
        name.targets().forEach(target -> waits.add(spec.cdn(target.cdn()).sorryAfter()));
        return Collections.max(waits);
    }

    /** Starts with an empty zone, and runs until the first shares have settled. */
    void start() {
        untilHealthy();
        settle();
    }

    /** Starts with the plan of another run. Waits until the conditions of rules have lasted, and the hourly budget is unused. */
    void resume(NameView earlier) {
        world.resume(earlier);
        untilHealthy();
        round(Collections.max(List.of(SafetyReview.HOUR, longestWait)));
    }

    private void untilHealthy() {
        round(name.detect().interval().multipliedBy(name.detect().rise()));
    }

    /** Begins the failure, and runs until the controller has reacted. Returns its first move, or its last decision against one. */
    Decision fail(WhatIf.Failure what) {
        failure = Optional.of(what);
        round(name.detect().interval().multipliedBy(name.detect().fall()));
        Decision atVerdict = seen().decision();
        // Agents probe again at once, and a failover may wait for these reports.
        probe(ProbeResult.Turn.SUSPICION, 1, now().plus(NewOutage.REPORTS_ARRIVE.dividedBy(2)));
        round(NewOutage.REPORTS_ARRIVE);
        return atVerdict.writes() ? atVerdict : seen().decision();
    }

    /** Runs until the shares stop changing. */
    void settle() {
        Instant end = now().plus(FAILING_MAX);
        Instant quietSince = now();
        while (now().isBefore(end)
                && now().isBefore(quietSince.plus(longestWait).plus(QUIET))) {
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
        return controller.loop().view().orElseThrow().names().firstEntry().getValue();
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
        int enough = PROBES_MAX + Math.max(name.detect().rise(), name.detect().fall());
        probe(ProbeResult.Turn.INTERVAL, Math.min(probes, enough), probedAt);
        agents.values().forEach(agent -> controller.feed().receive(agent.report(at), at));
        controller.lead(at);
    }

    private void probe(ProbeResult.Turn turn, long times, Instant ended) {
        agents.forEach((vantage, agent) -> {
            for (CheckId check : checks) {
                boolean fails = failure.filter(what -> what.hits(check.target().cdn(), vantage.region()))
                        .isPresent();
                Outcome outcome = fails ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass();
                ProbeResult result = new ProbeResult(check, turn, outcome, QUICK, "simulated");
                for (long i = 0; i < times; i++) {
                    agent.add(result);
                }
            }
            agent.ended(ended);
        });
    }
}
