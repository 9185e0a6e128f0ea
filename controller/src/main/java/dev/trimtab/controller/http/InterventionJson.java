package dev.trimtab.controller.http;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.port.Leadership;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Optional;

/** What the API says about an intervention besides its own fields. */
final class InterventionJson {
    private InterventionJson() {}

    /** The intervention with its state. */
    static JsonObject of(Intervention intervention, Instant now, Optional<Leadership.Lease> lease) {
        return ApiJson.of(intervention).put("state", state(intervention, now, lease));
    }

    /** An active one waits while this controller does not lead. */
    static String state(Intervention intervention, Instant now, Optional<Leadership.Lease> lease) {
        return !intervention.activeAt(now) ? "ended" : lease.isPresent() ? "active" : "waiting-for-leader";
    }
}
