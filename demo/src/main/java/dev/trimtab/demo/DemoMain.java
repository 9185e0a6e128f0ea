package dev.trimtab.demo;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.demo.DemoMain.SmokeResult.Times;
import dev.trimtab.demo.Terminal.Tone;
import dev.trimtab.environment.Variable;
import dev.trimtab.result.FailureText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;

/**
 * Runs the demo with {@code --view live} or {@code --view plain}. With {@code --smoke} it runs unattended: with a time
 * limit, exit status 0 or 1, and the result as a line of JSON at the end.
 */
public final class DemoMain {
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_USAGE = 2;

    /** Many times the usual duration. Only a hanging smoke run reaches this limit. */
    private static final Duration SMOKE_MAX = Duration.ofMinutes(12);

    private static final long POLL_MILLIS = 200;

    /** After a Ctrl-C has ended a child process, this process receives the signal within this time. */
    private static final long INTERRUPT_MILLIS = 500;

    private final Path home;
    private final ProgressOutput output;
    private final Optional<Terminal> terminal;
    private Optional<DemoProcesses> processes = Optional.empty();
    private boolean finished;
    private volatile boolean interrupted;

    private DemoMain(Path home, ProgressOutput output, Optional<Terminal> terminal) {
        this.home = home;
        this.output = output;
        this.terminal = terminal;
    }

    public static void main(String[] args) throws InterruptedException {
        List<String> arguments = List.of(args);
        if (!Set.of(List.of("--smoke"), List.of("--view", "live"), List.of("--view", "plain"), List.<String>of())
                .contains(arguments)) {
            System.err.println("usage: demo [--smoke | --view live | --view plain]");
            System.exit(EXIT_USAGE);
            return;
        }
        Variable.warnings(System.getenv()).forEach(System.err::println);
        Path home = Path.of(System.getProperty("trimtab.home", ".")).toAbsolutePath();
        Optional<Terminal> terminal = arguments.contains("live") ? Terminal.open() : Optional.empty();
        ProgressOutput output = terminal.isPresent()
                ? new LiveScreen(
                        System.out, Clock.systemUTC(), terminal.get()::size, enabled("VERBOSE"), !enabled("NO_COLOR"))
                : new PlainLines(System.out, Clock.systemUTC(), enabled("VERBOSE"));
        DemoMain demo = new DemoMain(home, output, terminal);
        Runtime.getRuntime()
                .addShutdownHook(Thread.ofPlatform().name("shutdown").unstarted(demo::end));
        int status = arguments.contains("--smoke") ? demo.smoke() : demo.interactive();
        demo.finish();
        System.exit(status);
    }

    private static boolean enabled(String variable) {
        String value = Optional.ofNullable(System.getenv(variable)).orElse("");
        return !value.isEmpty() && !value.equals("0");
    }

    private int smoke() throws InterruptedException {
        SmokeResult result = run(true);
        System.out.println(result.line());
        return result instanceof SmokeResult.Pass ? 0 : EXIT_FAILED;
    }

    private int interactive() throws InterruptedException {
        SmokeResult result = run(false);
        if (result instanceof SmokeResult.Fail fail && !interrupted) {
            output.report(Tone.BAD, "The demo failed: " + fail.reason());
            return EXIT_FAILED;
        }
        return 0;
    }

    private SmokeResult run(boolean smoke) throws InterruptedException {
        output.report(
                "Two CDNs, edge-a and edge-b, serve one web site. Trimtab watches them and " + "steers users by DNS.");
        if (!DnsWatch.possible()) {
            return new SmokeResult.Fail("this system has no address " + DnsWatch.address(0)
                    + ", from which the demo queries DNS: run it on Linux, where all of 127.0.0.0/8 is available");
        }
        try (DemoProcesses opened = open();
                DnsWatch watch = new DnsWatch(
                        new InetSocketAddress(
                                "127.0.0.1", opened.setup().ports().dns()),
                        DemoSetup.NAME)) {
            return runScenario(opened, watch, smoke);
        } catch (IOException failure) {
            return new SmokeResult.Fail("cannot start: " + FailureText.of(failure));
        }
    }

    /** Creates the demo's folder and its files. Ctrl-C waits for this, so that everything can be removed. */
    private synchronized DemoProcesses open() throws IOException {
        if (interrupted) {
            throw new IOException("interrupted");
        }
        DemoFolder folder = DemoFolder.create();
        try {
            DemoSetup setup = DemoSetup.make(folder, home.resolve("demo").resolve("trimtab.yaml"), Instant.now());
            DemoProcesses opened = new DemoProcesses(setup, new Programs(setup, home));
            processes = Optional.of(opened);
            return opened;
        } finally {
            if (processes.isEmpty()) {
                folder.close();
            }
        }
    }

