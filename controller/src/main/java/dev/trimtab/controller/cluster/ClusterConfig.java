package dev.trimtab.controller.cluster;

import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.config.EvictionConfig;
import com.hazelcast.config.EvictionPolicy;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.ListConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MaxSizePolicy;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.QueueConfig;
import com.hazelcast.config.RingbufferConfig;
import com.hazelcast.config.SetConfig;
import com.hazelcast.config.TcpIpConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.trimtab.core.name.HostAndPort;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * The configuration of the Hazelcast member: fast failure detection, unused features disabled, and limits on what
 * unauthorised clients can store. The community edition cannot reject clients, so {@link ClusterMember} cleans up what
 * they leave.
 */
final class ClusterConfig {
    /** Attribute of members that understand reports on sorry pages. The first versions lack it. */
    static final String PROBES_SORRY_PAGES = "trimtab.probes-sorry-pages";

    /** Attribute of members that understand reports of agents that share names in several teams. */
    static final String DIVIDES_AMONG_TEAMS = "trimtab.divides-among-teams";

    /**
     * Size limit of each map on one member, in megabytes. Assignments of 30 agents with 5 000 checks stay below it.
     */
    private static final int MAP_MEGABYTES_MAX = 48;

    private static final int EVENT_THREADS = 5;

    /**
     * Limit of events that wait for one event thread. Our listeners handle one in less than a millisecond, and thirty
     * agents send some dozens a second, so this covers a pause of several seconds. Hazelcast's default of a million
     * events would fill the heap with reports of 64 KiB. Dropped reports, assignments and zones are sent again in the
     * next cycle; a dropped suspicion only delays detection.
     */
    static final int EVENTS_WAITING_MAX = 500;

    /** An address that no machine has, from the block for documentation (RFC 5737). */
    private static final String UNUSED_ADDRESS = "192.0.2.1";

    private ClusterConfig() {}

    static Config of(ClusterMember.Settings settings) {
        return of(settings, () -> true);
    }

    /** Starts a member that looks for the others only afterwards, as it does when the network between them was cut. */
    static HazelcastInstance startAlone(ClusterMember.Settings settings) {
        AtomicBoolean started = new AtomicBoolean();
        Config config = of(settings, started::get);
        TcpIpConfig listed = config.getNetworkConfig().getJoin().getTcpIpConfig();
        List<String> others = List.copyOf(listed.getMembers());
        listed.setMembers(List.of());
        HazelcastInstance instance = Hazelcast.newHazelcastInstance(config);
        started.set(true);
        listed.setMembers(others);
        return instance;
    }

    private static Config of(ClusterMember.Settings settings, BooleanSupplier looksForPods) {
        Config config = new Config();
        config.getMemberAttributeConfig()
                .setAttribute(PROBES_SORRY_PAGES, "true")
                .setAttribute(DIVIDES_AMONG_TEAMS, "true");
        config.setClusterName(settings.clusterName());
        config.getJetConfig().setEnabled(false);
        config.getMetricsConfig().setEnabled(false);
        config.getIntegrityCheckerConfig().setEnabled(false);
        properties(config);
        network(config.getNetworkConfig(), settings, looksForPods);
        config.setProperty(
                "hazelcast.discovery.enabled", Boolean.toString(settings.pods().isPresent()));
        boolean everywhere = settings.bind().getAddress().isAnyLocalAddress();
        config.setProperty("hazelcast.socket.bind.any", Boolean.toString(everywhere));
        if (!everywhere) {
            // Do not set Hazelcast's list of interfaces: it ignores every host name whose address is not in that list.
            config.setProperty(
                    "hazelcast.local.localAddress", settings.bind().getAddress().getHostAddress());
        }
        restrictAccess(config);
        limitSizes(config);
        return config;
    }

    /**
     * Measured: a lost member is removed after 5 s, its partitions have a new owner after 6 s, and calls stall for at
     * most 2 s.
     */
    private static void properties(Config config) {
        config.setProperty("hazelcast.logging.type", "slf4j");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.shutdownhook.enabled", "false");
        config.setProperty("hazelcast.diagnostics.enabled", "false");
        config.setProperty("hazelcast.event.thread.count", Integer.toString(EVENT_THREADS));
        // The capacity is for all threads together.
        config.setProperty("hazelcast.event.queue.capacity", Integer.toString(EVENT_THREADS * EVENTS_WAITING_MAX));
        // Publishing to a full queue blocks for this long per message, on a shared thread.
        config.setProperty("hazelcast.event.queue.timeout.millis", "20");
        config.setProperty("hazelcast.heartbeat.interval.seconds", "1");
        config.setProperty("hazelcast.max.no.heartbeat.seconds", "5");
        config.setProperty("hazelcast.merge.first.run.delay.seconds", "5");
        config.setProperty("hazelcast.merge.next.run.delay.seconds", "5");
        config.setProperty("hazelcast.operation.backup.timeout.millis", "1000");
        config.setProperty("hazelcast.operation.call.timeout.millis", "5000");
        config.setProperty("hazelcast.partition.backup.sync.interval", "2");
        config.setProperty("hazelcast.wait.seconds.before.join", "0");
    }

