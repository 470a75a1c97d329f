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
  private final Set<NodeId> unaware = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> known = new CompletableFuture<>();

  LeaveNotice(ChildLocations cluster, PeerSessions sessions) {
    this.cluster = cluster;
    this.sessions = sessions;
  }

  /** Sends the notice. The future completes when every other member has acknowledged it or is gone. */
  CompletableFuture<Void> begin() {
    List<PeerSession> others = cluster.members().stream()
        .filter(member -> !member.equals(cluster.self()))
        .map(sessions::to)
        .filter(Objects::nonNull)
        .toList();
    others.forEach(other -> unaware.add(other.there()));
    others.forEach(other -> sessions.send(other, new Leaving()));
    conclude();
    return known;
  }

  void noted(NodeId by) {
    if (unaware.remove(by)) {
      conclude();
    }
  }

  void gone(Collection<NodeId> nodes) {
    if (unaware.removeAll(nodes)) {
      conclude();
    }
  }

  private void conclude() {
    if (unaware.isEmpty()) {
      known.complete(null);
    }
  }
}
