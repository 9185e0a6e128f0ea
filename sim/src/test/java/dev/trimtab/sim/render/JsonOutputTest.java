package dev.trimtab.sim.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.name.CdnId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonOutputTest {
    private record Step(Instant at) {}

    private record Move(CdnId cdn, Optional<Step> first, Optional<Step> last, List<String> names) {}

    private static final Move MOVE =
            new Move(new CdnId("edge-a"), Optional.of(new Step(Instant.EPOCH)), Optional.empty(), List.of());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kind:move cdn            | {"kind":"move","cdn":"edge-a"}
            from?=first.at           | {"from":"1970-01-01T00:00:00Z"}
            until=last.at last       | {"until":null,"last":null}
            until?=last.at last? cdn | {"cdn":"edge-a"}
            id=names.size.toString   | {"id":"0"}
            cdn* last* names*        | {"cdn":"edge-a","last":"*","names":["*"]}
            ms=first.at.inMillis     | {"ms":0}
            ms=last.at.inMillis      | {"ms":null}
            """)
    void only_the_named_fields_are_written(String fields, String json) {
        JsonNode written = new JsonOutput()
                .computed(Instant.class, "inMillis", Instant::toEpochMilli)
                .fields(Move.class, fields)
                .mapper()
                .valueToTree(MOVE);

        assertThat(written).hasToString(json);
    }

    @Test
    void only_annotated_components_are_written_unless_the_fields_are_named() {
        record Link(
                @JsonProperty("until") Instant ends,
                String secret,
                @JsonProperty("cdn") Optional<CdnId> cdn,

                @JsonProperty("note") @JsonInclude(JsonInclude.Include.NON_ABSENT)
                Optional<String> note) {}
        Link link = new Link(Instant.EPOCH, "hidden", Optional.empty(), Optional.empty());

        JsonNode annotated = new JsonOutput().mapper().valueToTree(link);
        JsonNode named = new JsonOutput().fields(Link.class, "cdn*").mapper().valueToTree(link);

        assertThat(annotated).hasToString("{\"until\":\"1970-01-01T00:00:00Z\",\"cdn\":null}");
        assertThat(named).hasToString("{\"cdn\":\"*\"}");
    }

    @Test
    void a_renamed_component_fails_before_anything_is_written() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new JsonOutput().fields(Move.class, "until=last.time"))
                .withMessageEndingWith("Step has no method time for the field until");
    }

    @Test
    void a_record_without_named_fields_is_not_written() {
        assertThatThrownBy(() -> new JsonOutput().mapper().valueToTree(MOVE))
                .hasMessageContaining("Move needs the names of its fields");
    }

    @Test
    void an_annotation_without_a_name_is_refused() {
        record Link(@JsonProperty String cdn) {}

        assertThatThrownBy(() -> new JsonOutput().mapper().valueToTree(new Link("a")))
                .hasMessageContaining("Link needs the names of its fields");
    }
}
