package dev.trimtab.sim.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SentAs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JsonOutputTest {
    private static JsonNode json(Object record) {
        return new JsonOutput().mapper().valueToTree(record);
    }

    @Test
    void only_annotated_components_are_written() {
        record Link(
                @JsonProperty("until") Instant ends,
                String secret,
                @JsonProperty("cdn") Optional<CdnId> cdn,

                @JsonProperty("note") @JsonInclude(JsonInclude.Include.NON_ABSENT)
                Optional<String> note) {}

        assertThat(json(new Link(Instant.EPOCH, "hidden", Optional.empty(), Optional.empty())))
                .hasToString("{\"until\":\"1970-01-01T00:00:00Z\",\"cdn\":null}");
    }

    @Test
    void a_stored_record_sends_only_its_sent_fields() {
        record Revision(
                @JsonProperty("id") @SentAs("number") int id,
                @JsonProperty("text") String text) {
            @SentAs("text")
            @SuppressWarnings("UnusedMethod") // Jackson calls it
            String firstLetter() {
                return text.substring(0, 1);
            }
        }

        assertThat(json(new Revision(7, "hidden"))).hasToString("{\"number\":7,\"text\":\"h\"}");
    }

    @Test
    void sent_fields_have_their_form() {
        record Pause(
                @SentAs(value = "seconds", form = SentAs.Form.SECONDS)
                Duration lasts) {}
        record Run(
                @SentAs(value = "note", form = SentAs.Form.IF_PRESENT)
                Optional<String> note,

                @SentAs(value = "region", form = SentAs.Form.STAR_IF_EMPTY)
                Optional<String> region,

                @SentAs(value = "names", form = SentAs.Form.STAR_IF_EMPTY)
                List<String> names,

                @SentAs(value = "pause", form = SentAs.Form.UNWRAPPED)
                Optional<Pause> pause) {}
        Pause pause = new Pause(Duration.ofMillis(1_500));

        assertThat(json(new Run(Optional.empty(), Optional.empty(), List.of(), Optional.empty())))
                .hasToString("{\"region\":\"*\",\"names\":[\"*\"]}");
        assertThat(json(new Run(Optional.of("n"), Optional.of("de"), List.of("www"), Optional.of(pause))))
                .hasToString("{\"note\":\"n\",\"region\":\"de\",\"names\":[\"www\"],\"seconds\":1.5}");
    }

    @Test
    void the_order_of_fields_does_not_depend_on_the_jvm() {
        @JsonPropertyOrder("id")
        record Line(
                @JsonProperty("z") int first,
                @JsonProperty("y") int second,
                @JsonProperty("id") int id) {
            @JsonProperty("b")
            int sum() {
                return first + second;
            }

            @JsonProperty("a")
            int product() {
                return first * second;
            }
        }

        assertThat(json(new Line(1, 2, 3)).fieldNames()).toIterable().containsExactly("id", "z", "y", "a", "b");
    }

    @Test
    void a_record_without_named_fields_is_not_written() {
        record Step(Instant at) {}

        assertThatThrownBy(() -> json(new Step(Instant.EPOCH)))
                .hasMessageContaining("Step needs the names of its fields");
    }

    @Test
    void an_annotation_without_a_name_is_refused() {
        record Link(@JsonProperty String cdn) {}

        assertThatThrownBy(() -> json(new Link("a"))).hasMessageContaining("Link needs the names of its fields");
    }
}
