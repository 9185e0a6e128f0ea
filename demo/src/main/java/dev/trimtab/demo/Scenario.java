package dev.trimtab.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.demo.DnsWatch.Sweep;
import dev.trimtab.demo.StandInEdge.StandInMode;
import dev.trimtab.demo.Terminal.Tone;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sequence of the demo: an edge fails, users leave it, it is repaired, and users return in steps. An optional drill
 * then moves users off a healthy edge for a while.
 */
final class Scenario {
    private static final String BROKEN = "edge-a";
    private static final String OTHER = "edge-b";
    private static final String BROKEN_TARGET = BROKEN + ".example.net";
    private static final String OTHER_TARGET = OTHER + ".example.net";
    private static final String ORIGIN_TARGET = "origin.example.net";

    private static final Duration POLL_EVERY = Duration.ofMillis(100);

    /** Starting four JVMs takes seconds, or minutes if eight other processes use both cores. */
    private static final Duration START_MAX = Duration.ofMinutes(5);

    /** All other waits take at most 40 s on an idle machine. */
    private static final Duration STEP_MAX = Duration.ofMinutes(3);

    /** The hold-down in demo/trimtab.yaml, less a tolerance for clocks and rounds. No user may return earlier. */
    private static final Duration HOLD_DOWN_MIN = Duration.ofSeconds(9);

    /** Time for the reader to look at the bars. */
    private static final Duration TO_READ = Duration.ofSeconds(4);

    /** Half of the sources, with a tolerance of three standard deviations for 200 random choices. */
    private static final double HALF_MIN_PERCENT = 39;

    private static final double HALF_MAX_PERCENT = 61;

    /** Sources that may differ from the first sweep when all users are back: two percentage points. */
    private static final int BACK_SOURCES_MISSING_MAX = DnsWatch.SOURCES * 2 / 100;

    /** The hold time is twice the TTL, the minimum that makes sense. */
    private static final String DRILL = "{\"kind\":\"live-drain\",\"cdn\":\"" + OTHER + "\",\"name\":\""
            + DemoSetup.NAME + "\",\"hold\":\"10s\",\"reason\":\"the demo's drill\"}";

    private final ProgressOutput output;
    private final DemoProcesses processes;
    private final DemoMonitor monitor;
    private final DnsWatch watch;
    private final ControllerApi api;
    private final Polling polling;

    /**
     * Durations of the failover.
     *
     * @param detect from the failure to the verdict
     * @param shift from the failure to the first sweep in which no source gets the failed edge
     * @param comeBack from the repair to the full configured share
     */
    record Failover(Duration detect, Duration shift, Duration comeBack) {}

    /** @param deadline time limit for the whole scenario */
    Scenario(
            ProgressOutput output,
            DemoProcesses processes,
            DemoMonitor monitor,
            DnsWatch watch,
            ControllerApi api,
            Instant deadline) {
        this.output = output;
        this.processes = processes;
        this.monitor = monitor;
        this.watch = watch;
        this.api = api;
        this.polling = new Polling(deadline, POLL_EVERY);
    }

    Failover failover() throws IOException, ScenarioFailedException, InterruptedException {
        start();
        Sweep baseline = measureBaseline();
        Instant broken = breakEdge();
        Instant detected = detected(broken);
        Instant shifted = shifted(broken);
        expectNoReturn(shifted);
        Instant repaired = repairEdge();
        Instant back = back(repaired, baseline);
        checkNeverUnanswered(baseline.began());
        return new Failover(
                Duration.between(broken, detected),
                Duration.between(broken, shifted),
                Duration.between(repaired, back));
    }

    private void start() throws IOException, ScenarioFailedException, InterruptedException {
        Instant began = Instant.now();
        processes.openEdges();
        processes.openController();
        polling.await("the controller to start", START_MAX, () -> {
            output.waiting("Starting the controller");
            processes.check();
            return found(processes.agentsCanStart());
        });
        processes.openAgents();
        polling.await("the controller to answer", START_MAX, () -> {
            output.waiting("Starting three agents, waiting for the controller to answer");
            processes.check();
            return api.get("/v1/overview");
        });
        watch.start();
        String up = "Controller up after "
                + Duration.between(began, Instant.now()).toSeconds() + " s, waiting for reports from ";
        await("the agents to report that both CDNs are healthy", START_MAX, () -> {
            int silent = DemoSetup.VANTAGES.size() - voters(BROKEN, "HEALTHY").size();
            output.waiting(
                    silent == 0
                            ? "All agents report, waiting for the first DNS answers"
                            : up + silent + " of " + DemoSetup.VANTAGES.size() + " agents");
            return found(Stream.of(BROKEN, OTHER)
                    .allMatch(cdn -> monitor.cdn(cdn).state().equals("HEALTHY")));
        });
    }

