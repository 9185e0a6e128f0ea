package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The command line of the provider check. Module provider tests the checks themselves. */
@Execution(ExecutionMode.CONCURRENT) // mostly waits for a resolver that never answers
class ProviderCheckCommandTest {
    @TempDir
    Path directory;

    private static CommandResult run(String... arguments) {
        return CommandResult.of(arguments);
    }

    @Test
    void without_a_file_in_this_folder_it_checks_the_installed_configuration(@TempDir Path here) throws IOException {
        Path local = here.resolve("trimtab.yaml");
        Map<String, String> installed = Map.of("TRIMTAB_CONFIG", "/etc/trimtab/trimtab.yaml");

        assertThat(ProviderCheckCommand.defaultFile(local, installed)).isEqualTo(Path.of("/etc/trimtab/trimtab.yaml"));
        assertThat(ProviderCheckCommand.defaultFile(local, Map.of())).isEqualTo(local);
        Files.createFile(local);
        assertThat(ProviderCheckCommand.defaultFile(local, installed)).isEqualTo(local);
    }

    @Test
    @Tag("services")
    void without_dns_it_lists_the_missing_checks_and_gives_exit_code_7() throws Exception {
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            String resolver = "127.0.0.1:" + silent.getLocalPort();

            CommandResult text = run("provider", "check", "here", "--config", small(), "--resolver", resolver);
            CommandResult json = run(
                    "provider",
                    "check",
                    "www.steer.example.com",
                    "--config",
                    small(),
                    "--resolver",
                    resolver,
                    "-o",
                    "json");

            assertThat(text.exit()).as("%s", text).isEqualTo(7);
            assertThat(text.out())
                    .startsWith("provider here (embedded), zone steer.example.com")
                    .contains("no problem found", "UNSEEN   delegation", "→ run this where DNS works")
                    .contains("ok       recovery      www.steer.example.com: the last user is moved after about");
            assertThat(json.exit()).isEqualTo(7);
            JsonNode provider = new ObjectMapper().readTree(json.out()).path(0);
            assertThat(provider.path("type").asText()).isEqualTo("embedded");
            assertThat(provider.path("checks")).anySatisfy(check -> {
                assertThat(check.path("check").asText()).isEqualTo("delegation");
                assertThat(check.path("grade").asText()).isEqualTo("unknown");
                assertThat(check.path("mend").asText()).isNotBlank();
            });
        }
    }

    @Test
    @Tag("slow")
    void it_warns_about_name_servers_at_a_steered_cdn() throws Exception {
        Path file = Path.of(small());
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("ns2.example.com", "ada.ns.cloudflare.com")
                        .replace("shop.alpha.example.net", "shop.example.com.cdn.cloudflare.net"));
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            CommandResult result = run(
                    "provider",
                    "check",
                    "here",
                    "--config",
                    file.toString(),
                    "--resolver",
                    "127.0.0.1:" + silent.getLocalPort());

            assertThat(result.out())
                    .contains("warning  dns-host      ada.ns.cloudflare.com belongs to Cloudflare, as CDN alpha does");
        }
    }

    @Test
    void an_unknown_provider_is_reported_with_the_configured_ones() throws Exception {
        CommandResult result = run("provider", "check", "ther", "--config", small());

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.err()).contains("no provider and no name", "its providers are here");
    }

    @Test
    void an_invalid_goal_gives_exit_code_2() throws Exception {
        assertThat(run("provider", "check", "here", "--config", small(), "--goal", "soon")
                        .exit())
                .isEqualTo(2);
    }

    private String small() throws Exception {
        Path repository = Path.of("").toAbsolutePath();
        while (!Files.exists(repository.resolve("docs/examples/small.yaml"))) {
            repository = repository.getParent();
        }
        return Files.copy(
                        repository.resolve("docs/examples/small.yaml"),
                        directory.resolve("small.yaml"),
                        StandardCopyOption.REPLACE_EXISTING)
                .toString();
    }
}
