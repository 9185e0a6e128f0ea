package dev.trimtab.cli.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.trimtab.cli.preflight.Preflight.Depth;
import dev.trimtab.clock.OtherClocks;
import dev.trimtab.config.ConfigFile;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.dns.query.DnsjavaResolver;
import dev.trimtab.dns.query.ZoneSurveyor;
import dev.trimtab.provider.check.PreflightFinding;
import dev.trimtab.provider.check.PreflightFinding.Check;
import dev.trimtab.provider.check.PreflightFinding.Grade;
import dev.trimtab.provider.rfc2136.Rfc2136Provider;
import dev.trimtab.provider.server.Definitions;
import dev.trimtab.provider.server.SmallInternet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Working and broken zones on a real BIND, checked from the parent down. */
class PreflightIT {
    private static final Duration GOAL = Duration.ofMinutes(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static Optional<SmallInternet> internet = Optional.empty();

    @TempDir
    Path directory;

    private String automation = "auto";

    @BeforeAll
    static void start() {
        internet = Optional.of(SmallInternet.start());
    }

    @AfterAll
    static void stop() {
        internet.ifPresent(SmallInternet::close);
    }

    @Test
    void a_working_zone_accepts_the_test_record_and_its_servers_answer_it() throws IOException {
        List<PreflightFinding> advice = check("steer", "shop", Depth.WRITE, GOAL);

        assertThat(advice).filteredOn(one -> one.grade() == Grade.PROBLEM).isEmpty();
        assertThat(one(advice, Check.WRITE).grade()).isEqualTo(Grade.GOOD);
        assertThat(one(advice, Check.SERVED).found()).startsWith("1 of 1 servers of the zone answer it");
        assertThat(one(advice, Check.STEERED).found())
                .isEqualTo("the records of shop.steer.example.com, tried at trimtab-test.steer.example.com, were"
                        + " accepted and are removed");
        assertThat(new DnsjavaResolver()
                        .ask(
                                internet.orElseThrow().primary(),
                                TestRecord.steered("steer.example.com."),
                                RecordType.CNAME,
                                TIMEOUT))
                .isInstanceOf(ServerAnswer.Nothing.class);
        assertThat(one(advice, Check.DELEGATION).found()).isEqualTo("example.com. delegates to ns1.example.com");
        assertThat(one(advice, Check.DNSSEC).found()).startsWith("not signed");
        assertThat(one(advice, Check.RECORDS).found()).startsWith("no records exist yet");
        assertThat(one(advice, Check.HOSTS).found())
                .startsWith("www.example.com → shop.steer.example.com (TTL 1800 s)");
        assertThat(one(advice, Check.EXPRESSES).found()).contains("holds one answer at a time");
    }

    @Test
    void nothing_is_written_without_the_write_option() throws IOException {
        List<PreflightFinding> advice = check("signed", "shop", Depth.READ, GOAL);

        assertThat(one(advice, Check.WRITE))
                .isEqualTo(new PreflightFinding(
                        Check.WRITE,
                        Optional.empty(),
                        Grade.WARNING,
                        "not tested",
                        "--write writes one TXT record, _trimtab-canary.signed.example.com., which answers no user, and"
                                + " tries the records of a steered name at trimtab-test.signed.example.com"));
        assertThat(surveyor().text(internet.orElseThrow().primary(), TestRecord.owner("signed.example.com.")))
                .isEmpty();
        assertThat(one(advice, Check.DNSSEC).found()).isEqualTo("signed, and the parent's DS matches");
    }

    @Test
    void a_zone_that_octo_dns_writes_is_reported() throws IOException {
        PreflightFinding records = one(check("signed", "shop", Depth.READ, GOAL), Check.RECORDS);

        assertThat(records.grade()).isEqualTo(Grade.WARNING);
        assertThat(records.found()).contains("octoDNS writes to signed.example.com.", "provider=knot");
        assertThat(one(check("steer", "shop", Depth.READ, GOAL), Check.RECORDS).found())
                .doesNotContain("octoDNS");
    }

    @Test
    void a_ds_without_a_key_is_an_outage_for_validating_resolvers() throws IOException {
        PreflightFinding dnssec = one(check("broken", "shop", Depth.READ, GOAL), Check.DNSSEC);

        assertThat(dnssec.grade()).isEqualTo(Grade.PROBLEM);
        assertThat(dnssec.found()).contains("SERVFAIL", "the parent has a DS, but the zone has no key");
    }

    @Test
    void a_lame_name_server_is_reported_with_its_address() throws IOException {
        PreflightFinding servers = one(check("lame", "shop", Depth.READ, GOAL), Check.SERVERS);

        assertThat(servers.grade()).isEqualTo(Grade.PROBLEM);
        assertThat(servers.found())
                .contains("1 of 2 addresses", "ns2.example.com at 127.0.0.4", "without the zone's SOA");
    }

    @Test
    void a_zone_without_a_delegation_is_reported() throws IOException {
        PreflightFinding delegation = one(check("gone", "shop", Depth.READ, GOAL), Check.DELEGATION);

        assertThat(delegation.grade()).isEqualTo(Grade.PROBLEM);
        assertThat(delegation.mend()).isEqualTo("add NS records of gone.example.com. to example.com.");
    }

    @Test
    void foreign_records_wrong_cnames_and_long_ttls_are_reported() throws IOException {
        List<PreflightFinding> advice = check("steer", "www", Depth.READ, Duration.ofSeconds(40));

        assertThat(one(advice, Check.RECORDS).mend()).contains("trimtab adopt www.steer.example.com");
        assertThat(one(advice, Check.RECORDS).grade()).isEqualTo(Grade.PROBLEM);
        assertThat(one(advice, Check.HOSTS).grade()).isEqualTo(Grade.PROBLEM);
        assertThat(one(advice, Check.HOSTS).found()).contains("not through www.steer.example.com");
        assertThat(advice)
                .filteredOn(one -> one.check() == Check.RECOVERY)
                .extracting(PreflightFinding::grade, PreflightFinding::mend)
                .contains(tuple(Grade.PROBLEM, "set `ttl` to 16 s or less"));
    }

    @Test
    void foreign_records_are_expected_while_a_name_is_only_observed() throws IOException {
        automation = "observe";

        PreflightFinding records = one(check("steer", "www", Depth.READ, GOAL), Check.RECORDS);

        assertThat(records.grade()).isEqualTo(Grade.WARNING);
        assertThat(records.mend()).contains("trimtab adopt www.steer.example.com");
    }

    @Test
    void a_first_write_that_disables_a_wildcard_for_other_names_is_a_warning() throws IOException {
        SteeredName neighbour = SteeredName.of("b.deep.wild.example.com");
        PreflightFinding warning = one(check("wild", "a.deep", Depth.READ, GOAL), Check.WILDCARD);
        assertThat(warning.grade()).isEqualTo(Grade.WARNING);
        assertThat(warning.found()).contains("every other name below deep.wild.example.com");
        assertThat(seen(neighbour)).isInstanceOf(ServerAnswer.Seen.class);

        Path key = Files.writeString(
                directory.resolve("key"), internet.orElseThrow().secret());
        Spec spec = spec("wild", "a.deep", key);
        NameSpec name = spec.names().values().iterator().next();
        try (DnsProvider adapter = new Rfc2136Provider(
                Definitions.withFile(spec.providers().values().iterator().next(), key), new OtherClocks())) {
            write(adapter, name);
        }

        assertThat(seen(neighbour)).isNotInstanceOf(ServerAnswer.Seen.class);
        assertThat(check("wild", "a.deep", Depth.READ, GOAL))
                .extracting(PreflightFinding::check)
                .doesNotContain(Check.WILDCARD);
    }

    @Test
    void names_without_a_matching_wildcard_get_no_wildcard_warning() throws IOException {
        for (String name : List.of("there.full", "b.full", "a.b.full")) {
            assertThat(check("wild", name, Depth.READ, GOAL).stream()
                            .filter(one -> one.check() == Check.WILDCARD)
                            .toList())
                    .as(name)
                    .isEmpty();
        }
        for (String name : List.of("shop", "a.own")) {
            assertThat(one(check("wild", name, Depth.READ, GOAL), Check.WILDCARD)
                            .found())
                    .contains("names below it, and records of other types");
        }
    }

    private static ServerAnswer seen(SteeredName name) {
        return new DnsjavaResolver().ask(internet.orElseThrow().primary(), name, RecordType.ADDRESS, TIMEOUT);
    }

    private static void write(DnsProvider adapter, NameSpec name) {
        ReadResult.Read read = (ReadResult.Read) adapter.read(name.name(), TIMEOUT);
        WeightedAnswer answer = new WeightedAnswer(
                new CdnId("alpha"), new Answer.Cname(new HostName("shop.cdn-a.example.com")), Shares.WHOLE);
        RecordSet wanted = new RecordSet(
                name.name(),
                name.type(),
                name.ttl(),
                List.of(answer),
                new OwnershipMark("00000000000000aa", new Generation(1, 1)));
        Proposal.Write write = (Proposal.Write) adapter.plan(wanted, read.snapshot());
        assertThat(adapter.apply(write.change(), TIMEOUT)).isEqualTo(new WriteResult.Accepted());
    }

    private PreflightFinding one(List<PreflightFinding> advice, Check check) {
        return advice.stream()
                .filter(found -> found.check() == check)
                .findFirst()
                .orElseThrow(() -> new AssertionError(check + " is missing in " + advice));
    }

    private ZoneSurveyor surveyor() {
        return new ZoneSurveyor(
                List.of(internet.orElseThrow().resolver()),
                internet.orElseThrow().port(),
                InstantSource.system());
    }

    private List<PreflightFinding> check(String zone, String name, Depth depth, Duration goal) throws IOException {
        Path key = Files.writeString(
                directory.resolve("key"), internet.orElseThrow().secret());
        Spec spec = spec(zone, name, key);
        ProviderSpec provider = spec.providers().values().iterator().next();
        try (DnsProvider adapter = new Rfc2136Provider(Definitions.withFile(provider, key), new OtherClocks())) {
            return new Preflight(
                            spec,
                            provider,
                            Rfc2136Provider.CAPABILITIES,
                            Optional.of(adapter),
                            surveyor(),
                            InstantSource.system())
                    .of(List.copyOf(spec.names().values()), depth, goal);
        }
    }

    private Spec spec(String zone, String name, Path key) throws IOException {
        Path file = Files.writeString(directory.resolve("trimtab.yaml"), """
            apiVersion: trimtab.dev/v1
            kind: Config
            credentials: { update: { type: file, path: %s } }
            providers:
              - { name: bind, type: rfc2136, zone: %s.example.com, server: "127.0.0.3:%d", keyName: %s,
                  credential: update }
            cdns: [{ name: alpha, kind: edge }, { name: beta, kind: edge }]
            vantages:
              - { name: fra, region: default, network: AS64500, publicKey: "MCowBQYDK2VwAyEAk/foEtNsg4pVUW3BjZ0QRB9hjpuPvpdcef51hOZU1+k=" }
              - { name: ams, region: default, network: AS64501, publicKey: "MCowBQYDK2VwAyEAbYGS2ZBOyeUEeGRDnbsyeI8sNol0aYdKZhkz1EgZ9zw=" }
            probes:
              page: { kind: cached-object, request: { path: "/" }, assertions: [{ source: status, in: [200] }] }
            names:
              - name: %s.%s.example.com
                hosts: [www.example.com]
                probes: [page]
                automation: %s
                targets:
                  - { cdn: alpha, address: shop.cdn-a.example.com, weight: 70 }
                  - { cdn: beta, address: shop.cdn-b.example.com, weight: 30 }
            """.formatted(
                key, zone, internet.orElseThrow().port(), internet.orElseThrow().keyName(), name, zone, automation));
        return switch (ConfigFile.read(file)) {
            case ConfigResult.Good good -> good.spec();
            case ConfigResult.Bad bad -> throw new AssertionError(bad.problems().toString());
        };
    }
}
