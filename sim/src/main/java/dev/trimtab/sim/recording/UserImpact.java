package dev.trimtab.sim.recording;

import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.Voters;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Estimates from probes how users were affected, in minutes of share on failing targets. One minute with all users of a
 * name on a target whose probes all fail counts as 1. This is an estimate, because there are few agents and resolvers
 * follow a DNS change with a delay. Regions count by their {@code users}, or else equally.
 */
final class UserImpact {
    private static final double MILLIS_A_MINUTE = 60_000;

    /** Number of probe intervals that determine the current state of a target. */
    private static final int INTERVALS = 2;

    private static final Duration WINDOW_MIN = Duration.ofSeconds(5);

    private final Spec spec;
    private final ProbeStatistics statistics;
    private final Map<Voters, Collection<VantageId>> judges = new HashMap<>();
    private double unhealthy;
    private double failed;

    UserImpact(Spec spec, ProbeStatistics statistics) {
        this.spec = spec;
        this.statistics = statistics;
    }

    /** Minutes of share on targets that this configuration itself considered unhealthy. */
    double unhealthyMinutes() {
        return unhealthy;
    }

    /** Minutes of share multiplied by the ratio of failed probes, regardless of verdicts. */
    double failedMinutes() {
        return failed;
    }

    /** Adds the time during which the current plan was published. */
    void charge(Optional<RoundView> view, Duration passed, Instant now) {
        if (view.isEmpty() || passed.isZero() || passed.isNegative()) {
            return;
        }
        double minutes = passed.toMillis() / MILLIS_A_MINUTE;
        for (NameView name : view.get().names().values()) {
            List<RegionId> regions = List.copyOf(name.verdicts().keySet());
            for (RegionId region : regions) {
                double users = spec.usersShare(regions, region) * minutes;
                name.publication().ifPresent(done -> {
                    Shares shares = done.plan().in(region);
                    failed += users * failing(name.spec(), new Voters(region, regions), shares, now);
                    Map<CdnId, Verdict> verdicts = name.verdicts().getOrDefault(region, new TreeMap<>());
                    shares.bp().forEach((cdn, bp) -> {
                        Verdict verdict = verdicts.get(cdn);
                        if (verdict != null && verdict.state() == Verdict.State.UNHEALTHY) {
                            unhealthy += users * bp / Shares.WHOLE;
                        }
                    });
                });
            }
        }
    }

    /** The same for shares that were published by another configuration. */
    void charge(Map<SteeredName, SortedMap<RegionId, Shares>> published, Duration passed, Instant now) {
        double minutes = passed.toMillis() / MILLIS_A_MINUTE;
        published.forEach((id, byRegion) -> {
            NameSpec name = spec.names().get(id);
            if (name != null && minutes > 0) {
                List<RegionId> regions = List.copyOf(byRegion.keySet());
                byRegion.forEach((region, shares) -> failed += spec.usersShare(regions, region)
                        * minutes
                        * failing(name, new Voters(region, regions), shares, now));
            }
        });
    }

    /** The ratio of a region's users whose target currently fails, according to the latest probes. */
    private double failing(NameSpec name, Voters voters, Shares shares, Instant now) {
        Collection<VantageId> own = judges.computeIfAbsent(voters, it -> Recordable.judges(spec, it));
        Duration asked = name.detect().interval().multipliedBy(INTERVALS);
        Duration window = asked.compareTo(WINDOW_MIN) < 0 ? WINDOW_MIN : asked;
        double part = 0;
        for (Map.Entry<CdnId, Integer> share : shares.bp().entrySet()) {
            ProbeCounts counts = statistics.within(
                    new TargetId(name.name(), share.getKey()), own, window, now, ProbeStatistics.Found.FAILED);
            part += counts.ratio() * share.getValue() / Shares.WHOLE;
        }
        return part;
    }
}
