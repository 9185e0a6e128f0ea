package dev.trimtab.sim.render;

import dev.trimtab.sim.trial.TrialReport;
import dev.trimtab.text.Counts;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;

/** The report of a trial for a terminal with 80 columns. */
public final class TrialText {
    private static final int COLUMNS = 80;

    private final StringBuilder text = new StringBuilder();

    private TrialText() {}

    public static String of(TrialReport report) {
        TrialText out = new TrialText();
        out.wrapped("", "Trial of " + Counts.of(report.names().size(), "name") + ", " + period(report));
        out.wrapped("", summary(report));
        out.moves("Moves that automation would have made", report.moves());
        if (!report.intervened().isEmpty()) {
            out.moves("Moves during an operator's intervention (not in the sums)", report.intervened());
        }
        out.pages(report.pages());
        out.text.append("\nWhat this report does not know\n");
        report.unknown().forEach(sentence -> out.wrapped("- ", sentence));
        return out.text.toString();
    }

    /** The result in two sentences. */
    static String summary(TrialReport report) {
        return "Automation would have spared users " + minutes(report.spared())
                + " on failing CDNs, and cost them " + minutes(report.lost())
                + ". One minute means: all users of a name for a minute.";
    }

    private void moves(String title, List<TrialReport.Move> moves) {
        text.append('\n').append(title).append(": ").append(moves.size()).append('\n');
        for (TrialReport.Move move : moves) {
            text.append('\n')
                    .append(at(move.at()))
                    .append("  ")
                    .append(move.name())
                    .append('\n');
            wrapped("  ", what(move));
            wrapped("  ", "Probes: " + move.why());
            wrapped("  ", "DNS answered: " + (move.answers().isEmpty() ? "unknown" : move.answers() + " (resolvers)"));
            wrapped("  ", "Users: " + users(move));
            if (!move.during().isEmpty()) {
                wrapped("  ", "During: " + move.during());
            }
        }
    }

    static String what(TrialReport.Move move) {
        return kind(move.kind()) + ": " + move.before() + " -> " + move.after()
                + move.back().map(back -> "; users back by " + at(back)).orElse("");
    }

    private static String kind(String move) {
        return switch (move) {
            case "escape" -> "failover";
            case "operator" -> "operator's change";
            case "rebalance" -> "other weights or capacities";
            default -> move;
        };
    }

    static String users(TrialReport.Move move) {
        return minutes(move.spared()) + " spared" + (move.lost() > 0 ? ", " + minutes(move.lost()) + " lost" : "");
    }

    private void pages(List<TrialReport.Page> pages) {
        text.append("\nPages that receivers would have got: ")
                .append(pages.size())
                .append('\n');
        for (TrialReport.Page page : pages) {
            text.append('\n')
                    .append(at(page.at()))
                    .append("  ")
                    .append(page.severity())
                    .append("  ")
                    .append(page.alert())
                    .append('\n');
            wrapped("  ", page.sentence());
            wrapped("  ", "Names: " + page.names().size() + "; " + ended(page));
        }
    }

    static String ended(TrialReport.Page page) {
        return page.ended().map(end -> "ended " + at(end)).orElse("no end recorded");
    }

    /** The only place with the year. */
    static String period(TrialReport report) {
        return report.from().atOffset(ZoneOffset.UTC).getYear() + "-" + at(report.from()) + " to "
                + report.to().atOffset(ZoneOffset.UTC).getYear() + "-" + at(report.to()) + " UTC";
    }

    static String at(Instant time) {
        return TrialReport.at(time);
    }

    static String minutes(double minutes) {
        return String.format(Locale.ROOT, "%.1f min", minutes);
    }

    /** @param begin of the first line; further lines are indented as far */
    private void wrapped(String begin, String sentence) {
        StringBuilder line = new StringBuilder(begin);
        boolean empty = true;
        for (String word : sentence.strip().split("\\s+")) {
            if (!empty && line.length() + 1 + word.length() > COLUMNS) {
                text.append(line).append('\n');
                line = new StringBuilder(" ".repeat(begin.length()));
                empty = true;
            }
            line.append(empty ? "" : " ").append(word);
            empty = false;
        }
        text.append(line).append('\n');
    }
}
