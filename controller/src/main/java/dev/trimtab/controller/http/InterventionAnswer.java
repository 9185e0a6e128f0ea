package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.operations.port.InterventionStore.Durability;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import java.util.List;
import java.util.Optional;

/**
 * A drain, pin or freeze with the state that this controller adds to it.
 *
 * @param durable empty in the answer to an end
 * @param plan only in the answer to a start
 * @param restored the earlier records that a release has put back
 */
@JsonInclude(NON_ABSENT)
record InterventionAnswer(
        @JsonUnwrapped Intervention intervention,
        @JsonProperty("state") String state,
        @JsonProperty("durable") Optional<Durability> durable,
        @JsonProperty("plan") Optional<PlanAnswer> plan,
        @JsonProperty("restored") Optional<List<ReplacedRecords>> restored) {

    InterventionAnswer(Intervention intervention, String state, Optional<Durability> durable) {
        this(intervention, state, durable, Optional.empty(), Optional.empty());
    }

    InterventionAnswer withPlan(PlanAnswer effects) {
        return new InterventionAnswer(intervention, state, durable, Optional.of(effects), restored);
    }

    InterventionAnswer withRestored(List<ReplacedRecords> records) {
        return new InterventionAnswer(intervention, state, durable, plan, Optional.of(records));
    }

    EntityTag tag() {
        return new EntityTag(
                storedTag(intervention).content(),
                state + (durable.equals(Optional.of(Durability.LOCAL)) ? "-local" : ""));
    }

    static EntityTag storedTag(Intervention intervention) {
        return EntityTag.of(ApiJson.of(intervention));
    }

    /**
     * The answer to a dry run.
     *
     * @param restored the earlier records that a release would put back
     * @param edits only for the end of a release
     */
    @JsonInclude(NON_ABSENT)
    record Preview(
            @JsonUnwrapped PlanAnswer plan,
            @JsonProperty("intervention") Intervention intervention,
            @JsonProperty("restored") Optional<List<ReplacedRecords>> restored,
            @JsonProperty("edits") Optional<List<RecordEdits.Edit>> edits) {}
}
