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
import org.junit.jupiter.api.Test;

/** Each attacker in the threat model has tests for the protection, and these tests exist. */
class ThreatModelTest {
    private static final Pattern NAMED = Pattern.compile("`([A-Z][A-Za-z0-9]+)`");

    @Test
    void each_row_names_existing_tests() throws IOException {
        List<String> rows = rows(Files.readString(Tidy.project().resolve("core/src/test/threat-model.md")));

        assertThat(rows).hasSizeGreaterThan(9);
        assertThat(faults(rows, tests())).isEmpty();
    }

    @Test
    void a_row_without_a_test_or_with_a_missing_one_is_found() {
        List<String> rows = rows("""
                | attacker has | at worst he | what stops him | shown by |
                | --- | --- | --- | --- |
                | **a key** | lies | `Signature` | `GoneTest`, `HereTest` |
                | **a pen** | writes | paper | |
                | **a body** | is us | nothing | none |
                """);

        assertThat(faults(rows, Set.of("HereTest")))
                .containsExactly("no test GoneTest: **a key**", "no test: **a pen**");
    }

    /** The rows of the table, without its header. */
    private static List<String> rows(String text) {
        return text.lines().filter(line -> line.startsWith("| **")).toList();
    }

    private static List<String> faults(List<String> rows, Set<String> tests) {
        List<String> faults = new ArrayList<>();
        for (String row : rows) {
            String[] cells = row.split(" *\\| *", -1);
            String shown = cells[cells.length - 2];
            if (shown.equals("none")) {
                continue;
            }
            Matcher named = NAMED.matcher(shown);
            boolean any = false;
            while (named.find()) {
                any = true;
                if (!tests.contains(named.group(1))) {
                    faults.add("no test " + named.group(1) + ": " + cells[1]);
                }
            }
            if (!any) {
                faults.add("no test: " + cells[1]);
            }
        }
        return faults;
    }

    /** The names of all test classes in the project. */
    private static Set<String> tests() throws IOException {
        Set<String> names = new TreeSet<>();
        Tidy.textFiles(Tidy.project()).stream()
                .map(Path::toString)
                .filter(file -> file.contains("src/test/java/") && file.endsWith(".java"))
                .forEach(file -> names.add(file.substring(file.lastIndexOf('/') + 1, file.length() - 5)));
        return names;
    }
}
