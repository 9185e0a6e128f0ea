package dev.trimtab.core.status;

import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.health.AgentMute;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.sync.TestWriteHistory;
import dev.trimtab.core.verify.Convergence;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The state after a round. Immutable and safe for use by any thread.
 *
 * @param vantages every configured vantage, with the age of its newest report
 * @param processed those of {@code names} that this round has decided
 * @param postponed names that were due but that the round had no time for, each with the last round after which it was up to date
 * @param signals load as it was known
 * @param testWrites results of test writes for each provider; empty on a controller that is not the leader, because it
 *     writes nothing
 * @param leader the leader, as far as known here
 * @param convergences how recent plans reached the resolvers of the vantages, by name
 * @param answers what the resolvers of the agents answer now, and so what users of their networks get
 * @param gates of origins; only the leader knows them
 * @param orphans names that were published and are no longer configured: their records stay
 */
public record RoundView(
        Instant at,
        Spec spec,
        Optional<Leadership.Lease> lease,
        SortedMap<VantageId, AgentView> vantages,
        SortedMap<SteeredName, NameView> names,
        List<NameView> processed,
        Map<SteeredName, Instant> postponed,
        SortedMap<ProviderId, TestWriteHistory> testWrites,
        List<SteeredName> orphans,
        LoadSignals signals,
        Leadership.Sight leader,
        SortedMap<SteeredName, Convergence> convergences,
        List<ResolverAnswers.Seen> answers,
        SortedMap<CdnId, OriginGate> gates) {
    public RoundView {
        processed = List.copyOf(processed);
        answers = List.copyOf(answers);
    }

    /** A round that has processed all names, and knows neither gates nor answers of resolvers. */
    public RoundView(
            Instant at,
            Spec spec,
            Optional<Leadership.Lease> lease,
            SortedMap<VantageId, AgentView> vantages,
            SortedMap<SteeredName, NameView> names,
            SortedMap<ProviderId, TestWriteHistory> testWrites,
            List<SteeredName> orphans,
            LoadSignals signals,
            Leadership.Sight leader,
            SortedMap<SteeredName, Convergence> convergences) {
        this(
                at,
                spec,
                lease,
                vantages,
                names,
                List.copyOf(names.values()),
                Map.of(),
                testWrites,
                orphans,
                signals,
                leader,
                convergences,
                List.of(),
                Collections.emptySortedMap());
    }

    /** A copy with other names, all of them processed. */
    public RoundView with(SortedMap<SteeredName, NameView> others) {
        return new RoundView(
                at,
                spec,
                lease,
                vantages,
                others,
                List.copyOf(others.values()),
                postponed,
                testWrites,
                orphans,
                signals,
                leader,
                convergences,
                answers,
                gates);
    }

    /** The time up to which the verdicts and the decision of a name are current. */
    public Instant asOf(SteeredName name) {
        return postponed.getOrDefault(name, at);
    }

    /** The regions for which any name has separate verdicts. */
    public Set<RegionId> steeredRegions() {
        return names.values().stream()
                .flatMap(name -> name.verdicts().keySet().stream())
                .collect(Collectors.toSet());
    }

    /**
     * State of an agent.
     *
     * @param reportAge age of the newest report; empty when there was none since this controller started
     * @param muted why its reports do not count although it runs; empty for an agent that counts, and for a silent one
     */
    public record AgentView(
            VantageId id, Network network, Optional<Duration> reportAge, int observations, Optional<AgentMute> muted) {
        /** An agent sends a report every second, so several are missing after this time. */
        public static final Duration REPORT_AGE_MAX = Duration.ofSeconds(5);

        public boolean fresh() {
            return reportAge.map(age -> age.compareTo(REPORT_AGE_MAX) <= 0).orElse(false);
        }

        /** A copy that does not count, for this reason. */
        public AgentView with(AgentMute because) {
            return new AgentView(id, network, reportAge, observations, Optional.of(because));
        }

        /** Whether its reports count for a quorum. */
        public boolean counts() {
            return fresh() && muted.isEmpty();
        }
    }
}
