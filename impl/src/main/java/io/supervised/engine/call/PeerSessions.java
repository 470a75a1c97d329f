package io.supervised.engine.call;

import io.supervised.engine.base.wire.SendQueue;
import io.supervised.engine.call.CallFrame.Beacon;
import io.supervised.engine.core.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Holds the sessions between this node and its peers, each created on first use. Thread-safe. */
final class PeerSessions {

  private static final int MAX_ENDED_INCARNATIONS = 1_000;

  private final ChildLocations cluster;
  private final Function<UUID, SendQueue> queues;
  private final LongSupplier clock;
  private final Map<SessionKey, PeerSession> sessions = new ConcurrentHashMap<>();
  private final Set<NodeId> ended = Collections.synchronizedSet(boundedSet());

  PeerSessions(ChildLocations cluster, Function<UUID, SendQueue> queues, LongSupplier clock) {
    this.cluster = cluster;
    this.queues = queues;
    this.clock = clock;
  }

  /**
   * Retains enough ended incarnations that no frame of an older one can still arrive. Dropping an incarnation also
   * removes its sessions.
   */
  private Set<NodeId> boundedSet() {
    return Collections.newSetFromMap(new LinkedHashMap<>() {
      private static final long serialVersionUID = 1L;

      @Override
      protected boolean removeEldestEntry(Map.Entry<NodeId, Boolean> eldest) {
        boolean forgotten = size() > MAX_ENDED_INCARNATIONS;
        if (forgotten) {
          sessions.keySet().removeIf(key -> key.peer().equals(eldest.getKey()));
        }
        return forgotten;
      }
    });
  }

  private record SessionKey(NodeId self, NodeId peer) {}

  /** Returns the session to a member; null if the node is not a member, even if frames from it still arrive. */
  @Nullable
  PeerSession sessionTo(NodeId node) {
    UUID address = cluster.addressOf(node);
    return address == null ? null : getOrCreate(new SessionKey(cluster.self(), node), address);
  }

  private PeerSession getOrCreate(SessionKey key, UUID address) {
    return sessions.computeIfAbsent(
        key, id -> new PeerSession(id.self(), id.peer(), queues.apply(address)));
  }

  /** Sends a frame; false if it was definitely not sent. */
  boolean send(PeerSession session, CallFrame frame) {
    return send(session, frame, false);
  }

  /** As {@link SendQueue#send(byte[], boolean)}. */
  boolean send(PeerSession session, CallFrame frame, boolean expectMore) {

    return session.send(
        number -> FrameCodec.encode(
            new Envelope(session.self(), session.peer(), number, clock.getAsLong(), frame)),
        expectMore);
  }

  /**
   * Converts {@code deadline} to the earliest corresponding time on the peer's clock. If that is unknown, requests the
   * peer's time, so that a later attempt succeeds.
   */
  OptionalLong toPeerDeadline(PeerSession session, long deadline) {
    OptionalLong peerDeadline = session.toPeerDeadline(deadline, clock.getAsLong());
    if (peerDeadline.isEmpty()) {
      send(session, new Beacon(true));
    }
    return peerDeadline;
  }

  /** Returns the session of a received frame; null if the frame is a duplicate or the sending incarnation has ended. */
  @Nullable
  PeerSession onFrame(UUID address, Envelope envelope) {
    if (hasEnded(envelope.from())) {
      return null;
    }
    PeerSession session = getOrCreate(new SessionKey(envelope.to(), envelope.from()), address);
    return session.onFrame(envelope.number(), envelope.stamp(), clock.getAsLong()) ? session : null;
  }

  /**
   * A node that is evicted while it joins does not notice, and is readmitted as the same incarnation. Its sessions must
   * continue, because it does not reset its sequence numbers.
   */
  private boolean hasEnded(NodeId incarnation) {
    if (ended.contains(incarnation) && cluster.addressOf(incarnation) != null) {
      ended.remove(incarnation);
    }
    return ended.contains(incarnation);
  }

  /** Marks incarnations as ended, so that their frames are dropped, however late they arrive. */
  void forget(Collection<NodeId> removedNodes) {
    ended.addAll(removedNodes);
  }
}
