package io.supervised.engine.segment.directory;

import io.supervised.engine.base.limit.BoundedMap;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers the names of the nodes that this node has seen as members. Such a node may return, whereas any other name
 * is a mistake; messages also name departed nodes. Thread-safe.
 */
public final class KnownNodes {

  /** So that nodes that never come back don't fill the heap. */
  private static final int MAX_NAMES = 1_000;

  private final Set<String> seen = Collections.newSetFromMap(new BoundedMap<>(MAX_NAMES));
  private final Set<String> awaited = Collections.newSetFromMap(new BoundedMap<>(MAX_NAMES));
  private final Map<NodeId, String> incarnations = new BoundedMap<>(MAX_NAMES);
  private List<Member> members = List.of();

  @SuppressWarnings("ReferenceEquality")
  public synchronized void update(State state) {
    if (members == state.members()) {
      return;
    }
    members = state.members();
    for (Member member : members) {
      awaited.remove(member.name());
      seen.remove(member.name());
      seen.add(member.name());
      incarnations.put(member.id(), member.name());
    }
  }

  /** The name of a node's incarnation in messages. */
  public synchronized String nameOf(NodeId node) {
    return incarnations.getOrDefault(node, node.toString());
  }

  synchronized boolean hasSeen(String node) {
    return seen.contains(node);
  }

  /** Notes that a child waits for the node; true if none did since it was last seen. */
  synchronized boolean await(String node) {
    return awaited.add(node);
  }
}
