package io.supervised.engine.core;

import java.util.UUID;

/**
 * Identifies the copies that a node holds between its start and its stop. Unlike a {@link NodeId}, it survives an eviction, as the copies do.
 *
 * @param node the node's name, for messages
 */
public record ReplicaId(UUID id, String node) {}
