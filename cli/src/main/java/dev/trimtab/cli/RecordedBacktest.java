package dev.trimtab.cli;

import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.provider.ProviderTypes;
import dev.trimtab.result.FailureText;
import dev.trimtab.sim.recording.Backtest;
import dev.trimtab.sim.recording.BacktestResult;
import dev.trimtab.sim.recording.DamagedException;
import dev.trimtab.sim.recording.RecordingLine;
import dev.trimtab.sim.recording.RecordingReader;
import dev.trimtab.sim.recording.RecordingReader.RecordingEntry;
import dev.trimtab.sim.render.ResultJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Replays recorded reports with one or two configurations and compares the results. */
final class RecordedBacktest {
    /** Limit of printed lines per list. JSON output contains all. */
    private static final int LINES_MAX = 50;

    private final PrintWriter out;
    private final PrintWriter err;
    private final Map<String, Spec> specs = new LinkedHashMap<>();

    RecordedBacktest(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.err = err;
    }

    private record Part(Path file, RecordingLine.Header head) {}

    ExitCode run(Path config, Optional<Path> candidate, List<Path> files, boolean json) {
        specs.put("config", PolicyFromConfiguration.reading(config, err).spec());
        candidate.ifPresent(file -> specs.put(
                "candidate", PolicyFromConfiguration.reading(file, err).spec()));
        List<Part> parts = new ArrayList<>();
        files.forEach(file -> parts.add(new Part(file, read(file, RecordingReader::head))));
        parts.sort(Comparator.comparing(part -> part.head().start()));
        Set<SteeredName> recorded = new TreeSet<>(parts.get(0).head().names());
        Backtest backtest = new Backtest();
        specs.forEach((word, spec) -> {
            if (spec.names().keySet().stream().noneMatch(recorded::contains)) {
                throw new CliFailure(ExitCode.USAGE, word + " contains none of the recorded names: " + recorded);
            }
            backtest.configuration(word, spec, capabilities(spec));
        });
        long reports = 0;
        for (Part part : parts) {
            RecordingEntry.Read read = read(part.file(), backtest::play);
            reports += read.reports();
            if (read.cut()) {
                err.println(part.file()
                        + ": incomplete last record, as after a killed recorder; everything before it was read");
            }
        }
        Backtest.Result result = backtest.result();
        if (json) {
            out.println(ResultJson.of(result, reports));
        } else {
            print(result, reports, files.size());
        }
        out.flush();
        return ExitCode.OK;
    }

    private static Map<ProviderId, Capabilities> capabilities(Spec spec) {
        TreeMap<ProviderId, Capabilities> can = new TreeMap<>();
        spec.providers()
                .forEach((id, provider) -> ProviderTypes.capabilities(provider).ifPresent(it -> can.put(id, it)));
        return can;
    }

    /** Reads a recording from its beginning, and closes it. */
    private interface Reading<T> {
        T of(InputStream recording) throws IOException, DamagedException;
    }

    private static <T> T read(Path file, Reading<T> reading) {
        try {
            return reading.of(Files.newInputStream(file));
        } catch (DamagedException damaged) {
            throw new CliFailure(ExitCode.USAGE, file + ": " + damaged.getMessage());
        } catch (IOException unreadable) {
            throw new CliFailure(ExitCode.USAGE, file + " cannot be read: " + FailureText.about(file, unreadable));
        }
    }

    private void print(Backtest.Result result, long reports, int files) {
        out.println(reports + " reports in " + files + " files, "
                + result.from().map(Object::toString).orElse("-") + " to " + result.to());
        out.println();
        out.println(
                "| | verdict changes | moves | DNS writes | held | false moves | minutes of share on unhealthy targets"
                        + " | estimated minutes of failing share |");
        out.println("| --- | --- | --- | --- | --- | --- | --- | --- |");
        result.published()
                .ifPresent(really -> out.printf(
                        Locale.ROOT,
                        "| recorded | | %d | | | | | %.2f |%n",
                        really.moves().size(),
                        really.failedProbeMinutes()));
        result.replays()
                .forEach((word, replay) -> out.printf(
                        Locale.ROOT,
                        "| %s | %d | %d | %d | %d | %s | %.2f | %.2f |%n",
                        word,
                        replay.verdicts().size(),
                        replay.moves().size(),
                        replay.writes(),
                        replay.held().size(),
                        falseMoves(replay),
                        replay.unhealthyShareMinutes(),
                        replay.failedProbeMinutes()));
        result.published().ifPresent(really -> moves("recorded", really));
        result.replays().forEach((word, replay) -> {
            moves(word, replay);
            events(word + " held", replay.held());
            events(word + " alarms", replay.alarms());
        });
        if (!result.notes().isEmpty()) {
            out.println();
            result.notes().forEach(note -> out.println("note: " + note));
        }
    }

    private static String falseMoves(BacktestResult replay) {
        long undecidable = replay.undecidableMoves();
        return replay.falseMoves() + (undecidable == 0 ? "" : " (" + undecidable + " undecidable)");
    }

    private void moves(String word, BacktestResult replay) {
        lines(
                word + " moves",
                replay.moves().stream()
                        .map(move -> move.at() + "  " + move.name().withoutDot() + "  "
                                + move.move()
                                        .map(it -> it.name().toLowerCase(Locale.ROOT) + "  ")
                                        .orElse("")
                                + move.changes().stream()
                                        .map(change -> change.region() + " " + change.before() + " → " + change.after())
                                        .collect(Collectors.joining("; "))
                                + (move.right() == BacktestResult.Right.FALSE
                                        ? "  FALSE: the target that users left was passing its probes"
                                        : "")
                                + "  " + move.because())
                        .toList());
    }

    private void events(String what, List<BacktestResult.ReportedEvent> events) {
        lines(
                what,
                events.stream()
                        .map(line -> line.at() + "  "
                                + line.name()
                                        .map(name -> name.withoutDot() + "  ")
                                        .orElse("") + line.sentence())
                        .toList());
    }

    private void lines(String what, List<String> lines) {
        if (lines.isEmpty()) {
            return;
        }
        out.println();
        out.println(what + ":");
        lines.stream().limit(LINES_MAX).forEach(line -> out.println("  " + line));
        if (lines.size() > LINES_MAX) {
            out.println("  and " + (lines.size() - LINES_MAX) + " more (-o json has all)");
        }
    }
}
