package dev.trimtab.decisions.rules;

import static dev.trimtab.decisions.rules.Check.at;
import static dev.trimtab.decisions.rules.Check.percent;

import dev.trimtab.decisions.cases.Cdn;
import dev.trimtab.decisions.cases.Settings;
import dev.trimtab.decisions.run.CaseEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What operators expect of drains, freezes and modes, and people in one region while another one has a fault. */
final class OperatorChecks implements Check {
    /** A write may be under way when an instruction arrives. */
    private static final int UNDER_WAY = 3;

    /** Reports count for three intervals and two timeouts. */
    private static final int REPORTS_COUNT = 45;

    private static final int DRAINED_WITHIN = 150;

    /** After so many seconds without a fault, a CDN has completed any short hold-down. */
    private static final int PROVEN = 600;

    private final Timer timer = new Timer();
    private final Left left = new Left();
    private final Set<String> touched = new HashSet<>();
    private final Set<List<String>> mayNeedReturn = new HashSet<>();

    @Override
    public void check(Situation now, String region, Findings findings) {
        drained(now, region, findings);
        ending(now, region, findings);
        customRule(now, region, findings);
        lastEdge(now, region, findings);
        untouched(now, region, findings);
        toward(now, region, findings);
        if (now.configuration().holdsOneAnswer()
                && now.shares(region).size() > 1
                && !now.pinned(region)
                && now.changed(region)) {
            findings.add(Rule.ONE_ANSWER, at(now, region, "users get " + now.shares(region)));
        }
        List<String> returning = left.returning(now, region);
        if (now.changed(region) && !now.pinned(region) && !now.anyDrained(region)) {
            held(now, region, returning, findings);
        }
    }

    private void drained(Situation now, String region, Findings findings) {
        for (String cdn : now.shares(region).keySet()) {
            boolean removed = now.configuration().cdn(cdn).isEmpty();
            // A custom rule holds a drain as a whole.
            Optional<String> working = FailoverChecks.destination(
                    now,
                    region,
                    cdn,
                    other -> seenToWork(now, region, other)
                            && (removed || now.share(region, other) + now.share(region, cdn) <= now.allowedBp(other)));
            boolean stays = now.share(region, cdn) >= 100
                    && (removed
                            ? !removedMayStay(now, cdn) && now.mayRebalance(region)
                            : now.drained(region, cdn, 0) && !now.lostQuorumDuringDrain(region, cdn))
                    && working.isPresent()
                    && !now.pinned(region)
                    && !now.frozen(0, "writes")
                    && now.writable();
            String key = region + " " + cdn;
            if (now.gained(region, cdn) < 0) {
                timer.restart(key);
            }
            if (timer.exceeds(key, stays, now.t(), DRAINED_WITHIN)) {
                String seen = (removed ? "removed " : "drained ") + cdn + " keeps " + percent(now.share(region, cdn))
                        + " although " + working.orElseThrow() + " works and has room";
                findings.add(Rule.DRAINED, at(now, region, seen));
            }
        }
    }

    private void ending(Situation now, String region, Findings findings) {
        boolean returnsWait = now.frozen(0, "returns")
                || now.settings().failback().equals("manual")
                || !now.settings().windowOpen(now.t());
        for (String cdn : now.all(Cdn.Kind.EDGE)) {
            if (!now.works(region, cdn, 0) || now.drained(region, cdn, 0) || now.share(region, cdn) == 0) {
                mayNeedReturn.add(List.of(region, cdn));
            }
            // With the default budget, steps may wait for up to an hour.
            boolean due = now.ending(cdn)
                    && now.share(region, cdn) >= 100
                    && !now.changed(region)
                    && now.mayFailOver(region)
                    && now.settings().changesPerHour() > Settings.DEFAULT.changesPerHour();
            Optional<String> working = due
                    ? FailoverChecks.destination(
                            now,
                            region,
                            cdn,
                            other -> !now.ending(other)
                                    && !now.badSignal(other, 0)
                                    && now.works(region, other, PROVEN)
                                    && !(returnsWait && mayNeedReturn.contains(List.of(region, other))))
                    : Optional.empty();
            if (timer.exceeds(List.of(Rule.ENDING, region, cdn), working.isPresent(), now.t(), PROVEN)) {
                String seen = "ending " + cdn + " keeps " + percent(now.share(region, cdn)) + " although "
                        + working.orElseThrow() + " works and has room";
                findings.add(Rule.ENDING, at(now, region, seen));
            }
        }
    }

    private static void customRule(Situation now, String region, Findings findings) {
        // Users of a removed CDN go with the next write.
        boolean removed = now.losers(region).stream()
                .anyMatch(cdn -> now.configuration().cdn(cdn).isEmpty());
        for (String cdn : now.shares(region).keySet()) {
            if (!removed
                    && now.gained(region, cdn) > now.roundingBp()
                    && now.share(region, cdn) > now.allowedBp(cdn) + now.roundingBp()) {
                findings.add(Rule.CUSTOM_RULE, at(now, region, cdn + " gets " + percent(now.share(region, cdn))));
            }
        }
    }

