package dev.trimtab.operations.status;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.operations.text.Sentence;
import dev.trimtab.text.Counts;
import java.util.Collection;
import java.util.SortedSet;
import java.util.stream.Collectors;

/** How a {@link Sentence} writes names, users and shares. */
final class Phrases {
    /** Maximum number of names in a sentence. */
    private static final int NAMED = 3;

    /** Estimated shares below this many basis points are not rounded to tens of percent. */
    private static final int SMALL = 1_000;

    /** Some users are never called 0 %. */
    private static final int LEAST = 100;

    /** From this share on, all users are meant. */
    private static final int ALL = 9_950;

    private Phrases() {}

    /** The first names and the number of others. */
    static String names(SortedSet<SteeredName> names) {
        return Counts.first(NAMED, names, SteeredName::withoutDot);
    }

    /**
     * For example "All users of 9 names (a.example, b.example, c.example and 6 more) in eu".
     *
     * @param leastBp the smallest affected share of a name's users in one region
     * @param mostBp the largest
     * @param regions empty for all
     */
    static String users(int leastBp, int mostBp, SortedSet<SteeredName> names, SortedSet<RegionId> regions) {
        String most = share(Math.max(LEAST, mostBp));
        String upTo = share(Math.max(LEAST, leastBp)).equals(most) ? "" : "Up to ";
        String share = leastBp >= ALL ? "All" : upTo + most + " of the";
        String who = names.size() > NAMED ? names.size() + " names (" + names(names) + ")" : names(names);
        return share + " users of " + who + where(regions);
    }

    /** For example " in eu, us"; nothing for all regions. */
    static String where(SortedSet<RegionId> regions) {
        return regions.isEmpty()
                ? ""
                : " in " + regions.stream().map(RegionId::value).collect(Collectors.joining(", "));
    }

    /** A share in whole percent. */
    static String share(int bp) {
        return Shares.percent((bp + 50) / 100 * 100);
    }

    /** A share of users: "all", or "40 %". */
    static String all(int bp) {
        return bp >= ALL ? "all" : share(bp);
    }

    /** An estimated share: "40 %", or "6 %" when it is small. */
    static String part(int bp) {
        int step = bp < SMALL ? 100 : SMALL;
        int rounded = Math.max(step, (bp + step / 2) / step * step);
        return Shares.percent(Math.min(rounded, Shares.WHOLE));
    }

    static String cdns(Collection<CdnId> cdns) {
        return cdns.stream().map(CdnId::value).collect(Collectors.joining(", "));
    }

    /** What an operator has started, in one word. */
    static String kind(Intervention intervention) {
        return switch (intervention) {
            case Intervention.Drain drain -> "drain";
            case Intervention.Pin pin -> "pin";
            case Intervention.Freeze freeze ->
                freeze.scope() == Intervention.Freeze.Scope.WRITES ? "release" : "freeze";
        };
    }

    /** For example "edge-a has failed since 10:01:00 UTC (status)". */
    static String failed(Collection<CdnId> cdns, String since, String cause) {
        return Sentence.FAILED.with(
                "cdn", cdns(cdns), "has", cdns.size() == 1 ? "has" : "have", "since", since, "cause", cause);
    }

    /** For example "edge-a fails about 6 % of its requests for www.example.com". */
    static String requests(Collection<CdnId> cdns, String part, String names, String cause) {
        String fails = cdns.size() == 1 ? "fails" : "fail";
        String its = cdns.size() == 1 ? "its" : "their";
        return Sentence.REQUESTS.with(
                "cdn", cdns(cdns), "fails", fails, "part", part, "its", its, "names", names, "cause", cause);
    }

    /** What users get, and what keeps them there. */
    static String blocked(String errors, Sentence blocker) {
        return Sentence.BLOCKED.with("errors", errors, "blocker", blocker.text());
    }

    static String held(RuleResult hold) {
        return Sentence.HELD_BY_RULE.with("rule", hold.rule(), "reason", hold.reason());
    }

    /** A reason at the end of a sentence; nothing when there is none. */
    static String reason(String reason) {
        return reason.isEmpty() ? "" : ": " + reason;
    }

    /** For example "status, seen by 3 of 3 networks". */
    static String cause(Verdict verdict) {
        return verdict.cause().map(cause -> cause.word() + ", ").orElse("") + "seen by " + verdict.agreeing() + " of "
                + verdict.reporting() + " networks";
    }
}
