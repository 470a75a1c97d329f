package io.supervised.engine.segment.hosting;

import io.supervised.engine.segment.SegmentLog;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * The unanswered operations of a segment. When the store fails, their callers get an error instead of waiting for the deadline; the decisions
 * stay pending, and take effect once they are stored. Thread-safe.
 */
final class PendingOperations {

  private final Set<CompletableFuture<?>> replies = ConcurrentHashMap.newKeySet();

  @SuppressWarnings("CollectionUndefinedEquality") // identity is meant
  CompletionStage<?> track(CompletionStage<?> reply, Executor replying) {
    CompletableFuture<?> tracked = reply.toCompletableFuture().copy();
    replies.add(tracked);
    return tracked.whenCompleteAsync((value, failure) -> replies.remove(tracked), replying);
  }

  void notStored(String child) {
    replies.forEach(reply -> reply.completeExceptionally(SegmentLog.LOG.notStored(child)));
  }
}
