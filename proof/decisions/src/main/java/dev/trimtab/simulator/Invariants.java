package dev.trimtab.simulator;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.RegionSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.status.BlockedFailover;
import dev.trimtab.operations.status.Impact;
import dev.trimtab.sim.world.SimController;
import dev.trimtab.sim.world.SimZone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks conditions that must hold at every step of every run, whatever fails. It uses the zone, the election and the
 * true state, and only the decisions of the engine, so that it does not repeat the engine's logic.
 */
public final class Invariants {
    /**
     * Without compare-and-set, an older plan may replace a newer one once, if its leader was suspended between check
     * and write. The next read of the name, once a minute, detects this, and the following round repairs it. A failing
     * provider adds its back-off.
     */
    static final Duration REPAIRED_WITHIN = Duration.ofSeconds(60 + 30 + 2 * 4 + 2);

    /** Time limit for raising an alert when users cannot leave a failing CDN. */
    static final Duration REPORTED_WITHIN = Duration.ofSeconds(10);

    private final SeededWorld world;
    private final DecisionRules decisions;
    private final FailoverRules failovers;
    private final List<String> broken = new ArrayList<>();
    private final Map<Place, RecordSet> held = new TreeMap<>();
    private final Map<Place, Lost> lostRaces = new TreeMap<>();
    private final Map<Place, Integer> writesOfRound = new TreeMap<>();
    private final Set<String> reportedPlans = new HashSet<>();
    private final Set<String> served = new HashSet<>();
    private final List<Optional<RecordSet>> foreign = new ArrayList<>();
    private final Counters counters = new Counters();

