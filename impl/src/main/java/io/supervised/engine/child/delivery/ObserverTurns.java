package io.supervised.engine.child.delivery;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Runs the observers of durable events one at a time for each name on this node. An observer can outlive the activation that has started it, so
 * the events of the next activation, and those of the next entity with that id, wait for it. Their calls do not, because the observer may make
 * one. Thread-safe.
 */
final class ObserverTurns {

  /** The last turn of each name, until it has ended. */
  private final Map<String, CompletableFuture<Void>> last = new ConcurrentHashMap<>();

  /** Completes with the outcome of a notification, which begins when the earlier ones for its child's name have ended. */
  CompletionStage<Void> take(String child, Runnable notification, Executor threads) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    CompletableFuture<Void> outcome = new CompletableFuture<>();
    Runnable turn = () -> {
      Throwable failure = null;
      try {
        notification.run();
      } catch (RuntimeException | Error failed) {
        failure = failed;
      }
      last.remove(child, ended);
      ended.complete(null);
      if (failure == null) {
        outcome.complete(null);
      } else {
        outcome.completeExceptionally(failure);
      }
    };
    CompletableFuture<Void> previous = last.put(child, ended);
    if (previous == null) {
      threads.execute(turn);
    } else {
      var unused = previous.thenRunAsync(turn, threads);
    }
    return outcome;
  }
}
