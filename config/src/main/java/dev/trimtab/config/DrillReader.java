package dev.trimtab.config;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.DrillSchedule;
import dev.trimtab.core.spec.DrillTemplate;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Reads one entry of {@code drills}. Its problems are errors only if its schedule is enabled. Otherwise they are warnings,
 * because such files have always loaded.
 */
final class DrillReader {
    /** The key of each kind that says what the drill does. */
    private static final Map<String, String> ACTIONS = Map.of(
            "tabletop", "replay",
            "access", "checkIn",
            "shadow", "inject",
            "canary-record", "leave",
            "standby-warm", "warm",
            "live-drain", "drain",
            "full-failover", "drain",
            "origin-only", "bypass");

    private final Cursor at;
    private final String kind;
    private final Problems problems;
    private final boolean enabled;
    private boolean sound = true;

    private DrillReader(Cursor at, Problems problems) {
        this.at = at;
        this.kind = at.text("kind").orElse("");
        this.problems = problems;
        this.enabled = at.section("schedule").isTrue("enabled");
    }

    static List<DrillTemplate> read(
            Cursor root, DeclaredNames known, Map<SteeredName, NameSpec> names, Problems problems) {
        List<DrillTemplate> templates = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        for (Cursor at : root.items("drills")) {
            DrillReader reader = new DrillReader(at, problems);
            if (at.text("name").filter(name -> !taken.add(name)).isPresent()) {
                reader.problem(at.section("name"), "is already the name of an earlier drill; names must be unique");
            }
            SpecReader.tryRead(at, problems, () -> reader.template(known, names))
                    .ifPresent(templates::add);
        }
        return templates;
    }

    private void problem(Cursor where, String sentence) {
        sound = false;
        if (enabled) {
            problems.error(where.path(), where.line(), sentence);
        } else {
            problems.warning(where.path(), where.line(), sentence + ". This drill does not run");
        }
    }

    private Optional<DrillTemplate> template(DeclaredNames known, Map<SteeredName, NameSpec> names) {
        Optional<Cursor> section = Optional.ofNullable(ACTIONS.get(kind)).map(at::section);
        Optional<SteeredName> of = at.get("of").flatMap(name -> steered(name, names));
        Optional<DrillTemplate.Action> action = section.map(this::action);
        // Also for an unknown kind, so that one run shows all problems.
        Optional<DrillSchedule> schedule = at.get("schedule")
                .map(given -> given.withShape(DrillSchema.SCHEDULE))
                .flatMap(given -> new DrillScheduleReader(given, this::problem)
                        .schedule(action.map(DrillTemplate.Action::max).orElse(Duration.ZERO)));
        if (section.isEmpty() || action.isEmpty()) {
            return Optional.empty();
        }
        Collection<NameSpec> subjects = at.get("of").isEmpty()
                ? names.values()
                : of.map(names::get).stream().toList();
        SortedSet<RegionId> regions = regions(section.get(), known);
        Optional<CdnId> cdn = section.get().get("cdn").flatMap(named -> cdn(named, known, subjects));
        DrillTemplate.Objectives objectives = objectives(action.get());
        DrillTemplate.Approvals approvals = approvals();
        if (!at.items("stopWhen").isEmpty()) {
            problem(at.section("stopWhen"), "is not supported, so it would not stop the drill; use guardrails");
        }
        at.get("schedule")
                .filter(given -> given.get("enabled").isEmpty())
                .ifPresent(given ->
                        problems.warning(given.path(), given.line(), "starts no drill until you add enabled: true"));
        if (at.get("of").isPresent() && of.isEmpty()) {
            return Optional.empty();
        }
        return cdn.map(id -> at.as(DrillTemplate.class)
                .with("of", of)
                .with("cdn", id)
                .with("regions", regions)
                .with("action", action.get())
                .with("objectives", objectives)
                .with("approvals", approvals)
                .with("schedule", schedule.filter(any -> enabled && sound))
                .read());
    }

    private Optional<SteeredName> steered(Cursor named, Map<SteeredName, NameSpec> names) {
        Optional<String> text = named.text().filter(TextFormats.DNS_NAME::accepts);
        Optional<SteeredName> name =
                text.filter(word -> word.length() < SteeredName.CHARACTERS_MAX).map(SteeredName::of);
        // An entry of names with an error is missing here, and that error is enough.
        if (text.isPresent() && name.filter(names::containsKey).isEmpty() && !problems.hasErrorsUnder("names")) {
            problem(named, ProblemText.quoted(text.get()) + " is not one of names");
        }
        return name;
    }

    private Optional<CdnId> cdn(Cursor named, DeclaredNames known, Collection<NameSpec> subjects) {
        Optional<CdnId> cdn = named.text().filter(TextFormats.LABEL::accepts).map(CdnId::new);
        if (cdn.isPresent()
                && among(named, "CDN", known.cdns())
                && !subjects.isEmpty()
                && subjects.stream().allMatch(name -> name.target(cdn.get()).isEmpty())) {
            problem(named, "is not a target of " + at.text("of").orElse("any name"));
        }
        return cdn;
    }

    private SortedSet<RegionId> regions(Cursor section, DeclaredNames known) {
        SortedSet<RegionId> regions = new TreeSet<>();
        for (Cursor item : section.items("regions")) {
            if (among(item, "region", known.regions())) {
                item.text().ifPresent(region -> regions.add(new RegionId(region)));
            }
        }
        return regions;
    }

