package dev.trimtab.core.records;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.spec.NameSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A plan that was accepted for writing, with its generation.
 *
 * @param at when it was accepted
 * @param lastAutomatic the newest plan up to this one that no operator has asked for or approved; empty if none is known
 */
public record Publication(
        @JsonProperty("plan") Plan plan,
        @JsonProperty("generation") Generation generation,
        @JsonProperty("move") Move move,
        @JsonProperty("at") Instant at,
        Optional<Generation> lastAutomatic) {
    /** The write of a plan normally begins at once. */
    private static final Duration OVERDUE_AFTER = Duration.ofSeconds(5);

    /** A plan without a known history, such as one that was read from the records. */
    public Publication(Plan plan, Generation generation, Move move, Instant at) {
        this(plan, generation, move, at, Optional.empty());
    }

    /** The records for the providers. CDNs without a share are left out. */
    public RecordSet recordSet(NameSpec spec, String owner) {
        TreeMap<RegionId, List<WeightedAnswer>> regional = new TreeMap<>();
        plan.shares().forEach((region, shares) -> {
            if (!region.equals(RegionId.DEFAULT)) {
                regional.put(region, answers(spec, shares));
            }
        });
        return new RecordSet(
                spec.name(),
                spec.type(),
                spec.ttl(),
                answers(spec, plan.in(RegionId.DEFAULT)),
                regional,
                new OwnershipMark(owner, generation));
    }

    private List<WeightedAnswer> answers(NameSpec spec, Shares shares) {
        return shares.bp().entrySet().stream()
                .map(entry -> new WeightedAnswer(
                        entry.getKey(),
                        spec.target(entry.getKey())
                                .orElseThrow(() -> new IllegalStateException(
                                        "plan of " + spec.name() + " names unknown target " + entry.getKey()))
                                .answer(),
                        entry.getValue()))
                .toList();
    }

    /** Whether a plan that is not written yet has waited so long that its reason may have passed. */
    public boolean overdue(Instant now) {
        return ClockSkewGuard.passed(at, OVERDUE_AFTER, now);
    }
}
