package dev.trimtab.controller.cluster;

import com.hazelcast.core.HazelcastException;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.observe.ReportLines;
import dev.trimtab.core.port.ObservationFeed;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the newest report of each vantage from a Hazelcast map, into which any client can write. A report is accepted
 * only if a configured vantage signed it, it refers to a known assignment, and it is newer than the previous one.
 *
 * <p>Map events contain the new value. The map itself is read at the start, and at each sweep while no report arrives.
 * A round never reads it. Each vantage has one value, which the next one replaces, so this needs no cache library. A
 * near cache of objects would need deserialisation, with which any client could create objects of other classes.
 */
public final class ClusterFeed implements ObservationFeed, AutoCloseable {
    /** Callbacks on a cluster thread; they must not block. */
    public interface Watcher {
        /** Reports show a change that needs a round of the control loop now. */
        void changed();

        /** A new report was accepted. */
        void accepted(ReceivedReport received, Assignment assignment);

        /** An agent has signed a report at this time by its clock. */
        void signed(VantageId vantage, Instant time);
    }

    /** Entries of unauthorised clients are removed from the map after this time at the latest. */
    static final Duration SWEEP_EVERY = Duration.ofSeconds(5);

    /**
     * After more failed probes in a row, users have left already, or the failover does not depend on the next probe.
     */
    private static final int RECENT_FAILURES_MAX = 8;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterFeed.class);

    private final ClusterMember member;
    private final ReportCheck check;
    private final Refusals refusals;
    private final InstantSource clock;
    private final Watcher watcher;
    private final ScheduledExecutorService maintenance = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("report-sweep").factory());
    // The fields below are guarded by this object's lock.
    private final SortedMap<VantageId, ReceivedReport> newest = new TreeMap<>();
    private VantageKeys keys = VantageKeys.NONE;
    private final Map<VantageId, ClockOffset> offsets = new HashMap<>();
    private final Map<VantageId, Instant> sealed = new HashMap<>();
    private Subscription.@Nullable Registration subscription;

    public ClusterFeed(
            ClusterMember member,
            AssignmentPublisher assignments,
            Refusals refusals,
            InstantSource clock,
            Watcher watcher) {
        this.member = member;
        this.check = new ReportCheck(assignments::assignment, clock, System::nanoTime);
        this.refusals = refusals;
        this.clock = clock;
        this.watcher = watcher;
    }

    /** Subscribes to new reports, then reads the existing ones. */
    public void start(Spec spec) {
        take(spec);
        subscription = member.onEntry(ClusterMember.REPORTS, this::onReport);
        maintenance.scheduleWithFixedDelay(
                new RepeatedTask("sweeping reports", this::removeForeign),
                SWEEP_EVERY.toMillis(),
                SWEEP_EVERY.toMillis(),
                TimeUnit.MILLISECONDS);
        maintenance.execute(new RepeatedTask("reading reports", this::readAll));
    }

    /**
     * Takes over the vantages and keys of a new configuration. Reports of removed vantages and of those with a new key
     * are dropped.
     */
    public synchronized void take(Spec spec) {
        VantageKeys fresh = VantageKeys.of(spec);
        newest.keySet().removeIf(vantage -> {
            PublicKey key = fresh.keys().get(vantage);
            return key == null || !key.equals(keys.keys().get(vantage));
        });
        offsets.keySet().retainAll(newest.keySet());
        sealed.keySet().retainAll(newest.keySet());
        refusals.reset();
        keys = fresh;
        fresh.unreadable().values().forEach(problem -> LOG.warn("{}: reports of this agent are refused", problem));
    }

    @Override
    public synchronized SortedMap<VantageId, ReceivedReport> newest() {
        return Collections.unmodifiableSortedMap(new TreeMap<>(newest));
    }

    @Override
    public SortedMap<VantageId, Refused> refused() {
        return refusals.lasting();
    }

    /** The arrival time of each agent's newest report. */
    public synchronized Map<VantageId, Instant> lastReportTimes() {
        Map<VantageId, Instant> times = new TreeMap<>();
        newest.forEach((vantage, received) -> times.put(vantage, received.at()));
        return times;
    }

    /** How far each agent's clock is ahead of this controller's, accurate to the network delay of a report. */
    public synchronized SortedMap<VantageId, Duration> clockOffsets() {
        TreeMap<VantageId, Duration> known = new TreeMap<>();
        newest.keySet()
                .forEach(vantage -> Optional.ofNullable(offsets.get(vantage))
                        .ifPresent(offset -> known.put(vantage, offset.value())));
        return known;
    }

    synchronized boolean knows(VantageId vantage) {
        return keys.keys().containsKey(vantage);
    }

    /** Checks a report as if it had just arrived, without accepting it. */
    synchronized ReportCheck.Result examine(String from, byte[] bytes) {
        Optional<ReportCheck.Held> before = keys.keys().keySet().stream()
                .filter(vantage -> vantage.value().equals(from))
                .findFirst()
                .flatMap(vantage -> Optional.ofNullable(newest.get(vantage)))
                .map(held -> new ReportCheck.Held(
                        held.report(),
                        sealed.getOrDefault(held.report().vantage(), Instant.EPOCH),
                        Duration.between(held.at(), clock.instant())));
        return check.check(keys, from, bytes, before);
    }

    @Override
    public void close() {
        maintenance.shutdownNow();
        Subscription.Registration registered = subscription;
        if (registered != null) {
            registered.close();
        }
    }

    /** Removes foreign entries, and reads the map again when no vantage has reported lately. */
    private void removeForeign() {
        try {
            Set<String> vantages = vantages();
            member.keepOnly(ClusterMember.REPORTS, vantages);
            if (noRecentReports()) {
                readAll();
            }
        } catch (RuntimeException troubled) {
            // Foreign entries can cause any exception here; the next cycle tries again.
            LOG.debug("cannot remove foreign reports: {}", troubled.toString());
        }
    }

    private synchronized Set<String> vantages() {
        Set<String> names = new TreeSet<>();
        keys.keys().keySet().forEach(vantage -> names.add(vantage.value()));
        return names;
    }

    private synchronized boolean noRecentReports() {
        Instant since = clock.instant().minus(SWEEP_EVERY);
        return newest.values().stream().noneMatch(received -> received.at().isAfter(since));
    }

    /** Reads each vantage's entry on its own, so that a forged entry does not affect the others. */
    private void readAll() {
        for (String vantage : vantages()) {
            try {
                Object held = member.reports().get(vantage);
                if (held instanceof byte[] bytes) {
                    onReport(vantage, bytes);
                }
            } catch (HazelcastException | IllegalStateException | ClassCastException unreadable) {
                LOG.debug("report of {} cannot be read: {}", vantage, unreadable.toString());
            }
        }
    }

    private synchronized void onReport(String from, byte[] bytes) {
        switch (examine(from, bytes)) {
            case ReportCheck.Result.Bad bad -> {
                bad.sealed().ifPresent(time -> watcher.signed(new VantageId(bad.vantage()), time));
                refusals.refuse(bad.vantage(), bad.why(), bad.reason());
            }
            case ReportCheck.Result.Good good -> {
                offsets.computeIfAbsent(good.report().vantage(), fresh -> new ClockOffset())
                        .add(good.since());
                watcher.signed(good.report().vantage(), good.sealed());
                sealed.put(good.report().vantage(), good.sealed());
                take(good.report(), good.assignment());
            }
            case ReportCheck.Result.Same same -> {
                // The same report again, such as after a new subscription. Its first arrival time stays.
            }
        }
    }

    private void take(Report report, Assignment assignment) {
        ReceivedReport received = new ReceivedReport(report, clock.instant());
        ReceivedReport before = newest.put(report.vantage(), received);
        watcher.accepted(received, assignment);
        if (before == null
                || before.report().control() != report.control()
                || needsRound(before.report(), report, assignment)) {
            watcher.changed();
        }
    }

    /**
     * Whether a report needs a round now: a check has another outcome, or one more failure in a row below the
     * configured limit.
     */
    private static boolean needsRound(Report before, Report report, Assignment assignment) {
        ReportLines earlier = before.observations();
        ReportLines fresh = report.observations();
        if (!earlier.checks().equals(fresh.checks())) {
            return true;
        }
        Map<CheckId, Integer> falls = new HashMap<>();
        boolean anyFails = false;
        for (int row = 0; row < fresh.size(); row++) {
            if (!earlier.last(row).equals(fresh.last(row))) {
                return true;
            }
            anyFails |= fresh.failedProbes(row) > 0;
            if (earlier.failedProbes(row) != fresh.failedProbes(row)) {
                int fall = fall(assignment, fresh.checks().get(row), row, falls);
                if (Math.min(fall, earlier.failedProbes(row)) != Math.min(fall, fresh.failedProbes(row))) {
                    return true;
                }
            }
        }
        return anyFails && hasNewDestination(earlier, fresh);
    }

    /** @param falls filled when it is first needed: the lines of most reports are in the order of the assignment */
    private static int fall(Assignment assignment, CheckId id, int row, Map<CheckId, Integer> falls) {
        Check there = assignment.checks().get(row);
        if (there.id().equals(id)) {
            return there.detect().fall();
        }
        if (falls.isEmpty()) {
            assignment
                    .checks()
                    .forEach(check -> falls.put(check.id(), check.detect().fall()));
        }
        return falls.getOrDefault(id, Integer.MAX_VALUE);
    }

    /**
     * Whether a name has both a failing target and another one that has just passed a probe. A failover may be waiting
     * for that proof.
     */
    private static boolean hasNewDestination(ReportLines earlier, ReportLines fresh) {
        boolean fails = false;
        boolean passed = false;
        for (int row = 0; row < fresh.size(); row++) {
            // The checks of a name are consecutive.
            boolean newName = row > 0
                    && !fresh.checks()
                            .get(row)
                            .target()
                            .name()
                            .equals(fresh.checks().get(row - 1).target().name());
            fails = !newName && fails;
            passed = !newName && passed;
            fails |= fresh.failedProbes(row) > 0 && fresh.failedProbes(row) <= RECENT_FAILURES_MAX;
            passed |= fresh.failedProbes(row) == 0 && fresh.completedTotal(row) != earlier.completedTotal(row);
            if (fails && passed) {
                return true;
            }
        }
        return false;
    }

    /**
     * Estimates how far an agent's clock is ahead of this controller's: the largest difference between signing time and
     * arrival of the latest reports, because network delay only makes a report look older. The estimate is too small by the
     * shortest delay. Not thread-safe.
     */
    static final class ClockOffset {
        /** Number of reports to consider, which cover half a minute. */
        static final int REPORTS = 30;

        private final Deque<Duration> ahead = new ArrayDeque<>();

        /** @param since a report's arrival by this controller's clock minus its signing time by the agent's clock */
        void add(Duration since) {
            ahead.addLast(since.negated());
            if (ahead.size() > REPORTS) {
                ahead.removeFirst();
            }
        }

        Duration value() {
            return ahead.stream().max(Duration::compareTo).orElse(Duration.ZERO);
        }
    }
}
