/**
 * Amazon Route 53: weighted records, written in atomic batches that also replace a mark of the zone.
 *
 * <p>AWS' rules, from its pages on quotas (read 2026-12) and throttling (2026-07-30): a batch has at most 1,000 records
 * and 32,000 characters, a set identifier 128 characters, and a name and type 100 records. A deletion needs the exact
 * values. Weights that are all zero are answered evenly. Records for the countries BV, CX, EH and HM are refused.
 * Throttling names no pause. A protected record set refuses every change
 * (https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/rrset-protection.html).
 *
 * <p>The mark of a name is in its set identifiers, because a TXT record for each name would double the changes of a
 * failover. UPSERT is not used: it counts twice and overwrites anything. A name without records has nothing to delete,
 * so the zone's mark closes that gap. Test writes leave this mark alone, or every earlier read would be outdated. One
 * gap remains: a foreign record that appears between read and write is found only when the name is read back.
 *
 * <p>Two installations can share a zone; each sometimes makes the other read again.
 *
 * <p>The records of a name can have weights or locations, not both, so regions use aliases to {@code
 * REGION._trimtab-to.NAME}. Traffic policies would cost a monthly price for each name. CIDR collections cannot be
 * combined with locations, so there are no regions by networks.
 *
 * <p>Two assumptions need a real account, and docs/examples/try-route53.sh tests them. A batch
 * that deletes a missing record must be refused as a whole; compare-and-set depends on this. A batch may delete the
 * only target of an alias and create another; regions and the apex depend on this. The simulated API checks the changes
 * of a batch in order, as other clients report. Tests compare signatures, bodies and the search for keys with botocore
 * 1.29.
 *
 * <p>Set identifiers contain the generation, or an old plan could not notice that shares went from 70/30 to 60/40 and
 * back. The apex has an alias, too: weighted addresses would work there, but each move would change records beside NS
 * and SOA. When a name loses its regions, their record sets are deleted without a replacement at their own names; the
 * steered name keeps its answers.
 */
@NullMarked
package dev.trimtab.provider.route53;

import org.jspecify.annotations.NullMarked;
