package io.supervised.engine.child.commit;

import io.supervised.SerializationException;
import io.supervised.engine.child.ChildLog;
import io.supervised.engine.child.state.WriteOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The result of a method that has returned, held back until its state is replicated. No code of the bean is pending. */
public final class HeldReply extends CompletableFuture<@Nullable Object> {
  private HeldReply() {}

  /**
   * Holds a result without blocking. The turn of the call lasts until the reply, unless the call is pipelined.
   */
  static HeldReply of(
      @Nullable Object result,
      CompletionStage<WriteOutcome> write,
      boolean pipelined,
      StateKeeper keeper,
      CommitContext child) {
    if (pipelined) {
      try {
        return of(keeper.copyOf(result), write, keeper, child.replyExecutor(false));
      } catch (SerializationException shared) {
        ChildLog.LOG.trace("the next call waits, because it could change this result", shared);
      }
    }
    return of(result, write, keeper, child.replyExecutor(true));
  }

  private static HeldReply of(
      @Nullable Object result,
      CompletionStage<WriteOutcome> write,
      StateKeeper keeper,
      Executor replying) {
    HeldReply reply = new HeldReply();
    var unused = write.thenAcceptAsync(
        outcome -> {
          if (outcome.isSafe()) {
            reply.complete(result);
          } else {
            reply.completeExceptionally(keeper.replication().unacknowledged(outcome));
          }
        },
        replying);
    return reply;
  }
}
