package dev.trimtab.core.name;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The split of one region's traffic among CDNs, in basis points that add up to {@link #WHOLE}.
 *
 * <p>A CDN without traffic has no entry, so equal splits are equal objects.
 */
public record Shares(SortedMap<CdnId, Integer> bp) {
    /** 100 % in basis points. */
    public static final int WHOLE = 10_000;

    /** Providers round shares by less than this. */
    public static final int PROVIDER_ROUNDING_BP = 100;

    public Shares {
        TreeMap<CdnId, Integer> copy = new TreeMap<>();
        int sum = 0;
        for (Map.Entry<CdnId, Integer> entry : bp.entrySet()) {
            int share = entry.getValue();
            if (share < 0) {
                throw new IllegalArgumentException("negative share of " + entry.getKey() + ": " + share);
            }
            sum += share;
            if (share > 0) {
                copy.put(entry.getKey(), share);
            }
        }
        if (sum != WHOLE) {
            throw new IllegalArgumentException("shares add up to " + sum + " bp, not " + WHOLE);
        }
        bp = ImmutableMaps.sorted(copy);
    }

    /**
     * Splits {@link #WHOLE} in proportion to weights, by largest remainder. Ties go to the CDN whose name sorts first.
     *
     * @throws IllegalArgumentException when no weight is above zero
     */
    public static Shares inProportion(Map<CdnId, Long> weights) {
        return new Shares(apportion(WHOLE, weights));
    }

    /**
     * Divides {@code total} exactly, in proportion to {@code weights}, by largest remainder (Hamilton).
     *
     * @throws IllegalArgumentException when no weight is above zero and {@code total} is not 0
     */
    public static SortedMap<CdnId, Integer> apportion(int total, Map<CdnId, Long> weights) {
        TreeMap<CdnId, Integer> parts = new TreeMap<>();
        long sum = 0;
        for (Map.Entry<CdnId, Long> entry : weights.entrySet()) {
            if (entry.getValue() < 0) {
                throw new IllegalArgumentException("negative weight of " + entry.getKey() + ": " + entry.getValue());
            }
            sum = Math.addExact(sum, entry.getValue());
            parts.put(entry.getKey(), 0);
        }
        if (total == 0) {
            return parts;
        }
        if (sum == 0) {
            throw new IllegalArgumentException("no weight above zero among " + weights.keySet());
        }
        CdnId[] cdns = parts.keySet().toArray(new CdnId[0]);
        long[] remainders = new long[cdns.length];
        int given = 0;
        for (int i = 0; i < cdns.length; i++) {
            long product = Math.multiplyExact(weights.getOrDefault(cdns[i], 0L), (long) total);
            int floor = Math.toIntExact(product / sum);
            parts.put(cdns[i], floor);
            given += floor;
            remainders[i] = product % sum;
        }
        for (; given < total; given++) {
            int largest = 0;
            for (int i = 1; i < cdns.length; i++) {
                largest = remainders[i] > remainders[largest] ? i : largest;
            }
            parts.merge(cdns[largest], 1, Integer::sum);
            remainders[largest] = -1;
        }
        return parts;
    }

    /**
     * Divides like {@link #apportion(int, Map)}, and then takes from the largest parts until each CDN has its least one.
     *
     * @throws IllegalArgumentException when the least parts are more than {@code total}
     */
    public static SortedMap<CdnId, Integer> apportion(int total, Map<CdnId, Long> weights, Map<CdnId, Integer> least) {
        SortedMap<CdnId, Integer> parts = apportion(total, weights);
        least.forEach((cdn, floor) -> {
            while (parts.getOrDefault(cdn, 0) < floor) {
                CdnId giver = parts.entrySet().stream()
                        .filter(part -> part.getValue() > least.getOrDefault(part.getKey(), 0))
                        .max(Map.Entry.<CdnId, Integer>comparingByValue()
                                .thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
                        .map(Map.Entry::getKey)
                        .orElseThrow(() ->
                                new IllegalArgumentException(least.keySet() + " need more than " + total + " steps"));
                parts.merge(giver, -1, Integer::sum);
                parts.merge(cdn, 1, Integer::sum);
            }
        });
        return parts;
    }

    /** The share of a CDN in basis points; 0 when it has none. */
    public int of(CdnId cdn) {
        return bp.getOrDefault(cdn, 0);
    }

    /** These shares with another one for a CDN. The others divide the rest in proportion; empty when there are none. */
    public Optional<Shares> with(CdnId cdn, int shareBp) {
        Map<CdnId, Long> others = new TreeMap<>();
        bp.forEach((other, share) -> others.put(other, (long) share));
        others.remove(cdn);
        if (others.isEmpty()) {
            return Optional.empty();
        }
        SortedMap<CdnId, Integer> divided = apportion(WHOLE - shareBp, others);
        divided.put(cdn, shareBp);
        return Optional.of(new Shares(divided));
    }

    /** What a provider with one answer may make of these shares: one of the largest gets all users. */
    public List<Shares> singleAnswers() {
        int most = Collections.max(bp.values());
        return bp.keySet().stream()
                .filter(cdn -> of(cdn) == most)
                .map(cdn -> inProportion(Map.of(cdn, 1L)))
                .toList();
    }

    /** The answer that such a provider chooses. Of equal shares, it keeps its present answer, or else takes the first by name. */
    public Shares singleAnswer(Shares present) {
        List<Shares> possible = singleAnswers();
        return possible.contains(present) ? present : possible.getFirst();
    }

    /** Basis points that move to another CDN between this split and the other one. */
    public int movedTo(Shares other) {
        int moved = 0;
        for (Map.Entry<CdnId, Integer> entry : bp.entrySet()) {
            moved += Math.max(0, entry.getValue() - other.of(entry.getKey()));
        }
        return moved;
    }

    /** Percentages with up to two digits, such as {@code cloudflare 60 %, cloudfront 40 %}. */
    @Override
    public String toString() {
        return bp.entrySet().stream()
                .map(entry -> entry.getKey() + " " + percent(entry.getValue()))
                .collect(Collectors.joining(", "));
    }

    /** Reads the text of {@link #toString}, which stored events contain. */
    public static Shares parse(String text) {
        TreeMap<CdnId, Integer> bp = new TreeMap<>();
        for (String share : text.split(", ", -1)) {
            String[] words = share.split(" ", -1);
            bp.put(new CdnId(words[0]), (int) Math.round(Double.parseDouble(words[1]) * 100));
        }
        return new Shares(bp);
    }

    /** Formats basis points as a percentage: {@code 5 %}, {@code 33.33 %}. */
    public static String percent(int bp) {
        int whole = bp / 100;
        int rest = Math.abs(bp % 100);
        if (rest == 0) {
            return whole + " %";
        }
        String digits = rest % 10 == 0 ? Integer.toString(rest / 10) : (rest < 10 ? "0" : "") + rest;
        return (bp < 0 && whole == 0 ? "-" : "") + whole + "." + digits + " %";
    }
}
