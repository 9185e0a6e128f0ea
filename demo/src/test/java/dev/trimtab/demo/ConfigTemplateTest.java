package dev.trimtab.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.demo.DemoSetup.ConfigTemplate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigTemplateTest {
    private static final Path TEMPLATE = Path.of("trimtab.yaml");

    @TempDir
    Path folder;

    @Test
    void the_setup_replaces_all_placeholders_of_the_configuration() throws Exception {
        DemoSetup setup = DemoSetup.make(new DemoFolder(folder), TEMPLATE, Instant.now());
        String config = Files.readString(setup.config());

        assertThat(new ConfigTemplate(config).placeholders()).isEmpty();
        assertThat(config).contains("127.0.0.1:" + setup.ports().servingOf("edge-a"));
        setup.keys().values().forEach(key -> assertThat(config).contains(key.publicKey()));
        assertThat(config).contains(folder.resolve("ca.pem").toString());
    }

    @Test
    void the_configuration_has_all_targets_whose_answers_are_counted() throws Exception {
        String template = Files.readString(TEMPLATE);

        assertThat(DemoSetup.targets().values()).allMatch(target -> template.contains("address: " + target + ","));
    }

    @Test
    void a_missing_value_is_reported_with_its_placeholder() {
        ConfigTemplate template = new ConfigTemplate("a: @ONE@\nb: @TWO@\n");

        assertThatThrownBy(() -> template.fill(new TreeMap<>(Map.of("ONE", "1"))))
                .hasMessageContaining("TWO");
    }

    @Test
    void special_characters_in_values_are_kept() {
        ConfigTemplate template = new ConfigTemplate("a: @ONE@");

        assertThat(template.fill(new TreeMap<>(Map.of("ONE", "$1\\x")))).isEqualTo("a: $1\\x");
    }
}
