/**
 * Cloudflare: plain DNS records, and Load Balancing with weights and regions.
 *
 * <p>These are two provider types, because their objects, rights and guarantees differ, and validation must know the
 * capabilities from the type alone. A load balancer takes precedence over plain records of the same name, so an
 * adoption can move a name between them.
 *
 * <p>Cloudflare's rules, from its pages "DNS records", "Batch record changes", "Load Balancing limitations", "DNS FAQ"
 * (read 2026-12), "Rate limits" and "Proxy status" (2026-04): a batch is one transaction, deletions first, and record
 * IDs are never reused. So deleting the zone's mark by its ID makes a batch conditional. The very first mark always has
 * the same content, and a second identical record is refused. An edit by hand between read and write is still
 * overwritten. An adoption that changes the type can leave a name without an answer for a moment. Code 10000 answers a
 * wrong token, a wrong zone ID, and sometimes a valid token while many records change, so it is tried once more.
 *
 * <p>A full zone refuses new records with code 81045; changes in place still work. A record of ours that somebody has
 * set to proxied is set back.
 *
 * <p>Load balancers answer an empty set of weights evenly. {@code region_pools} has no weights, and Cloudflare's own
 * regions divide continents, so regions are {@code pool_sets} with lists of countries. {@code location_strategy} is
 * documented only for the policy {@code geo}. One pool with a weighted origin for each CDN would need a call for each
 * region.
 *
 * <p>Three assumptions need a real account. A batch that deletes a missing ID must be refused and apply nothing;
 * otherwise a late write can succeed once. {@code dns_records/usage} must return {@code record_quota} and {@code
 * record_usage}. A pool must keep {@code flatten_cname: false}. Tests compare the simulated API with npm {@code
 * cloudflare} 7.3.0 and with the calls of octoDNS and external-dns.
 *
 * <p>A TXT mark for each name would need three record changes instead of one, and so three times the calls. One zone
 * can have a provider of each type, if each name belongs to only one of them. A failover of 1,000 load balancers uses
 * nearly all of the 1,200 calls of five minutes.
 */
@NullMarked
package dev.trimtab.provider.cloudflare;

import org.jspecify.annotations.NullMarked;
