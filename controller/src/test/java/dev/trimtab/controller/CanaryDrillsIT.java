package dev.trimtab.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.config.ConfigFile;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.controller.publish.Providers;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Resolver;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.SteeredTest;
import dev.trimtab.dns.query.DnsjavaResolver;
import dev.trimtab.http.ClientVertx;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillLimits;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.fake.MemoryDrills;
import dev.trimtab.provider.Adapters;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.server.BindServer;
import dev.trimtab.sim.world.SimAgent;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimProvider;
import dev.trimtab.sim.world.SimWorld;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A test record at a real BIND, for an installation whose control loop runs in virtual time. */
class CanaryDrillsIT {
    private static final String ZONE = "steer.example.com.";
    private static final SteeredName WWW = SteeredName.of("www." + ZONE);
    private static final SteeredName TEST = SteeredName.of("trimtab-drill-51310000." + ZONE);
    private static final ProviderId DNS = new ProviderId("dns");
    private static final CdnId EAST = new CdnId("east");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String OTHER_KEY = "b3RoZXIga2V5IG90aGVyIGtleSBvdGhlciBrZXkgMTI=";

    @TempDir
    Path folder;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<SimAgent> agents = new ArrayList<>();
    private final MemoryDrills runs = new MemoryDrills();
    private final List<Intervention> interventions = new CopyOnWriteArrayList<>();
    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final SimWorld world = new SimWorld(List.of(DNS), id -> SimProvider.GLOBAL, Instant.now());

    /** Happens once, while the test record exists. */
    private final AtomicReference<Runnable> meanwhile = new AtomicReference<>(() -> {});

    /** How far the clock of the drills is ahead. */
    private volatile Duration ahead = Duration.ZERO;

    private Vertx vertx;
    private SimController loop;
    private DnsProvider provider;

    @BeforeEach
    void startInstallation() throws IOException {
        BindServer server = BindServer.start(ZONE);
        open.push(server);
        Files.writeString(folder.resolve("key"), server.secret());
        Spec spec = spec("type: rfc2136, server: \"127.0.0.1:%d\", keyName: %s, credential: key"
                .formatted(server.address().getPort(), server.keyName()));
        vertx = ClientVertx.open();
        open.push(() -> vertx.close().await());
        provider = new Adapters(Optional.of(vertx), Map.of(), InstantSource.system(), (id, trouble) -> {})
                .open(AdapterDefinition.of(
                        spec, Objects.requireNonNull(spec.providers().get(DNS))))
                .orElseThrow();
        open.push(provider);
        loop = world.controller("leader", spec, event -> {});
        spec.vantages().keySet().forEach(id -> agents.add(new SimAgent(id, 1)));
        probe(Objects.requireNonNull(spec.names().get(WWW)), new Outcome.Pass());
    }

    /** Two minutes in which the probes of east have this outcome. */
    private void probe(NameSpec name, Outcome east) {
        for (int second = 0; second < 120; second++) {
            Instant now = world.now().plusSeconds(1);
            for (SimAgent agent : agents) {
                for (TargetSpec target : name.targets()) {
                    CheckId check = new CheckId(
                            new TargetId(WWW, target.cdn()),
                            name.hosts().getFirst(),
                            name.probes().getFirst(),
                            AddressFamily.V4);
                    agent.add(new ProbeResult(
                            check,
                            ProbeResult.Turn.INTERVAL,
                            target.cdn().equals(EAST) ? east : new Outcome.Pass(),
                            PhaseDurations.NONE,
                            ""));
                }
                loop.feed().receive(agent.report(now), now);
            }
            loop.lead(now);
        }
    }

    private Spec spec(String settings) throws IOException {
        Path file =
                Files.writeString(folder.resolve("trimtab.yaml"), """
            apiVersion: trimtab.dev/v1
            kind: Config
            credentials: { key: { type: file, path: "%s" } }
            providers: [{ name: dns, zone: %s, %s }]
            cdns: [{ name: east, kind: edge }, { name: west, kind: edge }]
            vantages:
              - { name: ams, region: default, network: AS64500 }
              - { name: fra, region: default, network: AS64501 }
              - { name: iad, region: default, network: AS64502 }
            probes:
              page: { kind: application, request: { path: "/" }, assertions: [{ source: status, in: [200] }] }
            names:
              - name: www.steer.example.com
                hosts: [www.example.com]
                probes: [page]
                targets:
                  - { cdn: east, address: east.example.net, weight: 70 }
                  - { cdn: west, address: west.example.net, weight: 30 }
            """.formatted(folder.resolve("key"), ZONE, settings));
        Spec spec = switch (ConfigFile.read(file)) {
            case ConfigResult.Good good -> good.spec();
            case ConfigResult.Bad bad -> throw new AssertionError(bad.problems().toString());
        };
        NameSpec written = Objects.requireNonNull(spec.names().get(WWW)).asAutomatic();
        return spec.with("live", new TreeMap<>(Map.of(WWW, written)), List.of());
    }

