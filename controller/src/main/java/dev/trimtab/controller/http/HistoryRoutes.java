package dev.trimtab.controller.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.controller.journal.EventJournal;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.operations.text.Times;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How the published shares of a name and the health of its targets have changed. */
final class HistoryRoutes {
    /** Changes in one series; the newest ones stay. */
    static final int CHANGES_MAX = 500;

    private static final Duration SINCE_DEFAULT = Duration.ofHours(6);

    private final ApiPorts ports;
    private final StoreReads<List<Event>> reads;

    private record Change<T>(Instant at, T value) {}

    HistoryRoutes(Vertx vertx, ApiPorts ports) {
        this.ports = ports;
        this.reads = new StoreReads<>(vertx, "name-history", ports.clock());
    }

    void answer(RoutingContext request, NameView name) {
        Duration since =
                RequestBody.duration(request.request().getParam("since", "")).orElse(SINCE_DEFAULT);
        SteeredName id = name.spec().name();
        reads.of(id, () -> ports.history().of(id))
                .map(stored -> json(name, stored, since))
                .onSuccess(json -> ApiExchange.json(request, 200, json))
                .onFailure(request::fail);
    }

    private JsonObject json(NameView name, StoreReads.Result<List<Event>> stored, Duration since) {
        Instant until = ports.clock().instant();
        Instant from = until.minus(since);
        Optional<SteeredName> id = Optional.of(name.spec().name());
        List<Event> events = stored.value()
                .orElseGet(() ->
                        ports
                                .journal()
                                .newest(
                                        EventJournal.ENTRIES_MAX,
                                        event -> event.name().equals(id))
                                .entries()
                                .stream()
                                .map(EventJournal.Entry::event)
                                .toList());
        List<List<? extends Change<?>>> all = new ArrayList<>();
        List<Region> regions = new ArrayList<>();
        for (RegionId region : name.regions()) {
            List<Change<Shares>> shares = series(
                    events.stream()
                            .filter(event -> event.type() == Event.Type.DECISION_MADE
                                    || event.type() == Event.Type.PLAN_WITHDRAWN)
                            .flatMap(event ->
                                    shares(event, region).map(value -> new Change<>(event.at(), value)).stream()),
                    name.publication()
                            .map(plan -> new Change<>(plan.at(), plan.plan().in(region))),
                    from);
            all.add(shares);
            List<HealthSince> health = new ArrayList<>();
            for (TargetSpec target : name.spec().targets()) {
                List<Change<String>> states = states(events, name, region, target.cdn(), from);
                all.add(states);
                states.forEach(one -> health.add(new HealthSince(target.cdn(), one.at, one.value)));
            }
            health.sort(Comparator.comparing(HealthSince::at));
            regions.add(new Region(
                    region,
                    shares.stream()
                            .map(one -> new SharesSince(one.at, one.value))
                            .toList(),
                    health));
        }
        return ApiJson.of(new History(name.spec().name(), from, until, sentence(stored, all, from, until), regions));
    }

    record History(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("from") Instant from,
            @JsonProperty("until") Instant until,
            @JsonProperty("sentence") String sentence,
            @JsonProperty("regions") List<Region> regions) {}

    record Region(
            @JsonProperty("region") RegionId region,
            @JsonProperty("shares") List<SharesSince> shares,
            @JsonProperty("health") List<HealthSince> health) {}

    record SharesSince(
            @JsonProperty("at") Instant at,
            @JsonProperty("shares") Shares shares) {}

    record HealthSince(
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("at") Instant at,
            @JsonProperty("state") String state) {}

    private static String sentence(
            StoreReads.Result<?> stored, List<List<? extends Change<?>>> series, Instant from, Instant now) {
        if (stored.value().isEmpty()) {
            return "This is only what this controller remembers, because the store cannot be read: " + stored.trouble()
                    + ".";
        }
        String cause = series.stream().anyMatch(one -> one.size() == CHANGES_MAX)
                ? "Only the newest " + CHANGES_MAX + " changes are shown, so the history is complete only from "
                : "The stored history begins at ";
        return series.stream()
                .filter(one -> !one.isEmpty())
                .map(one -> one.getFirst().at())
                .max(Comparator.naturalOrder())
                .filter(from::isBefore)
                .map(begins -> cause + Times.of(begins, now) + ".")
                .orElse("");
    }

    private static Optional<Shares> shares(Event decided, RegionId region) {
        return Optional.ofNullable(decided.facts().get("shares." + region))
                .or(() -> Optional.ofNullable(decided.facts().get("shares." + RegionId.DEFAULT)))
                .map(Shares::parse);
    }

    private static List<Change<String>> states(
            List<Event> events, NameView name, RegionId region, CdnId cdn, Instant from) {
        return series(
                events.stream()
                        .filter(event -> event.type() == Event.Type.VERDICT_CHANGED
                                && cdn.value().equals(event.facts().get("cdn"))
                                && region.value().equals(event.facts().get("region")))
                        .map(event -> new Change<>(event.at(), event.facts().getOrDefault("state", "UNKNOWN"))),
                name.verdict(region, cdn)
                        .map(verdict ->
                                new Change<>(verdict.since(), verdict.state().name())),
                from);
    }

    /** @param present the value in the newest round, which may not be stored yet */
    private static <T> List<Change<T>> series(Stream<Change<T>> stored, Optional<Change<T>> present, Instant from) {
        List<Change<T>> series = new ArrayList<>();
        Stream.concat(stored, present.stream()).forEachOrdered(change -> {
            Instant earliest = series.isEmpty() ? from : series.getLast().at;
            if (!change.at.isAfter(from) && earliest.equals(from)) {
                series.clear();
            }
            if (series.isEmpty() || !series.getLast().value.equals(change.value)) {
                series.add(new Change<>(change.at.isBefore(earliest) ? earliest : change.at, change.value));
            }
        });
        return series.subList(Math.max(0, series.size() - CHANGES_MAX), series.size());
    }
}
