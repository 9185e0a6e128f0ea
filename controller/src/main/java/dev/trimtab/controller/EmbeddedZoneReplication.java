package dev.trimtab.controller;

import dev.trimtab.controller.cluster.AgentAddresses;
import dev.trimtab.controller.cluster.ClusterMac;
import dev.trimtab.controller.cluster.ClusterMember;
import dev.trimtab.controller.cluster.ClusterZoneSync;
import dev.trimtab.controller.cluster.PeerControllers;
import dev.trimtab.controller.cluster.StoreZoneSync;
import dev.trimtab.controller.cluster.ZoneSyncErrors;
import dev.trimtab.controller.publish.Providers;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.store.ZoneCopies;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the zones of the embedded DNS server between controllers, so that each one serves the leader's plan and
 * knows the other servers.
 *
 * <p>Each controller answers only from its own copy. Copies travel through the cluster and through the shared store, so
 * that answers depend on neither. They hold what the leader published, not what it planned: the store also has plans
 * that were never written, so followers must not publish those. Only the leader checks the fence. The others check the
 * MAC, whose key agents do not have, and the order of versions, so a replayed or restored copy has no effect. Retired
 * names stay as tombstones. Regular comparisons repair lost messages. AXFR would need another port and key.
 * So would asking the leader directly, and followers know its address only through the cluster.
 */
final class EmbeddedZoneReplication implements AutoCloseable {
    private final ZoneSyncErrors troubles = new ZoneSyncErrors();
    private volatile @Nullable PeerControllers peers;
    private volatile @Nullable ClusterZoneSync clusterSync;
    private volatile @Nullable StoreZoneSync storeSync;

    /**
     * @param store a second path for replication beside the cluster, if several controllers share the store
     * @param addresses of agents, which the controllers exchange
     * @return what is known about the other controllers
     */
    PeerControllers start(
            ClusterMember member,
            ClusterMac mac,
            Environment environment,
            Providers providers,
            Leadership leadership,
            Optional<ZoneCopies> store,
            AgentAddresses addresses) {
        ClusterZoneSync zones = new ClusterZoneSync(member, mac, environment.owner(), troubles, providers::zones);
        clusterSync = zones;
        zones.start();
        if (store.isPresent() && !environment.alone()) {
            StoreZoneSync sync = new StoreZoneSync(store.get(), mac, environment.owner(), troubles, providers::zones);
            storeSync = sync;
            sync.start();
        }
        PeerControllers others = new PeerControllers(
                member, mac, providers::listening, () -> leadership.lease().isPresent(), addresses, providers.clocks());
        peers = others;
        others.start();
        return others;
    }

    /** Errors of the replication. */
    ZoneSyncErrors troubles() {
        return troubles;
    }

    /** The addresses of the other controllers' DNS servers. */
    List<InetSocketAddress> servers() {
        PeerControllers known = peers;
        return known == null ? List.of() : known.servers();
    }

    /** Whether this controller publishes the assignments for its cluster. */
    boolean isPublisher() {
        PeerControllers known = peers;
        return known != null && known.isPublisher();
    }

    /** Takes over the zones of a new configuration. */
    void updateZones() {
        ClusterZoneSync zones = clusterSync;
        if (zones != null) {
            zones.updateZones();
        }
    }

    @Override
    public void close() {
        PeerControllers known = peers;
        if (known != null) {
            known.close();
        }
        StoreZoneSync sync = storeSync;
        if (sync != null) {
            sync.close();
        }
        ClusterZoneSync zones = clusterSync;
        if (zones != null) {
            zones.close();
        }
    }
}
