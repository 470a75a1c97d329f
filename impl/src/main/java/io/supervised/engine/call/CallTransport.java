package io.supervised.engine.call;

import io.supervised.engine.core.NodeId;
import org.jspecify.annotations.Nullable;

/** Carries the calls of an outbox to their hosts, and the replies back. */
interface CallTransport {

  @Nullable
  NodeId hostOf(String child);

  /**
   * Sends a call. The outbox is notified of the outcome, possibly before this method returns.
   *
   * @return false if the call was definitely not sent; the outbox is then not notified
   */
  boolean send(NodeId host, CallId id, PendingCall call);

  /** Whether this node is about to start the child, and then has the outbox retry. */
  default boolean isStartingHere(String child) {
    return false;
  }

  /** Registers the outbox that receives the replies of a new stream. */
  void registerStream(long stream, Outbox outbox);

  /** Unregisters a stream; later replies are ignored. */
  void unregisterStream(long stream);

  /** Notifies the host that all calls of a broken stream are accounted for. */
  void sendSettled(NodeId host, long stream);

  /** Runs a task after a delay. */
  void schedule(int millis, Runnable task);

  /** Removes an empty outbox, which is not used again. */
  void removeOutbox(Outbox outbox);

  Outcome nodeLostOutcome(PendingCall call, NodeId host);

  Outcome timeoutOutcome(PendingCall call, @Nullable NodeId host);
}
