package dev.trimtab.core.plan;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.NameSpec;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The shares of a name in each region.
 *
 * @param reasons why, for each region, with numbers
 */
public record Plan(SteeredName name, SortedMap<RegionId, Shares> shares, SortedMap<RegionId, List<String>> reasons) {
    public Plan {
        shares = ImmutableMaps.sorted(shares);
        reasons = ImmutableMaps.sorted(reasons);
        if (!shares.containsKey(RegionId.DEFAULT)) {
            throw new IllegalArgumentException("the plan of " + name + " lacks region default");
        }
    }

    /** Without reasons. */
    public Plan(SteeredName name, SortedMap<RegionId, Shares> shares) {
        this(name, shares, new TreeMap<>());
    }

    /** A copy without reasons, with other shares in one region. */
    public Plan with(RegionId region, Shares other) {
        TreeMap<RegionId, Shares> all = new TreeMap<>(shares);
        all.put(region, other);
        return new Plan(name, all);
    }

    /** The shares in a region. Regions that are not planned separately use {@code default}. */
    public Shares in(RegionId region) {
        Shares own = shares.getOrDefault(region, shares.get(RegionId.DEFAULT));
        return Objects.requireNonNull(own, "the constructor requires region default");
    }

    /** Whether a CDN has users in any region. */
    public boolean uses(CdnId cdn) {
        return shares.values().stream().anyMatch(split -> split.of(cdn) > 0);
    }

    /** Whether a CDN has users although it is no longer a target of the name. */
    public boolean hasRemovedTargets(NameSpec spec) {
        return shares.values().stream()
                .flatMap(split -> split.bp().keySet().stream())
                .anyMatch(cdn -> spec.target(cdn).isEmpty());
    }

    /** Identifies the plan for an operator's approval. Depends only on the name and the shares. */
    public String digest() {
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-256").digest((name + " " + shares).getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, 8);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }

    /** The largest share that moves in any region on the way to another plan. */
    int moved(Plan to) {
        return to.shares.keySet().stream()
                .mapToInt(region -> in(region).movedTo(to.in(region)))
                .max()
                .orElse(0);
    }

    /** Whether every share lies between those of two other plans, apart from rounding by providers. */
    public boolean between(Plan from, Plan to) {
        return shares.keySet().stream()
                .allMatch(region -> Stream.of(this, from)
                        .flatMap(plan -> plan.in(region).bp().keySet().stream())
                        .allMatch(cdn -> nearlyBetween(
                                in(region).of(cdn),
                                from.in(region).of(cdn),
                                to.in(region).of(cdn))));
    }

    /** Whether a provider that holds this plan may serve those shares. */
    public boolean roundsTo(Plan served) {
        return between(served, served) && served.between(this, this);
    }

    private static boolean nearlyBetween(int bp, int fromBp, int toBp) {
        int nearest = Math.clamp(bp, Math.min(fromBp, toBp), Math.max(fromBp, toBp));
        return nearest == 0 ? bp == 0 : Math.abs(bp - nearest) < Shares.PROVIDER_ROUNDING_BP;
    }

    /** The plan at the point {@code part} of the way to another one. */
    Plan toward(Plan to, double part) {
        if (part >= 1) {
            return to;
        }
        TreeMap<RegionId, Shares> between = new TreeMap<>();
        to.shares.forEach((region, goal) -> {
            TreeMap<CdnId, Long> weights = new TreeMap<>();
            in(region).bp().forEach((cdn, bp) -> weights.merge(cdn, Math.round(bp * (1 - part) * 1_000), Long::sum));
            goal.bp().forEach((cdn, bp) -> weights.merge(cdn, Math.round(bp * part * 1_000), Long::sum));
            between.put(region, goal.equals(in(region)) ? goal : Shares.inProportion(weights));
        });
        return new Plan(name, between);
    }

    /**
     * The way to another plan, shortened to whole parts. An operator approves exact shares, so these must not change
     * with every reading of the demand, or while a cache warms up.
     */
    Plan inWholeParts(Plan to, int partBp) {
        int moved = moved(to);
        return moved == 0 ? to : toward(to, (double) (moved / partBp * partBp) / moved);
    }

    /** Whether both plans use the same CDNs, this one changes shares, and the other one changes each of these in the same direction. */
    boolean movesLike(Plan other, Plan from) {
        return !sameSharesAs(from)
                && shares.keySet().equals(other.shares.keySet())
                && shares.keySet().stream().allMatch(region -> alike(from.in(region), in(region), other.in(region)));
    }

    private static boolean alike(Shares from, Shares own, Shares other) {
        return own.bp().keySet().equals(other.bp().keySet())
                && own.bp().keySet().stream()
                        .filter(cdn -> own.of(cdn) != from.of(cdn))
                        .allMatch(cdn -> Integer.compare(own.of(cdn), from.of(cdn))
                                == Integer.compare(other.of(cdn), from.of(cdn)));
    }

    public boolean sameSharesAs(Plan other) {
        return name.equals(other.name) && shares.equals(other.shares);
    }
}
