package dev.trimtab.decisions.rules;

import static dev.trimtab.decisions.rules.Check.at;
import static dev.trimtab.decisions.rules.Check.percent;

import dev.trimtab.decisions.cases.Cdn;
import dev.trimtab.decisions.run.Trace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What users expect when a CDN fails. */
final class FailoverChecks implements Check {
    /** Smaller shares do not count. */
    private static final int VISIBLE_BP = 100;

    /** A CDN with room for this share, or for all that is left, can take users over. */
    private static final int PORTION_BP = 1_000;

    /** Detection, decision and write, with a margin of some intervals. */
    private static final int BEGINS_WITHIN = 60;

    /** When limits stop some users, they leave in portions, at most two minutes apart. */
    private static final int NEXT_PORTION = 150;

    /** A CDN that users left may be used again at once when it has worked for this time. */
    private static final int PROVEN = 400;

    /** All CDNs must have failed for this time before users get a sorry page. */
    private static final int SORRY_AFTER = 120;

    /** A gate is asked again a minute after a refusal. Then probes must reach the origin. */
    private static final int GATE_OPENS = 180;

    private final Timer timer = new Timer();
    private final List<Blocked> alarms;

    private record Blocked(long from, long to, String blocker) {}

    private record Place(Object what, String region, String cdn) {}

    FailoverChecks(Trace trace) {
        this.alarms = blocked(trace);
    }

    /** Two alarms of the same kind may overlap, such as those of two pins. */
    private static List<Blocked> blocked(Trace trace) {
        List<Blocked> all = new ArrayList<>();
        Map<String, Deque<Long>> open = new HashMap<>();
        for (Trace.Alarm alarm : trace.alarms()) {
            Deque<Long> ofKind = open.computeIfAbsent(alarm.blocker(), first -> new ArrayDeque<>());
            if (alarm.type().equals("failover.blocked")) {
                ofKind.add(alarm.t());
            } else if (alarm.type().equals("failover.unblocked") && !ofKind.isEmpty()) {
                all.add(new Blocked(ofKind.remove(), alarm.t(), alarm.blocker()));
            }
        }
        open.forEach((blocker, begun) -> begun.forEach(from -> all.add(new Blocked(from, Long.MAX_VALUE, blocker))));
        return all;
    }

    @Override
    public void check(Situation now, String region, Findings findings) {
        for (String cdn : now.shares(region).keySet()) {
            leaves(now, region, cdn, findings);
            sorryPage(now, region, cdn, findings);
            gains(now, region, cdn, findings);
            relieved(now, region, cdn, findings);
            reason(now, region, cdn, findings);
        }
        leavesSorryPage(now, region, findings);
    }

    private void leaves(Situation now, String region, String cdn, Findings findings) {
        boolean dead = now.share(region, cdn) >= VISIBLE_BP && now.dead(region, cdn, 0) && now.mayFailOver(region);
        if (!dead || OperatorChecks.removedMayStay(now, cdn) || now.removedTakeAllRoom(region)) {
            List.of(Rule.PROMPT, Rule.STUCK, Rule.FEW_ERRORS)
                    .forEach(rule -> timer.restart(new Place(rule, region, cdn)));
            return;
        }
        int ttl = now.settings().ttl();
        boolean cached = now.configuration().cdns().stream().anyMatch(Cdn::cached);
        boolean leaving = now.gained(region, cdn) < 0;
        // Parts of a failover wait for two minutes after the last change of the name.
        boolean elsewhere = now.regions().stream().anyMatch(other -> !other.equals(region) && now.changed(other));

        Optional<String> proven = destination(now, region, cdn, other -> now.works(region, other, PROVEN));
        if (lasts(Rule.PROMPT, now, region, cdn, leaving, proven.isPresent(), BEGINS_WITHIN)) {
            findings.add(Rule.PROMPT, stays(now, region, cdn, proven.orElseThrow() + " works and has room"));
        }
        Optional<String> working = destination(now, region, cdn, other -> now.works(region, other, 160))
                .or(() -> origin(now, region, cdn));
        int limit = ttl + BEGINS_WITHIN + (cached ? NEXT_PORTION : 30);
        if (lasts(Rule.STUCK, now, region, cdn, elsewhere || (leaving && cached), working.isPresent(), limit)) {
            findings.add(Rule.STUCK, stays(now, region, cdn, working.orElseThrow() + " works and has room"));
        }
        Optional<String> better = destination(now, region, cdn, other -> fewErrors(now, region, other));
        if (lasts(Rule.FEW_ERRORS, now, region, cdn, leaving, better.isPresent(), ttl + BEGINS_WITHIN + NEXT_PORTION)) {
            findings.add(Rule.FEW_ERRORS, stays(now, region, cdn, better.orElseThrow() + " answers most requests"));
        }
    }

