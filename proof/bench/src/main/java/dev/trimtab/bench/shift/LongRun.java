package dev.trimtab.bench.shift;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.sim.engine.Engine;
import dev.trimtab.sim.engine.EngineSettings;
import dev.trimtab.sim.engine.ScriptConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Simulates days with randomly failing probes in virtual time, with the real control loop and default settings. Three agents in three
 * networks probe in turn, confirm failures and send suspicions to each other, like real agents. Each probe fails with the same
 * probability.
 */
final class LongRun {
    private static final int AGENTS = 3;
    private static final int FALL = 2;
    private static final List<String> TARGETS = List.of("a", "b");
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final int INTERVALS_WITHOUT_NOISE = 120;
    private static final Duration NEVER = Duration.ofDays(1);

    private final SplittableRandom random;
    private final double noise;
    private final Duration interval;
    private final Engine engine;
    private final SortedMap<String, Instant> suspected = new TreeMap<>();
    private boolean withoutNoise = true;
    private long failovers;
    private long others;

    /** The number of plans that moved shares away from a target, and of all other written plans. */
    record Outcomes(long days, long failovers, long otherWrites) {}

    LongRun(double noise, Duration interval, long seed) {
        this.noise = noise;
        this.interval = interval;
        this.random = new SplittableRandom(seed);
        TreeMap<String, Double> regions = new TreeMap<>();
        regions.put("all", 1.0);
        TreeMap<String, java.util.SortedSet<ProbeKind>> scopes = new TreeMap<>();
        scopes.put(ScriptConfiguration.ALL, new TreeSet<>(List.of(ProbeKind.APPLICATION)));
        List<ScriptConfiguration.Role> roles = TARGETS.stream()
                .map(id -> new ScriptConfiguration.Role(id, CdnKind.EDGE, 50, 10, new TreeMap<>(), 0.9, 0.9))
                .toList();
        List<ScriptConfiguration.AgentSpec> vantages = new ArrayList<>();
        for (int i = 0; i < AGENTS; i++) {
            vantages.add(new ScriptConfiguration.AgentSpec(vantage(i), "all", 64_512 + i));
        }
        this.engine = new Engine(
                new ScriptConfiguration(regions, roles, vantages, scopes), EngineSettings.DEFAULT, interval, START);
    }

    private static String vantage(int number) {
        return "v" + number;
    }

    Outcomes run(long days) {
        List<String> vantages = List.of(vantage(0), vantage(1), vantage(2));
        long intervals = Duration.ofDays(days).dividedBy(interval) + INTERVALS_WITHOUT_NOISE;
        for (long i = 0; i < intervals; i++) {
            withoutNoise = i < INTERVALS_WITHOUT_NOISE;
            for (int turn = 0; turn < AGENTS; turn++) {
                Instant now = START.plus(interval.multipliedBy(i))
                        .plus(interval.multipliedBy(turn).dividedBy(AGENTS));
                for (String target : TARGETS) {
                    probe(turn, target, ProbeResult.Turn.INTERVAL, now);
                }
                SortedMap<String, Shares> before = engine.served(ScriptConfiguration.ALL);
                engine.report(vantages, now);
                engine.round(now);
                count(before);
            }
        }
        return new Outcomes(days, failovers, others);
    }

    private void count(SortedMap<String, Shares> before) {
        for (Event event : engine.newEvents()) {
            if (event.type() == Event.Type.WRITE_ACCEPTED && !withoutNoise) {
                others++;
            }
        }
        if (!withoutNoise && !before.equals(engine.served(ScriptConfiguration.ALL)) && hasConfiguredShares(before)) {
            failovers++;
            others--;
        }
    }

    /** Whether both targets have their configured half, so that the next change is a failover. */
    private static boolean hasConfiguredShares(SortedMap<String, Shares> shares) {
        return shares.values().stream()
                .allMatch(all -> all.bp().values().stream().allMatch(share -> share == Shares.WHOLE / 2));
    }

    private void probe(int agent, String target, ProbeResult.Turn turn, Instant now) {
        boolean fails = !withoutNoise && random.nextDouble() < noise;
        int before = engine.failedProbes(vantage(agent), target, ProbeKind.APPLICATION);
        Outcome outcome = fails ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass();
        engine.probe(vantage(agent), target, ProbeKind.APPLICATION, turn, outcome, 1, "");
        if (!fails) {
            return;
        }
        if (before == 0 && turn == ProbeResult.Turn.INTERVAL) {
            for (int other = 0; other < AGENTS; other++) {
                if (other != agent && startSuspicion(other + " " + target, now)) {
                    probe(other, target, ProbeResult.Turn.SUSPICION, now);
                }
            }
        }
        if (before + 1 < FALL) {
            probe(agent, target, ProbeResult.Turn.CONFIRMATION, now);
        }
    }

    private boolean startSuspicion(String key, Instant now) {
        boolean recent = Duration.between(suspected.getOrDefault(key, now.minus(NEVER)), now)
                        .compareTo(interval.dividedBy(2))
                < 0;
        if (!recent) {
            suspected.put(key, now);
        }
        return !recent;
    }
}
