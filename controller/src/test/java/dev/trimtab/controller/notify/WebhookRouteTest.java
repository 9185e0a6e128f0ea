package dev.trimtab.controller.notify;

import static dev.trimtab.controller.http.Rounds.allHealthy;
import static dev.trimtab.controller.http.Rounds.westIsOut;
import static dev.trimtab.controller.http.Rounds.withFailingWrites;
import static dev.trimtab.controller.notify.Leader.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.operations.fake.MemoryNotifications;
import dev.trimtab.operations.port.NotificationStore;
import dev.trimtab.operations.status.EmergencySignIns;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Notifications to a real HTTP server that accepts them, refuses them or does not answer. */
@Execution(ExecutionMode.CONCURRENT) // mostly waits for the next cycle of the notifier
class WebhookRouteTest {
    private static final byte[] KEY = "an-example-key-of-32-bytes-long!".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NEXT_KEY = "the-key-that-takes-its-place-now".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    Path folder;

    private final MemoryNotifications store = new MemoryNotifications();
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-11-24T10:00:00Z"));
    private Receiver receiver;
    private Path keys;

    @BeforeEach
    void listen() throws Exception {
        receiver = new Receiver();
        keys = folder.resolve("keys");
        Files.writeString(keys, line(KEY));
    }

    @AfterEach
    void close() {
        receiver.close();
    }

    private static String line(byte[] key) {
        return "whsec_" + Base64.getEncoder().encodeToString(key) + "\n";
    }

    private Leader leader(long fence) throws Exception {
        return leader(fence, receiver, Optional.empty());
    }

    private Leader leader(long fence, Receiver to, Optional<Path> authorities) throws Exception {
        return new Leader(webhook(to, authorities), store, now::get, fence);
    }

    private Receivers webhook(Receiver to, Optional<Path> authorities) {
        return new Receivers(
                List.of(new Receivers.Webhook(to.url(), keys)), List.of(), authorities, "shop & more", Leader.RUNBOOKS);
    }

    private void pass(Duration time) {
        now.updateAndGet(before -> before.plus(time));
    }

    /** Makes test writes fail, which causes a notification at once. */
    private void lose(Leader leader) {
        leader.sees(withFailingWrites(allHealthy()));
    }

    private List<String> phases() {
        return receiver.taken.stream().map(Receiver.Received::phase).toList();
    }

    @Test
    void an_emergency_sign_in_is_sent_without_a_leader_and_a_later_leader_ends_it() throws Exception {
        try (Leader controller = leader(0)) {
            controller.signIns.add(EmergencySignIns.event(
                    "s1", "emergency:safe", "the IdP is down", now.get().plus(EmergencySignIns.SESSION)));
            Leader.await().until(() -> phases().equals(List.of("begun")));

            controller.leads(1);
            Leader.await().until(() -> phases().equals(List.of("begun", "begun")));
            controller.signIns.clear();
            Leader.await().until(() -> phases().equals(List.of("begun", "begun", "ended")));
            assertThat(receiver.taken.getFirst().toString()).contains("emergency:safe", "the IdP is down");
        }
    }

    @Test
    void a_follower_and_its_leader_send_an_emergency_sign_in_and_its_end_with_the_same_ids() throws Exception {
        try (Leader follower = leader(0);
                Leader leader = leader(1)) {
            Event signIn = EmergencySignIns.event(
                    "s1", "emergency:safe", "the IdP is down", now.get().plus(EmergencySignIns.SESSION));
            follower.signIns.add(signIn);
            Leader.await().until(() -> phases().equals(List.of("begun")));
            leader.signIns.add(signIn);
            Leader.await().until(() -> phases().equals(List.of("begun", "begun")));
            follower.signIns.clear();
            leader.signIns.clear();
            Leader.await().until(() -> phases().equals(List.of("begun", "begun", "ended", "ended")));

            assertThat(receiver.taken.stream()
                            .map(taken -> new JsonObject(taken.body()).getString("id"))
                            .distinct())
                    .hasSize(2);
        }
    }

    @Test
    void the_signature_matches_the_example_of_standard_webhooks() {
        byte[] key = Base64.getDecoder().decode("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");
        CloudEvent example = new CloudEvent("msg_p5jXN8AQM9LWM0D4loKWxJek", "{\"test\": 2432232314}");

        assertThat(example.headers(List.of(key), Instant.ofEpochSecond(1_614_265_330)))
                .containsEntry("webhook-signature", "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=")
                .containsEntry("webhook-timestamp", "1614265330");
    }

