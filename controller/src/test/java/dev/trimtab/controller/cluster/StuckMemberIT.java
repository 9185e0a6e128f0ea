package dev.trimtab.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.map.EntryProcessor;
import dev.trimtab.contract.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member whose calls never end, here because one of its partitions is busy forever. */
@Tag("services")
class StuckMemberIT {
    private static final CountDownLatch NEVER = new CountDownLatch(1);

    @Test
    void a_member_whose_calls_do_not_end_is_restarted() throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getByName("127.0.0.1"), FreePort.any());
        try (ClusterMember member =
                ClusterMember.start(MemberSettings.of(address, List.of(), "stuck-" + address.getPort()))) {
            member.reports().set("fra", new byte[] {1});
            EntryProcessor<String, byte[], Boolean> busy = entry -> waited();
            member.reports().submitToKey("fra", busy);

            await().atMost(Duration.ofMinutes(3))
                    .until(() -> member.trouble()
                            .filter(why -> why.contains("did not end"))
                            .isPresent());

            await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> {
                member.reports().set("ams", new byte[] {1});
                assertThat(member.reports().size()).isEqualTo(1);
            });
        }
    }

    private static boolean waited() {
        try {
            NEVER.await();
            return true;
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
