package dev.trimtab.config;

import dev.trimtab.config.SchemaNode.KeyShape;
import dev.trimtab.config.SchemaNode.Section;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Generates docs/reference/configuration.md from the reader's schema. A key that several kinds share is
 * described once, but each table repeats its default.
 */
final class ReferencePage {
    private static final String OPENING = """
            # Configuration

            Trimtab reads one YAML file, named by `TRIMTAB_CONFIG`. Start from the [small example](../examples/small.yaml). The
            [full example](../examples/trimtab.yaml) shows most sections. For completion in your editor, use the
            [JSON Schema](config-schema.json).

            Check a file before you load it: `trimtab validate FILE` prints every problem with its path and line.

            ## Rules of the format

            **File**

            - The file is one YAML document in UTF-8, or in UTF-16 with or without a byte order mark.
            - It may have 8 MiB, or a fortieth of the heap up to 64 MiB. A ConfigMap holds 1 MiB.
            - It contains no secrets: `credentials` name the files that hold them.
            - Aliases are supported, within limits. Merge keys (`<<`) and custom tags are not.
            - Tabs, no-break spaces and typographic quotes between values are replaced with ordinary ones, with a warning. Inside
              quotes they are part of the value.

            **Keys**

            - Unknown keys are errors.
            - Keys marked *not supported yet* are checked and otherwise ignored, with a warning. If a name depends on such a key,
              Trimtab monitors it but does not change its DNS records. The warning says why.
            - An empty section or list counts as absent, for example `safetyRules:` with all its entries commented out. An empty
              value, such as `maxShare:`, is an error.

            **Values**

            | form | how to write it |
            | --- | --- |
            | duration | `500ms`, `10s`, `1m30s`, `2h`, `1d` |
            | percentage | `8%`, `12.5%` |
            | size | `256KiB`, `1MiB`, or a number of bytes |
            | flag | `true`, `false`, `yes`, `no`, `on`, `off` |
            | name | at most 63 letters (a to z), digits, dots, underscores and hyphens |
            | text | 1 to 8000 characters |
            | URL | `http://` or `https://`, host, port and path, without user and password |
            | list | `[a, b]`; one entry needs no brackets |

            - Durations and percentages need their unit.
            - A name can set the keys of `defaults` for itself.
            - Quotes around numbers and words are optional. Outside of flags, `yes`, `no`, `on` and `off` are text, so the country
              `NO` is Norway.

            **DNS names**

            - The dot at the end is optional.
            - In `ns` and `records` of the embedded DNS server, a name with one label, such as `mail`, is in the zone. So is a name
              with several labels if it has records there, with a warning.
            - A name belongs to every provider whose zone contains it, unless it lists `providers`.
            - International names such as `münchen.example` are converted as in browsers. `trimtab validate` shows both forms. A
              name with invisible joiners must be written in its `xn--` form.
            - Wildcards cannot be steered, because they have no page to probe. Steer one name and make the wildcard a CNAME to it.
              The embedded DNS server does not answer wildcards.

            ## Changes

            Trimtab checks the file every second and loads a change within two seconds, completely or not at all. If the file is
            invalid, missing or empty, the last valid configuration remains active, also after a restart. Trimtab keeps a copy of it
            in `TRIMTAB_STATE`.

            | how you change the file | when the change applies |
            | --- | --- |
            | replace it: `mv new.yaml trimtab.yaml` on one file system, `sed -i`, a Kubernetes ConfigMap | at once |
            | edit it in place: `cp`, `scp`, some editors | at once, unless it removes something (see below) |

            A file that is edited in place may be incomplete and still be valid. Therefore Trimtab waits for your confirmation if
            the edit removes a name, removes a target that has users, or cuts off the end of the file. The alarm `config.waiting`
            and `trimtab status` say what would be removed, also after a restart. To apply the edit, run `trimtab config accept`.
            Each controller reads its own file, so confirm the edit at each one.

            Trimtab recognises replacements by their new inode. A briefly removed file counts as edited in place. So may one
            replaced twice while Trimtab was stopped.

            With `TRIMTAB_CONFIG_FROM=api`, the configuration is in the store, and the file is only used for the first start.
            `trimtab config apply` stores a numbered revision, which all controllers apply within seconds. It may only name secrets
            below `TRIMTAB_CONFIG_SECRETS`, so keep the controller's own keys and tokens elsewhere. A controller that starts without
            its store uses the last configuration that it had. If it never had one, it waits for the store.

            Controllers ignore a damaged revision, and report it with the alarm `config.rejected`. A running controller keeps its
            configuration. A starting one uses the newest intact revision, or its own copy. Without either, it changes no records,
            but its API works. To repair this, apply your file or an older revision from `trimtab config show --revision N`.
            """;

    /** The forms that the opening explains. */
    private static final Map<SchemaNode, String> SHORT_FORMS = Map.of(
            TextFormats.DURATION, "duration",
            TextFormats.PERCENT, "percentage",
            TextFormats.LABEL, "name",
            TextFormats.ANY, "text",
            TextFormats.HTTP_URL, "URL",
            TextFormats.DNS_NAME, "DNS name");

    private final StringBuilder page = new StringBuilder(OPENING);
    private final Set<String> titles = new HashSet<>();

    /** The title under which each key was described, since the last key at the top of the file. */
    private final Map<String, String> described = new HashMap<>();

    static String text() {
        ReferencePage reference = new ReferencePage();
        reference.table("The file", "", ConfigSchema.ROOT.keys(), List.of());
        for (KeyShape key : ConfigSchema.ROOT.keys()) {
            reference.described.clear();
            reference.below(key.name(), key.shape());
        }
        return reference.page.toString();
    }

