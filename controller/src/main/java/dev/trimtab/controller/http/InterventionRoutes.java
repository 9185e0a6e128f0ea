package dev.trimtab.controller.http;

import dev.trimtab.controller.http.InterventionAnswer.Preview;
import dev.trimtab.controller.http.PlanAnswer.SentDestination;
import dev.trimtab.controller.http.PlanAnswer.Warning;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.port.InterventionStore.Durability;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import dev.trimtab.operations.whatif.Destination;
import dev.trimtab.sim.render.JsonOutput;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Starts, shows and ends drains, pins and freezes. They are stored, and the control loop carries them out. Methods
 * block.
 */
final class InterventionRoutes {
    /** Names whose records are read for the end of a release of every name. Each costs a call to its provider. */
    private static final int COMPARED_MAX = 20;

    private final ApiPorts ports;
    private final SortableId ids = new SortableId();

    InterventionRoutes(ApiPorts ports) {
        this.ports = ports;
    }

    /** The kinds of interventions with their events. */
    enum Kind {
        DRAIN(Event.Type.DRAIN_STARTED, Event.Type.DRAIN_EXTENDED, Event.Type.DRAIN_ENDED),
        PIN(Event.Type.PIN_STARTED, Event.Type.PIN_EXTENDED, Event.Type.PIN_ENDED),
        FREEZE(Event.Type.FREEZE_STARTED, Event.Type.FREEZE_EXTENDED, Event.Type.FREEZE_ENDED);

        private final Event.Type started;
        private final Event.Type extended;
        private final Event.Type ended;

        Kind(Event.Type started, Event.Type extended, Event.Type ended) {
            this.started = started;
            this.extended = extended;
            this.ended = ended;
        }

        static Kind of(Intervention intervention) {
            return switch (intervention) {
                case Intervention.Drain drain -> DRAIN;
                case Intervention.Pin pin -> PIN;
                case Intervention.Freeze freeze -> FREEZE;
            };
        }

        String word() {
            return JsonOutput.word(this);
        }

        /** As in the names of operations, such as {@code startDrain}. */
        String title() {
            return word().substring(0, 1).toUpperCase(Locale.ROOT) + word().substring(1);
        }
    }

    /** @param filter which of them to show */
    JsonObject list(Kind kind, ListPage page, Filter filter) {
        Instant now = ports.clock().instant();
        var lease = ports.view().get().flatMap(RoundView::lease);
        ListPage.Part<Intervention> part = page.of(
                ports.interventions().all().stream()
                        .filter(one -> Kind.of(one) == kind)
                        .filter(one -> filter.state
                                .filter(state -> !state.equalsIgnoreCase(state(one, now, lease)))
                                .isEmpty())
                        .filter(filter::matches)
                        .toList(),
                one -> ListPage.position(one.claim().since(), one.id()),
                Comparator.naturalOrder());
        return ApiJson.of(part.map(this::shown));
    }

    /**
     * A selection of interventions.
     *
     * @param name those that concern it
     * @param cdn drains of it
     */
    record Filter(Optional<String> state, Optional<SteeredName> name, Optional<String> cdn) {
        boolean matches(Intervention one) {
            return name.filter(wanted -> !one.concerns(wanted)).isEmpty()
                    && cdn.filter(wanted -> !(one instanceof Intervention.Drain drain
                                    && drain.cdn().value().equals(wanted)))
                            .isEmpty();
        }
    }

    /** One intervention as in the list. */
    InterventionAnswer one(Kind kind, String id) {
        return shown(known(kind, id));
    }

    private InterventionAnswer shown(Intervention one) {
        return new InterventionAnswer(
                one,
                state(one, ports.clock().instant(), ports.view().get().flatMap(RoundView::lease)),
                Optional.of(ports.interventions().durability(one.id())));
    }

    /** An active one waits while this controller does not lead. */
    private static String state(Intervention intervention, Instant now, Optional<Leadership.Lease> lease) {
        return !intervention.activeAt(now) ? "ended" : lease.isPresent() ? "active" : "waiting-for-leader";
    }

    /** Shows the effects of an intervention. */
    JsonObject preview(Kind kind, RequestSchema.Checked body, String actor) {
        ParsedRequest parsed = parse(kind, body, actor, Optional.empty());
        PlanAnswer plan = parsed.plan.answer();
        Optional<List<ReplacedRecords>> restored = Optional.empty();
        if (parsed.restored.isPresent()) {
            RecordRestoration.Result.Restored earlier = restorable(parsed.restored.get());
            plan = withDestinations(plan, parsed.restored.get(), earlier);
            restored = Optional.of(earlier.records());
        }
        return ApiJson.of(new Preview(plan, parsed.intervention(), restored, Optional.empty()));
    }

