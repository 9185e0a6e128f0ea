package dev.trimtab.cli.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.config.ConfigFile;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.dns.query.DnsjavaResolver;
import dev.trimtab.http.ClientVertx;
import dev.trimtab.provider.Adapters;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.check.PreflightFinding.Grade;
import dev.trimtab.provider.check.Rehearsal;
import dev.trimtab.provider.check.RehearsalReport;
import dev.trimtab.provider.check.RehearsalReport.Action;
import dev.trimtab.provider.check.RehearsalReport.Step;
import dev.trimtab.provider.server.BindServer;
import dev.trimtab.provider.server.KnotServer;
import dev.trimtab.provider.server.PowerDnsServer;
import dev.trimtab.provider.server.StandIn;
import dev.trimtab.provider.server.UpdatedServer;
import dev.trimtab.provider.several.Vendor;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rehearsals with every adapter, at real servers and at the fakes of the vendors' services. */
class RehearsalIT {
    private static final String ZONE = "steer.example.com.";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<Step> seen = new ArrayList<>();

    /** A provider of a configuration, with a service that runs. */
    private record Running(Spec spec, DnsProvider provider, InetSocketAddress server) {
        NameSpec name() {
            return spec.names().values().iterator().next();
        }

        ProviderSpec definition() {
            return spec.providers().values().iterator().next();
        }

        SteeredName scratch() {
            return SteeredName.of("trimtab-rehearsal-it." + definition().zone());
        }

        Snapshot held(SteeredName name) {
            return ((ReadResult.Read) provider.read(name, TIMEOUT)).snapshot();
        }
    }

    @AfterEach
    void nothing_is_left() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    @Test
    void regions_get_their_own_records_as_in_a_plan() throws Exception {
        Running running = running("powerdns");

        RehearsalReport report = rehearsal(running, PATIENCE, step -> {})
                .run(running.name(), List.of(RegionId.DEFAULT, new RegionId("eu")));

        assertThat(report.passed()).as("%s", report).isTrue();
        assertThat(report.steps().get(3).found()).contains("edge-b.example.net", "TTL 60 s", "in 2 regions");
        assertThat(report.left()).isEmpty();
    }

    @ParameterizedTest
    @Tag("services")
    @ValueSource(
            strings = {
                "akamai-gtm",
                "azure-dns",
                "azure-traffic-manager",
                "cloudflare",
                "cloudflare-lb",
                "google",
                "ns1",
                "route53",
                "powerdns",
                "bind",
                "knot"
            })
    void every_provider_creates_moves_and_removes_the_scratch_name(String type) throws Exception {
        Running running = running(type);

        RehearsalReport report =
                rehearsal(running, PATIENCE, step -> {}).run(running.name(), List.of(RegionId.DEFAULT));

        assertThat(report.passed()).as("%s", report).isTrue();
        assertThat(report.steps())
                .extracting(Step::action)
                .containsExactly(
                        Action.SCRATCH, Action.CREATE, Action.ANSWERS, Action.MOVE, Action.ANSWERS, Action.REMOVE);
        assertThat(report.steps().get(1).found()).contains("edge-a.example.net");
        assertThat(report.steps().get(3).found()).contains("edge-b.example.net").doesNotContain("edge-a");
        assertThat(running.held(running.scratch()).holding()).isEqualTo(Snapshot.Holding.ABSENT);
        assertThat(running.held(running.name().name()).holding()).isEqualTo(Snapshot.Holding.ABSENT);
        boolean marksZone = List.of("cloudflare", "route53").contains(type);
        assertThat(report.left())
                .isEqualTo(
                        marksZone ? List.of("_trimtab." + running.definition().zone() + " TXT") : List.of());
    }

