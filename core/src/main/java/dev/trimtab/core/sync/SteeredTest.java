package dev.trimtab.core.sync;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Creates the records of a steered name at a test name, as a failover would, and removes them. A provider can accept a
 * text record and refuse these: a setting, a contract or a limit may forbid their type or their options. Records of
 * others at the test name are never changed.
 */
public final class SteeredTest {
    /**
     * Owner in the marks of all records that are only a try, "rehearse" in ASCII. Installations have a hash there.
     * {@code trimtab provider check --clean-up} removes records with this owner.
     */
    public static final String OWNER = "7265686561727365";

    private final DnsProvider provider;
    private final SteeredName at;
    private final Duration timeout;

    /** Result of a test. */
    public sealed interface Outcome {
        /**
         * The provider accepted the records.
         *
         * @param left those that could not be removed, each as {@code owner TYPE}: some keys may not delete
         */
        record Accepted(List<String> left) implements Outcome {}

        /** The provider refuses the records, or those of others are at the test name. */
        record Refused(String reason) implements Outcome {}

        /** Says nothing about the records: not sent, no answer, too many calls, or a name that the adapter cannot express. */
        record Unclear(String reason) implements Outcome {}
    }

    /** @param at the test name in the provider's zone */
    public SteeredTest(DnsProvider provider, SteeredName at, Duration timeout) {
        this.provider = provider;
        this.at = at;
        this.timeout = timeout;
    }

    /** One name for each record type, because a key or a setting can allow one type and not another. */
    public static List<NameSpec> samples(Collection<NameSpec> names) {
        Map<RecordType, NameSpec> samples = new EnumMap<>(RecordType.class);
        names.forEach(name -> samples.putIfAbsent(name.type(), name));
        return List.copyOf(samples.values());
    }

    /**
     * The records of the name with its configured weights, newer than those of any earlier test.
     *
     * @param regions that the name's providers answer separately
     */
    public static RecordSet records(NameSpec name, Collection<RegionId> regions, Instant now) {
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        regions.forEach(region -> shares.put(region, shares(name, region)));
        return new Publication(
                        new Plan(name.name(), shares, new TreeMap<>()),
                        new Generation(1, now.getEpochSecond()),
                        Move.FIRST,
                        now)
                .recordSet(name, OWNER);
    }

    private static Shares shares(NameSpec name, RegionId region) {
        TreeMap<CdnId, Long> weights = new TreeMap<>();
        for (TargetSpec target : name.targets()) {
            if (target.weight(region) > 0) {
                weights.put(target.cdn(), (long) target.weight(region));
            }
        }
        if (weights.isEmpty()) {
            name.targets().forEach(target -> weights.put(target.cdn(), 1L));
        }
        return Shares.inProportion(weights);
    }

    /**
     * Writes and removes the records. Blocks.
     *
     * @param written called while the records are there
     */
    public Outcome run(RecordSet records, Consumer<Change> written) {
        return switch (provider.read(at, timeout)) {
            case ReadResult.Unreadable unreadable -> new Outcome.Unclear(unreadable.reason());
            case ReadResult.Read(Snapshot held)
            when held.holding() != Snapshot.Holding.ABSENT && !isTest(held) ->
                new Outcome.Refused(at.withoutDot()
                        + " is reserved for test writes, but has records of others; rename or remove them");
            case ReadResult.Read(Snapshot held) ->
                switch (provider.plan(records.at(at), held)) {
                    case Proposal.Refused(String reason) -> new Outcome.Unclear(reason);
                    case Proposal.Nothing none -> new Outcome.Unclear(at.withoutDot() + " has these records already");
                    case Proposal.Write(Change change) -> written(change, written);
                };
        };
    }

    /** Whether the records have the mark of a test. */
    public static boolean isTest(Snapshot held) {
        return held.mark().filter(mark -> mark.owner().equals(OWNER)).isPresent();
    }

    private Outcome written(Change change, Consumer<Change> written) {
        return switch (provider.apply(change, timeout)) {
            case WriteResult.Accepted accepted -> {
                written.accept(change);
                yield new Outcome.Accepted(left());
            }
            case WriteResult.Rejected(ReadResult.Trouble trouble, String reason)
            when trouble != ReadResult.Trouble.UNREACHABLE -> new Outcome.Refused(reason);
            case WriteResult.InDoubt(String reason) -> {
                // The write may have arrived.
                left();
                yield new Outcome.Unclear(reason);
            }
            case WriteResult other -> new Outcome.Unclear(other.sentence());
        };
    }

    /** Removes the records. Returns those that are still there, which the next test replaces. */
    private List<String> left() {
        return provider.read(at, timeout) instanceof ReadResult.Read(Snapshot held)
                        && isTest(held)
                        && !(provider.retire(held, timeout) instanceof WriteResult.Accepted)
                ? provider.retirable(held)
                : List.of();
    }
}
