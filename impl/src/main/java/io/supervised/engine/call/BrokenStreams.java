package io.supervised.engine.call;

import io.supervised.engine.core.NodeId;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the streams in which this node has refused a call. The node also refuses the rest of such a stream, because
 * the refused call is resent, here or elsewhere, and must not be overtaken. The caller reports the end of the stream.
 * Thread-safe.
 */
final class BrokenStreams {

  private final Map<NodeId, Set<Long>> broken = new ConcurrentHashMap<>();

  void add(NodeId caller, long stream) {
    broken.computeIfAbsent(caller, none -> ConcurrentHashMap.newKeySet()).add(stream);
  }

  boolean contains(NodeId caller, long stream) {
    Set<Long> streams = broken.get(caller);
    return streams != null && streams.contains(stream);
  }

  void settled(NodeId caller, long stream) {
    Set<Long> streams = broken.get(caller);
    if (streams != null) {
      streams.remove(stream);
    }
  }

  /** Removes the streams of callers whose incarnations have ended. */
  void forget(Collection<NodeId> removedNodes) {
    removedNodes.forEach(broken::remove);
  }
}
