package dev.trimtab.demo;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.agent.AgentMain;
import dev.trimtab.cli.NewConfiguration;
import dev.trimtab.cli.SiteDemo;
import dev.trimtab.config.ConfigFile;
import dev.trimtab.config.Problem;
import dev.trimtab.config.StartConfiguration;
import dev.trimtab.controller.ControllerMain;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.demo.Ports.FreePorts;
import dev.trimtab.store.UnreadableStateException;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A controller and an agent in this process, with their files in one folder. Configuration, keys and state stay there; the
 * certificates are new at each start.
 */
final class LocalInstallation implements AutoCloseable {
    static final String CONFIGURATION = "trimtab.yaml";

    private static final String VANTAGE = "here";
    private static final String KEY = "agent.key";
    private static final String TOKEN = "api-token";
    private static final String CERTIFICATES = "certificates";

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final PretendedFault.Shared probes = new PretendedFault.Shared();
    private final NameSpec name;
    private final DemoSetup setup;

    private LocalInstallation(NameSpec name, DemoSetup setup) {
        this.name = name;
        this.setup = setup;
    }

    // ---- files

    /** Creates a folder for a site. It never touches files of others. */
    static void create(Path folder, SiteDemo.Site site) throws IOException {
        Files.createDirectories(folder);
        try (Stream<Path> files = Files.list(folder)) {
            if (files.findAny().isPresent()) {
                throw new IOException(folder + " contains other files; choose a new folder with --dir");
            }
        }
        Files.writeString(
                folder.resolve(SiteDemo.MARK),
                "`trimtab try` changes the files in this folder, and pretends failures with them.\n");
        SecureRandom random = new SecureRandom();
        SigningKey key = SigningKey.create(folder.resolve(KEY));
        DemoSetup.writeToken(folder.resolve(TOKEN), random);
        Files.writeString(
                folder.resolve(CONFIGURATION),
                new NewConfiguration(site, key.publicKey())
                        .trial(
                                folder.resolve(CERTIFICATES).resolve("ca.pem"),
                                "127.0.0.1:" + new FreePorts(random).next()));
    }

    // ---- processes

