package dev.trimtab.core.control;

import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.health.AgentMute;
import dev.trimtab.core.health.HealthSnapshot;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.ObservationFeed;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.TestWriteHistory;
import dev.trimtab.core.sync.TestWrites;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Everything from outside that a round depends on, as it was when the round began.
 *
 * @param reports the newest report of each agent
 * @param heard arrival time of the newest report of each network, the newest first; only reports that count
 * @param gates gates of origins
 * @param recentFailovers recent changes of all names
 * @param testWrites results of test writes; empty on a controller that is not the leader
 * @param providers providers that can be read and written
 */
record RoundInput(
        Spec spec,
        HealthSnapshot health,
        SortedMap<VantageId, ReceivedReport> reports,
        List<Instant> heard,
        Interventions interventions,
        Optional<Leadership.Lease> lease,
        LoadSignals signals,
        SortedMap<CdnId, OriginGate> gates,
        RecentFailovers recentFailovers,
        SortedMap<ProviderId, TestWriteHistory> testWrites,
        SortedMap<ProviderId, DnsProvider> providers,
        Instant now) {
    /** Fence of the lease; empty on a controller that is not the leader. */
    Optional<Long> fence() {
        return lease.map(Leadership.Lease::fence);
    }

    /** Names whose health may have changed since the previous round. */
    Set<SteeredName> changedNames() {
        return health.changedNames();
    }

    /** The providers of a name, in the order of their ids. */
    List<DnsProvider> providersOf(NameSpec name) {
        List<DnsProvider> own = new ArrayList<>(name.providers().size());
        for (DnsProvider provider : providers.values()) {
            if (name.providers().contains(provider.id())) {
                own.add(provider);
            }
        }
        return own;
    }

    /**
     * Whether nothing has changed that concerns every name. False when the clock went back, because times that names
     * wait for are then wrong.
     */
    boolean sameForAllNames(RoundInput next) {
        return sameSetup(next)
                && signals.equals(next.signals)
                && TestWrites.lost(testWrites).equals(TestWrites.lost(next.testWrites))
                && gates.equals(next.gates);
    }

    /** Whether configuration, providers and leader are the same, and the clock did not go back. */
    private boolean sameSetup(RoundInput next) {
        return spec.equals(next.spec)
                && providers.equals(next.providers)
                && fence().equals(next.fence())
                && !next.now.isBefore(now);
    }

    /**
     * The names that this round may leave to the next one. Not those with a new configuration, leader or intervention: drills and
     * the API expect that one round shows the whole effect of such a change.
     */
    Predicate<NameSpec> mayPostpone(RoundInput before) {
        boolean same = before.sameSetup(this);
        List<Intervention> changed = before.changedInterventions(this);
        return name -> same && (changed.isEmpty() || changed.stream().noneMatch(one -> one.concerns(name.name())));
    }

    /** Interventions that are in force in only one of the two rounds. */
    List<Intervention> changedInterventions(RoundInput next) {
        List<Intervention> changed = new ArrayList<>(interventions.active());
        changed.removeAll(next.interventions.active());
        next.interventions.active().stream()
                .filter(intervention -> !interventions.active().contains(intervention))
                .forEach(changed::add);
        return changed;
    }

    /** Arrival time of the report that completes this number of networks; empty when fewer report. */
    Optional<Instant> evidenceAt(int networks) {
        return heard.size() >= networks ? Optional.of(heard.get(networks - 1)) : Optional.empty();
    }

    /**
     * The state of every configured vantage.
     *
     * @param refused vantages whose reports are refused now
     */
    SortedMap<VantageId, RoundView.AgentView> vantages(SortedMap<VantageId, ObservationFeed.Refused> refused) {
        TreeMap<VantageId, RoundView.AgentView> views = new TreeMap<>();
        spec.vantages().forEach((id, vantage) -> {
            Optional<ReceivedReport> newest = Optional.ofNullable(reports.get(id));
            RoundView.AgentView view = new RoundView.AgentView(
                    id,
                    vantage.network(),
                    newest.map(received -> Duration.between(received.at(), now)),
                    newest.map(received -> received.report().observations().size())
                            .orElse(0),
                    health.mute(id).or(() -> health.cannotProbe(id)));
            ObservationFeed.Refused last = refused.get(id);
            views.put(
                    id,
                    view.fresh() || last == null
                            ? view
                            : view.with(new AgentMute(
                                    AgentMute.Why.REPORTS_REFUSED,
                                    last.since(),
                                    "its reports are refused: " + last.reason())));
        });
        return views;
    }
}
