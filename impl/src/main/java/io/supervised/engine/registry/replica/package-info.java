/**
 * Writes to the replicas of the registry, and keeps nodes from reading an empty or stale one.
 *
 * <p>{@link io.supervised.engine.registry.replica.DirectWrites} sends entries and states to their owners. {@code CatchUpGuard} protects a
 * replicated registry. For a partitioned one, {@link io.supervised.engine.registry.replica.ReplicaManager} is the entry point, and {@link
 * io.supervised.engine.core.replica.ReplicaRound} makes the decisions. {@code ImportTurns} and {@code StoreComparison} coordinate starting nodes.
 */
@NullMarked
package io.supervised.engine.registry.replica;

import org.jspecify.annotations.NullMarked;
