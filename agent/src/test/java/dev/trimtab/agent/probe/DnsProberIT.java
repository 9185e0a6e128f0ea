package dev.trimtab.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.contract.FreePort;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.Assertion.Severity;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.link.message.Check;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** Probes a target's DNS against BIND: existing records and four kinds of failures. */
class DnsProberIT {
    private static final AllowedRanges LOOPBACK = AllowedRanges.of("127.0.0.0/8,::1");
    private static final String ZONE = """
            $TTL 60
            @ IN SOA ns1 hostmaster 1 3600 600 86400 30
              IN NS ns1
            ns1 IN A 127.0.0.1
            edge 20 IN A 192.0.2.1
            edge 20 IN AAAA 2001:db8::1
            four IN A 192.0.2.4
            text IN TXT "no address"
            www 30 IN CNAME edge
            away 40 IN CNAME edge.other.test.
            dangling IN CNAME nowhere
            deep IN NS ns.deep
            ns.deep IN A 127.0.0.1
            far IN NS ns.far
            ns.far IN AAAA ::1
            lame IN NS ns1
            inward IN NS ns.inward
            ns.inward IN A 169.254.169.254
            loop IN CNAME loop.other.test.
            """;
    private static final String OTHER = """
            $TTL 60
            @ IN SOA ns1 hostmaster 1 3600 600 86400 30
              IN NS ns1
            ns1 IN A 127.0.0.1
            edge 50 IN A 192.0.2.7
            loop IN CNAME loop.cdn.test.
            """;
    private static final String DEEP = """
            $TTL 60
            @ IN SOA ns hostmaster 1 3600 600 86400 30
              IN NS ns
            ns IN A 127.0.0.1
            edge 70 IN A 192.0.2.9
            """;

    private static final String FAR = """
            $TTL 60
            @ IN SOA ns hostmaster 1 3600 600 86400 30
              IN NS ns
            ns IN AAAA ::1
            edge 80 IN A 192.0.2.11
            """;

    @TempDir
    private static Path dir;

    private static ServerProcess bind;
    private static ServerProcess farBind;
    private static int port;
    private static DnsProber prober;

    @BeforeAll
    static void start() throws Exception {
        port = FreePort.any();
        Files.writeString(dir.resolve("cdn"), ZONE);
        Files.writeString(dir.resolve("other"), OTHER);
        Files.writeString(dir.resolve("deep"), DEEP);
        Files.writeString(dir.resolve("broken"), "not a zone file\n");
        Files.writeString(dir.resolve("far"), FAR);
        bind = named(
                "127.0.0.1",
                "cdn.test",
                "cdn",
                "other.test",
                "other",
                "deep.cdn.test",
                "deep",
                "broken.test",
                "broken");
        farBind = named("::1", "far.cdn.test", "far");
        prober = new DnsProber(
                LOOPBACK, InstantSource.system(), port, () -> List.of(new InetSocketAddress("127.0.0.1", port)));
    }

    /** Starts BIND with these zones; each zone name is followed by its file. */
    private static ServerProcess named(String address, String... zones) throws IOException {
        boolean v6 = address.contains(":");
        StringBuilder conf =
                new StringBuilder("""
                options {
                  directory "%1$s"; listen-on port %2$d { %3$s; }; listen-on-v6 port %2$d { %4$s; };
                  pid-file "%1$s/%5$s.pid"; session-keyfile "%1$s/%5$s.key"; managed-keys-directory "%1$s";
                  recursion no; dnssec-validation no; empty-zones-enable no;
                };
                controls { };
                """.formatted(dir, port, v6 ? "none" : address, v6 ? address : "none", zones[1]));
        for (int i = 0; i < zones.length; i += 2) {
            conf.append("zone \"%s\" { type primary; file \"%s/%s\"; };%n".formatted(zones[i], dir, zones[i + 1]));
        }
        Path file = Files.writeString(dir.resolve(zones[1] + ".conf"), conf);
        return ServerProcess.start(
                dir,
                List.of("/usr/sbin/named", "-g", "-n", "1", "-c", file.toString()),
                () -> serves(address, zones[0]));
    }

    @AfterAll
    static void end() {
        if (prober != null) {
            prober.close();
        }
        for (ServerProcess daemon : new ServerProcess[] {bind, farBind}) {
            if (daemon != null) {
                daemon.close();
            }
        }
    }

    private static boolean serves(String address, String zone) {
        try {
            SimpleResolver resolver = new SimpleResolver(new InetSocketAddress(address, port));
            resolver.setTimeout(Duration.ofSeconds(1));
            Message query = Message.newQuery(Record.newRecord(Name.fromString(zone + "."), Type.SOA, DClass.IN));
            return resolver.send(query).getRcode() == 0;
        } catch (IOException notYet) {
            return false;
        }
    }