    /** Starts everything. */
    static LocalInstallation open(Path folder) throws IOException {
        // The system releases the lock when the process ends in any way.
        FileChannel lock =
                FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            lock.close();
            throw new IOException("`trimtab try` already runs in " + folder);
        }
        correctPath(folder);
        NameSpec name = configured(folder);
        DemoFolder certificates = new DemoFolder(folder.resolve(CERTIFICATES));
        certificates.remove();
        Files.createDirectories(certificates.path());
        Instant now = Instant.now();
        FreePorts free = new FreePorts(new SecureRandom());
        TreeMap<String, Integer> page = new TreeMap<>();
        for (TargetSpec target : name.targets()) {
            if (target.cdn().value().equals(NewConfiguration.STATIC_PAGE)) {
                page.put(
                        NewConfiguration.STATIC_PAGE,
                        Integer.valueOf(
                                target.probeAt().substring(target.probeAt().lastIndexOf(':') + 1)));
            }
        }
        Path key = folder.resolve(KEY);
        Files.createDirectories(folder.resolve("state"));
        String host = name.hosts().getFirst().value();
        DevelopmentCa.Leaf leaf =
                DevelopmentCa.create(certificates.path(), now).leaf(NewConfiguration.STATIC_PAGE, host);
        LocalInstallation started = new LocalInstallation(
                name,
                new DemoSetup(
                        certificates,
                        new Ports(page, new TreeMap<>(), free.next(), free.next(), free.next(), free.next()),
                        new TreeMap<>(Map.of(NewConfiguration.STATIC_PAGE, leaf)),
                        GatewayCertificates.create(certificates, List.of(VANTAGE), now),
                        new TreeMap<>(Map.of(VANTAGE, new SigningKey(key, ""))),
                        folder.resolve(CONFIGURATION),
                        folder.resolve(TOKEN),
                        folder.resolve("state")));
        started.open.push(lock);
        try {
            started.start();
            return started;
        } catch (IOException | RuntimeException failed) {
            started.close();
            throw failed;
        }
    }

    /** The configuration names the CA of the sorry page by its absolute path, which changes with the folder. */
    private static void correctPath(Path folder) throws IOException {
        Path file = folder.resolve(CONFIGURATION);
        String text = Files.readString(file);
        String present = new ObjectMapper()
                .writeValueAsString(
                        folder.resolve(CERTIFICATES).resolve("ca.pem").toString());
        String corrected = text.replaceAll(
                "\"[^\"]*[/\\\\]" + CERTIFICATES + "[/\\\\]+ca\\.pem\"", Matcher.quoteReplacement(present));
        if (!corrected.equals(text)) {
            Files.writeString(file, corrected);
        }
    }

    private static NameSpec configured(Path folder) throws IOException {
        Path file = folder.resolve(CONFIGURATION);
        return switch (ConfigFile.load(file, folder.resolve("state").resolve("last-good.yaml"))) {
            case StartConfiguration.Impossible impossible ->
                throw new IOException(
                        impossible.problems().stream().map(Problem::toString).collect(Collectors.joining("\n")));
            case StartConfiguration.OnCurrent current -> first(current.spec());
            case StartConfiguration.OnLastGood old -> first(old.spec());
            case StartConfiguration.OnWaiting old -> first(old.spec());
        };
    }

    private static NameSpec first(Spec spec) throws IOException {
        return spec.names().values().stream()
                .findFirst()
                .orElseThrow(() -> new IOException("the configuration has no name; add one under `names`"));
    }

    private void start() throws IOException {
        Integer port = setup.ports().serving().get(NewConfiguration.STATIC_PAGE);
        if (port != null) {
            Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
            open.push(() ->
                    vertx.close().toCompletionStage().toCompletableFuture().join());
            DevelopmentCa.Leaf leaf = Objects.requireNonNull(setup.leaves().get(NewConfiguration.STATIC_PAGE));
            try {
                new StandInEdge(
                                vertx,
                                "a sorry page",
                                name.hosts().getFirst().value(),
                                port,
                                leaf.certificate(),
                                leaf.key())
                        .start()
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join();
            } catch (CompletionException taken) {
                throw new IOException(
                        "the sorry page cannot use port " + port + " ("
                                + taken.getMessage() + "): end the other program, or change the port in "
                                + setup.config(),
                        taken);
            }
        }
        Programs programs = new Programs(setup, setup.folder().path());
        try {
            open.push(ControllerMain.startTrial(programs.controllerVariables()));
        } catch (IOException cannot) {
            boolean state = Stream.iterate((Throwable) cannot, Objects::nonNull, Throwable::getCause)
                    .anyMatch(cause -> cause instanceof StoreException || cause instanceof UnreadableStateException);
            throw state
                    ? new IOException(
                            "this version cannot use " + setup.state() + ", which is damaged or from a newer"
                                    + " version. Remove that folder: a trial needs nothing in it. The cause: "
                                    + cannot.getMessage(),
                            cannot)
                    : cannot;
        }
        TreeMap<String, String> agent = new TreeMap<>(programs.agentVariables(VANTAGE));
        // Agents send no requests to private addresses, but the sorry page is on this machine.
        String allowed = System.getenv("TRIMTAB_ALLOW_RANGES");
        agent.put(
                "TRIMTAB_ALLOW_RANGES",
                allowed == null
                        ? "127.0.0.0/8,::1/128"
                        : allowed.isBlank() ? "127.0.0.1/32" : allowed + ",127.0.0.1/32");
        open.push(AgentMain.start(agent, prober -> new PretendedFault(prober, probes)));
    }

    /** Pretends that this CDN fails; an empty text for none. */
    void pretend(String cdn) {
        probes.pretend(cdn);
    }

    String pretended() {
        return probes.pretended();
    }

    /** Why the agent does not probe a CDN; empty while it does. */
    Optional<String> unprobed(String cdn) {
        return probes.unprobed(cdn);
    }

    NameSpec name() {
        return name;
    }

    /** The host name that users enter. */
    HostName host() {
        return name.hosts().getFirst();
    }

    DemoSetup setup() {
        return setup;
    }

    /** The CDNs that get users by weight. */
    List<String> cdns() {
        return name.targets().stream()
                .filter(target -> !target.weights().values().stream().allMatch(weight -> weight == 0))
                .map(target -> target.cdn().value())
                .toList();
    }

    @Override
    public synchronized void close() {
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Exception failed) {
                System.err.println("trimtab: cannot end a part of the installation: " + failed.getMessage());
            }
        }
    }
}
