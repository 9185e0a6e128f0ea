package dev.trimtab.controller.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import java.util.List;

/** Compares the records that providers hold now with the last plan, so that operators see what others have edited. */
public interface RecordEdits {
    /** Records that differ from the last plan, and providers that cannot be read. */
    List<Edit> of(List<SteeredName> names);

    /**
     * A difference at one provider.
     *
     * @param records the present records; empty when there are none, or when they are unknown
     * @param then what Trimtab does with them when it manages the name
     */
    record Edit(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("provider") ProviderId provider,
            @JsonProperty("records") String records,
            @JsonProperty("then") String then) {}
}