    @AfterEach
    void nothing_is_left() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private CanaryDrills controller(String id) {
        Resolver real = new DnsjavaResolver();
        CanaryDrills drills = new CanaryDrills(new CanaryDrills.Ports(
                loop.loop()::view,
                runs,
                () -> interventions,
                () -> new TreeMap<>(Map.of(DNS, provider)),
                (server, name, type, timeout) -> {
                    meanwhile.getAndSet(() -> {}).run();
                    return real.ask(server, name, type, timeout);
                },
                new OperatorWrites(world.election().of(id, world::now), SimController.WRITE_TIMEOUT),
                events::add,
                () -> Instant.now().plus(ahead),
                SimController.OWNER));
        open.push(drills);
        return drills;
    }

    private void request() {
        request("drill-1", EAST);
    }

    private void request(String id, CdnId cdn) {
        Drill drill = new Drill.CanaryRecord(WWW, cdn, new TreeSet<>());
        runs.put(DrillRun.accepted(
                id, drill, DrillLimits.USUAL, "ops", "weekly", new TreeMap<>(), new TreeMap<>(), Instant.now()));
    }

    private DrillRun run() {
        return runs.all().getFirst();
    }

    private String timeline() {
        return run().timeline().toString();
    }

    private Snapshot held(SteeredName name) {
        return ((ReadResult.Read) provider.read(name, TIMEOUT)).snapshot();
    }

    @Test
    void the_leader_picks_up_a_run_and_moves_the_test_record() {
        request();
        controller("follower").runNext();
        assertThat(run().revision()).isEqualTo(1);

        controller("leader").start();

        await().atMost(Duration.ofMinutes(1)).until(() -> events.size() == 2);
        assertThat(run().verdict()).as(timeline()).contains(DrillRun.Verdict.PASSED);
        assertThat(run().measured().accepted())
                .containsExactly(Map.entry(DNS, run().measured().applied().orElseThrow()));
        assertThat(Objects.requireNonNull(run().during().get(RegionId.DEFAULT)).of(EAST))
                .isZero();
        assertThat(timeline()).contains("create: east.example.net", "move: west.example.net", "answers as written");
        assertThat(events).extracting(Event::type).containsExactly(Event.Type.DRILL_STARTED, Event.Type.DRILL_ENDED);
        assertThat(held(TEST).holding()).isEqualTo(Snapshot.Holding.ABSENT);
        assertThat(held(WWW).holding()).isEqualTo(Snapshot.Holding.ABSENT);
    }

    @Test
    void the_embedded_server_takes_the_test_record_again_and_again() throws IOException {
        Providers embedded = new Providers(
                vertx,
                List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                folder.resolve("dns"),
                InstantSource.system(),
                event -> {},
                List::of);
        open.push(embedded);
        embedded.take(spec("type: embedded"));
        provider = Objects.requireNonNull(embedded.get().get(DNS));
        CanaryDrills leader = controller("leader");

        for (String id : List.of("drill-1", "drill-2")) {
            request(id, EAST);
            leader.runNext();
        }

        assertThat(runs.all())
                .allSatisfy(run -> assertThat(run.verdict()).as("%s", run).contains(DrillRun.Verdict.PASSED));
        assertThat(held(TEST).holding()).isEqualTo(Snapshot.Holding.ABSENT);
    }

    @Test
    void an_abort_removes_the_record_before_it_is_moved() {
        request();
        meanwhile.set(() -> runs.put(run().aborted("ops", Instant.now())));

        controller("leader").runNext();

        assertThat(run().outcome().map(DrillOutcome::by)).contains(DrillOutcome.By.ABORTED);
        assertThat(run().measured().accepted()).isEmpty();
        assertThat(timeline()).contains("create: east", "has no records any more");
        assertThat(held(TEST).holding()).isEqualTo(Snapshot.Holding.ABSENT);
    }

    @Test
    void a_freeze_does_the_same() {
        request();
        meanwhile.set(() -> interventions.add(freeze(Intervention.Freeze.Scope.DRILLS)));

        controller("leader").runNext();

        assertThat(run().outcome().map(DrillOutcome::by)).contains(DrillOutcome.By.SUPERSEDED);
        assertThat(run().measured().accepted()).isEmpty();
        assertThat(held(TEST).holding()).isEqualTo(Snapshot.Holding.ABSENT);
    }

    @Test
    void a_real_failure_has_priority() {
        request();
        NameSpec name = Objects.requireNonNull(
                loop.loop().view().orElseThrow().spec().names().get(WWW));
        meanwhile.set(() -> {
            world.zones().getFirst().callResult(SimProvider.CallResult.THROTTLED);
            probe(name, new Outcome.Fail(FailureClass.STATUS));
        });

        controller("leader").runNext();

        assertThat(run().outcome().orElseThrow().because()).contains("a real failure of www");
        assertThat(run().measured().accepted()).isEmpty();
        assertThat(held(TEST).holding()).isEqualTo(Snapshot.Holding.ABSENT);
    }