    /** @param progress whether the time starts again */
    private boolean lasts(
            Rule rule, Situation now, String region, String cdn, boolean progress, boolean holds, int limit) {
        Place place = new Place(rule, region, cdn);
        if (progress) {
            timer.restart(place);
        }
        return timer.exceeds(place, holds, now.t(), limit);
    }

    private static boolean fewErrors(Situation now, String region, String cdn) {
        return !now.works(region, cdn, 0) && now.failing(region, cdn) <= 0.1 && now.steady(region, cdn, 180);
    }

    /** An origin that can take users over, and whose gate had time to open. */
    private static Optional<String> origin(Situation now, String region, String from) {
        return destinations(now, region, from, Cdn.Kind.ORIGIN)
                .filter(cdn -> now.works(region, cdn, 160))
                .filter(cdn -> now.gatesAccept(GATE_OPENS) || !now.gated(cdn))
                .findFirst();
    }

    private static String stays(Situation now, String region, String cdn, String although) {
        return at(now, region, percent(now.share(region, cdn)) + " stay on dead " + cdn + " although " + although);
    }

    /** An edge that can take users of a CDN over. */
    static Optional<String> destination(Situation now, String region, String from, Predicate<String> good) {
        return destinations(now, region, from, Cdn.Kind.EDGE).filter(good).findFirst();
    }

    private static Stream<String> destinations(Situation now, String region, String from, Cdn.Kind kind) {
        int share = now.share(region, from);
        int bp = now.configuration().holdsOneAnswer() ? share : Math.min(share, PORTION_BP);
        return now.all(kind).stream()
                .filter(cdn -> !cdn.equals(from) && !now.drained(region, cdn, 0))
                .filter(cdn -> now.room(region, cdn, bp, from));
    }

    /** No agent probes a removed CDN, so its users need a sorry page only if no other edge serves any page. */
    private void sorryPage(Situation now, String region, String cdn, Findings findings) {
        boolean page = now.all(Cdn.Kind.STATIC).stream().anyMatch(one -> !now.drained(region, one, 0));
        boolean bad = page
                && now.share(region, cdn) >= VISIBLE_BP
                && now.servesNoPage(region, cdn, SORRY_AFTER)
                && (now.configuration().cdn(cdn).isPresent()
                        || now.all(Cdn.Kind.EDGE).stream().allMatch(edge -> now.servesNoPage(region, edge, 0)))
                && now.mayFailOver(region);
        if (timer.exceeds(new Place(Rule.SORRY_PAGE, region, cdn), bad, now.t(), NEXT_PORTION)) {
            findings.add(Rule.SORRY_PAGE, stays(now, region, cdn, "there is a sorry page"));
        }
    }

    private void leavesSorryPage(Situation now, String region, Findings findings) {
        for (String page : now.all(Cdn.Kind.STATIC)) {
            Optional<String> working = destination(now, region, page, cdn -> now.works(region, cdn, 180));
            boolean bad = now.share(region, page) >= VISIBLE_BP && working.isPresent() && now.mayFailOver(region);
            if (timer.exceeds(new Place("on a sorry page", region, page), bad, now.t(), 90 + NEXT_PORTION)) {
                String seen = percent(now.share(region, page)) + " stay on the sorry page although "
                        + working.orElseThrow() + " works and has room";
                findings.add(Rule.SORRY_PAGE, at(now, region, seen));
            }
        }
    }

