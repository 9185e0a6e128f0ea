package dev.trimtab.provider.powerdns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.contract.SampleSets;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.core.verify.VerificationSchedule;
import dev.trimtab.dns.query.DnsjavaResolver;
import dev.trimtab.provider.server.Definitions;
import dev.trimtab.provider.server.PowerDnsServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The behavior of the real server with its caches enabled, as in Debian, but with shorter times. */
@Tag("services")
class PowerDnsTroubleIT extends SampleSets {
    private static final String ZONE = "steer.example.";
    private static final String ZONE_PATH = "/api/v1/servers/localhost/zones/" + ZONE;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The defaults are 20, 20 and 60 s. With them, a second server of 4.7.3 answered the old plan for 20.4 to 20.8 s. */
    private static final String[] CACHES = {"cache-ttl=3", "query-cache-ttl=3", "negquery-cache-ttl=3"};

    private static Optional<PowerDnsServer> running = Optional.empty();

    @TempDir
    Path keys;

    @BeforeAll
    static void start() {
        running = Optional.of(PowerDnsServer.start(ZONE, CACHES));
    }

    @AfterAll
    static void stop() {
        running.ifPresent(PowerDnsServer::close);
    }

    @Test
    void an_accepted_write_counts_as_spreading_until_all_servers_answer_it() {
        SteeredName name = SteeredName.of("late." + ZONE);
        try (DnsProvider provider = to(server().api());
                PowerDnsServer other = server().beside(CACHES)) {
            RecordSet before = write(provider, set(name, 1, 10_000));
            Awaitility.await().until(() -> judged(before, server(), other) instanceof Verification.Converged);

            RecordSet moved = write(provider, set(name, 2, 0, 10_000));

            assertThat(judged(moved, server()))
                    .as("the server that accepted the write clears its cache")
                    .isInstanceOf(Verification.Converged.class);
            assertThat(judged(moved, server(), other)).isInstanceOf(Verification.Spreading.class);
            Awaitility.await().until(() -> judged(moved, server(), other) instanceof Verification.Converged);
        }
    }

    @Test
    void verification_finds_a_lua_error_that_the_api_accepted() {
        SteeredName name = SteeredName.of("broken." + ZONE);
        try (DnsProvider provider = to(server().api())) {
            RecordSet held = write(provider, set(name, 1, 10_000));

            patch(name, "LUA", "CNAME \\\"pickwhashed({ {10000,'cdn0.example.net.' })\\\"", 204);

            Awaitility.await().until(() -> seen(name) instanceof ServerAnswer.Nothing);
            assertThat(seen(name)).isEqualTo(new ServerAnswer.Nothing(server().address(), "SERVFAIL"));
            Instant written = Instant.EPOCH;
            assertThat(Verification.of(
                            held, VerificationSchedule.ONCE, List.of(seen(name)), written, written.plusSeconds(3_600)))
                    .isInstanceOf(Verification.Diverged.class);
            assertThat(write(provider, set(name, 1, 10_000))).isEqualTo(held);
        }
    }

    @Test
    void a_partly_refused_change_is_not_applied_at_all() {
        SteeredName name = SteeredName.of("taken." + ZONE);
        try (DnsProvider provider = to(server().api())) {
            Change change = planned(provider, set(name, 1, 10_000));
            patch(name, "CNAME", "legacy.example.org.", 204);

            assertThat(provider.apply(change, TIMEOUT)).isInstanceOf(WriteResult.Rejected.class);

            assertThat(server().call("GET", ZONE_PATH, "").body())
                    .contains("legacy.example.org.")
                    .doesNotContain(name.markOwner());
        }
    }

    @Test
    void a_replaced_key_is_used_from_the_next_call_on() throws IOException {
        SteeredName name = SteeredName.of("rotated." + ZONE);
        Path key = Files.writeString(keys.resolve("rotated"), "expired");
        try (DnsProvider provider = new PowerDnsProvider(
                Definitions.withFile(spec(server().api()), key, REGIONS), server().environment())) {
            assertThat(provider.read(name, TIMEOUT))
                    .isInstanceOfSatisfying(
                            ReadResult.Unreadable.class,
                            unreadable -> assertThat(unreadable.trouble()).isEqualTo(ReadResult.Trouble.WRONG_KEY));

            Files.writeString(key, server().apiKey());

            assertThat(provider.read(name, TIMEOUT)).isInstanceOf(ReadResult.Read.class);
        }
    }

