package dev.trimtab.store;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.OngoingFaults;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.Slowness;
import dev.trimtab.core.plan.StateWithRelapses;
import dev.trimtab.core.plan.StateWithRelapses.Cache;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.plan.TargetStates;
import dev.trimtab.core.port.PlanStore.Memory;
import dev.trimtab.core.records.DriftDecision;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.Publication;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The planning state of a name as JSON. A place is one CDN in one region; the fields of all its records stand side by side. */
final class PlanningStateJson {
    /** The hold-down of a CDN in an unknown state. The planner replaces it with that of the configuration. */
    private static final Duration HOLD_DOWN = Duration.ofMinutes(20);

    private static final StoredJson JSON = new StoredJson()
            .strict()
            .text(Generation.class, Generation::of)
            // The least urgent reason: a write of this plan has no priority and overrides nothing.
            .constant(Move.class, Move.REBALANCE)
            // Another writer was there, so the records stay as they are.
            .constant(DriftDecision.Course.class, DriftDecision.Course.LEAVE_REPEATED);

    private record Stored(
            @JsonProperty("publication") Optional<Published> publication,
            @JsonProperty("places") List<ObjectNode> places,
            @JsonProperty("changes") List<Instant> changes,
            @JsonProperty("drift") SortedMap<ProviderId, DriftDecision> drift) {}

    private record Region(
            @JsonProperty("sharesBp") Shares shares,
            @JsonProperty("reasons") List<String> reasons) {}

    private record Published(
            @JsonProperty("generation") Generation generation,
            @JsonProperty("move") Move move,
            @JsonProperty("at") Instant at,
            @JsonProperty("regions") SortedMap<RegionId, Region> regions,
            @JsonProperty("lastAutomatic") Optional<Generation> lastAutomatic) {
        static Published of(Publication publication) {
            Plan plan = publication.plan();
            TreeMap<RegionId, Region> regions = new TreeMap<>();
            plan.shares()
                    .forEach((id, shares) ->
                            regions.put(id, new Region(shares, plan.reasons().getOrDefault(id, List.of()))));
            return new Published(
                    publication.generation(),
                    publication.move(),
                    publication.at(),
                    regions,
                    publication.lastAutomatic());
        }

        Publication publication(SteeredName name) {
            TreeMap<RegionId, Shares> shares = new TreeMap<>();
            TreeMap<RegionId, List<String>> reasons = new TreeMap<>();
            regions.forEach((id, region) -> {
                shares.put(id, region.shares);
                reasons.put(id, region.reasons);
            });
            return new Publication(new Plan(name, shares, reasons), generation, move, at, lastAutomatic);
        }
    }

    /** @param outSince names the failover, because an earlier version keeps the fault when the CDN returns and fails again */
    private record Fault(
            @JsonProperty("outSince") Instant outSince,
            @JsonProperty("since") Optional<Instant> since) {}

    /** @param fault only where the other fields do not imply it */
    private record Failed(
            @JsonProperty("since") Instant since,
            @JsonProperty("holdDown") Duration holdDown,
            @JsonProperty("cleanSince") Optional<Instant> cleanSince,
            @JsonProperty("fault") Optional<Fault> fault) {
        static Failed of(TargetState.Out out, Optional<Instant> failingSince) {
            Optional<Fault> fault = failingSince.equals(out.impliedFault())
                    ? Optional.empty()
                    : Optional.of(new Fault(out.since(), failingSince));
            return new Failed(out.since(), out.holdDown(), out.cleanSince(), fault);
        }

        TargetState.Out out() {
            return new TargetState.Out(since, holdDown, cleanSince);
        }

        Optional<Instant> failingSince() {
            return fault.filter(own -> own.outSince.equals(since))
                    .map(Fault::since)
                    .orElseGet(out()::impliedFault);
        }
    }

    /** @param failingSince of a CDN that is not out; for the others, see {@link Failed} */
    private record StoredFaults(
            @JsonProperty("failingSince") Optional<Instant> failingSince,
            @JsonProperty("errorsSince") Optional<Instant> errorsSince,
            @JsonProperty("recoveredAt") Optional<Instant> recoveredAt) {
        static final StoredFaults NONE = new StoredFaults(Optional.empty(), Optional.empty(), Optional.empty());

        static StoredFaults of(StateWithRelapses place) {
            OngoingFaults faults = place.faults();
            return new StoredFaults(
                    faults.failingSince().filter(any -> place.state().out().isEmpty()),
                    faults.errorsSince(),
                    faults.recoveredAt());
        }
    }

    /** Counts only while both have the same {@code cacheAt}: an earlier version stores a newer cache, and keeps the old stall. */
    private record Stall(
            @JsonProperty("cacheAt") Instant cacheAt,
            @JsonProperty("since") Instant since) {}

    private record StoredCache(
            @JsonProperty("cacheFilled") double filled,
            @JsonProperty("cacheAt") Instant at,
            @JsonProperty("cacheStall") Optional<Stall> stall) {
        static StoredCache of(Cache cache) {
            return new StoredCache(
                    cache.filled(), cache.at(), cache.stalledAt().map(since -> new Stall(cache.at(), since)));
        }

        Cache cache() {
            return new Cache(
                    filled, at, stall.filter(own -> own.cacheAt.equals(at)).map(Stall::since));
        }
    }

    private record LastStep(@JsonProperty("lastStepAt") Instant at) {}

    private PlanningStateJson() {}

    static ObjectNode json(Memory memory) {
        ObjectNode node = JSON.write(
                new Stored(memory.publication().map(Published::of), List.of(), memory.changes(), memory.drift()));
        memory.targetStates()
                .byRegionAndCdn()
                .forEach((key, place) -> node.withArrayProperty("places").add(json(key, place)));
        return node;
    }

