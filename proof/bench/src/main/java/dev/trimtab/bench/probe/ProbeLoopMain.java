package dev.trimtab.bench.probe;

import dev.trimtab.agent.probe.AgentProber;
import dev.trimtab.agent.probe.AllowedRanges;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.link.message.Check;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Probes with the agent's prober on command. Its argument is the CA file. Each line of input is a command: scheme, port,
 * connection and milliseconds, such as {@code HTTPS 8443 FRESH 4000}. The answer is a line with the milliseconds that
 * the JVM's compilers worked meanwhile. The first probe that does not pass ends the process.
 */
public final class ProbeLoopMain {
    static final int CONCURRENT = 16;
    static final int ADDRESSES = 200;

    /** More new connections would overflow the kernel's connection table. */
    private static final int FRESH_PER_SECOND_MAX = 1_500;

    private final AgentProber prober = new AgentProber(AllowedRanges.of("127.0.0.0/8"), InstantSource.system());
    private final Semaphore free = new Semaphore(CONCURRENT);

    private ProbeLoopMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        ProbeLoopMain loop = new ProbeLoopMain();
        loop.prober.warmUp();
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            String[] words = line.split(" ", -1);
            RequestSpec.Scheme scheme = RequestSpec.Scheme.valueOf(words[0]);
            RequestSpec.Connection connection = RequestSpec.Connection.valueOf(words[2]);
            List<Check> checks = IntStream.rangeClosed(1, ADDRESSES)
                    .mapToObj(number -> check(scheme, number, words[1], arguments[0], connection))
                    .toList();
            long compiling = compiler.getTotalCompilationTime();
            long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Long.parseLong(words[3]));
            switch (connection) {
                case FRESH -> loop.paced(checks, until);
                case KEPT -> loop.backToBack(checks, until);
            }
            loop.free.acquire(CONCURRENT);
            loop.free.release(CONCURRENT);
            System.out.println(compiler.getTotalCompilationTime() - compiling);
        }
    }

    /** Starts the probes from one thread, as the agent's scheduler does. */
    private void paced(List<Check> checks, long until) throws InterruptedException {
        long startedAt = System.nanoTime();
        for (int made = 0; System.nanoTime() - until < 0; made++) {
            long early = startedAt + made * TimeUnit.SECONDS.toNanos(1) / FRESH_PER_SECOND_MAX - System.nanoTime();
            if (early > TimeUnit.MILLISECONDS.toNanos(2)) {
                // Sleep only when there is more time, so that wake-ups do not distort the measurement.
                TimeUnit.NANOSECONDS.sleep(early);
            }
            free.acquire();
            probe(checks.get(made % ADDRESSES), free::release);
        }
    }

    /** Starts the next probe of each connection when its last one ends, as {@code wrk} does. */
    private void backToBack(List<Check> checks, long until) throws InterruptedException {
        for (Check check : checks.subList(0, CONCURRENT)) {
            free.acquire();
            repeat(check, until);
        }
    }

    private void repeat(Check check, long until) {
        if (System.nanoTime() - until < 0) {
            probe(check, () -> repeat(check, until));
        } else {
            free.release();
        }
    }

    private void probe(Check check, Runnable then) {
        prober.probe(check, ProbeResult.Turn.INTERVAL).thenAccept(probed -> {
            if (!(probed.result().outcome() instanceof Outcome.Pass)) {
                System.err.println("a probe did not pass: " + probed.result());
                System.exit(1);
            }
            then.run();
        });
    }

    private static Check check(
            RequestSpec.Scheme scheme, int number, String port, String trust, RequestSpec.Connection connection) {
        CheckId id = new CheckId(
                new TargetId(SteeredName.of("www.steer.example."), new CdnId("edge-" + number)),
                new HostName("www.example.com"),
                new ProbeId("page"),
                AddressFamily.V4);
        RequestSpec request = new RequestSpec(
                "GET",
                scheme,
                "/",
                "www.example.com",
                List.of(RequestSpec.Protocol.HTTP1),
                new TreeMap<>(),
                0,
                RequestSpec.BODY_BYTES_DEFAULT,
                scheme == RequestSpec.Scheme.HTTPS ? List.of(trust) : List.of(),
                new TreeMap<>(),
                0,
                List.of(),
                connection);
        return new Check(
                id,
                ProbeKind.APPLICATION,
                new Answer.Cname(new HostName("edge.example.net")),
                "127.50.0." + number + ":" + port,
                request,
                List.of(new Assertion.Status(
                        new TreeSet<>(List.of(200)), FailureClass.STATUS, Assertion.Severity.FAILED)),
                new DetectSpec(Duration.ofSeconds(10), Duration.ofSeconds(4), 2, 6, Duration.ofMinutes(5), 1_000));
    }
}
