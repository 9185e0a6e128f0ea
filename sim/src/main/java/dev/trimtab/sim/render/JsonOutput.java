package dev.trimtab.sim.render;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.util.NameTransformer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SentAs;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.records.Generation;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells Jackson how to write records for other programs, in the API and in the output of commands. Names and times are texts,
 * constants are words, shares are basis points, and an empty {@code Optional} is null. Of a record, only the components and methods with a
 * {@link JsonProperty} or a {@link SentAs} are written, so renaming one does not change the output.
 */
public final class JsonOutput {
    private final SimpleModule forms = new SimpleModule();

    public JsonOutput() {
        for (Class<?> type : List.of(
                SteeredName.class,
                HostName.class,
                CdnId.class,
                RegionId.class,
                VantageId.class,
                ProviderId.class,
                ProbeId.class,
                Network.class,
                Generation.class,
                Instant.class,
                LocalDate.class)) {
            as(type, Object::toString);
        }
        as(Enum.class, JsonOutput::word);
        as(Shares.class, Shares::bp);

        forms.setSerializerModifier(new OnlyAnnotated());
    }

    /** An enum constant as a word: {@code AWAIT_APPROVAL} becomes {@code await-approval}. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Writes another value in place of each value of a type. */
    public <T> JsonOutput as(Class<T> type, Function<T, @Nullable Object> form) {
        forms.addSerializer(type, writing(form));
        return this;
    }

    public ObjectMapper mapper() {
        // Otherwise the decimal 100 would become 1E+2.
        return new ObjectMapper()
                .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false)
                .setAnnotationIntrospector(new WithSentAs())
                .registerModules(forms, new Jdk8Module());
    }

    private static <T> JsonSerializer<T> writing(Function<T, @Nullable Object> form) {
        return new JsonSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider others) throws IOException {
                others.defaultSerializeValue(form.apply(value), out);
            }
        };
    }

    /** Reads {@link SentAs} like Jackson's own annotations. {@link OnlyAnnotated} gives the name, because a stored field may have it, too. */
    private static final class WithSentAs extends JacksonAnnotationIntrospector {
        @Override
        public @Nullable PropertyName findNameForSerialization(Annotated member) {
            PropertyName stored = super.findNameForSerialization(member);
            return stored == null && member.hasAnnotation(SentAs.class) ? PropertyName.USE_DEFAULT : stored;
        }

        @Override
        public JsonInclude.Value findPropertyInclusion(Annotated member) {
            return form(member) == SentAs.Form.IF_PRESENT
                    ? JsonInclude.Value.empty().withValueInclusion(JsonInclude.Include.NON_ABSENT)
                    : super.findPropertyInclusion(member);
        }

        @Override
        public @Nullable NameTransformer findUnwrappingNameTransformer(AnnotatedMember member) {
            return form(member) == SentAs.Form.UNWRAPPED
                    ? NameTransformer.NOP
                    : super.findUnwrappingNameTransformer(member);
        }

        @Override
        public @Nullable Object findSerializer(Annotated member) {
            return switch (form(member)) {
                case SECONDS -> writing((Duration time) -> time.toMillis() / 1000.0);
                case STAR_IF_EMPTY -> writing(WithSentAs::starIfEmpty);
                case PLAIN, IF_PRESENT, UNWRAPPED -> super.findSerializer(member);
            };
        }

        private static SentAs.Form form(Annotated member) {
            SentAs sent = member.getAnnotation(SentAs.class);
            return sent == null ? SentAs.Form.PLAIN : sent.form();
        }

        private static Object starIfEmpty(Object selected) {
            return switch (selected) {
                case Collection<?> several when several.isEmpty() -> List.of("*");
                case Optional<?> one when one.isEmpty() -> "*";
                default -> selected;
            };
        }
    }

    private static final class OnlyAnnotated extends BeanSerializerModifier {
        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription type, List<BeanPropertyWriter> fields) {
            if (fields.stream().anyMatch(field -> field.getAnnotation(SentAs.class) != null)) {
                fields.removeIf(field -> field.getAnnotation(SentAs.class) == null);
                fields.replaceAll(field -> field.isUnwrapping() ? field : new WithSentName(field));
                return fields;
            }
            fields.removeIf(field -> field.getAnnotation(JsonProperty.class) == null && !field.isUnwrapping());
            if (fields.isEmpty() || fields.stream().anyMatch(OnlyAnnotated::lacksName)) {
                throw new IllegalStateException(type.getBeanClass() + " needs the names of its fields: @JsonProperty");
            }
            return fields;
        }

        private static boolean lacksName(BeanPropertyWriter field) {
            return !field.isUnwrapping()
                    && field.getAnnotation(JsonProperty.class).value().isEmpty();
        }

        /**
         * First the fields in {@code @JsonPropertyOrder}, then the components, then the methods by name. The JVM lists methods in
         * any order, but the ETag of an answer must be the same on all controllers.
         */
        @Override
        public List<BeanPropertyWriter> orderProperties(
                SerializationConfig config, BeanDescription type, List<BeanPropertyWriter> fields) {
            JsonPropertyOrder order = type.getClassAnnotations().get(JsonPropertyOrder.class);
            List<String> first = order == null ? List.of() : List.of(order.value());
            List<String> components = Stream.ofNullable(type.getBeanClass().getRecordComponents())
                    .flatMap(Arrays::stream)
                    .map(RecordComponent::getName)
                    .toList();
            fields.sort(Comparator.<BeanPropertyWriter>comparingInt(field -> indexOrEnd(first, field.getName()))
                    .thenComparingInt(
                            field -> indexOrEnd(components, field.getMember().getName()))
                    .thenComparing(BeanPropertyWriter::getName));
            return fields;
        }

        private static int indexOrEnd(List<String> names, String name) {
            return names.contains(name) ? names.indexOf(name) : names.size();
        }
    }

    private static final class WithSentName extends BeanPropertyWriter {
        WithSentName(BeanPropertyWriter field) {
            super(
                    field,
                    PropertyName.construct(field.getAnnotation(SentAs.class).value()));
        }
    }
}
