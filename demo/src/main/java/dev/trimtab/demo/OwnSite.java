package dev.trimtab.demo;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.core.joran.spi.JoranException;
import dev.trimtab.cli.SiteDemo;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.demo.ControllerApi.CdnView;
import dev.trimtab.demo.DnsWatch.Sweep;
import dev.trimtab.demo.Terminal.Tone;
import dev.trimtab.dns.query.HostLookup;
import dev.trimtab.result.FailureText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.LoggerFactory;

/** {@code trimtab try}: shows how Trimtab sees somebody's own site, and what it would do when one of its CDNs fails. */
public final class OwnSite implements SiteDemo {
    private static final Duration POLL_EVERY = Duration.ofMillis(100);

    /** The first verdicts take some seconds, and much longer on a busy machine. */
    private static final Duration START_MAX = Duration.ofMinutes(3);

    private static final Duration FAILOVER_MAX = Duration.ofMinutes(1);

    /** With a longer TTL, many users would wait for their second CDN. */
    private static final Duration TTL_WANTED = Duration.ofMinutes(1);

    @Override
    public void run(Settings settings) throws IOException, InterruptedException {
        Path folder = switch (settings.contains()) {
            case Folder.New fresh -> {
                LocalInstallation.create(settings.folder(), fresh.site());
                yield settings.folder();
            }
            case Folder.Tried again -> settings.folder();
            case Folder.Installation real -> {
                Path temporary = Files.createTempDirectory("trimtab-try-");
                LocalInstallation.create(temporary, real.site());
                yield temporary;
            }
        };
        boolean temporary = !folder.equals(settings.folder());
        Path log = settings.folder().resolve(temporary ? "try.log" : "trimtab.log");
        logTo(log);
        Optional<Terminal> terminal = settings.fail().isPresent() ? Optional.empty() : Terminal.open();
        ProgressOutput output = terminal.isPresent()
                ? new LiveScreen(System.out, Clock.systemUTC(), terminal.get()::size, false, colour())
                : new PlainLines(System.out, Clock.systemUTC(), false);
        AtomicReference<Optional<LocalInstallation>> started = new AtomicReference<>(Optional.empty());
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("end").unstarted(() -> {
            if (output instanceof LiveScreen screen) {
                screen.close();
            }
            started.get().ifPresent(installation -> {
                installation.close();
                System.err.println("Ended. Go on with: trimtab try --dir '" + settings.folder() + "'");
            });
            if (temporary) {
                remove(folder);
            }
        }));
        if (temporary) {
            output.report(
                    "Page, CDNs and weights come from " + settings.folder().resolve(LocalInstallation.CONFIGURATION)
                            + ". Its DNS service, keys and state are not used.");
        }
        output.waiting("Starting a controller and an agent");
        LocalInstallation installation = LocalInstallation.open(folder);
        started.set(Optional.of(installation));
        Session session = new Session(installation, output, ttl(installation, settings.resolvers()), log);
        session.begin();
        if (settings.fail().isPresent()) {
            session.fail(settings.fail().get());
        } else {
            session.stay(terminal);
        }
    }

    private static void remove(Path folder) {
        try {
            new DemoFolder(folder).remove();
        } catch (IOException stays) {
            System.err.println("trimtab: cannot remove " + folder + ": " + FailureText.about(folder, stays));
        }
    }

    private static boolean colour() {
        return Optional.ofNullable(System.getenv("NO_COLOR")).orElse("").isEmpty();
    }

    /** The controller and the agent would write on the screen. */
    private static void logTo(Path file) throws IOException {
        // Hazelcast's threads may still hand work to its pools while these end. The command's own errors stay on the
        // screen.
        Thread.currentThread().setUncaughtExceptionHandler((thread, thrown) -> thrown.printStackTrace(System.err));
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> LoggerFactory.getLogger(OwnSite.class)
                .error("Thread {} ended with an error", thread.getName(), thrown));
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
            logging.reset();
            logging.putProperty("file", file.toString());
            JoranConfigurator configurator = new JoranConfigurator();
            configurator.setContext(logging);
            try {
                configurator.doConfigure(Objects.requireNonNull(OwnSite.class.getResource("logback-own-site.xml")));
            } catch (JoranException failed) {
                throw new IOException("cannot write " + file + ": " + failed.getMessage(), failed);
            }
        }
    }

    private static Optional<Duration> ttl(LocalInstallation installation, List<InetSocketAddress> resolvers) {
        HostName host = installation.host();
        HostLookup lookup = new HostLookup(resolvers);
        return lookup.zones(host).stream().findFirst().flatMap(zone -> lookup.ttl(host, zone));
    }

    /** One run. */
    private static final class Session {
        private final LocalInstallation installation;
        private final ProgressOutput output;
        private final Optional<Duration> ttl;
        private final ControllerApi api;
        private final String name;
        private final Path log;
        private SortedMap<String, CdnView> views = new TreeMap<>();
        private boolean explained;
        private String cursor = "";

        Session(LocalInstallation installation, ProgressOutput output, Optional<Duration> ttl, Path log)
                throws IOException {
            this.log = log;
            this.installation = installation;
            this.output = output;
            this.ttl = ttl;
            this.api = new ControllerApi(
                    URI.create(
                            "http://127.0.0.1:" + installation.setup().ports().api()),
                    installation.setup().token());
            this.name = installation.name().name().toString();
        }

        void begin() throws IOException, InterruptedException {
            output.report(installation.host() + " is served by "
                    + String.join(" and ", installation.cdns())
                    + (installation.cdns().size() == 1 ? "; a sorry page on this machine is the second way" : "")
                    + ". Public DNS is not changed.");
            output.waiting("Waiting for the first verdicts");
            if (!until(
                    START_MAX,
                    () -> installation.cdns().stream()
                            .allMatch(cdn ->
                                    known(cdn) || installation.unprobed(cdn).isPresent()))) {
                throw new IOException("no verdict within " + START_MAX.toMinutes() + " minutes; see " + log);
            }
            for (String cdn : installation.cdns()) {
                Optional<String> why = installation.unprobed(cdn);
                if (why.isPresent()) {
                    throw new IOException("the agent cannot probe " + cdn + ": "
                            + why.get().replaceFirst(" \\([^(]*Helm chart\\)", ""));
                }
            }
            for (String cdn : installation.cdns()) {
                tell(cdn);
            }
            until(
                    FAILOVER_MAX,
                    () -> views.values().stream().anyMatch(view -> view.publishedPercent() > 0)
                            || installation.cdns().stream()
                                    .allMatch(cdn -> view(cdn).failing()));
            output.waiting("");
        }

        /** All targets, also those that get users only in an outage. */
        private List<String> ways() {
            return installation.name().targets().stream()
                    .map(target -> target.cdn().value())
                    .toList();
        }

        private boolean known(String cdn) {
            return !view(cdn).state().equals("UNKNOWN");
        }

        /** The controller goes on with the configuration before, which nobody would notice. */
        private void tellRefusedEdits() throws InterruptedException {
            ApiEvent.Page page = api.events(cursor);
            cursor = page.next().isEmpty() ? cursor : page.next();
            page.events().stream()
                    .filter(event -> event.type().equals("config.rejected"))
                    .forEach(event -> output.report(Tone.BAD, event.sentence()));
        }

        private void tell(String cdn) throws InterruptedException {
            boolean works = view(cdn).state().equals("HEALTHY");
            output.report(
                    works ? Tone.GOOD : Tone.BAD,
                    cdn + " " + (works ? "works" : "is " + view(cdn).word() + ": " + reason(cdn)));
        }

        private String reason(String cdn) throws InterruptedException {
            return api.votes(name, cdn).stream()
                    .findFirst()
                    .map(ControllerApi.Vote::reason)
                    .map(reason -> reason.contains("valid certification path")
                            ? reason + " (for a CA of your own, use --ca-file with a new folder)"
                            : reason)
                    .orElse("no reason is known");
        }

        /** Pretends that a CDN fails, and says what happens. */
        void fail(String cdn) throws IOException, InterruptedException {
            if (!installation.cdns().contains(cdn)) {
                throw new IOException("no CDN " + cdn + " among " + String.join(", ", installation.cdns()));
            }
            if (view(cdn).failing()) {
                throw new IOException(cdn + " fails already: " + reason(cdn));
            }
            List<String> others =
                    ways().stream().filter(other -> !other.equals(cdn)).toList();
            if (others.stream().allMatch(other -> view(other).failing())) {
                StringBuilder why =
                        new StringBuilder("users of " + cdn + " have no second way, so DNS would not change");
                for (String other : others) {
                    why.append(". ").append(other).append(" fails: ").append(reason(other));
                }
                throw new IOException(why.toString());
            }
            Condition complete = () -> view(cdn).publishedPercent() >= view(cdn).configuredPercent();
            if (!complete.met()) {
                output.waiting("Waiting until the users of an earlier run are back on " + cdn);
                until(START_MAX, complete);
            }
            int before = view(cdn).publishedPercent();
            output.report(Tone.BAD, "Pretending that " + cdn + " fails. Only the results of probes change.");
            output.waiting("Waiting for the verdict");
            Instant began = Instant.now();
            installation.pretend(cdn);
            if (!until(FAILOVER_MAX, () -> view(cdn).failing())) {
                throw new IOException("no verdict on " + cdn + " within a minute; this machine may be too busy");
            }
            String detected = seconds(began);
            boolean moved = until(FAILOVER_MAX, () -> view(cdn).publishedPercent() == 0);
            output.waiting("");
            if (!moved) {
                throw new IOException("detected in " + detected + ", but after a minute DNS would still send "
                        + view(cdn).publishedPercent() + " % of the users to " + cdn + "; " + log + " says why");
            }
            output.report(
                    Tone.GOOD,
                    "Detected in " + detected + ". DNS would change in " + seconds(began) + ": " + before
                            + " % of the users would go to " + others(cdn) + ".");
            if (!explained && before < 100) {
                output.report("This share is not measured: it assumes equal weights, unless you have set others.");
            }
            output.report(followed());
            if (!explained) {
                explained = true;
                output.report(
                        "One agent cannot tell a fault of its own network from a fault of the CDN. Use agents in three"
                                + " networks before Trimtab changes public DNS.");
            }
        }

        private String others(String cdn) {
            return String.join(
                    " and ",
                    views.entrySet().stream()
                            .filter(other -> !other.getKey().equals(cdn)
                                    && other.getValue().publishedPercent() > 0)
                            .map(Map.Entry::getKey)
                            .toList());
        }

        private String followed() {
            if (ttl.isEmpty()) {
                return "The TTL of your present DNS record is not known: users follow after it.";
            }
            long seconds = ttl.get().toSeconds();
            String text = "Your present DNS record has a TTL of " + String.format(Locale.ROOT, "%,d", seconds)
                    + " s, so the last users would follow after that time.";
            return ttl.get().compareTo(TTL_WANTED) > 0
                    ? text + " Lower it to " + TTL_WANTED.toSeconds() + " s first."
                    : text;
        }

        private static String seconds(Instant since) {
            return String.format(
                    Locale.ROOT,
                    "%.1f s",
                    Duration.between(since, Instant.now()).toMillis() / 1000.0);
        }

        /** Until Ctrl-C: shows the present state, and takes keys. */
        void stay(Optional<Terminal> terminal) throws IOException, InterruptedException {
            List<String> cdns = installation.cdns();
            String enter = Terminal.WINDOWS ? " with Enter" : "";
            StringBuilder keys = new StringBuilder();
            for (int i = 0; i < Math.min(9, cdns.size()); i++) {
                keys.append(i + 1).append(" pretends that ").append(cdns.get(i)).append(" fails, ");
            }
            output.note("Explore it from a second terminal:");
            Instructions.commands(
                            installation.setup(), "trimtab", installation.host().value())
                    .forEach(output::note);
            Instructions.console(api, "trimtab").forEach(output::note);
            TreeMap<String, String> health = new TreeMap<>();
            cdns.forEach(cdn -> health.put(cdn, view(cdn).state()));
            terminal.ifPresent(Terminal::keys);
            while (true) {
                update();
                tellRefusedEdits();
                String failing = installation.pretended();
                output.prompt(
                        failing.isEmpty()
                                ? "Keys" + enter + ": " + keys + "Ctrl-C ends."
                                : "Any key" + enter + " lets " + failing + " work again. Ctrl-C ends.");
                for (String cdn : cdns) {
                    if (!view(cdn).state().equals(health.put(cdn, view(cdn).state())) && !cdn.equals(failing)) {
                        tell(cdn);
                    }
                }
                String pressed = terminal.map(Terminal::keys).orElseGet(Terminal::typed);
                int number = pressed.isEmpty() ? 0 : Character.digit(pressed.charAt(0), 10);
                if (!failing.isEmpty() && !pressed.isEmpty()) {
                    installation.pretend("");
                    output.report(failing + " works again: its users return in steps after 10 s");
                } else if (number > 0 && number <= cdns.size()) {
                    try {
                        fail(cdns.get(number - 1));
                    } catch (IOException cannot) {
                        output.report(Tone.BAD, String.valueOf(cannot.getMessage()));
                    }
                    cdns.forEach(cdn -> health.put(cdn, view(cdn).state()));
                }
                TimeUnit.MILLISECONDS.sleep(POLL_EVERY.toMillis());
            }
        }

        private interface Condition {
            boolean met();
        }

        private boolean until(Duration most, Condition condition) throws InterruptedException {
            Instant end = Instant.now().plus(most);
            while (!condition.met()) {
                if (Instant.now().isAfter(end)) {
                    return false;
                }
                TimeUnit.MILLISECONDS.sleep(POLL_EVERY.toMillis());
                update();
            }
            return true;
        }

        private void update() throws InterruptedException {
            SortedMap<String, CdnView> fresh = api.cdns(name);
            views = fresh.isEmpty() ? views : fresh;
            TreeMap<String, String> targets = new TreeMap<>();
            TreeMap<String, Integer> published = new TreeMap<>();
            for (TargetSpec target : installation.name().targets()) {
                String cdn = target.cdn().value();
                targets.put(cdn, cdn);
                published.put(cdn, view(cdn).publishedPercent());
            }
            output.show(new StatusTable(targets, views, new Sweep(Instant.now(), Instant.now(), published, 0)));
        }

        private CdnView view(String cdn) {
            return views.getOrDefault(cdn, CdnView.NOTHING);
        }
    }
}