    @Test
    void a_name_with_records_is_refused_and_stays_as_it_is() throws Exception {
        Running running = running("bind");
        Rehearsal interrupted = rehearsal(running, PATIENCE, step -> {});
        // Users type names that others have created: here the zone's own name server.
        SteeredName foreign = SteeredName.of("ns1." + ZONE);
        Snapshot before = running.held(foreign);
        assertThat(before.holding()).isEqualTo(Snapshot.Holding.FOREIGN);

        RehearsalReport report = new Rehearsal(
                        ZONE,
                        foreign,
                        running.provider(),
                        new DnsjavaResolver(),
                        List.of(running.server()),
                        InstantSource.system(),
                        PATIENCE,
                        step -> {})
                .run(running.name(), running.name().regions());

        assertThat(report.passed()).isFalse();
        assertThat(report.steps()).singleElement().satisfies(step -> {
            assertThat(step.grade()).isEqualTo(Grade.PROBLEM);
            assertThat(step.found()).contains("already has records", "127.0.0.1");
            assertThat(step.mend()).contains("--scratch");
        });
        assertThat(running.held(foreign)).isEqualTo(before);
        assertThat(interrupted.removed().left()).isEmpty();
    }

    @Test
    void records_of_others_are_not_cleaned_up() throws Exception {
        Running running = running("bind");
        SteeredName foreign = SteeredName.of("ns1." + ZONE);
        Snapshot before = running.held(foreign);

        RehearsalReport report = new Rehearsal(
                        ZONE,
                        foreign,
                        running.provider(),
                        new DnsjavaResolver(),
                        List.of(),
                        InstantSource.system(),
                        PATIENCE,
                        step -> {})
                .removed();

        assertThat(report.steps().getFirst().found()).contains("not removed", "not those of a rehearsal");
        assertThat(running.held(foreign)).isEqualTo(before);
    }

    @Test
    void a_stopped_rehearsal_removes_its_records() throws Exception {
        Running running = running("powerdns");
        Rehearsal[] rehearsal = new Rehearsal[1];
        rehearsal[0] = rehearsal(running, PATIENCE, step -> {
            if (step.action() == Action.CREATE) {
                assertThat(running.held(running.scratch()).holding()).isEqualTo(Snapshot.Holding.OURS);
                rehearsal[0].stop();
            }
        });

        RehearsalReport report = rehearsal[0].run(running.name(), running.name().regions());

        assertThat(report.passed()).isFalse();
        assertThat(seen).extracting(Step::action).endsWith(Action.REMOVE).doesNotHaveDuplicates();
        assertThat(report.left()).isEmpty();
        assertThat(running.held(running.scratch()).holding()).isEqualTo(Snapshot.Holding.ABSENT);
    }

    @Test
    void servers_that_do_not_follow_fail_the_rehearsal_and_nothing_stays() throws Exception {
        Running running = running("bind");
        Running elsewhere = running("knot");

        RehearsalReport report = rehearsal(
                        new Running(running.spec(), running.provider(), elsewhere.server()),
                        Duration.ofSeconds(2),
                        step -> {})
                .run(running.name(), running.name().regions());

        assertThat(report.passed()).isFalse();
        assertThat(report.steps()).extracting(Step::action).doesNotContain(Action.MOVE);
        assertThat(report.steps().get(2).found()).contains("given up", "NXDOMAIN");
        assertThat(running.held(running.scratch()).holding()).isEqualTo(Snapshot.Holding.ABSENT);
    }

    @Test
    void a_provider_that_goes_away_leaves_records_that_are_listed_with_how_to_remove_them() throws Exception {
        Running running = running("bind");
        AutoCloseable server = open.removeLast();

        RehearsalReport report = rehearsal(running, Duration.ofSeconds(2), step -> {
                    if (step.action() == Action.CREATE) {
                        closed(server);
                    }
                })
                .run(running.name(), running.name().regions());

        assertThat(report.left())
                .containsExactlyInAnyOrder(
                        running.scratch() + " CNAME", running.scratch().markOwner() + " TXT");
        assertThat(report.steps().getLast().mend())
                .contains(
                        "delete " + running.scratch(),
                        "--clean-up " + running.scratch().withoutDot());
    }

    // ---- services ----

