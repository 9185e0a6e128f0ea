package dev.trimtab.agent;

import dev.trimtab.agent.probe.UserLookup.Result;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.AnswerLayout;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.ResolverView;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Check;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries this agent's own resolver for the steered names. Each name is queried again when its TTL has expired, so
 * that a change is noticed when users of this network get it.
 */
final class ResolverWatch implements AutoCloseable {
    /** Delay between the first queries of two names. */
    static final Duration SPREAD = Duration.ofMillis(20);

    /** Shortest time between two queries of a name, however short its TTL. */
    static final Duration INTERVAL_MIN = Duration.ofSeconds(1);

    /** Longest time between two queries of a name: resolvers do not always report the true remaining TTL. */
    static final Duration INTERVAL_MAX = Duration.ofSeconds(60);

    /** Concurrent queries. A resolver that has to ask other servers may be slow. */
    private static final int CONCURRENT_QUERIES = 4;

    /** Delay after an answer without records: an overloaded resolver must not be queried at once. */
    static final Duration RETRY_AFTER_NO_RECORDS = Duration.ofSeconds(5);

    private static final Duration RETRY_AFTER_NO_ANSWER = Duration.ofSeconds(10);

    /** An answer that could not be refreshed for this long is discarded, because the current answer is unknown. */
    static final Duration STALE_AFTER = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(ResolverWatch.class);

    private final BiFunction<SteeredName, RecordType, Result> lookup;
    private final ScheduledThreadPoolExecutor timer = Timers.several("resolver-watch", CONCURRENT_QUERIES);
    private Assigned assigned =
            new Assigned(List.of(), new AnswerLayout(List.of()), List.of(), new byte[0], new long[0]);

    /**
     * The names that are watched now. Queries of an earlier assignment compare it by identity and stop.
     *
     * @param targets for each name, in order: the DNS answer of each of its CDNs, empty where no check contains it
     * @param fresh until when each answer is valid, in {@link System#nanoTime}
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared; guarded by the lock of ResolverWatch
    private record Assigned(
            List<CheckId> checks,
            AnswerLayout order,
            List<List<Optional<Answer>>> targets,
            byte[] answers,
            long[] fresh) {}

    ResolverWatch(BiFunction<SteeredName, RecordType, Result> lookup) {
        this.lookup = lookup;
    }

    /** Watches the names of this assignment from now on. Known answers of unchanged names are kept. */
    synchronized void assign(Assignment assignment) {
        List<CheckId> checks = assignment.ids();
        AnswerLayout order = new AnswerLayout(checks);
        List<List<Optional<Answer>>> targets = targets(assignment, order);
        Assigned before = assigned;
        if (checks.equals(before.checks()) && targets.equals(before.targets())) {
            return;
        }
        byte[] answers = new byte[order.names().size()];
        long[] until = new long[answers.length];
        for (int place = 0; place < answers.length; place++) {
            int old = before.order().place(order.names().get(place));
            boolean same = old >= 0
                    && before.order().cdns(old).equals(order.cdns(place))
                    && before.targets().get(old).equals(targets.get(place));
            answers[place] = same ? before.answers()[old] : ResolverView.UNSEEN;
            until[place] = same ? before.fresh()[old] : 0;
        }
        Assigned fresh = new Assigned(checks, order, targets, answers, until);
        assigned = fresh;
        for (int place = 0; place < answers.length; place++) {
            int at = place;
            Timers.after(timer, SPREAD.multipliedBy(place), () -> query(fresh, at));
        }
    }

