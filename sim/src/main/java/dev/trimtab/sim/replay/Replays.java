package dev.trimtab.sim.replay;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Runs scripts with policies. */
public final class Replays {
    private Replays() {}

    /**
     * The result of one run.
     *
     * @param variant empty for the base script
     */
    public record Result(
            @JsonProperty("id") String id,
            @JsonProperty("variant") Optional<String> variant,
            @JsonProperty("policy") String policy,
            @JsonProperty("score") ReplayRun.Score score,
            @JsonProperty("expect") List<Expectations.Result> expectations,
            @JsonIgnore ReplayRun run) {
        /** Whether every expectation passed. Unsupported expectations count as not passed. */
        public boolean passed() {
            return expectations.stream().allMatch(one -> one.outcome() == Expectations.Outcome.PASS);
        }
    }

    public static Result run(Script script, Optional<String> variant, Policy.Maker maker) {
        Script played = variant.map(script::with).orElse(script);
        ReplayRun run = ReplayRun.begun(played, maker, Set.of());
        Map<Set<String>, CompletableFuture<ReplayRun>> blind = new HashMap<>();
        Set<Set<String>> possible = Expectations.blindTo(played);
        do {
            // Comparison runs without these probes are certainly needed now, so they start in parallel on another core.
            for (Set<String> unseen : possible) {
                if (!blind.containsKey(unseen) && !Collections.disjoint(run.asked(), unseen)) {
                    blind.put(unseen, CompletableFuture.supplyAsync(() -> ReplayRun.of(played, maker, unseen)));
                }
            }
        } while (run.runNext());
        Expectations expectations = new Expectations(
                run,
                probes -> blind.computeIfAbsent(
                                probes, unseen -> CompletableFuture.completedFuture(without(run, maker, unseen)))
                        .join());
        return new Result(script.id(), variant, maker.word(), run.score(), expectations.all(), run);
    }

    /**
     * Runs the script without some kinds of probes. If the original run never used these probes, its result is reused.
     */
    private static ReplayRun without(ReplayRun run, Policy.Maker maker, Set<String> unseen) {
        return Collections.disjoint(run.asked(), unseen) ? run : ReplayRun.of(run.script(), maker, unseen);
    }
}
