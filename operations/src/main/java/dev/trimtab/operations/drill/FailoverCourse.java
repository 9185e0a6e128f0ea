package dev.trimtab.operations.drill;

import static dev.trimtab.operations.drill.DrillResults.text;

import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.verify.Convergence;
import dev.trimtab.operations.drill.Drill.RealFailover;
import dev.trimtab.operations.drill.DrillMeasurements.Sample;
import dev.trimtab.operations.drill.DrillOutcome.By;
import dev.trimtab.operations.drill.DrillRun.Stage;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes down a real failover: users leave a failing CDN, stay away, and return. Nothing here has an effect on DNS. A
 * function returns an equal run when there is no news. Revisions count only in {@link #toStore}.
 */
public final class FailoverCourse {
    /** A CDN that fails again within this time after its users returned continues its run. */
    static final Duration RELAPSE_WITHIN = Duration.ofHours(1);

    /** Further failures of a CDN within 24 hours continue its newest run. */
    static final int RUNS_A_DAY = 4;

    /** Limits each list of a stored run. */
    static final int LISTED_MAX = 100;

    /** A smaller change of the CDN's part of all requests is not worth a write to the store. */
    private static final int REQUESTS_CHANGE_BP = 500;

    private static final DateTimeFormatter ID_TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Begins an entry of the timeline. Stored runs are searched for it. */
    private static final String RECONFIGURED = "the configuration changed from ";

    private FailoverCourse() {}

    /** The changes of the configuration during a real failover. */
    public static List<DrillRun.Entry> configurationChanges(DrillRun run) {
        return run.timeline().stream()
                .filter(entry -> entry.sentence().startsWith(RECONFIGURED))
                .toList();
    }

    /** The run that a failure of this CDN continues; empty when it needs a new one. */
    public static Optional<DrillRun> continued(Collection<DrillRun> runs, CdnId cdn, Instant now) {
        List<DrillRun> own = runs.stream()
                .filter(run -> run.real() && run.drill().cdn().equals(cdn))
                .toList();
        long today = own.stream()
                .filter(run -> run.requestedAt().isAfter(now.minus(Duration.ofDays(1))))
                .count();
        return own.stream()
                .max(Comparator.comparing(DrillRun::requestedAt))
                .filter(run -> !run.ended()
                        || today >= RUNS_A_DAY
                        || now.isBefore(run.since().plus(RELAPSE_WITHIN)));
    }

    /**
     * A new run.
     *
     * @param verdict the first one that made users leave the CDN
     * @param before the shares of that name until then
     * @param requestsBp the CDN's part of all requests, by the signals
     */
    public static DrillRun begin(
            SteeredName name,
            CdnId cdn,
            Verdict verdict,
            SortedMap<RegionId, Shares> before,
            Optional<Integer> requestsBp,
            String configuration,
            Instant now) {
        RealFailover failover = new RealFailover(
                List.of(name),
                1,
                cdn,
                new TreeSet<>(List.of(verdict.region())),
                List.of(),
                List.of(),
                List.of(),
                configuration);
        String reason = cdn + (verdict.state() == Verdict.State.DEGRADED ? " fails partly for " : " fails for ") + name
                + " in region " + verdict.region() + ": " + verdict.reason();
        Optional<Duration> detected = verdict.votes().stream()
                .filter(vote -> vote.state() == HealthState.UNHEALTHY)
                .map(Vote::since)
                .min(Instant::compareTo)
                .map(first -> DrillCourse.between(first, verdict.since()));
        String id = RealFailover.ID_PREFIX + ID_TIME.format(now) + "-" + cdn;
        return DrillRun.accepted(id, failover, DrillLimits.USUAL, "trimtab", reason, before, before, now)
                .measuring(next -> next.detected = detected)
                .with(next -> {
                    next.stage = Stage.DRAINING;
                    next.restart(now, reason);
                    next.measured = next.measured.with(new Sample(
                            now,
                            Optional.ofNullable(before.getOrDefault(verdict.region(), before.get(RegionId.DEFAULT)))
                                    .map(shares -> shares.of(cdn))
                                    .orElse(0),
                            requestsBp,
                            Optional.empty()));
                });
    }

    /**
     * The run after another round.
     *
     * @param first what is published for its first name
     */
    public static DrillRun next(DrillRun known, FailoverObservation seen, Optional<Publication> first, Instant now) {
        if (!(known.drill() instanceof RealFailover failover)) {
            throw new IllegalArgumentException(known.id() + " is no real failover");
        }
        return known.with(run -> {
            boolean fails = seen.dns().fails()
                    || seen.waiting().isPresent()
                    || !seen.moves().isEmpty();
            if (run.stage == Stage.ENDED || (run.stage == Stage.RESTORING && fails)) {
                run.outcome = run.outcome.filter(how -> how.by() == By.STOPPED);
                run.measured = run.measured.with(next -> {
                    next.relapsed = true;
                    next.restored = Optional.empty();
                });
                reach(run, Stage.DRAINING, now, failover.cdn() + " fails again");
            }
            run.drill = described(run, failover, seen, now);
            measure(run, seen, known.limits(), now);
            if (!seen.moves().isEmpty()) {
                first.ifPresent(published -> run.during = published.plan().shares());
            }
            advance(run, failover.cdn(), seen, known.limits(), now);
        });
    }

    /** Ends a run because the configuration no longer has its CDN as a target of any of its names. */
    public static DrillRun targetRemoved(DrillRun known, Instant now) {
        return known.with(run -> {
            String sentence = known.drill().cdn() + " is no longer a target of these names, so its users do not return";
            run.outcome = run.outcome.or(() -> Optional.of(new DrillOutcome(By.SUPERSEDED, sentence)));
            reach(run, Stage.ENDED, now, sentence);
        });
    }

    /** The next revision of a stored run: what was recorded, and the findings that people have entered meanwhile. */
    public static DrillRun toStore(DrillRun recorded, Optional<DrillRun> stored) {
        return recorded.with(next -> {
            next.revision = stored.map(DrillRun::revision).orElse(0L) + 1;
            next.findings = stored.map(DrillRun::findings).orElse(List.of());
        });
    }

    private static RealFailover described(
            DrillRun.Draft run, RealFailover known, FailoverObservation seen, Instant now) {
        seen.approvers().stream()
                .filter(actor -> !known.approvedBy().contains(actor))
                .forEach(actor -> run.note(now, actor + " approved the failover"));
        List<String> interventions = listed(
                known.interventions(),
                seen.interventions().stream().map(Intervention::id).toList());
        seen.interventions().stream()
                .filter(one -> interventions.contains(one.id())
                        && !known.interventions().contains(one.id()))
                .forEach(one -> run.note(now, one.id() + ": " + one.sentence()));
        if (!known.configuration().equals(seen.configuration())) {
            run.note(now, RECONFIGURED + known.configuration() + " to " + seen.configuration());
        }
        SortedSet<RegionId> regions = new TreeSet<>();
        if (!known.regions().isEmpty() && !seen.regions().isEmpty()) {
            regions.addAll(known.regions());
            regions.addAll(seen.regions());
        }
        List<SteeredName> names = listed(known.names(), seen.names());
        return new RealFailover(
                names,
                Math.max(names.size(), Math.max(known.namesInAll(), seen.names().size())),
                known.cdn(),
                regions,
                exposures(run, known.exposures(), seen, now),
                listed(known.approvedBy(), seen.approvers()),
                interventions,
                seen.configuration());
    }

    private static <T> List<T> listed(List<T> known, List<T> more) {
        return Stream.concat(known.stream(), more.stream())
                .distinct()
                .limit(LISTED_MAX)
                .toList();
    }

    private static List<Exposure> exposures(
            DrillRun.Draft run, List<Exposure> known, FailoverObservation seen, Instant now) {
        List<Exposure> all = new ArrayList<>(known);
        for (Exposure lasting : seen.exposures()) {
            int last = all.stream().map(Exposure::cdn).toList().lastIndexOf(lasting.cdn());
            if (last >= 0 && (all.get(last).until().isEmpty() || all.size() >= LISTED_MAX)) {
                all.set(last, all.get(last).and(lasting));
            } else {
                all.add(lasting);
                run.note(now, "users go to " + lasting.cdn() + ", which lacks: " + String.join(", ", lasting.gaps()));
            }
        }
        List<CdnId> exposing = seen.exposures().stream().map(Exposure::cdn).toList();
        seen.dns()
                .heldAt()
                .ifPresent(held -> all.replaceAll(one -> exposing.contains(one.cdn())
                        ? one
                        : one.endedAt(max(held, one.from()).plus(seen.dns().ttl()))));
        return all;
    }

    private static void measure(DrillRun.Draft run, FailoverObservation seen, DrillLimits limits, Instant now) {
        Sample sample = seen.dns().sample();
        List<Sample> samples = run.measured.samples();
        boolean news = samples.isEmpty() || differs(samples.getLast(), sample, run.measured.originPeakRps());
        if (news) {
            run.measured = run.measured.with(sample);
        }
        // The slowest name counts.
        run.measured = run.measured.with(next -> {
            for (FailoverObservation.Move move : seen.moves()) {
                next.decided = Optional.of(max(next.decided.orElse(Duration.ZERO), move.decided()));
                move.accepted().forEach((provider, after) -> next.accepted.merge(provider, after, FailoverCourse::max));
            }
            next.applied = next.accepted.values().stream().max(Duration::compareTo);
        });
        if (run.stage != Stage.HOLDING
                || run.measured.applied().isEmpty()
                || seen.waiting().isPresent()) {
            return;
        }
        DrillObservation dns = seen.dns();
        List<Convergence.Point> curve = run.measured.curve();
        boolean complete = !curve.isEmpty() && curve.getLast().all();
        if (!seen.reduced() && !complete && dns.resolvers() > 0) {
            run.measured = run.measured.following(dns, limits.followed(), now, sentence -> run.note(now, sentence));
        }
        run.measured = run.measured.afterTwoTtls(dns, now);
        // A failover has no planned end, so this figure follows the samples while users stay away.
        if (dns.cachesExpired(now)
                && sample.requestsBp().isPresent()
                && (news || run.measured.movedBp().isEmpty())) {
            run.measured = run.measured.movedUntil(sample, true);
        }
    }

    private static boolean differs(Sample last, Sample sample, Optional<Long> originPeakRps) {
        return last.shareBp() != sample.shareBp()
                || sample.requestsBp()
                        .filter(bp -> Math.abs(bp - last.requestsBp().orElse(-Shares.WHOLE)) >= REQUESTS_CHANGE_BP)
                        .isPresent()
                || sample.originRps().orElse(-1L) > originPeakRps.orElse(-1L);
    }

    private static void advance(
            DrillRun.Draft run, CdnId cdn, FailoverObservation seen, DrillLimits limits, Instant now) {
        if (run.outcome.isEmpty() && seen.waiting().orElse(Duration.ZERO).compareTo(limits.applied()) > 0) {
            String late = "DNS still sent users to " + cdn + " " + text(limits.applied()) + " after it failed";
            run.outcome = Optional.of(new DrillOutcome(By.STOPPED, late));
            run.note(now, late);
        }
        if (run.stage == Stage.DRAINING && seen.waiting().isEmpty() && !seen.settled()) {
            reach(
                    run,
                    Stage.HOLDING,
                    now,
                    seen.reduced()
                            ? "all providers send fewer users to " + cdn
                            : "no provider sends users to " + cdn + " where it fails");
        } else if (run.stage != Stage.RESTORING
                && seen.works()
                && seen.waiting().isEmpty()) {
            reach(
                    run,
                    Stage.RESTORING,
                    now,
                    seen.degraded() ? "no users have to leave " + cdn + " now" : cdn + " no longer fails");
        }
        Optional<Instant> held = seen.dns().heldAt();
        if (run.stage == Stage.RESTORING && seen.settled() && held.isPresent()) {
            Duration restored = DrillCourse.between(run.since, held.get());
            String sentence = cdn
                    + (seen.degraded() ? " still fails partly" : " works")
                    + (stayed(run.measured) ? " and has kept its users" : " and has its users again");
            run.measured = run.measured.with(next -> next.restored = Optional.of(restored));
            run.outcome = run.outcome.or(() -> Optional.of(new DrillOutcome(By.COMPLETED, sentence)));
            reach(run, Stage.ENDED, now, sentence);
        }
    }

    /** Whether the CDN never had fewer users than now. The first sample is left out, because it covers only one name. */
    private static boolean stayed(DrillMeasurements measured) {
        List<Sample> samples = measured.samples();
        return measured.decided().isEmpty()
                && samples.stream()
                        .skip(1)
                        .allMatch(
                                sample -> sample.shareBp() >= samples.getLast().shareBp());
    }

    private static void reach(DrillRun.Draft run, Stage stage, Instant now, String sentence) {
        run.stage = stage;
        run.since = now;
        run.note(now, sentence);
    }

    private static <T extends Comparable<? super T>> T max(T one, T other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    /**
     * The names that the failure of a CDN has hit, in one round of the leader.
     *
     * @param regions empty for all
     * @param dns what is published for these names, and who answers it
     * @param moves the names that have left the CDN, or reduced its share, at all providers since the last observation
     * @param waiting for how long users of a name have been on the failing CDN; empty when none are
     * @param reduced whether the CDN keeps a part of its users, because it fails only partly
     * @param degraded whether it fails partly now
     * @param works whether the CDN is known to work well enough for its users
     * @param settled whether it also has its users again
     * @param exposures those that last now
     * @param approvers who has approved a failover, or made it with a drain or a pin, since the last observation
     * @param configuration its digest
     */
    public record FailoverObservation(
            List<SteeredName> names,
            SortedSet<RegionId> regions,
            DrillObservation dns,
            List<Move> moves,
            Optional<Duration> waiting,
            boolean reduced,
            boolean degraded,
            boolean works,
            boolean settled,
            List<Exposure> exposures,
            List<String> approvers,
            List<Intervention> interventions,
            String configuration) {
        /**
         * The times from the verdict on one name until its plan, and until each provider had that plan. At a
         * DEGRADED CDN, the times of the providers count from the plan.
         */
        public record Move(Duration decided, SortedMap<ProviderId, Duration> accepted) {}
    }
}
