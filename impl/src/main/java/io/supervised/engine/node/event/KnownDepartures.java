package io.supervised.engine.node.event;

import io.supervised.Departure;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** Remembers which nodes have left or failed, as they themselves or the proposer of their removal have said. Thread-safe. */
public final class KnownDepartures {

  static final int CAPACITY = 1_000;

  /** The first statement stays: an evicted node that shuts down later has still failed. */
  private final Map<NodeId, Departure> known = new LinkedHashMap<>();

  /** Records what a message says about departures, if anything. */
  public void heard(NodeId from, Message message) {
    if (message instanceof Message.Removed removed) {
      removed.left().forEach(node -> add(node, Departure.LEFT));
      failed(removed.failed());
    } else if (message instanceof Message.Farewell
        || (message instanceof Message.Leaving leaving && leaving.departed())) {
      add(from, Departure.LEFT);
    }
  }

  /** Records nodes that the cluster has evicted. */
  public void failed(Collection<NodeId> nodes) {
    nodes.forEach(node -> add(node, Departure.FAILED));
  }

  private synchronized void add(NodeId node, Departure departure) {
    known.putIfAbsent(node, departure);
    if (known.size() > CAPACITY) {
      known.remove(known.keySet().iterator().next());
    }
  }

  /** Forgets a node that is a member again, which the merge of two partitions allows. */
  public synchronized void returned(NodeId node) {
    known.remove(node, Departure.FAILED);
  }

  public synchronized Departure of(NodeId node) {
    return known.getOrDefault(node, Departure.UNKNOWN);
  }
}
