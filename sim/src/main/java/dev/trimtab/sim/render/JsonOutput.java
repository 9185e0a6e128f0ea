package dev.trimtab.sim.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.records.Generation;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells Jackson how to write records for other programs, in the API and in the output of commands. Names and times are texts,
 * constants are words, shares are basis points, and an empty {@code Optional} is null. Of a record, only the components with a
 * {@link JsonProperty} are written, so renaming one does not change the output. Stored records have that annotation on every component.
 * Where the output needs fewer fields or another shape, {@link #fields} describes it.
 */
public final class JsonOutput {
    private final SimpleModule forms = new SimpleModule();
    private final List<Computed> computed = new ArrayList<>();

    private record Computed(Class<?> type, String name, Function<Object, @Nullable Object> value) {}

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
        forms.addSerializer(type, new JsonSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider others) throws IOException {
                others.defaultSerializeValue(form.apply(value), out);
            }
        });
        return this;
    }

    /** Lets later {@link #fields} use a function like a method of this type. It must be the last one of a field. */
    public <T> JsonOutput computed(Class<T> type, String name, Function<T, @Nullable Object> value) {
        computed.add(new Computed(type, name, owner -> value.apply(type.cast(owner))));
        return this;
    }

    /**
     * Names the fields of a record, separated by spaces. Its annotations are ignored then.
     *
     * <ul>
     *   <li>{@code since} is the result of the method with this name, and {@code cdn=target.cdn} that of other methods.
     *   <li>{@code until?} is left out when it is empty.
     *   <li>{@code region*} is a selection, where none means all: {@code "*"}, or {@code ["*"]} for a collection.
     *   <li>{@code state:out} is always this text.
     * </ul>
     *
     * @throws IllegalArgumentException when the record has no such method
     */
    public JsonOutput fields(Class<? extends Record> type, String fields) {
        List<Field> all = Arrays.stream(fields.split(" ", -1))
                .map(field -> Field.of(type, field, computed))
                .toList();
        return as(type, record -> {
            Map<String, @Nullable Object> values = new LinkedHashMap<>();
            for (Field field : all) {
                Object value = field.value.apply(record);
                if (value != null || !field.optional) {
                    values.put(field.name, value);
                }
            }
            return values;
        });
    }

    public ObjectMapper mapper() {
        // Otherwise the decimal 100 would become 1E+2.
        return new ObjectMapper()
                .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false)
                .registerModules(forms, new Jdk8Module());
    }

    private static @Nullable Object content(@Nullable Object value) {
        return value instanceof Optional<?> optional ? optional.orElse(null) : value;
    }

    private static final class OnlyAnnotated extends BeanSerializerModifier {
        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription type, List<BeanPropertyWriter> fields) {
            fields.removeIf(field -> field.getAnnotation(JsonProperty.class) == null);
            if (fields.isEmpty()
                    || fields.stream()
                            .anyMatch(field -> field.getAnnotation(JsonProperty.class)
                                    .value()
                                    .isEmpty())) {
                throw new IllegalStateException(type.getBeanClass() + " needs the names of its fields: @JsonProperty");
            }
            return fields;
        }
    }

    private record Field(String name, boolean optional, Function<Object, @Nullable Object> value) {
        static Field of(Class<?> type, String field, List<Computed> computed) {
            String name = field.replaceFirst("[?*=:].*", "");
            if (field.contains(":")) {
                return new Field(name, false, record -> field.substring(name.length() + 1));
            }
            List<Function<Object, @Nullable Object>> path = new ArrayList<>();
            Class<?> owner = type;
            for (String step : (field.contains("=") ? field.replaceFirst(".*=", "") : name).split("\\.", -1)) {
                Optional<Computed> function = find(computed, owner, step);
                if (function.isPresent()) {
                    path.add(function.get().value());
                    owner = Object.class;
                    continue;
                }
                Method method;
                try {
                    method = owner.getMethod(step);
                } catch (NoSuchMethodException renamed) {
                    throw new IllegalArgumentException(
                            owner + " has no method " + step + " for the field " + name, renamed);
                }
                // The record need not be public.
                method.setAccessible(true);
                path.add(value -> call(method, value));
                owner = method.getGenericReturnType() instanceof ParameterizedType generic
                                && generic.getRawType() == Optional.class
                                && generic.getActualTypeArguments()[0] instanceof Class<?> content
                        ? content
                        : MethodType.methodType(method.getReturnType()).wrap().returnType();
            }
            if (field.contains("*")) {
                return new Field(name, false, record -> orAll(follow(path, record)));
            }
            return new Field(name, field.contains("?"), record -> follow(path, record));
        }

        private static Object orAll(@Nullable Object selected) {
            if (selected instanceof Collection<?> several && several.isEmpty()) {
                return List.of("*");
            }
            return selected == null ? "*" : selected;
        }

        private static Optional<Computed> find(List<Computed> computed, Class<?> owner, String name) {
            return computed.stream()
                    .filter(one -> one.name().equals(name) && one.type().isAssignableFrom(owner))
                    .findFirst();
        }

        private static @Nullable Object follow(List<Function<Object, @Nullable Object>> path, Object record) {
            Object value = record;
            for (Function<Object, @Nullable Object> step : path) {
                value = value == null ? null : content(step.apply(value));
            }
            return value;
        }

        private static @Nullable Object call(Method method, Object owner) {
            try {
                return method.invoke(owner);
            } catch (ReflectiveOperationException failed) {
                throw new IllegalStateException(method + " failed", failed);
            }
        }
    }
}
