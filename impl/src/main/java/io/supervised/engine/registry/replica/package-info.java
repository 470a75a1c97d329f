/**
 * Protects a partitioned registry against empty and stale replicas. {@link io.supervised.engine.registry.replica.ReplicaManager} is the entry point; {@link
 * io.supervised.engine.core.ReplicaRound} makes the decisions.
 */
@NullMarked
package io.supervised.engine.registry.replica;

import org.jspecify.annotations.NullMarked;
