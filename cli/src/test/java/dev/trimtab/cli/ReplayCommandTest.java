package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.sim.replay.Library;
import dev.trimtab.sim.replay.ScriptReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exit codes and output of {@code trimtab replay} with scripts of the library. */
class ReplayCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path folder;

    private int run(String... args) {
        return TrimtabCli.run(Optional.empty(), new PrintWriter(out, true), new PrintWriter(err, true), args);
    }

    @Test
    void list_shows_the_library() {
        assertThat(run("replay", "--list")).isZero();
        assertThat(out.toString().lines()).hasSizeGreaterThanOrEqualTo(18);
        assertThat(out.toString())
                .containsPattern("cloudflare-2025-11-18 +7h +move +flaps +fact 2, derived 1, estimate 10, invented 1 ")
                .containsPattern("nothing-happens-30d +(30d|720h) +stay ")
                .containsPattern("cloudflare-2025-11-18 .*Variants: fl1-bot-score-zero, zone-on-the-same-vendor\\.");
    }

    @Test
    void the_list_names_the_variants_that_scripts_have() {
        for (Library.Entry entry : Library.list()) {
            ScriptReader.Read read = (ScriptReader.Read)
                    ScriptReader.read(Library.script(entry.id()).orElseThrow());
            assertThat(entry.variants())
                    .as(entry.id())
                    .containsExactlyInAnyOrderElementsOf(
                            read.script().variants().keySet());
        }
    }

    @Test
    void the_engine_policy_passes_and_the_result_can_be_json() {
        assertThat(run("replay", "gclb-2021-11-16", "-o", "json")).isZero();
        assertThat(out.toString())
                .contains("\"id\" : \"gclb-2021-11-16\"", "\"policy\" : \"engine\"", "\"badUserMinutes\"")
                .doesNotContain("\"result\" : \"fail\"");
    }

    @Test
    void the_naive_policy_fails() {
        assertThat(run("replay", "gclb-2021-11-16", "--policy", "naive")).isEqualTo(1);
    }

    @Test
    void all_problems_of_an_invalid_script_are_reported() throws IOException {
        Path bad = folder.resolve("bad.yaml");
        Files.writeString(bad, "replay: 1\nid: x\ncolour: red\nlength: soon\n");
        assertThat(run("replay", bad.toString())).isEqualTo(2);
        assertThat(err.toString()).contains("colour").contains("soon").contains("needs the key");
    }

    @Test
    void an_unknown_script_is_reported() {
        assertThat(run("replay", "no-such-incident")).isEqualTo(2);
        assertThat(err.toString()).contains("neither a script of the library");
    }

    @Test
    void all_unusable_scripts_are_reported_at_once() throws IOException {
        Path binary = Files.write(folder.resolve("binary.yaml"), new byte[] {0x7f, 'E', 'L', 'F', (byte) 0xff});
        Path empty = Files.writeString(folder.resolve("empty.yaml"), "");
        Path endless = Files.writeString(folder.resolve("endless.yaml"), "#".repeat(9 * 1024 * 1024));
        assertThat(run(
                        "replay",
                        "gclb-2021-11-16",
                        "nonesuch.yaml",
                        folder.toString(),
                        binary.toString(),
                        endless.toString(),
                        empty.toString()))
                .isEqualTo(2);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString())
                .contains(
                        "nonesuch.yaml: is neither a script of the library (--list) nor a readable file: no such file",
                        folder + ": is neither a script of the library (--list) nor a readable file: a directory",
                        "not UTF-8",
                        "longer than 8388608 ",
                        empty + ": line 1: is empty",
                        "5 of 6 scripts cannot be replayed");
    }

    @Test
    void an_unknown_variant_is_reported_with_the_existing_ones() {
        assertThat(run("replay", "cloudflare-2025-12-05", "--variant", "nope")).isEqualTo(2);
        assertThat(err.toString())
                .contains("has no variant 'nope'; its variants are ", "1 of 1 script cannot be replayed");
    }

    @Test
    void html_compares_all_policies() {
        assertThat(run("replay", "gclb-2021-11-16", "--policy", "naive", "-o", "html"))
                .isEqualTo(1);
        assertThat(out.toString())
                .startsWith("<!DOCTYPE html>")
                .contains("<td>nothing</td>", "<td>naive</td>", "<td>oracle</td>");
    }

    @Test
    @Tag("slow")
    void explain_describes_a_past_time_as_text_and_json() throws IOException {
        assertThat(run("replay", "gclb-2021-11-16", "--explain", "17:50")).isZero();
        assertThat(out.toString())
                .contains("Published since 2021-11-16T17:3", "Decision: write", "Rule never-empty allows");
        out.getBuffer().setLength(0);

        assertThat(run("replay", "gclb-2021-11-16", "--explain", "5m", "-o", "json"))
                .isZero();
        JsonNode json = new ObjectMapper().readTree(out.toString());
        assertThat(json.path("inForce").isNull()).isTrue();
        assertThat(json.path("decision").path("disposition").asText()).isEqualTo("keep");
        assertThat(json.path("decision")
                        .path("verdicts")
                        .path("default")
                        .path("a")
                        .path("state")
                        .asText())
                .isEqualTo("healthy");
        assertThat(json.at("/decision/verdicts/default/a").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("state", "since", "attribution", "reason", "votes");
        assertThat(json.at("/decision/verdicts/default/a/votes/0").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("vantage", "network", "state", "reason");
        out.getBuffer().setLength(0);

        assertThat(run("replay", "gclb-2021-11-16", "--explain", "17:50", "-o", "json"))
                .isZero();
        assertThat(new ObjectMapper()
                        .readTree(out.toString())
                        .at("/inForce/rules/0")
                        .fieldNames())
                .toIterable()
                .containsExactly("rule", "result", "numbers", "lifts");

        assertThat(run("replay", "gclb-2021-11-16", "--explain", "10:00")).isEqualTo(2);
        assertThat(run("replay", "gclb-2021-11-16", "--explain", "17:50", "--policy", "naive"))
                .isEqualTo(2);
    }

    @Test
    void cast_needs_a_configuration_and_valid_roles() {
        assertThat(run("replay", "gclb-2021-11-16", "--cast", "A=alpha")).isEqualTo(2);
        assertThat(err.toString()).contains("--cast needs --config");

        String config = Path.of("..", "docs", "examples", "small.yaml").toString();
        assertThat(run("backtest", "--config", config, "--against", "gclb-2021-11-16", "--cast", "A=alpha,O=beta,Q=x"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("'Q' is not a role", "'x' is not a target", "beta is of kind edge");
    }

    @Test
    @Tag("decisions")
    void backtest_compares_a_candidate_with_the_configuration() throws IOException {
        Path config = Path.of("..", "docs", "examples", "small.yaml");
        Path candidate = folder.resolve("candidate.yaml");
        Files.writeString(
                candidate, Files.readString(config) + "safetyRules: [{ id: stay, fact: share.moved, atMost: 0% }]\n");

        assertThat(run(
                        "backtest",
                        "--config",
                        config.toString(),
                        "--candidate",
                        candidate.toString(),
                        "--against",
                        "gclb-2021-11-16",
                        "-o",
                        "json"))
                .isZero();
        JsonNode rows = new ObjectMapper().readTree(out.toString());
        assertThat(rows.findValuesAsText("policy"))
                .containsExactly("config", "candidate", "defaults", "nothing", "naive", "oracle");
        assertThat(rows.get(0).path("dnsWrites").asInt()).isPositive();
        assertThat(rows.get(1).path("dnsWrites").asInt()).isZero();

        assertThat(run("backtest", "--config", config.toString(), "--against", "no-such"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("no-such is not a script of the library");
    }

    @Test
    @Tag("slow")
    void backtest_replays_an_incident_with_a_configuration() throws IOException {
        Path config = folder.resolve("trimtab.yaml");
        Files.writeString(config, "nonsense: true\n");
        assertThat(run("backtest", "--config", config.toString(), "--against", "gclb-2021-11-16"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("nonsense");

        Path good = Path.of("..", "docs", "examples", "small.yaml");
        assertThat(run("backtest", "--config", good.toString(), "--against", "gclb-2021-11-16"))
                .isZero();
        assertThat(out.toString()).contains("| gclb-2021-11-16 | config |", "| naive |", "| oracle |");
    }
}
