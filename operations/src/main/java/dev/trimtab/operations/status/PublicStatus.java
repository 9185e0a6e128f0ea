package dev.trimtab.operations.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Status for a public status page: whether users reach the hosts. Contains no CDN, no address and no internal reason.
 *
 * @param at when the status was created
 * @param services the worst first, at most {@link #SERVICES_MAX}
 * @param more number of further services
 * @param incidents present problems, the worst first
 */
public record PublicStatus(
        @JsonProperty("asOf") Instant at,
        @JsonProperty("state") State state,
        @JsonProperty("services") List<Service> services,
        @JsonProperty("moreServices") int more,
        @JsonProperty("incidents") List<Incident> incidents) {
    /** Limits the page to a readable size. Services with problems come first. */
    public static final int SERVICES_MAX = 200;

    /** Maximum number of hosts that an incident names. */
    static final int NAMED = 10;

    /** Fewer failed requests are no disruption for a visitor. */
    private static final int FEW_BP = 400;

    /** States from good to bad. */
    public enum State {
        OPERATIONAL("operational", ""),
        /** Users were moved away from a failed CDN. */
        REROUTED("rerouted", Sentence.VISITORS_REROUTED.text() + "."),
        UNKNOWN("unknown", Sentence.VISITORS_UNKNOWN.text() + "."),
        /** Users get errors. */
        DISRUPTED("disrupted", Sentence.VISITORS_DISRUPTED.text() + ".");

        private final String word;
        private final String sentence;

        State(String word, String sentence) {
            this.word = word;
            this.sentence = sentence;
        }

        public String word() {
            return word;
        }
    }

    /**
     * One host.
     *
     * @param since when its state began, if known; empty without problems
     */
    public record Service(
            @JsonProperty("host") HostName host,
            @JsonProperty("state") State state,
            @JsonProperty("since") Optional<Instant> since) {}

    /**
     * All hosts with the same kind of problem.
     *
     * @param since when the first of them had it
     * @param hosts some of them
     * @param inAll total number
     */
    public record Incident(
            @JsonProperty("state") State state,
            @JsonProperty("since") Optional<Instant> since,
            @JsonProperty("hosts") List<HostName> hosts,
            @JsonProperty("hostsInAll") int inAll,
            @JsonProperty("sentence") String sentence) {}

    public PublicStatus {
        services = List.copyOf(services);
        incidents = List.copyOf(incidents);
    }

    /** @param shown which hosts may be named */
    public static PublicStatus of(RoundView round, Predicate<HostName> shown, Instant now) {
        boolean old = ActiveProblems.stopped(round, now);
        Impacts impacts = new Impacts(round);
        TreeMap<HostName, Service> byHost = new TreeMap<>();
        for (NameView name : round.names().values()) {
            Seen seen = old ? new Seen(State.UNKNOWN, Optional.empty()) : Seen.of(name, impacts);
            name.spec().hosts().stream()
                    .filter(shown)
                    .forEach(
                            host -> byHost.merge(host, new Service(host, seen.state, seen.since), PublicStatus::worse));
        }
        List<Service> all = new ArrayList<>(byHost.values());
        all.sort(Comparator.comparing(Service::state).reversed().thenComparing(Service::host));
        return new PublicStatus(
                now,
                all.isEmpty() ? State.UNKNOWN : all.getFirst().state(),
                all.subList(0, Math.min(SERVICES_MAX, all.size())),
                Math.max(0, all.size() - SERVICES_MAX),
                incidents(all));
    }

    private static Service worse(Service one, Service other) {
        return one.state().compareTo(other.state()) >= 0 ? one : other;
    }

    private static List<Incident> incidents(List<Service> services) {
        List<Incident> incidents = new ArrayList<>();
        for (State state : List.of(State.DISRUPTED, State.UNKNOWN, State.REROUTED)) {
            List<Service> concerned = services.stream()
                    .filter(service -> service.state() == state)
                    .toList();
            if (!concerned.isEmpty()) {
                incidents.add(new Incident(
                        state,
                        concerned.stream()
                                .flatMap(service -> service.since().stream())
                                .min(Comparator.naturalOrder()),
                        concerned.stream().limit(NAMED).map(Service::host).toList(),
                        concerned.size(),
                        state.sentence));
            }
        }
        return incidents;
    }

    /** State of one name. */
    private record Seen(State state, Optional<Instant> since) {
        static Seen of(NameView name, Impacts impacts) {
            boolean observed = !name.spec().steered() || name.spec().automation() == Automation.OBSERVE;
            if (name.verdicts().isEmpty() || (name.publication().isEmpty() && !observed)) {
                return new Seen(State.UNKNOWN, Optional.empty());
            }
            Seen worst = new Seen(
                    impacts.withoutAddressBp(name) > 0 ? State.DISRUPTED : State.OPERATIONAL, Optional.empty());
            if (impacts.possible(name)) {
                for (Impact impact : impacts.of(name)) {
                    for (FailingShare users : impact.failing()) {
                        // What only a few networks see is not certain enough for the public.
                        boolean certain =
                                users.usersBp() > 0 && users.fault().only().isEmpty();
                        worst = certain && (users.down() || users.errorsBp() >= FEW_BP)
                                ? worst.or(new Seen(State.DISRUPTED, users.noticed()))
                                : worst;
                    }
                }
            }
            for (Map.Entry<RegionId, SortedMap<CdnId, Verdict>> region :
                    name.verdicts().entrySet()) {
                Optional<Shares> planned = name.publication()
                        .map(published -> published.plan().in(region.getKey()))
                        .or(() -> name.spec().configuredShares(region.getKey()));
                for (Verdict verdict : region.getValue().values()) {
                    boolean used = planned.filter(
                                    shares -> shares.of(verdict.target().cdn()) > 0)
                            .isPresent();
                    worst = used && verdict.state() == Verdict.State.UNKNOWN
                            ? worst.or(new Seen(State.UNKNOWN, Optional.of(verdict.since())))
                            : worst;
                }
            }
            if (observed) {
                // Automation moves no users of this name, so the remembered states say nothing about them.
                return worst;
            }
            for (var target : name.targetStates().byRegionAndCdn().entrySet()) {
                if (!name.reducedUnderPin(
                        target.getKey().region(), target.getKey().cdn())) {
                    worst = worst.or(of(target.getValue().state()));
                }
            }
            return worst;
        }

        private static Seen of(TargetState targetState) {
            return switch (targetState) {
                case TargetState.In in -> new Seen(State.OPERATIONAL, Optional.empty());
                // A drain by an operator or a drill is no problem.
                case TargetState.Drained drained -> new Seen(State.OPERATIONAL, Optional.empty());
                case TargetState.Out out -> new Seen(State.REROUTED, Optional.of(out.since()));
                case TargetState.Eased eased -> new Seen(State.REROUTED, Optional.of(eased.steppedAt()));
                case TargetState.Returning returning -> new Seen(State.REROUTED, Optional.of(returning.since()));
            };
        }

        private Seen or(Seen other) {
            int byState = state.compareTo(other.state);
            boolean earlier = other.since.isPresent()
                    && since.map(mine -> other.since.get().isBefore(mine)).orElse(true);
            return byState < 0 || (byState == 0 && earlier) ? other : this;
        }
    }
}
