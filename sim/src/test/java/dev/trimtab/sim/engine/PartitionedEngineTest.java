package dev.trimtab.sim.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.sim.replay.Policy;
import dev.trimtab.sim.replay.ReplayRun;
import dev.trimtab.sim.replay.Script;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimFeed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two controllers with different views that write to one zone: only the leader may write. */
class PartitionedEngineTest {
    private static final Policy.Maker ENGINE = EnginePolicy.under(EngineSettings.DEFAULT);

    /** The second controller's decision after ten minutes of a partition in which all probes pass. */
    private static Decision followersDecision(String viewOfA) {
        Script script =
                Small.script("- {t: [0m, 10m], inject: {split: [ctl-1, ctl-2], ctl-2_view: {A: " + viewOfA + "}}}");
        List<String> agents = List.of("fra", "ams", "waw");
        ScriptConfiguration configuration = new ScriptConfiguration(
                new TreeMap<>(Map.of("eu", 1.0)),
                List.of(edge("A", 80), edge("B", 20)),
                agents.stream()
                        .map(id -> new ScriptConfiguration.AgentSpec(id, "eu", 64_500 + agents.indexOf(id)))
                        .toList(),
                new TreeMap<>(Map.of(ScriptConfiguration.ALL, new TreeSet<>(Set.of(ProbeKind.APPLICATION)))));
        Engine engine = new Engine(
                configuration,
                EngineSettings.DEFAULT,
                script.step(),
                script.t0().minusSeconds(3_600));
        for (int minute = -40; minute < 0; minute++) {
            allPass(engine, agents, script.t0().plusSeconds(60L * minute));
        }
        Script.Line line = script.events().getFirst();
        SimController follower = engine.controller("ctl-2", new SimFeed(), List.of());
        PartitionedEngine split =
                PartitionedEngine.begin(engine, follower, line.inject().orElseThrow(), line.until(), script.t0());
        for (Duration after = Duration.ZERO; split.lasts(after); after = after.plus(script.step())) {
            allPass(engine, agents, script.t0().plus(after));
            split.round(engine.reported(), script.t0().plus(after));
        }
        return follower.loop()
                .view()
                .orElseThrow()
                .names()
                .firstEntry()
                .getValue()
                .decision();
    }

    private static ScriptConfiguration.Role edge(String id, double weight) {
        return new ScriptConfiguration.Role(id, CdnKind.EDGE, weight, 10, new TreeMap<>(), 0.9, 0.9);
    }

    private static void allPass(Engine engine, List<String> agents, Instant at) {
        for (String agent : agents) {
            for (String target : List.of("A", "B")) {
                engine.probe(
                        agent, target, ProbeKind.APPLICATION, ProbeResult.Turn.INTERVAL, new Outcome.Pass(), 1, "");
            }
        }
        engine.report(agents, at);
        engine.round(at);
    }

    @Test
    void a_follower_decides_from_its_own_view() {
        Decision decision = followersDecision("bad");
        assertThat(decision.disposition()).isEqualTo(Decision.Disposition.STAND_BY);
        assertThat(decision.wanted().orElseThrow().in(RegionId.DEFAULT).of(ScriptConfiguration.cdn("A")))
                .isLessThan(8_000);
    }

    @Test
    void a_follower_that_sees_a_failure_writes_nothing() {
        ReplayRun run = ReplayRun.of(
                Small.script("- {t: [20m, 50m], inject: {split: [ctl-1, ctl-2], ctl-2_view: {A: bad}}}"),
                ENGINE,
                Set.of());
        assertThat(run.steps().subList(20, 50).stream().flatMap(step -> step.decided().because().stream()))
                .anyMatch(event -> event.startsWith("verdict.changed") && event.contains("unhealthy"));
        assertThat(run.score().dnsWrites()).isZero();
        assertThat(share(run, 49)).isEqualTo(80);
        assertThat(writers(run)).isEmpty();
    }

    @Test
    void targets_without_reports_are_unknown() {
        assertThat(followersDecision("unknown").verdicts().get(RegionId.DEFAULT))
                .extractingByKeys(ScriptConfiguration.cdn("A"), ScriptConfiguration.cdn("B"))
                .extracting(Verdict::state)
                .containsExactly(Verdict.State.UNKNOWN, Verdict.State.HEALTHY);
    }

    @Test
    void the_leader_writes_from_its_view_and_the_follower_does_not_revert_it() {
        ReplayRun run = ReplayRun.of(
                Small.script("- {t: [20m, 50m], inject: {split: [ctl-2, ctl-1], ctl-2_view: {A: bad}}}"),
                ENGINE,
                Set.of());

        assertThat(share(run, 30)).isLessThan(80);
        assertThat(writers(run)).contains("ctl-2");
        for (ReplayRun.Step step : run.steps().subList(20, 50)) {
            assertThat(step.decided().writers()).doesNotContain("ctl-1");
        }
        assertThat(IntStream.range(0, run.steps().size())
                        .filter(minute -> run.steps().get(minute).decided().because().stream()
                                .anyMatch(event -> event.startsWith("system.leader-gained"))))
                .as("the partition lasts as long as its line says")
                .containsExactly(20, 50);
        for (int minute = 25; minute < 50; minute++) {
            assertThat(share(run, minute)).isLessThanOrEqualTo(share(run, 25));
        }
        assertThat(run.score().invariantBrokenMinutes()).isZero();
    }

    @Test
    void replayed_reports_are_dropped() {
        ReplayRun run = ReplayRun.of(Small.script("""
                        - {t: [10m, 20m], where: {target: A}, fail: 1, ev: invented}
                        - {t: [40m, 45m], inject: {replay_reports: {from: 12m, to: 18m}}}
                        """), ENGINE, Set.of());

        int dropped = run.steps().subList(40, 45).stream()
                .mapToInt(step -> step.decided().droppedReports())
                .sum();
        assertThat(dropped).as("six rounds of twelve agents").isEqualTo(6 * 12);
        assertThat(run.steps()
                        .get(44)
                        .decided()
                        .scopes()
                        .get("")
                        .verdicts()
                        .get("eu")
                        .get("A"))
                .isEqualTo("good");
    }

    private static double share(ReplayRun run, int minute) {
        return run.steps()
                .get(minute)
                .decided()
                .scopes()
                .get("")
                .shares()
                .get("eu")
                .get("A");
    }

    private static Set<String> writers(ReplayRun run) {
        TreeSet<String> writers = new TreeSet<>();
        run.steps().forEach(step -> writers.addAll(step.decided().writers()));
        return writers;
    }
}
