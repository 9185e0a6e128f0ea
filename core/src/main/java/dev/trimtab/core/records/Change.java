package dev.trimtab.core.records;

import dev.trimtab.core.name.RegionId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A planned write to one provider, not yet sent.
 *
 * @param wanted the records after the write, as the provider can express them
 * @param from the records that were read before; a conditional write checks them
 */
public record Change(RecordSet wanted, Snapshot from) {
    /**
     * Last check before a write: a change of shares must not change name, record type or TTL, and must not add answers.
     * Plans cannot express such changes, so a violation is a bug in a provider's adapter.
     *
     * @param plan the plan as a record set, with the configured type and TTL
     * @param capabilities a TTL below the provider's minimum may be raised to it
     * @return what the change would alter besides shares; empty when nothing
     */
    public Optional<String> violation(RecordSet plan, Capabilities capabilities) {
        if (!wanted.name().equals(plan.name())) {
            return Optional.of("the change is for " + wanted.name() + ", the plan for " + plan.name());
        }
        if (!keepsType(plan)) {
            return Optional.of(
                    "the change makes " + plan.name() + " " + wanted.type() + ", configured is " + plan.type());
        }
        if (!keepsTtl(plan, capabilities)) {
            return Optional.of("the change gives " + plan.name() + " a TTL of "
                    + wanted.ttl().toSeconds() + " s, configured are "
                    + plan.ttl().toSeconds() + " s");
        }
        if (!wanted.regional().keySet().equals(plan.regional().keySet())) {
            return Optional.of("the change has own answers for regions "
                    + wanted.regional().keySet() + ", the plan for "
                    + plan.regional().keySet());
        }
        SortedMap<RegionId, List<WeightedAnswer>> planned = plan.byRegion();
        boolean hasUnexpectedAnswer = wanted.byRegion().entrySet().stream()
                .anyMatch(region -> region.getValue().stream()
                        .anyMatch(answer -> planned.getOrDefault(region.getKey(), List.of()).stream()
                                .noneMatch(answer::sameTargetAs)));
        return hasUnexpectedAnswer
                ? Optional.of("the change answers " + wanted.answers() + " " + wanted.regional() + ", the plan "
                        + plan.answers() + " " + plan.regional())
                : Optional.empty();
    }

    private boolean keepsType(RecordSet plan) {
        return wanted.type() == plan.type();
    }

    private boolean keepsTtl(RecordSet plan, Capabilities capabilities) {
        return wanted.ttl().equals(plan.ttl()) || wanted.ttl().equals(capabilities.ttl(plan.ttl()));
    }
}
