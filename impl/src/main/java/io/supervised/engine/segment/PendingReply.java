package io.supervised.engine.segment;

import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import java.util.concurrent.CompletableFuture;

/**
 * A reply that a user is waiting for. It is sent once all members know of the decision and, if required, the child has
 * stopped.
 */
final class PendingReply {

  private final Reply reply;
  private final CompletableFuture<Reply> future = new CompletableFuture<>();
  private boolean stopped;

  /**
   * Creates a pending reply.
   *
   * @param stopped whether there is nothing to stop first
   */
  PendingReply(Reply reply, boolean stopped) {
    this.reply = reply;
    this.stopped = stopped;
  }

  CompletableFuture<Reply> future() {
    return future;
  }

  /** Records that the child has stopped, whether or not it starts again. */
  void onChildStopped() {
    stopped = true;
  }

  /** Called when all members know; true if that has completed the reply. */
  boolean tryComplete() {
    return stopped && future.complete(reply);
  }

  /** Replies that this holder cannot settle the operation. */
  void abort() {
    future.complete(Reply.of(Kind.UNSETTLED));
  }
}
