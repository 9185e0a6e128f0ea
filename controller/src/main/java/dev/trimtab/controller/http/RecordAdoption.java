package dev.trimtab.controller.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Plan;
import java.util.List;
import java.util.Optional;

/** Replaces foreign records at a steered name. An operator reads the records first and confirms exactly those. */
public interface RecordAdoption {
    /** @param digest the digest of the records that were read before; empty to read them without a change */
    Result adopt(SteeredName name, Optional<String> digest, String actor);

    /**
     * One provider's records.
     *
     * @param held the records as the provider returns them
     * @param becomes the shares that replace them
     */
    record Foreign(
            @JsonProperty("provider") ProviderId provider,
            @JsonProperty("held") String held,
            @JsonProperty("becomes") String becomes) {}

    /** The result of an adoption. */
    sealed interface Result {
        /**
         * Nothing was changed.
         *
         * @param plan would replace the records
         */
        record Proposed(String digest, Plan plan, List<Foreign> foreign) implements Result {}

        record Adopted(Plan plan, List<Foreign> foreign) implements Result {}

        record Refused(String why) implements Result {}
    }
}
