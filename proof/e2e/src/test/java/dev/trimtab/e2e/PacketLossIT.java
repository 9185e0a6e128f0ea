package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lost packet is no dead CDN: on lossy links, users stay at working CDNs and still leave a dead one in time. */
@Tag("networks")
class PacketLossIT {
    private static final int LOSS_PERCENT = 5;

    /** {@code -Dtrimtab.loss.minutes=1} makes a shorter run. */
    private static final Duration HEALTHY = Duration.ofMinutes(Long.getLong("trimtab.loss.minutes", 10));

    /** The default of {@code detect.interval}. */
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(10);

    @TempDir
    Path folder;

    @Test
    void lost_packets_move_no_users_and_do_not_keep_them_at_a_dead_CDN() throws Exception {
        try (SeparateHosts hosts = new SeparateHosts(folder)) {
            for (List<String> pair : SeparateHosts.PAIRS) {
                hosts.await("users at " + pair.getFirst(), Duration.ofMinutes(5), () -> {
                    Map<String, Integer> users = hosts.usersOf(pair.getFirst());
                    return !users.isEmpty() && users.values().stream().allMatch(share -> share >= 5_000);
                });
            }
            Duration withoutLoss = timeToLeave(hosts, "gamma");
            List<String> before = hosts.writes();

            hosts.losePackets(LOSS_PERCENT);
            Awaitility.await("healthy CDNs on lossy links")
                    .pollDelay(HEALTHY)
                    .atMost(HEALTHY.plusMinutes(1))
                    .until(() -> true);
            assertThat(hosts.writes()).as(hosts::logs).isEqualTo(before);

            Duration withLoss = timeToLeave(hosts, "alpha");
            System.out.printf("users left after %s without loss, and after %s with it%n", withoutLoss, withLoss);
            assertThat(withLoss).as(hosts::logs).isLessThan(withoutLoss.plus(PROBE_INTERVAL));
        }
    }

    /** Disconnects a CDN, and measures the time until no name sends users there. */
    private static Duration timeToLeave(SeparateHosts hosts, String cdn) {
        long start = System.nanoTime();
        hosts.kill(cdn);
        hosts.await(
                "users to leave " + cdn,
                Duration.ofMinutes(5),
                () -> hosts.usersOf(cdn).values().stream().allMatch(share -> share == 0));
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
