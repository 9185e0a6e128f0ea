package dev.trimtab.provider.powerdns;

import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.batch.SharedWork;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Limits parallel writes. They run in parallel until the server fails one of several with HTTP 500: with SQLite,
 * PowerDNS fails all parallel writers but one ("database is locked"), and each would be repeated a second later. From
 * then on this process sends one write at a time.
 */
final class WriteConcurrency {
    private static final int SERVER_ERROR = 500;

    private final SharedWork turn = new SharedWork();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicLong started = new AtomicLong();
    private volatile boolean sequential;

    /** Sends one write within the time limit. A write that has to wait longer than that is not sent. */
    Result<String> write(CallContext context, Supplier<Result<String>> send) {
        Duration timeout = context.left();
        return sequential
                ? turn.run(context, shared -> context.left().toMillis() > 0 ? send.get() : notSent(timeout))
                        .orElseGet(() -> notSent(timeout))
                : sendInParallel(send);
    }

    private Result<String> sendInParallel(Supplier<Result<String>> send) {
        int others = running.getAndIncrement();
        long number = started.incrementAndGet();
        try {
            Result<String> exchange = send.get();
            boolean alone = others == 0 && started.get() == number;
            if (!alone
                    && exchange.failure()
                            .filter(why -> why.status() == SERVER_ERROR)
                            .isPresent()) {
                sequential = true;
            }
            return exchange;
        } finally {
            running.decrementAndGet();
        }
    }

    private static Result<String> notSent(Duration timeout) {
        return Result.failed(
                Kind.NOT_SENT, "not sent: it waited " + timeout.toMillis() + " ms for other writes to this provider");
    }
}
