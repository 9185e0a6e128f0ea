/**
 * Exchanges data between controllers and vantages through Hazelcast. Data is used only after its signature was
 * verified.
 *
 * <p>Nothing in the cluster is trusted without a signature (docs/adr/0004):
 *
 * <ul>
 *   <li>{@code reports} and {@code suspicions-in} are signed by a vantage. A lost one counts again with its next
 *       message.
 *   <li>{@code assignments} and {@code suspicions} are signed with the link key. The leader writes the assignments;
 *       without a leader, the oldest controller does, so that different configurations do not overwrite each other.
 *   <li>{@code zones} and {@code controllers} are authenticated with the cluster key. Of two copies of a zone, the one
 *       with the higher era, generation and revision wins, so a replay has no effect.
 * </ul>
 *
 * <p>Members join only those of their own minor version of Hazelcast. During such an update, each group gets only the
 * reports of its own agents.
 *
 * <p>The community edition refuses to start with a CP subsystem. Its backups are eventually consistent, and after a network
 * split the data of either side can survive. So no decision relies on a map or on the expiry of its entries.
 */
@NullMarked
package dev.trimtab.controller.cluster;

import org.jspecify.annotations.NullMarked;
