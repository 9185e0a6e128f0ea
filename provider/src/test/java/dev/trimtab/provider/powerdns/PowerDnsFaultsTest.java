package dev.trimtab.provider.powerdns;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathMatching;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;
import com.github.tomakehurst.wiremock.http.Fault;
import dev.trimtab.clock.OtherClocks;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.ReadResult.Trouble;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TextsRead;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.http.Http;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.CallBudget;
import dev.trimtab.provider.server.Definitions;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Faults that the real server cannot produce on demand: no answer, rate limits, invalid answers, and echoes of the key.
 */
class PowerDnsFaultsTest {
    private static final SteeredName NAME = SteeredName.of("www.steer.example");
    private static final String KEY = "the-key-that-nobody-may-see";
    private static final Duration LONG = Duration.ofSeconds(10);
    private static final Duration SHORT = Duration.ofMillis(300);

    private final WireMockServer server =
            new WireMockServer(WireMockConfiguration.options().dynamicPort().bindAddress("127.0.0.1"));

    private final Vertx vertx = Vertx.vertx();

    @TempDir
    Path directory;

    @BeforeEach
    void start() {
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop();
        vertx.close().await();
    }

    @Test
    void a_missing_answer_is_in_doubt() {
        answer(aResponse().withStatus(204).withFixedDelay(60_000));

        assertThat(write(SHORT)).isInstanceOf(WriteResult.InDoubt.class);
        assertThat(trouble(SHORT)).isEqualTo(Trouble.UNREACHABLE);
    }

    @Test
    void a_connection_that_ends_after_sending_is_in_doubt() {
        answer(aResponse().withFault(Fault.CONNECTION_RESET_BY_PEER));

        assertThat(write(LONG)).isInstanceOf(WriteResult.InDoubt.class);
        assertThat(trouble(LONG)).isEqualTo(Trouble.UNREACHABLE);
    }

    @Test
    void a_slow_body_is_aborted_at_the_time_limit() {
        answer(aResponse().withStatus(200).withBody("x".repeat(1_000)).withChunkedDribbleDelay(1_000, 60_000));

        assertThat(trouble(SHORT)).isEqualTo(Trouble.UNREACHABLE);
        assertThat(write(SHORT)).isInstanceOf(WriteResult.InDoubt.class);
    }

    @Test
    void the_path_of_the_url_belongs_to_each_call() {
        for (String path : List.of("/dns", "/dns/", "/dns/api", "/dns/api/v1/")) {
            server.resetRequests();
            read(path, LONG);
            assertThat(server.getAllServeEvents())
                    .as(path)
                    .isNotEmpty()
                    .allSatisfy(call -> assertThat(call.getRequest().getUrl())
                            .startsWith("/dns/api/v1/servers/localhost/zones/steer.example.?"));
        }
    }

