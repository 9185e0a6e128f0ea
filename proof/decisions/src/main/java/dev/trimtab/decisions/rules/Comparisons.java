package dev.trimtab.decisions.rules;

import dev.trimtab.decisions.cases.Case;
import dev.trimtab.decisions.cases.CaseText;
import dev.trimtab.decisions.cases.Cdn;
import dev.trimtab.decisions.cases.Settings;
import dev.trimtab.decisions.run.CaseEvent;
import dev.trimtab.decisions.run.EngineRun;
import dev.trimtab.decisions.run.Trace;
import dev.trimtab.simulator.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Rules that compare a case with a variant of it. Runs take time, so some cases are compared once, and the others never. */
final class Comparisons {
    /** Differences below this are due to the moment of a probe. */
    private static final int TOLERATED_SECONDS = 60;

    private final Case played;
    private final Trace trace;
    private final Findings findings;

    Comparisons(Case played, Trace trace, Findings findings) {
        this.played = played;
        this.trace = trace;
        this.findings = findings;
    }

    /** Regions and times share limited capacities. Then, other differences than those of the order may be right. */
    static List<Rule> possible(Case played) {
        return played.configuration().cdns().stream().anyMatch(cdn -> cdn.limited() || cdn.cached())
                ? List.of(Rule.ORDER, Rule.SKIPPING)
                : List.of(Rule.ORDER, Rule.SKIPPING, Rule.ALONE, Rule.DRAIN_DELAYS);
    }

    /** One of the {@link #possible} comparisons for some cases, none for others. */
    static List<Rule> chosen(Case played) {
        SeededRandom random = SeededRandom.of(played.seed(), "comparison");
        boolean quick = !played.configuration().settings().scheduled();
        return quick && random.chance(0.4) ? List.of(random.pick(possible(played))) : List.of();
    }

    void compare(Rule rule) {
        switch (rule) {
            case ORDER ->
                same(rule, Judge.run(played.with(played.configuration().reversed())), "in the opposite order");
            case SKIPPING -> same(rule, new EngineRun(played.request()).runWithoutSkipping(), "without skipping");
            case ALONE -> played.configuration().regionNames().forEach(this::alone);
            case DRAIN_DELAYS -> drainDelays();
            default -> throw new IllegalArgumentException(rule + " needs one run");
        }
    }

    private void same(Rule rule, Trace other, String variant) {
        Set<String> first = lines(trace);
        Set<String> second = lines(other);
        if (!first.equals(second)) {
            findings.add(rule, difference(first, second) + "; " + variant + ": " + difference(second, first));
        }
    }

    private static String difference(Set<String> lines, Set<String> others) {
        return lines.stream().filter(line -> !others.contains(line)).findFirst().orElse("nothing more");
    }

    private static Set<String> lines(Trace trace) {
        TreeSet<String> lines = new TreeSet<>();
        trace.shares()
                .forEach(answer -> lines.add(CaseText.time(answer.t()) + " " + answer.provider() + " " + answer.region()
                        + " " + answer.bp()));
        return lines;
    }

    private void alone(String region) {
        List<CaseEvent> own = new ArrayList<>();
        played.events().forEach(event -> event.in(region).ifPresent(own::add));
        if (own.size() == played.events().size()) {
            return;
        }
        Case single = played.withEvents(own);
        long together = secondsOnDead(played, trace, region);
        long alone = secondsOnDead(single, Judge.run(single), region);
        if (together > alone + TOLERATED_SECONDS) {
            findings.add(
                    Rule.ALONE,
                    "users in " + region + " spend " + together + " s on dead CDNs, and " + alone
                            + " s when nothing happens in other regions");
        }
    }

    /** Half of the users for ten seconds are five seconds. */
    private static long secondsOnDead(Case one, Trace trace, String region) {
        int interval = one.configuration().settings().interval();
        double[] seconds = {0};
        Situation.replay(one, trace, now -> {
            if (now.t() % interval == 0) {
                for (Map.Entry<String, Integer> share : now.shares(region).entrySet()) {
                    seconds[0] += now.dead(region, share.getKey(), 0) ? interval * share.getValue() / 10_000.0 : 0;
                }
            }
        });
        return Math.round(seconds[0]);
    }

    private void drainDelays() {
        SeededRandom random = SeededRandom.of(played.seed(), "extra drain");
        int begins = random.between(0, 1_200);
        int lasts = random.pick(List.of(60, 180, 300));
        Cdn cdn = random.pick(played.configuration().cdns());
        List<CaseEvent> events = new ArrayList<>(played.events());
        events.add(new CaseEvent.Drain(begins, "extra", cdn.name(), List.of(), begins + lasts));
        Trace other = Judge.run(played.withEvents(events));
        Settings settings = played.configuration().settings();
        long ends = lastChange(trace);
        long endsLater = lastChange(other);
        long frozen = played.events().stream()
                .mapToLong(event -> event instanceof CaseEvent.Freeze freeze ? freeze.until() : 0)
                .max()
                .orElse(0);
        long windowOpens = 60L * settings.windowFrom();
        long mayReturn = played.events().stream()
                .filter(event -> event instanceof CaseEvent.Approve
                        && settings.failback().equals("manual"))
                .mapToLong(CaseEvent::t)
                .filter(approved -> approved > begins + lasts)
                .min()
                .orElse(begins + lasts);
        // Users may stay on a CDN with a few errors, but they do not return to it.
        long faultsEnd = played.events().stream()
                .filter(event ->
                        event instanceof CaseEvent.Fail fail && fail.target().equals(cdn.name()))
                .mapToLong(CaseEvent::t)
                .max()
                .orElse(0);
        long allowed = Math.max(Math.max(Math.max(ends, faultsEnd), mayReturn), Math.max(frozen, windowOpens))
                + settings.holdDown()
                + 2L * settings.stepEvery() * settings.stepsOfReturn();
        if (other.refused().isEmpty() && endsLater > allowed) {
            findings.add(
                    Rule.DRAIN_DELAYS,
                    "with a drain of " + cdn.name() + " for " + lasts + " s at " + CaseText.time(begins)
                            + ", the last return is at " + CaseText.time(endsLater) + " instead of "
                            + CaseText.time(ends));
        }
    }

    private static long lastChange(Trace trace) {
        return trace.shares().stream().mapToLong(Trace.Answer::t).max().orElse(0);
    }
}
