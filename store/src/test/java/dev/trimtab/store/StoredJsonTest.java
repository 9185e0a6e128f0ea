package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredJsonTest {
    private record Step(String actor, boolean ended) {}

    private record Renamed(String getPerson, boolean isOver) {}

    private record Course(List<Step> steps) {}

    @Test
    void renaming_a_component_changes_no_byte() {
        StoredJson json = new StoredJson().names(Step.class, "by done").names(Renamed.class, "by done");

        JsonNode stored = json.write(new Step("anna", true));

        assertThat(stored).hasToString("{\"by\":\"anna\",\"done\":true}");
        assertThat(json.write(new Renamed("anna", true))).hasToString(stored.toString());
        assertThat(json.read(stored, Renamed.class)).isEqualTo(new Renamed("anna", true));
    }

    @Test
    void a_record_without_stored_names_is_not_written() {
        StoredJson json = new StoredJson().names(Course.class, "steps");

        assertThatThrownBy(() -> json.write(new Course(List.of(new Step("anna", true)))))
                .hasMessageContaining("Step needs its stored names");
    }

    @Test
    void a_new_component_needs_a_stored_name() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new StoredJson().names(Step.class, "by"))
                .withMessageEndingWith("Step has other components than by");
    }
}
