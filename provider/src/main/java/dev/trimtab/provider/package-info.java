/**
 * Adapters for the DNS providers that this build can write to.
 *
 * <p>All adapters map faults in the same way. Without a connection nothing was sent, so the write is rejected. After a
 * lost answer, HTTP 5xx or an answer of another server (a proxy, a login page), a write is in doubt and a read is
 * unreadable, never an absence. A rate limit gives a pause: the one that the service names, a minute at most, or else 2
 * s (5 s at Azure and Akamai).
 * A refused key is {@code WRONG_KEY}, an unknown zone {@code WRONG_ZONE}. A write of several calls that stops
 * halfway is in doubt, and is completed after the next read.
 *
 * <p>{@code DnsProviderContract} and {@code WireContract} test this through a relay that breaks connections. Each
 * vendor's {@code *FaultsTest} tests the rest. The package of each vendor names the rules that it relies on.
 *
 * <p>Another program can write at a name between our read and our write. With a conditional write this is a conflict,
 * and its records stay. Without one, records of the same type are overwritten.
 */
@NullMarked
package dev.trimtab.provider;

import org.jspecify.annotations.NullMarked;
