package dev.trimtab.core.records;

import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.SteeredName;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/** Result of reading TXT records at a provider. A failed read never means that there are none. */
public sealed interface TextsRead {
    /** The first label of a hold record. */
    String HOLD_LABEL = "_trimtab-hold.";

    /**
     * An adapter may take hold records from an answer of this age; Azure DNS uses its lists for longer. With many names, reads of
     * their own would run out of time. Failovers would then ignore the records, and returns would hardly advance.
     */
    Duration SHARED_FOR = Duration.ofSeconds(5);

    SortedMap<SteeredName, List<String>> byOwner();

    /** @param byOwner the texts at each name that has any */
    record Read(SortedMap<SteeredName, List<String>> byOwner) implements TextsRead {
        public Read {
            byOwner = ImmutableMaps.sorted(byOwner);
        }
    }

    /** @param byOwner the texts at each name that was read before the failure; an empty list where there are none */
    record Unreadable(String reason, SortedMap<SteeredName, List<String>> byOwner) implements TextsRead {
        public Unreadable {
            byOwner = ImmutableMaps.sorted(byOwner);
        }
    }
}
