package dev.trimtab.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.arch.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class VariableTest {
    private static final Pattern NAMED = Pattern.compile("TRIMTAB_[A-Z0-9_]*[A-Z0-9](?![A-Z0-9_…])");

    /** Modules that set variables for the processes they start, and have some of their own. */
    private static final List<String> NOT_SHIPPED = List.of("bench", "chaos", "e2e", "node_modules", "target", "test");

    private static final String OPENING = """
            # Variables

            Each process reads its own settings (addresses, files, keys) from variables. What is steered is in the
            [configuration](configuration.md). Trimtab warns at the start of a `TRIMTAB_…` variable that it does not know. Secrets
            are in files, and a variable names the file. Lists have commas.

            | variable | read by | type | default | example | meaning |
            | --- | --- | --- | --- | --- | --- |
            """;

    private static final String PROXIES = """

            ## Memory

            The heap is at most 384 MiB for a controller, and 64 MiB for an agent, which is enough for 1,000 targets. These
            limits do not grow with the machine or container.

            - On Linux, set `JAVA_OPTS=-Xmx1g` in the service's file in `/etc/default`. For an agent, also raise `MemoryMax` with
              `systemctl edit trimtab-agent`.
            - Images ignore `JAVA_OPTS`. Set `JDK_JAVA_OPTIONS=-Xmx1g`, with the chart in `extraEnv`, and raise the memory limit.

            ## Proxies

            `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, also in lower case, mean the same as for curl and Go.

            | variable | values |
            | --- | --- |
            | `HTTPS_PROXY`, `HTTP_PROXY` | `http://host:port` or `socks5://host:port`, with `user:password@` before the host if needed |
            | `NO_PROXY` | a list of names (with their subdomains), addresses and prefixes such as `10.0.0.0/8`; `:port` limits an entry; `*` is all |

            | uses a proxy | connects directly |
            | --- | --- |
            | cloud DNS services, notifications, gates of origins, agents to gateways, enrolment | probes, DNS, PowerDNS, Kubernetes, databases, controllers to each other, commands to controllers |

            When the proxy does not reach a receiver of notifications, a gate or a gateway, Trimtab connects directly.
            """;

    @Test
    void an_unknown_variable_is_a_warning_with_the_nearest_known_one() {
        assertThat(Variable.warnings(
                        Map.of("TRIMTAB_GATEWAY_CERTFILE", "x", "TRIMTAB_DNS", "x", "PATH", "x", "TRIMTAB_QQQQ", "x")))
                .containsExactly(
                        "warning: TRIMTAB_GATEWAY_CERTFILE is set and has no effect: there is no such variable"
                                + " (did you mean TRIMTAB_GATEWAY_CERT_FILE?)",
                        "warning: TRIMTAB_QQQQ is set and has no effect: there is no such variable");
    }

    @Test
    void variables_that_kubernetes_sets_for_services_give_no_warning() {
        assertThat(Variable.warnings(Map.of(
                        "TRIMTAB_SERVICE_HOST", "10.0.0.1",
                        "TRIMTAB_SERVICE_PORT_HTTP", "80",
                        "TRIMTAB_PORT", "tcp://10.0.0.1:80",
                        "TRIMTAB_DNS_PORT_53_UDP_ADDR", "10.0.0.1")))
                .isEmpty();
    }

    @Test
    void the_list_has_every_variable_that_is_read_and_no_other() throws IOException {
        TreeSet<String> named = new TreeSet<>();
        try (Stream<Path> files = Files.walk(repository())) {
            for (Path file : files.filter(VariableTest::isShipped).toList()) {
                NAMED.matcher(Files.readString(file)).results().forEach(found -> named.add(found.group()));
            }
        }
        // The controller reads a certificate and its key by their common prefix.
        named.remove("TRIMTAB_ISSUER");
        named.addAll(List.of("TRIMTAB_API_CERT_FILE", "TRIMTAB_API_KEY_FILE"));

        assertThat(Arrays.stream(Variable.values()).map(Variable::key)).containsExactlyInAnyOrderElementsOf(named);
    }

    @Test
    void the_reference_page_matches_the_list() throws IOException {
        StringBuilder page = new StringBuilder(OPENING);
        for (Variable variable : Variable.values()) {
            page.append("| `" + variable.key() + "` | " + variable.of().shown() + " | " + variable.type() + " | "
                    + variable.defaultValue() + " | `" + variable.example() + "` | " + variable.meaning() + " |\n");
        }
        page.append(PROXIES);
        GeneratedFile.check(repository().resolve("docs/reference/variables.md"), page);
    }

    private static boolean isShipped(Path file) {
        Path inside = repository().relativize(file);
        String name = inside.toString();
        for (Path part : inside) {
            if (NOT_SHIPPED.contains(part.toString())) {
                return false;
            }
        }
        boolean source = name.contains("/src/main/") && (name.endsWith(".java") || name.endsWith(".xml"));
        return Files.isRegularFile(file)
                && !name.endsWith("Variable.java")
                && (source || name.startsWith("bin/") || name.startsWith("script/"));
    }

    private static Path repository() {
        Path here = Path.of("").toAbsolutePath();
        return Files.isDirectory(here.resolve("docs")) ? here : here.getParent();
    }
}
