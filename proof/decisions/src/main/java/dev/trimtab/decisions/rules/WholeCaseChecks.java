package dev.trimtab.decisions.rules;

import static dev.trimtab.decisions.rules.Check.at;
import static dev.trimtab.decisions.rules.Check.percent;

import dev.trimtab.decisions.cases.Case;
import dev.trimtab.decisions.cases.Case.Change;
import dev.trimtab.decisions.cases.CaseText;
import dev.trimtab.decisions.cases.Cdn;
import dev.trimtab.decisions.cases.Settings;
import dev.trimtab.decisions.run.CaseEvent;
import dev.trimtab.decisions.run.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** What users expect of a case as a whole: its first answers, the number of writes, and its end. */
final class WholeCaseChecks {
    /** So many writes within a short time are too many for one region and one event. */
    private static final int BURST = 4;

    private static final int BURST_SECONDS = 20;

    private final Case played;
    private final Trace trace;
    private final Findings findings;

    WholeCaseChecks(Case played, Trace trace, Findings findings) {
        this.played = played;
        this.trace = trace;
        this.findings = findings;
    }

    void check(Situation last) {
        answers();
        last.regions().forEach(this::burst);
        boolean over = last.allWorks() && !last.intervened();
        if (over) {
            last.regions().forEach(region -> returns(last, region));
            last.regions().forEach(region -> swings(last, region));
            providers(last);
            writesAtTheEnd(last);
        }
    }

    private void answers() {
        List<String> missing = new ArrayList<>(played.configuration().regionNames());
        trace.shares().stream().filter(answer -> answer.t() < 0).forEach(answer -> missing.remove(answer.region()));
        if (!missing.isEmpty()) {
            String why =
                    trace.why().isEmpty() ? "" : ": " + trace.why().getLast().text();
            findings.add(Rule.FIRST_PLAN, "nothing was published for " + missing + why);
        }
        for (Trace.Answer answer : trace.shares()) {
            int sum = answer.bp().values().stream().mapToInt(Integer::intValue).sum();
            boolean known = answer.bp().keySet().stream()
                    .allMatch(cdn -> played.configuration().cdn(cdn).isPresent());
            String seen = CaseText.time(answer.t()) + " " + answer.region() + ": " + answer.bp();
            if (sum != 10_000 || !known) {
                findings.add(Rule.WHOLE, seen);
            }
        }
    }

