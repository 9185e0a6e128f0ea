package dev.trimtab.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where a simulation takes the curve of resolvers from: a file, else a controller if one is named, else nowhere. */
final class CurveOptions {
    /** The newest curve is usually among the first runs, and each can be large. */
    private static final int RUNS_AT_ONCE = 20;

    @Option(
            names = "--drill",
            paramLabel = "FILE",
            description = "Use the newest curve of resolvers in this JSON of a drill run, or of a list of runs"
                    + " (default: that of the controller, if --server or TRIMTAB_SERVER names one).")
    Optional<Path> file = Optional.empty();

    @Option(names = "--offline", description = "Do not ask a controller for its curve of resolvers.")
    boolean offline;

    @Mixin
    ServerOptions server = new ServerOptions();

    Optional<MeasuredCurve> curve(OfflineCommand command, PrintWriter err) {
        if (file.isPresent() || offline || !command.serverNamed()) {
            return file.map(MeasuredCurve::read);
        }
        try (Client client = new Client(server)) {
            Optional<MeasuredCurve> newest = newest(client);
            err.println(newest.map(curve -> "trimtab: using the controller's newest curve of resolvers, from run "
                            + curve.run() + "; --offline leaves it out")
                    .orElse("trimtab: continuing without a measured curve of resolvers: the controller has none yet"));
            return newest;
        } catch (CliFailure failed) {
            if (failed.exit() == ExitCode.INTERRUPTED) {
                throw failed;
            }
            err.println("trimtab: continuing without a measured curve of resolvers: " + failed.getMessage());
            return Optional.empty();
        }
    }

    private static Optional<MeasuredCurve> newest(Client client) {
        Operation.Request first = Operation.DRILL_RUNS.request().with("limit", Integer.toString(RUNS_AT_ONCE));
        JsonNode page = client.call(first);
        Optional<MeasuredCurve> curve = MeasuredCurve.newest("the controller", page);
        while (curve.isEmpty() && page.hasNonNull("next")) {
            page = client.call(first.with("cursor", page.path("next").asText()));
            curve = MeasuredCurve.newest("the controller", page);
        }
        return curve;
    }
}
