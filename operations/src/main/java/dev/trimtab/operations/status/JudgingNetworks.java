package dev.trimtab.operations.status;

import dev.trimtab.core.health.AgentMute;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.spec.Voters;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.text.Counts;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The networks whose reports count now, and why other vantages do not count.
 *
 * @param configured number of configured networks
 * @param counting number of networks whose reports count
 * @param leftOut vantages that do not count, by reason
 */
public record JudgingNetworks(int configured, int counting, SortedMap<String, SortedSet<VantageId>> leftOut) {
    /** Maximum number of agents that a sentence names for each reason. */
    private static final int NAMED = 3;

    /** The networks for one region of a name. */
    public static JudgingNetworks of(RoundView round, Voters voters) {
        return of(round, voters.among(round.spec().vantages().values()));
    }

    /** The networks for all regions. */
    public static JudgingNetworks of(RoundView round) {
        return of(round, round.spec().vantages().values());
    }

    private static JudgingNetworks of(RoundView round, Collection<VantageSpec> vantages) {
        TreeSet<Network> configured = new TreeSet<>();
        TreeSet<Network> counting = new TreeSet<>();
        TreeMap<String, SortedSet<VantageId>> leftOut = new TreeMap<>();
        for (VantageSpec vantage : vantages) {
            configured.add(vantage.network());
            Optional<RoundView.AgentView> seen =
                    Optional.ofNullable(round.vantages().get(vantage.id()));
            if (seen.filter(RoundView.AgentView::counts).isPresent()) {
                counting.add(vantage.network());
            } else {
                leftOut.computeIfAbsent(why(seen), reason -> new TreeSet<>()).add(vantage.id());
            }
        }
        return new JudgingNetworks(configured.size(), counting.size(), leftOut);
    }

    private static String why(Optional<RoundView.AgentView> seen) {
        boolean fresh = seen.filter(RoundView.AgentView::fresh).isPresent();
        return seen.flatMap(RoundView.AgentView::muted)
                .map(AgentMute::why)
                // For a silent agent, an older reason no longer applies.
                .filter(why -> fresh || why == AgentMute.Why.REPORTS_REFUSED)
                .map(AgentMute.Why::words)
                .orElse("silent");
    }

    /** For example "1 of 3 networks has valid reports; agents left out: 2 silent (ams, fra)". */
    public String sentence() {
        return counting + " of " + configured + " networks " + (counting == 1 ? "has" : "have") + " valid reports"
                + (leftOut.isEmpty()
                        ? ""
                        : leftOut.entrySet().stream()
                                .map(entry -> entry.getValue().size() + " " + entry.getKey() + " ("
                                        + some(entry.getValue()) + ")")
                                .collect(Collectors.joining(", ", "; agents left out: ", "")));
    }

    private static String some(SortedSet<VantageId> vantages) {
        return Counts.first(NAMED, vantages, VantageId::value);
    }
}
