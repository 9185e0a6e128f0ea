package dev.trimtab.controller.cluster;

import com.hazelcast.core.DistributedObjectEvent;
import com.hazelcast.core.DistributedObjectListener;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.OutOfMemoryHandler;
import com.hazelcast.map.IMap;
import com.hazelcast.topic.ITopic;
import dev.trimtab.core.name.HostAndPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This controller's Hazelcast member. Maps and topics contain only signed bytes; data without a valid signature is
 * ignored.
 *
 * <p>After a partition, Hazelcast can leave a member whose calls to the others never end. Such a member is restarted,
 * because its controller would stay without reports.
 *
 * <p>Any client that reaches the port can shut the member down, destroy its objects or fill its heap. Therefore a
 * maintenance task removes foreign objects, renews lost subscriptions and restarts a member that was shut down. A
 * member that fills the process's heap is shut down for a while: a controller without reports is better than a crashed
 * one.
 */
public final class ClusterMember implements AutoCloseable {
    static final String REPORTS = "reports";
    static final String ASSIGNMENTS = "assignments";
    static final String ZONES = "zones";
    static final String CONTROLLERS = "controllers";
    static final String SUSPICIONS_IN = "suspicions-in";
    static final String SUSPICIONS = "suspicions";
    static final String EVIDENCE_IN = "evidence-in";

    /** The names of all maps in use. */
    static final Set<String> MAPS = Set.of(REPORTS, ASSIGNMENTS, ZONES, CONTROLLERS);

    static final Set<String> TOPICS = Set.of(SUSPICIONS_IN, SUSPICIONS, EVIDENCE_IN);

    /** The interval of the maintenance task. */
    static final Duration MAINTAIN_EVERY = Duration.ofSeconds(1);

    /**
     * A call to all members may take this many maintenance cycles. Hazelcast removes a lost member after 5 s, and its
     * partitions have a new owner after 6 s.
     */
    private static final int CALL_CYCLES_MAX = 20;