    private SmokeResult runScenario(DemoProcesses processes, DnsWatch watch, boolean smoke)
            throws IOException, InterruptedException {
        DemoSetup setup = processes.setup();
        try {
            ControllerApi api = new ControllerApi(
                    URI.create("http://127.0.0.1:" + setup.ports().api()), setup.token());
            DemoMonitor monitor = new DemoMonitor(processes, api, watch, output);
            Instant deadline = smoke ? Instant.now().plus(SMOKE_MAX) : Instant.MAX;
            Scenario scenario = new Scenario(output, processes, monitor, watch, api, deadline);
            Scenario.Failover failover = scenario.failover();
            if (smoke) {
                return new SmokeResult.Pass(
                        new Times(failover.detect(), failover.shift(), failover.comeBack(), scenario.drill()));
            }
            if (enabled("DRILL")) {
                scenario.drill();
            }
            Instructions.lines(setup).forEach(output::note);
            Instructions.console(api, "bin/trimtab").forEach(output::note);
            stayUp(scenario, monitor);
            return new SmokeResult.Fail("interrupted");
        } catch (ScenarioFailedException failure) {
            // Copy the logs now, because closing the processes removes their folder.
            return failed(processes, failure);
        }
    }

    /** Until Ctrl-C: reports changes of the CDNs' health, and starts a drill when a key is pressed. */
    private void stayUp(Scenario scenario, DemoMonitor monitor) throws ScenarioFailedException, InterruptedException {
        SortedMap<String, String> health = monitor.health();
        // Keys that were pressed before the prompt was shown are ignored.
        boolean offered = false;
        while (!interrupted) {
            monitor.update();
            SortedMap<String, String> now = monitor.health();
            for (String cdn : now.keySet()) {
                if (!now.get(cdn).equals(health.get(cdn))) {
                    output.report(cdn + " is " + now.get(cdn));
                }
            }
            health = now;
            boolean pressed = terminal.map(Terminal::keyPressed).orElse(false);
            boolean allHealthy = Set.copyOf(now.values()).equals(Set.of("healthy"));
            if (allHealthy && offered && pressed) {
                drill(scenario, monitor);
                health = monitor.health();
                offered = false;
            } else {
                offered = allHealthy && terminal.isPresent();
                output.prompt(
                        offered
                                ? "Press a key for a drill that moves users off a healthy CDN. Ctrl-C ends the demo."
                                : "Ctrl-C ends the demo.");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** A failed drill, for example because the user breaks an edge during it, does not end the demo. */
    private void drill(Scenario scenario, DemoMonitor monitor) throws ScenarioFailedException, InterruptedException {
        try {
            scenario.drill();
        } catch (ScenarioFailedException failure) {
            // Throws an exception if a process has ended.
            monitor.update();
            output.report(Tone.BAD, "Drill failed: " + failure.getMessage());
        }
    }

    /**
     * A terminal sends Ctrl-C to this process and its children at the same time, so the end of a child is not a failure
     * then.
     */
    private SmokeResult failed(DemoProcesses processes, ScenarioFailedException failure)
            throws IOException, InterruptedException {
        TimeUnit.MILLISECONDS.sleep(INTERRUPT_MILLIS);
        if (interrupted) {
            return new SmokeResult.Fail("interrupted");
        }
        Path logs = home.resolve("demo").resolve("target").resolve("logs");
        processes.keepLogs(logs);
        if (enabled("VERBOSE")) {
            processes.tails().forEach(System.err::println);
        }
        return new SmokeResult.Fail(failure.getMessage() + "; the logs are in " + home.relativize(logs));
    }

    private synchronized void finish() {
        finished = true;
    }

    /** Also called when Ctrl-C comes before anything has started. */
    private synchronized void end() {
        interrupted = !finished;
        if (output instanceof LiveScreen screen) {
            screen.close();
        }
        if (interrupted) {
            System.err.println("Ending the demo …");
            try {
                if (processes.isPresent()) {
                    processes.get().close();
                }
                System.err.println("Ended. All processes are stopped and all files are removed.");
            } catch (IOException failure) {
                System.err.println("Cannot remove the demo's folder: " + FailureText.of(failure));
            }
        }
    }

    /** The result of a smoke run, printed as its last line. */
    sealed interface SmokeResult {
        /** Failover and drill succeeded. */
        record Pass(Times times) implements SmokeResult {}

        /** The run failed, with the reason in one sentence. */
        record Fail(String reason) implements SmokeResult {}

        /** The result as one line of JSON. */
        default String line() {
            ObjectNode line = JsonNodeFactory.instance.objectNode();
            switch (this) {
                case Pass pass ->
                    line.put("smoke", "pass")
                            .put("detectMs", pass.times().detect().toMillis())
                            .put("shiftMs", pass.times().shift().toMillis())
                            .put("returnMs", pass.times().comeBack().toMillis())
                            .put("drillMs", pass.times().drill().toMillis());
                case Fail fail -> line.put("smoke", "fail").put("reason", fail.reason());
            }
            return line.toString();
        }

        /**
         * Durations measured in a smoke run.
         *
         * @param detect from the failure to the verdict
         * @param shift from the failure to the first sweep in which no source gets the failed edge
         * @param comeBack from the repair to the full configured share
         * @param drill from the start of the drill until it reports that all users are back
         */
        record Times(Duration detect, Duration shift, Duration comeBack, Duration drill) {}
    }
}
