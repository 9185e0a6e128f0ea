package dev.trimtab.controller.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.operations.audit.AuditEntry;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Tries the notifications. Methods block. */
final class NotificationRoutes {
    private final ApiPorts ports;

    NotificationRoutes(ApiPorts ports) {
        this.ports = ports;
    }

    /** Shows which services would get the test notification. */
    JsonObject preview() {
        List<Service> services =
                ports.notifications().services().stream().map(Service::new).toList();
        if (services.isEmpty()) {
            throw new ApiProblem(
                    ApiProblem.Code.CONFLICT,
                    "this controller has no receiver of notifications: set TRIMTAB_NOTIFY_… as docs/notifications.md"
                            + " shows, and restart it");
        }
        return ApiJson.of(new Services<>(services));
    }

    JsonObject test(String actor) {
        preview();
        Instant now = ports.clock().instant();
        // Works without the store, too: an operator may be looking for the reason why a notification is missing.
        StoreResponses.run(() -> ports.audit()
                .appendUrgently(new AuditEntry(
                        "notify " + UUID.randomUUID(),
                        now,
                        actor,
                        "notifications.test",
                        "notifications",
                        "sent a test notification to every receiver")));
        return ApiJson.of(new Services<>(ports.notifications().test(actor)));
    }

    record Services<T>(@JsonProperty("services") List<T> services) {}

    record Service(@JsonProperty("service") String service) {}
}