    /** @param shared keys that the table for all kinds has described */
    private void section(String title, String path, Section section, List<String> shared) {
        if (titles.add(title)) {
            table(title, "", section.keys(), shared);
            section.keys().forEach(key -> below(path + "." + key.name(), key.shape()));
        }
    }

    private void table(String title, String opening, List<KeyShape> keys, List<String> shared) {
        StringBuilder rows = new StringBuilder();
        Map<String, List<String>> elsewhere = new LinkedHashMap<>();
        for (KeyShape key : keys) {
            String first = described.putIfAbsent(identity(key), title);
            if (first == null || (plainDefault(key) && !shared.contains(identity(key)))) {
                rows.append(row(key.name(), form(key.shape()), key, key.meaning()));
            } else if (plainDefault(key)) {
                rows.append(row(key.name(), "", key, "shared key"));
            } else if (!shared.contains(identity(key))) {
                elsewhere.computeIfAbsent(first, none -> new ArrayList<>()).add("`" + key.name() + "`");
            }
            if (!key.earlierName().isEmpty()) {
                rows.append(row(key.earlierName(), "", key, "earlier name of `" + key.name() + "`; still works"));
            }
        }
        page.append("\n## " + title + "\n" + opening);
        if (!rows.isEmpty()) {
            page.append("\n| key | form | default | meaning |\n| --- | --- | --- | --- |\n" + rows);
        }
        elsewhere.forEach(
                (first, names) -> page.append("\nAlso " + String.join(", ", names) + ", as in " + first + ".\n"));
    }

    /** First the keys that most kinds have, then each kind. */
    private void kinds(String path, SchemaNode.ByKind byKind) {
        Map<String, List<KeyShape>> uses = byKind.kinds().values().stream()
                .flatMap(kind -> kind.keys().stream())
                .collect(Collectors.groupingBy(ReferencePage::identity, LinkedHashMap::new, Collectors.toList()));
        uses.values().removeIf(same -> same.size() * 2 <= byKind.kinds().size());
        StringBuilder opening = new StringBuilder("\nThese keys are shared by each `" + byKind.discriminator() + "`: `"
                + String.join("`, `", byKind.kinds().keySet()) + "`.");
        uses.forEach((identity, same) -> byKind.kinds().forEach((word, kind) -> {
            if (kind.key(same.getFirst().name()).isEmpty()) {
                opening.append(" `" + word + "` has no `" + same.getFirst().name() + "`.");
            }
        }));
        List<String> shared = List.copyOf(uses.keySet());
        table(
                "`" + path + "`",
                opening + "\n",
                uses.values().stream().map(same -> common(same.getFirst())).toList(),
                shared);
        byKind.kinds()
                .forEach((word, kind) -> section(
                        "`" + path + "` with `" + byKind.discriminator() + ": " + word + "`", path, kind, shared));
    }

    /** A default that is one value stands with each kind. */
    private static KeyShape common(KeyShape key) {
        return plainDefault(key) ? KeyShape.optional(key.name(), key.shape(), "", key.meaning()) : key;
    }

    private static String identity(KeyShape key) {
        // A default in words is a part of the description.
        return String.join(
                " ",
                key.name(),
                form(key.shape()),
                key.presence().name(),
                key.meaning(),
                plainDefault(key) ? "" : key.otherwise());
    }

    private static boolean plainDefault(KeyShape key) {
        return key.otherwise().matches("\\S+");
    }

    private static String row(String name, String form, KeyShape key, String meaning) {
        String otherwise = switch (key.presence()) {
            case REQUIRED -> "**required**";
            case OPTIONAL -> key.otherwise();
            case LATER -> "*not supported yet*";
        };
        return "| `" + name + "` | " + form + " | " + otherwise + " | " + meaning + " |\n";
    }

    private void below(String path, SchemaNode shape) {
        switch (shape) {
            case Section section -> {
                // A name can set the same keys as `defaults`.
                if (!path.matches("names\\[]\\.(detect|failback|quorum|limits)")) {
                    section("`" + path + "`", path, section, List.of());
                }
            }
            case SchemaNode.ListOf list -> below(path + "[]", list.item());
            case SchemaNode.MapOf map -> below(path + ".*", map.value());
            case SchemaNode.ByKind byKind -> kinds(path, byKind);
            case SchemaNode.Text text -> {}
            case SchemaNode.Amount amount -> {}
            case SchemaNode.Range range -> {}
            case SchemaNode.Whole whole -> {}
            case SchemaNode.Flag flag -> {}
            case SchemaNode.Choice choice -> {}
            case SchemaNode.AnyScalar any -> {}
            case SchemaNode.Either either -> {}
        }
    }

    private static String form(SchemaNode shape) {
        return switch (shape) {
            case SchemaNode.Text text -> SHORT_FORMS.getOrDefault(text, text.expects());
            case SchemaNode.Amount amount -> SHORT_FORMS.getOrDefault(amount, amount.expects());
            case SchemaNode.Range range -> range.expects();
            case SchemaNode.Whole whole -> whole.min() + " to " + whole.max();
            case SchemaNode.Flag flag -> "flag";
            case SchemaNode.Choice choice -> "`" + String.join("`, `", choice.words()) + "`";
            case SchemaNode.AnyScalar any -> any.expects();
            case SchemaNode.ListOf list -> "list of " + (nested(list.item()) ? "maps" : form(list.item()));
            case SchemaNode.MapOf map -> "map of " + (nested(map.value()) ? "maps" : form(map.value()));
            case Section section -> "map";
            case SchemaNode.ByKind byKind -> "map";
            case SchemaNode.Either either -> either.expects();
        };
    }

    private static boolean nested(SchemaNode shape) {
        return shape instanceof Section || shape instanceof SchemaNode.ByKind;
    }
}
