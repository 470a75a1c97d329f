package io.supervised.engine.cluster.peer;

import io.supervised.engine.core.NodeId;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The inbound connections from each incarnation, oldest first. There is more than one while a connection is being replaced, or
 * after the other end has silently lost one. Thread-safe.
 */
final class InboundConnections {

  private final Map<NodeId, List<Socket>> open = new HashMap<>();

  synchronized void add(NodeId node, Socket socket) {
    open.computeIfAbsent(node, first -> new ArrayList<>()).add(socket);
  }

  /** The node's connections that this one supersedes, because a node sends only on its newest connection. */
  synchronized List<Socket> before(NodeId node, Socket socket) {
    List<Socket> sockets = open.getOrDefault(node, List.of());
    int index = sockets.indexOf(socket);
    return index > 0 ? List.copyOf(sockets.subList(0, index)) : List.of();
  }

  /** Removes an ended connection, and returns whether it was the node's last. */
  synchronized boolean removeLast(NodeId node, Socket socket) {
    List<Socket> sockets = open.getOrDefault(node, List.of());
    if (!sockets.remove(socket) || !sockets.isEmpty()) {
      return false;
    }
    open.remove(node);
    return true;
  }
}
