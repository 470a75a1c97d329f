/**
 * The registry: for each name, the latest decision and the holder's report. Unless the registry is partitioned, every node reads it from
 * its own copy. Only the holder of the name's segment writes it.
 *
 * <p>The core alone decides which children may run on which node. {@code ChildEntry} is an entry, and {@code EntryCodec} its stored form.
 * {@code ChildRegistry} reads entries through the {@code ReplicatedMap}, which the area {@code cluster} implements, and reads those that
 * only a database has through the {@code EntryArchive}. Each read names its {@code Consistency}. The {@code Committer} handles all writes.
 * {@code TombstoneHorizon} keeps purged names from returning.
 *
 * <p>The subpackages persist the entries in journals or a table ({@code store}, beginning with {@code Store}), move those of passivated children out of
 * the heap ({@code spill}), and track which replicas are complete and current ({@code replica}). {@code history} has the part of an entry that
 * the next holder continues from.
 *
 * <p>Reads run on the caller's thread, and may block. The area's own threads are named {@code supervised-<node>-<role>}:
 *
 * <ul>
 *   <li>{@code registry} passes writes to the data grid.
 *   <li>{@code store} writes the backlog in batches. {@code store-maintenance} threads compact, reconcile and migrate the store, and check it for lost
 *       changes. Each database operation runs on a thread with the suffix {@code -jdbc}, which is abandoned if it hangs.
 *   <li>{@code replica-requests} threads answer other nodes, and {@code reload} reads lost segments from a database.
 * </ul>
 *
 * <p>To follow a behaviour, read these classes in order:
 *
 * <ul>
 *   <li>Direct writes (docs/internals/design/storage.md#direct-writes): {@code registry.Committer},
 *       {@code replica.DirectWrites}, {@code wire.SendQueue}, {@code patch.DirectDelivery},
 *       {@code patch.NewestEntrySegment}.
 *   <li>Purge of tombstones: {@code registry.TombstoneHorizon}, {@code registry.EntryPurger}.
 *   <li>Children in the database alone (docs/internals/design/storage.md#the-archive): {@code registry.EntryArchive},
 *       {@code registry.ArchiveReader}, {@code registry.Archiver}, {@code table.TableArchive}.
 *   <li>Partitioned state, eviction: {@code replica.ReplicaRound}, {@code patch.EvictingContainer},
 *       {@code passivation.PassivatedIndex}.
 * </ul>
 */
@NullMarked
package io.supervised.engine.registry;

import org.jspecify.annotations.NullMarked;