    private static ObjectNode json(TargetStates.Key key, StateWithRelapses place) {
        ObjectNode node = JSON.write(key).setAll(JSON.write(place.relapses()));
        if (!place.cache().equals(Cache.WARM)) {
            node.setAll(JSON.write(StoredCache.of(place.cache())));
        }
        place.slowness().ifPresent(slow -> node.setAll(JSON.write(slow)));
        if (!place.faults().equals(OngoingFaults.NONE)) {
            node.setAll(JSON.write(StoredFaults.of(place)));
        }
        place.lastStep().ifPresent(at -> node.setAll(JSON.write(new LastStep(at))));
        node.put("standing", place.state().word());
        return switch (place.state()) {
            case TargetState.In in -> node;
            case TargetState.Returning returning -> node.setAll(JSON.write(returning));
            case TargetState.Eased eased -> node.setAll(JSON.write(eased));
            case TargetState.Out out ->
                node.setAll(JSON.write(Failed.of(out, place.faults().failingSince())));
            case TargetState.Drained drained -> {
                node.put("by", drained.interventionId());
                drained.failed()
                        .ifPresent(out -> node.setAll(
                                JSON.write(Failed.of(out, place.faults().failingSince()))));
                yield node;
            }
        };
    }

    /**
     * Reads a state that another controller may have stored. One of an earlier version stores no drift: the known one
     * stays.
     *
     * @throws IllegalArgumentException when the text has another format
     */
    static Memory read(SteeredName name, String text, Memory known) {
        JsonNode node = StateFile.parse(text);
        Memory stored = read(name, node);
        return node.has("drift")
                ? stored
                : new Memory(stored.publication(), stored.targetStates(), stored.changes(), known.drift());
    }

    /** @throws IllegalArgumentException when the node has another format */
    static Memory read(SteeredName name, JsonNode node) {
        // Jackson would read null as a name without a plan.
        if (!node.isObject() || node.path("publication").isNull()) {
            throw new IllegalArgumentException("the plan of " + name + " is not an object");
        }
        Stored stored = JSON.read(node, Stored.class);
        TreeMap<TargetStates.Key, StateWithRelapses> places = new TreeMap<>();
        for (ObjectNode place : stored.places) {
            // Earlier versions do not store this time, a cache, slowness or the last step.
            place.putIfAbsent("backAt", place.textNode(Instant.EPOCH.toString()));
            TargetStates.Key key = JSON.read(place, TargetStates.Key.class);
            TargetState state = standing(key, place, stored.publication);
            places.put(
                    key,
                    new StateWithRelapses(
                            state,
                            JSON.read(place, TargetState.Relapses.class),
                            place.has("cacheAt")
                                    ? JSON.read(place, StoredCache.class).cache()
                                    : Cache.WARM,
                            place.has("slowSince") ? Optional.of(JSON.read(place, Slowness.class)) : Optional.empty(),
                            faults(state, place),
                            place.has("lastStepAt")
                                    ? Optional.of(
                                            JSON.read(place, LastStep.class).at())
                                    : Optional.empty()));
        }
        return new Memory(
                stored.publication.map(published -> published.publication(name)),
                new TargetStates(places),
                stored.changes,
                stored.drift);
    }

    private static TargetState standing(TargetStates.Key key, ObjectNode place, Optional<Published> published) {
        return switch (text(place, "standing")) {
            case "in" -> new TargetState.In();
            case "eased" -> JSON.read(place, TargetState.Eased.class);
            case "out" -> JSON.read(place, Failed.class).out();
            case "returning" -> {
                // Earlier versions do not store when the return began.
                place.putIfAbsent("since", place.get("steppedAt"));
                yield JSON.read(place, TargetState.Returning.class);
            }
            case "drained" ->
                new TargetState.Drained(
                        text(place, "by"),
                        place.has("since")
                                ? Optional.of(JSON.read(place, Failed.class).out())
                                : Optional.empty());
            default -> unchanged(key, place, published);
        };
    }

    private static OngoingFaults faults(TargetState state, ObjectNode place) {
        StoredFaults stored = place.has("failingSince") || place.has("errorsSince") || place.has("recoveredAt")
                ? JSON.read(place, StoredFaults.class)
                : StoredFaults.NONE;
        boolean knownStanding = state.word().equals(text(place, "standing"));
        Optional<Instant> failing = state.out()
                .map(out -> knownStanding ? JSON.read(place, Failed.class).failingSince() : out.impliedFault())
                .orElse(stored.failingSince);
        return new OngoingFaults(failing, stored.errorsSince, stored.recoveredAt);
    }

    /**
     * For an unknown standing: the CDN keeps its present share, and gets more only in the steps of a return. Without a share
     * it counts as failed, so that its users also wait for the hold-down and for an operator who wants to be asked.
     */
    private static TargetState unchanged(TargetStates.Key key, JsonNode place, Optional<Published> published) {
        Instant at = published.map(Published::at).orElse(Instant.EPOCH);
        int shareBp = published
                .map(plan -> plan.regions.get(key.region()))
                .map(region -> region.shares.of(key.cdn()))
                .orElse(0);
        return shareBp == 0
                ? new TargetState.Out(at, holdDown(place), Optional.empty())
                : new TargetState.Returning(shareBp, at, at);
    }

    private static Duration holdDown(JsonNode unknown) {
        try {
            return Duration.parse(unknown.path("holdDown").asText());
        } catch (DateTimeException none) {
            return HOLD_DOWN;
        }
    }

    private static String text(JsonNode place, String field) {
        if (!place.path(field).isTextual()) {
            throw new IllegalArgumentException(field + ": missing, or of another type");
        }
        return place.path(field).asText();
    }
}
