package io.supervised.engine.call;

import io.supervised.engine.call.CallFrame.Beacon;
import io.supervised.engine.call.CallFrame.TakesContext;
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

  private static final int LIVES_REMEMBERED = 1_000;

  private final ChildLocations cluster;
  private final Function<UUID, SendQueue> queues;
  private final LongSupplier clock;
  private final Map<Ends, PeerSession> sessions = new ConcurrentHashMap<>();
  private final Set<NodeId> over = Collections.synchronizedSet(newestOnly());

  PeerSessions(ChildLocations cluster, Function<UUID, SendQueue> queues, LongSupplier clock) {
    this.cluster = cluster;
    this.queues = queues;
    this.clock = clock;
  }

  /**
   * Retains enough ended incarnations that no frame of an older one can still arrive. Dropping an incarnation also
   * removes its sessions.
   */
  private Set<NodeId> newestOnly() {
    return Collections.newSetFromMap(new LinkedHashMap<>() {
      private static final long serialVersionUID = 1L;

      @Override
      protected boolean removeEldestEntry(Map.Entry<NodeId, Boolean> eldest) {
        boolean forgotten = size() > LIVES_REMEMBERED;
        if (forgotten) {
          sessions.keySet().removeIf(ends -> ends.there().equals(eldest.getKey()));
        }
        return forgotten;
      }
    });
  }

  private record Ends(NodeId here, NodeId there) {}

  /** Returns the session to a member; null if the node is not a member, even if frames from it still arrive. */
  @Nullable
  PeerSession to(NodeId node) {
    UUID address = cluster.addressOf(node);
    return address == null ? null : at(new Ends(cluster.self(), node), address);
  }

  private PeerSession at(Ends ends, UUID address) {
    return sessions.computeIfAbsent(
        ends, id -> new PeerSession(id.here(), id.there(), queues.apply(address)));
  }

  /** Sends a frame; false if it was definitely not sent. */
  boolean send(PeerSession session, CallFrame frame) {
    if (!session.isIntroduced() && give(session, new TakesContext())) {
      session.introduced();
    }
    return give(session, frame);
  }

  private boolean give(PeerSession session, CallFrame frame) {
    return session.send(number -> FrameCodec.encode(
        new Envelope(session.here(), session.there(), number, clock.getAsLong(), frame)));
  }

  /**
   * Converts {@code deadline} to the earliest corresponding time on the peer's clock. If that is unknown, requests the
   * peer's time, so that a later attempt succeeds.
   */
  OptionalLong deadlineThere(PeerSession session, long deadline) {
    OptionalLong there = session.deadlineThere(deadline, clock.getAsLong());
    if (there.isEmpty()) {
      send(session, new Beacon(true));
    }
    return there;
  }

  /** Returns the session of a received frame; null if the frame is a duplicate or the sending incarnation has ended. */
  @Nullable
  PeerSession receiving(UUID address, Envelope envelope) {
    if (isOver(envelope.from())) {
      return null;
    }
    PeerSession session = at(new Ends(envelope.to(), envelope.from()), address);
    return session.hear(envelope.number(), envelope.stamp(), clock.getAsLong()) ? session : null;
  }

  /**
   * A node that is evicted while it joins does not notice, and is readmitted as the same incarnation. Its sessions must
   * continue, because it does not reset its sequence numbers.
   */
  private boolean isOver(NodeId life) {
    if (over.contains(life) && cluster.addressOf(life) != null) {
      over.remove(life);
    }
    return over.contains(life);
  }

  /** Marks incarnations as ended, so that their frames are dropped, however late they arrive. */
  void forget(Collection<NodeId> gone) {
    over.addAll(gone);
  }
}