    private Sweep measureBaseline() throws ScenarioFailedException, InterruptedException {
        Sweep baseline = await(
                "DNS to send users to both CDNs",
                START_MAX,
                () -> watch.latest()
                        .filter(sweep -> sweep.silent() == 0 && sweep.count(ORIGIN_TARGET) == 0)
                        .filter(sweep -> sweep.percent(BROKEN_TARGET) >= HALF_MIN_PERCENT)
                        .filter(sweep -> sweep.percent(BROKEN_TARGET) <= HALF_MAX_PERCENT));
        output.waiting("");
        output.report(Tone.GOOD, "All healthy: DNS sends half of the users to edge-a, half to edge-b");
        pause();
        return baseline;
    }

    private Instant breakEdge() {
        Instant now = Instant.now();
        processes.edge(BROKEN).become(StandInMode.ERROR500);
        output.report(Tone.BAD, BROKEN + " BREAKS: it answers every request with an error (HTTP 500)");
        output.waiting("Waiting for the agents to notice");
        return now;
    }

    private Instant detected(Instant broken) throws ScenarioFailedException, InterruptedException {
        Instant detected = await(
                        "the agents to notice that " + BROKEN + " fails",
                        STEP_MAX,
                        () -> event(broken, e -> e.verdict(BROKEN, "UNHEALTHY")))
                .at();
        List<ControllerApi.Vote> seen = voters(BROKEN, "UNHEALTHY");
        output.report("Detected after " + seconds(broken, detected) + " by " + seen.size() + " of "
                + DemoSetup.VANTAGES.size()
                + " agents: "
                + seen.stream().map(ControllerApi.Vote::vantage).collect(Collectors.joining(", ")));
        for (ControllerApi.Vote vote : seen) {
            output.detail(vote.line());
        }
        return detected;
    }

    private Instant shifted(Instant broken) throws ScenarioFailedException, InterruptedException {
        output.waiting("Waiting for DNS to send no users to " + BROKEN);
        Instant shifted = await(
                        "DNS to send no users to " + BROKEN,
                        STEP_MAX,
                        () -> watch.firstSince(broken, Scenario::withoutBrokenEdge))
                .ended();
        output.waiting("");
        output.report(
                Tone.GOOD,
                "Users moved after " + seconds(broken, shifted) + ": DNS now sends all users to " + OTHER + "");
        return shifted;
    }

    private void expectNoReturn(Instant shifted) throws ScenarioFailedException, InterruptedException {
        pause();
        if (watch.since(shifted).stream().anyMatch(sweep -> sweep.count(BROKEN_TARGET) > 0)) {
            throw new ScenarioFailedException("DNS sent users to " + BROKEN + " again while it was broken");
        }
    }

    private Instant repairEdge() throws ScenarioFailedException, InterruptedException {
        processes.edge(BROKEN).become(StandInMode.OK);
        Instant repaired = Instant.now();
        output.report(BROKEN + " is REPAIRED: users return after it has been healthy for 10 s");
        output.waiting("Waiting for the agents to report that " + BROKEN + " is healthy");
        await(
                "the agents to report that " + BROKEN + " is healthy",
                STEP_MAX,
                () -> event(repaired, e -> e.verdict(BROKEN, "HEALTHY")));
        return repaired;
    }

    private Instant back(Instant repaired, Sweep baseline) throws ScenarioFailedException, InterruptedException {
        output.waiting(BROKEN + " is healthy again and must stay healthy for 10 s");
        Instant first = await(
                        "the first users to return to " + BROKEN,
                        STEP_MAX,
                        () -> watch.firstSince(repaired, sweep -> sweep.count(BROKEN_TARGET) > 0))
                .ended();
        if (Duration.between(repaired, first).compareTo(HOLD_DOWN_MIN) < 0) {
            throw new ScenarioFailedException(BROKEN + " got users back before it had been healthy for 10 s");
        }
        output.report("First users return to " + BROKEN + ", " + seconds(repaired, first) + " after the repair");
        int all = baseline.count(BROKEN_TARGET) - BACK_SOURCES_MISSING_MAX;
        Instant back = await(BROKEN + " to have all its users back", STEP_MAX, () -> {
                    output.waiting("Users return in small steps: " + BROKEN + " has "
                            + monitor.cdn(BROKEN).publishedPercent() + " % of them");
                    return watch.firstSince(repaired, sweep -> sweep.count(BROKEN_TARGET) >= all);
                })
                .ended();
        long steps = watch.since(repaired).stream()
                .mapToInt(sweep -> sweep.count(BROKEN_TARGET))
                .filter(count -> count > 0 && count < all)
                .distinct()
                .count();
        if (steps < 2) {
            throw new ScenarioFailedException("all users of " + BROKEN + " returned at once instead of in steps");
        }
        output.waiting("");
        output.report(
                Tone.GOOD,
                "Traffic is back: " + BROKEN + " has its share again, " + seconds(repaired, back) + " after repair");
        return back;
    }

