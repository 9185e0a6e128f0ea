package dev.trimtab.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.console.api.Answers;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Every field that the console reads is in the API's contract, with a fitting type, and is optional here if it is there. */
class AnswersTest {
    private static final Map<Type, String> TYPES = Map.of(
            String.class, "string",
            Instant.class, "string",
            boolean.class, "boolean",
            int.class, "integer",
            Integer.class, "integer",
            long.class, "integer",
            Long.class, "integer",
            double.class, "number",
            Double.class, "number");

    private final JsonNode contract;
    private final Set<Type> checked = new HashSet<>();
    private final List<String> faults = new ArrayList<>();

    AnswersTest() throws IOException {
        contract = new ObjectMapper()
                .readTree(new File("../controller/src/main/resources/dev/trimtab/controller/http/openapi.json"));
    }

    @Test
    void the_console_reads_only_what_the_contract_promises() {
        for (Class<?> answer : Answers.class.getDeclaredClasses()) {
            JsonNode schema = contract.at("/components/schemas/" + answer.getSimpleName());
            if (schema.isObject()) {
                check(answer.getSimpleName(), answer, schema);
            }
        }

        assertThat(faults).isEmpty();
        assertThat(checked).containsExactlyInAnyOrder(Answers.class.getDeclaredClasses());
    }

    private void check(String place, Type type, JsonNode given) {
        JsonNode schema = resolved(given);
        if (type instanceof ParameterizedType generic) {
            Type[] of = generic.getActualTypeArguments();
            JsonNode inner = generic.getRawType() == List.class
                    ? schema.path("items")
                    : generic.getRawType() == Map.class ? schema.path("additionalProperties") : schema;
            check(place, of[of.length - 1], inner);
        } else if (type instanceof Class<?> record && record.isRecord()) {
            checked.add(record);
            for (RecordComponent field : record.getRecordComponents()) {
                JsonNode property = schema.path("properties").path(field.getName());
                boolean mayLack = List.of(Optional.class, String.class, List.class, Map.class)
                        .contains(field.getType());
                boolean lacks = !schema.path("required").toString().contains('"' + field.getName() + '"')
                        || property.path("type").toString().contains("null");
                if (property.isMissingNode() || (lacks && !mayLack)) {
                    faults.add(place + "." + field.getName() + " is not promised");
                } else {
                    check(place + "." + field.getName(), field.getGenericType(), property);
                }
            }
        } else if (TYPES.containsKey(type)
                && !schema.has("enum")
                && !schema.path("type")
                        .toString()
                        .replace("integer", "integer number")
                        .contains(TYPES.get(type))) {
            faults.add(place + " is no " + TYPES.get(type));
        }
    }

    private JsonNode resolved(JsonNode schema) {
        if (schema.has("$ref")) {
            return resolved(contract.at(schema.path("$ref").asText().substring(1)));
        }
        return schema.has("anyOf") ? resolved(schema.at("/anyOf/0")) : schema;
    }
}
