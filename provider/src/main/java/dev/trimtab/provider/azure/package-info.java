/**
 * Microsoft Azure: weights by Traffic Manager, plain records by Azure DNS, both by the Resource Manager's API.
 *
 * <p>Microsoft's rules, from the limits of Azure DNS (2024-10-08) and Traffic Manager (2025-05-05): a zone takes 200
 * creations and 200 updates a minute, of which Trimtab uses 180, and profiles take 600 writes. The documents allow
 * 2,000 reads and 60 pages of 100 record sets a minute. But in 2021 Azure refused more than 500 reads in five minutes,
 * so Trimtab keeps the lower limit. A profile has no weight zero, accepts each host name once, and answers one address
 * at a time. {@code customHeaders} may contain secrets, and are never shown.
 *
 * <p>Endpoints have {@code alwaysServe} (API 2022-04-01). With Azure's own probes, two systems would decide, their
 * decisions could alternate, and verification could not tell which one caused an answer. The steered name is the
 * profile's own name: also writing the customer's CNAME would need a second key and a second write that is not atomic
 * with the first.
 *
 * <p>Regions would need nested profiles. An alias at the apex would need endpoints with addresses. In Azure DNS, a
 * target without IPv6 leaves an empty AAAA set, which no server answers.
 *
 * <p>The answers to locks ({@code ScopeLocked}), pending operations and throttling are those that users of other
 * programs have reported. A real account must still confirm them and the headers {@code x-ms-ratelimit-remaining-*}.
 * Tests compare the simulated API with the descriptions of Azure DNS 2018-05-01 and Traffic Manager 2018-04-01, and
 * with npm {@code @azure/arm-dns} 5.1.0 and {@code @azure/arm-trafficmanager} 6.1.0.
 *
 * <p>The mark is a tag or metadata, so it changes together with the answers; {@code trafficmanager.net} could not hold
 * a TXT record. A zone of more than 6,000 record sets cannot be listed within a minute.
 */
@NullMarked
package dev.trimtab.provider.azure;

import org.jspecify.annotations.NullMarked;