    private Rehearsal rehearsal(Running running, Duration patience, Consumer<Step> progress) {
        return new Rehearsal(
                running.definition().zone(),
                running.scratch(),
                running.provider(),
                new DnsjavaResolver(),
                List.of(running.server()),
                InstantSource.system(),
                patience,
                step -> {
                    seen.add(step);
                    progress.accept(step);
                });
    }

    private static void closed(AutoCloseable server) {
        try {
            server.close();
        } catch (Exception failed) {
            throw new IllegalStateException(failed);
        }
    }

    private <T extends AutoCloseable> T opened(T part) {
        open.push(part);
        return part;
    }

    private Running running(String type) throws IOException {
        return switch (type) {
            case "powerdns" -> {
                PowerDnsServer server = opened(PowerDnsServer.start(ZONE));
                yield running(
                        ZONE,
                        "{ name: vendor, type: powerdns, zone: %s, url: \"%s\", credential: vendor }"
                                .formatted(ZONE, server.api()),
                        credential(server.apiKey()),
                        Map.of(),
                        server.address());
            }
            case "bind" -> updated(opened(BindServer.start(ZONE)));
            case "knot" -> updated(opened(KnotServer.start(ZONE)));
            default -> {
                StandIn vendor = opened(Vendor.open(type, folder));
                yield running(
                        vendor.zone(), vendor.provider(), vendor.credential(), vendor.variables(), vendor.nameServer());
            }
        };
    }

    private Running updated(UpdatedServer server) throws IOException {
        return running(
                ZONE,
                "{ name: vendor, type: rfc2136, zone: %s, server: \"127.0.0.1:%d\", keyName: %s, credential: vendor }"
                        .formatted(ZONE, server.address().getPort(), server.keyName()),
                credential(server.secret()),
                Map.of(),
                server.address());
    }

    private String credential(String secret) throws IOException {
        return "vendor: { type: file, path: \"" + Files.writeString(folder.resolve("key"), secret) + "\" }";
    }

    private Running running(
            String zone, String provider, String credential, Map<String, String> variables, InetSocketAddress server)
            throws IOException {
        Path file = Files.writeString(folder.resolve("trimtab.yaml"), """
            apiVersion: trimtab.dev/v1
            kind: Config
            credentials: { %s }
            providers: [%s]
            regions: { eu: { continents: [EU] } }
            cdns: [{ name: edge-a, kind: edge }, { name: edge-b, kind: edge }]
            vantages:
              - { name: fra, region: default, network: AS64500, publicKey: "MCowBQYDK2VwAyEAk/foEtNsg4pVUW3BjZ0QRB9hjpuPvpdcef51hOZU1+k=" }
              - { name: ams, region: default, network: AS64501, publicKey: "MCowBQYDK2VwAyEAbYGS2ZBOyeUEeGRDnbsyeI8sNol0aYdKZhkz1EgZ9zw=" }
            probes:
              page: { kind: cached-object, request: { path: "/" }, assertions: [{ source: status, in: [200] }] }
            names:
              - name: www.%s
                probes: [page]
                ttl: 60s
                targets:
                  - { cdn: edge-a, address: edge-a.example.net, weight: 70 }
                  - { cdn: edge-b, address: edge-b.example.net, weight: 30 }
            """.formatted(credential, provider, zone));
        Spec spec = switch (ConfigFile.read(file)) {
            case ConfigResult.Good good -> good.spec();
            case ConfigResult.Bad bad -> throw new AssertionError(bad.problems().toString());
        };
        Vertx vertx = ClientVertx.open();
        opened((AutoCloseable) () -> vertx.close().await());
        Adapters adapters = new Adapters(Optional.of(vertx), variables, InstantSource.system(), (id, trouble) -> {
            throw new AssertionError(id + ": " + trouble);
        });
        DnsProvider api = opened(adapters.open(AdapterDefinition.of(
                        spec, spec.providers().values().iterator().next()))
                .orElseThrow());
        return new Running(spec, api, server);
    }
}
