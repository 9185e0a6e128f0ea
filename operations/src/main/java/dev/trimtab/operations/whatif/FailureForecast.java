package dev.trimtab.operations.whatif;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.control.RecentMoves;
import dev.trimtab.core.control.Reconciler;
import dev.trimtab.core.control.StepInput;
import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.health.RecoveryProof;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.safety.SafetyContext;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.verify.Convergence;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.status.AnsweredShares;
import dev.trimtab.operations.status.BlockedFailover;
import dev.trimtab.operations.status.Blocker;
import dev.trimtab.operations.text.Sentence;
import dev.trimtab.operations.text.Times;
import dev.trimtab.text.Counts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What would happen if a CDN failed completely now, for all names. The real decision code gets the present state with other
 * verdicts. Changes nothing. Safe for use by any thread.
 *
 * @param names the number of names that have users on the CDN
 * @param destinations where its users would go, in basis points of them; each name counts equally. Those who stay are missing
 * @param time until resolvers answer the new shares; empty when no user would move
 * @param obstacles what would keep users there, or delay them
 * @param lastDrill the last drill of this CDN that passed, or its last real failover
 */
public record FailureForecast(
        @JsonProperty("cdn") CdnId cdn,
        @JsonProperty("namesInAll") int names,
        SortedMap<CdnId, Integer> destinations,
        Optional<Duration> time,
        @JsonProperty("obstacles") List<String> obstacles,
        Optional<DrillRun> lastDrill) {
    /** Rounds that are decided for a name whose users do not all leave with the first write. */
    private static final int ROUNDS_MAX = 3;

    private static final Duration ROUND = Duration.ofMillis(250);

    /** Further causes are only counted. */
    private static final int OBSTACLES_MAX = 10;

    /** A drill has reached its users when this percentage of the resolvers follows. */
    private static final int FOLLOWED_PERCENT = 95;

    public FailureForecast {
        destinations = ImmutableMaps.sorted(destinations);
        obstacles = List.copyOf(obstacles);
    }

    /** One forecast for each CDN that has users. */
    public static List<FailureForecast> of(RoundView round, List<DrillRun> runs) {
        return round.spec().cdns().keySet().stream()
                .map(cdn -> new Failure(round, cdn, runs).forecast())
                .filter(forecast -> forecast.names > 0)
                .toList();
    }

    /** The forecast in one or two sentences. */
    @JsonProperty("sentence")
    public String sentence() {
        String users = "users of " + Counts.of(names, "name");
        if (time.isEmpty()) {
            return "If " + cdn + " failed now, its " + users + " would stay there and get errors.";
        }
        int staying =
                Shares.WHOLE - destinations.values().stream().mapToInt(bp -> bp).sum();
        String where = destinations.entrySet().stream()
                .map(to ->
                        to.getKey() + (to.getValue() == Shares.WHOLE ? "" : " (" + Shares.percent(to.getValue()) + ")"))
                .collect(Collectors.joining(", "));
        return "If " + cdn + " failed now, its " + users + " would go to " + where + " within about "
                + time.get().toSeconds() + " s."
                + (staying == 0 ? "" : " " + Shares.percent(staying) + " would stay and get errors.");
    }

    /** One calculation. */
    private static final class Failure {
        private final RoundView round;
        private final CdnId cdn;
        private final Instant now;
        private final List<DrillRun> practised;
        private final List<Instant> heard;
        private final RecentMoves recentMoves = new RecentMoves();
        private final Map<CdnId, Double> moved = new TreeMap<>();
        private final Map<String, Obstacle> obstacles = new LinkedHashMap<>();
        private final Map<SteeredName, Duration> measured = new HashMap<>();
        private double staying;
        private Duration slowest = Duration.ZERO;

        private record Obstacle(String why, SortedSet<SteeredName> names) {}

        Failure(RoundView round, CdnId cdn, List<DrillRun> runs) {
            this.round = round;
            this.cdn = cdn;
            this.now = round.at();
            this.practised = runs.stream()
                    .filter(run -> run.drill().cdn().equals(cdn))
                    .filter(run -> run.real() || run.verdict().equals(Optional.of(DrillRun.Verdict.PASSED)))
                    .sorted(Comparator.comparing(DrillRun::requestedAt))
                    .toList();
            for (DrillRun run : practised) {
                if (run.real() || run.drill() instanceof Drill.Live) {
                    Convergence.reached(run.measured().curve(), FOLLOWED_PERCENT)
                            .ifPresent(after -> run.drill().names().forEach(name -> measured.put(name, after)));
                }
            }
            // A name without news is processed only once a minute, so the time in its own context is too old.
            Map<Network, Instant> newest = new HashMap<>();
            round.vantages().values().stream()
                    .filter(vantage -> vantage.muted().isEmpty())
                    .forEach(vantage -> vantage.reportAge()
                            .ifPresent(age -> newest.merge(
                                    vantage.network(), now.minus(age), BinaryOperator.maxBy(Instant::compareTo))));
            this.heard =
                    newest.values().stream().sorted(Comparator.reverseOrder()).toList();
        }

        FailureForecast forecast() {
            TreeMap<SteeredName, NameView> failing = new TreeMap<>(round.names());
            failing.replaceAll((id, name) -> name.spec().target(cdn).isPresent() ? failed(name) : name);
            RecentFailovers others = recentMoves.begin(round.spec(), failing, now);
            int names = 0;
            for (NameView name : failing.values()) {
                List<RegionId> regions = name.regions().stream()
                        .filter(region -> shares(name, region).getOrDefault(cdn, 0) > 0)
                        .toList();
                if (!regions.isEmpty()) {
                    names++;
                    NameView after = decided(name, others);
                    regions.forEach(region -> count(name, after, region));
                }
            }
            return new FailureForecast(
                    cdn,
                    names,
                    destinations(),
                    Optional.of(Duration.ofSeconds(Math.ceilDiv(slowest.toMillis(), 1_000)))
                            .filter(any -> !moved.isEmpty()),
                    sentences(names),
                    practised.stream().reduce((earlier, later) -> later));
        }

        private Map<CdnId, Integer> shares(NameView name, RegionId region) {
            return name.publication()
                    .filter(any -> !name.foreign())
                    .map(published -> published.plan().in(region).bp())
                    .orElseGet(() -> AnsweredShares.of(round, name, region).asking());
        }

        /** The name once the quorum has seen the failure. */
        private NameView failed(NameView name) {
            CdnKind fault = round.spec().cdn(cdn).kind();
            return with(name, verdict -> {
                CdnId other = verdict.target().cdn();
                boolean behind =
                        fault == CdnKind.ORIGIN && round.spec().cdn(other).kind() == CdnKind.EDGE;
                if (other.equals(cdn) || behind) {
                    return NameCopy.failing(round.spec(), verdict, fault, now);
                }
                return verdict.state() == Verdict.State.UNKNOWN ? verdict : proven(verdict, name);
            });
        }

        /** A target that works now also passes the probes that follow the failure. */
        private Verdict proven(Verdict was, NameView name) {
            TreeMap<CdnId, RecoveryProof.Networks> after =
                    new TreeMap<>(was.proof().after());
            int passed = was.state().usable() ? was.reporting() : 0;
            after.put(cdn, new RecoveryProof.Networks(passed, was.reporting(), passed));
            return new Verdict(
                    was.target(),
                    was.region(),
                    was.state(),
                    was.since(),
                    was.cause(),
                    was.reporting(),
                    was.agreeing(),
                    was.votes(),
                    was.reason(),
                    was.attribution(),
                    was.evidence(),
                    new RecoveryProof(name.spec().quorum().networks(), after),
                    was.sameUseSince());
        }

        /** The name after the first rounds of the failure. */
        private NameView decided(NameView failed, RecentFailovers others) {
            NameView name = failed;
            // A gate is open only while its origin has users.
            TreeMap<CdnId, OriginGate> gates = new TreeMap<>();
            failed.spec().targets().stream()
                    .map(TargetSpec::cdn)
                    .filter(origin -> round.spec().cdn(origin).gated()
                            && failed.regions().stream()
                                    .noneMatch(region -> shares(failed, region).containsKey(origin)))
                    .forEach(origin -> gates.put(origin, OriginGate.Closed.NEVER_ASKED));
            for (int i = 0; i < ROUNDS_MAX; i++) {
                Reconciler.Candidate candidate = Reconciler.propose(
                        NameCopy.state(name).satisfied(name.context().satisfiedSince()),
                        input(name, gates, others, now.plus(ROUND.multipliedBy(i))));
                Reconciler.Result result = Reconciler.admit(candidate);
                recentMoves.note(name.spec().name(), result.decision(), candidate.outcome()::situation);
                name = after(name, result);
                Set<CdnId> opened = new TreeSet<>(candidate.needed());
                opened.retainAll(gates.keySet());
                if (!opened.isEmpty()) {
                    gates.keySet().removeAll(opened);
                    name = with(name, one -> opened.contains(one.target().cdn()) ? one.assumedHealthy() : one);
                    opened.forEach(origin -> note(
                            failed,
                            "gate " + origin,
                            "The gate of " + origin + " must open first, which takes more time"));
                } else if (!result.decision().writes()
                        || !result.decision().wanted().orElseThrow().uses(cdn)) {
                    break;
                }
            }
            return name;
        }

        private StepInput input(NameView name, SortedMap<CdnId, OriginGate> gates, RecentFailovers others, Instant at) {
            int reporting = name.spec().quorum().reporting();
            // A follower says what its leader would do.
            Optional<Long> fence = round.lease()
                    .map(Leadership.Lease::fence)
                    .or(() -> round.leader()
                            .leader()
                            .flatMap(any -> name.publication())
                            .map(published -> published.generation().fence()));
            SafetyContext context = SafetyContext.of(
                    round.signals(),
                    others,
                    name.context().unwritableProviders(),
                    heard.stream().skip(Math.max(0, reporting - 1)).findFirst());
            return new NameCopy(round.spec(), name.spec(), name.regions(), name.division(), fence)
                    .input(name.verdicts(), Interventions.at(at, name.interventions()), gates, context, at);
        }

        /** Adds the users of one region to their destinations, and notes what keeps the others. */
        private void count(NameView before, NameView after, RegionId region) {
            Map<CdnId, Integer> was = shares(before, region);
            int users = was.getOrDefault(cdn, 0);
            double weight = round.spec().usersShare(before.regions(), region);
            Optional<Blocker> unwritable = BlockedFailover.ofWrites(round, before, region, cdn);
            Map<CdnId, Integer> then =
                    unwritable.isPresent() || before.publication().isEmpty() ? was : shares(after, region);
            int left = Math.max(0, users - then.getOrDefault(cdn, 0));
            staying += weight * (users - left);
            if (left > 0) {
                TreeMap<CdnId, Integer> gains = new TreeMap<>(then);
                gains.replaceAll((to, bp) -> bp - was.getOrDefault(to, 0));
                gains.values().removeIf(gain -> gain <= 0);
                double gained = gains.values().stream().mapToInt(gain -> gain).sum();
                gains.forEach((to, gain) -> moved.merge(to, weight * left * gain / gained, Double::sum));
                Duration time = time(before.spec());
                slowest = time.compareTo(slowest) > 0 ? time : slowest;
                before.context().unwritableProviders().stream()
                        .filter(before.spec().providers()::contains)
                        .forEach(provider -> note(
                                before,
                                "lost " + provider,
                                Sentence.NOT_WRITABLE.with("provider", provider, "reason", "")));
            }
            if (left < users) {
                explain(after, region, unwritable);
            }
        }

        private void explain(NameView name, RegionId region, Optional<Blocker> unwritable) {
            Optional<Verdict> unnoticed =
                    name.verdict(region, cdn).filter(verdict -> verdict.state() == Verdict.State.UNKNOWN);
            if (unnoticed.isPresent()) {
                note(
                        name,
                        "unnoticed",
                        "No quorum would notice the failure: " + unnoticed.get().reason());
                return;
            }
            unwritable
                    .or(() -> BlockedFailover.of(round, name, region, cdn))
                    .ifPresentOrElse(
                            blocker -> note(name, blocker.key(), blocker.why()),
                            () -> note(name, "decision", name.decision().because()));
        }

        /** The slowest detection is that of a target that does not answer: the next probe, and then each one times out. */
        private Duration time(NameSpec name) {
            DetectSpec detect = name.detect();
            return detect.interval()
                    .plus(detect.timeout().multipliedBy(detect.fall()))
                    .plus(measured.getOrDefault(name.name(), name.ttl()));
        }

        private void note(NameView name, String cause, String why) {
            obstacles
                    .computeIfAbsent(cause, added -> new Obstacle(Times.in(why, now), new TreeSet<>()))
                    .names
                    .add(name.spec().name());
        }

        private SortedMap<CdnId, Integer> destinations() {
            double leaving = moved.values().stream().mapToDouble(users -> users).sum();
            if (leaving <= 0) {
                return new TreeMap<>();
            }
            // Rounding must not hide a few users who stay.
            int leavingBp = staying == 0
                    ? Shares.WHOLE
                    : Math.clamp(Math.round(Shares.WHOLE * leaving / (leaving + staying)), 1, Shares.WHOLE - 1);
            Map<CdnId, Long> weights = new TreeMap<>();
            moved.forEach((to, users) -> weights.put(to, Math.round(users / leaving * Integer.MAX_VALUE)));
            SortedMap<CdnId, Integer> shares = Shares.apportion(leavingBp, weights);
            shares.values().removeIf(bp -> bp == 0);
            return shares;
        }

        /** The causes that concern most names come first. */
        private List<String> sentences(int names) {
            List<String> sentences = obstacles.values().stream()
                    .sorted(Comparator.comparingInt(obstacle -> -obstacle.names.size()))
                    .limit(OBSTACLES_MAX)
                    .map(obstacle -> obstacle.why + which(obstacle.names, names) + ".")
                    .collect(Collectors.toCollection(ArrayList::new));
            if (obstacles.size() > OBSTACLES_MAX) {
                sentences.add("There are " + (obstacles.size() - OBSTACLES_MAX) + " more causes.");
            }
            return sentences;
        }

        private static String which(SortedSet<SteeredName> some, int all) {
            return some.size() == all ? "" : " (" + Counts.first(1, some, SteeredName::withoutDot) + ")";
        }

        private static NameView with(NameView name, UnaryOperator<Verdict> change) {
            TreeMap<RegionId, SortedMap<CdnId, Verdict>> all = new TreeMap<>(name.verdicts());
            all.replaceAll((region, verdicts) -> {
                TreeMap<CdnId, Verdict> changed = new TreeMap<>(verdicts);
                changed.replaceAll((target, verdict) -> change.apply(verdict));
                return changed;
            });
            return new NameView(
                    name.spec(),
                    all,
                    name.interventions(),
                    name.targetStates(),
                    name.decision(),
                    name.lastMove(),
                    name.publication(),
                    name.syncStatuses(),
                    name.division(),
                    name.changes(),
                    name.context());
        }

        private static NameView after(NameView name, Reconciler.Result result) {
            PlanStore.Memory memory = result.state().memory();
            return new NameView(
                    name.spec(),
                    name.verdicts(),
                    name.interventions(),
                    memory.targetStates(),
                    result.decision(),
                    name.lastMove(),
                    memory.publication(),
                    name.syncStatuses(),
                    name.division(),
                    memory.changes(),
                    result.context());
        }
    }
}
