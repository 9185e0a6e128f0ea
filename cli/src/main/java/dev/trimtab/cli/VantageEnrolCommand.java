package dev.trimtab.cli;

import dev.trimtab.link.Enrolment;
import dev.trimtab.result.FailureText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "enrol",
        description =
                "Let this machine join as a vantage: create its keys here and get its certificate from the controller that"
                        + " issued the token. It starts no agent.",
        footer = {"", "Example: trimtab vantage enrol --token FILE"})
final class VantageEnrolCommand extends Subcommand implements Callable<Integer> {
    @Option(
            names = "--token",
            required = true,
            paramLabel = "FILE",
            description = "File with the token, or - for standard input.")
    Path token = Path.of("");

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            description =
                    "Folder for keys, certificates and agent.env (default ${DEFAULT-VALUE}). If it belongs to a vantage that has joined, its"
                            + " certificate is renewed.")
    Path folder = Path.of("vantage");

    @Override
    public Integer call() {
        try (InputStream text = token.toString().equals("-") ? System.in : Files.newInputStream(token)) {
            command.commandLine().getOut().println(Enrolment.into(folder, text).text());
            return ExitCode.OK.code();
        } catch (NoSuchFileException absent) {
            throw new CliFailure(ExitCode.USAGE, "--token: " + absent.getFile() + " does not exist");
        } catch (IOException refused) {
            throw new CliFailure(ExitCode.ERROR, FailureText.of(refused));
        }
    }
}
