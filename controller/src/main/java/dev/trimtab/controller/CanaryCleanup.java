package dev.trimtab.controller;

import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.sync.SteeredTest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the test records that a drill of kind {@code canary-record} has left, because its leader was lost or a provider
 * failed. It removes only records that it has just read with the mark of a test. Used by one thread of the leader. A
 * removal waits while the provider cannot be read, or while a release or a hold record stops writes for the test name.
 */
final class CanaryCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(CanaryCleanup.class);

    /** Pause between two reads at a provider. Longer than a write of a lost leader is normally under way. */
    static final Duration AGAIN_AFTER = Duration.ofSeconds(30);

    /** A provider is clean after this many reads in a row without a test record, because one read can be outdated. */
    private static final int CLEAN_READS = 2;

    private final CanaryDrills.Ports ports;
    private final Map<ProviderId, Progress> progress = new HashMap<>();

    /** @param trouble of the last attempt, so that the log says it once; empty without any */
    private record Progress(Instant due, int cleanReads, String trouble) {
        static final Progress NONE = new Progress(Instant.MIN, 0, "");
    }

    CanaryCleanup(CanaryDrills.Ports ports) {
        this.ports = ports;
    }

    /** Forgets which providers were clean. */
    void startOver() {
        progress.clear();
    }

    /**
     * Reads the test name at each provider that is due. Blocks.
     *
     * @param removed receives each provider that has accepted a removal
     */
    void run(Spec spec, Consumer<ProviderId> removed) {
        ports.providers().get().forEach((id, provider) -> {
            ProviderSpec configured = spec.providers().get(id);
            Progress last = progress.getOrDefault(id, Progress.NONE);
            if (configured == null || last.cleanReads() >= CLEAN_READS || now().isBefore(last.due())) {
                return;
            }
            SteeredName test = ports.testName(configured.zone());
            Instant again = now().plus(AGAIN_AFTER);
            // Set first, so that an adapter that throws is not called every second.
            progress.put(id, new Progress(again, 0, last.trouble()));
            Consumer<String> failed = why -> {
                progress.put(id, new Progress(again, 0, why));
                if (!why.equals(last.trouble())) {
                    LOG.warn("The test record {} may still be at provider {}; trying again: {}", test, id, why);
                }
            };
            switch (provider.read(test, ports.writes().timeout())) {
                case ReadResult.Unreadable unreadable -> failed.accept(unreadable.reason());
                case ReadResult.Read(Snapshot held)
                when SteeredTest.isTest(held) ->
                    remove(provider, held).ifPresentOrElse(failed, () -> removed.accept(id));
                case ReadResult.Read other -> progress.put(id, new Progress(again, last.cleanReads() + 1, ""));
            }
        });
    }

    /** Returns the problem, if any. */
    private Optional<String> remove(DnsProvider provider, Snapshot held) {
        OperatorWrites writes = ports.writes();
        return Interventions.at(now(), ports.interventions().get())
                .releaseOf(held.name())
                .map(release -> release.id() + " of " + release.claim().actor() + " stops all writes")
                .or(() -> writes.heldBy(held.name(), provider))
                .or(() -> writes.send(() -> provider.retire(held, writes.timeout())));
    }

    private Instant now() {
        return ports.clock().instant();
    }
}
