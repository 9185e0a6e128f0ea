package dev.trimtab.controller.cluster;

import dev.trimtab.core.name.VantageId;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * The address from which each agent connects, as seen by the gateways of all controllers. The last address stays
 * known while an agent is disconnected, so that a short interruption does not change which agents share a network.
 */
public final class AgentAddresses {
    /**
     * Length of an IPv6 site prefix (RFC 6177) in bytes. Only the prefix is compared, because each machine of a site
     * has its own address.
     */
    private static final int SITE_BYTES = 8;

    private final Predicate<InetAddress> isPublic;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    // The fields below are guarded by this object's lock.
    private final SortedMap<VantageId, String> known = new TreeMap<>();
    private final Map<VantageId, Integer> here = new HashMap<>();

    public AgentAddresses() {
        this(AgentAddresses::isPublicAddress);
    }

    /**
     * @param isPublic which addresses identify a network; the address of an own proxy does not, because many networks
     *     can be behind it
     */
    AgentAddresses(Predicate<InetAddress> isPublic) {
        this.isPublic = isPublic;
    }

    /**
     * Whether an address is public. Private, shared (RFC 6598) and local addresses belong to own proxies and NAT
     * devices.
     */
    static boolean isPublicAddress(InetAddress address) {
        byte[] bytes = address.getAddress();
        boolean ours = address.isAnyLocalAddress()
                || address.isLoopbackAddress()
                || address.isLinkLocalAddress()
                || address.isSiteLocalAddress()
                || (address instanceof Inet4Address && bytes[0] == 100 && (bytes[1] & 0xC0) == 64)
                || (address instanceof Inet6Address && (bytes[0] & 0xFE) == 0xFC);
        return !ours;
    }

    /** Adds a listener that is called when an agent's address changes. It must not block. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * Called when an agent has connected to this controller.
     *
     * @param literal the IP address from which it connects
     */
    public void connected(VantageId vantage, String literal) {
        boolean changed;
        InetAddress from = address(literal);
        synchronized (this) {
            here.merge(vantage, 1, Integer::sum);
            changed = update(vantage, isPublic.test(from) ? text(from) : "");
        }
        notifyListeners(changed);
    }

    /** Called when a connection of the agent has ended. */
    public synchronized void disconnected(VantageId vantage) {
        here.computeIfPresent(vantage, (same, connections) -> connections == 1 ? null : connections - 1);
    }

    /** The agents that are connected to this controller. */
    synchronized SortedMap<VantageId, String> here() {
        TreeMap<VantageId, String> now = new TreeMap<>(known);
        now.keySet().retainAll(here.keySet());
        return now;
    }

    /** Takes over the addresses of agents that are connected to other controllers. */
    void updateFromPeers(Map<VantageId, String> there) {
        boolean changed = false;
        synchronized (this) {
            for (Map.Entry<VantageId, String> one : there.entrySet()) {
                changed |= !here.containsKey(one.getKey()) && update(one.getKey(), one.getValue());
            }
        }
        notifyListeners(changed);
    }

    /** The newest address of each agent. */
    public synchronized SortedMap<VantageId, String> all() {
        return Collections.unmodifiableSortedMap(new TreeMap<>(known));
    }

    private boolean update(VantageId vantage, String address) {
        String before = address.isEmpty() ? known.remove(vantage) : known.put(vantage, address);
        return !address.equals(before == null ? "" : before);
    }

    private void notifyListeners(boolean changed) {
        if (changed) {
            listeners.forEach(Runnable::run);
        }
    }

    private static InetAddress address(String literal) {
        try {
            return InetAddress.getByName(literal);
        } catch (UnknownHostException noLiteral) {
            throw new IllegalArgumentException("not an address: " + literal, noLiteral);
        }
    }

    private static String text(InetAddress address) {
        if (address instanceof Inet4Address) {
            return address.getHostAddress();
        }
        byte[] site = Arrays.copyOf(Arrays.copyOf(address.getAddress(), SITE_BYTES), 16);
        try {
            return InetAddress.getByAddress(site).getHostAddress() + "/" + SITE_BYTES * 8;
        } catch (UnknownHostException wrongLength) {
            throw new IllegalStateException(wrongLength);
        }
    }
}
