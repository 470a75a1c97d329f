package io.supervised.engine.call;

import io.supervised.engine.base.wire.SendQueue;
import io.supervised.engine.call.frame.CallFrame;
import io.supervised.engine.call.frame.CallFrame.Beacon;
import io.supervised.engine.call.frame.Envelope;
import io.supervised.engine.call.frame.FrameCodec;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.core.member.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Numbers, stamps and sends the frames to each peer, and drops duplicate and late frames from it. Thread-safe. */
final class PeerSessions {

  private static final int MAX_ENDED_INCARNATIONS = 1_000;

  /* When a frame arrives, the peer's clock is ahead of its stamp by the transit time. So the peer reaches stamp +
   * (deadline - arrival) before this node reaches the deadline, whatever the offset between the clocks, provided
   * that they run at nearly the same rate. A margin of 1% allows for drift, which is why the stamp must be recent. */

  private static final long MAX_STAMP_AGE_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int RATE_MARGIN = 100;

  /** One request for the peer's time serves all waiting calls. It is repeated, because it may be lost. */
  private static final long MIN_BEACON_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final ChildLocations cluster;
  private final Function<UUID, SendQueue> queues;
  private final LongSupplier clock;
  private final Map<SessionKey, Session> sessions = new ConcurrentHashMap<>();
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
  Session sessionTo(NodeId node) {
    UUID address = cluster.addressOf(node);
    return address == null ? null : getOrCreate(new SessionKey(cluster.self(), node), address);
  }

  private Session getOrCreate(SessionKey key, UUID address) {
    Session known = sessions.get(key); // takes no lock
    return known != null
        ? known
        : sessions.computeIfAbsent(key, id -> new Session(id, queues.apply(address)));
  }

  /** Sends a frame to a member; false if it was definitely not sent. */
  boolean send(NodeId to, CallFrame frame) {
    Session session = sessionTo(to);
    return session != null && session.send(frame);
  }

  /** Returns the session of a received frame; null if the frame is a duplicate or the sending incarnation has ended. */
  @Nullable
  Session onFrame(UUID address, Envelope envelope) {
    if (hasEnded(envelope.from())) {
      return null;
    }
    Session session = getOrCreate(new SessionKey(envelope.to(), envelope.from()), address);
    return session.accept(envelope) ? session : null;
  }

  /**
   * A node that is evicted while it joins does not notice, and is readmitted as the same incarnation. Its sessions must
   * continue, because it does not reset its sequence numbers.
   */
  private boolean hasEnded(NodeId incarnation) {
    if (!ended.contains(incarnation)) {
      return false;
    } else if (cluster.addressOf(incarnation) != null) {
      ended.remove(incarnation);
      return false;
    }
    return true;
  }

  /** Marks incarnations as ended, so that their frames are dropped, however late they arrive. */
  void forget(Collection<NodeId> removedNodes) {
    ended.addAll(removedNodes);
  }

  /** A session between an incarnation of this node and one of a peer, created on first use. It tracks a lower bound of the peer's clock. */
  final class Session {
    private final SessionKey key;
    private final SendQueue queue;
    private final Object sendLock = new Object();
    private long sent;
    private long received; // 0 before the first frame
    private long stamp;
    private long receivedAt;
    private long askedAt = clock.getAsLong() - MIN_BEACON_INTERVAL_NANOS;

    private Session(SessionKey key, SendQueue queue) {
      this.key = key;
      this.queue = queue;
    }

    NodeId self() {
      return key.self();
    }

    NodeId peer() {
      return key.peer();
    }

    /** Whether the send queue is so full that no more calls should be sent to the peer. */
    boolean isFull() {
      return queue.isFull();
    }

    /** Sends a frame after all earlier ones; false if it was definitely not sent. */
    boolean send(CallFrame frame) {
      return send(frame, false);
    }

    /** As {@link SendQueue#send(byte[], boolean)}. */
    boolean send(CallFrame frame, boolean expectMore) {
      synchronized (sendLock) {
        sent++;
        return queue.send(
            FrameCodec.encode(new Envelope(self(), peer(), sent, clock.getAsLong(), frame)),
            expectMore);
      }
    }

    /** Records a received frame; false if it is a duplicate. */
    private synchronized boolean accept(Envelope envelope) {
      if (envelope.number() <= received) {
        return false;
      }
      received = envelope.number();
      stamp = envelope.stamp();
      receivedAt = clock.getAsLong();
      return true;
    }

    /**
     * Converts {@code deadline} to a time on the peer's clock that is not later. Without a recent stamp, requests the peer's time instead,
     * so that a later attempt succeeds.
     */
    OptionalLong toPeerDeadline(long deadline) {
      synchronized (this) {
        long now = clock.getAsLong();
        if (received > 0 && now - receivedAt <= MAX_STAMP_AGE_NANOS) {
          long remaining = deadline - receivedAt;
          return OptionalLong.of(stamp + remaining - remaining / RATE_MARGIN);
        } else if (now - askedAt < MIN_BEACON_INTERVAL_NANOS) {
          return OptionalLong.empty();
        }
        askedAt = now;
      }
      send(new Beacon(true));
      return OptionalLong.empty();
    }
  }
}
