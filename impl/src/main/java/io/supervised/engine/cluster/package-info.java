/**
 * Connects a node to the other nodes. This package runs the data grid, an embedded Infinispan on JGroups, which replicates the registry and
 * carries calls. The data grid decides nothing about ownership: it reports its consistent hash, and {@code core} treats that as the desired
 * placement.
 *
 * <ul>
 *   <li>{@link io.supervised.engine.cluster.Cluster} is the entry point, which {@code node} connects, starts and closes.
 *   <li>{@link io.supervised.engine.cluster.Grid} is a cache manager with its channel: the node's {@code OwnGrid} or the application's {@code
 *       ProvidedGrid}. {@code GridConfiguration} configures the cache.
 *   <li>{@code CacheMap} implements the registry's {@code ReplicatedMap}, {@code DistributedCache} serves the replica protocol, and {@code
 *       WriteThroughStore} passes entries to the store.
 *   <li>{@code BatchedWrites} and {@code EntryListener} send serialized lambdas, so their names are wire format.
 * </ul>
 *
 * <p>The subpackage {@code peer} has the control connections, {@code tls} secures all connections, and {@code arbiter} uses the application's
 * database. {@code jgroups} uses the extension points of JGroups, and {@code patch} corrects both libraries.
 *
 * <p>Public classes of this area expose types of Infinispan and JGroups to each other, but no other area may use those types.
 *
 * <p>Listeners, received frames and completed writes run on the threads of the two libraries, and must not block. The only thread of this package
 * is {@code supervised-<node>-connect}, which ends when the data grid has connected.
 *
 * <p>To follow a behaviour, read these classes in order:
 *
 * <ul>
 *   <li>Partition healing (docs/internals/design/membership.md#the-return-of-an-evicted-node):
 *       {@code patch.SplitDetector}, {@code replica.RejoinRule}, {@code patch.MergeStrategy},
 *       {@code cluster.DisplacedCopy}, {@code cluster.MergeRepair}, {@code cluster.NewestWinsMergePolicy},
 *       {@code recovery.DiscardedStateDetector}.
 * </ul>
 */
@NullMarked
package io.supervised.engine.cluster;

import org.jspecify.annotations.NullMarked;
