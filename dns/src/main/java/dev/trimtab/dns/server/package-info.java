/**
 * The embedded DNS server, which answers for the steered names of one zone.
 *
 * <p>It parses queries itself and encodes records in advance, because objects and event loops for each packet cost more
 * than the answer. Tests send the parser half a million random and altered packets. A UDP answer is at most ten times
 * the size of its query and 1,232 bytes, which limits amplification. ANY gets one record set (RFC 8482). A zone whose
 * file is missing or damaged answers SERVFAIL for unknown names, so that resolvers ask the next server and cache no
 * absence.
 *
 * <p>Native epoll with batches is not used, because it needs a dependency for each platform.
 */
@NullMarked
package dev.trimtab.dns.server;

import org.jspecify.annotations.NullMarked;
