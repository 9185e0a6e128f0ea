package dev.trimtab.cli;

import dev.trimtab.config.ConfigResult;
import dev.trimtab.config.Problem;
import dev.trimtab.config.ProviderSettings;
import dev.trimtab.config.SpecReader;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.file.SmallFile;
import dev.trimtab.link.Enrolment;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes the first configuration for a site. */
@Command(
        name = "init",
        description =
                "Write a first configuration for your site, with a comment for each choice, and the keys of an agent on"
                        + " this machine. Trimtab then watches the site and writes nothing. Without SITE, the command asks at a"
                        + " terminal.",
        footer = {"", "Example: trimtab init www.example.com --dns route53"})
final class InitCommand extends OfflineCommand {
    private static final String OWN_SERVER = "embedded";

    private static final int TOKEN_BYTES = 24;

    private static final Pattern CDN_PLACE = Pattern.compile("(?:cdns|names\\[0]\\.targets)\\[([0-9]+)]");

    /** Stands for the agent's key until everything else is known to be valid. */
    private static final String EXAMPLE_KEY = "MCowBQYDK2VwAyEAk/foEtNsg4pVUW3BjZ0QRB9hjpuPvpdcef51hOZU1+k=";

    @Mixin
    SiteOptions asked = new SiteOptions();

    @Option(
            names = "--dns",
            paramLabel = "TYPE",
            description =
                    "The DNS service of your zone, such as route53 or powerdns (default: Trimtab's own server). Without --cdn, CDNs"
                            + " and weights come from its records.")
    String dns = "";

    @Option(names = "--zone", paramLabel = "ZONE", description = "The zone that holds the site (default: as DNS says).")
    String zone = "";

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A setting of the DNS service, such as url=http://127.0.0.1:8081. Repeat it for each.")
    Map<String, String> settings = new TreeMap<>();

    @Option(names = "--credential", paramLabel = "FILE", description = "The file with the key of the DNS service.")
    Path credential = Path.of("");

    @Option(names = "--dir", paramLabel = "FOLDER", description = "Where to write (default: trimtab).")
    Path folder = Path.of("trimtab");

    @Override
    ExitCode run(PrintWriter out, PrintWriter err) {
        Path file = folder.resolve("trimtab.yaml");
        if (Files.exists(file)) {
            throw new CliFailure(ExitCode.USAGE, file + " exists already and stays as it is; choose another --dir");
        }
        ask(err);
        Map<String, String> required = required(dns);
        required.forEach((key, meaning) -> {
            boolean missing = key.equals("credential") ? credential.toString().isEmpty() : !settings.containsKey(key);
            if (missing) {
                throw new CliFailure(
                        ExitCode.USAGE,
                        dns + " needs " + (key.equals("credential") ? "--credential FILE" : "--set " + key + "=…")
                                + (key.equals("credential") ? "" : " (" + meaning + ")"));
            }
        });
        Path state = folder.resolve("state").toAbsolutePath().normalize();
        Optional<Path> key = Optional.of(credential)
                .filter(given -> !given.toString().isEmpty())
                .map(Path::toAbsolutePath);
        URI page = SiteOptions.page(asked.site);
        String inZone = zone.isEmpty() ? asked.zone(page) : givenZone(page);
        Map<String, Integer> weights = new TreeMap<>();
        if (asked.cdns.isEmpty() && !dns.equals(OWN_SERVER)) {
            for (ExistingNames.Target target : existing(page.getHost(), inZone, key, err)) {
                asked.cdns.add(target.cdn() + "=" + target.host());
                weights.put(target.cdn(), target.weight());
            }
        }
        SiteDemo.Site site = asked.read(weights);
        String text = new NewConfiguration(site, EXAMPLE_KEY).observing(dns, inZone, new TreeMap<>(settings), key);
        if (SpecReader.read(text) instanceof ConfigResult.Bad bad) {
            bad.problems().stream()
                    .filter(problem -> problem.severity() == Problem.Severity.ERROR)
                    .map(problem -> "trimtab: " + option(problem.path())
                            + (problem.sentence().matches("(is|has|must) .*") ? " " : ": ") + problem.sentence())
                    .distinct()
                    .forEach(err::println);
            throw new CliFailure(ExitCode.USAGE, "nothing was written; correct the values");
        }
        try {
            Files.createDirectories(state);
            Enrolment.Enrolled agent =
                    Enrolment.besideController(folder.resolve("agent"), "here", state.resolve("link.pub"));
            writeToken(folder.resolve(StartCommands.TOKEN));
            Files.writeString(file, text.replace(EXAMPLE_KEY, agent.publicKey()));
            Output output = Output.of(new OutputOptions(), command);
            output.paragraph("", "Wrote " + file + ", with a comment for each choice.");
            if (site.cdns().size() == 1) {
                output.paragraph(
                        "",
                        page.getHost() + " has no second way: if "
                                + String.join("", site.cdns().keySet())
                                + " fails, Trimtab tells you, but cannot move users. Add another CDN, your origin or a sorry page (`kind: static`) to `cdns` and `targets`.");
            }
            key.filter(Files::notExists)
                    .ifPresent(absent -> output.paragraph(
                            "", absent + " does not exist. Put the key of " + dns + " there before you start."));
            new StartCommands(folder.toAbsolutePath().normalize())
                    .lines(StartCommands.programs())
                    .forEach(out::println);
        } catch (IOException cannot) {
            throw new CliFailure(ExitCode.ERROR, FileTrouble.sentence(cannot));
        }
        return ExitCode.OK;
    }

