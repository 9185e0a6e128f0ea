package dev.trimtab.controller;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.config.ConfigEdit;
import dev.trimtab.config.ConfigFile;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.config.ConfigWatch;
import dev.trimtab.config.Problem;
import dev.trimtab.config.StartConfiguration;
import dev.trimtab.controller.cluster.AgentAddresses;
import dev.trimtab.controller.cluster.AgentInlet;
import dev.trimtab.controller.cluster.AssignmentPublisher;
import dev.trimtab.controller.cluster.ClusterFeed;
import dev.trimtab.controller.cluster.ClusterMac;
import dev.trimtab.controller.cluster.ClusterMember;
import dev.trimtab.controller.cluster.EvidenceStore;
import dev.trimtab.controller.cluster.PeerControllers;
import dev.trimtab.controller.cluster.Refusals;
import dev.trimtab.controller.cluster.SuspicionRelay;
import dev.trimtab.controller.enrol.Enrolling;
import dev.trimtab.controller.enrol.Enrolling.OwnGateway;
import dev.trimtab.controller.enrol.OwnCertificates;
import dev.trimtab.controller.enrol.VantageIssuer;
import dev.trimtab.controller.gate.WebhookGate;
import dev.trimtab.controller.gateway.Gateway;
import dev.trimtab.controller.http.ApiPorts;
import dev.trimtab.controller.http.ApiPorts.ApiConfiguration;
import dev.trimtab.controller.http.ApiServer;
import dev.trimtab.controller.http.Drills;
import dev.trimtab.controller.http.Metrics;
import dev.trimtab.controller.http.SecretsFolder;
import dev.trimtab.controller.journal.EventJournal;
import dev.trimtab.controller.lanes.WriteThreads;
import dev.trimtab.controller.notify.Notifier;
import dev.trimtab.controller.notify.RepeatingThread;
import dev.trimtab.controller.publish.Providers;
import dev.trimtab.controller.recording.ReportTap;
import dev.trimtab.controller.signal.PrometheusQuery;
import dev.trimtab.controller.signal.SignalPoller;
import dev.trimtab.controller.signin.SignIn;
import dev.trimtab.controller.tls.CertificateExpiryEvents;
import dev.trimtab.core.control.ControlLoop;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.HostAndPort;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.LoopPorts;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.port.Resolver;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.dns.query.DnsjavaResolver;
import dev.trimtab.dns.query.PublicDns;
import dev.trimtab.http.ClientVertx;
import dev.trimtab.http.Proxies;
import dev.trimtab.link.TlsFiles;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.operations.round.ControllerRound;
import dev.trimtab.operations.round.FailoverRecorder;
import dev.trimtab.operations.whatif.DryRun;
import dev.trimtab.result.FailureText;
import dev.trimtab.store.Configurations;
import dev.trimtab.store.Store;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and connects all parts of one controller, and closes them in reverse order. */
final class Controller implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Controller.class);

    private final Environment environment;
    private final Purpose purpose;
    private final InstantSource clock = InstantSource.system();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final ConfigState configuration = new ConfigState(clock);
    /** Why this controller runs without its gateway. */
    private volatile Optional<String> gatewayTrouble = Optional.empty();

    /** The controller cannot start; the message says why in one sentence. */
    static class CannotStartException extends Exception {
        private static final long serialVersionUID = 1;

        CannotStartException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** A valid configuration that cannot be applied. */
    static final class RefusedConfigurationException extends CannotStartException {
        private static final long serialVersionUID = 1;

        RefusedConfigurationException(RuntimeException cause) {
            super("the configuration could not be applied: " + cause.getMessage(), cause);
        }
    }

    Controller(Environment environment, Purpose purpose) {
        this.environment = environment;
        this.purpose = purpose;
    }

    void start(StartConfiguration started) throws CannotStartException {
        try {
            wire(started);
        } catch (IOException | RuntimeException cannot) {
            throw new CannotStartException(FailureText.of(cannot), cannot);
        }
    }

    private void wire(StartConfiguration started) throws IOException, RefusedConfigurationException {
        Path state = environment.state();
        Spec spec = configuration.begin(started, ConfigFile.keptAt(environment.lastGood()));
        purpose.admit(spec);
        Metrics metrics = new Metrics(version());
        EventRelay storeEvents = new EventRelay();
        EventJournal journal = new EventJournal(clock.millis(), List.of(metrics, storeEvents));
        journal.setNames(spec.names().size());
        StoreOpening opening = new StoreOpening(environment, clock, journal);
        // Take the lock first: if another controller uses this state folder, nothing in it may be changed.
        Optional<Leadership> lock = opening.leadership(spec).map(this::closing);
        Vertx vertx = ClientVertx.openForService();
        open.push(() -> vertx.close().toCompletionStage().toCompletableFuture().get());
        Proxies proxies = Proxies.usable(
                System.getenv(), warning -> System.err.println("trimtab-controller: warning: " + warning));
        EmbeddedZoneReplication copies = closing(new EmbeddedZoneReplication());
        Providers providers =
                closing(new Providers(vertx, environment.dns(), state.resolve("dns"), clock, journal, copies::servers));
        openProviders(providers, spec);
        // No user needs the answers of a trial, so it does not wait until its store is repaired.
        BooleanSupplier answers = () -> purpose == Purpose.SERVICE
                && providers.zones().values().stream()
                        .anyMatch(zone -> !zone.all().isEmpty());
        // Open the store after the DNS server has started, so that users get answers while the disk or a damaged store
        // is repaired.
        Leadership leadership = lock.isPresent() ? lock.get() : closing(opening.retryLeadership(spec, answers));
        Store store = closing(opening.open(answers));
        storeEvents.target = store.listener();
        store.history().storeWhile(() -> leadership.lease().isPresent());
        metrics.watch(store);
        PrivateKey linkKey = LinkKeys.of(environment);
        environment.ownCertificates().ifPresent(own -> keepRenewed(own, vertx));

        ClusterMember member = closing(ClusterMember.start(environment.cluster()));
        AgentAddresses addresses = new AgentAddresses();
        ClusterMac mac = environment.clusterKey().isPresent()
                ? ClusterMac.read(environment.clusterKey().get())
                : ClusterMac.forSingleController(state.resolve("cluster.key"));
        PeerControllers peers =
                copies.start(member, mac, environment, providers, leadership, store.zoneCopies(), addresses);
        metrics.watch(copies.troubles());
        AssignmentPublisher assignments =
                closing(new AssignmentPublisher(member, linkKey, clock, copies::isPublisher, store::isNew));
        Wakeup wakeup = new Wakeup();
        ReportTap tap = new ReportTap(version());
        Refusals refusals = new Refusals(clock, new RefusedReports(metrics, journal, clock));
        ClusterFeed feed = closing(
                new ClusterFeed(member, assignments, refusals, clock, watcher(wakeup, tap, providers.clocks())));
        assignments.connect(feed::lastReportTimes);
        SuspicionRelay relay = closing(new SuspicionRelay(member, linkKey, clock));
        EvidenceStore evidence = closing(new EvidenceStore(member, refusals, clock));
        metrics.watch(evidence::samples);

        PublicDns publicDns = closing(new PublicDns(environment.resolvers(), clock));
        publicDns.setZones(Providers.zonesElsewhere(spec));
        publicDns.start();
        open.push(() -> {
            // This controller stops writing first, so that the next leader does not have to wait. The DNS server keeps
            // answering for a while, because resolvers notice only later that it is gone.
            leadership.close();
            Thread.sleep(environment.linger());
        });
        ClockWatch clocks = closing(new ClockWatch(providers.clocks(), leadership, journal));
        metrics.clock(clocks::aheadSeconds);
        clocks.start();
        WriteThreads lanes = closing(new WriteThreads(providers::lanes, wakeup));
        Resolver resolver = new DnsjavaResolver(publicDns);
        OperatorWrites writes =
                new OperatorWrites(leadership, environment.leadership().writeTimeout());
        SignalPoller signals = closing(new SignalPoller(new PrometheusQuery(vertx, proxies), clock));
        signals.take(spec);
        LoopPorts ports = new LoopPorts(
                feed,
                leadership,
                store.interventions()::forSteering,
                store.plans(),
                providers,
                resolver,
                lanes,
                journal,
                clock,
                signals,
                closing(new WebhookGate(vertx, proxies)));
        ControlLoop loop = new ControlLoop(
                ports, spec, environment.owner(), environment.leadership().writeTimeout());
        ControllerRound round = new ControllerRound(loop, store.interventions()::forSteering, store.drills(), journal);
        FailoverRecorder failovers = new FailoverRecorder(store.drills(), closing(new RecorderThreads()));
        EarlierAdoptions adoptions = new EarlierAdoptions(loop, store.replacedRecords(), providers, clock.instant());
        LoopThread thread = closing(new LoopThread(
                now -> {
                    try {
                        adoptions.tell();
                        failovers.seen(metrics.round(() -> round.run(now)));
                    } finally {
                        lanes.endRound();
                    }
                },
                clock));
        wakeup.connect(thread);
        KnownAgents vantages = closing(new KnownAgents(
                spec,
                addresses,
                store.enrolledKeys(),
                new VantageKeyFolder(environment.vantageKeys()),
                next -> {
                    feed.take(next);
                    relay.take(next);
                    evidence.take(next);
                },
                loop::view));
        metrics.watch(vantages.info(feed));

        SignIn signIn = closing(new SignIn(
                environment.signIn(),
                new SignIn.Ports(mac, state, store.audit(), journal, peers::exchangeNow, vertx, proxies, clock)));
        peers.shareSignIns(signIn);
        metrics.watch(signIn);
        Notifier notifier =
                closing(notifier(loop, store, journal, signIn, metrics, new Notifier.Network(vertx, proxies)));

        ApiPorts api = new ApiPorts(
                loop::view,
                () -> troubles(store, member, assignments, copies, providers, vantages, clocks),
                store.interventions(),
                store.audit(),
                store::state,
                journal,
                (command, inForce) -> DryRun.decideCommand(command, loop.view(), inForce, clock.instant()),
                new PlanApprovals(loop, failovers::approved),
                new ListedRetirement(loop::view, store.plans(), providers, writes, journal, clock, environment.owner()),
                new ConfirmedAdoption(
                        loop::view,
                        providers,
                        store.replacedRecords(),
                        writes,
                        journal,
                        clock,
                        loop::recordsChanged,
                        environment.owner()),
                store.replacedRecords(),
                new StoredRestoration(
                        loop::view,
                        store.interventions(),
                        providers,
                        store.replacedRecords(),
                        lanes,
                        writes,
                        journal,
                        clock,
                        loop::recordsChanged,
                        environment.owner()),
                new ProviderEdits(
                        loop::view,
                        providers,
                        environment.owner(),
                        environment.leadership().writeTimeout(),
                        ProviderEdits.READ_WITHIN),
                providers::export,
                metrics,
                tap,
                new ApiPorts.EvidenceSource(evidence::of, evidence::samples, relay::requestProbe),
                store.decisions()::of,
                store.history(),
                vantages.info(feed),
                new Drills(store.drills(), new ShadowDrillInput(loop::view, feed, store.interventions())),
                configuredByApi()
                        ? Optional.of(new ApiConfiguration(
                                store.configurations(), new SecretsFolder(environment.configSecrets())))
                        : Optional.empty(),
                configuration,
                environment.publicHosts(),
                enrolling(linkKey, store),
                notifier,
                signIn,
                new ApiPorts.Peers(
                        peers::leader, () -> !environment.alone() && answers.getAsBoolean() && peers.noneReady()),
                thread::wake,
                clock);
        ApiServer server = closing(new ApiServer(vertx, environment.api(), api));
        if (server.start() instanceof ApiServer.Start.Refused refused) {
            throw new IOException(refused.sentence());
        }
        server.api()
                .ifPresent(listening -> LOG.info(
                        "The console is at {}://{}/console/. To sign in, get a link with: trimtab console",
                        listening.pin().isPresent() ? "https" : "http",
                        HostAndPort.of(listening.address())));
        peers.announce(() -> loop.view().flatMap(any -> server.api()));
        Spec withKeys = vantages.withKeys();
        relay.start(withKeys);
        evidence.start(withKeys);
        assignments.start(spec);
        feed.start(withKeys);
        if (environment.gateway().isPresent() && gatewayTrouble.isEmpty()) {
            closing(Gateway.start(
                    vertx,
                    environment.gateway().get(),
                    new AgentInlet(member, feed, assignments, relay, evidence, refusals, addresses),
                    new CertificateExpiryEvents("gateway", journal, metrics::certificate, clock),
                    environment
                            .issuer()
                            .map(any -> new Gateway.Issuing(
                                    environment.alone() ? Optional.of(server.enrolments()) : Optional.empty(),
                                    server::renewed)),
                    clock));
        }
        if (!environment.receivers().none()) {
            notifier.start();
        }
        closing(new CanaryDrills(new CanaryDrills.Ports(
                        loop::view,
                        store.drills(),
                        store.interventions()::forSteering,
                        providers,
                        resolver,
                        writes,
                        journal,
                        clock,
                        environment.owner())))
                .start();
        closing(new TrialRecorder(loop::view, feed, store.decisions())).start();
        if (purpose == Purpose.SERVICE) {
            closing(new RepeatingThread("drill-schedules", server.drillScheduler()))
                    .start();
        }
        configuration.report(started, journal);
        vantages.start(seen -> {
            loop.reload(seen);
            thread.wake();
        });
        ConfigFile file = new ConfigFile(environment.startFile(), environment.lastGood());
        boolean first = configuredByApi() && !Files.exists(environment.lastGood());
        Consumer<ConfigFile.Content> keep =
                content -> file.keep(content).ifPresent(trouble -> configuration.kept(trouble, journal));
        if (started instanceof StartConfiguration.OnCurrent && !first) {
            keep.accept(started.seen());
        }
        ConfigWatch watch = watch(file, started, store.configurations(), new ConfigWatch.Listener() {
            @Override
            public ConfigWatch.Outcome changed(ConfigResult reading, ConfigFile.Content content, boolean edited) {
                ConfigResult checked = ConfigEdit.withTypeWarnings(reading, loop.view());
                return configuration.next(checked, content, edited, holdsUsers(store.plans()), journal, next -> {
                    purpose.admit(next);
                    providers.take(next);
                    publicDns.setZones(Providers.zonesElsewhere(next));
                    copies.updateZones();
                    assignments.take(next);
                    signals.take(next);
                    journal.setNames(next.names().size());
                    vantages.take(next);
                    keep.accept(content);
                });
            }

            @Override
            public void notNoted(Problem why) {
                configuration.kept(why, journal);
            }
        });
        configuration.connect(watch);
        configuration.readFrom(environment.config());
        if (configuredByApi()) {
            Configurations kept = store.configurations();
            if (started.seen() instanceof ConfigFile.Content.Text text) {
                kept.useLocalCopy(text.text());
            }
            kept.onDamage(damaged -> configuration.damaged(damaged.map(one -> damageSentence(one, kept)), journal));
        }
        Runnable begin = () -> {
            if (configuredByApi()) {
                // Before the first round, because the copy that this process started with may be outdated.
                watch.catchUp();
            }
            watch.start();
            thread.start();
        };
        if (first) {
            // The file may be as old as the installation, so steering starts only after the store has been read.
            store.configurations().whenKnown(() -> {
                keep.accept(started.seen());
                begin.run();
            });
        } else {
            begin.run();
        }
    }

    /** Creates the gateway's certificate, and renews it in time. Steering goes on if the disk is full or damaged. */
    private void keepRenewed(OwnCertificates certificates, Vertx vertx) {
        Optional<String> failure = Optional.empty();
        try {
            certificates.update(List.of(), clock.instant());
        } catch (IOException failed) {
            LOG.error("The gateway's certificate cannot be renewed: {}", FailureText.of(failed));
            failure = Optional.of(FailureText.of(failed));
        }
        if (new TlsFiles(vertx, certificates.gateway()).changed().orElseThrow() instanceof TlsFiles.Reading.Bad bad) {
            gatewayTrouble = Optional.of("Agents cannot connect, because the gateway has no usable certificate: "
                    + failure.orElse(bad.sentence()) + ". Correct this, then restart the controller");
        }
        vertx.setPeriodic(
                OwnCertificates.CHECKED_EVERY.toMillis(),
                any -> vertx.executeBlocking(() -> {
                            certificates.update(List.of(), clock.instant());
                            return true;
                        })
                        .onFailure(failed ->
                                LOG.warn("The gateway's certificate cannot be renewed: {}", FailureText.of(failed))));
    }

    private Optional<Enrolling> enrolling(PrivateKey linkKey, Store store) {
        return environment
                .issuer()
                .flatMap(files -> environment
                        .gateway()
                        .map(gateway -> new Enrolling(
                                new VantageIssuer(files, gateway.tls(), linkKey),
                                environment
                                                .leadership()
                                                .separateStoresWarning(environment.store())
                                                .isPresent()
                                        ? Optional.empty()
                                        : Optional.of(store.enrolledKeys()::put),
                                environment.alone()
                                        ? Optional.of(new OwnGateway(
                                                gateway.bind(), gateway.tls(), environment.ownCertificates()))
                                        : Optional.empty())));
    }

    private String damageSentence(Configurations.Damaged damaged, Configurations kept) {
        return damaged.sentence()
                + (kept.newest().isPresent() || Files.exists(environment.lastGood())
                        ? ". Until then the last good configuration stays in force"
                        : ". Until then this controller steers nothing, because it has no earlier configuration");
    }

    private boolean configuredByApi() {
        return environment.configFrom() == Environment.ConfigFrom.API;
    }

    /**
     * Opens the providers of the configuration. If no adapter can be created for one of them, the configuration is
     * rejected although it is valid, so that an older one can be tried.
     */
    private static void openProviders(Providers providers, Spec spec) throws RefusedConfigurationException {
        try {
            providers.take(spec);
        } catch (IllegalArgumentException refused) {
            throw new RefusedConfigurationException(refused);
        }
    }

    /** Whether a target has a published share. True for names without a known plan. */
    private static Predicate<TargetId> holdsUsers(PlanStore plans) {
        return target -> Optional.ofNullable(plans.all().get(target.name()))
                .flatMap(PlanStore.Memory::publication)
                .map(published -> published.plan().uses(target.cdn()))
                .orElse(true);
    }

    private ConfigWatch watch(
            ConfigFile file, StartConfiguration started, Configurations kept, ConfigWatch.Listener listener) {
        ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("config-watch").factory());
        open.push(scheduler::shutdownNow);
        return closing(
                configuredByApi()
                        ? ConfigWatch.elsewhere(
                                file,
                                // Until the store has been read, the configuration of the start stays in force.
                                () -> kept.newest()
                                        .map(newest -> ConfigFile.Content.of(newest.text()))
                                        .orElse(started.seen()),
                                started,
                                listener,
                                scheduler)
                        : new ConfigWatch(file, started, listener, scheduler));
    }

    private static ClusterFeed.Watcher watcher(Wakeup wakeup, ReportTap tap, OtherClocks clocks) {
        return new ClusterFeed.Watcher() {
            @Override
            public void changed() {
                wakeup.run();
            }

            @Override
            public void accepted(ReceivedReport received, Assignment assignment) {
                tap.accepted(received, assignment);
            }

            @Override
            public void signed(VantageId vantage, Instant time) {
                clocks.seen(OtherClocks.Role.VANTAGE, vantage.value(), time);
            }
        };
    }

    private <T extends AutoCloseable> T closing(T part) {
        open.push(part);
        return part;
    }

    static String version() {
        String version = Controller.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }

    /** Closes all parts, the newest first. A part that fails to close does not prevent closing the others. */
    @Override
    public void close() {
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Exception failed) {
                System.err.println("trimtab-controller: error while shutting down: " + failed);
            }
        }
    }

    private List<String> troubles(
            Store store,
            ClusterMember member,
            AssignmentPublisher assignments,
            EmbeddedZoneReplication copies,
            Providers providers,
            KnownAgents vantages,
            ClockWatch clocks) {
        List<String> troubles = new ArrayList<>(configuration.troubles());
        member.trouble().ifPresent(troubles::add);
        assignments.trouble().ifPresent(troubles::add);
        gatewayTrouble.ifPresent(troubles::add);
        environment.leadership().separateStoresWarning(environment.store()).ifPresent(troubles::add);
        store.state().trouble().ifPresent(troubles::add);
        troubles.addAll(copies.troubles().sentences());
        troubles.addAll(providers.troubles());
        troubles.addAll(vantages.troubles());
        clocks.trouble().ifPresent(troubles::add);
        return troubles;
    }

    /** A notifier that has not started yet. It reads the newest round, drills, foreign writes and emergency sign-ins. */
    private Notifier notifier(
            ControlLoop loop,
            Store store,
            EventJournal journal,
            SignIn signIn,
            Metrics metrics,
            Notifier.Network network)
            throws IOException {
        Notifier.Sources sources = new Notifier.Sources(
                loop::view,
                () -> store.drills().all(),
                () -> Stream.concat(journal.foreignWrites(clock.instant()).stream(), signIn.emergency().uses().stream())
                        .toList(),
                signIn.emergency()::usesHere,
                store.notifications());
        Notifier notifier = new Notifier(environment.receivers(), network, sources, journal, metrics::notified, clock);
        if (!environment.receivers().none()) {
            metrics.notificationsWaiting(notifier::waiting);
        }
        return notifier;
    }

    /** Forwards events to a receiver that is created later. */
    private static final class EventRelay implements EventSink {
        private volatile EventSink target = event -> {};

        @Override
        public void accept(Event event) {
            target.accept(event);
        }
    }

    /** Wakes the control loop, which is created later. */
    private static final class Wakeup implements Runnable {
        private volatile Runnable target = () -> {};

        void connect(LoopThread thread) {
            target = thread::wake;
        }

        @Override
        public void run() {
            target.run();
        }
    }
}
