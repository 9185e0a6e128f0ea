package dev.trimtab.core.health;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds agents that are at fault themselves: they do not reach their control group, or all targets fail from them
 * while other agents get answers to the same requests. Compared are the other networks, and the neighbours: agents
 * of the same network and region.
 *
 * <p>The first agent that sees a real outage must not be muted. So only probes that ended after it saw the failure
 * count against it.
 *
 * <p>The others must get answers from at least two CDNs. A neighbour alone is proof only if three or more targets work
 * from there.
 */
final class FaultyAgents {
    /** At least this many networks must be compared; the agent's own network counts through its neighbours. */
    private static final int NETWORKS_MIN = 2;

    /** Neighbours alone are sufficient when this many targets all pass from them. */
    private static final int TARGETS_MIN_FOR_NEIGHBOURS = 3;

    /** An agent is not muted because of a single CDN: that CDN may serve some of its users badly. */
    private static final int CDNS_MIN = 2;

    /** Against a few failures here, so many of the newest probes must have passed at another agent. */
    private static final int CLEAN_PROBES = 30;

    /** Other agents see a partial fault within this time after the first one. */
    private static final Duration OTHERS_NOTICE = Duration.ofMinutes(3);

    private final Spec spec;
    private final Collection<AgentState> all;
    private final Instant now;

    private FaultyAgents(Spec spec, Collection<AgentState> all, Instant now) {
        this.spec = spec;
        this.all = all;
        this.now = now;
    }

    /** Returns the agents with updated mutes. An agent that recovered starts again from UNKNOWN. */
    static SortedMap<VantageId, AgentState> withMutes(Spec spec, SortedMap<VantageId, AgentState> all, Instant now) {
        FaultyAgents faulty = new FaultyAgents(spec, all.values(), now);
        TreeMap<VantageId, AgentState> next = new TreeMap<>(all);
        next.replaceAll((id, agentState) -> {
            Optional<AgentMute> mute = faulty.mute(agentState);
            boolean unchanged =
                    mute.map(AgentMute::why).equals(agentState.mute().map(AgentMute::why));
            return unchanged ? agentState : mute.map(agentState::muted).orElseGet(() -> agentState.readmitted(now));
        });
        return next;
    }

    private Optional<AgentMute> mute(AgentState agentState) {
        Report.Control control = agentState.report().control();
        boolean wasLost = agentState
                .mute()
                .filter(mute -> mute.why() == AgentMute.Why.CONTROL_GROUP)
                .isPresent();
        // If the control group was removed from the configuration, the agent can never report it as reachable
        // again.
        boolean controlGroupReachable = control == Report.Control.SEEN
                || (control == Report.Control.UNKNOWN && spec.controlGroup().isEmpty());
        if (control == Report.Control.LOST || (wasLost && !controlGroupReachable)) {
            return Optional.of(new AgentMute(
                    AgentMute.Why.CONTROL_GROUP,
                    now,
                    "it does not reach its control group: check its network and resolver"));
        }
        if (wasLost) {
            // Readmit it first, which resets its states. Only then may its results be compared with others.
            return Optional.empty();
        }
        boolean wasMuted = agentState.mute().isPresent();
        boolean allFail = agentState.allTargetsAtLeast(AgentState.DEGRADED);
        if (!allFail && !(wasMuted && agentState.mostTargetsFail())) {
            return Optional.empty();
        }
        return contradicted(agentState).map(reason -> new AgentMute(AgentMute.Why.DISAGREES, now, reason));
    }

