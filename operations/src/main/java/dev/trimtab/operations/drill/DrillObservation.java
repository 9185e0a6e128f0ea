package dev.trimtab.operations.drill;

import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.verify.Convergence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The names of a live drill in one round of the leader.
 *
 * @param moved whether the published plans have the shares of the last step
 * @param back whether they have their normal shares
 * @param publishedAt when the newest of these plans was decided
 * @param accepted when each provider had all of them; empty while one has not
 * @param unanswered why it is not known that every authoritative server answers them, and what helps; empty when all do
 * @param curve how the resolvers of the agents follow the newest plan
 * @param ttl the longest one of the names
 * @param fails whether the drilled CDN fails
 * @param trouble why the drill must stop or not start
 */
public record DrillObservation(
        boolean moved,
        boolean back,
        Instant publishedAt,
        SortedMap<ProviderId, Instant> accepted,
        Optional<String> unanswered,
        List<Convergence.Point> curve,
        Duration ttl,
        boolean fails,
        DrillMeasurements.Sample sample,
        Optional<DrillOutcome> trouble) {
    /** When the last provider had the plans. */
    Optional<Instant> heldAt() {
        return accepted.values().stream().max(Instant::compareTo);
    }

    /** Whether two TTLs have passed since then. */
    boolean cachesExpired(Instant now) {
        return heldAt().filter(held -> !now.isBefore(held.plus(ttl.multipliedBy(2))))
                .isPresent();
    }

    /** Number of agents whose resolvers were queried since the newest plan. */
    int resolvers() {
        return curve.isEmpty() ? 0 : curve.getLast().asked();
    }
}
