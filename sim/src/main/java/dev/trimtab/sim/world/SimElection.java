package dev.trimtab.sim.world;

import dev.trimtab.core.port.Leadership;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** A lease for which several controllers compete. Each controller has its own {@link Leadership} view of it. */
public final class SimElection {
    /** Duration of a lease. */
    public static final Duration LEASE = Duration.ofSeconds(15);

    private long fence;
    private String holder = "";
    private Instant until = Instant.MIN;

    /**
     * The view of one controller. Uses the simulation's true time, because real leases are measured with monotonic
     * clocks.
     */
    public Leadership of(String controller, InstantSource time) {
        return new View(controller, time);
    }

    public String holder() {
        return holder;
    }

    /** Renews the controller's lease, or takes an expired one. */
    public void renew(String controller, Instant now) {
        if (holder.equals(controller) && now.isBefore(until)) {
            until = now.plus(LEASE);
        } else if (!now.isBefore(until)) {
            fence++;
            holder = controller;
            until = now.plus(LEASE);
        }
    }

    /** Extends the lease as if its holder had renewed it continuously. Has no effect on a lease that was ended. */
    public void kept(String controller, Instant now) {
        if (holder.equals(controller) && !until.equals(Instant.MIN)) {
            until = now.plus(LEASE);
        }
    }

    /** Ends the current lease immediately, like a timeout. */
    public void expire() {
        until = Instant.MIN;
    }

    private final class View implements Leadership {
        private final String controller;
        private final InstantSource time;
        private long believedFence;
        private Instant believedUntil = Instant.MIN;

        View(String controller, InstantSource time) {
            this.controller = controller;
            this.time = time;
        }

        @Override
        public Optional<Lease> lease() {
            Instant now = time.instant();
            if (holder.equals(controller)) {
                believedFence = fence;
                believedUntil = until;
            }
            // A process relies on its lease until it expires, even if another leader has been elected.
            return now.isBefore(believedUntil)
                    ? Optional.of(new Lease(believedFence, Duration.between(now, believedUntil)))
                    : Optional.empty();
        }

        @Override
        public Optional<Lease> raiseAbove(long other) {
            if (!holder.equals(controller) || !time.instant().isBefore(until)) {
                return Optional.empty();
            }
            fence = Math.max(fence, other + 1);
            return lease();
        }

        @Override
        public Sight seen() {
            boolean held = time.instant().isBefore(until) && !holder.isEmpty();
            return new Sight(
                    held ? Optional.of(holder) : Optional.empty(),
                    fence,
                    held
                            ? holder + " is the leader with fence " + fence
                            : "the last lease, fence " + fence + ", has expired");
        }

        @Override
        public void close() {
            if (holder.equals(controller)) {
                until = Instant.MIN;
            }
            believedUntil = Instant.MIN;
        }
    }
}
