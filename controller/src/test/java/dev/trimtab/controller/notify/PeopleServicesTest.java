package dev.trimtab.controller.notify;

import static dev.trimtab.controller.http.Rounds.allHealthy;
import static dev.trimtab.controller.http.Rounds.westIsOut;
import static dev.trimtab.controller.http.Rounds.withFailingWrites;
import static dev.trimtab.controller.notify.Leader.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.operations.fake.ManyNames;
import dev.trimtab.operations.fake.MemoryNotifications;
import dev.trimtab.operations.port.NotificationStore;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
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

/** Messages to PagerDuty, Slack and Microsoft Teams, in the format of their documentation, to a real HTTP server. */
@Execution(ExecutionMode.CONCURRENT) // mostly waits for the next cycle of the notifier
class PeopleServicesTest {
    private static final String HEADLINE = "No user of www.steer.example.com gets errors: west has failed since ";
    private static final String RUNBOOK = "https://trimtab.example.com/runbooks/failover";
    private static final String KEY = "0123456789abcdef0123456789abcdef";
    private static final String SECRET_PATH = "/services/T00000000/B00000000/secret-of-the-channel";

    @TempDir
    Path folder;

    private final MemoryNotifications store = new MemoryNotifications();
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-11-24T10:00:00Z"));
    private Receiver receiver;

    @BeforeEach
    void listen() throws Exception {
        receiver = new Receiver();
    }

    @AfterEach
    void close() {
        receiver.close();
    }

    private URI server() {
        return receiver.url().resolve("/");
    }

    private Receivers.Service pagerDuty() throws Exception {
        return new Receivers.PagerDuty(server(), Files.writeString(folder.resolve("key"), KEY + "\n"));
    }

    private Path secretUrl() throws Exception {
        return Files.writeString(folder.resolve("url"), server().resolve(SECRET_PATH) + "\n");
    }

    private Leader leader(Receivers.Service service) throws Exception {
        return new Leader(
                new Receivers(List.of(service), List.of(), Optional.empty(), "shop", Leader.RUNBOOKS),
                store,
                now::get,
                7);
    }

    private void pass(Duration time) {
        now.updateAndGet(before -> before.plus(time));
    }

    private void awaitCalls(int number) {
        await().until(() -> {
            pass(Duration.ofSeconds(1));
            return receiver.taken.size() == number;
        });
    }

    @Test
    void a_failover_opens_an_alert_at_pager_duty_and_its_end_resolves_it() throws Exception {
        receiver.status = 202;
        try (Leader leader = leader(pagerDuty())) {
            leader.sees(westIsOut());
            awaitCalls(1);
            leader.sees(allHealthy());
            awaitCalls(2);
        }

        assertThat(receiver.taken).extracting(Receiver.Received::path).containsOnly("/v2/enqueue");
        JsonObject begun = receiver.taken.getFirst().json();
        assertThat(begun.getString("routing_key")).isEqualTo(KEY);
        assertThat(begun.getString("event_action")).isEqualTo("trigger");
        assertThat(begun.getString("dedup_key")).isEqualTo("shop/failover/west");
        assertThat(begun.getJsonArray("links").getJsonObject(0).getString("href"))
                .isEqualTo(RUNBOOK);
        JsonObject payload = begun.getJsonObject("payload");
        assertThat(payload.getString("severity")).isEqualTo("warning");
        assertThat(payload.getString("source")).isEqualTo("shop");
        assertThat(payload.getString("summary"))
                .startsWith(HEADLINE)
                .endsWith(". What helps: trimtab explain www.steer.example.com");
        JsonObject ended = receiver.taken.getLast().json();
        assertThat(ended.getString("event_action")).isEqualTo("resolve");
        assertThat(ended.getString("dedup_key")).isEqualTo(begun.getString("dedup_key"));
    }

    @Test
    @Tag("slow")
    void an_outage_that_grows_calls_again_and_its_end_resolves_all_alerts() throws Exception {
        receiver.status = 202;
        try (Leader leader = leader(pagerDuty())) {
            leader.sees(westIsOut());
            awaitCalls(1);
            leader.sees(ManyNames.like(westIsOut(), 200));
            awaitCalls(2);
            leader.sees(ManyNames.like(allHealthy(), 200));
            awaitCalls(4);
        }

        assertThat(receiver.taken)
                .extracting(call -> call.json().getString("event_action") + " "
                        + call.json().getString("dedup_key"))
                .containsExactly(
                        "trigger shop/failover/west",
                        "trigger shop/failover/west/2",
                        "resolve shop/failover/west",
                        "resolve shop/failover/west/2");
        assertThat(receiver.taken.get(1).json().getJsonObject("payload").getString("summary"))
                .startsWith("Now 200 names: No user of ")
                .contains("and 197 more");
    }

