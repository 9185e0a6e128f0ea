package dev.trimtab.provider.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.http.ClientVertx;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AdapterEnvironmentTest {
    /** An exception would refuse the whole configuration. */
    @Test
    void an_unusable_proxy_raises_no_alarm_and_the_adapter_still_opens() {
        Vertx vertx = ClientVertx.open();
        List<String> alarms = new ArrayList<>();
        try {
            new AdapterEnvironment(
                            Optional.of(vertx),
                            Map.of("HTTP_PROXY", "https://proxy:8443"),
                            new CallBudget(1),
                            InstantSource.system(),
                            alarms::add,
                            new OtherClocks())
                    .http()
                    .close();

            assertThat(alarms).isEmpty();
        } finally {
            vertx.close().await();
        }
    }
}
