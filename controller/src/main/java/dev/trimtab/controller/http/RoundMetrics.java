package dev.trimtab.controller.http;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.spec.Voters;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.schedule.DrillCoverage;
import dev.trimtab.operations.status.AnsweredShares;
import dev.trimtab.operations.status.BlockedFailover;
import dev.trimtab.operations.status.Blocker;
import dev.trimtab.operations.status.JudgingNetworks;
import dev.trimtab.operations.status.LargeInstallation;
import dev.trimtab.sim.render.JsonOutput;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The gauges of one round, for one scrape. */
final class RoundMetrics {
    /** In a large installation, so many names have series for each reason. An outage must not flood Prometheus. */
    static final int SHOWN_PER_REASON_MAX = 100;

    private final RoundView view;
    private final MetricsText text;
    private final Map<Voters, Double> reporting = new HashMap<>();

    private RoundMetrics(RoundView view, MetricsText text) {
        this.view = view;
        this.text = text;
    }

    static void add(RoundView view, DrillCoverage coverage, MetricsText text) {
        RoundMetrics metrics = new RoundMetrics(view, text);
        text.add("trimtab_leader", view.lease().isPresent() ? 1 : 0);
        text.add("trimtab_fence", (double) view.leader().fence());
        metrics.vantages();
        metrics.testWrites();
        metrics.signals();
        metrics.blockedFailovers();
        metrics.drills(coverage);
        metrics.names();
    }

    /**
     * The items that have series: all, or in a large installation the first ones with each reason for attention. So every
     * alert still fires, however many items have another reason.
     */
    private <T> Collection<T> shown(Collection<T> all, Function<T, Collection<?>> reasons) {
        if (!LargeInstallation.is(view.names().size())) {
            return all;
        }
        Map<Object, Integer> counts = new HashMap<>();
        List<T> shown = new ArrayList<>();
        for (T item : all) {
            boolean early = false;
            for (Object reason : reasons.apply(item)) {
                early |= counts.merge(reason, 1, Integer::sum) <= SHOWN_PER_REASON_MAX;
            }
            if (early) {
                shown.add(item);
            }
        }
        return shown;
    }

    private void vantages() {
        text.add(
                "trimtab_vantage_last_report_timestamp_seconds",
                view.vantages().values(),
                (vantage, series) -> vantage.reportAge()
                        .ifPresent(age -> series.add(
                                seconds(view.at().minus(age)),
                                "vantage",
                                vantage.id().value())));
        text.add(
                "trimtab_vantage_muted",
                view.vantages().values(),
                (vantage, series) -> series.add(
                        vantage.muted().isPresent() ? 1 : 0,
                        "vantage",
                        vantage.id().value()));
    }

    private void testWrites() {
        text.add(
                "trimtab_provider_lever",
                view.testWrites().entrySet(),
                (at, series) -> series.add(
                        at.getValue().troubled() ? 0 : 1,
                        "provider",
                        at.getKey().value()));
        text.add(
                "trimtab_provider_canary_last_success_timestamp_seconds",
                view.testWrites().entrySet(),
                (at, series) -> at.getValue()
                        .lastAccepted()
                        .ifPresent(last -> series.add(
                                seconds(last), "provider", at.getKey().value())));
    }

    private static double seconds(Instant at) {
        return at.toEpochMilli() / 1000.0;
    }

    private void signals() {
        text.add("trimtab_signal_known", view.spec().cdns().entrySet(), (cdn, series) -> {
            for (var measure : cdn.getValue().signals().byMeasure().keySet()) {
                boolean known = view.signals().of(cdn.getKey()).of(measure) instanceof Reading.Known;
                series.add(known ? 1 : 0, "cdn", cdn.getKey().value(), "measure", measure.word());
            }
        });
    }

    /**
     * One series for each kind of blocker, so that its end is visible. Names that are only observed do not cause alerts
     * and are left out.
     */
    private void blockedFailovers() {
        List<BlockedFailover.Place> places = BlockedFailover.places(view).stream()
                .filter(place -> place.blocker().pages())
                .toList();
        Map<Blocker.Kind, Set<SteeredName>> names = new EnumMap<>(Blocker.Kind.class);
        places.forEach(place ->
                names.computeIfAbsent(place.blocker(), any -> new HashSet<>()).add(place.name()));
        text.add("trimtab_failover_blocked_names", List.of(Blocker.Kind.values()), (kind, series) -> {
            if (kind.pages()) {
                series.add(names.getOrDefault(kind, Set.of()).size(), "blocker", kind.word());
            }
        });
        text.add("trimtab_failover_blocked", shown(places, place -> List.of(place.blocker())), (place, series) -> {
            String name = place.name().value();
            series.add(
                    1,
                    "blocker",
                    place.blocker().word(),
                    "name",
                    name,
                    "region",
                    place.region().value());
        });
    }

