package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.contract.PlanStoreContract;
import dev.trimtab.core.name.SteeredName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a planning state is read when one field is not as this version writes it. */
class PlanningStateJsonTest {
    private static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    private static final String MISSING = "missing";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /places/0/backAt                     | missing   | "1970-01-01T00:00:00Z"
            /places/4/since                      | missing   | "2026-11-25T10:00:00Z"
            /places/0/relapses                   | missing   | 0.0
            /changes                             | missing   | []
            /drift                               | missing   | {}
            /drift/dns0/course                   | "ASK"     | "LEAVE_REPEATED"
            /publication/move                    | "DETOUR"  | "REBALANCE"
            /publication/regions/default/reasons | missing   | []
            """)
    void a_field_of_another_version_gets_a_safe_value(String field, String stored, String understood) {
        JsonNode written = PlanningStateJson.json(PlanningStateJson.read(WWW, stateWith(field, stored)));

        assertThat(written.at(field)).hasToString(understood);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /publication            | null    | the plan of www.steer.example.com. is not an object
            /publication/generation | null    | publication.generation: missing, or of another type
            /publication/move       | missing | publication.move: missing, or of another type
            /places/0/standing      | missing | standing: missing, or of another type
            /places/0/cdn           | 7       | cdn: not a text
            /places/0/relapses      | {}      | relapses: missing, or of another type
            /places/1/holdDown      | missing | holdDown: missing, or of another type
            /places/1/cleanSince    | "noon"  | cleanSince: Text 'noon' could not be parsed at index 0
            /places/5/by            | missing | by: missing, or of another type
            /changes                | 7       | changes: missing, or of another type
            /changes                | [null]  | changes: missing, or of another type
            /drift/dns0/course      | {}      | drift.dns0.course: not a text
            """)
    void a_damaged_state_is_refused_with_the_name_of_the_field(String field, String stored, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PlanningStateJson.read(WWW, stateWith(field, stored)))
                .withMessage(message);
    }

    @Test
    void the_last_automatic_plan_is_kept_and_may_be_missing() {
        ObjectNode state = PlanningStateJson.json(PlanStoreContract.memory(WWW, 3, 1, "cdn1"));
        assertThat(PlanningStateJson.read(WWW, state)
                        .publication()
                        .orElseThrow()
                        .lastAutomatic())
                .isEmpty();

        state.withObjectProperty("publication").set("lastAutomatic", state.at("/publication/generation"));
        assertThat(PlanningStateJson.json(PlanningStateJson.read(WWW, state))).isEqualTo(state);
    }

    private static JsonNode stateWith(String field, String value) {
        ObjectNode state = PlanningStateJson.json(PlanStoreContract.memory(WWW, 3, 1, "cdn1"));
        JsonPointer pointer = JsonPointer.compile(field);
        ObjectNode parent = (ObjectNode) state.at(pointer.head());
        String key = pointer.last().getMatchingProperty();
        assertThat(parent.remove(key)).as("the usual value of " + field).isNotNull();
        if (!value.equals(MISSING)) {
            parent.set(key, StateFile.parse(value));
        }
        return state;
    }
}
