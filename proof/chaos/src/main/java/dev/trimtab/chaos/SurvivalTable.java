package dev.trimtab.chaos;

import dev.trimtab.chaos.fault.FaultKind;
import dev.trimtab.chaos.history.Entry;
import dev.trimtab.chaos.invariant.FollowsSoon;
import dev.trimtab.chaos.invariant.HistoryStats;
import dev.trimtab.chaos.invariant.Invariant.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The table of faults and their measured effects in the documentation: one row for each kind of fault. */
final class SurvivalTable {
    static final String HEAD =
            "| fault | what happens | times | commands lost | older plans seen | repaired at PowerDNS | longest gap with several servers | with one server | followed within |";

    private static final String UNMEASURED = "–";

    private SurvivalTable() {}

    /** Writes the whole table, or only the row of one fault when the run was limited to it. */
    static void write(Path file, Optional<FaultKind> only, Summary summary) throws IOException {
        if (only.isEmpty()) {
            Files.writeString(file, page(summary));
            return;
        }
        String begin = "| `" + only.get().word() + "` |";
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        String row = page(summary)
                .lines()
                .filter(line -> line.startsWith(begin))
                .findFirst()
                .orElseThrow();
        lines.replaceAll(line -> line.startsWith(begin) ? row : line);
        Files.write(file, lines);
    }

    static String page(Summary summary) {
        List<HistoryStats.Round> rounds = HistoryStats.rounds(summary.history());
        StringBuilder page = new StringBuilder("""
                # Which faults Trimtab survives

                `make what-survives-what` writes this page; do not edit it. Each round injects one fault into real processes: %d controllers,
                PostgreSQL, six agents, PowerDNS, BIND and Knot (%s), with a lease of %d s, on two shared cores.
                [How to run it](../../CONTRIBUTING.md#chaos).

                | column | meaning |
                | --- | --- |
                | times | how often the fault was injected |
                | commands lost | acknowledged drains, pins and freezes that a controller did not list afterwards |
                | older plans seen | answers from an older plan at BIND, Knot and the embedded servers |
                | repaired at PowerDNS | older plans that controllers replaced. PowerDNS has no compare-and-set to prevent them |
                | longest gap | the longest time in which no server of a name answered. All controllers serve `here.example`; each other zone has one server |
                | followed within | after recovery, the time from a change of an edge's health until the last server answers accordingly |

                """.formatted(
                summary.topology().controllers(), summary.network(), dev.trimtab.chaos.environment.Topology.LEASE));
        page.append(HEAD).append('\n').append("| --- | --- | --: | --: | --: | --: | --: | --: | --: |\n");
        for (FaultKind kind : FaultKind.values()) {
            page.append(row(
                    kind,
                    rounds.stream()
                            .filter(round -> round.kinds().contains(kind.word()))
                            .toList(),
                    summary.violations()));
        }
        return page.toString();
    }

    private static String row(FaultKind kind, List<HistoryStats.Round> rounds, List<Violation> violations) {
        StringBuilder row = new StringBuilder("| `")
                .append(kind.word())
                .append("` | ")
                .append(kind.description())
                .append(" | ")
                .append(rounds.size());
        if (rounds.isEmpty()) {
            return row.append((" | " + UNMEASURED).repeat(6)).append(" |\n").toString();
        }
        List<Entry> entries = new ArrayList<>();
        long followed = 0;
        long several = 0;
        long one = 0;
        for (HistoryStats.Round round : rounds) {
            entries.addAll(round.entries());
            followed = Math.max(followed, HistoryStats.quantile(FollowsSoon.times(round.entries()), 1));
            for (var gap : HistoryStats.longestGaps(round.entries()).entrySet()) {
                if (gap.getKey().endsWith(".here.example.")) {
                    several = Math.max(several, gap.getValue());
                } else {
                    one = Math.max(one, gap.getValue());
                }
            }
        }
        return row.append(" | ")
                .append(count("nothing-lost", rounds, violations))
                .append(" | ")
                .append(count("never-older", rounds, violations))
                .append(" | ")
                .append(ChaosInvariants.repairedSoon().repaired(entries))
                .append(" | ")
                .append(seconds(several))
                .append(" | ")
                .append(seconds(one))
                .append(" | ")
                .append(followed == Long.MAX_VALUE ? "never" : seconds(followed))
                .append(" |\n")
                .toString();
    }

    private static long count(String invariant, List<HistoryStats.Round> rounds, List<Violation> violations) {
        return violations.stream()
                .filter(violation -> violation.invariant().equals(invariant))
                .filter(violation -> rounds.stream().anyMatch(round -> within(round, violation.at())))
                .count();
    }

    private static boolean within(HistoryStats.Round round, long at) {
        return round.start().at() <= at && at <= round.entries().getLast().at();
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f s", millis / 1_000.0);
    }
}