    private static void writeToken(Path file) throws IOException {
        if (Files.notExists(file)) {
            byte[] token = new byte[TOKEN_BYTES];
            new SecureRandom().nextBytes(token);
            SmallFile.writeSecret(file, HexFormat.of().formatHex(token) + "\n");
        }
    }

    /** The settings that a DNS service needs, with their meaning. */
    private static Map<String, String> required(String type) {
        Map<String, Map<String, String>> services = ProviderSettings.required();
        return Optional.ofNullable(services.get(type))
                .orElseThrow(() -> new CliFailure(
                        ExitCode.USAGE, "--dns " + type + ": the types are " + String.join(", ", services.keySet())));
    }

    private String givenZone(URI page) {
        try {
            String name = new HostName(zone.strip()).value();
            if (!("." + page.getHost()).endsWith("." + name)) {
                throw new CliFailure(ExitCode.USAGE, "--zone " + zone + ": " + page.getHost() + " is not in this zone");
            }
            return name;
        } catch (IllegalArgumentException notAName) {
            throw new CliFailure(ExitCode.USAGE, "--zone " + zone + ": not the name of a zone, such as example.com");
        }
    }

    /** The option from which a place in the configuration got its value. The file is not written, so its lines say nothing. */
    private String option(String path) {
        String key = path.replaceFirst("^providers\\[0]\\.([^.\\[]+).*", "$1");
        if (settings.containsKey(key)) {
            return "--set " + key;
        }
        if (path.startsWith("providers")) {
            return "--dns " + dns + (key.equals(path) ? "" : ", " + key);
        }
        Matcher cdn = CDN_PLACE.matcher(path);
        if (cdn.lookingAt() && !asked.cdns.isEmpty()) {
            String name = asked.cdns.get(Integer.parseInt(cdn.group(1))).split("=", 2)[0];
            return (path.endsWith(".address") ? "the host of --cdn " : "--cdn ") + name;
        }
        return path.startsWith("credentials") ? "--credential" : asked.site;
    }

    /** The records that the DNS service holds for the site. Without them, the CDN is where DNS leads now. */
    private List<ExistingNames.Target> existing(String host, String inZone, Optional<Path> key, PrintWriter err) {
        ProviderSpec provider = new ProviderSpec(
                new ProviderId(dns),
                dns,
                SteeredName.of(inZone).value(),
                key.map(file -> dns),
                new TreeMap<>(settings));
        try {
            ExistingNames names = new ExistingNames(
                    provider, key, ProviderRecords.read(provider, key, List.of(SteeredName.of(host)), err));
            names.missing().forEach(sentence -> err.println("trimtab: " + sentence));
            return names.targets();
        } catch (CliFailure unreadable) {
            err.println("trimtab: the records at " + dns + " cannot be read, so the CDN is taken from DNS: "
                    + (unreadable.exit() == ExitCode.NOT_ALLOWED
                                    && key.filter(Files::exists).isEmpty()
                            ? "there is no usable key; name its file with --credential"
                            : unreadable.getMessage()));
            return List.of();
        }
    }

