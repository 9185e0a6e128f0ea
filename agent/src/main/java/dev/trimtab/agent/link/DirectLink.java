package dev.trimtab.agent.link;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.ClientConnectionStrategyConfig.ReconnectMode;
import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.core.DistributedObjectEvent;
import com.hazelcast.core.DistributedObjectListener;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryUpdatedListener;
import com.hazelcast.topic.ITopic;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Report;
import dev.trimtab.link.message.AgentLink;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.ProbeEvidence;
import dev.trimtab.link.message.ProbeRequest;
import dev.trimtab.link.message.Suspicion;
import java.net.InetSocketAddress;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects to the controllers as a Hazelcast client. For agents inside the controllers' trusted network. Received
 * messages must carry the controller's signature; sent messages are signed by the agent.
 */
public final class DirectLink implements AgentLink {
    /**
     * Addresses and keys of the link.
     *
     * @param members addresses of controllers; one reachable member is enough
     * @param key the agent's own Ed25519 key
     * @param controllerKey key that verifies assignments and suspicions
     */
    public record Settings(
            VantageId vantage,
            List<InetSocketAddress> members,
            String clusterName,
            PrivateKey key,
            PublicKey controllerKey) {
        public Settings {
            members = List.copyOf(members);
        }
    }

    /** A report is obsolete when the next one is due. */
    static final long REPORT_TIMEOUT_MILLIS = 2000;

    /** Delay between attempts to open the maps after a connection is lost again. */
    private static final Duration ATTACH_RETRY = Duration.ofMillis(500);

    /** The assignment is also fetched at this interval, in case a change notification was lost. */
    private static final Duration REFRESH_EVERY = Duration.ofSeconds(5);

    private static final String ASSIGNMENTS = "assignments";
    private static final String SUSPICIONS = "suspicions";

    private static final Logger LOG = LoggerFactory.getLogger(DirectLink.class);

    private final Settings settings;
    private final HazelcastInstance client;
    private final MessageSigner sealing;
    private final Inbox inbox;

    private volatile @Nullable IMap<String, byte[]> reports;
    private volatile @Nullable ITopic<byte[]> suspicionsIn;
    private volatile @Nullable ITopic<byte[]> evidenceIn;
    // Used only on the link's own thread.
    private boolean listening;
    private boolean trying;

    private DirectLink(Settings settings, HazelcastInstance client) {
        this.settings = settings;
        this.client = client;
        this.sealing = new MessageSigner(settings.vantage(), settings.key(), InstantSource.system());
        this.inbox = new Inbox(settings.vantage(), settings.controllerKey());
    }

