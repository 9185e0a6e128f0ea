package dev.trimtab.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.contract.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cluster members with a list of the others, and with different addresses, as in a real installation. */
class MembersByNameIT {
    /** The name {@code localhost} resolves to the address of only one of them. */
    private static final String HERE = "127.0.0.1";

    private static final String ELSEWHERE = "127.0.0.2";

    @Test
    void a_member_joins_another_one_by_host_name() throws IOException {
        InetSocketAddress one = free(HERE);
        InetSocketAddress two = free(ELSEWHERE);
        InetSocketAddress oneByName = InetSocketAddress.createUnresolved("localhost", one.getPort());
        String cluster = "by-name-" + one.getPort();

        try (ClusterMember first = ClusterMember.start(MemberSettings.of(one, List.of(), cluster));
                ClusterMember second = ClusterMember.start(MemberSettings.of(two, List.of(oneByName), cluster))) {
            await().atMost(Duration.ofSeconds(60)).until(() -> first.members() == 2 && second.members() == 2);
        }
    }

    @Test
    @Tag("services")
    void members_with_ipv6_addresses_join() throws IOException {
        InetSocketAddress one = free("::1");
        InetSocketAddress asConfigured = InetSocketAddress.createUnresolved("::1", one.getPort());
        String cluster = "ipv6-" + one.getPort();

        try (ClusterMember first = ClusterMember.start(MemberSettings.of(one, List.of(), cluster));
                ClusterMember second =
                        ClusterMember.start(MemberSettings.of(free("::1"), List.of(asConfigured), cluster))) {
            await().atMost(Duration.ofSeconds(60)).until(() -> first.members() == 2 && second.members() == 2);
        }
    }

    @Test
    @Tag("services")
    void a_member_that_listens_on_all_addresses_is_known_by_its_public_one() throws IOException {
        InetSocketAddress reachedAt = free("127.0.0.3");
        String cluster = "public-" + reachedAt.getPort();
        ClusterMember.Settings everywhere = new ClusterMember.Settings(
                new InetSocketAddress(reachedAt.getPort()),
                Optional.of(reachedAt),
                List.of(),
                Optional.empty(),
                cluster);

        try (ClusterMember first = ClusterMember.start(everywhere);
                ClusterMember second =
                        ClusterMember.start(MemberSettings.of(free(ELSEWHERE), List.of(reachedAt), cluster))) {
            await().atMost(Duration.ofSeconds(60)).until(() -> first.members() == 2 && second.members() == 2);
            assertThat(second.others()).containsExactly(reachedAt);
        }
    }

    @Test
    @Tag("services")
    void a_member_starts_beside_one_with_an_earlier_hazelcast_and_joins_its_successor(@TempDir Path folder)
            throws Exception {
        InetSocketAddress one = free(HERE);
        InetSocketAddress two = free(ELSEWHERE);
        String cluster = "update-" + one.getPort();

        // The successor knows nobody, so the member that started alone must find it.
        EarlierHazelcast.update(
                folder,
                cluster,
                one.getPort(),
                () -> ClusterMember.start(MemberSettings.of(two, List.of(one), cluster)),
                () -> ClusterMember.start(MemberSettings.of(one, List.of(), cluster)));
    }

    private static InetSocketAddress free(String address) throws IOException {
        return new InetSocketAddress(InetAddress.getByName(address), FreePort.any());
    }
}
