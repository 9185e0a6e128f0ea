package dev.trimtab.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;

/** Every value in the schema changes the rendered manifests. */
class EffectOfValuesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** Read by parent charts only. */
    private static final Set<String> IGNORED = Set.of("enabled");

    /** Sample values for keys with a pattern or other constraints. */
    private static final Map<String, String> SAMPLES = Map.ofEntries(
            Map.entry("config", "\"a: b\""),
            Map.entry("ipFamilies", "[IPv4]"),
            Map.entry("digest", "\"sha256:" + "0".repeat(64) + "\""),
            Map.entry("size", "\"7Gi\""),
            Map.entry("interval", "\"7s\""),
            Map.entry("for", "\"7m\""),
            Map.entry("address", "\"db:1/other\""),
            Map.entry("replicas", "1"),
            Map.entry("drainSeconds", "7"),
            Map.entry("lingerSeconds", "7"),
            Map.entry("server", "\"smtp://other:25\""),
            Map.entry("url", "\"https://other\""),
            Map.entry("alertmanagers", "[\"http://other:9093\"]"),
            Map.entry("sessionHours", "7"),
            Map.entry("issuer", "\"https://other\""),
            Map.entry("roles", "[other=viewer]"),
            Map.entry("dns", "\"other:53\""),
            Map.entry("gateways", "[\"other:1\"]"),
            Map.entry("resolvers", "[\"192.0.2.1:53\"]"),
            Map.entry("apiTokenRoles", "[viewer]"),
            Map.entry("remoteVantages", "[]"),
            Map.entry("accessModes", "[\"ReadWriteMany\"]"));

    /** Other values that must be set for a value to have an effect, by the end of its path. */
    private static final Map<String, String> PREREQUISITES = Map.of(
            "config",
            "{config: 'c: d', existingConfigMap: '', vantages: []}",
            "controller.enabled",
            "agent: {gateways: ['gw.example.com:7443']}",
            "controller.leadershipZone",
            "controller: {leadership: zone, leadershipZone: here}",
            "controller.leadership",
            "controller: {leadershipZone: here}",
            "serviceMonitor.namespace",
            "services: {api: {tls: {ca: ''}}}",
            "podMonitor.tlsConfig",
            "services: {api: {tls: {existingSecret: api}}}",
            "image.registry",
            "global: {imageRegistry: ''}");

    private static final Map<Chart, String> BEFORE = new ConcurrentHashMap<>();

    static List<String> values() {
        List<String> paths = ValuesSchema.paths();
        paths.removeAll(IGNORED);
        return paths;
    }

    @ParameterizedTest
    @MethodSource("values")
    @Tag("services")
    void every_value_changes_the_manifests(String path) {
        Chart example = ValuesSchema.onlyInExampleCreated(path) ? Chart.example("created") : Chart.three();
        Chart base = PREREQUISITES.keySet().stream()
                .filter(path::endsWith)
                .findFirst()
                .map(end -> example.with(PREREQUISITES.get(end)))
                .orElse(example);
        String before = BEFORE.computeIfAbsent(base, Chart::text);

        assertThat(samples(path.substring(path.lastIndexOf('.') + 1), ValuesSchema.at(path)))
                .isNotEmpty()
                .anyMatch(sample -> !base.with(overlay(path, sample)).text().equals(before));
    }

    private static List<String> samples(String key, JsonNode schema) {
        if (SAMPLES.containsKey(key)) {
            return List.of(SAMPLES.get(key));
        }
        if (schema.has("enum")) {
            List<String> all = new ArrayList<>();
            schema.path("enum").forEach(each -> all.add(each.toString()));
            return all;
        }
        return switch (schema.path("type").isArray()
                ? schema.at("/type/0").asText()
                : schema.path("type").asText()) {
            case "boolean" -> List.of("true", "false");
            case "integer", "number" -> List.of("77");
            case "string" -> List.of("\"other\"");
            case "object" -> List.of("{other: other}");
            case "array" -> List.of(schema.at("/items/type").asText().equals("string") ? "[other]" : "[{name: other}]");
            default -> throw new IllegalStateException("no sample for " + schema);
        };
    }

    private static String overlay(String path, String sample) {
        String text = sample;
        String[] keys = path.split("\\.");
        for (int depth = keys.length - 1; depth >= 0; depth--) {
            text = keys[depth].endsWith("[]")
                    ? "{vantages: [{name: fra, existingSecret: vantage-fra, "
                            + text.substring(1).replaceAll("}$", "}]}")
                    : "{" + keys[depth] + ": " + text + "}";
        }
        return text;
    }

    @Test
    void every_value_has_a_default_in_values_yaml() {
        JsonNode defaults = JSON.valueToTree(new Yaml().load(Chart.read(Chart.FOLDER.resolve("values.yaml"))));

        assertThat(values())
                .filteredOn(path -> !path.contains("[]"))
                .allSatisfy(path -> assertThat(
                                defaults.at("/" + path.replace('.', '/')).isMissingNode())
                        .isFalse());
    }
}
