package dev.trimtab.decisions.rules;

import static dev.trimtab.decisions.rules.Check.at;
import static dev.trimtab.decisions.rules.Check.percent;

import dev.trimtab.decisions.cases.Cdn;
import dev.trimtab.decisions.cases.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What users expect when a CDN works again. */
final class ReturnChecks implements Check {
    /** Consequences of an event may take this long, and may move many users at once. */
    private static final int CONSEQUENCES = 120;

    private final Left left = new Left();
    /** When users left a dead CDN, by region and CDN. */
    private final Map<Place, Long> leftAt = new HashMap<>();

    private final Map<Place, List<Gain>> gains = new HashMap<>();

    private record Place(String region, String cdn) {}

    private record Gain(long t, int bp) {}

    @Override
    public void check(Situation now, String region, Findings findings) {
        List<String> returning = left.returning(now, region);
        // After a failure of the DNS provider, earlier decisions are written late.
        if (!returning.isEmpty() && !Left.urgent(now, region, 60) && now.writable()) {
            begins(now, region, returning.getFirst(), findings);
        }
        signals(now, region, findings);
        if (!now.configuration().holdsOneAnswer()) {
            now.all(Cdn.Kind.EDGE).forEach(cdn -> steps(now, region, cdn, findings));
        }
    }

    /** Whether a drain takes more users off a CDN than other regions move there to make room. */
    private static boolean drainedElsewhere(Situation now, String cdn) {
        return now.regions().stream().anyMatch(other -> now.drained(other, cdn, 0) && now.gained(other, cdn) < 0)
                && now.load(cdn, now.split()) <= now.load(cdn, now.splitBefore());
    }

    private static void signals(Situation now, String region, Findings findings) {
        for (String cdn : now.shares(region).keySet()) {
            if (now.gained(region, cdn) >= 100
                    && now.usersReportErrors(cdn, 3)
                    && !Left.urgent(now, region, CONSEQUENCES)
                    && !Left.full(now, region)
                    && !Left.madeRoom(now, region)
                    && !drainedElsewhere(now, cdn)) {
                findings.add(Rule.SIGNAL, at(now, region, cdn + " gets " + percent(now.gained(region, cdn)) + " more"));
            }
        }
    }

    private static void begins(Situation now, String region, String cdn, Findings findings) {
        Settings settings = now.settings();
        String seen = at(now, region, cdn + " gets users back: " + now.before(region) + " to " + now.shares(region));
        boolean full = Left.full(now, region);
        // An origin without weight has no share that users could return to.
        boolean overflow = full
                && now.all(Cdn.Kind.ORIGIN).contains(cdn)
                && now.configuration().cdn(cdn).orElseThrow().weight(region) == 0;
        boolean madeRoom = Left.madeRoom(now, region);
        if (!settings.windowOpen(now.t()) && !overflow && !madeRoom && !Left.largeOverload(now, region)) {
            findings.add(Rule.WINDOW, seen);
        }
        if (settings.failback().equals("manual") && now.t() - now.approvedAt() > 3 && !overflow) {
            findings.add(Rule.APPROVAL, seen);
        }
        if (!now.usable(region, cdn, settings.holdDown() - settings.interval()) && !full && !madeRoom) {
            findings.add(Rule.HOLD_DOWN, seen);
        }
    }

    private void steps(Situation now, String region, String cdn, Findings findings) {
        Settings settings = now.settings();
        Place place = new Place(region, cdn);
        int gained = now.gained(region, cdn);
        if (gained < 0 && now.dead(region, cdn, 0)) {
            leftAt.put(place, now.t());
        }
        // Its return was complete. After the pin, weights apply at once to a CDN that still has users.
        if (now.pinned(region)
                && now.before(region).keySet().equals(Set.of(cdn))
                && now.share(region, cdn) > 0
                && now.failing(region, cdn) < 1) {
            leftAt.remove(place);
        }
        if (gained <= 0 || !leftAt.containsKey(place)) {
            return;
        }
        if (Left.forced(now, region, CONSEQUENCES) || Left.full(now, region)) {
            gains.remove(place);
            return;
        }
        if (!now.calmFor(CONSEQUENCES)) {
            return;
        }
        List<Gain> recent = gains.computeIfAbsent(place, first -> new ArrayList<>());
        recent.add(new Gain(now.t(), gained));
        recent.removeIf(gain -> gain.t() <= now.t() - settings.stepEvery() + 2);
        int total = recent.stream().mapToInt(Gain::bp).sum();
        // The last step may be followed by a small correction.
        int allowed = 100 * Math.max(settings.stepMax(), settings.returnPerChange()) + 100;
        if (now.t() - leftAt.get(place) < 2L * settings.holdDownMax() && total > allowed) {
            String seen = cdn + ", which failed before, gets " + percent(total) + " more within " + settings.stepEvery()
                    + " s, without a new fault";
            findings.add(Rule.STEPS, at(now, region, seen));
        }
    }
}