    private static final String CHECK_CLIENTS = "Check which clients can reach its port.";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterMember.class);

    /**
     * The member's own address and the members to join.
     *
     * @param bind the address and port of this member; if the port is in use, the start fails instead of trying the
     *     next one
     * @param reachedAt the address that it tells other members and agents; empty for the one it listens on
     * @param others addresses of the other members, best left unresolved; empty for a single controller
     * @param pods finds the other members on Kubernetes instead
     */
    public record Settings(
            InetSocketAddress bind,
            Optional<InetSocketAddress> reachedAt,
            List<InetSocketAddress> others,
            Optional<ServicePods> pods,
            String clusterName) {
        public Settings {
            others = List.copyOf(others);
        }

        /** The members that should be reachable, for messages; empty for a single controller. */
        private String expected() {
            return Stream.concat(
                            others.stream().map(HostAndPort::of),
                            pods.stream().map(found -> "the pods of service " + found.service()))
                    .collect(Collectors.joining(", "));
        }
    }

    private final Settings settings;
    private final RestartBackoff restarts = new RestartBackoff();
    private final HeapMonitor heap = new HeapMonitor();
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService maintenance = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("cluster-maintenance").factory());
    private volatile @Nullable HazelcastInstance instance;
    private volatile Optional<String> trouble = Optional.empty();
    private volatile boolean closing;
    /** A call that every member must answer. Used by the maintenance thread only. */
    private CompletableFuture<Integer> call = CompletableFuture.completedFuture(0);

    /** For how many cycles the call has waited. Cycles instead of time, so that a suspended process counts for one. */
    private int callCycles;

    private ClusterMember(Settings settings, HazelcastInstance instance) {
        this.settings = settings;
        this.instance = instance;
    }

    /**
     * Starts the member, which takes some seconds.
     *
     * @throws IOException with one sentence for the operator when the member cannot listen
     */
    public static ClusterMember start(Settings settings) throws IOException {
        String where = HostAndPort.of(settings.bind());
        if (settings.bind().isUnresolved()) {
            throw new IOException("cannot listen for the cluster on " + where + ": the host name cannot be resolved");
        }
        try (ServerSocket probe = new ServerSocket()) {
            // Check the port first, because Hazelcast would log stack traces.
            probe.setReuseAddress(true);
            probe.bind(settings.bind());
        } catch (BindException taken) {
            throw new IOException("cannot listen for the cluster on " + where + ": " + taken.getMessage(), taken);
        }
        try {
            ClusterMember member = new ClusterMember(settings, launch(settings));
            Hazelcast.setOutOfMemoryHandler(member.new RestartOnFullHeap());
            member.warnOfGuessedAddress();
            member.watchDestruction();
            member.maintenance.scheduleWithFixedDelay(
                    member::maintain, MAINTAIN_EVERY.toMillis(), MAINTAIN_EVERY.toMillis(), TimeUnit.MILLISECONDS);
            return member;
        } catch (HazelcastException | IllegalStateException refused) {
            throw new IOException("cannot listen for the cluster on " + where + ": " + refused.getMessage(), refused);
        }
    }

    /**
     * Joins the other members. Hazelcast refuses one with another minor version of the library, which would stop every rolling
     * update. So a refused member starts alone, and merges with the others when they have its version.
     */
    private static HazelcastInstance launch(Settings settings) {
        try {
            return Hazelcast.newHazelcastInstance(ClusterConfig.of(settings));
        } catch (IllegalStateException refused) {
            if (settings.expected().isEmpty()) {
                throw refused;
            }
            LOG.warn(
                    "Cannot join the other controllers ({}). During an update, they may have another version of Hazelcast."
                            + " This controller starts without them and joins them as soon as it can",
                    refused.getMessage());
            return ClusterConfig.startAlone(settings);
        }
    }

    private void warnOfGuessedAddress() {
        if (settings.bind().getAddress().isAnyLocalAddress()
                && settings.reachedAt().isEmpty()) {
            LOG.warn(
                    "TRIMTAB_CLUSTER names no address of this machine, so other controllers and agents are told to connect to"
                            + " {}, which is a guess. Set TRIMTAB_CLUSTER_PUBLIC to the address that they can reach",
                    HostAndPort.of(localAddress()));
        }
    }

    /** @throws IllegalStateException while no member is running; callers retry in their next cycle */
    private HazelcastInstance running() {
        HazelcastInstance now = instance;
        if (now == null) {
            throw new IllegalStateException("the cluster member is restarting");
        }
        return now;
    }

    IMap<String, byte[]> reports() {
        return running().getMap(REPORTS);
    }

    IMap<String, byte[]> assignments() {
        return running().getMap(ASSIGNMENTS);
    }

    /** The content of the embedded zones, authenticated with the controllers' MAC. */
    IMap<String, byte[]> zones() {
        return running().getMap(ZONES);
    }

    /** The state of each controller, authenticated with the MAC. The key is the member's address. */
    IMap<String, byte[]> controllers() {
        return running().getMap(CONTROLLERS);
    }

    /** The address of this member as the others see it. */
    InetSocketAddress localAddress() {
        return running().getCluster().getLocalMember().getSocketAddress();
    }

    /** The addresses of the other members. */
    List<InetSocketAddress> others() {
        return running().getCluster().getMembers().stream()
                .filter(member -> !member.localMember())
                .map(member -> member.getSocketAddress())
                .toList();
    }

    /** Whether every controller in the cluster has this attribute; false while the member is down. */
    boolean allHave(String attribute) {
        HazelcastInstance now = instance;
        try {
            return now != null
                    && now.getCluster().getMembers().stream().allMatch(one -> one.getAttribute(attribute) != null);
        } catch (HazelcastException | IllegalStateException ended) {
            return false;
        }
    }

    /** Whether this member is the oldest one. All members agree on that. */
    boolean oldest() {
        HazelcastInstance now = instance;
        try {
            return now != null
                    && now.getCluster().getMembers().iterator().next().localMember();
        } catch (HazelcastException | IllegalStateException ended) {
            return false;
        }
    }

    /** Suspicions from agents, signed by them. */
    ITopic<byte[]> suspicionsIn() {
        return running().getTopic(SUSPICIONS_IN);
    }

    /** Probe evidence from agents, signed by them. */
    ITopic<byte[]> evidenceIn() {
        return running().getTopic(EVIDENCE_IN);
    }

    /** Suspicions and probe requests for agents, signed by the controller. */
    ITopic<byte[]> suspicions() {
        return running().getTopic(SUSPICIONS);
    }

    /** The number of controllers in the cluster, including this one; 0 while the member is down. */
    public int members() {
        HazelcastInstance now = instance;
        try {
            return now == null ? 0 : now.getCluster().getMembers().size();
        } catch (HazelcastException | IllegalStateException ended) {
            return 0;
        }
    }

    /** The member's problem in one sentence; empty if there is none. */
    public Optional<String> trouble() {
        if (trouble.isPresent() || settings.expected().isEmpty() || members() > 1) {
            return trouble;
        }
        return Optional.of("No other controller is reachable through the cluster (expected: " + settings.expected()
                + "). Start the others, or repair the network between them: see runbook controller-down");
    }

    /** Calls the listener for each entry that is written from now on. The subscription survives the loss of the map. */
    Subscription.Registration onEntry(String map, Subscription.Listener listener) {
        return subscribe(new Subscription.OfMap(map, listener));
    }

    /** Calls the listener for each message. */
    Subscription.Registration onMessage(String topic, Subscription.Listener listener) {
        return subscribe(new Subscription.OfTopic(topic, listener));
    }

    private Subscription.Registration subscribe(Subscription subscription) {
        subscriptions.add(subscription);
        HazelcastInstance now = instance;
        if (now != null) {
            renew(now, subscription);
        }
        return () -> {
            subscriptions.remove(subscription);
            subscription.end();
        };
    }

    /**
     * Removes all other keys from a map. A map with far too many entries or with unreadable keys is destroyed; its
     * valid entries are written again within seconds.
     */
    void keepOnly(String map, Set<String> keys) {
        HazelcastInstance now = instance;
        if (now == null) {
            return;
        }
        IMap<Object, Object> held = now.getMap(map);
        int size = held.size();
        if (size <= keys.size() && size >= 0) {
            return;
        }
        try {
            if (size <= 2 * keys.size() + 64) {
                for (Object key : held.keySet()) {
                    if (!(key instanceof String text) || !keys.contains(text)) {
                        held.delete(key);
                    }
                }
                return;
            }
            LOG.warn("Map {} has {} entries instead of {}: deleting all of them", map, size, keys.size());
        } catch (HazelcastException | IllegalStateException | ClassCastException unreadable) {
            LOG.warn("Map {} contains foreign keys ({}): deleting all entries", map, unreadable.toString());
        }
        held.destroy();
    }

    @Override
    public void close() {
        closing = true;
        maintenance.shutdownNow();
        HazelcastInstance now = instance;
        instance = null;
        if (now != null) {
            now.getLifecycleService().terminate();
        }
    }

    private void maintain() {
        if (closing) {
            return;
        }
        try {
            HazelcastInstance now = instance;
            if (now == null || !now.getLifecycleService().isRunning()) {
                restart();
                return;
            }
            if (heap.full()) {
                shutDown("its maps and messages filled " + heap.description(), CHECK_CLIENTS);
                return;
            }
            if (unanswered(now)) {
                shutDown("its calls to the other members did not end", "Check the network between the controllers.");
                return;
            }
            now.getDistributedObjects().stream()
                    .filter(object -> !ours(object.getServiceName(), object.getName()))
                    .forEach(foreign -> {
                        LOG.warn(
                                "Destroying foreign cluster object {} {}", foreign.getServiceName(), foreign.getName());
                        foreign.destroy();
                    });
            subscriptions.forEach(subscription -> renew(now, subscription));
        } catch (RuntimeException | Error troubled) {
            // Catch everything: the maintenance must run again in a second.
            LOG.warn("Maintenance of the cluster member failed: {}", troubled.toString());
        }
    }

    /** Whether the other members have not answered for too long. Failed calls count as answered: the next one decides. */
    private boolean unanswered(HazelcastInstance now) {
        if (call.isDone()) {
            callCycles = 0;
            call = CompletableFuture.supplyAsync(() -> now.getMap(CONTROLLERS).size(), Thread::startVirtualThread);
            return false;
        }
        callCycles++;
        return callCycles > CALL_CYCLES_MAX;
    }

    private static boolean ours(String service, String name) {
        return switch (service) {
            case "hz:impl:mapService" -> MAPS.contains(name);
            case "hz:impl:topicService" -> TOPICS.contains(name);
            default -> name.startsWith("__");
        };
    }

    private static void renew(HazelcastInstance now, Subscription subscription) {
        try {
            subscription.renew(now);
        } catch (HazelcastException | IllegalStateException notNow) {
            LOG.debug("cannot subscribe to {}: {}", subscription.object(), notNow.toString());
        }
    }

    /** Destroying an object removes its listeners. They are registered again at once. */
    private void watchDestruction() {
        running().addDistributedObjectListener(new DistributedObjectListener() {
            @Override
            public void distributedObjectCreated(DistributedObjectEvent event) {
                // Foreign objects are removed in the next cycle.
            }

            @Override
            public void distributedObjectDestroyed(DistributedObjectEvent event) {
                String name = String.valueOf(event.getObjectName());
                subscriptions.stream()
                        .filter(subscription -> subscription.object().equals(name))
                        .forEach(Subscription::lost);
                try {
                    maintenance.execute(ClusterMember.this::maintain);
                } catch (RejectedExecutionException closed) {
                    LOG.trace("closed already");
                }
            }
        });
    }

    /** Shuts the member down and discards its data. It is restarted after a pause. */
    private void shutDown(String why, String advice) {
        HazelcastInstance now = instance;
        instance = null;
        call = CompletableFuture.completedFuture(0);
        restarts.ended();
        String sentence = "The cluster member was shut down: " + why + ". Until it restarts in "
                + restarts.pause().toSeconds() + " s, no reports arrive and nothing is written. " + advice;
        trouble = Optional.of(sentence);
        if (now != null) {
            now.getLifecycleService().terminate();
        }
        LOG.error("{}", sentence);
    }

    private void restart() {
        HazelcastInstance ended = instance;
        if (ended != null) {
            shutDown("a client shut it down", CHECK_CLIENTS);
        }
        if (!restarts.due()) {
            return;
        }
        HazelcastInstance fresh = launch(settings);
        if (closing) {
            fresh.getLifecycleService().terminate();
            return;
        }
        instance = fresh;
        trouble = Optional.empty();
        watchDestruction();
        subscriptions.forEach(subscription -> renew(fresh, subscription));
        LOG.warn("The cluster member was restarted");
    }

    /** Replaces Hazelcast's reaction to a full heap, which would shut the member down for good. */
    private final class RestartOnFullHeap extends OutOfMemoryHandler {
        @Override
        public void onOutOfMemory(OutOfMemoryError full, HazelcastInstance[] members) {
            try {
                maintenance.execute(() -> {
                    if (instance != null && !closing) {
                        shutDown("the heap was full", CHECK_CLIENTS);
                    }
                });
            } catch (RejectedExecutionException closed) {
                LOG.trace("closed already");
            }
        }
    }
}
