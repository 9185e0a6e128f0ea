package dev.trimtab.controller.cluster;

import com.hazelcast.core.HazelcastException;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.AssignmentCodec;
import dev.trimtab.link.message.Assignments;
import dev.trimtab.link.message.SignedMessage;
import dev.trimtab.operations.status.LargeInstallation;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the signed assignment of each vantage, on every change and periodically, because the map may be lost or
 * overwritten. Only one of several controllers publishes. If vantages share names, the names are divided among the live
 * vantages. Controllers accept reports on any possible division, so they do not have to agree on which vantages are
 * live.
 *
 * <p>Names are divided, not targets: an agent that probed only one CDN would take its outage for a fault of its own
 * network. Each agent remains a vantage with its own key. A controller calculates all divisions itself, because an
 * assignment that it read from the cluster could be an old one that an attacker has sent again.
 *
 * <p>If agents shared one key, every message would need a second name for epochs, sequence numbers and certificates. They
 * cannot agree on a division themselves, because agents do not trust each other.
 */
public final class AssignmentPublisher implements AutoCloseable {
    /** Reports in transit may refer to an assignment that has just been replaced. */
    static final int DIGESTS_KEPT = 3;

    /** An overwritten assignment is restored after this time at the latest. */
    static final long REPUBLISH_SECONDS = 5;

    /** How often to check which agents are live. */
    static final long LIVE_EVERY_MILLIS = 100;

    /** With a longer pause between two of these checks, this process was stopped or overloaded, and reports may wait unread. */
    private static final Duration STALLED_FROM = Duration.ofSeconds(1);

    /** Up to this many checks, all possible assignments of an agent are calculated while its report waits. */
    static final int SEARCHED_AT_ONCE_MAX = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(AssignmentPublisher.class);

