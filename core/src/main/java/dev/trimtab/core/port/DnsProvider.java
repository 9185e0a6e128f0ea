package dev.trimtab.core.port;

import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TextsRead;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.records.ZoneUsage;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A DNS service that Trimtab writes to. Calls block and may come from several threads. Expected failures are results,
 * never exceptions. The test of each adapter extends {@code DnsProviderContract}.
 */
public interface DnsProvider extends AutoCloseable {
    ProviderId id();

    Capabilities capabilities();

    /**
     * How many names may be processed in parallel: few by default, more where one call of the service covers many
     * names. At least one. The number may fall while a rate limit is used up, so that names wait before their time limit begins.
     */
    default int lanes() {
        return 8;
    }

    /** Reads the records of a name. Where the service limits calls, calls for failovers go first. */
    ReadResult read(SteeredName name, Priority priority, Duration timeout);

    /** The same with {@link Priority#ORDINARY}. */
    default ReadResult read(SteeredName name, Duration timeout) {
        return read(name, Priority.ORDINARY, timeout);
    }

    /**
     * Reads the hold records with these names where {@link #apply} writes, whatever name servers can be reached. Names
     * outside of the zone have none. A service that cannot hold TXT records has none either. See also {@link TextsRead#SHARED_FOR}.
     */
    TextsRead texts(List<SteeredName> owners, Priority priority, Duration timeout);

    /**
     * Calculates the change from {@code current} to {@code wanted}. Pure: sends nothing. Refuses to change foreign
     * records, and records whose mark has a later generation than {@code wanted}.
     */
    Proposal plan(RecordSet wanted, Snapshot current);

    /**
     * Calculates the change that takes over foreign records at a name: {@code wanted} and its mark replace every record
     * that answers there, of any type, in one atomic step. Only an operator requests this. Pure: sends nothing;
     * {@link #apply} sends it. Refused where {@link dev.trimtab.core.records.Adoption} objects.
     *
     * @return empty where this provider cannot do that in one step
     */
    default Optional<Proposal> adoption(RecordSet wanted, Snapshot foreign) {
        return Optional.empty();
    }

    /**
     * Sends one change. Where the provider supports it, the write fails if the records differ from those that were
     * read. Where the service limits calls, calls for failovers go first.
     */
    WriteResult apply(Change change, Priority priority, Duration timeout);

    /** The same with {@link Priority#ORDINARY}. */
    default WriteResult apply(Change change, Duration timeout) {
        return apply(change, Priority.ORDINARY, timeout);
    }

    /**
     * The record sets that {@link #retire} would remove, with the mark, each as {@code owner TYPE}; empty for foreign
     * records. Pure: sends nothing.
     */
    List<String> retirable(Snapshot held);

    /**
     * Removes exactly the record sets and the mark that were read, all or nothing. Only an operator requests this.
     * Rejected for foreign records. If the records differ from {@code held}, the result is a conflict and nothing is
     * removed. Providers without conditional writes read again immediately before the removal.
     */
    WriteResult retire(Snapshot held, Duration timeout);

    /**
     * The reason why the foreign records that an adoption has replaced cannot take the place of ours in one step; empty
     * when they can. Pure: sends nothing.
     *
     * @param held our records as they are now
     * @param replaced the foreign records as {@link Snapshot#raw} had them before the adoption
     */
    default Optional<String> restorationObstacle(Snapshot held, String replaced) {
        return Optional.of("this provider cannot put back earlier records in one step");
    }

    /**
     * What the foreign records that an adoption has replaced answer, as {@link #read} had them; without answers where the
     * adapter does not understand them. Pure: sends nothing.
     *
     * @param replaced as in {@link #restorationObstacle}, which finds nothing against them
     */
    default Snapshot earlier(SteeredName name, String replaced) {
        return Snapshot.absent(name);
    }

    /**
     * Removes our records with the mark, and puts back the foreign records that an adoption has replaced, all or
     * nothing. Only an operator requests this. Rejected where {@link #restorationObstacle} objects. If the records
     * differ from {@code held}, the result is a conflict and nothing is changed.
     */
    default WriteResult restore(Snapshot held, String replaced, Duration timeout) {
        return new WriteResult.Rejected(restorationObstacle(held, replaced).orElse("not supported"));
    }

    /**
     * Sends one test write with the credentials of normal writes. It changes only the
     * {@link dev.trimtab.core.records.TestRecord} of the zone and is never retried here. A provider without network and
     * credentials accepts always.
     */
    WriteResult testWrite(Duration timeout);

    /** Whether the name servers of the zone answer the test record. False where a test write creates no record. */
    default boolean servesTestRecord() {
        return true;
    }

    /**
     * Asks how many records the zone holds and may hold. Empty where the provider does not tell, or the credential may
     * not ask. Called only by checks before the first write.
     */
    default Optional<ZoneUsage> usage(Duration timeout) {
        return Optional.empty();
    }

    /**
     * The setting of the service that speaks against the records that Trimtab writes for these names: they would be
     * refused, or not answered. Empty when there is none, or when it cannot be read. Called only before the first write.
     */
    default Optional<String> servingObstacle(Collection<SteeredName> names, Duration timeout) {
        return Optional.empty();
    }

    /** What the provider reports about an accepted change: whether it is served. */
    Confirmation confirm(Change change, Duration timeout);

    /**
     * Called when name servers still do not answer the records of a name, long after they should. A provider that can
     * lose changes on the way to its servers sends this one again, once, with the next sync.
     */
    default void strayed(SteeredName name, Generation generation) {}

    /** The name servers that verification queries; empty for those in the zone's NS records. */
    List<InetSocketAddress> authoritativeServers();

    /** Servers that answer a write immediately. Queried while the NS records of the zone are unknown. */
    default List<InetSocketAddress> primaries() {
        return List.of();
    }

    /** Not called for an adapter that a reload replaces, because it may still be in use: it must not depend on this. */
    @Override
    void close();
}