    private static void gains(Situation now, String region, String cdn, Findings findings) {
        int gained = now.gained(region, cdn);
        boolean seenDead = (now.dead(region, cdn, 30) && now.quorum(region, 60))
                || diedHereAndElsewhere(now, region, cdn)
                || now.lastSeenDead(region, cdn);
        boolean dead = seenDead && !bestLeft(now, region, cdn);
        if (gained >= 10 && !now.pinned(region) && now.gated(cdn) && !now.gateOpen(cdn)) {
            findings.add(Rule.GATE, at(now, region, cdn + " gets " + percent(gained) + " behind its closed gate"));
        }
        // Users who must leave a dead or removed CDN go to a drained one that works when there is no other.
        boolean last = now.all(Cdn.Kind.EDGE).stream()
                .allMatch(other -> now.drained(region, other, 0) || now.dead(region, other, 0));
        // A provider may round the same share differently when the others change.
        int least = 10 + (gained < now.share(region, cdn) ? now.roundingBp() : 0);
        if (gained >= least && !now.pinned(region) && (dead || (now.drained(region, cdn, 5) && !last))) {
            String seen = (dead ? "dead " : "drained ") + cdn + " gets " + percent(gained) + " more";
            findings.add(Rule.GAINS, at(now, region, seen));
        }
    }

    /** However new an outage is, the controller knows of it when users of another region leave because of it. */
    private static boolean diedHereAndElsewhere(Situation now, String region, String cdn) {
        return now.dead(region, cdn, 0)
                && !now.anyDrained(region)
                && now.quorum(region, 60)
                && now.regions().stream()
                        .anyMatch(other -> now.dead(other, cdn, 0)
                                && !now.dead(other, cdn, now.settings().interval())
                                && now.gained(other, cdn) <= -PORTION_BP
                                && !now.pinned(other));
    }

    /**
     * Whether every edge is dead, is full or fails more requests, and users go to this target all the same: it serves a page that fails at
     * theirs, theirs fails the same pages and is slow or full, theirs is drained or a sorry page, or theirs was removed and another
     * region needs a write.
     */
    private static boolean bestLeft(Situation now, String region, String cdn) {
        boolean somePage = !now.servesNoPage(region, cdn, 0);
        boolean writeNeeded = now.regions().stream()
                .anyMatch(other -> now.losers(other).stream().anyMatch(from -> now.dead(other, from, 0)));
        return now.all(Cdn.Kind.EDGE).stream()
                        .allMatch(edge -> now.dead(region, edge, 0)
                                || recoveredUnseen(now, region, edge)
                                || !now.room(region, edge, PORTION_BP, cdn)
                                || now.failingOfAllPages(region, edge) > now.failingOfAllPages(region, cdn))
                && sources(now, region).stream()
                        .allMatch(from -> now.configuration().cdn(from).isEmpty()
                                ? writeNeeded
                                : somePage
                                        && (now.drained(region, from, 0)
                                                || now.faultJustEnded(region, from)
                                                || now.isSorryPage(from)
                                                || now.servesWhatFails(region, cdn, from)
                                                || (now.failAlike(region, cdn, from)
                                                        && slowOrFull(now, region, from))));
    }

    /** The targets that users leave. Beside a real move, a loss within the provider's rounding does not count. */
    private static List<String> sources(Situation now, String region) {
        List<String> real = now.losers(region).stream()
                .filter(from -> -now.gained(region, from) > now.roundingBp())
                .toList();
        return real.isEmpty() ? now.losers(region) : real;
    }

    /** Whether its outage is over, but not every agent has probed it since. */
    private static boolean recoveredUnseen(Situation now, String region, String cdn) {
        return now.failing(region, cdn) == 0
                && !now.usable(region, cdn, now.settings().interval());
    }