    private void drills(DrillCoverage coverage) {
        Collection<DrillCoverage.Cell> cells =
                shown(coverage.filled(), cell -> cell.overdue() ? List.of(cell.kind()) : List.of());
        text.add("trimtab_drill_coverage_timestamp_seconds", cells, (cell, series) -> {
            long passed = cell.passed()
                    .map(DrillRun::requestedAt)
                    .orElse(Instant.EPOCH)
                    .getEpochSecond();
            series.add(
                    (double) passed,
                    "kind",
                    cell.kind().word(),
                    "name",
                    cell.name().value());
        });
        text.add(
                "trimtab_drill_overdue",
                cells,
                (cell, series) -> series.add(
                        cell.overdue() ? 1 : 0,
                        "kind",
                        cell.kind().word(),
                        "name",
                        cell.name().value()));
    }

    private void names() {
        Collection<NameView> names = shown(view.names().values(), this::reasons);
        text.add("trimtab_names_without_series", view.names().size() - names.size());
        text.add("trimtab_cdn_state", names, RoundMetrics::states);
        text.add("trimtab_weight_ratio", names, RoundMetrics::weights);
        text.add("trimtab_freeze_active", names, (name, series) -> series.add(frozen(name) ? 1 : 0, "name", id(name)));
        text.add("trimtab_quorum_reporting_ratio", names, (name, series) -> {
            for (RegionId region : name.regions()) {
                series.add(reportingRatio(name, region), "name", id(name), "region", region.value());
            }
        });
        text.add("trimtab_provider_behind", names, (name, series) -> {
            for (SyncStatus status : name.syncStatuses().values()) {
                series.add(
                        behind(status) ? 1 : 0,
                        "name",
                        id(name),
                        "provider",
                        status.provider().value());
            }
        });
    }

    /** Why a name needs attention: CDNs that are not healthy, providers that are behind, regions that lack reports, a freeze. */
    private Set<Object> reasons(NameView name) {
        Set<Object> reasons = new HashSet<>();
        for (RegionId region : name.regions()) {
            for (TargetSpec target : name.spec().targets()) {
                Verdict.State state = state(name, region, target);
                if (state != Verdict.State.HEALTHY) {
                    reasons.add(List.of(target.cdn(), state));
                }
            }
            if (reportingRatio(name, region) < 1) {
                reasons.add(region);
            }
        }
        name.syncStatuses().forEach((provider, status) -> {
            if (behind(status)) {
                reasons.add(provider);
            }
        });
        if (frozen(name)) {
            reasons.add(Intervention.Freeze.class);
        }
        return reasons;
    }

    /** One series per state, so that queries need no state numbers. */
    private static void states(NameView name, MetricsText.Series series) {
        for (RegionId region : name.regions()) {
            for (TargetSpec target : name.spec().targets()) {
                Verdict.State now = state(name, region, target);
                String cdn = target.cdn().value();
                for (Verdict.State state : Verdict.State.values()) {
                    int value = state == now ? 1 : 0;
                    series.add(
                            value,
                            "cdn",
                            cdn,
                            "name",
                            id(name),
                            "region",
                            region.value(),
                            "state",
                            JsonOutput.word(state));
                }
            }
        }
    }

    private static Verdict.State state(NameView name, RegionId region, TargetSpec target) {
        return name.verdict(region, target.cdn()).map(Verdict::state).orElse(Verdict.State.UNKNOWN);
    }

    private static void weights(NameView name, MetricsText.Series series) {
        for (RegionId region : name.regions()) {
            Optional<Shares> held = name.syncStatuses().values().stream()
                    .flatMap(status -> status.held().stream())
                    .map(records -> records.shares(region))
                    .findFirst();
            name.spec()
                    .configuredShares(region)
                    .ifPresent(shares -> weights(name, region, "configured", shares, series));
            name.decision().wanted().ifPresent(plan -> weights(name, region, "wanted", plan.in(region), series));
            held.ifPresent(shares -> weights(name, region, "held", shares, series));
        }
    }

    private static void weights(NameView name, RegionId region, String view, Shares shares, MetricsText.Series series) {
        for (TargetSpec target : name.spec().targets()) {
            double ratio = (double) shares.of(target.cdn()) / Shares.WHOLE;
            series.add(ratio, "cdn", target.cdn().value(), "name", id(name), "region", region.value(), "view", view);
        }
    }

    private double reportingRatio(NameView name, RegionId region) {
        return reporting.computeIfAbsent(new Voters(region, name.regions()), voters -> {
            JudgingNetworks judging = JudgingNetworks.of(view, voters);
            return judging.configured() == 0 ? 0 : (double) judging.counting() / judging.configured();
        });
    }

    private static boolean frozen(NameView name) {
        return name.interventions().stream()
                .anyMatch(one -> one instanceof Intervention.Freeze freeze
                        && freeze.scope() != Intervention.Freeze.Scope.DRILLS);
    }

    private static boolean behind(SyncStatus status) {
        return AnsweredShares.someGetNone(status) || (!status.trouble().isEmpty() && !status.inSync());
    }

    private static String id(NameView name) {
        return name.spec().name().value();
    }
}
