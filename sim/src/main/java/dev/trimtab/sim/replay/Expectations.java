package dev.trimtab.sim.replay;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.config.Cursor;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Evaluates the expectations of a script. Expectations of an unknown form are unsupported and never pass. */
public final class Expectations {
    private final ReplayRun run;
    private final Function<Set<String>, ReplayRun> rerun;

    /** Result of an expectation. */
    public enum Outcome {
        PASS,
        FAIL,
        UNSUPPORTED
    }

    /**
     * The result of one expectation.
     *
     * @param line line in the file
     * @param expected the expectation as written
     * @param detail explanation with numbers and the offset of the first violation
     */
    public record Result(
            @JsonProperty("line") int line,
            @JsonProperty("rule") String rule,
            @JsonIgnore String expected,
            @JsonProperty("result") Outcome outcome,
            @JsonProperty("detail") String detail) {}

    /** @param rerun repeats the run without some kinds of probes */
    Expectations(ReplayRun run, Function<Set<String>, ReplayRun> rerun) {
        this.run = run;
        this.rerun = rerun;
    }

    /** The scopes that a script mentions. The empty scope carries the demand. */
    static List<String> scopes(Script script) {
        TreeSet<String> scopes = new TreeSet<>();
        scopes.add("");
        script.expect().forEach(expect -> expect.at().text("scope").ifPresent(scopes::add));
        return List.copyOf(scopes);
    }

    /**
     * For each expectation of the form {@code blind_to}: the kinds of probes without which the verdicts must be the
     * same.
     */
    static Set<Set<String>> blindTo(Script script) {
        Set<Set<String>> all = new LinkedHashSet<>();
        for (Script.Expect expect : script.expect()) {
            if (expect.at().entries().containsKey("blind_to")) {
                all.add(probes(expect.at()));
            }
        }
        return all;
    }

    List<Result> all() {
        List<Result> results = new ArrayList<>();
        for (Script.Expect expect : run.script().expect()) {
            ExpectationResult finding = find(expect.at());
            results.add(new Result(
                    expect.line(), expect.rule(), written(expect.at()), finding.outcome(), finding.detail()));
        }
        return results;
    }

    static String written(Cursor at) {
        List<String> parts = new ArrayList<>();
        at.entries().forEach((key, value) -> {
            if (!key.equals("rule")) {
                List<String> items = new ArrayList<>();
                value.items().forEach(item -> items.add(item.text().orElse("…")));
                value.entries().forEach((k, v) -> items.add(k + ": " + v.text().orElse("…")));
                parts.add(key + ": " + value.text().orElse(String.join(", ", items)));
            }
        });
        return String.join(", ", parts);
    }

    private ExpectationResult find(Cursor at) {
        Optional<String> unknown = ExpectCheck.unknown(at);
        if (unknown.isPresent()) {
            return ExpectationResult.unsupported(unknown.get());
        }
        Set<String> keys = at.entries().keySet();
        if (keys.contains("allowed")) {
            return ExpectationResult.pass("a note");
        }
        if (keys.contains("blind_to")) {
            return blind(at);
        }
        if (keys.contains("always") || keys.contains("never")) {
            return invariant(at);
        }
        return EvaluationWindow.of(at, run)
                .filter(passage -> !passage.steps().isEmpty())
                .map(passage -> find(keys, passage))
                .orElseGet(() -> ExpectationResult.unsupported("its by, at or during contains no round"));
    }

    private static ExpectationResult find(Set<String> keys, EvaluationWindow passage) {
        if (keys.contains("verdict")) {
            return verdict(passage);
        }
        if (keys.contains("verdict_not")) {
            return verdictNot(passage);
        }
        if (keys.contains("weight")) {
            return ExpectedShares.weight(passage);
        }
        if (keys.contains("weights")) {
            return ExpectedShares.unchanged(passage);
        }
        if (keys.contains("step_up_max")) {
            return ExpectedShares.stepUp(passage);
        }
        if (keys.contains("moved_between")) {
            return ExpectedShares.moved(passage);
        }
        if (keys.contains("gate")) {
            return ExpectedShares.gate(passage);
        }
        if (keys.contains("restored")) {
            return ExpectedShares.restored(passage);
        }
        return keys.contains("count") ? ExpectedEvents.count(passage) : ExpectedEvents.find(passage);
    }

