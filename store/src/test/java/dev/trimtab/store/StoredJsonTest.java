package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredJsonTest {
    private record Step(
            @JsonProperty("by") String actor,
            @JsonProperty("done") boolean ended) {}

    private record Renamed(
            @JsonProperty("by") String getPerson,
            @JsonProperty("done") boolean isOver) {}

    private record Extended(@JsonProperty("by") String actor, String reason) {}

    private record Implicit(@JsonProperty String reason) {}

    private final StoredJson json = new StoredJson();

    @Test
    void renaming_a_component_changes_no_byte() {
        JsonNode stored = json.write(new Step("anna", true));

        assertThat(stored).hasToString("{\"by\":\"anna\",\"done\":true}");
        assertThat(json.write(new Renamed("anna", true))).hasToString(stored.toString());
        assertThat(json.read(stored, Renamed.class)).isEqualTo(new Renamed("anna", true));
    }

    @Test
    void a_new_component_needs_a_stored_name() {
        for (Record unnamed : List.of(new Extended("anna", "drill"), new Implicit("drill"))) {
            assertThatThrownBy(() -> json.write(unnamed))
                    .hasMessageContaining("needs a @JsonProperty with the stored name of reason");
        }
    }
}
