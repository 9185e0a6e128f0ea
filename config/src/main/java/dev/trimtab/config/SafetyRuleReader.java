package dev.trimtab.config;

import static dev.trimtab.config.SchemaNode.KeyShape.optional;
import static dev.trimtab.config.SchemaNode.KeyShape.required;

import dev.trimtab.config.SchemaNode.Choice;
import dev.trimtab.config.SchemaNode.Either;
import dev.trimtab.config.SchemaNode.Section;
import dev.trimtab.config.SchemaNode.Whole;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.safety.SafetyReview;
import dev.trimtab.core.safety.SafetyRule;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.Fact;
import dev.trimtab.core.spec.Measure;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the operator's own safety rules, which compare facts with limits. */
final class SafetyRuleReader {
    private static final String ORIGIN_MAX_RPS = "origin.maxRps";

    private static final Either LIMIT = new Either(
            List.of(new Whole(0, 1_000_000_000_000L), TextFormats.PERCENT_OR_DURATION),
            "a whole number, a percentage or a duration");

    static final Section SHAPE = Section.of(
            required("id", TextFormats.LABEL, "its name in results, which also serves to override it"),
            required("fact", new Choice(Fact.words()), "the fact to check; see [safety rules](safety-rules.md)"),
            optional("atLeast", LIMIT, "", "lower limit of the fact; set either this or `atMost`"),
            optional("atMost", LIMIT, "", "upper limit of the fact; set either this or `atLeast`"),
            optional(
                    "of",
                    TextFormats.LABEL,
                    "",
                    "for `share.of` the CDN; for rates `origin.maxRps`, if the limit is a percentage of it"),
            optional(
                    "for",
                    // With more than a day, the rule would practically never permit a change.
                    TextFormats.duration("0s", "24h"),
                    "0s",
                    "how long the condition must be met before automation may act"));

    private final Cursor root;
    private final DeclaredNames known;
    private final SortedMap<CdnId, CdnSpec> cdns;
    private final Collection<NameSpec> names;
    private final Problems problems;

    SafetyRuleReader(
            Cursor root,
            DeclaredNames known,
            SortedMap<CdnId, CdnSpec> cdns,
            Collection<NameSpec> names,
            Problems problems) {
        this.root = root;
        this.known = known;
        this.cdns = cdns;
        this.names = names;
        this.problems = problems;
    }

    List<SafetyRuleSpec> rules() {
        List<SafetyRuleSpec> rules = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (Cursor at : root.items("safetyRules")) {
            SpecReader.tryRead(at, problems, () -> rule(at)).ifPresent(rule -> {
                if (!ids.add(rule.id())) {
                    problems.error(
                            at.path() + ".id",
                            at.line(),
                            ProblemText.quoted(rule.id()) + " is the id of an earlier rule");
                }
                warn(at, rule);
                rules.add(rule);
            });
        }
        return rules;
    }

    private Optional<SafetyRuleSpec> rule(Cursor at) {
        Optional<Fact> fact = at.text("fact").flatMap(Fact::named);
        Optional<Cursor> least = at.get("atLeast");
        Optional<Cursor> most = at.get("atMost");
        if (least.isPresent() == most.isPresent()) {
            problems.error(at.path(), at.line(), "expected exactly one of atLeast and atMost");
            return Optional.empty();
        }
        if (fact.isEmpty() || at.text("id").isEmpty()) {
            return Optional.empty();
        }
        Cursor bound = least.or(() -> most).orElseThrow();
        Optional<CdnId> cdn = cdn(at, fact.get());
        Optional<Long> limit = limit(at, bound, fact.get());
        if (limit.isEmpty() || problems.hasErrorsUnder(at.path())) {
            return Optional.empty();
        }
        return Optional.of(at.as(SafetyRuleSpec.class)
                .with("fact", fact.get())
                .with("cdn", cdn)
                .with("bound", least.isPresent() ? SafetyRuleSpec.Bound.AT_LEAST : SafetyRuleSpec.Bound.AT_MOST)
                .with("limit", limit.get())
                .from("lasting", "for")
                .read());
    }

    private Optional<CdnId> cdn(Cursor at, Fact fact) {
        Optional<Cursor> of = at.get("of");
        return switch (fact.of()) {
            case CDN -> {
                if (of.isEmpty()) {
                    problems.error(at.path(), at.line(), fact.word() + " needs a CDN, set with `of`");
                }
                yield of.flatMap(named -> known.reference(named, "CDN", known.cdns()))
                        .map(CdnId::new);
            }
            case NOTHING, ORIGIN_MAX_RPS -> {
                boolean right = fact.of() == Fact.Of.ORIGIN_MAX_RPS || fact.unit() == Fact.Unit.RATE;
                of.filter(word -> !(right
                                && word.text().filter(ORIGIN_MAX_RPS::equals).isPresent()))
                        .ifPresent(word -> problems.error(
                                word.path(),
                                word.line(),
                                "is " + ProblemText.quoted(word.text().orElse("")) + "; "
                                        + (right
                                                ? "expected " + ORIGIN_MAX_RPS
                                                : fact.word() + " does not take this value")));
                yield Optional.empty();
            }
        };
    }

