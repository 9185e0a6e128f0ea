package dev.trimtab.sim.engine;

import dev.trimtab.config.ProblemText;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.RegionSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.sim.replay.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lets a user's own CDNs play roles of scripts. Their kinds, limits and cache hit ratios replace those of the script,
 * and they share the traffic of these roles by their configured weights. Latencies and faults remain those of the
 * script. Limits by region apply to the script's regions of the same name. Where a CDN has no hit ratio, that of its
 * role applies.
 */
public final class RoleMapping {
    /** Keeps all roles as in the script. */
    public static final RoleMapping NONE = new RoleMapping(new TreeMap<>(), Optional.empty(), Optional.empty());

    private final SortedMap<String, CdnId> cdnsByRole;
    private final Optional<Spec> spec;
    private final Optional<NameSpec> name;

    private RoleMapping(SortedMap<String, CdnId> cdnsByRole, Optional<Spec> spec, Optional<NameSpec> name) {
        this.cdnsByRole = cdnsByRole;
        this.spec = spec;
        this.name = name;
    }

    /** A mapping, or the problems with it. */
    public sealed interface Outcome {}

    /** A mapping that fits all scripts. */
    public record Fits(RoleMapping mapping) implements Outcome {}

    /** All problems at once. */
    public record Invalid(List<String> problems) implements Outcome {
        public Invalid {
            problems = List.copyOf(problems);
        }
    }

    /**
     * Parses {@code role=cdn} arguments.
     *
     * @param name the name whose targets and weights are used
     * @param scripts the scripts to replay; each role must exist in at least one of them
     */
    public static Outcome read(List<String> words, Spec spec, NameSpec name, List<Script> scripts) {
        List<String> problems = new ArrayList<>();
        TreeMap<String, CdnId> cdnsByRole = new TreeMap<>();
        TreeSet<String> roles = new TreeSet<>();
        scripts.forEach(script -> script.targets().forEach(target -> roles.add(target.id())));
        List<String> targets =
                name.targets().stream().map(target -> target.cdn().value()).toList();
        for (String word : words) {
            String[] sides = word.split("=", -1);
            if (sides.length != 2 || sides[0].isBlank() || sides[1].isBlank()) {
                problems.add(ProblemText.quoted(word) + " is not of the form role=cdn, such as A=cloudflare");
                continue;
            }
            String role = sides[0].strip();
            String cdn = sides[1].strip();
            if (!roles.contains(role)) {
                problems.add(ProblemText.quoted(role) + " is not a role; " + ProblemText.oneOf(roles));
            }
            if (!targets.contains(cdn)) {
                problems.add(ProblemText.quoted(cdn) + " is not a target of "
                        + name.name().withoutDot() + "; " + ProblemText.oneOf(targets)
                        + ProblemText.didYouMean(cdn, targets));
            } else if (cdnsByRole.containsValue(new CdnId(cdn))) {
                problems.add(cdn + " is assigned to two roles");
            }
            if (cdnsByRole.containsKey(role)) {
                problems.add("the role " + role + " is assigned twice");
            } else if (targets.contains(cdn)) {
                cdnsByRole.put(role, new CdnId(cdn));
            }
        }
        RoleMapping mapping = new RoleMapping(cdnsByRole, Optional.of(spec), Optional.of(name));
        scripts.forEach(script -> problems.addAll(mapping.problemsWith(script)));
        return problems.isEmpty() ? new Fits(mapping) : new Invalid(problems);
    }

    private List<String> problemsWith(Script script) {
        List<String> problems = new ArrayList<>();
        double had = 0;
        double asked = 0;
        for (Script.Target target : script.targets()) {
            Optional<CdnSpec> cdn = cdnOf(target.id());
            cdn.filter(it -> part(it.kind()) != target.part())
                    .ifPresent(it -> problems.add(script.id() + ": " + target.id() + " is "
                            + word(target.part()) + " and " + it.id() + " is of kind "
                            + it.kind().name().toLowerCase(Locale.ROOT)));
            if (cdn.isPresent()) {
                had += target.weight();
                asked += weight(cdn.get().id());
            }
        }
        if (had > 0 && asked <= 0) {
            problems.add(script.id() + ": none of " + cdnsByRole.values() + " has a weight, but their roles serve "
                    + Math.round(had) + " % of the answers");
        }
        return problems;
    }

    /** The role that a CDN plays. */
    Optional<String> role(CdnId cdn) {
        return cdnsByRole.entrySet().stream()
                .filter(entry -> entry.getValue().equals(cdn))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** The script with the CDNs in their roles. */
    public Script script(Script script) {
        double had = 0;
        double asked = 0;
        for (Script.Target target : script.targets()) {
            Optional<CdnSpec> cdn = cdnOf(target.id());
            had += cdn.isPresent() ? target.weight() : 0;
            asked += cdn.map(it -> weight(it.id())).orElse(0.0);
        }
        double each = asked > 0 ? had / asked : 0;
        List<Script.Target> targets = script.targets().stream()
                .map(target -> cdnOf(target.id())
                        .map(cdn -> target(target, cdn, each, script))
                        .orElse(target))
                .toList();
        return script.playedBy(targets);
    }

    private Script.Target target(Script.Target role, CdnSpec cdn, double each, Script script) {
        TreeMap<String, Double> capRegion = new TreeMap<>();
        for (String region : script.regions().keySet()) {
            Integer cap = cdn.regionCapsBp().get(new RegionId(region.toLowerCase(Locale.ROOT)));
            if (cap != null) {
                capRegion.put(region, (double) cap / Shares.WHOLE);
            }
        }
        return new Script.Target(
                role.id(),
                cdn.id().value(),
                role.part(),
                weight(cdn.id()) * each,
                (double) cdn.maxShareBp() / Shares.WHOLE,
                cdn.cache().map(CdnSpec.Cache::warm).orElse(role.hit()),
                cdn.cache().map(CdnSpec.Cache::cold).orElse(role.cold()),
                role.rtt(),
                capRegion);
    }

    /** The settings with safety rules that refer to roles instead of CDNs. */
    public EngineSettings settings(EngineSettings settings) {
        return settings.withRoles(this);
    }

    private Optional<CdnSpec> cdnOf(String role) {
        return Optional.ofNullable(cdnsByRole.get(role)).flatMap(cdn -> spec.map(it -> it.cdn(cdn)));
    }

    /** The CDN's share of the name's traffic by configured weights, averaged over regions by their users. */
    private double weight(CdnId cdn) {
        double sum = 0;
        double users = 0;
        for (RegionId region : name.map(NameSpec::regions).orElse(List.of())) {
            RegionSpec there = spec.map(it -> it.regions().get(region)).orElse(null);
            double part = there == null ? 1 : Math.max(1, there.usersBp());
            double all = 0;
            double own = 0;
            for (TargetSpec target : name.map(NameSpec::targets).orElse(List.of())) {
                all += target.weight(region);
                own += target.cdn().equals(cdn) ? target.weight(region) : 0;
            }
            sum += all > 0 ? part * own / all : 0;
            users += part;
        }
        return users > 0 ? sum / users : 0;
    }

    private static Script.Part part(CdnKind kind) {
        return switch (kind) {
            case EDGE -> Script.Part.CDN;
            case ORIGIN -> Script.Part.ORIGIN;
            case STATIC -> Script.Part.STATIC;
        };
    }

    private static String word(Script.Part part) {
        return switch (part) {
            case CDN -> "a CDN's role";
            case ORIGIN -> "an origin's role";
            case STATIC -> "a sorry page's role";
        };
    }
}
