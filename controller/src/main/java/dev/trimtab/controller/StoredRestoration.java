package dev.trimtab.controller;

import dev.trimtab.controller.http.RecordRestoration;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.port.WriteLanes;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.port.InterventionStore;
import dev.trimtab.operations.port.ReplacedRecordStore;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Puts stored records back at each provider that has records of ours. Nothing is changed unless every provider can do
 * that in one step. The write takes the lane of the name, so that no write of the control loop runs beside it; the
 * release stops all later ones.
 *
 * @param reread reads the records of a name in the next round
 * @param owner opaque hash of the installation's name; records with another installation's mark are not replaced
 */
record StoredRestoration(
        Supplier<Optional<RoundView>> view,
        InterventionStore interventions,
        Supplier<SortedMap<ProviderId, DnsProvider>> providers,
        ReplacedRecordStore replaced,
        WriteLanes lanes,
        OperatorWrites writes,
        EventSink events,
        InstantSource clock,
        Consumer<SteeredName> reread,
        String owner)
        implements RecordRestoration {
    /** The sync that holds the lane reads, writes and reads back; the restoration then does the same. */
    private static final int TIMEOUTS_MAX = 8;

    private static final Duration LANE_CHECKED_EVERY = Duration.ofMillis(20);

    /** Our records at a provider, and those that they have replaced. */
    private record Found(DnsProvider provider, ReplacedRecords earlier) {}

    private sealed interface Reading {
        record Complete(List<Found> found) implements Reading {}

        record Obstacle(String why) implements Reading {}
    }

    @Override
    public Result check(SteeredName name) {
        return switch (readAll(name)) {
            case Reading.Obstacle(String why) -> new Result.Refused(why + "; nothing was changed");
            case Reading.Complete(List<Found> found) -> restored(found);
        };
    }

    private static Result restored(List<Found> found) {
        return new Result.Restored(
                found.stream().map(Found::earlier).toList(),
                found.stream()
                        .map(one -> one.provider()
                                .earlier(one.earlier().name(), one.earlier().raw()))
                        .toList());
    }

    @Override
    public Result restore(SteeredName name, String actor) {
        return switch (readAll(name)) {
            case Reading.Obstacle(String why) -> new Result.Refused(why + "; nothing was changed");
            case Reading.Complete(List<Found> found) -> {
                List<String> failed = new ArrayList<>();
                for (Found one : found) {
                    inLane(one).ifPresent(why -> failed.add(one.provider().id() + " (" + why + ")"));
                }
                // Otherwise the status would go on for a minute as if users got our records.
                reread.accept(name);
                if (!failed.isEmpty()) {
                    yield new Result.Refused("the earlier records are not back at " + String.join(", ", failed)
                            + ": repeat the command");
                }
                events.accept(Event.of(
                                Event.Type.RECORDS_RESTORED,
                                clock.instant(),
                                name,
                                actor + " put back the records that " + name + " had before Trimtab")
                        .with("actor", actor));
                yield restored(found);
            }
        };
    }

    // ---- reading ----

    private Reading readAll(SteeredName name) {
        Optional<NameView> steered =
                view.get().flatMap(round -> Optional.ofNullable(round.names().get(name)));
        Optional<SortedMap<ProviderId, ReplacedRecords>> stored = replaced.of(name);
        if (steered.isEmpty() || stored.isEmpty()) {
            return new Reading.Obstacle(
                    steered.isEmpty()
                            ? name + " is not steered by this controller, or was not evaluated yet"
                            : "the store has not been read since the start");
        }
        Optional<String> refused = writes.withoutLease().or(() -> replaced.damage(name));
        if (refused.isPresent()) {
            return new Reading.Obstacle(refused.get());
        }
        List<Found> found = new ArrayList<>();
        for (ProviderId id : steered.get().spec().providers()) {
            DnsProvider provider = providers.get().get(id);
            if (provider == null) {
                return new Reading.Obstacle("provider " + id + " cannot be read");
            }
            Optional<ReplacedRecords> earlier = Optional.ofNullable(stored.get().get(id));
            Optional<String> obstacle = earlier.isEmpty()
                    ? Optional.of("the store has no earlier records of " + name.withoutDot()
                            + ". Either Trimtab created the first ones, or a version that did not keep them replaced"
                            + " them. Release the name without them (trimtab release " + name.withoutDot()
                            + "), then edit its records with the provider's own tools")
                    : obstacle(provider, name, earlier.get());
            if (obstacle.isPresent()) {
                return new Reading.Obstacle("provider " + id + ": " + obstacle.get());
            }
            earlier.ifPresent(records -> found.add(new Found(provider, records)));
        }
        return new Reading.Complete(found);
    }

    /** Why the records cannot be put back; empty when they can, or are back already. */
    private Optional<String> obstacle(DnsProvider provider, SteeredName name, ReplacedRecords earlier) {
        return switch (provider.read(name, writes.timeout())) {
            case ReadResult.Unreadable unreadable -> Optional.of("it cannot be read: " + unreadable.reason());
            case ReadResult.Read(Snapshot held) ->
                held.holding() == Snapshot.Holding.FOREIGN ? Optional.empty() : obstacle(provider, held, earlier);
        };
    }

    private Optional<String> obstacle(DnsProvider provider, Snapshot held, ReplacedRecords earlier) {
        return held.mark()
                .map(OwnershipMark::owner)
                .filter(other -> !other.equals(owner))
                .map(other -> held.name() + " belongs to another Trimtab installation, " + other)
                .or(() -> provider.restorationObstacle(held, earlier.raw()))
                .or(() -> writes.heldBy(held.name(), provider));
    }

    // ---- writing ----

    /** Waits until no sync of the name runs at the provider, and puts the records back. Returns the problem, if any. */
    private Optional<String> inLane(Found one) {
        CompletableFuture<Optional<String>> result = new CompletableFuture<>();
        long deadline =
                System.nanoTime() + writes.timeout().multipliedBy(TIMEOUTS_MAX).toNanos();
        Runnable write = () -> {
            try {
                result.complete(putBack(one));
            } catch (RuntimeException | Error bug) {
                result.completeExceptionally(bug);
            }
        };
        try {
            while (!lanes.start(one.provider().id(), one.earlier().name(), WriteLanes.Urgency.FAILOVER, write)) {
                if (System.nanoTime() - deadline > 0) {
                    return Optional.of("another write of the name is still running");
                }
                Thread.sleep(LANE_CHECKED_EVERY);
            }
            return result.get(writes.timeout().multipliedBy(TIMEOUTS_MAX).toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        } catch (TimeoutException slow) {
            return Optional.of("the provider did not answer in time");
        } catch (ExecutionException bug) {
            return Optional.of(String.valueOf(bug.getCause()));
        }
    }

    private Optional<String> putBack(Found one) {
        SteeredName name = one.earlier().name();
        DnsProvider provider = one.provider();
        if (!(provider.read(name, writes.timeout()) instanceof ReadResult.Read(Snapshot held))) {
            return Optional.of("the provider cannot be read");
        }
        if (held.holding() == Snapshot.Holding.FOREIGN) {
            return Optional.empty();
        }
        Optional<String> obstacle = obstacle(provider, held, one.earlier())
                .or(() -> Interventions.at(clock.instant(), interventions.forSteering())
                                .releaseOf(name)
                                .isPresent()
                        ? Optional.empty()
                        : Optional.of("the name is not released any more"));
        if (obstacle.isPresent()) {
            return obstacle;
        }
        Optional<String> problem =
                writes.send(() -> provider.restore(held, one.earlier().raw(), writes.timeout()));
        // Also after a problem: the answer to a write may be lost although it was applied.
        return switch (provider.read(name, writes.timeout())) {
            case ReadResult.Read(Snapshot after) when after.holding() == Snapshot.Holding.FOREIGN -> Optional.empty();
            case ReadResult.Read(Snapshot after) ->
                problem.or(() -> Optional.of("the write was accepted, but the provider has: " + after.raw()));
            case ReadResult.Unreadable unreadable ->
                problem.or(() -> Optional.of(
                        "the write was accepted, but the records cannot be read back: " + unreadable.reason()));
        };
    }
}