    private Optional<Long> limit(Cursor at, Cursor bound, Fact fact) {
        boolean partOfMax = at.text("of").filter(ORIGIN_MAX_RPS::equals).isPresent();
        Optional<Long> limit = switch (fact.unit()) {
            case COUNT -> bound.number();
            case SHARE -> bound.text().flatMap(AmountParser::basisPoints).map(Integer::longValue);
            case TIME -> bound.text().flatMap(AmountParser::duration).map(Duration::toMillis);
            case RATE ->
                partOfMax
                        ? bound.text()
                                .flatMap(AmountParser::basisPoints)
                                .flatMap(bp -> maxRps(at).map(max -> max * bp / 10_000))
                        : bound.number();
        };
        if (limit.isEmpty() && !problems.hasErrorsUnder(at.path())) {
            problems.error(
                    bound.path(),
                    bound.line(),
                    "is " + bound.node().what() + "; " + fact.word() + " expects "
                            + (partOfMax
                                    ? "a percentage of " + ORIGIN_MAX_RPS
                                    : fact.unit().expects()));
        }
        return limit;
    }

    /** The limit of the only origin that declares one. */
    private Optional<Long> maxRps(Cursor at) {
        List<Long> declared = root.items("cdns").stream()
                .filter(cdn -> cdn.text("kind").filter("origin"::equals).isPresent())
                .flatMap(cdn -> cdn.get("capacity").flatMap(capacity -> capacity.get("maxRps")).stream())
                .flatMap(max -> max.number().stream())
                .toList();
        if (declared.size() != 1) {
            problems.error(
                    at.path() + ".of",
                    at.get("of").map(Cursor::line).orElse(at.line()),
                    declared.size() + " origins declare capacity.maxRps; expected exactly one");
            return Optional.empty();
        }
        return Optional.of(declared.get(0));
    }

    private void warn(Cursor at, SafetyRuleSpec rule) {
        if (SafetyReview.builtIn().stream().map(SafetyRule::name).anyMatch(rule.id()::equals)) {
            problems.warning(
                    at.path() + ".id",
                    at.line(),
                    ProblemText.quoted(rule.id())
                            + " is also the name of a built-in rule: an override applies to both");
        }
        if (rule.fact().ofOriginLoad()) {
            warnOfUnknownLoad(at, rule.fact());
        }
    }

    private void warnOfUnknownLoad(Cursor at, Fact fact) {
        Set<CdnId> origins = targets(cdn -> fact.needsSignal()
                && cdn.kind() == CdnKind.ORIGIN
                && !cdn.signals().has(Measure.REQUESTS));
        Predicate<CdnSpec> withoutCache = cdn -> fact != Fact.ORIGIN_RPS
                && cdn.kind() == CdnKind.EDGE
                && cdn.cache().isEmpty();
        Set<CdnId> unmeasured = targets(withoutCache.and(cdn -> !cdn.signals().has(Measure.HIT_RATIO)));
        Set<CdnId> onlyMeasured = targets(withoutCache);
        if (!origins.isEmpty() || !unmeasured.isEmpty()) {
            problems.warning(
                    at.path() + ".fact",
                    at.line(),
                    fact.word() + " can never be known: set "
                            + (origins.isEmpty()
                                    ? "`cache` of " + join(unmeasured)
                                    : "`signals.requests` of " + join(origins))
                            + ". This rule therefore stops every return and every move to an origin");
        } else if (!onlyMeasured.isEmpty()) {
            problems.warning(
                    at.path() + ".fact",
                    at.line(),
                    fact.word()
                            + " is unknown while a CDN has no requests, so this rule stops the return to it: set `cache` of "
                            + join(onlyMeasured));
        }
    }

    /** Such targets of the names that have an origin. */
    private Set<CdnId> targets(Predicate<CdnSpec> which) {
        Set<CdnId> found = new TreeSet<>();
        for (NameSpec name : names) {
            List<CdnSpec> targets = name.targets().stream()
                    .flatMap(target -> Optional.ofNullable(cdns.get(target.cdn())).stream())
                    .toList();
            if (targets.stream().anyMatch(cdn -> cdn.kind() == CdnKind.ORIGIN)) {
                targets.stream().filter(which).forEach(cdn -> found.add(cdn.id()));
            }
        }
        return found;
    }

    private static String join(Set<CdnId> cdns) {
        return cdns.stream().map(CdnId::value).collect(Collectors.joining(", "));
    }
}
