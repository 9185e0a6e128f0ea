package dev.trimtab.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.spec.Fact;
import dev.trimtab.environment.Variable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParseResult;

/** Finds what a page names and the product does not have. Not for several threads at once. */
final class ManualCheck {
    /** The groups are the comment before a block, its language, and its text. */
    private static final String BLOCK = "(?ms)(?:^ *<!-- (\\w+)[^\\n]*-->\\s*)?^ *```(\\w*)\\n(.*?)^ *```$";

    /** The groups are the line that names the file, the word that ends the text, and the text. */
    private static final String HEREDOC = "(?ms)^([^\\n]*<<-?'?(\\w+)'?[^\\n]*)\\n(.*?)^\\2$";

    /** A program where a shell expects one, or where a message suggests one, and its arguments. */
    private static final String CALL =
            "(?m)(?:^|[|;&({]|\\$ |-- |: |\\b(?:sudo|exec|do|then|if|until|while) |-u \\S+ |\\w=\\S* |-jar )"
                    + " *(?:[\\w./]*/)?(trimtab-agent|trimtab|make|helm)(?:\\.jar)? +((?:\"[^\"]*\"|'[^']*'|[^\\n|;&()<>#\"'])*)";

    /** What the reader or a shell replaces. */
    private static final String PLACEHOLDER = "[A-Z].*|.*[$…].*|\\d";

    private static final String FILE_OR_HOST =
            ".*\\.(ya?ml|json|md|txt|html|gz|env|key|crt|pub|pem|db|conf|service|backup|com|net|org|io|dev|example)";

    /** What looks like one of our options or keys, but belongs to another program or format. Add to it as needed. */
    private static final String FOREIGN = String.join(
            "|",
            "--(reuse-values|no-hooks|set-file)", // Helm
            "--(txt-prefix|txt-suffix|exclude-domains|regex-domain-exclusion)", // external-dns
            "dns\\.(changes|resourceRecordSets|managedZones|projects).*", // permissions at Google
            "flatten_cname|action", // settings of DNS services
            "rehearsal", // the title of an issue
            "realm_access\\.roles", // Keycloak
            "project\\.build\\..*", // Maven
            "world\\..*", // incident scripts
            "origin\\.maxRps"); // a value of the key `of`

    private final Path project;
    private final CommandLine parser = TrimtabCli.described("").setExpandAtFiles(false);
    private final Set<String> options = new HashSet<>();
    private final Set<String> agentWords;
    private final Set<String> targets;
    private final Set<String> metrics;
    private final Set<String> variables =
            Stream.of(Variable.values()).map(Variable::key).collect(Collectors.toSet());
    private final Set<String> eventsAndFacts = Stream.concat(
                    Stream.of(Event.Type.values()).map(Event.Type::word),
                    Stream.of(Fact.values()).map(Fact::word))
            .collect(Collectors.toSet());
    private final JsonNode contract;
    private final SchemaKeys configuration;
    private final SchemaKeys values;
    private final Set<String> keyNames = new HashSet<>();

    ManualCheck(Path project) throws IOException {
        this.project = project;
        prepare(parser);
        // The agent has no parser to ask: its program and its script compare the arguments with these words.
        agentWords = groups(
                        "(?:equals\\(\"|\" = |`trimtab-agent )([a-z-]+)",
                        read("agent/src/main/java/dev/trimtab/agent/AgentMain.java")
                                + read("dist/linux/usr/bin/trimtab-agent"))
                .collect(Collectors.toSet());
        options.addAll(agentWords);
        targets = groups("(?m)^([a-z0-9-]+):", read("Makefile")).collect(Collectors.toSet());
        metrics = groups("(?m)^\\| `(trimtab_\\w+)", read("docs/reference/api.md"))
                .collect(Collectors.toSet());
        contract = new ObjectMapper()
                .readTree(read("controller/src/main/resources/dev/trimtab/controller/http/openapi.json"));
        configuration = new SchemaKeys(new ObjectMapper().readTree(read("docs/reference/config-schema.json")));
        values = new SchemaKeys(new ObjectMapper().readTree(read("helm/trimtab/values.schema.json")));
        keyNames.addAll(configuration.names());
        keyNames.addAll(values.names());
    }

    private void prepare(CommandLine command) {
        command.getCommandSpec().parser().collectErrors(true);
        options.addAll(command.getCommandSpec().optionsMap().keySet());
        command.getSubcommands().values().forEach(this::prepare);
    }

