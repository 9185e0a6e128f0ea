package dev.trimtab.agent;

import dev.trimtab.agent.link.DirectLink;
import dev.trimtab.agent.link.GatewayLink;
import dev.trimtab.agent.probe.AgentProber;
import dev.trimtab.agent.probe.Prober;
import dev.trimtab.agent.probe.UserLookup;
import dev.trimtab.dns.AbsoluteNames;
import dev.trimtab.environment.Variable;
import dev.trimtab.http.Proxies;
import dev.trimtab.link.Enrolment;
import dev.trimtab.link.message.AgentLink;
import dev.trimtab.result.FailureText;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Security;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Entry point of the {@code agent} process. Creates the components and runs until SIGTERM. */
public final class AgentMain {
    private static final int EXIT_ENDED = 0;
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_USAGE = 2;

    /** Seconds that the JVM caches a DNS answer. CDNs change the addresses of their own names within 30 seconds. */
    private static final String ADDRESS_CACHE_SECONDS = "5";

    /** Where a controller that was installed from a package writes its public key. */
    private static final Path CONTROLLER_KEY = Path.of("/var/lib/trimtab/link.pub");

    private static final Logger LOG = LoggerFactory.getLogger(AgentMain.class);

    private AgentMain() {}

    /**
     * {@code AgentMain} runs the agent, {@code AgentMain keygen FILE} creates a key pair, {@code AgentMain enrol
     * FOLDER} enrols a vantage with the token on standard input, {@code AgentMain join FOLDER TOKEN} does the same with
     * the token as an argument, and {@code AgentMain join FOLDER} sets up a vantage of the controller on this machine.
     */
    public static void main(String[] arguments) {
        Security.setProperty("networkaddress.cache.ttl", ADDRESS_CACHE_SECONDS);
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        AbsoluteNames.install();
        Variable.warnings(System.getenv()).forEach(System.err::println);
        if (arguments.length == 0) {
            switch (AgentSettings.read(System.getenv())) {
                case AgentSettings.Reading.Bad bad -> {
                    bad.problems().forEach(System.err::println);
                    System.exit(EXIT_USAGE);
                }
                case AgentSettings.Reading.Good good -> run(good.settings());
            }
        } else if (arguments.length > 1 && arguments[1].contains("trimtab-enrol.")) {
            // Otherwise the secret would become the name of a folder.
            System.err.println("the folder for the keys comes before the token: agent join FOLDER TOKEN");
            System.exit(EXIT_USAGE);
        } else if (arguments.length == 2 && arguments[0].equals("keygen")) {
            System.exit(keygen(Path.of(arguments[1])));
        } else if (arguments.length == 2 && arguments[0].equals("enrol")) {
            System.exit(enrol(Path.of(arguments[1]), "-"));
        } else if (arguments.length == 2 && arguments[0].equals("join")) {
            System.exit(join(Path.of(arguments[1])));
        } else if (arguments.length > 2 && arguments[0].equals("join")) {
            // A token that was pasted with line breaks arrives as several arguments.
            System.exit(enrol(
                    Path.of(arguments[1]), String.join("", List.of(arguments).subList(2, arguments.length))));
        } else {
            System.err.println(
                    "usage: agent (settings in TRIMTAB_ variables) | agent keygen FILE | agent join FOLDER [TOKEN | -] |"
                            + " agent enrol FOLDER < TOKEN");
            System.exit(EXIT_USAGE);
        }
    }

    /**
     * Starts an agent within another program. Closing it ends the agent.
     *
     * @param variables as in the environment of a process
     * @param through changes the results of probes
     * @throws IOException says what is wrong with the variables
     */
    public static AutoCloseable start(Map<String, String> variables, UnaryOperator<Prober> through) throws IOException {
        return switch (AgentSettings.read(variables)) {
            case AgentSettings.Reading.Bad bad -> throw new IOException(String.join("; ", bad.problems()));
            case AgentSettings.Reading.Good good -> start(good.settings(), through);
        };
    }

    private static Running start(AgentSettings settings, UnaryOperator<Prober> through) {
        InstantSource clock = InstantSource.system();
        AgentProber prober = new AgentProber(settings.allowed(), clock);
        prober.warmUp();
        AgentLink link = link(settings);
        Agent agent = new Agent(
                settings.vantage(),
                link,
                through.apply(prober),
                new UserLookup(settings.resolvers())::lookUp,
                clock.instant());
        agent.start();
        LOG.info(
                "agent {} started: TLS engine {}, link to the controllers {}",
                settings.vantage(),
                prober.tlsEngine(),
                settings.way());
        return new Running(agent, link);
    }

    private record Running(Agent agent, AgentLink link) implements AutoCloseable {
        @Override
        public void close() {
            agent.close();
            link.close();
        }
    }

    private static void run(AgentSettings settings) {
        Running running = start(settings, UnaryOperator.identity());
        CountDownLatch ended = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            running.close();
                            ended.countDown();
                            // After a signal the JVM exits with 128 + the signal number, which supervisors treat as a
                            // failure.
                            Runtime.getRuntime().halt(EXIT_ENDED);
                        },
                        "shutdown"));
        awaitEnd(ended);
    }

    /** With gateways no Hazelcast class is loaded. */
    private static AgentLink link(AgentSettings settings) {
        return switch (settings.way()) {
            case AgentSettings.Way.Direct direct ->
                DirectLink.connect(new DirectLink.Settings(
                        settings.vantage(),
                        direct.cluster(),
                        direct.clusterName(),
                        settings.key(),
                        settings.controllerKey()));
            case AgentSettings.Way.Gateways by ->
                GatewayLink.connect(new GatewayLink.Settings(
                        settings.vantage(),
                        by.gateways(),
                        Proxies.usable(System.getenv(), LOG::warn),
                        by.tls(),
                        settings.key(),
                        settings.controllerKey()));
        };
    }

    private static void awaitEnd(CountDownLatch ended) {
        try {
            ended.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** @param token the token, or {@code -} for standard input */
    private static int enrol(Path folder, String token) {
        try {
            System.out.println(
                    (token.equals("-") ? Enrolment.into(folder, System.in) : Enrolment.into(folder, token)).text());
            return EXIT_ENDED;
        } catch (IOException refused) {
            System.err.println(FailureText.of(refused));
            return EXIT_FAILED;
        }
    }

    /** Prints only the line for the configuration to standard output, so that a script can insert it. */
    private static int join(Path folder) {
        try {
            Enrolment.Enrolled enrolled = Enrolment.besideController(folder, "here", CONTROLLER_KEY);
            System.err.println("Add this agent to `vantages` in the configuration, with the AS number of its network:");
            System.out.println(
                    "{ name: here, region: default, network: AS64500, publicKey: \"" + enrolled.publicKey() + "\" }");
            return EXIT_ENDED;
        } catch (IOException failed) {
            System.err.println(FailureText.of(failed));
            return EXIT_FAILED;
        }
    }

    private static int keygen(Path file) {
        try {
            AgentKeys.generate(file);
            System.err.println("wrote " + file + " (private) and " + AgentKeys.publicFile(file));
            return EXIT_ENDED;
        } catch (FileAlreadyExistsException there) {
            System.err.println(there.getMessage() + " exists already; keys are never overwritten");
        } catch (IOException | GeneralSecurityException failed) {
            System.err.println("cannot write " + file + ": " + FailureText.about(file, failed));
        }
        return EXIT_FAILED;
    }
}