    /** Starts an intervention, or shows the one that an earlier request with the same key has started. */
    JsonObject start(Kind kind, RequestSchema.Checked body, String actor, Optional<IdempotencyKey> key) {
        Optional<Intervention> earlier = key.flatMap(one -> startedWith(kind, one));
        boolean restores = "restore".equals(body.valid().getString("scope"));
        if (earlier.isPresent() && !restores) {
            return ApiJson.of(withPlan(earlier.get()));
        }
        ParsedRequest parsed = parse(kind, body, actor, key);
        return ApiJson.of(parsed.restored
                .map(name -> restore(name, parsed, actor, key))
                .orElseGet(() -> start(kind, parsed, actor, key)));
    }

    /**
     * Releases a name, unless it is released already, and then puts its earlier records back. A repeated request
     * continues where the first one failed.
     */
    private InterventionAnswer restore(
            SteeredName name, ParsedRequest parsed, String actor, Optional<IdempotencyKey> key) {
        RecordRestoration.Result.Restored earlier = restorable(name);
        InterventionAnswer release = Interventions.at(
                        ports.clock().instant(), ports.interventions().forSteering())
                .releaseOf(name)
                .map(this::withPlan)
                .orElseGet(() -> start(Kind.FREEZE, parsed, actor, key));
        PlanAnswer plan = withDestinations(release.plan().orElseThrow(), name, earlier);
        AuditEntry entry = new AuditEntry(
                "restore " + name + " " + UUID.randomUUID(),
                ports.clock().instant(),
                actor,
                "name.restore",
                name.value(),
                "the records that " + name + " had before Trimtab are put back");
        StoreResponses.run(() -> ports.audit().append(entry));
        return switch (ports.restoration().restore(name, actor)) {
            case RecordRestoration.Result.Refused refused ->
                throw new ApiProblem(
                        ApiProblem.Code.CONFLICT,
                        name + " is released, so Trimtab writes nothing there any more, but " + refused.why());
            case RecordRestoration.Result.Restored done ->
                release.withPlan(plan).withRestored(done.records());
        };
    }

    /** Replaces the destinations of the plan by those of the earlier records, which users get instead. */
    private PlanAnswer withDestinations(PlanAnswer plan, SteeredName name, RecordRestoration.Result.Restored earlier) {
        NameView view = ports.round().names().get(name);
        if (view == null) {
            return plan;
        }
        Instant now = ports.clock().instant();
        List<Destination> destinations = earlier.answers().stream()
                .flatMap(records -> Destination.of(view, records).stream())
                .distinct()
                .toList();
        return plan.withDestinations(SentDestination.allOf(destinations, now))
                .withMoreWarnings(
                        destinations.stream().filter(Destination::worse).map(to -> Warning.failing(to, now)));
    }

    /** @throws ApiProblem when the records cannot be put back */
    private RecordRestoration.Result.Restored restorable(SteeredName name) {
        return switch (ports.restoration().check(name)) {
            case RecordRestoration.Result.Refused refused ->
                throw new ApiProblem(ApiProblem.Code.CONFLICT, refused.why());
            case RecordRestoration.Result.Restored records -> records;
        };
    }

    private InterventionAnswer start(Kind kind, ParsedRequest parsed, String actor, Optional<IdempotencyKey> key) {
        parsed.plan.requireAllowed();
        parsed.expectPlanDigest.ifPresent(parsed.plan::requireDigest);
        PlanAnswer plan = parsed.plan.answer();
        Durability durability = StoreResponses.write(() -> store(kind, parsed));
        if (key.isPresent()) {
            // Another controller may have stored it a moment ago, or it ended so long ago that it is no longer listed.
            Intervention stored = startedWith(kind, key.get()).orElseThrow(IdempotencyKey::reused);
            if (!stored.equals(parsed.intervention())) {
                return withPlan(stored);
            }
        }
        record(kind.started, parsed.intervention(), "started", actor);
        ports.wake().run();
        String state = state(
                parsed.intervention(),
                ports.clock().instant(),
                parsed.plan.round().lease());
        return new InterventionAnswer(parsed.intervention(), state, Optional.of(durability)).withPlan(plan);
    }