    @Test
    void a_failover_and_its_end_arrive_as_signed_events() throws Exception {
        try (Leader leader = leader(7)) {
            leader.sees(westIsOut());
            await().until(() -> {
                pass(Duration.ofSeconds(1));
                return receiver.taken.size() == 1;
            });
            leader.sees(allHealthy());
            await().until(() -> receiver.taken.size() == 2);
            await().until(() -> store.read().queue("webhook").waiting().isEmpty());
        }

        Receiver.Received begun = receiver.taken.getFirst();
        assertThat(begun.type()).startsWith("application/cloudevents+json");
        assertThat(begun.signature()).isEqualTo("v1," + signed(KEY, begun));
        JsonObject event = begun.json();
        assertThat(event.getString("specversion")).isEqualTo("1.0");
        assertThat(event.getString("id")).isEqualTo(begun.id());
        assertThat(event.getString("source")).isEqualTo("/trimtab/shop+%26+more");
        assertThat(event.getString("type")).isEqualTo("dev.trimtab.failover.begun");
        assertThat(event.getString("subject")).isEqualTo("failover/west");
        assertThat(event.getJsonObject("data").getString("sentence"))
                .contains("No user of www.steer.example.com gets errors: west has failed");
        assertThat(phases()).containsExactly("begun", "ended");
    }

