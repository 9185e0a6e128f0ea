package dev.trimtab.cli;

import dev.trimtab.cli.Operation.Request;
import dev.trimtab.config.AmountParser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Records the reports of a running installation in a file, for {@code backtest --recorded}. */
@Command(
        name = "record",
        description =
                "Record the reports that a controller accepts, for backtest --recorded. Ends after a time, at a size or with"
                        + " Ctrl-C. If the process is killed, only the last seconds are missing.",
        footer = {
            "",
            "The file contains names, CDNs, hosts, agents and their results, but no keys, request headers, paths "
                    + "or probed addresses. If the connection breaks, the command reconnects and notes the gap. You can "
                    + "record at any controller.",
            "Exit 130: Ctrl-C or SIGTERM; the file is complete. 1: the disk is full.",
            "Example: trimtab record --out day.rec --for 24h"
        })
final class RecordCommand extends ApiCommand {
    /** Enough for the first and the last line and some reports. */
    private static final long BYTES_MIN = 16 * 1024;

    /** Time limit for closing the file, so that a shutdown of the machine is not delayed. */
    private static final Duration CLOSING_MAX = Duration.ofSeconds(5);

    @Option(names = "--out", paramLabel = "FILE", required = true, description = "A new file (gzip).")
    Path out = Path.of("recording.gz");

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "Duration such as 90s, 30m, 24h or 7d (default ${DEFAULT-VALUE}).")
    String time = "24h";

    @Option(
            names = "--max-size",
            paramLabel = "SIZE",
            description = "Size limit of the file (default ${DEFAULT-VALUE}, at least 16KiB).")
    String size = "256MiB";

    @Option(
            names = "--name",
            split = ",",
            paramLabel = "NAME",
            converter = NameArgument.class,
            description = "Only these steered names (repeatable).")
    List<String> names = new ArrayList<>();

    @Override
    ExitCode run(Client client, Output output) {
        Duration duration = AmountParser.duration(time)
                .filter(it -> !it.isZero())
                .orElseThrow(() -> new CliFailure(ExitCode.USAGE, "--for: not a duration such as 90s or 24h: " + time));
        long bytesMax = AmountParser.bytes(size)
                .filter(it -> it >= BYTES_MIN)
                .orElseThrow(() -> new CliFailure(
                        ExitCode.USAGE, "--max-size: not a size such as 256MiB, at least 16KiB: " + size));
        Request reports = Operation.REPORT_STREAM.request().with("names", String.join(",", names));
        Recorder recorder = new Recorder(client, reports, out, bytesMax, duration, this::message);
        Recorder.Done done = Waiting.stoppable(
                recorder::record,
                () -> recorder.stop(Recorder.Why.INTERRUPTED),
                CLOSING_MAX,
                () -> message("the recording could not be closed in time; its last seconds are missing"));
        output.line(out + ": " + done.reports() + " reports, " + done.bytes() + " bytes"
                + (done.gaps() == 0
                        ? ""
                        : ", " + done.gaps() + " gaps (" + done.lost()
                                + " reports lost because this command was too slow)")
                + "; ended by " + Recorder.word(done.why()));
        return done.why() == Recorder.Why.INTERRUPTED ? ExitCode.INTERRUPTED : ExitCode.OK;
    }
}