    /** Starts a run whose leader loses its lease while the record has this answer, and so cannot remove it. */
    private void loseLeader(String answer, Runnable before) {
        request();
        meanwhile.set(new Runnable() {
            @Override
            public void run() {
                if (!held(TEST).raw().contains(answer + ".example.net")) {
                    meanwhile.set(this);
                    return;
                }
                before.run();
                world.election().expire();
                world.now(world.now().plusSeconds(60));
                world.election().renew("next", world.now());
            }
        });
        controller("leader").runNext();
        assertThat(held(TEST).holding()).isEqualTo(Snapshot.Holding.OURS);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "after the creation, east, ABANDONED",
        "after the move, west, ABANDONED",
        "during an abort, east, ABORTED"
    })
    void the_next_leader_removes_the_record_and_ends_the_run_at_once(
            String when, String answer, DrillOutcome.By ending) {
        loseLeader(answer, () -> {
            if (ending == DrillOutcome.By.ABORTED) {
                runs.put(run().aborted("ops", Instant.now()));
            }
        });

        controller("next").runNext();

        assertThat(held(TEST).holding()).isEqualTo(Snapshot.Holding.ABSENT);
        assertThat(run().outcome().map(DrillOutcome::by)).contains(ending);
        assertThat(timeline()).contains("provider dns: the leader removed the test record");
    }

    @Test
    void the_removal_waits_for_a_provider_that_cannot_be_read_and_for_the_end_of_a_release() throws IOException {
        loseLeader("west", () -> {});
        CanaryDrills next = controller("next");
        String key = Files.readString(folder.resolve("key"));
        Files.writeString(folder.resolve("key"), OTHER_KEY);
        later(next);
        later(next);
        Files.writeString(folder.resolve("key"), key);
        interventions.add(freeze(Intervention.Freeze.Scope.WRITES));
        later(next);
        later(next);
        assertThat(held(TEST).holding()).isEqualTo(Snapshot.Holding.OURS);

        interventions.clear();
        later(next);

        assertThat(held(TEST).holding()).isEqualTo(Snapshot.Holding.ABSENT);
    }

    @Test
    void a_write_of_the_lost_leader_that_arrives_late_is_removed_too() {
        loseLeader("west", () -> {});
        assertThat(provider.retire(held(TEST), TIMEOUT)).isInstanceOf(WriteResult.Accepted.class);
        CanaryDrills next = controller("next");
        next.runNext();
        writeTestName(SteeredTest.OWNER);

        later(next);

        assertThat(held(TEST).holding()).isEqualTo(Snapshot.Holding.ABSENT);
    }

    private void later(CanaryDrills leader) {
        ahead = ahead.plus(CanaryCleanup.AGAIN_AFTER);
        leader.runNext();
    }

    private void writeTestName(String owner) {
        RoundView round = loop.loop().view().orElseThrow();
        var name = Objects.requireNonNull(round.names().get(WWW));
        RecordSet records =
                name.publication().orElseThrow().recordSet(name.spec(), owner).at(TEST);
        Proposal.Write write = (Proposal.Write) provider.plan(records, held(TEST));
        assertThat(provider.apply(write.change(), TIMEOUT)).isInstanceOf(WriteResult.Accepted.class);
    }

    private static Intervention freeze(Intervention.Freeze.Scope scope) {
        Instant now = Instant.now();
        Intervention.Claim claim =
                new Intervention.Claim("ops", "the sale", now, now.plusSeconds(3600), new TreeSet<>());
        return new Intervention.Freeze("f1", Optional.empty(), scope, claim);
    }

    @Test
    void records_of_others_at_the_test_name_stay() {
        writeTestName("0123456789abcdef");
        Snapshot before = held(TEST);
        request();

        CanaryDrills leader = controller("leader");
        leader.runNext();
        later(leader);

        assertThat(run().verdict()).contains(DrillRun.Verdict.FAILED);
        assertThat(timeline()).contains("already has records");
        assertThat(held(TEST)).isEqualTo(before);
    }

    @Test
    void a_provider_that_refuses_the_key_makes_the_run_fail() throws IOException {
        Files.writeString(folder.resolve("key"), OTHER_KEY);
        request();

        controller("leader").runNext();

        assertThat(run().verdict()).as(timeline()).contains(DrillRun.Verdict.FAILED);
        assertThat(run().outcome().orElseThrow().because()).startsWith("provider dns: ");
        assertThat(run().measured().applied()).isEmpty();
    }

    @Test
    void nothing_is_written_without_the_store_or_for_a_cdn_without_a_share() {
        request();
        runs.away(true);
        meanwhile.set(() -> {
            throw new AssertionError("the test record was written");
        });

        assertThatThrownBy(controller("leader")::runNext).isInstanceOf(StoreException.class);

        runs.away(false);
        runs.put(run().aborted("ops", Instant.now()));
        request("drill-2", new CdnId("north"));
        controller("leader").runNext();

        assertThat(runs.all().getLast().outcome().map(DrillOutcome::by)).contains(DrillOutcome.By.REFUSED);
    }
}
