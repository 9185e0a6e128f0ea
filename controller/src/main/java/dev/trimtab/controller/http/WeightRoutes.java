package dev.trimtab.controller.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.config.SpecReader;
import dev.trimtab.config.WeightEdit;
import dev.trimtab.controller.http.ConfigRoutes.CheckedRevision;
import dev.trimtab.controller.http.ConfigRoutes.Proposal;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.operations.whatif.DryRun;
import dev.trimtab.store.Configurations.Revision;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Shows and changes the configured weights of one name. A change is a new revision of the configuration that differs in
 * these numbers alone. Methods block.
 */
final class WeightRoutes {
    private final ApiPorts ports;
    private final ConfigRoutes configs;

    WeightRoutes(ApiPorts ports, ConfigRoutes configs) {
        this.ports = ports;
        this.configs = configs;
    }

    private record Change(TreeMap<CdnId, Integer> weights, Optional<RegionId> region, String reason) {
        static Change parse(JsonObject body) {
            JsonObject given = body.getJsonObject("weights");
            String region = body.getString("region", "");
            try {
                TreeMap<CdnId, Integer> weights = new TreeMap<>();
                given.fieldNames().forEach(cdn -> weights.put(new CdnId(cdn), given.getInteger(cdn)));
                return new Change(
                        weights,
                        region.isEmpty() ? Optional.empty() : Optional.of(new RegionId(region)),
                        body.getString("reason").strip());
            } catch (IllegalArgumentException invalid) {
                throw new ApiProblem(ApiProblem.Code.VALIDATION_FAILED, String.valueOf(invalid.getMessage()));
            }
        }
    }

    record Answer(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("weights") JsonObject weights,
            @JsonProperty("revision") String revision,
            @JsonProperty("warnings") List<String> warnings,
            @JsonProperty("change") PlanAnswer.Change change) {}

    /** The tag of what is configured, and of the state that a controller adds to it. */
    static EntityTag tag(NameView name, JsonObject shown) {
        return new EntityTag(digest(configured(name.spec())), digest(shown));
    }

    private static JsonObject configured(NameSpec spec) {
        JsonObject json = new JsonObject();
        spec.regions().forEach(region -> json.put(region.value(), weights(spec, region)));
        return json;
    }

    static JsonObject weights(NameSpec spec, RegionId region) {
        JsonObject json = new JsonObject();
        spec.targets().forEach(target -> json.put(target.cdn().value(), target.weight(region)));
        return json;
    }

    private static String digest(JsonObject json) {
        return EntityTag.of(json).content();
    }

    JsonObject preview(NameView name, JsonObject body, String actor, Predicate<EntityTag> expected) {
        return answer(name, body, expected, proposal -> configs.preview(proposal, actor));
    }

    JsonObject change(NameView name, JsonObject body, String actor, Predicate<EntityTag> expected) {
        return answer(name, body, expected, proposal -> configs.apply(proposal, actor, Optional.empty()));
    }

    private JsonObject answer(
            NameView name, JsonObject body, Predicate<EntityTag> expected, Function<Proposal, CheckedRevision> submit) {
        Change change = Change.parse(body);
        SteeredName id = name.spec().name();
        if (ports.configurations().isEmpty()) {
            throw new ApiProblem(ApiProblem.Code.CONFLICT, inFile(id, change));
        }
        Revision current = configs.current();
        WeightEdit.Result.Edited edit = switch (WeightEdit.of(current.text(), id, change.region, change.weights)) {
            case WeightEdit.Result.Edited edited -> edited;
            case WeightEdit.Result.Refused refused ->
                throw new ApiProblem(ApiProblem.Code.VALIDATION_FAILED, refused.why());
        };
        NameSpec next = edit.spec().names().get(id);
        if (next == null) {
            throw new ApiProblem(ApiProblem.Code.CONFLICT, id + " is no longer in the newest configuration");
        }
        requireExpected(current, id, expected);
        PlanAnswer.Change effect = PlanAnswer.Change.of(
                name,
                DryRun.reconfigured(name, next, ports.round(), ports.clock().instant()));
        String reason = "weights of " + id.withoutDot() + ": " + change.reason;
        CheckedRevision result = edit.text().equals(current.text())
                ? new CheckedRevision(current, List.of())
                : submit.apply(new Proposal(edit.text(), reason, current.number()));
        return ApiJson.of(
                new Answer(id, configured(next), Long.toString(result.revision().number()), result.warnings(), effect));
    }

    /** Compares with the newest revision, which may not be in force yet. */
    private static void requireExpected(Revision current, SteeredName name, Predicate<EntityTag> expected) {
        if (SpecReader.read(current.text()) instanceof ConfigResult.Good good) {
            NameSpec spec = good.spec().names().get(name);
            if (spec != null && !expected.test(new EntityTag(digest(configured(spec)), ""))) {
                throw new ApiProblem(
                        ApiProblem.Code.PRECONDITION_FAILED,
                        "the weights have changed since you read them; read them again");
            }
        }
    }

    /** Names the file and the lines to change. */
    private String inFile(SteeredName name, Change change) {
        String start = "the configuration is a file, which the API does not change: ";
        return ports.edits()
                .source()
                .map(source -> start
                        + switch (WeightEdit.of(source.text(), name, change.region, change.weights)) {
                            case WeightEdit.Result.Edited edited ->
                                "in " + source.file() + ", change " + WeightEdit.listed(edited.lines());
                            case WeightEdit.Result.Refused refused -> "edit " + source.file() + "; " + refused.why();
                        })
                .orElse(start + "edit it instead");
    }
}