    /** A sentence for each mistake of a Markdown page. */
    List<String> mistakes(String page) {
        List<String> found = new ArrayList<>(names(page));
        StringBuilder blocks = new StringBuilder();
        for (MatchResult block : matches(BLOCK, page).toList()) {
            String code = block.group(3).stripIndent();
            blocks.append(code);
            if (!block.group(2).equals("yaml")) {
                found.addAll(commands(code, block.group(2).equals("sh")));
            } else if (!"other".equals(block.group(1))) {
                found.addAll(yaml(code, "values".equals(block.group(1))));
            }
        }
        for (String span : groups("`([^`]+)`", page.replaceAll(BLOCK, "")).toList()) {
            String code = span.replaceAll("\\s+", " ").replace("\\|", "|");
            found.addAll(commands(code, false));
            found.addAll(inlineKey(code));
            found.addAll(unknown(
                    "option",
                    groups("^(--[a-z][a-z-]*)", code),
                    option -> options.contains(option) || blocks.indexOf(option) >= 0));
        }
        return found.stream().distinct().toList();
    }

    /** A sentence for each mistake of a script, or of a file for another program. Only what is ours is checked. */
    List<String> mistakesOfExample(String text) {
        List<String> found = new ArrayList<>(names(text));
        found.addAll(commands(text, true));
        groups("`([^`\\n]+)`", text).forEach(span -> found.addAll(commands(span, false)));
        return found.stream().distinct().toList();
    }

    /** Variables, metrics and paths of the API, wherever they stand. */
    private List<String> names(String page) {
        List<String> found = new ArrayList<>();
        found.addAll(unknown("variable", groups("\\b(TRIMTAB_[A-Z0-9_]*)", page), name -> isOrBegins(name, variables)));
        found.addAll(unknown(
                "metric",
                groups("\\b(trimtab_[a-z0-9_]*)(?![a-z0-9_]*[.$*]\\w)", page),
                name -> isOrBegins(name, metrics) || metrics.contains(name.replaceFirst("_(bucket|count|sum)$", ""))));
        found.addAll(unknown(
                "operation",
                matches("(?:\\b([A-Z]+) |[\\s`\"(]|:\\d+|\\$\\w+)(/v1/[\\w/{}$.-]*[\\w}])", page)
                        .map(call -> (isMethod(call.group(1)) ? call.group(1) + " " : "") + call.group(2)),
                this::isOperation));
        return found;
    }

    private static boolean isMethod(String word) {
        return Stream.of("GET", "POST", "PUT", "PATCH", "DELETE").anyMatch(method -> method.equals(word));
    }

    private static boolean isOrBegins(String name, Set<String> known) {
        return known.contains(name) || (name.endsWith("_") && known.stream().anyMatch(one -> one.startsWith(name)));
    }

    private boolean isOperation(String call) {
        String[] parts = call.split(" ");
        return contract.path("paths").properties().stream()
                .filter(path -> parts[parts.length - 1].matches(path.getKey().replaceAll("\\{\\w+}", "[^/]+")))
                .anyMatch(path -> parts.length == 1 || path.getValue().has(parts[0].toLowerCase(Locale.ROOT)));
    }

    /** @param complete whether the reader runs it as it stands, so that nothing may be missing */
    private List<String> commands(String code, boolean complete) {
        List<String> found = new ArrayList<>();
        for (MatchResult file : matches(HEREDOC, code).toList()) {
            if (file.group(1).matches(".*(trimtab|values[\\w-]*)\\.yaml.*")) {
                found.addAll(yaml(file.group(3), file.group(1).contains("values")));
            }
        }
        String script = code.replaceAll(HEREDOC, "$1").replace("\\\n", " ").replaceAll("(?m)(^| )# .*", "");
        // Each substitution first, because it may stand within the arguments of another call.
        String calls = groups("\\$\\(([^()]*)\\)", script).collect(Collectors.joining("\n", "", "\n"))
                + script.replaceAll("\\$\\([^()]*\\)", "OUTPUT");
        for (MatchResult call : matches(CALL, calls).toList()) {
            List<String> words = matches("(?:\"[^\"]*\"|'[^']*'|[^\\s\"'])+", call.group(2))
                    .map(word -> word.group().replaceAll("\\[\\d+]|[\"'\\[\\]]", ""))
                    .toList();
            found.addAll(
                    switch (call.group(1)) {
                        case "trimtab" -> trimtab(words, complete);
                        case "trimtab-agent" ->
                            unknown(
                                    "argument of trimtab-agent",
                                    words.stream()
                                            .filter(word -> word.matches("--.*") || word.equals(words.getFirst())),
                                    word -> agentWords.contains(word) || word.matches(PLACEHOLDER));
                        case "make" ->
                            unknown(
                                    "make target",
                                    words.stream().filter(word -> word.matches("[a-z][a-z0-9-]*")),
                                    targets::contains);
                        default -> settings(String.join(" ", words));
                    });
        }
        return found;
    }