    /** Moves users off the healthy edge, because a failover that is never practised may not work. */
    Duration drill() throws ScenarioFailedException, InterruptedException {
        Instant began = Instant.now();
        output.report("DRILL: users leave " + OTHER + " on purpose, although it is healthy, to practise a failover");
        output.waiting("The controller checks that nothing else is failing");
        JsonNode order = await("the drill to be accepted", STEP_MAX, () -> api.post("/v1/drill-runs", DRILL));
        Instant ordered = Instant.now();
        output.waiting("Waiting for DNS to send no users to " + OTHER);
        Instant left = await(
                        "the users to leave " + OTHER,
                        STEP_MAX,
                        () -> watch.firstSince(
                                ordered, sweep -> sweep.answered() > 0 && sweep.count(OTHER_TARGET) == 0))
                .ended();
        output.report("All users are on " + BROKEN + ", " + seconds(ordered, left) + " after the start of the drill");
        output.waiting("Users stay away for 10 s");
        String path = "/v1/drill-runs/" + order.path("id").asText();
        Instant first = await("the first users to return to " + OTHER, STEP_MAX, () -> {
                    throwIfAborted(api.get(path));
                    return watch.firstSince(left, sweep -> sweep.count(OTHER_TARGET) > 0);
                })
                .ended();
        output.report(
                "First users return to " + OTHER + ", " + seconds(ordered, first) + " after the start of the drill");
        await("the drill to end", STEP_MAX, () -> {
            output.waiting("Users return in small steps: " + OTHER + " has "
                    + monitor.cdn(OTHER).publishedPercent() + " % of them");
            return throwIfAborted(api.get(path)).filter(run -> run.has("verdict"));
        });
        Instant ended = Instant.now();
        output.waiting("");
        checkNeverUnanswered(began);
        output.report(
                Tone.GOOD,
                "Drill passed: " + OTHER + " has its users back, " + seconds(ordered, ended)
                        + " after the start of the drill");
        return Duration.between(ordered, ended);
    }

    /** The controller aborts a drill when a real failure occurs. Then there is nothing to wait for. */
    static Optional<JsonNode> throwIfAborted(Optional<JsonNode> run) throws ScenarioFailedException {
        JsonNode ending = run.map(now -> now.path("ending")).orElse(MissingNode.getInstance());
        if (ending.has("by") && !ending.path("by").asText().equals("completed")) {
            throw new ScenarioFailedException("the controller aborted the drill: "
                    + ending.path("because").asText());
        }
        return run;
    }

    /** Gives the reader time to look at the bars. */
    private void pause() throws ScenarioFailedException, InterruptedException {
        Instant enough = Instant.now().plus(TO_READ);
        await("a few seconds to pass", STEP_MAX, () -> found(Instant.now().isAfter(enough)));
    }

    private void checkNeverUnanswered(Instant since) throws ScenarioFailedException {
        List<Sweep> dark = watch.since(since).stream()
                .filter(sweep -> sweep.answered() == 0)
                .toList();
        if (!dark.isEmpty()) {
            throw new ScenarioFailedException(
                    "DNS gave no answer at all at " + dark.getFirst().ended());
        }
    }

    private static boolean withoutBrokenEdge(Sweep sweep) {
        return sweep.answered() > 0 && sweep.count(BROKEN_TARGET) == 0 && sweep.silent() == 0;
    }

    /** The agents that report this state for a CDN. */
    private List<ControllerApi.Vote> voters(String cdn, String state) throws InterruptedException {
        return api.votes(DemoSetup.NAME, cdn).stream()
                .filter(vote -> vote.state().equals(state))
                .toList();
    }

    private Optional<ApiEvent> event(Instant since, Predicate<ApiEvent> wanted) {
        return monitor.events().stream()
                .filter(event -> !event.at().isBefore(since))
                .filter(wanted)
                .findFirst();
    }

    private static Optional<Boolean> found(boolean truth) {
        return truth ? Optional.of(true) : Optional.empty();
    }

    private static String seconds(Instant from, Instant to) {
        return String.format(Locale.ROOT, "%.1f s", Duration.between(from, to).toMillis() / 1000.0);
    }

    private <T> T await(String what, Duration longest, Polling.Condition<T> condition)
            throws ScenarioFailedException, InterruptedException {
        return polling.await(what, longest, () -> {
            monitor.update();
            return condition.poll();
        });
    }

    /**
     * Polls until a condition is met or a time limit is reached.
     *
     * @param end time limit for all waits together
     * @param pause time between two polls
     */
    private record Polling(Instant end, Duration pause) {
        /** A condition to poll. */
        @FunctionalInterface
        interface Condition<T> {
            Optional<T> poll() throws ScenarioFailedException, InterruptedException;
        }

        /** Returns the result of the first successful poll. */
        <T> T await(String what, Duration timeout, Condition<T> condition)
                throws ScenarioFailedException, InterruptedException {
            Instant began = Instant.now();
            while (true) {
                Optional<T> found = condition.poll();
                if (found.isPresent()) {
                    return found.get();
                }
                Instant now = Instant.now();
                if (now.isAfter(end) || now.isAfter(began.plus(timeout))) {
                    throw new ScenarioFailedException("Timeout after "
                            + Duration.between(began, now).toSeconds() + " s while waiting for " + what);
                }
                TimeUnit.NANOSECONDS.sleep(pause.toNanos());
            }
        }
    }
}
