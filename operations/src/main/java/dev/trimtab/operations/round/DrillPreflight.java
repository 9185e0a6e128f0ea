package dev.trimtab.operations.round;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.SafetyReview;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.TestWriteHistory;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillCommands;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.whatif.DryRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks whether a drill may begin. All objections are reported together.
 *
 * @param objections empty when the drill may begin
 * @param before present shares of the first name by region
 * @param during the same after the last step
 */
public record DrillPreflight(
        @JsonProperty("objections") List<String> objections,
        @JsonProperty("before") SortedMap<RegionId, Shares> before,
        @JsonProperty("during") SortedMap<RegionId, Shares> during) {
    /** A drill of many names can have an objection for each. */
    private static final int OBJECTIONS_MAX = 30;

    private static final int PERCENT_BP = 100;

    public DrillPreflight {
        objections = List.copyOf(objections);
    }

    /**
     * @param interventions interventions of operators
     * @param runs all known drill runs, with or without {@code run}
     */
    public static DrillPreflight of(
            RoundView round, DrillRun run, List<Intervention> interventions, List<DrillRun> runs, Instant now) {
        Set<String> objections = new LinkedHashSet<>();
        SortedMap<RegionId, Shares> before = new TreeMap<>();
        SortedMap<RegionId, Shares> during = new TreeMap<>();
        Interventions inForce = Interventions.at(now, interventions);
        if (run.drill() instanceof Drill.Access access
                && access.person().orElse("").startsWith(DrillCommands.SINGLE_SIGN_ON)) {
            objections.add("an access drill assumes that single sign-on is down: name the person's API token instead");
        }
        if (!(run.drill() instanceof Drill.Live drill)) {
            inForce.freezeOf(run.drill().name(), Intervention.Freeze.Scope.DRILLS)
                    .ifPresent(freeze -> objections.add(inForce(freeze)));
            return new DrillPreflight(List.copyOf(objections), before, during);
        }
        installation(round, run, runs, objections);
        for (SteeredName name : drill.names()) {
            NameView seen = round.names().get(name);
            if (seen == null) {
                objections.add(name + " is not steered by this installation");
                continue;
            }
            inForce.concerning(name).forEach(intervention -> objections.add(inForce(intervention)));
            List<String> own = new ArrayList<>();
            SortedMap<RegionId, Shares> planned = new Check(round, seen, drill, interventions, now, own).shares();
            own.forEach(objection -> objections.add(drill.names().size() == 1 ? objection : name + ": " + objection));
            if (name.equals(drill.name())) {
                before = published(seen);
                during = planned;
            }
        }
        objections.addAll(DrillGuardrails.broken(DrillNames.of(round, drill), run.from(before, during)));
        boolean approved = run.approval().isPresent() && run.running();
        if (approved && !(before.equals(run.before()) && during.equals(run.during()))) {
            objections.add("the shares are no longer those of the approved plan " + run.plan());
        }
        List<String> shown =
                new ArrayList<>(objections.stream().limit(OBJECTIONS_MAX).toList());
        if (objections.size() > shown.size()) {
            shown.add("and " + (objections.size() - shown.size()) + " more");
        }
        return new DrillPreflight(shown, before, during);
    }

    /** The names that Trimtab writes, and that have users on a CDN in one of these regions, or in any if none is given. */
    public static List<SteeredName> namesOn(RoundView round, CdnId cdn, Collection<RegionId> regions) {
        return round.names().values().stream()
                .filter(name -> name.spec().steered())
                .filter(name -> published(name).entrySet().stream()
                        .anyMatch(region -> (regions.isEmpty() || regions.contains(region.getKey()))
                                && region.getValue().of(cdn) > 0))
                .map(name -> name.spec().name())
                .toList();
    }

    /** The largest share of an origin, in whole per cent, that its capacity and the safety rules allow now; at least 1 %. */
    public static int originShareBp(
            RoundView round, SteeredName name, CdnId origin, SortedSet<RegionId> regions, Instant now) {
        NameView seen = round.names().get(name);
        int most = Math.min(Shares.WHOLE, round.spec().cdn(origin).usableShareBp()) / PERCENT_BP * PERCENT_BP;
        for (int bp = most; seen != null && bp > PERCENT_BP; bp -= PERCENT_BP) {
            List<String> objections = new ArrayList<>();
            Drill.Live drill =
                    new Drill.OriginOnly(name, origin, regions, bp, Duration.ZERO, Duration.ZERO, Drill.Live.MAX);
            new Check(round, seen, drill, List.of(), now, objections).decision();
            if (objections.isEmpty()) {
                return bp;
            }
        }
        return PERCENT_BP;
    }

    /** Why a drain of the CDN would not move its users now; empty when it would. */
    public static Optional<String> drainObstacle(
            RoundView round, Drill asked, List<Intervention> interventions, Instant now) {
        NameView seen = round.names().get(asked.name());
        if (seen == null) {
            return Optional.of(asked.name() + " is not steered by this installation");
        }
        List<String> objections = new ArrayList<>();
        Drill.Live drill = new Drill.LiveDrain(
                asked.name(), asked.cdn(), asked.regions(), Duration.ZERO, Duration.ZERO, Drill.Live.MAX);
        Check check = new Check(round, seen, drill, interventions, now, objections);
        check.providers();
        check.decision();
        return objections.stream().findFirst();
    }

    private static String inForce(Intervention intervention) {
        return intervention.id() + " of " + intervention.claim().actor() + " is in force: "
                + intervention.claim().reason();
    }

    private static SortedMap<RegionId, Shares> published(NameView name) {
        return name.publication().map(done -> done.plan().shares()).orElseGet(TreeMap::new);
    }

    /** Other drills, a missing leader, and real failures. */
    private static void installation(RoundView round, DrillRun run, List<DrillRun> runs, Set<String> objections) {
        runs.stream()
                .filter(other ->
                        other.drill() instanceof Drill.Live && !other.id().equals(run.id()))
                .filter(other -> other.stage().drains() || other.stage() == DrillRun.Stage.ACCEPTED)
                .forEach(other -> objections.add("drill run " + other.id() + " is running (" + other.stage() + ")"));
        if (round.lease().isEmpty() && round.leader().leader().isEmpty()) {
            objections.add("there is no leader that could write");
        }
        round.names().values().stream()
                .filter(other -> other.spec().steered())
                .flatMap(other -> other.verdicts().values().stream())
                .flatMap(byCdn -> byCdn.values().stream())
                .filter(verdict -> verdict.state() == Verdict.State.UNHEALTHY && !unusedGate(round, run, verdict))
                .findFirst()
                .ifPresent(verdict -> objections.add(verdict.target().cdn() + " of "
                        + verdict.target().name() + " fails in region " + verdict.region() + ": " + verdict.reason()));
    }

    /**
     * Whether a verdict is about a gated origin without users, of a name outside the drill. Probes fail there while the gate is
     * closed. For its own names, every failing target ends a drill.
     */
    private static boolean unusedGate(RoundView round, DrillRun run, Verdict verdict) {
        CdnId cdn = verdict.target().cdn();
        NameView name = round.names().get(verdict.target().name());
        return round.spec().cdn(cdn).gated()
                && !run.drill().names().contains(verdict.target().name())
                && name != null
                && published(name).values().stream().allMatch(shares -> shares.of(cdn) == 0);
    }

    /** The check of one name. */
    private record Check(
            RoundView round,
            NameView seen,
            Drill.Live drill,
            List<Intervention> interventions,
            Instant now,
            List<String> objections) {
        /** Notes all objections, and returns the shares after the last step. */
        SortedMap<RegionId, Shares> shares() {
            name();
            changes();
            providers();
            if (seen.spec().target(drill.cdn()).isEmpty()) {
                object(drill.cdn() + " is not a target of " + seen.spec().name());
                return new TreeMap<>();
            }
            target(round.spec().cdn(drill.cdn()));
            SortedMap<RegionId, Shares> during = decision().map(Plan::shares).orElseGet(TreeMap::new);
            destinations(during);
            return during;
        }

        private void object(String reason) {
            objections.add(reason);
        }

        /** The return after the drill uses the change budget for returns. Enough must be left for a failover. */
        private void changes() {
            long made = seen.changes().stream()
                    .filter(at -> at.isAfter(now.minus(SafetyReview.HOUR)))
                    .count();
            int steps = drill.writes() + 1;
            int most = seen.spec().limits().changesPerHourForReturns();
            if (made + steps > most) {
                object("the change budget is too small: " + made + " changes within the last hour, " + steps
                        + " more for the drill, limit " + most + " for returns");
            }
        }

        private void name() {
            SteeredName name = seen.spec().name();
            if (seen.spec().automation() != Automation.AUTO || !seen.spec().steered()) {
                object(name + " is not written automatically (mode "
                        + seen.spec().automation().name().toLowerCase(Locale.ROOT) + ")");
            }
            drill.regions().stream()
                    .filter(region -> !seen.regions().contains(region))
                    .forEach(region -> object("region " + region + " is not steered separately for " + name));
            if (!seen.targetStates().allIn()) {
                object("shares are not settled: a CDN of " + name + " is out, reduced or returning");
            }
            if (seen.division() != ShareDivision.WEIGHTS && drill.shareBp() % Shares.WHOLE > 0) {
                object("a provider holds one answer at a time, so it cannot move a part of the users");
            } else if (seen.division() != ShareDivision.WEIGHTS && drill.writes() > 1) {
                object("a provider holds one answer at a time, so the ramp must be 0 s");
            }
            Duration cached = seen.spec().ttl().multipliedBy(2);
            if (drill.hold().compareTo(cached) < 0) {
                object("a hold of " + drill.hold().toSeconds() + " s is too short for users to follow; it must be at"
                        + " least " + cached.toSeconds() + " s, twice the TTL");
            }
        }

        private void target(CdnSpec cdn) {
            List<Integer> shares = published(seen).entrySet().stream()
                    .filter(region -> drill.covers(region.getKey()))
                    .map(region -> region.getValue().of(cdn.id()))
                    .toList();
            if (drill.leavesCdn()) {
                if (shares.stream().noneMatch(bp -> bp > 0)) {
                    object(cdn.id() + " has no users in these regions");
                }
                return;
            }
            boolean origin = drill instanceof Drill.OriginOnly;
            if (cdn.kind() != (origin ? CdnKind.ORIGIN : CdnKind.EDGE)) {
                object(cdn.id() + (origin ? " is no origin" : " is no edge"));
            }
            if (drill.shareBp() > cdn.usableShareBp()) {
                object(cdn.id() + " can take " + Shares.percent(cdn.usableShareBp()) + " of the users, not "
                        + Shares.percent(drill.shareBp()));
            }
            shares.stream()
                    .filter(bp -> bp >= drill.shareBp())
                    .findFirst()
                    .ifPresent(bp -> object(cdn.id() + " has " + Shares.percent(bp) + " of the users already"));
        }

        private void providers() {
            seen.syncStatuses().forEach((provider, syncStatus) -> {
                if (!seen.writtenAt(syncStatus)) {
                    String why = seen.whyUnwrittenAt(syncStatus);
                    object("provider " + provider + " does not hold the published plan ("
                            + (why.isEmpty() ? syncStatus.state().word() : why) + ")");
                }
                TestWriteHistory history = round.testWrites().getOrDefault(provider, TestWriteHistory.UNTRIED);
                if (history.state().troubled()) {
                    object("provider " + provider + " does not accept test writes: " + history.state());
                }
            });
        }

        /** The decision if an operator took the last step now. */
        Optional<Plan> decision() {
            List<Intervention> asked = new ArrayList<>(interventions);
            asked.addAll(lastStep());
            Decision decision = DryRun.decision(seen, round, Interventions.at(now, asked), now);
            decision.heldBy().ifPresent(hold -> object("safety rule " + hold.rule() + " blocks it: " + hold.reason()));
            if (decision.heldBy().isEmpty() && decision.wanted().isEmpty()) {
                object("no plan is possible: " + decision.because());
            }
            decision.wanted()
                    .ifPresent(plan -> plan.shares().forEach((region, shares) -> {
                        if (drill.covers(region) && shares.of(drill.cdn()) != drill.shareBp()) {
                            object(drill.cdn() + " would keep " + Shares.percent(shares.of(drill.cdn())) + " in region "
                                    + region + ": "
                                    + String.join("; ", plan.reasons().getOrDefault(region, List.of())));
                        }
                    }));
            return decision.wanted();
        }

        private List<Intervention> lastStep() {
            SteeredName name = seen.spec().name();
            Intervention.Claim claim =
                    new Intervention.Claim("preflight", "preflight", now, now.plus(drill.max()), new TreeSet<>());
            if (drill.leavesCdn()) {
                return List.of(new Intervention.Drain(
                        "preflight", drill.cdn(), new TreeSet<>(List.of(name)), drill.regions(), claim));
            }
            List<Intervention> pins = new ArrayList<>();
            published(seen).forEach((region, before) -> {
                if (drill.covers(region)) {
                    before.with(drill.cdn(), drill.shareBp())
                            .ifPresent(shares -> pins.add(new Intervention.Pin(
                                    "preflight-" + region, name, Optional.of(region), shares, claim)));
                }
            });
            return pins;
        }

        private void destinations(SortedMap<RegionId, Shares> during) {
            during.forEach((region, shares) -> {
                for (TargetSpec target : seen.spec().targets()) {
                    Optional<Verdict> verdict = Optional.ofNullable(
                                    seen.verdicts().get(region))
                            .flatMap(byCdn -> Optional.ofNullable(byCdn.get(target.cdn())));
                    boolean used = shares.of(target.cdn()) > 0 || target.cdn().equals(drill.cdn());
                    if (drill.covers(region)
                            && used
                            && verdict.map(Verdict::state).orElse(Verdict.State.UNKNOWN) != Verdict.State.HEALTHY) {
                        object(target.cdn() + " is not known to be healthy in region " + region + ": "
                                + verdict.map(Verdict::reason).orElse("no probe result"));
                    }
                }
            });
        }
    }
}
