package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.config.SpecReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the commands of docs/operate.md and the requests of docs/examples/requests.sh while edge-a fails. */
@Tag("operators")
class OperatePageIT {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\n(.*?)^```$");
    private static final String TOKEN = "a-token-of-the-night-shift";

    @TempDir
    Path folder;

    enum Form {
        COMMANDS,
        REQUESTS
    }

    private static String script(Form form) throws IOException {
        Path docs = Path.of("..", "..", "docs");
        if (form == Form.REQUESTS) {
            return Files.readString(docs.resolve("examples/requests.sh"));
        }
        List<String> blocks = BLOCK.matcher(Files.readString(docs.resolve("operate.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(blocks).as("the preparation, ten tasks and the console").hasSize(12);
        return String.join("\n", blocks);
    }

    @ParameterizedTest
    @EnumSource
    void every_example_works_as_written(Form form) throws Exception {
        try (SmallFleet fleet = new SmallFleet(folder, 1, 2, 3, "-Xmx160m")) {
            String hash = SpecReader.digest(TOKEN.getBytes(StandardCharsets.UTF_8));
            Path tokens = Files.writeString(
                    folder.resolve("tokens"), "ops operator " + hash + "\nops config-admin " + hash + "\n");
            fleet.variable("TRIMTAB_CONFIG_FROM", "api");
            fleet.variable("TRIMTAB_API_TOKENS_FILE", tokens.toString());
            Files.writeString(
                    folder.resolve("trimtab.yaml"),
                    configuration(fleet.configuration().text()));
            fleet.start(0);
            fleet.watch();
            fleet.await("the name to be published", () -> published(fleet));
            fleet.vantages().forEach(vantage -> vantage.seesFailing("edge-a"));
            fleet.await("users to leave edge-a", () -> atEdgeB(fleet, "www", "published"));
            fleet.await("a plan to wait for approval", () -> atEdgeB(fleet, "api", "wanted"));

            String output = bash(fleet, script(form));

            assertThat(output)
                    .containsPattern("edge-a\\s+has\\s+failed")
                    .contains("trimtab approve api.steer.example.com");
            assertThat(Files.readString(folder.resolve("handover.txt")))
                    .contains(form == Form.COMMANDS ? "edge-a" : "");
            assertThat(fleet.json(0, "/v1/config").at("/newest/text").asText()).contains("weight: 30", "weight: 70");
            fleet.await("the approved plan to be published", () -> atEdgeB(fleet, "api", "published"));
        }
    }

    private static boolean published(SmallFleet fleet) {
        return fleet.json(0, "/v1/names/www.steer.example.com")
                .path("publication")
                .isObject();
    }

    /** Whether a plan sends all users of a name to edge-b. */
    private static boolean atEdgeB(SmallFleet fleet, String host, String plan) {
        return fleet.json(0, "/v1/names/" + host + ".steer.example.com/weights")
                        .at("/regions/0/" + plan + "/edge-b")
                        .asInt()
                == 10_000;
    }

    /** Uses the names of the page. The second one needs approvals. */
    private static String configuration(String text) {
        return text.replace("n0.here.example", "www.steer.example.com")
                .replace("{ name: n1.here.example,", "{ name: api.steer.example.com, automation: recommend,")
                .replace("here.example", "steer.example.com");
    }

    /** Runs a script, which stops at the first failing command. */
    private String bash(SmallFleet fleet, String script) throws Exception {
        Path command = folder.resolve("bin").resolve("trimtab");
        Files.createDirectories(command.getParent());
        Files.writeString(
                command,
                "#!/bin/sh\nexec '" + System.getProperty("java.home") + "/bin/java' -XX:TieredStopAtLevel=1 -cp '"
                        + System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                        + "' dev.trimtab.cli.TrimtabCli \"$@\"\n");
        Files.setPosixFilePermissions(command, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path output = folder.resolve("output");
        ProcessBuilder bash = new ProcessBuilder("bash", "-euxo", "pipefail", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        bash.environment().keySet().removeIf(key -> key.startsWith("TRIMTAB_"));
        bash.environment().put("TRIMTAB_SERVER", fleet.url(0));
        bash.environment()
                .put(
                        "TRIMTAB_API_TOKEN_FILE",
                        Files.writeString(folder.resolve("shift"), TOKEN).toString());
        Process running = bash.start();
        try {
            assertThat(running.waitFor(5, TimeUnit.MINUTES)).isTrue();
            String text = Files.readString(output);
            assertThat(running.exitValue()).as(text).isZero();
            return text;
        } finally {
            running.destroyForcibly();
        }
    }
}
