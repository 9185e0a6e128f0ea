package dev.trimtab.controller.http;

import com.github.benmanes.caffeine.cache.stats.CacheStats;
import dev.trimtab.cache.Caches;
import dev.trimtab.controller.cluster.ZoneSyncErrors;
import dev.trimtab.controller.signin.SignIn;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.link.message.TargetSample;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.port.DrillStore;
import dev.trimtab.operations.schedule.DrillCoverage;
import dev.trimtab.operations.status.LargeInstallation;
import dev.trimtab.store.Store;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The metrics for Prometheus: counters from events, and {@link RoundMetrics gauges from the newest round}. Labels contain only
 * configured names and fixed words, so their number is limited. Series of single names stay out of Micrometer's registry.
 */
public final class Metrics implements EventSink {
    private final PrometheusMeterRegistry registry = described();
    private final Map<Event.Type, Counter> events = new EnumMap<>(Event.Type.class);
    private final Map<Decided, Long> decisions = new ConcurrentHashMap<>();
    private final Set<String> countedCaches = new HashSet<>();
    private volatile Supplier<Map<TargetId, List<TargetSample>>> samples = Map::of;
    private final SortedMap<String, SortedMap<String, Long>> refused = new ConcurrentSkipListMap<>();
    private volatile ApiPorts.AgentInfo vantageInfo = ApiPorts.AgentInfo.UNKNOWN;
    private volatile DrillStore drills = DrillStore.NONE;
    private volatile Optional<DrillCoverage> lastCoverage = Optional.empty();
    private final AtomicInteger configGood = new AtomicInteger(1);
    /** Seconds from a plan until the resolvers of all agents answer with it. */
    private final DistributionSummary propagation = DistributionSummary.builder("trimtab.converge.seconds")
            .serviceLevelObjectives(5, 10, 20, 30, 60, 90, 120, 180, 300, 600)
            .register(registry);

    private final DistributionSummary rounds =
            DistributionSummary.builder("trimtab.round.seconds").register(registry);

    private record Decided(String name, Event.Type result) {}

    /** @param version the version of this build */
    public Metrics(String version) {
        registry.gauge("trimtab.build.info", Tags.of("version", version), 1);
        registry.gauge("trimtab.config.last.reload.successful", configGood);
        // Start all counters at zero, so that Prometheus sees the first event of a type as an increase.
        for (Event.Type type : Event.Type.values()) {
            events.put(type, events(type));
        }
    }

