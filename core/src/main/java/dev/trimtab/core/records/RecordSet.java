package dev.trimtab.core.records;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * The records that a provider should hold for a name: weighted answers with a TTL and the ownership mark. The
 * constructor ensures that the shares of each region are complete.
 *
 * @param answers for the region {@code default}, sorted by CDN, so that a provider with hash ranges moves as few
 *     clients as possible
 * @param regional answers of the other regions
 */
public record RecordSet(
        SteeredName name,
        NameSpec.RecordType type,
        Duration ttl,
        List<WeightedAnswer> answers,
        SortedMap<RegionId, List<WeightedAnswer>> regional,
        OwnershipMark mark) {
    public RecordSet {
        answers = whole(name, answers);
        TreeMap<RegionId, List<WeightedAnswer>> sorted = new TreeMap<>();
        for (Map.Entry<RegionId, List<WeightedAnswer>> entry : regional.entrySet()) {
            sorted.put(entry.getKey(), whole(name, entry.getValue()));
        }
        regional = ImmutableMaps.sorted(sorted);
        if (ttl.toSeconds() < 0 || ttl.toSeconds() > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("TTL of " + name + " is " + ttl);
        }
    }

    /** A record set with the same answers for all regions. */
    public RecordSet(
            SteeredName name,
            NameSpec.RecordType type,
            Duration ttl,
            List<WeightedAnswer> answers,
            OwnershipMark mark) {
        this(name, type, ttl, answers, new TreeMap<>(), mark);
    }

    /** The same records at another name. */
    public RecordSet at(SteeredName other) {
        return new RecordSet(other, type, ttl, answers, regional, mark);
    }

    private static List<WeightedAnswer> whole(SteeredName name, List<WeightedAnswer> answers) {
        List<WeightedAnswer> sorted = answers.stream()
                .sorted(Comparator.comparing(WeightedAnswer::cdn))
                .toList();
        int sum = sorted.stream().mapToInt(WeightedAnswer::shareBp).sum();
        if (sum != Shares.WHOLE) {
            throw new IllegalArgumentException("answers of " + name + " add up to " + sum + " bp, not " + Shares.WHOLE);
        }
        if (sorted.stream().map(WeightedAnswer::cdn).distinct().count() != sorted.size()) {
            throw new IllegalArgumentException("a CDN twice in the answers of " + name);
        }
        return sorted;
    }

    /** The answers of every region, including {@code default}. */
    public SortedMap<RegionId, List<WeightedAnswer>> byRegion() {
        TreeMap<RegionId, List<WeightedAnswer>> all = new TreeMap<>(regional);
        all.put(RegionId.DEFAULT, answers);
        return all;
    }

    /** The answers of all regions. */
    public Set<Answer> targets() {
        return byRegion().values().stream()
                .flatMap(List::stream)
                .map(WeightedAnswer::answer)
                .collect(Collectors.toSet());
    }

    public Shares shares() {
        return shares(answers);
    }

    /** The shares of one region. Regions without own answers use those of {@code default}. */
    public Shares shares(RegionId region) {
        return shares(regional.getOrDefault(region, answers));
    }

    /** The shares of all regions. */
    public Plan plan() {
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        byRegion().keySet().forEach(region -> shares.put(region, shares(region)));
        return new Plan(name, shares, new TreeMap<>());
    }

    private static Shares shares(List<WeightedAnswer> answers) {
        TreeMap<CdnId, Integer> bp = new TreeMap<>();
        answers.forEach(answer -> bp.put(answer.cdn(), answer.shareBp()));
        return new Shares(bp);
    }

    /** Whether answers, shares and TTL are equal; the generation may differ. */
    public boolean sameAnswersAs(RecordSet other) {
        return name.equals(other.name)
                && type == other.type
                && ttl.equals(other.ttl)
                && answers.equals(other.answers)
                && regional.equals(other.regional);
    }

    /** The same record set with another TTL. */
    public RecordSet withTtl(Duration held) {
        return new RecordSet(name, type, held, answers, regional, mark);
    }

    /** Applies a function to the answers of every region. */
    public RecordSet expressedBy(BiFunction<RegionId, List<WeightedAnswer>, List<WeightedAnswer>> expression) {
        TreeMap<RegionId, List<WeightedAnswer>> each = new TreeMap<>(regional);
        each.replaceAll(expression);
        return new RecordSet(name, type, ttl, expression.apply(RegionId.DEFAULT, answers), each, mark);
    }
}
