package dev.trimtab.core.health;

import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.QuorumSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Result of counting votes. Each network counts once, however many agents it has.
 *
 * <ul>
 *   <li>Fewer than {@code quorum.reporting} networks with a result: UNKNOWN.
 *   <li>UNHEALTHY needs {@code quorum.networks} networks that are also at least half of those with a result.
 *   <li>HEALTHY or DEGRADED needs {@code quorum.networks} networks.
 *   <li>Otherwise UNKNOWN.
 * </ul>
 *
 * @param reporting networks that have a result
 * @param agreeing networks that agree with the state
 * @param reasonText creates the reason, with numbers
 */
record Quorum(Verdict.State state, int reporting, int agreeing, Supplier<String> reasonText) {

    /** Built on demand, because most verdicts are unchanged. */
    String reason() {
        return reasonText.get();
    }

    static Quorum of(List<Vote> votes, QuorumSpec quorum) {
        Collection<HealthState> networks = states(votes);
        int unhealthy = Collections.frequency(networks, HealthState.UNHEALTHY);
        int degraded = Collections.frequency(networks, HealthState.DEGRADED);
        int healthy = Collections.frequency(networks, HealthState.HEALTHY);
        int reporting = unhealthy + degraded + healthy;
        int usable = degraded + healthy;
        if (reporting < quorum.reporting()) {
            return new Quorum(
                    Verdict.State.UNKNOWN,
                    reporting,
                    reporting,
                    () -> reporting + (reporting == 1 ? " network has" : " networks have") + " a result, "
                            + quorum.reporting() + " needed for a quorum");
        }
        if (quorumAndHalf(unhealthy, reporting, quorum)) {
            return new Quorum(
                    Verdict.State.UNHEALTHY,
                    reporting,
                    unhealthy,
                    () -> unhealthy + " of " + reporting + " networks report unhealthy, " + quorum.networks()
                            + " needed for a quorum");
        }
        if (usable >= quorum.networks()) {
            return new Quorum(
                    degraded > healthy ? Verdict.State.DEGRADED : Verdict.State.HEALTHY,
                    reporting,
                    usable,
                    () -> "it works in " + usable + " of " + reporting + " networks, "
                            + (degraded > 0 ? "but some requests fail or are slow in " + degraded + " of them, " : "")
                            + quorum.networks() + " needed for a quorum");
        }
        return new Quorum(
                Verdict.State.UNKNOWN,
                reporting,
                Math.max(unhealthy, usable),
                () -> unhealthy + " of " + reporting + " networks report unhealthy and " + usable + " that it works, "
                        + quorum.networks() + " must agree for a quorum");
    }

    /** Whether so many networks are a quorum, and half of those that report. */
    static boolean quorumAndHalf(int networks, int reporting, QuorumSpec quorum) {
        return networks >= quorum.networks() && atLeastHalf(networks, reporting);
    }

    private static boolean atLeastHalf(int networks, int reporting) {
        return networks * 2 >= reporting;
    }

    /** The failure class that most votes have; the first of equals. */
    static Optional<FailureClass> cause(List<Vote> votes) {
        EnumMap<FailureClass, Integer> named = new EnumMap<>(FailureClass.class);
        for (Vote vote : votes) {
            if (vote.state() != HealthState.UNKNOWN) {
                vote.cause().ifPresent(cause -> named.merge(cause, 1, Integer::sum));
            }
        }
        Optional<FailureClass> most = Optional.empty();
        int times = 0;
        for (Map.Entry<FailureClass, Integer> entry : named.entrySet()) {
            if (entry.getValue() > times) {
                times = entry.getValue();
                most = Optional.of(entry.getKey());
            }
        }
        return most;
    }

    private static Collection<HealthState> states(List<Vote> votes) {
        List<HealthState> states = new ArrayList<>(votes.size());
        long[] networks = new long[votes.size()];
        for (Vote vote : votes) {
            if (vote.state() != HealthState.UNKNOWN) {
                networks[states.size()] = vote.network().asn();
                states.add(vote.state());
            }
        }
        Arrays.sort(networks, 0, states.size());
        for (int i = 1; i < states.size(); i++) {
            if (sameNetwork(networks[i], networks[i - 1])) {
                return byNetwork(votes).values();
            }
        }
        return states;
    }

    private static boolean sameNetwork(long asn, long other) {
        return asn == other;
    }

    /** The state of each network. A network is UNKNOWN when half of its agents contradict the other half. */
    private static Map<Network, HealthState> byNetwork(List<Vote> votes) {
        // An agent with one failing address family is unhealthy: its users of that family get no answer.
        Map<VantageId, Vote> worst = new HashMap<>();
        Set<Network> several = new HashSet<>();
        Map<Network, HealthState> states = new HashMap<>();
        for (Vote vote : votes) {
            if (vote.state() != HealthState.UNKNOWN) {
                worst.merge(
                        vote.vantage(),
                        vote,
                        (a, b) -> a.state().severity() >= b.state().severity() ? a : b);
            }
        }
        for (Vote vote : worst.values()) {
            if (states.putIfAbsent(vote.network(), vote.state()) != null) {
                several.add(vote.network());
            }
        }
        for (Network network : several) {
            states.put(network, majority(network, worst));
        }
        return states;
    }

    private static HealthState majority(Network network, Map<VantageId, Vote> worst) {
        int unhealthy = 0;
        int degraded = 0;
        int all = 0;
        for (Vote vote : worst.values()) {
            if (vote.network().equals(network)) {
                all++;
                unhealthy += vote.state() == HealthState.UNHEALTHY ? 1 : 0;
                degraded += vote.state() == HealthState.DEGRADED ? 1 : 0;
            }
        }
        int usable = all - unhealthy;
        if (unhealthy == usable) {
            return HealthState.UNKNOWN;
        }
        if (unhealthy > usable) {
            return HealthState.UNHEALTHY;
        }
        return degraded * 2 > usable ? HealthState.DEGRADED : HealthState.HEALTHY;
    }
}