    /** When the answers of the first provider changed. */
    private NavigableSet<Long> writes(Predicate<Trace.Answer> which) {
        String first = played.configuration().providers().getFirst().name();
        return trace.shares().stream()
                .filter(answer -> answer.provider().equals(first) && answer.t() >= 0 && which.test(answer))
                .map(Trace.Answer::t)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void burst(String region) {
        NavigableSet<Long> writes = writes(answer -> answer.region().equals(region));
        for (long first : writes) {
            int number = writes.subSet(first, first + BURST_SECONDS).size();
            if (number >= BURST && eventsBetween(first - 30, first + BURST_SECONDS) <= 2) {
                String seen = number + " writes within " + BURST_SECONDS + " s, from " + CaseText.time(first);
                findings.add(Rule.WRITES, region + ": " + seen);
            }
        }
    }

    private long eventsBetween(long from, long to) {
        LongStream changes = played.changes().stream().mapToLong(Change::t);
        LongStream events = played.events().stream().mapToLong(CaseEvent::t);
        return LongStream.concat(changes, events)
                .filter(t -> t >= from && t <= to)
                .count();
    }

    private void writesAtTheEnd(Situation last) {
        int number = writes(answer -> answer.t() > last.lastEvent()).size();
        if (number > 2 * last.settings().stepsOfReturn()) {
            findings.add(Rule.WRITES, number + " writes after the last event");
        }
    }

    /** The configured shares of a region; empty when no CDN has a weight there. */
    private static SortedMap<String, Integer> configured(Situation last, String region) {
        TreeMap<String, Integer> shares = new TreeMap<>();
        List<Cdn> cdns = last.configuration().cdns().stream()
                .filter(cdn -> !cdn.ending())
                .toList();
        int sum = cdns.stream().mapToInt(cdn -> cdn.weight(region)).sum();
        float byWeight = 10_000f - 100 * cdns.stream().mapToInt(Cdn::standby).sum();
        for (Cdn cdn : cdns) {
            if (cdn.weight(region) > 0) {
                shares.put(cdn.name(), Math.round(byWeight * cdn.weight(region) / sum));
            } else if (cdn.standby() > 0 && sum > 0) {
                shares.put(cdn.name(), 100 * cdn.standby());
            }
        }
        return shares;
    }

    private void returns(Situation last, String region) {
        Settings settings = last.settings();
        long approvals = played.events().stream()
                .filter(CaseEvent.Approve.class::isInstance)
                .filter(approval -> approval.t() > last.lastEvent() + settings.holdDownMax())
                .count();
        TreeMap<String, SortedMap<String, Integer>> wanted = new TreeMap<>();
        last.regions().forEach(one -> wanted.put(one, configured(last, one)));
        SortedMap<String, Integer> expected = wanted.getOrDefault(region, new TreeMap<>());
        boolean possible = wanted.values().stream().noneMatch(Map::isEmpty)
                && expected.entrySet().stream().allMatch(share -> share.getValue() <= last.allowedBp(share.getKey()))
                && last.configuration().cdns().stream()
                        .allMatch(cdn -> last.load(cdn.name(), wanted) <= 0.95 * last.limit(cdn.name()))
                && (!settings.failback().equals("manual") || approvals > 2)
                && last.calmFor(settings.settles() / 2)
                && !last.configuration().holdsOneAnswer();
        SortedMap<String, Integer> ends = last.shares(region);
        TreeSet<String> cdns = new TreeSet<>(ends.keySet());
        cdns.addAll(expected.keySet());
        boolean differs = cdns.stream()
                .anyMatch(cdn ->
                        Math.abs(ends.getOrDefault(cdn, 0) - expected.getOrDefault(cdn, 0)) > 5 + last.roundingBp());
        if (possible && differs) {
            findings.add(Rule.RETURNS, region + " ends with " + ends + ", configured are " + expected);
        }
    }

    private void providers(Situation last) {
        Map<String, SortedMap<String, Integer>> ends = new HashMap<>();
        trace.shares().forEach(answer -> ends.put(answer.provider() + " " + answer.region(), answer.bp()));
        for (String region : last.regions()) {
            List<String> different = played.configuration().providers().stream()
                    .map(provider -> provider.name() + " " + ends.get(provider.name() + " " + region))
                    .toList();
            if (different.stream()
                            .map(end -> end.replaceFirst("\\S+ ", ""))
                            .distinct()
                            .count()
                    > 1) {
                findings.add(Rule.PROVIDERS, region + " ends with " + different);
            }
        }
    }

    private void swings(Situation last, String region) {
        String first = played.configuration().providers().getFirst().name();
        List<SortedMap<String, Integer>> path = new ArrayList<>();
        for (Trace.Answer answer : trace.shares()) {
            if (answer.provider().equals(first) && answer.region().equals(region)) {
                // One more probe cannot show that a partial fault has ended.
                if (answer.t() <= last.lastEvent() + last.settings().interval()) {
                    path.clear();
                }
                path.add(answer.bp());
            }
        }
        for (Cdn cdn : last.configuration().cdns()) {
            List<Integer> shares =
                    path.stream().map(bp -> bp.getOrDefault(cdn.name(), 0)).toList();
            if (turns(shares) >= 2) {
                findings.add(
                        Rule.SWINGS,
                        region + ": after the last event, the share of " + cdn.name() + " is "
                                + shares.stream().map(Check::percent).collect(Collectors.joining(", ")));
            }
        }
    }

    /** How often shares change their direction, by three points or more. */
    private static int turns(List<Integer> shares) {
        int turns = 0;
        int direction = 0;
        int extreme = shares.isEmpty() ? 0 : shares.getFirst();
        for (int share : shares) {
            int change = share - extreme;
            if (change * direction > 0) {
                extreme = share;
            } else if (Math.abs(change) >= 300) {
                turns += direction == 0 ? 0 : 1;
                direction = Integer.signum(change);
                extreme = share;
            }
        }
        return turns;
    }

    /** No change of any region may overload a CDN, unless a provider holds one answer at a time. */
    static void overload(Situation now, Findings findings) {
        boolean caches = now.configuration().cdns().stream().anyMatch(Cdn::cached);
        if (now.split().equals(now.splitBefore())
                || now.anyPinned()
                || now.configuration().holdsOneAnswer()
                || !now.capacitiesSuffice()) {
            return;
        }
        for (Cdn cdn : now.configuration().cdns()) {
            double load = now.leastLoad(cdn.name(), now.split());
            double was = now.leastLoad(cdn.name(), now.splitBefore());
            // Some misses may use the headroom of an origin.
            double limit = caches && cdn.limited() ? cdn.capacity() : now.limit(cdn.name());
            boolean forced = now.regions().stream()
                    .anyMatch(region -> now.gained(region, cdn.name()) > 0 && removedWithoutRoom(now, region));
            if (!forced && load > limit + 0.3 && load > was + 0.3) {
                String seen = cdn.name() + " gets " + percent((int) Math.round(100 * load))
                        + " of all requests, its limit is " + percent((int) Math.round(100 * limit));
                findings.add(Rule.OVERLOAD, at(now, "all regions", seen));
            }
        }
    }

    /** Whether users of a removed CDN had to go with a failover or a drain, and no working edge has room left for them. */
    private static boolean removedWithoutRoom(Situation now, String region) {
        boolean urgent = now.regions().stream()
                .anyMatch(any ->
                        now.losers(any).stream().anyMatch(cdn -> now.dead(any, cdn, 0) || now.drained(any, cdn, 0)));
        return urgent
                && now.losers(region).stream()
                        .anyMatch(cdn -> now.configuration().cdn(cdn).isEmpty())
                && now.all(Cdn.Kind.EDGE).stream()
                        .noneMatch(cdn -> now.works(region, cdn, 0) && now.load(cdn, now.split()) < now.limit(cdn));
    }
}