    /** The controller cannot detect a recovery in a region without a quorum. */
    private static boolean seenToWork(Situation now, String region, String cdn) {
        return now.works(region, cdn, 180 + now.silentFor(region));
    }

    /** All users of a removed CDN leave in one write, so a limit or one region may keep all of them. No agent probes it meanwhile. */
    static boolean removedMayStay(Situation now, String cdn) {
        return now.configuration().cdn(cdn).isEmpty()
                && (now.configuration().cdns().stream().anyMatch(Cdn::limited) || !everywhere(now, cdn));
    }

    /** Whether another CDN can take users of a removed one wherever it has some. */
    private static boolean everywhere(Situation now, String removed) {
        return now.regions().stream()
                .filter(region -> now.share(region, removed) > 0)
                .allMatch(
                        region -> FailoverChecks.destination(now, region, removed, cdn -> seenToWork(now, region, cdn))
                                .isPresent());
    }

    private static void lastEdge(Situation now, String region, Findings findings) {
        for (CaseEvent.Drain drain : now.drainsBegun()) {
            List<String> edges = now.all(Cdn.Kind.EDGE);
            boolean last = edges.contains(drain.target())
                    && drain.covers(region)
                    && now.works(region, drain.target(), 120)
                    && now.quorum(region, 60)
                    && edges.stream().allMatch(cdn -> now.drained(region, cdn, 0) || now.dead(region, cdn, 60));
            boolean onOrigins =
                    now.all(Cdn.Kind.ORIGIN).containsAll(now.before(region).keySet());
            if (last && !onOrigins) {
                findings.add(Rule.LAST_EDGE, at(now, region, "drain " + drain.id() + " leaves no working edge"));
            }
        }
    }

    /** Changes that must wait. A change that an operator's drain or pin may have caused is not checked. */
    private static void held(Situation now, String region, List<String> returning, Findings findings) {
        String seen = "changed from " + now.before(region) + " to " + now.shares(region);
        // Regions may make room for each other.
        boolean alone = now.configuration().cdns().stream().noneMatch(Cdn::limited);
        if (now.before(region).keySet().stream()
                .anyMatch(cdn -> now.configuration().cdn(cdn).isEmpty())) {
            // Users of a removed CDN go with the next write.
            return;
        }
        if (now.frozen(UNDER_WAY, "everything", "writes")
                || (now.frozen(UNDER_WAY, "returns")
                        && (alone || !returning.isEmpty())
                        && !Left.forced(now, region, 60))) {
            findings.add(Rule.FROZEN, at(now, region, seen + " during a freeze"));
        }
        // What was approved, or decided with a quorum, is written late when the DNS provider fails.
        boolean approved = now.t() - now.approvedAt() <= UNDER_WAY || !now.writable();
        String mode = now.settings().automation();
        if (!mode.equals("auto")
                && now.t() - now.configuredAt() > UNDER_WAY
                && !(mode.equals("recommend") && approved)) {
            findings.add(Rule.OBSERVED, at(now, region, seen + " in mode " + mode));
        }
        if (now.noQuorum(region, REPORTS_COUNT) && now.writable()) {
            findings.add(Rule.QUORUM, at(now, region, seen + " without a quorum"));
        }
    }

    private void untouched(Situation now, String region, Findings findings) {
        // Regions share capacities and the configuration.
        boolean shared = now.configuration().cdns().stream().anyMatch(Cdn::limited) || now.reconfigured();
        boolean own = now.pinned(region) || now.anyDrained(region) || now.anyFault(region);
        if (shared || own) {
            touched.add(region);
        } else if (!touched.contains(region) && now.changed(region)) {
            String seen = "changed from " + now.before(region) + " to " + now.shares(region)
                    + ", but nothing has happened here";
            findings.add(Rule.UNTOUCHED, at(now, region, seen));
        }
    }

    private static void toward(Situation now, String region, Findings findings) {
        boolean makesRoom = now.losers(region).stream().anyMatch(cdn -> now.limit(cdn) < Double.MAX_VALUE);
        // New weights may move users a second before a fault is detected.
        boolean configured = now.t() - now.configuredAt() <= UNDER_WAY;
        if (!now.changed(region) || makesRoom || configured || Left.forced(now, region, 120)) {
            return;
        }
        for (String cdn : now.shares(region).keySet()) {
            Optional<String> fleeing = now.regions().stream()
                    .filter(other -> now.dead(other, cdn, 0) && !now.dead(other, cdn, 60))
                    .filter(other -> now.share(other, cdn) < -now.gained(other, cdn) && !now.pinned(other))
                    .findFirst();
            if (now.gained(region, cdn) >= 300 && fleeing.isPresent()) {
                String seen = percent(now.gained(region, cdn)) + " more users go to " + cdn
                        + " at the moment when it fails in " + fleeing.get();
                findings.add(Rule.TOWARD, at(now, region, seen));
            }
        }
    }
}
