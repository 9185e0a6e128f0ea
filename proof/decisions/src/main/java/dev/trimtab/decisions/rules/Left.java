package dev.trimtab.decisions.rules;

import dev.trimtab.decisions.cases.Cdn;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The CDNs that users have left because they failed, by region, until users return. */
final class Left {
    private final Map<String, Set<String>> byRegion = new HashMap<>();

    /** The CDNs to which users begin to return at this moment. Call it once for each region and moment. */
    List<String> returning(Situation now, String region) {
        Set<String> left = byRegion.computeIfAbsent(region, first -> new TreeSet<>());
        now.before(region).keySet().stream()
                .filter(cdn -> now.failing(region, cdn) > 0 && now.share(region, cdn) == 0)
                .filter(cdn -> !now.pinned(region) && !now.drained(region, cdn, 0))
                .forEach(left::add);
        List<String> back = left.stream()
                .filter(cdn -> now.share(region, cdn) >= 10 && now.gained(region, cdn) == now.share(region, cdn))
                .toList();
        back.forEach(left::remove);
        return back;
    }

    /** Whether users had to leave another CDN at this moment, so that they could not wait for a return. */
    static boolean forced(Situation now, String region, long seconds) {
        return urgent(now, region, seconds) || now.losers(region).stream().anyMatch(now::ending);
    }

    /** The same without the end of a contract, which leaves a day. */
    static boolean urgent(Situation now, String region, long seconds) {
        return now.pinned(region)
                || now.losers(region).stream()
                        .anyMatch(cdn -> !now.works(region, cdn, seconds)
                                || now.configuration().cdn(cdn).isEmpty()
                                || now.isSorryPage(cdn)
                                || now.drained(region, cdn, 0));
    }

    /** Whether the CDN that users left at this moment had about as many as it can serve. */
    static boolean full(Situation now, String region) {
        return now.losers(region).stream().anyMatch(cdn -> now.load(cdn, now.splitBefore()) > 0.9 * now.limit(cdn));
    }

    /** Whether a third of that CDN's load was above its limit, less the reserve of 5 %. */
    static boolean largeOverload(Situation now, String region) {
        return now.losers(region).stream()
                .anyMatch(cdn -> now.load(cdn, now.splitBefore()) >= 1.5 * 0.95 * now.limit(cdn));
    }

    /** Whether users left a CDN that is full now, because it took those of a failing CDN in another region, or their cache misses. */
    static boolean madeRoom(Situation now, String region) {
        return now.losers(region).stream()
                .filter(cdn -> now.load(cdn, now.split()) > 0.9 * now.limit(cdn))
                .flatMap(cdn -> now.regions().stream().filter(other -> loadsMore(now, other, cdn)))
                .anyMatch(other -> now.losers(other).stream()
                        .anyMatch(cdn -> now.isSorryPage(cdn) || now.failing(other, cdn) >= Situation.MANY));
    }

    private static boolean loadsMore(Situation now, String region, String cdn) {
        return now.gained(region, cdn) > 0
                || (now.all(Cdn.Kind.ORIGIN).contains(cdn)
                        && now.configuration().cdns().stream()
                                .anyMatch(edge -> edge.cached() && now.gained(region, edge.name()) > 0));
    }
}
