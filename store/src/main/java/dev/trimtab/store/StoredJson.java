package dev.trimtab.store;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Maps records to stored JSON and back. Names and times are texts. An empty {@code Optional} and {@code false} are left out.
 * Unknown fields are ignored, and missing lists and texts are empty. A record is written only if each component
 * has a {@link JsonProperty}, so renaming one changes no stored byte.
 */
final class StoredJson {
    private final ObjectMapper json = JsonMapper.builder()
            .addModule(new Jdk8Module())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .serializationInclusion(JsonInclude.Include.NON_ABSENT)
            .withConfigOverride(
                    boolean.class,
                    type -> type.setInclude(
                            JsonInclude.Value.empty().withValueInclusion(JsonInclude.Include.NON_DEFAULT)))
            .build();

    private boolean strict;

    StoredJson() {
        for (Class<?> type : List.of(String.class, List.class, SortedSet.class, SortedMap.class)) {
            json.configOverride(type).setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY));
        }
        json.registerModule(new SimpleModule().setSerializerModifier(new OnlyNamed()));
        annotate(Shares.class, SharesByCdn.class);
        text(SteeredName.class, SteeredName::of);
        text(CdnId.class, CdnId::new);
        text(RegionId.class, RegionId::new);
        text(Instant.class, Instant::parse);
        text(Duration.class, Duration::parse);
    }

    /** Refuses a name, time or constant that is missing or not a text, and a null in a list or map. */
    StoredJson strict() {
        strict = true;
        json.setDefaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));
        return this;
    }

    /** Adds the annotations of another class to a type. */
    StoredJson annotate(Class<?> type, Class<?> annotated) {
        json.addMixIn(type, annotated);
        return this;
    }

    /** Stores a constant by its name. A name that this version does not know is read as the safest constant. */
    <E extends Enum<E>> StoredJson constant(Class<E> type, E safest) {
        return text(type, name -> UnknownContent.constant(type, name, safest));
    }

    /** Stores a value as the text that {@code toString} returns. */
    <T> StoredJson text(Class<T> type, Function<String, T> read) {
        json.registerModule(new SimpleModule()
                .addSerializer(type, ToStringSerializer.instance)
                .addDeserializer(type, new JsonDeserializer<>() {
                    @Override
                    public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
                        if (strict && !parser.hasToken(JsonToken.VALUE_STRING)) {
                            throw new IllegalArgumentException("not a text");
                        }
                        String text = parser.getValueAsString("");
                        parser.skipChildren();
                        return read.apply(text);
                    }

                    @Override
                    public @Nullable T getAbsentValue(DeserializationContext context) {
                        return strict ? null : read.apply("");
                    }
                }));
        return this;
    }

    /** Stores times as milliseconds since 1970. */
    StoredJson timesAsMillis() {
        json.registerModule(new SimpleModule()
                .addSerializer(Instant.class, new JsonSerializer<>() {
                    @Override
                    public void serialize(Instant time, JsonGenerator out, SerializerProvider others)
                            throws IOException {
                        out.writeNumber(time.toEpochMilli());
                    }
                })
                .addDeserializer(Instant.class, new JsonDeserializer<>() {
                    @Override
                    public Instant deserialize(JsonParser parser, DeserializationContext context) throws IOException {
                        return Instant.ofEpochMilli(parser.getLongValue());
                    }
                }));
        return this;
    }

    ObjectNode write(Object record) {
        return json.valueToTree(record);
    }

    /** @throws IllegalArgumentException when the JSON is not such a record; the message names the field and the cause */
    <T> T read(JsonNode stored, Class<T> type) {
        try {
            return json.treeToValue(stored, type);
        } catch (InvalidTypeIdException other) {
            throw new IllegalArgumentException(
                    other.getTypeId() == null ? "no kind" : "unknown kind \"" + other.getTypeId() + "\"", other);
        } catch (JsonMappingException wrong) {
            Throwable cause = wrong.getCause();
            String field = wrong.getPath().stream()
                    .map(JsonMappingException.Reference::getFieldName)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining("."));
            throw new IllegalArgumentException(
                    field + ": " + (cause == null ? "missing, or of another type" : cause.getMessage()), wrong);
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("parsed JSON has no syntax errors", impossible);
        }
    }

    /** The same fields in another order: these first. */
    static ObjectNode first(JsonNode node, String... fields) {
        ObjectNode ordered = StateFile.json().createObjectNode();
        for (String field : fields) {
            if (node.has(field)) {
                ordered.set(field, node.get(field));
            }
        }
        return ordered.setAll((ObjectNode) node);
    }

    /** Jackson would take the names in the code, and renaming one would change what is stored. */
    private static final class OnlyNamed extends BeanSerializerModifier {
        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription type, List<BeanPropertyWriter> fields) {
            for (BeanPropertyWriter field : fields) {
                JsonProperty stored = field.getAnnotation(JsonProperty.class);
                if (stored == null || stored.value().isEmpty()) {
                    throw new IllegalStateException(
                            type.getBeanClass() + " needs a @JsonProperty with the stored name of " + field.getName());
                }
            }
            return fields;
        }
    }

    abstract static class SharesByCdn {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        SharesByCdn(SortedMap<CdnId, Integer> bp) {}

        @JsonValue
        abstract SortedMap<CdnId, Integer> bp();
    }
}
