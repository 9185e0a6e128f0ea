package dev.trimtab.agent.schedule;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which probes are due.
 *
 * <ul>
 * <li>A check is probed once per interval, at its {@link ProbePhase phase}, and twice per interval until its health is
 *     known.
 * <li>A failure is confirmed at once; so is a suspicion from another agent.
 * <li>When a probe is {@link SmoothedDuration slower than usual}, its confirmation starts in parallel, so that a
 *     hanging target costs one timeout instead of two. Otherwise a check has only one running probe.
 * <li>A host gets no more probes per second than its budget, and a hanging CDN leaves {@link ProbeSlots slots} for the
 *     others.
 * <li>When a target begins to fail, the other targets of its name are probed, too, because users may have to be moved
 *     there. They are also probed while it hangs: after the timeout, a short stall of all targets would look like its own fault.
 * </ul>
 *
 * <p>Not thread-safe; does not read the clock.
 *
 * <p>New checks are probed faster because no users can move to a target that no quorum knows. Other checks never are:
 * {@code fall} counts probes, so with random errors more probes cause more wrong verdicts.
 *
 * <p>In a simulation with 10 % of random errors, we probed four times as often after an unconfirmed failure. Wrong
 * verdicts rose from 204 to 297 in ten days. A CDN that failed half of all requests was found only three seconds
 * sooner. One more probe after {@code fall} found it no sooner at all. New checks get no smaller {@code rise} either,
 * because the setting would then have two meanings. The doubled rate costs {@code rise / 2} more probes, and a new
 * target counts as healthy after half as many intervals: with the defaults, after 27 s instead of 55 s.
 */
public final class ProbeScheduler {
    private record Due(Instant at, CheckId check) {}

    /**
     * A probe to start now.
     *
     * @param lateInterval whether it runs in parallel to a regular probe that is slower than usual; the other agents
     *     should then probe, too
     * @param destination whether it was triggered by a failure of another target of the name; controllers wait for its
     *     result
     */
    public record Order(Check check, ProbeResult.Turn turn, boolean lateInterval, boolean destination) {}

    private static final Comparator<Due> EARLIEST =
            Comparator.comparing(Due::at).thenComparing(Due::check);

    /**
     * The agents spread the probes that follow a suspicion over this fraction of the interval, so that they do not
     * hit a failing edge at once.
     */
    private static final int JITTER_PARTS = 50;

    /**
     * At most this fraction of the slots may hold checks with the doubled rate, so that a completely new configuration
     * causes no burst.
     */
    private static final int DOUBLED_PARTS = 4;

    /**
     * Probes per second of one CDN that are triggered by failures elsewhere, and the size of their burst. This protects
     * the next CDN when ten thousand names lose theirs. Further names wait for their regular probe.
     */
    static final int DESTINATION_PROBES_PER_SECOND = 100;

    private static final Duration DESTINATION_EVERY = Duration.ofSeconds(1).dividedBy(DESTINATION_PROBES_PER_SECOND);

    /** Delay between a failed probe and the probes of the other targets, so that their order is unambiguous. */
    private static final Duration DESTINATION_AFTER = Duration.ofMillis(5);

    /**
     * Pause after a probe that passed, but hung for most of its timeout. Other targets may have timed out in the same stall, and
     * should show that they work again before this one is proven.
     */
    private static final Duration AFTER_STALL = Duration.ofSeconds(1);

    private final int doubledMax;
    private final ProbeSlots slots;
    private final Map<CheckId, Entry> entries = new TreeMap<>();
    private final Map<CdnId, TreeSet<Due>> queues = new TreeMap<>();
    private final TreeSet<Due> late = new TreeSet<>(EARLIEST);
    private final Map<CheckId, Integer> running = new TreeMap<>();
    private int turn;
    private int vantages = 1;
    private final HostRateLimits budgets = new HostRateLimits();
    /** Checks that send the same request to different targets of a name. */
    private final Map<RequestKey, List<Entry>> sameRequest = new HashMap<>();
    /** Per CDN: until when the probes triggered by failures elsewhere use up its rate limit. */
    private final Map<CdnId, Instant> destinationsUntil = new HashMap<>();

    private record RequestKey(SteeredName name, HostName host, ProbeId probe, AddressFamily family) {
        static RequestKey of(CheckId check) {
            return new RequestKey(check.target().name(), check.host(), check.probe(), check.family());
        }
    }

    private static final class Entry {
        final Check check;
        Instant nextInterval = Instant.MIN;
        /**
         * Regular probes that still run at the doubled rate: the health is unknown until {@code rise} of them have
         * passed.
         */
        int doubledProbes;