    /** Why the other agents contradict this one; empty when it stays trusted. */
    private Optional<String> contradicted(AgentState agentState) {
        VantageSpec own = agentState.vantage();
        int[] failing = agentState.failing();
        Map<Network, Boolean> inRegion = new HashMap<>();
        Map<Network, Boolean> anywhere = new HashMap<>();
        boolean neighboursPassAll = true;
        for (AgentState other : all) {
            VantageSpec peer = other.vantage();
            if (other == agentState || other.mute().isPresent()) {
                continue;
            }
            boolean neighbour = peer.network().equals(own.network());
            boolean sameRegion = inSameRegion(peer, own);
            if (neighbour && !sameRegion) {
                continue;
            }
            Comparison compared = compare(agentState, failing, other);
            if (compared.known() > 0) {
                boolean contradicts = agentState.mute().isPresent()
                        ? compared.differs() && !differsAtOneCdnOnly(agentState, failing, other)
                        : compared.contradicts();
                anywhere.merge(peer.network(), contradicts, Boolean::logicalAnd);
                if (sameRegion) {
                    inRegion.merge(peer.network(), contradicts, Boolean::logicalAnd);
                }
                neighboursPassAll &= neighbour && compared.allPass();
            }
        }
        boolean regionDecides = inRegion.size() >= NETWORKS_MIN || otherNetworkInRegionAgrees(agentState, inRegion);
        Map<Network, Boolean> byNetwork = regionDecides ? inRegion : anywhere;
        if (byNetwork.isEmpty()) {
            // No agent is left to compare with: a muted one stays muted until one of its targets passes.
            return agentState.mute().map(AgentMute::reason);
        }
        Set<Network> against = new HashSet<>(byNetwork.keySet());
        against.removeIf(network -> !byNetwork.getOrDefault(network, false));
        boolean enough = byNetwork.size() >= NETWORKS_MIN
                || (neighboursPassAll && failing.length >= TARGETS_MIN_FOR_NEIGHBOURS)
                || agentState.mute().isPresent();
        return enough && against.size() * 2 > byNetwork.size()
                ? Optional.of(reason(agentState, failing, against))
                : Optional.empty();
    }

    /**
     * Whether some requests pass from this agent, and the only other network of its region does not contradict it. A page may fail in
     * one region alone, so other regions prove nothing then.
     */
    private static boolean otherNetworkInRegionAgrees(AgentState agentState, Map<Network, Boolean> contradicts) {
        return contradicts.containsValue(false)
                && !contradicts.containsKey(agentState.vantage().network())
                && agentState.anyRequestPasses();
    }

    private static boolean inSameRegion(VantageSpec one, VantageSpec other) {
        return one.region().equals(other.region());
    }

    private static String reason(AgentState agentState, int[] failing, Set<Network> against) {
        Network own = agentState.vantage().network();
        EnumSet<FailureClass> causes = EnumSet.noneOf(FailureClass.class);
        for (int position : failing) {
            agentState.checkState(position).health().cause().ifPresent(causes::add);
        }
        int others = against.size() - (against.contains(own) ? 1 : 0);
        String otherNetworks = others == 0 ? "" : others + (others == 1 ? " other network" : " other networks");
        String neighbours = against.contains(own) ? "its neighbours in " + own : "";
        return "all " + failing.length + " targets fail from it"
                + (causes.size() == 1 ? " (" + causes.iterator().next().word() + ")" : "") + ", while " + otherNetworks
                + (otherNetworks.isEmpty() || neighbours.isEmpty() ? "" : " and ") + neighbours
                + " get answers from them: check its " + suspectedPart(causes);
    }

    private static String suspectedPart(Set<FailureClass> causes) {
        if (causes.stream().allMatch(cause -> phase(cause) == 0)) {
            return "resolver";
        }
        return causes.equals(Set.of(FailureClass.TLS)) ? "CA certificates and clock" : "network and resolver";
    }

    /**
     * Results of another agent for the targets that fail from this one.
     *
     * @param known how many of the targets it has results for
     * @param passed how many pass there
     * @param further how many fail there at a later step, for example after the name was resolved
     * @param cdns how many CDNs have passed or got further; not counted beyond the required number
     */
    private record Comparison(int known, int passed, int further, int cdns) {
        boolean contradicts() {
            return passed > 0 && cdns >= CDNS_MIN && (passed + further) * 2 >= known;
        }