    @Test
    void a_rate_limit_is_reported_with_the_servers_pause() {
        answer(aResponse().withStatus(429).withHeader("Retry-After", "7"));
        assertThat(write(LONG)).isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(7)));

        answer(aResponse().withStatus(503));
        assertThat(write(LONG)).isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(2)));

        answer(aResponse().withStatus(429).withHeader("Retry-After", "86400"));
        assertThat(write(LONG)).isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(60)));
    }

    @Test
    void the_test_write_fails_in_the_same_way_as_a_write() {
        answer(aResponse().withStatus(429).withHeader("Retry-After", "7"));
        assertThat(writeTestRecord(LONG)).isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(7)));

        answer(aResponse().withStatus(422).withBody("{\"error\":\"no\"}"));
        assertThat(writeTestRecord(LONG)).isInstanceOf(WriteResult.Rejected.class);

        answer(aResponse().withStatus(204).withFixedDelay(60_000));
        assertThat(writeTestRecord(SHORT)).isInstanceOf(WriteResult.InDoubt.class);
    }

    @Test
    void a_server_that_refuses_updates_of_lua_records_is_an_obstacle() {
        // PowerDNS 5.1 or newer; the installed version does not have the second setting.
        String settings = """
                [{"name":"enable-lua-records","value":"yes"},{"name":"enable-lua-record-updates","value":"%s"}]""";
        try (PowerDnsProvider provider = provider(key())) {
            answer(aResponse().withStatus(200).withBody(settings.formatted("yes")));
            assertThat(provider.servingObstacle(List.of(NAME), LONG)).isEmpty();

            answer(aResponse().withStatus(200).withBody(settings.formatted("no")));
            assertThat(provider.servingObstacle(List.of(NAME), LONG))
                    .hasValueSatisfying(why -> assertThat(why).contains("enable-lua-record-updates=no", "secondary"));
        }
    }

    @Test
    void a_page_of_another_server_does_not_count_as_an_absence() {
        for (String body :
                List.of("<html>maintenance</html>", "", "{}", "[]", "{\"name\":\"other.example.\",\"rrsets\":[]}")) {
            answer(aResponse().withStatus(200).withBody(body));
            assertThat(trouble(LONG)).as("body <%s>", body).isEqualTo(Trouble.NOT_UNDERSTOOD);
        }
    }

    @Test
    void text_records_that_were_read_before_a_rate_limit_are_known() {
        SteeredName parent = SteeredName.of("_trimtab-hold.steer.example");
        SteeredName hold = SteeredName.of("_trimtab-hold." + NAME);
        answer(aResponse().withStatus(429));
        server.stubFor(any(urlPathMatching(".*"))
                .withQueryParam("rrset_name", equalTo(hold.value()))
                .willReturn(aResponse().withBody("""
                        {"name":"steer.example.","rrsets":[{"name":"%s","type":"TXT","ttl":60,
                         "records":[{"content":"\\"hold: by hand\\"","disabled":false}]}]}""".formatted(hold))));

        try (PowerDnsProvider provider = provider(key())) {
            assertThat(provider.texts(List.of(hold, parent), Priority.FAILOVER, LONG))
                    .isInstanceOfSatisfying(
                            TextsRead.Unreadable.class,
                            unreadable ->
                                    assertThat(unreadable.byOwner()).isEqualTo(Map.of(hold, List.of("hold: by hand"))));
        }
    }

    @Test
    void a_body_above_the_limit_is_aborted() {
        answer(aResponse().withStatus(200).withBody("x".repeat(Http.BYTES_MAX + 1)));

        assertThat(trouble(LONG)).isEqualTo(Trouble.UNREACHABLE);
    }

    @Test
    void a_server_error_is_in_doubt() {
        answer(aResponse().withStatus(500).withBody("database is locked"));

        assertThat(write(LONG))
                .isInstanceOfSatisfying(
                        WriteResult.InDoubt.class,
                        doubt -> assertThat(doubt.reason()).contains("500").contains("database is locked"));
    }

    @Test
    void a_refusal_of_lua_records_mentions_the_setting_of_newer_servers() {
        answer(aResponse().withStatus(422).withBody("{\"error\":\"LUA records cannot be updated\"}"));

        assertThat(write(LONG))
                .isInstanceOfSatisfying(
                        WriteResult.Rejected.class,
                        rejected -> assertThat(rejected.reason())
                                .contains("LUA records cannot be updated")
                                .contains("enable-lua-record-updates=yes"));
    }

    @Test
    void an_echoed_key_is_removed_from_messages() {
        answer(aResponse().withStatus(422).withBody("headers were: " + KEY));

        assertThat(write(LONG).toString()).contains("headers were").doesNotContain(KEY);
        assertThat(read(LONG).toString()).contains("headers were").doesNotContain(KEY);
    }

    @Test
    void a_missing_or_invalid_key_file_is_reported_and_nothing_is_sent() throws IOException {
        answer(aResponse().withStatus(204));
        try (PowerDnsProvider provider = provider(directory.resolve("nowhere"))) {
            assertThat(provider.apply(change(), LONG)).isInstanceOf(WriteResult.Rejected.class);
            assertThat(provider.read(NAME, LONG).toString())
                    .contains("WRONG_KEY")
                    .contains("nowhere");
        }
        Path twoLines = Files.writeString(directory.resolve("two-lines"), KEY + "\nX-Other: header");
        try (PowerDnsProvider provider = provider(twoLines)) {
            assertThat(provider.apply(change(), LONG).toString())
                    .contains("two-lines")
                    .doesNotContain(KEY);
        }
        assertThat(server.getAllServeEvents()).isEmpty();
    }

    private void answer(ResponseDefinitionBuilder response) {
        server.resetAll();
        server.stubFor(any(anyUrl()).willReturn(response));
    }

    private WriteResult write(Duration timeout) {
        try (PowerDnsProvider provider = provider(key())) {
            return provider.apply(change(), timeout);
        }
    }

    private WriteResult writeTestRecord(Duration timeout) {
        try (PowerDnsProvider provider = provider(key())) {
            return provider.testWrite(timeout);
        }
    }

    private ReadResult read(Duration timeout) {
        return read("", timeout);
    }

    private ReadResult read(String path, Duration timeout) {
        try (PowerDnsProvider provider = provider(path, key())) {
            return provider.read(NAME, timeout);
        }
    }

    private Trouble trouble(Duration timeout) {
        return switch (read(timeout)) {
            case ReadResult.Unreadable unreadable -> unreadable.trouble();
            case ReadResult.Read read -> throw new AssertionError("read " + read);
        };
    }

    private Path key() {
        try {
            return Files.writeString(directory.resolve("key"), KEY);
        } catch (IOException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private PowerDnsProvider provider(Path key) {
        return provider("", key);
    }

    private PowerDnsProvider provider(String path, Path key) {
        TreeMap<String, String> settings = new TreeMap<>();
        settings.put("url", "http://127.0.0.1:" + server.port() + path);
        return new PowerDnsProvider(
                Definitions.withFile(
                        new ProviderSpec(
                                new ProviderId("pdns"), "powerdns", "steer.example.", Optional.empty(), settings),
                        key),
                new AdapterEnvironment(
                        Optional.of(vertx),
                        Map.of(),
                        new CallBudget(1),
                        InstantSource.system(),
                        alarm -> {},
                        new OtherClocks()));
    }

    private static Change change() {
        WeightedAnswer answer =
                new WeightedAnswer(new CdnId("a"), new Answer.Cname(new HostName("a.example.net")), 10_000);
        RecordSet set = new RecordSet(
                NAME,
                RecordType.CNAME,
                Duration.ofSeconds(30),
                List.of(answer),
                new OwnershipMark("00000000000000aa", new Generation(1, 1)));
        return new Change(set, Snapshot.absent(NAME));
    }
}
