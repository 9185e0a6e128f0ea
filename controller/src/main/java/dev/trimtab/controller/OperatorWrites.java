package dev.trimtab.controller;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.sync.HoldRecords;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Sends the writes that an operator requests directly: adoptions, restorations and retirements. Like every write, they
 * need a lease and respect hold records.
 *
 * @param timeout the time limit for one read or write at one provider
 */
record OperatorWrites(Leadership leadership, Duration timeout) {
    /** Why this controller may not write now; empty when it may. */
    Optional<String> withoutLease() {
        return Leadership.objection(leadership.lease(), 0, timeout)
                .map(objection ->
                        "only the leader may write, and this controller does not lead or its lease is about to end");
    }

    /** Which TXT record stops all writes for a name at this provider, or why that is unknown; empty when there is none. */
    Optional<String> heldBy(SteeredName name, DnsProvider provider) {
        return HoldRecords.of(provider, name, timeout)
                .map(hold -> "provider " + provider.id() + ": " + hold.sentence());
    }

    /** Sends one write. Returns the problem, if any. */
    Optional<String> send(Supplier<WriteResult> write) {
        return withoutLease().or(() -> switch (write.get()) {
            case WriteResult.Accepted accepted -> Optional.empty();
            case WriteResult.Conflict conflict -> Optional.of("the records have changed since they were read");
            case WriteResult.Throttled throttled ->
                Optional.of("rate limit reached, try again in "
                        + throttled.retryAfter().toSeconds() + " s");
            case WriteResult.Rejected rejected -> Optional.of(rejected.reason());
            case WriteResult.InDoubt inDoubt ->
                Optional.of("it is unknown whether the change was made: " + inDoubt.reason());
        });
    }
}