    /** Whether a CDN is slow, had too many users, or gives its limited room to those of another region. */
    private static boolean slowOrFull(Situation now, String region, String cdn) {
        boolean makesRoom = now.configuration().cdn(cdn).filter(Cdn::limited).isPresent()
                && now.regions().stream().anyMatch(other -> now.gained(other, cdn) > 0);
        return makesRoom || now.slow(region, cdn) || now.load(cdn, now.splitBefore()) > now.limit(cdn);
    }

    private void relieved(Situation now, String region, String cdn, Findings findings) {
        boolean full = !now.configuration().holdsOneAnswer()
                && !now.settings().failback().equals("manual")
                && now.settings().windowOpen(now.t())
                && now.share(region, cdn) >= VISIBLE_BP
                && now.load(cdn, now.split()) > 1.05 * now.limit(cdn)
                && now.mayRebalance(region)
                // After a gap in the reports, the other CDN must prove itself again.
                && now.quorum(region, NEXT_PORTION);
        Optional<String> free =
                full ? destination(now, region, cdn, other -> now.works(region, other, PROVEN)) : Optional.empty();
        boolean leaving = now.gained(region, cdn) < 0;
        // A CDN that failed recently takes them in steps, unless the demand is measured.
        int pause = now.demandMeasured()
                ? NEXT_PORTION
                : Math.max(NEXT_PORTION, now.settings().stepEvery());
        if (lasts(Rule.RELIEVED, now, region, cdn, leaving, free.isPresent(), BEGINS_WITHIN + pause)) {
            String seen = cdn + " has too many users although " + free.orElseThrow() + " works and has room";
            findings.add(Rule.RELIEVED, at(now, region, seen));
        }
    }

    /** Only where an operator's intervention is the one thing that keeps users. */
    private void reason(Situation now, String region, String cdn, Findings findings) {
        // Nobody probes a CDN that is no longer configured.
        boolean dead = now.share(region, cdn) >= 500
                && now.dead(region, cdn, 60)
                && now.configuration().cdn(cdn).isPresent();
        Optional<String> expected = dead
                        && now.writable()
                        && now.quorum(region, 60)
                        && !now.settings().automation().equals("observe")
                ? blocker(now, region, cdn)
                : Optional.empty();
        Set<String> said = new TreeSet<>();
        alarms.stream()
                .filter(alarm -> alarm.from() <= now.t() && now.t() < alarm.to())
                .forEach(alarm -> said.add(alarm.blocker()));
        boolean silent = expected.filter(blocker -> !said.contains(blocker)).isPresent();
        if (timer.exceeds(new Place(expected, region, cdn), silent, now.t(), 60)) {
            String seen = percent(now.share(region, cdn)) + " stay on dead " + cdn + " because of a "
                    + expected.orElseThrow() + ", but the alarms say " + (said.isEmpty() ? "nothing" : said);
            findings.add(Rule.REASON, at(now, region, seen));
        }
    }

    private static Optional<String> blocker(Situation now, String region, String cdn) {
        List<String> working = now.all(Cdn.Kind.EDGE).stream()
                .filter(other -> !other.equals(cdn) && now.works(region, other, 180))
                .toList();
        boolean frozen = now.frozen(0, "everything", "writes");
        Stream<String> free = working.stream().filter(other -> !now.drained(region, other, 0));
        if (now.pinned(region)) {
            return working.isEmpty() || frozen || now.pinnedToRemoved(region) ? Optional.empty() : Optional.of("pin");
        }
        if (now.frozen(0, "everything")) {
            boolean useful = free.anyMatch(other -> now.room(region, other, PORTION_BP, cdn));
            return useful && !now.anyDrained(region) ? Optional.of("freeze") : Optional.empty();
        }
        return !working.isEmpty() && !frozen && working.stream().allMatch(other -> now.drained(region, other, 60))
                ? Optional.of("drain")
                : Optional.empty();
    }
}
