package io.supervised.event;

import io.supervised.ClusterNode;

/**
 * Describes the handoff or failover of a child.
 *
 * @param child the activation on the new node
 * @param from the previous node
 */
public record MoveEvent(ChildEvent child, ClusterNode from) {}
