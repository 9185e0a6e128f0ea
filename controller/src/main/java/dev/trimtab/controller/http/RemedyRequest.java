package dev.trimtab.controller.http;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.Shares;
import dev.trimtab.operations.status.Remedy;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The request to the API that does the same as the command of a remedy. */
final class RemedyRequest {
    private RemedyRequest() {}

    /** Empty when no single request does what the command does. */
    static Optional<JsonObject> of(Remedy remedy) {
        return switch (remedy) {
            case Remedy.End(Intervention intervention, String condition) ->
                Optional.of(
                        request("end" + InterventionRoutes.Kind.of(intervention).title(), intervention.id()));
            case Remedy.AbortDrill(String run, String condition) -> Optional.of(request("abortDrill", run));
            case Remedy.Approve approve ->
                Optional.of(request("approve", approve.name().toString())
                        .put("body", new JsonObject().put("digest", approve.digest())));
            case Remedy.Drain drain -> {
                ApiJson body = started()
                        .put("cdn", drain.cdn())
                        .put("names", drain.names().isEmpty() ? List.of("*") : drain.names())
                        .putIfPresent("regions", Optional.of(drain.regions()).filter(regions -> !regions.isEmpty()));
                if (!drain.overriddenRule().isEmpty()) {
                    body.put("overrideRules", List.of(drain.overriddenRule()));
                }
                yield Optional.of(request("startDrain", "").put("body", body.json()));
            }
            case Remedy.Pin pin -> {
                ApiJson body = started()
                        .put("name", pin.name())
                        .put("shares", Map.of(pin.cdn(), Shares.WHOLE))
                        .putIfPresent("region", pin.region());
                yield Optional.of(request("startPin", "").put("body", body.json()));
            }
            case Remedy.Adopt adopt -> Optional.empty();
            case Remedy.Look look -> Optional.empty();
            case Remedy.Runbook page -> Optional.empty();
            case Remedy.Advice advice -> Optional.empty();
        };
    }

    /** @param parameter the value in the path; empty if the path has none */
    private static JsonObject request(String operationId, String parameter) {
        ApiContract.Operation operation = ApiContract.BUNDLED.operation(operationId);
        return new JsonObject().put("method", operation.method().name()).put("path", operation.pathWith(parameter));
    }

    private static ApiJson started() {
        return new ApiJson().put("ttl", Remedy.TTL).put("reason", Remedy.REASON);
    }
}
