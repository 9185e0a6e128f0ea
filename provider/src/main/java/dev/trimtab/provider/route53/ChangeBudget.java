package dev.trimtab.provider.route53;

import dev.trimtab.config.ProviderSettings;
import dev.trimtab.core.port.Priority;
import dev.trimtab.provider.adapter.CallBudget;
import dev.trimtab.provider.adapter.TokenBucket;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;

/**
 * The record changes that an account may make: many at once after a pause, then a steady rate. Route 53 counts them for
 * all zones of an account, and refuses a batch with more changes than are left. Some are reserved for failovers.
 */
final class ChangeBudget extends TokenBucket {
    /**
     * Changes that are made at once after a pause. The service accepts 1,500, but counts them when they arrive, so its
     * count can be a second behind.
     */
    static final int AT_ONCE = 1_400;

    /** Usual rate of the service. AWS raises it on request. */
    static final int PER_SECOND = ProviderSettings.defaultNumber("route53", "changesPerSecond");

    /** The rest allows the largest batch at once. */
    private static final int RESERVED = AT_ONCE - Route53Batch.ELEMENTS_MAX;

    /** Providers of one account share their call budget. */
    private static final Map<CallBudget, ChangeBudget> BY_ACCOUNT = Collections.synchronizedMap(new WeakHashMap<>());

    ChangeBudget(int perSecond, LongSupplier nanos) {
        super(AT_ONCE, RESERVED, Duration.ofSeconds(1).dividedBy(perSecond), nanos);
    }

    static ChangeBudget of(CallBudget account, int perSecond) {
        ChangeBudget budget = BY_ACCOUNT.computeIfAbsent(account, any -> new ChangeBudget(perSecond, System::nanoTime));
        budget.resize(AT_ONCE, RESERVED, Duration.ofSeconds(1).dividedBy(perSecond));
        return budget;
    }

    /** Once failovers have spent most of their reserve, more names than the changes of a second would only run out of time. */
    int namesAtOnce() {
        return free(Priority.FAILOVER) < RESERVED / 2
                ? Math.toIntExact(Duration.ofSeconds(1).dividedBy(step()))
                : Integer.MAX_VALUE;
    }

    /** Time until this many changes may be sent. */
    Duration wait(int changes, Priority priority) {
        return step().multipliedBy(Math.max(0, changes - free(priority)));
    }

    /**
     * The service has refused a batch. It does not say whether because of its changes or because of too many calls. For
     * a large batch, others have probably used the account's changes, so the next one is smaller.
     */
    void refused(int changes) {
        if (changes > PER_SECOND) {
            setLeft(Math.min(free(Priority.FAILOVER), changes / 2));
        }
    }
}
