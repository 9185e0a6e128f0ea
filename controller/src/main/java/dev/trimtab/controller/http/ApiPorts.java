package dev.trimtab.controller.http;

import dev.trimtab.controller.cluster.EvidenceStore;
import dev.trimtab.controller.cluster.PeerControllers;
import dev.trimtab.controller.enrol.Enrolling;
import dev.trimtab.controller.journal.EventJournal;
import dev.trimtab.controller.notify.NotificationTest;
import dev.trimtab.controller.recording.ReportTap;
import dev.trimtab.controller.signin.SignIn;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.link.message.ProbeRequest;
import dev.trimtab.link.message.TargetSample;
import dev.trimtab.operations.port.AuditTrail;
import dev.trimtab.operations.port.InterventionStore;
import dev.trimtab.operations.port.ReplacedRecordStore;
import dev.trimtab.store.Configurations;
import dev.trimtab.store.Decisions;
import dev.trimtab.store.History;
import dev.trimtab.store.StoreState;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the API needs from the other parts of the controller.
 *
 * @param view the newest round; empty before the first one
 * @param troubles problems that the round does not contain, such as those of configuration, cluster and disk
 * @param audit records each change before it is made
 * @param dryRun what would be decided about an intervention for each name, with only the listed ones in force
 * @param store the state of the store
 * @param replaced the records that adoptions have replaced
 * @param zoneFile a zone of the embedded DNS server as a zone file; empty when it has no such zone
 * @param reports accepted reports, for recordings
 * @param evidence the evidence of probes, and a way to request more
 * @param decisions the stored decisions about a name, the newest first
 * @param history stored decisions, verdicts and audit entries
 * @param vantageInfo what is known about vantages apart from their reports
 * @param configurations the configuration in the store; empty if it is a file
 * @param edits edits of the configuration file, of which one may wait for an operator
 * @param publicHosts the hosts on the public status page; empty for no status page
 * @param enrolling what is needed to enrol vantages; empty without a CA's key
 * @param wake requests a round of the control loop at once
 */
public record ApiPorts(
        Supplier<Optional<RoundView>> view,
        Supplier<List<String>> troubles,
        InterventionStore interventions,
        AuditTrail audit,
        Supplier<StoreState> store,
        EventJournal journal,
        BiFunction<Intervention, List<Intervention>, SortedMap<SteeredName, Decision>> dryRun,
        PlanApproval approvals,
        Retirement retirement,
        RecordAdoption adopting,
        ReplacedRecordStore replaced,
        RecordRestoration restoration,
        RecordEdits edited,
        Function<String, Optional<String>> zoneFile,
        Metrics metrics,
        ReportTap reports,
        EvidenceSource evidence,
        Function<SteeredName, List<Decisions.Entry>> decisions,
        History history,
        AgentInfo vantageInfo,
        Drills drills,
        Optional<ApiConfiguration> configurations,
        ConfigEdits edits,
        Optional<Predicate<HostName>> publicHosts,
        Optional<Enrolling> enrolling,
        NotificationTest notifications,
        SignIn signIn,
        Peers peers,
        Runnable wake,
        InstantSource clock) {
    /** Events that are problems for a while: foreign writes and emergency sign-ins. */
    List<Event> lastingEvents() {
        return Stream.concat(journal.foreignWrites(clock.instant()).stream(), signIn.emergency().uses().stream())
                .toList();
    }

    /** The newest round. */
    RoundView round() {
        return view.get()
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.NO_ROUND_YET,
                        Stream.concat(Stream.of("the first round has not finished"), troubles.get().stream())
                                .collect(Collectors.joining("; "))));
    }

    /**
     * What is known about the other controllers.
     *
     * @param leader the leader's API, if another controller leads
     * @param neededForDns whether this controller's DNS server has answers, and no other controller is ready
     */
    public record Peers(Supplier<Optional<PeerControllers.Api>> leader, BooleanSupplier neededForDns) {
        /** Of a single controller. */
        public static final Peers NONE = new Peers(Optional::empty, () -> false);
    }

    /**
     * Evidence of probes.
     *
     * @param byName the evidence about a name, the newest first
     * @param samples samples of certificates and pages by target
     * @param request asks every vantage to probe a target now
     */
    public record EvidenceSource(
            Function<SteeredName, List<EvidenceStore.Shown>> byName,
            Supplier<Map<TargetId, List<TargetSample>>> samples,
            Consumer<ProbeRequest> request) {
        /** Without evidence. */
        public static final EvidenceSource NONE = new EvidenceSource(name -> List.of(), Map::of, request -> {});
    }

    /**
     * What is known about vantages apart from their reports. Vantages without a value are missing in the maps.
     *
     * @param clockOffsets how far their clocks are ahead of this controller's
     * @param disagreement the share of their votes that differ from the quorum's result, 0 to 1
     * @param addresses the addresses from which they connect to a gateway
     * @param declared the configured vantages; the round contains the networks that they count as
     */
    public record AgentInfo(
            Supplier<SortedMap<VantageId, Duration>> clockOffsets,
            Supplier<SortedMap<VantageId, Double>> disagreement,
            Supplier<SortedMap<VantageId, String>> addresses,
            Supplier<SortedMap<VantageId, VantageSpec>> declared) {
        /** Without any information. */
        public static final AgentInfo UNKNOWN = new AgentInfo(
                Collections::emptySortedMap,
                Collections::emptySortedMap,
                Collections::emptySortedMap,
                Collections::emptySortedMap);
    }

    /**
     * The configuration when it is managed through the API.
     *
     * @param secrets the folder from which such a configuration may read secrets
     */
    public record ApiConfiguration(Configurations kept, SecretsFolder secrets) {}
}
