package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.controller.http.RunningApi;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The config commands when the controller reads its configuration from a file, and with insufficient permissions. */
class ConfigCommandsIT {
    @TempDir
    Path directory;

    @Test
    void show_reports_a_configuration_file_and_apply_needs_permission() throws Exception {
        String file = Path.of("..", "docs", "examples", "small.yaml").toString();
        try (RunningApi api = new RunningApi(directory)) {
            StringWriter output = new StringWriter();
            PrintWriter out = new PrintWriter(output, true);
            String[] server = {"--server", api.url, "--token-file", api.tokenFile.toString()};

            int shown = TrimtabCli.run(
                    Optional.empty(), out, out, "config", "show", server[0], server[1], server[2], server[3]);
            int applied = TrimtabCli.run(
                    Optional.empty(),
                    out,
                    out,
                    "config",
                    "apply",
                    file,
                    "--reason",
                    "x",
                    server[0],
                    server[1],
                    server[2],
                    server[3]);

            assertThat(shown).isEqualTo(ExitCode.NOT_FOUND.code());
            assertThat(applied).isEqualTo(ExitCode.NOT_ALLOWED.code());
            assertThat(output.toString()).contains("from a file", "permission configure");
        }
    }
}