    private static List<List<Optional<Answer>>> targets(Assignment assignment, AnswerLayout order) {
        TreeMap<SteeredName, TreeMap<CdnId, Answer>> known = new TreeMap<>();
        for (Check check : assignment.checks()) {
            if (check.kind() != ProbeKind.PINNED && check.kind() != ProbeKind.VENDOR_STATUS) {
                known.computeIfAbsent(check.id().target().name(), any -> new TreeMap<>())
                        .put(check.id().target().cdn(), check.answer());
            }
        }
        List<List<Optional<Answer>>> targets = new ArrayList<>();
        for (int place = 0; place < order.names().size(); place++) {
            TreeMap<CdnId, Answer> ofName = known.getOrDefault(order.names().get(place), new TreeMap<>());
            targets.add(order.cdns(place).stream()
                    .map(cdn -> Optional.ofNullable(ofName.get(cdn)))
                    .toList());
        }
        return targets;
    }

    @SuppressWarnings("ReferenceEquality") // compares identity on purpose
    private void query(Assigned of, int place) {
        synchronized (this) {
            if (of != assigned) {
                return;
            }
        }
        Result result;
        try {
            result = lookup.apply(
                    of.order().names().get(place), type(of.targets().get(place)));
        } catch (RuntimeException unreadable) {
            LOG.warn(
                    "cannot read the resolver's answer for {}: {}",
                    of.order().names().get(place),
                    unreadable.toString());
            result = new Result.NoAnswer();
        }
        Duration next = next(result);
        synchronized (this) {
            of.answers()[place] = (byte) code(result, of.targets().get(place));
            of.fresh()[place] = System.nanoTime() + next.plus(STALE_AFTER).toNanos();
        }
        Timers.after(timer, next, () -> query(of, place));
    }

    private static RecordType type(List<Optional<Answer>> targets) {
        return targets.stream().flatMap(Optional::stream).anyMatch(Answer.Cname.class::isInstance)
                ? RecordType.CNAME
                : RecordType.ADDRESS;
    }

    private static Duration next(Result result) {
        return switch (result) {
            case Result.Answered answered -> {
                Duration left = answered.ttl().compareTo(INTERVAL_MIN) < 0 ? INTERVAL_MIN : answered.ttl();
                yield left.compareTo(INTERVAL_MAX) > 0 ? INTERVAL_MAX : left;
            }
            case Result.NoRecords noRecords -> RETRY_AFTER_NO_RECORDS;
            case Result.NoAnswer noAnswer -> RETRY_AFTER_NO_ANSWER;
        };
    }

    /** The answer in the encoding of reports. */
    static int code(Result result, List<Optional<Answer>> targets) {
        return switch (result) {
            case Result.NoAnswer noAnswer -> ResolverView.UNSEEN;
            case Result.NoRecords noRecords -> ResolverView.NOTHING;
            case Result.Answered answered -> {
                for (int cdn = 0; cdn < targets.size(); cdn++) {
                    if (targets.get(cdn)
                            .filter(target -> matches(answered.answer(), target))
                            .isPresent()) {
                        yield ResolverView.of(cdn);
                    }
                }
                // At a zone apex a provider flattens a CNAME into addresses, which do not show the CDN they belong to.
                boolean flattened = answered.answer() instanceof Answer.Addresses
                        && targets.stream().flatMap(Optional::stream).anyMatch(Answer.Cname.class::isInstance);
                boolean whole = targets.stream().allMatch(Optional::isPresent);
                yield flattened || !whole ? ResolverView.UNSEEN : ResolverView.OTHER;
            }
        };
    }

    /** A server may return some of a target's addresses. */
    private static boolean matches(Answer seen, Answer target) {
        return (seen instanceof Answer.Addresses addresses && target instanceof Answer.Addresses whole)
                ? whole.list().containsAll(addresses.list())
                : seen.equals(target);
    }

    /** The answers for the next report. */
    synchronized ResolverView view() {
        long now = System.nanoTime();
        byte[] answers = assigned.answers().clone();
        boolean silent = true;
        for (int place = 0; place < answers.length; place++) {
            if (answers[place] != ResolverView.UNSEEN && assigned.fresh()[place] - now < 0) {
                answers[place] = ResolverView.UNSEEN;
            }
            silent &= answers[place] == ResolverView.UNSEEN;
        }
        return silent ? ResolverView.NONE : new ResolverView(assigned.checks(), answers);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
