package io.supervised.event;

import io.supervised.ClusterNode;
import java.util.List;

/**
 * Reports that the local node lost or regained quorum.
 *
 * @param node the local node
 * @param members the members, oldest first; without quorum, the last known members
 */
public record QuorumEvent(ClusterNode node, List<ClusterNode> members) {

  /**
   * Creates an event.
   *
   * @param node the local node
   * @param members the members, which are copied
   */
  public QuorumEvent {
    members = List.copyOf(members);
  }
}
