package dev.trimtab.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Every test runs in {@code make test} or in exactly one part of {@code make proof}. */
class TestPartsTest {
    private static final Pattern CASE = Pattern.compile(
            "@(?:Test|ParameterizedTest|RepeatedTest|TestFactory)\\b|(?m)^\\w.* extends \\w+Contract\\b");
    private static final Pattern TAG = Pattern.compile("(?m)^( *)@Tag\\(\"([^\"]*)\"\\)");
    /** The tag of a class, or the first of two at one method. Different methods may be in different parts. */
    private static final Pattern OVERLAPPING_TAG = Pattern.compile("@Tag\\([^;]*?(?:@Tag\\(|(?<![.\\w])class )");

    private static final Pattern ABSTRACT = Pattern.compile("(?m)^(?:public )?(?:abstract class|interface) ");

    /** A test class in a script, such as {@code dev.trimtab.e2e.InContainers} or {@code '*SpecCheck'}. */
    private static final Pattern NAMED = Pattern.compile("(?:dev[.a-z0-9]+|'([*]))([A-Z]\\w*)");

    /** The names of test classes for Surefire, as in the root POM. */
    private static final Pattern TAKEN = Pattern.compile(".*(?:Test|Properties|IT)");

    @Test
    void every_test_belongs_to_one_part() throws IOException {
        String script = Files.readString(Tidy.project().resolve("script/run-tests"));
        String programs = programs();
        List<String> parts = words(script, "parts");
        List<String> tags = words(script, "tags");
        Set<String> used = new TreeSet<>();
        List<String> faults = new ArrayList<>();
        for (Path file : Tidy.textFiles(Tidy.project())) {
            if (file.toString().contains("/src/test/java/") && !file.equals(here())) {
                String name = file.getFileName().toString().replace(".java", "");
                faults.addAll(faults(name, Files.readString(file), tags, programs));
                TAG.matcher(Files.readString(file)).results().forEach(tag -> used.add(tag.group(2)));
            }
        }

        assertThat(faults).isEmpty();
        assertThat(tags)
                .as("parts that tests name")
                .containsExactlyInAnyOrderElementsOf(used)
                .isSubsetOf(parts);
        assertThat(parts)
                .filteredOn(part -> !tags.contains(part))
                .as("parts of scripts")
                .allMatch(part -> script.contains("\n    " + part + ")\n"));
        assertThat(words(script, "rotation")).isSubsetOf(parts).doesNotHaveDuplicates();
        assertThat(Files.readString(Tidy.project().resolve(".github/workflows/proof.yml")))
                .contains("part: [quick, " + String.join(", ", parts) + "]");
    }

    @Test
    void every_test_script_is_called() throws IOException {
        String programs = programs();
        try (var scripts = Files.list(Tidy.project().resolve("script"))) {
            assertThat(scripts.map(script -> script.getFileName().toString()).filter(name -> name.startsWith("test-")))
                    .isNotEmpty()
                    .allMatch(name -> programs.contains("script/" + name));
        }
    }

    @Test
    void a_test_in_no_part_or_in_two_is_found() {
        List<String> parts = List.of("one", "two");
        String test = "class A {\n    @Test\n    void a() {}\n}\n";

        assertThat(faults("ATest", test, parts, "")).isEmpty();
        assertThat(faults("ATest", "@Tag(\"one\")\n" + test, parts, "")).isEmpty();
        assertThat(faults("A", test.replace("class", "abstract class"), parts, ""))
                .isEmpty();
        assertThat(faults("A", test, parts, "java dev.trimtab.A")).isEmpty();
        assertThat(faults("A", test, parts, "")).containsExactly("A: neither Maven nor a script runs it");
        assertThat(faults("ATest", "@Tag(\"three\")\n" + test, parts, ""))
                .containsExactly("ATest: script/run-tests has no part three");
        assertThat(faults("ATest", "@Tag(\"one\")\n" + test.replace("@Test", "@Tag(\"two\")\n    @Test"), parts, ""))
                .containsExactly("ATest: in more than one part: [one, two]");
        String method = "@Test\nvoid a() { run(); }\n";
        assertThat(faults("ATest", "@Tag(\"one\")\n@Tag(\"two\")\n" + method, parts, ""))
                .containsExactly("ATest: in more than one part: [one, two]");
        assertThat(faults("ATest", "@Tag(\"one\")\n" + method + "@Tag(\"two\")\n" + method, parts, ""))
                .isEmpty();
    }

    private static List<String> faults(String name, String source, List<String> parts, String programs) {
        List<String> faults = new ArrayList<>();
        boolean fine = TAKEN.matcher(name).matches()
                || ABSTRACT.matcher(source).find()
                || !CASE.matcher(source).find()
                || NAMED.matcher(programs)
                        .results()
                        .anyMatch(named ->
                                named.group(1) == null ? name.equals(named.group(2)) : name.endsWith(named.group(2)));
        if (!fine) {
            faults.add(name + ": neither Maven nor a script runs it");
        }
        Set<String> tags =
                TAG.matcher(source).results().map(tag -> tag.group(2)).collect(Collectors.toCollection(TreeSet::new));
        if (tags.size() > 1 && OVERLAPPING_TAG.matcher(source).find()) {
            faults.add(name + ": in more than one part: " + tags);
        }
        tags.stream()
                .filter(tag -> !parts.contains(tag))
                .forEach(tag -> faults.add(name + ": script/run-tests has no part " + tag));
        return faults;
    }

    /** The items of a list such as {@code parts=(one two)}. */
    private static List<String> words(String script, String list) {
        Matcher found = Pattern.compile("(?m)^" + list + "=\\((.*)\\)$").matcher(script);
        assertThat(found.find()).as("a list %s in script/run-tests", list).isTrue();
        return List.of(found.group(1).split(" "));
    }

    /** The text of the Makefile and all scripts. */
    private static String programs() throws IOException {
        StringBuilder all = new StringBuilder(Files.readString(Tidy.project().resolve("Makefile")));
        for (Path file : Tidy.textFiles(Tidy.project())) {
            if (file.startsWith(Tidy.project().resolve("script"))
                    && !file.toString().contains("/specs")) {
                all.append(Files.readString(file));
            }
        }
        return all.toString();
    }

    private static Path here() {
        return Tidy.project().resolve("core/src/test/java/dev/trimtab/arch/TestPartsTest.java");
    }
}
