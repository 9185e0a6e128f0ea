package dev.trimtab.provider.batch;

import dev.trimtab.core.records.WriteResult;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Deadline;
import dev.trimtab.provider.batch.RequestBatcher.PendingRequest;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Writes to one zone, one batch at a time. A batch contains all waiting names, failovers first.
 *
 * @param <W> the changes of one name
 */
public abstract class BatchWriter<W> {
    /** A failover that arrives while others wait for a rate limit is noticed within this time. */
    private static final Duration TICK = Duration.ofMillis(50);

    private final RequestBatcher<W, WriteResult> batcher = new RequestBatcher<>(this::process);

    // ---- a vendor's part ----

    /** Number of these writes, from the first one on, that fit into one batch. */
    protected abstract int fitting(List<PendingRequest<W, WriteResult>> inOrder);

    /** Time until the first of these writes may be sent. */
    protected Duration pause(List<PendingRequest<W, WriteResult>> inOrder) {
        return Duration.ZERO;
    }

    /** Writes a group of names until each of them has a result. */
    protected abstract void settle(List<PendingRequest<W, WriteResult>> group, CallContext context);

    /** A batch ended without a result, so it may have been applied. */
    protected void interrupted() {}

    // ---- the frame ----

    /** Writes a name's changes, together with other waiting names, if its records are still as they were read. */
    public final WriteResult write(W write, CallContext context) {
        return batcher.submit(write, context).orElseGet(ApiClient.NO_TIME::notWritten);
    }

    /** Runs a separate write, never at the same time as a batch. */
    protected final WriteResult writeAlone(Duration timeout, Function<CallContext, Result<?>> write) {
        CallContext context = CallContext.of(batcher::highestPriority, timeout);
        return batcher.runExclusively(timeout, () -> write.apply(context).written())
                .orElseGet(ApiClient.NO_TIME::notWritten);
    }

    private void process(List<PendingRequest<W, WriteResult>> waiting) {
        List<PendingRequest<W, WriteResult>> inOrder = inOrder(waiting);
        while (!inOrder.isEmpty()) {
            PendingRequest<W, WriteResult> first = inOrder.get(0);
            Duration pause = pause(inOrder);
            if (pause.isZero()) {
                break;
            }
            if (pause.compareTo(first.left().dividedBy(2)) > 0
                    || !Deadline.pause(pause.compareTo(TICK) < 0 ? pause : TICK)) {
                refuse(first, pause);
                return;
            }
            // More urgent names may have arrived.
            inOrder = inOrder(batcher.pending());
        }
        List<PendingRequest<W, WriteResult>> taken = inOrder.stream()
                .limit(Math.max(1, fitting(inOrder)))
                .filter(PendingRequest::claim)
                .toList();
        try {
            Duration least = taken.stream()
                    .map(PendingRequest::left)
                    .min(Comparator.naturalOrder())
                    .orElse(Duration.ZERO);
            settle(taken, CallContext.of(batcher::highestPriority, least));
        } finally {
            if (taken.stream().anyMatch(PendingRequest::open)) {
                interrupted();
                all(taken, new WriteResult.InDoubt("the batch of " + taken.size() + " names was interrupted"));
            }
        }
    }

    /** The names that have enough time left, failovers first. */
    private List<PendingRequest<W, WriteResult>> inOrder(List<PendingRequest<W, WriteResult>> waiting) {
        waiting.stream().filter(PendingRequest::shortOfTime).forEach(one -> refuse(one, ApiFailure.RETRY_AFTER));
        return waiting.stream()
                .filter(PendingRequest::open)
                .sorted(Comparator.comparing(PendingRequest::priority))
                .toList();
    }

    private static <W> void refuse(PendingRequest<W, WriteResult> one, Duration pause) {
        if (one.claim()) {
            one.answer(new WriteResult.Throttled(
                    pause.compareTo(ApiFailure.RETRY_AFTER) > 0 ? pause : ApiFailure.RETRY_AFTER, true));
        }
    }

    /** Number of elements, from the first one on, whose sizes together do not exceed a limit. */
    public static <X> int fitting(List<X> inOrder, ToIntFunction<X> size, int most) {
        int sum = 0;
        for (int i = 0; i < inOrder.size(); i++) {
            sum += size.applyAsInt(inOrder.get(i));
            if (sum > most) {
                return i;
            }
        }
        return inOrder.size();
    }

    protected static <W> List<W> writes(List<PendingRequest<W, WriteResult>> some) {
        return some.stream().map(PendingRequest::request).toList();
    }

    protected static <W> void all(List<PendingRequest<W, WriteResult>> some, WriteResult result) {
        some.forEach(one -> one.answer(result));
    }

    /**
     * The service refused a group because of the records of unknown names: writes both halves separately, so that these
     * do not block the others.
     */
    protected final void divide(List<PendingRequest<W, WriteResult>> refused, ApiFailure why, CallContext context) {
        if (refused.size() == 1) {
            all(refused, why.written());
            return;
        }
        settle(refused.subList(0, refused.size() / 2), context);
        settle(refused.subList(refused.size() / 2, refused.size()), context);
    }

    /**
     * Sets the result of the writes whose records cannot be read, or differ from those on which they are based.
     *
     * @param now the present records of each
     */
    protected static <W, X> void answerChanged(
            List<PendingRequest<W, WriteResult>> some,
            List<Result<X>> now,
            BiPredicate<W, X> same,
            Function<X, String> text) {
        for (int i = 0; i < some.size(); i++) {
            PendingRequest<W, WriteResult> one = some.get(i);
            switch (now.get(i)) {
                case Result.Failure(ApiFailure why) -> one.answer(why.notWritten());
                case Result.Success(X held) -> {
                    if (!same.test(one.request(), held)) {
                        one.answer(new WriteResult.Conflict(text.apply(held)));
                    }
                }
            }
        }
    }
}
