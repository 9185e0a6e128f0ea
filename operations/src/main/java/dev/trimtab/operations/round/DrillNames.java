package dev.trimtab.operations.round;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention.Freeze;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.verify.Convergence;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillMeasurements;
import dev.trimtab.operations.drill.DrillObservation;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillRun;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The names of a live drill, as one round shows them.
 *
 * @param names those that are configured and published
 */
record DrillNames(RoundView round, Drill.Live drill, List<NameView> names) {
    /** Providers hold shares in steps of up to one per cent. */
    private static final int ROUNDING_BP = 100;

    static DrillNames of(RoundView round, Drill.Live drill) {
        return new DrillNames(
                round,
                drill,
                drill.names().stream()
                        .flatMap(name -> Stream.ofNullable(round.names().get(name)))
                        .filter(name -> name.publication().isPresent())
                        .toList());
    }

    /** Requires at least one name. */
    DrillObservation observation(DrillRun run, Optional<DrillOutcome> trouble) {
        NameView newest = names.stream()
                .max(Comparator.comparing(name -> published(name).at()))
                .orElseThrow();
        return new DrillObservation(
                names.stream()
                        .flatMap(this::shares)
                        .allMatch(region -> region.getValue().of(drill.cdn()) == drill.shareBp()),
                names.stream().allMatch(name -> back(name, run)),
                published(newest).at(),
                accepted(),
                names.stream()
                        .flatMap(name -> name.syncStatuses().values().stream())
                        .filter(status -> !status.converged())
                        .findFirst()
                        .map(DrillNames::unanswered),
                Optional.ofNullable(round.convergences().get(newest.spec().name()))
                        .filter(curve ->
                                curve.generation().equals(published(newest).generation()))
                        .map(Convergence::points)
                        .orElse(List.of()),
                names.stream()
                        .map(name -> name.spec().ttl())
                        .max(Duration::compareTo)
                        .orElseThrow(),
                names.stream().anyMatch(name -> name.states(drill.cdn()).contains(Verdict.State.UNHEALTHY)),
                sample(run),
                trouble);
    }

    /** The first name for which an operator has stopped all writes. */
    Optional<SteeredName> released() {
        return names.stream()
                .filter(name -> name.release()
                        .filter(release -> release.scope() == Freeze.Scope.WRITES
                                && !release.id().equals(Freeze.STORE_UNREAD))
                        .isPresent())
                .map(name -> name.spec().name())
                .findFirst();
    }

    private static String unanswered(SyncStatus status) {
        String setting = "list its name servers in `verify`, or set TRIMTAB_RESOLVERS so that Trimtab finds them";
        return "provider " + status.provider() + ": "
                + switch (status.verification().orElse(null)) {
                    case null -> "no name server is known, or none was asked yet; " + setting;
                    case Verification.Unseen(String why) ->
                        why + "; check that the controller reaches them, or " + setting;
                    case Verification.Spreading spreading -> spreading.what();
                    case Verification.Diverged diverged -> diverged.what();
                    case Verification.Converged converged -> converged.sentence();
                };
    }

    private static Publication published(NameView name) {
        return name.publication().orElseThrow();
    }

    /** The published shares in the regions of the drill. */
    Stream<Map.Entry<RegionId, Shares>> shares(NameView name) {
        return published(name).plan().shares().entrySet().stream().filter(region -> drill.covers(region.getKey()));
    }

    /** Whether the CDN has the share from before the drill, or that of its weight, which may have changed since. */
    private boolean back(NameView name, DrillRun run) {
        boolean settled = name.targetStates().allIn() && name.decision().keeps();
        if (!name.spec().name().equals(drill.name())) {
            // Other names were only drained, and a return keeps them unsettled until it is complete.
            return settled;
        }
        return shares(name).allMatch(region -> {
            int now = region.getValue().of(drill.cdn());
            int before = run.before()
                    .getOrDefault(region.getKey(), region.getValue())
                    .of(drill.cdn());
            return (drill.leavesCdn() ? now >= before : now <= before)
                    || (settled && Math.abs(now - weightBp(name, region.getKey())) <= ROUNDING_BP);
        });
    }

    private long weightBp(NameView name, RegionId region) {
        long all = name.spec().targets().stream()
                .mapToLong(target -> target.weight(region))
                .sum();
        long own = name.spec()
                .target(drill.cdn())
                .map(target -> target.weight(region))
                .orElse(0);
        return Shares.WHOLE * own / Math.max(1, all);
    }

    private SortedMap<ProviderId, Instant> accepted() {
        TreeMap<ProviderId, Instant> all = new TreeMap<>();
        for (NameView name : names) {
            for (Map.Entry<ProviderId, SyncStatus> provider :
                    name.syncStatuses().entrySet()) {
                SyncStatus status = provider.getValue();
                if (!name.writtenAt(status)) {
                    return new TreeMap<>();
                }
                all.merge(provider.getKey(), status.acceptedAt(), (one, other) -> one.isAfter(other) ? one : other);
            }
        }
        return all;
    }

    private DrillMeasurements.Sample sample(DrillRun run) {
        return new DrillMeasurements.Sample(
                round.at(),
                (int) Math.round(names.stream()
                        .flatMap(this::shares)
                        .mapToInt(region -> region.getValue().of(drill.cdn()))
                        .average()
                        .orElse(0)),
                run.real() ? requestsBp(round, drill.cdn()) : requestsBp(round, drill.cdn(), names),
                targets(CdnKind.ORIGIN)
                        .flatMap(origin -> round.signals().of(origin).requests() instanceof Reading.Known(double rps)
                                ? Stream.of(Math.round(rps))
                                : Stream.empty())
                        .reduce(Long::sum));
    }

    /** A CDN's part of the requests to the edges of all its names. The names that a failure has hit change over time. */
    static Optional<Integer> requestsBp(RoundView round, CdnId cdn) {
        return requestsBp(
                round,
                cdn,
                round.names().values().stream()
                        .filter(name -> name.spec().target(cdn).isPresent())
                        .toList());
    }

    /**
     * A CDN's part of the requests to all edges of some names. Empty for an origin: its requests include the cache misses of
     * the edges.
     */
    private static Optional<Integer> requestsBp(RoundView round, CdnId cdn, List<NameView> names) {
        return round.signals()
                .requestShareBp(cdn, targets(round, names, CdnKind.EDGE).toList());
    }

    /** The targets of one kind, each once. */
    Stream<CdnId> targets(CdnKind kind) {
        return targets(round, names, kind);
    }

    private static Stream<CdnId> targets(RoundView round, List<NameView> names, CdnKind kind) {
        return names.stream()
                .flatMap(name -> name.spec().targets().stream())
                .map(TargetSpec::cdn)
                .distinct()
                .filter(cdn -> round.spec().cdn(cdn).kind() == kind);
    }
}