        ProbeResult.Turn turn = ProbeResult.Turn.INTERVAL;
        ProbeResult.Turn turnUnderWay = ProbeResult.Turn.INTERVAL;
        Instant suspectedAt = Instant.MIN;
        /** Whether a failure of another target triggered the next probe. */
        boolean destination;

        /** Whether the running probe began because one of another target hangs. If it hangs too, nothing accompanies it in turn. */
        boolean accompanies;

        /** See {@link #AFTER_STALL}. */
        Instant notBefore = Instant.MIN;

        int failedProbes;
        SmoothedDuration usualDuration = SmoothedDuration.UNKNOWN;

        @Nullable
        Due queued;

        @Nullable
        Due late;

        Entry(Check check) {
            this.check = check;
        }
    }

    /** @param runningMax limit of concurrent probes */
    public ProbeScheduler(int runningMax) {
        this.slots = new ProbeSlots(runningMax);
        this.doubledMax = runningMax / DOUBLED_PARTS;
    }

    /** Takes a new assignment. Unchanged checks keep their schedule. */
    public void assign(Assignment assignment, Instant now) {
        Map<CheckId, Entry> before = new TreeMap<>(entries);
        entries.clear();
        queues.clear();
        late.clear();
        sameRequest.clear();
        turn = assignment.turn();
        vantages = assignment.vantages();
        budgets.keep(assignment.checks().stream()
                .map(check -> check.request().host())
                .collect(Collectors.toSet()));
        long doubledProbes = before.values().stream()
                .filter(entry -> entry.doubledProbes > 0)
                .count();
        for (Check check : assignment.checks()) {
            Entry entry = new Entry(check);
            Entry old = before.get(check.id());
            if (old != null && old.check.equals(check)) {
                entry.turn = old.turn;
                entry.suspectedAt = old.suspectedAt;
                entry.destination = old.destination;
                entry.failedProbes = old.failedProbes;
                entry.usualDuration = old.usualDuration;
                entry.doubledProbes = old.doubledProbes;
            } else if (doubledProbes < doubledMax) {
                entry.doubledProbes = check.detect().rise();
                doubledProbes++;
            }
            entry.nextInterval = next(entry, now);
            entries.put(check.id(), entry);
            sameRequest
                    .computeIfAbsent(RequestKey.of(check.id()), any -> new ArrayList<>())
                    .add(entry);
            if (!running.containsKey(check.id())) {
                enqueue(entry, entry.turn == ProbeResult.Turn.INTERVAL ? entry.nextInterval : now);
            }
        }
        slots.divideAmong((int) assignment.checks().stream()
                .map(check -> check.id().target().cdn())
                .distinct()
                .count());
    }

    /**
     * Returns the probes to start now, earliest first, within the limit of concurrent probes. They count as running
     * from now on.
     */
    public List<Order> due(Instant now) {
        List<Order> orders = new ArrayList<>();
        late(now, orders);
        for (Optional<Due> next = first(now); next.isPresent(); next = first(now)) {
            Due due = next.get();
            queue(due.check()).remove(due);
            Entry entry = entries.get(due.check());
            if (entry == null) {
                continue;
            }
            entry.queued = null;
            Instant allowed = budgets.next(
                    entry.check.request().host(), entry.check.detect().budget(), now);
            if (allowed.isAfter(now)) {
                enqueue(entry, allowed);
                continue;
            }
            begin(due.check());
            entry.turnUnderWay = entry.turn;
            Duration margin = entry.turn == ProbeResult.Turn.SUSPICION && !entry.destination
                    ? SmoothedDuration.MARGIN_MIN_SUSPECTED
                    : SmoothedDuration.MARGIN_MIN;
            entry.accompanies = false;
            expectResult(entry, margin, now);
            if (entry.turn == ProbeResult.Turn.INTERVAL) {
                entry.doubledProbes = Math.max(0, entry.doubledProbes - 1);
                entry.nextInterval = next(entry, now.plusMillis(1));
            }
            orders.add(new Order(entry.check, entry.turn, false, entry.destination));
            entry.turn = ProbeResult.Turn.INTERVAL;
            entry.destination = false;
        }
        return orders;
    }

    /** Notes when the probe that begins now is late. */
    private void expectResult(Entry entry, Duration margin, Instant now) {
        entry.usualDuration.slowAfter(margin, entry.check.detect().timeout()).ifPresent(after -> {
            entry.late = new Due(now.plus(after), entry.check.id());
            late.add(entry.late);
        });
    }

    /** When the next regular probe of the check is due. */
    private Instant next(Entry entry, Instant from) {
        Duration interval = entry.check.detect().interval().dividedBy(entry.doubledProbes > 0 ? 2 : 1);
        return ProbePhase.next(from, ProbePhase.phase(entry.check.id(), interval, turn, vantages), interval);
    }

