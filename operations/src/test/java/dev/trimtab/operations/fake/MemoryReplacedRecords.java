package dev.trimtab.operations.fake;

import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.port.ReplacedRecordStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replaced records in memory. */
public final class MemoryReplacedRecords implements ReplacedRecordStore {
    private final List<ReplacedRecords> all = new ArrayList<>();
    private boolean away;
    private Optional<String> damage = Optional.empty();

    /** Whether writes fail from now on. */
    public synchronized void away(boolean now) {
        away = now;
    }

    public synchronized void damaged(String what) {
        damage = Optional.of(what);
    }

    @Override
    public synchronized Optional<String> damage(SteeredName name) {
        return damage;
    }

    @Override
    public synchronized void put(List<ReplacedRecords> replaced) {
        if (away) {
            throw StoreException.refused("the store is unavailable", new IllegalStateException("as a test says"));
        }
        all.addAll(replaced);
    }

    @Override
    public synchronized Optional<SortedMap<ProviderId, ReplacedRecords>> of(SteeredName name) {
        TreeMap<ProviderId, ReplacedRecords> last = new TreeMap<>();
        all.stream().filter(one -> one.name().equals(name)).forEach(one -> last.put(one.provider(), one));
        return Optional.of(last);
    }

    @Override
    public synchronized Optional<List<ReplacedRecords>> after(Instant time) {
        return Optional.of(all.stream().filter(one -> one.at().isAfter(time)).toList());
    }
}
