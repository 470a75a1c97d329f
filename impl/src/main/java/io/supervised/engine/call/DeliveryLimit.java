package io.supervised.engine.call;

import java.util.concurrent.TimeUnit;

/**
 * The time limit of a one-way call without an explicit deadline. Only the time in which no child takes the call counts, and none once
 * a healthy child has accepted it. Guarded by the lock of the {@link Outbox}.
 */
final class DeliveryLimit {

  /** A call that is never answered would otherwise keep its broken stream, and so all later calls, waiting for ever. */
  private static final long MAX_BROKEN_STREAM_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final long timeoutNanos;
  private long lastCheck;
  private long undelivered;
  private long stopping;

  DeliveryLimit(long createdAt, long timeoutNanos) {
    this.lastCheck = createdAt;
    this.timeoutNanos = timeoutNanos;
  }

  /**
   * Counts the time since the last check, and returns whether the call must end.
   *
   * @param sent whether a host has the call
   * @param accepted whether a child has had it in its mailbox, and has not failed to start since
   * @param streamBroken whether the host has refused a call, and has yet to answer others
   */
  boolean isExpired(long now, boolean sent, boolean accepted, boolean streamBroken) {
    long elapsed = now - lastCheck;
    lastCheck = now;
    stopping = sent && streamBroken ? stopping + elapsed : 0;
    if (!sent && !accepted && !streamBroken) {
      undelivered += elapsed;
    }
    return undelivered >= timeoutNanos
        || stopping >= Math.max(timeoutNanos, MAX_BROKEN_STREAM_NANOS);
  }
}