    private boolean among(Cursor named, String what, Collection<String> known) {
        Optional<String> unknown = named.text().filter(word -> !known.contains(word));
        unknown.ifPresent(word -> problem(
                named,
                "unknown " + what + " " + ProblemText.quoted(word) + "; " + ProblemText.oneOf(known)
                        + ProblemText.didYouMean(word, known)));
        return unknown.isEmpty();
    }

    private DrillTemplate.Action action(Cursor section) {
        return switch (kind) {
            case "tabletop" ->
                section.as(DrillTemplate.ReplayIncident.class)
                        .with("incident", incident(section))
                        .read();
            case "access" ->
                section.as(DrillTemplate.AwaitCheckIn.class)
                        .with("person", section.text("person"))
                        .read();
            case "shadow" ->
                section.as(DrillTemplate.InjectFault.class)
                        .with("fault", fault(section))
                        .read();
            case "canary-record" ->
                section.as(DrillTemplate.MoveCanaryRecord.class).read();
            default -> moveUsers(section);
        };
    }

    /** An unknown incident is only a warning, because the library of another version may have it. */
    private String incident(Cursor replay) {
        Cursor named = replay.section("incident");
        Optional<String> id = replay.text("incident");
        id.flatMap(IncidentIndex::objection)
                .ifPresent(why -> problems.warning(named.path(), named.line(), why + ". This drill does not run"));
        return id.orElse("");
    }

    private FailureClass fault(Cursor inject) {
        List<FailureClass> all = Arrays.asList(FailureClass.values());
        List<String> words = all.stream().map(FailureClass::word).toList();
        return inject.get("fault")
                .filter(named -> among(named, "failure class", words))
                .flatMap(Cursor::text)
                .map(word -> all.get(words.indexOf(word)))
                .orElse(FailureClass.STATUS);
    }

    private DrillTemplate.MoveUsers moveUsers(Cursor section) {
        DrillTemplate.Times times = DrillTemplate.Times.of(
                kind, section.get("ramp").map(this::ramp), duration(section, "hold"), duration(section, "max"));
        if (!times.valid()) {
            problem(
                    section.section("max"),
                    "is " + AmountParser.shown(times.max()) + "; it " + DrillTemplate.Times.RULE);
        }
        return new RecordReader<>(DrillTemplate.MoveUsers.class, List.of(section, at.section("guardrails")))
                .with("shareBp", section.text("share").flatMap(AmountParser::basisPoints))
                .with("times", times)
                .read();
    }

    /** Of all lists of percentages, only [100] describes steps that a drill takes. */
    private Duration ramp(Cursor ramp) {
        List<Integer> steps =
                ramp.items().stream().flatMap(step -> step.whole().stream()).toList();
        String instead = "write the time for five equal steps, such as ramp: 5m";
        if (!steps.equals(steps.stream().sorted().toList())) {
            problem(ramp, "goes backwards; " + instead);
        } else if (steps.stream().anyMatch(step -> step < 100)) {
            problem(ramp, "is a list of percentages, which is not supported; " + instead);
        }
        return ramp.text().flatMap(AmountParser::duration).orElse(Duration.ZERO);
    }

    private DrillTemplate.Objectives objectives(DrillTemplate.Action action) {
        Cursor section = at.section("objectives").withShape(DrillSchema.OBJECTIVES);
        List<String> unmeasured = switch (action) {
            case DrillTemplate.MoveUsers users ->
                at.get("drain").isPresent() ? List.of("detect") : List.of("detect", "propagated95");
            case DrillTemplate.MoveCanaryRecord test -> List.of("detect", "decide", "propagated95", "restore");
            default -> List.of("propagated95");
        };
        unmeasured.forEach(key -> section.get(key)
                .ifPresent(given -> problems.warning(
                        given.path(), given.line(), "has no effect, because kind " + kind + " does not measure it")));
        // These three stay empty without a value: the drill applies their defaults when it starts.
        return section.as(DrillTemplate.Objectives.class)
                .with("apply", duration(section, "apply"))
                .with("propagate", duration(section, "propagated95"))
                .with("restore", duration(section, "restore"))
                .read();
    }

    private DrillTemplate.Approvals approvals() {
        Cursor section = at.section("approvals").withShape(DrillSchema.APPROVALS);
        section.get("excludeRequester")
                .filter(given -> !section.isTrue("excludeRequester"))
                .ifPresent(given -> problems.warning(
                        given.path(), given.line(), "has no effect: the requester's own approval never counts"));
        Duration within = section.duration("expireAfter");
        boolean usable = DrillSchema.EXPIRE_AFTER.contains(AmountParser.shown(within));
        if (!usable) {
            problem(
                    section.section("expireAfter"),
                    "is " + AmountParser.shown(within) + "; expected " + DrillSchema.EXPIRE_AFTER.expects());
        }
        return section.as(DrillTemplate.Approvals.class)
                .with("required", section.get("required").flatMap(Cursor::whole).orElse(0))
                .with("within", usable ? within : DrillTemplate.Approvals.USUALLY_WITHIN)
                .read();
    }

    private static Optional<Duration> duration(Cursor section, String key) {
        return section.text(key).flatMap(AmountParser::duration);
    }
}
