package dev.trimtab.core.health;

import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Merges the networks of agents that connect from the same public address. Agents behind one uplink would otherwise
 * form a quorum of their own when that uplink fails. All agents of the merged networks are affected, because it is
 * unknown which of the configured AS numbers is wrong. Only a gateway sees these addresses, so agents that are clients
 * of the cluster are never merged.
 */
public final class SharedAddresses {
    private SharedAddresses() {}

    /**
     * Returns the configuration with merged networks, or the same object when nothing has to be merged.
     *
     * @param addresses public addresses from which agents connect. An agent without one keeps its configured network
     */
    public static Spec mergeNetworks(Spec declared, Map<VantageId, String> addresses) {
        SortedMap<Network, Network> mergedInto = new TreeMap<>();
        Map<String, Network> first = new TreeMap<>();
        declared.vantages().forEach((id, vantage) -> {
            String address = addresses.get(id);
            if (address != null) {
                Network earlier = first.putIfAbsent(address, vantage.network());
                if (earlier != null) {
                    join(mergedInto, root(mergedInto, earlier), root(mergedInto, vantage.network()));
                }
            }
        });
        if (mergedInto.isEmpty()) {
            return declared;
        }
        TreeMap<VantageId, VantageSpec> vantages = new TreeMap<>();
        declared.vantages()
                .forEach((id, vantage) -> vantages.put(
                        id,
                        new VantageSpec(
                                id, vantage.region(), root(mergedInto, vantage.network()), vantage.publicKey())));
        return declared.with(vantages);
    }

    private static void join(SortedMap<Network, Network> mergedInto, Network one, Network other) {
        int order = one.compareTo(other);
        if (order != 0) {
            mergedInto.put(order < 0 ? other : one, order < 0 ? one : other);
        }
    }

    private static Network root(SortedMap<Network, Network> mergedInto, Network network) {
        Network root = network;
        while (mergedInto.containsKey(root)) {
            root = mergedInto.get(root);
        }
        return root;
    }
}
