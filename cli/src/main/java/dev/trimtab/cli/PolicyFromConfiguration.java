package dev.trimtab.cli;

import dev.trimtab.config.ConfigFile;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.sim.engine.EngineSettings;
import dev.trimtab.sim.engine.RoleMapping;
import dev.trimtab.sim.replay.Script;
import dev.trimtab.text.Counts;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/** The part of a configuration that a replay uses: the policy of its first name and all safety rules. */
record PolicyFromConfiguration(Path file, Spec spec, NameSpec name) {
    static PolicyFromConfiguration read(Path file, PrintWriter err) {
        Spec spec = reading(file, err).spec();
        return spec.names().values().stream()
                .findFirst()
                .map(name -> new PolicyFromConfiguration(file, spec, name))
                .orElseThrow(() -> new CliFailure(ExitCode.USAGE, file + " contains no steered name"));
    }

    /** Reads a configuration like a controller. Prints all problems at once. */
    static ConfigResult.Good reading(Path file, PrintWriter err) {
        return switch (ConfigFile.read(file)) {
            case ConfigResult.Good good -> good;
            case ConfigResult.Bad bad -> {
                bad.problems().forEach(problem -> err.println(file + ": " + problem));
                throw new CliFailure(
                        ExitCode.USAGE, file + ": " + Counts.of(bad.problems().size(), "problem"));
            }
        };
    }

    /** Assigns CDNs of the configuration to roles of the scripts. Prints all problems at once. */
    RoleMapping mapping(List<String> words, List<Script> scripts, PrintWriter err) {
        if (words.isEmpty()) {
            return RoleMapping.NONE;
        }
        return switch (RoleMapping.read(words, spec, name, scripts)) {
            case RoleMapping.Fits fits -> fits.mapping();
            case RoleMapping.Invalid invalid -> {
                invalid.problems().forEach(problem -> err.println("--cast: " + problem));
                throw new CliFailure(
                        ExitCode.USAGE,
                        "--cast: " + Counts.of(invalid.problems().size(), "problem"));
            }
        };
    }

    EngineSettings settings(RoleMapping mapping) {
        return mapping.settings(EngineSettings.of(spec, name));
    }
}
