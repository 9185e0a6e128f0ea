package dev.trimtab.chaos;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.chaos.environment.Topology;
import dev.trimtab.chaos.fault.FaultKind;
import dev.trimtab.chaos.history.Entry;
import dev.trimtab.chaos.invariant.FollowsSoon;
import dev.trimtab.chaos.invariant.HistoryStats;
import dev.trimtab.chaos.invariant.Invariant.Violation;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/**
 * The result of a run.
 *
 * @param possible kinds of faults that are possible on this machine
 * @param savedHistory folder of the history, empty without a violation
 */
record Summary(
        Settings settings,
        String network,
        Topology topology,
        List<FaultKind> possible,
        List<Entry> history,
        List<Violation> violations,
        String savedHistory) {
    private static final ObjectMapper JSON = new ObjectMapper();

    Summary {
        possible = List.copyOf(possible);
        history = List.copyOf(history);
        violations = List.copyOf(violations);
    }

    /** The result as one line of JSON. */
    String json() {
        ObjectNode line = JSON.createObjectNode();
        line.put("rounds", HistoryStats.rounds(history).size());
        line.put("seed", settings.seed());
        line.put("network", network);
        line.put("controllers", topology.controllers());
        line.put("agentsByGateway", topology.gatewayAgents());
        ObjectNode faults = line.putObject("faults");
        HistoryStats.faults(history).forEach(faults::put);
        var impossible = line.putArray("impossible");
        Arrays.stream(FaultKind.values())
                .filter(kind -> !possible.contains(kind))
                .forEach(kind -> impossible.add(kind.word()));
        line.put("violations", violations.size());
        line.put("staleWritesRepaired", ChaosInvariants.repairedSoon().repaired(history));
        line.put("answers", count(Entry.Answered.class));
        line.put("unanswered", count(Entry.Unanswered.class));
        line.put("unjudgedAnswers", ChaosInvariants.withinPlans(topology).withoutKnownPlan(history));
        line.put("writes", count(Entry.Accepted.class));
        line.put("acknowledged", count(Entry.Acknowledged.class));
        line.put("refused", count(Entry.Refused.class));
        quantiles(line.putObject("nextCorrectWriteMillis"), FollowsSoon.times(history));
        quantiles(line.putObject("leaderKilledNextWriteMillis"), HistoryStats.nextWrites(history));
        ObjectNode gaps = line.putObject("longestGapMillis");
        HistoryStats.longestGaps(history).forEach(gaps::put);
        if (!violations.isEmpty()) {
            line.put("history", savedHistory);
            var invariants = line.putArray("laws");
            new TreeSet<>(violations.stream().map(Violation::invariant).toList()).forEach(invariants::add);
            line.put("again", settings.repeatCommand(seedAt(violations.get(0).at())));
        }
        return line.toString();
    }

    private static void quantiles(ObjectNode into, List<Long> sorted) {
        into.put("n", sorted.size());
        into.put("p50", HistoryStats.quantile(sorted, 0.5));
        into.put("p95", HistoryStats.quantile(sorted, 0.95));
        into.put("max", HistoryStats.quantile(sorted, 1));
    }

    private long count(Class<? extends Entry> kind) {
        return history.stream().filter(kind::isInstance).count();
    }

    private long seedAt(long at) {
        return HistoryStats.rounds(history).stream()
                .map(HistoryStats.Round::start)
                .filter(round -> round.at() <= at)
                .mapToLong(Entry.RoundBegan::seed)
                .max()
                .orElse(settings.seed());
    }

    /** The faults of the latest round, for progress messages. */
    static String lastFaults(List<Entry> history) {
        List<HistoryStats.Round> rounds = HistoryStats.rounds(history);
        return rounds.isEmpty()
                ? "no round"
                : HistoryStats.faults(rounds.getLast().entries()).toString();
    }
}