        /** Enough to keep an agent muted. */
        boolean differs() {
            return passed + further > 0;
        }

        boolean allPass() {
            return passed == known && cdns >= CDNS_MIN;
        }
    }

    /** @param failing for each failing target, the position of its worst check */
    private static Comparison compare(AgentState agentState, int[] failing, AgentState other) {
        int known = 0;
        int passed = 0;
        int further = 0;
        Set<CdnId> cdns = new HashSet<>();
        boolean muted = agentState.mute().isPresent();
        for (int position : failing) {
            if (muted && passed + further > 0) {
                break;
            }
            CheckId check = agentState.layout().check(position);
            Optional<CheckState> there = other.checkState(check);
            if (there.isEmpty() || there.get().status() == AgentState.UNKNOWN) {
                continue;
            }
            known++;
            CheckHealth health = agentState.checkState(position).health();
            if (mayPrecede(there.get(), health)) {
                continue;
            }
            // A target that fails partly for everybody passes somewhere at any moment.
            boolean byChance = !muted
                    && !agentState.checkState(position).keepsFailing()
                    && there.get().newest(CLEAN_PROBES).failed() > 0;
            boolean passes = there.get().status() == AgentState.PASSING && !byChance;
            boolean later =
                    !passes && further(health.cause(), there.get().health().cause());
            passed += passes ? 1 : 0;
            further += later ? 1 : 0;
            if ((passes || later) && cdns.size() < CDNS_MIN) {
                cdns.add(check.target().cdn());
            }
        }
        return new Comparison(known, passed, further, cdns.size());
    }

    /**
     * Whether one CDN is down here, and all other failing targets answer most requests and have errors there, too. The agent was then
     * only the first to see those errors. Muting it would hide the CDN's outage in its network.
     */
    private static boolean differsAtOneCdnOnly(AgentState agentState, int[] failing, AgentState other) {
        Instant latest = agentState.mute().orElseThrow().since().plus(OTHERS_NOTICE);
        Set<CdnId> down = new HashSet<>();
        for (int position : failing) {
            CheckId check = agentState.layout().check(position);
            ProbeCounts here = agentState.checkState(position).newest(CheckHealth.MEMORY_PROBES);
            if (here.allFailed()) {
                down.add(check.target().cdn());
            }
            boolean shared = 2 * here.failed() < here.probes()
                    && other.checkState(check)
                            .filter(there -> there.status() == AgentState.DEGRADED
                                    && there.health().since().isBefore(latest))
                            .isPresent();
            if (down.size() >= CDNS_MIN || !(here.allFailed() || shared)) {
                return false;
            }
        }
        return !down.isEmpty();
    }

    /** Whether the newest probe there may have run before the outage began here. */
    private static boolean mayPrecede(CheckState there, CheckHealth here) {
        return there.lastProbeAt() < here.since().toEpochMilli();
    }

    /** Whether a request that failed there certainly got further than one that failed here. */
    private static boolean further(Optional<FailureClass> here, Optional<FailureClass> there) {
        return here.isPresent()
                && there.isPresent()
                && there.get() != FailureClass.TIMEOUT
                && phase(there.get()) > phase(here.get());
    }

    /**
     * The last step that a request can have reached: 0 name resolution, 1 connection, 2 TLS, 3 waiting for the answer,
     * 4 the answer.
     */
    private static int phase(FailureClass cause) {
        return switch (cause) {
            case DNS, NXDOMAIN, NODATA, SERVFAIL, DNS_TIMEOUT -> 0;
            case CONNECT -> 1;
            case TLS -> 2;
            case TIMEOUT -> 3;
            case STATUS, HEADER, CONTENT, CHALLENGE, LATENCY, PROTOCOL -> 4;
        };
    }
}
