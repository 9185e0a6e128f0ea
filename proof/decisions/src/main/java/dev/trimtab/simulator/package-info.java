/**
 * Simulates a whole installation in virtual time, with faults selected by a seed, and checks invariants at every step.
 *
 * <p>A seed has one to three controllers, three to nine agents, two to four edges, an origin, and one or two DNS
 * services with or without compare-and-set. For 20 to 70 minutes, 3 to 12 faults occur. Then everything is repaired.
 * Each part draws its random numbers from the seed and its own name, so a new part does not change the others.
 *
 * <p>These rules hold at every step:
 *
 * <ul>
 *   <li>A name that had answers always has answers. They are known targets whose shares add up to 100 %. TTL and
 *       record type do not change.
 *   <li>Only the holder of the newest lease writes, and every written plan has a reason. Foreign records stay.
 *   <li>With compare-and-set, an older plan never replaces a newer one. Without it, the newer one is back within 100 s
 *       of the time in which it could be written.
 *   <li>All controllers together keep the hourly limit of changes. The origin's share stays within its limit.
 *   <li>Automatic changes need a quorum, mode auto and no freeze. A failover leaves only a target that really fails,
 *       unless a quorum has sent false reports.
 *   <li>When a quorum has seen a CDN fail for 10 s, its users are being moved, or an alarm says what prevents it.
 *   <li>No component throws an exception.
 * </ul>
 *
 * <p>At the end, the zone must equal the plan of a controller with perfect knowledge. Not covered are real time,
 * threads, sockets, clock jumps in leases, and providers that hold one answer.
 *
 * <p>A seed also has capacities, caches, users by region, sometimes a sorry page, and resolvers that follow after one
 * TTL, later or never. In some seeds, one CDN fails and recovers after the repair. A further rule is that a name is
 * written at most once in a round. A simulated write ends in the round that starts it, unless its process is paused.
 */
@NullMarked
package dev.trimtab.simulator;

import org.jspecify.annotations.NullMarked;