    @Test
    void slack_gets_the_first_sentence_and_the_command() throws Exception {
        try (Leader leader = leader(new Receivers.Slack(secretUrl()))) {
            leader.sees(westIsOut());
            awaitCalls(1);
            leader.sees(allHealthy());
            awaitCalls(2);
        }

        assertThat(receiver.taken.getFirst().path()).isEqualTo(SECRET_PATH);
        assertThat(receiver.taken.getFirst().json().getString("text"))
                .startsWith("shop: " + HEADLINE)
                .endsWith("\n`trimtab explain www.steer.example.com`\n<" + RUNBOOK + "|Runbook>")
                .doesNotContain(". ");
        assertThat(receiver.taken.getLast().json().getString("text"))
                .startsWith("shop: Over: west ")
                .doesNotContain(RUNBOOK);
    }

    @Test
    void teams_gets_an_adaptive_card() throws Exception {
        receiver.status = 202;
        try (Leader leader = leader(new Receivers.Teams(secretUrl()))) {
            leader.sees(westIsOut());
            awaitCalls(1);
        }

        JsonObject message = receiver.taken.getFirst().json();
        assertThat(message.getString("type")).isEqualTo("message");
        JsonObject attachment = message.getJsonArray("attachments").getJsonObject(0);
        assertThat(attachment.getString("contentType")).isEqualTo("application/vnd.microsoft.card.adaptive");
        JsonObject card = attachment.getJsonObject("content");
        assertThat(card.getString("type")).isEqualTo("AdaptiveCard");
        assertThat(card.getJsonArray("body").getJsonObject(0).getString("text")).startsWith("shop: " + HEADLINE);
        assertThat(card.getJsonArray("body").getJsonObject(1).getString("text")).startsWith("trimtab ");
        assertThat(card.getJsonArray("body").getJsonObject(2).getString("text"))
                .isEqualTo("[Runbook](" + RUNBOOK + ")");
    }

    @Test
    void after_an_outage_of_the_service_people_get_only_the_newest_state() throws Exception {
        receiver.status = 503;
        try (Leader leader = leader(new Receivers.Slack(secretUrl()))) {
            leader.sees(withFailingWrites(allHealthy()));
            await().until(() -> leader.count("slack failed") == 1);
            leader.sees(allHealthy());
            await().until(() -> leader.count("slack failed") == 2);
            receiver.status = 200;
            pass(Duration.ofMinutes(1));
            await().until(() -> leader.waiting() == 0);
        }

        assertThat(receiver.taken)
                .singleElement()
                .satisfies(call -> assertThat(call.json().getString("text")).startsWith("shop: Over: "));
    }

    @Test
    void no_event_and_no_answer_contains_a_secret() throws Exception {
        receiver.status = 410;
        receiver.says = "no webhook " + SECRET_PATH + " and no key " + KEY;
        for (Receivers.Service service : List.of(pagerDuty(), new Receivers.Slack(secretUrl()))) {
            // Without a predecessor that has reported the alert to another service.
            store.keep(7, NotificationStore.State.EMPTY);
            try (Leader leader = leader(service)) {
                leader.sees(withFailingWrites(allHealthy()));
                await().until(() -> !leader.events.isEmpty());

                String told = leader.events.getFirst().sentence() + leader.test();
                assertThat(told)
                        .contains("localhost answered 410", "no webhook")
                        .doesNotContain(service instanceof Receivers.Slack ? "secret-of-the-channel" : KEY);
                assertThat(leader.events).extracting(Event::type).containsOnly(Event.Type.NOTIFICATIONS_FAILING);
            }
            pass(Duration.ofMinutes(1));
        }
    }

    @Test
    void a_test_reaches_every_service_and_returns_its_answer() throws Exception {
        receiver.says = "ok";
        receiver.status = 200;
        Path missing = folder.resolve("missing");
        try (Leader follower = new Leader(
                new Receivers(
                        List.of(pagerDuty(), new Receivers.Slack(missing)),
                        List.of(server()),
                        Optional.empty(),
                        "shop",
                        Leader.RUNBOOKS),
                store,
                now::get,
                0)) {
            assertThat(follower.test())
                    .containsExactly(
                            new NotificationTest.Reply("pagerduty", true, "localhost answered 200: ok"),
                            new NotificationTest.Reply(
                                    "slack", false, "key file " + missing + " cannot be read: no such file"),
                            new NotificationTest.Reply("alertmanager localhost", true, "localhost answered 200"));
        }

        assertThat(receiver.taken)
                .extracting(Receiver.Received::body)
                .allSatisfy(
                        body -> assertThat(body).contains("This is a test", "requested by ops: no user is affected"));
    }
}
