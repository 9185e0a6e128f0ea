package dev.trimtab.sim.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DnsFollowersTest {
    private static final Duration TTL = Duration.ofSeconds(30);

    @Test
    void users_are_spread_over_the_answers_of_the_last_ttls() {
        DnsFollowers users = new DnsFollowers(DnsFollowers.usual(TTL), TTL, new double[][] {{1, 0, 0}});
        users.publish(new double[][] {{0, 1, 0}});
        users.publish(new double[][] {{0, 0, 1}});

        assertThat(users.publish(new double[][] {{0, 0, 1}})[0])
                .containsExactly(new double[] {.2, .25, .55}, within(1e-9));
    }
}
