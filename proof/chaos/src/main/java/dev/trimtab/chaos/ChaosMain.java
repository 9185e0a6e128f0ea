package dev.trimtab.chaos;

import dev.trimtab.chaos.environment.Commands;
import dev.trimtab.chaos.environment.Loopback;
import dev.trimtab.chaos.environment.Namespaces;
import dev.trimtab.chaos.environment.TestEnvironment;
import dev.trimtab.chaos.environment.TestNetwork;
import dev.trimtab.chaos.environment.Topology;
import dev.trimtab.chaos.fault.FaultKind;
import dev.trimtab.chaos.fault.Schedule;
import dev.trimtab.chaos.history.History;
import dev.trimtab.chaos.invariant.Invariant;
import dev.trimtab.chaos.invariant.Invariant.Violation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Injects faults into real processes for some rounds and checks the result. The last line of output is JSON. Exit status: 0
 * without a violation, 1 with one, 2 when the run was not possible.
 *
 * <p>The installation has three controllers with PostgreSQL and a lease of 5 s, six agents, PowerDNS, BIND, Knot,
 * three edges and an origin. A round injects one to three faults. Meanwhile an edge fails and returns every five
 * seconds, random controllers get drains, pins and freezes, and a client asks every DNS server without a pause.
 *
 * <p>Fields of the last line:
 *
 * <ul>
 *   <li>{@code nextCorrectWriteMillis}: from a change without faults until the last server follows, including the
 *       hold-down and first step of a return
 *   <li>{@code leaderKilledNextWriteMillis}: from the leader's death to the first accepted write of the next one
 *   <li>{@code unjudgedAnswers}: answers from before any plan, or from a plan whose writer died before it logged the
 *       acceptance
 *   <li>{@code impossible}: faults that need root
 *   <li>{@code history} and {@code again}, after a violation: a folder with all entries and logs, and the command that
 *       chooses the same faults
 * </ul>
 */
public final class ChaosMain {
    private static final int EXIT_VIOLATED = 1;
    private static final int EXIT_USAGE = 2;

    /** Client addresses for DNS queries: with eight of them, a target with a share of 20 % almost surely gets one. */
    private static final int CLIENTS = 8;

    private ChaosMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Settings settings;
        try {
            settings = Settings.of(arguments);
        } catch (IllegalArgumentException invalid) {
            System.err.println("chaos: " + invalid.getMessage() + "\n" + Settings.USAGE);
            System.exit(EXIT_USAGE);
            return;
        }
        int status;
        try {
            status = run(settings);
        } catch (IllegalStateException | UncheckedIOException failed) {
            System.err.println("chaos: " + failed.getMessage());
            status = EXIT_USAGE;
        }
        System.exit(status);
    }

    private static int run(Settings settings) throws IOException, InterruptedException {
        // Set by bin/chaos, which creates the namespaces.
        TestNetwork network = Boolean.getBoolean("trimtab.chaos.namespaces")
                ? Namespaces.create()
                : new Loopback(Schedule.random(System.nanoTime()));
        Topology topology = new Topology(settings.controllers(), settings.gatewayAgents());
        TestEnvironment environment = new TestEnvironment(
                topology, network, settings.work().toAbsolutePath(), settings.home(), settings.defect());
        Runtime.getRuntime().addShutdownHook(new Thread(environment::close, "shutdown"));
        History history = new History();
        List<FaultKind> kinds =
                FaultKind.possible(topology.sharedStore(), network.supportsFaults(), environment.clocksCanBeSet())
                        .stream()
                        .filter(kind -> settings.only().map(kind::equals).orElse(true))
                        .toList();
        if (kinds.isEmpty()) {
            throw new IllegalStateException("this fault is not possible in this installation");
        }
        int rounds = settings.times() > 0 ? settings.times() * kinds.size() : settings.rounds();
        environment.start();
        try (ChaosRun run = new ChaosRun(environment, history, clientAddresses(network))) {
            run.awaitFirstPlans();
            for (int i = 0; i < rounds; i++) {
                run.round(i + 1, settings.seed() + i, kinds, settings.faultsMax());
                System.err.println("chaos: round " + (i + 1) + " of " + rounds + ", seed " + (settings.seed() + i)
                        + ", " + Summary.lastFaults(history.entries()));
            }
        }
        List<Violation> violations = Invariant.check(ChaosInvariants.of(topology), history.entries());
        String savedHistory = violations.isEmpty() ? "" : saveHistory(settings, environment, history, violations);
        Summary summary =
                new Summary(settings, network.kind(), topology, kinds, history.entries(), violations, savedHistory);
        if (!settings.table().isEmpty()) {
            SurvivalTable.write(Path.of(settings.table()), settings.only(), summary);
        }
        System.out.println(summary.json());
        return violations.isEmpty() ? 0 : EXIT_VIOLATED;
    }

    private static String saveHistory(
            Settings settings, TestEnvironment environment, History history, List<Violation> violations)
            throws IOException {
        Path folder = settings.historyFolder().resolve("seed-" + settings.seed() + "-" + System.currentTimeMillis());
        environment.copyLogs(folder);
        history.write(folder.resolve("history.jsonl"));
        violations.forEach(violation -> System.err.println("chaos: " + violation));
        return folder.toString();
    }

    private static List<String> clientAddresses(TestNetwork network) {
        List<String> clientAddresses = new ArrayList<>();
        for (int i = 1; i <= CLIENTS; i++) {
            if (network.supportsFaults()) {
                String address = "10.77." + (100 + i) + ".1";
                Commands.run(List.of("ip", "addr", "add", address + "/16", "dev", "br0"));
                clientAddresses.add(address);
            } else {
                clientAddresses.add("127.7." + i + ".1");
            }
        }
        return clientAddresses;
    }
}
