package dev.trimtab.controller.http;

import dev.trimtab.config.SpecReader;
import dev.trimtab.controller.cluster.ClusterMac;
import dev.trimtab.controller.cluster.EvidenceStore;
import dev.trimtab.controller.cluster.PeerControllers;
import dev.trimtab.controller.enrol.Enrolling;
import dev.trimtab.controller.enrol.VantageIssuer;
import dev.trimtab.controller.http.ApiPorts.ApiConfiguration;
import dev.trimtab.controller.journal.EventJournal;
import dev.trimtab.controller.notify.NotificationTest;
import dev.trimtab.controller.recording.ReportTap;
import dev.trimtab.controller.signin.SignIn;
import dev.trimtab.controller.signin.SignInSettings;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.http.Proxies;
import dev.trimtab.link.TlsFiles;
import dev.trimtab.link.message.ProbeRequest;
import dev.trimtab.link.message.TargetSample;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.fake.MemoryAudit;
import dev.trimtab.operations.fake.MemoryDrills;
import dev.trimtab.operations.fake.MemoryInterventions;
import dev.trimtab.operations.fake.MemoryReplacedRecords;
import dev.trimtab.operations.port.AuditTrail;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import dev.trimtab.operations.whatif.DryRun;
import dev.trimtab.result.Result;
import dev.trimtab.sim.shadow.ShadowDrill;
import dev.trimtab.store.Decisions;
import dev.trimtab.store.History;
import dev.trimtab.store.Store;
import dev.trimtab.store.StoreAddress;
import dev.trimtab.store.StoreState;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The real API on a free loopback port, with a prepared round. */
public final class RunningApi implements AutoCloseable {
    public static final String TOKEN = "a-token-that-only-tests-know";

    static final String WAITING = "fedcba9876543210";
    static final String HELD = "old.steer.example.com. CNAME";

    private static final InetSocketAddress LOOPBACK = new InetSocketAddress("127.0.0.1", 0);

    public final AtomicReference<Optional<RoundView>> view = new AtomicReference<>(Optional.of(Rounds.westIsOut()));
    final AtomicReference<List<String>> troubles = new AtomicReference<>(List.of());
    public final AtomicReference<Instant> now = new AtomicReference<>(Rounds.NOW.plusMillis(200));
    public final MemoryDrills drills = new MemoryDrills();
    /** The result of shadow drills; empty by default. */
    final AtomicReference<ShadowDrill.@Nullable Shown> shadow = new AtomicReference<>();

    public final MemoryInterventions interventions = new MemoryInterventions(now::get);
    public final MemoryReplacedRecords replaced = new MemoryReplacedRecords();
    /** Differences between present records and plans. */
    final List<RecordEdits.Edit> edited = new CopyOnWriteArrayList<>();

    public final FakeRestoration restoration = new FakeRestoration(replaced);
    public final MemoryAudit auditLog = new MemoryAudit();
    public final AuditTrail audit = auditLog.of("test");
    public final AtomicReference<StoreState> store = new AtomicReference<>(Rounds.STORE);
    public final Metrics metrics = new Metrics("test");
    public final EventJournal journal = new EventJournal(1_000, List.of(metrics));
    public final ReportTap reports = new ReportTap("test");
    public final AtomicReference<Function<List<Intervention>, SortedMap<SteeredName, Decision>>> decide =
            new AtomicReference<>(Rounds::decide);
    public final AtomicInteger wakes = new AtomicInteger();
    public final AtomicReference<Optional<PeerControllers.Api>> leader = new AtomicReference<>(Optional.empty());
    final AtomicBoolean neededForDns = new AtomicBoolean();
    public final Path tokenFile;
    public final String url;
    /** The keys of enrolled vantages. */
    public final Map<String, String> keys = new ConcurrentHashMap<>();

    private final Enrolling.Keys enrolled = (vantage, at, actor, key) -> keys.put(vantage, key);

    /** The waiting edit of the configuration file. */
    public final AtomicReference<Optional<ConfigEdits.Waiting>> edit = new AtomicReference<>(Optional.empty());

    private final Vertx vertx = Vertx.vertx();
    private final ApiServer server;
    final SignIn signIn;

