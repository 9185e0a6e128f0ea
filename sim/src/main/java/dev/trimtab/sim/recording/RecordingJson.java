package dev.trimtab.sim.recording;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.StdConverter;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.sim.render.JsonOutput;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Tells Jackson how to write and read the values in a {@link RecordingLine}. */
final class RecordingJson {
    /** The types that are texts, as values and as keys. */
    private static final Map<Class<?>, Function<String, ?>> TEXTS = Map.of(
            String.class, text -> text,
            Instant.class, Instant::parse,
            SteeredName.class, SteeredName::of,
            CdnId.class, CdnId::new,
            RegionId.class, RegionId::new,
            VantageId.class, VantageId::new);

    private static final ObjectMapper JSON = mapper();

    private RecordingJson() {}

    static String write(RecordingLine line) {
        return JSON.valueToTree(line).toString();
    }

    static JsonNode parse(String line) throws JsonProcessingException {
        return JSON.readTree(line);
    }

    /**
     * Empty for a type of a later version, on which reports do not depend.
     *
     * @throws IllegalArgumentException with a message for users, because Jackson's own messages name classes
     */
    static Optional<RecordingLine> read(JsonNode line) throws JsonProcessingException {
        try {
            return line.path("t").isTextual()
                    ? Optional.ofNullable(JSON.treeToValue(line, RecordingLine.class))
                    : Optional.empty();
        } catch (JsonMappingException wrong) {
            Throwable cause = wrong.getCause();
            if (cause instanceof IllegalArgumentException || cause instanceof DateTimeException) {
                throw new IllegalArgumentException(cause.getMessage(), wrong);
            }
            String field = wrong.getPath().stream()
                    .map(JsonMappingException.Reference::getFieldName)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining("."));
            boolean text = wrong instanceof MismatchedInputException other
                    && other.getTargetType() != null
                    && TEXTS.containsKey(other.getTargetType());
            throw new IllegalArgumentException(
                    "\"" + field + "\" is missing or " + (text ? "not a text" : "of another type"), wrong);
        }
    }

    private static ObjectMapper mapper() {
        SimpleModule forms = new SimpleModule()
                .addDeserializer(CheckId.class, new StdDelegatingDeserializer<>(new CheckAsList()))
                .setMixInAnnotation(Network.class, NetworkAsNumber.class)
                .setMixInAnnotation(Shares.class, SharesByCdn.class);
        TEXTS.forEach((type, read) -> addText(forms, type, read));
        ObjectMapper json = new JsonOutput()
                .as(Network.class, Network::asn)
                .as(CheckId.class, CheckAsList::of)
                .mapper()
                .registerModule(forms)
                .disable(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.FAIL_ON_INVALID_SUBTYPE)
                .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                .setDefaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));
        for (Class<?> type : List.of(List.class, SortedMap.class)) {
            json.configOverride(type).setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY));
        }
        return json;
    }

    private static <T> void addText(SimpleModule forms, Class<T> type, Function<String, ?> read) {
        forms.addDeserializer(type, new JsonDeserializer<T>() {
            @Override
            public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
                return type.cast(
                        parser.hasToken(JsonToken.VALUE_STRING)
                                ? read.apply(parser.getText())
                                : context.handleUnexpectedToken(type, parser));
            }
        });
        forms.addKeyDeserializer(type, new KeyDeserializer() {
            @Override
            public Object deserializeKey(String key, DeserializationContext context) {
                return read.apply(key);
            }
        });
    }

    private static final class CheckAsList extends StdConverter<List<String>, CheckId> {
        static List<Object> of(CheckId check) {
            return List.of(
                    check.target().name(),
                    check.target().cdn(),
                    check.host(),
                    check.probe(),
                    check.family().name());
        }

        @Override
        public CheckId convert(List<String> parts) {
            if (parts.size() < 5 || !List.of("V4", "V6").contains(parts.get(4))) {
                throw new IllegalArgumentException("a check must be [name, CDN, host, probe, V4 or V6], not " + parts);
            }
            return new CheckId(
                    new TargetId(SteeredName.of(parts.get(0)), new CdnId(parts.get(1))),
                    new HostName(parts.get(2)),
                    new ProbeId(parts.get(3)),
                    AddressFamily.valueOf(parts.get(4)));
        }
    }

    abstract static class NetworkAsNumber {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        NetworkAsNumber(long asn) {}
    }

    abstract static class SharesByCdn {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        SharesByCdn(SortedMap<CdnId, Integer> bp) {}
    }
}
