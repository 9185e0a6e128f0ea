package dev.trimtab.store;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Intervention.Claim;
import dev.trimtab.core.intervention.Intervention.Freeze.Scope;
import dev.trimtab.core.name.SteeredName;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeSet;

/**
 * An intervention as JSON. Versions before {@link Scope#DRILLS}, {@link Scope#WRITES} and {@link Scope#WEIGHTS} read {@code
 * scope}, later ones {@code release} if there is one.
 */
final class StoredInterventionJson {
    private static final Instant NO_END = Instant.parse("9999-12-31T23:59:59Z");

    private static final StoredJson JSON = new StoredJson()
            .annotate(Intervention.class, Kinds.class)
            .text(
                    Scope.class,
                    scope -> UnknownContent.known(Scope.class, scope)
                            .orElseThrow(() -> new IllegalArgumentException("unknown scope " + scope)));

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Intervention.Drain.class, name = "drain"),
        @JsonSubTypes.Type(value = Intervention.Pin.class, name = "pin"),
        @JsonSubTypes.Type(value = Intervention.Freeze.class, name = "freeze")
    })
    private interface Kinds {}

    private StoredInterventionJson() {}

    /** An intervention that this version does not know becomes a freeze, and its reason says so. */
    static Intervention read(JsonNode node) {
        try {
            return known(node);
        } catch (IllegalArgumentException unknown) {
            return standIn(node, String.valueOf(unknown.getMessage()));
        }
    }

    static ObjectNode json(Intervention intervention) {
        ObjectNode node = JSON.write(intervention);
        node.setAll((ObjectNode) node.remove("claim"));
        if (intervention instanceof Intervention.Freeze freeze && inFirstVersion(freeze.scope()) != freeze.scope()) {
            node.put("scope", inFirstVersion(freeze.scope()).name())
                    .put("release", freeze.scope().name());
        }
        return StoredJson.first(
                node, "id", "actor", "reason", "since", "until", "ended", "overridesRules", "kind", "scope", "release");
    }

    /** What the first version does instead. It knows only the scopes {@code EVERYTHING} and {@code RETURNS}. */
    private static Scope inFirstVersion(Scope scope) {
        return switch (scope) {
            case EVERYTHING, WRITES, WEIGHTS -> Scope.EVERYTHING;
            // A freeze of everything would keep users at a failing CDN, only because nobody wants a drill now.
            case RETURNS, DRILLS -> Scope.RETURNS;
        };
    }

    /** The stored JSON after an intervention was ended or extended. Everything else stays as it is, known or not. */
    static JsonNode changed(JsonNode stored, Intervention next) {
        ObjectNode node = stored.deepCopy();
        node.put("until", next.claim().until().toString());
        if (next.claim().ended()) {
            node.put("ended", true);
        }
        return node;
    }

    /** What this version does not know of a stored intervention; empty when it knows everything that matters. */
    static Optional<String> unknown(JsonNode node) {
        try {
            known(node);
            return Optional.empty();
        } catch (IllegalArgumentException unknown) {
            return Optional.of(String.valueOf(unknown.getMessage()));
        }
    }

    /**
     * A freeze in place of an instruction that this version cannot read. A later version may have stored in {@code scope}
     * what earlier ones do instead. Otherwise, if it is about one name, nothing moves that name's users: a person wanted
     * something else than automation does, and in doubt DNS stays as it is. If it is about several names or all, failovers
     * continue, as while the store cannot be read: it must not keep the users of every name at a dead CDN.
     */
    private static Intervention.Freeze standIn(JsonNode node, String because) {
        Optional<SteeredName> name = onlyName(node);
        Scope scope = UnknownContent.known(Scope.class, node.path("scope").asText())
                .orElse(name.isPresent() ? Scope.EVERYTHING : Scope.RETURNS);
        Instant since = instant(node, "since", Instant.EPOCH);
        Instant until = instant(node, "until", NO_END);
        Claim claim = new Claim(
                text(node, "actor"),
                text(node, "reason") + " (stored by a later version, handled as a freeze: " + because + ")",
                since,
                until.isAfter(since) ? until : NO_END,
                new TreeSet<>(),
                node.path("ended").asBoolean(false));
        return new Intervention.Freeze(node.path("id").asText(), name, scope, claim);
    }

    private static Optional<SteeredName> onlyName(JsonNode node) {
        JsonNode names = node.path("names");
        String name =
                names.size() == 1 ? names.path(0).asText() : node.path("name").asText();
        try {
            return Optional.of(SteeredName.of(name));
        } catch (IllegalArgumentException none) {
            return Optional.empty();
        }
    }

    private static String text(JsonNode node, String key) {
        String text = node.path(key).asText();
        return text.isBlank() ? "unknown " + key : text;
    }

    private static Instant instant(JsonNode node, String key, Instant otherwise) {
        try {
            return Instant.parse(node.path(key).asText());
        } catch (DateTimeException unreadable) {
            return otherwise;
        }
    }

    /** @throws IllegalArgumentException when this version does not know the intervention */
    private static Intervention known(JsonNode stored) {
        ObjectNode node = StateFile.json().createObjectNode();
        stored.properties().forEach(field -> node.set(field.getKey(), field.getValue()));
        node.set("claim", stored);
        if (stored.has("release")) {
            node.set("scope", stored.get("release"));
        }
        return JSON.read(node, Intervention.class);
    }
}
