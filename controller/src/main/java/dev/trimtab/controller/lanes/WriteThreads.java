package dev.trimtab.controller.lanes;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.WriteLanes;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;

/**
 * Runs writes on virtual threads, at most one for each name and provider, and for each provider as many as its API
 * accepts in parallel. A slow provider does not delay the others.
 *
 * <p>The threads are virtual, because there can be thousands, and they mostly wait.
 */
public final class WriteThreads implements WriteLanes, AutoCloseable {
    /** Threads of a provider that routine reads leave free for changed plans. */
    static final int RESERVED_FOR_CHANGES = 3;

    /**
     * Additional threads for failovers, because other writes can occupy all regular ones while they wait for the
     * provider's rate limit. Never more than the regular ones.
     */
    static final int MORE_FOR_FAILOVERS = 4;

    /** Limit of names that are verified in parallel. */
    static final int VERIFIED_AT_ONCE = 32;

    private record Lane(ProviderId provider, SteeredName name) {}

    /** @param round the number of rounds that had ended when it was offered */
    private record Offer(Runnable write, long round) {}

    /** The writes of one provider. Guarded by the lock of {@link WriteThreads}. */
    private static final class Writes {
        final ProviderId provider;
        final Set<SteeredName> running = new HashSet<>();
        final Map<Urgency, SequencedMap<SteeredName, Offer>> waiting = new EnumMap<>(Urgency.class);
        /** The number of parallel writes that the provider accepts now. */
        int lanes;

        /** The running write that has passed the waiting offers. */
        Optional<SteeredName> additional = Optional.empty();

        Writes(ProviderId provider) {
            this.provider = provider;
        }

        SequencedMap<SteeredName, Offer> waiting(Urgency urgency) {
            return waiting.computeIfAbsent(urgency, first -> new LinkedHashMap<>());
        }

        boolean anyWaits() {
            return waiting.values().stream().anyMatch(offers -> !offers.isEmpty());
        }

        void withdraw(SteeredName name) {
            waiting.values().forEach(offers -> offers.remove(name));
        }
    }

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private final Set<CdnId> asked = ConcurrentHashMap.newKeySet();
    private final Set<Lane> verified = ConcurrentHashMap.newKeySet();
    private final Map<ProviderId, Writes> writes = new HashMap<>();
    private final ToIntFunction<ProviderId> most;
    private final Runnable afterwards;
    private long round;

    /**
     * @param most the number of parallel writes that a provider accepts
     * @param afterwards runs after each write that no waiting one follows, so that the control loop does not wait for its next regular round
     */
    public WriteThreads(ToIntFunction<ProviderId> most, Runnable afterwards) {
        this.most = most;
        this.afterwards = afterwards;
    }

    /**
     * Waiting offers take each thread as soon as it is free, and would starve test writes and requests of operators. So one of these
     * gets an additional thread while offers wait.
     */
    @Override
    public boolean start(ProviderId provider, SteeredName name, Urgency urgency, Runnable write) {
        return start(withLanes(provider), name, urgency, write);
    }

    private synchronized boolean start(Writes there, SteeredName name, Urgency urgency, Runnable write) {
        if (there.running.contains(name)) {
            return false;
        }
        if (hasThread(there, urgency)) {
            return begin(there, name, write);
        }
        if (there.additional.isPresent() || !there.anyWaits() || there.lanes == 0) {
            return false;
        }
        there.additional = Optional.of(name);
        return begin(there, name, write);
    }

    /** Without waiting offers, a round would start only a few writes, however long it takes with thousands of names. */
    @Override
    public void offer(ProviderId provider, SteeredName name, Urgency urgency, BooleanSupplier valid, Runnable write) {
        offer(withLanes(provider), name, urgency, valid, write);
    }

    private synchronized void offer(
            Writes there, SteeredName name, Urgency urgency, BooleanSupplier valid, Runnable write) {
        if (there.running.contains(name)) {
            return;
        }
        if (!there.anyWaits() && hasThread(there, urgency)) {
            begin(there, name, write);
            return;
        }
        // A repeated offer keeps its place in the queue.
        if (!there.waiting(urgency).containsKey(name)) {
            there.withdraw(name);
        }
        Runnable ifValid = () -> {
            if (valid.getAsBoolean()) {
                write.run();
            }
        };
        there.waiting(urgency).put(name, new Offer(ifValid, round));
        startWaiting(there);
    }

