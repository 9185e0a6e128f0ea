package dev.trimtab.sim.world;

import dev.trimtab.contract.LeadershipContract;
import dev.trimtab.core.port.Leadership;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The simulator's election must fulfil the same contract as real ones. */
class SimElectionContractTest extends LeadershipContract {
    @Override
    protected Arena arena() {
        return new Simulated();
    }

    private static final class Simulated implements Arena {
        private SimElection election = new SimElection();
        private final List<Runner> living = new ArrayList<>();
        private Instant now = Instant.parse("2026-11-25T10:00:00Z");
        private Instant waitsUntil = Instant.MIN;
        private int number;

        @Override
        public Contender join(String identity) {
            Runner process = new Runner(identity, number++);
            living.add(process);
            return process;
        }

        @Override
        public boolean runsOut() {
            return true;
        }

        @Override
        public Duration lease() {
            return SimElection.LEASE;
        }

        @Override
        public void until(String what, BooleanSupplier condition) {
            for (int step = 0; step < 1_000; step++) {
                if (condition.getAsBoolean()) {
                    return;
                }
                living.forEach(Runner::renew);
                now = now.plusMillis(100);
            }
            throw new AssertionError("not within 100 s: " + what);
        }

        /** A new election knows no leader and no fence. The candidates wait as if a lease had just been taken. */
        @Override
        public void loseRecord() {
            election = new SimElection();
            waitsUntil = now.plus(SimElection.LEASE);
            living.forEach(Runner::enter);
        }

        /** A simulation has only one clock, which also measures leases. */
        @Override
        public void jumpClocks(Duration by) {}

        @Override
        public void close() {}

        private final class Runner implements Contender {
            private final String id;
            private Leadership leadership;
            private boolean silent;

            Runner(String identity, int number) {
                // Each process has its own name, so a restarted process is another candidate.
                this.id = identity + (number == 0 || !identity.equals("same-name") ? "" : number);
                this.leadership = election.of(id, () -> now);
            }

            void enter() {
                leadership = election.of(id, () -> now);
            }

            void renew() {
                if (!silent && !now.isBefore(waitsUntil)) {
                    election.renew(id, now);
                }
            }

            @Override
            public Leadership leadership() {
                return new Leaving(this);
            }

            @Override
            public void kill() {
                silent = true;
                living.remove(this);
            }

            @Override
            public void cutOff() {
                silent = true;
            }

            @Override
            public void reconnect() {
                silent = false;
            }

            @Override
            public void stall(Stall where) {
                silent = true;
            }

            @Override
            public void wake() {
                silent = false;
            }
        }

        /** A closed candidate no longer competes for the lease. */
        private record Leaving(Runner process) implements Leadership {
            @Override
            public Optional<Lease> lease() {
                return process.leadership.lease();
            }

            @Override
            public Optional<Lease> raiseAbove(long fence) {
                return process.leadership.raiseAbove(fence);
            }

            @Override
            public Sight seen() {
                return process.leadership.seen();
            }

            @Override
            public void close() {
                process.kill();
                process.leadership.close();
            }
        }
    }
}