    public final List<EvidenceStore.Shown> shown = new CopyOnWriteArrayList<>();
    public final AtomicReference<Map<TargetId, List<TargetSample>>> samples = new AtomicReference<>(Map.of());
    public final List<ProbeRequest> asked = new CopyOnWriteArrayList<>();
    /** Stored decisions about every name, the newest first. */
    public final List<Decisions.Entry> decisions = new CopyOnWriteArrayList<>();

    public final ChosenHistory history = new ChosenHistory();

    /** Records of approvals, adoptions and retirements. */
    public final List<String> done = new CopyOnWriteArrayList<>();

    public RunningApi(Path directory) throws IOException {
        this(directory, Optional.empty());
    }

    /** @param configurations the configuration when it is managed through the API */
    public RunningApi(Path directory, Optional<ApiConfiguration> configurations) throws IOException {
        this(directory, configurations, Optional.empty());
    }

    /** @param tls the API's certificate, for localhost */
    public RunningApi(Path directory, Optional<ApiConfiguration> configurations, Optional<TlsFiles.Settings> tls)
            throws IOException {
        this(directory, configurations, tls, Optional.empty());
    }

    /** @param issuer issues certificates for new vantages */
    public RunningApi(
            Path directory,
            Optional<ApiConfiguration> configurations,
            Optional<TlsFiles.Settings> tls,
            Optional<VantageIssuer> issuer)
            throws IOException {
        this(directory, configurations, tls, issuer, Optional.of(host -> true));
    }

    /** @param statusPage the hosts on the public status page */
    RunningApi(
            Path directory,
            Optional<ApiConfiguration> configurations,
            Optional<TlsFiles.Settings> tls,
            Optional<VantageIssuer> issuer,
            Optional<Predicate<HostName>> statusPage)
            throws IOException {
        this(directory, configurations, tls, issuer, statusPage, Optional::of);
    }

    /** @param stored the keys of enrolled vantages, or nothing if the controllers have separate stores */
    RunningApi(
            Path directory,
            Optional<ApiConfiguration> configurations,
            Optional<TlsFiles.Settings> tls,
            Optional<VantageIssuer> issuer,
            Optional<Predicate<HostName>> statusPage,
            Function<Enrolling.Keys, Optional<Enrolling.Keys>> stored)
            throws IOException {
        tokenFile = Files.writeString(directory.resolve("token"), TOKEN + "\n");
        signIn = new SignIn(
                signInSettings(directory),
                new SignIn.Ports(
                        ClusterMac.forSingleController(directory.resolve("cluster.key")),
                        directory,
                        audit,
                        journal,
                        () -> {},
                        vertx,
                        Proxies.NONE,
                        now::get));
        metrics.watch(signIn);
        server = new ApiServer(
                vertx,
                new ApiSettings(LOOPBACK, tokenFile, "operator", Optional.of(tokenList(directory)), tls),
                new ApiPorts(
                        view::get,
                        troubles::get,
                        interventions,
                        audit,
                        store::get,
                        journal,
                        (command, inForce) -> decide.get().apply(inForce),
                        new FakeApproval(done, view::get),
                        new FakeRetirement(done),
                        (name, digest, actor) -> adopt(name, digest),
                        replaced,
                        restoration,
                        names -> List.copyOf(edited),
                        zone -> Optional.of("; " + zone).filter(text -> zone.equals("steer.example.com")),
                        metrics,
                        reports,
                        new ApiPorts.EvidenceSource(name -> List.copyOf(shown), samples::get, asked::add),
                        name -> List.copyOf(decisions),
                        history,
                        ApiPorts.AgentInfo.UNKNOWN,
                        new Drills(drills, drill -> Optional.ofNullable(shadow.get())),
                        configurations,
                        new FakeConfigEdits(edit, done),
                        statusPage,
                        issuer.map(one -> new Enrolling(one, stored.apply(enrolled), Optional.empty())),
                        new FakeNotifications(done),
                        signIn,
                        new ApiPorts.Peers(leader::get, neededForDns::get),
                        wakes::incrementAndGet,
                        now::get));
        url = switch (server.start()) {
            case ApiServer.Start.Listening listening ->
                (tls.isPresent() ? "https://localhost:" : "http://127.0.0.1:") + listening.port();
            case ApiServer.Start.Refused refused -> throw new IllegalStateException(refused.sentence());
        };
    }

