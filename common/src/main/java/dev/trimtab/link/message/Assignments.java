package dev.trimtab.link.message;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides which agent runs which checks of one configuration. By default every agent probes every name. If a name sets
 * {@link DetectSpec#replicas}, only that many live agents of each region and network probe it. They are chosen by rendezvous
 * hashing: when an agent is lost, only its own names move to others.
 *
 * <p>A network with more than {@link #TEAM_MAX} agents has several teams. Each team has a fixed part of the names, and only its
 * own members replace each other: while a whole team is silent, its network has no vote on these names. If a team has fewer members
 * than a name has replicas, the whole network probes that name.
 *
 * <p>Assignments are calculated when they are first needed, and share their checks. Thread-safe.
 */
public final class Assignments {
    /** Controllers must recognise an agent's assignment for each combination of live members of its team. */
    public static final int TEAM_MAX = 4;

    /** What all controllers of a cluster understand. Each level includes those before it. */
    public enum Level {
        FIRST_VERSION,
        /** Sorry pages are probed. */
        SORRY_PAGES,
        /** Before this level, each agent of a network with several teams probes everything. */
        TEAMS
    }

    /**
     * All targets of a name are probed by the same agents. With one CDN only, an agent could not tell an outage from a fault of
     * its own.
     */
    private record Name(SteeredName name, int replicas, List<Check> checks) {}

    /**
     * Everything that an assignment depends on besides the configuration.
     *
     * @param teams of the agent's network; empty if it probes everything
     * @param others the other live members of its team
     */
    private record Division(
            VantageId vantage, List<List<VantageId>> teams, List<VantageId> others, Set<CdnId> leftOut) {}

    private final List<Name> names = new ArrayList<>();
    private final List<String> controlGroup;
    private final Set<CdnId> sorryPages;
    private final int size;
    private final boolean shared;
    private final List<VantageId> turns;
    private final Map<VantageId, List<List<VantageId>>> teams = new HashMap<>();

    private final Map<Division, Assignment> used = new ConcurrentHashMap<>();
    /** Also of those that were only compared with a report; empty for one with too many checks. */
    private final Map<Division, String> digests = new ConcurrentHashMap<>();

    /** The assignments without new targets. */
    public Assignments(Spec spec) {
        this(spec, target -> false, Optional.empty());
    }

    /**
     * @param isNew whether no earlier version has steered a target
     * @param before equal checks are shared with these, because controllers keep the assignments of several configurations
     */
    public Assignments(Spec spec, Predicate<TargetId> isNew, Optional<Assignments> before) {
        Map<SteeredName, Name> known = new HashMap<>();
        before.ifPresent(old -> old.names.forEach(name -> known.put(name.name(), name)));
        AssignmentPlanner planner = new AssignmentPlanner(spec, isNew);
        spec.names().values().forEach(configured -> {
            Name name = new Name(configured.name(), configured.detect().replicas(), planner.checks(configured));
            Name old = known.get(name.name());
            names.add(old != null && old.equals(name) ? old : name);
        });
        this.size = names.stream().mapToInt(name -> name.checks().size()).sum();
        this.controlGroup = spec.controlGroup();
        this.sorryPages = spec.cdns().values().stream()
                .filter(cdn -> cdn.kind() == CdnKind.STATIC)
                .map(CdnSpec::id)
                .collect(Collectors.toUnmodifiableSet());
        this.shared = names.stream().anyMatch(name -> name.replicas() != DetectSpec.ALL);
        // The agents of a network follow each other, so its probes of a name keep their time when one replaces
        // another.
        Comparator<VantageSpec> byNetwork = Comparator.comparing(VantageSpec::region)
                .thenComparingLong(one -> one.network().asn());
        this.turns = spec.vantages().values().stream()
                .sorted(shared ? byNetwork : Comparator.comparing(VantageSpec::id))
                .map(VantageSpec::id)
                .toList();
        spec.vantages().values().stream()
                .collect(Collectors.groupingBy(
                        one -> List.of(one.region(), one.network()),
                        Collectors.mapping(VantageSpec::id, Collectors.toList())))
                .values()
                .forEach(network -> {
                    List<List<VantageId>> ofNetwork = shared ? teams(network) : List.of();
                    network.forEach(vantage -> teams.put(vantage, ofNetwork));
                });
    }

    /** Agents with similar names often run side by side, so they are dealt to different teams. */
    private static List<List<VantageId>> teams(List<VantageId> network) {
        int count = Math.ceilDiv(network.size(), TEAM_MAX);
        return IntStream.range(0, count)
                .mapToObj(team -> IntStream.iterate(team, i -> i < network.size(), i -> i + count)
                        .mapToObj(network::get)
                        .toList())
                .toList();
    }

    /** Whether assignments depend on which agents are live. */
    public boolean shared() {
        return shared;
    }

    /** The number of checks of all names, on which the time for the calculation of an assignment depends. */
    public int size() {
        return size;
    }

    /** Whether both have the same assignments. */
    public boolean sameAs(Assignments other) {
        return turns.equals(other.turns)
                && teams.equals(other.teams)
                && controlGroup.equals(other.controlGroup)
                && sorryPages.equals(other.sorryPages)
                && names.equals(other.names);
    }

    /**
     * The checks of an agent, however many they are.
     *
     * @param live the agent itself always counts as live, so that it gets checks before its first report
     */
    public List<Check> checks(VantageId vantage, Set<VantageId> live) {
        return checks(division(vantage, live, Level.TEAMS));
    }

    /**
     * The assignment of an agent; the same object as long as it does not change. Its {@link Assignment#turn} depends on the
     * configuration only, so the loss of one agent does not shift the probes of others.
     *
     * @return empty when it would have more than {@link AssignmentCodec#CHECKS_MAX} checks
     */
    public Optional<Assignment> of(VantageId vantage, Set<VantageId> live, Level level) {
        return use(division(vantage, live, level));
    }

    /** The assignment with this digest, if it has been in use. Calculates nothing. */
    public Optional<Assignment> inUse(VantageId vantage, String digest) {
        return used.values().stream()
                .filter(one -> one.digest().equals(digest) && one.vantage().equals(vantage))
                .findFirst();
    }

    /**
     * The assignment with this digest among all that the agent can have, the likeliest first. That can take seconds with many
     * checks. Their digests are remembered, so another search for the same agent is quick.
     */
    public Optional<Assignment> possible(VantageId vantage, String digest) {
        if (!teams.containsKey(vantage)) {
            return Optional.empty();
        }
        List<VantageId> others = others(vantage);
        Set<Division> all = new LinkedHashSet<>();
        for (Level level : List.of(Level.values()).reversed()) {
            for (int lost = 0; lost < 1 << others.size(); lost++) {
                int bits = lost;
                Set<VantageId> live = IntStream.range(0, others.size())
                        .filter(i -> (bits >> i & 1) == 0)
                        .mapToObj(others::get)
                        .collect(Collectors.toSet());
                all.add(division(vantage, live, level));
            }
        }
        for (Division division : all) {
            // Not computeIfAbsent, which would block other threads meanwhile.
            String its = digests.get(division);
            if (its == null) {
                its = assignment(division).map(Assignment::digest).orElse("");
                digests.put(division, its);
            }
            if (its.equals(digest)) {
                return use(division);
            }
        }
        return Optional.empty();
    }

    private Optional<Assignment> use(Division division) {
        return Optional.ofNullable(used.get(division))
                .or(() -> assignment(division).map(fresh -> {
                    digests.put(division, fresh.digest());
                    return used.merge(division, fresh, (first, second) -> first);
                }));
    }

    private Division division(VantageId vantage, Set<VantageId> live, Level level) {
        List<List<VantageId>> ofNetwork = teams.get(vantage);
        if (ofNetwork == null) {
            throw new IllegalStateException("no vantage " + vantage + " in this configuration");
        }
        Set<CdnId> leftOut = level == Level.FIRST_VERSION ? sorryPages : Set.of();
        return ofNetwork.size() > 1 && level != Level.TEAMS
                ? new Division(vantage, List.of(), List.of(), leftOut)
                : new Division(
                        vantage,
                        ofNetwork,
                        others(vantage).stream().filter(live::contains).toList(),
                        leftOut);
    }

    private List<VantageId> others(VantageId vantage) {
        return teams.getOrDefault(vantage, List.of()).stream()
                .filter(team -> team.contains(vantage))
                .flatMap(List::stream)
                .filter(other -> !other.equals(vantage))
                .toList();
    }

    private Optional<Assignment> assignment(Division division) {
        List<Check> checks = checks(division);
        return checks.size() > AssignmentCodec.CHECKS_MAX
                ? Optional.empty()
                : Optional.of(AssignmentCodec.digested(
                        division.vantage(),
                        turns.indexOf(division.vantage()),
                        turns.size(),
                        checks,
                        ControlChecks.of(controlGroup, checks)));
    }

    private List<Check> checks(Division division) {
        List<Check> checks = new ArrayList<>();
        for (Name name : names) {
            if (probes(division, name)) {
                checks.addAll(name.checks());
            }
        }
        if (!division.leftOut().isEmpty()) {
            checks.removeIf(
                    check -> division.leftOut().contains(check.id().target().cdn()));
        }
        return checks;
    }

    private static boolean probes(Division division, Name name) {
        if (name.replicas() == DetectSpec.ALL || division.teams().isEmpty()) {
            return true;
        }
        long ofName = hash(0xcbf29ce484222325L, name.name().value() + " ");
        if (division.teams().size() > 1) {
            List<VantageId> team = teamOf(ofName, division.teams());
            if (team.size() < name.replicas()) {
                return true;
            }
            if (!team.contains(division.vantage())) {
                return false;
            }
        }
        long own = score(ofName, division.vantage());
        int ahead = 0;
        for (VantageId other : division.others()) {
            int compared = Long.compareUnsigned(score(ofName, other), own);
            ahead += compared > 0 || (compared == 0 && other.compareTo(division.vantage()) < 0) ? 1 : 0;
        }
        return ahead < name.replicas();
    }

    /** The team of the agent with the highest score, so that each team gets names by its size. */
    private static List<VantageId> teamOf(long ofName, List<List<VantageId>> teams) {
        List<VantageId> best = teams.getFirst();
        long highest = 0;
        for (List<VantageId> team : teams) {
            for (VantageId vantage : team) {
                long score = score(ofName, vantage);
                if (Long.compareUnsigned(score, highest) > 0) {
                    highest = score;
                    best = team;
                }
            }
        }
        return best;
    }

    /** FNV-1a with the final mixing step of SplitMix64, so that similar names get very different scores. */
    private static long score(long ofName, VantageId vantage) {
        long hash = hash(ofName, vantage.value());
        hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
        return hash ^ (hash >>> 31);
    }

    private static long hash(long start, String text) {
        long hash = start;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        return hash;
    }
}
