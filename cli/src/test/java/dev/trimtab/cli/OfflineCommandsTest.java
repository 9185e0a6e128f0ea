package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Commands that check a configuration without a controller. */
class OfflineCommandsTest {
    @TempDir
    Path directory;

    private static CommandResult run(String... arguments) {
        return CommandResult.of(arguments);
    }

    @Test
    void validate_refuses_what_only_the_adapter_of_a_provider_refuses(@TempDir Path own) throws IOException {
        Path file = Files.writeString(own.resolve("trimtab.yaml"), """
                apiVersion: trimtab.dev/v1
                kind: Config
                credentials: { key: { type: file, path: /no/such/key } }
                providers: [{ name: gtm, type: akamai-gtm, zone: x.akadns.net, datacenters: [one=3131, two=3131], credential: key }]
                vantages: [{ name: fra, region: default, network: AS64500 }]
                cdns: [{ name: one, kind: edge }, { name: two, kind: edge }]
                probes: { home: { kind: application, request: { path: / }, assertions: [{ source: status, in: [200] }] } }
                names:
                  - name: www.x.akadns.net
                    probes: [home]
                    targets: [{ cdn: one, address: one.example.net, weight: 1 }, { cdn: two, address: two.example.net, weight: 1 }]
                """);

        CommandResult result = CommandResult.of("validate", file.toString());

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.out()).contains("providers.gtm: datacenters: 3131 is assigned to two names");
    }

    @Test
    void whatif_prints_a_markdown_table_of_every_failure() throws Exception {
        CommandResult result = run(
                "whatif", "--config", small("type: embedded", "type: embedded").toString());

        assertThat(result.exit()).isZero();
        assertThat(result.out().lines())
                .startsWith(
                        "| name | fails | region | before | at once | settled | back | what to know |",
                        "| --- | --- | --- | --- | --- | --- | --- | --- |")
                .allSatisfy(line -> assertThat(line.replace("\\|", "")
                                .chars()
                                .filter(c -> c == '|')
                                .count())
                        .isEqualTo(9));
        assertThat(result.out())
                .contains("| www.steer.example.com | alpha | default | alpha 70 %, beta 30 % | beta 100 % | = |")
                .contains("the origin behind every CDN", "held by `all-targets-red`")
                .contains("provider here", "the only provider");
    }

    @Test
    void validate_reports_fixed_records_hidden_by_a_steered_cname() throws Exception {
        Path file =
                small("ns: [ns1.example.com, ns2.example.com]", "records: ['ns1 A 192.0.2.53', 'www TXT \"key=1\"']");

        CommandResult result = run("validate", file.toString());

        assertThat(result.exit()).isZero();
        assertThat(result.err()).contains("line 5", "is never returned: www.steer.example.com. is steered as a CNAME");
    }

    @Test
    void a_misspelt_command_is_an_error_even_with_help() {
        for (String[] typed : new String[][] {{"statsu", "--help"}, {"drill", "wacth", "--help"}}) {
            CommandResult result = run(typed);

            assertThat(result.exit()).isEqualTo(ExitCode.USAGE.code());
            assertThat(result.err()).contains("Did you mean");
        }
        assertThat(run("drill", "strat").err()).contains("Did you mean: drill start?");
    }

    @Test
    void names_can_be_written_in_unicode() throws Exception {
        Path file = Files.writeString(
                directory.resolve("international.yaml"),
                Files.readString(small("", "")).replace("steer.example.com", "steer.straße.example"));

        CommandResult result = run("whatif", "--config", file.toString(), "--name", "www.steer.STRAßE.example");

        assertThat(result.exit()).isZero();
        assertThat(result.out()).contains("| www.steer.xn--strae-oqa.example |");
        assertThat(run("validate", file.toString()).out())
                .contains("  www.steer.xn--strae-oqa.example is www.steer.straße.example");
    }

    @Test
    void validate_shows_the_number_of_probe_requests_per_month_for_each_cdn() throws Exception {
        assertThat(run("validate", small("", "").toString()).out())
                .contains("probes send alpha about 777,600 requests a month");
    }

    @Test
    void only_vantages_that_run_a_check_count_as_requests() throws Exception {
        Path file = Files.writeString(
                directory.resolve("replicas.yaml"),
                Files.readString(small("network: AS64502", "network: AS64500"))
                        .replace("    automation: auto\n", "    automation: auto\n    detect: { replicas: 1 }\n"));

        assertThat(run("validate", file.toString()).out()).contains("probes send alpha about 518,400 requests a month");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            edge; ; {id: r, fact: networks.reporting, atLeast: 3, for: 2h}; | beta 100 % | = | 56 min |
            edge; fall: 1; ; | beta 100 % | = | 56 min |
            edge; interval: 1m; ; | beta 100 % | = | 61 min |
            static, sorryAfter: 40m; ; ; | unchanged | beta 100 % after 40 min |
            origin, bypass: {gate: "https://gate.example.com"}; ; {id: r, fact: edges.live, atLeast: 1}; held by `r`
            """)
    void whatif_follows_the_configured_waits_and_rules(
            String kind, @Nullable String detect, @Nullable String rule, String expected) throws Exception {
        Path file = small("beta, kind: edge, capacity: { maxShare: 100% }", "beta, kind: " + kind);
        String yaml = Files.readString(file).replace("weight: 30", kind.equals("edge") ? "weight: 30" : "weight: 0");
        Files.writeString(
                file,
                yaml
                        + (detect == null ? "" : "    detect: {" + detect + "}\n")
                        + (rule == null ? "" : "safetyRules: [" + rule + "]\n"));

        assertThat(whatIf(file).lines())
                .filteredOn(row -> row.contains("| alpha | default |"))
                .singleElement()
                .asString()
                .contains(expected);
    }

    @Test
    void whatif_reports_when_the_other_target_is_full() throws Exception {
        Path file = small("maxShare: 100%", "maxShare: 30%");

        assertThat(run("whatif", "--config", file.toString()).out()).contains("no other target has capacity for it");
    }

    @Test
    @Tag("slow")
    void whatif_uses_regions_only_if_all_providers_support_them() throws Exception {
        Path original = repository().resolve("docs/examples/trimtab.yaml");
        Path withEmbedded = Files.writeString(
                directory.resolve("with-embedded.yaml"),
                Files.readString(original)
                        .replaceAll(
                                "(?m)^  - \\{ name: r53,.*$",
                                "  - { name: here, type: embedded, zone: steer.example.com }"));

        assertThat(whatIf(original))
                .contains("| cloudflare in eu |")
                .doesNotContain("| no plan |", "the providers do not support regions", "r53 (route53)");
        assertThat(whatIf(withEmbedded))
                .contains("the providers do not support regions", "provider here (embedded) cannot separate regions")
                .doesNotContain("| no plan |", "| cloudflare in eu |");
    }

    @Test
    @Tag("decisions")
    void whatif_shows_that_a_rule_on_an_unknown_load_stops_returns_but_no_failover() throws Exception {
        Path file = Files.writeString(
                directory.resolve("load.yaml"),
                Files.readString(repository().resolve("docs/examples/trimtab.yaml"))
                        + "  - { id: load, fact: origin.rps, atMost: 4500 }\n");

        assertThat(whatIf(file))
                .contains("| cloudfront 100 % | = | not by itself within a day |")
                .doesNotContain("| no plan |");
    }

    @Test
    void whatif_of_an_unknown_name_gives_exit_code_3() throws Exception {
        Path file = small("a: b", "");

        assertThat(run("whatif", "--config", file.toString(), "--name", "none.example.com")
                        .exit())
                .isEqualTo(3);
    }

    private static String whatIf(Path config) {
        return run("whatif", "--config", config.toString(), "--name", "www.steer.example.com")
                .out();
    }

    @Test
    void whatif_as_json_has_shares_in_basis_points() throws Exception {
        CommandResult result = run("whatif", "--config", small("a: b", "").toString(), "-o", "json");

        JsonNode row = new ObjectMapper().readTree(result.out()).path(0);
        assertThat(row.path("failure").path("kind").asText()).isEqualTo("cdn");
        assertThat(row.path("before").path("default").path("alpha").asInt()).isEqualTo(7_000);
        assertThat(row.path("atOnce").path("default").path("beta").asInt()).isEqualTo(10_000);
        assertThat(row.path("restoredAfterSeconds").asInt()).isGreaterThan(20 * 60);
        assertThat(row.path("ruling").path("result").asText()).isEqualTo("allow");
    }

    @Test
    void whatif_of_an_invalid_file_lists_all_problems_and_gives_exit_code_2() throws Exception {
        CommandResult result =
                run("whatif", "--config", small("kind: edge", "kind: egde").toString());

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("did you mean 'edge'?", "2 problems");
    }

    @Test
    void an_unreadable_file_gives_a_short_message_and_exit_code_2() throws Exception {
        Path none = directory.resolve("none.yaml");
        Path binary = Files.write(directory.resolve("binary.yaml"), new byte[] {0x7f, 'E', 'L', 'F', (byte) 0xff});
        Path empty = Files.writeString(directory.resolve("empty.yaml"), "");

        for (List<String> command : List.of(
                List.of("whatif", "--config"),
                List.of("backtest", "--config"),
                List.of("replay", "gclb-2021-11-16", "--config"))) {
            assertThat(refused(command, none)).contains(none + " cannot be read: no such file");
            assertThat(refused(command, directory)).contains(directory + " cannot be read: a directory");
            assertThat(refused(command, binary)).contains("not UTF-8");
            assertThat(refused(command, empty)).contains(empty + ": line 1: is empty", empty + ": 1 problem\n");
        }
        assertThat(run("validate", none.toString()).out()).isEqualTo(none + " cannot be read: no such file\n");
    }

    private static String refused(List<String> command, Path file) {
        String[] arguments =
                Stream.concat(command.stream(), Stream.of(file.toString())).toArray(String[]::new);
        CommandResult result = run(arguments);
        assertThat(result.exit()).as("%s", result).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        return result.err();
    }

    @Test
    void validate_of_an_invalid_file_lists_all_problems_and_gives_exit_code_2() throws Exception {
        CommandResult result = run("validate", small("kind: edge", "kind: egde").toString());

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.out().lines()).hasSize(2).allMatch(line -> line.contains("did you mean 'edge'?"));
        assertThat(result.err()).contains("2 problems");
    }

    @Test
    void validate_shows_the_shares_that_a_provider_supports() throws Exception {
        Path file = small(
                "type: embedded, ", "type: rfc2136, server: 127.0.0.1, keyName: key.example.com, credential: tsig, ");
        String yaml = Files.readString(file)
                .replace("providers:", "credentials: { tsig: { type: file, path: /run/tsig } }\nproviders:")
                .replaceAll(", ns: \\[[^]]*]", "");
        Files.writeString(file, yaml);

        assertThat(run("validate", file.toString()).out())
                .contains("no error")
                .contains("here holds one answer at a time: requested alpha 70 %, beta 30 %, possible alpha 100 %");
        assertThat(run("validate", small("a: b", "").toString()).out()).doesNotContain("requested");
    }

    @Test
    void validate_warns_about_automation_without_a_rehearsed_provider() throws Exception {
        String azure =
                "type: azure-dns, resourceGroup: steering," + " subscriptionId: 00000000-0000-0000-0000-000000000000, ";
        String embedded = "type: embedded, ";
        String names = ", ns: [ns1.example.com, ns2.example.com]";
        Path file = small(embedded, azure);
        Files.writeString(file, Files.readString(file).replace(names, ""));

        CommandResult warned = run("validate", file.toString());
        Files.writeString(file, Files.readString(file).replace(azure, azure + "rehearsed: 2026-12-22, "));
        CommandResult rehearsed = run("validate", file.toString());

        assertThat(warned.exit()).isZero();
        assertThat(warned.out()).contains("no error, 1 warning");
        assertThat(warned.err())
                .startsWith("warning: providers.here: automation may write names there, but no write is known to work:"
                        + " run `trimtab provider check here --rehearse`");
        assertThat(rehearsed.out()).contains("no error, 0 warnings");
        assertThat(rehearsed.err()).isEmpty();
    }

    @Test
    void validate_reports_exceeded_vendor_limits() throws Exception {
        Path file = small(
                "type: embedded, zone: steer.example.com, ns: [ns1.example.com, ns2.example.com]",
                "type: azure-traffic-manager, zone: trafficmanager.net, resourceGroup: steering,"
                        + " subscriptionId: 00000000-0000-0000-0000-000000000000");
        String yaml = Files.readString(file);
        String name = yaml.substring(yaml.indexOf("  - name: www.steer"));
        StringBuilder names = new StringBuilder(yaml.replace(name, ""));
        for (int i = 0; i < 201; i++) {
            names.append(name.replace("www.steer.example.com", "n" + i + ".trafficmanager.net"));
        }
        Files.writeString(file, names);

        assertThat(run("validate", file.toString()).out())
                .contains("  here: 201 names need 201 profiles, and the vendor allows 200");
    }

    /** The small example of the documentation with one change. */
    private Path small(String piece, String instead) throws Exception {
        String yaml = Files.readString(repository().resolve("docs/examples/small.yaml"));
        return Files.writeString(directory.resolve("small.yaml"), yaml.replace(piece, instead));
    }

    private static Path repository() {
        Path repository = Path.of("").toAbsolutePath();
        while (!Files.exists(repository.resolve("docs/examples/small.yaml"))) {
            repository = repository.getParent();
        }
        return repository;
    }

    @Test
    void commands_are_registered_under_their_names() {
        TrimtabCli.COMMANDS.forEach((name, type) ->
                assertThat(type.getAnnotation(CommandLine.Command.class).name()).isEqualTo(name));
    }

    @Test
    void the_help_of_every_command_has_a_valid_example() {
        TrimtabCli.COMMANDS.keySet().stream()
                .filter(name -> !List.of("help", "complete", "manual").contains(name))
                .forEach(name ->
                        example(TrimtabCli.described(name).getSubcommands().get(name)));
    }

    @Test
    void the_manual_page_describes_every_command_with_its_options() {
        String manual = run("manual").out();

        TrimtabCli.COMMANDS.keySet().stream()
                .filter(name -> !List.of("complete", "manual").contains(name))
                .forEach(name -> assertThat(manual).contains(".SS trimtab " + name.replace("-", "\\-") + "\n"));
        assertThat(manual).doesNotContain(".SS trimtab complete\n");
        assertThat(manual.lines().toList())
                .containsSubsequence(
                        ".SS trimtab drain",
                        ".TP",
                        "\\fICDN\\fR",
                        "\\fB\\-\\-ttl\\fR \\fITIME\\fR",
                        "Duration such as 90s, 30m, 2h or 1d; at most 7d.");
        assertThat(manual).as("common options once").containsOnlyOnce("\\fB\\-\\-token\\-file\\fR");
    }

    private static void example(CommandLine command) {
        String qualified = command.getCommandSpec().qualifiedName();
        String footer =
                String.join("\n", command.getCommandSpec().usageMessage().footer());
        assertThat(footer.lines().filter(line -> line.startsWith("Example: ")))
                .as(qualified)
                .allMatch(line -> line.length() < 80);
        String example = footer.replaceAll("\\\\\n +", "")
                .lines()
                .filter(line -> line.startsWith("Example: "))
                .findFirst()
                .orElse("");
        assertThat(example).as(qualified).contains(qualified);
        if (example.startsWith("Example: trimtab ")) {
            String[] arguments = Pattern.compile("\"([^\"]*)\"|(\\S+)")
                    .matcher(example.substring("Example: trimtab ".length()))
                    .results()
                    .map(word -> word.group(1) == null ? word.group(2) : word.group(1))
                    .toArray(String[]::new);
            assertThat(TrimtabCli.described(arguments[0]).parseArgs(arguments).errors())
                    .isEmpty();
        }
        command.getSubcommands().values().forEach(OfflineCommandsTest::example);
    }
}