    private static void network(NetworkConfig network, ClusterMember.Settings settings, BooleanSupplier looksForPods) {
        network.setPort(settings.bind().getPort());
        settings.reachedAt().map(HostAndPort::of).ifPresent(network::setPublicAddress);
        network.setPortAutoIncrement(false);
        network.getJoin().getAutoDetectionConfig().setEnabled(false);
        network.getJoin().getMulticastConfig().setEnabled(false);
        network.getJoin().getTcpIpConfig().setEnabled(settings.pods().isEmpty());
        settings.pods()
                .ifPresent(pods -> network.getJoin()
                        .getDiscoveryConfig()
                        .addDiscoveryStrategyConfig(PodDiscovery.of(
                                () -> looksForPods.getAsBoolean() ? pods.addresses() : List.of(),
                                settings.bind().getPort())));
        // Use names instead of addresses: Hazelcast resolves them at each attempt, and the addresses of pods change.
        settings.others().forEach(other -> network.getJoin().getTcpIpConfig().addMember(HostAndPort.of(other)));
        network.getMemcacheProtocolConfig().setEnabled(false);
    }

    /**
     * Restricts access and deserialisation. Trimtab stores only strings and byte arrays; Java serialisation is allowed
     * only for the errors that members send each other.
     */
    private static void restrictAccess(Config config) {
        config.getManagementCenterConfig()
                .setScriptingEnabled(false)
                .setConsoleEnabled(false)
                .setDataAccessEnabled(false)
                .addTrustedInterface(UNUSED_ADDRESS);
        config.getSerializationConfig()
                .setJavaSerializationFilterConfig(allowOnly(new ClassFilter()
                        .addPackages(
                                "com.hazelcast.core", "com.hazelcast.spi.exception", "com.hazelcast.nio.serialization")
                        .addClasses(
                                "java.lang.Throwable",
                                "java.lang.Exception",
                                "java.lang.RuntimeException",
                                "java.lang.IllegalArgumentException",
                                "java.lang.IllegalStateException",
                                "java.lang.UnsupportedOperationException",
                                "java.lang.StackTraceElement",
                                "[Ljava.lang.StackTraceElement;",
                                "java.util.Collections$EmptyList",
                                "java.util.Collections$UnmodifiableList",
                                "java.util.Collections$UnmodifiableCollection",
                                "java.util.ArrayList")));
        config.getSerializationConfig()
                .getCompactSerializationConfig()
                .setZeroConfigFilter(allowOnly(new ClassFilter().addClasses("dev.trimtab.none")));
    }

    private static JavaSerializationFilterConfig allowOnly(ClassFilter allowed) {
        return new JavaSerializationFilterConfig().setDefaultsDisabled(true).setWhitelist(allowed);
    }

    private static void limitSizes(Config config) {
        for (String map : ClusterMember.MAPS) {
            config.addMapConfig(new MapConfig(map)
                    // Reports need no backup, because the next one replaces a lost one.
                    .setBackupCount(map.equals(ClusterMember.REPORTS) ? 0 : 1)
                    .setEvictionConfig(new EvictionConfig()
                            .setEvictionPolicy(EvictionPolicy.LRU)
                            .setMaxSizePolicy(MaxSizePolicy.USED_HEAP_SIZE)
                            .setSize(MAP_MEGABYTES_MAX)));
        }
        config.addMapConfig(new MapConfig("default")
                .setBackupCount(0)
                .setEvictionConfig(new EvictionConfig()
                        .setEvictionPolicy(EvictionPolicy.LRU)
                        .setMaxSizePolicy(MaxSizePolicy.USED_HEAP_SIZE)
                        .setSize(1)));
        config.addQueueConfig(new QueueConfig("default").setMaxSize(1).setBackupCount(0));
        config.addListConfig(new ListConfig("default").setMaxSize(1).setBackupCount(0));
        config.addSetConfig(new SetConfig("default").setMaxSize(1).setBackupCount(0));
        config.addRingBufferConfig(
                new RingbufferConfig("default").setCapacity(1).setBackupCount(0));
    }
}