    /** The earliest due check of the CDNs that have a free slot. */
    private Optional<Due> first(Instant now) {
        return first().filter(due -> !due.at().isAfter(now));
    }

    private Optional<Due> first() {
        return queues.entrySet().stream()
                .filter(cdn -> !cdn.getValue().isEmpty() && slots.free(cdn.getKey()))
                .map(cdn -> cdn.getValue().first())
                .min(EARLIEST);
    }

    private NavigableSet<Due> queue(CheckId check) {
        return queues.computeIfAbsent(check.target().cdn(), any -> new TreeSet<>(EARLIEST));
    }

    /**
     * Starts confirmations for probes that are slower than usual while enough slots are free, which bounds their cost
     * under mass failures.
     */
    private void late(Instant now, List<Order> orders) {
        while (!late.isEmpty() && !late.first().at().isAfter(now)) {
            Due due = late.removeFirst();
            Entry entry = entries.get(due.check());
            if (entry == null) {
                continue;
            }
            entry.late = null;
            if (beginExtraProbe(entry.check, now)) {
                boolean regular = entry.turnUnderWay == ProbeResult.Turn.INTERVAL;
                orders.add(new Order(entry.check, ProbeResult.Turn.CONFIRMATION, regular, false));
                if (entry.failedProbes == 0 && !entry.accompanies) {
                    accompany(entry.check, now, orders);
                }
            }
        }
    }

    /** Sends a request that hangs to the working targets, too, as far as the limits allow that now. */
    private void accompany(Check hanging, Instant now, List<Order> orders) {
        for (Entry other : atOtherTargets(hanging)) {
            CdnId cdn = other.check.id().target().cdn();
            if (other.failedProbes == 0
                    && !running.containsKey(other.check.id())
                    && !other.notBefore.isAfter(now)
                    && !destinationFreeAt(cdn).isAfter(now)
                    && beginExtraProbe(other.check, now)) {
                countDestination(cdn, now);
                dequeue(other);
                other.accompanies = true;
                other.turnUnderWay = ProbeResult.Turn.SUSPICION;
                expectResult(other, SmoothedDuration.MARGIN_MIN, now);
                orders.add(new Order(other.check, ProbeResult.Turn.SUSPICION, false, false));
            }
        }
    }

    /** Returns false, and begins nothing, when slots are scarce or the host's budget is used up. */
    private boolean beginExtraProbe(Check check, Instant now) {
        boolean affordable = slots.halfFree(check.id().target().cdn())
                && !budgets.next(check.request().host(), check.detect().budget(), now)
                        .isAfter(now);
        if (affordable) {
            begin(check.id());
        }
        return affordable;
    }

    private void begin(CheckId check) {
        running.merge(check, 1, Integer::sum);
        slots.acquire(check.target().cdn());
    }

    /** Returns how many probes of the check are still running. */
    private int end(CheckId check) {
        slots.release(check.target().cdn());
        return Optional.ofNullable(running.computeIfPresent(check, (same, probes) -> probes == 1 ? null : probes - 1))
                .orElse(0);
    }

    /**
     * Processes the end of a probe. A failure is confirmed at once until {@code fall} consecutive failures are reached.
     *
     * @param failedProbes consecutive failed probes of this check, including this one
     */
    public void finished(ProbeResult result, int failedProbes, Instant now) {
        int stillRunning = end(result.check());
        Entry entry = entries.get(result.check());
        if (entry == null) {
            return;
        }
        if (result.outcome() instanceof Outcome.Pass || result.outcome() instanceof Outcome.Degraded) {
            answered(entry, result.phases().totalMicros(), now);
        }
        boolean failing = result.outcome() instanceof Outcome.Fail;
        if (failing) {
            // A failing check is not probed at the doubled rate.
            entry.doubledProbes = 0;
        }
        if (failing
                && (failedProbes == 1 || failedProbes == entry.check.detect().fall())) {
            probeOthers(entry.check, now, other -> other.failedProbes == 0);
        } else if (failedProbes == 0 && entry.failedProbes > 0) {
            probeOthers(entry.check, now, other -> other.failedProbes > 0);
        }
        entry.failedProbes = failedProbes;
        if (stillRunning > 0) {
            // The parallel probe confirms this result.
            return;
        }
        if (entry.late != null) {
            late.remove(entry.late);
            entry.late = null;
        }
        if (result.outcome() instanceof Outcome.Fail
                && failedProbes < entry.check.detect().fall()) {
            entry.turn = ProbeResult.Turn.CONFIRMATION;
        }
        enqueue(entry, entry.turn == ProbeResult.Turn.INTERVAL ? entry.nextInterval : now);
    }

