package io.supervised.engine.core;

import org.jspecify.annotations.Nullable;

/**
 * The result of the last attempt to connect to an address.
 *
 * @param node the incarnation that answered, or null if the connection was refused or the listener is not a node of this cluster
 * @param since when a node answered, or when the attempt that found no node began
 * @param vacantSince since when attempts have found no node, at intervals too short for a node to join; monotonic
 */
record Contact(@Nullable NodeId node, Time since, long vacantSince) {

  Contact(@Nullable NodeId node, Time since) {
    this(node, since, since.mono());
  }

  boolean isVacant() {
    return node == null;
  }
}
