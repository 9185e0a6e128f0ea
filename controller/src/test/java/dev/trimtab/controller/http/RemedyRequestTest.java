package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.operations.status.Remedy;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The request of a problem moves the same users as its command. */
class RemedyRequestTest {
    private static final CdnId EDGE = new CdnId("edge-a");
    private static final SteeredName WWW = SteeredName.of("www.steer.example.com");
    private static final RegionId EU = new RegionId("eu");

    @Test
    void a_drain_leaves_out_other_names_and_regions() {
        JsonObject body = body(new Remedy.Drain(EDGE, List.of(WWW), List.of(EU), "", ""));

        assertThat(body.getJsonArray("names")).containsExactly("www.steer.example.com.");
        assertThat(body.getJsonArray("regions")).containsExactly("eu");
    }

    @Test
    void a_drain_of_all_names_has_the_field_that_the_contract_requires() {
        assertThat(body(new Remedy.Drain(EDGE, List.of(), List.of(), "", "")).getJsonArray("names"))
                .containsExactly("*");
    }

    @Test
    void a_pin_leaves_out_other_regions() {
        assertThat(body(new Remedy.Pin(WWW, EDGE, Optional.of(EU), "")).getString("region"))
                .isEqualTo("eu");
    }

    @Test
    void method_and_path_come_from_the_contract() {
        assertThat(Stream.of(new Remedy.AbortDrill("run-1", ""), new Remedy.Pin(WWW, EDGE, Optional.empty(), ""))
                        .map(ApiJson::of)
                        .map(request -> request.getString("method") + " " + request.getString("path")))
                .containsExactly("POST /v1/drill-runs/run-1/abort", "POST /v1/pins");
    }

    private static JsonObject body(Remedy remedy) {
        return ApiJson.of(remedy).getJsonObject("body");
    }
}