    /** From the variables in the file {@code sign-in.properties} of the folder, if a test has written one. */
    private static SignInSettings signInSettings(Path directory) throws IOException {
        Path file = directory.resolve("sign-in.properties");
        Map<String, String> variables = new HashMap<>();
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            variables.put(line.split("=", 2)[0], line.split("=", 2)[1]);
        }
        List<String> problems = new ArrayList<>();
        SignInSettings settings = SignInSettings.read(variables, ApiSettings.ROLES, problems);
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(problems.toString());
        }
        return settings;
    }

    /** A new one, as after a restart. */
    Runnable drillScheduler() {
        return server.drillScheduler();
    }

    /** How other controllers reach this one. */
    public PeerControllers.Api address() {
        return server.api().orElseThrow();
    }

    /** A configuration of the name in {@link Rounds}. */
    static String configuration() {
        try {
            return Files.readString(Path.of("..", "docs", "examples", "small.yaml"))
                    .replace("alpha", "east")
                    .replace("beta", "west");
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }

    /** A real store for the parts of the API that need one. */
    static Store storeIn(Path directory) {
        return Store.open(
                new StoreAddress.Embedded(directory.resolve("trimtab.db")),
                directory,
                "test",
                () -> Rounds.NOW,
                event -> {});
    }

    static ApiSettings settings(int port, Path tokenFile) {
        return new ApiSettings(
                new InetSocketAddress(LOOPBACK.getAddress(), port),
                tokenFile,
                "operator",
                Optional.empty(),
                Optional.empty());
    }

    /** The token of each role is its name, repeated sixteen times. */
    private static Path tokenList(Path directory) throws IOException {
        StringBuilder lines = new StringBuilder("# NAME ROLE SHA256 [UNTIL]\n");
        for (Caller.Role role : Caller.Role.values()) {
            lines.append("the-")
                    .append(role.word())
                    .append(' ')
                    .append(role.word())
                    .append(' ')
                    .append(SpecReader.digest(tokenOf(role).getBytes(StandardCharsets.UTF_8)))
                    .append('\n');
        }
        return Files.writeString(directory.resolve("tokens"), lines);
    }

    static String tokenOf(Caller.Role role) {
        return role.word().repeat(16);
    }

    /** One provider always has the same foreign record. */
    private RecordAdoption.Result adopt(SteeredName name, Optional<String> digest) {
        String now = "0123456789abcdef";
        List<RecordAdoption.Foreign> foreign = List.of(new RecordAdoption.Foreign(
                new ProviderId("embedded"), "www.steer.example.com. 300 CNAME legacy.example.org.", "east 100 %"));
        Plan plan = view.get()
                .map(round -> round.names().get(name))
                .flatMap(NameView::publication)
                .orElseThrow()
                .plan();
        if (digest.isEmpty()) {
            return new RecordAdoption.Result.Proposed(now, plan, foreign);
        }
        if (!digest.get().equals(now)) {
            return new RecordAdoption.Result.Refused("the records have changed since you confirmed them");
        }
        done.add("adopt " + name);
        return new RecordAdoption.Result.Adopted(plan, foreign);
    }

    /** The history of the store that a test has opened; empty by default. */
    public static final class ChosenHistory implements History {
        private volatile History chosen = History.NONE;

        public void set(History history) {
            chosen = history;
        }

        @Override
        public List<Event> of(SteeredName name) {
            return chosen.of(name);
        }

        @Override
        public Found<Event> events(Instant until, int wanted, Predicate<Event> filter) {
            return chosen.events(until, wanted, filter);
        }

        @Override
        public Found<History.Action> actions(Instant until, int wanted, Predicate<History.Action> filter) {
            return chosen.actions(until, wanted, filter);
        }
    }

    /** Slack accepts everything, and the mail server nothing. */
    record FakeNotifications(List<String> done) implements NotificationTest {
        @Override
        public List<String> services() {
            return List.of("slack", "mail");
        }

        @Override
        public List<Reply> test(String actor) {
            done.add("notify by " + actor);
            return List.of(
                    new Reply("slack", true, "hooks.slack.com answered 200: ok"),
                    new Reply("mail", false, "mail.example.com: 535 authentication failed"));
        }
    }

    /** The same plan always waits for approval, whatever the round contains. */
    record FakeApproval(List<String> done, Supplier<Optional<RoundView>> view) implements PlanApproval {
        private boolean shown(SteeredName name, String digest) {
            return view.get()
                    .flatMap(round -> Optional.ofNullable(round.names().get(name)))
                    .map(NameView::decision)
                    .filter(decision -> decision.disposition() == Decision.Disposition.AWAIT_APPROVAL)
                    .flatMap(Decision::wanted)
                    .filter(plan -> plan.digest().equals(digest))
                    .isPresent();
        }

        @Override
        public PlanApproval.Result check(SteeredName name, String digest) {
            return digest.equals(WAITING) || shown(name, digest)
                    ? new PlanApproval.Result.Approved()
                    : new PlanApproval.Result.Stale("plan " + WAITING + " waits");
        }

        @Override
        public PlanApproval.Result approve(SteeredName name, String digest, String actor) {
            done.add("approve " + name);
            return check(name, digest);
        }
    }

    /** Without edits of the configuration file. */
    record FakeConfigEdits(AtomicReference<Optional<ConfigEdits.Waiting>> edit, List<String> done)
            implements ConfigEdits {
        /** An edit that removes a name. */
        static final Waiting REMOVES_A_NAME =
                new Waiting("ab".repeat(32), Rounds.NOW, List.of("api.steer.example.com"));

        @Override
        public Optional<Waiting> waiting() {
            return edit.get();
        }

        @Override
        public Optional<Source> source() {
            return Optional.of(new Source(Path.of("/etc/trimtab/trimtab.yaml"), configuration()));
        }

        @Override
        public Result accept(String digest) {
            done.add("accept " + digest);
            edit.set(Optional.empty());
            return new Result.Accepted();
        }
    }

    /** Restores the stored data, and can be set to fail once. */
    public static final class FakeRestoration implements RecordRestoration {
        final List<SteeredName> restored = new CopyOnWriteArrayList<>();
        final AtomicReference<String> failure = new AtomicReference<>("");
        /** What the earlier records answer. */
        public final List<Snapshot> answers = new CopyOnWriteArrayList<>();

        private final MemoryReplacedRecords replaced;

        FakeRestoration(MemoryReplacedRecords replaced) {
            this.replaced = replaced;
        }

        @Override
        public RecordRestoration.Result check(SteeredName name) {
            List<ReplacedRecords> stored =
                    List.copyOf(replaced.of(name).orElseThrow().values());
            return stored.isEmpty()
                    ? new RecordRestoration.Result.Refused("the store has no earlier records")
                    : new RecordRestoration.Result.Restored(stored, answers);
        }

        @Override
        public RecordRestoration.Result restore(SteeredName name, String actor) {
            String why = failure.getAndSet("");
            if (!why.isEmpty()) {
                return new RecordRestoration.Result.Refused(why);
            }
            restored.add(name);
            return check(name);
        }
    }

    /** Every retired name has the records {@link #HELD}. */
    record FakeRetirement(List<String> done) implements Retirement {
        @Override
        public Retirement.Result check(SteeredName name, List<String> records) {
            return records.equals(List.of(HELD))
                    ? new Retirement.Result.Retired(records)
                    : new Retirement.Result.Refused("list exactly " + HELD);
        }

        @Override
        public Retirement.Result retire(SteeredName name, List<String> records, String actor) {
            done.add("retire " + name);
            return check(name, records);
        }
    }

    @Override
    public void close() {
        server.close();
        signIn.close();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    /** A completed shadow drill without a verdict. */
    static ShadowDrill.Shown completedShadow(
            List<ShadowDrill.TimedEvent> events,
            SortedMap<RegionId, Shares> before,
            SortedMap<RegionId, Shares> during,
            Optional<Duration> moved,
            Optional<Duration> restored) {
        DrillOutcome outcome = new DrillOutcome(DrillOutcome.By.COMPLETED, "the copy moved users away");
        return new ShadowDrill.Shown(
                events, before, during, moved, restored, Optional.empty(), Optional.empty(), outcome);
    }

    /** Lets the engine decide about new interventions, instead of a prepared answer. */
    public void useRealEngine() {
        decide.set(all -> {
            Intervention added = all.stream()
                    .filter(one -> !interventions.all().contains(one))
                    .findFirst()
                    .orElseThrow();
            return DryRun.decideCommand(added, view.get(), all, now.get());
        });
    }
}
