/**
 * Akamai Global Traffic Management: a steered name is a property of a domain. Start at {@code AkamaiGtmProvider}.
 *
 * <p>Akamai's rules, from the GTM API (2025-06-11, 2026-12) and its Terraform provider 10.2: each change makes a new
 * version of the domain, which is served minutes later or refused as a whole. Names of properties must be host names,
 * so ours have no underscore; older ones with {@code _trimtab-to} stay in use. Akamai warns against parallel changes,
 * and against an alias to a property that is not served everywhere. So a name switches to its regions only after the
 * domain was {@code COMPLETE}. Akamai recommends disabling a target instead of removing it. It publishes no rate limit,
 * but its gateway answers bursts with {@code IPBLOCK-BURST}.
 *
 * <p>Writing the whole domain would move all names in two calls, but undo the changes of others. The mark is in the
 * comment, so that it changes with the shares. The comment also lists all regions that ever had a property, so that
 * they can be retired. A copied property has our mark, too, but counts only if its name is configured. {@code
 * weighted-hashed} is kept where an operator has set it; it is not the default, because its accuracy with small weights
 * is not documented. Above about 4,000 properties, their list exceeds the 4 MiB that are read.
 *
 * <p>Not used: CIDR maps, which would give regions by networks, and the IP version selector, which would give targets
 * with addresses. Data centers are configured for each CDN and region, because GTM reports by data center.
 *
 * <p>A real account must still show that a {@code static} property with one TXT record is accepted, that the default
 * data center for maps is 5400, and how long {@code COMPLETE} takes. The simulated API follows Akamai's Go client and
 * OpenAPI document, of which {@code TRIMTAB_AKAMAI_SPEC} names your copy. That document ends at media type 1.5, while
 * Akamai's pages and clients use 1.6. Its schema for creating the default data center contradicts its own example, so
 * this call is not compared.
 *
 * <p>A write relies on a read of up to 5 s before, because another read of each property would double the calls of a
 * large failover.
 */
@NullMarked
package dev.trimtab.provider.akamai;

import org.jspecify.annotations.NullMarked;
