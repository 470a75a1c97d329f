package io.supervised.engine.call;

import io.supervised.engine.base.wire.SendQueue;
import io.supervised.engine.core.NodeId;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * A session between an incarnation of this node and one of a peer. It numbers outgoing frames, drops duplicate incoming
 * frames, and tracks a lower bound of the peer's clock. Thread-safe.
 */
final class PeerSession {
  /* When a frame arrives, the peer's clock is ahead of its stamp by the transit time. So the peer reaches stamp +
   * (deadline - arrival) before this node reaches the deadline, whatever the offset between the clocks, provided
   * that they run at nearly the same rate. A margin of 1% allows for drift, which is why the stamp must be recent. */

  private static final long MAX_STAMP_AGE_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int RATE_MARGIN = 100;

  private final NodeId self;
  private final NodeId peer;
  private final SendQueue queue;
  private final Object sendLock = new Object();
  private long sent;
  private long received;
  private boolean hasReceived;
  private long stamp;
  private long receivedAt;

  PeerSession(NodeId self, NodeId peer, SendQueue queue) {
    this.self = self;
    this.peer = peer;
    this.queue = queue;
  }

  NodeId self() {
    return self;
  }

  NodeId peer() {
    return peer;
  }

  /** Whether the send queue is so full that no more calls should be sent to the peer. */
  boolean isFull() {
    return queue.isFull();
  }

  /** Sends a frame with the next sequence number; frames are sent in that order. */
  boolean send(LongFunction<byte[]> numbered, boolean expectMore) {
    synchronized (sendLock) {
      sent++;
      return queue.send(numbered.apply(sent), expectMore);
    }
  }

  /** Records a received frame; false if it is a duplicate. */
  synchronized boolean onFrame(long number, long peerStamp, long now) {
    if (number <= received) {
      return false;
    }
    received = number;
    hasReceived = true;
    stamp = peerStamp;
    receivedAt = now;
    return true;
  }

  /** Converts {@code deadline} to a time on the peer's clock that is not later; empty without a recent stamp. */
  synchronized OptionalLong toPeerDeadline(long deadline, long now) {
    if (!hasReceived || now - receivedAt > MAX_STAMP_AGE_NANOS) {
      return OptionalLong.empty();
    }
    long remaining = deadline - receivedAt;
    return OptionalLong.of(stamp + remaining - remaining / RATE_MARGIN);
  }
}