    private List<String> trimtab(List<String> words, boolean complete) {
        List<String> found = new ArrayList<>();
        if (words.isEmpty() || !words.getFirst().matches("[a-z-]+")) {
            return found;
        }
        for (ParseResult parsed = parser.parseArgs(words.toArray(String[]::new));
                parsed != null;
                parsed = parsed.subcommand()) {
            found.addAll(unknown(
                    "argument of " + parsed.commandSpec().qualifiedName(),
                    parsed.unmatched().stream().limit(1),
                    word -> !word.startsWith("-") && word.matches(PLACEHOLDER)));
            parsed.errors().stream()
                    .filter(error -> complete && error instanceof MissingParameterException)
                    .forEach(error -> found.add("trimtab " + String.join(" ", words) + ": " + error.getMessage()));
        }
        return found;
    }

    /** The values that a call of Helm sets, unless it names another chart. */
    private List<String> settings(String arguments) {
        return unknown(
                "chart value",
                groups("--set(?:-[a-z]+)?[ =](\\S+)", arguments.contains("trimtab") ? arguments : "")
                        .flatMap(list -> groups("(?:^|,)([\\w.]+)=", list)),
                key -> isValue(path(key)));
    }

    private List<String> yaml(String text, boolean ofChart) {
        JsonNode document;
        try {
            document = new YAMLMapper().readTree(text);
        } catch (JsonProcessingException broken) {
            return List.of("invalid YAML: " + broken.getOriginalMessage());
        }
        List<String> found = new ArrayList<>();
        SchemaKeys.of(document)
                .filter(path -> !(ofChart ? isValue(path) : configuration.hasPart(path)))
                .forEach(
                        path -> found.add("unknown " + (ofChart ? "chart value: " : "key: ") + String.join(".", path)));
        if (ofChart && document.path("config").isTextual()) {
            found.addAll(yaml(document.path("config").asText(), false));
        }
        return found;
    }

    private boolean isValue(List<String> path) {
        return (path.size() > 1 && path.getFirst().equals("config"))
                ? configuration.has(path.subList(1, path.size()))
                : values.has(path);
    }

    /** {@code ttl: 30s} is a key. {@code detect.interval} is one if any part of it is the name of a key. */
    private List<String> inlineKey(String code) {
        Stream<String> keys = matches("^([a-z]\\w*(?:\\[])?(?:\\.[\\w*-]+(?:\\[])?)*)(: .*)?$", code)
                .filter(key -> key.group(2) != null
                        || (key.group(1).contains(".")
                                && !key.group(1).matches(FILE_OR_HOST)
                                && path(key.group(1)).stream().anyMatch(keyNames::contains)))
                .map(key -> key.group(1));
        return unknown(
                "key",
                keys,
                key -> configuration.hasPart(path(key)) || values.hasPart(path(key)) || eventsAndFacts.contains(key));
    }

    /** A sentence for each page that a file names by its path, and that does not exist or lacks the heading. */
    List<String> missingPages(String text) {
        return unknown(
                "page",
                groups("\\b(docs/[\\w/.-]+\\.md(?:#[\\w-]+)?)", text.replaceAll("https?://\\S+", "")),
                named -> {
                    String[] parts = named.split("#", 2);
                    return Files.exists(project.resolve(parts[0]))
                            && (parts.length == 1
                                    || groups("(?m)^#+ (.*)", read(parts[0]))
                                            .map(title -> title.toLowerCase(Locale.ROOT)
                                                    .replaceAll("[^\\w -]", ""))
                                            .anyMatch(title ->
                                                    title.replace(' ', '-').equals(parts[1])));
                });
    }

    /** Counts like {@code wc -w}. */
    static long words(String text) {
        return matches("(?U)\\S+", text).count();
    }

    String read(String file) {
        try {
            return new String(Files.readAllBytes(project.resolve(file)), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static List<String> unknown(String what, Stream<String> named, Predicate<String> known) {
        return named.distinct()
                .filter(name -> !known.test(name) && !name.matches(FOREIGN))
                .map(name -> "unknown " + what + ": " + name)
                .toList();
    }

    private static List<String> path(String key) {
        return List.of(key.replace("[]", "").split("\\.", -1));
    }

    private static Stream<String> groups(String pattern, String text) {
        return matches(pattern, text).map(found -> found.group(1));
    }

    private static Stream<MatchResult> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results();
    }
}
