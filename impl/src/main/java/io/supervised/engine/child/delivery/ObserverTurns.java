package io.supervised.engine.child.delivery;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.child.executor.ChildThreads;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs the observers of durable events one at a time for each name. An observer can outlive the activation that has started it, so
 * the events of the next activation, and those of the next entity with that id, wait for it. Their calls and moves do not, because the observer
 * may call its entity or any other. Thread-safe.
 */
public final class ObserverTurns {

  private static final Backoff RECHECK = new Backoff(20, 1_000);

  /** The last turn of each name, until it has ended. */
  private final Map<String, CompletableFuture<Void>> last = new ConcurrentHashMap<>();

  private volatile Function<String, CompletionStage<Boolean>> otherNodes =
      child -> CompletableFuture.completedStage(false);

  private volatile boolean closed;

  /** Sets the question whether another member may be running an observer for a name. Its stage must not fail. Called before any child starts. */
  public void askOtherNodes(Function<String, CompletionStage<Boolean>> mayBeObserving) {
    otherNodes = mayBeObserving;
  }

  /** Whether an observer for a name runs on this node, or is about to. */
  public boolean isObserving(String child) {
    return last.containsKey(child);
  }

  /** Whether the node is leaving, so that its children leave their events to their next activations. */
  boolean isClosed() {
    return closed;
  }

  /** Called when the node is leaving. Completes when the observers that run on it have ended. */
  public CompletableFuture<Void> close() {
    closed = true;
    return CompletableFuture.allOf(last.values().toArray(CompletableFuture<?>[]::new));
  }

  /**
   * Continues once no other member runs an observer for a name, or the answer is no longer wanted. Only a running activation starts observers, so
   * one answer holds for the rest of the activation that has asked.
   */
  void afterOtherNodes(String child, BooleanSupplier wanted, ChildThreads threads, Runnable free) {
    ask(child, wanted, threads, 1, free);
  }

  private void ask(
      String child, BooleanSupplier wanted, ChildThreads threads, int round, Runnable free) {
    var unused = otherNodes.apply(child).thenAccept(busy -> {
      if (busy && wanted.getAsBoolean()) {
        var unusedToo = threads.schedule(
            () -> ask(child, wanted, threads, round + 1, free), RECHECK.after(round));
      } else {
        free.run();
      }
    });
  }

  /** Completes {@code outcome} with that of a notification, which begins when the earlier ones for its child's name have ended. */
  void take(
      String child, Runnable notification, Executor threads, CompletableFuture<Void> outcome) {
    CompletableFuture<Void> ended = new CompletableFuture<>();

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
  }
}
