package io.supervised.engine.core.state;

import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Time;
import org.jspecify.annotations.Nullable;

/**
 * The result of the last attempt to connect to an address.
 *
 * @param node the incarnation that answered, or null if the connection was refused or the listener is not a node of this cluster
 * @param since when a node answered, or when the attempt that found no node began
 * @param vacantSince since when attempts have found no node, at intervals too short for a node to join; monotonic
 */
public record Contact(@Nullable NodeId node, Time since, long vacantSince) {

  public Contact(@Nullable NodeId node, Time since) {
    this(node, since, since.mono());
  }

  public boolean isVacant() {
    return node == null;
  }
}
