package dev.trimtab.core.health;

import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** The state of every check at every agent, and which agents are trusted. Immutable. */
public final class HealthSnapshot {
    public static final HealthSnapshot NONE = new HealthSnapshot(new TreeMap<>(), Optional.empty(), Set.of());

    /** With fewer report lines than this, one thread is faster than several. */
    private static final int PARALLEL_LINES_MIN = 20_000;

    private final SortedMap<VantageId, AgentState> byVantage;
    private final Optional<Spec> spec;
    private final Set<SteeredName> changedNames;
    private final List<Voter> voters = new ArrayList<>();

    /** A trusted agent, and the number of its network, counted from 0. */
    private record Voter(AgentState agentState, int network) {}

    private HealthSnapshot(
            SortedMap<VantageId, AgentState> byVantage, Optional<Spec> spec, Set<SteeredName> changedNames) {
        this.byVantage = Collections.unmodifiableSortedMap(byVantage);
        this.spec = spec;
        this.changedNames = Collections.unmodifiableSet(changedNames);
        Map<Network, Integer> networks = new HashMap<>();
        for (AgentState agentState : byVantage.values()) {
            if (agentState.mute().isEmpty()) {
                int network = networks.computeIfAbsent(agentState.vantage().network(), added -> networks.size());
                voters.add(new Voter(agentState, network));
            }
        }
    }

    /**
     * The state after the newest reports. A report that is older than the last one of its agent is ignored. The first
     * report of a new agent process starts from UNKNOWN. The state of an agent without reports becomes stale, and is
     * dropped when the configuration changes.
     */
    public HealthSnapshot next(Spec configured, SortedMap<VantageId, ReceivedReport> reports, Instant now) {
        Set<SteeredName> changes = ConcurrentHashMap.newKeySet();
        Map<List<CheckId>, ReportLayout> newLayouts = new ConcurrentHashMap<>();
        SortedMap<VantageId, AgentState> next = new ConcurrentSkipListMap<>();
        // No agent depends on another here.
        Collection<VantageSpec> vantages = configured.vantages().values();
        (newLines(reports) < PARALLEL_LINES_MIN ? vantages.stream() : vantages.parallelStream())
                .forEach(vantage -> Optional.ofNullable(reports.get(vantage.id()))
                        .map(received -> next(configured, vantage, received, newLayouts, changes, now))
                        .or(() -> Optional.ofNullable(byVantage.get(vantage.id()))
                                .filter(silent -> silent.layout().isOf(configured))
                                .map(silent -> silent.aged(changes, now)))
                        .ifPresent(agentState -> next.put(vantage.id(), agentState)));
        boolean sameSpec = isOf(configured);
        if (sameSpec && next.equals(byVantage)) {
            return changedNames.isEmpty() ? this : new HealthSnapshot(byVantage, spec, Set.of());
        }
        SortedMap<VantageId, AgentState> checked = FaultyAgents.withMutes(configured, next, now);
        boolean all = !sameSpec || !trusted(byVantage).equals(trusted(checked));
        return new HealthSnapshot(
                checked, Optional.of(configured), all ? configured.names().keySet() : changes);
    }

    private AgentState next(
            Spec configured,
            VantageSpec vantage,
            ReceivedReport received,
            Map<List<CheckId>, ReportLayout> newLayouts,
            Set<SteeredName> changes,
            Instant now) {
        long arrivedAt = ClockSkewGuard.happened(received.at(), now).toEpochMilli();
        AgentState before = byVantage.get(vantage.id());
        // Another process may have started earlier: the feed accepts it again once a second one with the same identity
        // is silent.
        if (before == null || received.report().epoch() != before.report().epoch()) {
            changes.addAll(configured.names().keySet());
            ReportLayout layout = layout(configured, received.report(), newLayouts);
            return AgentState.first(vantage, layout, received.report(), arrivedAt, now);
        }
        boolean repeated = !received.report().newerThan(before.report());
        Report newest = repeated ? before.report() : received.report();
        boolean sameChecks = before.layout().isOf(configured)
                && newest.observations()
                        .checks()
                        .equals(before.report().observations().checks());
        if (!sameChecks) {
            changes.addAll(configured.names().keySet());
            return before.next(vantage, layout(configured, newest, newLayouts), newest, arrivedAt, now);
        }
        return repeated ? before.aged(changes, now) : before.next(newest, arrivedAt, changes, now);
    }

    /** The layout of a report. Agents with the same checks share one. */
    private ReportLayout layout(Spec configured, Report report, Map<List<CheckId>, ReportLayout> newLayouts) {
        List<CheckId> checks = report.observations().checks();
        return byVantage.values().stream()
                .map(AgentState::layout)
                .filter(known -> known.isOf(configured) && known.checks().equals(checks))
                .findFirst()
                .orElseGet(() -> newLayouts.computeIfAbsent(checks, list -> new ReportLayout(configured, list)));
    }

    @SuppressWarnings("ReferenceEquality") // identity is enough: a false negative only costs one more evaluation
    private boolean isOf(Spec configured) {
        return spec.filter(old -> old == configured).isPresent();
    }

    private long newLines(SortedMap<VantageId, ReceivedReport> reports) {
        return reports.entrySet().stream()
                .filter(entry -> Optional.ofNullable(byVantage.get(entry.getKey()))
                        .filter(known -> entry.getValue().report().newerThan(known.report()))
                        .isPresent())
                .mapToLong(entry -> entry.getValue().report().observations().size())
                .sum();
    }

    private static List<VantageId> trusted(SortedMap<VantageId, AgentState> all) {
        return all.entrySet().stream()
                .filter(vantage -> vantage.getValue().mute().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * The names whose {@link NameHealth} must be evaluated again. Every other name has only more passed probes since the
     * previous snapshot.
     */
    public Set<SteeredName> changedNames() {
        return changedNames;
    }

    /** Why an agent is muted; empty for a trusted one and for one without reports. */
    public Optional<AgentMute> mute(VantageId vantage) {
        return Optional.ofNullable(byVantage.get(vantage)).flatMap(AgentState::mute);
    }

    /** Why an agent cannot run any probe; empty when it can. */
    public Optional<AgentMute> cannotProbe(VantageId vantage) {
        return Optional.ofNullable(byVantage.get(vantage)).flatMap(AgentState::cannotProbe);
    }

    /** The checks of a name at all trusted agents, ordered by agent and address family. */
    List<CheckView> checks(SteeredName name) {
        List<CheckView> checks = new ArrayList<>();
        ReportLayout layout = null;
        int[] positions = {};
        for (Voter voter : voters) {
            AgentState agentState = voter.agentState();
            if (agentState.layout() != layout) {
                layout = agentState.layout();
                positions = layout.positions(name);
            }
            for (int position : positions) {
                checks.add(new CheckView(
                        agentState,
                        voter.network(),
                        position,
                        layout.check(position),
                        layout.kind(position),
                        agentState.checkState(position)));
            }
        }
        return checks;
    }
}
