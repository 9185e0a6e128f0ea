package dev.trimtab.operations.round;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.LoadSignals.CdnReadings;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillLimits;
import dev.trimtab.operations.drill.DrillRun;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the harm that a live drill does: errors, latency, load at an origin, missing data about these, or steps that pile up. */
final class DrillGuardrails {
    /**
     * Data about a target that takes the users may be missing for this long: longer than a lost report, shorter than an
     * outage.
     */
    private static final Duration UNSEEN_MAX = Duration.ofSeconds(60);

    private final DrillNames names;
    private final DrillRun run;
    private final DrillLimits.Guardrails limits;
    private final Instant now;
    private final SequencedSet<String> broken = new LinkedHashSet<>();

    private DrillGuardrails(DrillNames names, DrillRun run) {
        this.names = names;
        this.run = run;
        this.limits = run.limits().guardrails().orElse(DrillLimits.Guardrails.USUAL);
        this.now = names.round().at();
    }

    /** One sentence for each guardrail that is broken. */
    static SequencedSet<String> broken(DrillNames names, DrillRun run) {
        DrillGuardrails check = new DrillGuardrails(names, run);
        Set<CdnId> takers = new TreeSet<>();
        for (NameView name : names.names()) {
            check.shares(name)
                    .forEach(region -> region.getValue().bp().keySet().stream()
                            .filter(cdn -> !names.drill().leavesCdn()
                                    || !cdn.equals(names.drill().cdn()))
                            .forEach(cdn -> {
                                takers.add(cdn);
                                check.probes(name, region.getKey(), cdn);
                            }));
        }
        takers.stream()
                .filter(cdn -> names.round().spec().cdns().containsKey(cdn))
                .forEach(check::errors);
        names.targets(CdnKind.ORIGIN).forEach(check::load);
        if (run.stage().drains()) {
            names.names().forEach(check::delays);
        }
        return check.broken;
    }

    /** Where users are now, and where they will be after the last step. */
    private Stream<Map.Entry<RegionId, Shares>> shares(NameView name) {
        Drill.Live drill = names.drill();
        return Stream.concat(
                names.shares(name),
                run.during().entrySet().stream()
                        .filter(region -> name.spec().name().equals(drill.name()) && drill.covers(region.getKey())));
    }

    private void probes(NameView name, RegionId region, CdnId cdn) {
        Verdict verdict = name.verdicts()
                .getOrDefault(region, Collections.emptySortedMap())
                .get(cdn);
        String taker = cdn + ", which takes the users in region " + region + ", ";
        if (verdict == null) {
            if (name.verdicts().containsKey(region)) {
                broken.add(taker + "is no longer a target");
            }
            return;
        }
        // While users still move, a CDN without a verdict gets no more of them.
        boolean unseen = verdict.state() == Verdict.State.UNKNOWN
                && (run.stage() == DrillRun.Stage.DRAINING
                        || now.isAfter(verdict.since().plus(UNSEEN_MAX)));
        if (run.stage().drains() && (unseen || verdict.state() == Verdict.State.DEGRADED)) {
            broken.add(taker + "is " + verdict.state() + ": " + verdict.reason());
        }
        int millis = verdict.evidence().fastestMillis();
        limits.latency()
                .filter(limit -> millis > limit.toMillis())
                .ifPresent(
                        limit -> broken.add(taker + "answers in " + millis + " ms, limit " + limit.toMillis() + " ms"));
    }

    /** Steps follow the clock. A slow provider would get several in one write, and a busy controller would not see their harm. */
    private void delays(NameView name) {
        if (now.isAfter(names.round().asOf(name.spec().name()).plus(UNSEEN_MAX))) {
            broken.add("Trimtab is overloaded: verdicts are older than " + UNSEEN_MAX.toSeconds() + " s");
        }
        Duration limit = run.limits().applied();
        name.syncStatuses().forEach((provider, status) -> {
            List<Instant> waiting = name.changes().stream()
                    .filter(status.acceptedAt()::isBefore)
                    .filter(at -> !at.isBefore(run.releasedAt()))
                    .toList();
            if (waiting.size() > 1 && now.isAfter(Collections.min(waiting).plus(limit))) {
                broken.add("provider " + provider + " has accepted no step for " + limit.toSeconds()
                        + " s, and would get several at once");
            }
        });
    }

    private void errors(CdnId cdn) {
        Reading ratio = names.round().signals().of(cdn).errorRatio();
        int limit = limits.errorRatioBp()
                .orElse(names.round().spec().cdn(cdn).signals().maxErrorBp());
        names.round()
                .signals()
                .tooManyErrorsBp(cdn, limit)
                .ifPresent(bp -> broken.add(
                        Shares.percent(bp) + " of the requests at " + cdn + " fail, limit " + Shares.percent(limit)));
        // A CDN that had no requests has no error ratio, until users have arrived and were counted.
        boolean counted = run.before().values().stream().anyMatch(shares -> shares.of(cdn) > 0)
                || (run.stage() == DrillRun.Stage.HOLDING
                        && now.isAfter(run.since().plus(arrival())));
        if (ratio instanceof Reading.Unknown unknown && (counted || !unknown.equals(Reading.NO_DATA))) {
            broken.add("the error ratio of " + cdn + " is unknown: " + unknown.why());
        }
    }

    private Duration arrival() {
        return names.names().getFirst().spec().ttl().plus(UNSEEN_MAX);
    }

    private void load(CdnId origin) {
        CdnSpec spec = names.round().spec().cdn(origin);
        CdnReadings readings = names.round().signals().of(origin);
        Optional<Long> limit = limits.originRps().or(() -> spec.rates().max().map(max -> (long) spec.usable(max)));
        switch (readings.requests()) {
            case Reading.Known(double rps) ->
                limit.filter(most -> rps > most)
                        .ifPresent(most ->
                                broken.add(origin + " gets " + Math.round(rps) + " requests a second, limit " + most));
            case Reading.Unknown(String why) -> broken.add("the load of " + origin + " is unknown: " + why);
            case Reading.NotConfigured() ->
                limits.originRps()
                        .ifPresent(
                                any -> broken.add("the drill limits the load of " + origin + ", which has no signal"));
        }
    }
}
