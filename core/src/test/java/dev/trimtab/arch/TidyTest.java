package dev.trimtab.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the project's files, and that each rule finds violations. */
class TidyTest {
    private static final String MARKED = "@NullMarked\npackage a;\n";

    @TempDir
    Path made;

    @Test
    void the_project_follows_the_rules() throws IOException {
        Path project = Tidy.project();

        assertThat(Tidy.textFiles(project))
                .as("a scan that sees nothing proves nothing")
                .contains(
                        project.resolve("README.md"),
                        project.resolve("Makefile"),
                        project.resolve("bin/find-jdk"),
                        project.resolve(".github/workflows/check.yml"),
                        project.resolve("core/src/main/java/dev/trimtab/core/control/ControlLoop.java"));
        assertThat(Tidy.scan(project)).isEmpty();
    }

    @Test
    void correct_files_give_no_finding() throws IOException {
        put("README.md", "# One title\n\nSee [there](docs/there.md#the-place) and `[no link](nowhere)`.\n");
        put("docs/there.md", "# There\n\n## The place\n\n```\n# no title\n[no link](nowhere)\n```\n");
        put("src/a/package-info.java", MARKED);
        put("src/a/A.java", "class A {}\n");
        put("Makefile", "all:\n\ttrue\n");
        put(
                ".github/workflows/check.yml",
                "- uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2\n");
        put("target/rubbish.md", "no title  \n");

        assertThat(Tidy.scan(made)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    a.md          | # T\\n\\nspace \\n             | a.md:3: trailing space
                    a.yml         | a: b                           | a.yml:1: no newline at the end
                    a.json        | {\\t}\\n                       | a.json:1: a tab
                    bin/run       | # %s: later\\n                 | bin/run:1: a word that belongs into an issue: # %s: later
                    a.md          | text\\n                        | a.md: 0 titles (# ), should be 1
                    b.md          | # A\\n\\n# B\\n                | b.md: 2 titles (# ), should be 1
                    b.md          | # A\\n\\n[x](gone.md)\\n       | b.md:3: a link that leads nowhere: gone.md
                    b.md          | # A\\n\\n[x](#gone)\\n         | b.md:3: a link that leads nowhere: #gone
                    b.md          | # A\\n\\n[x](../../etc)\\n     | b.md:3: a link that leads nowhere: ../../etc
                    .github/c.yml | - uses: actions/checkout@v4\\n | .github/c.yml:1: an action that is not pinned by its full commit: - uses: actions/checkout@v4
                    """)
    void each_violation_is_reported_with_its_position(String file, String content, String finding) throws IOException {
        String word = "TO" + "DO";
        put(file, content.replace("\\n", "\n").replace("\\t", "\t").replace("%s", word));

        assertThat(Tidy.scan(made)).extracting(Tidy.Finding::toString).containsExactly(finding.replace("%s", word));
    }

    @Test
    void an_unspecific_class_name_is_reported() throws IOException {
        put("a/package-info.java", MARKED);
        put("a/NameUtil.java", "class NameUtil {}\n");
        put("a/AbstractName.java", "class AbstractName {}\n");

        assertThat(found())
                .containsExactly(
                        "a/AbstractName.java: a name that does not say what it is",
                        "a/NameUtil.java: a name that does not say what it is");
    }

    @Test
    void a_package_without_null_marked_is_reported() throws IOException {
        put("a/A.java", "class A {}\n");
        put("b/package-info.java", "package b;\n");

        assertThat(found())
                .containsExactly(
                        "a/A.java: its package has no package-info.java",
                        "b/package-info.java: the package is not @NullMarked");
    }

    @Test
    void a_sleeping_test_is_reported_but_not_a_sleeping_program() throws IOException {
        String sleeping = "class A { void a() throws Exception { Thread." + "sleep(1); } }\n";
        put("m/src/test/a/package-info.java", MARKED);
        put("m/src/test/a/A.java", sleeping);
        put("m/src/main/a/package-info.java", MARKED);
        put("m/src/main/a/A.java", sleeping);

        assertThat(found()).containsExactly("m/src/test/a/A.java:1: a test that sleeps; wait for a condition");
    }

    private List<String> found() {
        return Tidy.scan(made).stream().map(Tidy.Finding::toString).toList();
    }

    private void put(String file, String content) throws IOException {
        Path path = made.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, content);
    }
}