    /** Returns at once. Connects in the background and reconnects forever. */
    public static DirectLink connect(Settings settings) {
        HazelcastInstance client = HazelcastClient.newHazelcastClient(ClientSettings.of(settings));
        DirectLink link = new DirectLink(settings, client);
        client.getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleEvent.LifecycleState.CLIENT_CONNECTED) {
                link.inbox.later(link::attach);
            }
        });
        client.addDistributedObjectListener(link.new Losses());
        link.inbox.later(link::refresh);
        return link;
    }

    @Override
    public boolean report(Report report) {
        IMap<String, byte[]> map = reports;
        Optional<Assignment> assignment = inbox.assignment(report.assignment());
        if (map == null || assignment.isEmpty()) {
            return false;
        }
        byte[] sealed = sealing.report(report, assignment.get());
        try {
            map.setAsync(settings.vantage().value(), sealed)
                    .toCompletableFuture()
                    .get(REPORT_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException | ExecutionException | HazelcastException | IllegalStateException notArrived) {
            LOG.debug("report {} was not delivered: {}", report.sequence(), notArrived.toString());
            return false;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void onAssignment(Consumer<Assignment> listener) {
        inbox.onAssignment(listener);
    }

    @Override
    public void suspect(Suspicion suspicion) {
        ITopic<byte[]> topic = suspicionsIn;
        if (topic == null) {
            return;
        }
        try {
            topic.publishAsync(sealing.suspicion(suspicion));
        } catch (HazelcastException | IllegalStateException notArrived) {
            // The other agents notice the failure with their next regular probe.
            LOG.debug("suspicion for {} was not sent: {}", suspicion.target(), notArrived.toString());
        }
    }

    @Override
    public void onSuspicion(Consumer<Suspicion> listener) {
        inbox.onSuspicion(listener);
    }

    @Override
    public void show(ProbeEvidence evidence) {
        ITopic<byte[]> topic = evidenceIn;
        if (topic == null) {
            return;
        }
        try {
            topic.publishAsync(sealing.evidence(evidence));
        } catch (HazelcastException | IllegalStateException notArrived) {
            // No decision depends on evidence.
            LOG.debug("evidence of {} was not sent: {}", evidence.result().check(), notArrived.toString());
        }
    }

    @Override
    public void onProbeRequest(Consumer<ProbeRequest> listener) {
        inbox.onProbeRequest(listener);
    }

    @Override
    public void close() {
        inbox.close();
        client.shutdown();
    }

    private void refresh() {
        attach();
        inbox.after(REFRESH_EVERY, this::refresh);
    }

    /**
     * Opens the maps, registers the listeners once and fetches the assignment. Runs after every (re)connection, which
     * may lead to a new cluster.
     */
    private void attach() {
        try {
            IMap<String, Object> map = client.getMap(ASSIGNMENTS);
            if (!listening) {
                ITopic<Object> suspicions = client.getTopic(SUSPICIONS);
                map.addEntryListener(new Changes(), settings.vantage().value(), true);
                suspicions.addMessageListener(message ->
                        inbox.later(() -> bytes(message::getMessageObject).ifPresent(inbox::receive)));
                listening = true;
            }
            reports = client.getMap("reports");
            suspicionsIn = client.getTopic("suspicions-in");
            evidenceIn = client.getTopic("evidence-in");
            Object sealed = map.getAsync(settings.vantage().value())
                    .toCompletableFuture()
                    .get(REPORT_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            if (sealed instanceof byte[] bytes) {
                inbox.assigned(bytes);
            }
        } catch (TimeoutException | ExecutionException | HazelcastException | IllegalStateException offline) {
            LOG.debug("no controller reachable yet: {}", offline.toString());
            if (!trying && client.getLifecycleService().isRunning()) {
                // Only one retry is pending at a time.
                trying = true;
                inbox.after(ATTACH_RETRY, () -> {
                    trying = false;
                    attach();
                });
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Controllers send byte arrays. Values of any other type come from other clients of the cluster and are ignored.
     */
    private static Optional<byte[]> bytes(Supplier<Object> value) {
        try {
            return value.get() instanceof byte[] bytes ? Optional.of(bytes) : Optional.empty();
        } catch (HazelcastException unreadable) {
            LOG.debug("ignored a value that no controller sent: {}", unreadable.toString());
            return Optional.empty();
        }
    }

    /** Passes values to the link's thread, because Hazelcast's threads must not wait for listeners. */
    private final class Changes implements EntryAddedListener<String, Object>, EntryUpdatedListener<String, Object> {
        @Override
        public void entryAdded(EntryEvent<String, Object> event) {
            changed(event);
        }

        @Override
        public void entryUpdated(EntryEvent<String, Object> event) {
            changed(event);
        }

        private void changed(EntryEvent<String, Object> event) {
            inbox.later(() -> bytes(event::getValue).ifPresent(inbox::assigned));
        }
    }

    /** When a distributed object is destroyed, its listeners are lost. Registers them again. */
    private final class Losses implements DistributedObjectListener {
        @Override
        public void distributedObjectCreated(DistributedObjectEvent event) {
            // Nothing to do: the link creates the objects that it needs.
        }

        @Override
        public void distributedObjectDestroyed(DistributedObjectEvent event) {
            String name = String.valueOf(event.getObjectName());
            if (name.equals(ASSIGNMENTS) || name.equals(SUSPICIONS)) {
                inbox.later(() -> {
                    listening = false;
                    attach();
                });
            }
        }
    }

    /** Settings of the Hazelcast client: it detects a lost member quickly and reconnects forever. */
    private static final class ClientSettings {
        private ClientSettings() {}

        static ClientConfig of(DirectLink.Settings settings) {
            ClientConfig config = new ClientConfig();
            config.setClusterName(settings.clusterName());
            config.setInstanceName("vantage-" + settings.vantage() + "-" + System.identityHashCode(config));
            settings.members()
                    .forEach(member ->
                            config.getNetworkConfig().addAddress(member.getHostString() + ":" + member.getPort()));
            config.getNetworkConfig().setConnectionTimeout(2000);
            config.getConnectionStrategyConfig()
                    .setAsyncStart(true)
                    .setReconnectMode(ReconnectMode.ASYNC)
                    .getConnectionRetryConfig()
                    .setInitialBackoffMillis(200)
                    .setMaxBackoffMillis(2000)
                    .setMultiplier(1.5)
                    .setJitter(0.2)
                    .setClusterConnectTimeoutMillis(-1);
            config.setProperty("hazelcast.logging.type", "slf4j");
            config.setProperty("hazelcast.phone.home.enabled", "false");
            config.setProperty("hazelcast.discovery.enabled", "false");
            config.setProperty("hazelcast.client.statistics.enabled", "false");
            config.setProperty("hazelcast.client.heartbeat.interval", "1000");
            config.setProperty("hazelcast.client.heartbeat.timeout", "3000");
            config.setProperty("hazelcast.client.operation.backup.timeout.millis", "500");
            config.setProperty("hazelcast.client.invocation.timeout.seconds", "10");
            config.getMetricsConfig().setEnabled(false);
            closed(config);
            return config;
        }

        /**
         * Only byte arrays are deserialized. Objects of other classes, which anybody with access to the cluster could store
         * in a map, are rejected.
         */
        private static void closed(ClientConfig config) {
            config.getSerializationConfig()
                    .setJavaSerializationFilterConfig(only("com.hazelcast.core", "com.hazelcast.spi.exception"));
            config.getSerializationConfig()
                    .getCompactSerializationConfig()
                    .setZeroConfigFilter(only("dev.trimtab.none"));
        }

        private static JavaSerializationFilterConfig only(String... packages) {
            return new JavaSerializationFilterConfig()
                    .setDefaultsDisabled(true)
                    .setWhitelist(new ClassFilter().addPackages(packages));
        }
    }
}
