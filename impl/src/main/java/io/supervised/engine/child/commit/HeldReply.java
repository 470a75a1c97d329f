package io.supervised.engine.child.commit;

import io.supervised.SerializationException;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.state.WriteOutcome;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The result of a method that has returned, held back until its state is replicated. No code of the bean is pending. */
public final class HeldReply extends CompletableFuture<@Nullable Object> {
  private static final Set<Class<?>> PLAIN =
      Set.of(Boolean.class, Integer.class, Long.class, Double.class, String.class, UUID.class);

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
        return of(
            keeper.copyOf(result), write, keeper, child.replyExecutor(false, isPlain(result)));
      } catch (SerializationException shared) {
        ChildLog.LOG.trace("the next call waits, because it could change this result", shared);
      }
    }
    return of(result, write, keeper, child.replyExecutor(true, isPlain(result)));
  }

  private static boolean isPlain(@Nullable Object result) {
    return result == null || PLAIN.contains(result.getClass());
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