    @Test
    void evidence_contains_the_complete_chain_with_ttls() throws Exception {
        for (ProbeKind kind : List.of(ProbeKind.DNS_AUTHORITATIVE, ProbeKind.DNS_RECURSIVE)) {
            ProbeResultWithEvidence probed = probe(check(kind, "www.cdn.test", AddressFamily.V4, here()));
            assertThat(probed.result().outcome()).as(probed.result().detail()).isEqualTo(new Outcome.Pass());
            assertThat(probed.evidence().get().notes())
                    .containsExactly(
                            "127.0.0.1:" + port + ": www.cdn.test. 30 s CNAME edge.cdn.test.",
                            "127.0.0.1:" + port + ": edge.cdn.test. 20 s A 192.0.2.1");
            assertThat(probed.result().phases().dnsMicros()).isPositive();
            assertThat(probe(check(kind, "www.cdn.test", AddressFamily.V6, here()))
                            .result()
                            .detail())
                    .contains("AAAA 2001:db8:0:0:0:0:0:1");
        }
    }

    @Test
    void four_kinds_of_missing_answers_are_distinguished() throws Exception {
        for (ProbeKind kind : List.of(ProbeKind.DNS_AUTHORITATIVE, ProbeKind.DNS_RECURSIVE)) {
            assertThat(outcome(kind, "gone.cdn.test", here())).isEqualTo(new Outcome.Fail(FailureClass.NXDOMAIN));
            assertThat(outcome(kind, "dangling.cdn.test", here()))
                    .as("a CNAME to a missing name")
                    .isEqualTo(new Outcome.Fail(FailureClass.NXDOMAIN));
            assertThat(outcome(kind, "text.cdn.test", here())).isEqualTo(new Outcome.Fail(FailureClass.NODATA));
            assertThat(outcome(kind, "www.broken.test", here())).isEqualTo(new Outcome.Fail(FailureClass.SERVFAIL));
            try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getByName("127.0.0.1"))) {
                assertThat(outcome(kind, "www.cdn.test", "127.0.0.1:" + silent.getLocalPort()))
                        .isEqualTo(new Outcome.Fail(FailureClass.DNS_TIMEOUT));
            }
            assertThat(probe(check(kind, "four.cdn.test", AddressFamily.V6, here()))
                            .result()
                            .outcome())
                    .as("no address of that family")
                    .isEqualTo(new Outcome.Fail(FailureClass.NODATA));
        }
    }

    @Test
    void a_failure_of_the_agents_resolver_is_not_a_failure_of_the_target() throws Exception {
        ProbeResult refused = probe(check(ProbeKind.DNS_RECURSIVE, "www.elsewhere.test", AddressFamily.V4, here()))
                .result();
        assertThat(refused.outcome()).isEqualTo(new Outcome.Blind());
        assertThat(refused.detail()).contains("refuses queries from this machine");
        assertThat(outcome(ProbeKind.DNS_RECURSIVE, "www.cdn.test", "127.0.0.1:" + FreePort.any()))
                .as("the port is closed")
                .isEqualTo(new Outcome.Blind());
        assertThat(outcome(ProbeKind.DNS_AUTHORITATIVE, "www.elsewhere.test", here()))
                .as("an authoritative server that refuses is lame")
                .isEqualTo(new Outcome.Fail(FailureClass.SERVFAIL));
    }

    @Test
    void a_failing_minority_of_servers_degrades_the_target() throws Exception {
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getByName("127.0.0.1"))) {
            ProbeResultWithEvidence probed = probe(check(
                    ProbeKind.DNS_AUTHORITATIVE,
                    "www.cdn.test",
                    AddressFamily.V4,
                    here(),
                    "127.0.0.1:" + silent.getLocalPort()));
            assertThat(probed.result().outcome())
                    .as(probed.result().detail())
                    .isEqualTo(new Outcome.Degraded(FailureClass.DNS_TIMEOUT));
            assertThat(probed.evidence().get().notes()).anyMatch(note -> note.endsWith("no answer"));
        }
    }

    @Test
    void the_servers_of_every_zone_in_the_chain_are_queried() throws Exception {
        ProbeResultWithEvidence away = probe(check(ProbeKind.DNS_AUTHORITATIVE, "away.cdn.test", AddressFamily.V4));
        assertThat(away.result().outcome()).as(away.result().detail()).isEqualTo(new Outcome.Pass());
        assertThat(away.evidence().get().notes())
                .anyMatch(note -> note.endsWith("away.cdn.test. 40 s CNAME edge.other.test."))
                .anyMatch(note -> note.endsWith("edge.other.test. 50 s A 192.0.2.7"));
        assertThat(probe(check(ProbeKind.DNS_AUTHORITATIVE, "edge.deep.cdn.test", AddressFamily.V4))
                        .result()
                        .detail())
                .contains("192.0.2.9");
    }

    @Test
    void referrals_are_followed_within_limits() throws Exception {
        ProbeResultWithEvidence far = probe(check(ProbeKind.DNS_AUTHORITATIVE, "edge.far.cdn.test", AddressFamily.V4));
        assertThat(far.result().outcome()).as(far.result().detail()).isEqualTo(new Outcome.Pass());
        assertThat(far.evidence().get().notes())
                .containsExactly(
                        "127.0.0.1:" + port + ": refers to other servers",
                        "0:0:0:0:0:0:0:1:" + port + ": edge.far.cdn.test. 80 s A 192.0.2.11");
        ProbeResult inward = probe(check(ProbeKind.DNS_AUTHORITATIVE, "edge.inward.cdn.test", AddressFamily.V4))
                .result();
        assertThat(inward.outcome()).as("a metadata service is no DNS server").isEqualTo(new Outcome.Blind());
        assertThat(probe(check(ProbeKind.DNS_AUTHORITATIVE, "edge.lame.cdn.test", AddressFamily.V4))
                        .result()
                        .outcome())
                .as("it refers to itself endlessly")
                .isEqualTo(new Outcome.Fail(FailureClass.SERVFAIL));
        assertThat(probe(check(ProbeKind.DNS_AUTHORITATIVE, "loop.cdn.test", AddressFamily.V4))
                        .result()
                        .outcome())
                .as("a CNAME loop")
                .isInstanceOf(Outcome.Fail.class);
    }

    @Test
    void delegations_are_found_referrals_followed_and_addresses_checked() throws Exception {
        List<InetSocketAddress> resolvers = List.of(new InetSocketAddress("127.0.0.1", port));
        Delegations open = new Delegations(LOOPBACK, port, Ticker.systemTicker());
        assertThat(open.of(Name.fromString("www.cdn.test."), resolvers, Duration.ofSeconds(10)))
                .containsExactly(new InetSocketAddress("127.0.0.1", port));
        assertThat(open.of(Name.fromString("www.nowhere.test."), resolvers, Duration.ofSeconds(10)))
                .isEmpty();
        Delegations strict = new Delegations(AllowedRanges.PUBLIC_ONLY, port, Ticker.systemTicker());
        assertThat(strict.of(Name.fromString("www.cdn.test."), resolvers, Duration.ofSeconds(10)))
                .as("foreign DNS must not lead probes into the operator's network")
                .isEmpty();
    }

    @Test
    void private_server_addresses_are_refused_unless_allowed() throws Exception {
        try (DnsProber strict = new DnsProber(AllowedRanges.PUBLIC_ONLY, InstantSource.system())) {
            ProbeResult result = strict.probe(
                            check(ProbeKind.DNS_RECURSIVE, "www.cdn.test", AddressFamily.V4, here()),
                            ProbeResult.Turn.INTERVAL)
                    .get(60, TimeUnit.SECONDS)
                    .result();
            assertThat(result.outcome()).isEqualTo(new Outcome.Blind());
            assertThat(result.detail()).contains(AllowedRanges.SETTING);
        }
    }

    @Test
    void the_duration_can_be_asserted() throws Exception {
        Check check = check(ProbeKind.DNS_RECURSIVE, "www.cdn.test", AddressFamily.V4, here());
        Check hurried = new Check(
                check.id(),
                check.kind(),
                check.answer(),
                check.probeAt(),
                check.request(),
                List.of(new Assertion.Timing(
                        Assertion.Phase.DNS, Duration.ofNanos(1000), FailureClass.LATENCY, Severity.DEGRADED)),
                check.detect());
        assertThat(probe(hurried).result().outcome()).isEqualTo(new Outcome.Degraded(FailureClass.LATENCY));
    }

    private static String here() {
        return "127.0.0.1:" + port;
    }

    private static Outcome outcome(ProbeKind kind, String name, String server) throws Exception {
        return probe(check(kind, name, AddressFamily.V4, server)).result().outcome();
    }

    private static Check check(ProbeKind kind, String name, AddressFamily family, String... servers) {
        Check base = Checks.over(family, Checks.http(80));
        return new Check(
                base.id(),
                kind,
                new Answer.Cname(new HostName(name)),
                "",
                Checks.request(base).servers(servers).done(),
                List.of(),
                new DetectSpec(Duration.ofSeconds(1), Duration.ofSeconds(3), 2, 6, Duration.ofMinutes(5)));
    }

    private static ProbeResultWithEvidence probe(Check check) throws Exception {
        return prober.probe(check, ProbeResult.Turn.INTERVAL).get(60, TimeUnit.SECONDS);
    }
}
