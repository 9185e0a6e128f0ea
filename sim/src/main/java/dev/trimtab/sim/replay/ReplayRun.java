package dev.trimtab.sim.replay;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.sim.replay.Policy.PublishedDecision;
import dev.trimtab.sim.replay.Policy.ScriptStep;
import dev.trimtab.sim.world.DnsFollowers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Runs a script with a policy step by step, and records the data for scores and expectations. */
public final class ReplayRun {
    private final Script script;
    private final ReplayWorld world;
    private final List<Step> steps = new ArrayList<>();
    private final DnsFollowers following;
    private final Policy policy;
    private SortedMap<String, SortedMap<String, Double>> published = new TreeMap<>();

    /**
     * The state after a step.
     *
     * @param demand relative to the demand at the start
     * @param error ratio of the users' requests that failed
     * @param idle the same ratio without any change of the shares
     * @param loads relative to the demand at the start, by target, and by {@code target@region} for regional limits
     * @param caps limits with the same keys
     * @param rtt highest latency factor by target
     * @param changed scopes whose published shares changed
     * @param falseMove whether users were moved off a healthy target
     * @param broken a violated invariant of the zone; empty when there is none
     */
    public record Step(
            Duration at,
            PublishedDecision decided,
            double demand,
            double error,
            double idle,
            SortedMap<String, Double> loads,
            SortedMap<String, Double> caps,
            SortedMap<String, Double> rtt,
            Set<String> changed,
            boolean falseMove,
            String broken) {}

    private ReplayRun(Script script, ReplayWorld world, Policy policy) {
        this.script = script;
        this.world = world;
        this.policy = policy;
        this.following = Users.following(script);
    }

    /** @param blindTo kinds of probes that return nothing */
    public static ReplayRun of(Script script, Policy.Maker maker, Set<String> blindTo) {
        return begun(script, maker, blindTo).ended();
    }

    /** A run before the script's first step. The time before the script has already been simulated. */
    static ReplayRun begun(Script script, Policy.Maker maker, Set<String> blindTo) {
        ReplayWorld world = new ReplayWorld(script, blindTo);
        return new ReplayRun(script, world, maker.policy(script, world, Expectations.scopes(script)));
    }

    /** Runs to the end of the script. */
    private ReplayRun ended() {
        while (runNext()) {}
        return this;
    }

    /** Runs the next step and returns whether there was one. */
    boolean runNext() {
        boolean more = steps.size() < script.steps();
        if (more) {
            step(steps.size());
        }
        return more;
    }

    public Script script() {
        return script;
    }

    public List<Step> steps() {
        return steps;
    }

    /** Kinds of probes that the policy has used. */
    Set<String> asked() {
        return world.asked();
    }

    private void step(int number) {
        ScriptStep tick = world.tick(number);
        PublishedDecision decided = policy.decide(tick);
        SortedMap<String, SortedMap<String, Double>> shares = decided.scopes()
                .getOrDefault("", new PublishedDecision.OfScope(new TreeMap<>(), new TreeMap<>()))
                .shares();
        TreeSet<String> changed = new TreeSet<>();
        boolean first = steps.isEmpty();
        decided.scopes().forEach((scope, now) -> {
            SortedMap<String, SortedMap<String, Double>> before = first
                    ? now.shares()
                    : steps.get(number - 1)
                            .decided()
                            .scopes()
                            .getOrDefault(scope, now)
                            .shares();
            if (Users.differ(before, now.shares())) {
                changed.add(scope);
            }
        });
        world.live(Users.mean(script, shares), tick.at());
        Users users = new Users(script, world, following.publish(Users.ratios(script, shares)), tick.at());
        boolean wrong = !first && Users.falseMove(script, world, published, shares, tick.at());
        published = shares;
        TreeMap<String, Double> rtt = new TreeMap<>();
        world.targets().forEach(target -> rtt.put(target, world.highestRtt(target, tick.at())));
        steps.add(new Step(
                tick.at(),
                decided,
                tick.demand(),
                users.error(),
                users.idleError(),
                users.loads(),
                users.caps(),
                rtt,
                changed,
                wrong,
                broken(shares)));
    }

    private String broken(SortedMap<String, SortedMap<String, Double>> shares) {
        for (String region : script.regions().keySet()) {
            SortedMap<String, Double> split = shares.getOrDefault(region, new TreeMap<>());
            double sum =
                    split.values().stream().mapToDouble(Double::doubleValue).sum();
            boolean known =
                    script.targets().stream().map(Script.Target::id).toList().containsAll(split.keySet());
            if (Math.abs(sum - 100) > 0.01 || !known) {
                return region + " has the answers " + split;
            }
        }
        return "";
    }

    public Score score() {
        double minutes = script.step().toMillis() / 60_000.0;
        double bad = 0;
        int writes = 0;
        int wrong = 0;
        double peak = 0;
        double broken = 0;
        for (Step step : steps) {
            bad += step.error() * step.demand() * minutes;
            writes += step.changed().contains("") ? 1 : 0;
            wrong += step.falseMove() ? 1 : 0;
            broken += step.broken().isEmpty() ? 0 : minutes;
            for (Script.Target target : script.targets()) {
                if (target.part() == Script.Part.ORIGIN) {
                    double cap = step.caps().getOrDefault(target.id(), 1.0);
                    peak = Math.max(peak, step.loads().getOrDefault(target.id(), 0.0) / Math.max(1e-9, cap));
                }
            }
        }
        return new Score(bad, relief(), writes, wrong, peak, broken);
    }

    /** Minutes from the first fault that affects users until the damage is reduced by 90 %; −1 for never. */
    private double relief() {
        double limit = Math.max(0.01, 5 * script.baselineFail());
        Duration began = null;
        for (Step step : steps) {
            double extra = step.idle() - script.baselineFail();
            if (began == null && extra > limit) {
                began = step.at();
            }
            if (began != null && step.error() - script.baselineFail() <= 0.1 * Math.max(extra, limit)) {
                return step.at().minus(began).toMillis() / 60_000.0;
            }
        }
        return began == null ? 0 : -1;
    }

    /**
     * The score of a run.
     *
     * @param badUserMinutes demand × failure ratio × minutes; one minute with all users at demand 1 counts as 1
     * @param relief90Minutes minutes until the damage was reduced by 90 %; −1 for never
     * @param dnsWrites steps in which the published plan changed
     * @param falseMoves steps in which users were moved off a healthy target
     * @param peakOriginLoadRatio highest load of an origin relative to its capacity
     * @param invariantBrokenMinutes minutes in which the zone's answers were incomplete
     */
    @JsonPropertyOrder({"badUserMinutes", "relief90Minutes"})
    public record Score(
            @JsonProperty("badUserMinutes") double badUserMinutes,
            double relief90Minutes,
            @JsonProperty("dnsWrites") int dnsWrites,
            @JsonProperty("falseMoves") int falseMoves,
            @JsonProperty("peakOriginLoadRatio") double peakOriginLoadRatio,
            @JsonProperty("invariantBrokenMinutes") double invariantBrokenMinutes) {
        /** The minutes until relief; empty for never. */
        @JsonProperty("relief90Minutes")
        public Optional<Double> relief() {
            return relief90Minutes < 0 ? Optional.empty() : Optional.of(relief90Minutes);
        }
    }
}