    /** Asks at a terminal for everything, if no site is given. */
    private void ask(PrintWriter err) {
        Optional<BufferedReader> terminal = ((TrimtabCli) command.root().userObject()).terminal;
        if (asked.site.isEmpty() && terminal.isEmpty()) {
            throw new CliFailure(ExitCode.USAGE, "name your site, such as: trimtab init www.example.com");
        }
        Map<String, Map<String, String>> services = ProviderSettings.required();
        if (asked.site.isEmpty()) {
            Set<String> unresolved = new HashSet<>();
            asked.site = answer(terminal, err, "Your site, such as www.example.com", typed -> {
                String host = SiteOptions.page(typed).getHost();
                SiteOptions.missing(host, asked.find(host))
                        .filter(why -> unresolved.add(host))
                        .ifPresent(why -> {
                            throw new CliFailure(ExitCode.NOT_FOUND, why + ". For a new site, enter it again");
                        });
            });
            String next;
            do {
                next = answer(
                        terminal,
                        err,
                        asked.cdns.isEmpty()
                                ? "A CDN that serves it, as NAME=HOST (Enter: where DNS leads now)"
                                : "Another CDN, as NAME=HOST (Enter: no more)",
                        typed -> {
                            if (!typed.isEmpty()) {
                                List<String> all = new ArrayList<>(asked.cdns);
                                all.add(typed);
                                asked.named(all, Map.of());
                            }
                        });
                if (!next.isEmpty()) {
                    asked.cdns.add(next);
                }
            } while (!next.isEmpty());
            if (dns.isEmpty()) {
                dns = answer(
                        terminal,
                        err,
                        "The DNS service of your zone: " + String.join(", ", services.keySet())
                                + " (Enter: Trimtab's own server)",
                        typed -> required(type(typed)));
            }
            required(type(dns)).forEach((key, meaning) -> {
                if (key.equals("credential") && credential.toString().isEmpty()) {
                    credential = Path.of(answer(terminal, err, "The file with its key", this::needed));
                } else if (!key.equals("credential") && !settings.containsKey(key)) {
                    settings.put(key, answer(terminal, err, key + ", " + meaning, this::needed));
                }
            });
        }
        dns = type(dns);
    }

    /** People type "Route 53". */
    private static String type(String typed) {
        return typed.isEmpty()
                ? OWN_SERVER
                : typed.toLowerCase(Locale.ROOT).replaceAll(" +(?=[0-9])", "").replace(' ', '-');
    }

    private void needed(String typed) {
        if (typed.isEmpty()) {
            throw new CliFailure(ExitCode.USAGE, type(dns) + " needs this");
        }
    }

    /**
     * Asks until the answer is a possible one.
     *
     * @param check throws a {@link CliFailure} with the reason against an answer
     */
    private static String answer(
            Optional<BufferedReader> terminal, PrintWriter err, String question, Consumer<String> check) {
        try {
            while (true) {
                err.println(question + ":");
                String line = terminal.orElseThrow().readLine();
                if (line == null) {
                    throw new CliFailure(ExitCode.INTERRUPTED, "nothing was written");
                }
                try {
                    check.accept(line.strip());
                    return line.strip();
                } catch (CliFailure impossible) {
                    // Whoever answers questions has typed no option.
                    err.println("  " + String.valueOf(impossible.getMessage()).replaceFirst("^--[a-z]+ ", ""));
                }
            }
        } catch (IOException gone) {
            throw new CliFailure(ExitCode.INTERRUPTED, "cannot read from the terminal: " + gone.getMessage());
        }
    }
}
