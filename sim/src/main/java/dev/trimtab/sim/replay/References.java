package dev.trimtab.sim.replay;

import dev.trimtab.sim.replay.Policy.PublishedDecision;
import dev.trimtab.sim.replay.Policy.ScriptStep;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The reference policies with which the engine is compared: nothing, naive, and an oracle that knows the script. */
public final class References {
    private References() {}

    /** Always keeps the initial shares. */
    public static final Policy.Maker NOTHING = maker(
            "nothing",
            (script, world, scopes) -> tick -> decided(
                    scopes, shares(script, configured(script)), verdicts(script, (region, target) -> "unknown")));

    /**
     * Removes a target after three failed probes and restores it after three successful ones, decided by a majority of
     * a region's agents, in a single step.
     */
    public static final Policy.Maker NAIVE =
            maker("naive", (script, world, scopes) -> new Naive(script, world, scopes));

    /** Uses the true failure ratios of the script without delay, within all capacities. */
    public static final Policy.Maker ORACLE = maker("oracle", (script, world, scopes) -> {
        Oracle oracle = new Oracle(script, world);
        return tick -> decided(
                scopes,
                oracle.next(tick.at()),
                verdicts(script, (region, target) -> oracle.fine(region, target, tick.at()) ? "good" : "bad"));
    });

    private interface Factory {
        Policy of(Script script, ReplayWorld world, List<String> scopes);
    }

    private static Policy.Maker maker(String word, Factory making) {
        return new Policy.Maker() {
            @Override
            public String word() {
                return word;
            }

            @Override
            public Policy policy(Script script, ReplayWorld world, List<String> scopes) {
                return making.of(script, world, scopes);
            }
        };
    }

    static SortedMap<String, Double> configured(Script script) {
        TreeMap<String, Double> shares = new TreeMap<>();
        script.targets().forEach(target -> shares.put(target.id(), target.weight()));
        return shares;
    }

    private static SortedMap<String, SortedMap<String, Double>> shares(Script script, SortedMap<String, Double> same) {
        TreeMap<String, SortedMap<String, Double>> shares = new TreeMap<>();
        script.regions().keySet().forEach(region -> shares.put(region, same));
        return shares;
    }

    private interface Word {
        String of(String region, String target);
    }

    private static SortedMap<String, SortedMap<String, String>> verdicts(Script script, Word word) {
        TreeMap<String, SortedMap<String, String>> verdicts = new TreeMap<>();
        for (String region : script.regions().keySet()) {
            TreeMap<String, String> ofRegion = new TreeMap<>();
            script.targets().forEach(target -> ofRegion.put(target.id(), word.of(region, target.id())));
            verdicts.put(region, ofRegion);
        }
        return verdicts;
    }

    private static PublishedDecision decided(
            List<String> scopes,
            SortedMap<String, SortedMap<String, Double>> shares,
            SortedMap<String, SortedMap<String, String>> verdicts) {
        TreeMap<String, PublishedDecision.OfScope> all = new TreeMap<>();
        scopes.forEach(scope -> all.put(scope, new PublishedDecision.OfScope(shares, verdicts)));
        return new PublishedDecision(
                all,
                List.of(),
                new TreeSet<>(),
                0,
                List.of("ctl-1"),
                List.of(),
                List.of(),
                false,
                List.of(),
                List.of());
    }

    /**
     * Misses an expectation in every script in which moving is right. It returns the whole share in the first good
     * minutes to a cold cache, takes answers from a resolver's cache for health, and overlooks failing cache misses.
     */
    private static final class Naive implements Policy {
        private static final int TURNS = 3;

        private final Script script;
        private final ReplayWorld world;
        private final List<String> scopes;
        private final Map<String, Integer> badRuns = new HashMap<>();
        private final Map<String, Integer> goodRuns = new HashMap<>();
        private final Map<String, Boolean> considersBad = new HashMap<>();

        Naive(Script script, ReplayWorld world, List<String> scopes) {
            this.script = script;
            this.world = world;
            this.scopes = scopes;
        }

        @Override
        public PublishedDecision decide(ScriptStep tick) {
            for (Agents.Agent agent : world.agents()) {
                if (tick.links().getOrDefault(agent.id(), true)) {
                    script.targets().forEach(target -> count(tick, agent, target));
                }
            }
            TreeMap<String, SortedMap<String, Double>> shares = new TreeMap<>();
            for (String region : script.regions().keySet()) {
                shares.put(region, shares(region));
            }
            return decided(scopes, shares, verdicts(script, (region, target) -> bad(region, target) ? "bad" : "good"));
        }

        private void count(ScriptStep tick, Agents.Agent agent, Script.Target target) {
            List<String> probes = target.part() == Script.Part.ORIGIN
                    ? List.of("origin_direct")
                    : List.of("http_static", "http_miss", "http_app", "http_pinned");
            boolean bad = false;
            for (String probe : probes) {
                Optional<ScriptStep.Seen> seen = tick.prober().probe(agent, target.id(), probe, 0);
                bad |= seen.map(ScriptStep.Seen::bad).orElse(false);
            }
            String key = agent.id() + " " + target.id();
            badRuns.put(key, bad ? badRuns.getOrDefault(key, 0) + 1 : 0);
            goodRuns.put(key, bad ? 0 : goodRuns.getOrDefault(key, 0) + 1);
            if (badRuns.getOrDefault(key, 0) >= TURNS) {
                considersBad.put(key, true);
            } else if (goodRuns.getOrDefault(key, 0) >= TURNS) {
                considersBad.put(key, false);
            }
        }

        private boolean bad(String region, String target) {
            long against = world.agents().stream()
                    .filter(agent -> agent.region().equals(region))
                    .filter(agent -> considersBad.getOrDefault(agent.id() + " " + target, false))
                    .count();
            return against * 2 > Agents.PER_REGION;
        }

        private SortedMap<String, Double> shares(String region) {
            TreeMap<String, Double> good = new TreeMap<>();
            for (Script.Target target : script.targets()) {
                if (!bad(region, target.id())) {
                    good.put(target.id(), target.weight());
                }
            }
            double sum = good.values().stream().mapToDouble(Double::doubleValue).sum();
            if (good.isEmpty()) {
                return configured(script);
            }
            TreeMap<String, Double> shares = new TreeMap<>();
            script.targets().forEach(target -> shares.put(target.id(), 0.0));
            if (sum > 0) {
                good.forEach((target, weight) -> shares.put(target, weight / sum * 100));
            } else {
                String first = script.targets().stream()
                        .map(Script.Target::id)
                        .filter(good::containsKey)
                        .findFirst()
                        .orElseThrow();
                shares.put(first, 100.0);
            }
            return shares;
        }
    }
}
