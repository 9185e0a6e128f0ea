package dev.trimtab.operations.status;

import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.name.VantageId;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How often each agent's votes differ from the quorum. Shows agents whose own network is poor, or that a CDN treats
 * differently. A vote counts half after half an hour. For information only: no decision uses it. Immutable.
 */
public final class AgentDisagreement {
    /** The state before the first vote. */
    public static final AgentDisagreement NONE = new AgentDisagreement(Collections.emptySortedMap());

    private static final Duration HALVED_AFTER = Duration.ofMinutes(30);

    /** Weighted votes: all that could be compared, and those that differed. */
    private record Votes(double all, double against) {}

    /** Mutable, because there are hundreds of thousands of votes to count. */
    private static final class Count {
        int all;
        int against;
    }

    private final SortedMap<VantageId, Votes> votes;

    private AgentDisagreement(SortedMap<VantageId, Votes> votes) {
        this.votes = votes;
    }

    /**
     * Adds the votes of these verdicts.
     *
     * @param since time since the last call; votes are weighted by it
     */
    public AgentDisagreement next(Collection<Verdict> verdicts, Duration since) {
        Map<VantageId, Count> counts = new HashMap<>();
        votes.keySet().forEach(vantage -> counts.put(vantage, new Count()));
        for (Verdict verdict : verdicts) {
            if (verdict.state() == Verdict.State.UNKNOWN) {
                continue;
            }
            boolean fails = !verdict.state().usable();
            for (Vote vote : verdict.votes()) {
                if (vote.state() != HealthState.UNKNOWN) {
                    Count count = counts.computeIfAbsent(vote.vantage(), fresh -> new Count());
                    count.all++;
                    count.against += (vote.state() == HealthState.UNHEALTHY) == fails ? 0 : 1;
                }
            }
        }
        double kept = Math.pow(0.5, (double) since.toMillis() / HALVED_AFTER.toMillis());
        double weight = since.toMillis() / 1000.0;
        TreeMap<VantageId, Votes> next = new TreeMap<>();
        counts.forEach((vantage, count) -> {
            Votes before = votes.getOrDefault(vantage, new Votes(0, 0));
            next.put(
                    vantage,
                    new Votes(
                            before.all() * kept + count.all * weight,
                            before.against() * kept + count.against * weight));
        });
        return new AgentDisagreement(Collections.unmodifiableSortedMap(next));
    }

    /** Share of differing votes, 0 to 1, by agent. Agents without votes are left out. */
    public SortedMap<VantageId, Double> rates() {
        TreeMap<VantageId, Double> rates = new TreeMap<>();
        votes.forEach((vantage, of) -> {
            if (of.all() > 0) {
                rates.put(vantage, of.against() / of.all());
            }
        });
        return rates;
    }
}
