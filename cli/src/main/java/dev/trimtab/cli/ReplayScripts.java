package dev.trimtab.cli;

import dev.trimtab.config.ConfigFile;
import dev.trimtab.config.Problem;
import dev.trimtab.config.ProblemText;
import dev.trimtab.sim.replay.Library;
import dev.trimtab.sim.replay.Script;
import dev.trimtab.sim.replay.ScriptReader;
import dev.trimtab.text.Counts;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads scripts by their id in the library or by path. */
final class ReplayScripts {
    private ReplayScripts() {}

    /** Reads all scripts, or prints all their problems at once. */
    static List<Script> read(List<String> files, Optional<String> variant, PrintWriter err) {
        List<Script> scripts = new ArrayList<>();
        int bad = 0;
        for (String file : files) {
            List<String> problems = new ArrayList<>();
            script(file, variant, problems, warning -> err.println(file + ": " + warning))
                    .ifPresent(scripts::add);
            problems.forEach(problem -> err.println(file + ": " + problem));
            bad += problems.isEmpty() ? 0 : 1;
        }
        if (bad > 0) {
            throw new CliFailure(
                    ExitCode.USAGE, bad + " of " + Counts.of(files.size(), "script") + " cannot be replayed");
        }
        return scripts;
    }

    private static Optional<Script> script(
            String file, Optional<String> variant, List<String> problems, Consumer<Problem> warnings) {
        Optional<String> text = Library.script(file).or(() -> onDisk(file, problems));
        if (text.isEmpty()) {
            return Optional.empty();
        }
        return switch (ScriptReader.read(text.get())) {
            case ScriptReader.Read read -> {
                read.warnings().forEach(warnings);
                variant.filter(name -> !read.script().variants().containsKey(name))
                        .ifPresent(name -> problems.add(
                                noVariant(name, read.script().variants().keySet())));
                yield Optional.of(read.script());
            }
            case ScriptReader.Unreadable unreadable -> {
                unreadable.problems().forEach(problem -> problems.add(problem.toString()));
                yield Optional.empty();
            }
        };
    }

    private static Optional<String> onDisk(String file, List<String> problems) {
        return switch (ConfigFile.content(Path.of(file))) {
            case ConfigFile.Content.Text text -> Optional.of(text.text());
            case ConfigFile.Content.Unreadable unreadable -> {
                problems.add("is neither a script of the library (--list) nor a readable file: " + unreadable.why());
                yield Optional.empty();
            }
        };
    }

    private static String noVariant(String name, Set<String> variants) {
        return "has no variant " + ProblemText.quoted(name)
                + (variants.isEmpty()
                        ? "; it has no variants"
                        : "; its variants are " + String.join(", ", variants) + ProblemText.didYouMean(name, variants));
    }
}
