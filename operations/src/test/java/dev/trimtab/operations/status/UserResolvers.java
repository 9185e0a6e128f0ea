package dev.trimtab.operations.status;

import dev.trimtab.core.control.World;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * The resolvers of many users: each keeps an answer for its TTL, and asks the name servers again after it. The first ones
 * are those of the agents.
 */
final class UserResolvers {
    private static final int COUNT = 200;
    private static final List<String> VANTAGES = List.of("ams", "fra", "iad");

    private final World world;
    private final SplittableRandom random = new SplittableRandom(36);
    private final List<Cached> cached = new ArrayList<>();
    /** What DNS answers where the provider has records of others. */
    Optional<CdnId> foreign = Optional.empty();
    /** What every second query gets, because one of two name servers does not follow the provider. */
    Optional<Snapshot> old = Optional.empty();

    private record Cached(Optional<CdnId> answer, Instant until) {}

    UserResolvers(World world) {
        this.world = world;
        for (int i = 0; i < COUNT; i++) {
            cached.add(new Cached(Optional.empty(), world.now.plusMillis(i * 25L)));
        }
    }

    /** Lets the caches expire evenly within another TTL. */
    void spread(Duration ttl) {
        cached.replaceAll(one -> new Cached(one.answer(), world.now.plusMillis(random.nextLong(ttl.toMillis()))));
    }

    void run(Duration time) {
        for (Instant end = world.now.plus(time); world.now.isBefore(end); ) {
            world.run(Duration.ofSeconds(1));
            cached.replaceAll(one -> world.now.isBefore(one.until()) ? one : ask());
            for (int i = 0; i < VANTAGES.size(); i++) {
                String vantage = VANTAGES.get(i);
                cached.get(i)
                        .answer()
                        .ifPresentOrElse(cdn -> world.resolved.put(vantage, cdn), () -> world.resolved.remove(vantage));
            }
        }
    }

    private Cached ask() {
        Snapshot held = old.filter(any -> random.nextBoolean()).orElseGet(() -> world.provider.look(World.WWW));
        int point = random.nextInt(10_000);
        Optional<CdnId> answer = held.answers().isEmpty() ? foreign : Optional.empty();
        for (Snapshot.HeldAnswer one : held.answers()) {
            point -= one.shareBp();
            if (point < 0 && answer.isEmpty()) {
                answer = world.view().spec().targets().stream()
                        .filter(target -> target.answer().equals(one.answer()))
                        .map(TargetSpec::cdn)
                        .findFirst();
            }
        }
        return new Cached(answer, world.now.plus(held.ttl().orElse(Duration.ofSeconds(5))));
    }

    /** Part of the users who get errors now, from 0 to 1. */
    double errors() {
        return cached.stream()
                        .filter(one -> one.answer()
                                .filter(cdn -> world.truth.get(cdn) instanceof Outcome.Fail)
                                .isPresent())
                        .count()
                / (double) COUNT;
    }

    /** Part of the users who get this CDN now, from 0 to 1. */
    double on(CdnId cdn) {
        return cached.stream()
                        .filter(one -> one.answer().equals(Optional.of(cdn)))
                        .count()
                / (double) COUNT;
    }
}
