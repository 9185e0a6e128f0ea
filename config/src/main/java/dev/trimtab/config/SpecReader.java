package dev.trimtab.config;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.Sha256;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeSpec;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.core.spec.Spec;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Reads a configuration in stages: text → YAML tree → schema check → references and consistency → {@link Spec}. Each
 * stage continues after errors of the previous one, so that one run reports all problems.
 */
public final class SpecReader {
    private final Problems problems = new Problems();

    private final SchemaValidator.UnknownKeys unknownKeys;

    private SpecReader(SchemaValidator.UnknownKeys unknownKeys) {
        this.unknownKeys = unknownKeys;
    }

    /**
     * Parses a configuration. Returns either the whole configuration or all problems, and never throws for invalid
     * text.
     */
    public static ConfigResult read(String yaml) {
        return read(yaml, SchemaValidator.UnknownKeys.REFUSED);
    }

    /**
     * Parses a configuration that was in force before this start. After a rollback it can have settings that only the later
     * version knows: a controller without them answers DNS and fails over, and one that does not start does neither.
     */
    static ConfigResult readKept(String yaml) {
        return read(yaml, SchemaValidator.UnknownKeys.IGNORED);
    }

    private static ConfigResult read(String yaml, SchemaValidator.UnknownKeys unknownKeys) {
        String digest = digest(yaml.getBytes(StandardCharsets.UTF_8));
        return YamlResult.read(yaml, text -> new SpecReader(unknownKeys).reading(text, digest));
    }

    /** SHA-256 in hexadecimal, which identifies a configuration. */
    public static String digest(byte[] content) {
        return Sha256.hex(content);
    }

    private ConfigResult reading(String yaml, String digest) {
        Optional<YamlNode> tree = YamlTree.parse(yaml, "begin with docs/examples/small.yaml", problems)
                .map(root -> ValueNormalizer.read(root, ConfigSchema.ROOT));
        if (tree.isEmpty()) {
            return new ConfigResult.Bad(problems.sorted());
        }
        if (isConfigMap(tree.get())) {
            problems.error(
                    "data",
                    tree.get().line(),
                    "is the manifest of a ConfigMap, which contains the configuration as text: use a file with only that text"
                            + ", without its indentation");
            return new ConfigResult.Bad(problems.sorted());
        }
        Cursor root = new Cursor("", tree.get(), ConfigSchema.ROOT);
        NameFit.explainWildcards(root, problems);
        new SchemaValidator(problems, unknownKeys).check("", tree.get(), ConfigSchema.ROOT);
        Spec spec = spec(root, digest);
        return problems.hasErrors()
                ? new ConfigResult.Bad(problems.sorted())
                : new ConfigResult.Good(spec, problems.sorted());
    }

    private static boolean isConfigMap(YamlNode root) {
        return root instanceof YamlNode.Mapping manifest
                && manifest.entries().containsKey("data")
                && Optional.ofNullable(manifest.entries().get("kind"))
                        .filter(kind -> kind.value() instanceof YamlNode.Scalar word
                                && word.text().equals("ConfigMap"))
                        .isPresent();
    }

    private Spec spec(Cursor root, String digest) {
        DeclaredNames known = DeclaredNames.of(root, problems);
        ReferenceReader references = new ReferenceReader(root, known, problems);
        var credentials = references.credentials();
        var providers = references.providers(credentials);
        var regions = references.regions(providers.values());
        SortedMap<CdnId, CdnSpec> cdns = references.cdns(known);
        var vantages = references.vantages();
        SortedMap<ProbeId, ProbeSpec> probes = new TreeMap<>();
        ProbeReader probeReader = new ProbeReader(problems);
        root.entries("probes")
                .forEach((name, at) ->
                        tryRead(at, problems, () -> probeReader.probe(name, at)).ifPresent(p -> probes.put(p.id(), p)));
        NameReader nameReader = new NameReader(
                root,
                known,
                new NameReader.References(credentials, providers, regions, cdns, vantages, probes),
                problems);
        SortedMap<SteeredName, NameSpec> names = new TreeMap<>();
        for (Cursor at : root.items("names")) {
            tryRead(at, problems, () -> nameReader.name(at)).ifPresent(name -> {
                if (names.putIfAbsent(name.name(), name) != null) {
                    problems.error(
                            at.path() + ".name",
                            at.line(),
                            name.name() + " is already steered by an earlier entry; remove one of them");
                }
            });
        }
        EmbeddedReview embedded = new EmbeddedReview(names.values(), problems);
        for (Cursor at : root.items("providers")) {
            at.text("name")
                    .flatMap(name -> providers.values().stream()
                            .filter(provider -> provider.id().value().equals(name))
                            .findFirst())
                    .ifPresent(provider -> embedded.warn(at, provider));
        }
        return root.as(Spec.class)
                .with("digest", digest)
                .with("credentials", credentials)
                .with("providers", providers)
                .with("regions", regions)
                .with("cdns", cdns)
                .with("vantages", vantages)
                .with("controlGroup", controlGroup(root, names.values()))
                .with("probes", probes)
                .with("names", names)
                .with("safetyRules", new SafetyRuleReader(root, known, cdns, names.values(), problems).rules())
                .with("publish", root.section("publish").as(PublishSpec.class).read())
                .with("drills", DrillReader.read(root, known, names, problems))
                .read();
    }

    /** Reads the control group. Its hosts must not be steered names, because they would fail together with them. */
    private List<String> controlGroup(Cursor root, Collection<NameSpec> names) {
        Set<String> steeredHosts = new TreeSet<>();
        names.forEach(name -> name.hosts().forEach(host -> steeredHosts.add(host.value())));
        List<Cursor> items = root.items("controlGroup");
        for (Cursor at : items) {
            Optional<String> host = at.text().flatMap(SpecReader::host);
            if (host.isEmpty()) {
                problems.error(at.path(), at.line(), "has no valid host");
            } else if (steeredHosts.contains(host.get())) {
                problems.warning(
                        at.path(),
                        at.line(),
                        host.get()
                                + " is a steered host: if it fails, all agents count as blind and no failover happens");
            }
        }
        if (items.size() == 1) {
            problems.warning(
                    "controlGroup",
                    items.getFirst().line(),
                    "has only one URL: if that host fails, all agents count as blind and no failover happens");
        }
        return root.texts("controlGroup");
    }

    private static Optional<String> host(String url) {
        try {
            return Optional.ofNullable(new URI(url).getHost()).map(host -> host.toLowerCase(Locale.ROOT));
        } catch (URISyntaxException none) {
            return Optional.empty();
        }
    }

    /**
     * Calls the reader of a node. If a type of the core refuses a value, that is reported as a problem of the node,
     * unless something inside it has already been reported.
     */
    static <T> Optional<T> tryRead(Cursor at, Problems problems, Supplier<Optional<T>> reader) {
        try {
            return reader.get();
        } catch (IllegalArgumentException refused) {
            if (!problems.hasErrorsUnder(at.path())) {
                problems.error(at.path(), at.line(), String.valueOf(refused.getMessage()));
            }
            return Optional.empty();
        }
    }
}