    private static PrometheusMeterRegistry described() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        registry.config()
                .meterFilter(MetricDescription.describing(registry.config().namingConvention()));
        return registry;
    }

    /** Runs a round of the control loop, and records its duration. */
    public RoundView round(Supplier<RoundView> round) {
        long began = System.nanoTime();
        RoundView view = round.get();
        rounds.record((System.nanoTime() - began) / 1e9);
        return view;
    }

    /** Whether the newest configuration is the one in force. */
    boolean configurationAccepted() {
        return configGood.get() == 1;
    }

    /** Adds gauges and counters of the store. */
    public void watch(Store store) {
        watchCoverage(store.drills());
        Gauge.builder("trimtab.store.up", store, watched -> watched.state().up() ? 1 : 0)
                .strongReference(true)
                .register(registry);
        FunctionCounter.builder("trimtab.store.writes", store, Store::writes).register(registry);
        FunctionCounter.builder("trimtab.store.failures", store, Store::failures)
                .register(registry);
        FunctionCounter.builder(
                        "trimtab.store.decisions.dropped",
                        store,
                        watched -> watched.decisions().dropped())
                .register(registry);
        Gauge.builder(
                        "trimtab.drill.under.way",
                        store.drills(),
                        runs -> runs.all().stream().filter(DrillRun::running).count())
                .strongReference(true)
                .register(registry);
        Gauge.builder("trimtab.drill.last.passed.timestamp.seconds", store.drills(), Metrics::lastPassed)
                .strongReference(true)
                .register(registry);
    }

    /**
     * Start of the last live drill that passed, or 0. Shadow drills do not count, because they write nothing to a
     * provider.
     */
    private static double lastPassed(DrillStore runs) {
        return runs.all().stream()
                .filter(run ->
                        run.drill() instanceof Drill.Live && run.verdict().equals(Optional.of(DrillRun.Verdict.PASSED)))
                .mapToLong(run -> run.requestedAt().getEpochSecond())
                .max()
                .orElse(0);
    }

    void watchCoverage(DrillStore runs) {
        drills = runs;
    }

    /** Sets the source of clock offsets and disagreement of agents. */
    public void watch(ApiPorts.AgentInfo known) {
        vantageInfo = known;
    }

    /** Sets the source of certificates that the CDNs serve. */
    public void watch(Supplier<Map<TargetId, List<TargetSample>>> seen) {
        samples = seen;
    }

    /** Adds counters for errors of the zone replication. */
    public void watch(ZoneSyncErrors troubles) {
        for (ZoneSyncErrors.Kind kind : ZoneSyncErrors.Kind.values()) {
            FunctionCounter.builder("trimtab.zone.copy.troubles", troubles, watched -> watched.count(kind))
                    .tags("kind", kind.word())
                    .register(registry);
        }
    }

    /** Adds a gauge for the use of emergency accounts. */
    public void watch(SignIn signIn) {
        Gauge.builder(
                        "trimtab.emergency.sign.ins",
                        signIn,
                        watched -> watched.emergency().uses().size())
                .strongReference(true)
                .register(registry);
    }

    /** Adds a gauge for the error of this controller's clock. */
    public void clock(DoubleSupplier aheadSeconds) {
        Gauge.builder("trimtab.clock.ahead.seconds", aheadSeconds, DoubleSupplier::getAsDouble)
                .strongReference(true)
                .register(registry);
    }

    /** Adds a gauge for queued notifications. */
    public void notificationsWaiting(DoubleSupplier waiting) {
        Gauge.builder("trimtab.notifications.waiting", waiting, DoubleSupplier::getAsDouble)
                .strongReference(true)
                .register(registry);
    }

    /** Counts notifications by result. */
    public void notified(String route, String outcome, int notifications) {
        Counter.builder("trimtab.notifications")
                .tags("route", route, "outcome", outcome)
                .register(registry)
                .increment(notifications);
    }

    @Override
    public void accept(Event event) {
        Objects.requireNonNull(events.get(event.type())).increment();
        switch (event.type()) {
            case DECISION_MADE, DECISION_HELD, DECISION_RECORDED, PLAN_RECOMMENDED ->
                decisions.merge(new Decided(name(event), event.type()), 1L, Long::sum);
            case WRITE_ACCEPTED, WRITE_FAILED, WRITE_IN_DOUBT ->
                count(
                        "trimtab.provider.requests",
                        Tags.of(
                                "provider",
                                Optional.ofNullable(event.facts().get("provider"))
                                        .orElse("unknown"),
                                "result",
                                event.type().word().substring("write.".length())));
            case STALE_WRITE_REPAIRED ->
                count(
                        "trimtab.stale.writes.repaired",
                        Tags.of(
                                "provider",
                                Optional.ofNullable(event.facts().get("provider"))
                                        .orElse("unknown")));
            case ANSWERS_FOLLOWED ->
                Optional.ofNullable(event.facts().get("seconds"))
                        .ifPresent(seconds -> propagation.record(Double.parseDouble(seconds)));
            case CONFIG_LOADED -> configGood.set(1);
            case CONFIG_REJECTED, CONFIG_WAITING -> configGood.set(0);
            default -> {
                // Other events are counted only by type.
            }
        }
    }

    /** The metrics as text, with gauges for the given round. Takes too long for an event loop. */
    synchronized MetricsText scrape(Optional<RoundView> round) {
        SortedMap<String, Long> entries = caches();
        MetricsText text = new MetricsText(registry.scrape());
        text.add("trimtab_cache_entries", "cache", entries);
        decisions(round.map(view -> view.names().size()).orElse(0), text);
        round.ifPresent(view -> {
            text.add(
                    "trimtab_vantage_clock_ahead_seconds",
                    vantageInfo.clockOffsets().get().entrySet(),
                    (one, series) -> series.add(
                            one.getValue().toMillis() / 1000.0,
                            "vantage",
                            one.getKey().value()));
            text.add(
                    "trimtab_vantage_disagreement_ratio",
                    vantageInfo.disagreement().get().entrySet(),
                    (one, series) ->
                            series.add(one.getValue(), "vantage", one.getKey().value()));
            text.add("trimtab_target_certificate_expires_seconds", "cdn", certificates(view.at()));
            DrillCoverage coverage = new DrillCoverage(view, drills.all(), view.at(), lastCoverage);
            lastCoverage = Optional.of(coverage);
            RoundMetrics.add(view, coverage, text);
        });
        return text;
    }

    /** A large installation has one series for each result, with an empty name. */
    private void decisions(int names, MetricsText text) {
        Map<Decided, Long> shown = LargeInstallation.is(names)
                ? decisions.entrySet().stream()
                        .collect(Collectors.toMap(
                                one -> new Decided("", one.getKey().result()), Map.Entry::getValue, Long::sum))
                : decisions;
        text.add("trimtab_decisions_total", shown.entrySet(), (one, series) -> {
            Decided decided = one.getKey();
            series.add(
                    one.getValue().doubleValue(),
                    "name",
                    decided.name(),
                    "result",
                    decided.result().word());
        });
    }

    /** Registers the counters of new caches. Returns the number of entries by cache. */
    private SortedMap<String, Long> caches() {
        SortedMap<String, Long> entries = new TreeMap<>();
        Caches.usage().forEach((name, usage) -> {
            Tags ofCache = Tags.of("cache", name);
            entries.put(name, usage.entries());
            if (countedCaches.add(name)) {
                cacheCounter("requests", ofCache.and("result", "hit"), usage, CacheStats::hitCount);
                cacheCounter("requests", ofCache.and("result", "miss"), usage, CacheStats::missCount);
                cacheCounter("evictions", ofCache, usage, CacheStats::evictionCount);
            }
        });
        return entries;
    }

    private void cacheCounter(String what, Tags tags, Caches.Usage usage, ToDoubleFunction<CacheStats> count) {
        FunctionCounter.builder("trimtab.cache." + what, usage, used -> count.applyAsDouble(used.stats()))
                .tags(tags)
                .register(registry);
    }

    /** For each CDN, the seconds until its first certificate expires. */
    private SortedMap<String, Long> certificates(Instant now) {
        SortedMap<String, Long> left = new TreeMap<>();
        samples.get()
                .forEach((target, all) -> all.forEach(sample -> sample.certificateEnds()
                        .ifPresent(end -> left.merge(
                                target.cdn().value(), Duration.between(now, end).toSeconds(), Math::min))));
        return left;
    }

    private Counter events(Event.Type type) {
        return Counter.builder("trimtab.events")
                .tags("type", type.word(), "severity", type.severity().word())
                .register(registry);
    }

    private void count(String name, Tags tags) {
        Counter.builder(name).tags(tags).register(registry).increment();
    }

    /** Counts a refused report or agent connection. */
    public void reportRefused(String vantage, String reason) {
        count("trimtab.reports.refused", Tags.of("vantage", vantage, "reason", reason));
        refused.computeIfAbsent(vantage, any -> new ConcurrentSkipListMap<>()).merge(reason, 1L, Long::sum);
    }

    /** Refused reports since the start, by agent and reason. */
    public SortedMap<String, SortedMap<String, Long>> reportsRefused() {
        return Collections.unmodifiableSortedMap(refused);
    }

    /**
     * Adds a gauge for the remaining lifetime of a certificate.
     *
     * @param whose the certificate's owner, such as {@code gateway} or a vantage's name
     * @param secondsLeft the remaining lifetime, evaluated at each scrape
     */
    public void certificate(String whose, DoubleSupplier secondsLeft) {
        Gauge.builder("trimtab.certificate.expires.seconds", secondsLeft, DoubleSupplier::getAsDouble)
                .tags("certificate", whose)
                .strongReference(true)
                .register(registry);
    }

    private static String name(Event event) {
        return event.name().map(name -> name.value()).orElse("");
    }
}