    private Optional<Intervention> startedWith(Kind kind, IdempotencyKey key) {
        return key.created(kind.word(), ports.interventions().all(), Intervention::id);
    }

    /** The intervention with its effects as they are now. */
    private InterventionAnswer withPlan(Intervention known) {
        List<Intervention> all = ports.interventions().forSteering();
        return shown(known)
                .withPlan(InterventionPlan.of(known, ports.round(), all, ports).answer());
    }

    /**
     * Writes the audit entry first and then the intervention. While the store is unavailable, only this controller
     * keeps an emergency drain.
     */
    private Durability store(Kind kind, ParsedRequest parsed) {
        AuditEntry entry = entry(
                kind,
                "start",
                parsed.intervention(),
                parsed.intervention().claim().actor());
        if (parsed.urgent && parsed.intervention() instanceof Intervention.Drain drain) {
            ports.audit().appendUrgently(entry);
            return ports.interventions().putUrgently(drain);
        }
        ports.audit().append(entry);
        ports.interventions().put(parsed.intervention());
        return Durability.STORE;
    }

    private AuditEntry entry(Kind kind, String verb, Intervention intervention, String actor) {
        return new AuditEntry(
                intervention.id() + " " + verb,
                ports.clock().instant(),
                actor,
                kind.word() + "." + verb,
                intervention.id(),
                intervention.sentence());
    }

    /** Shows the effects of ending an intervention now. */
    JsonObject previewEnd(Kind kind, String id, Predicate<EntityTag> expected) {
        Instant now = ports.clock().instant();
        Intervention ended = inForce(kind, id, expected, now).endedAt(now);
        PlanAnswer plan = planWith(ended);
        Optional<List<RecordEdits.Edit>> edits = Optional.empty();
        if (ended instanceof Intervention.Freeze freeze && freeze.stopsWrites()) {
            List<SteeredName> names = freeze.name()
                    .map(List::of)
                    .orElseGet(() -> ports.round().names().keySet().stream()
                            .limit(COMPARED_MAX)
                            .toList());
            edits = Optional.of(ports.edited().of(names));
            int further = ports.round().names().size() - names.size();
            if (freeze.name().isEmpty() && further > 0) {
                plan = plan.withMoreWarnings(Stream.of(new Warning(
                        "not-compared", "*", "the present records of " + further + " more names were not read")));
            }
        }
        return ApiJson.of(new Preview(plan, ended, Optional.empty(), edits));
    }

    private PlanAnswer planWith(Intervention changed) {
        List<Intervention> all = new ArrayList<>(ports.interventions().forSteering());
        all.removeIf(one -> one.id().equals(changed.id()));
        all.add(changed);
        return InterventionPlan.of(changed, ports.round(), all, ports).answer();
    }

    /** @param expected the condition that the client has for the intervention */
    JsonObject end(Kind kind, String id, String actor, Predicate<EntityTag> expected) {
        Instant now = ports.clock().instant();
        Intervention known = known(kind, id);
        requireExpected(kind, known, expected);
        Intervention ended = change(kind, known, entry(kind, "end", known, actor), expected, one -> one.endedAt(now));
        record(kind.ended, ended, "ended by " + actor, actor);
        ports.wake().run();
        return ApiJson.of(new InterventionAnswer(ended, "ended", Optional.empty()));
    }

    /** Shows the effects of extending an intervention. */
    JsonObject previewExtension(Kind kind, String id, JsonObject body, Predicate<EntityTag> expected) {
        Instant now = ports.clock().instant();
        Intervention known = inForce(kind, id, expected, now);
        Intervention extended = known.extendedTo(laterEnd(kind, known, body, now));
        return ApiJson.of(new Preview(planWith(extended), extended, Optional.empty(), Optional.empty()));
    }

    /** Lets an intervention last until a later time. */
    JsonObject extend(Kind kind, String id, JsonObject body, String actor, Predicate<EntityTag> expected) {
        Instant now = ports.clock().instant();
        Intervention known = inForce(kind, id, expected, now);
        Instant until = laterEnd(kind, known, body, now);
        AuditEntry entry = entry(kind, "extend", known.extendedTo(until), actor);
        Intervention extended = change(
                kind,
                known,
                new AuditEntry(
                        entry.id() + " " + until.toEpochMilli(),
                        entry.at(),
                        actor,
                        entry.action(),
                        entry.subject(),
                        entry.sentence()),
                expected,
                one -> one.extendedTo(until));
        record(kind.extended, extended, "extended by " + actor, actor);
        ports.wake().run();
        return ApiJson.of(shown(extended));
    }

