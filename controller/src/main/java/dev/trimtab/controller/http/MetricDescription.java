package dev.trimtab.controller.http;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.NamingConvention;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a metric means: its help text in {@code /metrics} and its row on the reference page.
 *
 * @param name as Prometheus shows it
 * @param labels separated by spaces
 */
record MetricDescription(String name, String labels, String meaning) {
    static final List<MetricDescription> ALL = List.of(
            of("trimtab_build_info", "version", "Always 1; the label says which version runs"),
            of("trimtab_leader", "", "1: this controller leads and writes to DNS"),
            of("trimtab_fence", "", "Number of the current leadership; each new leader has a higher one"),
            of("trimtab_config_last_reload_successful", "", "0: the newest configuration was rejected or waits"),
            of("trimtab_cdn_state", "name region cdn state", "1 for the state of the CDN, 0 for all other states"),
            of(
                    "trimtab_weight_ratio",
                    "name region cdn view",
                    "Share of the users, from 0 to 1; view: configured, wanted, or held by the provider"),
            of(
                    "trimtab_quorum_reporting_ratio",
                    "name region",
                    "Networks whose reports count, as a part of the configured ones"),
            of(
                    "trimtab_failover_blocked_names",
                    "blocker",
                    "Names whose users stay on a failing CDN, by what keeps them there"),
            of(
                    "trimtab_failover_blocked",
                    "name region blocker",
                    "1 while users of this name and region stay on a failing CDN; absent otherwise"),
            of(
                    "trimtab_signal_known",
                    "cdn measure",
                    "0: a signal of the CDN has no value, so returns may wait; measure: requests, errorRatio, hitRatio or demand"),
            of("trimtab_freeze_active", "name", "1: a freeze or a release stops writes for the name"),
            of(
                    "trimtab_names_without_series",
                    "",
                    "0 up to 20,000 names. With more, a name has series only if it is among the first 100 with the same problem"),
            of("trimtab_round_seconds", "", "Duration of the rounds of the control loop"),
            of("trimtab_decisions_total", "name result", "Decisions by result"),
            of("trimtab_converge_seconds", "", "Time from a plan until the resolvers of all agents answer with it"),
            of(
                    "trimtab_provider_behind",
                    "name provider",
                    "1: the provider does not have the published plan, and a problem prevents it; or some of its name servers lack the records"),
            of("trimtab_provider_lever", "provider", "0: test writes fail, so a failover could not be written"),
            of(
                    "trimtab_provider_canary_last_success_timestamp_seconds",
                    "provider",
                    "Time of the last test write that succeeded"),
            of("trimtab_provider_requests_total", "provider result", "Writes to the provider by result"),
            of(
                    "trimtab_stale_writes_repaired_total",
                    "provider",
                    "Late writes of a former leader that were found and corrected"),
            of("trimtab_vantage_last_report_timestamp_seconds", "vantage", "Time of the last report"),
            of("trimtab_vantage_muted", "vantage", "1: the reports of the agent do not count"),
            of("trimtab_vantage_clock_ahead_seconds", "vantage", "How far the clock of the agent is ahead of ours"),
            of(
                    "trimtab_vantage_disagreement_ratio",
                    "vantage",
                    "Part of the verdicts in which the agent disagrees with the others"),
            of("trimtab_reports_refused_total", "vantage reason", "Refused reports and connections of agents"),
            of("trimtab_certificate_expires_seconds", "certificate", "Time until a certificate of Trimtab expires"),
            of(
                    "trimtab_target_certificate_expires_seconds",
                    "cdn",
                    "Time until the first certificate of a CDN for the steered hosts expires"),
            of("trimtab_events_total", "type severity", "Events by type; every type from 0 on"),
            of(
                    "trimtab_notifications_total",
                    "route outcome",
                    "Notifications by receiver and result: delivered, failed (will be repeated), dropped (queue full), expired or unwanted (410)"),
            of("trimtab_notifications_waiting", "", "Notifications that are not delivered yet"),
            of(
                    "trimtab_clock_ahead_seconds",
                    "",
                    "How far this controller's clock is ahead of most other machines; 0 below 2 min"),
            of(
                    "trimtab_emergency_sign_ins",
                    "",
                    "Sign-ins with an emergency account in the last hour, at any controller"),
            of("trimtab_store_up", "", "1: the store accepts writes"),
            of("trimtab_store_writes_total", "", "Transactions in the store"),
            of("trimtab_store_failures_total", "", "Failed transactions in the store"),
            of(
                    "trimtab_store_decisions_dropped_total",
                    "",
                    "Decisions that were not stored, because too many were waiting"),
            of("trimtab_drill_under_way", "", "Drills that are running"),
            of(
                    "trimtab_drill_last_passed_timestamp_seconds",
                    "",
                    "Start of the last live drill that passed; 0: there was none"),
            of(
                    "trimtab_drill_coverage_timestamp_seconds",
                    "name kind",
                    "Start of the last drill that passed; 0: it has a schedule, and none has passed"),
            of(
                    "trimtab_drill_overdue",
                    "name kind",
                    "1: a schedule was due more than a day ago, and no drill has passed since then"),
            of(
                    "trimtab_zone_copy_troubles_total",
                    "kind",
                    "Errors while controllers exchange the zones of the embedded DNS server"),
            of(
                    "trimtab_cache_requests_total",
                    "cache result",
                    "Look-ups in a cache; after a miss, the value is read or computed again"),
            of(
                    "trimtab_cache_evictions_total",
                    "cache",
                    "Entries that a cache dropped because they expired or were too many"),
            of("trimtab_cache_entries", "cache", "Entries in a cache"));

    private static final Map<String, MetricDescription> BY_NAME =
            ALL.stream().collect(Collectors.toMap(metric -> withoutSuffix(metric.name()), Function.identity()));

    private static MetricDescription of(String name, String labels, String meaning) {
        return new MetricDescription(name, labels, meaning);
    }

    /** @param name as Prometheus shows it */
    static MetricDescription named(String name) {
        return Objects.requireNonNull(BY_NAME.get(withoutSuffix(name)), name);
    }

    /** Gives each metric its help text. */
    static MeterFilter describing(NamingConvention convention) {
        return new MeterFilter() {
            @Override
            public Meter.Id map(Meter.Id id) {
                String name = convention.name(id.getName(), id.getType(), id.getBaseUnit());
                return Optional.ofNullable(BY_NAME.get(withoutSuffix(name)))
                        .map(known -> new Meter.Id(
                                id.getName(), Tags.of(id.getTags()), id.getBaseUnit(), known.meaning(), id.getType()))
                        .orElse(id);
            }
        };
    }

    /** Some suffixes are added only when the metrics are written. */
    private static String withoutSuffix(String name) {
        return name.replaceFirst("_(total|info)$", "");
    }
}
