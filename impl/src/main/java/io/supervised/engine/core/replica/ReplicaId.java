package io.supervised.engine.core.replica;

import java.util.UUID;

/**
 * Identifies the copies that a node holds between its start and its stop. Unlike a {@code NodeId}, it survives an eviction, as the copies do.
 *
 * @param node the node's name, for messages
 */
public record ReplicaId(UUID id, String node) {}
