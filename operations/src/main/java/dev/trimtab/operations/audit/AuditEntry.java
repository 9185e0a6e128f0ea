package dev.trimtab.operations.audit;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.SentAs;
import java.time.Instant;

/**
 * An entry of the audit trail. It is written before the action takes place.
 *
 * @param id an entry with the same id is stored once
 * @param actor an operator's token name, or {@code trimtab}
 * @param action such as {@code drain.start}
 * @param subject what the action changes, such as the id of an intervention or a name
 * @param sentence for people; no secret
 */
public record AuditEntry(
        @JsonProperty("id") String id,
        @JsonProperty("at") Instant at,
        @JsonProperty("actor") @SentAs("actor") String actor,
        @JsonProperty("action") @SentAs("action") String action,
        @JsonProperty("subject") @SentAs("subject") String subject,
        @JsonProperty("sentence") @SentAs("sentence") String sentence) {
    public AuditEntry {
        if (id.isBlank() || actor.isBlank() || action.isBlank()) {
            throw new IllegalArgumentException("an audit entry needs an id, an actor and an action");
        }
    }
}
