package io.supervised.engine.call;

import io.supervised.engine.call.CallFrame.Leaving;
import io.supervised.engine.core.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Notifies the other members that this node runs no more calls, and waits for their acknowledgments. Thread-safe. */
final class LeaveNotice {

  private final ChildLocations cluster;
  private final PeerSessions sessions;
  private final Set<NodeId> unacknowledged = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> acknowledged = new CompletableFuture<>();

  LeaveNotice(ChildLocations cluster, PeerSessions sessions) {
    this.cluster = cluster;
    this.sessions = sessions;
  }

  /** Sends the notice. The future completes when every other member has acknowledged it or is gone. */
  CompletableFuture<Void> begin() {
    List<PeerSession> others = cluster.members().stream()
        .filter(member -> !member.equals(cluster.self()))
        .map(sessions::sessionTo)
        .filter(Objects::nonNull)
        .toList();
    others.forEach(other -> unacknowledged.add(other.peer()));
    others.forEach(other -> sessions.send(other, new Leaving()));
    completeIfAcknowledged();
    return acknowledged;
  }

  void onAcknowledged(NodeId by) {
    if (unacknowledged.remove(by)) {
      completeIfAcknowledged();
    }
  }

  void onNodesRemoved(Collection<NodeId> nodes) {
    if (unacknowledged.removeAll(nodes)) {
      completeIfAcknowledged();
    }
  }

  private void completeIfAcknowledged() {
    if (unacknowledged.isEmpty()) {
      acknowledged.complete(null);
    }
  }
}
