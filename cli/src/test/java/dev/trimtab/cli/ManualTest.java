package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What the pages name exists, and the manual stays short. TidyTest checks the links between pages.
 *
 * <p>A YAML block is a part of the configuration, unless the line before it is {@code <!-- values -->} for values of
 * the chart, or {@code <!-- other -->}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class ManualTest {
    private static final long MANUAL_WORDS_MAX = 25_000;
    private static final long REFERENCE_WORDS_MAX = 28_000;

    private static final Path PROJECT = Path.of("..");
    private static final Set<String> SKIPPED = Set.of(".git", "target", "node_modules");

    /** These tests name pages that must not exist. */
    private static final Set<String> WITH_MISTAKES =
            Set.of("TidyTest.java", "ManualTest.java", "ExecutedPagesTest.java");

    private final ManualCheck check;
    private final List<String> files = files(PROJECT.toFile())
            .map(file -> PROJECT.relativize(file.toPath()).toString())
            .sorted()
            .toList();

    ManualTest() throws IOException {
        check = new ManualCheck(PROJECT);
    }

    @Test
    void pages_name_only_what_the_product_has() {
        assertThat(files).contains("README.md", "docs/runbooks/index.md", "helm/trimtab/README.md");
        assertThat(findings(file -> file.endsWith(".md"), check::mistakes)).isEmpty();
    }

    @Test
    void code_scripts_and_chart_name_only_pages_that_exist() {
        assertThat(files).contains("Makefile", "script/run-tests", "helm/trimtab/values.yaml");
        assertThat(findings(file -> !file.endsWith(".png"), check::missingPages))
                .isEmpty();
    }

    /** OperatePageIT runs requests.sh, whose paths are put together by the shell. */
    @Test
    void examples_name_only_what_the_product_has() {
        assertThat(findings(
                        file -> file.matches("docs/examples/.*\\.(sh|yaml|tf)") && !file.endsWith("/requests.sh"),
                        check::mistakesOfExample))
                .isEmpty();
        assertThat(check.mistakesOfExample("""
                        # Set TRIMTAB_STAT, then run `trimtab stauts`. `lenient: true` is not ours.
                        exec trimtab names --x
                        """))
                .containsExactly(
                        "unknown variable: TRIMTAB_STAT",
                        "unknown argument of trimtab names: --x",
                        "unknown argument of trimtab: stauts");
    }

    private Stream<String> scripts() {
        return files.stream().filter(file -> file.matches("docs/examples/.*\\.sh"));
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void example_scripts_are_valid_bash(String file) throws Exception {
        Process bash = new ProcessBuilder("bash", "-n", PROJECT.resolve(file).toString())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEmpty();
        assertThat(bash.waitFor()).isZero();
    }

    private Stream<String> documents() {
        return files.stream().filter(file -> file.matches("docs/examples/.*\\.(yaml|json)"));
    }

    @ParameterizedTest
    @MethodSource("documents")
    void example_documents_can_be_parsed(String file) throws IOException {
        ObjectMapper format = file.endsWith(".json") ? new ObjectMapper() : new YAMLMapper();

        assertThat(format.readerFor(JsonNode.class)
                        .<JsonNode>readValues(check.read(file))
                        .readAll())
                .isNotEmpty()
                .allMatch(JsonNode::isObject);
    }

    @Test
    void examples_install_the_present_version() throws IOException {
        JsonNode chart = new YAMLMapper().readTree(check.read("helm/trimtab/Chart.yaml"));
        String version = chart.path("version").asText();

        assertThat(check.read("docs/examples/argo-cd.yaml")).contains("targetRevision: " + version + "\n");
        assertThat(check.read("docs/examples/flux.yaml")).contains("{ tag: " + version + " }");
        assertThat(check.read("docs/examples/docker-run.sh"))
                .contains("trimtab-controller:" + chart.path("appVersion").asText() + "\n");
    }

    @Test
    void the_manual_is_short() {
        assertAtMost(MANUAL_WORDS_MAX, "README\\.md|docs/(?!reference/).*\\.md");
    }

    @Test
    void the_reference_is_short() {
        assertAtMost(REFERENCE_WORDS_MAX, "helm/trimtab/README\\.md|docs/reference/.*\\.md");
    }

    @Test
    void words_are_counted_like_wc_does_and_one_too_many_fails() {
        assertThat(ManualCheck.words("# A\n\n| b-c | `d e` |\t…\n")).isEqualTo(9);

        long words = ManualCheck.words(check.read("README.md"));
        assertAtMost(words, "README\\.md");
        assertThatThrownBy(() -> assertAtMost(words - 1, "README\\.md")).hasMessageContaining("README.md=" + words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '§', textBlock = """
            `trimtab stauts`                                     ¦ unknown argument of trimtab: stauts
            `trimtab drill stop ID`                              ¦ unknown argument of trimtab drill: stop
            `trimtab status\\n--ttl 1h`                          ¦ unknown argument of trimtab status: --ttl
            `trimtab events --type a b`                          ¦ unknown argument of trimtab events: b
            `trimtab config show --revision N --all`             ¦ unknown argument of trimtab config show: --all
            ```sh\\nsudo -u trimtab bin/trimtab names --x\\n```  ¦ unknown argument of trimtab names: --x
            ```sh\\nkubectl exec a -- trimtab names --x\\n```    ¦ unknown argument of trimtab names: --x
            ```sh\\necho "$(trimtab names \\\\n --x)"\\n```      ¦ unknown argument of trimtab names: --x
            ```text\\nWhat helps: trimtab names --x\\n```        ¦ unknown argument of trimtab names: --x
            ```sh\\ntrimtab extend ID\\n```                      ¦ trimtab extend ID: Missing required option: '--ttl=TIME'
            `--dry-running`                                      ¦ unknown option: --dry-running
            `trimtab-agent joint`                                ¦ unknown argument of trimtab-agent: joint
            `trimtab-agent join --start TOKEN`                   ¦ unknown argument of trimtab-agent: --start
            `make test tset PART=list`                           ¦ unknown make target: tset
            Set TRIMTAB_STAT.                                    ¦ unknown variable: TRIMTAB_STAT
            `TRIMTAB_NOTE_…`                                     ¦ unknown variable: TRIMTAB_NOTE_
            `trimtab_leaders{a="b"}`                             ¦ unknown metric: trimtab_leaders
            `curl http://127.0.0.1:8080/v1/name`                 ¦ unknown operation: /v1/name
            `DELETE /v1/names/{name}`                            ¦ unknown operation: DELETE /v1/names/{name}
            `detect.intervall`                                   ¦ unknown key: detect.intervall
            `detcet.interval`                                    ¦ unknown key: detcet.interval
            `automaton: auto`                                    ¦ unknown key: automaton
            ```yaml\\nnames: [{ targets: [{ wieght: 1 }] }]\\n```¦ unknown key: names.targets.wieght
            ```yaml\\nprobes: { page: { knid: tcp } }\\n```      ¦ unknown key: probes.page.knid
            ```sh\\ncat >trimtab.yaml <<E\\ncnds: []\\nE\\n```   ¦ unknown key: cnds
            `helm install trimtab . --set owner=a,ownr=b`        ¦ unknown chart value: ownr
            <!-- values -->\\n```yaml\\nstore: { x: 1 }\\n```    ¦ unknown chart value: store.x
            <!-- values -->\\n```yaml\\nconfig: { x: 1 }\\n```   ¦ unknown chart value: config.x
            <!-- values -->\\n```yaml\\nconfig: "x: 1"\\n```     ¦ unknown key: x
            """)
    void each_mistake_is_found(String page, String mistake) {
        assertThat(check.mistakes(page.replace("\\n", "\n"))).containsExactly(mistake);
    }

    @Test
    void a_correct_page_has_no_mistake() {
        assertThat(check.mistakes("""
                Run `trimtab drain`, `trimtab config show --revision N` or `make test`. See `GET /v1/drains/{id}`,
                `detect.interval`, `controller.replicas`, `drain.ended`, `trimtab.yaml` and `TRIMTAB_NOTIFY_…`.

                ```sh
                kubectl -n trimtab get pods # then: trimtab will start
                trimtab drain "$CDN" --ttl 2h --reason "a; --b" | tee log
                ```

                <!-- other -->
                ```yaml
                scrape_configs: []
                ```
                """)).isEmpty();
    }

    @Test
    void a_missing_page_or_heading_is_found() {
        assertThat(check.missingPages("docs/gone.md, docs/reference/api.md#gone, docs/reference/api.md#metrics"))
                .containsExactly("unknown page: docs/gone.md", "unknown page: docs/reference/api.md#gone");
    }

    private void assertAtMost(long limit, String pages) {
        Map<String, Long> words = new TreeMap<>();
        files.stream()
                .filter(file -> file.matches(pages))
                .forEach(file -> words.put(file, ManualCheck.words(check.read(file))));
        assertThat(words.values().stream().mapToLong(Long::longValue).sum())
                .as("words of %s", words)
                .isBetween(1L, limit);
    }

    private List<String> findings(Predicate<String> selected, Function<String, List<String>> mistakes) {
        return files.stream()
                .filter(selected)
                .flatMap(file -> mistakes.apply(check.read(file)).stream().map(mistake -> file + ": " + mistake))
                .toList();
    }

    private static Stream<File> files(File folder) {
        return Stream.of(Objects.requireNonNull(folder.listFiles()))
                .filter(file -> !SKIPPED.contains(file.getName()) && !WITH_MISTAKES.contains(file.getName()))
                .flatMap(file -> file.isDirectory() ? files(file) : Stream.of(file));
    }
}
