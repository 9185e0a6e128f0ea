package dev.trimtab.core.port;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import java.util.function.BooleanSupplier;

/**
 * Runs writes: one at a time for each name at each provider, otherwise in parallel, so that a slow write delays no
 * other.
 */
public interface WriteLanes {
    /** Starts a write, unless one of the same lane is running or there is no capacity. Returns whether it started. */
    boolean start(ProviderId provider, SteeredName name, Urgency urgency, Runnable write);

    /**
     * Starts a write like {@link #start}, or as soon as there is capacity before the next round has ended. The caller offers it again
     * in each round until it has run, and the newest offer counts. By default, no offer waits.
     *
     * @param valid asked when an offer has waited; it runs only if that is still true
     */
    default void offer(ProviderId provider, SteeredName name, Urgency urgency, BooleanSupplier valid, Runnable write) {
        start(provider, name, urgency, write);
    }

    /** Lets the offer in a lane wait for one more round, because this one had no time for its name. */
    default void repeat(ProviderId provider, SteeredName name) {}

    /** Drops the offer that waits in a lane. */
    default void withdraw(ProviderId provider, SteeredName name) {}

    /** Drops all offers that wait. */
    default void withdrawAll() {}

    /**
     * Starts to query the name servers of a name, unless this is running already or too many queries are. Returns
     * whether it started. Uses no capacity of writes.
     */
    boolean verify(ProviderId provider, SteeredName name, Runnable asking);

    /**
     * Starts a request to the gate of an origin, unless one is running. Returns whether it started. Uses no capacity of
     * providers.
     */
    boolean ask(CdnId gate, Runnable asking);

    /** Order in which writes get capacity. */
    enum Urgency {
        /** The first attempts to move users off a failing target. */
        OUTAGE,
        /** Any other plan that users wait for: it has reserved capacity. */
        FAILOVER,
        /** A plan that the provider does not have yet. */
        NEWS,
        /** A read of the present records. It leaves capacity for new plans. */
        ROUTINE
    }
}