    /** A name in a zone. */
    private record Place(int zone, SteeredName name) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int byZone = Integer.compare(zone, other.zone);
            return byZone != 0 ? byZone : name.compareTo(other.name);
        }
    }

    /**
     * An older plan that replaced a newer one: the time, the replaced plan, and whether a controller has reported it.
     */
    private record Lost(Instant at, RecordSet covered, boolean reported) {}

    Invariants(SeededWorld world) {
        this.world = world;
        this.decisions = new DecisionRules(world, this::broken);
        this.failovers = new FailoverRules(world, decisions, this::broken);
    }

    /** The violations in order; empty for a correct run. */
    public List<String> broken() {
        return List.copyOf(broken);
    }

    Counters counters() {
        return counters;
    }

    void broken(String what) {
        broken.add(Duration.between(SimClock.START, world.now()).toSeconds() + " s: " + what);
    }

    /** The records of another installation, as they were at the start. */
    void begin() {
        for (SimZone zone : world.zones()) {
            foreign.add(zone.served(SimulatedInstallation.FOREIGN));
        }
    }

    void roundBegins(SimulatedController controller) {
        writesOfRound.clear();
    }

    /**
     * Called immediately before a write is sent: only the holder of the newest lease may write, and the lease must last
     * long enough.
     */
    void sending(SimulatedController controller) {
        Optional<Leadership.Lease> lease =
                world.election().of(controller.id(), world::now).lease();
        if (lease.isEmpty()) {
            broken(controller.id() + " sends a write without a lease");
            return;
        }
        Duration left = lease.get().left();
        if (left.compareTo(SimController.WRITE_TIMEOUT.plusSeconds(1)) < 0) {
            broken(controller.id() + " sends a write with " + left.toMillis() + " ms of its lease left");
        }
    }

    /** A write has arrived in a zone. */
    void applied(SimulatedController controller, int zone, RecordSet set, boolean paused) {
        counters.writes++;
        world.log().write(world.now(), controller.id(), zone, set);
        Place place = new Place(zone, set.name());
        Spec spec = controller.spec();
        NameSpec name = spec.names().get(set.name());
        if (name == null || set.name().equals(SimulatedInstallation.FOREIGN)) {
            broken(controller.id() + " wrote " + set.name() + ", which belongs to another installation");
            return;
        }
        if (!set.mark().owner().equals(SimController.OWNER)) {
            broken(set.name() + " was marked with owner " + set.mark().owner());
        }
        if (!set.ttl().equals(name.ttl()) || set.type() != name.type()) {
            broken("TTL or type of " + set.name() + " became " + set.ttl() + " " + set.type() + "");
        }
        whole(name, set);
        origin(spec, set, Optional.ofNullable(held.get(place)));
        generation(place, set, paused);
        if (writesOfRound.merge(place, 1, Integer::sum) > 1 && !paused) {
            broken(set.name() + " was written " + writesOfRound.get(place) + " times in one round");
        }
        if (!reportedPlans.contains(planOf(set).digest())) {
            broken("a plan was written without a reported decision: " + set.name() + " " + set.shares());
        }
        held.put(place, set);
        served.add(place.toString());
    }

    private void whole(NameSpec name, RecordSet set) {
        for (List<WeightedAnswer> answers : set.byRegion().values()) {
            int sum = answers.stream().mapToInt(WeightedAnswer::shareBp).sum();
            if (sum != Shares.WHOLE) {
                broken("shares of " + set.name() + " add up to " + sum + " bp");
            }
            for (WeightedAnswer answer : answers) {
                boolean known = name.target(answer.cdn())
                        .map(TargetSpec::answer)
                        .filter(answer.answer()::equals)
                        .isPresent();
                if (!known) {
                    broken(set.name() + " has the answer " + answer.answer() + ", which is not a target");
                }
            }
        }
    }

    /**
     * A plan must not send more users to the origin than its capacity permits. Users who are already there may stay.
     */
    private void origin(Spec spec, RecordSet set, Optional<RecordSet> before) {
        int cap = spec.cdn(SimulatedInstallation.ORIGIN).maxShareBp();
        double share = originShare(spec, set);
        double had = before.map(old -> originShare(spec, old)).orElse(0.0);
        if (share > cap && share > had) {
            broken("the origin got " + Shares.percent((int) share) + " of all users, its cap is "
                    + Shares.percent(cap));
        }
    }

    /** In basis points of all users. Regions that the provider cannot separate count as one. */
    private static double originShare(Spec spec, RecordSet set) {
        if (set.regional().isEmpty() || spec.regions().isEmpty()) {
            return set.shares().of(SimulatedInstallation.ORIGIN);
        }
        double share = 0;
        for (RegionSpec region : spec.regions().values()) {
            share += (double) region.usersBp()
                    / Shares.WHOLE
                    * set.shares(region.id()).of(SimulatedInstallation.ORIGIN);
        }
        return share;
    }

    private void generation(Place place, RecordSet set, boolean paused) {
        RecordSet old = held.get(place);
        if (old == null || set.mark().generation().compareTo(old.mark().generation()) > 0) {
            lostRaces.remove(place);
            return;
        }
        if (set.equals(old)) {
            // Repeats a write whose controller was informed that its records are missing.
            return;
        }
        boolean sameAnswers = set.answers().equals(old.answers())
                && set.regional().equals(old.regional())
                && set.ttl().equals(old.ttl());
        String what = "plan " + set.mark().generation() + " of " + set.name() + " replaced "
                + old.mark().generation();
        boolean insists = world.setting().capabilities().compareAndSet() != Capabilities.CompareAndSet.NONE;
        if (insists || !paused) {
            broken(what + ", although it is older");
            return;
        }
        counters.lostRaces++;
        world.log().note(world.now(), "zone", what);
        if (sameAnswers) {
            // Users get the same answers as before. If the late writer is the leader again, there is nothing to repair.
            return;
        }
        lostRaces.put(place, new Lost(world.now(), old, false));
    }

    /** Processes an event. Only some types are relevant. */
    void reported(SimulatedController controller, Event event) {
        if (event.sentence().isBlank()) {
            broken("an event without a reason: " + event.type());
        }
        switch (event.type()) {
            case DECISION_MADE -> reportedPlans.add(event.facts().getOrDefault("digest", ""));
            case ROUND_FAILED -> broken(controller.id() + " failed with an exception: " + event.sentence());
            case DRIFT -> event.name().ifPresent(this::driftReported);
            case LEADERSHIP_GAINED -> leads();
            default -> {
                // All other events are only logged.
            }
        }
    }

    private void leads() {
        counters.leaders++;
        if (!world.setting().sharedStore()) {
            // A new leader cannot know how much of the change budget its predecessor spent.
            memoryBroken();
        }
    }

    private void driftReported(SteeredName name) {
        lostRaces.replaceAll(
                (place, lost) -> place.name().equals(name) ? new Lost(lost.at(), lost.covered(), true) : lost);
    }

    void resumed() {
        counters.resumed++;
    }

    void restarted(SimulatedController controller) {
        decisions.restarted(controller);
    }

    /** After a clock jump or a loss of stored data, hourly limits start again with the remaining data. */
    void memoryBroken() {
        decisions.memoryBroken();
    }

    void roundOver(SimulatedController controller, RoundView round) {
        for (NameView name : round.names().values()) {
            if (name.decision().writes()) {
                counters.decisions++;
                decisions.written(controller, round, name);
            }
        }
        decisions.remember(controller, round);
        failovers.roundOver(controller, round);
        if (round.lease().isPresent()) {
            failingUsersAreReported(round);
        }
        tick();
    }

    /** Users on a CDN that a quorum reports as failing must be moved, or an alert must say what prevents it. */
    private void failingUsersAreReported(RoundView round) {
        Set<SteeredName> reported = new HashSet<>();
        BlockedFailover.of(round, round.names().values()).forEach(blocked -> reported.addAll(blocked.names()));
        round.names().forEach((name, view) -> {
            Decision decision = view.decision();
            // A plan that was taken over from another leader in this round is evaluated in the next one.
            boolean leaves = decision.writes()
                    || (decision.current().isPresent()
                            && view.publication()
                                    .filter(published ->
                                            decision.current().get().sameSharesAs(published.plan()))
                                    .isEmpty());
            view.verdicts()
                    .forEach((region, byCdn) -> byCdn.forEach((cdn, verdict) -> {
                        int share = view.publication()
                                .map(published -> published.plan().in(region).of(cdn))
                                .orElse(0);
                        boolean silent = verdict.state() == Verdict.State.UNHEALTHY
                                && !round.at().isBefore(verdict.since().plus(REPORTED_WITHIN))
                                && share > 0
                                && !leaves
                                // Its users get the answers of the other installation.
                                && !name.equals(SimulatedInstallation.FOREIGN)
                                && !reported.contains(name)
                                // A target that answers again has no new alert, although its verdict follows later.
                                && Impact.onFailingTarget(round.spec(), view);
                        if (silent) {
                            broken(Shares.percent(share) + " of the users of " + name + " stay on " + at(cdn, region)
                                    + ", which fails since " + verdict.since() + ", without an alert: "
                                    + decision.disposition() + ", " + decision.sentence());
                        }
                    }));
        });
    }

    /** Conditions that the zones must meet at any time. */
    void tick() {
        for (int i = 0; i < world.zones().size(); i++) {
            SimZone zone = world.zones().get(i);
            for (SteeredName name : zone.all().keySet()) {
                Place place = new Place(i, name);
                boolean ours = held.containsKey(place);
                if (!ours && !name.equals(SimulatedInstallation.FOREIGN)) {
                    broken(name + " is published, but no controller has written it");
                }
            }
            if (!zone.served(SimulatedInstallation.FOREIGN).equals(foreign.get(i))) {
                broken("the record of another installation changed");
            }
            dark(i, zone);
        }
        // The time limit is suspended while repair is impossible: without reports, without a leader, or while the
        // provider is failing.
        lostRaces.replaceAll(
                (place, lost) -> mayBeRepaired(place) ? lost : new Lost(world.now(), lost.covered(), lost.reported()));
        lostRaces.forEach((place, lost) -> {
            if (lost.at().plus(REPAIRED_WITHIN).isBefore(world.now())) {
                broken("an older plan has replaced " + lost.covered().mark().generation() + " of " + place.name()
                        + " for " + Duration.between(lost.at(), world.now()).toSeconds() + " s"
                        + (lost.reported() ? "" : ", without an alert"));
            }
        });
    }

    private boolean mayBeRepaired(Place place) {
        return world.providerConditions().get(place.zone()).fine()
                && world.controllers().stream()
                        .anyMatch(
                                controller -> controller.couldWrite() && decisions.hasQuorum(controller, place.name()));
    }

    private void dark(int number, SimZone zone) {
        for (SteeredName name : world.groundTruth().names()) {
            Place place = new Place(number, name);
            boolean answers = zone.served(name)
                    .map(set -> set.answers().stream().anyMatch(answer -> answer.shareBp() > 0))
                    .orElse(false);
            if (served.contains(place.toString()) && !answers) {
                broken(name + " has no answer");
            }
        }
    }

    /** The plan that a record set belongs to. */
    static Plan planOf(RecordSet set) {
        TreeMap<RegionId, Shares> shares = new TreeMap<>();
        set.regional().keySet().forEach(region -> shares.put(region, set.shares(region)));
        shares.put(RegionId.DEFAULT, set.shares());
        return new Plan(set.name(), shares, new TreeMap<>());
    }

    /** The share of a CDN in the last published records. */
    Optional<Plan> servedPlan(SteeredName name) {
        return Optional.ofNullable(held.get(new Place(0, name))).map(Invariants::planOf);
    }

    /** The number of events. A run without any proves nothing. */
    static final class Counters {
        int writes;
        int decisions;
        int leaders;
        int resumed;
        int lostRaces;
    }

    /** Describes a CDN and a region. */
    static String at(CdnId cdn, RegionId region) {
        return cdn + " in " + region;
    }
}
