/**
 * IBM NS1 Connect by its REST API.
 *
 * <p>NS1's rules, from its page "API rate limiting" (read 2026-12) and answers that were recorded in 2015: an account
 * has 300 changes at once and then one a second, 100 creations and then one in two seconds, and 900 reads and then
 * three a second. A call changes one record, and a record is never created twice. A record with an unknown country is
 * refused; continents are sent as lists of countries, as octoDNS does.
 *
 * <p>The mark is the record's note, because a TXT record would double the calls and change at another moment. A record
 * counts as absent only by a list that was requested after the question. Reads from memory are at most an hour old, and
 * a write always reads the record first. For two minutes after a write, reads go to NS1, because a paused leader could
 * still write. AAAA is written after A, and is deleted alone when no target has IPv6. Data feeds could move many names
 * in one call, but each answer needs a paid feed. Linked records would share one mark.
 *
 * <p>NS1's {@code ALIAS} would allow host names at the apex, but is not written. HTTP 404 with a message that is not
 * NS1's never counts as an absence.
 *
 * <p>A real account must still confirm the allowances, the countries in {@code /metatypes/geo}, and the filter {@code
 * weighted_sticky}. Tests compare the simulated API with Lexicon 3.11 and with the calls of octoDNS and external-dns.
 *
 * <p>One mark for the zone could not order writes, because none is conditional.
 */
@NullMarked
package dev.trimtab.provider.ns1;

import org.jspecify.annotations.NullMarked;
