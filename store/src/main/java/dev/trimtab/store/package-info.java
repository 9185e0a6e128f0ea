/**
 * Persistent state of the controllers, in an embedded SQLite file or in PostgreSQL.
 *
 * <p>Rows of plans, interventions, replaced records, enrolled keys, drills and configurations have a hash. A damaged
 * row is ignored. Sent notifications and the copies of embedded zones are not in backups. Migrations are never edited.
 *
 * <p>Other state is not in the store:
 *
 * <ul>
 *   <li>Reports are in Hazelcast. Without them, health is unknown and nothing is written.
 *   <li>The state folder has the last good configuration, the local fence, the keys of a single controller, {@code
 *       sign-ins.json} and the embedded zones. With PostgreSQL, it also has {@code last-plans.json} for a start
 *       without the database, and {@code store-journal} for emergency drains.
 *   <li>Events and the state of origins' gates are in memory. A new leader asks all gates to close that no plan needs.
 * </ul>
 *
 * <p>If state is lost:
 *
 * <ul>
 *   <li>Without plans, a controller continues from the records and marks at the providers. It restores its plan once more
 *       over a change that another writer has repeated. Without the fence, it starts above the highest mark.
 *   <li>Without sent notifications, a new leader reports lasting problems once more.
 *   <li>Without enrolled keys, or without the CA of a single controller, agents that joined with a token must join again.
 *   <li>Without {@code sign-ins.json}, other controllers send its content again. A single controller accepts a session that
 *       has signed out until that session ends.
 * </ul>
 *
 * <p>States and shares are JSON, because they are always read as a whole: normalised tables would only add statements
 * and migrations. The store is not in etcd or the Kubernetes API, which limit an object to 1.5 MB.
 */
@NullMarked
package dev.trimtab.store;

import org.jspecify.annotations.NullMarked;
