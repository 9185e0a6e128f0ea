package dev.trimtab.controller;

import dev.trimtab.controller.http.RecordAdoption;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.Sha256;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OtherManagers;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.Publication;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.port.ReplacedRecordStore;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import dev.trimtab.operations.status.UnrehearsedProviders;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Replaces foreign records of a name with its {@link #present} plan, at each provider that has any. Nothing is written
 * unless every provider could be read, the records are those that the operator confirmed, and the store has a copy of
 * them.
 *
 * @param adopted is called with each name whose records were replaced
 * @param owner opaque hash of the installation's name
 */
record ConfirmedAdoption(
        Supplier<Optional<RoundView>> view,
        Supplier<SortedMap<ProviderId, DnsProvider>> providers,
        ReplacedRecordStore replaced,
        OperatorWrites writes,
        EventSink events,
        InstantSource clock,
        Consumer<SteeredName> adopted,
        String owner)
        implements RecordAdoption {
    private static final int DIGEST_CHARACTERS = 16;

    /** This safety rule waits for providers to hold the published plan, so an adoption must be able to write it. */
    private static final String ACCEPTED_BY = "accepted-by";

    @Override
    public Result adopt(SteeredName name, Optional<String> digest, String actor) {
        Optional<NameView> steered = steered(name);
        if (steered.isEmpty()) {
            return new Result.Refused(name + " is not steered by this controller, or was not evaluated yet");
        }
        if (steered.get().release().isPresent()) {
            return new Result.Refused(name + " is released, so nothing is written: resume it first (trimtab resume "
                    + name.withoutDot() + ")");
        }
        Optional<String> withoutLease = writes.withoutLease();
        if (withoutLease.isPresent()) {
            return new Result.Refused(withoutLease.get());
        }
        return switch (readAll(steered.get())) {
            case Reading.Obstacle(String why) -> new Result.Refused(why + "; nothing was changed");
            case Reading.Complete(Plan plan, List<Found> found) -> replaceConfirmed(name, plan, found, digest, actor);
        };
    }

    private static String withoutPlan(NameView name) {
        return "there is no plan for " + name.spec().name() + " that could replace the records: "
                + (name.spec().steered()
                        ? name.decision().because()
                        : name.spec().notSteeredBecause());
    }

    private Optional<NameView> steered(SteeredName name) {
        return view.get().flatMap(round -> Optional.ofNullable(round.names().get(name)));
    }

    // ---- reading ----

    /** Foreign records and the change that replaces them. */
    private record Found(DnsProvider provider, Change change) {
        Foreign foreign() {
            return new Foreign(
                    provider.id(), change.from().raw(), change.wanted().shares().toString());
        }
    }

    private sealed interface Reading {
        /** @param plan replaces the records */
        record Complete(Plan plan, List<Found> found) implements Reading {}

        record Obstacle(String why) implements Reading {}
    }

    private Reading readAll(NameView name) {
        SteeredName owner = name.spec().name();
        Map<DnsProvider, Snapshot> foreign = new LinkedHashMap<>();
        boolean served = false;
        for (ProviderId id : name.spec().providers()) {
            DnsProvider provider = providers.get().get(id);
            if (provider == null) {
                return new Reading.Obstacle("provider " + id + " cannot be read");
            }
            switch (provider.read(owner, writes.timeout())) {
                case ReadResult.Unreadable unreadable -> {
                    return new Reading.Obstacle("provider " + id + " cannot be read: " + unreadable.reason());
                }
                case ReadResult.Read(Snapshot held) -> {
                    served |= held.holding() == Snapshot.Holding.OURS;
                    if (held.holding() == Snapshot.Holding.FOREIGN) {
                        foreign.put(provider, held);
                    }
                }
            }
        }
        // The reads take time, in which the plan may have changed.
        NameView newest = steered(owner).orElse(name);
        Optional<Publication> present = present(newest, served);
        Optional<String> waits = present.isEmpty() ? Optional.of(withoutPlan(newest)) : waits(newest, served);
        if (waits.isPresent()) {
            return new Reading.Obstacle(waits.get());
        }
        RecordSet wanted = present.get().recordSet(name.spec(), this.owner);
        List<Found> found = new ArrayList<>();
        for (Map.Entry<DnsProvider, Snapshot> held : foreign.entrySet()) {
            switch (proposal(held.getKey(), wanted, held.getValue())) {
                case Proposal.Write write -> found.add(new Found(held.getKey(), write.change()));
                case Proposal.Refused refused -> {
                    return new Reading.Obstacle("provider " + held.getKey().id() + ": " + refused.reason());
                }
                case Proposal.Nothing nothing -> {
                    // The provider already has these records.
                }
            }
        }
        return found.isEmpty()
                ? new Reading.Obstacle("no provider of " + owner + " has foreign records")
                : new Reading.Complete(present.get().plan(), found);
    }

    /** Why the present decision cannot be written yet. An older plan could send users to a CDN that has failed since. */
    private static Optional<String> waits(NameView name, boolean served) {
        Decision decision = name.decision();
        Optional<String> held = decision.heldBy()
                .filter(hold -> !hold.rule().equals(ACCEPTED_BY))
                .map(hold -> "safety rule " + hold.rule() + " holds the present plan of "
                        + name.spec().name() + " (" + hold.reason() + "). Adopt the records after this: "
                        + hold.lifts());
        boolean behind = served
                && !decision.keeps()
                && !decision.writes()
                && !decision.failingWithUsers().isEmpty();
        return held.or(() -> behind
                ? Optional.of(
                        "users of " + name.spec().name() + " at its other providers are still on a CDN that fails ("
                                + decision.sentence() + "). Move them first: `trimtab status` shows how")
                : Optional.empty());
    }

    /**
     * The plan that users should get now. While no provider has records of ours, no user gets the published plan. It may be
     * old, or there is none: in modes that do not write, and during a freeze, newer decisions are not published. So the newest
     * one is used. The control loop finds it at the provider, and continues from there.
     *
     * @param served whether a provider has records of ours, so that users get the published plan
     * @return empty when nothing was published, and no decision may take its place
     */
    private Optional<Publication> present(NameView name, boolean served) {
        Optional<Publication> published = name.publication();
        if (published.isEmpty() && !name.spec().steered()) {
            return Optional.empty();
        }
        return name.decision()
                .wanted()
                .filter(wanted -> !served
                        && !name.decision().holds()
                        && published
                                .filter(old -> wanted.sameSharesAs(old.plan()))
                                .isEmpty())
                .flatMap(wanted -> writes.leadership()
                        .lease()
                        .map(lease -> new Publication(
                                wanted,
                                published
                                        .map(Publication::generation)
                                        .orElse(Generation.NONE)
                                        .next(lease.fence()),
                                name.decision().move(),
                                clock.instant())))
                .or(() -> published);
    }

    private Proposal proposal(DnsProvider provider, RecordSet wanted, Snapshot foreign) {
        for (SteeredName marker : markers(wanted.name(), provider.id())) {
            switch (provider.read(marker, writes.timeout())) {
                // The name itself was read just before, so this one cannot exist at the provider.
                case ReadResult.Unreadable unreadable when unreadable.trouble() == ReadResult.Trouble.WRONG_ZONE -> {}
                case ReadResult.Unreadable unreadable -> {
                    return new Proposal.Refused(marker
                            + ", where other tools mark the names that they manage, cannot be read: "
                            + unreadable.reason());
                }
                case ReadResult.Read(Snapshot there) -> {
                    Optional<String> managed = OtherManagers.objection(wanted.name(), there);
                    if (managed.isPresent()) {
                        return new Proposal.Refused(managed.get());
                    }
                }
            }
        }
        Optional<String> unserved = provider.servingObstacle(List.of(wanted.name()), writes.timeout());
        if (unserved.isPresent()) {
            return new Proposal.Refused(unserved.get() + ": " + UnrehearsedProviders.remedy(provider.id()));
        }
        return provider.adoption(wanted, foreign)
                .orElseGet(() -> new Proposal.Refused("this provider cannot replace the records in one step: delete"
                        + " them by hand, and the plan is written at once"));
    }

    private List<SteeredName> markers(SteeredName name, ProviderId provider) {
        return view.get()
                .flatMap(round -> Optional.ofNullable(round.spec().providers().get(provider)))
                .map(definition -> OtherManagers.markers(name, definition))
                .orElse(List.of());
    }

    // ---- writing ----

    private Result replaceConfirmed(
            SteeredName name, Plan plan, List<Found> found, Optional<String> digest, String actor) {
        List<Foreign> foreign = found.stream().map(Found::foreign).toList();
        String now = digest(foreign);
        if (digest.isEmpty()) {
            return new Result.Proposed(now, plan, foreign);
        }
        if (!digest.get().equals(now)) {
            return new Result.Refused("the records have changed since you confirmed them: their digest is now " + now
                    + "; nothing was changed");
        }
        Optional<String> hold = found.stream()
                .flatMap(one -> writes.heldBy(name, one.provider()).stream())
                .findFirst();
        if (hold.isPresent()) {
            return new Result.Refused(hold.get() + "; nothing was changed");
        }
        // First, so that a person can always get the records back.
        Instant at = clock.instant();
        replaced.put(found.stream()
                .map(one -> new ReplacedRecords(
                        name,
                        one.provider().id(),
                        at,
                        actor,
                        one.change().from().raw()))
                .toList());
        List<String> failed = new ArrayList<>();
        List<String> done = new ArrayList<>();
        for (Found one : found) {
            replace(one)
                    .ifPresentOrElse(
                            why -> failed.add(one.provider().id() + " (" + why + ")"),
                            () -> done.add(one.provider().id().value()));
        }
        if (!done.isEmpty()) {
            adopted.accept(name);
            events.accept(Event.of(
                            Event.Type.RECORDS_ADOPTED,
                            clock.instant(),
                            name,
                            actor + " replaced the foreign records of " + name + " at " + String.join(", ", done))
                    .with("actor", actor));
        }
        return failed.isEmpty()
                ? new Result.Adopted(plan, foreign)
                : new Result.Refused(name + " was changed at: " + (done.isEmpty() ? "no provider" : done)
                        + ". Not changed at: " + String.join(", ", failed));
    }

    /** A digest of the foreign records only, so that it stays valid when the plan changes. */
    private static String digest(List<Foreign> foreign) {
        StringBuilder text = new StringBuilder();
        foreign.forEach(one ->
                text.append(one.provider()).append('\n').append(one.held()).append('\n'));
        return Sha256.hex(text.toString()).substring(0, DIGEST_CHARACTERS);
    }

    /** Writes the records and reads them back. Returns the problem, if any. */
    private Optional<String> replace(Found found) {
        Optional<String> refusal = writes.send(() -> found.provider().apply(found.change(), writes.timeout()));
        RecordSet wanted = found.change().wanted();
        return refusal.or(() -> switch (found.provider().read(wanted.name(), writes.timeout())) {
            case ReadResult.Unreadable unreadable ->
                Optional.of("the write was accepted, but the records cannot be read back: " + unreadable.reason());
            case ReadResult.Read(Snapshot after) ->
                after.holds(wanted)
                        ? Optional.empty()
                        : Optional.of("the write was accepted, but the provider has other records: " + after.raw());
        });
    }
}