    private final ClusterMember member;
    private final PrivateKey key;
    private final InstantSource clock;
    private final BooleanSupplier isPublisher;
    private final Predicate<TargetId> isNew;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("assignments").daemon().factory());
    /** A thread of its own, because a search must not delay the replacement of a lost agent. It drops tasks once it is closed. */
    private final ExecutorService search = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().name("assignment-search").daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    /** Each agent has at most one search, whatever it reports. */
    private final Set<VantageId> searched = ConcurrentHashMap.newKeySet();
    /** Of the last configurations, the newest first. */
    private volatile List<Assignments> kept = List.of();

    private volatile Map<VantageId, Sealed> sealed = Map.of();
    private volatile Optional<String> trouble = Optional.empty();
    private volatile Supplier<Map<VantageId, Instant>> reportTimes = Map::of;
    // The fields below are guarded by this object's lock.
    private final LiveAgents vantages = new LiveAgents();
    private Optional<Spec> current = Optional.empty();
    private Set<VantageId> live = Set.of();
    private long watchedNanos = System.nanoTime();
    /** By position among all targets. */
    private BitSet newTargets = new BitSet();
    /** During an upgrade, another controller may not understand reports on all assignments of this version. */
    private Assignments.Level level = Assignments.Level.FIRST_VERSION;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Sealed(String digest, byte[] bytes) {}

    /**
     * @param key the controller's own Ed25519 key
     * @param isPublisher whether this controller publishes for its cluster; see {@link PeerControllers#isPublisher}
     * @param isNew whether no earlier version has steered a target; false as long as that is unknown
     */
    public AssignmentPublisher(
            ClusterMember member,
            PrivateKey key,
            InstantSource clock,
            BooleanSupplier isPublisher,
            Predicate<TargetId> isNew) {
        this.member = member;
        this.key = key;
        this.clock = clock;
        this.isPublisher = isPublisher;
        this.isNew = isNew;
    }

    /** Publishes the configuration's assignments now and periodically. */
    public void start(Spec spec) {
        take(spec);
        thread.scheduleWithFixedDelay(
                new RepeatedTask("publishing assignments", () -> {
                    watchVersions();
                    publish();
                }),
                REPUBLISH_SECONDS,
                REPUBLISH_SECONDS,
                TimeUnit.SECONDS);
        thread.scheduleWithFixedDelay(
                new RepeatedTask("checking which agents are live", this::watchLive),
                LIVE_EVERY_MILLIS,
                LIVE_EVERY_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    /** Sets the source of the newest report times, which show which agents are live. */
    public void connect(Supplier<Map<VantageId, Instant>> newest) {
        reportTimes = newest;
    }

    /** Takes over a new configuration. */
    public synchronized void take(Spec spec) {
        Instant now = clock.instant();
        current = Optional.of(spec);
        newTargets = newTargets(spec);
        level = understood();
        Assignments next = new Assignments(spec, isNew, kept.stream().findFirst());
        Assignments first = kept.stream().filter(next::sameAs).findFirst().orElse(next);
        kept = Stream.concat(Stream.of(first), kept.stream())
                .distinct()
                .limit(DIGESTS_KEPT)
                .toList();
        vantages.large(LargeInstallation.is(spec.names().size()));
        vantages.take(spec.vantages().keySet(), settlingTime(spec), now);
        live = vantages.at(now, reportTimes.get());
        seal(spec);
    }

    /**
     * How long a returning agent needs until its probes have a result. Until then, the others keep probing in its
     * place.
     */
    private static Duration settlingTime(Spec spec) {
        return spec.names().values().stream()
                .map(name -> name.detect().interval().multipliedBy(name.detect().rise() + 2L))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    private BitSet newTargets(Spec spec) {
        BitSet found = new BitSet();
        int position = 0;
        for (NameSpec name : spec.names().values()) {
            for (TargetSpec target : name.targets()) {
                found.set(position++, isNew.test(new TargetId(name.name(), target.cdn())));
            }
        }
        return found;
    }

    /**
     * A controller can start while the store, which knows the targets of earlier versions, is unavailable, and beside
     * controllers of an earlier version.
     */
    synchronized void watchVersions() {
        current.filter(spec -> !newTargets(spec).equals(newTargets) || understood() != level)
                .ifPresent(this::take);
    }

    private Assignments.Level understood() {
        if (member.members() == 0) {
            return level;
        }
        if (member.allHave(ClusterConfig.DIVIDES_AMONG_TEAMS)) {
            return Assignments.Level.TEAMS;
        }
        return member.allHave(ClusterConfig.PROBES_SORRY_PAGES)
                ? Assignments.Level.SORRY_PAGES
                : Assignments.Level.FIRST_VERSION;
    }

    /** Divides the names again when an agent failed or returned. */
    private synchronized void watchLive() {
        if (!kept.getFirst().shared()) {
            return;
        }
        Map<VantageId, Instant> newest = reportTimes.get();
        Instant now = clock.instant();
        if (LiveAgents.allSilent(now, newest)) {
            vantages.awaitReports(now);
        } else if (System.nanoTime() - watchedNanos > STALLED_FROM.toNanos()) {
            vantages.awaitReportsOnce(now);
        }
        watchedNanos = System.nanoTime();
        Set<VantageId> next = vantages.at(now, newest);
        if (!next.equals(live)) {
            LOG.info("Live agents changed to {} from {}: dividing the shared names among them again", next, live);
            live = next;
            seal(current.orElseThrow());
        }
    }

    /** An agent that cannot take over all names of its lost neighbours keeps probing its own. */
    private void seal(Spec spec) {
        Assignments assignments = kept.getFirst();
        Set<VantageId> all = spec.vantages().keySet();
        Map<VantageId, Sealed> fresh = new TreeMap<>();
        List<VantageId> overloaded = new ArrayList<>();
        for (VantageId vantage : all) {
            Optional<Sealed> wanted = assignments.of(vantage, live, level).flatMap(this::seal);
            if (wanted.isEmpty()) {
                overloaded.add(vantage);
            }
            wanted.or(() -> assignments.of(vantage, all, level).flatMap(this::seal))
                    .or(() -> Optional.ofNullable(sealed.get(vantage)))
                    .ifPresent(one -> fresh.put(vantage, one));
        }
        sealed = fresh;
        trouble = overloaded.stream()
                .findFirst()
                .map(vantage -> "Some targets are not probed: the assignment of agent " + vantage
                        + (overloaded.size() == 1 ? "" : " and of " + (overloaded.size() - 1) + " more")
                        + " would exceed " + AssignmentCodec.CHECKS_MAX + " checks or "
                        + (SignedMessage.PAYLOAD_BYTES_MAX >> 20)
                        + " MiB. Set detect.replicas, and run more agents in each network.");
        trouble.ifPresent(LOG::error);
        thread.execute(new RepeatedTask("publishing assignments", this::publish));
        listeners.forEach(Runnable::run);
    }

    /** Empty when it is too large. An unchanged assignment keeps its bytes, so that it is not sent again. */
    private Optional<Sealed> seal(Assignment assignment) {
        return Optional.ofNullable(sealed.get(assignment.vantage()))
                .filter(before -> before.digest().equals(assignment.digest()))
                .or(() -> Optional.of(AssignmentCodec.encode(assignment))
                        .filter(payload -> payload.length <= SignedMessage.PAYLOAD_BYTES_MAX)
                        .map(payload -> new Sealed(
                                assignment.digest(),
                                SignedMessage.seal(
                                        key, SignedMessage.Kind.ASSIGNMENT, "controller", clock.instant(), payload))));
    }

    /** Why some agents do not get all their checks; empty when they do. */
    public Optional<String> trouble() {
        return trouble;
    }

    /** The signed assignment of an agent, for delivery through the gateway. */
    Optional<byte[]> sealed(VantageId vantage) {
        return Optional.ofNullable(sealed.get(vantage)).map(Sealed::bytes);
    }

    /** Adds a listener that is called after each change of assignments. It must not block. */
    void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * The assignment that a report refers to, if it belongs to one of the last {@link #DIGESTS_KEPT} configurations. Event loops call
     * this. So with many checks, an assignment that only another controller has sent is searched in the background, and found for
     * a later report.
     */
    public Optional<Assignment> assignment(VantageId vantage, String digest) {
        List<Assignments> last = kept;
        Optional<Assignment> found = first(last, one -> one.inUse(vantage, digest))
                .or(() -> first(last, one -> isSmall(one) ? one.possible(vantage, digest) : Optional.empty()));
        if (found.isEmpty() && !last.stream().allMatch(AssignmentPublisher::isSmall) && searched.add(vantage)) {
            search.execute(new RepeatedTask("searching the assignment of a report", () -> {
                try {
                    first(kept, one -> one.possible(vantage, digest))
                            .ifPresent(one -> LOG.debug("found assignment {} of agent {}", digest, vantage));
                } finally {
                    searched.remove(vantage);
                }
            }));
        }
        return found;
    }

    private static boolean isSmall(Assignments assignments) {
        return assignments.size() <= SEARCHED_AT_ONCE_MAX;
    }

    private static Optional<Assignment> first(List<Assignments> all, Function<Assignments, Optional<Assignment>> find) {
        return all.stream().flatMap(one -> find.apply(one).stream()).findFirst();
    }

    @Override
    public void close() {
        thread.shutdownNow();
        search.shutdownNow();
    }

    void publish() {
        if (!isPublisher.getAsBoolean()) {
            return;
        }
        Map<VantageId, Sealed> now = sealed;
        now.forEach((vantage, one) -> {
            try {
                member.assignments().set(vantage.value(), one.bytes());
            } catch (HazelcastException | IllegalStateException notPublished) {
                LOG.warn(
                        "Cannot publish the assignment of agent {}; retrying in {} s: {}",
                        vantage,
                        REPUBLISH_SECONDS,
                        notPublished.toString());
            }
        });
        removeUnknown(now.keySet());
    }

    private void removeUnknown(Set<VantageId> vantages) {
        try {
            member.keepOnly(
                    ClusterMember.ASSIGNMENTS,
                    vantages.stream().map(VantageId::value).collect(Collectors.toSet()));
        } catch (HazelcastException | IllegalStateException notNow) {
            LOG.debug("cannot remove unknown assignments: {}", notNow.toString());
        }
    }
}
