package dev.trimtab.sim.replay;

import dev.trimtab.config.Cursor;
import dev.trimtab.sim.replay.Policy.PublishedDecision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The part of a run to which an expectation applies.
 *
 * @param at the keys of the expectation's line
 * @param instant whether it is a single time; the state after the last round up to that time is used
 */
record EvaluationWindow(ReplayRun run, Cursor at, Duration from, Duration until, boolean instant) {
    /** Empty if its times are invalid. */
    static Optional<EvaluationWindow> of(Cursor at, ReplayRun run) {
        Optional<Duration> by = at.text("by").or(() -> at.text("at")).flatMap(ScriptReader.Reading::parsed);
        if (by.isPresent()) {
            Duration last = run.script().step().multipliedBy(run.script().steps() - 1L);
            Duration when = by.get().compareTo(last) > 0 ? last : by.get();
            return Optional.of(new EvaluationWindow(run, at, when, when, true));
        }
        List<Cursor> during = at.items("during");
        if (during.size() != 2) {
            return Optional.empty();
        }
        Optional<Duration> from = during.get(0).text().flatMap(ScriptReader.Reading::parsed);
        Optional<Duration> until = during.get(1).text().flatMap(ScriptReader.Reading::parsed);
        return from.isPresent() && until.isPresent()
                ? Optional.of(new EvaluationWindow(run, at, from.get(), until.get(), false))
                : Optional.empty();
    }

    /** The steps in order; empty if the time span contains no round. */
    List<ReplayRun.Step> steps() {
        List<ReplayRun.Step> found = new ArrayList<>();
        for (ReplayRun.Step step : run.steps()) {
            boolean holds = instant
                    ? step.at().compareTo(from) <= 0
                            && step.at().plus(run.script().step()).compareTo(from) > 0
                    : step.at().compareTo(from) >= 0 && step.at().compareTo(until) < 0;
            if (holds) {
                found.add(step);
            }
        }
        return found;
    }

    /** The rounds within one step of the time, because an event between two rounds takes effect in the second one. */
    List<ReplayRun.Step> around() {
        return run.steps().stream()
                .filter(step ->
                        step.at().minus(from).abs().compareTo(run.script().step()) < 0)
                .toList();
    }

    static String offset(ReplayRun.Step step) {
        long seconds = step.at().toSeconds();
        return String.format(Locale.ROOT, "%dh%02dm%02ds", seconds / 3600, seconds / 60 % 60, seconds % 60);
    }

    List<String> regions() {
        List<String> named =
                at.texts("region").isEmpty() ? at.text("region").stream().toList() : at.texts("region");
        return named.contains("*") ? List.copyOf(run.script().regions().keySet()) : named;
    }

    static PublishedDecision.OfScope scope(ReplayRun.Step step, Cursor at) {
        return step.decided()
                .scopes()
                .getOrDefault(
                        at.text("scope").orElse(""), new PublishedDecision.OfScope(new TreeMap<>(), new TreeMap<>()));
    }

    /** The share of a target in percent, in one region or averaged over all users. */
    double share(ReplayRun.Step step, String target, Optional<String> region) {
        SortedMap<String, SortedMap<String, Double>> shares = scope(step, at).shares();
        if (region.isPresent()) {
            return shares.getOrDefault(region.get(), new TreeMap<>()).getOrDefault(target, 0.0);
        }
        return Users.mean(run.script(), shares).getOrDefault(target, 0.0);
    }

    /** The verdict for {@code A} or {@code A@af}: the one that applies to at least half of the users. */
    String word(ReplayRun.Step step, String target) {
        SortedMap<String, SortedMap<String, String>> verdicts = scope(step, at).verdicts();
        String[] parts = target.split("@", -1);
        if (parts.length == 2) {
            return verdicts.getOrDefault(parts[1], new TreeMap<>()).getOrDefault(parts[0], "unknown");
        }
        TreeMap<String, Double> words = new TreeMap<>();
        run.script()
                .regions()
                .forEach((region, users) -> words.merge(
                        verdicts.getOrDefault(region, new TreeMap<>()).getOrDefault(target, "unknown"),
                        users,
                        Double::sum));
        return words.entrySet().stream()
                .filter(entry -> entry.getValue() >= 0.5 - 1e-9)
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("no common verdict for half of the users: " + words);
    }

    Optional<ReplayRun.Step> before(ReplayRun.Step step) {
        int index = (int) (step.at().toMillis() / run.script().step().toMillis());
        return index == 0 ? Optional.empty() : Optional.of(run.steps().get(index - 1));
    }
}
