package dev.trimtab.core.records;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The records that a provider holds for a name at one moment.
 *
 * @param holding who owns the records
 * @param answers answers with their shares, as far as the provider reports them; empty when absent or not understood
 * @param regional answers of regions with own answers
 * @param ttl of the record set; empty when absent
 * @param mark Trimtab's ownership mark, if any
 * @param version the provider's token for conditional writes; empty when it has none
 * @param raw the records in the provider's own format, for messages and exact preconditions
 * @param beside types of other records at the name that would prevent a CNAME
 */
public record Snapshot(
        SteeredName name,
        Holding holding,
        List<HeldAnswer> answers,
        SortedMap<RegionId, List<HeldAnswer>> regional,
        Optional<Duration> ttl,
        Optional<OwnershipMark> mark,
        String version,
        String raw,
        SortedSet<String> beside) {
    /** Who owns the record set. */
    public enum Holding {
        /** No records that answer users, and no ownership mark. */
        ABSENT,
        /** Records with an ownership mark of Trimtab, possibly of another installation. */
        OURS,
        /** Records without an ownership mark. Only {@code trimtab adopt} may change them. */
        FOREIGN
    }

    /**
     * An answer at the provider.
     *
     * @param shareBp in basis points
     */
    public record HeldAnswer(Answer answer, int shareBp) {}

    public Snapshot {
        answers = List.copyOf(answers);
        regional = ImmutableMaps.sorted(regional);
        beside = Collections.unmodifiableSortedSet(new TreeSet<>(beside));
    }

    /** A snapshot without other records that would prevent a CNAME. */
    public Snapshot(
            SteeredName name,
            Holding holding,
            List<HeldAnswer> answers,
            SortedMap<RegionId, List<HeldAnswer>> regional,
            Optional<Duration> ttl,
            Optional<OwnershipMark> mark,
            String version,
            String raw) {
        this(name, holding, answers, regional, ttl, mark, version, raw, new TreeSet<>());
    }

    /** A snapshot with the same answers for all regions. */
    public Snapshot(
            SteeredName name,
            Holding holding,
            List<HeldAnswer> answers,
            Optional<Duration> ttl,
            Optional<OwnershipMark> mark,
            String version,
            String raw) {
        this(name, holding, answers, new TreeMap<>(), ttl, mark, version, raw);
    }

    public static Snapshot absent(SteeredName name) {
        return new Snapshot(name, Holding.ABSENT, List.of(), Optional.empty(), Optional.empty(), "", "");
    }

    /** The same snapshot with other record types at the name. */
    public Snapshot beside(SortedSet<String> types) {
        return new Snapshot(name, holding, answers, regional, ttl, mark, version, raw, types);
    }

    /** Whether no record answers users: nothing exists, or only the ownership mark. */
    public boolean answersNothing() {
        return holding == Holding.ABSENT
                || (holding == Holding.OURS && answers.isEmpty() && regional.isEmpty() && ttl.isEmpty());
    }

    /** Whether the provider holds exactly the wanted records, including the mark. */
    public boolean holds(RecordSet wanted) {
        return holding == Holding.OURS && mark.equals(Optional.of(wanted.mark())) && sameAnswersAs(wanted);
    }

    /** Whether answers, shares and TTL are as wanted; the mark may differ. */
    public boolean sameAnswersAs(RecordSet wanted) {
        return ttl.equals(Optional.of(wanted.ttl()))
                && same(answers, wanted.answers())
                && regional.keySet().equals(wanted.regional().keySet())
                && regional.entrySet().stream()
                        .allMatch(entry ->
                                same(entry.getValue(), wanted.regional().getOrDefault(entry.getKey(), List.of())));
    }

    /**
     * Returns the wanted record set with the shares and the TTL that the provider really holds, when it cannot hold the
     * wanted ones exactly. Returns {@code wanted} unchanged when the provider holds other answers.
     */
    public RecordSet heldOf(RecordSet wanted) {
        if (holds(wanted)) {
            return wanted;
        }
        Optional<List<WeightedAnswer>> heldDefault = heldOf(answers, wanted.answers());
        TreeMap<RegionId, List<WeightedAnswer>> heldRegional = new TreeMap<>();
        wanted.regional()
                .forEach((region, requested) -> heldOf(regional.getOrDefault(region, List.of()), requested)
                        .ifPresent(held -> heldRegional.put(region, held)));
        return heldDefault.isPresent()
                        && heldRegional.size() == wanted.regional().size()
                ? new RecordSet(
                        wanted.name(),
                        wanted.type(),
                        ttl.orElse(wanted.ttl()),
                        heldDefault.get(),
                        heldRegional,
                        wanted.mark())
                : wanted;
    }

    private static Optional<List<WeightedAnswer>> heldOf(List<HeldAnswer> held, List<WeightedAnswer> wanted) {
        List<WeightedAnswer> found = held.stream()
                .flatMap(one -> wanted.stream()
                        .filter(requested -> requested.answer().equals(one.answer()))
                        .limit(1)
                        .map(requested -> new WeightedAnswer(requested.cdn(), requested.answer(), one.shareBp())))
                .toList();
        int sum = found.stream().mapToInt(WeightedAnswer::shareBp).sum();
        return found.size() == held.size() && sum == Shares.WHOLE ? Optional.of(found) : Optional.empty();
    }

    private static boolean same(List<HeldAnswer> held, List<WeightedAnswer> wanted) {
        List<HeldAnswer> requested = wanted.stream()
                .map(answer -> new HeldAnswer(answer.answer(), answer.shareBp()))
                .toList();
        return held.size() == requested.size() && held.containsAll(requested);
    }

    /** Generation of the plan in the mark; {@link Generation#NONE} without a mark. */
    public Generation generation() {
        return mark.map(OwnershipMark::generation).orElse(Generation.NONE);
    }

    /** The answers of every region, including {@code default}. */
    public SortedMap<RegionId, List<HeldAnswer>> byRegion() {
        TreeMap<RegionId, List<HeldAnswer>> all = new TreeMap<>(regional);
        all.put(RegionId.DEFAULT, answers);
        return all;
    }

    /** The plan in these records; empty when some answers belong to no configured target. */
    public Optional<Plan> plan(NameSpec spec) {
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        TreeMap<RegionId, List<String>> reasons = new TreeMap<>();
        for (Map.Entry<RegionId, List<HeldAnswer>> held : byRegion().entrySet()) {
            Optional<Shares> known = shares(spec, held.getValue());
            if (known.isEmpty()) {
                return Optional.empty();
            }
            shares.put(held.getKey(), known.get());
            reasons.put(held.getKey(), List.of("taken from the records at the provider"));
        }
        return Optional.of(new Plan(spec.name(), shares, reasons));
    }

    /**
     * The name before the address of one target was changed: one answer belongs to no target, and one target that had users
     * has no answer. Unchanged in every other case, because records do not say which CDN an answer belongs to.
     */
    public NameSpec withEarlierAddress(NameSpec spec, Predicate<TargetSpec> hadUsers) {
        Set<Answer> unknown = byRegion().values().stream()
                .flatMap(List::stream)
                .map(HeldAnswer::answer)
                .collect(Collectors.toCollection(HashSet::new));
        List<TargetSpec> missing = spec.targets().stream()
                .filter(target -> !unknown.contains(target.answer()) && hadUsers.test(target))
                .toList();
        spec.targets().forEach(target -> unknown.remove(target.answer()));
        if (unknown.size() != 1 || missing.size() != 1) {
            return spec;
        }
        Answer earlier = unknown.iterator().next();
        return spec.with(spec.targets().stream()
                .map(target ->
                        missing.contains(target) ? new TargetSpec(target.cdn(), earlier, target.weights(), "") : target)
                .toList());
    }

    /**
     * The name with a target for each answer that belongs to none. Records do not say what the CDN of such an answer was called,
     * so these are {@code removed-1}, {@code removed-2} and so on.
     */
    public NameSpec withRemovedTargets(NameSpec spec) {
        List<TargetSpec> targets = new ArrayList<>(spec.targets());
        Iterator<CdnId> unused = Stream.iterate(1, number -> number + 1)
                .map(number -> new CdnId("removed-" + number))
                .filter(cdn -> spec.target(cdn).isEmpty())
                .iterator();
        byRegion().values().stream().flatMap(List::stream).forEach(held -> {
            if (targets.stream().noneMatch(target -> target.answer().equals(held.answer()))) {
                targets.add(new TargetSpec(unused.next(), held.answer(), new TreeMap<>(), ""));
            }
        });
        return spec.with(targets);
    }

    private static Optional<Shares> shares(NameSpec spec, List<HeldAnswer> answers) {
        TreeMap<CdnId, Integer> bp = new TreeMap<>();
        for (HeldAnswer held : answers) {
            Optional<TargetSpec> target = spec.targets().stream()
                    .filter(candidate -> candidate.answer().equals(held.answer()))
                    .findFirst();
            if (target.isEmpty()) {
                return Optional.empty();
            }
            bp.merge(target.get().cdn(), held.shareBp(), Integer::sum);
        }
        int sum = bp.values().stream().mapToInt(Integer::intValue).sum();
        return sum == Shares.WHOLE ? Optional.of(new Shares(bp)) : Optional.empty();
    }
}