    private static ExpectationResult verdict(EvaluationWindow passage) {
        Cursor at = passage.at();
        for (ReplayRun.Step step : passage.steps()) {
            for (Map.Entry<String, Cursor> entry : at.entries("verdict").entrySet()) {
                List<String> wanted = entry.getValue().items().isEmpty()
                        ? entry.getValue().text().stream().toList()
                        : at.get("verdict").orElseThrow().texts(entry.getKey());
                String word = passage.word(step, entry.getKey());
                if (!wanted.contains(word)) {
                    return ExpectationResult.fail(
                            entry.getKey() + " is " + word + " at " + EvaluationWindow.offset(step));
                }
            }
        }
        return ExpectationResult.pass("holds");
    }

    private static ExpectationResult verdictNot(EvaluationWindow passage) {
        Cursor at = passage.at();
        for (ReplayRun.Step step : passage.steps()) {
            for (Map.Entry<String, Cursor> entry : at.entries("verdict_not").entrySet()) {
                String word = passage.word(step, entry.getKey());
                boolean named = entry.getValue().text().equals(Optional.of(word))
                        || entry.getValue().items().stream()
                                .anyMatch(item -> item.text().equals(Optional.of(word)));
                if (named) {
                    return ExpectationResult.fail(
                            entry.getKey() + " is " + word + " at " + EvaluationWindow.offset(step));
                }
            }
        }
        return ExpectationResult.pass("at no step");
    }

    private ExpectationResult invariant(Cursor at) {
        Optional<String> always = at.text("always");
        if (always.isPresent()) {
            if (!always.get().matches("zone_answers\\s*>=\\s*1")) {
                return ExpectationResult.unsupported("always " + always.get());
            }
            return run.steps().stream()
                    .filter(step -> !step.broken().isEmpty())
                    .findFirst()
                    .map(step -> ExpectationResult.fail(step.broken() + " at " + EvaluationWindow.offset(step)))
                    .orElseGet(() -> ExpectationResult.pass("at every step"));
        }
        return ForbiddenSequence.find(at.text("never").orElse(""), run)
                .map(broken -> broken.isEmpty() ? ExpectationResult.pass("never") : ExpectationResult.fail(broken))
                .orElseGet(() -> ExpectationResult.unsupported(
                        "never " + at.text("never").orElse("")));
    }

    private ExpectationResult blind(Cursor at) {
        if (!at.text("same_verdicts").equals(Optional.of("true"))) {
            return ExpectationResult.unsupported(
                    "same_verdicts " + at.text("same_verdicts").orElse(""));
        }
        ReplayRun other = rerun.apply(probes(at));
        for (int i = 0; i < run.steps().size(); i++) {
            ReplayRun.Step step = run.steps().get(i);
            SortedMap<String, SortedMap<String, String>> seen = verdicts(step, at);
            SortedMap<String, SortedMap<String, String>> unseen =
                    verdicts(other.steps().get(i), at);
            if (!seen.equals(unseen)) {
                return ExpectationResult.fail(
                        "verdicts differ at " + EvaluationWindow.offset(step) + ": " + seen + " and " + unseen);
            }
        }
        return ExpectationResult.pass("the same at all " + run.steps().size() + " steps");
    }

    private static Set<String> probes(Cursor at) {
        TreeSet<String> probes = new TreeSet<>(at.texts("blind_to"));
        at.text("blind_to").ifPresent(probes::add);
        if (probes.contains("*")) {
            probes.addAll(Vocabulary.probes());
        }
        return probes;
    }

    private static SortedMap<String, SortedMap<String, String>> verdicts(ReplayRun.Step step, Cursor at) {
        return EvaluationWindow.scope(step, at).verdicts();
    }

    /** The result of one expectation, with numbers. */
    record ExpectationResult(Outcome outcome, String detail) {
        static ExpectationResult pass(String detail) {
            return new ExpectationResult(Outcome.PASS, detail);
        }

        static ExpectationResult fail(String detail) {
            return new ExpectationResult(Outcome.FAIL, detail);
        }

        static ExpectationResult unsupported(String detail) {
            return new ExpectationResult(Outcome.UNSUPPORTED, detail);
        }
    }
}
