package dev.trimtab.controller.cluster;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** Settings with a fixed list of other members, which may be empty. */
public final class MemberSettings {
    private MemberSettings() {}

    public static ClusterMember.Settings of(
            InetSocketAddress bind, List<InetSocketAddress> others, String clusterName) {
        return new ClusterMember.Settings(bind, Optional.empty(), others, Optional.empty(), clusterName);
    }
}
