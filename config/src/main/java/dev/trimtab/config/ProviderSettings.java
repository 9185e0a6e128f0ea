package dev.trimtab.config;

import dev.trimtab.config.SchemaNode.KeyShape;
import dev.trimtab.config.SchemaNode.Presence;
import dev.trimtab.config.SchemaNode.Section;
import dev.trimtab.core.spec.ProviderSpec;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a provider's settings with the defaults of {@link ProviderSchema}. A {@link ProviderSpec} holds only what the
 * operator wrote, so it still shows whether a value was given. Also lists the settings that a provider needs.
 */
public final class ProviderSettings {
    private static final Map<String, Section> KINDS = ProviderSchema.kinds();

    private ProviderSettings() {}

    /** The given value of a key that has a fixed default, or else that default. */
    public static String text(ProviderSpec provider, String key) {
        return provider.setting(key, defaultText(provider.type(), key));
    }

    public static int number(ProviderSpec provider, String key) {
        return Integer.parseInt(text(provider, key));
    }

    /** @throws IllegalStateException when this type has no such key, or the key has no fixed default */
    public static String defaultText(String type, String key) {
        return Optional.ofNullable(KINDS.get(type))
                .flatMap(section -> section.key(key))
                .map(KeyShape::otherwise)
                // Several words, such as "found by the zone's name", describe a default and are no value.
                .filter(otherwise -> !otherwise.isEmpty() && !otherwise.contains(" "))
                .orElseThrow(() -> new IllegalStateException(key + " of type " + type + " has no fixed default"));
    }

    public static int defaultNumber(String type, String key) {
        return Integer.parseInt(defaultText(type, key));
    }

    /** The meaning of each required key, by provider type. A key named {@code credential} needs a file with a secret. */
    public static Map<String, Map<String, String>> required() {
        Map<String, Map<String, String>> types = new LinkedHashMap<>();
        KINDS.forEach((type, section) -> {
            Map<String, String> required = new LinkedHashMap<>();
            section.keys().stream()
                    .filter(key -> key.presence() == Presence.REQUIRED)
                    .filter(key -> !ProviderSchema.COMMON.contains(key.name())
                            || key.name().equals("credential"))
                    .forEach(key -> required.put(
                            key.name(), key.meaning() + ": " + key.shape().expects()));
            types.put(type, Collections.unmodifiableMap(required));
        });
        return Collections.unmodifiableMap(types);
    }
}