    /** Learns the usual duration, so that a target that stays slow soon causes no extra probes. */
    private void answered(Entry entry, int micros, Instant now) {
        Duration half = entry.check.detect().timeout().dividedBy(2);
        boolean usuallyQuicker =
                entry.usualDuration.slowAfter(SmoothedDuration.MARGIN_MIN, half).isPresent();
        if (usuallyQuicker && micros / 1_000 > half.toMillis()) {
            entry.notBefore = now.plus(AFTER_STALL);
            probeOthers(entry.check, now, other -> other.failedProbes > 0 || running.containsKey(other.check.id()));
        }
        entry.usualDuration = entry.usualDuration.next(micros);
    }

    /**
     * Another agent reports a failing target: probes each of its checks once, at most once per half interval. The
     * agents do so one after another, in the order of their positions, within a fiftieth of the interval.
     */
    public void suspicionReceived(TargetId target, Instant now) {
        for (Entry entry : entries.values()) {
            CheckId id = entry.check.id();
            DetectSpec detect = entry.check.detect();
            boolean recently = entry.suspectedAt.isAfter(now.minus(detect.suspicionInterval()));
            if (id.target().equals(target) && !recently && entry.turn == ProbeResult.Turn.INTERVAL) {
                entry.suspectedAt = now;
                entry.turn = ProbeResult.Turn.SUSPICION;
                if (!running.containsKey(id)) {
                    enqueue(
                            entry,
                            now.plus(detect.interval().multipliedBy(turn).dividedBy((long) JITTER_PARTS * vantages)));
                }
            }
        }
    }

    /**
     * Sends the same request soon to other targets of the name. When a target begins to fail, these are the working
     * ones, because its users may have to be moved there. When a target recovers, these are the failing ones, because
     * their fault may have ended as well. After a stall, those that still hang count, too.
     */
    private void probeOthers(Check check, Instant now, Predicate<Entry> which) {
        for (Entry entry : atOtherTargets(check)) {
            CdnId cdn = entry.check.id().target().cdn();
            if (!which.test(entry)) {
                continue;
            }
            entry.destination = true;
            Instant free = destinationFreeAt(cdn);
            Instant at = free.isAfter(now) ? free : now.plus(DESTINATION_AFTER);
            // Otherwise the regular probe comes first.
            if (entry.turn == ProbeResult.Turn.INTERVAL && at.isBefore(entry.nextInterval)) {
                countDestination(cdn, now);
                entry.turn = ProbeResult.Turn.SUSPICION;
                if (!running.containsKey(entry.check.id())) {
                    enqueue(entry, at);
                }
            }
        }
    }

    private List<Entry> atOtherTargets(Check check) {
        return sameRequest.getOrDefault(RequestKey.of(check.id()), List.of()).stream()
                .filter(other -> !other.check.id().equals(check.id()))
                .toList();
    }

    /** When {@link #DESTINATION_PROBES_PER_SECOND} allows the next probe of a CDN. */
    private Instant destinationFreeAt(CdnId cdn) {
        return destinationsUntil.getOrDefault(cdn, Instant.EPOCH).minusSeconds(1);
    }

    private void countDestination(CdnId cdn, Instant now) {
        Instant busy = destinationsUntil.getOrDefault(cdn, now);
        destinationsUntil.put(cdn, (busy.isAfter(now) ? busy : now).plus(DESTINATION_EVERY));
    }

    /** When to call {@link #due} again; empty when nothing is assigned or when a running probe must end first. */
    public Optional<Instant> nextDue() {
        Optional<Instant> own = first().map(Due::at);
        return late.isEmpty()
                        || own.filter(at -> at.isBefore(late.first().at())).isPresent()
                ? own
                : Optional.of(late.first().at());
    }

    private void dequeue(Entry entry) {
        if (entry.queued != null) {
            queue(entry.check.id()).remove(entry.queued);
            entry.queued = null;
        }
    }

    private void enqueue(Entry entry, Instant at) {
        dequeue(entry);
        entry.queued = new Due(at.isBefore(entry.notBefore) ? entry.notBefore : at, entry.check.id());
        queue(entry.check.id()).add(entry.queued);
    }

    /** Number of probes of each host within the last second. Not thread-safe; does not read the clock. */
    private static final class HostRateLimits {
        private final Map<String, SlidingSecond> given = new HashMap<>();

        /** Forgets hosts that are no longer probed. */
        void keep(Collection<String> hosts) {
            given.keySet().retainAll(hosts);
        }

        /** Returns when the host may be probed next. If that is now, the probe is counted. */
        Instant next(String host, int budget, Instant now) {
            return given.computeIfAbsent(host, any -> new SlidingSecond()).next(budget, now);
        }
    }
}
