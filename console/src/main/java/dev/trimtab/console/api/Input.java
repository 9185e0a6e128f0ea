package dev.trimtab.console.api;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The parameters of an address or the fields of a form, without surrounding spaces and without empty ones. */
public record Input(Map<String, String> values) {
    public static Input of(Iterable<Map.Entry<String, String>> entries) {
        Map<String, String> values = new LinkedHashMap<>();
        entries.forEach(entry -> {
            if (!entry.getValue().isBlank()) {
                values.put(entry.getKey(), entry.getValue().strip());
            }
        });
        return new Input(values);
    }

    /** Empty when it is missing. */
    public String text(String name) {
        return values.getOrDefault(name, "");
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** Words between commas or spaces. */
    public List<String> list(String name) {
        return Arrays.stream(text(name).split("[,;\\s]+"))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    public Input without(String... names) {
        Map<String, String> rest = new LinkedHashMap<>(values);
        rest.keySet().removeAll(List.of(names));
        return new Input(rest);
    }

    public Link at(String page) {
        Link link = Link.to(page);
        for (Map.Entry<String, String> value : values.entrySet()) {
            link = link.with(value.getKey(), value.getValue());
        }
        return link;
    }
}
