package dev.trimtab.controller;

import dev.trimtab.core.control.ControlLoop;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.operations.port.ReplacedRecordStore;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the control loop which foreign records were adopted before this controller started. Resolvers keep them for their own
 * TTL, which is often much longer than ours. The loop sees later adoptions itself. For the loop's thread.
 */
final class EarlierAdoptions {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierAdoptions.class);

    /** Resolvers keep no answer longer than this, whatever its TTL is. */
    private static final Duration CACHED_MAX = Duration.ofDays(7);

    private final ControlLoop loop;
    private final ReplacedRecordStore store;
    private final Supplier<SortedMap<ProviderId, DnsProvider>> providers;
    private final Instant started;
    private boolean told;

    EarlierAdoptions(
            ControlLoop loop,
            ReplacedRecordStore store,
            Supplier<SortedMap<ProviderId, DnsProvider>> providers,
            Instant started) {
        this.loop = loop;
        this.store = store;
        this.providers = providers;
        this.started = started;
    }

    /** Called before each round. Acts once, as soon as the store has been read. */
    void tell() {
        if (told) {
            return;
        }
        Optional<List<ReplacedRecords>> stored = store.after(started.minus(CACHED_MAX));
        told = stored.isPresent();
        stored.orElse(List.of()).stream()
                .filter(one -> one.at().isBefore(started))
                .forEach(this::tell);
    }

    private void tell(ReplacedRecords replaced) {
        DnsProvider provider = providers.get().get(replaced.provider());
        if (provider == null) {
            return;
        }
        try {
            loop.adoptedEarlier(provider.id(), provider.earlier(replaced.name(), replaced.raw()), replaced.at());
        } catch (RuntimeException otherFormat) {
            // The provider may have had another type then. That must not stop a round.
            LOG.warn(
                    "Provider {} cannot read the records that {} had before its adoption, so the status does not count"
                            + " resolvers that still have them",
                    provider.id(),
                    replaced.name(),
                    otherFormat);
        }
    }
}