    private static String signed(byte[] key, Receiver.Received call) throws Exception {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        String text = call.id() + "." + call.timestamp() + "." + call.body();
        return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void after_hours_of_errors_notifications_arrive_in_order() throws Exception {
        receiver.status = 500;
        try (Leader leader = leader(7)) {
            lose(leader);
            await().until(() -> leader.count("webhook failed") == 1);
            leader.sees(allHealthy());
            await().until(() -> leader.waiting() == 2);
            for (int hour = 1; hour <= 5; hour++) {
                int failed = hour + 1;
                pass(Duration.ofHours(1));
                await().until(() -> leader.count("webhook failed") == failed);
            }
            receiver.status = 204;
            pass(Duration.ofHours(1));
            await().until(() -> leader.waiting() == 0);

            assertThat(phases()).containsExactly("begun", "ended");
            assertThat(receiver.calls.stream().map(Receiver.Received::id).distinct())
                    .as("each keeps its id")
                    .hasSize(2);
            assertThat(leader.events)
                    .extracting(Event::type)
                    .containsExactly(Event.Type.NOTIFICATIONS_FAILING, Event.Type.NOTIFICATIONS_RESTORED);
            assertThat(leader.count("webhook delivered")).isEqualTo(2);
            assertThat(leader.count("webhook failed")).isEqualTo(6);
        }
    }

    @Test
    void notifications_expire_after_a_day_and_this_is_reported() throws Exception {
        receiver.status = 503;
        try (Leader leader = leader(7)) {
            lose(leader);
            await().until(() -> receiver.calls.size() == 1);
            pass(Duration.ofHours(25));
            await().until(() -> leader.waiting() == 0);

            assertThat(leader.count("webhook expired")).isEqualTo(1);
            assertThat(leader.events.getLast().sentence()).contains("1 notifications were lost");
        }
    }

    @Test
    void a_request_to_a_receiver_that_hangs_times_out_and_is_repeated() throws Exception {
        receiver.status = Receiver.HANGS;
        try (Leader leader = leader(7)) {
            lose(leader);
            await().until(() -> leader.count("webhook failed") == 1);
            assertThat(leader.events.getFirst().sentence()).contains("gave no complete answer within 5000 ms");

            receiver.status = 200;
            pass(Duration.ofSeconds(5));
            await().until(() -> leader.waiting() == 0 && !receiver.taken.isEmpty());
            assertThat(phases()).containsExactly("begun");
        }
    }

    @Test
    void after_410_nothing_is_sent_for_a_day() throws Exception {
        receiver.status = 410;
        try (Leader leader = leader(7)) {
            lose(leader);
            await().until(() -> leader.count("webhook unwanted") == 1);
            leader.sees(allHealthy());
            await().until(() -> leader.count("webhook unwanted") == 2);
            assertThat(receiver.calls).hasSize(1);

            receiver.status = 204;
            pass(QueuedRoute.UNSUBSCRIBED_PAUSE.plusSeconds(1));
            lose(leader);
            await().until(() -> receiver.taken.size() == 1);
        }
    }

    @Test
    void redirects_are_not_followed() throws Exception {
        try (Receiver other = new Receiver();
                Leader leader = leader(7)) {
            receiver.location = other.url().toString();
            receiver.status = 307;
            lose(leader);
            await().until(() -> leader.count("webhook failed") == 1);

            assertThat(leader.events.getFirst().sentence()).contains("answered 307; redirects are not followed");
            assertThat(other.calls).isEmpty();
        }
    }

    @Test
    void nothing_is_sent_to_a_server_with_an_untrusted_certificate() throws Exception {
        X509Bundle self = new CertificateBuilder()
                .ecp256()
                .subject("CN=localhost")
                .addSanDnsName("localhost")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(self.toKeyManagerFactory().getKeyManagers(), null, null);
        Path authorities = Files.writeString(folder.resolve("ca.crt"), self.getCertificatePEM());
        try (Receiver secure = new Receiver(Optional.of(tls))) {
            try (Leader leader = leader(7, secure, Optional.empty())) {
                lose(leader);
                await().until(() -> leader.count("webhook failed") == 1);
                assertThat(secure.calls).isEmpty();
            }
            pass(Duration.ofSeconds(10));
            try (Leader leader = leader(8, secure, Optional.of(authorities))) {
                lose(leader);
                await().until(() -> {
                    pass(Duration.ofSeconds(1));
                    return !secure.taken.isEmpty();
                });
            }
        }
    }

    @Test
    void a_new_key_is_used_at_once_and_both_while_both_are_in_the_file() throws Exception {
        Files.writeString(keys, "no key\n");
        try (Leader leader = leader(7)) {
            lose(leader);
            await().until(() -> leader.count("webhook failed") == 1);
            assertThat(leader.events.getFirst().sentence())
                    .contains("one key per line: whsec_")
                    .doesNotContain("no key\n");

            Files.writeString(keys, line(KEY) + line(NEXT_KEY));
            pass(Duration.ofSeconds(5));
            await().until(() -> receiver.taken.size() == 1);
        }
        Receiver.Received call = receiver.taken.getFirst();
        assertThat(call.signature()).isEqualTo("v1," + signed(KEY, call) + " v1," + signed(NEXT_KEY, call));
    }

    @Test
    void the_next_leader_sends_queued_notifications_and_repeats_none() throws Exception {
        receiver.status = 500;
        try (Leader first = leader(7);
                Leader second = leader(0)) {
            lose(first);
            lose(second);
            await().until(() -> receiver.calls.size() == 1
                    && store.read().queue("webhook").waiting().size() == 1);

            first.leads(0);
            await().until(() -> first.waiting() == 0);
            receiver.status = 204;
            second.leads(8);
            pass(Duration.ofSeconds(5));
            await().until(() -> receiver.taken.size() == 1);
            second.sees(allHealthy());
            await().until(() -> receiver.taken.size() == 2);

            assertThat(phases()).containsExactly("begun", "ended");
            assertThat(first.count("webhook delivered")).isZero();
        }
    }

    @Test
    void a_clock_that_jumps_during_a_search_for_alerts_delays_no_later_one() throws Exception {
        NotificationStore jumping = new NotificationStore() {
            @Override
            public State read() {
                pass(Duration.ofSeconds(5));
                return store.read();
            }

            @Override
            public boolean keep(long fence, State state) {
                return store.keep(fence, state);
            }
        };
        Instant start = now.get();
        try (Leader leader = new Leader(webhook(receiver, Optional.empty()), jumping, now::get, 7)) {
            await().until(() -> now.get().isAfter(start));
            lose(leader);

            await().until(() -> phases().equals(List.of("begun")));
        }
    }

    @Test
    void a_leader_without_a_store_sends_notifications_after_a_wait() throws Exception {
        store.away(true);
        try (Leader leader = leader(7)) {
            lose(leader);
            await().until(() -> {
                pass(Duration.ofSeconds(5));
                return receiver.taken.size() == 1;
            });
            store.away(false);
            await().until(() -> !store.read().alerts().entries().isEmpty());
        }
    }

    @Test
    void earlier_notifications_are_completed_once_the_store_is_available_again() throws Exception {
        receiver.status = 500;
        try (Leader first = leader(7)) {
            lose(first);
            await().until(() -> store.read().queue("webhook").waiting().size() == 1);
        }
        store.away(true);
        receiver.status = 204;
        try (Leader second = leader(8)) {
            second.sees(westIsOut());
            await().until(() -> {
                pass(Duration.ofSeconds(5));
                return receiver.taken.size() == 1;
            });
            store.away(false);
            await().until(() -> {
                pass(Duration.ofSeconds(5));
                return receiver.taken.size() == 3;
            });
        }

        assertThat(receiver.taken.stream().map(call -> call.json().getString("subject") + " " + call.phase()))
                .containsExactly("failover/west begun", "lever-lost/embedded begun", "lever-lost/embedded ended");
    }
}
