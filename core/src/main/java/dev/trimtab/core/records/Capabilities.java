package dev.trimtab.core.records;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.NameSpec.RecordType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a DNS provider supports.
 *
 * @param weights how precisely answers follow the shares
 * @param weightSteps resolution of weights: 10 000 for basis points, 255 for Route 53, 1 for one answer at a time
 * @param compareAndSet what a conditional write can check
 * @param clientHash whether a client always gets the same CDN, for every record type
 * @param regions whether regions can have answers of their own
 * @param types record types that a steered name can have
 * @param ttlMin lowest accepted TTL
 * @param steeredTest whether the records of a steered name can be tried at another name without costs
 */
public record Capabilities(
        Weights weights,
        int weightSteps,
        CompareAndSet compareAndSet,
        boolean clientHash,
        boolean regions,
        Set<RecordType> types,
        Duration ttlMin,
        SteeredTest steeredTest) {
    /** Whether a test may create the records of a steered name at another name. */
    public enum SteeredTest {
        /** Records at another name cost nothing. */
        FREE,
        /** They cost money, or the service does not say so. Only a text record is written as a test. */
        OMITTED
    }

    /** How precisely answers follow the shares. */
    public enum Weights {
        EXACT,
        APPROXIMATE,
        /** One answer at a time: the CDN with the largest share gets all users. */
        ONE_OF
    }

    /** What a conditional write can check. */
    public enum CompareAndSet {
        VALUE,
        ETAG,
        ZONE,
        NONE
    }

    public Capabilities {
        types = Set.copyOf(types);
        if (weightSteps < 1) {
            throw new IllegalArgumentException("weightSteps " + weightSteps);
        }
    }

    /** A provider whose records may cost money. */
    public Capabilities(
            Weights weights,
            int weightSteps,
            CompareAndSet compareAndSet,
            boolean clientHash,
            boolean regions,
            Set<RecordType> types,
            Duration ttlMin) {
        this(weights, weightSteps, compareAndSet, clientHash, regions, types, ttlMin, SteeredTest.OMITTED);
    }

    /** The same, for a service where records at another name cost nothing. */
    public Capabilities withFreeSteeredTest() {
        return new Capabilities(
                weights, weightSteps, compareAndSet, clientHash, regions, types, ttlMin, SteeredTest.FREE);
    }

    /** A provider that accepts all record types, with any TTL. */
    public Capabilities(
            Weights weights, int weightSteps, CompareAndSet compareAndSet, boolean clientHash, boolean regions) {
        this(weights, weightSteps, compareAndSet, clientHash, regions, Set.of(RecordType.values()), Duration.ZERO);
    }

    /** The TTL that the provider uses for a requested one: at least {@link #ttlMin}. */
    public Duration ttl(Duration requested) {
        return requested.compareTo(ttlMin) < 0 ? ttlMin : requested;
    }

    /**
     * Returns the record set with the shares and the TTL that the provider can hold. Rounding never removes an answer
     * that has a share, because that would take a CDN out of service. Only a provider with one answer at a time drops
     * answers; with equal shares, the answer in {@code current} stays.
     */
    public RecordSet expressed(RecordSet requested, Snapshot current) {
        RecordSet wanted = requested.withTtl(ttl(requested.ttl()));
        return switch (weights) {
            case EXACT, APPROXIMATE -> wanted.expressedBy((region, answers) -> inSteps(answers, weightSteps));
            case ONE_OF -> wanted.expressedBy((region, answers) -> largest(answers, current));
        };
    }

    private static List<WeightedAnswer> largest(List<WeightedAnswer> wanted, Snapshot current) {
        int most = wanted.stream().mapToInt(WeightedAnswer::shareBp).max().orElseThrow();
        List<WeightedAnswer> best =
                wanted.stream().filter(answer -> answer.shareBp() == most).toList();
        WeightedAnswer chosen = best.stream()
                .filter(answer -> current.answers().stream()
                        .anyMatch(held -> held.answer().equals(answer.answer())))
                .findFirst()
                .orElse(best.get(0));
        return List.of(new WeightedAnswer(chosen.cdn(), chosen.answer(), Shares.WHOLE));
    }

    private static List<WeightedAnswer> inSteps(List<WeightedAnswer> wanted, int steps) {
        if (Shares.WHOLE % steps == 0
                && wanted.stream().allMatch(answer -> answer.shareBp() % (Shares.WHOLE / steps) == 0)) {
            return wanted;
        }
        TreeMap<CdnId, Long> weights = new TreeMap<>();
        TreeMap<CdnId, Integer> least = new TreeMap<>();
        for (WeightedAnswer answer : wanted) {
            weights.put(answer.cdn(), (long) answer.shareBp());
            least.put(answer.cdn(), 1);
        }
        TreeMap<CdnId, Long> stepped = new TreeMap<>();
        Shares.apportion(steps, weights, least).forEach((cdn, part) -> stepped.put(cdn, (long) part));
        Shares shares = Shares.inProportion(stepped);
        return wanted.stream()
                .map(answer -> new WeightedAnswer(answer.cdn(), answer.answer(), shares.of(answer.cdn())))
                .toList();
    }

    /**
     * The regions that can be planned separately when these are all providers of the name: each of them must support
     * that. {@code default} is always included.
     */
    public static List<RegionId> commonRegions(NameSpec name, Collection<Capabilities> providers) {
        if (providers.isEmpty() || !providers.stream().allMatch(Capabilities::regions)) {
            return List.of(RegionId.DEFAULT);
        }
        List<RegionId> regions = new ArrayList<>(name.regions());
        if (!regions.contains(RegionId.DEFAULT)) {
            regions.add(RegionId.DEFAULT);
        }
        return regions;
    }

    /** How shares can be divided when these are all providers of a name. */
    public static ShareDivision commonDivision(Collection<Capabilities> providers) {
        int withOneAnswer = 0;
        for (Capabilities provider : providers) {
            withOneAnswer += provider.weights() == Weights.ONE_OF ? 1 : 0;
        }
        if (withOneAnswer == 0) {
            return ShareDivision.WEIGHTS;
        }
        return withOneAnswer == providers.size() ? ShareDivision.ONE_OF : ShareDivision.MIXED;
    }
}
