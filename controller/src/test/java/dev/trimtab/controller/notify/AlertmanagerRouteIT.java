package dev.trimtab.controller.notify;

import static dev.trimtab.controller.http.Rounds.allHealthy;
import static dev.trimtab.controller.http.Rounds.westIsOut;
import static dev.trimtab.controller.http.Rounds.withFailingWrites;
import static dev.trimtab.controller.notify.Leader.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.operations.fake.MemoryNotifications;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Alerts in a real Alertmanager. */
@Execution(ExecutionMode.CONCURRENT) // mostly waits for the next cycle of the notifier
class AlertmanagerRouteIT {
    @TempDir
    Path folder;

    private final MemoryNotifications store = new MemoryNotifications();
    /** Slightly ahead of the machine's clock, which Alertmanager uses. */
    private final AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);

    private final InstantSource clock = () -> Instant.now().plus(ahead.get());
    private Alertmanager server;

    @BeforeEach
    void start() throws Exception {
        server = new Alertmanager(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Leader leader(long fence, URI... servers) throws Exception {
        return new Leader(
                new Receivers(List.of(), List.of(servers), Optional.empty(), "shop", Leader.RUNBOOKS),
                store,
                clock,
                fence);
    }

    @Test
    void a_lasting_problem_is_an_alert_until_it_ends() throws Exception {
        try (Leader leader = leader(7, server.url())) {
            leader.sees(withFailingWrites(allHealthy()));
            await().until(() -> server.alerts().size() == 1);

            JsonObject alert = server.alerts().getFirst();
            assertThat(alert.getJsonObject("labels"))
                    .isEqualTo(new JsonObject()
                            .put("alertname", "TrimtabLeverLost")
                            .put("severity", "critical")
                            .put("subject", "embedded")
                            .put("installation", "shop"));
            assertThat(alert.getJsonObject("annotations").getString("summary"))
                    .contains("Test writes to provider embedded fail");
            assertThat(alert.getJsonObject("annotations").getString("runbook_url"))
                    .isEqualTo("https://trimtab.example.com/runbooks/lever-lost");
            assertThat(Instant.parse(alert.getString("endsAt"))).isAfter(Instant.now());

            Instant before = Instant.parse(alert.getString("endsAt"));
            ahead.set(AlertmanagerRoute.REFRESHED_EVERY);
            await().until(() -> Instant.parse(server.alerts().getFirst().getString("endsAt"))
                    .isAfter(before.plusSeconds(30)));

            ahead.set(Duration.ZERO);
            leader.sees(allHealthy());
            await().until(() -> server.alerts().isEmpty());
        }
    }

    @Test
    @Tag("services")
    void the_next_leader_continues_and_ends_an_alert() throws Exception {
        try (Leader first = leader(7, server.url());
                Leader second = leader(0, server.url())) {
            first.sees(westIsOut());
            second.sees(westIsOut());
            await().until(() -> server.alerts().size() == 1);
            assertThat(server.alerts().getFirst().getJsonObject("labels").getString("alertname"))
                    .isEqualTo("TrimtabFailover");

            first.leads(0);
            second.leads(8);
            await().until(() -> second.count("alertmanager delivered") > 0);
            assertThat(server.alerts()).hasSize(1);

            second.sees(allHealthy());
            await().until(() -> server.alerts().isEmpty());
        }
    }

    @Test
    @Tag("slow")
    void an_unavailable_server_delays_no_other_and_receives_alerts_later() throws Exception {
        try (Receiver hanging = new Receiver();
                Leader leader = leader(7, hanging.url(), server.url())) {
            hanging.status = Receiver.HANGS;
            server.stop();
            leader.sees(withFailingWrites(allHealthy()));
            await().until(() -> leader.count("alertmanager failed") >= 2);
            server.startAgain();
            ahead.set(Duration.ofSeconds(30));
            await().until(() -> server.alerts().size() == 1);
            // The server may list an alert before its response has arrived.
            await().until(() ->
                    leader.events.stream().anyMatch(event -> event.type() == Event.Type.NOTIFICATIONS_RESTORED));

            assertThat(leader.events)
                    .extracting(Event::type)
                    .containsOnly(Event.Type.NOTIFICATIONS_FAILING, Event.Type.NOTIFICATIONS_RESTORED);
        }
    }
}