    @Test
    void the_next_front_end_is_used_when_one_is_unreachable() {
        SteeredName name = SteeredName.of("elsewhere." + ZONE);
        try (DnsProvider provider = to(URI.create("http://127.0.0.1:1"), server().api())) {
            RecordSet held = write(provider, set(name, 1, 7_000, 3_000));
            assertThat(read(provider, name).holds(held)).isTrue();
        }
    }

    @Test
    void a_server_without_lua_records_is_an_obstacle_until_a_rehearsal_has_passed() throws IOException {
        Path key = Files.writeString(keys.resolve("key"), server().apiKey());
        try (PowerDnsServer plain = server().beside("enable-lua-records=no");
                DnsProvider able = to(server().api());
                DnsProvider unable = to(plain.api())) {
            assertThat(able.servingObstacle(List.of(), TIMEOUT)).isEmpty();
            assertThat(unable.servingObstacle(List.of(), TIMEOUT))
                    .hasValueSatisfying(why -> assertThat(why).startsWith("enable-lua-records=no"));

            TreeMap<String, String> settings = new TreeMap<>(spec(plain.api()).settings());
            settings.put("rehearsed", "2026-12-22");
            ProviderSpec rehearsed =
                    new ProviderSpec(new ProviderId("pdns"), "powerdns", ZONE, Optional.empty(), settings);
            try (DnsProvider trusted =
                    new PowerDnsProvider(Definitions.withFile(rehearsed, key, REGIONS), server().environment())) {
                assertThat(trusted.servingObstacle(List.of(), TIMEOUT)).isEmpty();
            }
        }
    }

    // ---- helpers ----

    private static PowerDnsServer server() {
        return running.orElseThrow();
    }

    private DnsProvider to(URI... apis) {
        try {
            Path key = Files.writeString(keys.resolve("right"), server().apiKey());
            return new PowerDnsProvider(Definitions.withFile(spec(apis), key, REGIONS), server().environment());
        } catch (IOException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private static ProviderSpec spec(URI... apis) {
        TreeMap<String, String> settings = new TreeMap<>();
        settings.put("url", apis[0].toString());
        settings.put("alternates", Stream.of(apis).skip(1).map(URI::toString).collect(Collectors.joining(",")));
        return new ProviderSpec(new ProviderId("pdns"), "powerdns", ZONE, Optional.empty(), settings);
    }

    private static ServerAnswer seen(SteeredName name) {
        return new DnsjavaResolver().ask(server().address(), name, RecordType.CNAME, TIMEOUT);
    }

    private static Verification judged(RecordSet written, PowerDnsServer... servers) {
        Instant now = Instant.EPOCH;
        List<ServerAnswer> answers = Stream.of(servers)
                .map(server -> new DnsjavaResolver().ask(server.address(), written.name(), written.type(), TIMEOUT))
                .toList();
        return Verification.of(written, VerificationSchedule.ONCE, answers, now, now);
    }

    private static void patch(SteeredName name, String type, String content, int expected) {
        int status = server().call("PATCH", ZONE_PATH, """
                        {"rrsets":[{"name":"%s","type":"%s","ttl":30,"changetype":"REPLACE",
                        "records":[{"content":"%s","disabled":false}]}]}""".formatted(name, type, content))
                .statusCode();
        assertThat(status).isEqualTo(expected);
    }

    private static Snapshot read(DnsProvider provider, SteeredName name) {
        return ((ReadResult.Read) provider.read(name, TIMEOUT)).snapshot();
    }

    private static Change planned(DnsProvider provider, RecordSet wanted) {
        return ((Proposal.Write) provider.plan(wanted, read(provider, wanted.name()))).change();
    }

    private static RecordSet write(DnsProvider provider, RecordSet wanted) {
        Change change = planned(provider, wanted);
        assertThat(provider.apply(change, TIMEOUT)).isEqualTo(new WriteResult.Accepted());
        return change.wanted();
    }
}
