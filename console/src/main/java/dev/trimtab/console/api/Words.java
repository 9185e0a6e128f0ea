package dev.trimtab.console.api;

import dev.trimtab.core.event.PrintableText;
import dev.trimtab.core.name.Shares;
import dev.trimtab.operations.drill.DrillResults;
import dev.trimtab.operations.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** How the pages write the values of the API. */
public final class Words {
    private static final int NAMES_MAX = 3;

    private Words() {}

    /** A text of the API as a sentence: with readable times and a full stop, and without characters that could falsify it. */
    public static String sentence(String text, Instant now) {
        // People need ids and whole digests only for commands.
        String line = Times.in(PrintableText.line(text), now)
                .replaceAll("\\b(drain|pin|freeze|drill) \\1-[0-9a-z]{16,}", "the $1")
                .replaceAll("\\b([0-9a-f]{12})[0-9a-f]{52}\\b", "$1")
                .strip();
        return line.isEmpty() || line.matches(".*[.?!:]") ? line : line + ".";
    }

    public static String time(Instant at, Instant now) {
        return Times.of(at, now);
    }

    public static String name(String name) {
        return name.equals("*") ? "all names" : name.replaceFirst("\\.$", "");
    }

    public static String names(List<String> names) {
        return names(names, names.size());
    }

    public static String names(List<String> some, int inAll) {
        int shown = Math.min(some.size(), NAMES_MAX);
        return some.stream().limit(shown).map(Words::name).collect(Collectors.joining(", "))
                + (inAll > shown ? " and " + count(inAll - shown) + " more" : "");
    }

    public static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** With a space at which no line breaks. */
    public static String percent(int bp) {
        return Shares.percent(bp).replace(' ', '\u00a0');
    }

    public static String percent(Optional<Integer> bp) {
        return bp.map(Words::percent).orElse("unknown");
    }

    public static String shares(Map<String, Integer> shares) {
        return new TreeMap<>(shares)
                .entrySet().stream()
                        .filter(share -> share.getValue() > 0)
                        .map(share -> share.getKey() + " " + percent(share.getValue()))
                        .collect(Collectors.joining(", "));
    }

    public static String seconds(double seconds) {
        return DrillResults.text(Duration.ofMillis(Math.round(seconds * 1000))).replace(".0 s", " s");
    }

    /** The same words as the script writes each second. */
    public static String until(Instant at, Instant now) {
        long left = Duration.between(now, at).toSeconds();
        if (left <= 0) {
            return "due now";
        }
        if (left < 3600) {
            return "in " + (left < 60 ? "" : left / 60 + " min ") + left % 60 + " s";
        }
        return left < 172_800
                ? "in " + left / 3600 + " h " + left % 3600 / 60 + " min"
                : "in " + left / 86_400 + " days";
    }

    /** {@code ORIGIN_FAULT} or {@code awaiting-approval} as words. */
    public static String plain(String constant) {
        return constant.toLowerCase(Locale.ROOT).replaceAll("[_-]", " ");
    }

    /** The style of a state: {@code good}, {@code warn}, {@code bad} or {@code quiet}. Each has a symbol besides its colour. */
    public static String tone(String state) {
        return switch (plain(state)) {
            case "healthy", "ok", "passed", "met", "works", "pass", "held", "closed" -> "good";
            case "degraded", "warning", "inconclusive", "behind", "in doubt", "needs owner", "blind" -> "warn";
            case "unhealthy", "origin fault", "alarm", "failed", "missed", "lost", "fail", "blocked" -> "bad";
            default -> "quiet";
        };
    }

    /** Whether a DNS provider holds the newest plan. */
    public static String delivery(Answers.Delivery delivery) {
        return switch (delivery.state()) {
            case "held" -> "has the newest plan";
            case "behind" -> "lacks the newest plan";
            case "in-doubt" -> "has not confirmed the newest plan";
            case "blocked" -> "has the records of another writer";
            default -> "was not compared with a plan yet";
        };
    }

    /** What it does, such as {@code Drain edge-a for all names}. */
    public static String intervention(Answers.Intervention it) {
        String regions = (it.kind().equals("drain") ? String.join(", ", it.regions()) : it.region());
        String where = regions.isEmpty() || regions.equals("*") ? "" : " in " + regions;
        return switch (it.kind()) {
            case "drain" -> "Drain " + it.cdn() + " for " + names(it.names()) + where;
            case "pin" -> "Pin " + name(it.name()) + " to " + shares(it.shares()) + where;
            default -> (released(it) ? "Release " : "Freeze " + it.scope() + " for ") + name(it.name());
        };
    }

    /** Whether it is a freeze with which Trimtab has given a name up until a person resumes it. */
    public static boolean released(Answers.Intervention it) {
        return it.scope().equals("writes") || it.scope().equals("weights");
    }

    /** Such as {@code live-drain of edge-a for www.example.com}. */
    public static String drill(Answers.Drill drill) {
        List<String> names = drill.names().isEmpty() ? List.of(drill.name()) : drill.names();
        return drill.kind() + " of " + drill.cdn() + " for "
                + names(names, drill.namesInAll().orElse(names.size()));
    }

    /** The result of a run that has ended, and otherwise its stage. */
    public static String state(Answers.DrillRun run) {
        if (run.drill().kind().equals("real-failover") && !run.ended()) {
            return "in progress";
        }
        return run.verdict().filter(any -> run.ended()).orElse(run.pausedUntil().isPresent() ? "paused" : run.stage());
    }

    public static String finding(Answers.Finding finding) {
        return finding.text()
                + (finding.owner().isEmpty() ? "" : " (" + finding.owner() + ", due " + finding.due() + ")");
    }
}