    private static Instant laterEnd(Kind kind, Intervention known, JsonObject body, Instant now) {
        Instant until = now.plus(RequestBody.duration(body.getString("ttl")).orElseThrow());
        if (!until.isAfter(known.claim().until())) {
            throw new ApiProblem(
                    ApiProblem.Code.CONFLICT,
                    kind.word() + " " + known.id() + " already lasts until "
                            + known.claim().until() + ", which is later; it can be extended or ended, not shortened");
        }
        return until;
    }

    private Intervention inForce(Kind kind, String id, Predicate<EntityTag> expected, Instant now) {
        Intervention known = known(kind, id);
        requireExpected(kind, known, expected);
        if (!known.activeAt(now)) {
            throw alreadyEnded(kind, known);
        }
        return known;
    }

    private static void requireExpected(Kind kind, Intervention known, Predicate<EntityTag> expected) {
        if (!expected.test(InterventionAnswer.storedTag(known))) {
            throw new ApiProblem(
                    ApiProblem.Code.PRECONDITION_FAILED,
                    kind.word() + " " + known.id() + " has changed since you read it: GET "
                            + ApiContract.BUNDLED.operation(kind.word()).pathWith(known.id())
                            + " shows it as it is now");
        }
    }

    /** Writes the audit entry and then the change, if the intervention is still in force and the expected one. */
    private Intervention change(
            Kind kind,
            Intervention known,
            AuditEntry entry,
            Predicate<EntityTag> expected,
            UnaryOperator<Intervention> change) {
        Instant now = ports.clock().instant();
        return StoreResponses.write(() -> {
                    if (ports.interventions().durability(known.id()) == Durability.LOCAL) {
                        ports.audit().appendUrgently(entry);
                    } else {
                        ports.audit().append(entry);
                    }
                    return ports.interventions()
                            .change(
                                    known.id(),
                                    one -> one.activeAt(now) && expected.test(InterventionAnswer.storedTag(one))
                                            ? Optional.of(change.apply(one))
                                            : Optional.empty());
                })
                .orElseThrow(() -> {
                    Intervention newest = known(kind, known.id());
                    requireExpected(kind, newest, expected);
                    return alreadyEnded(kind, newest);
                });
    }

    private Intervention known(Kind kind, String id) {
        return ports.interventions().all().stream()
                .filter(one -> one.id().equals(id) && Kind.of(one) == kind)
                .findFirst()
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.NOT_FOUND,
                        "this " + kind.word() + " does not exist, or ended more than a day ago"));
    }

    private static ApiProblem alreadyEnded(Kind kind, Intervention known) {
        return new ApiProblem(
                ApiProblem.Code.CONFLICT,
                kind.word() + " " + known.id() + " has ended already, at "
                        + known.claim().until());
    }

    /** A parsed request with its effects. */
    private record ParsedRequest(
            InterventionPlan plan, Optional<String> expectPlanDigest, boolean urgent, Optional<SteeredName> restored) {
        Intervention intervention() {
            return plan.intervention();
        }
    }

    private ParsedRequest parse(Kind kind, RequestSchema.Checked body, String actor, Optional<IdempotencyKey> key) {
        RoundView view = ports.round();
        Instant now = ports.clock().instant();
        InterventionRequest request = new InterventionRequest(body, view);
        String id = key.map(one -> one.id(kind.word())).orElseGet(() -> ids.next(kind.word(), now));
        Intervention intervention = switch (kind) {
            case DRAIN -> request.drain(id, actor, now);
            case PIN -> request.pin(id, actor, now);
            case FREEZE -> request.freeze(id, actor, now);
        };
        List<Intervention> all = new ArrayList<>(ports.interventions().forSteering());
        all.add(intervention);
        return new ParsedRequest(
                InterventionPlan.of(intervention, view, all, ports),
                request.expectPlanDigest(),
                request.urgent(),
                request.restored());
    }

    private void record(Event.Type type, Intervention intervention, String verb, String actor) {
        Event event = Event.of(
                        type,
                        ports.clock().instant(),
                        Kind.of(intervention).word() + " " + intervention.id() + " " + verb + ": "
                                + intervention.sentence())
                .with("id", intervention.id())
                .with("actor", actor);
        ports.journal()
                .accept(intervention instanceof Intervention.Drain drain ? event.with("cdn", drain.cdn()) : event);
    }
}
