package dev.trimtab.provider.cloudflare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.port.Priority;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CloudflareQuotaTest {
    private Instant now = Instant.parse("2026-12-21T08:00:00Z");
    private final CloudflareQuota quota = new CloudflareQuota(() -> now);

    @Test
    void the_strictest_of_several_limits_applies_until_it_is_reset() {
        quota.update("\"default\";r=1000;t=200, \"burst\";r=20;t=7", "\"default\";q=1200;w=300, \"burst\";q=100;w=60");

        assertThat(quota.wait(Priority.ORDINARY)).contains(Duration.ofSeconds(7));
        assertThat(quota.wait(Priority.FAILOVER)).isEmpty();
        now = now.plusSeconds(7);
        assertThat(quota.wait(Priority.ORDINARY)).isEmpty();
    }

    @Test
    void the_last_calls_before_a_block_are_never_made() {
        quota.update("\"default\";r=10;t=30", "\"default\";q=1200;w=300");

        assertThat(quota.wait(Priority.FAILOVER)).contains(Duration.ofSeconds(30));
    }

    @Test
    void calls_are_counted_if_the_service_reports_no_limit() {
        int made = 0;
        while (quota.wait(Priority.ORDINARY).isEmpty()) {
            made++;
        }
        assertThat(made).isEqualTo(CloudflareQuota.CALLS * 3 / 4);
        assertThat(quota.wait(Priority.FAILOVER)).isEmpty();
        now = now.plus(CloudflareQuota.WINDOW);
        assertThat(quota.wait(Priority.ORDINARY)).isEmpty();
    }
}