    @Override
    public synchronized void repeat(ProviderId provider, SteeredName name) {
        writes(provider)
                .waiting
                .values()
                .forEach(offers -> offers.computeIfPresent(name, (same, offer) -> new Offer(offer.write(), round)));
    }

    @Override
    public synchronized void withdraw(ProviderId provider, SteeredName name) {
        writes(provider).withdraw(name);
    }

    @Override
    public synchronized void withdrawAll() {
        writes.values().forEach(there -> there.waiting.clear());
    }

    /** Call it after each round. Drops the offers that the round has not repeated, for example because it failed. */
    public synchronized void endRound() {
        for (Writes there : writes.values()) {
            there.waiting.values().forEach(offers -> offers.values().removeIf(offer -> offer.round() < round));
        }
        round++;
    }

    /** Call it without the lock. An adapter may wait for one of its own, and before Java 24 that could block all virtual threads. */
    private Writes withLanes(ProviderId provider) {
        int lanes = most.applyAsInt(provider);
        synchronized (this) {
            Writes there = writes(provider);
            there.lanes = lanes;
            return there;
        }
    }

    private Writes writes(ProviderId provider) {
        return writes.computeIfAbsent(provider, Writes::new);
    }

    private boolean hasThread(Writes there, Urgency urgency) {
        return there.running.size() < limit(there.lanes, urgency);
    }

    private boolean begin(Writes there, SteeredName name, Runnable write) {
        there.withdraw(name);
        // The lock is held, so the write cannot end before it is noted.
        return run(write, () -> ended(withLanes(there.provider), name)) && there.running.add(name);
    }

    /** Returns whether no offer follows. */
    private synchronized boolean ended(Writes there, SteeredName name) {
        there.running.remove(name);
        there.additional = there.additional.filter(other -> !other.equals(name));
        return !startWaiting(there);
    }

    /** Gives the free threads to the most urgent offers. Their number changes with the provider's rate limit. Returns whether any started. */
    private boolean startWaiting(Writes there) {
        boolean started = false;
        for (Urgency urgency : Urgency.values()) {
            while (!there.waiting(urgency).isEmpty() && hasThread(there, urgency)) {
                Map.Entry<SteeredName, Offer> first = there.waiting(urgency).firstEntry();
                started |= begin(there, first.getKey(), first.getValue().write());
            }
        }
        return started;
    }

    /** The number of threads for writes of this urgency; none for a provider that was removed. */
    private static int limit(int lanes, Urgency urgency) {
        return switch (urgency) {
            case OUTAGE, FAILOVER -> lanes + Math.min(lanes, MORE_FOR_FAILOVERS);
            case NEWS -> lanes;
            case ROUTINE -> Math.max(Math.min(lanes, 1), lanes - RESERVED_FOR_CHANGES);
        };
    }

    @Override
    public boolean verify(ProviderId provider, SteeredName name, Runnable asking) {
        Lane lane = new Lane(provider, name);
        return verified.size() < VERIFIED_AT_ONCE && verified.add(lane) && run(asking, () -> verified.remove(lane));
    }

    @Override
    public boolean ask(CdnId gate, Runnable asking) {
        return asked.add(gate) && run(asking, () -> asked.remove(gate));
    }

    /** @param free returns whether the control loop should run at once; otherwise more results are about to come */
    private boolean run(Runnable what, BooleanSupplier free) {
        try {
            threads.execute(() -> {
                try {
                    what.run();
                } finally {
                    if (free.getAsBoolean()) {
                        afterwards.run();
                    }
                }
            });
            return true;
        } catch (RejectedExecutionException closing) {
            return false;
        }
    }

    /** Waits for running writes, which have their own time limits. */
    @Override
    public void close() {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(Duration.ofSeconds(10).toMillis(), TimeUnit.MILLISECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException interrupted) {
            threads.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
